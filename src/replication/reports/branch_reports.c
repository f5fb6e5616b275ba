/*-------------------------------------------------------------------------
 *
 * branch_reports.c
 *	  What an office believes of a branch, and what it holds against one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "core/log/subset.h"
#include "node/backend/error_causes.h"
#include "node/backend/errors.h"
#include "node/peer/branch_calls.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/own_past.h"
#include "node/shmem/stamps.h"
#include "replication/reports/branch_reports.h"
#include "replication/reports/passing_on.h"
#include "utils/timestamp.h"

void
cvg_branch_check_seqs(const char *branch, int64 seq, CvgSlice clock)
{
	if (!cvg_seqs_are_possible(seq, clock))
		cvg_report_branch_denied(branch, "name an entry with so high a number");
}

void
cvg_branch_check_greeting(CvgDb *db, const CvgHello *hello)
{
	char	   *name = cvg_slice_string(hello->node_name);

	cvg_branch_check_seqs(name, hello->last_seq, hello->progress);
	cvg_branch_check_seqs(name, 0, hello->past);
	cvg_branch_check_id(db, name, hello->replica_id);
	cvg_vclock_foreach(entry, hello->past)
		cvg_branch_check_id(db, name, entry.id);
}

/* Return the last entry of an origin that we may have sent.  The caller holds CvgDb.lock. */
static int64
last_entry(CvgDb *db, CvgSlice origin, int64 last_own)
{
	const CvgOriginSlot *slot = cvg_origin_slot_by_name(db, origin);

	return slot == NULL ? 0 : slot->id == db->origin ? last_own : slot->seq;
}

/* Return an entry of a branch's progress that is beyond ours; its value is 0 if there is none. */
static CvgClockEntry
find_excess(CvgDb *db, const char *branch, CvgSlice progress)
{
	int64		last_own = cvg_last_seq(db);
	CvgClockEntry excess = {{0}};

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_vclock_foreach(entry, progress)
	{
		if (entry.value > last_entry(db, entry.id, last_own) &&
			!cvg_is_incarnation(entry.id, cvg_slice_cstring(branch)))
			excess = entry;
	}
	LWLockRelease(&db->lock);
	return excess;
}

CvgSlice
cvg_branch_believed_progress(CvgDb *db, const char *branch, CvgSlice progress)
{
	int64		last_own = cvg_last_seq(db);
	CvgClockEntry *entries;
	int			n = 0;

	if (find_excess(db, branch, progress).value == 0)
		return progress;
	entries = palloc_array(CvgClockEntry, cvg_vclock_count(progress));
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_vclock_foreach(entry, progress)
	{
		entries[n] = entry;
		if (!cvg_is_incarnation(entry.id, cvg_slice_cstring(branch)))
			entries[n].value = Min(entry.value, last_entry(db, entry.id, last_own));
		n += entries[n].value > 0;
	}
	LWLockRelease(&db->lock);
	return cvg_make_clock(entries, n);
}

/* Return a branch's horizon clock without its turn, and with no timestamp after "latest". */
static CvgSlice
believed_horizon(CvgSlice horizon, CvgStamp latest)
{
	CvgClockEntry *entries = palloc_array(CvgClockEntry, cvg_vclock_count(horizon) + 1);
	int			n = 0;
	bool		changed = false;

	cvg_vclock_foreach(entry, horizon)
	{
		/* the ids of a turn begin with "~~" (core/schema/turn_formats.h) */
		bool		is_turn = entry.id.len > 1 && memcmp(entry.id.data, "~~", 2) == 0;

		changed |= is_turn || entry.value > latest;
		if (!is_turn)
			entries[n++] = (CvgClockEntry) {entry.id, Min(entry.value, latest)};
	}
	if (changed)
		horizon = cvg_make_clock(entries, n);
	pfree(entries);
	return horizon;
}

void
cvg_peer_reports_absorb(CvgDb *db, const char *peer, const CvgReport *reports, int nreports,
						uint64 kick, int64 sent_at)
{
	CvgMemberSlot member;
	CvgReport	own;
	CvgStamp	latest;

	if (nreports == 0 || !cvg_member_get(db, peer, &member) || member.branch == 0)
	{
		cvg_members_absorb(db, reports, nreports, kick, sent_at);
		return;
	}
	own = reports[0];
	if (!cvg_slice_eq(own.node_name, cvg_slice_cstring(peer)) || own.flags != 0)
		cvg_report_branch_denied(peer, "send a report that is not its own");
	cvg_branch_check_seqs(peer, own.last_seq, own.progress);
	if (!cvg_member_is_current(&member))
		return;
	cvg_branch_check_id(db, peer, own.replica_id);
	latest = cvg_latest_stamp();
	own.generation = Min(own.generation, latest);
	own.progress = cvg_branch_believed_progress(db, peer, own.progress);
	own.horizon = believed_horizon(own.horizon, latest);
	cvg_members_absorb(db, &own, 1, kick, sent_at);
}

