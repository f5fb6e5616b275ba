/*-------------------------------------------------------------------------
 *
 * indexed_records.h
 *	  This node's index of the records of migrations; see core/schema/record_index.h.
 *
 * The caller must hold the lock of cvg_records_lock().  All functions allocate in the current
 * memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_INDEXED_RECORDS_H
#define CVG_SCHEMA_NOTES_INDEXED_RECORDS_H

#include "node/compat.h"

#include "core/schema/record_index.h"
#include "schema/notes/record.h"

/*
 * Bring the index up to date, and return it.  Each CvgMigration that the index finds is the first
 * member of a CvgRecord.
 */
extern CvgRecordIndex *cvg_record_index(void);

/*
 * Index one batch of each origin's records that are not indexed yet.  Returns whether more remain.
 */
extern bool cvg_record_index_advance(void);

/*
 * Return the copy of a record that searches of this index return, so that addresses can be
 * compared.  If the index has not loaded that record yet, the given copy becomes that copy.
 */
extern CvgRecord *cvg_record_index_share(CvgRecordIndex *index, CvgRecord *record);

#endif							/* CVG_SCHEMA_NOTES_INDEXED_RECORDS_H */
