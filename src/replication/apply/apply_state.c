/*-------------------------------------------------------------------------
 *
 * apply_state.c
 *	  The state of a process that applies other nodes' changes, and when it gives way to local
 *	  transactions.
 *
 * A process applies one local transaction at a time, which contains one or more *entries* (remote
 * transactions).  Its state is one CvgApply (apply_int.h).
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

/* Return the state of apply in this process. */
CvgApply *
cvg_apply_state(void)
{
	return &apply;
}

/*
 * Set how the following entries of this transaction treat changes that fail: raise the error, or
 * *quarantine* the change, which stores it for a later retry.  "sqlerrcode" is the error that
 * replication was stuck on, which CVG_APPLY_QUARANTINE treats as permanent.
 */
void
cvg_apply_set_mode(CvgApplyMode mode, int sqlerrcode)
{
	apply.mode = mode;
	apply.stuck_on = sqlerrcode;
}

/*
 * Fill *site with the change (the write to one row) that the current error is about.  Call in
 * PG_CATCH, before the abort.
 */
void
cvg_apply_error_site(CvgErrorSite *site)
{
	cvg_context_error_site(&apply, site);
}

/*
 * Should the open transaction commit now?  True if it has run a DDL command, or if another process
 * waits for it, say for a row that it has written.
 */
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

/* In a helper's transaction, raise an ERROR if something is unusual (apply_ahead.c). */
void
cvg_refuse_ahead(bool is_unusual, const char *what)
{
	if (unlikely(is_unusual && apply.ahead))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("cannot apply ahead of earlier transactions because %s", what)));
}

/*
 * Raise a serialization failure if it is better to commit the earlier entries of this transaction
 * before waiting.  Called when an entry is about to wait for a row of a local transaction.
 *
 * That costs applying those entries again, so we do it if they are small, or if somebody waits for
 * them.  The waiter may be the very transaction that has the row: where many write a few rows,
 * waits in one direction soon meet waits in the other.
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

/*
 * Set up this process for applying, after it has connected to the database.  fetch() gets a whole
 * row from the peer, and given_up() asks it about a table that is unknown here; both get "arg", and
 * are NULL if there is no connection.  "peer" points to the peer's replica id, the name that marks
 * its writes.
 */
void
cvg_apply_init(CvgFetchFn fetch, CvgGivenUpFn given_up, void *arg, const char *peer)
{
	/*
	 * Values are converted to and from text under these settings on all nodes.  Setting them once
	 * saves cvg_codec_enter() from changing them for each row.
	 */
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
