/*-------------------------------------------------------------------------
 *
 * row_records.h
 *	  Reading conflicts, losses and other records about rows in one form, for converge.erase().
 *
 * A record has a row's key or values as JSON, with the names and types that the columns had then.
 * Its column "defined_at" says when that was, by the clock of the table's history.  Its column
 * "birth" has a hash of the row's birth, which identifies a row without a key.  Both are 0 in
 * records from before 0.9.0.
 *
 * Records are found by the tags of their keys (key_tags.h), which their writers compute if they
 * have the present key.  The manager computes the others (storage/loss/record_tags.c), and all of a
 * table anew after its key was converted or replaced.  Until then, these are candidates for any
 * key.
 *
 * The owner of a table with such records describes it in a CvgRecordSource.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ROW_RECORDS_H
#define CVG_CATALOG_ROW_RECORDS_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "node/catalog/key_tags.h"
#include "utils/jsonb.h"
#include "utils/relcache.h"

/* How to find and erase the records of one table of ours. */
typedef struct CvgRecordSource
{
	/*
	 * A query for relid, id, place, at, defined_at, birth, clock, key, two versions of the row,
	 * successor, successor_birth and two tags.  The first tag is that of the key and the second
	 * that of the successor; with "by_number", they are those of the two versions.  The time and
	 * the clock stand in for what old records lack.
	 */
	const char *query;
	const char *erase;			/* a statement on the record with the id $1 and the place $2 */
	const char *set_tags;		/* likewise, with the tags $3 and $4 */
	const char *reset_tags;		/* one that makes those of the tables $1 pending */
	bool		by_number;		/* its JSON has attribute numbers in place of names */
} CvgRecordSource;

/* A record.  What it lacks is NULL or 0. */
typedef struct CvgRowRecord
{
	const CvgRecordSource *source;
	Oid			relid;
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
	int64		key_tag;		/* 0 for all records */
	const char *births;			/* between spaces: the tags of moved rows without a key */
} CvgRecordFilter;

typedef void (*CvgRowRecordFn) (const CvgRowRecord *record, void *arg);

/* Call fn for at least the records of a filter, as the superuser and in short-lived memory. */
extern void cvg_row_records_scan(const CvgRecordSource *source, const CvgRecordFilter *filter,
								 CvgRowRecordFn fn, void *arg);

/* Call fn likewise for up to "max" records with a pending tag, and return their number. */
extern int	cvg_row_records_pending(const CvgRecordSource *source, int max, CvgRowRecordFn fn,
									void *arg);

/* Store the two tags of a record. */
extern void cvg_row_record_set_tags(const CvgRowRecord *record, int64 first, int64 second);

/* Make the tags of these tables' records pending.  The caller's lock keeps their writers out. */
extern void cvg_row_records_reset_tags(const CvgRecordSource *source, List *relids);

/* Erase a record, during that scan.  Returns false if there was nothing left to erase. */
extern bool cvg_row_record_erase(const CvgRowRecord *record);

/* Return a number that stands for a dot on all nodes. */
extern int64 cvg_dot_hash(CvgDot dot);

/* Return the column "birth" for a row with these states, which may be empty. */
extern int64 cvg_record_birth(CvgSlice a, CvgSlice b);

/* Return the column "defined_at" for JSON with the present names and types. */
extern CvgStamp cvg_record_now(void);

#endif							/* CVG_CATALOG_ROW_RECORDS_H */
