/*-------------------------------------------------------------------------
 *
 * apply_subxact.c
 *	  Applying a change in a subtransaction, so that it can be quarantined if it fails.
 *
 * A change that fails usually stops replication from its peer.  A *quarantined change* is instead
 * stored in converge.change_quarantine, and the manager retries it (retry_changes.c).
 * node/catalog/change_quarantine.h says why it is safe to apply a change late.  apply_entry.c uses
 * a subtransaction for each change in these cases:
 *
 * - converge.quarantine_stuck() was called for the entry (CVG_APPLY_QUARANTINE), or its merged
 *   values are too large (CVG_APPLY_QUARANTINE_LIMIT).
 * - The table has quarantined changes.  A change joins them if it fails with the same SQLSTATE as
 *   one of them, so one call deals with one cause, however many entries it affects.  Any other
 *   error stops replication as usual.
 * - A DDL migration has to get past changes whose rows are locked (CVG_APPLY_POSTPONE).  The
 *   sessions that have those rows wait for the migration, so waiting for them would be a deadlock.
 *
 * The rows of a resync are treated like the changes of one entry.
 *
 * What a subtransaction opens belongs to it.  So the table is opened and closed for each change,
 * which is slow, but only as long as the table has quarantined changes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/error_causes.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/terms.h"
#include "node/shmem/turn_state.h"
#include "replication/apply/apply_int.h"
#include "replication/branch/gate.h"
#include "storage/merge/strategies.h"
#include "storage/table/relcache.h"
#include "storage/value/key_text.h"
#include "utils/snapmgr.h"

/* While changes are postponed, the lock_timeout for each of them. */
#define POSTPONE_AFTER	"20ms"

/* The argument of apply_and_close(). */
typedef struct ChangeAttempt
{
	CvgApply   *ap;
	CvgSlice	bytes;			/* ap->change in encoded form */
} ChangeAttempt;

/*
 * Does the descriptor's table have quarantined changes?  The answer is cached for the transaction.
 */
static bool
table_has_quarantined(CvgApply *ap, const CvgDescriptor *desc)
{
	MemoryContext old;
	bool		has;

	if (list_member_ptr(ap->quarantined, desc))
		return true;
	if (list_member_ptr(ap->not_quarantined, desc))
		return false;
	old = MemoryContextSwitchTo(ap->xact_mcxt);
	cvg_bulk_flush(ap);
	cvg_owner_leave(ap);
	has = cvg_change_quarantine_has(cvg_descriptor_table_name(desc), 0);
	if (has)
		ap->quarantined = lappend(ap->quarantined, (void *) desc);
	else
		ap->not_quarantined = lappend(ap->not_quarantined, (void *) desc);
	MemoryContextSwitchTo(old);
	return has;
}

/*
 * Let the rows of the resync in this transaction be quarantined like the changes of an entry.
 * "entry" is the last one that the resync stands for.  "horizons" has, for each origin, the
 * timestamp up to which we had its writes before.  Both must last until the commit.
 */
void
cvg_apply_resync_may_quarantine(const CvgEntryHeader *entry, CvgSlice horizons)
{
	CvgApply   *ap = cvg_apply_state();

	ap->resync_entry = entry;
	ap->resync_horizons = horizons;
}

/*
 * Is ap->change to be applied with cvg_apply_or_quarantine()?  DDL commands and the rows of a join
 * never are.
 */
bool
cvg_change_may_be_quarantined(CvgApply *ap)
{
	const CvgDescriptor *desc = ap->descs[ap->change.descriptor];
	bool		ordered = ap->mode == CVG_APPLY_QUARANTINE ||
		ap->mode == CVG_APPLY_QUARANTINE_LIMIT || ap->mode == CVG_APPLY_POSTPONE;

	if ((!ordered && !ap->any_quarantined) || (ap->joining && ap->resync_entry == NULL) ||
		cvg_descriptor_is_commands(desc))
		return false;

	return ordered || table_has_quarantined(ap, desc);
}

/* Apply ap->change and close its table, within the subtransaction.  "arg" is a ChangeAttempt. */
static void
apply_and_close(void *arg)
{
	ChangeAttempt    *attempt = arg;
	CvgApply   *ap = attempt->ap;
	int			nest = NewGUCNestLevel();

	Assert(ap->isolated && IsSubTransaction());

	/* sessions that wait for a migration keep their rows locked, so do not wait long for those */
	if (cvg_db_turn_unlocked(ap->db)->postpone_until != 0)
		(void) set_config_option("lock_timeout", POSTPONE_AFTER, PGC_SUSET, PGC_S_SESSION,
								 GUC_ACTION_SAVE, true, 0, false);
	cvg_apply_decoded(ap, attempt->bytes);
	cvg_apply_close_tables(ap);
	AtEOXact_GUC(true, nest);
}

