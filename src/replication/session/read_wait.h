/*-------------------------------------------------------------------------
 *
 * read_wait.h
 *	  Waiting until this node has the changes that a statement must see.
 *
 * This header also declares the functions of statement.c and token.c.  A *clock of seqs* has a seq
 * for each replica id, and stands for all entries up to those.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_READ_WAIT_H
#define CVG_READ_WAIT_H

#include "node/compat.h"

#include "core/base/vclock.h"
#include "node/shmem.h"
#include "node/shmem/member_slots.h"
#include "storage/log/commit_wait.h"
#include "utils/snapshot.h"

/* What a statement must see. */
typedef struct CvgWants
{
	CvgLevel	level;			/* all that this many nodes had when it began; not
								 * CVG_LEVEL_ADAPTIVE */
	CvgSlice	clock;			/* entries up to these seqs */
	int			max_staleness_ms;	/* how old our copy of any member's data may be; -1: no limit */
	const CvgOwners *owners;	/* the nodes that count for the level; NULL: all */
	bool		exact;			/* the clock is no session token, and its very seqs are wanted */
} CvgWants;

/*
 * Wait until this node has all that "wants" describes.  Raises ERROR 40001 after
 * converge.consistency_timeout, or at once if this transaction holds a lock that apply needs.
 * Raises ERROR 55000 for what a retry cannot bring either.
 * "fixed" is a snapshot that the statement cannot replace, or InvalidSnapshot; it is an ERROR if
 * that snapshot shows too little.
 */
extern void cvg_wants_await(CvgDb *db, const CvgWants *wants, Snapshot fixed);

/*
 * Wait up to limit_ms for the entries of a token's clock, and raise no error.  Returns false if a
 * longer wait might bring them.
 */
extern bool cvg_token_await(CvgDb *db, CvgSlice clock, int64 limit_ms);

/*
 * Has a member or, if that is NULL, this node the entries of a token's clock, under their numbers
 * or under new ones?  The caller holds CvgDb.lock.
 */
extern bool cvg_token_is_at(CvgDb *db, const CvgMemberSlot *member, CvgSlice clock);

/* Has this node applied all entries of a clock of seqs?  The caller holds CvgDb.lock. */
extern bool cvg_clock_is_here(CvgDb *db, CvgSlice clock);

/*
 * Has a member, by its latest report, applied all entries of a clock of seqs?  The caller holds
 * CvgDb.lock.
 */
extern bool cvg_clock_is_there(CvgDb *db, const CvgMemberSlot *member, CvgSlice clock);

/*
 * Return how old our copy of a member's data is, in microseconds, or -1 if that is unknown.  The
 * caller holds CvgDb.lock.
 *
 * Only our own clock is used.  We take the member's latest report that we have caught up with, and
 * measure from when we sent the last message that the member had received by then.
 */
extern int64 cvg_member_staleness(CvgDb *db, const CvgMemberSlot *member);

/* Does a receiver wait, directly or not, for a lock that this process holds? */
extern bool cvg_apply_waits_for_us(CvgDb *db);

/* --- refreshed_views.c --- */

/*
 * Wait up to limit_ms until no refresh is queued for these materialized views, or with NIL for any.
 * Our own lock in the worker's way ends the wait.  Returns a view that is still queued, or
 * InvalidOid.
 */
extern Oid	cvg_refreshes_await(List *views, int64 limit_ms);

/* Raise ERROR 40001 if a refresh of one of these relations is queued; with can_wait, stays so. */
extern void cvg_refreshes_require(List *relations, bool can_wait);

/* --- statement.c --- */

/*
 * Call cvg_wants_await(), and count the wait in the statistics of the level "asked".  That differs
 * from wants->level if the session has asked for "adaptive", which stands for "quorum" or "one".
 */
extern void cvg_level_await(CvgDb *db, CvgLevel asked, const CvgWants *wants, Snapshot fixed);

/*
 * Does the transaction use a single snapshot, and has it waited already for this level and the
 * session's other consistency settings?
 */
extern bool cvg_transaction_has_waited(CvgLevel level);

/* --- token.c --- */

extern uint64 cvg_tokens_set;	/* how often the client has set its token */

/*
 * Return the entries that a statement must find here, as a clock of seqs.  They depend on
 * converge.session_guarantees, and on whether the statement reads, writes, or both.  The result is
 * valid until the next call.
 */
extern CvgSlice cvg_session_needs(bool reads, bool writes);

/*
 * Note that the transaction reads or writes, so that converge.session_token is reported to the
 * client when it ends.
 */
extern void cvg_token_use(void);

/* Return the clock of the token's entries that ran DDL and that some node may lack. */
extern CvgSlice cvg_session_ddl(void);

/* Does a plan call a function that is neither built in nor ours? */
extern bool cvg_calls_users_function(CvgDb *db, const PlannedStmt *stmt);

/* Does a query write or lock rows, while a restored or promoted node is catching up? */
extern bool cvg_query_awaits_catch_up(const Query *query);

/*
 * After such a wait, which began at this cvg_progress_version(): ERROR if changes have arrived, and
 * the transaction had read a table that the statement writes.  It would count as having seen them.
 */
extern void cvg_refuse_outdated_reads(List *rtable, uint64 progress_version);

#endif							/* CVG_READ_WAIT_H */
