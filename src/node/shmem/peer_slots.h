/*-------------------------------------------------------------------------
 *
 * peer_slots.h
 *	  The state and statistics of the link to each peer, in shared memory.
 *
 * There is one slot for each row of converge.peers.  A slot outlives the peer's receiver, which
 * exits at most errors and is restarted by the manager.  The slots are covered by CvgDb.lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_PEER_SLOTS_H
#define CVG_SHMEM_PEER_SLOTS_H

#include "node/compat.h"

#include "core/members/fanout.h"
#include "node/shmem.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/resync_state.h"
#include "node/shmem/route.h"

/* The state of a link. */
typedef enum CvgPeerState
{
	CVG_PEER_OFF = 0,			/* no receiver runs: backing off, or not started yet */
	CVG_PEER_CONNECTING,
	CVG_PEER_STREAMING,			/* connected, and fetching entries */
	CVG_PEER_PAUSED,
	CVG_PEER_FAILED				/* stopped by an error; will be retried */
} CvgPeerState;

/* What an office holds against a branch (replication/reports/branch_reports.h). */
#define CVG_VERDICT_REFUSED		0x01	/* an entry has not passed the gate */
#define CVG_VERDICT_AHEAD		0x02	/* the branch has entries that the office lacks */
#define CVG_VERDICT_DISCARDED	0x04	/* it no longer has entries that the office needs */
#define CVG_VERDICT_UNDECLARED	0x08	/* only known at the branch */
#define CVG_VERDICT_COPIED_ROWS	0x10	/* see group/branch/copied_rows.h */
#define CVG_VERDICT_OWES_OFFER	0x40	/* see group/branch/offer.h */
#define CVG_VERDICT_LOST_COMMANDS 0x80	/* it has run commands that the office lacks */
#define CVG_VERDICT_OWES_COUNTS	0x100	/* the offer is for a plan */

/* Those that end when the branch's entries are applied, and those that end when it is served. */
#define CVG_VERDICTS_OF_APPLYING \
	(CVG_VERDICT_REFUSED | CVG_VERDICT_DISCARDED | CVG_VERDICT_UNDECLARED)
#define CVG_VERDICTS_OF_SERVING \
	(CVG_VERDICT_AHEAD | CVG_VERDICT_COPIED_ROWS | CVG_VERDICT_LOST_COMMANDS)

/* The bytes that were exchanged with a peer (node/peer/traffic.h).  They need no lock. */
typedef struct CvgTraffic
{
	pg_atomic_uint64 sent;
	pg_atomic_uint64 received;
	pg_atomic_uint64 untold_sent;	/* those of our calls that the peer has not counted yet */
	pg_atomic_uint64 untold_received;
} CvgTraffic;

/* The link to one peer.  The manager writes the configuration, and the receiver the rest. */
typedef struct CvgPeerSlot
{
	bool		in_use;
	char		name[CVG_NAME_LEN];
	uint64		conninfo_hash;	/* the manager restarts the receiver when it changes */
	bool		paused;
	CvgLinkChoice choice;		/* see group/worker/link_choice.c */
	bool		optional;		/* this node does without the link, so its state is no alarm */
	bool		unlinked;		/* and no receiver is to run */
	TimestampTz unanswered_at;	/* when the manager last saw that the peer did not answer */
	int64		round_trip_us;	/* the shortest that a greeting has taken; 0 if there was none */
	CvgPeerState state;
	pid_t		pid;			/* of the receiver; 0 if none */
	bool		stopping;		/* the manager has told the receiver to exit */
	bool		greeted;		/* the peer answered the handshake at the last attempt to connect */
	bool		refused;		/* that attempt has met a refusal; see cvg_refusal_reason() */
	bool		is_down;		/* or has reached its host, where no server runs */
	bool		admitted;		/* the receiver may apply what the peer sends; see
								 * cvg_member_admit() */
	uint16		verdicts;		/* CVG_VERDICT_* bits, if the peer or this node is a branch */
	TimestampTz denied_at;		/* when the peer, a branch, last tried what it may not */
	TimestampTz asked_at;		/* when it last asked whether it has an order */
	bool		was_served;		/* it has asked for entries, and was not ahead */
	int32		claimed_origin; /* the branch has an entry of ours that we lack: our origin, */
	int64		claimed_seq;	/* and the smallest such seq that it has shown */
	int			failures;		/* consecutive failures of the link */
	bool		invalid;		/* the last failure was caused by a value that is invalid here */
	TimestampTz retry_at;		/* when to start the next receiver, unless "back" is set */
	bool		back;			/* the peer has connected to us since our last attempt */
	char		replica_id[CVG_NAME_LEN];	/* as the peer has stated it; "" if unknown */
	CvgRoute	route;			/* how the peer is reached; see node/shmem/route.h */
	TimestampTz connected_at;
	TimestampTz last_contact;	/* last complete response */
	TimestampTz worked_at;		/* when the receiver last received parts of an entry, or applied
								 * changes */
	int64		head_seq;		/* number of the peer's own last entry, as it last told us */
	TimestampTz heard_at;		/* when the peer last sent anything, even if that is not applied
								 * yet */
	bool		waits;			/* an entry that has arrived cannot be applied yet */

	/* counters since the slot was created */
	CvgTraffic	traffic;
	int64		entries;
	int64		rows;
	int64		bytes;			/* as they were sent over the network */
	int64		unpacked_bytes; /* before compression */
	int64		helped;			/* entries that helpers have applied */
	double		busy;			/* the share of the last seconds that went into applying */
	int64		transactions;	/* local commits that applied the entries */
	int64		conflicts;
	int64		fetches;		/* rows that had to be fetched from the peer */
	int64		retries;		/* deadlock and serialization failures */
	int64		errors;			/* errors that ended the receiver */
	double		apply_rate;		/* rows/s, decaying average */
	TimestampTz rate_at;		/* when apply_rate was last updated */
	TimestampTz facts_at;		/* when the peer was last asked for facts (group/members/facts.c) */
	TimestampTz facts_heard;	/* the stored facts are at least as recent as this */
	TimestampTz last_error_at;
	char		last_error[CVG_ERROR_LEN];
	char		login_problem[CVG_ERROR_LEN];	/* see api/check/new_logins.c; or "" */
	CvgResyncState resync;
} CvgPeerSlot;