/*
 * Apply ap->change in a subtransaction, and return its error or NULL.  All memory comes from the
 * current context.  The flags that tell where the error was raised stay set until end_attempt().
 */
static ErrorData *
attempt_change(CvgApply *ap, CvgSlice bytes)
{
	ChangeAttempt		attempt = {ap, bytes};
	MemoryContext xact_mcxt = ap->xact_mcxt;
	CvgSlice	origin = ap->header.origin;
	CvgApplyCounts counts = ap->counts;
	bool		invalid_allowed = cvg_invalid_allowed;
	ErrorData  *error;

	Assert(!ap->isolated);
	ap->xact_mcxt = CurrentMemoryContext;
	ap->isolated = true;

	/* a value that its column cannot have is to quarantine the row, and not to fail the change */
	cvg_invalid_allowed = true;
	error = cvg_attempt(apply_and_close, &attempt);
	cvg_invalid_allowed = invalid_allowed;
	ap->isolated = false;
	ap->xact_mcxt = xact_mcxt;
	cvg_apply_context(NULL, NULL);
	if (error != NULL)
	{
		/* the rollback has closed the tables, and restored our role */
		cvg_open_stores = NULL;
		ap->maps = NULL;
		ap->owner_of = NULL;
		ap->header.origin = origin;
		ap->counts = counts;
		memset(ap->entry_maps, 0, sizeof(CvgMap *) * ap->body.ndescriptors);
		MemoryContextReset(ap->row_mcxt);
	}
	return error;
}

/* Clear the flags of the last attempt, and make its writes visible to the next change. */
static void
end_attempt(CvgApply *ap)
{
	Assert(ActiveSnapshotSet());
	ap->at_change = ap->merging = ap->fetching = false;
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
}

/*
 * Is the error due to the moment or the server, as a deadlock or a full disk is, and not to the
 * change?
 */
static bool
is_transient(int sqlerrcode)
{
	/* cvg_invalid_is_not(): no value in a row can have caused the error */
	return cvg_invalid_is_not(sqlerrcode) &&
		sqlerrcode != ERRCODE_DATA_CORRUPTED && sqlerrcode != ERRCODE_INDEX_CORRUPTED;
}

/*
 * Has a migration stopped all writers of the table of ap->change?  It then has to see all changes
 * of that table, so none may be postponed.  CVG_HOLD_QUIET is the stage at which the last writers
 * have ended.
 */
static bool
table_is_held(const CvgApply *ap)
{
	const CvgDescriptor *desc = ap->descs[ap->change.descriptor];

	return cvg_hold_of(cvg_rel_named(desc->schema, desc->table), true, RowExclusiveLock, 0, NULL) ==
		CVG_HOLD_QUIET;
}

/*
 * Is ap->change, which has failed with this SQLSTATE, to be quarantined?  "table" is the qualified
 * name of its table.
 */
