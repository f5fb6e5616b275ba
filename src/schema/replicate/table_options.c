/*-------------------------------------------------------------------------
 *
 * table_options.c
 *	  converge.set_table_options() and make_local(): one call for all nodes.
 *
 * A replicated table has two options: "granularity" says whether conflicts are resolved by column
 * or by row, and "on_delete" whether a delete or a concurrent update wins.  Both calls reach the
 * other nodes as "notes", messages in the form of replicated rows (schema/notes/note_kinds.h), so
 * converge.accept_ddl does not matter.
 *
 * The options decide how concurrent writes merge, so no write may be concurrent with their change.
 * They change behind a key barrier (core/schema/key_barrier.h), which stops the writers of all
 * nodes at a point where all have the same rows.  What the old options have left in the row states
 * is then put right:
 *
 * - Tombstones, the states of deleted rows, are dropped.  No concurrent write is left to arrive,
 *   and under another on_delete some of them would count as alive.
 * - A row that has survived a concurrent delete would count as deleted under a stricter on_delete.
 *   It is inserted again.
 * - With another granularity, a state no longer says which values its updates have written, and a
 *   node that is behind would keep its own values.  So rows that were ever updated are written
 *   again, unless that could replace later values of a branch that was not stopped.
 *
 * The calling node does that writing, and the others get it as ordinary changes.
 *
 * A table that becomes local needs no barrier: each node keeps what it has, and skips late changes.
 *
 * A table is "private" if this transaction has created it for this node alone.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/objectaddress.h"
#include "commands/tablecmds.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/shmem/member_slots.h"
#include "replication/capture/capture.h"
#include "schema/history/former_key.h"
#include "schema/history/history.h"
#include "schema/notes/notes.h"
#include "schema/notes/own_deletes.h"
#include "schema/replicate/moved_tables.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/table_options.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/merge/strategy.h"
#include "storage/quarantine/guarded.h"
#include "storage/state/detached.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "tcop/utility.h"
#include "utils/builtins.h"

/* Return a note about a table, with the number that tells it from earlier tables of its name. */
static CvgNote
numbered_note(CvgNoteKind kind, Oid relid)
{
	CvgNote		note = cvg_note_about(kind, relid);

	note.number = cvg_history_table_number(relid);
	return note;
}

/*
 * Lock the replicated table that another node's note names, with its partitions, and return it;
 * InvalidOid if there is none.  ERROR if the lock takes long, so that users do not queue behind us.
 */
static Oid
lock_table_of(const CvgNote *note)
{
	Oid			relid = cvg_history_oid(cvg_slice_cstring(note->schema),
										cvg_numbered_name(cvg_slice_cstring(note->table),
														  (int) note->number));
	int			nest;

	if (!OidIsValid(relid))
		return InvalidOid;
	nest = cvg_limit_lock_waits();
	LockRelationOid(relid, AccessExclusiveLock);
	cvg_check_registered(relid, NULL);
	(void) cvg_table_tree(relid, AccessExclusiveLock);
	AtEOXact_GUC(true, nest);
	return relid;
}

/* Switch to the owner of a locked table.  Undo this by passing the result to cvg_as_owner_end(). */
static CvgAsOwner
become_owner(Oid relid)
{
	Relation	rel = table_open(relid, NoLock);
	CvgAsOwner	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);

	table_close(rel, NoLock);
	return outer;
}

/* ----------------------------------------------------------------
 *		Options
 * ----------------------------------------------------------------
 */

