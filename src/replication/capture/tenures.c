/*-------------------------------------------------------------------------
 *
 * tenures.c
 *	  Deciding whether an insert is the deleted row of its key again, or another row.
 *
 * Some ORMs save a row by deleting it and inserting it again, in one transaction.  That stays one
 * row, into which other nodes' updates are merged.  An insert by a later transaction is another
 * row, such as the new owner of a login.  It begins a new *tenure* (core/row/rowstate.h), so that
 * nothing which was written to the old row reaches it.
 *
 * Under delete_wins, every insert after a delete is kept apart already.  Under update_wins, the
 * user has asked that no write is lost to a delete.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/meta.h"
#include "node/catalog/versions.h"
#include "replication/capture/tenures.h"

/* Can all members read tenures?  A transaction that has been told so does not ask again. */
static bool
all_have_tenures(CvgDb *db)
{
	static FullTransactionId told = {0};
	FullTransactionId xid = GetTopFullTransactionIdIfAny();

	if (FullTransactionIdIsValid(xid) && FullTransactionIdEquals(xid, told))
		return true;
	if (!cvg_all_have(db, CVG_CAP_TENURES, NULL))
		return false;
	told = xid;
	return true;
}

bool
cvg_tells_rows_apart(const CvgWriter *w)
{
	/* a key in a table of ours always means the same thing */
	return w->rel->desc->on_delete != CVG_ON_DELETE_UPDATE_WINS &&
		!cvg_slice_eq(w->rel->desc->schema, cvg_slice_cstring(CVG_SCHEMA)) &&
		all_have_tenures(w->db);
}

/* Has this transaction written a tombstone? */
static bool
is_own_tombstone(const CvgWriter *w, const CvgKey *key, CvgShelved *grave)
{
	if (!cvg_deleters_include_us(w->rel->rootid) || !cvg_is_own_state(w, grave->state))
		return false;

	/* the timestamps of concurrent transactions are between ours; a reload must not search twice */
	return cvg_tombstone_waits(&grave->tid) ||
		(!cvg_tombstone_is_row(&grave->tid) && cvg_packs_begun(w->rel->rootid)) ||
		!cvg_tombstone_of_others(w->rel, key);
}

void
cvg_vacate(const CvgWriter *w, const CvgKey *key, CvgShelved *grave)
{
	CvgBuf		vacated;

	if (w->rel->desc->on_delete != CVG_ON_DELETE_LWW ||
		(is_own_tombstone(w, key, grave) && !cvg_rowstate_has_left(grave->state)) ||
		!cvg_tells_rows_apart(w))
		return;
	cvg_buf_init(&vacated);
	if (!cvg_rowstate_vacate(grave->state, &vacated))
		return;					/* it is that of a discarded row, which may be alive elsewhere */
	grave->state = cvg_buf_slice(&vacated);
	grave->image = cvg_slice(NULL, 0);
}
