/*-------------------------------------------------------------------------
 *
 * reports.h
 *	  What we know of the other nodes: their reports and their former replica ids.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_REPORTS_H
#define CVG_GROUP_REPORTS_H

#include "node/compat.h"

#include "common/hashfn.h"
#include "core/log/wire.h"
#include "core/members/facts.h"
#include "core/members/membership.h"
#include "node/peer/conn.h"
#include "node/shmem.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "storage/log/former_identity.h"

/* ---- reports.c ---- */

/* A report that has arrived. */
typedef struct CvgArrivedReport
{
	const CvgReport *report;
	CvgSlice	sender;			/* the name of the node from which it came */
	bool		direct;			/* that is its member */
	uint64		kick;			/* a value of cvg_kicks() that it is younger than, or 0 */
	int64		made_at;		/* it was made then or later, by cvg_boot_clock(); 0: unknown */
} CvgArrivedReport;

/* Take in a report. */
extern void cvg_member_absorb(CvgDb *db, const CvgArrivedReport *arrived);

/*
 * Make a node that greets us a member; ERROR if it was removed.  progress and past come from its greeting.
 * link, unless NULL, is the slot of our receiver for it, which may apply its changes from now on.
 */
extern void cvg_member_admit(CvgDb *db, CvgSlice node_name, CvgSlice replica_id,
							 CvgSlice progress, CvgSlice past, CvgPeerSlot *link);

/* Raise the ERROR that cvg_member_admit() would, but do not make the node a member. */
extern void cvg_member_check_admission(CvgDb *db, const CvgHello *hello);

/* How far the clock of a member is ahead of ours. */
extern void cvg_member_note_clock(CvgDb *db, const CvgClockOf *clock);

/*
 * The request to converge.hello() or its answer, palloc'ed: with our own report, or
 * with only what is given here.  past: as in CvgHello.
 */
extern CvgSlice cvg_member_own_greeting(CvgDb *db);
extern CvgSlice cvg_member_greeting(const CvgReport *self, uint64 boot_id, CvgSlice past);

/* Our own report, palloc'ed.  Flushes WAL, so that what it reports is durable. */
extern void cvg_member_own_report(CvgDb *db, CvgReport *report);

/*
 * The report in a copy of a member's slot, palloc'ed, without its remarks and turn.  It has clocks
 * only if a copy of the origins is given.
 */
extern CvgReport cvg_report_of_slot(const CvgMemberSlot *slot, const CvgOriginTable *origins);

/*
 * For the manager.  The first, in a transaction, loads converge.members, where forget_peer() leaves its
 * mark.  The second saves what is new, in its own transaction.
 */
extern void cvg_members_load(CvgDb *db);
extern void cvg_members_save(CvgDb *db);

/* Mark those members, and this node, that the roster lists as witnesses.  Needs a transaction; takes db->lock. */
extern void cvg_members_mark_witnesses(CvgDb *db);

/* Tell shared memory which nodes are declared branches.  Needs a transaction. */
extern void cvg_members_mark_branches(CvgDb *db);

/* For noticing changes within a process; not for anything stored or sent. */
static inline uint64
cvg_hash_string(const char *s)
{
	return hash_bytes_extended((const unsigned char *) s, (int) strlen(s), 0);
}

/* Manager: make a configured peer a member before it was ever heard of. */
extern void cvg_member_expect(CvgDb *db, const char *node_name, bool is_branch);

/* Merge the stable clock that the reports prove with the known one, palloc'ed.  Returns whether it grew. */
extern bool cvg_members_stable(CvgDb *db, CvgStamp limit, CvgSlice *stable);

/* All members with their latest reports, except witnesses that were not removed; palloc'ed. */
extern CvgMember *cvg_members_known(CvgDb *db, int *nmembers);

/* Have we applied all that the linked members had when they answered this cvg_kick()? */
extern bool cvg_covers_members(CvgDb *db, uint64 kick);

/* ---- former_incarnations.c ---- */

/*
 * A member is about to get this replica id.  Keep the log for its old id, and drop what was
 * kept for the new one.  Under db->lock.
 */
extern void cvg_former_keep(CvgDb *db, const CvgMemberSlot *member, CvgSlice later);

/*
 * The highest seq of an origin, given by its index, that all former incarnations other than itself have;
 * PG_INT64_MAX if there are none.  Takes CvgDb.lock.
 */
extern int64 cvg_formers_acknowledged(CvgDb *db, int origin);

/*
 * For the manager: load them at startup, and save changes, dropping those that have expired.  These start
 * their own transactions.
 */
extern void cvg_formers_load(CvgDb *db);
extern void cvg_formers_save(CvgDb *db);

/* A clock from an array that is indexed like the origins; palloc'ed.  Under db->lock, or of a copy. */
extern CvgSlice cvg_clock_by_origin(const CvgOriginTable *origins, const int64 *values);

/* ---- retired_replicas.c ---- */

/*
 * Is this replica id gone for good, with no member holding entries of it that we lack?  A former incarnation
 * may come back as long as the log keeps something for it.  A removed member is gone when all know of it.
 * Only what members say after the kick counts, which the caller makes once it has seen the id.
 */
extern bool cvg_incarnation_has_ended(CvgDb *db, const char *replica_id, uint64 kick);

/* A CvgAskMembersFn: does nobody need a former replica id of this node? */
extern bool cvg_members_let_take_back(const CvgFormerQuestion *question);

#endif							/* CVG_GROUP_REPORTS_H */
