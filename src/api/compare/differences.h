/*-------------------------------------------------------------------------
 *
 * differences.h
 *	  The rows of a table in which we and a peer differ.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_COMPARE_DIFFERENCES_H
#define CVG_API_COMPARE_DIFFERENCES_H

#include "compat.h"

#include "core/gossip/difference.h"
#include "core/gossip/sums.h"
#include "peer/conn.h"
#include "table/relinfo.h"
#include "utils/relcache.h"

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
	Relation	rel;
	CvgRel	   *info;
	const char *peer;
	CvgConn    *conn;			/* converge.digests() is prepared */
	List	   *keys;			/* of the rows to look at (CvgSlice *); NIL: all rows */
	bool		gives_way;		/* to commands that wait for the table */
	int			patience_ms;	/* how long to wait for changes on their way */

	/* Called for each difference.  The row is valid only during the call. */
	void		(*found) (struct CvgComparison *c, const CvgDifferingRow *row);
	/* Called each time a row is looked up on both sides; may be NULL. */
	void		(*looked) (struct CvgComparison *c, const CvgFetchAnswer *here, const CvgFetchAnswer *there);
	void		(*finish) (struct CvgComparison *c);	/* all have been found; or NULL */
	void	   *arg;
} CvgComparison;

/* Fill in the table's name, and encode the request. */
extern CvgSlice cvg_comparison_request(const CvgComparison *c, CvgSumsRequest *req);

/* The descriptor that a row came with; NULL if there is no image or it cannot be read. */
extern const CvgDescriptor *cvg_answer_descriptor(const CvgFetchAnswer *row);

#define CVG_PATIENCE_MS		10000

/* Compare a table with the peer of this name.  The caller fills in the fields from "keys" on. */
extern void cvg_compare(Oid relid, const char *peer, CvgComparison *c);

/* Open a replicated table to compare it; ERROR if the user or the transaction may not. */
extern Relation cvg_open_to_compare(Oid relid);

#endif							/* CVG_API_COMPARE_DIFFERENCES_H */
