/*-------------------------------------------------------------------------
 *
 * replicated.c
 *	  Which tables are replicated, and with which options.
 *
 * This file owns converge.replicated, replicated_columns, column_strategies, uncaptured,
 * replicated_schemas and placement.  Table owners have no privileges on these tables, so callers
 * check permissions themselves.
 *
 * The exported functions are described in replicated.h.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.  cvg_foreach_row() scans one of our tables without SPI: the rows about the
 * given relation, or all for InvalidOid.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_index.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_type.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "optimizer/optimizer.h"
#include "storage/lmgr.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

/* ----------------------------------------------------------------
 *		The index that identifies rows
 *
 * It is recorded by OID, so renaming it is harmless.  But REINDEX CONCURRENTLY swaps in an index
 * with a new OID, and before v17 no event tells an extension.  So we also record the key's
 * attribute numbers, and if the recorded index is no longer valid, readers use the valid index on
 * those columns.  The swap sends a relcache invalidation, so everyone looks again before the old
 * index stops being maintained.  A background worker updates the record later (janitor.c).
 * ----------------------------------------------------------------
 */

/* Return the attribute numbers of an index's key columns, as an int2[].  0 is an expression. */
static ArrayType *
key_columns_of(Oid indexid)
{
	Relation	index = index_open(indexid, AccessShareLock);
	int			n = index->rd_index->indnkeyatts;
	Datum		values[INDEX_MAX_KEYS];

	for (int i = 0; i < n; i++)
		values[i] = Int16GetDatum(index->rd_index->indkey.values[i]);
	index_close(index, AccessShareLock);
	return construct_array(values, n, INT2OID, sizeof(int16), true, TYPALIGN_SHORT);
}

/*
 * Could an index be a birth index: is it not unique, and on an expression?  The index of a user's
 * key is unique and on plain columns, so it never looks like this.
 */
static bool
looks_like_birth(Form_pg_index form)
{
	return !form->indisunique && form->indkey.values[0] == 0;
}

bool
cvg_is_birth_index(Oid indexid)
{
	HeapTuple	tuple = SearchSysCache1(INDEXRELID, ObjectIdGetDatum(indexid));
	bool		result;

	if (!HeapTupleIsValid(tuple))
		return false;
	result = looks_like_birth((Form_pg_index) GETSTRUCT(tuple));
	ReleaseSysCache(tuple);
	return result;
}

/*
 * Does the expression of an index use our column _converge?  That tells the birth index from the
 * user's own indexes on expressions.
 */
static bool
is_on_state(Relation index)
{
	AttrNumber	state = get_attnum(index->rd_index->indrelid, CVG_STATE_COLUMN);
	Bitmapset  *attrs = NULL;
	bool		isnull;
	Datum		exprs = SysCacheGetAttr(INDEXRELID, index->rd_indextuple, Anum_pg_index_indexprs,
										&isnull);

	Assert(looks_like_birth(index->rd_index));

	/* RelationGetIndexExpressions() would run functions in them */
	pull_varattnos(stringToNode(TextDatumGetCString(exprs)), 1, &attrs);
	return state != InvalidAttrNumber &&
		bms_is_member(state - FirstLowInvalidHeapAttributeNumber, attrs);
}

/* Can an index serve as the key index on these n columns?  Column 0 asks for a birth index. */
static bool
can_replace(Relation index, const int16 *columns, int n)
{
	Form_pg_index form = index->rd_index;

	if (!form->indisvalid || form->indnkeyatts != n ||
		!heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL) ||
		memcmp(form->indkey.values, columns, n * sizeof(int16)) != 0)
		return false;
	if (columns[0] == 0)
		return looks_like_birth(form) && is_on_state(index);
	return form->indisunique && form->indimmediate;
}

/*
 * Return the valid key index of a table on these columns: the recorded index, or else its
 * replacement.  If there is no replacement either, return "recorded", which may be InvalidOid.
 */
