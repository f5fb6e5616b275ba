/*-------------------------------------------------------------------------
 *
 * guarded.c
 *	  Finding and checking the unique indexes that are enforced across all nodes.
 *
 * A relation's guarded indexes are cached in its CvgRel, and looked up again after a relcache
 * invalidation of converge.guards.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/partition.h"
#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "node/backend/errors.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/votes.h"
#include "node/sql/sql.h"
#include "storage/quarantine/guarded.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/relcache.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

bool		cvg_guards_none = false;

static Oid	table_oid = InvalidOid; /* of converge.guards */
static uint64 changes = 1;		/* CvgRel.guards are valid if guards_version equals this */

/* ----------------------------------------------------------------
 *		Definitions
 * ----------------------------------------------------------------
 */

/*
 * Return a text that is equal on all nodes where an index is defined alike: the types of its
 * values, and its definition without the names of the table and the index.
 */
static char *
definition_of(Relation index)
{
	int			nest = 0;
	StringInfoData out;
	char	   *def;
	char	   *using_at;

	/* so that functions which are not built in are qualified */
	cvg_pin_setting(&nest, false, "search_path", "");
	def = TextDatumGetCString(
		DirectFunctionCall1(pg_get_indexdef, ObjectIdGetDatum(RelationGetRelid(index))));
	cvg_codec_leave(nest);
	using_at = strstr(def, " USING ");
	initStringInfo(&out);
	for (int i = 0; i < IndexRelationGetNumberOfKeyAttributes(index); i++)
	{
		CvgSlice	type =
			cvg_type_name(getBaseType(TupleDescAttr(RelationGetDescr(index), i)->atttypid));

		appendStringInfo(&out, "%.*s ", CVG_SLICE_ARGS(type));
	}
	appendStringInfoString(&out, using_at != NULL ? using_at + 1 : def);
	return out.data;
}

/* Can the column's values be hashed so that equal ones have the same hash on all nodes? */
static bool
hashes_alike(Relation index, const IndexInfo *info, int column)
{
	TypeCacheEntry *entry =
		lookup_type_cache(TupleDescAttr(RelationGetDescr(index), column)->atttypid,
						  TYPECACHE_EQ_OPR | TYPECACHE_HASH_EXTENDED_PROC);
	Oid			type = getBaseType(TupleDescAttr(RelationGetDescr(index), column)->atttypid);
	Oid			collation = index->rd_indcollation[column];

	/* enum labels have other OIDs on other nodes, and types made of other types may contain them */
	if (get_typtype(type) != TYPTYPE_BASE || OidIsValid(get_element_type(type)) ||
		info->ii_UniqueOps[column] != entry->eq_opr || !OidIsValid(entry->hash_extended_proc))
		return false;
	return !OidIsValid(collation) || get_collation_isdeterministic(collation);
}

/*
 * Raise an ERROR unless the index's columns, "attrs", are all in one unit in which the latest write
 * wins.  Otherwise a merge could produce a value that nobody has reserved.
 */
static void
check_columns(CvgRel *rel, Relation index, Bitmapset *attrs)
{
	int			unit = -1;

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];

		if (!bms_is_member(col->attnum - FirstLowInvalidHeapAttributeNumber, attrs))
			continue;
		if (col->crdt != NULL || (col->strategy != NULL && col->strategy->kind != CVG_STRATEGY_LWW))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("cannot enforce global uniqueness on column \"%s\" because its "
							"concurrent values are merged",
							get_attname(rel->relid, col->attnum, false)),
					 errdetail("A merge could produce a value that no transaction has reserved."),
					 errhint("Use converge.set_strategy() to choose strategy \"lww\".")));
		if (col->unit < 0)
			continue;
		if (unit >= 0 && unit != col->unit)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("columns of index \"%s\" are merged independently of each other",
							RelationGetRelationName(index)),
					 errdetail("Two concurrent updates could produce a combination of values that "
							   "no transaction has reserved."),
					 errhint("Add a check constraint that references these columns on every node, "
							 "so that they are merged together.")));
		unit = col->unit;
	}
}

/*
 * Call BuildIndexInfo() as the table's owner, because it evaluates the constant parts of the
 * index's expressions.
 */
static IndexInfo *
index_info(Relation index)
{
	CvgAsOwner	outer = cvg_as_owner(index->rd_index->indrelid, CVG_SETTINGS_IF_CODE);
	IndexInfo  *info = BuildIndexInfo(index);

	cvg_as_owner_end(&outer);
	return info;
}

