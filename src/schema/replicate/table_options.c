/*-------------------------------------------------------------------------
 *
 * table_options.c
 *	  converge.set_table_options() and make_local(): one call for all nodes.
 *
 * Options decide how concurrent writes merge, so no write may be concurrent with their change.
 * They change behind the barrier that keys change behind (core/schema/key_barrier.h), when all
 * nodes have the same rows.  What the old options have left in row states is then put right:
 *
 * - Tombstones are dropped.  No write is left that could meet them, and by another on_delete some
 *   would count as alive.
 * - A row that has survived a concurrent delete would count as deleted by a stricter on_delete.  It
 *   is inserted anew.
 * - With another granularity, a state no longer tells which values its updates have written, and a
 *   node that is behind would keep its own.  So rows that were ever updated are written anew.
 *
 * The calling node does that writing, and the others get it as ordinary changes.
 *
 * A table that becomes local needs no barrier: each node keeps what it has, and skips late changes.
 * Both calls travel as notes, so converge.accept_ddl does not matter.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/objectaddress.h"
#include "commands/tablecmds.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/versions.h"
#include "schema/history/former_key.h"
#include "schema/history/history.h"
#include "schema/notes/notes.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_options.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/merge/strategy.h"
#include "storage/table/guarded.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "tcop/utility.h"
#include "utils/builtins.h"

static CvgNote
numbered_note(CvgNoteKind kind, Oid relid)
{
	CvgNote		note = cvg_note_about(kind, relid);

	note.number = cvg_history_table_number(relid);
	return note;
}

/* The table of another node's note, locked without making users queue for long; or InvalidOid. */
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

static CvgAsOwner
become_owner(Oid relid)
{
	Relation	rel = table_open(relid, NoLock);
	CvgAsOwner	outer = cvg_as_owner_of(rel);

	table_close(rel, NoLock);
	return outer;
}

/* ----------------------------------------------------------------
 *		Options
 * ----------------------------------------------------------------
 */

/* Give a locked table other options on this node. */
static void
switch_options(Oid relid, CvgGranularity granularity, CvgOnDelete on_delete)
{
	Relation	rel = table_open(relid, NoLock);
	CvgRegistration reg;

	cvg_check_registered(relid, &reg);
	if (cvg_tombstones_end_hook != NULL)
		cvg_tombstones_end_hook(relid);
	cvg_tombstones_write();
	CommandCounterIncrement();
	cvg_shelves_forget(relid);
	cvg_registration_set_options(relid, granularity, on_delete);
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

	if (!OidIsValid(relid))
		return NULL;
	if ((uint64) note->options.granularity > CVG_GRANULARITY_ROW ||
		(uint64) note->options.on_delete > CVG_ON_DELETE_UPDATE_WINS)
		return "the options of the table are invalid";

	/* both nodes have created the table with them while they were apart, behind no barrier */
	cvg_check_registered(relid, &reg);
	if (reg.granularity == note->options.granularity && reg.on_delete == note->options.on_delete)
		return NULL;
	outer = become_owner(relid);
	switch_options(relid, note->options.granularity, note->options.on_delete);
	cvg_as_owner_end(&outer);
	return NULL;
}

pg_noreturn static void
refuse_options(Oid relid, const char *detail, const char *hint)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot change the options of table \"%s\"", get_rel_name(relid)),
			 errdetail("%s", detail),
			 errhint("%s", hint)));
}

