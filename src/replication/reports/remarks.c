/*-------------------------------------------------------------------------
 *
 * remarks.c
 *	  The echoes and remarks in reports: making ours, and taking in those of the members.
 *
 * Both travel in the horizon clock of a report.  *Remarks* describe a node's links and status
 * (core/members/gossip.h).  *Echoes* are the questions and answers between nodes that are not
 * linked (core/members/heard.h).  A node wants echoes if a member does not pull from it, and either
 * a session waits for an answer, or nobody tells it when that member's reports were made.  So in a
 * full mesh none are sent, nor in an idle group of this release.
 *
 * No member is told the same news twice, so passing them on comes to an end.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/horizon.h"
#include "core/members/gossip.h"
#include "core/schema/turn_formats.h"
#include "node/backend/errors.h"
#include "node/guc.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/lead.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_past.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/refreshes.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stamps.h"
#include "node/shmem/turn_state.h"
#include "replication/reports/remarks.h"
#include "storage/log/commit_wait.h"
#include "storage/log/throttle.h"

/* At this rate, the samples that are kept reach further back than a report is on its way. */
#define SAMPLES_PER_HEARTBEAT	4

/* The entries of a clock that is being built.  Their ids are copied, so they outlive the lock. */
typedef struct Entries
{
	int			n;
	CvgClockEntry items[2 * (CVG_MAX_MEMBERS + 2)];
	char		ids[2 * (CVG_MAX_MEMBERS + 2)][CVG_NAME_LEN];
} Entries;

/* Add an entry about a node, unless its value is 0.  make_id() decides whether it is an echo. */
static void
add_entry(Entries *e, CvgSlice (*make_id) (CvgSlice, char *), const char *node_name, int64 value)
{
	if (value == 0)
		return;
	e->items[e->n] = (CvgClockEntry) {make_id(cvg_slice_cstring(node_name), e->ids[e->n]), value};
	e->n++;
}

/* Return the id of an entry about the appointment of a leader. */
static CvgSlice
appointment_id(CvgSlice leader, char *buffer)
{
	snprintf(buffer, CVG_NAME_LEN, CVG_APPOINTMENT_ID "%.*s", CVG_SLICE_ARGS(leader));
	return cvg_slice_cstring(buffer);
}

/* Add the entries of an appointment, if there is one. */
static void
add_appointment(Entries *e, const CvgAppointment *appointment)
{
	if (appointment->leader[0] == '\0')
		return;
	add_entry(e, appointment_id, "", appointment->at);
	add_entry(e, appointment_id, appointment->leader, appointment->term);
}

/* ----------------------------------------------------------------
 *		Making them
 * ----------------------------------------------------------------
 */

/* Was something that happens at each heartbeat last seen so lately that it still goes on? */
static bool
is_steady(int64 at, int64 now)
{
	return at != 0 && now - at < cvg_heartbeat_interval_ms * INT64CONST(2000) + CVG_PASS_ON_US;
}

/*
 * Did a member's latest reports come with the time of their making?  That they are late does not
 * matter: echoes would be no faster, and would add to the load that may be the cause.
 */
static bool
comes_dated(const CvgMemberSlot *m, int64 now)
{
	return is_steady(m->dated_at, now - (GetCurrentTimestamp() - m->received_at));
}

/* Return our remark about a member.  "now" is by cvg_boot_clock(). */
static int
remark_about(CvgDb *db, const CvgMemberSlot *m, int64 now)
{
	const CvgPeerSlot *link = cvg_peer_slot(db, m->node_name);
	bool		streams = link != NULL && link->state == CVG_PEER_STREAMING;
	int			remark = 0;

	if ((streams || m->server_pid != 0) && is_steady(m->direct_at, now))
		remark |= CVG_REMARK_HEARS;
	if (link != NULL && cvg_link_works(link, m))
		remark |= CVG_REMARK_PULLS;
	if (link != NULL && m->branch != 0 && (link->verdicts & CVG_VERDICT_REFUSED) != 0)
		remark |= CVG_REMARK_REFUSED;
	if (link != NULL && m->branch != 0 &&
		(link->verdicts & (CVG_VERDICT_AHEAD | CVG_VERDICT_DISCARDED)) != 0)
		remark |= CVG_REMARK_AHEAD;
	if (cvg_member_has_past(db, m))
		remark |= CVG_REMARK_HAS_PAST;
	return link != NULL ? remark | link->choice.remark : remark;
}

