/*-------------------------------------------------------------------------
 *
 * branch_statements.c
 *	  What a session of a branch's role may run: our steps in the hooks (src/steps.c).
 *
 * As an ordinary login, a branch could read rows through a SECURITY DEFINER function, listen to
 * notifications, or issue a replicated command.  So it may run only transaction control, SET for a
 * few settings, the queries of fixed_queries.h, and plain calls of the functions in branch_calls.c.
 *
 * Each statement of a client passes parse analysis, and is judged after it.  Two ways to run code
 * come earlier: a fast-path call, and the constraint of a domain, which is checked when a literal
 * or a parameter is read.  Both are stopped when the server is about to call a function.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "access/xact.h"
#include "miscadmin.h"
#include "node/catalog/meta.h"
#include "node/peer/branch_calls.h"
#include "node/peer/branch_peers.h"
#include "node/peer/fixed_queries.h"
#include "parser/scansup.h"
#include "steps.h"
#include "tcop/pquery.h"
#include "tcop/tcopprot.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

static const char *const fixed_queries[] = {
	CVG_QUERY_PROBE, CVG_QUERY_PROBE_FUNCTION, CVG_QUERY_HAS_FUNCTION, CVG_QUERY_RELAY,
	CVG_QUERY_HAS_PEER, CVG_QUERY_IS_PEER_ROLE, CVG_QUERY_CLAIM, CVG_QUERY_DESTINATION
};

/* Raise the error for what a branch's role may not run. */
pg_noreturn static void
report_refused(const char *branch)
{
	cvg_branch_note_denied(branch);
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("permission denied for branch \"%s\" to run this statement", branch),
			 errdetail("The role of a branch may only make the calls that replication needs."),
			 errhint("Log in with another role.")));
}

/* Is this a SET of an allowed setting? */
static bool
is_allowed_set(const VariableSetStmt *stmt)
{
	const A_Const *value = list_length(stmt->args) == 1 ? linitial(stmt->args) : NULL;
	bool		is_string = value != NULL && IsA(value, A_Const) && IsA(&value->val, String);

	return stmt->kind != VAR_SET_MULTI && stmt->name != NULL &&
		cvg_branch_may_set(stmt->name, is_string ? value->val.sval.sval : NULL);
}

/* Is this transaction control, apart from that of prepared transactions, which keep locks? */
static bool
is_transaction_control(const Node *stmt)
{
	TransactionStmtKind kind;

	if (stmt == NULL || !IsA(stmt, TransactionStmt))
		return false;
	kind = ((const TransactionStmt *) stmt)->kind;
	return kind != TRANS_STMT_PREPARE && kind != TRANS_STMT_COMMIT_PREPARED &&
		kind != TRANS_STMT_ROLLBACK_PREPARED;
}

/* Is this nothing but a call of a listed function, with a constant or a parameter? */
static bool
is_plain_call(const Query *query)
{
	const FuncExpr *call;
	const Node *argument;

	if (query->commandType != CMD_SELECT || query->rtable != NIL || query->cteList != NIL ||
		query->jointree->quals != NULL || query->havingQual != NULL || query->groupClause != NIL ||
		query->groupingSets != NIL || query->windowClause != NIL || query->sortClause != NIL ||
		query->distinctClause != NIL || query->limitCount != NULL || query->limitOffset != NULL ||
		list_length(query->targetList) != 1)
		return false;
	call = (const FuncExpr *) linitial_node(TargetEntry, query->targetList)->expr;
	if (!IsA(call, FuncExpr) || list_length(call->args) != 1)
		return false;
	argument = linitial(call->args);
	return (IsA(argument, Const) || IsA(argument, Param)) &&
		strcmp(get_namespace_name(get_func_namespace(call->funcid)), CVG_SCHEMA) == 0 &&
		cvg_branch_may_call(get_func_name(call->funcid));
}

/* Return the text of one statement among those that the client has sent together. */
static char *
statement_text(const Query *query, const char *source)
{
	const char *start = source + Max(query->stmt_location, 0);
	const char *end = start + (query->stmt_len > 0 ? (size_t) query->stmt_len : strlen(start));

	while (start < end && scanner_isspace(*start))
		start++;
	return pnstrdup(start, end - start);
}

/* Does a text have this format, in which %s stands for a part of a string without escapes? */
static bool
has_format(const char *text, const char *format)
{
	const char *hole = strstr(format, "%s");
	size_t		len = strlen(text);
	size_t		before;
	size_t		after;

	if (hole == NULL)
		return strcmp(text, format) == 0;
	before = hole - format;
	after = strlen(hole + 2);
	return len >= before + after && strncmp(text, format, before) == 0 &&
		strcmp(text + len - after, hole + 2) == 0 &&
		strcspn(text + before, "'\\") >= len - before - after;
}

/* Is this one of our fixed queries? */
static bool
is_fixed_query(const Query *query, const char *text)
{
	if (query->utilityStmt != NULL && IsA(query->utilityStmt, PrepareStmt))
	{
		const char *name = ((PrepareStmt *) query->utilityStmt)->name;

		return strncmp(name, CVG_SCHEMA ".", strlen(CVG_SCHEMA ".")) == 0 &&
			strchr(name, '(') == NULL && cvg_branch_may_call(name) &&
			strcmp(text, psprintf(CVG_QUERY_PREPARE, name, name)) == 0;
	}
	for (int i = 0; i < lengthof(fixed_queries); i++)
	{
		if (has_format(text, fixed_queries[i]))
			return true;
	}
	return false;
}

/* Refuse a client's statement if its role is a branch's, and the statement is not allowed. */
void
cvg_branch_analyzed(ParseState *pstate, Query *query)
{
	const Node *utility = query->utilityStmt;
	const char *branch;

	/* in a failed transaction, the server runs nothing but its end */
	if (pstate->p_sourcetext != debug_query_string || is_transaction_control(utility) ||
		!IsTransactionState() || likely((branch = cvg_caller_branch()) == NULL))
		return;
	if (utility != NULL && IsA(utility, VariableSetStmt) ?
		!is_allowed_set((const VariableSetStmt *) utility) :
		!is_plain_call(query) && !is_fixed_query(query, statement_text(query, debug_query_string)))
		report_refused(branch);
}

/* Refuse a branch's fast-path call, and users' functions while its statement is being read. */
void
cvg_branch_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	bool		is_fast_path;
	const char *branch;

	if (likely(ActivePortal != NULL) || InLocalUserIdChange())
		return;
	is_fast_path = debug_query_string == NULL && CurrentMemoryContext == MessageContext;
	if ((is_fast_path || (debug_query_string != NULL && objid >= FirstNormalObjectId)) &&
		(branch = cvg_caller_branch()) != NULL)
		report_refused(branch);
}
