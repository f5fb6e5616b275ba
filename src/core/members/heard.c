/*-------------------------------------------------------------------------
 *
 * heard.c
 *	  Tracking whether a member has answered a poll, and how stale our copy of its data is.
 *
 * heard.h explains polls, kicks, echoes and samples, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/heard.h"

CvgSlice
cvg_echo_id(CvgSlice node_name, char *buffer)
{
	size_t		len = Min(node_name.len, CVG_MAX_REPLICA_ID - 1);

	buffer[0] = '~';
	memcpy(buffer + 1, node_name.data, len);
	buffer[len + 1] = '\0';
	return cvg_slice(buffer, len + 1);
}

CvgStamp
cvg_echo_for(CvgSlice horizon, CvgSlice node_name)
{
	char		id[CVG_MAX_REPLICA_ID + 1];

	return cvg_vclock_get(horizon, cvg_echo_id(node_name, id));
}

CvgStamp
cvg_heard_up_to(CvgSlice horizon, CvgSlice node_name, CvgSlice replica_id)
{
	return Max(cvg_echo_for(horizon, node_name), cvg_vclock_get(horizon, replica_id));
}

bool
cvg_poll_answered(CvgPoll poll, const CvgFreshness *heard)
{
	return heard->kick >= poll.kick || heard->echoed >= poll.stamp ||
		heard->ours >= Max(poll.stamp, poll.drawn);
}

bool
cvg_report_is_here(const CvgMemberReport *member, const int64 *applied, int norigins)
{
	/* a node that passed the report on has left out origins, so we cannot tell */
	if ((member->flags & CVG_REPORT_PARTIAL) != 0)
		return false;
	for (int i = 0; i < norigins; i++)
	{
		if (member->progress[i] > applied[i])
			return false;
	}
	return true;
}

bool
cvg_poll_counts(CvgPoll poll, const CvgMemberReport *member, const int64 *applied, int norigins)
{
	return cvg_poll_answered(poll, member->heard) && cvg_report_is_here(member, applied, norigins);
}

bool
cvg_needs_echoes(bool is_there, bool pulls)
{
	return is_there && !pulls;
}

bool
cvg_heard_new_poll(CvgStamp before, CvgStamp now)
{
	return now > Max(before, CVG_ASKS_NOTHING);
}

bool
cvg_heard_new_answer(CvgStamp asks, CvgStamp before, CvgStamp now)
{
	return asks > CVG_ASKS_NOTHING && before < asks && now >= asks;
}

void
cvg_samples_add(CvgStampSamples *samples, CvgStamp stamp, int64 at, int64 gap)
{
	int			last = (samples->next + CVG_STAMP_SAMPLES - 1) % CVG_STAMP_SAMPLES;

	if (samples->samples[last].at != 0 && at - samples->samples[last].at < gap)
		return;
	samples->samples[samples->next].stamp = stamp;
	samples->samples[samples->next].at = at;
	samples->next = (samples->next + 1) % CVG_STAMP_SAMPLES;
}

int64
cvg_samples_time(const CvgStampSamples *samples, CvgStamp heard)
{
	CvgStamp	latest = 0;
	int64		at = 0;

	for (int i = 0; i < CVG_STAMP_SAMPLES; i++)
	{
		if (samples->samples[i].stamp <= heard && samples->samples[i].stamp > latest)
		{
			latest = samples->samples[i].stamp;
			at = samples->samples[i].at;
		}
	}
	return at;
}

/*
 * Record that a report answers what we sent at sent_at.  Our copy is fresh as of that time once we
 * have applied the member's transactions in the report; "here" is the last one that we have
 * applied.
 *
 * An earlier answer is kept until its transactions are applied.  If each answer replaced the last,
 * we would never catch up with a member that writes all the time.
 */
static void
note_answer(CvgFreshness *heard, const CvgReport *report, int64 sent_at, int64 here)
{
	/* a node that passed it on may have left out the member's own entries */
	if ((report->flags & CVG_REPORT_PARTIAL) != 0)
		return;
	if (heard->answered_at != 0 && heard->answered_seq <= here)
	{
		heard->fresh_at = Max(heard->fresh_at, heard->answered_at);
		heard->answered_at = 0;
	}
	if (heard->answered_at == 0)
	{
		heard->answered_at = sent_at;
		heard->answered_seq = cvg_vclock_get(report->progress, report->replica_id);
	}
}

bool
cvg_heard_update(CvgFreshness *heard, const CvgReport *report, CvgReply reply,
				 const CvgStampSamples *samples, int64 here)
{
	bool		news = reply.kick > heard->kick || reply.heard > heard->ours ||
		reply.echo > heard->echoed;

	heard->kick = Max(heard->kick, reply.kick);

	/* an echo of a timestamp that we have not generated yet is from before a crash */
	if (reply.heard > reply.last)
		heard->outdated = reply.heard;
	if (reply.echo > Max(heard->echoed, heard->outdated))
	{
		heard->echoed = reply.echo;
		reply.sent_at = Max(reply.sent_at, cvg_samples_time(samples, reply.echo));
	}
	if (reply.heard > Max(heard->ours, heard->outdated))
	{
		heard->ours = reply.heard;

		/* a horizon above the ceiling would match later samples, so an echo is preferred */
		if (reply.echo == 0)
			reply.sent_at = Max(reply.sent_at, cvg_samples_time(samples, reply.heard));
	}
	heard->made_at = Max(heard->made_at, reply.sent_at);
	if (reply.sent_at != 0)
		note_answer(heard, report, reply.sent_at, here);
	return news;
}

int64
cvg_heard_age(const CvgFreshness *heard, int64 here, int64 now)
{
	int64		fresh = heard->fresh_at;

	if (heard->answered_seq <= here)
		fresh = Max(fresh, heard->answered_at);
	return fresh == 0 ? -1 : now - fresh;
}
