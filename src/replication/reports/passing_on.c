/*-------------------------------------------------------------------------
 *
 * passing_on.c
 *	  The reports that go with a request or an answer.
 *
 * core/members/gossip.h decides when the reports of other members are passed on.  Most of them only
 * show that their member is alive.  A *digest* of a report's clocks tells that they are the same as
 * last time, and they are then neither copied nor encoded.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/log/incarnation.h"
#include "core/members/gossip.h"
#include "core/schema/turn_formats.h"
#include "node/guc.h"
#include "node/shmem/turn_state.h"
#include "replication/reports/obituaries.h"
#include "replication/reports/passing_on.h"
#include "replication/reports/remarks.h"
#include "replication/reports/reports.h"
#include "utils/memutils.h"

/* The clocks of two servers may run apart by one part in so many. */
#define CLOCK_TOLERANCE		1000

/* The steps in which a branch learns the horizons of other branches. */
#define BRANCH_STEP_US		USECS_PER_MINUTE

/* A member's report that is to be passed on, copied so that it can be encoded without the lock. */
typedef struct Passing
{
	int			index;			/* of its slot */
	bool		same_clocks;	/* as were last passed on; then they are not copied */
	CvgMemberSlot slot;
	CvgSlice	turn;
} Passing;

/* All that is passed on with one message. */
typedef struct News
{
	int			n;
	Passing		items[CVG_MAX_MEMBERS];
	bool		with_obituaries;
	bool		for_branch;

	/* only if clocks were copied */
	int			nnames;
	CvgSlotNames names;
	CvgOriginTable origins;
	uint8		turns[CVG_TURNS_SIZE];
} News;

void *
cvg_alloc_for_briefs(size_t size)
{
	static MemoryContext mcxt = NULL;

	if (mcxt == NULL)
		mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge last messages",
									 ALLOCSET_DEFAULT_SIZES);
	return MemoryContextAlloc(mcxt, size);
}

/* Does a member wait for reports, or ask for echoes? */
static bool
is_waiter(const CvgMemberSlot *m)
{
	return (m->status & (CVG_STATUS_WAITS | CVG_STATUS_WATCHES)) != 0 || m->asks != 0;
}

/* Describe the occasion of a message, and record in *passed that urgent news is dealt with. */
static CvgOccasion
look_at_occasion(CvgDb *db, const CvgCarrier *carrier, CvgPassedOn *passed)
{
	int			heartbeat_ms = Min(carrier->wait_ms, cvg_heartbeat_interval_ms);
	CvgOccasion o = {.since = cvg_boot_clock() - passed->at,
					 .heartbeat = heartbeat_ms * INT64CONST(1000)};
	uint64		told = passed->told;
	const CvgMemberSlot *to;

	LWLockAcquire(&db->lock, LW_SHARED);
	to = cvg_member_slot(db, cvg_slice_cstring(carrier->to));
	passed->told = cvg_echoes_told(db, to);
	o.urgent = passed->told != told;
	o.awaited = o.since >= CVG_PASS_ON_US && cvg_reports_are_awaited(db);
	o.served = carrier->is_request && passed->at != 0 && to != NULL && to->server_pid != 0 &&
		!cvg_has_passed(to->pulled_at, GetCurrentTimestamp(),
						cvg_heartbeat_interval_ms * INT64CONST(3) / 2);
	if (to != NULL)
	{
		o.links = cvg_count_links(db, NULL);
		o.their_links = cvg_count_links(db, to);
		o.involved = is_waiter(to) || to->told != passed->told_alone;
		passed->told_alone = to->told;
	}
	LWLockRelease(&db->lock);
	return o;
}

/* Does the recipient need this member's report?  "to" is NULL if it has no slot. */
static bool
is_needed(CvgDb *db, const CvgMemberSlot *m, const CvgMemberSlot *to, const CvgPassedOn *passed,
		  const CvgOccasion *occasion)
{
	int			i = cvg_member_index(db, m);
	CvgRecipient recipient = {.is_new = passed->generation[i] == 0};

	if (cvg_gossip_looks_on(occasion) && !is_waiter(m) && m->announced < passed->generation[i])
		return false;
	if (to != NULL)
	{
		int			k = cvg_member_index(db, to);

		recipient.remark = to->remarks[i];
		recipient.sent_it = (m->senders[k / 8] >> k % 8 & 1) != 0;
	}
	return cvg_gossip_is_needed(&(CvgReport) {.flags = m->flags}, &recipient, occasion->urgent);
}

