/*-------------------------------------------------------------------------
 *
 * lost_erasures.c
 *	  Keeping an erased row from coming back with the backup of an office.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "core/row/move_marks.h"
#include "node/catalog/commands.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "replication/capture/capture.h"
#include "schema/notes/erased_row.h"
#include "schema/notes/lost_erasures.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/rowjson.h"
#include "storage/merge/crdt_column.h"
#include "storage/rows/lookup.h"
#include "storage/rows/rowscan.h"
#include "storage/table/key_names.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* A search for erased rows in one table. */
typedef struct Search
{
	Relation	root;
	CvgRel	   *rel;
	CvgJsonReader reader;
	List	   *further;		/* the notes (CvgNote *) that erase the rows which were deleted */

	/* for the rows of the backup */
	HTAB	   *by_hash;		/* of Alike */
	List	   *unhashed;		/* the CvgErasedRows that can have any hash */
	Relation	leaf;

	/* for a stand-in */
	const CvgNote *note;
} Search;

/* The erased rows (CvgErasedRow *) whose keys have one hash. */
typedef struct Alike
{
	int64		hash;
	List	   *rows;
} Alike;

/* Return a Search of an open table. */
static Search
search_of(Relation root)
{
	CvgRel	   *rel = cvg_check_replicated(root);

	return (Search) {root, rel, cvg_json_reader(rel)};
}

/* Has the erased row this key and state? */
static bool
is_erased(Search *s, const CvgErasedRow *erased, CvgSlice key, CvgSlice state)
{
	return cvg_is_erased_row(erased, &s->reader,
							 CVG_PRESENT_JSON(cvg_key_json(s->root, s->rel, key)),
							 cvg_record_birth(state, cvg_slice(NULL, 0))) == CVG_MATCH_YES;
}

/* Find the tombstone of a row that an erasure names by its key.  Returns false if there is none. */
static bool
find_tombstone(Search *s, const CvgErasedRow *erased, CvgShelved *row)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	int			nest = cvg_codec_enter();
	bool		found = false;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_TOMBSTONES, s->rel->rootid, erased->first_hash, erased->last_hash,
					snapshot);
	while (!found && cvg_shelf_next(&scan))
	{
		cvg_shelf_row(&scan, row);
		found = is_erased(s, erased, row->key, row->state);
	}
	cvg_shelf_end(&scan);
	cvg_codec_leave(nest);
	UnregisterSnapshot(snapshot);
	return found;
}

/*
 * Delete the locked row with this key on all nodes.  If "lost" is later than the row's writes, the
 * delete gets that dot.  A new one would beat a row that has been inserted under the key since.
 */
static void
delete_row(const Search *s, Relation leaf, CvgRel *rel, TupleTableSlot *slot, CvgSlice key,
		   CvgDot lost)
{
	CvgSlice	state = cvg_slice_copy(cvg_rel_state(rel, slot));
	CvgLocalWrite write = {CVG_OP_DELETE, rel->has_strategies || rel->desc->merges};
	CvgBuf		image = cvg_new_buf();
	CvgBuf		deleted = cvg_new_buf();

	if (rel->desc->merges)
		write.undone = cvg_crdt_undone(rel, slot);
	cvg_rel_put_image(rel, slot, NULL, &image);
	cvg_remove_row(leaf, rel, slot);
	CommandCounterIncrement();
	if (lost.stamp > cvg_rowstate_last_dot(state).stamp &&
		cvg_rowstate_write_at(&write, state, lost.replica, lost.stamp, &deleted) == CVG_OK)
		cvg_delete_again(s->root, cvg_buf_slice(&image), cvg_buf_slice(&deleted));
	else
		(void) cvg_delete_anew(s->root, key, cvg_buf_slice(&image), state);
}

/* ----------------------------------------------------------------
 *		Rows of the backup
 * ----------------------------------------------------------------
 */

/*
 * Return the dot of the delete that a note names, of a row with this state.  The note has only its
 * hash, which tells the timestamp for each replica.  If none fits, return the note's own dot.
 */
static CvgDot
dot_of_delete(const CvgNote *note, CvgSlice state)
{
	CvgDot		own = cvg_command_dot(note->id);
	CvgBuf		replicas = cvg_new_buf();

	(void) cvg_vclock_set(cvg_visible_clock(cvg_db()), own.replica, own.stamp, &replicas);
	cvg_vclock_foreach(entry, cvg_buf_slice(&replicas))
	{
		CvgStamp	stamp = (CvgStamp) ((uint64) note->erasure.deleted -
										(uint64) cvg_dot_hash((CvgDot) {entry.id, 0}));

		if (stamp > cvg_rowstate_born_at(state) && stamp <= own.stamp)
			return (CvgDot) {cvg_slice_copy(entry.id), stamp};
	}
	return own;
}

