/*-------------------------------------------------------------------------
 *
 * reports.c
 *	  What we know of the other nodes.
 *
 * A member is a node, identified by name.  It becomes one when it greets us or another member reports it,
 * and remains one through all its incarnations until forget_peer().  The stable clock and the recycling of
 * the log wait for members.  Their latest reports live only in shared memory; after a restart, a member
 * without a report holds everything back until we hear of it, which errs on the safe side.
 *
 * A configured peer is "expected": it counts here before it has ever answered, so that the log is kept for
 * it. No other node hears of it, and it is dropped when it is no longer configured, since its name may be
 * a typo.
 *
 * A crash must not lose a member that was taken into account, so the manager saves new members before it
 * advances the stable clock (janitor.c).  Members that appear in between count only in the next round;
 * they hold everything back anyway.
 *
 * A removed member's obituary is a report that all members pass on.  Nobody exchanges entries with it any
 * more, but those of its entries that anybody has spread like any others.  It stops counting for the log
 * at once. For the stable clock it goes on counting, with its last report, until all others know the same
 * obituaries and have the same entries of it as we do.  Until then, one of its writes may still be in
 * transit, concurrent with something that would be forgotten.
 *
 * A member reports the obituaries it knows as a sum of hashes, so equal sets have equal sums.  It includes
 * one only when nothing more can come from that node: our receiver may have a connection to it that others
 * lack, which ends with the next response.  That is why a report's obituaries are read before its
 * progress.
 *
 * A removed node that returns is turned away.  So is a later incarnation that brings entries of the
 * removed one which nobody else has, because they were written without knowledge of what has since been
 * forgotten.  That includes entries of another removed node, since the two may have carried on together.
 * Without such entries it counts as a new node.  Nothing is lost: its data stays where it is.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xlog.h"
#include "core/base/backoff.h"
#include "core/copy/newcomer.h"
#include "core/log/horizon.h"
#include "core/schema/turn_formats.h"
#include "node/backend/error_causes.h"
#include "node/backend/errors.h"
#include "node/catalog/members.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/peer/branch_peers.h"
#include "node/peer/peer_list.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/lead.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/renumbering.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stamps.h"
#include "node/shmem/turn_state.h"
#include "node/sql/sql.h"
#include "replication/reports/obituaries.h"
#include "replication/reports/remarks.h"
#include "replication/reports/reports.h"
#include "storage/condition_variable.h"
#include "storage/log/commit_wait.h"
#include "storage/log/identity.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* ----------------------------------------------------------------
 *		Taking in reports
 * ----------------------------------------------------------------
 */

static bool
is_forgotten(const CvgMemberSlot *slot)
{
	return (slot->flags & CVG_REPORT_FORGOTTEN) != 0;
}

/* The entries of a clock, for looking up many of them. */
typedef struct Entries
{
	int			n;
	CvgClockEntry *items;		/* in the order of their ids */
} Entries;

static Entries
list_entries(CvgSlice clock)
{
	Entries		list = {0, palloc_array(CvgClockEntry, cvg_vclock_count(clock) + 1)};

	cvg_vclock_foreach(entry, clock)
		list.items[list.n++] = entry;
	return list;
}

static int
compare_entries(const void *a, const void *b)
{
	return cvg_slice_cmp(((const CvgClockEntry *) a)->id, ((const CvgClockEntry *) b)->id);
}

static int64
value_of(const Entries *list, const char *id)
{
	const CvgClockEntry *found = bsearch(&(CvgClockEntry) {cvg_slice_cstring(id)}, list->items,
										 list->n, sizeof(CvgClockEntry), compare_entries);

	return found != NULL ? found->value : 0;
}

/* A CvgKnownFn; under db->lock. */
static bool
is_known(CvgSlice origin, void *arg)
{
	return cvg_origin_slot_by_name((CvgDb *) arg, origin) != NULL;
}

/* What is prepared of a report before the lock is taken. */
typedef struct Parsed
{
	uint64		hash;			/* of its name and clocks */
	Entries		progress;
	Entries		horizon;
	CvgSlice	turn_clock;
	CvgTurn    *turn;			/* NULL if it has none */
} Parsed;

