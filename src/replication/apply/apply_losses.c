/*-------------------------------------------------------------------------
 *
 * apply_losses.c
 *	  Has a conflict taken anything from a user?
 *
 * Most have not: the writes were to different columns or had the same value, the column has a
 * strategy, or it only tells when the row was last seen.  For the others we record a loss
 * (node/catalog/losses.h).  The dots of the two states say exactly which writes were concurrent;
 * whether a value matters is a guess (storage/table/column_roles.h).
 *
 * Some losses show only in two changes of one transaction together, so changes leave *traces*:
 *   - A row that both nodes have deleted is inserted again under a new identity.  This is how ORMs
 *     save a list, and if both nodes have done it, the old items are there twice.
 *   - Both nodes have written a number, and a row with that number is quarantined as a duplicate.
 *     Then the column gives out numbers.
 *   - A row is deleted and inserted again as it was.  The delete has lost nothing, then.
 *
 * All of this runs as the owner of the table, in the memory context of the row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/losses.h"
#include "node/catalog/meta.h"
#include "replication/apply/apply_values.h"
#include "storage/table/column_roles.h"
#include "storage/table/row_texts.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/jsonb.h"
#include "utils/lsyscache.h"

/* Traces of each kind that one entry leaves at most. */
#define MAX_TRACES	200

/* A row that was deleted.  Its loss is recorded already if it has an id. */
typedef struct Deleted
{
	CvgLoss		loss;
	int64		id;
	CvgRowTexts *row;
} Deleted;

/* A number that both nodes have written, or one in a unique index of a quarantined row. */
typedef struct Number
{
	CvgLoss		loss;
	int64		value;
} Number;

/* What the changes of one entry have done so far. */
typedef struct CvgTraces
{
	MemoryContext mcxt;
	const CvgApplyOrigin *origin;
	int64		seq;
	bool		has_inserted;
	bool		has_updated;
	bool		has_removed;	/* deleted or quarantined a row */
	List	   *deleted;
	List	   *drawn;			/* of Number, like the next one */
	List	   *taken;
} CvgTraces;

/* One of the two versions of the row. */
typedef struct Side
{
	CvgSlice	state;
	Datum		row;			/* jsonb; of a change only the columns that it has written */
} Side;

typedef struct Judging
{
	RowWork    *w;
	CvgRel	   *rel;			/* of the target */
	Relation	relation;
	Side		here;
	Side		there;
	CvgLoss		loss;			/* what all losses of the conflict have in common */
} Judging;

/* ----------------------------------------------------------------
 *		Columns and rows
 * ----------------------------------------------------------------
 */

/* A column of one side. */
typedef struct Value
{
	Datum		json;			/* 0 if that side does not have it */
	CvgWritten	written;		/* only of a string or number; other values have an empty text */
	CvgDot		dot;
} Value;

static Form_pg_attribute
attribute(const Judging *j, int column)
{
	return TupleDescAttr(RelationGetDescr(j->relation), j->rel->columns[column].attnum - 1);
}

static Value
value_of(const Judging *j, const Side *side, int column)
{
	const char *name = NameStr(attribute(j, column)->attname);
	int			unit = j->rel->columns[column].unit;
	JsonbValue *found = side->row == (Datum) 0 ? NULL :
		getKeyJsonValueFromContainer(&DatumGetJsonbP(side->row)->root, name, (int) strlen(name),
									 NULL);
	Value		value = {0};

	if (found == NULL)
		return value;
	value.json = JsonbPGetDatum(JsonbValueToJsonb(found));
	if (unit >= 0 && side->state.len > 0)
		value.dot = cvg_rowstate_unit_dot(side->state, j->rel->units[unit]);
	value.written.at = value.dot.stamp;
	if (found->type == jbvString)
		value.written.value = pnstrdup(found->val.string.val, found->val.string.len);
	else if (found->type == jbvNumeric)
		value.written.value =
			DatumGetCString(DirectFunctionCall1(numeric_out, NumericGetDatum(found->val.numeric)));
	else if (found->type != jbvNull)
		value.written.value = "";
	return value;
}

/* A row without a state was never sent, so nobody has seen it. */
static bool
has_seen(const Side *side, CvgDot dot)
{
	return dot.stamp != 0 && side->state.len > 0 &&
		cvg_rowstate_latest(side->state, dot.replica) >= dot.stamp;
}

