/*-------------------------------------------------------------------------
 *
 * levels.h
 *	  The settings for how much consistency a session wants; defined in guc.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEVELS_H
#define CVG_LEVELS_H

#include "compat.h"

#include "core/gossip/quorum.h"
#include "core/gossip/token.h"

typedef enum CvgStalenessAction
{
	CVG_STALENESS_WAIT,			/* and fail at the timeout */
	CVG_STALENESS_ERROR,
	CVG_STALENESS_WARN
} CvgStalenessAction;

extern int	cvg_write_level;	/* CvgLevel */
extern int	cvg_read_level;		/* CvgLevel */
extern int	cvg_consistency_timeout_ms;
extern int	cvg_guarantees;		/* CvgGuarantee */
extern int	cvg_max_staleness_ms;	/* -1: any */
extern int	cvg_staleness_action;	/* CvgStalenessAction */
extern CvgTopology cvg_topology;
extern uint32 cvg_topology_version; /* changes with the topology */

extern const char *cvg_level_name(CvgLevel level);

#endif							/* CVG_LEVELS_H */
