/*-------------------------------------------------------------------------
 *
 * json_object.c
 *	  Building a jsonb object from values of any type.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/json_object.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_type.h"
#include "nodes/makefuncs.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"

static Const *
make_text(const char *value)
{
	return makeConst(TEXTOID, -1, DEFAULT_COLLATION_OID, -1,
					 value != NULL ? CStringGetTextDatum(value) : (Datum) 0, value == NULL, false);
}

List *
cvg_json_add(List *members, Form_pg_attribute att, Datum value, bool isnull)
{
	Const	   *content = makeConst(att->atttypid, att->atttypmod, att->attcollation,
									att->attlen, value, isnull, att->attbyval);

	return lappend(lappend(members, make_text(NameStr(att->attname))), content);
}

List *
cvg_json_add_text(List *members, const char *name, const char *value)
{
	return lappend(lappend(members, make_text(name)), make_text(value));
}

/* jsonb_build_object(...) takes the types of its arguments from the call's expression. */
Datum
cvg_json_object(List *members)
{
	int			n = list_length(members);
	FunctionCallInfo fcinfo = palloc(SizeForFunctionCallInfo(n));
	FmgrInfo	flinfo;

	fmgr_info(F_JSONB_BUILD_OBJECT_ANY, &flinfo);
	fmgr_info_set_expr((Node *) makeFuncExpr(F_JSONB_BUILD_OBJECT_ANY, JSONBOID, members,
											 InvalidOid, InvalidOid, COERCE_EXPLICIT_CALL),
					   &flinfo);
	InitFunctionCallInfoData(*fcinfo, &flinfo, n, InvalidOid, NULL, NULL);
	for (int i = 0; i < n; i++)
	{
		Const	   *member = list_nth(members, i);

		fcinfo->args[i].value = member->constvalue;
		fcinfo->args[i].isnull = member->constisnull;
	}
	return FunctionCallInvoke(fcinfo);
}