static CvgDot
birth_of(const Side *side)
{
	return side->state.len > 0 ? cvg_rowstate_birth(side->state) : (CvgDot) {0};
}

/* Whoever has set a strategy, even "lww", has said what is to become of the column's conflicts. */
static bool
is_watched(const Judging *j, int column)
{
	return j->rel->columns[column].unit >= 0 && j->rel->columns[column].strategy == NULL;
}

static CvgColumnRole
role_of(const Judging *j, int column)
{
	return cvg_column_role(j->relation, j->rel->columns[column].attnum);
}

/* The row here, the one that arrives, or the second written over the first. */
static CvgRowTexts *
texts_of(RowWork *w, bool here, bool there)
{
	CvgRowTexts *row = cvg_texts_new(w->rel->rootid);
	TupleDesc	desc = RelationGetDescr(w->target->rel);
	TupleTableSlot *slot = ExecStoreAllNullTuple(MakeSingleTupleTableSlot(desc, &TTSOpsVirtual));
	bool	   *include = palloc0(sizeof(bool) * desc->natts);

	if (here && w->at.place == CVG_ROW_LIVE)
		cvg_texts_set_slot(row, w->target->found, NULL);
	else if (here && w->local.map != NULL)
		cvg_values_put_input(w->target->info, &w->local, slot, include);
	if (there)
		cvg_values_put_input(w->target->info, &w->inputs[w->ninputs - 1], slot, include);
	cvg_texts_set_slot(row, slot, include);
	ExecDropSingleTupleTableSlot(slot);
	return row;
}

/* ----------------------------------------------------------------
 *		Traces
 * ----------------------------------------------------------------
 */

/*
 * NULL in a copy or a resync, where rows do not come by transaction.  The traces are not in
 * ap->xact_mcxt, which lasts for only one change while that is applied in isolation.
 */
static CvgTraces *
traces_of(CvgApply *ap)
{
	CvgTraces  *t = ap->traces;

	if (ap->joining || ap->resyncing)
		return NULL;
	if (t == NULL)
		t = ap->traces = MemoryContextAllocZero(TopTransactionContext, sizeof(CvgTraces));
	if (t->origin != ap->origin || t->seq != ap->header.seq)
	{
		if (t->mcxt != NULL)
			MemoryContextDelete(t->mcxt);
		*t = (CvgTraces) {.origin = ap->origin, .seq = ap->header.seq};
	}
	return t;
}

/* Switch to the memory of the traces. */
static MemoryContext
enter_traces(CvgApply *ap)
{
	if (ap->traces->mcxt == NULL)
		ap->traces->mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge traces",
												 ALLOCSET_SMALL_SIZES);
	return MemoryContextSwitchTo(ap->traces->mcxt);
}

static Datum
copy_json(Datum json)
{
	return json != (Datum) 0 ? datumCopy(json, false, -1) : json;
}

static CvgLoss
copy_loss(CvgLoss loss)
{
	loss.key = copy_json(loss.key);
	loss.lost = copy_json(loss.lost);
	loss.kept = copy_json(loss.kept);
	loss.texts = (Datum) 0;
	loss.column = loss.column != NULL ? pstrdup(loss.column) : NULL;
	loss.lost_write.replica = cvg_slice_copy(loss.lost_write.replica);
	loss.local_state = cvg_slice_copy(loss.local_state);
	loss.remote_state = cvg_slice_copy(loss.remote_state);
	return loss;
}

static void
trace_delete(const Judging *j, const CvgLoss *loss, int64 id)
{
	CvgApply   *ap = j->w->ap;
	CvgTraces  *t = traces_of(ap);
	MemoryContext old;
	Deleted    *deleted;

	if (t == NULL || list_length(t->deleted) >= MAX_TRACES)
		return;
	old = enter_traces(ap);
	deleted = palloc_object(Deleted);
	*deleted = (Deleted) {copy_loss(*loss), id, texts_of(j->w, true, false)};
	t->deleted = lappend(t->deleted, deleted);
	MemoryContextSwitchTo(old);
	ap->bulk_off = true;		/* we have to see the inserts */
}

