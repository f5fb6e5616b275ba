/*-------------------------------------------------------------------------
 *
 * stale_views.h
 *	  Computing a branch's materialized views again after it has copied their tables.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_STALE_VIEWS_H
#define CVG_BRANCH_STALE_VIEWS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* Delete the marks (CvgStaleMark *) of tables that have been copied, and mark their views. */
extern void cvg_pass_marks_to_views(List *marks);

/*
 * Refresh the marked view that is due, and delete its mark.  Returns false if there is none, or it
 * has to wait.  Needs a transaction.
 */
extern bool cvg_refresh_stale_view(void);

/*
 * At a shop that had all rows, and has just removed those of other shops: compute the views again
 * that may show them, or else empty those.
 */
extern void cvg_forget_foreign_figures(void);

#endif							/* CVG_BRANCH_STALE_VIEWS_H */
