/*-------------------------------------------------------------------------
 *
 * dropped_values.c
 *	  Keeping in converge.conflicts the values whose column or table another node has dropped.
 *
 * Each node keeps those that it would lose: the writer's side when the DROP arrives, and the other
 * side when the write does.  Nulls are not kept.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "mb/pg_wchar.h"
#include "node/catalog/commands.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/shmem/turn_state.h"
#include "schema/notes/things.h"
#include "schema/run/dropped_values.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/rowjson.h"
#include "storage/table/typeform.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/json.h"
#include "utils/lsyscache.h"

List *
cvg_lock_for_migration(Oid relid)
{
	int			nest = cvg_limit_lock_waits();
	List	   *tree;

	LockRelationOid(relid, AccessExclusiveLock);
	tree = cvg_table_tree(relid, AccessExclusiveLock);
	AtEOXact_GUC(true, nest);
	return tree;
}

/* ----------------------------------------------------------------
 *		Values that are here
 * ----------------------------------------------------------------
 */

typedef struct Keeping
{
	Relation	leaf;
	int			column;			/* of its description; -1 for whole rows */
	const CvgRecord *dropper;
} Keeping;

/* A node that was waited for goes on writing, too, if it restarts or loses its link. */
static bool
is_unseen(const CvgRecord *dropper, CvgDot dot)
{
	return dropper == NULL || dot.stamp > dropper->migration.stamp ||
		(dot.stamp > cvg_vclock_get(dropper->seen, dot.replica) &&
		 list_member(dropper->absent,
					 makeString(cvg_command_author(cvg_slice_string(dot.replica)))));
}

/* The unseen write that has left the values, if there is one. */
static bool
find_write(const Keeping *k, CvgRel *rel, CvgSlice state, CvgDot *dot)
{
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		*dot = cvg_rowstate_unit_dot(state, rel->desc->columns[i].unit);
		if ((k->column < 0 || k->column == i) && is_unseen(k->dropper, *dot))
			return true;
	}
	*dot = cvg_rowstate_last_dot(state);
	return (k->column < 0 || rel->columns[k->column].crdt != NULL) && is_unseen(k->dropper, *dot);
}

/* A CvgRowFn. */
static bool
keep_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const Keeping *k = arg;
	bool	   *include = palloc0_array(bool, slot->tts_tupleDescriptor->natts);
	CvgConflict conflict = {rel->rootid,
							k->column < 0 ? CVG_CT_TABLE_DROPPED : CVG_CT_COLUMN_DROPPED,
							CVG_CD_APPLY_REMOTE,.local_state = cvg_rel_state(rel, slot)};
	CvgAsOwner	outer;
	CvgDot		dot;

	if (conflict.local_state.len == 0 || !find_write(k, rel, conflict.local_state, &dot) ||
		(k->column >= 0 && slot_attisnull(slot, rel->columns[k->column].attnum)))
		return true;
	for (int i = 0; i < rel->desc->nkeys; i++)
		include[rel->columns[rel->desc->keycols[i]].attnum - 1] = true;
	conflict.key = cvg_conflict_row(k->leaf, slot, include);
	for (int i = 0; i < rel->desc->ncolumns; i++)
		include[rel->columns[i].attnum - 1] |= k->column < 0 || k->column == i || conflict.key == 0;
	conflict.local_row = cvg_conflict_row(k->leaf, slot, include);
	conflict.origin = dot.replica;
	outer = cvg_as_owner_begin(BOOTSTRAP_SUPERUSERID);
	cvg_conflict_log(&conflict);
	cvg_as_owner_end(&outer);
	return true;
}

/*
 * Were all writers of the table held?  Then there is nothing to keep, and a DROP need not read it.
 * A hold that began after the commit follows one that had ended.
 */
static bool
all_were_held(Oid relid, const CvgRecord *dropper)
{
	return dropper->absent == NIL && cvg_was_held_at(relid, dropper->migration.stamp);
}

void
cvg_keep_dropped_values(CvgThing thing, const CvgRecord *dropper)
{
	Oid			relid = cvg_thing_has_values(thing) ? cvg_thing_table(thing) : InvalidOid;
	const char *column = cvg_thing_column(thing);
	List	   *tree;

	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL) ||
		(dropper != NULL && all_were_held(relid, dropper)))
		return;
	tree = cvg_lock_for_migration(relid);
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		CvgRel	   *rel = cvg_rel(leaf);
		Keeping		k = {leaf, -1, dropper};

		if (rel != NULL && column != NULL)
			k.column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(column));
		if (rel != NULL && (column == NULL || k.column >= 0))
			(void) cvg_rel_each_row(rel, leaf, keep_row, &k);
	}
}

