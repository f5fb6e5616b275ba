/*-------------------------------------------------------------------------
 *
 * join_steps.h
 *	  The steps in which a receiver copies the rows of its peer (join_copy.c).
 *
 * A function that takes a CvgResync is called outside a transaction, in the memory context
 * rs->mcxt, and switches back to that context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_JOIN_STEPS_H
#define CVG_COPY_JOIN_STEPS_H

#include "node/compat.h"

#include "core/base/compress.h"
#include "core/log/entry.h"
#include "group/copy/resync.h"
#include "node/catalog/copy_positions.h"

/* Even a peer that reads a large table, or waits for our entries, sends something in this time. */
#define CVG_JOIN_ANSWER_MS	60000

/* ---- join_tables.c ---- */

/* Receive and decompress the next message of an answer.  Returns false after the last. */
extern bool cvg_join_receive(CvgConn *conn, const char *peer, CvgDecompressor *decompressor,
							 CvgSlice *message);

/* Ask the peer for its replicated tables, and return the encoded list. */
extern CvgSlice cvg_join_list_tables(CvgConn *conn, const char *peer);

/* Decode the result of cvg_join_list_tables() into a list of CvgJoinTable that point into it. */
extern List *cvg_join_decode_tables(CvgSlice list, const char *peer);

/* Sort a list of CvgJoinTable by schema and name, as cvg_join_find_table() requires. */
extern void cvg_join_sort_tables(List *tables);

/* Find a table in a sorted list of CvgJoinTable.  Returns NULL if the list lacks the table. */
extern const CvgJoinTable *cvg_join_find_table(List *tables, CvgSlice schema, CvgSlice name);

/*
 * Replicate the tables of a peer's list as the peer does, in a transaction of its own.  Raises an
 * error if one is missing here, or if a replicated table that the list lacks has rows.
 */
extern void cvg_join_prepare_tables(const char *peer, List *tables);

/*
 * Replicate those of the peer's tables that a user has created here during the join, and that are
 * still empty.  The user cannot call converge.replicate() while the node is joining.
 */
extern void cvg_join_prepare_late_tables(CvgResync *rs);

/*
 * Stop replicating the empty tables that the peer's sorted list (CvgJoinTable *) lacks, or has with
 * another key or other options.  Needs a transaction.
 */
extern void cvg_join_unreplicate_unlike(List *tables);

/*
 * Discard the history that the dump has brought for a table that is not replicated yet, if the
 * peer's list has another.  Call when our schema is that of the list, which then supplies the
 * history.  Needs a transaction.
 */
extern void cvg_join_forget_outdated_histories(List *tables);

/*
 * Return the OIDs of the users' replicated tables that have pages, or have a partition with pages.
 */
extern List *cvg_join_filled_tables(void);

/*
 * Remove all replicated rows, row states, tombstones and quarantined rows, which the copy replaces.
 */
extern void cvg_join_empty_tables(void);

/* Return the replicated table or partition that has the name of the peer's, or InvalidOid. */
extern Oid	cvg_join_leaf_here(const CvgCopyLeaf *leaf);

/*
 * Set the row state that an empty relation assumes for rows without a stored state.  Does nothing
 * if relid is invalid, or if the table keeps its states in a column.
 */
extern void cvg_join_take_first_state(Oid relid, CvgSlice state);

/* ---- join_rows.c ---- */

/*
 * Read the peer's first snapshot, record the copy, and return the answer of cvg_join_extras_ask().
 * "again" says that a first copy starts over and its tables have been emptied; the result is empty
 * then.
 */
extern CvgSlice cvg_join_take_start(CvgResync *rs, bool again);

/*
 * Replace all rows with those of the complete spool.  "beside" is the answer of
 * cvg_join_extras_ask(): what a joining node needs besides replicated rows.
 */
extern void cvg_join_take_spool(CvgResync *rs, const CvgCopyBasis *basis, CvgSlice beside);

/* ---- loaders.c ---- */

/*
 * Receive the settled rows that each table still lacks, and build its indexes.  Starts workers to
 * help if there is enough to do.
 */
extern void cvg_load_tables(CvgResync *rs, const CvgCopyingRow *copying);

/* Wait until the workers of cvg_load_tables() have exited. */
extern void cvg_loaders_await(void);

/* The entry point of a worker of cvg_load_tables().  The argument is the OID of the database. */
extern PGDLLEXPORT void cvg_loader_main(Datum arg);

/* ---- load_rows.c: all in a transaction ---- */

/* A relation that is open for loading rows in bulk. */
typedef struct CvgLoad CvgLoad;

/*
 * Find the local relation for a table of the peer.  If the relation can be loaded in bulk, set
 * table->relid and clear table->spooled.
 */
extern void cvg_load_choose_relation(CvgCopiedTable *table);

/*
 * Truncate the relation of a table, rebuild its invalid indexes, and reset the position in *table.
 */
extern void cvg_load_undo(CvgCopiedTable *table);

/*
 * Open a relation for rows with the peer's descriptor, and mark its indexes invalid.  Returns NULL
 * if the relation cannot take such rows in bulk; the caller must then abort.
 */
extern CvgLoad *cvg_load_begin(Oid relid, const CvgDescriptor *theirs);

/*
 * Insert the encoded rows of one message from the peer, and return their number.  Raises an error
 * if one is invalid here.
 */
extern int64 cvg_load_rows(CvgLoad *load, CvgSlice changes);

/* Store the row states that were collected, and close the relation. */
extern void cvg_load_end(CvgLoad *load);

/*
 * Do the next step for a table that has all its rows: store the row states that wait in the spool
 * (load_states.c), or else build one invalid index, or else analyze it and set its stage to done.
 */
extern void cvg_load_finish_step(CvgCopiedTable *table);

/*
 * Do for the tables of cvg_join_filled_tables() what was left out if they got their rows one by
 * one: analyze them, and build again the indexes that may depend on the rows they were built with.
 */
extern void cvg_finish_filled_tables(void);

#endif							/* CVG_COPY_JOIN_STEPS_H */
