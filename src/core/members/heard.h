/*-------------------------------------------------------------------------
 *
 * heard.h
 *	  Tracking whether a member has answered a poll, and how stale our copy of its data is.
 *
 * Reads with a consistency level or a staleness limit use this (replication/session/read_wait.c),
 * and replication/reports/reports.c feeds it.
 *
 * A *poll*, or question, asks all members for a report that is newer than the poll itself.  A
 * member *pulls* from us if it has a *link* to us, a connection over which it requests
 * transactions.
 *
 * A member that has a link with us answers a kick with its next message.  The others answer by
 * *echoes*: a node's reports contain, for each node that wants echoes, the timestamp of the last
 * report received from it, and under the node's own name the timestamp of its latest poll.  New
 * polls and their answers are passed on at once.
 *
 * Echoes are entries in the horizon clock of a report, under "~" and the node's name; no replica id
 * begins with "~".  A node's horizon for our replica id serves as an echo too, but it does not
 * advance while we have quarantined rows (which violate a constraint, and wait outside of their
 * table) or have never written.
 *
 * An echo answers a poll when it has reached the poll's number.  A horizon must also have reached a
 * timestamp that was generated for that poll.  The reason is that reports and polls are numbered
 * with timestamps only up to the *ceiling* that is stored on disk (core/log/ceiling.h), while the
 * horizons in our transactions can be above it.
 *
 * A node that passes a report on says when it was made (gossip.h).  Where none does, echoes also
 * tell how stale a member's data is, and are wanted all the time.
 *
 * The clocks of other nodes can push our timestamps ahead, so they do not measure time.  *Samples*
 * record when a timestamp was generated.  All times are by a monotonic clock.
 *
 * Echoes outlive a crash of the node that they are for, and must not be taken for answers to its
 * later reports.  So a report asks for echoes only if its timestamp cannot be generated again after
 * a crash (cvg_stamp_lasts()).  If the wall clock is set back as well, an old echo is recognized by
 * being later than our last timestamp.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_HEARD_H
#define CVG_CORE_MEMBERS_HEARD_H

#include "core/log/wire.h"

/* The value under a node's own name if it wants echoes, but has not polled yet. */
#define CVG_ASKS_NOTHING	1

/* How recent our knowledge of one member is.  Times are in microseconds; 0 means never. */
typedef struct CvgFreshness
{
	uint64		kick;			/* it has sent us a message after this kick */
	CvgStamp	ours;			/* it has made a report after seeing this timestamp of ours */
	CvgStamp	echoed;			/* the same, counting only echoes and not its horizon */
	CvgStamp	outdated;		/* its echoes up to this one are from before our restart */
	int64		answered_at;	/* when we sent a message that it has answered */
	int64		answered_seq;	/* the seq of its last transaction in that answer */
	int64		fresh_at;		/* we have all that it had committed at this time */
	int64		made_at;		/* its latest report was made at this time or later */
} CvgFreshness;

/*
 * Return the id under which echoes for a node appear in a horizon clock.  The result points into
 * the buffer, which must have room for a replica id and a NUL.
 */
extern CvgSlice cvg_echo_id(CvgSlice node_name, char *buffer);

/* Return the echo for a node in the horizon clock of a member's report, or 0 if there is none. */
extern CvgStamp cvg_echo_for(CvgSlice horizon, CvgSlice node_name);

/*
 * Return the latest of our timestamps that a member had seen, given the horizon clock of its
 * report.  node_name and replica_id are ours.
 */
extern CvgStamp cvg_heard_up_to(CvgSlice horizon, CvgSlice node_name, CvgSlice replica_id);

/* A member's latest report. */
typedef struct CvgMemberReport
{
	const CvgFreshness *heard;
	uint8		flags;			/* CVG_REPORT_... */
	const int64 *progress;		/* the last seq that it has applied, by origin number */
} CvgMemberReport;

/* A poll of all members: a kick for those that are linked with us, a timestamp for the others. */
typedef struct CvgPoll
{
	uint64		kick;
	CvgStamp	stamp;			/* above the numbers of all our earlier reports */
	CvgStamp	drawn;			/* above all our earlier timestamps, and so all earlier horizons */
} CvgPoll;

/* Has a member answered the poll, either directly or by an echo? */
extern bool cvg_poll_answered(CvgPoll poll, const CvgFreshness *heard);

/*
 * Have we applied all transactions that the member had when it made its report?  "applied" is our
 * own progress, by origin number.
 */
extern bool cvg_report_is_here(const CvgMemberReport *member, const int64 *applied, int norigins);

/*
 * Does the member count toward the consistency level of a read?  It must have answered the poll,
 * and we must have applied all that it had.
 */
extern bool cvg_poll_counts(CvgPoll poll, const CvgMemberReport *member, const int64 *applied,
							int norigins);

/*
 * Do we need echoes to get a member's answers?  is_there says that it has reported lately.  "pulls"
 * says that it requests transactions from us, in which case it answers a kick.
 */
extern bool cvg_needs_echoes(bool is_there, bool pulls);

/*
 * Does a member's new report have a new poll, which must be passed on to all at once?  "before" and
 * "now" are the echoes under its own name, in its previous report and in the new one.
 */
extern bool cvg_heard_new_poll(CvgStamp before, CvgStamp now);

/*
 * Does a member's new report answer the latest poll of another node, "asks", so that it must be
 * passed on to that node at once?  "before" and "now" are its echoes for that node.
 */
extern bool cvg_heard_new_answer(CvgStamp asks, CvgStamp before, CvgStamp now);

/* ---- our own reports ---- */

#define CVG_STAMP_SAMPLES	128

/*
 * A ring buffer of samples, each of which says that one of our timestamps was generated no earlier
 * than "at".
 */
typedef struct CvgStampSamples
{
	int			next;			/* the sample to overwrite next */
	struct
	{
		CvgStamp	stamp;
		int64		at;
	}			samples[CVG_STAMP_SAMPLES];
} CvgStampSamples;

/*
 * Record that a timestamp was generated at the time "at" or later.  Does nothing if the last sample
 * is less than "gap" old.
 */
extern void cvg_samples_add(CvgStampSamples *samples, CvgStamp stamp, int64 at, int64 gap);

/*
 * Return a time that precedes any report which echoes our timestamp "heard".  Returns 0 if the
 * timestamp is older than all samples.
 */
extern int64 cvg_samples_time(const CvgStampSamples *samples, CvgStamp heard);

/* ---- staleness ---- */

/* What we know about when a member's report was made. */
typedef struct CvgReply
{
	uint64		kick;			/* its message was made after this kick; 0 if it was passed on */
	int64		sent_at;		/* it was made at this time or later; 0 if that is unknown */
	CvgStamp	heard;			/* the result of cvg_heard_up_to() */
	CvgStamp	last;			/* our last timestamp */
	CvgStamp	echo;			/* the result of cvg_echo_for() */
} CvgReply;

/*
 * Update *heard from a member's report.  "here" is the seq of that member's last transaction that
 * we have applied.  Returns true if the report may answer an open poll, so that waiters should
 * wake.
 */
extern bool cvg_heard_update(CvgFreshness *heard, const CvgReport *report, CvgReply reply,
						   const CvgStampSamples *samples, int64 here);

/*
 * Return the staleness of our copy of a member's writes: we have all that it had committed so many
 * microseconds ago.  Returns -1 if no such time is known.  "here" is the seq of its last
 * transaction that we have applied.
 */
extern int64 cvg_heard_age(const CvgFreshness *heard, int64 here, int64 now);

#endif							/* CVG_CORE_MEMBERS_HEARD_H */