static Oid
key_index_now(Oid relid, Oid recorded, ArrayType *columns)
{
	Oid			result = recorded;
	Relation	rel;

	if (SearchSysCacheExists1(INDEXRELID, ObjectIdGetDatum(recorded)) &&
		get_index_isvalid(recorded))
		return recorded;
	rel = try_table_open(relid, AccessShareLock);
	if (rel == NULL)
		return recorded;
	foreach_oid(indexid, RelationGetIndexList(rel))
	{
		Relation	index = index_open(indexid, AccessShareLock);

		if (can_replace(index, (int16 *) ARR_DATA_PTR(columns), ARR_DIMS(columns)[0]))
			result = indexid;
		index_close(index, AccessShareLock);
	}
	table_close(rel, NoLock);
	return result;
}

Oid
cvg_birth_index(Oid relid)
{
	Datum		expression = Int16GetDatum(0);

	return key_index_now(relid, InvalidOid,
						 construct_array(&expression, 1, INT2OID, sizeof(int16), true,
										 TYPALIGN_SHORT));
}

Oid
cvg_key_named(Oid relid, char *const *names, int n)
{
	Datum	   *columns = palloc(sizeof(Datum) * n);

	for (int i = 0; i < n; i++)
	{
		columns[i] = Int16GetDatum(get_attnum(relid, names[i]));
		if (DatumGetInt16(columns[i]) <= 0)
			return InvalidOid;
	}
	return key_index_now(relid, InvalidOid,
						 construct_array(columns, n, INT2OID, sizeof(int16), true, TYPALIGN_SHORT));
}

/* Return the open index of a table's primary key, whatever that is like, or NULL. */
static Relation
open_primary_key(Relation rel)
{
	foreach_oid(indexid, RelationGetIndexList(rel))
	{
		Relation	index = index_open(indexid, AccessShareLock);

		if (index->rd_index->indisprimary)
			return index;
		index_close(index, AccessShareLock);
	}
	return NULL;
}

bool
cvg_has_unstable_key(Relation rel)
{
	Relation	index = open_primary_key(rel);
	bool		unstable;

	if (index == NULL)
		return false;
	unstable = !index->rd_index->indimmediate;
	for (int i = 0; i < index->rd_index->indnkeyatts; i++)
		unstable |= TupleDescAttr(RelationGetDescr(rel),
								  index->rd_index->indkey.values[i] - 1)->attgenerated != '\0';
	unstable &= !index->rd_index->indisexclusion;
	index_close(index, AccessShareLock);
	return unstable;
}

Oid
cvg_primary_key(Relation rel)
{
	Relation	index = cvg_has_unstable_key(rel) ? NULL : open_primary_key(rel);
	Oid			result;

	if (index == NULL)
		return InvalidOid;
	result = index->rd_index->indisexclusion ? InvalidOid : RelationGetRelid(index);
	index_close(index, AccessShareLock);
	return result;
}

/* ----------------------------------------------------------------
 *		Tables
 * ----------------------------------------------------------------
 */

/* Columns of converge.replicated. */
enum
{
	REPLICATED_RELID = 1,
	REPLICATED_KEY_INDEX,
	REPLICATED_ON_DELETE,
	REPLICATED_GRANULARITY,
	REPLICATED_SINCE,
	REPLICATED_KEY_COLUMNS
};

/* Columns of converge.replicated_columns. */
enum
{
	GROUP_RELID = 1,
	GROUP_ATTNAME,
	GROUP_UNIT
};

bool
cvg_registration_find(Oid relid, CvgRegistration *reg)
{
	ArrayType  *key_columns = NULL;
	CvgRows		rows;
	bool		found;

	cvg_rows_begin(&rows, CVG_T_REPLICATED, relid, AccessShareLock);
	found = cvg_rows_next(&rows) && !cvg_is_ordinary_copy();
	if (found && reg != NULL)
	{
		reg->key_index = DatumGetObjectId(cvg_rows_get(&rows, REPLICATED_KEY_INDEX));
		reg->on_delete = DatumGetInt16(cvg_rows_get(&rows, REPLICATED_ON_DELETE));
		reg->granularity = DatumGetInt16(cvg_rows_get(&rows, REPLICATED_GRANULARITY));
		key_columns = DatumGetArrayTypePCopy(cvg_rows_get(&rows, REPLICATED_KEY_COLUMNS));
	}
	cvg_rows_end(&rows);
	if (key_columns != NULL)
		reg->key_index = key_index_now(relid, reg->key_index, key_columns);
	return found;
}

