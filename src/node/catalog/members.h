/*-------------------------------------------------------------------------
 *
 * members.h
 *	  What we store about other nodes: converge.members, former_members, peer_state and peer_facts.
 *
 * - members: the nodes of the group that we have heard of.
 * - former_members: their former replica ids, under which they may yet come back.
 * - peer_state: which peers (nodes that we connect to) are paused.
 * - peer_facts: the "facts" of each peer, a JSON description of its tables and settings.
 *
 * While the server runs, most of this is in shared memory (replication/reports/reports.h).  Unless
 * noted otherwise, call these functions as the superuser with SPI connected, as inside
 * cvg_sql_begin(); their results live until SPI_finish().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_MEMBERS_H
#define CVG_CATALOG_MEMBERS_H

#include "node/compat.h"

#include "core/base/base.h"
#include "datatype/timestamp.h"

/* A row of converge.members. */
typedef struct CvgMemberRow
{
	const char *node_name;
	const char *replica_id;		/* its latest */
	bool		forgotten;		/* it was removed with converge.forget_peer() */
} CvgMemberRow;

/* Return all rows of converge.members, and set *n to their number. */
extern CvgMemberRow *cvg_member_rows(uint64 *n);

/* Does this database know other nodes?  Any session may call this. */
extern bool cvg_has_members(void);

/* Is this node stored as a forgotten member?  Any session may call this. */
extern bool cvg_member_row_is_forgotten(CvgSlice name);

/*
 * Serialize the writers of converge.members until the transaction ends.  A writer must call this
 * before it reads a member's replica id in shared memory, or it might put an older id back.  Any
 * session may call it.
 */
extern void cvg_member_rows_lock(void);

/*
 * Insert or update the row of a member.  A forgotten member stays forgotten until it has another
 * replica id.  Any session may call this, after cvg_member_rows_lock().
 */
extern void cvg_member_row_write(const CvgMemberRow *member);

/*
 * A member's former replica id, for which our change log is still kept
 * (replication/reports/former_incarnations.c).
 */
typedef struct CvgFormerRow
{
	const char *replica_id;
	const char *node_name;
	CvgSlice	progress;		/* vector clock of the transactions that it had applied */
	TimestampTz since;			/* when the member first appeared under another replica id */
} CvgFormerRow;

/* Return all rows of converge.former_members, and set *n to their number. */
extern CvgFormerRow *cvg_former_rows(uint64 *n);

/* Replace all rows of converge.former_members, if that table exists. */
extern void cvg_former_rows_write(const CvgFormerRow *rows, int n);

/* Return the names (char *) of the paused peers. */
extern List *cvg_peer_state_paused(void);

/* Record whether a peer is paused.  Any session may call this. */
extern void cvg_peer_state_write(const char *peer, bool paused);

/* Store the facts that a peer has sent (group/members/facts.c), given as JSON text. */
extern void cvg_peer_facts_write(const char *node_name, const char *about);

/*
 * Do a peer's facts say that a node is behind NAT?  With or_its_own, it is enough that the node's
 * own facts say that it counts for no side of a split network.
 */
extern bool cvg_peer_facts_say_aside(const char *node_name, bool or_its_own);

/* Do the facts of any peer say that a node may be away? */
extern bool cvg_peer_facts_say_away(const char *node_name);

/*
 * Do the stored facts of a peer list a replicated table with this table's name?  False for a
 * branch or a forgotten peer.  Any session may call this.
 */
extern bool cvg_peer_facts_have_table(const char *node_name, Oid relid);

/*
 * Return a peer whose facts say that it has local rows in a table of this one's name, or NULL.  The
 * peers with the names (char *) in "except" do not count.
 */
extern char *cvg_peer_with_local_rows(Oid relid, List *except);

/*
 * Return the definitions of our replicated tables, as JSON text that is valid until the next call.
 */
extern const char *cvg_own_definitions(void);

#endif							/* CVG_CATALOG_MEMBERS_H */
