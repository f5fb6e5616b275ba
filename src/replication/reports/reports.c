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
#include "node/backend/errors.h"
#include "node/catalog/members.h"
#include "node/catalog/roster.h"
#include "node/catalog/versions.h"
#include "node/peer/peer_list.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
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
#include "replication/reports/reports.h"
#include "storage/condition_variable.h"
#include "storage/log/commit_wait.h"
#include "storage/log/identity.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* The least time between passing on the reports of others over one connection. */
#define PASS_ON_MS		200

/* At this rate, the marks that are kept reach further back than a report is on its way. */
#define MARKS_PER_HEARTBEAT	4

/* ----------------------------------------------------------------
 *		Echoes
 *
 * Echoes are the questions and answers between nodes that are not linked (core/members/heard.h).  A node
 * wants them while there is a member that does not pull from it; all others answer a kick.  So in a full
 * mesh none are sent.  They travel in the horizon clocks of reports.  No member is told the same news
 * twice, so passing them on comes to an end.
 * ----------------------------------------------------------------
 */

/* The echoes of one report.  Names are copied, so that they outlive the lock. */
typedef struct Echoes
{
	int			n;
	CvgClockEntry entries[CVG_MAX_MEMBERS + 1];
	char		ids[CVG_MAX_MEMBERS + 1][CVG_NAME_LEN];
} Echoes;

static void
add_echo(Echoes *echoes, const char *node_name, CvgStamp value)
{
	if (value == 0)
		return;
	echoes->entries[echoes->n].id = cvg_echo_id(cvg_slice_cstring(node_name), echoes->ids[echoes->n]);
	echoes->entries[echoes->n++].value = value;
}

/* The echoes of our next report, whose generation was drawn at "at" or later.  Call before its clocks are read. */
static void
own_echoes(CvgDb *db, CvgStamp generation, int64 at, Echoes *echoes)
{
	bool		wants;

	echoes->n = 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	wants = cvg_db_asking(db)->loud_until > at;
	cvg_foreach_member(m, db)
	{
		if (!cvg_member_counts(m))
			continue;
		wants |= cvg_needs_echoes(cvg_reported_lately(m->received_at), m->server_pid != 0);
		if (m->asks != 0)
			add_echo(echoes, m->node_name, m->generation);
	}
	wants = wants && cvg_stamp_lasts(generation, cvg_stamp_ceiling(db), GetCurrentTimestamp());
	if (wants)
		add_echo(echoes, db->node_name, Max(cvg_db_asking(db)->latest, CVG_ASKS_NOTHING));
	LWLockRelease(&db->lock);
	if (!wants)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_samples_add(&cvg_db_asking(db)->samples, generation, at,
				  cvg_heartbeat_interval_ms * INT64CONST(1000) / MARKS_PER_HEARTBEAT);
	LWLockRelease(&db->lock);
}

/* The horizon clock with these echoes and this turn.  If they are too many, others do without. */
static CvgSlice
join_echoes(Echoes *echoes, CvgSlice turn, CvgSlice horizon)
{
	if (echoes->n > 0)
		horizon = cvg_horizon_with(horizon, cvg_make_clock(echoes->entries, echoes->n));
	return cvg_horizon_with(horizon, turn);
}

/* Take in the echoes of a member's new report, under db->lock.  True if somebody must be told at once. */
static bool
take_echoes(CvgDb *db, CvgMemberSlot *member, const CvgReport *report)
{
	int			x = cvg_member_index(db, member);
	CvgStamp	now[CVG_MAX_MEMBERS] = {0};	/* by the slots of their nodes */
	CvgStamp	asks[CVG_MAX_MEMBERS];
	uint64		pulls = 0;
	CvgNews		news;

	cvg_vclock_foreach(entry, report->horizon)
	{
		CvgMemberSlot *m = entry.id.data[0] != '~' ? NULL : cvg_member_slot(db, cvg_slice(entry.id.data + 1, entry.id.len - 1));

		if (m != NULL)
			now[cvg_member_index(db, m)] = entry.value;
	}
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		asks[i] = cvg_db_members(db)->slots[i].in_use ? cvg_db_members(db)->slots[i].asks : 0;
		pulls |= (uint64) (cvg_db_members(db)->slots[i].server_pid != 0) << i;
	}
	news = cvg_heard_news(x, member->echoes, now, asks, pulls, cvg_db_members(db)->n);
	memcpy(member->echoes, now, sizeof(now));
	member->asks = now[x];
	if (news.all)
		pg_atomic_fetch_add_u64(&cvg_db_asking(db)->told, 1);
	for (int i = 0; i < cvg_db_members(db)->n; i++)
		cvg_db_members(db)->slots[i].told += news.members >> i & 1;
	return news.all || news.members != 0;
}

