/*-------------------------------------------------------------------------
 *
 * access_record.h
 *	  A table's access for branches, as a part of its encoded history.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_HISTORY_ACCESS_RECORD_H
#define CVG_SCHEMA_HISTORY_ACCESS_RECORD_H

#include "node/compat.h"

#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"

/* Return the record for a replicated table.  It is empty if nobody has set the table's access. */
extern CvgSlice cvg_access_record(Oid relid);

/* Read the access in a record for a table.  Returns false if it is empty or damaged. */
extern bool cvg_access_record_read(Oid relid, CvgSlice record, CvgAccess *access);

/* Replace a table's access with that in a record, which may be empty.  False if it is damaged. */
extern bool cvg_access_record_adopt(Oid relid, CvgSlice record);

/* May the records in a dump be adopted?  A running group has its own terms, which are newer. */
extern bool cvg_dumped_access_counts(void);

/* Set the key and on_delete in *reg to those in a record, if the table has such a key. */
extern void cvg_access_record_options(Oid relid, CvgSlice record, CvgRegistration *reg);

/* Does a record, which may be empty, let branches read any rows? */
static inline bool
cvg_access_record_reads(CvgSlice record)
{
	return record.len > 0 && record.data[0] != CVG_REACH_NONE;
}

#endif							/* CVG_SCHEMA_HISTORY_ACCESS_RECORD_H */
