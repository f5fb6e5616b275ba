/*-------------------------------------------------------------------------
 *
 * table_check.c
 *	  What a table must be like to be replicated, and to stay replicated.
 *
 * replicate() runs all of these checks; the event triggers run those that DDL on a replicated table could
 * have broken.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/relation.h"
#include "catalog/catalog.h"
#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "catalog/pg_trigger.h"
#include "commands/trigger.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "replication/capture/capture.h"
#include "schema/replicate/table_check.h"
#include "storage/merge/crdt_column.h"
#include "storage/table/guarantees.h"
#include "storage/table/label_sources.h"
#include "storage/table/user_tables.h"
#include "utils/acl.h"
#include "utils/builtins.h"

static void
check_kind(Relation rel)
{
	static const char *const names[PG_UINT8_MAX + 1] = {
		[RELKIND_VIEW] = "view",
		[RELKIND_MATVIEW] = "materialized view",
		[RELKIND_FOREIGN_TABLE] = "foreign table",
		[RELKIND_SEQUENCE] = "sequence",
		[RELKIND_INDEX] = "index",
		[RELKIND_PARTITIONED_INDEX] = "index",
		[RELKIND_COMPOSITE_TYPE] = "composite type",
	};
	uint8		relkind = rel->rd_rel->relkind;

	if (relkind != RELKIND_RELATION && relkind != RELKIND_PARTITIONED_TABLE)
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("cannot replicate %s \"%s\"", names[relkind] != NULL ? names[relkind] : "relation",
						RelationGetRelationName(rel)),
				 errhint("Only ordinary and partitioned tables can be replicated.")));
}

void
cvg_check_root(Relation rel)
{
	Oid			relid = RelationGetRelid(rel);
	const char *name = RelationGetRelationName(rel);

	check_kind(rel);
	if (IsSystemRelation(rel) || RelationGetNamespace(rel) == get_namespace_oid("information_schema", true))
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("cannot replicate system table \"%s\"", name),
				 errhint("Run commands that change system catalogs on every node.")));
	if (RelationGetNamespace(rel) == get_namespace_oid(CVG_SCHEMA, false))
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("cannot replicate table \"%s\" of extension \"pg_converge\"", name),
				 errhint("Each node maintains its own tables in schema \"%s\".", CVG_SCHEMA)));
	if (rel->rd_rel->relispartition)
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("cannot replicate partition \"%s\" on its own", name),
				 errhint("Replicate the partitioned table %s.", cvg_qualified_name(llast_oid(cvg_ancestors(relid))))));
	if (OidIsValid(rel->rd_rel->reloftype))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot replicate typed table \"%s\"", name),
				 errdetail("A replicated table may need the column \"_converge\", which a typed table cannot have."),
				 errhint("Use ALTER TABLE ... NOT OF.")));
}

static void
check_trigger(Relation rel, const Trigger *trigger)
{
	const char *last = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_LABEL) != NULL &&
		cvg_is_own_schema(get_func_namespace(
			cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_LABEL)->tgfoid)) &&
		!cvg_is_own_schema(get_func_namespace(trigger->tgfoid)) ? CVG_TRIGGER_LABEL :
		CVG_TRIGGER_STAMP;

	if (strcmp(trigger->tgname, CVG_TRIGGER_STAMP) == 0 || strcmp(trigger->tgname, CVG_TRIGGER_CAPTURE) == 0 ||
		strcmp(trigger->tgname, CVG_TRIGGER_TRUNCATE) == 0)
		return;
	if (TRIGGER_FOR_BEFORE(trigger->tgtype) && TRIGGER_FOR_ROW(trigger->tgtype) &&
		strcmp(trigger->tgname, last) > 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("trigger \"%s\" on table \"%s\" would fire after trigger \"%s\"",
						trigger->tgname, RelationGetRelationName(rel), last),
				 errdetail("Row triggers fire in name order, and a replicated row must not change after its row state is set."),
				 errhint("Rename the trigger.")));

	if (trigger->tginitdeferred &&
		(trigger->tgenabled == TRIGGER_FIRES_ALWAYS ||
		 trigger->tgenabled == TRIGGER_FIRES_ON_REPLICA))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("deferred trigger \"%s\" on table \"%s\" fires for replicated changes",
						trigger->tgname, RelationGetRelationName(rel)),
				 errdetail("It would fire after apply has stopped running with the privileges of the table owner."),
				 errhint("Make it INITIALLY IMMEDIATE, or use ALTER TABLE ... ENABLE TRIGGER without ALWAYS or REPLICA.")));
}

void
cvg_check_member(Relation rel)
{
	TriggerDesc *triggers = rel->trigdesc;
	const char *name = RelationGetRelationName(rel);

	check_kind(rel);
	if (rel->rd_rel->relpersistence == RELPERSISTENCE_TEMP)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot replicate temporary table \"%s\"", name),
				 errhint("Only permanent tables can be replicated.")));
	if (rel->rd_rel->relpersistence == RELPERSISTENCE_UNLOGGED)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot replicate unlogged table \"%s\"", name),
				 errdetail("The table would be emptied by a crash without the other nodes noticing."),
				 errhint("Use ALTER TABLE ... SET LOGGED.")));
	for (int i = 0; triggers != NULL && i < triggers->numtriggers; i++)
		check_trigger(rel, &triggers->triggers[i]);
}

AttrNumber
cvg_check_state_column(Relation rel)
{
	TupleDesc	tupdesc = RelationGetDescr(rel);
	AttrNumber	attnum = get_attnum(RelationGetRelid(rel), CVG_STATE_COLUMN);
	Form_pg_attribute att = attnum != InvalidAttrNumber ? TupleDescAttr(tupdesc, attnum - 1) : NULL;

	if (att != NULL && (att->atttypid != cvg_row_state_oid() || att->attgenerated != '\0'))
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_COLUMN),
				 errmsg("column \"%s\" of table \"%s\" is not a plain column of type converge.row_state",
						CVG_STATE_COLUMN, RelationGetRelationName(rel)),
				 errhint("Rename the column. The name is reserved for the row state.")));
	if (att == NULL && tupdesc->natts >= MaxHeapAttributeNumber)
		ereport(ERROR,
				(errcode(ERRCODE_TOO_MANY_COLUMNS),
				 errmsg("table \"%s\" has no room for column \"%s\"",
						RelationGetRelationName(rel), CVG_STATE_COLUMN),
				 errdetail("Tables can have at most %d columns, including dropped columns.",
						   MaxHeapAttributeNumber)));
	return attnum;
}

/* ERROR unless fault is NULL.  is_key: the index is the key already, and a command has changed it. */
static void
check_key(Relation rel, Relation index, const char *fault, bool is_key)
{
	if (fault != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("index \"%s\" cannot be the key of table \"%s\"",
						RelationGetRelationName(index), RelationGetRelationName(rel)),
				 errdetail("%s", fault),
				 is_key && OidIsValid(cvg_primary_key(rel)) && !index->rd_index->indisprimary ?
				 errhint("First make the primary key the key, with converge.change_key(%s).",
						 quote_literal_cstr(cvg_qualified_name(RelationGetRelid(rel)))) :
				 errhint("A key must be a valid unique index that is not deferrable or "
						 "partial, has no expressions, and covers only columns that are NOT "
						 "NULL and not generated.")));
}

