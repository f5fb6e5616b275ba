/*-------------------------------------------------------------------------
 *
 * archivals.c
 *	  Presuming that a delete from a split table is half of an archival (core/row/move_marks.h).
 *
 * It is if the transaction has begun to insert into a replicated table that no branch reads, or to
 * fill a new one with CREATE TABLE AS.  The start of a statement is noted, and not its rows, since
 * WITH ... DELETE ... INSERT deletes a row before it inserts it.  An insert into an audit table
 * looks the same, so the mark decides nothing but that a restored office keeps the row, and reports
 * it (core/copy/lost_moves.h).
 *
 * An insert comes too late if the transaction has deleted from a split table already.  Otherwise
 * one that logs each delete afterwards would come back with all its rows but the first.  Only a
 * statement that writes in a WITH query, and so may move rows by itself, counts even then.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "node/catalog/meta.h"
#include "node/catalog/terms.h"
#include "replication/capture/capture_int.h"
#include "storage/rows/lineage.h"
#include "storage/table/relcache.h"
#include "utils/rel.h"

/* The last transactions or subtransactions that have begun such an insert, and deleted without. */
static TransactionId archiving_xid = InvalidTransactionId;
static TransactionId deleting_xid = InvalidTransactionId;

/* Has this transaction set one of those, and not rolled that back? */
static bool
is_ours(TransactionId *xid)
{
	if (TransactionIdIsValid(*xid) && !TransactionIdIsCurrentTransactionId(*xid))
		*xid = InvalidTransactionId;
	return TransactionIdIsValid(*xid);
}

/* Could a statement that inserts now be the first half of an archival? */
static bool
may_begin_archival(bool has_writing_cte)
{
	return unlikely(cvg_branches() != NIL) && cvg_own_branch() == NULL &&
		!is_ours(&archiving_xid) && (has_writing_cte || !is_ours(&deleting_xid));
}

void
cvg_note_insert_into(Relation relation, bool has_writing_cte)
{
	const CvgRel *rel = relation->trigdesc != NULL ? cvg_rel(relation) : NULL;

	if (rel != NULL && may_begin_archival(has_writing_cte) &&
		!cvg_slice_eq(rel->desc->schema, cvg_slice_cstring(CVG_SCHEMA)) &&
		cvg_table_access(rel->rootid).read == CVG_REACH_NONE)
		archiving_xid = GetCurrentTransactionId();
}

void
cvg_note_create_table_as(const CreateTableAsStmt *stmt)
{
	const RangeVar *name = stmt->into->rel;

	if (!stmt->into->skipData && name->relpersistence == RELPERSISTENCE_PERMANENT &&
		may_begin_archival(IsA(stmt->query, Query) && ((Query *) stmt->query)->hasModifyingCTE) &&
		!isTempNamespace(RangeVarGetCreationNamespace(name)))
		archiving_xid = GetCurrentTransactionId();
}

CvgLeaving
cvg_note_delete_from(const CvgRel *rel)
{
	if (likely(cvg_split_place(rel) < 0))
		return CVG_LEAVING_NONE;
	if (is_ours(&archiving_xid))
		return CVG_LEAVING_ARCHIVED;
	if (!is_ours(&deleting_xid))
		deleting_xid = GetCurrentTransactionId();
	return CVG_LEAVING_NONE;
}