/* Add a number to those that were drawn or taken, and record where the two lists meet. */
static void
trace_number(CvgApply *ap, const CvgLoss *loss, const char *value, bool was_drawn)
{
	CvgTraces  *t = traces_of(ap);
	MemoryContext old;
	Number	   *number;
	List	  **list;

	if (t == NULL || value == NULL)
		return;
	list = was_drawn ? &t->drawn : &t->taken;
	if (list_length(*list) >= MAX_TRACES)
		return;
	old = enter_traces(ap);
	number = palloc_object(Number);
	*number = (Number) {copy_loss(*loss), strtoi64(value, NULL, 10)};
	*list = lappend(*list, number);
	MemoryContextSwitchTo(old);
	foreach_ptr(Number, other, was_drawn ? t->taken : t->drawn)
	{
		const Number *taken = was_drawn ? other : number;
		CvgLoss		reused = was_drawn ? number->loss : other->loss;

		if (other->value != number->value || other->loss.relid == loss->relid)
			continue;
		reused.kind = CVG_LOSS_NUMBER_REUSED;
		reused.strategy = "max";
		reused.numbered_relid = taken->loss.relid;
		reused.numbered_key = taken->loss.key;
		(void) cvg_loss_record(&reused);
	}
}

static void
trace_taken_numbers(const Judging *j)
{
	CvgTarget  *target = j->w->target;
	Bitmapset  *unique = NULL;

	for (int i = 0; i < target->nrivals; i++)
		unique = bms_add_members(unique, target->rivals[i].attrs);
	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		if (bms_is_member(attribute(j, i)->attnum - FirstLowInvalidHeapAttributeNumber, unique) &&
			cvg_type_is_integer(attribute(j, i)->atttypid) && role_of(j, i) != CVG_ROLE_REFERENCE)
			trace_number(j->w->ap, &j->loss, value_of(j, &j->there, i).written.value, false);
	}
}

/* Do two rows agree, but for bookkeeping, and perhaps the key?  Not if nothing else is known. */
static bool
is_same_content(RowWork *w, const CvgRowTexts *a, const CvgRowTexts *b, bool with_key)
{
	bool		any = false;

	for (int i = 0; i < w->rel->desc->ncolumns; i++)
	{
		AttrNumber	attnum = w->rel->columns[i].attnum;

		if (!a->known[attnum] || (!with_key && w->rel->columns[i].unit < 0))
			continue;
		if (cvg_texts_agree(a, b, attnum))
			any = true;
		else if (cvg_column_role(w->map->store->rel, attnum) != CVG_ROLE_BOOKKEEPING)
			return false;
	}
	return any;
}

/* Is the row that was just inserted one that the entry has deleted before? */
static void
meet_deleted(RowWork *w, CvgTraces *t)
{
	CvgRowTexts *row = NULL;

	foreach_ptr(Deleted, deleted, t->deleted)
	{
		if (deleted->loss.relid != w->rel->rootid)
			continue;
		if (row == NULL)
			row = texts_of(w, false, true);
		if (!is_same_content(w, deleted->row, row, deleted->id != 0))
			continue;
		if (deleted->id != 0)
			cvg_loss_retract(deleted->id);
		else if (w->at.place == CVG_ROW_ABSENT)
			(void) cvg_loss_record(&deleted->loss);
		deleted->loss.relid = InvalidOid;
		return;
	}
}

void
cvg_losses_note_change(RowWork *w, bool refused)
{
	CvgTraces  *t = w->as_it_is ? NULL : traces_of(w->ap);

	if (t == NULL)
		return;

	/* a row with a duplicate number will come back, whereas another duplicate is one too many */
	t->has_removed |= w->at.is_delete || (refused && t->taken == NIL);
	t->has_inserted |= w->at.is_insert;
	t->has_updated |= !w->at.is_insert && !w->at.is_delete;
	if (t->deleted != NIL && w->at.is_insert && w->target != NULL && !refused)
		meet_deleted(w, t);
}

/* ----------------------------------------------------------------
 *		Two writes
 * ----------------------------------------------------------------
 */

