/*-------------------------------------------------------------------------
 *
 * reroute.c
 *	  Making queries call our nextval(), setval() and currval() instead of the server's.
 *
 * Each node must generate only the values of its own sequence offset (2 of 16 has 2, 18, 34, ...),
 * so that ids never collide.  Our functions in nextval.c ensure that.  They exist only once ALTER
 * EXTENSION UPDATE has created converge.shared_sequences.  The server has no hook for sequences,
 * so the calls are replaced, or "rerouted", when a query is planned (src/steps.c).  Defaults, views
 * and dumps stay as the user wrote them.  calls.h describes the functions that other files call.
 *
 * The planner inlines SQL functions after our hook has run, so those that might contain such a call
 * are kept from being inlined; their queries are then planned, and rerouted, by themselves.  For
 * the same reason, the defaults of a function's arguments are filled in here, before the planner
 * would do so.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_language.h"
#include "catalog/pg_type.h"
#include "node/catalog/meta.h"
#include "node/sql/internal_schema.h"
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

/* A function of the server, and our function that stands in for it. */
typedef struct Route
{
	Oid			original;
	const char *name;			/* of the original; ours has the prefix "shared_" */
	int			nargs;
	Oid			ours;			/* cached; InvalidOid if it is missing */
	uint64		version;		/* cvg_meta_version when "ours" was looked up */
} Route;

static Route routes[] = {
	{F_NEXTVAL, "nextval", 1},
	{F_CURRVAL, "currval", 1},
	{F_PG_SEQUENCE_LAST_VALUE, "pg_sequence_last_value", 1},
	{F_SETVAL_REGCLASS_INT8, "setval", 2},
	{F_SETVAL_REGCLASS_INT8_BOOL, "setval", 3}
};

/*
 * Return the function to call in place of this one.  That is the function itself unless it is in
 * "routes", and this database has our function for it.
 */
static Oid
replacement(Oid function)
{
	static const Oid types[] = {REGCLASSOID, INT8OID, BOOLOID};

	for (Route *route = routes; route < routes + lengthof(routes); route++)
	{
		if (route->original != function || !cvg_extension_exists())
			continue;
		if (route->version != cvg_meta_version || !OidIsValid(route->ours))
			route->ours =
				GetSysCacheOid3(PROCNAMEARGSNSP, Anum_pg_proc_oid,
								CStringGetDatum(psprintf("shared_%s", route->name)),
								PointerGetDatum(buildoidvector(types, route->nargs)),
								ObjectIdGetDatum(get_namespace_oid(CVG_INTERNAL_SCHEMA, false)));
		route->version = cvg_meta_version;
		return OidIsValid(route->ours) ? route->ours : function;
	}
	return function;
}

/*
 * Return a call of our nextval() to replace the default of an identity column, with a cast to the
 * column's type.  Returns the argument if this database lacks our function.
 */
static Expr *
identity_call(NextValueExpr *next)
{
	Oid			function = replacement(F_NEXTVAL);
	FuncExpr   *call;

	cvg_sequence_check_objects(next->seqid);
	if (function == F_NEXTVAL)
		return (Expr *) next;

	/* the format CVG_IDENTITY_CALL tells our function to check no privilege */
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

/* Raise an ERROR if a call may move a shared sequence, and outdated SQL objects cannot follow. */
static void
check_objects(const FuncExpr *call)
{
	const Const *named;

	if (call->funcid != F_NEXTVAL && call->funcid != F_SETVAL_REGCLASS_INT8 &&
		call->funcid != F_SETVAL_REGCLASS_INT8_BOOL)
		return;
	named = linitial(call->args);
	cvg_sequence_check_objects(IsA(named, Const) ? DatumGetObjectId(named->constvalue) :
												   InvalidOid);
}

/*
 * Reroute the calls in a tree in place, and fill in the defaults of arguments.  The default of an
 * identity column can be replaced in place only directly below a TargetEntry.  If one is found
 * elsewhere, *has_identity is set, and the caller must use identity_mutator().
 */
static bool
reroute_walker(Node *node, void *has_identity)
{
	if (node == NULL || IsA(node, Var) || IsA(node, Const))
		return false;
	if (IsA(node, Query))
		return query_tree_walker((Query *) node, reroute_walker, has_identity,
								 QTW_IGNORE_JOINALIASES);
	if (IsA(node, FuncExpr))
	{
		FuncExpr   *call = (FuncExpr *) node;

		check_objects(call);
		call->funcid = replacement(call->funcid);
		call->args = cvg_all_arguments(call);
	}
	else if (IsA(node, NextValueExpr))
	{
		cvg_sequence_check_objects(((NextValueExpr *) node)->seqid);
		*(bool *) has_identity = true;
	}
	else if (IsA(node, TargetEntry))
	{
		TargetEntry *target = (TargetEntry *) node;

		if (target->expr != NULL && IsA(target->expr, NextValueExpr))
		{
			target->expr = identity_call((NextValueExpr *) target->expr);
			return false;
		}
	}
	return expression_tree_walker(node, reroute_walker, has_identity);
}

/* Return a copy of a tree in which all defaults of identity columns call our nextval(). */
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
	bool		has_identity = false;

	(void) reroute_walker(node, &has_identity);
	return has_identity && cvg_extension_exists() ? identity_mutator(node, NULL) : node;
}