TimestampTz
cvg_registered_since(Oid relid)
{
	TimestampTz since = 0;

	cvg_foreach_row(rows, CVG_T_REPLICATED, relid, AccessShareLock)
		since = DatumGetTimestampTz(cvg_rows_get(&rows, REPLICATED_SINCE));
	return since;
}

/* Return the parent of a partition, or InvalidOid if it has just been detached. */
static Oid
parent_of(Oid partition)
{
	Relation	inherits = table_open(InheritsRelationId, AccessShareLock);
	Oid			parent = InvalidOid;
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&key, Anum_pg_inherits_inhrelid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(partition));
	scan = systable_beginscan(inherits, InheritsRelidSeqnoIndexId, true, NULL, 1, &key);
	if (HeapTupleIsValid(tuple = systable_getnext(scan)))
		parent = ((Form_pg_inherits) GETSTRUCT(tuple))->inhparent;
	systable_endscan(scan);
	table_close(inherits, AccessShareLock);
	return parent;
}

List *
cvg_ancestors(Oid relid)
{
	List	   *ancestors = NIL;

	while (get_rel_relispartition(relid) && OidIsValid(relid = parent_of(relid)))
		ancestors = lappend_oid(ancestors, relid);
	return ancestors;
}

Oid
cvg_registration_of(Oid relid, CvgRegistration *reg)
{
	if (cvg_registration_find(relid, reg))
		return relid;
	foreach_oid(ancestor, cvg_ancestors(relid))
	{
		if (cvg_registration_find(ancestor, reg))
			return ancestor;
	}
	return InvalidOid;
}

/* Is this a partitioned table? */
static bool
is_partitioned(Oid relid)
{
	return get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE;
}

List *
cvg_table_tree(Oid relid, LOCKMODE lockmode)
{
	List	   *tree = list_make1_oid(relid);

	/* the list grows as we go */
	foreach_oid(parent, tree)
	{
		foreach_oid(child, !is_partitioned(parent) ? NIL :
					find_inheritance_children_extended(parent, false, lockmode, NULL, NULL))
		{
			/* its DETACH may have ended while we waited for the lock */
			if (get_rel_relispartition(child))
				tree = lappend_oid(tree, child);
		}
	}
	return tree;
}

List *
cvg_lock_table_tree(Oid relid, LOCKMODE lockmode)
{
	LockRelationOid(relid, lockmode);
	return cvg_table_tree(relid, lockmode);
}

List *
cvg_inheritance_tree(Oid relid)
{
	if (get_rel_relkind(relid) != RELKIND_RELATION &&
		get_rel_relkind(relid) != RELKIND_FOREIGN_TABLE)
		return list_make1_oid(relid);
	return find_all_inheritors(relid, NoLock, NULL);
}

char *
cvg_own_rows(Oid relid)
{
	return psprintf("%s%s", is_partitioned(relid) ? "" : "ONLY ", cvg_qualified_name(relid));
}

Oid
cvg_relation_named(const char *schema, const char *name)
{
	return get_relname_relid(name, get_namespace_oid(schema, true));
}

Oid
cvg_replicated_oid(CvgSlice schema, CvgSlice table)
{
	Oid			relid = cvg_relation_named(cvg_slice_string(schema), cvg_slice_string(table));

	return OidIsValid(relid) && cvg_registration_find(relid, NULL) ? relid : InvalidOid;
}

Oid
cvg_registration_by_key(Oid index)
{
	Oid			result = InvalidOid;

	cvg_foreach_row(rows, CVG_T_REPLICATED, InvalidOid, AccessShareLock)
	{
		if (DatumGetObjectId(cvg_rows_get(&rows, REPLICATED_KEY_INDEX)) == index)
			result = DatumGetObjectId(cvg_rows_get(&rows, REPLICATED_RELID));
	}
	return result;
}

