/*-------------------------------------------------------------------------
 *
 * counter_moves.c
 *	  Turning the contributions to a counter into the items that counter_moves.h describes.
 *
 * All nodes must derive the same ids, so the way to do that can never change.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "core/row/share_stamps.h"
#include "storage/merge/counter_moves.h"
#include "storage/merge/counter_seeds.h"
#include "storage/merge/counter_share.h"
#include "storage/merge/united_counts.h"
#include "storage/table/relkey.h"

/* One column of the old row, and the items that were made of it so far. */
typedef struct Move
{
	Oid			type;
	CvgSlice	state;
	uint32		unit;
	CvgCellView view;
	CvgSlice	items;
} Move;

/* Return the id of an item that has made "age" moves before, from bytes and a number. */
static uint64
make_id(CvgSlice bytes, uint64 number, uint64 age)
{
	return (XXH64(bytes.data, bytes.len, number) & ~CVG_AGE_MASK) | age;
}

/* Add an item to the move. */
static void
add_item(Move *m, uint64 id, CvgStamp version, Datum amount, CvgSlice seed)
{
	CvgUnitedCount item = {id, version, cvg_moved_amount(m->type, amount, seed)};
	CvgBuf		out = cvg_new_buf();

	cvg_united_counts_put(m->items, &item, &out);
	m->items = cvg_buf_slice(&out);
}

/* Return an amount less its floor. */
static Datum
net_amount(const Move *m, CvgSlice amount, CvgSlice floor)
{
	return cvg_add_amounts(m->type, cvg_bytes_amount(m->type, amount),
						   cvg_bytes_amount(m->type, floor), true);
}

/* Add the base.  Rows that were there before the table was replicated differ only by their keys. */
static void
move_base(Move *m, CvgRel *rel, TupleTableSlot *slot, NullableDatum base)
{
	CvgBuf		key = cvg_new_buf();

	if (base.isnull)
		return;
	cvg_rel_put_key(rel, slot, &key);
	add_item(m, make_id(cvg_buf_slice(&key), cvg_rowstate_born_at(m->state), 0),
			 cvg_rowstate_unit_dot(m->state, m->unit).stamp,
			 cvg_to_amount(m->type, base.value, false), (CvgSlice) {0});
}

/*
 * Add the shares.  One that was reset is a later version than the same share without the reset.
 * Under a key that was deleted before, a share goes on from the earlier row, so the birth is needed
 * to tell the two apart.
 */
static void
move_shares(Move *m)
{
	const CvgShareStamps *stamps = cvg_rowstate_share_stamps(m->state, m->unit);
	uint64		birth = cvg_rowstate_ever_deleted(m->state) ? cvg_rowstate_born_at(m->state) : 0;

	for (int i = 0; i < m->view.nshares; i++)
	{
		if (stamps[i].last != 0)
			add_item(m, make_id(m->view.replicas[i], stamps[i].start + birth, 0),
					 stamps[i].last + (m->view.floors[i].len > 0),
					 net_amount(m, m->view.amounts[i], m->view.floors[i]), (CvgSlice) {0});
	}
}

/* Add the items, except for seeds and those of deleted rows, and one for the sum of the oldest. */
static void
move_items(Move *m)
{
	List	   *floors = cvg_share_items(m->type, &m->view, m->view.floors);
	const CvgUnitedCount *oldest = NULL;
	Datum		sum = cvg_to_amount(m->type, (Datum) 0, true);

	foreach_ptr(CvgUnitedCount, item, cvg_share_items(m->type, &m->view, m->view.amounts))
	{
		const CvgUnitedCount *floor = cvg_united_count_of(floors, item->duplicate);
		Datum		amount = net_amount(m, item->amount, floor ? floor->amount : (CvgSlice) {0});
		uint64		age = item->duplicate & CVG_AGE_MASK;

		if (cvg_split_share(m->type, item->amount).seed.len > 0)
			continue;
		if (floor != NULL && cvg_slice_eq(floor->amount, item->amount) &&
			cvg_rowstate_ever_deleted(m->state))
			continue;
		if (age < CVG_AGE_MASK)
		{
			add_item(m, make_id((CvgSlice) {0}, item->duplicate, age + 1),
					 item->version + (floor != NULL), amount, (CvgSlice) {0});
			continue;
		}
		sum = cvg_add_amounts(m->type, sum, amount, false);
		if (oldest == NULL || item->version < oldest->version)
			oldest = item;
	}
	if (oldest != NULL)
		add_item(m, make_id((CvgSlice) {0}, oldest->duplicate, CVG_AGE_MASK), oldest->version, sum,
				 (CvgSlice) {0});
}

