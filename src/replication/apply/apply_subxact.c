/*-------------------------------------------------------------------------
 *
 * apply_subxact.c
 *	  Applying a change in a subtransaction, so that it can be quarantined if it fails.
 *
 * This is done for an entry that converge.quarantine_stuck() was called for, or whose merged values
 * are too large.  It is also done for every change of a table that has quarantined changes.  Such a
 * change joins them if it fails the way one of them does, so one call deals with one cause, however
 * many entries it affects.  Any other error stops the link as usual.  The rows of a resync are
 * treated like the changes of one entry.
 *
 * And it is done while a migration has to get past rows that are locked (CVG_APPLY_POSTPONE).
 *
 * What a subtransaction opens belongs to it.  So the table is opened and closed for each change,
 * which is slow, but only as long as the table has quarantined changes.
 *
 * node/catalog/change_quarantine.h says why it is safe to apply a change late.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/descriptors.h"
#include "node/shmem/turn_state.h"
#include "replication/apply/apply_int.h"
#include "storage/merge/strategies.h"
#include "storage/table/key_text.h"
#include "storage/table/relcache.h"
#include "utils/snapmgr.h"

#define POSTPONE_AFTER	"20ms"

typedef struct Attempt
{
	CvgApply   *ap;
	CvgSlice	bytes;
} Attempt;

/* Does the table have quarantined changes?  The answer is kept for the transaction. */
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

void
cvg_apply_resync_may_quarantine(const CvgEntryHeader *entry, CvgSlice horizons)
{
	CvgApply   *ap = cvg_apply_state();

	ap->resync_entry = entry;
	ap->resync_horizons = horizons;
}

bool
cvg_change_may_be_quarantined(CvgApply *ap)
{
	const CvgDescriptor *desc = ap->descs[ap->change.descriptor];
	bool		ordered = ap->mode == CVG_APPLY_QUARANTINE ||
		ap->mode == CVG_APPLY_QUARANTINE_LIMIT || ap->mode == CVG_APPLY_POSTPONE;

	if ((!ordered && !ap->any_quarantined) || (ap->joining && ap->resync_entry == NULL) ||
		cvg_descriptor_is_commands(desc))
		return false;
	return ordered ? cvg_change_quarantine_exists() : table_has_quarantined(ap, desc);
}

static void
apply_and_close(void *arg)
{
	Attempt    *attempt = arg;
	CvgApply   *ap = attempt->ap;
	int			nest = NewGUCNestLevel();

	/* the rows of waiting sessions stay locked, also for the manager's retries */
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
	Attempt		attempt = {ap, bytes};
	MemoryContext xact_mcxt = ap->xact_mcxt;
	CvgSlice	origin = ap->header.origin;
	CvgApplyCounts counts = ap->counts;
	bool		invalid_allowed = cvg_invalid_allowed;
	ErrorData  *error;

	ap->xact_mcxt = CurrentMemoryContext;
	ap->isolated = true;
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

static void
end_attempt(CvgApply *ap)
{
	ap->at_change = ap->merging = ap->fetching = false;
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
}

/* Is the error about the moment or the server, and not about the change? */
static bool
is_transient(int sqlerrcode)
{
	return cvg_invalid_is_not(sqlerrcode) &&
		sqlerrcode != ERRCODE_DATA_CORRUPTED && sqlerrcode != ERRCODE_INDEX_CORRUPTED;
}

/* Is a migration to have all changes of the table of ap->change? */
static bool
table_is_held(const CvgApply *ap)
{
	const CvgDescriptor *desc = ap->descs[ap->change.descriptor];

	return cvg_hold_of(cvg_rel_named(desc->schema, desc->table), true, RowExclusiveLock, 0, NULL) ==
		CVG_HOLD_QUIET;
}

static bool
should_quarantine(CvgApply *ap, const char *table, int sqlerrcode)
{
	if (ap->fetching)
		return false;
	if (ap->mode == CVG_APPLY_POSTPONE && sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
		return !table_is_held(ap);
	if (ap->mode == CVG_APPLY_QUARANTINE)
		return sqlerrcode == ap->stuck_on || !is_transient(sqlerrcode);
	if (sqlerrcode == ERRCODE_BASE_QUARANTINED ||
		(ap->merging && sqlerrcode == ERRCODE_PROGRAM_LIMIT_EXCEEDED))
		return true;
	return !is_transient(sqlerrcode) && cvg_change_quarantine_has(table, sqlerrcode);
}

static char *
error_text(const ErrorData *error)
{
	return error->detail != NULL ? psprintf("%s: %s", error->message, error->detail) :
								   error->message;
}

/* Quarantine ap->change, or rethrow its error. */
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
	if (!should_quarantine(ap, site.table, error->sqlerrcode))
		ReThrowError(error);
	label.key = cvg_packed_key_text(cvg_slice(site.key, site.key_len));
	cvg_change_quarantine_add(ap->db, &change, &label, horizon);
	ap->any_quarantined = true;
	ap->not_quarantined = NIL;
	ap->counts.quarantined++;
}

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

/* Set up the state as it was when the change first came, in the current memory context. */
static void
restore_entry(CvgApply *ap, const CvgQuarantinedChange *change)
{
	const CvgDescriptor *desc = cvg_descriptor_lookup(change->descriptor);
	CvgReader	reader = cvg_reader(change->bytes);
	int			n = change->descriptor_index + 1;

	ap->joining = ap->resyncing = change->resync_peer != NULL;
	ap->peer = change->resync_peer;
	ap->header = ap->joining ? (CvgEntryHeader) {0} : change->entry;
	ap->body = (CvgBody) {.ndescriptors = n,.nchanges = 1};
	ap->stable.clock = change->stable;
	ap->entry_maps = palloc0(sizeof(CvgMap *) * n);
	ap->descs = palloc(sizeof(CvgDescriptor *) * n);
	for (int i = 0; i < n; i++)
		ap->descs[i] = desc;
	if (desc == NULL || cvg_change_decode(&reader, ap->descs, n, &ap->change, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("quarantined change " INT64_FORMAT " is damaged", change->id)));

	/* they were ignored if the table was not replicated here */
	cvg_strategies_adopt(desc, CVG_COLUMNS_BY_NAME);
}

bool
cvg_apply_quarantined(CvgApply *ap, const CvgQuarantinedChange *change)
{
	CvgSlice	stable = ap->stable.clock;
	ErrorData  *error;

	restore_entry(ap, change);
	error = attempt_change(ap, change->bytes);
	cvg_attempt_obey(error);
	ap->stable.clock = stable;
	ap->joining = ap->resyncing = false;
	ap->peer = NULL;
	if (error == NULL)
		cvg_change_quarantine_remove(change->id);
	else if (!is_transient(error->sqlerrcode))
		cvg_change_quarantine_set_error(change->id, error->sqlerrcode, error_text(error));
	end_attempt(ap);
	return error == NULL;
}
