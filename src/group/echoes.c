/*-------------------------------------------------------------------------
 *
 * echoes.c
 *	  Questions and answers between nodes that are not linked.
 *
 * A node wants echoes while there is a member that does not pull from it; all others answer
 * a kick.  So in a full mesh none of this is sent.
 *
 * Questions and answers travel in reports.  No member is told the same news twice, so passing
 * them on comes to an end.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "group/echoes.h"
#include "reachable.h"
#include "storage/condition_variable.h"

/* At this rate, the marks that are kept reach further back than a report is on its way. */
#define MARKS_PER_HEARTBEAT	4

static void
add_echo(CvgEchoes *echoes, const char *node_name, CvgStamp value)
{
	if (value == 0)
		return;
	echoes->entries[echoes->n].id = cvg_echo_id(cvg_slice_cstring(node_name), echoes->ids[echoes->n]);
	echoes->entries[echoes->n++].value = value;
}

void
cvg_echoes_own(CvgDb *db, CvgStamp generation, int64 at, CvgEchoes *echoes)
{
	bool		wants;

	echoes->n = 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	wants = db->asking.loud_until > at;
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		const CvgMemberSlot *m = &db->members[i];

		if (!cvg_member_counts(m))
			continue;
		wants |= cvg_needs_echoes(cvg_reported_lately(m->received_at), m->server_pid != 0);
		if (m->asks != 0)
			add_echo(echoes, m->node_name, m->generation);
	}
	if (wants)
		add_echo(echoes, db->node_name, Max(db->asking.latest, CVG_ASKS_NOTHING));
	LWLockRelease(&db->lock);
	if (!wants)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_marks_add(&db->asking.marks, generation, at,
				  cvg_heartbeat_interval_ms * INT64CONST(1000) / MARKS_PER_HEARTBEAT);
	LWLockRelease(&db->lock);
}

void
cvg_echoes_of(const CvgDb *db, const CvgMemberSlot *member, CvgEchoes *echoes)
{
	echoes->n = 0;
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
		add_echo(echoes, db->members[i].node_name, member->echoes[i]);
}

CvgSlice
cvg_echoes_join(CvgEchoes *echoes, CvgSlice horizon)
{
	CvgBuf		out;

	if (echoes->n == 0)
		return horizon;
	cvg_buf_init(&out);
	if (cvg_vclock_join(horizon, cvg_make_clock(echoes->entries, echoes->n), &out) != CVG_OK)
		return horizon;			/* too many entries: others do without them */
	return cvg_buf_slice(&out);
}

/* Echoes by the slots of their nodes. */
static void
read_echoes(CvgDb *db, CvgSlice horizon, CvgStamp *echoes)
{
	CvgClockIter it;
	CvgClockEntry entry;

	memset(echoes, 0, sizeof(CvgStamp) * CVG_MAX_MEMBERS);
	cvg_vclock_iter(&it, horizon);
	while (cvg_vclock_next(&it, &entry))
	{
		CvgMemberSlot *m = entry.id.data[0] != '~' ? NULL :
			cvg_member_slot(db, cvg_slice(entry.id.data + 1, entry.id.len - 1));

		if (m != NULL)
			echoes[m - db->members] = entry.value;
	}
}

bool
cvg_echoes_take(CvgDb *db, CvgMemberSlot *member, const CvgReport *report)
{
	int			x = member - db->members;
	CvgStamp	now[CVG_MAX_MEMBERS];
	CvgStamp	asks[CVG_MAX_MEMBERS];
	uint64		pulls = 0;
	CvgNews		news;

	read_echoes(db, report->horizon, now);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		asks[i] = db->members[i].in_use ? db->members[i].asks : 0;
		pulls |= (uint64) (db->members[i].server_pid != 0) << i;
	}
	news = cvg_heard_news(x, member->echoes, now, asks, pulls, CVG_MAX_MEMBERS);
	memcpy(member->echoes, now, sizeof(now));
	member->asks = now[x];
	if (news.all)
		pg_atomic_fetch_add_u64(&db->asking.told, 1);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
		db->members[i].told += news.members >> i & 1;
	return news.all || news.members != 0;
}

void
cvg_echoes_tell(CvgDb *db)
{
	ConditionVariableBroadcast(&db->news);
	ConditionVariableBroadcast(&db->hurry);
}

uint64
cvg_echoes_told(CvgDb *db, const CvgMemberSlot *member)
{
	return pg_atomic_read_u64(&db->asking.told) + (member != NULL ? member->told : 0);
}
