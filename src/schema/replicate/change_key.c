/*-------------------------------------------------------------------------
 *
 * change_key.c
 *	  Changing the key of a replicated table, and converge.change_key().
 *
 * This file is called by that SQL function, for DDL that adds or drops a unique index
 * (schema/ddl/keys.c), and for the key changes of other nodes (schema/notes/key_handlers.c).
 *
 * There are two steps: a table gives up its key, and a table without a key takes one.  A change
 * from one key to another does both, so a migration can run any commands in between, and even
 * commit.  Meanwhile the table is replicated like any other without a key: its states are in the
 * column, and its rows are identified by their births (storage/rows/row_births.c).
 *
 * All nodes take each step at the same point of their change logs, behind a "key barrier" that
 * stops their writers (schema/turns/barrier.c).  Rows keep their states.  Tombstones are dropped,
 * since no concurrent write is left to arrive.
 *
 * A table that no other node can have written to needs no barrier.  It changes its key on this node
 * alone, and its rows are logged again (schema/history/former_key.c).  That is so if this
 * transaction has created it for this node only, or if the other nodes made the change before it
 * was replicated here.  A joining node also acts alone when it runs the commands that its dumped
 * schema lacks, but logs nothing: the rows that it is about to copy have the new key already.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/pg_class.h"
#include "commands/tablecmds.h"
#include "core/log/incarnation.h"
#include "node/backend/scope.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/shmem/join_state.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "replication/capture/capture.h"
#include "schema/history/former_key.h"
#include "schema/history/history.h"
#include "schema/notes/key_notes.h"
#include "schema/notes/own_deletes.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/subscribers.h"
#include "schema/replicate/table_check.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/record_tags.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/relog.h"
#include "storage/rows/row_births.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "tcop/utility.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* ----------------------------------------------------------------
 *		On this node
 * ----------------------------------------------------------------
 */

/*
 * Register an index as a table's key, and update all that depends on the key: column groups, the
 * table's history and the arguments of its trigger.  Row states are not touched.
 */
static void
set_key(Oid relid, Oid index)
{
	Relation	rel = table_open(relid, NoLock);
	CvgRegistration reg;

	Assert(CheckRelationLockedByMe(rel, AccessExclusiveLock, false));

	cvg_registration_set_key(relid, index);
	cvg_check_registered(relid, &reg);
	if (reg.granularity == CVG_GRANULARITY_COLUMN)
	{
		cvg_check_column_ids(rel, index);
		cvg_groups_update(rel, index);
	}

	/* forget why rows were quarantined */
	cvg_reasons_forget(relid);
	cvg_invalidate_tree(relid);
	cvg_history_note(rel);
	table_close(rel, NoLock);
	cvg_key_columns_changed(relid);
	cvg_check_subscribers_later(relid);
	cvg_invalidate_tree(relid);
}

/*
 * Make a table one without a key, while its key index still exists.  Its states move into the
 * column, with a different birth for each row.  tree lists the table and its partitions.
 */
static void
give_up_key(Oid relid, List *tree, List *deletes)
{
	CvgBirths  *births = cvg_births_plan(tree, deletes);

	Assert(linitial_oid(tree) == relid);

	/* record where the states were, so that they return there with the next key */
	if (cvg_state_location_of(relid) == CVG_STATES_OUTSIDE)
	{
		cvg_add_state_column(relid, false);
		cvg_mark_state_column(relid, false);
	}
	else if (cvg_states_belong_outside(relid))
		cvg_mark_state_column(relid, true);
	cvg_births_write(births, tree);
	foreach_oid(member, tree)
		cvg_states_end(member);
	set_key(relid, cvg_ensure_birth_index(relid));
}

/*
 * Make an index the key of a table that has none, and move its states outside if they belong there
 * and nothing depends on the column.  tree lists the table and its partitions.
 */
static void
take_key(Oid relid, List *tree, Oid index)
{
	Oid			birth_index = cvg_birth_index(relid);
	char	   *dependents;

	Assert(OidIsValid(index));
	Assert(linitial_oid(tree) == relid);

	set_key(relid, index);
	cvg_run_command("DROP INDEX %s", cvg_qualified_name(birth_index));
	if (!cvg_states_belong_outside(relid))
		return;
	dependents = cvg_state_column_dependents(relid, InvalidOid);
	if (dependents != NULL)
	{
		ereport(NOTICE,
				(errmsg("table \"%s\" keeps column \"%s\" because other objects depend on it",
						get_rel_name(relid), CVG_STATE_COLUMN),
				 errdetail("Dependent objects: %s.", dependents),
				 errhint("Redefine them without that column, and call converge.move_state(%s, "
						 "'outside').",
						 quote_literal_cstr(cvg_qualified_name(relid)))));
		return;
	}
	cvg_move_states_out(relid, tree);
	cvg_invalidate_tree(relid);
}