List *
cvg_registered_tables(void)
{
	List	   *tables = NIL;

	cvg_foreach_row(rows, CVG_T_REPLICATED, InvalidOid, AccessShareLock)
		tables = lappend_oid(tables, DatumGetObjectId(cvg_rows_get(&rows, REPLICATED_RELID)));
	return tables;
}

void
cvg_registration_insert(Oid relid, const CvgRegistration *reg)
{
	cvg_rows_add(CVG_T_REPLICATED,
				 CVG_ROW(ObjectIdGetDatum(relid), ObjectIdGetDatum(reg->key_index),
						 Int16GetDatum(reg->on_delete), Int16GetDatum(reg->granularity),
						 TimestampTzGetDatum(GetCurrentTransactionStartTimestamp()),
						 PointerGetDatum(key_columns_of(reg->key_index))));
}

void
cvg_registration_remove(Oid relid)
{
	cvg_rows_delete_all(CVG_T_REPLICATED_COLUMNS, relid);
	cvg_rows_delete_all(CVG_T_REPLICATED, relid);
}

void
cvg_registration_set_key(Oid relid, Oid key_index)
{
	Datum		columns = PointerGetDatum(key_columns_of(key_index));

	cvg_foreach_row(rows, CVG_T_REPLICATED, relid, RowExclusiveLock)
		cvg_rows_set(&rows, REPLICATED_KEY_INDEX, ObjectIdGetDatum(key_index));
	CommandCounterIncrement();
	cvg_foreach_row(rows, CVG_T_REPLICATED, relid, RowExclusiveLock)
		cvg_rows_set(&rows, REPLICATED_KEY_COLUMNS, columns);
	CommandCounterIncrement();
}

void
cvg_registration_set_options(Oid relid, CvgGranularity granularity, CvgOnDelete on_delete)
{
	cvg_foreach_row(rows, CVG_T_REPLICATED, relid, RowExclusiveLock)
		cvg_rows_set(&rows, REPLICATED_GRANULARITY, Int16GetDatum(granularity));
	CommandCounterIncrement();
	cvg_foreach_row(rows, CVG_T_REPLICATED, relid, RowExclusiveLock)
		cvg_rows_set(&rows, REPLICATED_ON_DELETE, Int16GetDatum(on_delete));
	CommandCounterIncrement();
}

void
cvg_registrations_follow_keys(void)
{
	cvg_foreach_row(rows, CVG_T_REPLICATED, InvalidOid, AccessShareLock)
	{
		Oid			relid = DatumGetObjectId(cvg_rows_get(&rows, REPLICATED_RELID));
		Oid			recorded = DatumGetObjectId(cvg_rows_get(&rows, REPLICATED_KEY_INDEX));
		ArrayType  *columns = DatumGetArrayTypeP(cvg_rows_get(&rows, REPLICATED_KEY_COLUMNS));
		Oid			now = key_index_now(relid, recorded, columns);

		if (now != recorded)
			cvg_sql("UPDATE converge.replicated SET key_index = $2 WHERE relid = $1", "oo", relid,
					now);
	}
}

CvgNamedRegistration *
cvg_registrations_named(uint64 *n)
{
	List	   *tables = cvg_registered_tables();
	CvgNamedRegistration *named = palloc(sizeof(CvgNamedRegistration) * (list_length(tables) + 1));
	CvgRegistration reg;

	*n = 0;
	list_sort(tables, list_oid_cmp);

	/* the recorded key index may have been replaced, so we cannot simply join with pg_index */
	foreach_oid(relid, tables)
	{
		if (cvg_registration_find(relid, &reg) && get_rel_name(relid) != NULL)
			named[(*n)++] = (CvgNamedRegistration) {
			.relid = relid,
			.schema = get_namespace_name(get_rel_namespace(relid)),
			.table = get_rel_name(relid),
			.on_delete = reg.on_delete,
			.granularity = reg.granularity,
			.key_index = cvg_is_birth_index(reg.key_index) ? NULL : get_rel_name(reg.key_index)
		};
	}
	return named;
}