/* List the members whose reports the recipient needs, and has not got yet. */
static void
find_news(CvgDb *db, const CvgCarrier *carrier, const CvgOccasion *occasion, CvgPassedOn *passed,
		  News *news)
{
	const CvgMemberSlot *to;

	news->n = 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	to = cvg_member_slot(db, cvg_slice_cstring(carrier->to));
	news->for_branch = to != NULL && to->branch != 0;
	news->with_obituaries = passed->obituaries != cvg_db_members(db)->obituaries.version;
	passed->obituaries = cvg_db_members(db)->obituaries.version;
	if (news->with_obituaries)
	{
		memset(passed->generation, 0, sizeof(passed->generation));
		memset(passed->digest, 0, sizeof(passed->digest));
	}
	cvg_foreach_member(m, db)
	{
		int			i = cvg_member_index(db, m);
		Passing    *p = &news->items[news->n];

		/* one that has never reported is passed on too: it is a member */
		if (!m->in_use || m->expected || m == to || m->generation < passed->generation[i] ||
			!is_needed(db, m, to, passed, occasion))
			continue;
		p->index = i;
		p->same_clocks = carrier->is_brief && m->digest != 0 && m->digest == passed->digest[i];
		cvg_member_copy(&p->slot, m, NULL, 0);
		news->n++;
	}
	LWLockRelease(&db->lock);
}

/*
 * Copy the reports whose clocks have changed again, now with those clocks and what they refer to.
 */
static void
copy_clocks(CvgDb *db, News *news)
{
	CvgMemberClocks *room;
	uint8	   *next_turn = news->turns;
	int			n = 0;

	for (int i = 0; i < news->n; i++)
		n += !news->items[i].same_clocks;
	if (n == 0)
		return;
	room = palloc_array(CvgMemberClocks, n);
	LWLockAcquire(&db->lock, LW_SHARED);
	news->origins.n = cvg_db_origins(db)->n;
	memcpy(news->origins.slots, cvg_db_origins(db)->slots, sizeof(CvgOriginSlot) * news->origins.n);
	news->nnames = cvg_db_members(db)->n;
	strlcpy(news->names[CVG_ABOUT_US], db->node_name, CVG_NAME_LEN);
	cvg_foreach_member(m, db)
		strlcpy(news->names[cvg_member_index(db, m)], m->node_name, CVG_NAME_LEN);
	for (Passing *p = news->items; p < news->items + news->n; p++)
	{
		const CvgMemberSlot *m = &cvg_db_members(db)->slots[p->index];

		if (p->same_clocks)
			continue;

		/* if the slot has gone to another node meanwhile, the next message has both */
		p->slot.in_use = strcmp(m->node_name, p->slot.node_name) == 0;
		if (!p->slot.in_use)
			continue;
		cvg_member_copy(&p->slot, m, room++, news->origins.n);
		p->turn = cvg_turn_of_member(db, m);
		p->turn.data = memcpy(next_turn, p->turn.data, p->turn.len);
		next_turn += p->turn.len;
	}
	LWLockRelease(&db->lock);
}

/* Say in a report that it was made no earlier than made_at, if that and the carrier allow it. */
static void
date_report(CvgReport *report, int64 made_at, const CvgCarrier *carrier)
{
	int64		made = made_at - carrier->heard_at;

	report->dated = carrier->is_brief && made_at != 0 && carrier->heard_at != 0;
	report->made = made - Max(made, -made) / CLOCK_TOLERANCE;
}

/*
 * Round down the horizons in a copied report, but for those of its maker and the recipient.  They
 * are most of what changes in a busy chain, and serve the stable clock, which a branch only learns.
 */