uint64
cvg_echoes_told(CvgDb *db, const CvgMemberSlot *member)
{
	return pg_atomic_read_u64(&cvg_db_asking_unlocked(db)->told) + (member != NULL ? member->told : 0);
}

/* ----------------------------------------------------------------
 *		Taking in reports
 * ----------------------------------------------------------------
 */

static bool
is_forgotten(const CvgMemberSlot *slot)
{
	return (slot->flags & CVG_REPORT_FORGOTTEN) != 0;
}

/* A CvgKnownFn; under db->lock. */
static bool
is_known(CvgSlice origin, void *arg)
{
	return cvg_origin_slot_by_name((CvgDb *) arg, origin) != NULL;
}

/* A slot's clocks only have room for the origins that are known here. */
static void
copy_clocks(CvgDb *db, CvgMemberSlot *slot, const CvgReport *report)
{
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		CvgSlice	id = cvg_slice_cstring(cvg_db_origins(db)->slots[i].replica_id);

		slot->progress[i] = cvg_vclock_get(report->progress, id);
		slot->horizon[i] = cvg_vclock_get(report->horizon, id);
	}
	if (cvg_report_is_partial(report, is_known, db))
		slot->flags |= CVG_REPORT_PARTIAL;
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

void
cvg_member_absorb(CvgDb *db, const CvgReport *report, uint64 fresh_kick, int64 sent_at)
{
	CvgMemberSlot *slot;
	bool		wake = false;
	bool		tell = false;
	bool		turned = false;
	int64		has = 0;
	int			own;
	int64		claimed;
	CvgSlice	turn_clock = cvg_turn_extract(report->horizon);
	CvgTurn    *turn = turn_clock.len > 0 ? palloc_object(CvgTurn) : NULL;

	if (turn != NULL)
		cvg_turn_decode(turn_clock, turn);

	/* a member that never talks to us directly may be the only one with entries that we have lost */
	if ((report->flags & CVG_REPORT_FORGOTTEN) == 0)
		(void) cvg_note_claim(db, report->progress, &claimed);

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (cvg_slice_eq(cvg_slice_cstring(db->node_name), report->node_name) ||
		cvg_obituaries_take(db, report))
	{
		LWLockRelease(&db->lock);
		return;
	}
	slot = cvg_member_slot_make(db, report->node_name, false);
	if (slot != NULL &&
		cvg_report_supersedes(report, cvg_slice_cstring(slot->replica_id),
							  slot->generation, slot->flags))
	{
		bool		was_away = slot->returning || is_forgotten(slot);

		if (!is_forgotten(slot))
			cvg_former_keep(db, slot, report->replica_id);
		if (!cvg_slice_eq(cvg_slice_cstring(slot->replica_id), report->replica_id))
			slot->heard.answered_at = 0;	/* its entries have other numbers now */
		cvg_id_copy(slot->replica_id, report->replica_id);
		slot->generation = report->generation;
		slot->last_seq = report->last_seq;
		if ((slot->flags ^ report->flags) & CVG_REPORT_FORGOTTEN)
		{
			cvg_members_version_bump(db);
			has = PG_INT64_MAX; /* commits that wait count the members again */
		}
		slot->flags = report->flags;
		slot->obituaries = report->obituaries;
		slot->returning = was_away && cvg_member_is_returning(report, known_obituaries(db));
		slot->received_at = GetCurrentTimestamp();
		copy_clocks(db, slot, report);
		tell = take_echoes(db, slot, report);
		turned = cvg_turn_absorb(db, slot, turn_clock, turn);
		cvg_figures_reported(db, slot, slot->received_at);
	}
	if (slot != NULL && !is_forgotten(slot))
	{
		CvgReply	reply = {fresh_kick, sent_at,
		cvg_heard_up_to(report->horizon, cvg_slice_cstring(db->node_name), cvg_slice_cstring(db->replica_id)),
		cvg_last_stamp(db), cvg_echo_for(report->horizon, cvg_slice_cstring(db->node_name))};

		advance_horizon(db, report);
		wake = cvg_heard_update(&slot->heard, report, reply, &cvg_db_asking(db)->samples, progress_of(db, report->replica_id));
		own = cvg_own_slot(db);
		has = own >= 0 ? slot->progress[own] : 0;
	}
	LWLockRelease(&db->lock);
	if (turn != NULL)
		pfree(turn);
	cvg_reach_wake(db, has);
	if (turned)
		cvg_turn_announce(db);
	if (tell)
	{
		ConditionVariableBroadcast(&db->news);
		ConditionVariableBroadcast(&db->hurry);
	}

	/* wake the sessions that wait for an answer of this member */
	if (wake)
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
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgMemberSlot *slot = &cvg_db_members(db)->slots[i];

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

void
cvg_member_admit(CvgDb *db, CvgSlice node_name, CvgSlice replica_id,
				 CvgSlice progress, CvgSlice past, CvgPeerSlot *link)
{
	Newcomer	newcomer = {db, node_name};
	CvgMemberSlot *slot;
	CvgWelcome	admission = CVG_WELCOME;
	char		dead[CVG_NAME_LEN] = "";

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_member_slot_make(db, node_name, false);
	if (slot != NULL)
	{
		CvgSlice	id = cvg_slice_cstring(slot->replica_id);
		uint8		flags = slot->flags | (slot->returning ? CVG_MEMBER_RETURNING : 0);

		admission = cvg_member_admission(id, flags, replica_id, progress, past,
										 progress_of(db, id), is_unheard, &newcomer);
		strlcpy(dead, slot->replica_id, CVG_NAME_LEN);
	}
	if (slot != NULL && admission == CVG_WELCOME && link != NULL)
		link->admitted = true;
	LWLockRelease(&db->lock);

	if (slot == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too many members"),
				 errdetail("A node can have at most %d other members, and remember %d removed ones besides.",
						   CVG_MAX_MEMBERS, CVG_MAX_OBITUARIES)));
	if (admission != CVG_WELCOME)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("node \"%.*s\" was removed by converge.forget_peer()", CVG_SLICE_ARGS(node_name)),
				 admission == CVG_REMOVED ? 0 : admission == CVG_REMOVED_OTHERS ?
				 errdetail("It has changes from another node that was removed.") :
				 errdetail("It has changes from its former replica id \"%s\" that no other node has.", dead),
				 errhint("To rejoin, use an empty database and a different converge.node_name.")));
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