List *
cvg_groups_read(Oid relid)
{
	List	   *members = NIL;

	cvg_foreach_row(rows, CVG_T_REPLICATED_COLUMNS, relid, AccessShareLock)
	{
		CvgGroupMember *member = palloc(sizeof(CvgGroupMember));

		member->attname = *DatumGetName(cvg_rows_get(&rows, GROUP_ATTNAME));
		member->unit = (uint32) DatumGetInt64(cvg_rows_get(&rows, GROUP_UNIT));
		members = lappend(members, member);
	}
	return members;
}

void
cvg_groups_replace(Oid relid, List *members)
{
	cvg_rows_delete_all(CVG_T_REPLICATED_COLUMNS, relid);
	foreach_ptr(CvgGroupMember, member, members)
		cvg_rows_add(CVG_T_REPLICATED_COLUMNS,
					 CVG_ROW(ObjectIdGetDatum(relid), NameGetDatum(&member->attname),
							 Int64GetDatum((int64) member->unit)));
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Strategies of columns
 * ----------------------------------------------------------------
 */

/* Columns of converge.column_strategies. */
enum
{
	STRATEGY_RELID = 1,
	STRATEGY_ATTNAME,
	STRATEGY_STRATEGY,
	STRATEGY_REPLICA,
	STRATEGY_STAMP,
	STRATEGY_ATTNUM
};

int
cvg_column_strategies(Oid relid, CvgStrategyRow **list)
{
	int			n = 0;

	*list = NULL;
	cvg_foreach_row(rows, CVG_T_COLUMN_STRATEGIES, relid, AccessShareLock)
	{
		*list = cvg_grow(*list, n, sizeof(CvgStrategyRow));
		(*list)[n++] = (CvgStrategyRow) {
			.column = (const char *) cvg_rows_get_name(&rows, STRATEGY_ATTNAME).data,
			.attnum = DatumGetInt16(cvg_rows_get(&rows, STRATEGY_ATTNUM)),
			.strategy = cvg_rows_get_text(&rows, STRATEGY_STRATEGY),
			.set_by = cvg_rows_get_text(&rows, STRATEGY_REPLICA),
			.set_at = DatumGetInt64(cvg_rows_get(&rows, STRATEGY_STAMP))
		};
	}
	return n;
}

void
cvg_strategies_delete(Oid relid, const char *column)
{
	cvg_foreach_row(rows, CVG_T_COLUMN_STRATEGIES, relid, RowExclusiveLock)
	{
		if (column == NULL ||
			strcmp(NameStr(*DatumGetName(cvg_rows_get(&rows, STRATEGY_ATTNAME))), column) == 0)
			cvg_rows_delete(&rows);
	}
	CommandCounterIncrement();
}

void
cvg_column_strategy_insert(Oid relid, const CvgStrategyRow *row)
{
	cvg_rows_add(CVG_T_COLUMN_STRATEGIES,
				 CVG_ROW(ObjectIdGetDatum(relid), cvg_name_datum(cvg_slice_cstring(row->column)),
						 cvg_varlena_copy(row->strategy), cvg_varlena_copy(row->set_by),
						 Int64GetDatum(row->set_at), Int16GetDatum(row->attnum)));
}

/* ----------------------------------------------------------------
 *		Tables that were written to while their triggers were disabled
 * ----------------------------------------------------------------
 */

/* Columns of converge.uncaptured. */
enum
{
	UNCAPTURED_RELID = 1,
	UNCAPTURED_SINCE
};

/*
 * Does converge.uncaptured list this table?  If "take" is true, also delete its rows there.  There
 * are few rows, so all are scanned.
 */
static bool
find_or_delete_uncaptured(Oid root, bool take)
{
	bool		found = false;

	cvg_foreach_row(rows, CVG_T_UNCAPTURED, InvalidOid, RowExclusiveLock)
	{
		if (DatumGetObjectId(cvg_rows_get(&rows, UNCAPTURED_RELID)) != root)
			continue;
		found = true;
		if (take)
			cvg_rows_delete(&rows);
	}
	return found;
}

void
cvg_uncaptured_note(Oid root)
{
	Relation	notes;

	if (find_or_delete_uncaptured(root, false))
		return;

	/*
	 * Two transactions may both insert a row for the table.  We must not increment the command
	 * counter here, because the running statement already has its command id.
	 */
	notes = table_open(cvg_table_oid(CVG_T_UNCAPTURED), RowExclusiveLock);
	cvg_meta_insert(notes,
					CVG_ROW(ObjectIdGetDatum(root), TimestampTzGetDatum(GetCurrentTimestamp())));
	table_close(notes, NoLock);
}

bool
cvg_uncaptured_forget(Oid root)
{
	return find_or_delete_uncaptured(root, true);
}

/* ----------------------------------------------------------------
 *		Schemas
 * ----------------------------------------------------------------
 */

CvgSchemaNote
cvg_schema_note(Oid schema)
{
	CvgSchemaNote note = {false};
	CvgTrusted	caller;
	uint64		n;

	if (cvg_is_ordinary_copy())
		return note;
	caller = cvg_trusted_begin();
	n = cvg_indexed_sql("SELECT e FROM converge.replicated_schemas s"
						" LEFT JOIN unnest(s.exclude) e ON true WHERE s.schema = $1", "o", schema);
	note.found = n > 0;
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		char	   *name = cvg_sql_text(i, 1);

		if (name != NULL)
			note.exclude = lappend(note.exclude, name);
	}
	cvg_trusted_end(&caller);
	return note;
}

