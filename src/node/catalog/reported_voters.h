/*-------------------------------------------------------------------------
 *
 * reported_voters.h
 *	  converge.reported_voters: which nodes are the voters, as far as each node knows.
 *
 * The "voters" are the nodes whose majority grants leases and keeps values unique across all nodes
 * (core/majority).  Each keeps its votes in converge.votes, among them its vote on the set of
 * voters.  This table is only for the view converge.nodes.
 *
 * A change of voters takes a majority, and the other nodes are not told.  So a node's own votes may
 * name an outdated set of voters, or none.  Each node therefore reports the latest set in its own
 * votes along with the roster (the list of nodes and their states), nodes pass these reports on,
 * and the view shows the most recent set.  A node is the authority on its own report, so emptying
 * converge.votes makes all nodes forget a set.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_REPORTED_VOTERS_H
#define CVG_CATALOG_REPORTED_VOTERS_H

#include "node/compat.h"

#include "core/majority/vote.h"
#include "node/shmem.h"

/*
 * Set *voters to the latest set of voters in this node's votes, which is empty if there is none.
 * Returns its recency, a number that is larger for later sets, and 0 for none.
 */
extern int64 cvg_own_voters(CvgElectorate *voters);

/*
 * Return the reports of all nodes, including this one, as a JSON array.  Returns NULL before ALTER
 * EXTENSION UPDATE.
 */
extern char *cvg_reported_voters_read(CvgDb *db);

/*
 * Store those reports in another node's JSON array that are newer than ours.  "reports" may be
 * NULL.
 */
extern void cvg_reported_voters_merge(CvgDb *db, const char *reports);

#endif							/* CVG_CATALOG_REPORTED_VOTERS_H */
