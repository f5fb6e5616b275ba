/*-------------------------------------------------------------------------
 *
 * replicate.h
 *	  What the files around converge.replicate() offer to one another, and to the event triggers.
 *
 * Functions without a comment here are described at their definitions.
 *
 * A "tree" is a list of the OIDs of a table and of its partitions, with the table first.  A row's
 * "first state" is the state that it gets if it exists when its table is replicated.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_REPLICATE_H
#define CVG_API_REPLICATE_REPLICATE_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "core/members/peers.h"
#include "node/backend/utility.h"
#include "node/guc.h"
#include "replication/capture/capture.h"
#include "storage/table/user_tables.h"

/* ---- schema/send/ask_peers.c ---- */

/* Return the configured peers (CvgPeerSpec *), or NIL if we must not contact them now. */
extern List *cvg_peers_with_branches(void);

/* Return those of them that are not branches, and whose answers can be trusted. */
extern List *cvg_peers_to_ask(void);

/*
 * Return an encoded request for converge.holds() about these tables (OIDs).  "what" is one of
 * CVG_ASK_*; "stamp" is sent only with CVG_ASK_ROWS_NOW.
 */
extern CvgSlice cvg_table_question(uint8 what, CvgStamp stamp, List *relids);

/*
 * Call a function on a peer, and return its answer.  The answer is empty if the peer lacks the
 * function, or if the call fails; in the latter case *error is set.
 */
extern CvgSlice cvg_replicate_ask(const CvgPeerSpec *peer, const char *function, CvgSlice request,
								  ErrorData **error);

/*
 * Return the peers' descriptions of themselves (converge_internal.own_facts), as a JSON array.  A
 * peer that cannot be asked causes a NOTICE, in which "unknown" completes "could not ask peer ...".
 */
extern char *cvg_ask_about_peers(const char *unknown);

/*
 * Raise an error if a peer has run, or is committing, a migration that this transaction records in
 * a tool's table.  "digests" (char *) are those of converge.local_migrations, one for each of the
 * tables (OIDs) that it has written.
 */
extern void cvg_check_first_run(Oid tool, List *digests, List *relids);

/* Read the rest of that question, and append this node's answer. */
extern void cvg_put_runs_answer(CvgReader *question, CvgBuf *out);

/* How the peers identify the rows of a table. */
typedef struct CvgPeerKey
{
	const char *columns;		/* of the key; NULL if no peer has named one */
	const char *keyless;		/* a peer that replicates it without a key, or NULL */
	bool		has_rows;		/* has a peer without a key had rows in the table? */
} CvgPeerKey;

/* Ask the peers for their key of a table, if it has no primary key and is not replicated here. */
extern CvgPeerKey cvg_ask_key(Oid relid);

/* Append the answer to a peer's cvg_ask_key().  relid is InvalidOid if we lack the table. */
extern void cvg_put_key_answer(Oid relid, bool has_rows, CvgBuf *out);

/*
 * Return the unique index to use as the key of a table without a primary key, in agreement with the
 * peers; InvalidOid if the table is to have no key.
 */
extern Oid	cvg_other_key(Relation rel, const CvgPeerKey *peers);

/* The options of the running replicate() that are not the defaults, each as ", name => value". */
extern const char *cvg_replicate_options;

/* Return the statement that replicates a table with the rows of a node, and with those options. */
extern char *cvg_call_with_rows_of(Oid relid, const char *node);

/*
 * Return the hint on how to replace a table's rows with a peer's.  If "peer" is NULL, it names
 * neither.  Never advise DELETE or TRUNCATE for that: they reach other tables, on all nodes.
 */
extern char *cvg_take_rows_hint(Oid relid, const char *peer);

/* What the peers have said about the former names and columns of some tables. */
typedef struct CvgPasts CvgPasts;

/* Ask the peers for their histories of those of these tables that were never replicated here. */
extern CvgPasts *cvg_past_ask(List *relids);

/* Append the answer to a peer's cvg_past_ask().  relid is InvalidOid if we lack the table. */
extern void cvg_past_put_answer(Oid relid, CvgBuf *out);

/* Adopt the peers' history of a table that has just been replicated.  pasts may be NULL. */
extern void cvg_past_take(const CvgPasts *pasts, Oid relid);

/* ---- table.c ---- */

/*
 * The least number of locks that replicating one relation takes: on the table, its TOAST table,
 * their new files, indexes, types and triggers.  All are kept until the transaction ends.
 */
#define CVG_LOCKS_PER_TABLE	11

/*
 * Replicate a table with default options.  Returns false if it was replicated already.  pasts is
 * NULL for a table that was just created, whose rows cannot be a copy of another node's.  is_sent
 * says that the other nodes will create it by the same command, so they are not asked about its
 * key.
 */
extern bool cvg_replicate_table(Oid relid, const CvgPasts *pasts, bool is_sent);

