/*-------------------------------------------------------------------------
 *
 * row_births.c
 *	  Giving each row of a table that loses its key a distinct birth.
 *
 * Without a key, a row is identified by its birth.  But the rows that a table had when it was
 * replicated may all share one, because they were given a common state (states.c).  Every node
 * drops the key by itself, and all must give a row the same new birth.  So the timestamp of a
 * shared birth is moved back by a hash of the row's key, which depends on neither the order of the
 * rows nor the node.  The few births that collide after that are moved again, in further rounds,
 * until all are distinct.
 *
 * Each round reads the table and sorts its births within maintenance_work_mem.  A table whose
 * births are distinct already is read once, and none of its rows changes.
 *
 * The caller holds AccessExclusiveLock on the table and its partitions, and the key is still there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/table.h"
#include "catalog/pg_operator.h"
#include "catalog/pg_type.h"
#include "executor/tuptable.h"
#include "node/catalog/meta.h"
#include "storage/rows/restamp.h"
#include "storage/rows/row_births.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/lsyscache.h"
#include "utils/tuplesort.h"

/* Each round leaves a small fraction of the collisions; this many are never needed. */
#define MAX_ROUNDS	32

struct CvgBirths
{
	int			nrounds;
	int			nshared[MAX_ROUNDS];
	CvgStamp   *shared[MAX_ROUNDS]; /* ascending: the births that are moved in each round */
};

/* Compare two timestamps, for bsearch(). */
static int
compare_stamps(const void *a, const void *b)
{
	CvgStamp	x = *(const CvgStamp *) a;
	CvgStamp	y = *(const CvgStamp *) b;

	return (x > y) - (x < y);
}

/*
 * Return the state of the row with this key after all rounds of the plan.  If the birth does not
 * move, that is the very slice that was passed in.
 */
static CvgSlice
separate_birth(const CvgBirths *births, CvgRel *rel, CvgSlice state, CvgSlice key)
{
	for (int round = 0; round < births->nrounds && state.len > 0; round++)
	{
		CvgStamp	birth = cvg_rowstate_born_at(state);
		CvgSlice	text;
		CvgBuf		moved;

		if (!bsearch(&birth, births->shared[round], births->nshared[round], sizeof(birth),
					 compare_stamps))
			continue;

		/* hash the key's text, which does not depend on the types that its columns have here */
		text = cvg_rel_key_text(rel, key);
		cvg_buf_init(&moved);
		if (cvg_rowstate_shift_birth(state, XXH64(text.data, text.len, round), &moved) != CVG_OK)
			ereport(ERROR,
					(errcode(ERRCODE_DATA_CORRUPTED),
					 errmsg("state of a row of table \"%s\" is damaged",
							get_rel_name(rel->relid))));
		state = cvg_buf_slice(&moved);
	}
	return state;
}

/* One pass over the rows of a table. */
typedef struct TableScanState
{
	const CvgBirths *births;
	Tuplesortstate *sort;		/* while planning: sorts the births */
	TupleTableSlot *slot;		/* while planning: holds one birth */
	CvgRestamp *restamp;		/* while writing: updates the rows */
} TableScanState;

/* Return a row's state after the rounds planned so far, and set *moved if its birth has changed. */
static CvgSlice
new_state(const TableScanState *pass, CvgRel *rel, TupleTableSlot *row, bool *moved)
{
	CvgSlice	state = cvg_rel_state(rel, row);
	CvgSlice	result;
	CvgKey		key;

	cvg_key_of_row(rel, row, state, &key);
	result = separate_birth(pass->births, rel, state, key.bytes);
	*moved = result.data != state.data;
	return result;
}

/* Return the state of a deleted row of this tree after the rounds planned so far. */
static CvgSlice
new_deleted_state(const CvgBirths *births, List *tree, const CvgShelved *row)
{
	CvgRel	   *root = cvg_rel_by_oid(linitial_oid(tree));

	return separate_birth(births, root, row->state, cvg_rel_ordinary_key(root, row->key));
}

/* Add the birth in a state to the sort. */
static void
put_birth(TableScanState *pass, CvgSlice state)
{
	ExecClearTuple(pass->slot);
	pass->slot->tts_values[0] = Int64GetDatum(cvg_rowstate_born_at(state));
	pass->slot->tts_isnull[0] = false;
	tuplesort_puttupleslot(pass->sort, ExecStoreVirtualTuple(pass->slot));
	ExecClearTuple(pass->slot);
}

