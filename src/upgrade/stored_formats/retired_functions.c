/*-------------------------------------------------------------------------
 *
 * retired_functions.c
 *	  C functions that nothing calls any more, but that stored definitions name.
 *
 * The server looks up the symbol when a frozen update script creates the function, and when a view
 * calls it before ALTER EXTENSION UPDATE.  Each returns null, or no rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "funcapi.h"
#include "node/peer/callers.h"

/* Define a function that does nothing.  One that was for peers still refuses others. */
#define RETIRED(name, is_for_peers) \
	CVG_FUNCTION(name) \
	{ \
		if (is_for_peers) \
			cvg_check_peer(#name); \
		if (fcinfo->flinfo->fn_retset && fcinfo->resultinfo != NULL) \
			((ReturnSetInfo *) fcinfo->resultinfo)->isDone = ExprEndResult; \
		PG_RETURN_NULL(); \
	}

/* the first two remain in the schema, because dumps have privileges on them */
RETIRED(pull, true)
RETIRED(transfer, true)
RETIRED(unite_commands, false)
RETIRED(quarantine_commands, false)
RETIRED(restore_commands, false)
RETIRED(number_commands, false)
RETIRED(has_rights_to_move, false)
RETIRED(move_rights, false)
RETIRED(horizons_for_dump, false)

/* A planner support function, which says by a null pointer that it has nothing to offer. */
CVG_FUNCTION(value_eq_support)
{
	PG_RETURN_POINTER(NULL);
}
