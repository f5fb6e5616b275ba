/*-------------------------------------------------------------------------
 *
 * leader.h
 *	  What the files of this folder offer to one another, and to init.c and the folder api.
 *
 * core/leader/appointment.h has the rules and the terms, and node/shmem/lead.h the shared state.
 * Lengths of time are in microseconds.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEADER_H
#define CVG_LEADER_H

#include "node/compat.h"

#include "node/peer/conn.h"
#include "node/shmem/lead.h"

/* ---- appointments.c ---- */

/* Return the latest appointment in our tables.  Needs a transaction. */
extern CvgAppointment cvg_appointment_read(void);

/* Store and send an appointment in this transaction, in place of the earlier ones. */
extern void cvg_appointment_write(const CvgAppointment *appointment);

/* Do that in a transaction of its own, and put the appointment into effect.  For our workers. */
extern void cvg_appoint(CvgDb *db, const CvgAppointment *appointment);

/* Delete all appointments here, and tell no other node.  Needs a transaction. */
extern void cvg_appointments_delete(void);

/*
 * Bring shared memory up to date, with the appointment only if "reads" is set.  Returns like
 * cvg_lead_settle().  Needs a transaction that has written no appointment.
 */
extern CvgLeadVerdict cvg_lead_refresh(CvgDb *db, bool reads, CvgLeadFacts *facts);

/* Read the appointment anew, in a transaction of its own, and set *facts. */
extern void cvg_lead_reread(CvgDb *db, CvgLeadFacts *facts);

/*
 * Take the lock under which this node decides on appointments, until cvg_lead_unlock() or the end
 * of the process.  Returns false if it is taken and "waits" is not set.
 */
extern bool cvg_lead_lock(bool waits);
extern void cvg_lead_unlock(void);

/* Return a sentence on why this node does not serve, or NULL if it does. */
extern char *cvg_lead_reason(CvgLeadVerdict verdict, const CvgLeadFacts *facts);

/* Raise the error that a node cannot become the leader, and that nothing has changed. */
pg_noreturn extern void cvg_report_cannot_lead(const char *name, int sqlerrcode, const char *reason,
											   const char *hint);

/* Raise the error that a node was appointed, but does not serve for this reason. */
pg_noreturn extern void cvg_report_not_serving(const char *name, const char *reason);

/* ---- candidates.c; these need a transaction ---- */

/* Return a sentence on why a node, which may be this one, cannot lead; NULL if it can. */
extern char *cvg_candidate_problem(CvgDb *db, const char *name);

/* Return the other nodes that can lead, as copies of their slots (CvgMemberSlot *), by name. */
extern List *cvg_candidates(CvgDb *db);

/* ---- fetch.c ---- */

/* The wait for all that the reachable members have. */
typedef struct CvgFetch CvgFetch;

/* Begin such a wait.  The result is palloc'ed. */
extern CvgFetch *cvg_fetch_begin(CvgDb *db);

/* Is it over?  It also is when nothing has arrived for some seconds. */
extern bool cvg_fetch_is_over(CvgDb *db, CvgFetch *fetch);

/* Begin such a wait, and sleep until it is over. */
extern void cvg_fetch_await(CvgDb *db);

/* ---- keeper.c ---- */

/* Start or wake the worker that looks after the lease.  Returns whether it runs already. */
extern bool cvg_keeper_wake(CvgDb *db);

/*
 * Ask the voters for the lease, and return their answer.  Unless that is CVG_ASK_TAKEN, *question
 * says who holds the lease, or why there is no majority.  The caller holds cvg_lead_lock(), and is
 * in no transaction.
 */
extern int	cvg_lease_obtain(CvgDb *db, int64 length, CvgQuestion *question);

/* Return why this node reaches no majority of the voters, or NULL.  Needs a transaction. */
extern char *cvg_majority_problem(CvgDb *db);

/* Raise an error unless there are three voters or more, and all answer.  Needs a transaction. */
extern void cvg_check_all_voters(CvgDb *db);