typedef struct CvgPeerTable
{
	int			n;				/* slots from this one on were never used */
	int			fanout;			/* in effect; CVG_FANOUT_ALL if this node does not choose its
								 * links */
	bool		any_optional;	/* some link is optional */
	int64		visited_at;		/* for cvg_fanout_choose(); only the manager uses it */
	bool		is_stuck;		/* this node is, by cvg_fanout_is_stuck() */
	int64		stuck_until;	/* for that function */
	int64		called_at;		/* when a process last wanted to call an inbound peer, by
								 * cvg_boot_clock() */
	TimestampTz logins_tried_at;	/* see api/check/new_logins.c */
	bool		owes_stable;	/* see replication/branch/stable_entries.c */
	CvgPeerSlot slots[CVG_MAX_PEERS];
} CvgPeerTable;

extern CvgDbArea cvg_peers_area;

/* Return the peer slots of a database.  The caller holds CvgDb.lock. */
static inline CvgPeerTable *
cvg_db_peers(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_peers_area, db);
}

/*
 * Return the peer slots without the lock.  Use them only for the address of a slot, for single
 * words, and in the manager for the fields that only it writes.
 */
static inline CvgPeerTable *
cvg_db_peers_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_peers_area, db);
}

/* Return how many peer slots have ever been used.  Needs no lock. */
static inline int
cvg_peer_slots_used(const CvgDb *db)
{
	return cvg_db_peers_unlocked(db)->n;
}

/* Return the index of a peer slot.  Needs no lock. */
static inline int
cvg_peer_index(const CvgDb *db, const CvgPeerSlot *slot)
{
	return (int) (slot - cvg_db_peers_unlocked(db)->slots);
}

/* Return the slot of the peer with this name, or NULL.  The caller holds CvgDb.lock. */
extern CvgPeerSlot *cvg_peer_slot(CvgDb *db, const char *name);

/*
 * Return a copy of the slot of the peer with this name.  If there is no such peer, the copy is all
 * zeroes, so its in_use is false.  Takes CvgDb.lock.
 */
extern CvgPeerSlot cvg_peer_get(CvgDb *db, const char *name);

/* Return a copy of slot i, which may be unused.  Takes CvgDb.lock. */
extern CvgPeerSlot cvg_peer_get_at(CvgDb *db, int i);

/* Return the index of the slot of the peer with this name, or -1.  Takes CvgDb.lock. */
extern int cvg_peer_find(CvgDb *db, const char *name);

/*
 * Does a link bring the changes of its peer, which has this member slot?  It also does while its
 * receiver is busy with them.  The caller holds CvgDb.lock.
 */
extern bool cvg_link_works(const CvgPeerSlot *link, const CvgMemberSlot *member);

/*
 * Has a process wanted to call an inbound peer in the last seconds?  The caller holds CvgDb.lock.
 */
extern bool cvg_calls_lately(CvgDb *db);

/* Record how a peer is now reached, if the peer has a slot.  Takes CvgDb.lock. */
extern void cvg_peer_set_route(CvgDb *db, const char *name, CvgRoute route);

/* Record that data has arrived over a link, and reset its failures.  Takes CvgDb.lock. */
extern void cvg_peer_note_data(CvgDb *db, CvgPeerSlot *slot);

/*
 * Mark a link as working because the peer has answered.  This is for a node that is a witness, and
 * so fetches no entries.  Takes CvgDb.lock.
 */
extern void cvg_peer_note_witness_contact(CvgDb *db, CvgPeerSlot *slot);

#endif							/* CVG_SHMEM_PEER_SLOTS_H */
