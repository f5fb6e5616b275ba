/*-------------------------------------------------------------------------
 *
 * value_code.c
 *	  Telling whether a table's columns may get their values from the application's code.
 *
 * The views that search such code take longer to plan than most commands take to run.  So a
 * command asks here first.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_language.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_trigger.h"
#include "commands/trigger.h"
#include "nodes/nodeFuncs.h"
#include "rewrite/rewriteHandler.h"
#include "schema/replicate/value_code.h"
#include "storage/table/user_tables.h"
#include "utils/fmgroids.h"
#include "utils/syscache.h"

/* Is this a function of the application that has source code? */
static bool
has_source(Oid function)
{
	Oid			language = GetSysCacheOid1(PROCOID, Anum_pg_proc_prolang,
										   ObjectIdGetDatum(function));

	return function >= FirstNormalObjectId && language != ClanguageId &&
		language != INTERNALlanguageId;
}

/* Does a default run code, in the sense of cvg_values_come_from_code()?  A tree walker. */
static bool
runs_code(Node *node, void *arg)
{
	const FuncExpr *call = (FuncExpr *) node;

	if (node == NULL)
		return false;
	if (IsA(node, FuncExpr) &&
		(has_source(call->funcid) || call->funcid == F_TXID_CURRENT ||
		 call->funcid == F_PG_CURRENT_XACT_ID ||
		 (call->funcid == F_NEXTVAL && !IsA(linitial(call->args), Const))))
		return true;
	return expression_tree_walker(node, runs_code, arg);
}

bool
cvg_values_come_from_code(Relation rel)
{
	for (int i = 0; rel->trigdesc != NULL && i < rel->trigdesc->numtriggers; i++)
	{
		const Trigger *trigger = &rel->trigdesc->triggers[i];

		if (TRIGGER_TYPE_MATCHES(trigger->tgtype, TRIGGER_TYPE_ROW, TRIGGER_TYPE_BEFORE,
								 TRIGGER_TYPE_INSERT) && has_source(trigger->tgfoid))
			return true;
	}
	cvg_foreach_column(att, rel)
	{
		if (!att->attidentity && !att->attgenerated &&
			runs_code(build_column_default(rel, att->attnum), NULL))
			return true;
	}
	return false;
}