/* Give a locked table other options on this node, and drop its tombstones. */
static void
switch_options(Oid relid, CvgGranularity granularity, CvgOnDelete on_delete)
{
	Relation	rel = table_open(relid, NoLock);
	CvgRegistration reg;

	Assert(CheckRelationLockedByMe(rel, AccessExclusiveLock, false));

	cvg_check_registered(relid, &reg);
	if (cvg_tombstones_end_hook != NULL)
		cvg_tombstones_end_hook(relid);

	/* store the tombstones that this transaction still has in memory, so that they go too */
	cvg_tombstones_write();
	CommandCounterIncrement();
	cvg_shelves_forget(relid);
	cvg_registration_set_options(relid, granularity, on_delete);

	/* column groups are the columns that win or lose a conflict together */
	if (granularity == CVG_GRANULARITY_COLUMN)
	{
		cvg_check_column_ids(rel, reg.key_index);
		cvg_groups_update(rel, reg.key_index);
	}
	else
		cvg_groups_replace(relid, NIL);
	cvg_invalidate_tree(relid);
	cvg_history_note(rel);
	table_close(rel, NoLock);
}

const char *
cvg_options_arrived(const CvgNote *note)
{
	Oid			relid = lock_table_of(note);
	CvgRegistration reg;
	CvgAsOwner	outer;
	List	   *deletes;

	Assert(note->kind == CVG_NOTE_OPTIONS);

	if (!OidIsValid(relid))
		return NULL;
	if ((uint64) note->options.granularity > CVG_GRANULARITY_ROW ||
		(uint64) note->options.on_delete > CVG_ON_DELETE_UPDATE_WINS)
		return "the options of the table are invalid";

	/* we have these options already if both nodes created the table while disconnected */
	cvg_check_registered(relid, &reg);
	if (reg.granularity == note->options.granularity && reg.on_delete == note->options.on_delete)
		return NULL;
	outer = become_owner(relid);
	deletes = cvg_own_deletes(relid);
	switch_options(relid, note->options.granularity, note->options.on_delete);
	if (deletes != NIL)
		cvg_own_deletes_repeat(relid, deletes);
	cvg_as_owner_end(&outer);
	return NULL;
}

/* Raise the error that a table's options cannot change. */
pg_noreturn static void
refuse_options(Oid relid, const char *detail, const char *hint)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot change the options of table \"%s\"", get_rel_name(relid)),
			 errdetail("%s", detail),
			 errhint("%s", hint)));
}

/*
 * ERROR if something relies on the present options of a locked table: an index that is unique on
 * all nodes or, if the granularity changes, a column's merge strategy.  Also if the table is in
 * use.
 */
static void
check_not_relied_on(Oid relid, bool new_granularity)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);

	for (int i = 0; new_granularity && i < rel->desc->ncolumns; i++)
	{
		if (rel->columns[i].unit >= 0 && rel->columns[i].strategy != NULL &&
			rel->columns[i].strategy->kind != CVG_STRATEGY_LWW)
			refuse_options(relid, psprintf("Column \"%s\" has a strategy.",
										   cvg_slice_string(rel->desc->columns[i].name)),
						   "Set its strategy to \"lww\" first.");
	}
	cvg_foreach_leaf(leaf, cvg_table_tree(relid, AccessExclusiveLock), NoLock)
	{
		CheckTableNotInUse(leaf, "ALTER TABLE");
		if (cvg_guards_of(leaf) != NULL)
			refuse_options(relid, "One of its indexes is unique on all nodes.",
						   "Call converge.unique_here() for that index first.");
	}
}

/* Has the table's barrier stopped all branches that may write to it? */
static bool
has_stopped_branches(Oid relid)
{
	if (cvg_table_is_private(relid) || !cvg_branches_write(relid))
		return true;
	foreach_ptr(CvgBranch, branch, cvg_branches())
	{
		CvgMemberSlot member;

		if (!cvg_member_get(cvg_db(), branch->name, &member) || member.expected ||
			strstr(cvg_key_excused(relid), psprintf(" %s ", branch->name)) != NULL)
			return false;
	}
	return true;
}

/* What a change of options asks of the rows. */
typedef struct Conversion
{
	bool		new_granularity;
	bool		writes_updated;	/* all rows that were ever updated are written again */
} Conversion;

/*
 * Write a row again, as a replicated change, if its state does not suit the table's new options.
 * arg is a Conversion.  Returns true, to continue the scan; ERROR if the row cannot be converted.
 */
