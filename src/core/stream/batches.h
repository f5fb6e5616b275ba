/*-------------------------------------------------------------------------
 *
 * batches.h
 *	  Applying consecutive entries of one origin in several processes at once.
 *
 * One process applies more slowly than a peer with a few busy cores writes.  So a receiver that has
 * a backlog cuts a *run* of entries into *batches*, and *helpers* apply each batch in a transaction
 * of their own.  For example, of the entries 1 to 900, one helper takes 1 to 300 and another 301 to
 * 600.  If entry 412 updates a row that entry 250 has inserted, the second helper stops there until
 * the first has committed.
 *
 * The rules:
 *
 * 1. An entry waits for the commit of the last earlier batch that writes one of its keys.
 * 2. Batches commit in the order of the log.  So at any moment the node has a prefix of the run,
 *    and readers, progress, tokens and crash recovery see nothing new.
 * 3. A batch commits under the origin's lock, and only if the origin's progress is where the batch
 *    begins.  Until then it holds nothing that keeps other receivers from the same entries.
 * 4. A batch that meets anything unusual is rolled back, and so are all later ones.  The receiver
 *    then applies it alone, with its usual retries and messages.
 *
 * Helpers wait for locks only briefly, and for batches only if those are earlier.  So the earliest
 * batch always ends soon, and no wait for the order can be part of a lasting deadlock.
 *
 * replication/receive/helpers.c and test/sim/batches.c drive this.  The caller serializes the
 * calls for one CvgRun.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_BATCHES_H
#define CVG_CORE_STREAM_BATCHES_H

#include "core/base/base.h"

#define CVG_MAX_BATCHES		64

/* ---- planning ---- */

/* For each key so far, the last batch that writes it. */
typedef struct CvgKeyWriters
{
	uint64	   *slots;			/* a key's hash, with the batch + 1 in its low byte; 0 if free */
	uint64		mask;
} CvgKeyWriters;

/* Return an empty, palloc'ed set with room for this many changes. */
extern CvgKeyWriters cvg_key_writers_new(int64 changes);

/*
 * Note that a batch writes the key with this hash.  Returns the earlier batch that wrote it last,
 * or -1 if there is none, or if this batch has written it before.  Batches come in order.
 */
extern int	cvg_key_writers_add(CvgKeyWriters *writers, uint64 hash, int batch);

/* An entry of a run. */
typedef struct CvgRunEntry
{
	int			batch;
	int			after;			/* the batch that has to commit before it is applied, or -1 */
	int64		rows;
} CvgRunEntry;

/*
 * Do so few entries wait for other batches that helpers would be clearly faster than one process?
 */
extern bool cvg_run_pays(const CvgRunEntry *entries, int n);

/* ---- applying ---- */

/* How far the batches of a run are.  Initialize it with the number of batches. */
typedef struct CvgRun
{
	int			limit;			/* the batches from this one on will not commit */
	int			taken;			/* by helpers */
	int			ended;			/* of those */
	int			committed;
} CvgRun;

typedef enum CvgRunAnswer
{
	CVG_RUN_GO,
	CVG_RUN_WAIT,
	CVG_RUN_STOP				/* roll back */
} CvgRunAnswer;

/* Return the batch that an idle helper is to apply, or -1. */
extern int	cvg_run_take(CvgRun *run);

/* May an entry be applied? */
extern CvgRunAnswer cvg_run_may_apply(const CvgRun *run, const CvgRunEntry *entry);

/* May a batch lock its origin, in order to commit? */
extern CvgRunAnswer cvg_run_may_commit(const CvgRun *run, int batch);

/*
 * With that lock: may a batch that follows the entry prev_seq commit, given the origin's progress?
 */
extern bool cvg_run_follows(int64 prev_seq, int64 progress);

/* Note that a batch has ended; "whole" if all its entries have committed. */
extern void cvg_run_end(CvgRun *run, int batch, bool whole);

/* Let no further batch commit, apart from one that is doing so. */
extern void cvg_run_stop(CvgRun *run);

/* Have all batches ended that ever will begin? */
extern bool cvg_run_is_over(const CvgRun *run);

#endif							/* CVG_CORE_STREAM_BATCHES_H */
