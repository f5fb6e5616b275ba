/*-------------------------------------------------------------------------
 *
 * user_code.h
 *	  Which tables, types and expressions run users' code.
 *
 * That is whatever may depend on settings: a function that is not built in, or not immutable.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_USER_CODE_H
#define CVG_TABLE_USER_CODE_H

#include "node/compat.h"

#include "node/catalog/user_settings.h"

/*
 * Does writing a row of the table, or of one of its partitions, or planning a query on it?  Of
 * triggers, only those count that fire for replicated changes.  The answer is cached.
 */
extern bool cvg_table_runs_code(Oid relid);

/* Does reading a value of the type, through the constraints of a domain in it?  Also cached. */
extern bool cvg_type_runs_code(Oid type);

/* Can stored values violate this domain?  They can if a constraint is NOT VALID or runs code. */
extern bool cvg_domain_may_be_violated(Oid type);

extern bool cvg_expression_runs_code(Node *expr);

/* cvg_pin_user_settings(), if the table runs code. */
extern void cvg_pin_table_settings(int *nestlevel, Oid relid);

/* expression_planner() and ExecEvalExpr(), with cvg_pin_user_path() if they may need it. */
extern Expr *cvg_plan_expression(Expr *expr);
extern Datum cvg_run_expression(ExprState *state, ExprContext *econtext, bool *isnull);

#endif							/* CVG_TABLE_USER_CODE_H */
