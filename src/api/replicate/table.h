/*-------------------------------------------------------------------------
 *
 * table.h
 *	  Starting and stopping the replication of tables, for the event triggers and replicate_schema().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_TABLE_H
#define CVG_API_REPLICATE_TABLE_H

#include "compat.h"

#include "api/replicate/ask_peers.h"
#include "nodes/pg_list.h"

/*
 * A table is about to be attached to a replicated one.  If it is replicated itself,
 * it ceases to be a table of its own, but its rows keep their states.
 */
extern void cvg_table_becomes_partition(Oid relid);

/*
 * Replicate a table with default options; false if it was replicated already.  pasts is NULL for a table that was
 * just created, whose rows cannot be a copy of another node's.
 */
extern bool cvg_replicate_table(Oid relid, const CvgPasts *pasts);

/* Then adjust sequences and give advice.  This reads whole catalogs, so do it once for all tables. */
extern void cvg_replicate_finish(List *tables);

/*
 * Bring a relation that has become a partition of a replicated table, and
 * its partitions, under replication: triggers, stamps, capture of its rows.
 */
extern void cvg_adopt_partition(Oid relid);

/* After tables or schemas were renamed: rename stores in converge.placement too (store.c). */
extern void cvg_stores_follow(void);

/* Forget all that is recorded about a table, except its strategies. */
extern void cvg_registration_delete(Oid relid);

#endif							/* CVG_API_REPLICATE_TABLE_H */
