/*-------------------------------------------------------------------------
 *
 * deleted_parents.h
 *	  Keeping the values of deleted rows that other rows still refer to.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_DELETED_PARENTS_H
#define CVG_TABLE_DELETED_PARENTS_H

#include "node/compat.h"

#include "storage/table/row_texts.h"
#include "storage/tombstone/tombstone.h"

/* The tombstones that one transaction of the manager removes.  Initialize it with zeroes. */
typedef struct CvgExpiringTombstones
{
	List	   *tables;
} CvgExpiringTombstones;

/* Note a tombstone before it is removed: a row of converge.tombstones, or one in a pack. */
extern void cvg_expiring_add_single(CvgExpiringTombstones *expiring, const CvgTombstone *tombstone);
extern void cvg_expiring_add_packed(CvgExpiringTombstones *expiring, const CvgKeyedRow *tombstone);

/*
 * Record a loss for each of these deleted rows that a foreign key still refers to.  If one of the
 * tables is locked this raises an error, so that the tombstones stay until the next attempt.
 */
extern void cvg_expiring_keep_parents(const CvgExpiringTombstones *expiring);

/*
 * Return the deleted row that had the known values of "wanted", or NULL if there is no tombstone
 * with its values.  The known columns must be the table's key, or those that a foreign key refers
 * to; for any others the result is NULL.
 */
extern CvgRowTexts *cvg_deleted_row(Relation relation, const CvgRowTexts *wanted);

#endif							/* CVG_TABLE_DELETED_PARENTS_H */
