/*-------------------------------------------------------------------------
 *
 * former_key.c
 *	  Keeping nodes equal while they change the key of a table one after another.
 *
 * An update or delete names its row by the key alone, so it cannot be translated to another key.
 * Instead:
 *
 *  - A change that uses a key which this node has given up is skipped.
 *  - A change that uses a key which this node never had waits, like one for an unknown column.
 *  - A node that changes the key logs all its rows and tombstones again, under the new key and with
 *    their unchanged states (table/relog.h).
 *
 * So whatever a node has written under the old key reaches the others when that node is migrated too,
 * and is merged as it would have been.  Nodes do not have to be in sync, and none waits for another.
 *
 * If a table returns to a key that it had, the changes of nodes that returned sooner may have been
 * skipped here.  We then ask all nodes to send their rows again (notes.h).
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/descriptors.h"
#include "catalog/history.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "log/attach.h"
#include "past/first_value.h"
#include "past/former_key.h"
#include "past/notes.h"
#include "table/deleters.h"
#include "table/lookup.h"
#include "table/relcache.h"
#include "table/relog.h"
#include "table/relrow.h"
#include "table/tombstone.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* ----------------------------------------------------------------
 *		Changes that use a former key
 * ----------------------------------------------------------------
 */

/* Do their key columns mean ours, in the same order?  They may have been renamed since. */
static bool
is_present_key(const CvgRel *rel, const CvgDescriptor *theirs, const CvgPastColumn *past, int npast)
{
	const CvgPastColumn **then;

	if (theirs->nkeys != rel->desc->nkeys)
		return false;
	then = palloc0_array(const CvgPastColumn *, theirs->ncolumns + 1);
	cvg_past_find(past, npast, theirs, then);
	for (int i = 0; i < theirs->nkeys; i++)
	{
		const CvgPastColumn *column = then[theirs->keycols[i]];

		if (column == NULL || column->attnum != rel->columns[rel->desc->keycols[i]].attnum)
			return false;
	}
	return true;
}

/* Does another definition of a replicated table use a key that it has given up here?  Locks it. */
bool
cvg_is_former_key(Oid rootid, const CvgDescriptor *theirs)
{
	CvgRel	   *rel = cvg_rel_by_oid(rootid);
	CvgPastColumn *past;
	int			npast;

	if (rel == NULL || rel->desc->hash == theirs->hash)
		return false;
	past = cvg_history_columns(rootid, &npast);
	return npast > 0 && !is_present_key(rel, theirs, past, npast) &&
		cvg_past_had_key(past, npast, theirs);
}

/* ----------------------------------------------------------------
 *		Tombstones
 * ----------------------------------------------------------------
 */

typedef struct Rekeying
{
	CvgRel	   *old;
	CvgRel	   *new;
	const CvgBirths *births;	/* if the new definition has no key */
	CvgFill    *fills[CVG_MAX_KEY_COLUMNS]; /* for key columns that were added later, or NULL */
	CvgImage	image;			/* of the current tombstone */
} Rekeying;

/* Prepare the values that rows got in the key columns when these were added. */
static void
prepare_fills(Rekeying *r)
{
	for (int i = 0; i < r->new->desc->nkeys; i++)
	{
		int			at = r->new->desc->keycols[i];
		CvgRelColumn *column = &r->new->columns[at];
		const CvgPastColumn *first = cvg_history_first(r->new->rootid, column->attnum);

		if (first == NULL || first->derived == NULL ||
			!cvg_slice_eq(first->type_name, r->new->desc->columns[at].type_name))
			continue;
		r->fills[i] = palloc_object(CvgFill);
		if (!cvg_fill_prepare(r->fills[i], r->new, at, first, &column->codec))
			r->fills[i] = NULL;
	}
}

/* Encode the current image for the new definition, and its key.  False if the key is not known. */
static bool
convert_image(Rekeying *r, CvgSlice state, CvgBuf *image, CvgBuf *key)
{
	const CvgDescriptor *desc = r->new->desc;
	const CvgValue **values = palloc_array(const CvgValue *, desc->ncolumns + 1);
	CvgValue	filled[CVG_MAX_KEY_COLUMNS];
	int			n = 0;

	for (int i = 0; i < desc->ncolumns; i++)
		values[i] = desc->columns[i].flags & CVG_COL_GENERATED ? NULL : cvg_earlier_value(r->new, i, &r->image);
	for (int i = 0; i < desc->nkeys; i++)
	{
		const CvgValue **value = &values[desc->keycols[i]];

		if (*value == NULL && r->fills[i] != NULL)
		{
			/* derived while the table had no key, so from the birth alone */
			CvgFill		fill = *r->fills[i];

			fill.rel = r->old;
			fill.column = cvg_descriptor_column(r->old->desc, desc->columns[desc->keycols[i]].name);
			filled[i] = cvg_fill_value(&fill, state, cvg_slice(NULL, 0));
			*value = &filled[i];
		}
		if (*value == NULL || (*value)->kind == CVG_VALUE_NULL)
			return false;
		cvg_put_value(key, (*value)->kind, (*value)->bytes.data, (*value)->bytes.len);
	}
	if (desc->nkeys == 0)
		cvg_rowstate_birth_bytes(state, key);
	for (int i = 0; i < desc->ncolumns; i++)
		n += values[i] != NULL;
	cvg_image_start(image, desc->hash, n);
	for (int i = 0; i < desc->ncolumns; i++)
	{
		if (values[i] == NULL)
			continue;
		cvg_put_varint(image, i);
		cvg_put_value(image, values[i]->kind, values[i]->bytes.data, values[i]->bytes.len);
	}
	return true;
}