/* Does a session of this node wait for reports, or did one a moment ago? */
static bool
sessions_wait(CvgDb *db)
{
	return cvg_waits_lately(db) || cvg_commits_wait(db) || cvg_db_turn(db)->own.ticket != 0;
}

/*
 * Turn a new kick into a question, so that the peers answer it with which we have no link.  Our
 * next report, which has this generation, is the first to ask it.
 */
static void
ask_for_kick(CvgDb *db, CvgStamp generation)
{
	CvgAsking  *asking = cvg_db_asking_unlocked(db);
	uint64		kick = cvg_kicks(db);

	/* reports are made one at a time, and only they change asked_kick */
	if (!cvg_db_peers_unlocked(db)->any_optional || kick == asking->asked_kick)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	asking->asked_kick = kick;
	asking->latest = Max(asking->latest, generation);
	cvg_samples_add(&asking->kicks, generation, (int64) kick, 0);
	LWLockRelease(&db->lock);
}

CvgSlice
cvg_remarks_own(CvgDb *db, CvgStamp generation, int64 at)
{
	Entries		e;
	int			status = CVG_STATUS_KNOWN | (cvg_node_is_fit(db) ? CVG_STATUS_FIT : 0);
	bool		watches = cvg_throttle_watches(db);
	bool		waits;
	bool		wants;

	e.n = 0;
	ask_for_kick(db, generation);
	LWLockAcquire(&db->lock, LW_SHARED);
	status |= (cvg_db_peers(db)->fanout != CVG_FANOUT_ALL ? CVG_STATUS_CHOOSES : 0) |
		(cvg_db_peers(db)->is_stuck ? CVG_STATUS_STUCK : 0) |
		(cvg_calls_lately(db) ? CVG_STATUS_CALLS : 0) |
		(cvg_node_stands_aside(db) ? CVG_STATUS_ASIDE : 0) |
		(cvg_db_past(db)->is_behind ? CVG_STATUS_BEHIND : 0) | cvg_lead_status(db);
	add_appointment(&e, &cvg_db_lead(db)->facts.applied);
	waits = sessions_wait(db);
	wants = cvg_db_asking(db)->loud_until > at;
	cvg_foreach_member(m, db)
	{
		if (!cvg_member_is_current(m))
			continue;
		add_entry(&e, cvg_remark_id, m->node_name, remark_about(db, m, at));
		if (m->witness)
			continue;
		if (m->asks != 0)
			add_entry(&e, cvg_echo_id, m->node_name, m->generation);
		if (!cvg_needs_echoes(cvg_reported_lately(m->received_at), m->server_pid != 0))
			continue;
		wants |= waits || !comes_dated(m, at);
		status |= (waits ? CVG_STATUS_WAITS : 0) | (watches ? CVG_STATUS_WATCHES : 0);
	}
	wants = wants && cvg_stamp_lasts(generation, cvg_stamp_ceiling(db), GetCurrentTimestamp());
	if (wants)
		add_entry(&e, cvg_echo_id, db->node_name, Max(cvg_db_asking(db)->latest, CVG_ASKS_NOTHING));
	add_entry(&e, cvg_remark_id, db->node_name, status);
	LWLockRelease(&db->lock);
	if (wants)
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		cvg_samples_add(&cvg_db_asking(db)->samples, generation, at,
						cvg_heartbeat_interval_ms * INT64CONST(1000) / SAMPLES_PER_HEARTBEAT);
		LWLockRelease(&db->lock);
	}
	return cvg_make_clock(e.items, e.n);
}

