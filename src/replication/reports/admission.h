/*-------------------------------------------------------------------------
 *
 * admission.h
 *	  Whether a node that greets us belongs to the group.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPORTS_ADMISSION_H
#define CVG_REPORTS_ADMISSION_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/shmem.h"

/* What this node knows of a node name. */
typedef enum CvgAcquaintance
{
	CVG_NAME_UNKNOWN,
	CVG_NAME_OF_MEMBER,
	CVG_NAME_FORGOTTEN
} CvgAcquaintance;

/* Return whether a name is that of a member, of a removed member, or unknown.  Takes CvgDb.lock. */
extern CvgAcquaintance cvg_acquaintance(CvgDb *db, const char *name);

/*
 * Raise an error unless this node serves a caller of that name: a member, or one that it may admit.
 * The caller states its own name.  So this keeps strange nodes out of the group, but does not hide
 * rows from somebody who can log in with the database role of the peers.
 */
extern void cvg_check_admitted(CvgDb *db, const char *name);

/* ERROR if the group has no room for a new node.  Takes CvgDb.lock. */
extern void cvg_check_group_may_grow(CvgDb *db, const char *name);

/* Return how many members this node has met, apart from one with this name.  Takes CvgDb.lock. */
extern int	cvg_count_other_members(CvgDb *db, const char *name);

/* Is the node with this name among those? */
extern bool cvg_is_met_member(CvgDb *db, const char *name);

/*
 * ERROR if a greeting is from a release below the floor, or from a newcomer with an earlier release
 * than the group's.  Needs a transaction.
 */
extern void cvg_check_greeting_release(CvgDb *db, const CvgHello *hello);

#endif							/* CVG_REPORTS_ADMISSION_H */
