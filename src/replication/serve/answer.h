/*-------------------------------------------------------------------------
 *
 * answer.h
 *	  Building the answers to a peer's request for change log entries.
 *
 * pull.c and stream.c use these functions in the backend that the peer has connected to.  A
 * *request* says which entries (transactions) the peer has, and of which *origins* (replica ids) it
 * wants more.  An *answer* consists of messages with entries, and ends with a *head*, a message
 * with our status reports.  A caller goes through these steps:
 *
 *	cvg_answer_begin();
 *	if (cvg_answer_look())				otherwise wait, and look again
 *		while (cvg_answer_add_entries())	until the answer is large enough
 *			...
 *	cvg_answer_put_head();
 *	cvg_answer_end();
 *
 * Messages are queued in CvgAnswer.messages, from where the caller returns them as rows.  None of
 * these functions may be called with CvgDb.lock held.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_ANSWER_H
#define CVG_SERVE_ANSWER_H

#include "node/compat.h"

#include "core/log/brief.h"
#include "funcapi.h"
#include "replication/branch/strip.h"
#include "replication/serve/serve.h"

/* Size at which a message is closed. */
#define CVG_MESSAGE_BYTES	(64 * 1024)

/* One request, and the answer that is being built.  Allocated in multi-call memory. */
typedef struct CvgAnswer
{
	CvgDb	   *db;
	CvgRequest	req;
	const char *branch;			/* the name of the peer if that is a branch, or NULL */
	FunctionCallInfo call;		/* the current call of the SQL function */
	int64		arrived_at;		/* when the request arrived, by cvg_boot_clock() */
	CvgBriefs  *briefs;			/* what our heads have said, if they have the brief form */
	int32		own_origin;		/* our origin when the request arrived */
	int			norigins;		/* how many origins were known then */
	uint64		wants;			/* which of them the peer wants; bits as in CvgMemberTable.wants */
	int			nranges;		/* origins with entries to send (see answer.c) */
	CvgSent		last_own;		/* our last own entry in the answer; seq 0: none */
	bool		more;			/* a large entry has ended the answer, or must wait for its parts to
								 * be sent */
	CvgMessages messages;		/* the messages that are ready to be returned */

	/*
	 * Have all parts of this large entry been sent?  If not, the entry has to wait.  Only a stream
	 * sends parts ahead of their entry; for other callers this is NULL.
	 */
	bool		(*parts_are_sent) (struct CvgAnswer *a, const CvgServedEntry *entry);
} CvgAnswer;

/* Decode the bytes of a request.  Their form depends on the SQL function. */
typedef CvgStatus (*CvgRequestDecoder) (CvgSlice bytes, CvgRequest *req, CvgError *err);

/*
 * Decode and check the request in the call's first argument, and initialize *a, which must be
 * zeroed.  Call in the multi-call memory context.
 */
extern void cvg_answer_begin(CvgAnswer *a, FunctionCallInfo call, CvgRequestDecoder decode);

/*
 * Forget which entries this session has sent, so that all that the request does not cover is sent
 * again.
 */
extern void cvg_answer_restart(const CvgAnswer *a);

/* Keep the call that is ending out of the slow query log: it has waited on purpose. */
extern void cvg_answer_end(void);

/* Does the peer want the entries that this node has written? */
extern bool cvg_answer_wants_own(const CvgAnswer *a);

/*
 * Look for entries that the peer lacks, and return whether there are any.  If so, the first message
 * is queued, or a->more is set.
 */
extern bool cvg_answer_look(CvgAnswer *a);

/*
 * Queue one more message with entries that cvg_answer_look() has found, after the table descriptors
 * that they need.  Returns false if no entry was added.
 */
extern bool cvg_answer_add_entries(CvgAnswer *a);

/* Is anything left to send of what cvg_answer_look() has found? */
extern bool cvg_answer_has_more(CvgAnswer *a);

/*
 * Must the answer end at once, because somebody waits for the peer's next report or for ours?
 * "have" says that the peer was sent entries, which a waiting commit may need to have acknowledged.
 */
extern bool cvg_answer_is_urgent(CvgAnswer *a, bool have);

/*
 * Sleep until the minimum interval since the last answer has passed, so that more entries gather.
 * Returns at once if the answer is urgent or there is a backlog.
 */
extern void cvg_answer_pace(CvgAnswer *a);

/*
 * Queue the head, which ends the answer, and reset *a for the next answer.  "more" tells the peer
 * that entries remain, and goes_on that another answer will follow without a request.
 */
extern void cvg_answer_put_head(CvgAnswer *a, bool more, bool goes_on);

#endif							/* CVG_SERVE_ANSWER_H */
