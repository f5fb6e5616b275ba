/*-------------------------------------------------------------------------
 *
 * helpers.h
 *	  Having helpers apply a receiver's backlog.  core/stream/batches.h has the rules.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_HELPERS_H
#define CVG_RECEIVE_HELPERS_H

#include "node/compat.h"

#include "core/stream/pass.h"
#include "replication/receive/crew.h"

/* ---- helpers.c ---- */

/*
 * Have helpers apply the first of these units, if that is worth it and they are ready.  Returns
 * what they have committed, which may be nothing.  "peer" is the peer's replica id.  Call outside a
 * transaction.
 */
extern CvgApplyCounts cvg_helpers_apply(CvgDb *db, const char *peer_name, const char *peer,
										const CvgUnit *units, int nunits);

/* Note that the receiver has applied this many rows by itself. */
extern void cvg_helpers_note_serial(int64 rows);

/* ---- run_plan.c ---- */

typedef struct CvgRunSize
{
	int			entries;
	int64		rows;
	size_t		bytes;
} CvgRunSize;

/* Return how much of these units could be one run, without looking into them. */
extern CvgRunSize cvg_run_measure(const CvgUnit *units, int nunits);

/*
 * Write a run of at most this size to the crew, in batches for so many helpers.  Returns the number
 * of its entries.  Needs a transaction.
 */
extern int	cvg_run_plan(CvgDb *db, CvgCrew *crew, const CvgUnit *units, CvgRunSize size,
						 int helpers);

#endif							/* CVG_RECEIVE_HELPERS_H */