List *
cvg_schemas_noted(void)
{
	List	   *names = NIL;
	uint64		n = cvg_sql("SELECT nspname FROM converge.replicated_schemas "
							"JOIN pg_namespace ON oid = schema",
				"");

	for (uint64 i = 0; i < n; i++)
		names = lappend(names, cvg_sql_text(i, 1));
	return names;
}

void
cvg_schema_note_write(Oid schema, List *exclude)
{
	CvgTrusted	caller = cvg_trusted_begin();

	(void) cvg_sql("INSERT INTO converge.replicated_schemas VALUES ($1, '{}')"
				   " ON CONFLICT (schema) DO UPDATE SET exclude = '{}'", "o", schema);
	foreach_ptr(char, name, exclude)
		(void) cvg_sql("UPDATE converge.replicated_schemas SET exclude = exclude || $2::name "
					   "WHERE schema = $1",
					   "os", schema, (char *) name);
	cvg_trusted_end(&caller);
}

void
cvg_schema_note_delete(Oid schema)
{
	(void) cvg_trusted_sql("DELETE FROM converge.replicated_schemas WHERE schema = $1", "o",
						   schema);
}

/* ----------------------------------------------------------------
 *		Stores
 * ----------------------------------------------------------------
 */

/* Columns of converge.placement. */
enum
{
	PLACEMENT_TABLE_NAME = 1,
	PLACEMENT_COPIES
};

int
cvg_placement_copies(const char *store)
{
	int			copies = 0;

	/* there are few stores, so a scan is faster than the index */
	cvg_foreach_row(rows, CVG_T_PLACEMENT, InvalidOid, AccessShareLock)
	{
		if (cvg_slice_eq(cvg_datum_slice(cvg_rows_get(&rows, PLACEMENT_TABLE_NAME)),
						 cvg_slice_cstring(store)))
			copies = DatumGetInt32(cvg_rows_get(&rows, PLACEMENT_COPIES));
	}
	return copies;
}

bool
cvg_placement_any(void)
{
	return cvg_rows_any(CVG_T_PLACEMENT, InvalidOid);
}

uint64
cvg_placement_list(void)
{
	return cvg_sql("SELECT table_name, copies FROM converge.placement ORDER BY 1", "");
}

void
cvg_placement_set(const char *store, int copies)
{
	(void) cvg_trusted_sql("INSERT INTO converge.placement AS p (table_name, copies) "
						   "VALUES ($1, $2) ON CONFLICT (table_name) DO UPDATE "
						   "SET copies = excluded.copies", "si", store, copies);
}

void
cvg_placement_rename(const char *from, const char *to)
{
	(void) cvg_trusted_sql("UPDATE converge.placement SET table_name = $1 WHERE table_name = $2 "
						   "AND NOT EXISTS (SELECT FROM converge.placement WHERE table_name = $1)",
						   "ss", to, from);
}