static bool
rewrite_row_if_needed(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgSlice	state = cvg_rel_state(rel, slot);
	const Conversion *how = arg;
	bool		is_alive = cvg_rowstate_alive(state, rel->desc->on_delete);
	CvgKey		key;

	if (state.len == 0)
		return true;

	/* "cells" are the values that a strategy keeps in the state */
	if (how->new_granularity && cvg_rowstate_has_cells(state))
		refuse_options(rel->rootid,
					   "Its rows have counts, concurrent values or paths that a "
					   "strategy has recorded.",
					   "Copy the rows into a new table with the options.");
	if (!is_alive && (rel->desc->flags & CVG_DESC_KEYLESS))
		refuse_options(rel->rootid,
					   "It has no key, and a row that has survived a concurrent delete.",
					   "Add a primary key first.");

	/* a row was updated if its latest write is not its insert */
	if (!is_alive ||
		(how->writes_updated &&
		 cvg_rowstate_last_write(state).stamp != cvg_rowstate_born_at(state)))
	{
		cvg_key_of_row(rel, slot, state, &key);
		(void) cvg_write_anew(cvg_rel_by_oid(rel->rootid), key.bytes, cvg_slice(NULL, 0));
	}
	return true;
}

/*
 * Set *present to a table's options, and *wanted to those that the arguments of set_table_options()
 * ask for.  Returns whether they differ.
 */
static bool
read_options(FunctionCallInfo fcinfo, CvgRegistration *present, CvgRegistration *wanted)
{
	cvg_check_registered(PG_GETARG_OID(0), present);
	*wanted = *present;
	if (!PG_ARGISNULL(1))
		wanted->granularity = cvg_parse_choice("granularity", text_to_cstring(PG_GETARG_TEXT_PP(1)),
											   cvg_granularities);
	if (!PG_ARGISNULL(2))
		wanted->on_delete = cvg_parse_choice("on_delete", text_to_cstring(PG_GETARG_TEXT_PP(2)),
											 cvg_delete_policies);
	if (wanted->on_delete != present->on_delete)
		cvg_refuse_if_split(PG_GETARG_OID(0), "Its option on_delete must be \"delete_wins\".");
	return wanted->granularity != present->granularity || wanted->on_delete != present->on_delete;
}

const char *
cvg_stop_all_writers(Oid relid, bool patient)
{
	const char *objection = NULL;

	if (!cvg_table_is_private(relid))
		cvg_raise_key_barrier(relid, false, patient);
	LockRelationOid(relid, AccessExclusiveLock);
	cvg_check_registered(relid, NULL);
	if (!cvg_table_is_private(relid))
		objection = cvg_key_objection(relid, NULL, true);
	if (objection == NULL && cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL))
		objection = "This node has quarantined rows of the table.";
	return objection;
}

/* Likewise for a change of options, with an ERROR for the reason. */
static void
stop_all_writers(Oid relid)
{
	const char *objection = cvg_stop_all_writers(relid, false);

	if (objection != NULL)
		refuse_options(relid, objection,
					   "All nodes must be running and in sync; see converge.check().");
}

void
cvg_table_options_set(Oid relid, CvgGranularity granularity, CvgOnDelete on_delete)
{
	CvgRegistration present;
	CvgNote		note;
	Conversion	how;

	stop_all_writers(relid);
	cvg_check_registered(relid, &present);
	how.new_granularity = granularity != present.granularity;
	how.writes_updated = how.new_granularity && has_stopped_branches(relid);
	check_not_relied_on(relid, how.new_granularity);
	note = numbered_note(CVG_NOTE_OPTIONS, relid);
	note.options.granularity = granularity;
	note.options.on_delete = on_delete;
	if (!cvg_table_is_private(relid))
		cvg_note_write(&note);
	switch_options(relid, granularity, on_delete);
	cvg_foreach_leaf(leaf, cvg_table_tree(relid, AccessExclusiveLock), NoLock)
		(void) cvg_rel_each_row(cvg_rel(leaf), leaf, rewrite_row_if_needed, &how);
}