static Parsed
parse_report(const CvgReport *report)
{
	Parsed		p = {0, list_entries(report->progress), list_entries(report->horizon),
	cvg_turn_extract(report->horizon)};
	CvgSlice	hashed[] = {report->node_name, report->progress, report->horizon};

	for (int i = 0; i < lengthof(hashed); i++)
		p.hash = hash_bytes_extended(hashed[i].data, (int) hashed[i].len, p.hash);
	if (p.turn_clock.len > 0)
	{
		p.turn = palloc_object(CvgTurn);
		cvg_turn_decode(p.turn_clock, p.turn);
	}
	return p;
}

/*
 * Store the clocks of a member's new report, unless they are the same as before.  Returns true if
 * somebody must be told at once.  A slot only has room for the origins and members that are known
 * here, so the digest depends on those.
 */
static bool
store_clocks(CvgDb *db, CvgMemberSlot *slot, const CvgReport *report, const Parsed *p)
{
	uint64		digest = hash_combine64(hash_combine64(p->hash, cvg_db_origins(db)->n),
										cvg_members_version(db)) | 1;
	int			known = 0;
	bool		tell;

	if (digest == slot->digest)
		return false;
	slot->digest = digest;
	tell = cvg_remarks_take(db, slot, report);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		int64		seq = value_of(&p->progress, cvg_db_origins(db)->slots[i].replica_id);

		if (seq > slot->progress[i])
			tell |= cvg_remarks_note_progress(db, slot, i);
		known += seq != 0;
		slot->progress[i] = seq;
		slot->horizon[i] = value_of(&p->horizon, cvg_db_origins(db)->slots[i].replica_id);
	}
	slot->lacks_origins = known < p->progress.n &&
		cvg_report_is_partial(&(CvgReport) {.progress = report->progress}, is_known, db);
	return tell;
}

/*
 * The reporter's writes stamped up to its own horizon are in its entries up
 * to last_seq; if we have those, the horizon is ours too.
 */
static void
advance_horizon(CvgDb *db, const CvgReport *report)
{
	CvgOriginSlot *origin = cvg_origin_slot_by_name(db, report->replica_id);
	CvgStamp	horizon = cvg_vclock_get(report->horizon, report->replica_id);

	/* no tombstone is to be forgotten while we copy rows: core/copy/bulk_copy.h */
	if (origin != NULL && origin->id != db->origin && cvg_join_state(db) != CVG_JOIN_COPYING &&
		cvg_horizon_is_ours(origin->seq, report->last_seq) && horizon > origin->horizon)
		origin->horizon = horizon;
}

/* The last entry of an origin that is applied here; under db->lock. */
static int64
progress_of(CvgDb *db, CvgSlice origin)
{
	CvgOriginSlot *slot = cvg_origin_slot_by_name(db, origin);

	return slot != NULL ? slot->seq : 0;
}

/* The sum of all obituaries that this node knows.  The caller holds db->lock. */
static uint64
known_obituaries(const CvgDb *db)
{
	uint64		sum = cvg_db_members(db)->obituaries.sum;

	cvg_foreach_member(m, db)
		sum += m->in_use ? cvg_obituary(cvg_slice_cstring(m->replica_id), m->flags, false) : 0;
	return sum;
}

/* Whom a report has news for. */
typedef struct Wakeups
{
	bool		sessions;		/* that wait for an answer of the member */
	bool		servers;		/* the backends that pass reports on */
	bool		migrators;
	bool		manager;		/* the member wants a link or a connection from us */
	int64		has;			/* commits that wait for our entries up to this one */
} Wakeups;

