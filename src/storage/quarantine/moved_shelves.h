/*-------------------------------------------------------------------------
 *
 * moved_shelves.h
 *	  The tombstones and quarantined rows of a table that leaves or joins a partitioned one.
 *
 * Both are stored by replicated table, so those of a partition lie among the others of its root.
 * The caller's locks keep the writers of that partition out.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_MOVED_SHELVES_H
#define CVG_QUARANTINE_MOVED_SHELVES_H

#include "node/compat.h"

#include "storage/tombstone/tombstone.h"

/* The rows that a partition takes. */
typedef struct CvgPartitionBounds
{
	TupleDesc	columns;		/* to which "qual" refers; NULL if all rows are meant */
	List	   *qual;
} CvgPartitionBounds;

/* Return a copy of the bounds of a partition, which the catalogs must still show in its place. */
extern CvgPartitionBounds *cvg_partition_bounds(Oid partition);

/* Receives a row of a shelf, in a memory context that is reset afterwards. */
typedef void (*CvgShelvedRowFn) (CvgRel *rel, const CvgShelved *row, void *arg);

/*
 * Call fn for each row within the bounds that a replicated table has on a shelf.  In doubt, a
 * tombstone is within them, and a quarantined row is not.  Columns are matched by name.  fn runs as
 * the table's owner.
 */
extern void cvg_each_shelved_within(CvgShelf shelf, Oid rootid, const CvgPartitionBounds *bounds,
									CvgShelvedRowFn fn, void *arg);

/* Copy the tombstones within the bounds from one replicated table to another with the same key. */
extern void cvg_copy_tombstones(Oid from, Oid to, const CvgPartitionBounds *bounds);

/*
 * Copy the quarantined rows of one replicated table to another, and log them again there.  Those
 * that cannot be, as when the tables have different keys, are recorded as losses.
 */
extern void cvg_copy_quarantined(Oid from, Oid to, bool has_same_key);

/*
 * Move a quarantined row of a partitioned table to the table that was its partition, and log it
 * again there if "logs".  Call this from a CvgShelvedRowFn.
 */
extern void cvg_move_quarantined(CvgRel *root, const CvgShelved *row, Oid detached, bool logs);

/* Record the quarantined rows of a locked table as losses, before its replication ends. */
extern void cvg_record_quarantined(Oid relid);

/*
 * Before a table is dropped or becomes local: if such a row has not returned to it, record its
 * quarantined rows as losses.  Whoever has looked at the partition has not seen them.
 */
extern void cvg_record_moved_rows(Oid relid);

#endif							/* CVG_QUARANTINE_MOVED_SHELVES_H */
