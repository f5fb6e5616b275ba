/*-------------------------------------------------------------------------
 *
 * attached_tables.h
 *	  Changes to a table that has become a partition here since they were written.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_ATTACHED_TABLES_H
#define CVG_APPLY_ATTACHED_TABLES_H

#include "node/compat.h"

#include "core/row/arrival.h"
#include "replication/apply/apply_int.h"

/*
 * Return the replicated table that takes the changes with this descriptor, which were meant for
 * "relid", a table that is no longer replicated by itself.  Returns InvalidOid if there is none.
 */
extern Oid	cvg_attached_to(const CvgApply *ap, Oid relid, const CvgDescriptor *theirs);

/* Does the row of the current change belong in map->partition?  Call as the table's owner. */
extern bool cvg_change_fits_partition(CvgApply *ap, CvgMap *map);

/*
 * If a row that no partition has is about to get a tombstone, wait for the transactions that attach
 * rows to its table, and keep new ones out.  The next search for the row finds their partitions.
 */
extern void cvg_wait_for_attach(CvgArrival *a);

#endif							/* CVG_APPLY_ATTACHED_TABLES_H */
