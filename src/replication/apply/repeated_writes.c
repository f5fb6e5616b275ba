/*-------------------------------------------------------------------------
 *
 * repeated_writes.c
 *	  Repeating a late write on a row of which only the reader has changed.
 *
 * A new reader is a new label, and so a move, which a concurrent write misses (late_writes.c).  But
 * whoever could write the row may still do so, since the owner is the same.  So the office that has
 * made the move repeats the write as one of its own, in the transaction that applies it.  No other
 * node does, not even that office after a restore, or a count would be added twice.  The record of
 * the loss is then acknowledged (cvg_loss_is_mended()).
 *
 * An update is repeated whole or not at all.  It stays a loss for a person if somebody else has
 * changed one of its columns too, if a whole value would undo a merge, or if it has changed a
 * reference, on which the label may depend.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/log/label.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/losses.h"
#include "node/sql/try_catch.h"
#include "replication/apply/late_writes.h"
#include "replication/apply/repeated_writes.h"
#include "replication/apply/version_writes.h"
#include "replication/capture/capture.h"
#include "storage/log/xactlog.h"
#include "storage/loss/column_roles.h"
#include "storage/loss/rowjson.h"
#include "storage/merge/counter.h"
#include "storage/merge/counter_share.h"
#include "storage/rows/lookup.h"
#include "storage/rows/row_versions.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The repetition of a late write. */
typedef struct Repetition
{
	const CvgLateWrite *late;
	CvgStore   *store;
	CvgSlice	key;			/* of the row now; empty if it is gone, or has another owner */
	CvgFetchAnswer row;
	CvgSlice	change;			/* ours; empty if the write cannot be repeated */
} Repetition;

/* Return the owner in the label of a key; it is empty if there is none. */
static CvgSlice
owner_in(const CvgRel *root, CvgSlice key)
{
	CvgReader	r = cvg_reader(cvg_key_part(key, cvg_split_place(root)));

	return cvg_label_parse(cvg_get_value(&r).bytes).owner;
}

/* Take a version if it is the row of the Repetition "arg", with the same owner. */
static void
take_version(void *arg, CvgSlice key, const CvgLineage *lineage)
{
	Repetition *r = arg;
	CvgSlice	owner = owner_in(r->store->info, key);

	if (cvg_move_tags_equal(&lineage->tag, &r->late->tag) && owner.len > 0 &&
		cvg_slice_eq(owner, owner_in(r->store->info, r->late->key)))
		r->key = cvg_slice(memcpy(MemoryContextAlloc(GetMemoryChunkContext(r), key.len), key.data,
								  key.len), key.len);
}

/* Return the text of a counter to which "+" and an amount are added. */
static char *
sum_of(CvgRelColumn *col, const char *count, const char *addition)
{
	Oid			type = cvg_amount_type(col->codec.base);
	Oid			input;
	Oid			param;

	getTypeInputInfo(type, &input, &param);
	return cvg_amount_text(col->codec.base, cvg_add_amounts(
		col->codec.base,
		cvg_to_amount(col->codec.base, count != NULL ? cvg_codec_parse(&col->codec, count) : 0,
					  count == NULL),
		OidInputFunctionCall(input, pstrdup(addition + 1), param, -1), false));
}

/* Return the values that repeat an update in a row, or NULL if it has to stay a loss. */
static CvgRowTexts *
values_to_write(const Repetition *r)
{
	CvgRel	   *root = r->store->info;
	CvgRowTexts *values = cvg_texts_from_array(root->rootid, r->late->written);
	const CvgRowTexts *overwritten = cvg_texts_from_array(root->rootid, r->late->overwritten);
	const CvgRowTexts *row = cvg_image_texts(r->store->rel, root, r->row.image,
											 cvg_descriptor_of_image(r->row.image));

	for (int i = 0; i < root->desc->ncolumns; i++)
	{
		CvgRelColumn *col = &root->columns[i];
		AttrNumber	at = col->attnum;
		bool		is_contested = !overwritten->known[at] ||
			!cvg_texts_agree(overwritten, row, at);

		if (values->known[at] && cvg_column_is_counter(col) && values->values[at] != NULL &&
			values->values[at][0] == '+')
			values->values[at] = sum_of(col, row->values[at], values->values[at]);
		else if (!values->known[at] || root->desc->columns[i].keypos != 0 ||
				 cvg_texts_agree(values, row, at) ||
				 (is_contested && bms_is_member(at, r->late->times)))
			values->known[at] = false;
		else if (is_contested || col->crdt != NULL || cvg_column_is_reference(r->store->rel, at))
			return NULL;
	}
	return values;
}

/* Make the change of the Repetition "arg".  A CvgAttemptFn, since a sum may overflow. */
static void
make_change(void *arg)
{
	Repetition *r = arg;
	CvgAsOwner	outer = cvg_as_owner(r->late->rootid, CVG_ALL_SETTINGS);
	CvgRowTexts *values = r->late->written != 0 ? values_to_write(r) : NULL;

	cvg_as_owner_end(&outer);
	if (values != NULL || r->late->written == 0)
		r->change = cvg_own_change(r->store->rel, r->row.state, r->row.image, values);
}

/* Repeat a late write if that is possible.  Uses the current memory context. */
static void
repeat_write(CvgApply *ap, const CvgLateWrite *late)
{
	Repetition *r = palloc_object(Repetition);
	CvgSlice	key = late->key;

	*r = (Repetition) {late, cvg_store_open(late->rootid)};
	if (cvg_split_place(r->store->info) < 0)
		return;
	cvg_owner_enter(ap, r->store);
	cvg_search_versions(&(CvgVersionSearch) {late->rootid, list_make1(&key),.found = take_version,
						.arg = r,.only_live = true});
	cvg_owner_leave(ap);

	/* in the order of storage/rows/relog.h */
	(void) cvg_xactlog_stamp(ap->db);
	if (r->key.len == 0 || !cvg_row_lock(r->store->info, r->key, NULL, NULL))
		return;
	cvg_row_lookup(r->store->info, r->key, &r->row);
	cvg_rethrow_if_canceled(cvg_attempt(make_change, r));
	if (r->change.len > 0 && cvg_apply_own_change(ap, r->store, r->change))
		cvg_loss_is_mended(late->loss);
}

void
cvg_repeat_late_writes(CvgApply *ap)
{
	MemoryContext per_row = AllocSetContextCreate(ap->xact_mcxt, "pg_converge late write",
												  ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(per_row);
	int			nest = cvg_codec_enter();

	Assert(ap->owner_of == NULL);
	foreach_ptr(CvgLateWrite, late, ap->late_writes)
	{
		CHECK_FOR_INTERRUPTS();
		CommandCounterIncrement();
		PushActiveSnapshot(GetTransactionSnapshot());
		repeat_write(ap, late);
		PopActiveSnapshot();
		MemoryContextSwitchTo(per_row);
		MemoryContextReset(per_row);
	}
	cvg_codec_leave(nest);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(per_row);
	ap->late_writes = NIL;
}
