/*-------------------------------------------------------------------------
 *
 * replicate.h
 *	  What the files around replicate() offer to one another, and to the event triggers.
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

/* ---- ask_peers.c ---- */

/* The configured peers (CvgPeerSpec *), or NIL if we must not contact them now. */
extern List *cvg_peers_to_ask(void);

/*
 * A request for converge.holds(); what is one of CVG_ASK_*, and only CVG_ASK_ROWS_NOW has a stamp.
 */
extern CvgSlice cvg_table_question(uint8 what, CvgStamp stamp, List *relids);

/*
 * Call a function at a peer.  The answer is empty if the peer is too old, or if it cannot be asked;
 * then *error is set.
 */
extern CvgSlice cvg_replicate_ask(const CvgPeerSpec *peer, const char *function, CvgSlice request,
								  ErrorData **error);

/*
 * The peers' converge_internal.own_facts, as a JSON array.  For one that cannot be asked, a NOTICE
 * says what stays unknown.
 */
extern char *cvg_ask_about_peers(const char *unknown);

/* How the peers identify the rows of a table. */
typedef struct CvgPeerKey
{
	const char *columns;		/* of the key; NULL if no peer has named one */
	const char *keyless;		/* a peer that replicates it without a key, or NULL */
	bool		has_rows;		/* does such a peer have rows? */
} CvgPeerKey;

/*
 * Ask them, if the table has no primary key and is not replicated here; and answer such a question.
 */
extern CvgPeerKey cvg_ask_key(Oid relid);
extern void cvg_tell_key(Oid relid, bool has_rows, CvgBuf *out);

/* The unique index to use as the key; InvalidOid if rows are identified by their birth. */
extern Oid	cvg_other_key(Relation rel, const CvgPeerKey *peers);

/*
 * Ask for the past of those tables that were never replicated here; and answer for one table, or
 * InvalidOid.
 */
typedef struct CvgPasts CvgPasts;
extern CvgPasts *cvg_past_ask(List *relids);
extern void cvg_past_tell(Oid relid, CvgBuf *out);

/* Take over what the peers said of a table, once it is replicated.  pasts may be NULL. */
extern void cvg_past_take(const CvgPasts *pasts, Oid relid);

/* ---- table.c ---- */

/*
 * Locks that replicating one relation takes, at least: on the table, its TOAST table, their new
 * files, indexes, types, triggers.  All are kept to the end.
 */
#define CVG_LOCKS_PER_TABLE	11

/*
 * A table is about to be attached to a replicated one.  If it is replicated itself,
 * it ceases to be a table of its own, and its states move to where the root has them.
 */
extern void cvg_table_becomes_partition(Oid relid, Oid root);

/*
 * Replicate a table with default options; false if it was replicated already.  pasts is NULL for a
 * table that was just created, whose rows cannot be a copy of another node's.  is_sent: the other
 * nodes will create it by the same command, so they are not asked about its key.
 */
extern bool cvg_replicate_table(Oid relid, const CvgPasts *pasts, bool is_sent);

/*
 * Likewise for a table and its partitions, all of which have had cvg_prepare_member().  Its rows
 * are not logged.  Only DDL has to be locked out for this, and writers just before the commit.
 */
extern void cvg_replicate_prepared(List *tree);

/*
 * Adjust sequences and give advice for newly replicated tables.  This reads whole catalogs, so do
 * it once for all tables.
 */
extern void cvg_replicate_finish(List *tables);

/*
 * Bring a relation that has become a partition of a replicated table, and
 * its partitions, under replication: triggers, stamps, capture of its rows.
 */
extern void cvg_adopt_partition(Oid relid);

/*
 * Record, and ask, whether the user has named the key of a locked table.  Commands cannot drop such
 * an index.
 */
extern void cvg_mark_key_named(Oid relid, bool named);
extern bool cvg_key_is_named(Oid relid);

/*
 * The index by which apply finds the rows of a table without a key.  It is created unless a dump
 * has brought it.
 */
extern Oid	cvg_ensure_birth_index(Oid relid);

/* The names of the values of CvgGranularity and CvgOnDelete, up to a NULL. */
extern const char *const cvg_granularities[];
extern const char *const cvg_delete_policies[];

/* Stop replicating a table of the current user here.  announce: see cvg_announce_unreplicate(). */
extern void cvg_unreplicate(Oid relid, bool announce);

/* Forget all that is recorded about a table, except its strategies. */
extern void cvg_registration_delete(Oid relid);

/* ---- prepare_partitions.c ---- */

/* Is this a partitioned table, followed by its partitions, that cvg_replicate_prepared() takes? */
extern bool cvg_can_prepare(List *tree);

/*
 * Give one relation of such a tree our triggers, unless it has them.  Its parent must have had its
 * turn.  One that has been dropped or detached meanwhile is left alone.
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
extern bool cvg_table_is_new(Oid relid);

/* ---- publications.c ---- */