/* Delete a row if it is one of those that are sought.  A CvgRowFn; "arg" is the Search. */
static bool
delete_if_erased(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Search	   *s = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	const Alike *alike;
	CvgKey		key;

	if (state.len == 0)
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	alike = hash_search(s->by_hash, &(int64) {cvg_key_hash(rel, &key)}, HASH_FIND, NULL);
	foreach_ptr(CvgErasedRow, erased,
				list_concat_copy(s->unhashed, alike != NULL ? alike->rows : NIL))
	{
		/* a later row of that key is another one */
		if (cvg_rowstate_born_at(state) <= cvg_command_stamp(erased->note.id) &&
			is_erased(s, erased, key.bytes, state))
		{
			MemoryContext old = MemoryContextSwitchTo(GetMemoryChunkContext(erased));
			CvgNote    *again = palloc_object(CvgNote);

			*again = erased->note;
			again->erasure.only_birth = cvg_record_birth(state, cvg_slice(NULL, 0));
			again->erasure.repeated = true;
			s->further = lappend(s->further, again);
			MemoryContextSwitchTo(old);
			delete_row(s, s->leaf, rel, slot, key.bytes, dot_of_delete(&erased->note, state));
			break;
		}
	}
	return true;
}

/* Add the row of a note to those that are sought, unless it has a tombstone. */
static void
seek_row(Search *s, const CvgNote *note)
{
	CvgErasedRow *erased = palloc_object(CvgErasedRow);
	Alike	   *alike;
	bool		found;

	*erased = cvg_erased_row(&s->reader, note);
	if (!erased->is_key || note->erasure.deleted == 0 ||
		find_tombstone(s, erased, &(CvgShelved) {0}))
		return;
	if (erased->first_hash != erased->last_hash)
	{
		s->unhashed = lappend(s->unhashed, erased);
		return;
	}
	alike = hash_search(s->by_hash, &erased->first_hash, HASH_ENTER, &found);
	alike->rows = lappend(found ? alike->rows : NIL, erased);
}

/* Do the work of cvg_delete_erased_rows() for one table. */
static List *
delete_rows_of(Oid rootid, List *notes)
{
	Search		s = search_of(table_open(rootid, RowExclusiveLock));

	s.by_hash = CVG_HASH_CREATE("pg_converge lost erasures", int64, Alike, CurrentMemoryContext);
	cvg_tombstones_write();
	foreach_ptr(CvgNote, note, notes)
	{
		if (cvg_erasure_table(note) == rootid)
			seek_row(&s, note);
	}
	if (s.unhashed != NIL || hash_get_num_entries(s.by_hash) > 0)
	{
		cvg_foreach_leaf(leaf, cvg_lock_table_tree(rootid, ShareRowExclusiveLock), NoLock)
		{
			s.leaf = leaf;
			if (cvg_rel(leaf) != NULL)
				(void) cvg_rel_each_row(cvg_rel(leaf), leaf, delete_if_erased, &s);
		}
	}
	table_close(s.root, NoLock);
	return s.further;
}

List *
cvg_delete_erased_rows(List *notes)
{
	List	   *tables = NIL;
	List	   *further = NIL;

	foreach_ptr(CvgNote, note, notes)
		tables = list_append_unique_oid(tables, cvg_erasure_table(note));
	foreach_oid(rootid, list_delete_oid(tables, InvalidOid))
		further = list_concat(further, delete_rows_of(rootid, notes));
	return further;
}

/* ----------------------------------------------------------------
 *		Stand-ins, and erasures that only a branch has
 * ----------------------------------------------------------------
 */

/* Delete a row if it was put back after the erased delete.  A CvgLockedRowFn for a Search. */
static void
delete_if_stand_in(Relation leaf, CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Search	   *s = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgLineage	lineage;
	CvgNote    *note;
	CvgKey		key;

	if (state.len == 0 || !cvg_stored_lineage(state, &lineage) || !lineage.is_stand_in ||
		!cvg_has_the_delete(state, s->note))
		return;
	cvg_key_of_row(rel, slot, state, &key);
	note = cvg_erasure_note(s->root, &s->reader,
							CVG_PRESENT_JSON(cvg_key_json(s->root, s->rel, key.bytes)));
	if (note != NULL)
	{
		note->erasure.only_birth = cvg_record_birth(state, cvg_slice(NULL, 0));
		s->further = list_make1(note);
	}
	delete_row(s, leaf, rel, slot, key.bytes, (CvgDot) {0});
}

List *
cvg_delete_stand_in(Relation root, const CvgNote *note, Jsonb *key)
{
	Search		s = search_of(root);
	CvgSlice	bytes = cvg_key_from_json(root, s.rel, JsonbPGetDatum(key));
	int			nest = cvg_codec_enter();

	s.note = note;
	(void) cvg_row_lock(s.rel, bytes, delete_if_stand_in, &s);
	cvg_codec_leave(nest);
	return s.further;
}

void
cvg_record_lost_erasure(const CvgNote *note)
{
	Oid			rootid = cvg_erasure_table(note);
	CvgErasedRow erased;
	CvgShelved	row;
	Search		s;

	if (note->erasure.repeated || !OidIsValid(rootid))
		return;
	s = search_of(table_open(rootid, AccessShareLock));
	erased = cvg_erased_row(&s.reader, note);
	if (erased.is_key && find_tombstone(&s, &erased, &row))
	{
		int			nest = cvg_codec_enter();
		CvgLoss		loss = cvg_lost_row(s.root, CVG_LOSS_UNRECOVERED, row.key, row.state,
										cvg_slice(NULL, 0), cvg_slice(NULL, 0));

		cvg_codec_leave(nest);
		cvg_loss_of_copied_row(&loss, CVG_COPIED_ERASED, NULL);
		(void) cvg_loss_record(&loss);
	}
	table_close(s.root, NoLock);
}
