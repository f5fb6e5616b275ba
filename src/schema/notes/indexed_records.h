/*-------------------------------------------------------------------------
 *
 * indexed_records.h
 *	  The records of this node, as core/schema/record_index.h finds them.
 *
 * All functions need the lock on the records, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_INDEXED_RECORDS_H
#define CVG_SCHEMA_NOTES_INDEXED_RECORDS_H

#include "node/compat.h"

#include "core/schema/record_index.h"
#include "schema/notes/record.h"

/*
 * Bring the index up to date, and return it; NULL before ALTER EXTENSION UPDATE.  The migrations
 * that it finds are the heads of CvgRecords.
 */
extern CvgRecordIndex *cvg_record_index(void);

/* Index some of the records that are not indexed yet.  Returns whether there are more. */
extern bool cvg_record_index_advance(void);

/* The copy of a record that the index hands out; the given one if it has none yet. */
extern CvgRecord *cvg_record_index_share(CvgRecordIndex *index, CvgRecord *record);

#endif							/* CVG_SCHEMA_NOTES_INDEXED_RECORDS_H */
