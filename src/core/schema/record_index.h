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
 * (migrations.h), under the keys of cvg_step_keys(), under each object that it drops, and unless
 * 0.8.0 has listed it, under the identities of its steps.  Under one key, records are ordered by
 * origin and stamp.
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

/* Up to where one node is known to have run twins of all that another has under a key. */
typedef struct CvgTwinMark
{
	uint64		id;				/* a hash of the key and both origins */
	CvgStamp	since;			/* that is so for its migrations from this one on */
	CvgStamp	until;
} CvgTwinMark;

#define CVG_TWIN_MARKS	4096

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
	CvgTwinMark *marks;			/* a cache that lasts from one ruling to the next */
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

/* Return the steps of the related records, of all that change their objects, and so on. */
extern CvgKnown *cvg_known_related(CvgRecordIndex *index, const CvgMigration *migration);

/*
 * Return as few of those as cvg_step_rule() needs for a migration: only the twins if all its steps
 * have some, and none if its node had all that may affect it, or twins of that.
 */
extern CvgKnown *cvg_known_for_ruling(CvgRecordIndex *index, const CvgMigration *migration);

#endif							/* CVG_CORE_SCHEMA_RECORD_INDEX_H */
