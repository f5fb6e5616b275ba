/*-------------------------------------------------------------------------
 *
 * reroute.c
 *	  Calls of nextval(), setval() and currval() go to the functions of draw.c.
 *
 * The server has no hook for sequences, so the calls are replaced when a query is planned.
 * Defaults, views and dumps stay as the user wrote them.  The planner inlines SQL functions after
 * that, so those that might have such a call are kept from being inlined; their queries are planned
 * by themselves.  The defaults of a function's arguments are filled in here, before the planner
 * does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_language.h"
#include "catalog/pg_type.h"
#include "node/catalog/internal_schema.h"
#include "node/catalog/meta.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "optimizer/planner.h"
#include "schema/ids/calls.h"
#include "schema/ids/sequence.h"
#include "steps.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/formatting.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"
#include "utils/varlena.h"

typedef struct Route
{
	Oid			original;
	const char *name;			/* ours has "shared_" before it */
	int			nargs;
	Oid			ours;
	uint64		version;		/* cvg_meta_version when that was looked up */
} Route;

static Route routes[] = {
	{F_NEXTVAL, "nextval", 1},
	{F_CURRVAL, "currval", 1},
	{F_PG_SEQUENCE_LAST_VALUE, "pg_sequence_last_value", 1},
	{F_SETVAL_REGCLASS_INT8, "setval", 2},
	{F_SETVAL_REGCLASS_INT8_BOOL, "setval", 3}
};

/* The function to call in place of this one; itself if this database has none. */
static Oid
replacement(Oid function)
{
	static const Oid types[] = {REGCLASSOID, INT8OID, BOOLOID};

	for (Route *route = routes; route < routes + lengthof(routes); route++)
	{
		if (route->original != function || !cvg_sharing_is_recorded())
			continue;
		if (route->version != cvg_meta_version || !OidIsValid(route->ours))
			route->ours =
				GetSysCacheOid3(PROCNAMEARGSNSP, Anum_pg_proc_oid,
								CStringGetDatum(psprintf("shared_%s", route->name)),
								PointerGetDatum(buildoidvector(types, route->nargs)),
								ObjectIdGetDatum(get_namespace_oid(cvg_internal_schema(), false)));
		route->version = cvg_meta_version;
		return OidIsValid(route->ours) ? route->ours : function;
	}
	return function;
}

static Expr *
identity_call(NextValueExpr *next)
{
	Oid			function = replacement(F_NEXTVAL);
	FuncExpr   *call;

	if (function == F_NEXTVAL)
		return (Expr *) next;
	call = makeFuncExpr(function, INT8OID,
						list_make1(makeConst(REGCLASSOID, -1, InvalidOid, sizeof(Oid),
											 ObjectIdGetDatum(next->seqid), false, true)),
						InvalidOid, InvalidOid, CVG_IDENTITY_CALL);
	if (next->typeId != INT8OID)
		call = makeFuncExpr(next->typeId == INT4OID ? F_INT4_INT8 : F_INT2_INT8, next->typeId,
							list_make1(call), InvalidOid, InvalidOid, COERCE_IMPLICIT_CAST);
	return (Expr *) call;
}

List *
cvg_all_arguments(const FuncExpr *call)
{
	HeapTuple	tuple = call->funcid < FirstNormalObjectId ? NULL :
		SearchSysCache1(PROCOID, ObjectIdGetDatum(call->funcid));
	List	   *args = call->args;

	if (!HeapTupleIsValid(tuple))
		return args;
	if (list_length(args) < ((Form_pg_proc) GETSTRUCT(tuple))->pronargs)
		args = expand_function_arguments(args, false, call->funcresulttype, tuple);
	ReleaseSysCache(tuple);
	return args;
}

