/*-------------------------------------------------------------------------
 *
 * table_damage.h
 *	  Looking for damage in the files of a replicated table, and rebuilding its damaged indexes.
 *
 * These functions are for the worker that compares tables.  They run transactions of their own, and
 * record what they find (node/catalog/damage.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_WORKER_TABLE_DAMAGE_H
#define CVG_WORKER_TABLE_DAMAGE_H

#include "node/compat.h"

/*
 * Check the index of the key, and with data checksums the pages of all indexes.  If the former is
 * damaged, or with "all", the other indexes are checked too.  Rebuild the damaged ones if
 * converge.auto_repair allows it.  Returns false if the index of the key remains damaged.
 */
extern bool cvg_mend_indexes(Oid rootid, bool all);

/* After an error that speaks of damage, look for rows that cannot be read.  True if there are. */
extern bool cvg_find_unreadable(Oid rootid);

#endif							/* CVG_WORKER_TABLE_DAMAGE_H */
