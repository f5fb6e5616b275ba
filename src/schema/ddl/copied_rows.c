/*-------------------------------------------------------------------------
 *
 * copied_rows.c
 *	  Recording our deletes of rows without a key that another node has copied to a new partition.
 *
 * To split a partition, one copies its rows, deletes them, and attaches a table.  Without a key, a
 * copy is another row, and stays if we have deleted the original meanwhile.  We assume a copy where
 * a node has deleted a row too, and has inserted a later one with the same values.  That is a
 * guess, so it is only recorded.  The table is read only if there are such deletes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/table.h"
#include "core/row/move_marks.h"
#include "node/backend/scope.h"
#include "node/catalog/descriptors.h"
#include "schema/ddl/copied_rows.h"
#include "schema/run/run_command.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/quarantine/moved_shelves.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"

/* The rows with the same values that this node and another have both deleted. */
typedef struct Deleted
{
	uint64		hash;			/* of their image; the hash key */
	List	   *states;			/* CvgSlice * */
} Deleted;

/* The search in one table. */
typedef struct Search
{
	Relation	root;
	CvgSlice	self;
	MemoryContext mcxt;
	HTAB	   *deleted;
} Search;

/* Return the timestamp of a replica's delete in a state, or 0. */
static CvgStamp
deleted_at(CvgSlice state, CvgSlice replica)
{
	int			n;
	const CvgDeparture *deletes = cvg_departures(state, &n);

	for (int i = 0; i < n; i++)
	{
		if (cvg_slice_eq(deletes[i].dot.replica, replica))
			return deletes[i].dot.stamp;
	}
	return 0;
}

/*
 * Add a tombstone with another's delete, and one of ours that the issuer lacked.  A
 * CvgShelvedRowFn.
 */
static void
add_if_deleted_twice(CvgRel *rel, const CvgShelved *grave, void *arg)
{
	Search	   *search = arg;
	uint64		hash = XXH3_64bits(grave->image.data, grave->image.len);
	MemoryContext old;
	CvgSlice   *state;
	Deleted    *entry;
	bool		found;
	int			n;

	(void) cvg_departures(grave->state, &n);
	if (n < 2 || deleted_at(grave->state, search->self) <= cvg_command_had_until())
		return;
	old = MemoryContextSwitchTo(search->mcxt);
	state = palloc_object(CvgSlice);
	*state = cvg_slice_copy(grave->state);
	entry = hash_search(search->deleted, &hash, HASH_ENTER, &found);
	entry->states = lappend(found ? entry->states : NIL, state);
	MemoryContextSwitchTo(old);
}

/* Record a row if it is the copy of a deleted one.  Always returns true, to go on.  A CvgRowFn. */
static bool
record_if_copy(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Search	   *search = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgDot		birth = cvg_rowstate_birth(state);
	CvgBuf		image = cvg_new_buf();
	CvgSlice	original;
	Deleted    *entry;
	CvgLoss		loss;
	CvgKey		key;
	uint64		hash;

	if (state.len == 0 || cvg_slice_eq(birth.replica, search->self))
		return true;
	cvg_rel_put_image(rel, slot, NULL, &image);
	hash = XXH3_64bits(image.data, image.len);
	entry = hash_search(search->deleted, &hash, HASH_FIND, NULL);
	if (entry == NULL || entry->states == NIL)
		return true;
	original = *(CvgSlice *) llast(entry->states);
	if (birth.stamp <= cvg_rowstate_born_at(original) || deleted_at(original, birth.replica) == 0)
		return true;
	entry->states = list_delete_last(entry->states);
	cvg_key_of_row(rel, slot, state, &key);
	cvg_descriptor_store(rel->desc_bytes);
	loss = cvg_lost_row(search->root, CVG_LOSS_REVIVED, key.bytes, original, cvg_slice(NULL, 0),
						cvg_buf_slice(&image));
	loss.lost_write = (CvgDot) {search->self, deleted_at(original, search->self)};
	(void) cvg_loss_record(&loss);
	return true;
}

void
cvg_record_copied_rows(Oid root)
{
	Search		search = {.mcxt = CurrentMemoryContext};

	if (!OidIsValid(root) || !cvg_command_is_foreign() ||
		cvg_command_had_until() == PG_INT64_MAX || cvg_rel_by_oid(root)->desc->nkeys > 0)
		return;
	search.self = cvg_slice_cstring(cvg_db()->replica_id);
	search.deleted = CVG_HASH_CREATE("pg_converge deleted rows", uint64, Deleted, search.mcxt);
	cvg_each_shelved_within(CVG_TOMBSTONES, root, &(CvgPartitionBounds) {}, add_if_deleted_twice,
							&search);
	if (hash_get_num_entries(search.deleted) > 0)
	{
		search.root = table_open(root, AccessShareLock);
		cvg_foreach_leaf(leaf, cvg_table_tree(root, AccessShareLock), NoLock)
			(void) cvg_rel_each_row(cvg_rel(leaf), leaf, record_if_copy, &search);
		table_close(search.root, NoLock);
	}
	hash_destroy(search.deleted);
}
