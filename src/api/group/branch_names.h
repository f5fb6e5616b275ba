/*-------------------------------------------------------------------------
 *
 * branch_names.h
 *	  Checking the names of branches that a user has given.
 *
 * The functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_GROUP_BRANCH_NAMES_H
#define CVG_API_GROUP_BRANCH_NAMES_H

#include "node/compat.h"

#include "node/shmem.h"

/* ERROR unless this is the name of a declared branch that has not been removed. */
extern void cvg_check_is_branch(CvgDb *db, const char *name);

/* Return the different names (char *) in a text[].  ERROR if it has a null. */
extern List *cvg_names_in(Datum array);

#endif							/* CVG_API_GROUP_BRANCH_NAMES_H */