void
cvg_member_keep_past(CvgSlice *kept, CvgSlice past)
{
	void	   *copy = MemoryContextAlloc(TopMemoryContext, past.len);

	memcpy(copy, past.data, past.len);
	if (kept->data != NULL)
		pfree((void *) kept->data);
	*kept = cvg_slice(copy, past.len);
}

/* ----------------------------------------------------------------
 *		Reporting
 * ----------------------------------------------------------------
 */

/* See copy_members(). */
typedef struct GroupCopy
{
	CvgOriginTable origins;
	CvgPeerSlot peers[CVG_MAX_PEERS];
	CvgMemberSlot members[CVG_MAX_MEMBERS];
	CvgObituaries obituaries;
	CvgSlice	turns[CVG_MAX_MEMBERS];
	uint8		turn_bytes[CVG_TURNS_SIZE];
} GroupCopy;

/* May our receiver still apply what comes from the node?  Under db->lock. */
static bool
takes_from(const CvgPeerSlot *peers, const CvgMemberSlot *slot)
{
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		if (peers[i].admitted && strcmp(peers[i].name, slot->node_name) == 0)
			return true;
	}
	return false;
}

/*
 * Our own report, palloc'ed.  Flushes WAL, so that what it reports is durable.
 *
 * Others keep the progress of the report with the highest number, and answers to their polls from
 * any report.  So reports are made one at a time: else one with a lower number could be read later,
 * and its answer would be taken together with older progress.
 */
