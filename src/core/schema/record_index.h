/*-------------------------------------------------------------------------
 *
 * record_index.h
 *	  Finding the few records of migrations that a step depends on.
 *
 * A job may run the same commands every minute.  To keep the cost of each run the same, every node
 * has an index of its records.  A record is listed under the series that its steps belong to
 * (migrations.h), under the keys of cvg_step_keys(), and under each object that it drops.  Under
 * one key, records are ordered by origin and stamp.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_RECORD_INDEX_H
#define CVG_CORE_SCHEMA_RECORD_INDEX_H

#include "core/schema/migrations.h"

/* Some of one origin's records under a key. */
typedef struct CvgRecordRange
{
	uint64		key;
	CvgSlice	origin;
	CvgStamp	after;
	CvgStamp	until;
	bool		latest_first;
	int			limit;
} CvgRecordRange;

/* Implemented by the server and by the simulator. */
typedef struct CvgRecordIndex CvgRecordIndex;
struct CvgRecordIndex
{
	CvgSlice	latest;			/* for each origin, the stamp of its last record */

	/* Set *found to an array, and return its length.  A record always has the same address. */
	int			(*find) (CvgRecordIndex *index, const CvgRecordRange *range,
						 const CvgMigration ***found);
};

/* Set *keys to those under which a record is listed, in ascending order; returns their number. */
extern int	cvg_index_keys(const CvgMigration *migration, uint64 **keys);

/* Where the records are that change or use a key of cvg_step_keys(), or that drop an object. */
extern uint64 cvg_index_key(uint64 key, bool changes);
extern uint64 cvg_index_drop_key(uint64 object_id);

/* An empty set of known steps, for cvg_step_number(), that fetches what it needs from an index. */
extern CvgKnown *cvg_known_by_index(CvgRecordIndex *index);

/*
 * Is there a record that the node of a migration did not have, and that may bear on it?  If not,
 * the ruling on its steps needs no other record.
 */
extern bool cvg_may_have_rivals(CvgRecordIndex *index, const CvgMigration *migration);

#endif							/* CVG_CORE_SCHEMA_RECORD_INDEX_H */