static bool
should_quarantine(CvgApply *ap, const char *table, int sqlerrcode)
{
	/* an error while fetching the row is the fault of the connection or the peer */
	if (ap->fetching)
		return false;
	if (ap->mode == CVG_APPLY_POSTPONE && sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
		return !table_is_held(ap);
	if (ap->mode == CVG_APPLY_QUARANTINE)
		return sqlerrcode == ap->stuck_on || !is_transient(sqlerrcode);

	/* the change builds on a quarantined one, or its merged value is too large */
	if (sqlerrcode == ERRCODE_BASE_QUARANTINED ||
		(ap->merging && sqlerrcode == ERRCODE_PROGRAM_LIMIT_EXCEEDED))
		return true;
	return !is_transient(sqlerrcode) && cvg_change_quarantine_has(table, sqlerrcode);
}

/* Return the message of an error, with its detail if there is one. */
static char *
error_text(const ErrorData *error)
{
	return error->detail != NULL ? psprintf("%s: %s", error->message, error->detail) :
								   error->message;
}

/*
 * Store ap->change, which has failed with "error", as a quarantined change.  If it should not be
 * quarantined, throw the error again.
 */
static void
quarantine_change(CvgApply *ap, CvgSlice bytes, ErrorData *error)
{
	CvgErrorSite site;
	CvgChangeLabel label = {site.table, cvg_op_name(ap->change.op), NULL, error->sqlerrcode,
	error_text(error)};
	CvgQuarantinedChange change = {
		.entry = ap->joining ? *ap->resync_entry : ap->header,
		.stable = ap->stable.clock,
		.descriptor = ap->descs[ap->change.descriptor]->hash,
		.descriptor_index = ap->change.descriptor,
		.bytes = bytes,
		.resync_peer = ap->joining ? ap->peer : NULL,
		.resync_horizons = ap->resync_horizons,
	};
	CvgStamp	horizon = ap->joining ? cvg_vclock_get(ap->resync_horizons, change.entry.origin) :
		ap->origin->reached.horizon;

	cvg_context_error_site(ap, &site);
	if (cvg_error_is(error, CVG_CAUSE_BRANCH_REFUSED) ||
		!should_quarantine(ap, site.table, error->sqlerrcode))
		ReThrowError(error);
	label.key = cvg_packed_key_text(cvg_slice(site.key, site.key_len));
	cvg_change_quarantine_add(ap->db, &change, &label, horizon);
	ap->any_quarantined = true;
	ap->not_quarantined = NIL;
	ap->counts.quarantined++;
}

/*
 * Apply ap->change, whose encoded form is "bytes", in a subtransaction.  If that fails, quarantine
 * the change or throw the error again.
 */
void
cvg_apply_or_quarantine(CvgApply *ap, CvgSlice bytes)
{
	MemoryContext mcxt;
	MemoryContext old;
	ErrorData  *error;

	cvg_apply_close_tables(ap);
	mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge isolated change",
								 ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(mcxt);
	error = attempt_change(ap, bytes);
	if (error != NULL)
		quarantine_change(ap, bytes, error);
	end_attempt(ap);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
}

/*
 * Decode a quarantined change into ap->change, and set up *ap as it was when the change first
 * arrived.  Allocates in the current memory context.
 */
static void
restore_entry(CvgApply *ap, const CvgQuarantinedChange *change)
{
	const CvgDescriptor *desc = cvg_descriptor_lookup(change->descriptor);
	CvgReader	reader = cvg_reader(change->bytes);
	int			n = change->descriptor_index + 1;

	ap->joining = ap->resyncing = change->resync_peer != NULL;
	ap->peer = change->resync_peer;
	ap->header = ap->joining ? (CvgEntryHeader) {0} : change->entry;
	ap->entry_stamp = ap->header.stamp;
	ap->body = (CvgBody) {.ndescriptors = n,.nchanges = 1};
	ap->stable.clock = change->stable;
	ap->entry_maps = palloc0(sizeof(CvgMap *) * n);
	ap->descs = palloc(sizeof(CvgDescriptor *) * n);

	/* the change refers to its descriptor by an index into the entry's list */
	for (int i = 0; i < n; i++)
		ap->descs[i] = desc;
	if (desc == NULL || cvg_change_decode(&reader, ap->descs, n, &ap->change, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("change " INT64_FORMAT " in converge.change_quarantine is damaged",
						change->id)));

	/* only the merge shows whether a branch's change that is no delete by itself ends the row */
	if (!ap->joining && cvg_own_branch() == NULL && ap->change.op != CVG_OP_DELETE &&
		cvg_rowstate_alive(ap->change.state, desc->on_delete))
		ap->branch = cvg_gated_peer(cvg_slice_string(change->entry.origin));

	/* the descriptor's strategies were ignored if the table was not replicated here then */
	cvg_strategies_adopt(desc, CVG_COLUMNS_BY_NAME);
}

/*
 * Retry a quarantined change.  If it succeeds, remove it and return true.  Otherwise record its new
 * error, unless that is transient, and return false.
 */
bool
cvg_apply_quarantined(CvgApply *ap, const CvgQuarantinedChange *change)
{
	CvgSlice	stable = ap->stable.clock;
	ErrorData  *error;

	restore_entry(ap, change);
	error = attempt_change(ap, change->bytes);
	cvg_rethrow_if_canceled(error);
	ap->stable.clock = stable;
	ap->joining = ap->resyncing = false;
	ap->peer = ap->branch = NULL;
	if (error == NULL)
		cvg_change_quarantine_remove(change->id);
	else if (!is_transient(error->sqlerrcode))
		cvg_change_quarantine_set_error(change->id, error->sqlerrcode, error_text(error));
	end_attempt(ap);
	return error == NULL;
}
