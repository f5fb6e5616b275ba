/*-------------------------------------------------------------------------
 *
 * branch_users.h
 *	  What the users of a branch may call and use there.
 *
 * This protects nobody from a hostile branch, as the gate does.  It keeps an honest one from doing
 * what cannot work, or what its office would refuse.  The functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_BRANCH_USERS_H
#define CVG_CATALOG_BRANCH_USERS_H

#include "node/compat.h"

/* What only offices can do, and the name of a function does not show. */
typedef enum CvgOfficeTask
{
	CVG_TASK_COMMAND,
	CVG_TASK_KEY_CHANGE,
	CVG_TASK_STRATEGY,
	CVG_TASK_UNREPLICATE,
	CVG_TASK_OUR_TABLES,
	CVG_TASK_LEVELS,
	CVG_TASK_VOTES,
	CVG_TASK_RIGHTS,
	CVG_TASK_SHARDS
} CvgOfficeTask;

/* Raise an ERROR if this node is a branch. */
extern void cvg_check_office(CvgOfficeTask task);

/* What check() tells somebody to do.  Either part may be NULL. */
typedef struct CvgRemedy
{
	const char *hint;
	const char *command;		/* SQL to be run on this node */
} CvgRemedy;

/* Return a remedy as it is, unless this node is a branch that may not follow it. */
extern CvgRemedy cvg_remedy_here(CvgRemedy remedy);

/* Is this node a branch, and does the SQL call a function of ours that needs an office? */
extern bool cvg_needs_office(const char *sql);

#endif							/* CVG_CATALOG_BRANCH_USERS_H */