extern List *cvg_leave_publications(Oid relid);
extern void cvg_return_to_publications(Oid relid, List *left);

/* ---- obstacles.c ---- */

/* A reason why a table cannot be replicated, or a limit that it will have. */
typedef struct CvgObstacle
{
	Oid			relid;			/* InvalidOid: it concerns all tables */
	bool		refused;		/* replicate() would fail */
	int			sqlerrcode;
	const char *message;
	const char *detail;			/* these two may be NULL */
	const char *hint;
} CvgObstacle;

/* key_name is the index that the user has named as the key, or NULL. */
extern List *cvg_find_obstacles(List *relids, const char *key_name);
extern void cvg_report_obstacles(List *relids, const char *key_name, CvgStatePlace place);

/* ---- state_location.c ---- */

/* "column" or "outside"; ERROR for anything else. */
extern CvgStatePlace cvg_parse_place(const char *name);

/* Does a table, replicated or not, have states already?  And where? */
extern bool cvg_has_states(Oid relid);
extern CvgStatePlace cvg_place_of(Oid relid);

/*
 * Draw stamps now for the next n rows that get a first state, so that writes elsewhere in the
 * meantime are later.
 */
extern void cvg_reserve_first_stamps(int n);

/* Append the state of a row that no node has stamped, as if this node inserted it now. */
extern void cvg_put_first_state(CvgBuf *out);

/*
 * Give every row of a table and its partitions a state.  A table that has states keeps them where
 * they are.
 */
extern void cvg_give_states(Oid relid, List *tree, CvgStatePlace place);

/* Accept the states that these relations came with. */
extern void cvg_accept_states(List *tree);

/*
 * Keep the states of these relations outside.  In one that has none there yet, all rows share a
 * first state.  has_writers: one that is empty now may have rows when we commit.
 */
extern void cvg_keep_outside(List *tree, bool has_writers);

/*
 * Before ALTER COLUMN TYPE.  States that are outside are found by the key, so its values must not
 * change.
 */
extern bool cvg_converts_outside_key(Oid relid, const AlterTableCmd *cmd);
extern void cvg_check_key_type(Oid relid, const AlterTableCmd *cmd);

/* Move the states of a replicated table, as move_state() does.  The caller invalidates the tree. */
extern void cvg_move_states_out(Oid relid, List *tree);
extern void cvg_move_states_in(Oid relid, List *tree);

/* A table without a key cannot keep its states outside. */
pg_noreturn extern void cvg_refuse_outside(Oid relid);

/* ---- state_column.c ---- */

extern char *cvg_state_column_dependents(Oid relid, Oid key_index);
extern void cvg_check_no_dependents(Oid relid, Oid key_index, const char *what);

/* Record whether a table without a key keeps the column when it gets one; and ask the opposite. */
extern void cvg_mark_state_column(Oid relid, bool for_good);
extern bool cvg_states_belong_outside(Oid relid);
extern bool cvg_inherits_state_column(Oid relid);
extern bool cvg_uses_state_column(Oid relid);
extern void cvg_add_state_column(Oid relid, bool filled);
extern void cvg_clear_state_column(Oid relid);
extern void cvg_drop_state_column(Oid relid);
extern void cvg_release_state_column(Oid relid);

/* ---- copies.c ---- */

/*
 * ERROR if one of these tables, which the current user must own, has rows without a state, and a
 * peer that replicates it has had other rows.  Call it before the tables are locked, because the
 * peer may be asking us the same.
 */
extern void cvg_refuse_copies(List *relids);

/*
 * The peer whose states the rows of a table are to get, or NULL if they are logged.  The table is
 * locked.
 */
extern const char *cvg_copied_from(Oid relid, CvgOnDelete policy);

/*
 * Are there rows that no node has stamped?  Those of a dump have states, if nobody has written them
 * since.
 */
extern bool cvg_has_new_rows(Oid relid);

/* Does the table have rows, and the name of a replicated table that was dropped? */
extern bool cvg_is_restored(Oid relid);

/*
 * Give all rows of a table and its partitions the states that they have at that peer.  Writers are
 * locked out.
 */
extern void cvg_adopt_rows(List *tree, const char *peer);

/* ---- groups.c, advice.c, store.c ---- */

/* Record the column groups that follow from a table's current definition. */
extern void cvg_groups_update(Relation root, Oid key_index);

/* ERROR when two columns have the same unit id. */
extern void cvg_check_column_ids(Relation root, Oid key_index);

/* A WARNING for each column whose values may collide between nodes, or do not reach them. */
extern void cvg_advise_rows(List *tables);

/* A WARNING for each trigger, function and view that _converge breaks. */
extern void cvg_advise_tables(List *tables);

/* A WARNING for each subscription that writes to these tables (NIL: to any). */
extern void cvg_warn_of_subscriptions(List *tables);

/* After tables or schemas were renamed: rename stores in converge.placement too. */
extern void cvg_stores_follow(void);

#endif							/* CVG_API_REPLICATE_REPLICATE_H */
