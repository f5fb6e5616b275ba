/*-------------------------------------------------------------------------
 *
 * guarantees.h
 *	  What a column or a constraint guarantees about the rows of its table.
 *
 * Up to PostgreSQL 17, a constraint in the catalog was a promise.  Since 18, NOT NULL can be NOT
 * VALID, a constraint can be NOT ENFORCED, and a foreign key can compare periods.  So code that
 * relies on one asks here.  The macros are conditions for our queries, and take the alias of a
 * catalog.  The extension's views use converge_internal.guaranteed_columns and guaranteed_keys.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_GUARANTEES_H
#define CVG_TABLE_GUARANTEES_H

#include "node/compat.h"

#include "access/htup_details.h"
#include "catalog/pg_constraint.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* No row has a null in this column of pg_attribute. */
#define CVG_SQL_HAS_NO_NULLS(a) \
	"(" a ".attnotnull AND NOT EXISTS (SELECT FROM pg_constraint nn WHERE nn.contype = 'n'" \
	" AND nn.conrelid = " a ".attrelid AND nn.conkey = ARRAY[" a \
	".attnum] AND NOT nn.convalidated))"

/* The server checks new rows against this constraint of pg_constraint. */
#define CVG_SQL_IS_ENFORCED(k)	"(to_jsonb(" k ") -> 'conenforced' IS DISTINCT FROM 'false')"

/* The last column of this foreign key is a period, which several parent rows may cover. */
#define CVG_SQL_IS_TEMPORAL(k)	"(to_jsonb(" k ") -> 'conperiod' IS NOT DISTINCT FROM 'true')"

/* Is it certain that no row has a null in column i, counting from 0? */
static inline bool
cvg_column_has_no_nulls(TupleDesc desc, int i)
{
	return TupleDescAttr(desc, i)->attnotnull && cvg_not_null_is_valid(desc, i);
}

/* Does the server check new rows against the constraint in this tuple of the open pg_constraint? */
static inline bool
cvg_constraint_is_enforced(Relation catalog, HeapTuple tuple)
{
	AttrNumber	enforced = get_attnum(ConstraintRelationId, "conenforced");
	bool		isnull;

	return enforced <= 0 ||
		DatumGetBool(heap_getattr(tuple, enforced, RelationGetDescr(catalog), &isnull));
}

#endif							/* CVG_TABLE_GUARANTEES_H */
