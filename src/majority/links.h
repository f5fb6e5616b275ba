/*-------------------------------------------------------------------------
 *
 * links.h
 *	  The asker's connections to voters.
 *
 * Each carries one call at a time.  They stay open until the process exits, because connecting takes far
 * longer than asking.  We do not try a node that our receiver knows to be unreachable.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MAJORITY_LINKS_H
#define CVG_MAJORITY_LINKS_H

#include "compat.h"

#include "core/base/base.h"
#include "shmem.h"

/* Identifies a call; returned with its answer. */
typedef struct CvgCallFor
{
	int			job;
	int			target;
	int			turn;
} CvgCallFor;

/* Is a call to this node in progress?  If not, cvg_link_call() starts one, or returns false if it cannot. */
extern bool cvg_link_is_busy(const char *node_name);
extern bool cvg_link_call(CvgDb *db, const char *node_name, CvgSlice request, CvgCallFor what);

/* Get a completed call; false if there is none.  The caller frees the answer, which is empty after a failure. */
extern bool cvg_link_answer(CvgCallFor *what, CvgSlice *answer);

/* Wait for an answer, or for the latch. */
extern void cvg_links_wait(long timeout_ms);

/* Why the last call to a node failed, or "". */
extern const char *cvg_link_problem(const char *node_name);

#endif							/* CVG_MAJORITY_LINKS_H */
