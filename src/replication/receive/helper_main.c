/*-------------------------------------------------------------------------
 *
 * helper_main.c
 *	  A helper: the background worker that applies batches for one receiver.
 *
 * core/stream/batches.h has the rules.  A helper reports no errors.  It only rolls back, and the
 * receiver then meets the same error, or none.  It exits when it has been idle for a while.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "miscadmin.h"
#include "node/backend/wait_event.h"
#include "node/backend/worker_xact.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/sql/try_catch.h"
#include "replication/apply/lookahead.h"
#include "replication/receive/crew.h"
#include "storage/dsm.h"
#include "storage/ipc.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define IDLE_MS			3000
#define LOCK_TIMEOUT	"50ms"

static CvgCrew *crew;
static int	batch = -1;			/* that we have taken, and not ended */
static bool is_ready = false;	/* we are counted in crew->ready */

/* Stand in for the receiver's connection, which fetches a row. */
static CvgSlice
refuse_fetch(const CvgFetchRequest *request, void *arg)
{
	cvg_refuse_ahead(true, "a row has to be fetched");
	return cvg_slice(NULL, 0);
}

/* Stand in for the receiver's connection, which asks about a table. */
static CvgStamp
refuse_question(CvgSlice schema, CvgSlice table, void *arg)
{
	cvg_refuse_ahead(true, "a table is unknown");
	return 0;
}

static CvgSlice
bytes_of(CvgCrewBytes bytes)
{
	return cvg_slice(crew->data + bytes.offset, bytes.len);
}

/* Wait until an entry may be applied or, if that is NULL, until our batch may commit. */
static void
await_turn(const CvgRunEntry *entry)
{
	CvgRunAnswer answer;

	for (;;)
	{
		SpinLockAcquire(&crew->mutex);
		answer = entry != NULL ? cvg_run_may_apply(&crew->run, entry) :
			cvg_run_may_commit(&crew->run, batch);
		SpinLockRelease(&crew->mutex);
		if (answer != CVG_RUN_WAIT)
			break;
		ConditionVariableSleep(&crew->changed, cvg_wait_event(CVG_WAIT_RECEIVER_BACKOFF));
	}
	ConditionVariableCancelSleep();
	cvg_refuse_ahead(answer == CVG_RUN_STOP, "an earlier batch has failed");
}

/* Return the entries of our batch, as a palloc'ed array. */
static CvgUnit *
read_units(const CvgCrewBatch *b)
{
	CvgUnit    *units = palloc0_array(CvgUnit, b->n);

	for (int i = 0; i < b->n; i++)
	{
		units[i].header = crew->entries[b->first + i].header;
		units[i].header.origin = cvg_slice_cstring(crew->origin);
		units[i].bytes = bytes_of(crew->entries[b->first + i].body);
		units[i].nchanges = crew->plan[b->first + i].rows;
	}
	return units;
}

/*
 * Apply and commit our batch, or only its first entries if a user waits for one of their rows.  arg
 * is the CvgApplyCounts for the result.
 */
static void
apply_batch(void *arg)
{
	const CvgCrewBatch *b = &crew->batches[batch];
	CvgUnit    *units = read_units(b);

	cvg_apply_begin_ahead(&units[0].header, bytes_of(b->stable));
	for (int i = 0; i < b->n && (i == 0 || !cvg_apply_is_awaited()); i++)
	{
		CvgClockEntry missing;

		await_turn(&crew->plan[b->first + i]);
		cvg_lookahead_expect(&units[i + 1], b->n - i - 1);
		cvg_refuse_ahead(cvg_apply_entry(&units[i].header, units[i].bytes, &missing) != CVG_ADMIT,
						 "an entry has to wait");
		cvg_refuse_ahead(cvg_apply_counts().conflicts > 0, "a change has a conflict");
	}
	cvg_apply_prepare_commit();
	await_turn(NULL);
	*(CvgApplyCounts *) arg = cvg_apply_commit_ahead();
}

/* Tell the others that our batch has ended, and how much of it has committed. */
static void
end_batch(CvgApplyCounts counts)
{
	SpinLockAcquire(&crew->mutex);
	cvg_run_end(&crew->run, batch, counts.entries == crew->batches[batch].n);
	crew->counts.entries += counts.entries;
	crew->counts.rows += counts.rows;
	SpinLockRelease(&crew->mutex);
	batch = -1;
	ConditionVariableBroadcast(&crew->changed);
}

/* Apply the batch that we have taken, in "mcxt". */
static void
try_batch(MemoryContext mcxt)
{
	static CvgApplyCounts counts;

	counts = (CvgApplyCounts) {0};
	MemoryContextSwitchTo(mcxt);
	MemoryContextReset(mcxt);
	PG_TRY();
	{
		apply_batch(&counts);
	}
	PG_CATCH();
	{
		ErrorData  *error;

		MemoryContextSwitchTo(mcxt);
		error = CopyErrorData();
		cvg_worker_recover();
		elog(DEBUG1, "batch is left to the receiver: %s", error->message);
	}
	PG_END_TRY();
	end_batch(counts);
}

/* Wait for a batch and take it.  Returns false if we are to exit instead. */
static bool
take_batch(void)
{
	TimestampTz since = GetCurrentTimestamp();

	for (;;)
	{
		bool		is_bored = cvg_apply_helpers >= 0 &&
			cvg_has_passed(since, GetCurrentTimestamp(), IDLE_MS);

		SpinLockAcquire(&crew->mutex);
		batch = cvg_run_take(&crew->run);
		is_ready = batch >= 0 || !(is_bored || crew->dismissed);
		crew->ready -= !is_ready;
		SpinLockRelease(&crew->mutex);
		if (batch >= 0 || !is_ready)
			break;
		(void) ConditionVariableTimedSleep(&crew->changed, IDLE_MS,
										   cvg_wait_event(CVG_WAIT_RECEIVER_MAIN));
		(void) cvg_worker_reload();
	}
	ConditionVariableCancelSleep();
	return is_ready;
}

/* However we exit, leave nobody waiting for us.  The server has rolled our transaction back. */
static void
leave_crew(dsm_segment *segment, Datum arg)
{
	SpinLockAcquire(&crew->mutex);
	crew->ready -= is_ready;
	SpinLockRelease(&crew->mutex);
	if (batch >= 0)
		end_batch((CvgApplyCounts) {0});
	ConditionVariableBroadcast(&crew->changed);
}

void
cvg_helper_main(Datum arg)
{
	MemoryContext mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge batch",
											   ALLOCSET_DEFAULT_SIZES);
	dsm_segment *segment;
	dsm_handle	handle;

	memcpy(&handle, MyBgworkerEntry->bgw_extra, sizeof(handle));
	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(true);
	cvg_worker_set("lock_timeout", LOCK_TIMEOUT);
	if ((segment = dsm_attach(handle)) == NULL)
		proc_exit(0);
	dsm_pin_mapping(segment);
	crew = dsm_segment_address(segment);
	cvg_apply_init(refuse_fetch, refuse_question, NULL, crew->peer);
	on_dsm_detach(segment, leave_crew, (Datum) 0);
	SpinLockAcquire(&crew->mutex);
	crew->ready++;
	SpinLockRelease(&crew->mutex);
	is_ready = true;
	while (take_batch())
	{
		(void) cvg_worker_reload();
		try_batch(mcxt);
		cvg_worker_idle();
	}
	proc_exit(0);
}