void
cvg_verdicts_set(CvgDb *db, const char *peer, int verdicts, bool hold)
{
	CvgPeerSlot *link;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	link = cvg_peer_slot(db, peer);
	if (link != NULL)
		link->verdicts = hold ? link->verdicts | verdicts : link->verdicts & ~verdicts;
	LWLockRelease(&db->lock);
}

void
cvg_branch_note_asked(CvgDb *db, const char *branch)
{
	TimestampTz now = GetCurrentTimestamp();
	CvgPeerSlot *link;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	link = cvg_peer_slot(db, branch);
	if (link != NULL)
		link->asked_at = now;
	LWLockRelease(&db->lock);
}

void
cvg_branch_note_claim(CvgDb *db, const char *branch, int64 seq)
{
	CvgPeerSlot *link;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	link = cvg_peer_slot(db, branch);
	if (link != NULL && (link->claimed_origin != db->origin || seq < link->claimed_seq))
	{
		link->claimed_origin = db->origin;
		link->claimed_seq = seq;
	}
	LWLockRelease(&db->lock);
}

bool
cvg_branches_believe_claims(CvgDb *db, List *branches, bool dry_run)
{
	int64		claimed = PG_INT64_MAX;
	int64		shared = 0;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_foreach_member(m, db)
	{
		const CvgPeerSlot *link = m->in_use ? cvg_peer_slot(db, m->node_name) : NULL;
		bool		claims = link != NULL && link->claimed_origin == db->origin;
		bool		is_named = false;

		foreach_ptr(char, name, branches)
			is_named |= strcmp(name, m->node_name) == 0;
		if (claims && is_named)
			claimed = Min(claimed, link->claimed_seq);
		else if (cvg_member_is_current(m) && !claims && !is_named)
			shared = Max(shared, m->progress[cvg_own_slot(db)]);
	}
	if (claimed != PG_INT64_MAX && !dry_run && cvg_db_past(db)->lost_seq == 0)
	{
		cvg_db_past(db)->lost_seq = Max(claimed, shared + 1);
		cvg_db_past(db)->boot_seq = Max(cvg_db_past(db)->boot_seq, shared);
		cvg_db_past(db)->confirmed_seq = Max(cvg_db_past(db)->confirmed_seq, shared);
	}
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
	return claimed != PG_INT64_MAX;
}

/* Raise the error for a branch that is ahead. */
pg_noreturn static void
report_ahead(CvgDb *db, const char *branch, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 cvg_errcause(CVG_CAUSE_BRANCH_AHEAD),
			 errmsg("branch \"%s\" is ahead of node \"%s\"", branch, db->node_name),
			 errdetail_internal("%s", detail),
			 errhint("Unless another office supplies what is missing, see converge.check() on "
					 "that node.")));
}

void
cvg_report_branch_ahead(CvgDb *db, const char *branch, const char *detail)
{
	cvg_verdicts_set(db, branch, CVG_VERDICT_AHEAD, true);
	report_ahead(db, branch, detail);
}

void
cvg_branch_check_progress(CvgDb *db, const char *branch, CvgSlice progress)
{
	CvgClockEntry excess = find_excess(db, branch, progress);
	CvgPeerSlot *link;
	int			verdicts;

	if (excess.value != 0)
		cvg_report_branch_ahead(db, branch,
								psprintf("It has entry " INT64_FORMAT " of replica id \"%.*s\", "
										 "which that node lacks.",
										 excess.value, CVG_SLICE_ARGS(excess.id)));
	LWLockAcquire(&db->lock, LW_SHARED);
	link = cvg_peer_slot(db, branch);
	verdicts = link != NULL ? link->verdicts : 0;
	LWLockRelease(&db->lock);
	if ((verdicts & CVG_VERDICT_DISCARDED) != 0)
		report_ahead(db, branch, "It has discarded entries of its own which that node lacks.");
	if ((verdicts & CVG_VERDICTS_OF_SERVING) != 0)
		cvg_verdicts_set(db, branch, CVG_VERDICTS_OF_SERVING, false);

	/* it only ever becomes true, so it needs no lock */
	if (link != NULL)
		link->was_served = true;
}

void
cvg_verdicts_note_error(CvgDb *db, const char *peer, ErrorData *error)
{
	int			verdict;

	if (cvg_member_is_branch(db, peer))
	{
		verdict = cvg_error_is(error, CVG_CAUSE_BRANCH_REFUSED) ? CVG_VERDICT_REFUSED :
			cvg_error_is(error, CVG_CAUSE_LOG_CUT) ? CVG_VERDICT_DISCARDED : 0;
		if (verdict != CVG_VERDICT_REFUSED)
			error->constraint_name = NULL;
	}
	else
		verdict = cvg_error_is(error, CVG_CAUSE_BRANCH_AHEAD) ? CVG_VERDICT_AHEAD :
			cvg_error_is(error, CVG_CAUSE_BRANCH_UNDECLARED) ? CVG_VERDICT_UNDECLARED : 0;
	if (verdict == CVG_VERDICT_AHEAD)
		cvg_verdicts_set(db, peer, CVG_VERDICT_UNDECLARED, false);
	if (verdict != 0)
		cvg_verdicts_set(db, peer, verdict, true);
}
