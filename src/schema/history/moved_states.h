/*-------------------------------------------------------------------------
 *
 * moved_states.h
 *	  Rewriting row states when a column takes the former name of another.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_MOVED_STATES_H
#define CVG_HISTORY_MOVED_STATES_H

#include "node/compat.h"

#include "storage/table/relinfo.h"
#include "utils/relcache.h"

/*
 * Rewrite a table's row states for the columns whose former names other columns have taken at the
 * timestamp "since".  The caller's lock keeps writers out.
 */
extern void cvg_states_follow(Relation root, CvgRel *rel, CvgStamp since);

#endif							/* CVG_HISTORY_MOVED_STATES_H */
