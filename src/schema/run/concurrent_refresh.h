/*-------------------------------------------------------------------------
 *
 * concurrent_refresh.h
 *	  What is special about another node's REFRESH MATERIALIZED VIEW CONCURRENTLY.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_CONCURRENT_REFRESH_H
#define CVG_SCHEMA_RUN_CONCURRENT_REFRESH_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "node/catalog/pending_commands.h"
#include "storage/lockdefs.h"

/*
 * Return the text that a node sends for its concurrent refresh of a view.  after_writes says that
 * its transaction has written rows which the view may read.
 */
extern char *cvg_concurrent_refresh_text(Oid view, bool after_writes);

/* Return the lock that a command which fills a view takes on it. */
extern LOCKMODE cvg_refresh_lock_mode(const CvgCommand *command);

/*
 * May a concurrent refresh have changed a view that a queued refresh needs, unseen by this
 * transaction's snapshot?  The caller has locked the view of the queued one.
 */
extern bool cvg_refresh_is_overtaken(const CvgPendingCommand *job, const CvgCommand *command);

/* Has this node refreshed the view itself while the issuer of a concurrent refresh did? */
extern bool cvg_refresh_is_covered(const CvgPendingCommand *job, const CvgCommand *command);

#endif							/* CVG_SCHEMA_RUN_CONCURRENT_REFRESH_H */
