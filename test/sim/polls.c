/*
 * polls.c: a node polls a member while its own timestamps run ahead of its ceiling.
 *
 * The asker writes, follows a peer whose clock is ahead, and stores its ceiling only now and then
 * (core/log/ceiling.h).  The member commits, applies the asker's entries, and reports; the reports
 * are passed on by others, so they are late or lost, and carry no kick.  What must hold: once a
 * poll counts (core/members/heard.h), the asker has all that the member had committed when it
 * began.
 */
#include "seeds.h"

#include "core/log/ceiling.h"
#include "core/members/heard.h"

#define STEPS		400

/* A report of the member. */
typedef struct Report
{
	CvgStamp	horizon;		/* of the asker */
	CvgStamp	echo;
	int64		committed;
} Report;

static struct
{
	CvgStamp	last;			/* the last timestamp that it has drawn or seen */
	CvgStamp	ceiling;
	CvgStamp	number;			/* of its last report or poll */
	CvgStamp	logged;			/* the horizon in its last entry */
	CvgStamp	reported;		/* the number of its last report */
	int64		applied;		/* of the member's entries */
	CvgFreshness heard;
	int64		progress;		/* in the member's last report that has arrived */
	CvgPoll		poll;			/* kick is 0 if none is open */
	int64		must_see;
}			asker;

static Report member;
static Report in_transit;

static CvgStamp
draw_number(void)
{
	asker.number = cvg_next_report_number(asker.number, ++asker.last, asker.ceiling);
	return asker.number;
}

static void
begin_poll(void)
{
	asker.poll.kick = 1;
	asker.poll.drawn = ++asker.last;
	asker.poll.stamp = draw_number();
	asker.must_see = member.committed;
}

static void
take_report(void)
{
	static const CvgStampSamples no_marks;
	CvgReply	reply = {
		.heard = Max(in_transit.horizon, in_transit.echo),
		.last = asker.last,
		.echo = in_transit.echo
	};

	asker.progress = in_transit.committed;
	(void) cvg_heard_update(&asker.heard, &(CvgReport) {0}, reply, &no_marks, asker.applied);
}

static void
check_poll(void)
{
	CvgMemberReport report = {&asker.heard, 0, &asker.progress};

	if (asker.poll.kick == 0 || !cvg_poll_counts(asker.poll, &report, &asker.applied, 1))
		return;
	if (asker.applied < asker.must_see)
		fail("a poll is answered, and entry %d of the member is missing", (int) asker.must_see);
	asker.poll.kick = 0;
}

static void
step(void)
{
	int			what = below(11);

	if (what == 0)
		asker.last += below(4) == 0 ? 1000 : 1;
	else if (what == 1 && below(8) == 0)
		asker.ceiling = asker.last + 50;
	else if (what == 2)
		asker.logged = ++asker.last;
	else if (what == 3)
		asker.reported = draw_number();
	else if (what == 4 && asker.poll.kick == 0)
		begin_poll();
	else if (what == 5)
		member.committed++;
	else if (what == 6)
		member.horizon = asker.logged;
	else if (what == 7)
		member.echo = asker.reported;
	else if (what == 8)
		in_transit = member;
	else if (what == 9)
		take_report();
	else if (what == 10)
		asker.applied = Min(asker.applied + 2, member.committed);
}

void
run_history(void)
{
	memset(&asker, 0, sizeof(asker));
	member = in_transit = (Report) {0};
	for (int i = 0; i < STEPS && !has_failed(); i++)
	{
		step();
		check_poll();
	}

	/* once all is delivered, no poll is left open */
	member.echo = asker.reported = draw_number();
	in_transit = member;
	take_report();
	asker.applied = member.committed;
	check_poll();
	if (asker.poll.kick != 0)
		fail("a poll is never answered");
}