/* A count is taken to go up, unless its transaction has removed a row or only changed others. */
static bool
was_raised(const Judging *j, const Value *here, const Value *there)
{
	const CvgTraces *t = traces_of(j->w->ap);

	return here->written.value != NULL && strtod(here->written.value, NULL) > 0 &&
		there->written.value != NULL && strtod(there->written.value, NULL) > 0 &&
		t != NULL && !t->has_removed && (t->has_inserted || !t->has_updated);
}

/*
 * Is it a loss that both nodes have written the same number?  Not if both have set it up or reset.
 */
static bool
counts_as_one(CvgColumnRole role, const char *value, bool inserted)
{
	if (value == NULL || strtod(value, NULL) == 0)
		return false;
	if (inserted)
		return role == CVG_ROLE_TALLY && strcmp(value, "1") == 0;
	return role == CVG_ROLE_TALLY || role == CVG_ROLE_AMOUNT || role == CVG_ROLE_NEXT_NUMBER;
}

/* What would be recorded about two values of a column. */
static CvgLoss
loss_of_value(const Judging *j, int column, const Value *here, const Value *there)
{
	uint32		unit = j->rel->units[j->rel->columns[column].unit];
	CvgLoss		loss = j->loss;

	loss.column = NameStr(attribute(j, column)->attname);
	loss.was_here = cvg_dots_cmp(cvg_rowstate_unit_dot(j->w->state, unit), here->dot) != 0;
	loss.stamp_here = here->dot.stamp;
	loss.lost = loss.was_here ? here->json : there->json;
	loss.kept = loss.was_here ? there->json : here->json;
	loss.lost_write = loss.was_here ? here->dot : there->dot;
	return loss;
}

/*
 * Returns whether a value was lost.  Of two inserts only numbers are recorded here, since the row
 * is as a whole.
 */
static bool
judge_column(const Judging *j, int column, bool inserted)
{
	Value		there = value_of(j, &j->there, column);
	Value		here = there.json != (Datum) 0 ? value_of(j, &j->here, column) : there;
	Oid			type = attribute(j, column)->atttypid;
	CvgColumnRole role;
	CvgLoss		loss;
	bool		concurrent;
	bool		differ;

	if (here.json == (Datum) 0 || (role = role_of(j, column)) == CVG_ROLE_BOOKKEEPING)
		return false;
	loss = loss_of_value(j, column, &here, &there);
	concurrent = !has_seen(&j->there, here.dot) && !has_seen(&j->here, there.dot);

	/* under a strategy, the dot of the unit does not tell who has written it */
	if (cvg_type_is_integer(type) && role != CVG_ROLE_REFERENCE && role != CVG_ROLE_TALLY &&
		(concurrent || !is_watched(j, column)))
		trace_number(j->w->ap, &loss, there.written.value, true);
	if (!is_watched(j, column) || !concurrent)
		return false;
	differ = !DatumGetBool(DirectFunctionCall2(jsonb_eq, here.json, there.json));
	if (differ ? cvg_values_follow_clock(type, here.written, there.written) :
		!counts_as_one(role, here.written.value, inserted))
		return false;

	loss.kind = differ ? CVG_LOSS_OVERWRITTEN :
		role == CVG_ROLE_NEXT_NUMBER ? CVG_LOSS_NUMBER_REUSED : CVG_LOSS_MISCOUNTED;
	loss.strategy = role == CVG_ROLE_NEXT_NUMBER ? "max" :
		role == CVG_ROLE_TALLY || role == CVG_ROLE_AMOUNT ? "counter" : NULL;
	loss.was_raised = cvg_type_is_integer(type) && role != CVG_ROLE_AMOUNT &&
		was_raised(j, &here, &there);
	if (!inserted || loss.strategy != NULL)
		(void) cvg_loss_record(&loss);
	return differ && loss.strategy == NULL;
}

static void
judge_writes(const Judging *j)
{
	bool		inserted = j->w->at.is_insert && !has_seen(&j->there, birth_of(&j->here)) &&
		!has_seen(&j->here, birth_of(&j->there));
	bool		differ = false;
	CvgLoss		loss = j->loss;

	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		if (j->rel->columns[i].unit >= 0)
			differ |= judge_column(j, i, inserted);
	}
	if (!inserted || !differ)
		return;
	loss.kind = CVG_LOSS_REPLACED;
	loss.was_here = cvg_dots_cmp(cvg_rowstate_birth(j->w->state), birth_of(&j->here)) != 0;
	loss.lost = loss.was_here ? j->here.row : j->there.row;
	loss.kept = loss.was_here ? j->there.row : j->here.row;
	loss.lost_write = birth_of(loss.was_here ? &j->here : &j->there);
	loss.texts = cvg_texts_to_array(texts_of(j->w, loss.was_here, !loss.was_here));
	(void) cvg_loss_record(&loss);
}