/*
 * Add an item without an amount for each of the CvgSeeds.  It gets the id that an item would get
 * which cancels the seed, and an earlier version.
 */
static void
move_seeds(Move *m, List *seeds, int64 key_tag)
{
	foreach_ptr(CvgSeed, seed, seeds)
	{
		uint64		age = seed->id & CVG_AGE_MASK;

		if (age < CVG_AGE_MASK)
			add_item(m, make_id((CvgSlice) {0}, seed->id, age + 1), seed->start.stamp - 1,
					 cvg_to_amount(m->type, (Datum) 0, true), cvg_moved_seed(seed, key_tag));
	}
}

/* Append what one column brings along, unless it is null: u32 unit | slice shown | slice items. */
static void
move_column(CvgRel *rel, int column, TupleTableSlot *slot, CvgSlice state, int64 key_tag,
			CvgBuf *out)
{
	const CvgRelColumn *col = &rel->columns[column];
	Move		m = {col->codec.base, state, rel->units[col->unit]};
	NullableDatum base;
	NullableDatum shown;

	/* without counts, the base is in the row */
	(void) cvg_rowstate_cell(state, m.unit, &m.view);
	if (m.view.counted)
		base = cvg_counter_latest_base(rel, column, &m.view);
	else
		base.value = slot_getattr(slot, col->attnum, &base.isnull);
	shown = m.view.counted ? cvg_counter_fold(rel, column, &m.view, base) : base;
	if (shown.isnull)
		return;
	move_base(&m, rel, slot, base);
	move_shares(&m);
	move_items(&m);
	move_seeds(&m, cvg_counter_seeds(rel, column, state), key_tag);
	cvg_put_u32(out, m.unit);
	cvg_put_slice(out, cvg_amount_bytes(m.type, cvg_to_amount(m.type, shown.value, false)));
	cvg_put_slice(out, m.items);
}

CvgSlice
cvg_counts_to_move(CvgRel *rel, TupleTableSlot *slot, CvgSlice state, int64 key_tag)
{
	CvgBuf		out = cvg_new_buf();

	/* a row without a key has a new birth, which no other insert can meet */
	for (int i = 0; state.len > 0 && rel->desc->nkeys > 0 && i < rel->desc->ncolumns; i++)
	{
		if (cvg_column_is_counter(&rel->columns[i]))
			move_column(rel, i, slot, state, key_tag, &out);
	}
	return cvg_buf_slice(&out);
}

/* Has a deleted row of the new key had any of these items?  They would not count there. */
static bool
were_taken_back(const CvgCounterWrite *write, CvgSlice items)
{
	Oid			type = write->rel->columns[write->column].codec.base;
	List	   *known = NIL;

	for (int i = 0; i < write->view->nshares; i++)
		known = cvg_united_counts_add(known, cvg_split_share(type, write->view->amounts[i]).united);
	foreach_ptr(CvgUnitedCount, item, cvg_united_counts_add(NIL, items))
	{
		if (cvg_united_count_of(known, item->duplicate) != NULL)
			return true;
	}
	return false;
}

CvgMovedCount
cvg_moved_count(const CvgCounterWrite *write, CvgSlice moved)
{
	const CvgRelColumn *col = &write->rel->columns[write->column];
	CvgReader	r = cvg_reader(moved);

	while (cvg_reader_has_more(&r))
	{
		uint32		unit = cvg_get_u32(&r);
		CvgMovedCount count;

		count.shown = cvg_get_slice(&r, r.len);
		count.items = cvg_get_slice(&r, r.len);
		if (unit == write->rel->units[col->unit] && !slot_attisnull(write->newslot, col->attnum) &&
			!were_taken_back(write, count.items))
			return count;
	}
	return (CvgMovedCount) {0};
}
