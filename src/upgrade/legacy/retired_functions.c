/*-------------------------------------------------------------------------
 *
 * retired_functions.c
 *	  C functions that only the SQL objects of earlier releases name.
 *
 * The server looks up the symbol when it runs an old install script, and when a view calls the
 * function before ALTER EXTENSION UPDATE.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

/* Return null, for the SQL objects of 0.4.0. */
CVG_FUNCTION(unite_commands)
{
	PG_RETURN_NULL();
}

/* Return null, for the SQL objects of 0.5.0. */
CVG_FUNCTION(quarantine_commands)
{
	PG_RETURN_NULL();
}

/* Return null, for the SQL objects of 0.5.0. */
CVG_FUNCTION(restore_commands)
{
	PG_RETURN_NULL();
}

/* Return null, for the SQL objects of 0.5.0. */
CVG_FUNCTION(number_commands)
{
	PG_RETURN_NULL();
}