char *
cvg_guarded_check(Oid indexid, char **table_name)
{
	Relation	index = index_open(indexid, AccessShareLock);
	Relation	table = table_open(index->rd_index->indrelid, AccessShareLock);
	IndexInfo  *info = index_info(index);
	CvgRel	   *rel = cvg_rel(table);
	char	   *definition = definition_of(index);

	if (rel == NULL || rel->rootid != RelationGetRelid(table))
		cvg_report_not_replicated(RelationGetRelationName(table),
								  "Call converge.replicate() on every node.");

	/* a delete must beat a concurrent update, and columns must not be merged as a whole row */
	if (rel->desc->on_delete != CVG_ON_DELETE_DELETE_WINS ||
		rel->desc->granularity != CVG_GRANULARITY_COLUMN)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" must use on_delete => 'delete_wins' and granularity => "
						"'column'",
						RelationGetRelationName(table)),
				 errdetail("Otherwise a concurrent update could bring back a value that another "
						   "row has taken."),
				 errhint("Call converge.set_table_options(%s, 'column', 'delete_wins').",
						 quote_literal_cstr(cvg_qualified_name(rel->rootid)))));
	if (!info->ii_Unique || !index->rd_index->indisvalid || info->ii_ExclusionOps != NULL ||
		indexid == rel->key_index)
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("\"%s\" is not a secondary unique index",
						RelationGetRelationName(index)),
				 indexid == rel->key_index ?
					 errhint("For keys, generate values that cannot collide between nodes; "
							 "see converge.next_id().") :
					 0));
	BuildSpeculativeIndexInfo(index, info);
	for (int i = 0; i < info->ii_NumIndexKeyAttrs; i++)
	{
		if (!hashes_alike(index, info, i))
			ereport(ERROR,
					(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
					 errmsg("cannot enforce global uniqueness for values of type %s",
							format_type_be(TupleDescAttr(RelationGetDescr(index), i)->atttypid)),
					 errdetail("Column %d of index \"%s\" has a type or collation whose values do "
							   "not hash the same on all nodes.",
							   i + 1, RelationGetRelationName(index))));
	}
	check_columns(rel, index, cvg_index_attrs(info));
	*table_name = cvg_table_name(get_namespace_name(RelationGetNamespace(table)),
								 RelationGetRelationName(table));
	table_close(table, NoLock);
	index_close(index, NoLock);
	return definition;
}

/* ----------------------------------------------------------------
 *		The cache
 * ----------------------------------------------------------------
 */

/* Outdate all cached guards when converge.guards is invalidated.  A relcache callback. */
static void
guards_inval(Datum arg, Oid relid)
{
	if (OidIsValid(relid) && relid != table_oid)
		return;
	changes++;
	cvg_guards_none = false;
}

/*
 * Return the root table's index of this name or, in a partition, the index that is attached to it.
 * Returns InvalidOid if there is none.
 */
static Oid
find_index(Relation relation, Oid rootid, const char *name)
{
	Oid			found = InvalidOid;

	foreach_oid(index, RelationGetIndexList(relation))
	{
		Oid			top = get_rel_relispartition(index) ?
			llast_oid(get_partition_ancestors(index)) :
			index;

		if (strcmp(get_rel_name(top), name) == 0 && IndexGetRelation(top, false) == rootid)
			found = index;
	}
	return found;
}

/*
 * Append the index that a row of converge.guards names to *guards.  "table" is the root's qualified
 * name.  Raises an ERROR if the index is missing or has changed.
 */
static void
add_guarded_index(CvgGuards *guards, Relation relation, const CvgRel *rel, const char *table,
		const CvgGuardRow *row)
{
	CvgGuarded *guarded = &guards->indexes[guards->n++];
	Relation	index;

	guarded->index = find_index(relation, rel->rootid, row->index);
	if (!OidIsValid(guarded->index))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" is missing globally unique index \"%s\"",
						RelationGetRelationName(relation), row->index),
				 errhint("Create it as on the other nodes, "
						 "or stop enforcing global uniqueness with converge.unique_here().")));
	index = index_open(guarded->index, AccessShareLock);
	if (!relation->rd_rel->relispartition && strcmp(definition_of(index), row->definition) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("definition of index \"%s\" has changed since it was made globally unique",
						row->index),
				 errdetail("The previous definition was: %s.", row->definition),
				 errhint("Call converge.unique_everywhere() again when the definition is the same "
						 "on all nodes.")));
	guarded->info = index_info(index);
	BuildSpeculativeIndexInfo(index, guarded->info);
	guarded->attrs = cvg_index_attrs(guarded->info);
	guarded->place =
		hash_combine64(hash_bytes_extended((const unsigned char *) table, strlen(table), 0),
					   hash_bytes_extended((const unsigned char *) row->index, strlen(row->index),
										   0));
	index_close(index, NoLock);
}

