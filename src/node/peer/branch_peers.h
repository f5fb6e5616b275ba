/*-------------------------------------------------------------------------
 *
 * branch_peers.h
 *	  Which nodes, and which callers, are branches.
 *
 * A node is a branch if our list of peers calls it one, or if it is declared
 * (node/catalog/terms.h).  Either is enough, so that a restored office does not take a branch for a
 * full shop.  The functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_BRANCH_PEERS_H
#define CVG_PEER_BRANCH_PEERS_H

#include "node/compat.h"

#include "node/catalog/terms.h"
#include "node/shmem.h"

/* Is the named node a branch? */
extern bool cvg_node_is_branch(const char *name);

/*
 * Return the name of the branch whose role this session's client has, or NULL.  All that is sent to
 * the client must be filtered by that branch's terms.  Once there is a name, it stays.
 */
extern const char *cvg_caller_branch(void);

/* Does another node log in with the role of the caller, which is a branch? */
extern bool cvg_caller_role_is_shared(void);

/* End the sessions that a node's role has begun before it was known to be a branch's. */
extern void cvg_branch_end_sessions(const char *name);

/* Tell shared memory of a declared branch.  Takes CvgDb.lock. */
extern void cvg_branch_publish(CvgDb *db, const CvgBranch *branch);

/* Return how many replica ids of a branch are known here.  Takes CvgDb.lock. */
extern int	cvg_branch_count_ids(CvgDb *db, const char *name);

/*
 * End the sessions of branches, in all databases, for whose locks another process has waited a
 * second.  The launcher calls this, since a manager may be that process.  Needs no transaction.
 */
extern void cvg_branches_give_way(void);

/* Record that a branch has tried what it may not, for check().  Takes CvgDb.lock. */
extern void cvg_branch_note_denied(const char *name);

/*
 * Raise an ERROR unless this is a replica id of the named branch, and is known here or within the
 * limit for new ones.  Needs no transaction; takes CvgDb.lock.
 */
extern void cvg_branch_check_id(CvgDb *db, const char *name, CvgSlice replica_id);

#endif							/* CVG_PEER_BRANCH_PEERS_H */