/* Replace a member's report with a newer one; under db->lock. */
static void
store_report(CvgDb *db, CvgMemberSlot *slot, const CvgReport *report, const Parsed *p, Wakeups *wake)
{
	bool		was_away = slot->returning || is_forgotten(slot);
	int			remark = slot->remarks[CVG_ABOUT_US];
	int64		status = slot->status;
	bool		is_other = slot->generation == 0 || ((slot->flags ^ report->flags) & CVG_REPORT_FORGOTTEN) != 0 ||
		!cvg_slice_eq(cvg_slice_cstring(slot->replica_id), report->replica_id);

	if (!is_forgotten(slot))
		cvg_former_keep(db, slot, report->replica_id);
	if (!cvg_slice_eq(cvg_slice_cstring(slot->replica_id), report->replica_id))
		slot->heard.answered_at = slot->heard.made_at = 0;	/* its entries have other numbers now */
	cvg_id_copy(slot->replica_id, report->replica_id);
	slot->generation = report->generation;
	slot->last_seq = report->last_seq;
	memset(slot->senders, 0, sizeof(slot->senders));
	if ((slot->flags ^ report->flags) & CVG_REPORT_FORGOTTEN)
		cvg_members_version_bump(db);
	slot->obituaries = report->obituaries;
	slot->returning = was_away && cvg_member_is_returning(report, known_obituaries(db));
	slot->received_at = GetCurrentTimestamp();
	wake->servers = store_clocks(db, slot, report, p) || is_other;
	wake->manager = (slot->remarks[CVG_ABOUT_US] & ~remark & CVG_REMARK_KEEPS) != 0 ||
		(slot->status & ~status & CVG_STATUS_CALLS) != 0;

	/* all are to know at once who the members are */
	if (is_other)
		cvg_remarks_tell_all(db);

	/* commits that wait count the members again */
	if ((slot->flags ^ report->flags) & CVG_REPORT_FORGOTTEN)
		wake->has = PG_INT64_MAX;
	slot->flags = report->flags | (slot->lacks_origins ? CVG_REPORT_PARTIAL : 0);
	wake->migrators = cvg_turn_absorb(db, slot, p->turn_clock, p->turn);
	if (is_other || wake->migrators)
		slot->announced = slot->generation;
	cvg_figures_reported(db, slot, slot->received_at);
}

/* Note how recent a report of a member is, which need not be its latest; under db->lock. */
static void
note_freshness(CvgDb *db, CvgMemberSlot *slot, const CvgArrivedReport *arrived, Wakeups *wake)
{
	const CvgReport *report = arrived->report;
	CvgSlice	name = cvg_slice_cstring(db->node_name);
	CvgReply	reply = {arrived->kick, arrived->made_at,
		cvg_heard_up_to(report->horizon, name, cvg_slice_cstring(db->replica_id)),
	cvg_last_stamp(db), cvg_echo_for(report->horizon, name)};
	int			own = cvg_own_slot(db);

	if (arrived->direct)
		slot->direct_at = cvg_boot_clock();
	if (report->dated && arrived->made_at > slot->heard.made_at)
		slot->dated_at = cvg_boot_clock();
	advance_horizon(db, report);
	wake->sessions = cvg_heard_update(&slot->heard, report, reply, &cvg_db_asking(db)->samples,
									  progress_of(db, report->replica_id));

	/* a peer without a link answers a kick by an echo (remarks.c) */
	if (wake->sessions && cvg_db_peers(db)->any_optional)
		slot->heard.kick = Max(slot->heard.kick,
							   (uint64) cvg_samples_time(&cvg_db_asking(db)->kicks, slot->heard.echoed));
	wake->has = own >= 0 ? slot->progress[own] : 0;
}

/*
 * Note that the sender has the member's latest report, if it has sent that; under db->lock.  One
 * without a date does not count, since ours may have one.
 */
static void
note_sender(CvgDb *db, CvgMemberSlot *slot, const CvgArrivedReport *arrived)
{
	const CvgMemberSlot *sender;
	int			k;

	if (arrived->direct || !arrived->report->dated ||
		arrived->report->generation != slot->generation ||
		(sender = cvg_member_slot(db, arrived->sender)) == NULL)
		return;
	k = cvg_member_index(db, sender);
	slot->senders[k / 8] |= 1 << k % 8;
}

