/*-------------------------------------------------------------------------
 *
 * reported_voters.h
 *	  Who the voters are, as far as any node knows.  This is only for the view converge.nodes.
 *
 * A change of voters takes a majority, and the other nodes are not told.  So a node's own votes may
 * name an outdated set of voters, or none.  Each node therefore reports the latest set in its own
 * votes along with the roster, nodes pass these reports on, and the view shows the most recent set.
 * A node is the authority on its own report, so emptying converge.votes makes all forget a set.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_REPORTED_VOTERS_H
#define CVG_CATALOG_REPORTED_VOTERS_H

#include "node/compat.h"

#include "core/majority/vote.h"
#include "node/shmem.h"

/*
 * Get the latest set of voters in this node's votes, which is empty if there is none.  Returns its
 * recency, a number that is larger for later sets, and 0 for none.
 */
extern int64 cvg_own_voters(CvgElectorate *voters);

/* The reports of all nodes, including this one, as JSON; NULL before ALTER EXTENSION UPDATE. */
extern char *cvg_reported_voters_read(CvgDb *db);

/* Store those of a peer's reports that are newer than ours.  "reports" may be NULL. */
extern void cvg_reported_voters_merge(CvgDb *db, const char *reports);

#endif							/* CVG_CATALOG_REPORTED_VOTERS_H */
