/*-------------------------------------------------------------------------
 *
 * detached_rows.h
 *	  Giving a detached partition the same rows on all nodes.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_DETACHED_ROWS_H
#define CVG_SCHEMA_RUN_DETACHED_ROWS_H

#include "node/compat.h"

#include "schema/notes/record.h"
#include "storage/quarantine/moved_shelves.h"

/* A partition that a received command detaches. */
typedef struct CvgDetaching
{
	Oid			relid;
	Oid			parent;
	CvgStamp	attached_at;	/* when it last was a replicated table of its own here, or 0 */
	bool		held_nobody;	/* the command has stopped no writers */
	TransactionId hidden_by;	/* with this one or later, CONCURRENTLY has hidden it; or invalid */
} CvgDetaching;

/* Describe such a partition.  Call this before it is replicated as a table of its own. */
extern CvgDetaching cvg_detaching(Oid relid, Oid parent, bool held_nobody);

/*
 * Afterwards, if it is replicated, give it the quarantined rows within its former bounds, and make
 * it equal on all nodes in spite of the writes that the migration had not seen.  If remover is
 * NULL, all rows are sent.  Locks the table exclusively.
 */
extern void cvg_complete_detached(CvgDetaching table, const CvgPartitionBounds *bounds,
								  const CvgRecord *remover);

/* Likewise for a table that a step detaches, which this node has run too. */
extern void cvg_complete_after_twin(const CvgStep *step, const CvgRecord *record);

/* Likewise on the node that has issued the command, which has seen all writes. */
extern void cvg_complete_own_detached(Oid relid, Oid root, const CvgPartitionBounds *bounds);

#endif							/* CVG_SCHEMA_RUN_DETACHED_ROWS_H */
