/*-------------------------------------------------------------------------
 *
 * clock_columns.c
 *	  Making new columns of type vclock merge.
 *
 * If one node sets a clock to {a:1} and another to {b:1}, the column should hold {a:1,b:1}.  A
 * clock has no dots, so it needs none of what the other CRDT types have: converge.merge() as the
 * column's strategy does it, and nodes of all releases understand that.
 *
 * Each node sets this strategy by itself, when the column becomes replicated.  All use the same
 * writer and the earliest time, so they agree, and any call of set_strategy() takes precedence.  A
 * column that was replicated before keeps what it has, and converge.advise() names it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/namespace.h"
#include "catalog/pg_type.h"
#include "node/catalog/dump.h"
#include "node/catalog/replicated.h"
#include "schema/replicate/clock_columns.h"
#include "schema/replicate/replicate.h"
#include "storage/merge/strategies.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* Is this the type vclock, or a domain over it? */
static bool
is_clock(Oid type)
{
	return getBaseType(type) ==
		GetSysCacheOid2(TYPENAMENSP, Anum_pg_type_oid, CStringGetDatum("vclock"),
						ObjectIdGetDatum(get_namespace_oid(CVG_SCHEMA, false)));
}

/* Is this column a clock that has no strategy, and can have one? */
static bool
is_unmerged_clock(CvgRel *rel, int column)
{
	const CvgColumn *col = &rel->desc->columns[column];

	return col->keypos == 0 && !(col->flags & (CVG_COL_STRATEGY | CVG_COL_GENERATED)) &&
		rel->desc->granularity == CVG_GRANULARITY_COLUMN &&
		is_clock(rel->columns[column].codec.type) &&
		cvg_strategy_fits_unit(rel, column, CVG_STRATEGY_FUNCTION);
}

void
cvg_merge_new_clocks(Oid relid, const char *column)
{
	CvgRel	   *rel = cvg_registration_find(relid, NULL) ? cvg_rel_by_oid(relid) : NULL;
	List	   *clocks = NIL;

	for (int i = 0; rel != NULL && i < rel->desc->ncolumns; i++)
	{
		char	   *name = cvg_slice_string(rel->desc->columns[i].name);

		if ((column == NULL || strcmp(column, name) == 0) && is_unmerged_clock(rel, i))
			clocks = lappend(clocks, name);
	}
	foreach_ptr(char, name, clocks)
	{
		CvgStrategyRow row = {name, get_attnum(relid, name),
			cvg_slice_cstring("function:converge.merge"), cvg_slice_cstring(CVG_SET_BY_TYPE), 1};

		cvg_column_strategy_insert(relid, &row);
		cvg_dump_label(relid, row.attnum, row.strategy, row.set_by, row.set_at);
	}
	if (clocks != NIL)
		cvg_invalidate_tree(relid);
}
