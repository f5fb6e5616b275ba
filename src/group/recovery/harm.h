/*-------------------------------------------------------------------------
 *
 * harm.h
 *	  Finding what a lost item would do to rows that no branch can bring back.
 *
 * A lost command runs without the writes that went with it, such as a backfill.  Its holders
 * (lost_items.h) hand those in for the rows that they read, and other branches for the rows that
 * they may write.  The rest of a table is *stranded*.  A recovery stops at an item that would
 *
 * - reject stranded rows, or drop their values, or more values than can be recorded;
 * - replicate a table that has rows, which would count as new writes and replace the branches' own;
 * - let a branch read rows, since the office may have deleted confidential ones first.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECOVERY_HARM_H
#define CVG_RECOVERY_HARM_H

#include "node/compat.h"

#include "group/recovery/lost_items.h"
#include "node/catalog/recovery.h"
#include "utils/snapshot.h"

/*
 * Return why an item must not be taken without a person's consent; the problem is NULL if nothing
 * can be foreseen.  In a plan, "earlier" has the items before it, which have not been taken.
 */
extern CvgDelay cvg_foresee_harm(const CvgLostItem *item, List *earlier);

/* Likewise for a command that has run, if it has quarantined stranded rows since a snapshot. */
extern CvgDelay cvg_harm_done(const CvgLostItem *item, Snapshot before);

/*
 * Record the values that a command is about to drop.  If a person has settled it, record only those
 * in rows that other branches may write.
 */
extern void cvg_keep_values_of_drop(const CvgLostItem *item);

/* Return the branches (names) that can bring back an item's writes to their rows of a table. */
extern List *cvg_restorers(Oid relid, const CvgLostItem *item);

/* Return an SQL condition for the rows of a table that none of these branches reads, or NULL. */
extern char *cvg_rows_unread_by(Oid relid, List *branches);

#endif							/* CVG_RECOVERY_HARM_H */
