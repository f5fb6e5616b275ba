/*-------------------------------------------------------------------------
 *
 * discard.h
 *	  Finding quarantined rows by the keys that users give, and discarding them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_DISCARD_H
#define CVG_QUARANTINE_DISCARD_H

#include "node/compat.h"

#include "storage/table/row_texts.h"
#include "storage/tombstone/tombstone.h"

typedef struct CvgQuarantinedRow
{
	Relation	relation;
	CvgShelved	shelved;
	Datum		key;			/* jsonb; in a table without a key, the whole row */
} CvgQuarantinedRow;

/*
 * Up to "max" rows whose key contains this JSON, or any if it is 0, in the same order everywhere.
 */
extern List *cvg_quarantined_rows(Relation relation, Datum key, int max);

/* All such rows, which stay until the transaction ends.  The current user must own the table. */
extern List *cvg_quarantined_rows_lock(Relation relation, Datum key);

extern CvgRowTexts *cvg_quarantined_texts(const CvgQuarantinedRow *row);

/*
 * Remove a locked row from this node, after the transaction has inserted its key.  That insert
 * includes the row's state, so the merge that the manager would do later changes nothing.
 */
extern void cvg_quarantined_forget(const CvgQuarantinedRow *row);

/* Discard a locked row on all nodes. */
extern void cvg_discard(const CvgQuarantinedRow *quarantined);

/* Set or remove the rule of converge.unite_always(), given the arguments of that function. */
extern void cvg_change_unite_rule(FunctionCallInfo fcinfo);

#endif							/* CVG_QUARANTINE_DISCARD_H */
