/*-------------------------------------------------------------------------
 *
 * read_wait.h
 *	  What a statement is to see before it begins, and the wait for it.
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

typedef struct CvgWants
{
	CvgLevel	level;			/* all that so many nodes had; not CVG_LEVEL_ADAPTIVE */
	CvgSlice	clock;			/* entries up to these seqs */
	int			max_staleness_ms;	/* -1: any */
	const CvgOwners *owners;	/* the nodes that count for the level; NULL: all */
} CvgWants;

/*
 * Wait until this node has all that is wanted.  Raises ERROR 40001 at the timeout, or at once if
 * this transaction holds a lock that apply needs.  "fixed" is a snapshot that cannot be renewed, or
 * InvalidSnapshot; it is an ERROR if that snapshot shows too little.
 */
extern void cvg_wants_await(CvgDb *db, const CvgWants *wants, Snapshot fixed);

/*
 * Does this node, or a member by its latest report, have all that a clock of seqs names?  Under
 * CvgDb.lock.
 */
extern bool cvg_clock_is_here(CvgDb *db, CvgSlice clock);
extern bool cvg_clock_is_there(CvgDb *db, const CvgMemberSlot *member, CvgSlice clock);

/*
 * How old is our data of a member, in microseconds?  -1: unknown.  Only our own clock is used: the
 * time at which we sent what the member had heard when it made a report that we have caught up
 * with.  Under CvgDb.lock.
 */
extern int64 cvg_member_staleness(CvgDb *db, const CvgMemberSlot *member);

/* Does a receiver wait, directly or not, for a lock that this process holds? */
extern bool cvg_apply_waits_for_us(CvgDb *db);

/* --- statement.c --- */

/* cvg_wants_await(), counted in the figures of the level that was asked for. */
extern void cvg_level_await(CvgDb *db, CvgLevel asked, const CvgWants *wants, Snapshot fixed);

/*
 * Does the transaction have one snapshot, late enough for this level and the session's other
 * settings?
 */
extern bool cvg_transaction_has_waited(CvgLevel level);

/* --- token.c --- */

extern uint64 cvg_tokens_set;	/* how often the client has set its token */

/*
 * The entries that a statement must find here, as a clock of seqs, given the session's guarantees
 * and whether the statement reads, writes, or both.  Valid until the next call.
 */
extern CvgSlice cvg_session_needs(bool reads, bool writes);

/* Note that the transaction reads or writes, so that the token is reported when it ends. */
extern void cvg_token_use(void);

#endif							/* CVG_READ_WAIT_H */