/*
 * Add a row's birth, as it is after the rounds planned so far, to the sort.  Never stops the scan.
 */
static bool
sort_birth(CvgRel *rel, TupleTableSlot *row, void *arg)
{
	TableScanState	   *pass = arg;
	bool		moved;
	CvgSlice	state = new_state(pass, rel, row, &moved);

	if (state.len > 0)
		put_birth(pass, state);
	return true;
}

/*
 * Call fn for each row of a partition tree.  With "write", pass->restamp is set up for each
 * partition, so that fn can store new states.
 */
static void
scan_tree(List *tree, CvgRowFn fn, TableScanState *pass, bool write)
{
	foreach_oid(relid, tree)
	{
		Relation	leaf;

		if (get_rel_relkind(relid) != RELKIND_RELATION)
			continue;
		leaf = table_open(relid, NoLock);
		if (write)
			pass->restamp = cvg_restamp_begin(leaf, get_attnum(relid, CVG_STATE_COLUMN), false);
		(void) cvg_rel_each_row(cvg_rel(leaf), leaf, fn, pass);
		if (write)
			cvg_restamp_end(pass->restamp);
		table_close(leaf, NoLock);
	}
}

/*
 * Set *shared to a sorted array of the births that several rows still have after the rounds planned
 * so far, and return its length.
 */
static int
find_shared(const CvgBirths *births, List *tree, List *deleted, CvgStamp **shared)
{
	TupleDesc	desc = CreateTemplateTupleDesc(1);
	TableScanState		pass = {births};
	CvgStamp	previous = 0;
	int			n = 0;
	int			nest = 0;

	cvg_lift_temp_file_limit(&nest);
	TupleDescInitEntry(desc, 1, "birth", INT8OID, -1, 0);
	pass.slot = MakeSingleTupleTableSlot(desc, &TTSOpsMinimalTuple);
	pass.sort = tuplesort_begin_heap(desc, 1, (AttrNumber[]) {1}, (Oid[]) {Int8LessOperator},
									 (Oid[]) {InvalidOid}, (bool[]) {false},
									 maintenance_work_mem, NULL, TUPLESORT_NONE);
	scan_tree(tree, sort_birth, &pass, false);
	foreach_ptr(CvgShelved, row, deleted)
		put_birth(&pass, new_deleted_state(births, tree, row));
	tuplesort_performsort(pass.sort);
	*shared = NULL;
	while (tuplesort_gettupleslot(pass.sort, true, false, pass.slot, NULL))
	{
		bool		isnull;
		CvgStamp	birth = DatumGetInt64(slot_getattr(pass.slot, 1, &isnull));

		CHECK_FOR_INTERRUPTS();
		if (birth == previous && (n == 0 || (*shared)[n - 1] != birth))
		{
			*shared = cvg_grow(*shared, n, sizeof(CvgStamp));
			(*shared)[n++] = birth;
		}
		previous = birth;
	}
	ExecDropSingleTupleTableSlot(pass.slot);
	tuplesort_end(pass.sort);
	cvg_codec_leave(nest);
	return n;
}

CvgBirths *
cvg_births_plan(List *tree, List *deleted)
{
	CvgBirths  *births = palloc0_object(CvgBirths);

	Assert(tree != NIL);
	while (births->nrounds < MAX_ROUNDS)
	{
		int			round = births->nrounds;

		births->nshared[round] = find_shared(births, tree, deleted, &births->shared[round]);
		if (births->nshared[round] == 0)
		{
			foreach_ptr(CvgShelved, row, deleted)
				row->state = new_deleted_state(births, tree, row);
			return births;
		}
		births->nrounds++;
	}
	elog(ERROR, "could not assign distinct identities to the rows of table \"%s\"",
		 get_rel_name(linitial_oid(tree)));
}

/*
 * Store a row's state in the column if its birth has moved, or if the state was kept outside the
 * table.  Never stops the scan.
 */
static bool
write_birth(CvgRel *rel, TupleTableSlot *row, void *arg)
{
	TableScanState	   *pass = arg;
	bool		moved;
	CvgSlice	state = new_state(pass, rel, row, &moved);

	if (state.len > 0 && (moved || rel->state_attnum == 0))
		cvg_restamp_row(pass->restamp, row, state, NULL);
	return true;
}

void
cvg_births_write(const CvgBirths *births, List *tree)
{
	if (births->nrounds > 0 || cvg_states_outside(linitial_oid(tree), NULL))
		scan_tree(tree, write_birth, &(TableScanState) {births}, true);
}
