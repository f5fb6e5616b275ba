/*-------------------------------------------------------------------------
 *
 * user_code.h
 *	  Finding out which tables, types and expressions run users' code.
 *
 * Our workers run with a safe search_path and fixed settings.  Code that users have written may
 * need its owner's settings instead, and changing settings is slow.  So callers ask here whether
 * they have to.
 *
 * "Users' code" is whatever may depend on settings: a function that is not built in, or not
 * immutable.
 *
 * The *user's search path* has the schemas that code of a table's owner expects, unlike our safe
 * path.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RIGHTS_USER_CODE_H
#define CVG_RIGHTS_USER_CODE_H

#include "node/compat.h"

#include "node/sql/user_settings.h"

/*
 * Can writing a row of the table or of its partitions, or planning a query on it, run users' code?
 * Of triggers, only those count that fire for replicated changes.  The answer is cached.
 */
extern bool cvg_table_runs_code(Oid relid);

/* Can that code read tables?  A user's function can, whatever it is declared to be. */
extern bool cvg_table_may_read_rows(Oid relid);

/*
 * Can reading a value of the type run users' code, through the constraints of a domain in it?  The
 * answer is cached.
 */
extern bool cvg_type_runs_code(Oid type);

/* Can stored values violate this domain?  They can if a constraint is NOT VALID or runs code. */
extern bool cvg_domain_may_be_violated(Oid type);

/* Can evaluating the expression run users' code? */
extern bool cvg_expression_runs_code(Node *expr);

/* Call expression_planner(), with the user's search path if the expression may need it. */
extern Expr *cvg_plan_expression(Expr *expr);

/* Call ExecEvalExpr(), with the user's search path if the expression may need it. */
extern Datum cvg_run_expression(ExprState *state, ExprContext *econtext, bool *isnull);

#endif							/* CVG_RIGHTS_USER_CODE_H */
