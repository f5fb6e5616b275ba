/*-------------------------------------------------------------------------
 *
 * record_keys.h
 *	  converge.record_keys: the rows of the index of core/schema/record_index.h.
 *
 * Each node fills the table from its converge.notes.  A row may outlive its record for a while.
 * All functions need a transaction, and see the latest rows whatever the isolation level.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NODE_CATALOG_RECORD_KEYS_H
#define CVG_NODE_CATALOG_RECORD_KEYS_H

#include "node/compat.h"

#include "core/schema/record_index.h"

/* Every record that has been indexed is listed under this key, too. */
#define CVG_EVERY_RECORD	0

/* Does the table exist?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_record_keys_exist(void);

extern void cvg_record_key_add(uint64 key, CvgSlice origin, CvgStamp stamp);

/*
 * Call fn for the stamps in a range, in its order, until it returns false.  The limit is ignored.
 */
typedef bool (*CvgStampFn) (CvgStamp stamp, void *arg);
extern void cvg_record_keys_scan(const CvgRecordRange *range, CvgStampFn fn, void *arg);

/* Delete the rows of records up to a stamp that have been deleted. */
extern void cvg_record_keys_trim(CvgStamp until);

#endif							/* CVG_NODE_CATALOG_RECORD_KEYS_H */