void
cvg_member_absorb(CvgDb *db, const CvgArrivedReport *arrived)
{
	const CvgReport *report = arrived->report;
	Parsed		p = parse_report(report);
	CvgMemberSlot *slot = NULL;
	Wakeups		wake = {0};
	int64		claimed;
	CvgAppointment before;
	bool		is_new;
	bool		concerns_lead = false;

	/* a member that never talks to us directly may be the only one with entries that we have lost */
	if ((report->flags & CVG_REPORT_FORGOTTEN) == 0)
		(void) cvg_note_claim(db, report->progress, &claimed);

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (!cvg_slice_eq(cvg_slice_cstring(db->node_name), report->node_name) &&
		!cvg_obituaries_take(db, report))
		slot = cvg_member_slot_make(db, report->node_name, false);
	is_new = slot != NULL &&
		cvg_report_supersedes(report, cvg_slice_cstring(slot->replica_id),
							  slot->generation, slot->flags);
	if (is_new)
	{
		before = slot->appointment;
		store_report(db, slot, report, &p, &wake);
	}
	if (slot != NULL && !is_forgotten(slot))
	{
		note_freshness(db, slot, arrived, &wake);
		note_sender(db, slot, arrived);
		concerns_lead = cvg_lead_hear(db, slot, is_new ? &before : NULL, arrived->direct);
	}
	LWLockRelease(&db->lock);
	if (concerns_lead)
		(void) cvg_lead_settle(db, NULL);
	pfree(p.progress.items);
	pfree(p.horizon.items);
	if (p.turn != NULL)
		pfree(p.turn);
	cvg_reach_wake(db, wake.has);
	if (wake.manager || concerns_lead)
		cvg_wake_manager(db);
	if (wake.migrators)
		cvg_turn_announce(db);
	if (wake.servers)
	{
		ConditionVariableBroadcast(&db->news);
		ConditionVariableBroadcast(&db->hurry);
	}
	if (wake.sessions)
		ConditionVariableBroadcast(&db->changed);
}

typedef struct Newcomer
{
	CvgDb	   *db;
	CvgSlice	name;
} Newcomer;

/* A CvgUnheardFn; under db->lock. */
static bool
is_unheard(CvgSlice origin, int64 seq, void *arg)
{
	Newcomer   *newcomer = arg;
	CvgDb	   *db = newcomer->db;

	if (progress_of(db, origin) >= seq)
		return false;
	cvg_foreach_member(slot, db)
	{
		if (slot->in_use && is_forgotten(slot) && !cvg_slice_eq(cvg_slice_cstring(slot->node_name), newcomer->name) &&
			cvg_is_incarnation(origin, cvg_slice_cstring(slot->node_name)))
			return true;
	}
	for (int i = 0; i < cvg_db_members(db)->obituaries.n; i++)
	{
		if (cvg_is_incarnation(origin, cvg_slice_cstring(cvg_db_members(db)->obituaries.items[i].node_name)))
			return true;
	}
	return false;
}

/* Give a node a slot, or raise an ERROR.  With "expected", that does not make it a member yet. */
static void
admit(CvgDb *db, CvgSlice node_name, CvgSlice replica_id, CvgSlice progress, CvgSlice past,
	  CvgPeerSlot *link, bool expected)
{
	Newcomer	newcomer = {db, node_name};
	CvgMemberSlot *slot;
	CvgWelcome	admission = CVG_WELCOME;
	char		dead[CVG_NAME_LEN] = "";

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_member_slot_make(db, node_name, expected);
	if (slot != NULL)
	{
		CvgSlice	id = cvg_slice_cstring(slot->replica_id);
		uint8		flags = slot->flags | (slot->returning ? CVG_MEMBER_RETURNING : 0);

		admission = cvg_member_admission(id, flags, replica_id, progress, past,
										 progress_of(db, id), is_unheard, &newcomer);
		if (slot->branch != 0 && is_forgotten(slot))
			admission = CVG_REMOVED;	/* a branch does not return under a new replica id */
		strlcpy(dead, slot->replica_id, CVG_NAME_LEN);
	}
	if (slot != NULL && admission == CVG_WELCOME && link != NULL)
		link->admitted = true;
	LWLockRelease(&db->lock);

	if (slot == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too many members"),
				 errdetail("A node can have at most %d other members, and remember %d removed ones besides. "
						   "The nodes of one server can have %d members together.",
						   CVG_MAX_MEMBERS, CVG_MAX_OBITUARIES, CVG_MEMBER_CLOCKS)));
	if (admission != CVG_WELCOME)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 MyBackendType == B_BACKEND ? cvg_errcause(CVG_CAUSE_REMOVED) : 0,
				 errmsg("node \"%.*s\" was removed by converge.forget_peer()", CVG_SLICE_ARGS(node_name)),
				 admission == CVG_REMOVED ? 0 : admission == CVG_REMOVED_OTHERS ?
				 errdetail("It has changes from another node that was removed.") :
				 errdetail("It has changes from its former replica id \"%s\" that no other node has.", dead),
				 errhint("To rejoin, use an empty database and a different converge.node_name.")));
}