/* ----------------------------------------------------------------
 *		Deletes
 * ----------------------------------------------------------------
 */

/* Has the writer made the row or changed its data, without the deleter knowing? */
static bool
has_unseen_data(const Judging *j, const Side *writer, const Side *deleter)
{
	if (!has_seen(deleter, birth_of(writer)))
		return true;
	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		Value		value = value_of(j, writer, i);

		if (j->rel->columns[i].unit >= 0 && value.json != (Datum) 0 &&
			!has_seen(deleter, value.dot) && role_of(j, i) != CVG_ROLE_BOOKKEEPING &&
			!cvg_values_follow_clock(attribute(j, i)->atttypid, value.written, (CvgWritten) {0}))
			return true;
	}
	return false;
}

static void
judge_write_and_delete(const Judging *j, bool written_here)
{
	const Side *writer = written_here ? &j->here : &j->there;
	const Side *deleter = written_here ? &j->there : &j->here;
	CvgLoss		loss = j->loss;
	int64		id;

	if (j->w->at.alive)
	{
		/* a new row with the same key is not the one that was deleted */
		loss.kind = CVG_LOSS_REVIVED;
		loss.kept = writer->row;
		loss.lost_write = cvg_rowstate_last_dot(deleter->state);
		if (has_seen(deleter, cvg_rowstate_birth(j->w->state)))
			(void) cvg_loss_record(&loss);
		return;
	}
	if (!has_unseen_data(j, writer, deleter))
		return;
	loss.kind = CVG_LOSS_DELETED;
	loss.lost = writer->row;
	loss.lost_write = cvg_rowstate_last_dot(writer->state);
	loss.texts = cvg_texts_to_array(texts_of(j->w, true, !written_here));
	id = cvg_loss_record(&loss);
	if (written_here)
		trace_delete(j, &loss, id);
}

/* A key of several columns is a natural one, under which the same row cannot be there twice. */
static void
judge_two_deletes(const Judging *j)
{
	CvgLoss		loss = j->loss;

	loss.kind = CVG_LOSS_DOUBLED;
	loss.kept = j->here.row;
	if (j->rel->desc->nkeys <= 1 && j->here.row != (Datum) 0)
		trace_delete(j, &loss, 0);
}

void
cvg_losses_of_conflict(RowWork *w, const CvgConflict *conflict)
{
	CvgOnDelete policy = w->rel->desc->on_delete;
	Judging		j = {
		w, w->target->info, w->target->rel,
		{conflict->local_state, conflict->local_row},
		{conflict->remote_state, conflict->remote_row},
		{.relid = conflict->relid, .key = conflict->key, .local_state = conflict->local_state,
		 .remote_state = conflict->remote_state}
	};
	bool		alive_here = w->at.place != CVG_ROW_TOMBSTONE;
	bool		alive_there;

	if (w->as_it_is || w->unreadable != NULL || !cvg_losses_exist() ||
		strcmp(get_namespace_name(RelationGetNamespace(j.relation)), CVG_SCHEMA) == 0)
		return;
	if (conflict->decision == CVG_CD_SET_ASIDE && !w->violation.check)
		trace_taken_numbers(&j);
	if (w->at.place == CVG_ROW_ABSENT || (j.here.state.len > 0 && w->order != CVG_CONCURRENT))
		return;

	/* a tombstone that is alive is of a row that somebody has discarded */
	if (!alive_here && cvg_rowstate_alive(j.here.state, policy))
		return;
	alive_there = cvg_rowstate_alive(j.there.state, policy);
	if (alive_here && alive_there)
		judge_writes(&j);
	else if (!alive_here && !alive_there)
		judge_two_deletes(&j);
	else if (j.here.state.len > 0)
		judge_write_and_delete(&j, alive_here);
}