/* Why an index cannot be the key; NULL if it can. */
static const char *
find_key_fault(Relation rel, Relation index)
{
	Form_pg_index form = index->rd_index;

	if (!form->indisunique)
		return "It is not unique.";
	if (!form->indimmediate)
		return "Its constraint is deferrable.";
	if (!form->indisvalid || !form->indisready || !form->indislive)
		return "It is not valid.";
	if (!heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL))
		return "It is a partial index.";
	for (int i = 0; i < form->indnkeyatts; i++)
	{
		Form_pg_attribute att;

		if (form->indkey.values[i] <= 0)
			return "It contains an expression or a system column.";
		att = TupleDescAttr(RelationGetDescr(rel), form->indkey.values[i] - 1);
		if (!att->attnotnull)
			return psprintf("Column \"%s\" is nullable.", NameStr(att->attname));
		if (!cvg_column_has_no_nulls(RelationGetDescr(rel), att->attnum - 1))
			return psprintf("The not-null constraint of column \"%s\" is not validated.", NameStr(att->attname));
		if (att->attgenerated)
			return psprintf("Column \"%s\" is generated.", NameStr(att->attname));
		if (strcmp(NameStr(att->attname), CVG_STATE_COLUMN) == 0)
			return psprintf("Column \"%s\" holds the row state.", NameStr(att->attname));
	}
	return NULL;
}

void
cvg_check_key_index(Relation rel, Oid indexoid)
{
	Relation	index;

	if (cvg_is_birth_index(indexoid))
		return;
	index = index_open(indexoid, AccessShareLock);
	check_key(rel, index, find_key_fault(rel, index), true);
	index_close(index, AccessShareLock);
}

