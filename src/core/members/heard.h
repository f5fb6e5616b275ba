/*-------------------------------------------------------------------------
 *
 * heard.h
 *	  Knowing whether a member has answered a question, and how old our copy of its data is.
 *
 * A member that is linked with us answers a kick with its next message.  The others answer by
 * echoes: a node's reports say which report it has last heard from each node that wants to know,
 * and what it has asked itself.  New questions and their answers are passed on at once.
 *
 * Echoes are entries in the horizon clock of a report, under "~" and the node's name; no replica id
 * begins with "~".  An older release takes them for unknown origins and leaves them out.  Our
 * horizon at such a node says as much, but it stands still while we have quarantined rows or have
 * never written.
 *
 * Reports are numbered by stamps, which other nodes' clocks can push ahead.  So times come from
 * marks, which record when a stamp was drawn.  All times are by a clock that cannot be set.
 *
 * Echoes outlive a crash of the node that they are for, and must not pass for answers to its later
 * reports.  So a report asks for echoes only if its stamp will not be drawn again
 * (cvg_stamp_lasts()).  Should the wall clock be set back too, such an echo is told by being ahead.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_HEARD_H
#define CVG_CORE_MEMBERS_HEARD_H

#include "core/log/wire.h"

/* In a report, under its node's own name: it has asked nothing yet, and wants to be echoed. */
#define CVG_ASKS_NOTHING	1

/* What is known of a member.  Times are microseconds, 0: never. */
typedef struct CvgHeard
{
	uint64		kick;			/* it has sent us a message after this kick */
	CvgStamp	ours;			/* its report was made after it had heard our stamps up to this */
	CvgStamp	outdated;		/* its echoes up to this are from before our start */
	int64		answered_at;	/* when we sent the question that it has answered, */
	int64		answered_seq;	/* and its last entry at that answer */
	int64		fresh_at;		/* we have everything that it had at this time */
} CvgHeard;

/* The id under which a node is echoed.  The buffer must have room for a replica id and a NUL. */
extern CvgSlice cvg_echo_id(CvgSlice node_name, char *buffer);

/* Up to which of our stamps had the author of this horizon clock heard from us? */
extern CvgStamp cvg_heard_up_to(CvgSlice horizon, CvgSlice node_name, CvgSlice replica_id);

/* A member's latest report. */
typedef struct CvgReported
{
	const CvgHeard *heard;
	uint8		flags;
	const int64 *progress;		/* by origin */
} CvgReported;

/* A question to all members: a kick for those that are linked with us, a stamp for the others. */
typedef struct CvgPoll
{
	uint64		kick;
	CvgStamp	stamp;
} CvgPoll;

extern bool cvg_poll_answered(CvgPoll poll, const CvgHeard *heard);

/* Have we applied all that the member had when it made its report?  applied: by origin. */
extern bool cvg_report_is_here(const CvgReported *member, const int64 *applied, int norigins);

/* Does the member count for a level?  It has answered, and we have all that it had. */
extern bool cvg_poll_counts(CvgPoll poll, const CvgReported *member, const int64 *applied,
							int norigins);

/* Do we need echoes to hear this member's answers?  One that pulls from us answers a kick. */
extern bool cvg_needs_echoes(bool is_there, bool pulls);

/* Who has to be told of a report at once. */
typedef struct CvgNews
{
	bool		all;
	uint64		members;		/* as bits */
} CvgNews;

/*
 * A report of member x has come.  before, now: its echoes of all members; asks: the latest
 * questions of all members, that of x as it was; pulls: the members that we serve, as bits.
 */
extern CvgNews cvg_heard_news(int x, const CvgStamp *before, const CvgStamp *now,
							  const CvgStamp *asks, uint64 pulls, int nmembers);

/* ---- our own reports ---- */

#define CVG_MARKS	128

typedef struct CvgMarks
{
	int			next;
	struct
	{
		CvgStamp	stamp;
		int64		at;
	}			marks[CVG_MARKS];
} CvgMarks;

/*
 * Record that a stamp was drawn at this time or later, unless the last mark is less than "gap" old.
 */
extern void cvg_marks_add(CvgMarks *marks, CvgStamp stamp, int64 at, int64 gap);

/*
 * A report that echoes this stamp of ours was made after the returned time; 0: too long ago to say.
 */
extern int64 cvg_marks_time(const CvgMarks *marks, CvgStamp heard);

/* ---- how old is what is here ---- */

/* What a report is an answer to. */
typedef struct CvgReply
{
	uint64		kick;			/* its message was made after this kick, ... */
	int64		sent_at;		/* ... and answers what we sent then; both 0 if it was passed on */
	CvgStamp	heard;			/* cvg_heard_up_to() */
	CvgStamp	last;			/* our last stamp */
} CvgReply;

/*
 * Take in a report.  here: the last entry of its node that we have.  True if it may answer a
 * question that was open.
 */
extern bool cvg_heard_take(CvgHeard *heard, const CvgReport *report, CvgReply reply,
						   const CvgMarks *marks, int64 here);

/*
 * How long ago is the latest moment as of which we have all that the member committed?  -1: never.
 */
extern int64 cvg_heard_age(const CvgHeard *heard, int64 here, int64 now);

#endif							/* CVG_CORE_MEMBERS_HEARD_H */
