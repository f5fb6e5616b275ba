/*-------------------------------------------------------------------------
 *
 * key_updates.h
 *	  converge.key_updates: the keys that rows had before an UPDATE.
 *
 * An UPDATE that changes a row's key, or moves it to another partition, is replicated as a delete
 * and an insert.  The row's tombstone, conflicts and losses stay under its former key and birth.
 * Only the node of the UPDATE knows that they belong to the new row, and notes that for
 * converge.erase().  It cannot know which losses other nodes have, so it keeps these notes as they
 * keep those: up to a limit, however old they are.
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
 * Delete some updates whose tombstones have expired, of tables that have more than "limit".
 * "stable" is our own entry of the stable clock.  Returns true if a batch of "max" was full.  Needs
 * SPI connected.
 */
extern bool cvg_key_updates_trim(CvgStamp stable, int limit, int max);

/* Return the birth before which rows of a table may have had keys that were trimmed, or 0. */
extern CvgStamp cvg_key_updates_forgotten(Oid rootid);

extern const CvgRecordSource cvg_key_update_records;

#endif							/* CVG_CATALOG_KEY_UPDATES_H */
