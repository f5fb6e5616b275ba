/*-------------------------------------------------------------------------
 *
 * peer_slots.h
 *	  The state of the link to each entry of converge.peers.
 *
 * Covered by CvgDb.lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_PEER_SLOTS_H
#define CVG_SHMEM_PEER_SLOTS_H

#include "node/compat.h"

#include "node/peer/route.h"
#include "node/shmem.h"
#include "node/shmem/resync_state.h"

typedef enum CvgPeerState
{
	CVG_PEER_OFF = 0,			/* no worker runs: back-off, or not started yet */
	CVG_PEER_CONNECTING,
	CVG_PEER_STREAMING,			/* connected and pulling */
	CVG_PEER_PAUSED,
	CVG_PEER_FAILED				/* stopped by an error; retried */
} CvgPeerState;

/* One entry of converge.peers; owned by manager (config) and receiver (rest). */
typedef struct CvgPeerSlot
{
	bool		in_use;
	char		name[CVG_NAME_LEN];
	uint64		conninfo_hash;	/* the manager restarts the receiver when it changes */
	bool		paused;
	CvgPeerState state;
	pid_t		pid;			/* receiver, 0 if none */
	bool		stopping;		/* the manager has told it to end */
	bool		greeted;		/* the last attempt to connect got a greeting */
	bool		admitted;		/* it may apply what comes; see reports.c */
	int			failures;		/* in a row */
	bool		invalid;			/* the last failure was caused by an invalid value */
	TimestampTz retry_at;		/* not before ... */
	bool		back;			/* ... unless it has greeted us since we last tried */
	char		replica_id[CVG_NAME_LEN];	/* as the peer said, "" if unknown */
	CvgRoute	route;			/* see node/peer/route.h */
	TimestampTz connected_at;
	TimestampTz last_contact;	/* last complete response */
	TimestampTz worked_at;		/* see CvgLink */
	int64		head_seq;		/* peer's own last seq, as last told ... */
	TimestampTz heard_at;		/* ... then, also if nothing of it is applied yet */
	bool		waits;			/* an entry that has come cannot be applied yet */
	/* counters since the slot was created */
	int64		entries;
	int64		rows;
	int64		bytes;			/* as they have travelled, ... */
	int64		unpacked_bytes; /* ... and before compression */
	int64		transactions;	/* local commits that applied them */
	int64		conflicts;
	int64		fetches;
	int64		retries;		/* deadlock and serialization failures */
	int64		errors;			/* that ended the link */
	double		apply_rate;		/* rows/s, decaying average */
	TimestampTz rate_at;
	TimestampTz facts_at;		/* it was asked for facts; see group/members/facts.c */
	TimestampTz facts_heard;	/* the facts are as of then, or later */
	TimestampTz last_error_at;
	char		last_error[CVG_ERROR_LEN];
	CvgResyncState resync;
} CvgPeerSlot;

typedef struct CvgPeerTable
{
	CvgPeerSlot slots[CVG_MAX_PEERS];
} CvgPeerTable;

extern CvgDbArea cvg_peers_area;

/* The caller holds CvgDb.lock. */
static inline CvgPeerTable *
cvg_db_peers(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_peers_area, db);
}

/* For the address of a slot, for single words, and for the manager's own fields. */
static inline CvgPeerTable *
cvg_db_peers_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_peers_area, db);
}

/* The number of a slot; needs no lock. */
static inline int
cvg_peer_index(const CvgDb *db, const CvgPeerSlot *slot)
{
	return (int) (slot - cvg_db_peers_unlocked(db)->slots);
}

/* The slot of a peer; NULL if there is none.  The caller holds CvgDb.lock. */
extern CvgPeerSlot *cvg_peer_slot(CvgDb *db, const char *name);

/*
 * A copy of the slot of a peer; all zero, and so not in use, if there is none.  Takes CvgDb.lock.
 */
extern CvgPeerSlot cvg_peer_get(CvgDb *db, const char *name);

/* Like cvg_peer_get(), by the number of a slot. */
extern CvgPeerSlot cvg_peer_get_at(CvgDb *db, int i);

/* The number of the slot of a peer, or -1.  Takes CvgDb.lock. */
extern int cvg_peer_find(CvgDb *db, const char *name);

/* The route to a peer is now this one.  Takes CvgDb.lock. */
extern void cvg_peer_set_route(CvgDb *db, const char *name, CvgRoute route);

/* Data has come over this link, so its failures are no longer in a row.  Takes CvgDb.lock. */
extern void cvg_peer_note_data(CvgDb *db, CvgPeerSlot *slot);

/* The peer has answered this node, which is a witness and pulls nothing.  Takes CvgDb.lock. */
extern void cvg_peer_note_witness_contact(CvgDb *db, CvgPeerSlot *slot);

#endif							/* CVG_SHMEM_PEER_SLOTS_H */
