/*-------------------------------------------------------------------------
 *
 * undumped.h
 *	  What a full dump has, and a dump of the schema by the peers' role lacks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_UNDUMPED_H
#define CVG_GROUP_UNDUMPED_H

#include "node/compat.h"

/* Return a member's answer to the membership request "undumped", as JSON. */
extern char *cvg_undumped_describe(void);

/*
 * For a new node that has its schema: copy what the answer has, and warn of what it only names.
 * The answer is NULL if the member is too old to give one.  Can be repeated.
 */
extern void cvg_undumped_take(const char *member, const char *answer);

#endif							/* CVG_GROUP_UNDUMPED_H */