/* The entry point of that worker.  The argument is the OID of the database. */
extern PGDLLEXPORT void cvg_keeper_main(Datum arg);

/* ---- set_leader.c ---- */

/* The arguments of converge.set_leader(). */
typedef struct CvgLeadOrder
{
	const char *successor;
	bool		force;
	int64		failover;		/* the length of the lease, or 0; -1 keeps what it is */
	bool		is_forwarded;	/* from another node, which takes this one for the leader */
} CvgLeadOrder;

/* For a session: have a worker carry out an order.  fcinfo is that of our SQL function. */
extern void cvg_lead_order(FunctionCallInfo fcinfo, const CvgLeadOrder *order);

/* Return an order as JSON, and the reverse. */
extern char *cvg_lead_order_encode(const CvgLeadOrder *order);
extern CvgLeadOrder cvg_lead_order_decode(const char *json);

/* The entry point of that worker.  The argument is the OID of the database. */
extern PGDLLEXPORT void cvg_set_leader_main(Datum arg);

/* ---- leaving.c; see CvgLeadCalls.hand_on and give_up ---- */

extern void cvg_lead_hand_on(CvgDb *db);
extern void cvg_lead_give_up(CvgDb *db);

/* ---- switchover.c and force.c; for a worker, outside a transaction ---- */

/*
 * Carry out an order as the leader.  Returns false, and does nothing, if this node does not serve.
 */
extern bool cvg_switch_over(CvgDb *db, const CvgLeadOrder *order);

/* Make this node the leader without consent.  Returns false if another was appointed meanwhile. */
extern bool cvg_lead_take(CvgDb *db, const CvgLeadOrder *order);

/* In the transaction that removes a member: take its lead, if it has that. */
extern void cvg_lead_inherit(CvgDb *db, const char *removed);

/* ---- calls.c; these need a transaction ---- */

/* Connect to a node for converge.lead().  Raises an error if it does not answer within seconds. */
extern void cvg_lead_connect(CvgDb *db, const char *name, CvgConn **conn);

/* Call converge.lead() with an action and a JSON object of arguments, and return the answer. */
extern char *cvg_lead_call(CvgDb *db, CvgConn *conn, const char *action, const char *arguments,
						   int timeout_ms);

/* ---- successor.c; these need a transaction ---- */

/*
 * Return a sentence on why this node should not take over now, or NULL.  "roles" is a JSON object
 * that says for each role with a session at the leader whether its defaults ask for the leader.
 */
extern char *cvg_successor_problem(CvgDb *db, const char *roles, bool has_failover);

/* Return the positions of our shared sequences as a JSON object. */
extern char *cvg_sequence_positions(void);

/* Move our sequences past those of another node, given its cvg_sequence_positions(). */
extern void cvg_sequences_pass(const char *positions);

/*
 * Wait until this node serves, or has passed the lead on since this appointment of it.  Returns
 * NULL, or the reason if it still does not serve after some seconds.
 */
extern char *cvg_await_serving(CvgDb *db, const CvgAppointment *ours);

/* ---- sessions.c ---- */

/* Define the setting converge.require_leader. */
extern void cvg_leader_define(void);

/* Does this session ask for the leader? */
extern bool cvg_asks_for_leader(void);

/* Say whether this session is to survive a move of the lead, because it waits for that call. */
extern void cvg_lead_spare(bool is_spared);

/* ---- job_takers.c ---- */

extern CvgDbArea cvg_job_takers_area;

/* Stop watching this session, which uses leases to keep its jobs apart from other nodes' jobs. */
extern void cvg_job_takers_trust_session(void);

/* ---- upkeep.c ---- */

/* Register the manager's task, and set cvg_lead_calls.  Called when the library is loaded. */
extern void cvg_leader_init(void);

/* ---- alone.c ---- */

/* Store whether this node serves without a member in contact.  Call outside a transaction. */
extern void cvg_lead_note_alone(CvgDb *db);

#endif							/* CVG_LEADER_H */
