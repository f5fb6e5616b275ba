/*-------------------------------------------------------------------------
 *
 * moved_tables.h
 *	  Keeping a table replicated when it leaves a partitioned table, or joins one.
 *
 * "root" is the replicated table whose partition it was, or is to be.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_MOVED_TABLES_H
#define CVG_REPLICATE_MOVED_TABLES_H

#include "node/compat.h"

#include "storage/quarantine/moved_shelves.h"

/* Replicate a partition that was just detached, and had these bounds, as a table of its own. */
extern void cvg_partition_becomes_table(Oid relid, Oid root, const CvgPartitionBounds *bounds);

/*
 * Prepare a table that is about to be attached with these bounds.  If it is replicated itself, it
 * ceases to be a table of its own, and its states move to where the root has them.
 */
extern void cvg_table_becomes_partition(Oid relid, Oid root, const CvgPartitionBounds *bounds);

/*
 * Make a table local if this transaction has detached it, and return whether it has.  Its columns
 * and indexes stay.
 */
extern bool cvg_release_detached(Oid relid);

/*
 * Create the triggers that record writes to one table of a detached partition that is local
 * (schema/ddl/partitions.c).  "key" is what cvg_key_arguments() has returned.  They remember the
 * timestamp "since", unless that is 0.
 */
extern void cvg_watch_detached(Oid relid, const char *key, CvgStamp since);

/* Return the latest such timestamp of a tree of tables, or PG_INT64_MAX if one of them has none. */
extern CvgStamp cvg_detached_since(Oid relid);

/* Stop replicating a locked former partition, and leave it as if this node had detached it. */
extern void cvg_make_partition_local(Oid relid);

#endif							/* CVG_REPLICATE_MOVED_TABLES_H */
