/*-------------------------------------------------------------------------
 *
 * own_steps.h
 *	  The commands that this transaction has sent, which become its record at the commit.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_OWN_STEPS_H
#define CVG_SCHEMA_SEND_OWN_STEPS_H

#include "node/compat.h"

/* A command was sent under this id. */
extern void cvg_step_sent(const char *id, const char *text);

/* Say what it has touched (CvgTouch *).  The list is copied. */
extern void cvg_step_touched(const char *id, List *touches);

/* Note the names (CvgChosenName *) that the server has given to its objects. */
extern void cvg_step_named(const char *id, List *names);

#endif							/* CVG_SCHEMA_SEND_OWN_STEPS_H */
