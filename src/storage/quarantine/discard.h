/*-------------------------------------------------------------------------
 *
 * discard.h
 *	  Finding quarantined rows by the keys that users give, and discarding them.
 *
 * This serves converge.discard(), and the functions in api/mend that restore rows or merge
 * duplicates.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_DISCARD_H
#define CVG_QUARANTINE_DISCARD_H

#include "node/compat.h"

#include "storage/rows/row_texts.h"
#include "storage/tombstone/tombstone.h"

/* A row that was found in converge.quarantine. */
typedef struct CvgQuarantinedRow
{
	Relation	relation;		/* the table that it belongs to */
	CvgShelved	shelved;		/* its stored key, row state and values */
	Datum		key;			/* jsonb; in a table without a key, the whole row */
} CvgQuarantinedRow;

/*
 * Return a list of up to "max" CvgQuarantinedRows of a table whose keys contain the jsonb "key", or
 * of any rows if "key" is 0.  They come in the order of the hashes of their keys.
 */
extern List *cvg_quarantined_rows(Relation relation, Datum key, int max);

/*
 * Return all rows that cvg_quarantined_rows() finds, after locking the table's quarantined rows
 * until the end of the transaction.  Raises an ERROR unless the current user owns the table.
 */
extern List *cvg_quarantined_rows_lock(Relation relation, Datum key);

/* Return the field "key" for a quarantined row, or 0 if that cannot be shown. */
extern Datum cvg_quarantined_key(Relation relation, const CvgShelved *row);

/* Return the values of a quarantined row as texts. */
extern CvgRowTexts *cvg_quarantined_texts(const CvgQuarantinedRow *row);

/*
 * Delete a locked row from converge.quarantine on this node only.  This is for a transaction that
 * has inserted the row's key into the table.  That insert includes the quarantined row's state, so
 * merging the two later, as the manager would, could not change anything.
 */
extern void cvg_quarantined_forget(const CvgQuarantinedRow *row);

/* Discard a locked row on all nodes where it is quarantined. */
extern void cvg_discard(const CvgQuarantinedRow *quarantined);

/*
 * Set or remove a table's rule for merging duplicates; fcinfo is that of converge.unite_always().
 */
extern void cvg_change_unite_rule(FunctionCallInfo fcinfo, bool takes_latest);

#endif							/* CVG_QUARANTINE_DISCARD_H */
