/*-------------------------------------------------------------------------
 *
 * record_keys.h
 *	  converge.record_keys: an index for finding the records of migrations.
 *
 * A "record" is the row of converge.notes that describes one migration, a transaction of replicated
 * DDL.  It is identified by its origin and its timestamp.  This table lists each record under
 * several keys, which are hashes of what its commands do; core/schema/record_index.h defines them.
 * The id of a record in converge.notes is "ORIGIN:TIMESTAMP".
 *
 * Each node fills the table from its own copy of converge.notes.  A row may outlive its record for
 * a while.  All functions need a transaction, and scans see the latest committed rows whatever the
 * isolation level.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NODE_CATALOG_RECORD_KEYS_H
#define CVG_NODE_CATALOG_RECORD_KEYS_H

#include "node/compat.h"

#include "core/schema/record_index.h"

/* Every record that has been indexed is listed under this key, too. */
#define CVG_EVERY_RECORD	0

/* List a record under a key. */
extern void cvg_record_key_add(uint64 key, CvgSlice origin, CvgStamp stamp);

/* A callback that gets the timestamp of a record, and returns whether the scan is to go on. */
typedef bool (*CvgStampFn) (CvgStamp stamp, void *arg);

/*
 * Call fn for each record of one origin under one key, within the times and in the order that the
 * range gives, until fn returns false.  range->limit is ignored.
 */
extern void cvg_record_keys_scan(const CvgRecordRange *range, CvgStampFn fn, void *arg);

/* Delete the rows, up to a timestamp, whose records have been deleted. */
extern void cvg_record_keys_trim(CvgStamp until);

#endif							/* CVG_NODE_CATALOG_RECORD_KEYS_H */
