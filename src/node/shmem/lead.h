/*-------------------------------------------------------------------------
 *
 * lead.h
 *	  What this node knows of its group's leader, in shared memory.
 *
 * core/leader/appointment.h has the rules and the terms, and the folder src/leader acts on them.
 * This is the part that reports and migrations need.  The state is covered by CvgDb.lock, unless
 * noted otherwise.  Whoever changes the facts calls cvg_lead_settle() afterwards.
 *
 * A *reign* is an unbroken time in which this node serves.  A session that was served in one reign
 * does not live to see the next, since another node may have given away its locks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_LEAD_H
#define CVG_SHMEM_LEAD_H

#include "node/compat.h"

#include "node/shmem/member_slots.h"

/* The name of the leader's lease.  SQL calls refuse it. */
#define CVG_LEADER_LEASE	"\001leader"

/* The state of one database. */
typedef struct CvgLead
{
	/* sessions read these without the lock */
	pg_atomic_uint64 serves_until;	/* by cvg_boot_clock(); 0 if this node does not serve */
	pg_atomic_uint64 reign;		/* counts from 1, and advances when one ends */
	volatile bool is_holding_back;	/* new transactions wait for a switchover */
	ConditionVariable changed;	/* signaled when one of those has changed */
	volatile bool was_asked;	/* they set this; check() then misses a leader that is gone */

	CvgLeadFacts facts;			/* cvg_lead_settle() sets "me", "reported" and "is_fit" */
	bool		is_loaded;		/* facts.applied has been read since the server's start */
	bool		is_member;		/* cvg_db_state() has lately said so */
	CvgAppointment writing;		/* what this node is committing, or has written last */
	TimestampTz reign_began;
	int64		served_at;		/* when the leader was last appointed or known to serve, by
								 * cvg_boot_clock() */
	Latch	   *keeper;			/* of the worker that looks after the lease, or NULL */
	int64		keeper_started_at;	/* by cvg_boot_clock() */
	int			noted_alone;	/* what converge.own_lead says: 1 or -1; 0 if that is unknown */
} CvgLead;

extern CvgDbArea cvg_lead_area;

/* Return the state of a database.  The caller holds CvgDb.lock. */
static inline CvgLead *
cvg_db_lead(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_lead_area, db);
}

/* Return it without the lock, for the fields that sessions read so. */
static inline CvgLead *
cvg_db_lead_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_lead_area, db);
}

/* Does this node serve the sessions that ask for the leader?  Needs no lock. */
static inline bool
cvg_lead_serves(const CvgDb *db)
{
	int64		until = (int64) pg_atomic_read_u64(&cvg_db_lead_unlocked(db)->serves_until);

	return until == PG_INT64_MAX || (until != 0 && cvg_boot_clock() < until);
}

/*
 * Decide anew whether this node serves, and end the sessions of a reign that is over.  Returns the
 * verdict, and copies the facts unless that is NULL.  Takes CvgDb.lock, and raises no error.
 */
extern CvgLeadVerdict cvg_lead_settle(CvgDb *db, CvgLeadFacts *facts);

/* The leader, as far as this node knows. */
typedef struct CvgLeadView
{
	bool		exists;			/* somebody is appointed */
	NameData	name;
	bool		serves;			/* if it is another node: by its latest report, however old */
} CvgLeadView;

/* Return that for this database.  Takes CvgDb.lock. */
extern CvgLeadView cvg_lead_view(void);

/* Return the CVG_STATUS_* bits about the lead for our report.  The caller holds CvgDb.lock. */
extern int	cvg_lead_status(CvgDb *db);

/*
 * Take note of a member's report, which is in its slot.  "before" is the appointment that the slot
 * had, or NULL if the report was not new.  Returns true if cvg_lead_settle() has to follow.  The
 * caller holds CvgDb.lock exclusively.
 */
extern bool cvg_lead_hear(CvgDb *db, const CvgMemberSlot *member, const CvgAppointment *before,
						  bool is_direct);

/* ---- The sessions that are served ---- */

/* One per backend, written only by that.  A switchover and a session both write, then read. */
typedef struct CvgLeadSession
{
	pg_atomic_uint64 reign CVG_NEW_CACHE_LINE;	/* in which it is served; 0 if it is not */
	volatile bool is_busy;		/* its transaction has been let in */
	volatile bool is_spared;	/* it waits for a call that may move the lead */
	bool		asks_by_default;	/* its client has not turned the setting on itself */
	Oid			dboid;
	Oid			login;
	pid_t		pid;
} CvgLeadSession;

extern CvgLeadSession *cvg_lead_sessions;	/* by CVG_MY_SLOT(); NULL unless preloaded */

/* Is this slot that of a served session of a database, which a switchover has to end? */
static inline bool
cvg_lead_session_counts(CvgLeadSession *session, const CvgDb *db)
{
	return pg_atomic_read_u64(&session->reign) != 0 && session->dboid == db->dboid &&
		!session->is_spared;
}

/* What the folder src/leader does for those below it.  It sets these when it is loaded. */
typedef struct CvgLeadCalls
{
	/* Make this node the leader of its new group, in the transaction that opens that. */
	void		(*found) (CvgDb *db);

	/* In the next transaction: begin to serve. */
	void		(*begin) (CvgDb *db);

	/* Before a leader begins to leave, outside a transaction: try a switchover. */
	void		(*hand_on) (CvgDb *db);

	/* Before it has left, likewise: if it still leads, appoint another node without asking. */
	void		(*give_up) (CvgDb *db);

	/* Delete the appointment of a database that is no node any more. */
	void		(*drop) (void);

	/* Say whether this session waits for a call that may move the lead, and must survive that. */
	void		(*spare) (bool is_spared);
} CvgLeadCalls;

extern const CvgLeadCalls *cvg_lead_calls;

#endif							/* CVG_SHMEM_LEAD_H */
