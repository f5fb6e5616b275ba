/*-------------------------------------------------------------------------
 *
 * sync_status.h
 *	  Whether the nodes are in sync, for converge.check().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CHECK_SYNC_STATUS_H
#define CVG_CHECK_SYNC_STATUS_H

#include "node/compat.h"

#include "node/shmem.h"

/* The row "sync" of converge.check().  Strings are constant, or in the current memory context. */
typedef struct CvgSyncFinding
{
	const char *code;			/* see docs/reference/findings.md */
	const char *level;			/* ok, warn or fail */
	const char *state;			/* converged, syncing, stalled or partitioned */
	const char *finding;
	const char *hint;			/* NULL if there is nothing to do */
} CvgSyncFinding;

/*
 * Return whether this node is in sync with its group.  If patience_us is positive, first wait up to
 * that long for the members to confirm all that is committed now, and then have the peers' facts
 * refreshed (group/members/facts.c).
 */
extern CvgSyncFinding cvg_sync_finding(int64 patience_us);

#endif							/* CVG_CHECK_SYNC_STATUS_H */
