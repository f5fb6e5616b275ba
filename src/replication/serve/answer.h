/*-------------------------------------------------------------------------
 *
 * answer.h
 *	  The answers to a peer's request for entries: what pull.c and stream.c share.
 *
 * None of these functions expects a lock to be held.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_ANSWER_H
#define CVG_SERVE_ANSWER_H

#include "node/compat.h"

#include "funcapi.h"
#include "replication/serve/serve.h"

/* Size at which a message is closed. */
#define CVG_MESSAGE_BYTES	(64 * 1024)

/* One request, and the answer in the making; lives in the function's multi-call memory. */
typedef struct CvgAnswer
{
	CvgDb	   *db;
	CvgRequest	req;
	FunctionCallInfo call;		/* the one at hand */
	int32		own_origin;		/* ours when the request came */
	int			norigins;		/* of those known then, ... */
	uint64		wants;			/* ... it wants these; bits as in CvgMemberTable.wants */
	int			nranges;
	CvgSent		last_own;		/* seq 0: none was sent */
	bool		more;			/* a spilled entry has ended the answer, or stands in its way */
	CvgMessages messages;

	/* In a stream: have all parts of this entry been sent?  If not, it has to wait. */
	bool		(*parts_are_sent) (struct CvgAnswer *a, const CvgParts *parts, const CvgBody *body);
} CvgAnswer;

typedef CvgStatus (*CvgRequestDecoder) (CvgSlice bytes, CvgRequest *req, CvgError *err);

/* Decode and check the call's argument.  In the multi-call memory context. */
extern void cvg_answer_begin(CvgAnswer *a, FunctionCallInfo call, CvgRequestDecoder decode);

/* From now on, send all that the request does not cover, even if it was sent before. */
extern void cvg_answer_restart(void);

/* A call has ended.  It has waited for news on purpose, so keep it out of the slow query log. */
extern void cvg_answer_end(void);

/* Is it a request for our own entries? */
extern bool cvg_answer_wants_own(const CvgAnswer *a);

/* Is there anything to send?  Then the first message is queued, or "more" is set. */
extern bool cvg_answer_look(CvgAnswer *a);

/* Queue one more message of entries, after the descriptors it needs; false if there are none. */
extern bool cvg_answer_add_entries(CvgAnswer *a);

/* Is something left of what cvg_answer_look() has found? */
extern bool cvg_answer_has_more(CvgAnswer *a);

/* Does somebody wait for the requester's next report, or for ours?  "have": it was sent entries. */
extern bool cvg_answer_is_urgent(CvgAnswer *a, bool have);

/* Under steady load, let some more entries gather. */
extern void cvg_answer_pace(CvgAnswer *a);

/* Queue the head, which ends an answer. */
extern void cvg_answer_put_head(CvgAnswer *a, bool more, bool goes_on);

#endif							/* CVG_SERVE_ANSWER_H */
