/*-------------------------------------------------------------------------
 *
 * owner_code.h
 *	  Running the code of users with their own rights while a node is set up.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_OWNER_CODE_H
#define CVG_SETUP_OWNER_CODE_H

#include "node/compat.h"

/* Does the table with this qualified name have any row?  The query runs as the table's owner. */
extern bool cvg_owner_finds_rows(const char *name);

/* Refresh the materialized view with this qualified name, as its owner would. */
extern void cvg_refresh_as_owner(void *name);

#endif							/* CVG_SETUP_OWNER_CODE_H */
