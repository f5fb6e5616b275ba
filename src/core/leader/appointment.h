/*-------------------------------------------------------------------------
 *
 * appointment.h
 *	  Who leads a group, and whether it may serve.
 *
 * Sessions that ask for the *leader* all run on one node, so that locks and constraints work as on
 * one server.  An *appointment* names that node.  It is a replicated row, so whoever has applied it
 * has all that its author had.  The latest one wins: that with the highest *term*, and then the
 * later one.  A *switchover*, which the old leader writes, keeps the term.  A node that takes the
 * lead without the old leader begins a new term.
 *
 * A node's reports name the appointment that it has applied.  So a leader learns of its deposition
 * at the first contact, and not behind a backlog.  Such a report can end a lead, but never begin
 * it.
 *
 * With *failover*, the leader must also hold a lease (core/majority/lease.h).  Whoever gets that
 * with a new number fetches what the others have, and appoints itself with the number as its term.
 *
 * Times are microseconds by a clock that cannot be set.  test/sim/leader.c has the model.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LEADER_APPOINTMENT_H
#define CVG_CORE_LEADER_APPOINTMENT_H

#include "core/majority/lease.h"

/* An appointment.  All zero means that there is none. */
typedef struct CvgAppointment
{
	char		leader[CVG_MAX_REPLICA_ID + 1]; /* the name of a node */
	int64		term;
	CvgStamp	at;				/* when it was written */
	bool		failover;		/* other nodes may take the lease when it has run out */
	int64		lease;			/* its length, or 0 if none is needed; not in reports.  It outlasts
								 * "failover" until all nodes know that this has ended. */
} CvgAppointment;

/* Return a positive number if a wins over b, 0 if they are the same, or else a negative one. */
extern int	cvg_appointment_compare(const CvgAppointment *a, const CvgAppointment *b);

/* What a node knows. */
typedef struct CvgLeadFacts
{
	char		me[CVG_MAX_REPLICA_ID + 1]; /* its name */
	CvgAppointment applied;		/* the latest appointment that it has applied */
	CvgAppointment reported;	/* the latest in the present reports of the members */
	bool		is_fit;			/* it is a member, and is not catching up after a restore */
	bool		is_cleared;		/* since its start, it has heard who leads, or needs nobody's
								 * word */
	bool		has_resigned;	/* it is about to appoint another node */
	CvgTenure	tenure;			/* its hold on the lease */
} CvgLeadFacts;

/* Return the latest appointment that a node knows of. */
extern const CvgAppointment *cvg_lead_latest(const CvgLeadFacts *facts);

/* Whether a node serves the sessions that ask for the leader, or why not. */
typedef enum CvgLeadVerdict
{
	CVG_LEAD_SERVES,
	CVG_LEAD_NOBODY,			/* it knows no appointment */
	CVG_LEAD_OTHER,				/* another node leads */
	CVG_LEAD_UNAPPLIED,			/* it knows of its appointment only from a report */
	CVG_LEAD_UNFIT,
	CVG_LEAD_RESIGNED,
	CVG_LEAD_UNCLEARED,
	CVG_LEAD_NO_LEASE
} CvgLeadVerdict;

/* Decide whether a node serves now.  *until is set to when that ends by itself, or to 0. */
extern CvgLeadVerdict cvg_lead_verdict(const CvgLeadFacts *facts, int64 now, int64 *until);

/* What a node has to do about the lease. */
typedef enum CvgLeaseDuty
{
	CVG_LEASE_NOTHING,
	CVG_LEASE_ASK,				/* try to get it */
	CVG_LEASE_KEEP,				/* renew it in time */
	CVG_LEASE_CLAIM,			/* renew it too; fetch, and then write cvg_lead_claim() */
	CVG_LEASE_RELEASE
} CvgLeaseDuty;

/* Decide that.  "stands_in" says that this node is ready, and that cvg_lead_is_deserted(). */
extern CvgLeaseDuty cvg_lead_lease_duty(const CvgLeadFacts *facts, int64 now, bool stands_in);

/*
 * May other nodes try for the lease?  "idle" is how long the leader has not been known to serve,
 * and "silent" how long it has not reported.  One that is there gets the first chance.
 */
extern bool cvg_lead_is_deserted(const CvgLeadFacts *facts, int64 idle, int64 silent);

/* ---- The appointments that a node writes.  "at" is a new timestamp of its own. ---- */

/* Return the first one of a group that had none.  Any other wins over it. */
extern CvgAppointment cvg_lead_first(const CvgLeadFacts *facts);

/*
 * Return that of a switchover, which may name this node again.  "failover" is the length of the
 * lease from now on, or 0.
 */
extern CvgAppointment cvg_lead_hand_over(const CvgLeadFacts *facts, const char *successor,
										 int64 failover, CvgStamp at);

/* Return that of the lease's new holder.  "failover" is as above. */
extern CvgAppointment cvg_lead_claim(const CvgLeadFacts *facts, int64 failover, CvgStamp at);

/* Return that of a node which takes the lead without anybody's consent. */
extern CvgAppointment cvg_lead_force(const CvgLeadFacts *facts, int64 failover, CvgStamp at);

/* Return the length of the lease if an appointment has failover, or else 0. */
static inline int64
cvg_failover_of(const CvgAppointment *appointment)
{
	return appointment->failover ? appointment->lease : 0;
}

/*
 * May this node do without the lease from now on?  "lowest" is the earliest appointment in the
 * reports of the other nodes that could lead.  If so, *next is set to the appointment that says so.
 */
extern bool cvg_lead_drops_lease(const CvgLeadFacts *facts, const CvgAppointment *lowest,
								 int64 now, CvgStamp at, CvgAppointment *next);

#endif							/* CVG_CORE_LEADER_APPOINTMENT_H */
