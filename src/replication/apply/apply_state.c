/*-------------------------------------------------------------------------
 *
 * apply_state.c
 *	  The state of a process that applies, and when it gives way to local transactions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "replication/apply/apply_int.h"
#include "storage/lock.h"
#include "utils/guc.h"

/* Applying this many rows again is cheaper than a wait with a deadlock check. */
#define CHEAP_ROWS		100

static CvgApply apply;

CvgApply *
cvg_apply_state(void)
{
	return &apply;
}

void
cvg_apply_set_mode(CvgApplyMode mode, int sqlerrcode)
{
	apply.mode = mode;
	apply.stuck_on = sqlerrcode;
}

void
cvg_apply_error_site(CvgErrorSite *site)
{
	cvg_context_error_site(&apply, site);
}

bool
cvg_apply_is_awaited(void)
{
	TransactionId xid = GetTopTransactionIdIfAny();
	LOCKTAG		tag;

	if (apply.alone)
		return true;
	if (!TransactionIdIsValid(xid))
		return false;
	SET_LOCKTAG_TRANSACTION(tag, xid);
	return LockHasWaiters(&tag, ExclusiveLock, false);
}

/*
 * An entry is about to wait for a row of a local transaction.  If the entries before it are
 * complete and somebody waits for them, or soon may, it is better to commit them first, at the
 * cost of applying them again.  The waiter may be the very transaction that has the row: where
 * many write a few rows, waits in one direction soon meet waits in the other.
 */
static void
give_way(void)
{
	/* at the commit the current entry is counted already */
	if (apply.counts.entries > (apply.committing ? 1 : 0) &&
		(apply.counts.rows <= CHEAP_ROWS || cvg_apply_is_awaited()))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("canceling apply due to conflict with a local transaction")));
}

void
cvg_apply_init(CvgFetchFn fetch, CvgGivenUpFn given_up, void *arg, const char *peer)
{
	/* the settings of cvg_codec_enter(), so that it has nothing to change; defaults are kept */
	static const char *const settings[][2] = {
		{"search_path", "pg_catalog, pg_temp"},
		{"datestyle", "ISO"},
		{"intervalstyle", "postgres"},
		{"extra_float_digits", "1"},
		{"bytea_output", "hex"},
		{"quote_all_identifiers", "off"},
		{"array_nulls", "on"},
		{"xmloption", "content"},
		{"lc_monetary", "C"},
		{"timezone", "UTC"},
		{"client_encoding", "UTF8"},
	};
	static bool done = false;

	cvg_before_row_wait = give_way;
	apply.fetch = fetch;
	apply.given_up = given_up;
	apply.fetch_arg = arg;
	apply.peer = peer;
	if (done)
		return;
	done = true;
	for (int i = 0; i < lengthof(settings); i++)
		SetConfigOption(settings[i][0], settings[i][1], PGC_SUSET, PGC_S_SESSION);
}