/* Replace what can be replaced without a copy.  *more is set if an identity column is left. */
static bool
reroute_walker(Node *node, void *more)
{
	if (node == NULL || IsA(node, Var) || IsA(node, Const))
		return false;
	if (IsA(node, Query))
		return query_tree_walker((Query *) node, reroute_walker, more, QTW_IGNORE_JOINALIASES);
	if (IsA(node, FuncExpr))
	{
		FuncExpr   *call = (FuncExpr *) node;

		call->funcid = replacement(call->funcid);
		call->args = cvg_all_arguments(call);
	}
	else if (IsA(node, NextValueExpr))
		*(bool *) more = true;
	else if (IsA(node, TargetEntry))
	{
		TargetEntry *target = (TargetEntry *) node;

		if (target->expr != NULL && IsA(target->expr, NextValueExpr))
		{
			target->expr = identity_call((NextValueExpr *) target->expr);
			return false;
		}
	}
	return expression_tree_walker(node, reroute_walker, more);
}

static Node *
identity_mutator(Node *node, void *unused)
{
	if (node != NULL && IsA(node, NextValueExpr))
		return (Node *) identity_call((NextValueExpr *) node);
	if (node != NULL && IsA(node, Query))
		return (Node *) query_tree_mutator((Query *) node, identity_mutator, NULL, 0);
	return expression_tree_mutator(node, identity_mutator, NULL);
}

Node *
cvg_reroute(Node *node)
{
	bool		more = false;

	(void) reroute_walker(node, &more);
	return more && cvg_sharing_is_recorded() ? identity_mutator(node, NULL) : node;
}

/* Return the query with its calls of sequence functions rerouted to ours. */
Query *
cvg_ids_planner(Query *parse)
{
	return (Query *) cvg_reroute((Node *) parse);
}

/* For an expression that is not analyzed yet. */
static bool
rename_walker(Node *node, void *unused)
{
	if (node != NULL && IsA(node, FuncCall))
	{
		FuncCall   *call = (FuncCall *) node;

		for (const Route *route = routes; route < routes + lengthof(routes); route++)
		{
			if (strcmp(strVal(llast(call->funcname)), route->name) == 0 &&
				(list_length(call->funcname) == 1 ||
				 strcmp(strVal(linitial(call->funcname)), "pg_catalog") == 0) &&
				list_length(call->args) == route->nargs &&
				replacement(route->original) != route->original)
				call->funcname = list_make2(makeString(pstrdup(cvg_internal_schema())),
											makeString(psprintf("shared_%s", route->name)));
		}
	}
	return raw_expression_tree_walker(node, rename_walker, NULL);
}

void
cvg_reroute_arguments(CvgUtility *u)
{
	Node	   *stmt;

	if (u->read_only_tree)
		u->statement = copyObject(u->statement);
	u->read_only_tree = false;
	stmt = u->statement->utilityStmt;
	if (IsA(stmt, CallStmt))
		(void) cvg_reroute((Node *) ((CallStmt *) stmt)->funcexpr);
	else
		(void) rename_walker((Node *) castNode(ExecuteStmt, stmt)->params, NULL);
}

/* Does a stored expression call a function? */
static bool
calls(const char *stored, Oid function)
{
	return strstr(stored, psprintf(":funcid %u ", function)) != NULL;
}

/* The functions that use a sequence in the default of an argument; in TopMemoryContext. */
static List *drawing_defaults = NIL;
static bool drawing_defaults_known = false;

static void
function_changed(Datum arg, int cache, uint32 hash)
{
	drawing_defaults_known = false;
}

static void
find_drawing_defaults(void)
{
	static bool watching = false;
	Relation	catalog = table_open(ProcedureRelationId, AccessShareLock);
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	if (!watching)
		CacheRegisterSyscacheCallback(PROCOID, function_changed, (Datum) 0);
	watching = true;
	list_free(drawing_defaults);
	drawing_defaults = NIL;
	ScanKeyInit(&key, Anum_pg_proc_oid, BTGreaterEqualStrategyNumber, F_OIDGE,
				ObjectIdGetDatum(FirstNormalObjectId));
	scan = systable_beginscan(catalog, ProcedureOidIndexId, true, NULL, 1, &key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		bool		isnull;
		Datum		defaults = heap_getattr(tuple, Anum_pg_proc_proargdefaults,
											RelationGetDescr(catalog), &isnull);
		MemoryContext caller;

		if (isnull || !calls(TextDatumGetCString(defaults), F_NEXTVAL))
			continue;
		caller = MemoryContextSwitchTo(TopMemoryContext);
		drawing_defaults = lappend_oid(drawing_defaults, ((Form_pg_proc) GETSTRUCT(tuple))->oid);
		MemoryContextSwitchTo(caller);
	}
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
	drawing_defaults_known = true;
}