CvgSlice
cvg_remarks_on_views(CvgDb *db, CvgSlice remarks)
{
	char		buffer[CVG_NAME_LEN];
	CvgClockEntry status = {cvg_remark_id(cvg_slice_cstring(db->node_name), buffer)};

	if (!cvg_may_owe_refresh(db))
		return remarks;
	status.value = cvg_vclock_get(remarks, status.id) | CVG_STATUS_REFRESHES;
	return cvg_horizon_with(remarks, cvg_make_clock(&status, 1));
}

CvgSlice
cvg_remarks_of(const CvgMemberSlot *member, CvgSlotNames *names, int n)
{
	Entries		e;

	e.n = 0;
	for (int i = 0; i < n; i++)
	{
		if ((*names)[i][0] == '\0')
			continue;
		add_entry(&e, cvg_echo_id, (*names)[i], member->echoes[i]);
		add_entry(&e, cvg_remark_id, (*names)[i], member->remarks[i]);
	}
	add_entry(&e, cvg_remark_id, (*names)[CVG_ABOUT_US], member->remarks[CVG_ABOUT_US]);
	add_appointment(&e, &member->appointment);
	add_entry(&e, cvg_remark_id, member->node_name,
			  member->status | (member->branch != 0 ? CVG_STATUS_BRANCH : 0));
	return cvg_make_clock(e.items, e.n);
}

/* ----------------------------------------------------------------
 *		Taking them in
 * ----------------------------------------------------------------
 */

void
cvg_remarks_tell_all(CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_asking_unlocked(db)->told, 1);
}

/* Have new reports passed on at once to a member, to the next node on the way to it, or to all. */
static void
tell(CvgDb *db, CvgMemberSlot *member)
{
	if (member->server_pid == 0 && member->via != 0 && cvg_db_peers(db)->fanout != CVG_FANOUT_ALL)
		member = &cvg_db_members(db)->slots[member->via - 1];
	if (member->server_pid != 0)
		member->told++;
	else
		cvg_remarks_tell_all(db);
}

/* What the horizon clock of a report says, by the slots of the nodes that it is about. */
typedef struct Said
{
	CvgStamp	echoes[CVG_MAX_MEMBERS];
	uint8		remarks[CVG_MAX_MEMBERS + 1];
	int64		status;
	CvgAppointment appointment;
} Said;

/* If an entry of a horizon clock is about the appointment, store it there. */
static void
read_appointment(CvgClockEntry entry, CvgAppointment *appointment)
{
	size_t		prefix = strlen(CVG_APPOINTMENT_ID);

	if (entry.id.len < prefix || memcmp(entry.id.data, CVG_APPOINTMENT_ID, prefix) != 0)
		return;
	if (entry.id.len == prefix)
		appointment->at = entry.value;
	else
	{
		cvg_id_copy(appointment->leader, cvg_slice(entry.id.data + prefix, entry.id.len - prefix));
		appointment->term = entry.value;
	}
}

/* Fill *said from a member's report.  What it says about unknown nodes is left out. */
static void
read_said(CvgDb *db, const CvgMemberSlot *member, const CvgReport *report, Said *said)
{
	memset(said, 0, sizeof(*said));
	cvg_vclock_foreach(entry, report->horizon)
	{
		CvgSlice	remarked = cvg_remark_node(entry.id);
		const CvgMemberSlot *m;

		if (entry.id.data[0] != '~')
			continue;
		read_appointment(entry, &said->appointment);
		if (cvg_slice_eq(remarked, cvg_slice_cstring(db->node_name)))
			said->remarks[CVG_ABOUT_US] = (uint8) entry.value;
		m = cvg_member_slot(db, remarked.len > 0 ? remarked :
							cvg_slice(entry.id.data + 1, entry.id.len - 1));
		if (m == NULL)
			continue;
		if (remarked.len == 0)
			said->echoes[cvg_member_index(db, m)] = entry.value;
		else if (m == member)
			said->status = entry.value;
		else
			said->remarks[cvg_member_index(db, m)] = (uint8) entry.value;
	}
}

