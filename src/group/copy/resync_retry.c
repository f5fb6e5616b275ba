/*-------------------------------------------------------------------------
 *
 * resync_retry.c
 *	  Repeating a transaction of a merge (resync_merge.c) that has lost a lock conflict.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "group/copy/resync_retry.h"
#include "mb/pg_wchar.h"
#include "node/peer/worker_main.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/sql.h"
#include "replication/receive/intake.h"
#include "replication/receive/lock_wait.h"
#include "storage/table/invalid_value.h"

/* The merge waits twice as long after each timeout, up to this many times. */
#define LOCK_TIMEOUT_MS	500
#define MAX_DOUBLINGS	7

#define RETRY_BASE_MS	10
#define RETRY_MAX_MS	5000

/* Is this the SQLSTATE of a conflict with another transaction, which a retry may avoid? */
static bool
is_lock_conflict(int sqlerrcode)
{
	return ERRCODE_TO_CATEGORY(sqlerrcode) == ERRCODE_TRANSACTION_ROLLBACK ||
		sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE || sqlerrcode == ERRCODE_OBJECT_IN_USE;
}

/* Show a failure of the merge in converge.stuck_entries, which also decides how to try it next. */
static void
note_stuck(Merge *m, const ErrorData *error)
{
	CvgResync  *rs = m->rs;
	const char *context = error->context != NULL ? error->context : "";
	CvgStuckEntry stuck = {
		.seq = m->entry.seq,
		.stamp = m->entry.stamp,
		.site = m->site,
		.sqlerrcode = error->sqlerrcode,
	};

	if (m->entry.seq == 0)
		return;
	strlcpy(stuck.peer, rs->peer, CVG_NAME_LEN);
	cvg_id_copy(stuck.origin, m->entry.origin);
	cvg_error_text(error, stuck.error);
	memcpy(stuck.context, context, pg_mbcliplen(context, (int) strlen(context), CVG_ERROR_LEN - 1));
	if (cvg_error_is_of_lock(error) ||
		ERRCODE_TO_CATEGORY(error->sqlerrcode) == ERRCODE_OPERATOR_INTERVENTION)
		stuck.site.movable = false;
	cvg_stuck_note(rs->db, cvg_peer_index(rs->db, rs->slot), &stuck);
}

void
cvg_merge_retry(Merge *m, CvgAttemptFn fn)
{
	CvgResync  *rs = m->rs;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_invalid_allowed = false;
	m->timeouts = 0;
	m->priority_since = 0;
	for (int retries = 1;; retries++)
	{
		char		text[CVG_ERROR_LEN];
		CvgAwaitedLock awaited;
		ErrorData  *error;

		MemoryContextSwitchTo(rs->mcxt);
		cvg_lock_wait_set_timeout(LOCK_TIMEOUT_MS);
		cvg_lock_wait_begin(rs->db, cvg_peer_index(rs->db, rs->slot));
		error = cvg_worker_attempt(fn, m);
		cvg_lock_wait_end();
		if (error == NULL)
			return;

		/* a value that does not fit here sends its row to the quarantine at the next try */
		if (cvg_error_blames_data(error->sqlerrcode) && !cvg_invalid_allowed)
		{
			cvg_invalid_allowed = true;
			continue;
		}
		note_stuck(m, error);
		if (!is_lock_conflict(error->sqlerrcode))
			ReThrowError(error);
		awaited = cvg_lock_wait_awaited();
		if (error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
			m->timeouts++;
		else
			awaited.mode = NoLock;
		if (error->sqlerrcode == ERRCODE_T_R_DEADLOCK_DETECTED && m->priority_since == 0)
			m->priority_since = cvg_boot_clock();
		cvg_error_text(error, text);
		FreeErrorData(error);
		LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
		strlcpy(rs->slot->last_error, text, CVG_ERROR_LEN);
		rs->slot->last_error_at = GetCurrentTimestamp();
		rs->slot->retries++;
		cvg_resync_state(rs->db, rs->slot)->rows_merged = 0;
		LWLockRelease(&rs->db->lock);
		cvg_lock_wait_for_release(&awaited);
		cvg_worker_rest(1000 * cvg_backoff_ms(retries, RETRY_BASE_MS, RETRY_MAX_MS,
											  pg_prng_uint32(&pg_global_prng_state)),
						CVG_WAIT_RECEIVER_BACKOFF);
	}
}

void
cvg_merge_insist(const Merge *m)
{
	cvg_lock_wait_insist(LOCK_TIMEOUT_MS << Min(m->timeouts, MAX_DOUBLINGS), m->priority_since);
}