/* converge.set_table_options(): change a table's granularity or on_delete on all nodes. */
CVG_FUNCTION(set_table_options)
{
	CvgRegistration present;
	CvgRegistration wanted;
	Oid			relid;

	cvg_check_argument(fcinfo, 0, "table");
	PreventCommandIfReadOnly("converge.set_table_options()");
	relid = PG_GETARG_OID(0);
	relation_close(cvg_open_own_table(relid, AccessShareLock), AccessShareLock);
	if (read_options(fcinfo, &present, &wanted))
		stop_all_writers(relid);

	/* another node may have changed them meanwhile */
	if (!read_options(fcinfo, &present, &wanted))
	{
		ereport(NOTICE,
				(errmsg("table \"%s\" already has these options, skipping", get_rel_name(relid))));
		PG_RETURN_VOID();
	}
	cvg_table_options_set(relid, wanted.granularity, wanted.on_delete);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		Local tables
 * ----------------------------------------------------------------
 */

/*
 * Add a table's name to the names that are excluded from its schema's automatic replication, if the
 * schema has that.  replicate_schema() and check() then know that the table is meant to be local.
 */
static void
exclude_table(Oid schema, const char *table)
{
	CvgSchemaNote note = cvg_schema_note(schema);

	foreach_ptr(char, name, note.exclude)
	{
		if (strcmp(name, table) == 0)
			return;
	}
	if (note.found)
		cvg_schema_note_write(schema, lappend(note.exclude, pstrdup(table)));
}

/*
 * Stop replicating a table on this node, and exclude it from its schema's automatic replication.
 * is_common says that all nodes have the table, so that later DDL on it is still sent to them.  A
 * former partition keeps its row states (moved_tables.c).
 */
static void
make_local_here(Oid relid, bool is_common, bool was_partition)
{
	if (was_partition)
		cvg_make_partition_local(relid);
	else
		cvg_unreplicate(relid, false);
	exclude_table(get_rel_namespace(relid), get_rel_name(relid));
	if (is_common)
		cvg_common_objects_add(list_make1(&((ObjectAddress) {RelationRelationId, relid})), false);
}

const char *
cvg_made_local_arrived(const CvgNote *note)
{
	Oid			relid = lock_table_of(note);
	CvgAsOwner	outer;

	Assert(note->kind == CVG_NOTE_MADE_LOCAL);

	if (!OidIsValid(relid))
	{
		exclude_table(get_namespace_oid(note->schema, true), note->table);
		return NULL;
	}
	outer = become_owner(relid);
	make_local_here(relid, true, note->made_local.was_partition);
	cvg_as_owner_end(&outer);
	return NULL;
}

/*
 * converge.make_local(): stop replicating a table on all nodes.  Each keeps the rows that it has.
 */
CVG_FUNCTION(make_local)
{
	Oid			relid = PG_GETARG_OID(0);
	CvgNote		note = {};

	PreventCommandIfReadOnly("converge.make_local()");
	if (OidIsValid(cvg_registered_root(relid)) && !cvg_table_is_private(relid))
		cvg_check_office(CVG_TASK_UNREPLICATE);
	relation_close(cvg_open_own_table(relid, AccessExclusiveLock), NoLock);
	if (!OidIsValid(cvg_registered_root(relid)))
	{
		exclude_table(get_rel_namespace(relid), get_rel_name(relid));
		ereport(NOTICE,
				(errmsg("table \"%s\" is not replicated on this node, skipping",
						get_rel_name(relid))));
		PG_RETURN_VOID();
	}
	cvg_check_registered(relid, NULL);
	if (!cvg_table_is_private(relid))
	{
		note = numbered_note(CVG_NOTE_MADE_LOCAL, relid);
		note.made_local.was_partition = cvg_is_former_partition(relid, CVG_TRIGGER_TRUNCATE);
		cvg_note_write(&note);
	}
	make_local_here(relid, !cvg_table_is_private(relid), note.made_local.was_partition);
	PG_RETURN_VOID();
}
