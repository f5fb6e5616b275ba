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

/* Define a function that does nothing. */
#define RETIRED(name) \
	CVG_FUNCTION(name) \
	{ \
		if (fcinfo->flinfo->fn_retset && fcinfo->resultinfo != NULL) \
			((ReturnSetInfo *) fcinfo->resultinfo)->isDone = ExprEndResult; \
		PG_RETURN_NULL(); \
	}

/* the first two remain in the schema, because dumps have privileges on them */
RETIRED(pull)
RETIRED(transfer)
RETIRED(unite_commands)
RETIRED(quarantine_commands)
RETIRED(restore_commands)
RETIRED(number_commands)
RETIRED(has_rights_to_move)
RETIRED(move_rights)
