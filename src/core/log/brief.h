/*-------------------------------------------------------------------------
 *
 * brief.h
 *	  The brief form of requests and heads, which says only what differs from the last message.
 *
 * A request or head (wire.h) names every origin several times in each of its reports, and nearly
 * all of that is as it was a second ago.  So both ends of a stream remember what was last said in
 * each direction, and a message has only the differences.  Decoding restores the whole message, so
 * nothing else knows of this form.  Messages must be decoded in order, and none may be left out.
 *
 * A message consists of *records*: one for itself, and one for each report.  A record is a few
 * numbers and a few clocks, and is compared with the last one of its kind; a report with the last
 * one of the same member.  A report that only shows that its member is alive takes three or four
 * bytes.
 *
 * request:	u8 2 | u8 begins | record | if it restarts, what each slot holds | reports
 * head:	'H' or 'G' | record | reports
 * reports:	varint n | id of each member | mask of each | numbers of each | clocks of each
 * record:	mask | numbers | clocks
 * mask:	varint with a bit for each clock, and then each number, that has changed
 * number:	signed varint, the difference from its last value
 * clock:	varint n | (id | varint 0 if it is gone, or else 1 + the zigzag of its difference)*,
 *			in the order of the ids.  The difference is from the value that the id had last in any
 *			clock of that kind; that of a member's own horizon is from its report's generation.
 * id:		varint 0 | slice, to give it the next number; 1 | slice, for one use; or 2 + its number
 *
 * The parts of the reports are grouped, because they then repeat and compress well.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_BRIEF_H
#define CVG_CORE_LOG_BRIEF_H

#include "core/log/wire.h"

/* The first byte of a request of converge.stream() in this form. */
#define CVG_BRIEF_VERSION	2

/* CvgReport.made is rounded down to a multiple of this. */
#define CVG_BRIEF_TICK_US	32000

/* Allocate memory that lasts as long as the connection, and that pfree() takes back. */
typedef void *(*CvgAllocFn) (size_t size);

/* What was said in one direction of one connection.  Set "alloc", and zero the rest. */
typedef struct CvgBriefs
{
	CvgAllocFn	alloc;
	struct CvgSaid *said;		/* NULL before the first message */
} CvgBriefs;

/* Forget what was said, and free its memory. */
extern void cvg_briefs_reset(CvgBriefs *briefs);

/*
 * Append a message.  A report with same_clocks must follow an earlier one of its member.  The first
 * request says that the stream begins.
 */
extern void cvg_brief_request_encode(CvgBriefs *briefs, const CvgRequest *req, CvgBuf *out);
extern void cvg_brief_head_encode(CvgBriefs *briefs, const CvgHead *head, CvgBuf *out);

/*
 * Decode a message.  All that it points to is palloc'ed, or is in *briefs and stays until they are
 * reset.  After a failure, they are of no further use.
 *
 * A request that begins a stream resets *briefs, and sets *begins.  *size is set to how many bytes
 * the clocks of a head take when they are restored.
 */
extern CvgStatus cvg_brief_request_decode(CvgBriefs *briefs, CvgSlice bytes, CvgRequest *req,
										  bool *begins);
extern CvgStatus cvg_brief_head_decode(CvgBriefs *briefs, CvgSlice bytes, CvgHead *head,
									   size_t *size);

static inline bool
cvg_request_is_brief(CvgSlice bytes)
{
	return bytes.len > 0 && bytes.data[0] == CVG_BRIEF_VERSION;
}

#endif							/* CVG_CORE_LOG_BRIEF_H */
