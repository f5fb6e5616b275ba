/*-------------------------------------------------------------------------
 *
 * facts.h
 *	  What a receiver periodically asks its peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_FACTS_H
#define CVG_MEMBERS_FACTS_H

#include "node/compat.h"

#include "group/members/membership_calls.h"
#include "node/peer/conn.h"
#include "node/shmem/peer_slots.h"

/* What a receiver has asked over one connection; zero at its start. */
typedef struct CvgAsked
{
	bool		has_versions;	/* the function is prepared */
	bool		has_facts;
	bool		has_roster;
	CvgSlice	facts;			/* the peer's last ones, in TopMemoryContext */
	CvgRosters	rosters;
	TimestampTz versions_at;
	bool		has_relay;
	TimestampTz relay_at;
	TimestampTz looked_at;		/* whether any question is due */
	uint64		activity;		/* cvg_roster_exchange() before the last request for facts */
	TimestampTz skipped_at;		/* when such a request was last left out as needless */
} CvgAsked;

/*
 * Ask a peer for the facts that are due.  Call between requests, outside a transaction; scratch is
 * reset.  Takes CvgDb.lock.
 */
extern void cvg_ask_about_peer(CvgConn *conn, CvgDb *db, CvgPeerSlot *peer, CvgAsked *asked,
							   MemoryContext scratch);

/*
 * Do only the first part of that: exchange which release each node runs.  That is due at first, and
 * at every heartbeat while a member runs an older or unknown one.  ERROR if the peer is too old.
 */
extern void cvg_ask_versions(CvgConn *conn, CvgDb *db, const char *peer_name, CvgAsked *asked);

/*
 * Before joining through a member, raise an ERROR if it says that it runs a release below the
 * floor.  Other errors are left to the calls that follow.
 */
extern void cvg_check_release_of_member(const char *name, const char *conninfo);

/* Should the peer be asked even while it has a backlog to send?  Takes no lock. */
extern bool cvg_asking_is_urgent(CvgDb *db, const CvgPeerSlot *peer, const CvgAsked *asked);

#endif							/* CVG_MEMBERS_FACTS_H */