/*
 * Build the CvgGuards of a relation, or return NULL if it has no guarded index.  Everything is
 * allocated in the context of the executor state, which becomes a child of the CvgRel's context.
 */
static CvgGuards *
build_guards(Relation relation, const CvgRel *rel)
{
	char	   *table = cvg_table_name(get_namespace_name(get_rel_namespace(rel->rootid)),
									   get_rel_name(rel->rootid));
	List	   *rows = cvg_guard_rows(table);
	EState	   *estate;
	MemoryContext old;
	CvgGuards  *guards;

	if (rows == NIL)
		return NULL;
	estate = CreateExecutorState();
	old = MemoryContextSwitchTo(estate->es_query_cxt);
	guards = palloc(sizeof(CvgGuards));
	*guards = (CvgGuards) {0, palloc0(sizeof(CvgGuarded) * list_length(rows)), estate};
	foreach_ptr(CvgGuardRow, row, rows)
		add_guarded_index(guards, relation, rel, table, row);
	MemoryContextSwitchTo(old);
	MemoryContextSetParent(estate->es_query_cxt, rel->mcxt);
	return guards;
}

const CvgGuards *
cvg_guards_of(Relation relation)
{
	static bool registered = false;
	CvgRel	   *rel;
	uint64		before = changes;

	if (likely(cvg_guards_none))
		return NULL;
	rel = cvg_rel(relation);
	if (rel != NULL && rel->guards_version == changes)
		return rel->guards;
	if (!registered)
		cvg_watch_relcache(guards_inval);
	registered = true;
	table_oid = cvg_extension_exists() ? cvg_guards_oid() : InvalidOid;
	if (!OidIsValid(table_oid) || !cvg_guards_exist())
	{
		/* without the extension there is no table whose invalidation would tell us */
		cvg_guards_none = before == changes && OidIsValid(table_oid);
		return NULL;
	}
	if (rel == NULL || rel->partitioned)
		return NULL;
	/* a caller may still use the outdated ones */
	if (rel->guards != NULL)
		MemoryContextSetParent(rel->guards->estate->es_query_cxt, TopTransactionContext);

	/* leave no dangling pointer if build_guards() fails */
	rel->guards = NULL;
	rel->guards = build_guards(relation, rel);
	rel->guards_version = before;
	return rel->guards;
}

void
cvg_guards_verify(const char *renamed)
{
	/* a lost unique_here() comes back only after the lost commands, with the rows */
	if (cvg_guards_none || cvg_takes_lost_items())
		return;
	/* renaming an index does not invalidate its table */
	guards_inval((Datum) 0, InvalidOid);
	foreach_ptr(CvgGuardRow, row, cvg_guard_rows(NULL))
	{
		RangeVar   *name = makeRangeVarFromNameList(cvg_name_list(row->table));

		/* the user need not have any privilege on its schema */
		Relation	relation = try_table_open(cvg_relation_named(name->schemaname, name->relname),
											  AccessShareLock);

		if (relation != NULL)
		{
			(void) cvg_guards_of(relation);
			table_close(relation, NoLock);
		}
		else if (renamed != NULL &&
				 (strcmp(name->relname, renamed) == 0 || strcmp(name->schemaname, renamed) == 0))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_IN_USE),
					 errmsg("cannot rename \"%s\" while index \"%s\" is globally unique", renamed,
							row->index),
					 errhint("Call converge.unique_here() first, "
							 "and converge.unique_everywhere() when all nodes have the new "
							 "name.")));
	}
}

bool
cvg_guarded_place(const CvgGuards *guards, const CvgGuarded *guarded, TupleTableSlot *slot,
				  uint64 *place)
{
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];
	Relation	index;

	Assert(guarded >= guards->indexes && guarded < guards->indexes + guards->n);

	/* compute the row's values in the index, as is done for quarantined rows */
	if (!cvg_wanted_values(guarded->info, slot, guards->estate, values, nulls))
		return false;
	index = index_open(guarded->index, AccessShareLock);
	*place = hash_combine64(guarded->place,
							(uint64) cvg_wanted_hash(index, guarded->info, values, nulls));
	index_close(index, AccessShareLock);
	return true;
}
