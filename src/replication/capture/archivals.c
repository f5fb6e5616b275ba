/*-------------------------------------------------------------------------
 *
 * archivals.c
 *	  Presuming that a delete from a split table is half of an archival (core/row/move_marks.h).
 *
 * It is if the transaction has begun to insert into a replicated table that no branch reads.  The
 * start of a statement is noted, and not its rows, since WITH ... DELETE ... INSERT deletes a row
 * before it inserts it.  An insert into an audit table looks the same, so the mark decides nothing
 * but that a restored office keeps the row, and reports it (core/copy/lost_moves.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/meta.h"
#include "node/catalog/terms.h"
#include "replication/capture/capture_int.h"
#include "storage/rows/lineage.h"
#include "storage/table/relcache.h"
#include "utils/rel.h"

/* The last transaction or subtransaction that has begun such an insert. */
static TransactionId archiving_xid = InvalidTransactionId;

/* Has this transaction begun such an insert, and not rolled it back? */
static bool
is_archiving(void)
{
	if (TransactionIdIsValid(archiving_xid) && !TransactionIdIsCurrentTransactionId(archiving_xid))
		archiving_xid = InvalidTransactionId;
	return TransactionIdIsValid(archiving_xid);
}

void
cvg_note_insert_into(Relation relation)
{
	const CvgRel *rel = relation->trigdesc != NULL ? cvg_rel(relation) : NULL;

	if (rel != NULL && unlikely(cvg_branches() != NIL) && cvg_own_branch() == NULL &&
		!is_archiving() && !cvg_slice_eq(rel->desc->schema, cvg_slice_cstring(CVG_SCHEMA)) &&
		cvg_table_access(rel->rootid).read == CVG_REACH_NONE)
		archiving_xid = GetCurrentTransactionId();
}

bool
cvg_is_archived(const CvgRel *rel)
{
	return unlikely(is_archiving()) && cvg_split_place(rel) >= 0;
}
