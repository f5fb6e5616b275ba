/*-------------------------------------------------------------------------
 *
 * row_records.h
 *	  Reading conflicts, losses and other records about rows in one form, for converge.erase().
 *
 * A record has a row's key or values as JSON, with the names and types that the columns had then.
 * Its column "defined_at" says when that was, by the clock of the table's history.  Its column
 * "birth" has a hash of the row's birth, which identifies a row without a key.  Both are 0 in
 * records from before CVG_CAP_ROW_RECORDS.
 *
 * The owner of a table with such records describes it in a CvgRecordSource.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ROW_RECORDS_H
#define CVG_CATALOG_ROW_RECORDS_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "utils/jsonb.h"
#include "utils/relcache.h"

/* How to find and erase the records of one table of ours. */
typedef struct CvgRecordSource
{
	/*
	 * A query for relid, id, place, at, defined_at, birth, clock, key, two versions of the row,
	 * successor and successor_birth.  The time and the clock stand in for what old records lack.
	 */
	const char *query;
	const char *by_key;			/* a condition on that: it may concern the key with the hash $2 */
	const char *erase;			/* a statement on the record with the id $1 and the place $2 */
	bool		by_number;		/* its JSON has attribute numbers in place of names */
} CvgRecordSource;

/* A record.  What it lacks is NULL or 0. */
typedef struct CvgRowRecord
{
	const CvgRecordSource *source;
	int64		id;
	int64		place;
	CvgStamp	defined_at;
	int64		birth;
	int64		conflict;		/* without a birth and a key: equal for a conflict and its losses */
	Jsonb	   *key;
	Jsonb	   *rows[2];

	/* the row that this one has become by an UPDATE of its key, or of which it was a duplicate */
	Jsonb	   *successor;
	int64		successor_birth;
} CvgRowRecord;

/* Which records are wanted. */
typedef struct CvgRecordFilter
{
	List	   *relids;
	int64		key_hash;		/* jsonb_hash_extended() of a key, or 0 for all records */
	CvgStamp	key_since;		/* earlier records spell keys otherwise, and are all wanted */
} CvgRecordFilter;

typedef void (*CvgRowRecordFn) (const CvgRowRecord *record, void *arg);

/* Call fn for at least the records of a filter, as the superuser and in short-lived memory. */
extern void cvg_row_records_scan(const CvgRecordSource *source, const CvgRecordFilter *filter,
								 CvgRowRecordFn fn, void *arg);

/* Erase a record, during that scan.  Returns false if there was nothing left to erase. */
extern bool cvg_row_record_erase(const CvgRowRecord *record);

/* Return a number that stands for a dot on all nodes. */
extern int64 cvg_dot_hash(CvgDot dot);

/* Return the column "birth" for a row with these states, which may be empty. */
extern int64 cvg_record_birth(CvgSlice a, CvgSlice b);

/* Return the column "defined_at" for JSON with the present names and types. */
extern CvgStamp cvg_record_now(void);

/* Insert a CVG_ROW(), without the columns that its table lacks until ALTER EXTENSION UPDATE. */
extern void cvg_row_record_insert(Relation rel, Datum *values, bool *nulls, int ncolumns);

#endif							/* CVG_CATALOG_ROW_RECORDS_H */
