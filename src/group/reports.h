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

#include "common/hashfn.h"
#include "core/gossip/facts.h"
#include "core/gossip/membership.h"
#include "peer/conn.h"
#include "shmem.h"

/*
 * Take in a report, direct or passed on.  fresh_kick is a value of db->kick that the report is known to be
 * younger than, or 0.  sent_at is when we sent the message that it answers, or 0 if it was passed on.
 */
extern void cvg_member_absorb(CvgDb *db, const CvgReport *report, uint64 fresh_kick,
							  int64 sent_at);

/*
 * Make a node that greets us a member; ERROR if it was removed.  progress and past come from its greeting.
 * link, unless NULL, is the slot of our receiver for it, which may apply its changes from now on.
 */
extern void cvg_member_admit(CvgDb *db, CvgSlice node_name, CvgSlice replica_id,
							 CvgSlice progress, CvgSlice past, CvgPeerSlot *link);

/* Keep a greeting's past for the life of the process, replacing that of an earlier greeting. */
extern void cvg_member_keep_past(CvgSlice *kept, CvgSlice past);

/* How far the clock of a member is ahead of ours. */
extern void cvg_member_note_clock(CvgDb *db, const CvgClockOf *clock);

/*
 * The request to converge.hello() or its answer, palloc'ed: with our own report, or
 * with only what is given here.  past: as in CvgHello.
 */
extern CvgSlice cvg_member_own_greeting(CvgDb *db);
extern CvgSlice cvg_member_greeting(const CvgReport *self, uint64 boot_id, CvgSlice past);

/* Which reports of other members were passed on over one connection; zero at its start. */
typedef struct CvgPassedOn
{
	TimestampTz at;
	uint64		told;			/* cvg_echoes_told() as of then */
	int64		generation[CVG_MAX_MEMBERS];	/* by member slot, plus 1 */
} CvgPassedOn;

/*
 * The reports to send to a node, palloc'ed.  Ours comes first.  From time to time it is followed by those
 * of other members that were not passed on yet.
 */
extern CvgReport *cvg_member_reports(CvgDb *db, const char *to, CvgPassedOn *passed, int *nreports);

/*
 * For the manager, in a transaction: load converge.members, where forget_peer() leaves its mark, and save
 * what is new.
 */
extern void cvg_members_load(CvgDb *db);
extern void cvg_members_save(CvgDb *db);

/* For noticing changes within a process; not for anything stored or sent. */
static inline uint64
cvg_hash_string(const char *s)
{
	return hash_bytes_extended((const unsigned char *) s, (int) strlen(s), 0);
}

/* Changes when there is something to save. */
extern uint64 cvg_members_hash(CvgDb *db);

/* Manager: make a configured peer a member before it was ever heard of. */
extern void cvg_member_expect(CvgDb *db, const char *node_name);

/* Merge the stable clock that the reports prove with the known one, palloc'ed.  Returns whether it grew. */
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
