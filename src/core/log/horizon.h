/*-------------------------------------------------------------------------
 *
 * horizon.h
 *	  What a node may promise about its own writes, given the transactions in progress.
 *
 * A running transaction has published a lower bound of its stamps, and takes a seq
 * when it commits.  Three values follow from looking at all of them:
 *
 *	horizon	  Every own write stamped at or below it is in an entry whose seq
 *			  has been taken.  Transactions without a seq hold it back.
 *	last seq  The seq of the last such entry.  A seq in flight may abort and never
 *			  reach anybody, so it is named only while it is in flight.
 *	watermark Every entry up to it has committed or never will.  Transactions
 *			  with a seq hold it back.
 *
 * The caller reads the clock first, and then looks at all transactions.  They may take and end
 * seqs meanwhile.  So for the watermark it reads the last seq that was taken before that look, and
 * for the last seq after it.  A horizon stays true for all later entries.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_HORIZON_H
#define CVG_CORE_LOG_HORIZON_H

#include "core/base/base.h"

typedef struct CvgHorizon
{
	CvgStamp	stamp;
	int64		first_seq;		/* smallest in flight, 0 if none */
} CvgHorizon;

/* clock: the last stamp drawn or seen */
static inline void
cvg_horizon_begin(CvgHorizon *h, CvgStamp clock)
{
	h->stamp = clock;
	h->first_seq = 0;
}

/* A transaction in progress: its lower bound; its seq, 0 if not taken yet. */
static inline void
cvg_horizon_add(CvgHorizon *h, CvgStamp first_stamp, int64 seq)
{
	if (seq == 0)
	{
		if (first_stamp - 1 < h->stamp)
			h->stamp = first_stamp - 1;
	}
	else if (h->first_seq == 0 || seq < h->first_seq)
		h->first_seq = seq;
}

static inline int64
cvg_horizon_last_seq(const CvgHorizon *h, int64 taken, int64 committed)
{
	return h->first_seq != 0 ? taken : committed;
}

static inline int64
cvg_horizon_watermark(const CvgHorizon *h, int64 taken)
{
	return h->first_seq != 0 && h->first_seq <= taken ? h->first_seq - 1 : taken;
}

/*
 * A promise must hold after a crash, whatever the wall clock says then.  So it never exceeds the ceiling,
 * which is durable and below all future stamps.
 */
static inline void
cvg_horizon_cap(CvgHorizon *h, CvgStamp ceiling)
{
	if (h->stamp > ceiling)
		h->stamp = ceiling;
}

/*
 * The ceiling is kept "margin" ahead of the wall clock, but not ahead of stamps that are already ahead of it.  Stamps
 * resume at the ceiling after a crash, and a server that keeps crashing must not run away from the clock.
 */
static inline bool
cvg_ceiling_holds(CvgStamp ceiling, CvgStamp last, CvgStamp now, int64 margin)
{
	return ceiling >= last && ceiling > now + margin;
}

static inline CvgStamp
cvg_next_ceiling(CvgStamp last, CvgStamp now, int64 lead)
{
	return last > now + lead ? last : now + lead;
}

/*
 * Stamps that are ahead of the wall clock count on from the last one that is stored, be it the ceiling.  This
 * many are skipped after a crash.  No server restarts in so many microseconds.
 */
#define CVG_STAMP_RESERVE	10000

/* Is this stamp below all those after a crash, unless the wall clock is set back as well? */
static inline bool
cvg_stamp_lasts(CvgStamp stamp, CvgStamp stored, CvgStamp now)
{
	return stamp <= Max(stored, now) + CVG_STAMP_RESERVE;
}

/*
 * Where stamps resume after a start.  stored: the largest one in the tables, apart from the ceiling.
 * stopped_at: the last one before the stop, or 0 if that is not known.  Only then is the ceiling needed, at the
 * price that writes beat later ones of other nodes until the wall clock has reached it.
 */
static inline CvgStamp
cvg_resume_stamp(CvgStamp stored, CvgStamp ceiling, CvgStamp stopped_at)
{
	CvgStamp	safe = Max(stored, ceiling) + CVG_STAMP_RESERVE;

	return stopped_at == 0 ? safe : Min(Max(stored, stopped_at), safe);
}

#endif							/* CVG_CORE_LOG_HORIZON_H */
