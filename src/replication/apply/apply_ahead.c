/*-------------------------------------------------------------------------
 *
 * apply_ahead.c
 *	  Applying entries before their predecessors have committed.
 *
 * A helper (core/stream/batches.h) runs the same code as a receiver, but on rows that lack the
 * batches before its own.  That gives the same result as long as every change simply meets the row
 * that it was made for.  All else may depend on those batches, or is worth a message that only the
 * receiver can give: a conflict, a quarantined row, a fetch, DDL, or any function of a user, which
 * may read other rows even if it is declared immutable.  So it is an ERROR, and the receiver
 * applies the entries again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/stream/batches.h"
#include "node/catalog/meta.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "replication/apply/apply_int.h"
#include "storage/log/batch.h"
#include "storage/log/identity.h"
#include "storage/state/states.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

static int32 first_segment;		/* of the log, when the transaction began */
static int64 follows;			/* the seq before its first entry */

void
cvg_apply_begin_ahead(const CvgEntryHeader *first, CvgSlice stable)
{
	CvgApply   *ap = cvg_apply_state();

	cvg_apply_begin();
	ap->ahead = true;
	cvg_refuse_ahead(ap->any_quarantined, "changes are set aside");
	first_segment = cvg_current_segment(ap->db);
	follows = first->prev_seq;
	cvg_progress_presume(ap, first->origin, follows);
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_progress_join_stable(ap, stable, cvg_latest_stamp());
	PopActiveSnapshot();
}

void
cvg_apply_prepare_commit(void)
{
	CvgApply   *ap = cvg_apply_state();

	Assert(ap->ahead && ap->counts.entries > 0);
	ap->committing = true;
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_apply_close_tables(ap);
	cvg_refuse_ahead(ap->counts.conflicts + ap->counts.quarantined > 0, "a change has a conflict");
	cvg_tombstones_write();
	cvg_states_statement_ends(FirstCommandId);
	(void) cvg_log_flush();
	PopActiveSnapshot();
}

CvgApplyCounts
cvg_apply_commit_ahead(void)
{
	CvgApply   *ap = cvg_apply_state();
	const CvgApplyOrigin *origin = &ap->origins[0];

	Assert(ap->ahead && ap->norigins == 1);
	(void) cvg_lock(CVG_LOCK_ORIGIN, (uint32) origin->id, true);
	cvg_refuse_ahead(!cvg_run_follows(follows, cvg_intake_progress(origin->replica_id, ap->db)),
					 "another receiver has applied the entries");

	/* an earlier entry must not be in a later segment */
	cvg_refuse_ahead(cvg_current_segment(ap->db) != first_segment, "the log has moved on");
	return cvg_apply_commit();
}
