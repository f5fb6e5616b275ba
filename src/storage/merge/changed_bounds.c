/*-------------------------------------------------------------------------
 *
 * changed_bounds.c
 *	  Recomputing counters after DDL has changed their bounds.
 *
 * A counter whose sum is beyond a bound shows that bound (counter.c).  When the constraint is
 * dropped or the type widened, a node that merges the writes afterwards shows the sum.  So the
 * nodes that have merged them before must show it too.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "node/backend/utility.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "steps.h"
#include "storage/merge/bounds.h"
#include "storage/merge/strategies.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* Return the tables whose counters a statement may give other bounds; usually none. */
static List *
affected_tables(Node *statement)
{
	bool		may_change = false;
	Oid			relid;

	if (IsA(statement, AlterDomainStmt) && cvg_extension_exists())
		return cvg_registered_tables();
	if (!IsA(statement, AlterTableStmt))
		return NIL;
	foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) statement)->cmds)
		may_change |= cmd->subtype == AT_DropConstraint || cmd->subtype == AT_AlterColumnType;
	if (!may_change || !cvg_extension_exists())
		return NIL;
	relid = RangeVarGetRelid(((AlterTableStmt *) statement)->relation, NoLock, true);
	return OidIsValid(relid) && cvg_registration_find(relid, NULL) ? list_make1_oid(relid) : NIL;
}

/* Return a bound of a column with this base type as text. */
static const char *
bound_text(Oid type, NullableDatum bound)
{
	PGFunction	output = type == NUMERICOID ? numeric_out : type == FLOAT8OID ? float8out : int8out;

	return bound.isnull ? "" : DatumGetCString(DirectFunctionCall1(output, bound.value));
}

/* Return a text that changes with the ranges of a table's numeric columns that have a strategy. */
static char *
describe_bounds(Oid relid)
{
	CvgStrategyRow *rows;
	int			n = cvg_column_strategies(relid, &rows);
	char	   *text = "";

	for (int i = 0; i < n; i++)
	{
		Oid			type = get_atttype(relid, rows[i].attnum);
		CvgBounds	bounds;

		if (!OidIsValid(type) || !cvg_is_countable(type = getBaseType(type)))
			continue;
		bounds = cvg_column_bounds(relid, rows[i].attnum, false);
		text = psprintf("%s %u %s %s", text, type, bound_text(type, bounds.low),
						bound_text(type, bounds.high));
	}
	return text;
}

/* Run a utility statement, and recompute the counters whose bounds it has changed. */
void
cvg_bounds_utility(CvgUtility *u)
{
	List	   *tables = IsTransactionState() ? affected_tables(u->statement->utilityStmt) : NIL;
	List	   *before = NIL;

	foreach_oid(relid, tables)
		before = lappend(before, describe_bounds(relid));
	cvg_utility_go_on(u);
	if (tables != NIL)
		CommandCounterIncrement();
	for (int i = 0; i < list_length(tables); i++)
	{
		Oid			relid = list_nth_oid(tables, i);

		if (cvg_registration_find(relid, NULL) &&
			strcmp(describe_bounds(relid), list_nth(before, i)) != 0)
			cvg_strategies_refold(relid);
	}
}