/* Does this node have quarantined rows of the table? */
static bool
has_quarantined_rows(Oid relid)
{
	return cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL);
}

/* Does a row state have a write of this node that the stable clock does not cover? */
static bool
may_be_unsent(CvgSlice state, CvgSlice stable)
{
	CvgBuf		clock = cvg_new_buf();
	bool		found = false;

	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(write, cvg_buf_slice(&clock))
		found |= write.value > cvg_vclock_get(stable, write.id) &&
			cvg_is_incarnation(write.id, cvg_slice_cstring(cvg_db()->node_name));
	pfree(clock.data);
	return found;
}

/*
 * Prepare a branch to do without the quarantined rows of a locked table.  It will copy the table
 * again, and records as losses the rows that no office may have.
 */
static void
give_up_quarantined_rows(Oid relid)
{
	Relation	root = table_open(relid, NoLock);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgSlice	stable = cvg_stable_clock(cvg_db());
	CvgShelfScan scan;
	CvgShelved	row;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		CvgLoss		loss;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		if (!may_be_unsent(row.state, stable))
			continue;
		loss = cvg_lost_row(root, CVG_LOSS_DELETED, cvg_rel_ordinary_key(cvg_rel(root), row.key),
							row.state, row.image, cvg_slice(NULL, 0));
		(void) cvg_loss_record(&loss);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	table_close(root, NoLock);
	cvg_stale_table_mark(relid);
}

/*
 * Change the columns that identify the rows of a locked table: to those of an index or, if that is
 * InvalidOid, to none.  This drops its tombstones.  ERROR if an office has quarantined rows.
 */
static void
identify_rows_anew(Oid relid, Oid index)
{
	List	   *tree = cvg_table_tree(relid, AccessExclusiveLock);
	List	   *deletes = cvg_own_deletes(relid);
	List	   *publications;

	cvg_foreach_relation(member, tree, NoLock)
		CheckTableNotInUse(member, "ALTER TABLE");
	if (cvg_tombstones_end_hook != NULL)
		cvg_tombstones_end_hook(relid);

	/* the barrier may not have asked a branch, or the migration has quarantined rows there */
	if (has_quarantined_rows(relid) && cvg_own_branch() != NULL)
		give_up_quarantined_rows(relid);
	else if (has_quarantined_rows(relid))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot change the key of table \"%s\" while it has quarantined rows",
						get_rel_name(relid)),
				 errhint("See converge.quarantined_rows, "
						 "and remove them with converge.unite() or converge.discard().")));

	/* store the tombstones that this transaction still has in memory, so that they go too */
	cvg_tombstones_write();
	CommandCounterIncrement();
	cvg_shelves_forget(relid);
	cvg_record_tags_reset(relid);
	publications = cvg_leave_publications(relid);
	if (cvg_present_key(relid)[0] != '\0')
		give_up_key(relid, tree, deletes);
	if (OidIsValid(index))
		take_key(relid, tree, index);
	cvg_return_to_publications(relid, publications);
	if (deletes != NIL)
		cvg_own_deletes_repeat(relid, deletes);
}

/*
 * Make an index, or none (InvalidOid), the key of a replicated table of the current user, on this
 * node only.  "named" says that the user has chosen the index by name.  Takes AccessExclusiveLock.
 */
void
cvg_switch_key(Oid relid, Oid index, bool named)
{
	CvgRegistration reg;

	relation_close(cvg_open_own_table(relid, AccessExclusiveLock), NoLock);
	cvg_check_registered(relid, &reg);
	if (strcmp(cvg_present_key(relid), OidIsValid(index) ? cvg_key_names(index) : "") != 0)
		identify_rows_anew(relid, index);
	else if (OidIsValid(index) && index != reg.key_index)
		set_key(relid, index);
	cvg_mark_key_named(relid, named);
	cvg_renew_reasons(relid);
}

/* ----------------------------------------------------------------
 *		On all nodes
 * ----------------------------------------------------------------
 */

/* Did this transaction create the table, and for this node alone? */
bool
cvg_table_is_private(Oid relid)
{
	return cvg_table_is_new(relid) && !cvg_common_object_exists(RelationRelationId, relid);
}

/* Is a join running the commands between its dump of the schema and its first snapshot? */
static bool
is_preparing_join(void)
{
	return cvg_is_suspended(CVG_KEY_AGREEMENT) && cvg_join_state(cvg_db()) == CVG_JOIN_COPYING;
}

/*
 * Raise the key barrier for a coming change of a table's key, if it needs one.  Call this before
 * the table is locked, if possible.  "drops" says that the table will give its key up, and is_sent
 * that the other nodes will run the same command.
 */
void
cvg_prepare_key_change(Oid relid, bool drops, bool is_sent)
{
	/* "missed" changes are those that the others made before the table was replicated here */
	if (!is_preparing_join() && !cvg_table_is_private(relid) && !cvg_key_changes_were_missed(relid))
		cvg_raise_key_barrier(relid, !drops && !is_sent, is_sent);
}