static void
own_report(CvgDb *db, CvgReport *report)
{
	int64		at = cvg_boot_clock();
	Echoes		echoes;
	CvgSlice	turn;
	XLogRecPtr	lsn;

	memset(report, 0, sizeof(*report));
	LWLockAcquire(&db->report_lock, LW_EXCLUSIVE);
	report->generation = cvg_report_number(db);
	own_echoes(db, report->generation, at, &echoes);
	turn = cvg_turn_to_report(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	report->obituaries = cvg_db_members(db)->obituaries.sum;
	for (const CvgMemberSlot *slot = cvg_db_members(db)->slots; slot < cvg_db_members(db)->slots + cvg_db_members(db)->n; slot++)
	{
		if (slot->in_use)
			report->obituaries += cvg_obituary(cvg_slice_cstring(slot->replica_id), slot->flags, takes_from(cvg_db_peers(db)->slots, slot));
	}
	LWLockRelease(&db->lock);
	report->horizon = join_echoes(&echoes, turn, cvg_horizon_clock(db, &report->last_seq));
	report->progress = cvg_progress_clock(db);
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

	own_report(db, &self);
	return cvg_member_greeting(&self, db->boot_id, cvg_past_clock(db));
}

/* A member's report, from a copy of its slot. */
static void
report_of(const GroupCopy *copy, const CvgMemberSlot *slot, CvgReport *report)
{
	report->node_name = cvg_slice_cstring(pstrdup(slot->node_name));
	report->replica_id = cvg_slice_cstring(pstrdup(slot->replica_id));
	report->generation = slot->generation;
	report->last_seq = slot->last_seq;
	report->progress = cvg_clock_by_origin(&copy->origins, slot->progress);
	report->horizon = cvg_clock_by_origin(&copy->origins, slot->horizon);
	report->obituaries = slot->obituaries;
	report->flags = slot->flags;
}

StaticAssertDecl(CVG_MAX_MEMBERS <= 64, "a set of members has one bit for each slot");

/*
 * A private copy of these members and of the origins, so that nothing that may fail is done under the
 * lock. The rest of the struct is large, and is left unset.
 */
static GroupCopy *
copy_members(CvgDb *db, uint64 members)
{
	GroupCopy  *copy = palloc(sizeof(GroupCopy));
	uint8	   *next_turn = copy->turn_bytes;

	LWLockAcquire(&db->lock, LW_SHARED);
	memcpy(&copy->obituaries, &cvg_db_members(db)->obituaries,
		   offsetof(CvgObituaries, items) + sizeof(CvgObituary) * cvg_db_members(db)->obituaries.n);
	copy->origins.n = cvg_db_origins(db)->n;
	memcpy(copy->origins.slots, cvg_db_origins(db)->slots, sizeof(CvgOriginSlot) * cvg_db_origins(db)->n);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		copy->peers[i].admitted = cvg_db_peers(db)->slots[i].admitted;
		strlcpy(copy->peers[i].name, cvg_db_peers(db)->slots[i].name, CVG_NAME_LEN);
	}
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		copy->members[i].in_use = cvg_db_members(db)->slots[i].in_use && (members >> i & 1) != 0;
		if (copy->members[i].in_use)
		{
			CvgSlice	turn = cvg_turn_of_member(db, &cvg_db_members(db)->slots[i]);

			cvg_member_copy(&copy->members[i], &cvg_db_members(db)->slots[i], cvg_db_origins(db)->n);
			copy->turns[i] = cvg_slice(memcpy(next_turn, turn.data, turn.len), turn.len);
			next_turn += turn.len;
		}
		else
			strlcpy(copy->members[i].node_name, cvg_db_members(db)->slots[i].node_name, CVG_NAME_LEN);
	}
	LWLockRelease(&db->lock);
	return copy;
}

