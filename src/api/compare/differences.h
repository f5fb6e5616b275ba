/*-------------------------------------------------------------------------
 *
 * differences.h
 *	  Finding the rows of a table that differ between this node and a peer.
 *
 * repair.c fills in a CvgComparison and calls cvg_compare(), which reports each differing row to a
 * callback.  Nothing is written on this node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_COMPARE_DIFFERENCES_H
#define CVG_API_COMPARE_DIFFERENCES_H

#include "node/compat.h"

#include "core/copy/difference.h"
#include "core/copy/sums.h"
#include "storage/table/user_tables.h"

/* A row that differs between this node and a peer.  In "difference", this node is the first. */
typedef struct CvgDifferingRow
{
	CvgSlice	key;			/* encoded as in the change log */
	CvgDifference difference;
	CvgRowView	here;			/* the row's clock here, and what this node had applied */
	CvgRowView	there;			/* the row's clock there, and what the peer had applied */
	const CvgFetchAnswer *row_here; /* the row or tombstone itself, as each node returned it */
	const CvgFetchAnswer *row_there;
} CvgDifferingRow;

/* The request to compare one table with one peer, and its results. */
typedef struct CvgComparison
{
	Oid			relid;
	const char *peer;			/* node name */
	CvgSlice   *keys;			/* of the rows to look at; NULL: all rows */
	int			nkeys;
	int			patience_ms;	/* how long to wait for changes that are in transit */
	bool		at_branch;		/* this node is a branch, and will repair nothing */

	/* Called for each difference.  The row is valid only during the call. */
	void		(*found) (struct CvgComparison *c, const CvgDifferingRow *row);
	/* Called with the peer's version each time a row is looked up; may be NULL. */
	void		(*looked) (struct CvgComparison *c, const CvgFetchAnswer *there);
	List	   *again;			/* found() adds the keys (CvgSlice *) of rows that the peer is to
								 * write to its change log again */

	/* set by cvg_compare() */
	Relation	rel;			/* open while the callbacks run */
	CvgRel	   *info;
	int64		logged;			/* how many rows the peer has logged again */
} CvgComparison;

/*
 * Return the decoded table definition that came with a row; NULL if the answer contains no values
 * or the definition cannot be decoded.
 */
extern const CvgDescriptor *cvg_answer_descriptor(const CvgFetchAnswer *row);

/* Do two rows differ in a column that both have?  False if either cannot be decoded. */
extern bool cvg_answers_differ(const CvgFetchAnswer *a, const CvgFetchAnswer *b);

/*
 * Connect to the peer, compare the table, and call the callbacks of the CvgComparison.  The
 * argument is untyped so that cvg_attempt() can call this function.
 */
extern void cvg_compare(void *comparison);

/*
 * Open a replicated table with AccessShareLock, to compare it.  ERROR if it is a partition, if the
 * user does not own it or cannot see all rows, or if the transaction has modified it.
 */
extern Relation cvg_open_to_compare(Oid relid);

#endif							/* CVG_API_COMPARE_DIFFERENCES_H */