static void
round_horizons(const News *news, const Passing *p, const char *to)
{
	for (int i = 0; i < news->origins.n; i++)
	{
		CvgSlice	id = cvg_slice_cstring(news->origins.slots[i].replica_id);

		if (!cvg_is_incarnation(id, cvg_slice_cstring(p->slot.node_name)) &&
			!cvg_is_incarnation(id, cvg_slice_cstring(to)))
			p->slot.horizon[i] -= p->slot.horizon[i] % BRANCH_STEP_US;
	}
}

/* Return a report that is passed on. */
static CvgReport
passed_report(News *news, const Passing *p, const CvgCarrier *carrier)
{
	CvgReport	report = cvg_report_of_slot(&p->slot, p->same_clocks ? NULL : &news->origins);
	int64		made_at = p->slot.heard.made_at;

	report.same_clocks = p->same_clocks;
	if (!p->same_clocks)
		report.horizon = cvg_horizon_with(
			cvg_horizon_with(report.horizon, cvg_remarks_of(&p->slot, &news->names, news->nnames)),
			p->turn);

	/* the clock since boot may stand still while a virtual machine is suspended */
	if (made_at != 0)
		made_at = Min(made_at, cvg_boot_clock() - (GetCurrentTimestamp() - p->slot.received_at));
	date_report(&report, made_at, carrier);
	return report;
}

/* Append the news to the reports, and return those. */
static CvgReport *
add_news(CvgDb *db, News *news, const CvgCarrier *carrier, CvgPassedOn *passed, CvgReport *reports,
		 int *nreports)
{
	int			nobituaries = 0;
	CvgObituary *obituaries = news->with_obituaries ? cvg_obituaries_get(db, &nobituaries) : NULL;

	reports = repalloc(reports, sizeof(CvgReport) * (1 + nobituaries + news->n));
	for (int i = 0; i < nobituaries; i++)
	{
		reports[(*nreports)++] = cvg_obituary_report(&obituaries[i]);

		/* a member whose slot was vacated just now must not be in the message twice */
		for (Passing *p = news->items; p < news->items + news->n; p++)
			p->slot.in_use &= strcmp(p->slot.node_name, obituaries[i].node_name) != 0;
	}
	for (const Passing *p = news->items; p < news->items + news->n; p++)
	{
		if (!p->slot.in_use)
			continue;
		if (news->for_branch && p->slot.branch != 0 && !p->same_clocks)
			round_horizons(news, p, carrier->to);
		reports[(*nreports)++] = passed_report(news, p, carrier);
		passed->generation[p->index] = p->slot.generation + 1;
		passed->digest[p->index] = p->slot.digest;
	}
	return reports;
}

CvgReport *
cvg_member_reports(CvgDb *db, const CvgCarrier *carrier, CvgPassedOn *passed, int *nreports)
{
	CvgReport  *reports = palloc_object(CvgReport);
	int64		now = cvg_boot_clock();

	/* this is read before the reports that it is about */
	CvgOccasion occasion = look_at_occasion(db, carrier, passed);
	News	   *news;

	cvg_member_own_report(db, &reports[0]);
	date_report(&reports[0], now, carrier);
	*nreports = 1;
	if (cvg_standing(db)->witness || !cvg_gossip_is_due(&occasion))
		return reports;
	if (!cvg_gossip_looks_on(&occasion))
		passed->at = now;
	news = palloc_object(News);
	find_news(db, carrier, &occasion, passed, news);
	copy_clocks(db, news);
	reports = add_news(db, news, carrier, passed, reports, nreports);
	pfree(news);
	return reports;
}

void
cvg_members_absorb(CvgDb *db, const CvgReport *reports, int nreports, uint64 kick, int64 sent_at)
{
	for (int i = 0; i < nreports; i++)
	{
		CvgArrivedReport arrived = {&reports[i], reports[0].node_name, i == 0};

		if (i == 0)
		{
			arrived.kick = kick;
			arrived.made_at = sent_at;
		}

		/* a peer can date nothing later than its arrival */
		if (reports[i].dated && sent_at != 0)
			arrived.made_at = Max(arrived.made_at,
								  Min(sent_at + reports[i].made, cvg_boot_clock()));
		cvg_member_absorb(db, &arrived);
	}
}