/* Whose reports have not been passed on yet?  The recipient's own is left out. */
static uint64
find_news(CvgDb *db, const char *to, CvgPassedOn *passed, bool *obituaries)
{
	uint64		news = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	*obituaries = passed->obituaries != cvg_db_members(db)->obituaries.version;
	passed->obituaries = cvg_db_members(db)->obituaries.version;
	if (*obituaries)
		memset(passed->generation, 0, sizeof(passed->generation));
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		const CvgMemberSlot *slot = &cvg_db_members(db)->slots[i];

		/* one that never reported is passed on too: it is a member */
		if (slot->in_use && !slot->expected && slot->generation >= passed->generation[i] &&
			strcmp(slot->node_name, to) != 0)
			news |= UINT64CONST(1) << i;
	}
	LWLockRelease(&db->lock);
	return news;
}

CvgReport *
cvg_member_reports(CvgDb *db, const char *to, CvgPassedOn *passed, int *nreports)
{
	CvgReport  *reports = palloc(sizeof(CvgReport) * (CVG_MAX_MEMBERS + 1));
	TimestampTz now = GetCurrentTimestamp();
	uint64		told;
	Echoes		echoes;
	uint64		news;
	bool		obituaries;
	GroupCopy  *copy;
	int			n = 1;

	/* read this before the reports that it is about */
	LWLockAcquire(&db->lock, LW_SHARED);
	told = cvg_echoes_told(db, cvg_member_slot(db, cvg_slice_cstring(to)));
	LWLockRelease(&db->lock);
	own_report(db, &reports[0]);
	*nreports = n;
	if (cvg_standing(db)->witness || (!cvg_has_passed(passed->at, now, PASS_ON_MS) && told == passed->told))
		return reports;
	passed->at = now;
	passed->told = told;
	news = find_news(db, to, passed, &obituaries);
	if (news == 0 && !obituaries)
		return reports;
	copy = copy_members(db, news);
	if (obituaries)
		reports = repalloc(reports, sizeof(CvgReport) * CVG_MAX_REPORTS);
	for (int i = 0; obituaries && i < copy->obituaries.n; i++)
		reports[n++] = cvg_obituary_report(&copy->obituaries.items[i]);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgMemberSlot *slot = &copy->members[i];

		if (!slot->in_use)
			continue;
		report_of(copy, slot, &reports[n]);
		echoes.n = 0;
		for (int k = 0; k < CVG_MAX_MEMBERS; k++)
			add_echo(&echoes, copy->members[k].node_name, slot->echoes[k]);
		reports[n].horizon = join_echoes(&echoes, copy->turns[i], reports[n].horizon);
		n++;
		passed->generation[i] = slot->generation + 1;
	}
	pfree(copy);
	*nreports = n;
	return reports;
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
cvg_members_load(CvgDb *db)
{
	uint64		n;
	CvgMemberRow *rows = cvg_member_rows(&n);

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
		memset(slot, 0, sizeof(CvgMemberSlot));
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
cvg_member_expect(CvgDb *db, const char *node_name)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	(void) cvg_member_slot_make(db, cvg_slice_cstring(node_name), true);
	LWLockRelease(&db->lock);
}

/* ----------------------------------------------------------------
 *		What all members have
 * ----------------------------------------------------------------
 */

CvgMember *
cvg_members_known(CvgDb *db, int *nmembers)
{
	GroupCopy  *copy = copy_members(db, PG_UINT64_MAX);
	CvgMember  *members = palloc0(sizeof(CvgMember) * (CVG_MAX_MEMBERS + copy->obituaries.n));
	int			n = 0;

	for (int i = 0; i < copy->obituaries.n; i++)
		members[n++].report = cvg_obituary_report(&copy->obituaries.items[i]);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgMemberSlot *slot = &copy->members[i];

		if (!slot->in_use || (slot->witness && !is_forgotten(slot)))
			continue;
		report_of(copy, slot, &members[n].report);
		members[n++].taking = takes_from(copy->peers, slot);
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

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		applied[i] = cvg_db_origins(db)->slots[i].id == db->origin ? PG_INT64_MAX : cvg_db_origins(db)->slots[i].seq;
	for (int i = 0; i < cvg_db_members(db)->n && all; i++)
	{
		const CvgMemberSlot *m = &cvg_db_members(db)->slots[i];
		const CvgPeerSlot *peer = m->in_use ? cvg_peer_slot(db, m->node_name) : NULL;
		bool		in_touch = m->server_pid != 0 || (peer != NULL && peer->state == CVG_PEER_STREAMING);

		all = !m->in_use || m->witness ||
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