/*
 * Replicate a partitioned table with default options, after cvg_prepare_member() has been called
 * for each member of its tree.  Its rows are not logged.  The caller needs to lock out only DDL for
 * this, and writers just before the commit.
 */
extern void cvg_replicate_prepared(List *tree);

/*
 * Adjust sequences and give advice for newly replicated tables.  This reads whole catalogs, so do
 * it once for all tables.
 */
extern void cvg_replicate_finish(List *tables);

/* Do the same for a table that was just created, by its own definition alone. */
extern void cvg_replicate_finish_new(Oid relid);

/*
 * Start replicating a new partition of a replicated table, and its sub-partitions: create their
 * triggers, give their rows states, and log those rows.
 */
extern void cvg_adopt_partition(Oid relid);

/* Record whether the user has chosen the key of a locked table by name. */
extern void cvg_mark_key_named(Oid relid, bool named);

/* Has the user chosen the table's key by name?  Then commands cannot drop that index. */
extern bool cvg_key_is_named(Oid relid);

/* Return the birth index of a table without a key; create it unless a dump has brought it. */
extern Oid	cvg_ensure_birth_index(Oid relid);

/* The names of the values of CvgGranularity and CvgOnDelete, up to a NULL. */
extern const char *const cvg_granularities[];
extern const char *const cvg_delete_policies[];

/*
 * Stop replicating a table of the current user on this node.  With "announce", also call
 * cvg_announce_unreplicate(), which tells the other nodes or warns that they go on.
 */
extern void cvg_unreplicate(Oid relid, bool announce);

/*
 * Remove what replicate() has added to a tree, except the row states.  reg is its registration, or
 * NULL for a table from a dump.
 */
extern void cvg_take_down(List *tree, const CvgRegistration *reg);

/* Delete all that is recorded about a replicated table, except its strategies and its history. */
extern void cvg_registration_delete(Oid relid);

/* ---- prepare_partitions.c ---- */

/*
 * Can this table be replicated with cvg_prepare_member() and cvg_replicate_prepared()?  It must be
 * a partitioned table with a primary key.  It must have neither row states nor CRDT columns,
 * because those would have to be read while nobody writes.
 */
extern bool cvg_can_prepare(List *tree);

/*
 * Create our triggers on one member of root's tree, unless it has them.  This must have been done
 * for its parent before.  A member that has been dropped or detached meanwhile is left alone.
 */
extern void cvg_prepare_member(Oid root, Oid member);

/* ---- change_key.c ---- */

extern bool cvg_table_is_private(Oid relid);
extern void cvg_prepare_key_change(Oid relid, bool drops, bool is_sent);
extern const char *cvg_change_key(Oid relid, Oid index, bool named, bool is_sent);
pg_noreturn extern void cvg_refuse_key_change(Oid relid, const char *objection);
extern void cvg_switch_key(Oid relid, Oid index, bool named);

/* ---- schema/turns/barrier.c ---- */

extern void cvg_raise_key_barrier(Oid relid, bool if_ready, bool patient);
extern const char *cvg_key_objection(Oid relid, const char *columns, bool needs_table);

/* Return the names of the members that the table's barrier has excused, each between spaces. */
extern const char *cvg_key_excused(Oid relid);

/* ---- publications.c ---- */

extern List *cvg_leave_publications(Oid relid);
extern void cvg_return_to_publications(Oid relid, List *left);

/* ---- obstacles.c ---- */

/* A reason why a table cannot be replicated, or a limit that it will have. */
typedef struct CvgObstacle
{
	Oid			relid;			/* InvalidOid if it concerns all tables */
	bool		refused;		/* replicate() would fail; otherwise it is only a limit */
	int			sqlerrcode;
	const char *message;
	const char *detail;			/* may be NULL */
	const char *hint;			/* may be NULL */
} CvgObstacle;

/* Why a table with an unstable key is said to have no key. */
#define CVG_UNSTABLE_KEY_DETAIL "A primary key does not count if it is deferrable or generated."

extern List *cvg_find_obstacles(List *relids, const char *key_name);
extern void cvg_report_obstacles(List *relids, const char *key_name, CvgStateLocation location);

/* ---- state_location.c ---- */

/* Return the location for the name "column" or "outside"; ERROR for any other name. */
extern CvgStateLocation cvg_parse_state_location(const char *name);

/* Does a table have row states?  One that is not replicated may have them from a dump. */
extern bool cvg_has_states(Oid relid);

/* Return where a table has its row states.  The result is meaningless if it has none. */
extern CvgStateLocation cvg_state_location_of(Oid relid);

/*
 * Take timestamps now for the next n calls of cvg_put_first_state() in this transaction, so that
 * what other nodes write in the meantime is later than those rows.
 */
extern void cvg_reserve_first_stamps(int n);

/* Append a first state to a buffer: the state of a row that this node inserts now. */
extern void cvg_put_first_state(CvgBuf *out);

/*
 * Give every row of a table and its partitions a state, stored in the given location.  A table that
 * has states already keeps them where they are.
 */