void
cvg_member_check_admission(CvgDb *db, const CvgHello *hello)
{
	admit(db, hello->node_name, hello->replica_id, hello->progress, hello->past, NULL, true);
}

void
cvg_member_admit(CvgDb *db, CvgSlice node_name, CvgSlice replica_id,
				 CvgSlice progress, CvgSlice past, CvgPeerSlot *link)
{
	admit(db, node_name, replica_id, progress, past, link, false);
	if (cvg_vclock_get(progress, replica_id) > 0)
		cvg_renumbering_note(db, past, replica_id, cvg_vclock_get(progress, replica_id));
}

/*
 * Of two measurements that agree, keep the more exact one.  If they disagree, a clock
 * was set, and the newer one counts.
 */
static bool
is_better(const CvgMemberSlot *slot, const CvgClockOf *clock, TimestampTz now)
{
	int64		error = slot->clock_error + Max(now - slot->clock_at, 0) / CVG_CLOCK_DRIFT;
	int64		apart = clock->ahead - slot->clock_ahead;

	return slot->clock_at == 0 || clock->error <= error ||
		Max(apart, -apart) > clock->error + error;
}

void
cvg_member_note_clock(CvgDb *db, const CvgClockOf *clock)
{
	TimestampTz now = GetCurrentTimestamp();
	CvgMemberSlot *slot;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_member_slot(db, clock->node_name);
	if (slot != NULL && is_better(slot, clock, now))
	{
		slot->clock_ahead = clock->ahead;
		slot->clock_error = clock->error;
		slot->clock_at = now;
	}
	LWLockRelease(&db->lock);
}

/* ----------------------------------------------------------------
 *		Reporting
 * ----------------------------------------------------------------
 */

/* May our receiver still apply what comes from the node?  Under db->lock. */
static bool
takes_from(CvgDb *db, const CvgMemberSlot *slot)
{
	for (int i = 0; i < cvg_peer_slots_used(db); i++)
	{
		const CvgPeerSlot *peer = &cvg_db_peers(db)->slots[i];

		if (peer->admitted && strcmp(peer->name, slot->node_name) == 0)
			return true;
	}
	return false;
}

/*
 * Others keep the progress of the report with the highest number, and answers to their polls from
 * any report.  So reports are made one at a time: else one with a lower number could be read later,
 * and its answer would be taken together with older progress.
 */
