/*-------------------------------------------------------------------------
 *
 * orphan_searches.h
 *	  What is known about the orphans of large tables: the table converge.orphan_searches.
 *
 * group/worker/orphan_worker.c writes a record for each foreign key whose tables are too large for
 * converge.check(), and explains *searches* and *probes*.  A table whose labels come from parents
 * has one too, under its own OID, and so do the rings of a foreign key (storage/loss/rings.h).
 *
 * All functions need only a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ORPHAN_SEARCHES_H
#define CVG_CATALOG_ORPHAN_SEARCHES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "datatype/timestamp.h"

/* The record of one foreign key.  A time of 0 means never. */
typedef struct CvgOrphanRecord
{
	Oid			foreign_key;
	const char *found;			/* selects some orphans (storage/loss/orphan_keys.h), or NULL */
	const char *sqlstate;		/* of the last search if it has failed, or NULL */
	bool		can_probe;
	TimestampTz searched_at;	/* when the last search began */
	int64		search_ms;		/* how long it took */
	TimestampTz probed_at;		/* when the last probe began */
	TimestampTz probe_after;	/* the end of the pause after it */
	TimestampTz doubted_at;		/* when a search was last asked for */
	CvgSlice	settled;		/* the deletes that this clock covers have left no orphans */
	TimestampTz search_after;	/* the end of the pause after the last search */
} CvgOrphanRecord;

/* Is a search needed before anybody can say that the key has no orphans? */
static inline bool
cvg_orphan_record_in_doubt(const CvgOrphanRecord *record)
{
	return record->doubted_at >= record->searched_at;
}

/* Return all records (CvgOrphanRecord *). */
extern List *cvg_orphan_records(void);

/* Return a foreign key's record in that list, or else a new one, which is in doubt. */
extern CvgOrphanRecord *cvg_orphan_record_of(List *records, Oid foreign_key);

/* Insert or replace a record.  A later doubt stays. */
extern void cvg_orphan_record_store(const CvgOrphanRecord *record);

/* Ask for a search of a foreign key, unless orphans of it are known. */
extern void cvg_orphan_record_doubt(Oid foreign_key);

/* Delete the records of all foreign keys but these (OIDs). */
extern void cvg_orphan_records_prune(List *foreign_keys);

#endif							/* CVG_CATALOG_ORPHAN_SEARCHES_H */
