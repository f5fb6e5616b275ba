/*-------------------------------------------------------------------------
 *
 * column_history.h
 *	  converge.column_history: names and types that columns of replicated tables have had.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COLUMN_HISTORY_H
#define CVG_CATALOG_COLUMN_HISTORY_H

#include "compat.h"

#include "core/gossip/columns.h"

#define cvg_history_first	cvg_past_first
#define cvg_history_last	cvg_past_last

/* Does the table exist?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_history_has_columns(void);

/* The history of a table's columns, in the current context. */
extern CvgPastColumn *cvg_history_columns(Oid rootid, int *n);

/* Are columns numbered here?  Only once all members can read the numbers (core/gossip/columns.h). */
extern bool cvg_history_counts(void);

/* A column's number among those that had its name; the setter adopts it from a node that has had the table longer. */
extern int	cvg_history_number(Oid rootid, const char *column);
extern void cvg_history_set_number(Oid rootid, const char *column, int number);

/* Delete a table's history; add one record. */
extern void cvg_history_forget_columns(Oid rootid);
extern void cvg_history_add_column(Oid rootid, const CvgPastColumn *column);

#endif							/* CVG_CATALOG_COLUMN_HISTORY_H */