extern void cvg_give_states(Oid relid, List *tree, CvgStateLocation location);

/*
 * Advance our clock past the states that the relations of a tree came with; ERROR if one is too far
 * in the future.  In a state column, rows without a state get a first state.
 */
extern void cvg_accept_states(List *tree);

/*
 * Start keeping the states of the relations of a tree outside, where that is not so already.  All
 * existing rows of a relation then share one first state, so that none has to be read.  has_writers
 * says that a relation which is empty now may have rows when we commit.
 */
extern void cvg_keep_outside(List *tree, bool has_writers);

/* May this ALTER COLUMN TYPE, which has not run yet, change the values of a key column? */
extern bool cvg_converts_key(Oid relid, const AlterTableCmd *cmd);

/*
 * Raise an ERROR if an ALTER COLUMN TYPE may change the values of a key column while the table's
 * row states are outside of it.  They are found by the key, and would be lost.
 */
extern void cvg_check_key_type(Oid relid, const AlterTableCmd *cmd);

/*
 * Move the states of a replicated table from the column to the outside, and drop the column.  The
 * caller holds AccessExclusiveLock on the tree, and calls cvg_invalidate_tree() afterwards.
 */
extern void cvg_move_states_out(Oid relid, List *tree);

/*
 * Add the state column to a replicated table, and move its states there from the outside.  The
 * caller holds AccessExclusiveLock on the tree, and calls cvg_invalidate_tree() afterwards.
 */
extern void cvg_move_states_in(Oid relid, List *tree);

/* Raise the error that a table without a key cannot keep its states outside. */
pg_noreturn extern void cvg_refuse_outside(Oid relid);

/* ---- state_column.c ---- */

extern char *cvg_state_column_dependents(Oid relid, Oid key_index);
extern void cvg_check_no_dependents(Oid relid, Oid key_index, const char *what);
extern void cvg_mark_state_column(Oid relid, bool for_good);
extern bool cvg_states_belong_outside(Oid relid);
extern bool cvg_inherits_state_column(Oid relid);
extern bool cvg_uses_state_column(Oid relid);
extern void cvg_add_state_column(Oid relid, bool filled);
extern void cvg_clear_state_column(Oid relid);
extern void cvg_drop_state_column(Oid relid);
extern void cvg_release_state_column(Oid relid);

/* ---- stale_copies.c ---- */

/*
 * Compare the tables (OIDs) that are about to be replicated with those of the peers, and keep the
 * result for cvg_copied_from().  ERROR if a table has rows without a state, or was restored, and a
 * peer that replicates it has had other rows.  The current user must own the tables.  Call this
 * before they are locked, because the peer may be asking us the same.
 */
extern void cvg_refuse_copies(List *relids);

/*
 * Return the name of the peer from which a table's rows must get their states (cvg_adopt_rows()),
 * or NULL if they are to be logged as inserts.  The table must be locked against writers.  ERROR if
 * it was written to since cvg_refuse_copies(), and those writes would be lost.
 */
extern const char *cvg_copied_from(Oid relid, CvgOnDelete policy);

/*
 * Does a table have rows without a state?  The rows of a dump of a replicated table have states, if
 * nobody has written them since.
 */
extern bool cvg_has_new_rows(Oid relid);

/*
 * Does the table have rows, and the name of a replicated table that was dropped here?  Then it was
 * probably restored from a dump, and its rows may be outdated even though they have states.
 */
extern bool cvg_is_restored(Oid relid);

/*
 * Make all rows of a tree what they are on a peer, with the peer's states, without logging them.
 * The caller's lock keeps writers out.
 */
extern void cvg_adopt_rows(List *tree, const char *peer);

/* ---- groups.c, advice.c, api/replicate/store.c ---- */

/* Record the column groups that follow from a table's current definition. */
extern void cvg_groups_update(Relation root, Oid key_index);

/* Return the attribute numbers of the columns that would not win or lose a conflict alone. */
extern Bitmapset *cvg_grouped_columns(Relation root, Oid key_index, CvgGranularity granularity);

/* ERROR if two columns have the same unit id, the hash by which row states refer to a column. */
extern void cvg_check_column_ids(Relation root, Oid key_index);

/*
 * Warn of each column of these tables (OIDs) whose values may collide between nodes, or do not
 * reach the other nodes.
 */
extern void cvg_advise_rows(List *tables);

/* Does a table's own definition have anything that cvg_advise_rows() may warn of? */
extern bool cvg_may_need_advice(Oid relid);

/*
 * Warn of each trigger, function and view that the column _converge of these tables (OIDs) breaks.
 */
extern void cvg_advise_tables(List *tables);

/* Warn of each subscription whose writes to these tables (OIDs; NIL for all) are not replicated. */
extern void cvg_warn_of_subscriptions(List *tables);

/* Has a received command made a table replicated whose own rows wait for those of its node? */
extern bool cvg_has_rows_to_capture(void);

#endif							/* CVG_API_REPLICATE_REPLICATE_H */
