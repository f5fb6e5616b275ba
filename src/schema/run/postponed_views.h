/*-------------------------------------------------------------------------
 *
 * postponed_views.h
 *	  What follows when this node cannot compute a materialized view for another node's command.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RUN_POSTPONED_VIEWS_H
#define CVG_RUN_POSTPONED_VIEWS_H

#include "node/compat.h"

#include "node/catalog/pending_commands.h"

/*
 * Return the first postponed refresh of a view that this refresh may read, or NULL.  If the refresh
 * is itself postponed, only earlier ones count.
 */
extern const CvgPendingCommand *cvg_postponed_source(const CvgPendingCommand *refresh);

/* May the cause of this error of a view's query pass, as when a foreign server is away? */
extern bool cvg_view_may_retry(const ErrorData *error);

/*
 * Act on the first attempt to fill a view for the command with this id; "error" is NULL if it has
 * succeeded.  Returns true if the refresh is now postponed.  Otherwise the caller records the
 * result.  "source" is what cvg_postponed_source() has returned before the attempt, if it was in
 * another transaction.
 */
extern bool cvg_view_attempted(const char *id, Oid view, const ErrorData *error,
							   const CvgPendingCommand *source);

/*
 * Act on the error of a view's filling that is not postponed.  A new view stays unpopulated, and
 * converge.check() says so.  A branch leaves any view unpopulated, since its query may fail only on
 * a subset.  Returns the error to record for the command, or NULL.
 */
extern ErrorData *cvg_view_failed(const char *id, Oid view, ErrorData *error);

/* Drop the postponed refresh of a view, which a later command replaces.  Was there one? */
extern bool cvg_postponed_drop(Oid view);

/* Refresh a view with the settings of a command, but under its present name and owner. */
extern void cvg_view_fill(const char *id, Oid view);

#endif							/* CVG_RUN_POSTPONED_VIEWS_H */
