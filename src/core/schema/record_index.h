/*-------------------------------------------------------------------------
 *
 * record_index.h
 *	  Finding the few records of migrations that a step depends on.
 *
 * schema/notes/indexed_records.c stores the index, and this file says what is in it and how it is
 * searched.
 *
 * A job may run the same commands every minute.  To keep the cost of each run the same, every node
 * has an index of its records.  A record is listed under the series that its steps belong to
 * (migrations.h), under the keys of cvg_step_keys(), and under each object that it drops.  Under
 * one key, records are ordered by origin and stamp.
 *
 * The *keys* of a step (cvg_step_keys()) are its digest, and the names and ids of its objects.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_RECORD_INDEX_H
#define CVG_CORE_SCHEMA_RECORD_INDEX_H

#include "core/schema/migrations.h"

/* A search of the index: some of one origin's records under a key. */
typedef struct CvgRecordRange
{
	uint64		key;
	CvgSlice	origin;
	CvgStamp	after;			/* only records with a later timestamp */
	CvgStamp	until;			/* and only up to this one */
	bool		latest_first;	/* in descending order */
	int			limit;			/* at most this many */
} CvgRecordRange;

/* Access to the index, implemented by the server and by the simulator. */
typedef struct CvgRecordIndex CvgRecordIndex;
struct CvgRecordIndex
{
	CvgSlice	latest;			/* a vector clock with the timestamp of each origin's last record */

	/*
	 * Set *found to an array of the records in a range, and return its length.  A record must have
	 * the same address in every result.
	 */
	int			(*find) (CvgRecordIndex *index, const CvgRecordRange *range,
						 const CvgMigration ***found);
};

/* Set *keys to a sorted, palloc'ed array of the index keys of a record, and return its length. */
extern int	cvg_index_keys(const CvgMigration *migration, uint64 **keys);

/*
 * Return the index key for the records that change a key of cvg_step_keys(), or that only use it.
 */
extern uint64 cvg_index_key(uint64 key, bool changes);

/* Return the index key for the records that drop an object. */
extern uint64 cvg_index_drop_key(uint64 object_id);

/* Return an empty set of known steps, for cvg_step_number(), that loads steps from the index. */
extern CvgKnown *cvg_known_by_index(CvgRecordIndex *index);

/*
 * Is there a record that the node of this migration did not have, and that may affect it?  If not,
 * the ruling on its steps needs no other record.
 */
extern bool cvg_may_have_rivals(CvgRecordIndex *index, const CvgMigration *migration);

#endif							/* CVG_CORE_SCHEMA_RECORD_INDEX_H */
