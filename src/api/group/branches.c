/*-------------------------------------------------------------------------
 *
 * branches.c
 *	  The SQL functions that declare branches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "node/catalog/terms.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"

/* converge.add_branch(name, owns): declare a branch, or replace its values. */
CVG_FUNCTION(add_branch)
{
	cvg_check_argument(fcinfo, 0, "name");
	cvg_check_argument(fcinfo, 1, "owns");
	cvg_branch_declare(text_to_cstring(PG_GETARG_TEXT_PP(0)),
					   OidOutputFunctionCall(F_ARRAY_OUT, PG_GETARG_DATUM(1)));
	PG_RETURN_VOID();
}
