/*-------------------------------------------------------------------------
 *
 * key_updates.h
 *	  converge.key_updates: the keys that rows had before an UPDATE.
 *
 * An UPDATE that changes a row's key, or moves it to another partition, is replicated as a delete
 * and an insert.  The row's tombstone, conflicts and losses stay under its former key and birth.
 * Only the node of the UPDATE knows that they belong to the new row, and notes that for
 * converge.erase().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_KEY_UPDATES_H
#define CVG_CATALOG_KEY_UPDATES_H

#include "node/compat.h"

#include "node/catalog/row_records.h"

/* What a row is known by. */
typedef struct CvgRowName
{
	Datum		key;			/* jsonb; 0 in a table without one */
	int64		birth;			/* see row_records.h */
} CvgRowName;

/* Note that a row has got another key or birth.  The table must exist. */
extern void cvg_key_update_add(Oid rootid, CvgRowName former, CvgRowName present);

/*
 * Review up to "max" updates whose tombstones have expired; "stable" is our own entry of the stable
 * clock.  Those that lead to no conflict or loss on this node are deleted.  Returns whether there
 * may be more.  Needs SPI connected.
 */
extern bool cvg_key_updates_trim(CvgStamp stable, int max);

extern const CvgRecordSource cvg_key_update_records;

#endif							/* CVG_CATALOG_KEY_UPDATES_H */
