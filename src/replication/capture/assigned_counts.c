/*-------------------------------------------------------------------------
 *
 * assigned_counts.c
 *	  Giving a counter that shows a limit its true value before the row is written.
 *
 * A counter whose sum is -3 shows its bound 0, and SET n = n + 5 then leads to 2 rather than 5
 * (storage/merge/counter.c).  RETURNING, generated columns and AFTER triggers must see the 2.  If
 * the states are outside the table, a write is recorded only after the row is written, and it needs
 * the 5.  So we keep the assigned values until then, by the row version that they replace.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/capture/capture_int.h"
#include "storage/merge/counter.h"
#include "utils/datum.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"

/* A row version.  The hash table compares all bytes, so it has no padding. */
typedef struct Version
{
	Oid			relid;
	BlockNumber block;
	uint32		offset;
} Version;

/* What the latest attempt to update a row version has assigned. */
typedef struct Assigned
{
	Version		version;
	CvgReplaced values;
} Assigned;

static HTAB *assigned = NULL;	/* in TopTransactionContext */

/* Forget the table when the transaction's memory is reset. */
static void
forget_assigned(void *arg)
{
	assigned = NULL;
}

/* Look up, enter or remove the entry of a stored row. */
static Assigned *
search(const CvgRel *rel, TupleTableSlot *row, HASHACTION action)
{
	Version		version = {rel->relid, ItemPointerGetBlockNumberNoCheck(&row->tts_tid),
						   ItemPointerGetOffsetNumberNoCheck(&row->tts_tid)};

	if (assigned == NULL && action == HASH_ENTER)
	{
		HASHCTL		options = {.keysize = sizeof(Version),.entrysize = sizeof(Assigned),
							   .hcxt = TopTransactionContext};
		MemoryContextCallback *at_end = MemoryContextAllocZero(TopTransactionContext,
															   sizeof(MemoryContextCallback));

		at_end->func = forget_assigned;
		MemoryContextRegisterResetCallback(TopTransactionContext, at_end);
		assigned = hash_create("pg_converge assigned counts", 16, &options,
							   HASH_ELEM | HASH_BLOBS | HASH_CONTEXT);
	}
	return assigned != NULL ? hash_search(assigned, &version, action, NULL) : NULL;
}

bool
cvg_has_counters(const CvgRel *rel)
{
	for (int i = 0; rel->has_strategies && i < rel->desc->ncolumns; i++)
	{
		if (cvg_column_is_counter(&rel->columns[i]))
			return true;
	}
	return false;
}

/* Does an update change a counter that shows one of its limits? */
static bool
leaves_limit(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];
		bool		isnull;
		Datum		old;

		if (!cvg_column_is_counter(col) || cvg_slot_same(oldslot, newslot, col->attnum))
			continue;
		old = slot_getattr(oldslot, col->attnum, &isnull);
		if (!isnull && cvg_counter_is_at_limit(rel, i, old))
			return true;
	}
	return false;
}

void
cvg_counts_foresee(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				   CvgReplaced *replaced)
{
	int			first = replaced->n;
	CvgStateLookup lookup;
	CvgReplaced values;
	MemoryContext caller;
	CvgKey		key;

	Assert(w->rel->state_attnum == 0 && ItemPointerIsValid(&oldslot->tts_tid));
	(void) search(w->rel, oldslot, HASH_REMOVE);
	if (!leaves_limit(w->rel, oldslot, newslot))
		return;
	cvg_key_of_row(w->rel, oldslot, cvg_slice(NULL, 0), &key);
	cvg_rel_find_state(w->rel, &key, NULL, &lookup);
	if (lookup.exists && cvg_rowstate_has_cells(lookup.state))
		(void) cvg_write_update(w, lookup.state, oldslot, newslot, newslot, replaced);
	if (replaced->n == first)
		return;

	caller = MemoryContextSwitchTo(TopTransactionContext);
	cvg_replaced_init_all(&values, w->rel);
	for (int i = first; i < replaced->n; i++)
	{
		Form_pg_attribute att = TupleDescAttr(newslot->tts_tupleDescriptor,
											  replaced->attnums[i] - 1);
		bool		isnull;
		Datum		value = slot_getattr(newslot, att->attnum, &isnull);

		cvg_replaced_add(&values, att->attnum,
						 isnull ? value : datumCopy(value, att->attbyval, att->attlen), isnull);
	}
	search(w->rel, oldslot, HASH_ENTER)->values = values;
	MemoryContextSwitchTo(caller);
}

TupleTableSlot *
cvg_counts_as_assigned(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	const Assigned *found = assigned != NULL ? search(w->rel, oldslot, HASH_FIND) : NULL;

	return found != NULL ? cvg_with_values(w->relation, newslot, &found->values) : newslot;
}