/* A false alarm only costs the inlining. */
static bool
may_use_sequences(HeapTuple function)
{
	bool		is_source;
	bool		isnull;
	Datum		body = SysCacheGetAttr(PROCOID, function, Anum_pg_proc_prosqlbody, &is_source);
	char	   *code;

	if (is_source)
		body = SysCacheGetAttr(PROCOID, function, Anum_pg_proc_prosrc, &isnull);
	code = TextDatumGetCString(body);
	code = asc_tolower(code, strlen(code));
	for (const Route *route = routes; route < routes + lengthof(routes); route++)
	{
		if (is_source ? strstr(code, route->name) != NULL : calls(code, route->original))
			return true;
	}
	if (!drawing_defaults_known)
		find_drawing_defaults();
	foreach_oid(other, drawing_defaults)
	{
		const char *name = get_func_name(other);

		if (name != NULL &&
			(is_source ? strstr(code, asc_tolower(name, strlen(name))) != NULL :
						 calls(code, other)))
			return true;
	}
	return false;
}

/* May this SQL function use a sequence?  Then it must not be inlined, which watching prevents. */
bool
cvg_ids_watches_function(Oid function)
{
	HeapTuple	tuple = SearchSysCache1(PROCOID, ObjectIdGetDatum(function));
	bool		result = false;

	if (HeapTupleIsValid(tuple))
	{
		Form_pg_proc form = (Form_pg_proc) GETSTRUCT(tuple);

		result = form->prolang == SQLlanguageId && form->provolatile == PROVOLATILE_VOLATILE &&
			cvg_sharing_is_recorded() && may_use_sequences(tuple);
		ReleaseSysCache(tuple);
	}
	return result;
}

Node *
cvg_without_casts(Node *expr)
{
	for (;;)
	{
		if (IsA(expr, FuncExpr) && (((FuncExpr *) expr)->funcformat == COERCE_IMPLICIT_CAST ||
									((FuncExpr *) expr)->funcformat == COERCE_EXPLICIT_CAST))
			expr = linitial(((FuncExpr *) expr)->args);
		else if (IsA(expr, RelabelType))
			expr = (Node *) ((RelabelType *) expr)->arg;
		else if (IsA(expr, CoerceViaIO))
			expr = (Node *) ((CoerceViaIO *) expr)->arg;
		else if (IsA(expr, CoerceToDomain))
			expr = (Node *) ((CoerceToDomain *) expr)->arg;
		else
			return expr;
	}
}

Oid
cvg_drawn_sequence(Node *expr, Oid schema)
{
	const Const *name;
	List	   *parts;

	expr = cvg_without_casts(expr);
	if (IsA(expr, NextValueExpr))
		return ((NextValueExpr *) expr)->seqid;
	if (!IsA(expr, FuncExpr) || ((FuncExpr *) expr)->funcid != F_NEXTVAL)
		return InvalidOid;
	name = (Const *) cvg_without_casts(linitial(((FuncExpr *) expr)->args));
	if (!IsA(name, Const) || name->constisnull)
		return InvalidOid;
	if (name->consttype == REGCLASSOID)
		return DatumGetObjectId(name->constvalue);
	if (name->consttype != TEXTOID ||
		!SplitIdentifierString(TextDatumGetCString(name->constvalue), '.', &parts) || parts == NIL)
		return InvalidOid;
	if (list_length(parts) > 1)
		schema = get_namespace_oid(list_nth(parts, list_length(parts) - 2), true);
	return get_relname_relid(llast(parts), schema);
}
