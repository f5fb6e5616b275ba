/*-------------------------------------------------------------------------
 *
 * differences.h
 *	  Finding the rows of a table that differ between this node and a peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_COMPARE_DIFFERENCES_H
#define CVG_API_COMPARE_DIFFERENCES_H

#include "node/compat.h"

#include "core/copy/difference.h"
#include "core/copy/sums.h"
#include "storage/table/user_tables.h"

/* A row that differs between us and a peer.  In "difference", this node is the first. */
typedef struct CvgDifferingRow
{
	CvgSlice	key;
	CvgDifference difference;
	CvgSight	here;
	CvgSight	there;
	const CvgFetchAnswer *row_here;
	const CvgFetchAnswer *row_there;
} CvgDifferingRow;

typedef struct CvgComparison
{
	Oid			relid;
	const char *peer;
	CvgSlice   *keys;			/* of the rows to look at; NULL: all rows */
	int			nkeys;
	bool		gives_way;		/* fail as soon as a command waits for the table */
	int			patience_ms;	/* how long to wait for changes on their way */

	/* Called for each difference.  The row is valid only during the call. */
	void		(*found) (struct CvgComparison *c, const CvgDifferingRow *row);
	/* Called with the peer's version each time a row is looked up; may be NULL. */
	void		(*looked) (struct CvgComparison *c, const CvgFetchAnswer *there);
	List	   *again;			/* found() adds the keys (CvgSlice *) of rows that the peer is to
								 * log again */

	/* set by cvg_compare() */
	Relation	rel;			/* open during these calls */
	CvgRel	   *info;
	int64		logged;			/* how many rows the peer has logged again */
} CvgComparison;

/* The descriptor that a row came with; NULL if there is no image or it cannot be read. */
extern const CvgDescriptor *cvg_answer_descriptor(const CvgFetchAnswer *row);

/* Carry out a CvgComparison.  This can serve as a CvgAttemptFn. */
extern void cvg_compare(void *comparison);

/* Open a replicated table to compare it; ERROR if the user or the transaction may not. */
extern Relation cvg_open_to_compare(Oid relid);

#endif							/* CVG_API_COMPARE_DIFFERENCES_H */