void
cvg_member_own_report(CvgDb *db, CvgReport *report)
{
	int64		at = cvg_boot_clock();
	CvgSlice	remarks;
	CvgSlice	turn;
	XLogRecPtr	lsn;
	int			nodes = 1;

	memset(report, 0, sizeof(*report));
	LWLockAcquire(&db->report_lock, LW_EXCLUSIVE);
	report->generation = cvg_report_number(db);
	remarks = cvg_remarks_own(db, report->generation, at);
	turn = cvg_turn_to_report(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	report->obituaries = cvg_db_members(db)->obituaries.sum;
	cvg_foreach_member(m, db)
	{
		if (m->in_use && is_forgotten(m))
			report->obituaries += cvg_obituary(cvg_slice_cstring(m->replica_id), m->flags,
											   takes_from(db, m));
		nodes += cvg_member_has_data(m);
	}
	LWLockRelease(&db->lock);
	report->horizon = cvg_reported_horizon(db, nodes, &report->last_seq);
	report->progress = cvg_progress_clock(db);
	remarks = cvg_remarks_on_views(db, remarks);
	report->horizon = cvg_horizon_with(cvg_horizon_with(report->horizon, remarks), turn);
	LWLockRelease(&db->report_lock);

	/* the clocks were read before the positions, which cover them */
	lsn = cvg_committed_lsn(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	lsn = Max(lsn, cvg_db_origins(db)->apply_lsn);
	report->node_name = cvg_slice_cstring(pstrdup(db->node_name));
	report->replica_id = cvg_slice_cstring(pstrdup(db->replica_id));
	LWLockRelease(&db->lock);
	if (!XLogRecPtrIsInvalid(lsn))
		XLogFlush(lsn);
}

CvgSlice
cvg_member_greeting(const CvgReport *self, uint64 boot_id, CvgSlice past)
{
	CvgHello	hello = {
		.protocol = CVG_PROTOCOL_VERSION,
		.node_name = self->node_name,
		.replica_id = self->replica_id,
		.boot_id = boot_id,
		.now = GetCurrentTimestamp(),
		.last_seq = self->last_seq,
		.progress = self->progress,
		.past = past,
		.version = cvg_slice_cstring(CVG_VERSION)
	};
	CvgBuf		buf = cvg_new_buf();

	cvg_hello_encode(&hello, &buf);
	return cvg_buf_slice(&buf);
}

CvgSlice
cvg_member_own_greeting(CvgDb *db)
{
	CvgReport	self;

	cvg_member_own_report(db, &self);
	return cvg_member_greeting(&self, db->boot_id, cvg_past_clock(db));
}

CvgReport
cvg_report_of_slot(const CvgMemberSlot *slot, const CvgOriginTable *origins)
{
	return (CvgReport) {
		.node_name = cvg_slice_cstring(pstrdup(slot->node_name)),
		.replica_id = cvg_slice_cstring(pstrdup(slot->replica_id)),
		.generation = slot->generation,
		.last_seq = slot->last_seq,
		.progress = origins != NULL ? cvg_clock_by_origin(origins, slot->progress) : cvg_slice(NULL, 0),
		.horizon = origins != NULL ? cvg_clock_by_origin(origins, slot->horizon) : cvg_slice(NULL, 0),
		.obituaries = slot->obituaries,
		.flags = slot->flags
	};
}

/* ----------------------------------------------------------------
 *		Membership on disk
 * ----------------------------------------------------------------
 */

static void
load_member(CvgDb *db, const CvgMemberRow *row)
{
	CvgStamp	generation = cvg_stamp_now(db);
	CvgReport	saved = {.node_name = cvg_slice_cstring(row->node_name),.replica_id = cvg_slice_cstring(row->replica_id),
	.generation = generation,.flags = row->forgotten ? CVG_REPORT_FORGOTTEN : 0};
	CvgMemberSlot *slot;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_member_slot(db, cvg_slice_cstring(row->node_name));
	if (slot == NULL && strlen(row->node_name) < CVG_NAME_LEN &&
		strlen(row->replica_id) < CVG_NAME_LEN && strcmp(row->node_name, db->node_name) != 0 &&
		cvg_obituary_find(db, saved.node_name) == NULL && !cvg_obituaries_take(db, &saved))
	{
		slot = cvg_member_slot_make(db, cvg_slice_cstring(row->node_name), false);
		if (slot != NULL)
			cvg_id_copy(slot->replica_id, cvg_slice_cstring(row->replica_id));
	}

	/* it is a real member: it answered before this server started */
	if (slot != NULL)
		slot->expected = false;

	/* forget_peer() was called: the slot becomes the obituary */
	if (slot != NULL && row->forgotten && !is_forgotten(slot) &&
		strcmp(slot->replica_id, row->replica_id) == 0)
	{
		slot->flags |= CVG_REPORT_FORGOTTEN;
		cvg_members_version_bump(db);
		slot->generation = Max(generation, slot->generation + 1);
	}
	LWLockRelease(&db->lock);
}

void
cvg_members_mark_witnesses(CvgDb *db)
{
	List	   *witnesses = cvg_roster_witnesses();
	bool		changed = false;
	bool		own = false;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	foreach_ptr(char, name, witnesses)
		own |= strcmp(name, db->node_name) == 0;
	cvg_standing(db)->witness = own;	/* in one step: readers take no lock */
	for (CvgMemberSlot *slot = cvg_db_members(db)->slots; slot < cvg_db_members(db)->slots + cvg_db_members(db)->n; slot++)
	{
		bool		witness = false;

		foreach_ptr(char, name, witnesses)
			witness |= slot->in_use && strcmp(name, slot->node_name) == 0;
		changed |= slot->witness != witness;
		slot->witness = witness;
	}
	if (changed)
		cvg_members_version_bump(db);
	LWLockRelease(&db->lock);
	if (changed)
		cvg_reach_wake(db, PG_INT64_MAX);
}

void
cvg_members_mark_branches(CvgDb *db)
{
	foreach_ptr(CvgBranch, branch, cvg_branches())
		cvg_branch_publish(db, branch);
}

void
cvg_members_load(CvgDb *db)
{
	uint64		n;
	CvgMemberRow *rows = cvg_member_rows(&n);

	cvg_members_mark_branches(db);
	for (uint64 i = 0; i < n; i++)
		load_member(db, &rows[i]);
	cvg_versions_load(db);
	cvg_members_mark_witnesses(db);

	/* drop the expected members that are no longer configured as peers */
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (CvgMemberSlot *slot = cvg_db_members(db)->slots; slot < cvg_db_members(db)->slots + CVG_MAX_MEMBERS; slot++)
	{
		if (!slot->in_use || !slot->expected || cvg_peer_slot(db, slot->node_name) != NULL)
			continue;
		cvg_member_slot_clear(slot);
		cvg_members_version_bump(db);
	}
	LWLockRelease(&db->lock);
	cvg_reach_wake(db, PG_INT64_MAX);	/* fewer may be enough now */
}

/* Fill in the rows that converge.members should have.  Returns a hash of all that is saved of members. */
static uint64
rows_to_save(CvgDb *db, CvgMemberRow *rows, int *nrows)
{
	uint64		hash = 1;
	int			n = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (const CvgMemberSlot *slot = cvg_db_members(db)->slots; slot < cvg_db_members(db)->slots + CVG_MAX_MEMBERS; slot++)
	{
		if (!slot->in_use || slot->expected)
			continue;
		hash = hash_combine64(hash, cvg_hash_string(slot->node_name));
		hash = hash_combine64(hash, cvg_hash_string(slot->replica_id) + is_forgotten(slot));
		hash = hash_combine64(hash, slot->release);
		rows[n++] = (CvgMemberRow) {pstrdup(slot->node_name), pstrdup(slot->replica_id), is_forgotten(slot)};
	}
	hash = hash_combine64(hash, cvg_db_members(db)->obituaries.sum);
	for (int i = 0; i < cvg_db_members(db)->obituaries.n; i++)
	{
		const CvgObituary *dead = &cvg_db_members(db)->obituaries.items[i];

		rows[n++] = (CvgMemberRow) {pstrdup(dead->node_name), pstrdup(dead->replica_id), true};
	}
	LWLockRelease(&db->lock);
	*nrows = n;
	return hash;
}

void
cvg_members_save(CvgDb *db)
{
	static uint64 saved = 0;
	CvgMemberRow rows[CVG_MAX_MEMBERS + CVG_MAX_OBITUARIES];
	const char *forgotten[lengthof(rows)];
	int			nforgotten = 0;
	uint64		hash;
	int			n;

	if (rows_to_save(db, rows, &n) == saved)
		return;
	cvg_sql_begin();
	cvg_member_rows_lock();
	hash = rows_to_save(db, rows, &n);
	for (int i = 0; i < n; i++)
	{
		cvg_member_row_write(&rows[i]);
		if (rows[i].forgotten)
			forgotten[nforgotten++] = rows[i].node_name;
	}
	cvg_versions_save(db);
	if (!cvg_peer_list_prune(forgotten, nforgotten))
		hash = 0;				/* try again */
	cvg_sql_end();
	saved = hash;
}

void
cvg_member_expect(CvgDb *db, const char *node_name, bool is_branch)
{
	CvgMemberSlot *slot;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_member_slot_make(db, cvg_slice_cstring(node_name), true);
	if (slot != NULL)
		cvg_member_set_branch(db, slot, CVG_BRANCH_LISTED, is_branch);
	LWLockRelease(&db->lock);
}

/* ----------------------------------------------------------------
 *		What all members have
 * ----------------------------------------------------------------
 */

/* The members at one moment, so that nothing that may fail is done under the lock. */
typedef struct GroupCopy
{
	CvgOriginTable origins;
	CvgObituaries obituaries;
	int			n;
	CvgMemberSlot members[CVG_MAX_MEMBERS];
	bool		taking[CVG_MAX_MEMBERS];
	CvgMemberClocks clocks[FLEXIBLE_ARRAY_MEMBER];
} GroupCopy;

/* Return a palloc'ed copy of the members, except witnesses that were not removed. */
static GroupCopy *
copy_members(CvgDb *db)
{
	GroupCopy  *copy;

	/* start again if a slot is added before we have the lock */
	for (;;)
	{
		int			room = cvg_db_members_unlocked(db)->n;

		copy = palloc(offsetof(GroupCopy, clocks) + room * sizeof(CvgMemberClocks));
		LWLockAcquire(&db->lock, LW_SHARED);
		if (cvg_db_members(db)->n <= room)
			break;
		LWLockRelease(&db->lock);
		pfree(copy);
	}
	memcpy(&copy->obituaries, &cvg_db_members(db)->obituaries,
		   offsetof(CvgObituaries, items) + sizeof(CvgObituary) * cvg_db_members(db)->obituaries.n);
	copy->origins.n = cvg_db_origins(db)->n;
	memcpy(copy->origins.slots, cvg_db_origins(db)->slots, sizeof(CvgOriginSlot) * cvg_db_origins(db)->n);
	copy->n = 0;
	cvg_foreach_member(m, db)
	{
		if (!m->in_use || (m->witness && !is_forgotten(m)))
			continue;
		cvg_member_copy(&copy->members[copy->n], m, &copy->clocks[copy->n], copy->origins.n);
		copy->taking[copy->n++] = takes_from(db, m);
	}
	LWLockRelease(&db->lock);
	return copy;
}

CvgMember *
cvg_members_known(CvgDb *db, int *nmembers)
{
	GroupCopy  *copy = copy_members(db);
	CvgMember  *members = palloc0(sizeof(CvgMember) * (copy->n + copy->obituaries.n + 1));
	int			n = 0;

	for (int i = 0; i < copy->obituaries.n; i++)
		members[n++].report = cvg_obituary_report(&copy->obituaries.items[i]);
	for (int i = 0; i < copy->n; i++)
	{
		members[n].report = cvg_report_of_slot(&copy->members[i], &copy->origins);
		members[n++].taking = copy->taking[i];
	}
	pfree(copy);
	*nmembers = n;
	return members;
}

bool
cvg_covers_members(CvgDb *db, uint64 kick)
{
	int64		applied[CVG_MAX_ORIGINS];
	bool		all = true;

	cvg_note_wait(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		applied[i] = cvg_db_origins(db)->slots[i].id == db->origin ? PG_INT64_MAX : cvg_db_origins(db)->slots[i].seq;
	for (int i = 0; i < cvg_db_members(db)->n && all; i++)
	{
		const CvgMemberSlot *m = &cvg_db_members(db)->slots[i];
		const CvgPeerSlot *peer = m->in_use ? cvg_peer_slot(db, m->node_name) : NULL;
		bool		in_touch = m->server_pid != 0 || (peer != NULL && peer->state == CVG_PEER_STREAMING) ||
			cvg_peer_is_relayed(db, m);

		all = !m->in_use || m->witness || m->branch != 0 ||
			cvg_member_is_covered(&(CvgMemberReport) {&m->heard, m->flags, m->progress}, in_touch, kick, applied, cvg_db_origins(db)->n);
	}
	LWLockRelease(&db->lock);
	return all;
}

bool
cvg_members_stable(CvgDb *db, CvgStamp limit, CvgSlice *stable)
{
	CvgSlice	old = cvg_stable_clock(db);
	CvgSlice	horizon = cvg_horizon_clock(db, NULL);
	int			nmembers;
	CvgMember  *members = cvg_members_known(db, &nmembers);
	char		node_name[CVG_NAME_LEN];
	CvgBuf		out = cvg_new_buf();
	bool		grew;

	LWLockAcquire(&db->lock, LW_SHARED);
	strlcpy(node_name, db->node_name, CVG_NAME_LEN);
	LWLockRelease(&db->lock);

	/* progress read after the reports is progress that they may rely on */
	if (cvg_members_advance(old, horizon, cvg_slice_cstring(node_name), members, nmembers,
							cvg_progress_clock(db), limit, &grew, &out) != CVG_OK)
		cvg_report_stable_too_large();
	*stable = cvg_buf_slice(&out);
	return grew;
}
