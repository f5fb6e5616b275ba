/*-------------------------------------------------------------------------
 *
 * stale_tables.h
 *	  converge.stale_tables: the tables that this branch has to copy again.
 *
 * A branch *marks* a table when its terms for the table change (terms.h), and group/branch/recopy.c
 * deletes the marks with which it began a copy.  A table can have several, so no two transactions
 * write the same row.  The copy in turn marks the table's materialized views.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_STALE_TABLES_H
#define CVG_CATALOG_STALE_TABLES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "nodes/pg_list.h"

/* A row of the table.  No two have the same timestamp. */
typedef struct CvgStaleMark
{
	Oid			relid;			/* may have been dropped since */
	CvgStamp	marked_at;
} CvgStaleMark;

/* Mark a replicated table or a materialized view, as of now. */
extern void cvg_stale_table_mark(Oid rootid);

/* Is any table or view marked? */
extern bool cvg_has_stale_tables(void);

/* Return the marks (CvgStaleMark *) of tables and of dropped relations, the oldest first. */
extern List *cvg_stale_marks(void);

/* Likewise, return those of materialized views. */
extern List *cvg_stale_view_marks(void);

/* Delete marks that these functions have returned. */
extern void cvg_stale_marks_delete(List *marks);

#endif							/* CVG_CATALOG_STALE_TABLES_H */
