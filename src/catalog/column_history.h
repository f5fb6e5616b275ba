/*-------------------------------------------------------------------------
 *
 * column_history.h
 *	  The past of replicated columns: converge.column_history and converge.former_columns (past/readded.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COLUMN_HISTORY_H
#define CVG_CATALOG_COLUMN_HISTORY_H

#include "compat.h"

#include "access/attnum.h"
#include "core/gossip/columns.h"
#include "nodes/pg_list.h"

/* Does the table exist?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_history_has_columns(void);

/* The history of a table's columns, in the current context. */
extern CvgPastColumn *cvg_history_columns(Oid rootid, int *n);

/* When that history begins; the oldest record of one column, or NULL. */
extern CvgStamp cvg_history_began(Oid rootid);
extern const CvgPastColumn *cvg_history_first(Oid rootid, AttrNumber attnum);

/* Are columns numbered here?  Only once all members can read the numbers (core/gossip/columns.h). */
extern bool cvg_history_counts(void);

/*
 * Adopt a column's number among those that had its name from a node that has had the table longer, if it
 * is higher.
 */
extern void cvg_history_raise_number(Oid rootid, const char *column, int number);

/* Delete a table's history; add one record. */
extern void cvg_history_forget_columns(Oid rootid);
extern void cvg_history_add_column(Oid rootid, const CvgPastColumn *column);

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

/* Does the table have any such record? */
extern bool cvg_former_any(Oid rootid);

/* The records of a table, as a list of CvgFormer *. */
extern List *cvg_formers(Oid rootid);

#endif							/* CVG_CATALOG_COLUMN_HISTORY_H */
