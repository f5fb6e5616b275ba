/*-------------------------------------------------------------------------
 *
 * reports.h
 *	  What we know of the other nodes: their latest reports.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_REPORTS_H
#define CVG_GROUP_REPORTS_H

#include "compat.h"

#include "core/gossip/facts.h"
#include "core/gossip/membership.h"
#include "peer/conn.h"
#include "shmem.h"

/*
 * Take in a report, from its node or passed on.  fresh_kick is the value of
 * db->kick that the report is known to be younger than, 0 if unknown; sent_at is
 * when we sent what it answers, 0 if it was passed on.
 */
extern void cvg_member_absorb(CvgDb *db, const CvgReport *report, uint64 fresh_kick,
							  int64 sent_at);

/*
 * A node is talking to us: it is a member from now on.  ERROR if it was
 * forgotten.  progress is what it has, past what it brings along of its former
 * selves, as it greeted; link is the slot of our receiver for
 * it, which may apply what comes from then on, or NULL.
 */
extern void cvg_member_admit(CvgDb *db, CvgSlice node_name, CvgSlice replica_id,
							 CvgSlice progress, CvgSlice past, CvgPeerSlot *link);

/* Keep a greeting's past for the life of the process, replacing that of an earlier greeting. */
extern void cvg_member_keep_past(CvgSlice *kept, CvgSlice past);

/* How far the clock of a member is ahead of ours. */
extern void cvg_member_note_clock(CvgDb *db, const CvgClockOf *clock);

/*
 * Our own report, in palloc'ed memory; flushes what it tells, so that it is
 * durable.
 */
extern void cvg_member_own_report(CvgDb *db, CvgReport *report);

/*
 * The request to converge.hello() or its answer, palloc'ed: with our own report, or
 * with only what is given here.  past: as in CvgHello.
 */
extern CvgSlice cvg_member_own_greeting(CvgDb *db);
extern CvgSlice cvg_member_greeting(const CvgReport *self, uint64 boot_id, CvgSlice past);

/* What of others has been passed on over one connection; zero at its start. */
typedef struct CvgPassedOn
{
	TimestampTz at;
	uint64		told;			/* cvg_echoes_told() as of then */
	int64		generation[CVG_MAX_MEMBERS];	/* by member slot, plus 1 */
} CvgPassedOn;

/*
 * Reports to send to a node: our own first, then, but not with every message, those of
 * others that are newer than what was passed on; palloc'ed.
 */
extern CvgReport *cvg_member_reports(CvgDb *db, const char *to, CvgPassedOn *passed, int *nreports);

/*
 * Manager, in a transaction: slots from converge.members, where forget_peer()
 * leaves its mark, and rows for what is new.
 */
extern void cvg_members_load(CvgDb *db);
extern void cvg_members_save(CvgDb *db);

/* Changes when there is something to save. */
extern uint64 cvg_members_hash(CvgDb *db);

/* Manager: make a configured peer a member before it was ever heard of. */
extern void cvg_member_expect(CvgDb *db, const char *node_name);

/*
 * The stable clock that the reports prove, joined into what is known;
 * returns whether it grew.  palloc'ed.
 */
extern bool cvg_members_stable(CvgDb *db, CvgStamp limit, CvgSlice *stable);

/* All members with their latest reports; palloc'ed. */
extern CvgMember *cvg_members_known(CvgDb *db, int *nmembers);

/* What a receiver has asked over one connection; zero at its start. */
typedef struct CvgAsked
{
	bool		has_versions;	/* the peer has the function, and it is prepared */
	bool		has_facts;
	TimestampTz versions_at;
} CvgAsked;

/*
 * Ask a peer for the facts that are due (facts.c).  Call between requests, outside a transaction; scratch
 * is reset.
 */
extern void cvg_ask_about_peer(CvgConn *conn, CvgDb *db, CvgPeerSlot *peer, CvgAsked *asked, MemoryContext scratch);

#endif							/* CVG_GROUP_REPORTS_H */
