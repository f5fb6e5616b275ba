/*-------------------------------------------------------------------------
 *
 * deleted_parents.h
 *	  Keeping the values of deleted rows that other rows still refer to.
 *
 * The manager (group/worker/janitor.c) passes tombstones through here before it removes them.
 * converge.restore() calls cvg_deleted_row() to find a row that is to be inserted again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_DELETED_PARENTS_H
#define CVG_LOSS_DELETED_PARENTS_H

#include "node/compat.h"

#include "storage/loss/foreign_keys.h"
#include "storage/rows/row_texts.h"
#include "storage/tombstone/tombstone.h"

/* The tombstones that one transaction of the manager removes.  Initialize it with zeroes. */
typedef struct CvgExpiringTombstones
{
	List	   *tables;			/* of ExpiringTable, which is private */
} CvgExpiringTombstones;

/* Add a row of converge.tombstones to the set, before it is removed. */
extern void cvg_expiring_add_single(CvgExpiringTombstones *expiring, const CvgTombstone *tombstone);

/* Add a tombstone from a pack (tombstone/packs.h) to the set, before the pack is removed. */
extern void cvg_expiring_add_packed(CvgExpiringTombstones *expiring, const CvgKeyedRow *tombstone);

/*
 * Record a loss for each of these deleted rows that a foreign key still refers to.  If one of the
 * tables is locked this raises an error, so that the tombstones stay until the next attempt.
 */
extern void cvg_expiring_keep_parents(const CvgExpiringTombstones *expiring);

/* Record a loss for each tombstone (CvgShelved *) that a foreign key refers to.  Is there any? */
extern bool cvg_keep_parents(const CvgForeignKey *key, List *tombstones);

/* Can the referring table of a foreign key be searched quickly, because it is small or indexed? */
extern bool cvg_is_searchable(const CvgForeignKey *key);

/* Parameters of a query, each an array with one column of some shelved rows. */
typedef struct CvgColumnArrays
{
	int			n;
	Oid			types[2 * INDEX_MAX_KEYS];
	Datum		values[2 * INDEX_MAX_KEYS];
} CvgColumnArrays;

/* Return the condition that "c" refers to one of these shelved rows, and add its parameters. */
extern char *cvg_refers_to_shelved(const CvgForeignKey *key, List *parents,
								   CvgColumnArrays *arrays);

/*
 * Return the values of the deleted row that matches the known columns of "wanted", or NULL if there
 * is no such tombstone or it lacks the values.  The known columns must be the table's key, or those
 * that a foreign key refers to; for any others the result is NULL.  *state becomes the state of the
 * tombstone, or empty.
 */
extern CvgRowTexts *cvg_deleted_row(Relation relation, const CvgRowTexts *wanted, CvgSlice *state);

/*
 * Does a row, visible or quarantined, refer to this shelved row by a foreign key?  Also true if too
 * many are quarantined to find that out.
 */
extern bool cvg_may_be_referred_to(Oid rootid, const CvgShelved *row);

/* Has one node made two deletes at about the same time, so that they may belong together? */
static inline bool
cvg_deleted_together(CvgDot a, CvgDot b)
{
	return cvg_slice_eq(a.replica, b.replica) &&
		Max(a.stamp, b.stamp) - Min(a.stamp, b.stamp) < 10 * USECS_PER_MINUTE;
}

/* A search of a table's tombstones. */
typedef struct CvgDeletedSearch
{
	/* is first asked about the delete alone, with no row, and then about the row's values */
	bool		(*matches) (void *arg, CvgDot deleted, const CvgRowTexts *row);
	void		(*take) (void *arg, CvgDot deleted, CvgRowTexts *row);
	void	   *arg;
	int64		limit;			/* of the tombstones that are looked at */
} CvgDeletedSearch;

/* Pass each deleted row of a replicated table that matches to search->take(). */
extern void cvg_each_deleted_row(Relation relation, const CvgDeletedSearch *search);

#endif							/* CVG_LOSS_DELETED_PARENTS_H */
