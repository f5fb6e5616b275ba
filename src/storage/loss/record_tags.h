/*-------------------------------------------------------------------------
 *
 * record_tags.h
 *	  Computing the pending key tags of records (node/catalog/row_records.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_RECORD_TAGS_H
#define CVG_LOSS_RECORD_TAGS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Return all CvgRecordSources that this database has. */
extern List *cvg_record_sources(void);

/* Have the tags of a locked table computed anew, because its key changes. */
extern void cvg_record_tags_reset(Oid rootid);

/* Compute some pending tags.  The manager calls this, outside a transaction. */
extern void cvg_record_tags_tend(CvgDb *db);

#endif							/* CVG_LOSS_RECORD_TAGS_H */