Oid
cvg_choose_key(Relation rel, const char *index_name)
{
	Oid			result = index_name != NULL ? get_relname_relid(index_name, RelationGetNamespace(rel)) : cvg_primary_key(rel);
	Relation	index;

	if (index_name != NULL && !list_member_oid(RelationGetIndexList(rel), result))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("table \"%s\" has no index \"%s\"", RelationGetRelationName(rel), index_name)));
	if (!OidIsValid(result))
		return InvalidOid;
	index = index_open(result, AccessShareLock);
	check_key(rel, index,
			  index->rd_index->indisunique && index->rd_index->indisexclusion ?
				  "It belongs to a constraint that uses WITHOUT OVERLAPS." :
				  find_key_fault(rel, index), false);
	index_close(index, AccessShareLock);
	return result;
}

/*
 * So that all nodes choose the same index, prefer the replica identity, then fewer columns, then columns
 * that come earlier in the table.
 */
static bool
comes_before(Form_pg_index form, Form_pg_index than)
{
	if (form->indisreplident != than->indisreplident)
		return form->indisreplident;
	if (form->indnkeyatts != than->indnkeyatts)
		return form->indnkeyatts < than->indnkeyatts;
	for (int i = 0; i < form->indnkeyatts; i++)
	{
		if (form->indkey.values[i] != than->indkey.values[i])
			return form->indkey.values[i] < than->indkey.values[i];
	}
	return form->indexrelid < than->indexrelid;
}

Oid
cvg_unique_key(Relation rel, const char *columns)
{
	Form_pg_index best = NULL;

	foreach_oid(indexid, RelationGetIndexList(rel))
	{
		Relation	index = index_open(indexid, AccessShareLock);

		if (!index->rd_index->indisexclusion && find_key_fault(rel, index) == NULL &&
			(columns == NULL || strcmp(columns, cvg_key_names(indexid)) == 0) &&
			(best == NULL || comes_before(index->rd_index, best)))
			best = (Form_pg_index) GETSTRUCT(heap_copytuple(index->rd_indextuple));
		index_close(index, AccessShareLock);
	}
	return best != NULL ? best->indexrelid : InvalidOid;
}

char *
cvg_key_names(Oid indexid)
{
	Relation	index = index_open(indexid, AccessShareLock);
	StringInfoData names;

	initStringInfo(&names);
	for (int i = 0; i < index->rd_index->indnkeyatts; i++)
		appendStringInfo(&names, "%s%s", i > 0 ? ", " : "",
						 quote_identifier(get_attname(index->rd_index->indrelid, index->rd_index->indkey.values[i], false)));
	index_close(index, AccessShareLock);
	return names.data;
}

bool
cvg_is_fit_key(Relation rel, Oid indexid)
{
	Relation	index = index_open(indexid, AccessShareLock);
	bool		fit = !index->rd_index->indisexclusion && find_key_fault(rel, index) == NULL;

	index_close(index, AccessShareLock);
	return fit;
}

Oid
cvg_best_key(Relation rel)
{
	Oid			primary = cvg_primary_key(rel);

	return OidIsValid(primary) && cvg_is_fit_key(rel, primary) ? primary : cvg_unique_key(rel, NULL);
}

bool
cvg_is_same_key(Oid a, Oid b)
{
	return !cvg_is_birth_index(a) && !cvg_is_birth_index(b) && strcmp(cvg_key_names(a), cvg_key_names(b)) == 0;
}

Bitmapset *
cvg_index_columns(Oid indexid)
{
	Bitmapset  *columns = NULL;
	Relation	index;

	if (!OidIsValid(indexid))
		return NULL;
	index = index_open(indexid, AccessShareLock);
	for (int i = 0; i < index->rd_index->indnkeyatts; i++)
	{
		if (index->rd_index->indkey.values[i] > 0)
			columns = bms_add_member(columns, index->rd_index->indkey.values[i]);
	}
	index_close(index, AccessShareLock);
	return columns;
}

bool
cvg_is_unit_column(Form_pg_attribute att, const Bitmapset *key)
{
	return !att->attgenerated && !bms_is_member(att->attnum, key) &&
		strcmp(NameStr(att->attname), CVG_STATE_COLUMN) != 0 && cvg_crdt_of_type(att->atttypid) == NULL;
}

const char *
cvg_present_key(Oid relid)
{
	CvgRegistration reg;

	cvg_check_registered(relid, &reg);
	return cvg_is_birth_index(reg.key_index) ? "" : cvg_key_names(reg.key_index);
}

bool
cvg_may_refuse_columns(void)
{
	return !cvg_is_suspended(CVG_CAPTURE | CVG_COLUMN_REFUSALS) && !cvg_has_dump_settings();
}
