/*-------------------------------------------------------------------------
 *
 * pending_erasures.h
 *	  converge.pending_erasures: the erasures whose values this node may still have.
 *
 * The change log loses its entries only when it *turns*, that is, empties its oldest segment and
 * goes on there.  In a quiet group that takes very long.  So while an erasure is pending, the log
 * also turns by the clock, until it has gone round once.  The turns are spread over
 * cvg_erasure_time(), so that a restored backup still finds the recent entries, however often rows
 * are erased.
 *
 * An erasure is *unfinished* if the manager has to look for its row again
 * (schema/notes/erasures.c).
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_PENDING_ERASURES_H
#define CVG_CATALOG_PENDING_ERASURES_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* Return the seconds within which the log goes round, if all members fetch it. */
extern int	cvg_erasure_time(void);

/* Add the erasure with the note "id", or begin its round of the log anew. */
extern void cvg_pending_erasure_set(const char *id, bool unfinished);

/* Return the ids of some unfinished erasures, as rows of cvg_trusted_rows(). */
extern List *cvg_unfinished_erasures(void);

/* Is it time for the log to turn? */
extern bool cvg_erasures_want_turn(void);

/* Count a turn of the log, in its transaction. */
extern void cvg_erasures_count_turn(void);

#endif							/* CVG_CATALOG_PENDING_ERASURES_H */
