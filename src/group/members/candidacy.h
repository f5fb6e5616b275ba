/*-------------------------------------------------------------------------
 *
 * candidacy.h
 *	  What this database answers when a node with converge.auto_join asks whether it has a group.
 *
 * core/members/founding.h has the rules and the terms.  The question is the request "identify" of
 * converge.membership() with the key "candidate".  That key, in the request and in the answer, is a
 * JSON object in which a node describes itself: "name", "state", "has_tables", "all_local",
 * "witness" and "peers".  The last is an array with the "name" of each node in its list, and either
 * its "location", or "inbound" with what that node has reported.  There are also "join_only",
 * "called", and "misconfigured", with which the state is "silent".  With "all_local" come the names
 * of those "tables".
 *
 * A member that finds a node of its group without the group's id sends it a *claim*: "identify"
 * with that node's name as "claim", and with its own "group_id" and "location".
 *
 * All functions need a transaction, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_CANDIDACY_H
#define CVG_GROUP_CANDIDACY_H

#include "node/compat.h"

#include "node/catalog/members.h"
#include "node/shmem/auto_join_state.h"
#include "replication/reports/db_state.h"

/*
 * Return the state of this database by what is committed, so without cvg_intent().  A manually
 * configured node that has met others is apart, even with a wish.
 */
extern CvgCandidacy cvg_own_candidacy(const CvgWish *wish);

/* Return the JSON object that describes this database. */
extern char *cvg_candidate_describe(void);

/* Fill in the state and the flags of a node from such an object. */
extern void cvg_candidate_read(const char *json, CvgCandidate *node);

/* Record how the calling node describes itself, if the wish lists it as inbound with this role. */
extern void cvg_candidate_hear(const char *name, const char *json);

/* Record the caller of this name, if its request is a claim on the name of this database. */
extern void cvg_claim_hear(const char *name, const char *request);

/*
 * Does an item of the wish count in finding a group?  A branch does not: none can join through it.
 */
extern bool cvg_may_have_group(const CvgWish *wish, const CvgPeerSpec *peer);

#endif							/* CVG_GROUP_CANDIDACY_H */
