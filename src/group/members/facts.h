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
	bool		has_versions;	/* the peer has the function, and it is prepared */
	bool		has_facts;
	bool		has_roster;
	bool		knows_briefs;	/* the peer can leave out facts that we have */
	CvgSlice	facts;			/* then its last ones, in TopMemoryContext */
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

/* Should that be done even while the peer has a backlog to send?  Takes no lock. */
extern bool cvg_asking_is_urgent(CvgDb *db, const CvgPeerSlot *peer, const CvgAsked *asked);

#endif							/* CVG_MEMBERS_FACTS_H */
