/*-------------------------------------------------------------------------
 *
 * visible.h
 *	  Deciding which rows are visible, before a transaction that may have changed it commits.
 *
 * claims.h says which row comes first.  This file gathers the rows that want each other's
 * values, directly or indirectly, and moves those that are in the wrong place.  A quarantined
 * row records what it wants before it looks for visible rows, and a writer changes a visible
 * row before it asks who wants its old values, so one of them sees the other.
 *
 * Concurrency.  The transaction holds the lock on the table's quarantined rows.  Local writers
 * are not held up: if they change a row between our look and our write, we look again, or the
 * transaction fails and is retried.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_VISIBLE_H
#define CVG_CORE_ROW_VISIBLE_H

#include "core/row/claims.h"

/* A row that is to be where its fate says. */
typedef struct CvgContestant
{
	bool		visible;		/* it is, as this version */
	uint64		version;
	void	   *row;			/* the caller's */
} CvgContestant;

typedef struct CvgVisible CvgVisible;

typedef struct CvgVisibleOps
{
	/* Put into the queue what has been noted since. */
	void		(*queue_noted) (CvgVisible *v);

	/*
	 * Look at a quarantined row, merge it with what a local transaction has made of its key, and add it to the
	 * contest.  False: it is elsewhere by now, or fails a constraint of its own.
	 */
	bool		(*begin) (CvgVisible *v, CvgSlice key);

	/*
	 * Note what the row at "at" wants, if it is quarantined, and add the visible rows that have it; by_column, also
	 * the quarantined ones that want what it has or wants.  False: one of these was merged with another of its key.
	 */
	bool		(*add_neighbours) (CvgVisible *v, int at);

	/* What a row claims in one constraint, or NULL; and do two want the same there? */
	const CvgClaim *(*claim) (CvgVisible *v, int at, int constraint);
	bool		(*same) (CvgVisible *v, int constraint, int a, int b);

	/* Can a row be in the table at all? */
	bool		(*is_writable) (CvgVisible *v, int at);

	/* cvg_row_displace(), cvg_row_release() */
	bool		(*displace) (CvgVisible *v, int at);
	bool		(*release) (CvgVisible *v, int at);

	/* All of the contest are where they belong: the quarantined ones need no other look. */
	void		(*decided) (CvgVisible *v);
} CvgVisibleOps;

struct CvgVisible
{
	const CvgVisibleOps *ops;
	CvgClaimQueue queue;
	int			attempts;		/* failed ones in a row */

	/* the contest that a row is in */
	bool		by_column;		/* claims of one row can differ in age */
	int			nconstraints;
	int			n;
	CvgContender *contenders;
	CvgContestant *rows;
};

/* Add a row to the contest. */
extern void cvg_visible_add(CvgVisible *v, const CvgClaim *claim, CvgContestant row);

/* Look at all rows in the queue.  False: it cannot be decided due to concurrent writes. */
extern bool cvg_visible_decide(CvgVisible *v);

#endif							/* CVG_CORE_ROW_VISIBLE_H */
