/*-------------------------------------------------------------------------
 *
 * former_columns.h
 *	  converge.former_columns: whose changes may be of a column that was dropped before
 *	  another one got its name (past/readded.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_FORMER_COLUMNS_H
#define CVG_CATALOG_FORMER_COLUMNS_H

#include "compat.h"

#include "access/attnum.h"
#include "core/base/base.h"
#include "nodes/pg_list.h"

/*
 * A replica that may still write to the dropped column.  It has the new column once it has applied our
 * writes up to the stamp "since".  "renewed" means that it does, but older changes are still in transit.
 */
typedef struct CvgFormer
{
	AttrNumber	attnum;			/* local number of the new column */
	CvgSlice	replica;
	CvgStamp	since;
	bool		renewed;
} CvgFormer;

extern void cvg_former_add(Oid rootid, const CvgFormer *former);

/* Delete a replica's record.  An empty replica means all replicas, and attnum 0 all columns. */
extern void cvg_former_end(Oid rootid, AttrNumber attnum, CvgSlice replica);

/* Record that the replica now has the new column. */
extern void cvg_former_renew(Oid rootid, AttrNumber attnum, CvgSlice replica);

/* Does the table have any such record? */
extern bool cvg_former_any(Oid rootid);

/* The records of a table, as a list of CvgFormer *. */
extern List *cvg_formers(Oid rootid);

#endif							/* CVG_CATALOG_FORMER_COLUMNS_H */
