/*-------------------------------------------------------------------------
 *
 * join_steps.h
 *	  The steps in which a receiver copies the rows of its peer (join_copy.c).
 *
 * Those that take a CvgResync are called outside a transaction, in rs->mcxt, and return to it.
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

/* The next message of an answer, unpacked; false after the last. */
extern bool cvg_join_receive(CvgConn *conn, const char *peer, CvgDecompressor *decompressor,
							 CvgSlice *message);

/* Send a call of converge.snapshot(). */
extern void cvg_join_ask_snapshot(CvgConn *conn, bool tables, int64 last_seq);

/* Ask for the peer's tables; and decode that into a list of CvgJoinTable, which point into it. */
extern CvgSlice cvg_join_list_tables(CvgConn *conn, const char *peer);
extern List *cvg_join_decode_tables(CvgSlice list, const char *peer);

/* Sort a list of CvgJoinTable by schema and name, as cvg_join_find_table() requires. */
extern void cvg_join_sort_tables(List *tables);

/* Find a table in a sorted list of CvgJoinTable.  Returns NULL if the list lacks the table. */
extern const CvgJoinTable *cvg_join_find_table(List *tables, CvgSlice schema, CvgSlice name);

/* Replicate them as the peer does, in a transaction of its own.  ERROR if one is missing. */
extern void cvg_join_prepare_tables(const char *peer, const char *replica_id, List *tables);

/* Likewise for the empty tables that a user has created here since, and cannot replicate. */
extern void cvg_join_prepare_late_tables(CvgResync *rs);

/*
 * Stop replicating the empty tables that the peer's list (CvgJoinTable *) lacks, or has with
 * another key or other options.  In a transaction.
 */
extern void cvg_join_unreplicate_unlike(List *tables);

/* The users' replicated tables that have pages, in themselves or in a partition. */
extern List *cvg_join_filled_tables(void);

/* Remove all rows, states, tombstones and quarantined rows.  The peer has them too. */
extern void cvg_join_empty_tables(void);

/* The replicated table or partition that has the name of the peer's; InvalidOid if none has. */
extern Oid	cvg_join_leaf_here(const CvgCopyLeaf *leaf);

/* Give an empty relation, if it keeps states outside, the state of rows that have no entry. */
extern void cvg_join_take_first_state(Oid relid, CvgSlice state);

/* ---- join_rows.c ---- */

/*
 * Take the peer's first snapshot, record the copy, and return the answer of cvg_beside_ask().
 * again: a first copy starts over, and its tables have been emptied; that answer is empty then.
 */
extern CvgSlice cvg_join_take_start(CvgResync *rs, bool again);

/* Replace all rows with those of the complete spool.  "beside" is from cvg_beside_ask(). */
extern void cvg_join_take_spool(CvgResync *rs, CvgSlice beside);

/* ---- loaders.c ---- */

/* Receive the rest of each table, and build its indexes.  Workers help if that pays. */
extern void cvg_load_tables(CvgResync *rs, const CvgCopying *copying);

/* Wait until those workers have exited. */
extern void cvg_loaders_await(void);

extern PGDLLEXPORT void cvg_loader_main(Datum arg);

/* ---- load_rows.c: all in a transaction ---- */

typedef struct CvgLoad CvgLoad;

/* Choose the relation here that takes a table's rows in bulk, if one can, and make it ready. */
extern void cvg_load_place(CvgCopiedTable *table);

/* Take all rows of a table out of that relation again, and mend its indexes. */
extern void cvg_load_undo(CvgCopiedTable *table);

/* Open the relation for rows of a descriptor, and mark its indexes invalid; NULL if they differ. */
extern CvgLoad *cvg_load_begin(Oid relid, const CvgDescriptor *theirs);

/* Insert the rows of an 'R' message, and return their number.  ERROR if one does not fit. */
extern int64 cvg_load_rows(CvgLoad *load, CvgSlice changes);
extern void cvg_load_end(CvgLoad *load);

/*
 * Pack spooled states, or else build one invalid index, or else analyze and set the stage to done.
 */
extern void cvg_load_finish_step(CvgCopiedTable *table);

/* Analyze those of cvg_join_filled_tables() that have no statistics. */
extern void cvg_analyze_filled_tables(void);

#endif							/* CVG_COPY_JOIN_STEPS_H */