/* End a scan at its first row, so that cvg_rel_each_row() returns whether the table is empty. */
static bool
stop_at_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return false;
}

/* Are a replicated table and all its partitions empty?  Locks the partitions exclusively. */
static bool
is_empty(Oid relid)
{
	bool		empty = true;

	cvg_foreach_leaf(leaf, cvg_table_tree(relid, AccessExclusiveLock), NoLock)
		empty &= cvg_rel_each_row(cvg_rel(leaf), leaf, stop_at_row, NULL);
	return empty;
}

/*
 * Make an index, or none (InvalidOid), the key of a replicated table of the current user, on all
 * nodes.  "named" says that the user has chosen the index by name, and is_sent that the other nodes
 * run the same command, and so will have the index.
 *
 * Returns NULL on success.  If the change is not possible now, nothing is changed, and the reason
 * is returned as a sentence.
 */
const char *
cvg_change_key(Oid relid, Oid index, bool named, bool is_sent)
{
	const char *columns = OidIsValid(index) ? cvg_key_names(index) : "";
	const char *objection;

	if (is_preparing_join())
	{
		cvg_switch_key(relid, index, named);
		return NULL;
	}

	/* no other node has to change anything, so no barrier is needed */
	if (cvg_table_is_private(relid) || cvg_key_change_was_missed(relid, columns))
	{
		cvg_switch_key(relid, index, named);
		cvg_key_changes_caught_up(relid);
		cvg_relog_table(relid);
		return NULL;
	}
	if (cvg_key_changes_were_missed(relid))
		return "The other nodes have changed the key differently.";

	/*
	 * The second argument lets members go on writing that have no index which could be the key; the
	 * third allows a longer wait.  cvg_key_objection() then says whether all have stopped, have an
	 * index on these columns (unless NULL), and replicate the table (if that is required).
	 */
	cvg_raise_key_barrier(relid, OidIsValid(index) && !is_sent, is_sent);
	LockRelationOid(relid, AccessExclusiveLock);
	objection = cvg_key_objection(relid, OidIsValid(index) && !is_sent ? columns : NULL,
								  is_sent || !is_empty(relid));
	if (objection == NULL && OidIsValid(index) && has_quarantined_rows(relid))
		objection = "This node has quarantined rows of the table.";
	if (objection != NULL)
		return objection;
	cvg_switch_key(relid, index, named);

	/* make the other nodes do the same */
	cvg_key_note_change(relid, columns, named, cvg_key_excused(relid));
	return NULL;
}

/* Raise the error that a table's key cannot change, with the reason from cvg_change_key(). */
void
cvg_refuse_key_change(Oid relid, const char *objection)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot change the key of replicated table \"%s\" now", get_rel_name(relid)),
			 errdetail("%s", objection),
			 errhint("All nodes must be running and in sync; see converge.check().")));
}

/*
 * Return the index that change_key() is to use: the index with this name or, if that is NULL, the
 * best one.  ERROR if there is none.  Keeps no lock on the table.
 */
static Oid
wanted_key(Oid relid, const char *name)
{
	Relation	rel = cvg_open_own_table(relid, AccessShareLock);
	Oid			index;

	cvg_check_registered(relid, NULL);
	index = name != NULL ? cvg_choose_key(rel, name) : cvg_best_key(rel);
	relation_close(rel, AccessShareLock);
	if (!OidIsValid(index))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has no index that can be used as its key",
						get_rel_name(relid)),
				 errhint("Add a primary key that is not deferrable.")));
	cvg_check_split_key(relid, index);
	return index;
}

/* converge.change_key(): make the named index, or the best one, a table's key on all nodes. */
CVG_FUNCTION(change_key)
{
	const char *name = PG_ARGISNULL(1) ? NULL : NameStr(*PG_GETARG_NAME(1));
	const char *objection = NULL;
	Oid			relid;
	Oid			index;

	cvg_check_argument(fcinfo, 0, "table");
	PreventCommandIfReadOnly("converge.change_key()");
	relid = PG_GETARG_OID(0);
	if (strcmp(cvg_key_names(wanted_key(relid, name)), cvg_present_key(relid)) != 0)
		cvg_prepare_key_change(relid, false, false);

	/* look again under the lock, since the table may have changed while we waited */
	LockRelationOid(relid, AccessExclusiveLock);
	index = wanted_key(relid, name);
	if (strcmp(cvg_key_names(index), cvg_present_key(relid)) != 0)
		objection = cvg_change_key(relid, index, name != NULL, false);
	else
	{
		ereport(NOTICE,
				(errmsg("table \"%s\" already has this key, skipping", get_rel_name(relid))));
		cvg_switch_key(relid, index, name != NULL);
	}
	if (objection != NULL)
		cvg_refuse_key_change(relid, objection);
	PG_RETURN_VOID();
}
