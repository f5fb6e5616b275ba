/*-------------------------------------------------------------------------
 *
 * repair.h
 *	  Mend rows in which we and a peer differ.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_COMPARE_REPAIR_H
#define CVG_API_COMPARE_REPAIR_H

#include "compat.h"

#include "api/compare/differences.h"

/* A row that is written anew, or deleted. */
typedef struct CvgRewrite
{
	CvgSlice	key;
	CvgSlice	over;			/* its state at the peer, or empty */
	bool		remove;
	bool		by_hand;		/* no clock speaks of it */
} CvgRewrite;

typedef struct CvgRepair
{
	CvgKeep		keep;
	MemoryContext mcxt;			/* of the lists */
	List	   *say;			/* keys (CvgSlice *): of rows that we say again, */
	List	   *ask;			/* or the peer */
	List	   *write;			/* CvgRewrite * */
	List	   *rest;			/* keys of those that stay as they are: */
	int64		left;			/* it takes a decision */
	int64		elsewhere;		/* it takes a write at the peer */
	int64		rows;			/* mended */
} CvgRepair;

/* Take in a difference.  False if it cannot be mended so, or from here. */
extern bool cvg_repair_sort(CvgRepair *r, const CvgDifferingRow *row);

/* Mend the rows that need the peer, while it is connected; and those that need writes here.  Both return a count. */
extern int64 cvg_repair_ask(CvgComparison *c, CvgRepair *r);
extern int64 cvg_repair_write(CvgRel *info, CvgRepair *r);

#endif							/* CVG_API_COMPARE_REPAIR_H */
