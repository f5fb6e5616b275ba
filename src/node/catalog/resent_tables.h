/*-------------------------------------------------------------------------
 *
 * resent_tables.h
 *	  converge.resent_tables: who has replaced missing rows of which partitioned table here.
 *
 * A row that is logged again (storage/rows/relog.h) has no new write.  If it crosses the removal of
 * its partition, its sender drops it, and the nodes that have removed the partition first keep it.
 * So they remember the sender until it has run a removal (schema/notes/removed_partitions.c).
 *
 * The functions need a transaction, and the lock on the sender's origin.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_RESENT_TABLES_H
#define CVG_CATALOG_RESENT_TABLES_H

#include "node/compat.h"

#include "core/base/base.h"

/* Record that this replica id has logged a row of a table again, and that it was missing here. */
extern void cvg_resent_note(Oid rootid, CvgSlice sender);

/* Delete that record, and return whether there was one. */
extern bool cvg_resent_take(Oid rootid, CvgSlice sender);

#endif							/* CVG_CATALOG_RESENT_TABLES_H */