bool
cvg_remarks_take(CvgDb *db, CvgMemberSlot *member, const CvgReport *report)
{
	int			x = cvg_member_index(db, member);
	Said		said;
	bool		urgent;

	read_said(db, member, report, &said);

	/* a new question, the start of a wait or a lead, and that the member is stuck, go to all */
	urgent = cvg_heard_new_poll(member->echoes[x], said.echoes[x]) ||
		(said.status & ~member->status &
		 (CVG_STATUS_WAITS | CVG_STATUS_STUCK | CVG_STATUS_LEADS)) != 0;
	if (urgent)
	{
		member->announced = member->generation;
		cvg_remarks_tell_all(db);
	}
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		CvgMemberSlot *m = &cvg_db_members(db)->slots[i];

		if (i != x && m->in_use && cvg_heard_new_answer(m->asks, member->echoes[i], said.echoes[i]))
		{
			tell(db, m);
			urgent = true;
		}

		/* it has lost a link, and now depends on others for that member's reports */
		if ((member->remarks[i] & ~said.remarks[i] & CVG_REMARK_HEARS) != 0 &&
			member->server_pid != 0)
		{
			tell(db, member);
			urgent = true;
		}
	}
	memcpy(member->echoes, said.echoes, sizeof(said.echoes));
	memcpy(member->remarks, said.remarks, sizeof(said.remarks));
	member->asks = said.echoes[x];
	member->status = said.status;
	member->appointment = said.appointment;
	member->appointment.failover = (said.status & CVG_STATUS_FAILOVER) != 0;
	cvg_member_set_branch(db, member, CVG_BRANCH_REPORTED, (said.status & CVG_STATUS_BRANCH) != 0);
	return urgent;
}

bool
cvg_remarks_note_progress(CvgDb *db, const CvgMemberSlot *member, int i)
{
	for (int k = 0; k < cvg_db_members(db)->n; k++)
	{
		CvgMemberSlot *m = &cvg_db_members(db)->slots[k];

		if ((m->status & CVG_STATUS_WAITS) != 0 && m != member &&
			(m->remarks[cvg_member_index(db, member)] & CVG_REMARK_HEARS) == 0 &&
			strcmp(m->replica_id, cvg_db_origins(db)->slots[i].replica_id) == 0 &&
			cvg_reported_lately(m->received_at))
		{
			tell(db, m);
			return true;
		}
	}
	return false;
}

bool
cvg_reports_are_awaited(CvgDb *db)
{
	cvg_foreach_member(m, db)
	{
		if (cvg_member_has_data(m) && (m->status & (CVG_STATUS_WAITS | CVG_STATUS_WATCHES)) != 0 &&
			cvg_reported_lately(m->received_at))
			return true;
	}
	return sessions_wait(db);
}

int
cvg_count_links(CvgDb *db, const CvgMemberSlot *member)
{
	const int	linked = CVG_REMARK_PULLS | CVG_REMARK_HEARS;	/* in either direction */
	int			links = member != NULL && (member->remarks[CVG_ABOUT_US] & linked) != 0;

	cvg_foreach_member(m, db)
		links += member == NULL ? m->server_pid != 0 :
			(member->remarks[cvg_member_index(db, m)] & linked) != 0;
	return links;
}

uint64
cvg_echoes_told(CvgDb *db, const CvgMemberSlot *member)
{
	return pg_atomic_read_u64(&cvg_db_asking_unlocked(db)->told) +
		(member != NULL ? member->told : 0);
}