/* A CvgLockedRowFn. */
static void
ignore_row(Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg)
{
}

/*
 * Store one tombstone under the new key.  It is dropped if that key is unknown, or belongs to a row
 * or a later tombstone: these were other rows under the old key.
 */
static void
rekey_tombstone(Rekeying *r, const CvgShelved *grave)
{
	CvgSlice	state = cvg_rel_present_state(r->new, grave->state);
	CvgBuf		image = cvg_new_buf();
	CvgBuf		bytes = cvg_new_buf();
	CvgShelved	other;
	CvgKey		key;

	if (cvg_rowstate_alive(state, r->old->desc->on_delete) ||
		cvg_rowstate_covered(state, cvg_stable_clock(cvg_db())) ||
		cvg_image_decode(grave->image, &r->image, NULL) != CVG_OK)
		return;
	if (r->births != NULL)
		state = cvg_births_separate(r->births, r->old, state, grave->key);
	if (!convert_image(r, state, &image, &bytes))
		return;
	key.bytes = cvg_buf_slice(&bytes);
	if (cvg_rel_try_key(r->new, key.bytes, key.values) != NULL ||
		cvg_row_lock(r->new, key.bytes, ignore_row, NULL))
		return;
	if (cvg_shelf_find(CVG_TOMBSTONES, r->new, &key, NULL, &other))
	{
		if (cvg_dots_cmp(cvg_rowstate_last_dot(other.state), cvg_rowstate_last_dot(state)) >= 0)
			return;
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &other.tid);
	}
	cvg_shelf_insert(CVG_TOMBSTONES, r->new, &key, state, cvg_buf_slice(&image), NULL, NULL);
}

/*
 * Move a table's tombstones to its new key; one of the two definitions has no key.  The caller holds
 * AccessExclusiveLock on the table, and none of its rows is quarantined.
 */
void
cvg_rekey_tombstones(CvgRel *old, CvgRel *new, const CvgBirths *births)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge tombstone", ALLOCSET_DEFAULT_SIZES);
	Rekeying   *r = palloc0_object(Rekeying);
	CvgAsOwner	outer = cvg_as_owner_begin(new->owner);
	int			nest = cvg_codec_enter();
	Snapshot	before;
	CvgShelfScan scan;

	*r = (Rekeying) {old, new, births};
	cvg_tombstones_write();
	CommandCounterIncrement();
	before = RegisterSnapshot(GetLatestSnapshot());
	if (cvg_shelf_has(CVG_TOMBSTONES, old->rootid, PG_INT64_MIN, PG_INT64_MAX, before))
	{
		prepare_fills(r);
		cvg_deleters_join(cvg_db(), new->rootid);
		cvg_descriptor_store(new->desc_bytes);
		cvg_shelves_forget(old->rootid);
		CommandCounterIncrement();
	}
	cvg_shelf_begin(&scan, CVG_TOMBSTONES, old->rootid, PG_INT64_MIN, PG_INT64_MAX, before);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext caller = MemoryContextSwitchTo(mcxt);
		CvgShelved	grave;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &grave);
		rekey_tombstone(r, &grave);
		MemoryContextSwitchTo(caller);
		MemoryContextReset(mcxt);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(before);
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	MemoryContextDelete(mcxt);
	pfree(r);
}

/* ----------------------------------------------------------------
 *		Sending the rows again
 * ----------------------------------------------------------------
 */

/* The tables whose key this transaction has changed; in TopTransactionContext. */
static List *rekeyed = NIL;

/* This runs before xactlog.c's callback, which was registered earlier. */
static void
resend_rows(XactEvent event, void *arg)
{
	List	   *tables = rekeyed;

	rekeyed = NIL;
	if (tables == NIL || (event != XACT_EVENT_PRE_COMMIT && event != XACT_EVENT_PRE_PREPARE))
		return;
	PushActiveSnapshot(GetTransactionSnapshot());
	foreach_oid(relid, tables)
	{
		/* it may have been dropped, or have become a partition */
		if (get_rel_name(relid) != NULL && cvg_registration_find(relid, NULL))
			cvg_relog_table(relid);
	}
	PopActiveSnapshot();
}

/*
 * The key of a table has changed.  Its rows are logged at commit, so only once if a migration takes
 * several steps.  The caller's AccessExclusiveLock keeps writers out until then.
 */
void
cvg_resend_at_commit(CvgRel *rel)
{
	static bool registered = false;
	MemoryContext caller = MemoryContextSwitchTo(TopTransactionContext);
	CvgPastColumn *past;
	int			npast;

	if (!registered)
		RegisterXactCallback(resend_rows, NULL);
	registered = true;
	rekeyed = list_append_unique_oid(rekeyed, rel->rootid);
	MemoryContextSwitchTo(caller);

	past = cvg_history_columns(rel->rootid, &npast);
	if (cvg_history_skipped(rel->rootid) > 0 && cvg_past_had_key(past, npast, rel->desc))
		(void) cvg_note_replicated_again(rel->rootid);
}