/* ERROR if something else relies on the present options.  The table is locked. */
static void
check_not_relied_on(Oid relid, bool regroups)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);

	for (int i = 0; regroups && i < rel->desc->ncolumns; i++)
	{
		if (rel->columns[i].strategy != NULL && rel->columns[i].strategy->kind != CVG_STRATEGY_LWW)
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

/* A CvgRowFn: write a row anew if the new options need that.  arg: has the granularity changed? */
static bool
follow_in_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgSlice	state = cvg_rel_state(rel, slot);
	bool		regroups = *(bool *) arg;
	bool		is_alive = cvg_rowstate_alive(state, rel->desc->on_delete);
	CvgKey		key;

	if (state.len == 0)
		return true;
	if (regroups && cvg_rowstate_has_cells(state))
		refuse_options(rel->rootid,
					   "Its rows have counts, concurrent values or paths that a "
					   "strategy has recorded.",
					   "Copy the rows into a new table with the options.");
	if (!is_alive && (rel->desc->flags & CVG_DESC_KEYLESS))
		refuse_options(rel->rootid,
					   "It has no key, and a row that has survived a concurrent delete.",
					   "Add a primary key first.");
	if (!is_alive ||
		(regroups && cvg_rowstate_last_dot(state).stamp != cvg_rowstate_born_at(state)))
	{
		cvg_key_of_row(rel, slot, state, &key);
		(void) cvg_write_anew(cvg_rel_by_oid(rel->rootid), key.bytes, cvg_slice(NULL, 0));
	}
	return true;
}

/* The options that the call asks for, in *wanted.  Returns false if the table has them. */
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
	return wanted->granularity != present->granularity || wanted->on_delete != present->on_delete;
}

/* Lock the table, after the other nodes have stopped writing to it. */
static void
stop_all_writers(Oid relid)
{
	const char *objection = NULL;

	if (!cvg_table_is_private(relid))
	{
		cvg_require_release(cvg_db(), CVG_RELEASE_MIGRATIONS, "cannot change options");
		cvg_raise_key_barrier(relid, false, false);
	}
	LockRelationOid(relid, AccessExclusiveLock);
	cvg_check_registered(relid, NULL);
	if (!cvg_table_is_private(relid))
		objection = cvg_key_objection(relid, NULL, true);
	if (objection == NULL && cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL))
		objection = "This node has quarantined rows of the table.";
	if (objection != NULL)
		refuse_options(relid, objection,
					   "All nodes must be running and in sync; see converge.check().");
}

CVG_FUNCTION(set_table_options)
{
	CvgRegistration present;
	CvgRegistration wanted;
	CvgNote		note;
	Oid			relid;
	bool		regroups;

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
	stop_all_writers(relid);
	regroups = wanted.granularity != present.granularity;
	check_not_relied_on(relid, regroups);
	note = numbered_note(CVG_NOTE_OPTIONS, relid);
	note.options.granularity = wanted.granularity;
	note.options.on_delete = wanted.on_delete;
	if (!cvg_table_is_private(relid))
		cvg_note_write(&note);
	switch_options(relid, wanted.granularity, wanted.on_delete);
	cvg_foreach_leaf(leaf, cvg_table_tree(relid, AccessExclusiveLock), NoLock)
		(void) cvg_rel_each_row(cvg_rel(leaf), leaf, follow_in_row, &regroups);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		Local tables
 * ----------------------------------------------------------------
 */

/* Keep replicate_schema() and check() from taking the table for one that was forgotten. */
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

/* All nodes have a table that was replicated, so its later migrations are still sent. */
static void
make_local_here(Oid relid, bool is_common)
{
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

	if (!OidIsValid(relid))
	{
		exclude_table(get_namespace_oid(note->schema, true), note->table);
		return NULL;
	}
	outer = become_owner(relid);
	make_local_here(relid, true);
	cvg_as_owner_end(&outer);
	return NULL;
}

CVG_FUNCTION(make_local)
{
	Oid			relid = PG_GETARG_OID(0);
	CvgNote		note;

	PreventCommandIfReadOnly("converge.make_local()");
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
		cvg_require_release(cvg_db(), CVG_RELEASE_MIGRATIONS, "cannot make a table local");
		note = numbered_note(CVG_NOTE_MADE_LOCAL, relid);
		cvg_note_write(&note);
	}
	make_local_here(relid, !cvg_table_is_private(relid));
	PG_RETURN_VOID();
}
