/*-------------------------------------------------------------------------
 *
 * config_problems.h
 *	  The lines of the server's configuration files that are meant for us, and are not in effect.
 *
 * The server only logs such a line, and goes on as if it were not there.  But a group that is
 * created or joined without it may copy rows that were to stay local.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_CONFIG_PROBLEMS_H
#define CVG_SQL_CONFIG_PROBLEMS_H

#include "node/compat.h"

/* One such line.  Nothing here repeats its value, which may have a password. */
typedef struct CvgConfigProblem
{
	char	   *name;			/* of the setting, as it is spelled there */
	char	   *finding;
	char	   *hint;
} CvgConfigProblem;

/* Return the lines (CvgConfigProblem *) that are rejected or misspelled.  Needs a transaction. */
extern List *cvg_config_problems(void);

#endif							/* CVG_SQL_CONFIG_PROBLEMS_H */