/* ----------------------------------------------------------------
 *		Values that arrive
 * ----------------------------------------------------------------
 */

/* Only the server's own types and enums are read, for we have no owner to run other code as. */
static void
put_value(StringInfo json, const CvgColumn *column, CvgValue value)
{
	Oid			type = cvg_type_of_form(column->type_name);
	CvgCodec	codec;
	bool		isnull;
	char	   *text;

	appendStringInfoString(json, json->len > 0 ? ", " : "");
	escape_json(json, cvg_slice_string(column->name));
	appendStringInfoString(json, ": ");
	if (value.kind == CVG_VALUE_NULL)
		appendStringInfoString(json, "null");
	else if (value.kind == CVG_VALUE_BINARY && OidIsValid(type) && type < FirstUnpinnedObjectId)
	{
		cvg_codec_init(&codec, type, -1, CurrentMemoryContext);
		appendStringInfoString(json, cvg_value_json(type, cvg_codec_get(&codec, value, &isnull)));
	}
	else if ((value.kind == CVG_VALUE_TEXT || !OidIsValid(type) || type_is_enum(type)) &&
			 pg_verifymbstr((const char *) value.bytes.data, (int) value.bytes.len, true))
		escape_json(json, cvg_slice_string(value.bytes));
	else
	{
		text = palloc0(2 * value.bytes.len + 1);
		(void) hex_encode((const char *) value.bytes.data, value.bytes.len, text);
		appendStringInfo(json, "\"\\\\x%s\"", text);
	}
}

static Datum
object_of(StringInfo members)
{
	return members->len == 0 ? (Datum) 0 :
		OidInputFunctionCall(F_JSONB_IN, psprintf("{%s}", members->data), JSONBOID, -1);
}

static bool
is_lost(const CvgDescriptor *desc, const CvgChange *change, const int *to, int i)
{
	const CvgColumn *column = &desc->columns[change->cols[i]];

	return to == NULL || (to[change->cols[i]] < 0 && change->values[i].kind != CVG_VALUE_NULL &&
						  !(column->flags & CVG_COL_GENERATED));
}

typedef struct Late
{
	CvgConflict conflict;
	const CvgChange *change;
	const int  *to;
} Late;

/* A CvgAttemptFn. */
static void
keep_change(void *arg)
{
	Late	   *late = arg;
	const CvgDescriptor *desc = late->conflict.gone;
	const CvgChange *change = late->change;
	CvgAsOwner	outer = cvg_as_owner_begin(BOOTSTRAP_SUPERUSERID);
	StringInfoData json;

	initStringInfo(&json);
	for (int i = 0; i < change->nkeys; i++)
		put_value(&json, &desc->columns[desc->keycols[i]], change->keys[i]);
	late->conflict.key = object_of(&json);
	for (int i = 0; i < change->ncolumns; i++)
	{
		if (is_lost(desc, change, late->to, i) || change->nkeys == 0)
			put_value(&json, &desc->columns[change->cols[i]], change->values[i]);
	}
	late->conflict.remote_row = object_of(&json);
	cvg_conflict_log(&late->conflict);
	cvg_as_owner_end(&outer);
}

/* A value that cannot be read here, as in another encoding, must not stop replication. */
void
cvg_keep_late_values(Oid relid, const CvgDescriptor *desc, const CvgChange *change, const int *to,
					 CvgSlice origin)
{
	Late		late = {{relid, to == NULL ? CVG_CT_TABLE_DROPPED : CVG_CT_COLUMN_DROPPED,
	CVG_CD_KEEP_LOCAL, origin,.remote_state = change->state,.gone = desc}, change, to};
	bool		any = false;

	for (int i = 0; i < change->ncolumns && change->op != CVG_OP_DELETE; i++)
		any |= is_lost(desc, change, to, i);
	if (any && cvg_invalid_allowed)
		(void) cvg_invalid_attempt(keep_change, &late);
	else if (any)
		keep_change(&late);
}