/* Return the query with its calls of sequence functions rerouted.  A step of the planner hook. */
Query *
cvg_ids_planner(Query *parse)
{
	return (Query *) cvg_reroute((Node *) parse);
}

/* Reroute the calls in a raw parse tree, by changing the names of the functions.  A tree walker. */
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
				call->funcname = list_make2(makeString(pstrdup(CVG_INTERNAL_SCHEMA)),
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

/* Does an expression tree in its stored text form (pg_node_tree) call this function? */
static bool
stored_tree_calls(const char *stored, Oid function)
{
	return strstr(stored, psprintf(":funcid %u ", function)) != NULL;
}

/* OIDs of the functions that call nextval() in the default of an argument; in TopMemoryContext. */
static List *nextval_default_functions = NIL;
static bool nextval_default_functions_valid = false;

/* Invalidate nextval_default_functions.  A syscache callback for pg_proc. */
static void
function_changed(Datum arg, int cache, uint32 hash)
{
	nextval_default_functions_valid = false;
}

/* Fill nextval_default_functions, by reading all functions that are not built in. */
static void
find_nextval_default_functions(void)
{
	static bool watching = false;
	Relation	catalog = table_open(ProcedureRelationId, AccessShareLock);
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	if (!watching)
		CacheRegisterSyscacheCallback(PROCOID, function_changed, (Datum) 0);
	watching = true;
	list_free(nextval_default_functions);
	nextval_default_functions = NIL;
	ScanKeyInit(&key, Anum_pg_proc_oid, BTGreaterEqualStrategyNumber, F_OIDGE,
				ObjectIdGetDatum(FirstNormalObjectId));
	scan = systable_beginscan(catalog, ProcedureOidIndexId, true, NULL, 1, &key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		bool		isnull;
		Datum		defaults = heap_getattr(tuple, Anum_pg_proc_proargdefaults,
											RelationGetDescr(catalog), &isnull);
		MemoryContext caller;

		if (isnull || !stored_tree_calls(TextDatumGetCString(defaults), F_NEXTVAL))
			continue;
		caller = MemoryContextSwitchTo(TopMemoryContext);
		nextval_default_functions = lappend_oid(nextval_default_functions,
												((Form_pg_proc) GETSTRUCT(tuple))->oid);
		MemoryContextSwitchTo(caller);
	}
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
	nextval_default_functions_valid = true;
}

/*
 * May the body of an SQL function call a sequence function, directly or through the default of
 * another function's argument?  This only searches the text, since a false alarm only costs the
 * inlining.
 */
static bool
may_use_sequences(HeapTuple function)
{
	bool		is_source;
	bool		isnull;
	Datum		body = SysCacheGetAttr(PROCOID, function, Anum_pg_proc_prosqlbody, &is_source);
	char	   *code;

	/* prosqlbody is null unless the body was parsed when the function was created */
	if (is_source)
		body = SysCacheGetAttr(PROCOID, function, Anum_pg_proc_prosrc, &isnull);
	code = TextDatumGetCString(body);
	code = asc_tolower(code, strlen(code));
	for (const Route *route = routes; route < routes + lengthof(routes); route++)
	{
		if (is_source ? strstr(code, route->name) != NULL :
						stored_tree_calls(code, route->original))
			return true;
	}
	if (!nextval_default_functions_valid)
		find_nextval_default_functions();
	foreach_oid(other, nextval_default_functions)
	{
		const char *name = get_func_name(other);

		if (name != NULL &&
			(is_source ? strstr(code, asc_tolower(name, strlen(name))) != NULL :
						 stored_tree_calls(code, other)))
			return true;
	}
	return false;
}

/*
 * Is this a volatile SQL function that may use a sequence?  A step of needs_fmgr_hook: the planner
 * does not inline a function for which that hook returns true.
 */
bool
cvg_ids_watches_function(Oid function)
{
	HeapTuple	tuple = SearchSysCache1(PROCOID, ObjectIdGetDatum(function));
	bool		result = false;

	if (HeapTupleIsValid(tuple))
	{
		Form_pg_proc form = (Form_pg_proc) GETSTRUCT(tuple);

		result = form->prolang == SQLlanguageId && form->provolatile == PROVOLATILE_VOLATILE &&
			cvg_extension_exists() && may_use_sequences(tuple);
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
cvg_nextval_sequence(Node *expr, Oid schema)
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
