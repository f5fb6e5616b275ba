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
#include "node/sql/sql.h"
#include "replication/capture/capture.h"
#include "schema/notes/erased_row.h"
#include "schema/notes/lost_erasures.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/rowjson.h"
#include "storage/rows/lookup.h"
#include "storage/rows/rowscan.h"
#include "storage/table/key_names.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/* A search for erased rows in one table. */
typedef struct Search
{
	Relation	root;
	CvgRel	   *rel;
	CvgJsonReader reader;

	/* for the rows of the backup */
	HTAB	   *by_hash;		/* of Alike */
	List	   *unhashed;		/* the CvgErasedRows that can have any hash */
	Relation	leaf;

	/* for a stand-in */
	const CvgNote *note;
	List	   *further;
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

/* Delete the locked row with this key on all nodes. */
static void
delete_row(const Search *s, Relation leaf, CvgRel *rel, TupleTableSlot *slot, CvgSlice key)
{
	CvgSlice	state = cvg_slice_copy(cvg_rel_state(rel, slot));
	CvgBuf		image = cvg_new_buf();

	cvg_rel_put_image(rel, slot, NULL, &image);
	cvg_remove_row(leaf, rel, slot);
	CommandCounterIncrement();
	(void) cvg_delete_anew(s->root, key, cvg_buf_slice(&image), state);
}

/* ----------------------------------------------------------------
 *		Rows of the backup
 * ----------------------------------------------------------------
 */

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
			delete_row(s, s->leaf, rel, slot, key.bytes);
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
static void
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
}

void
cvg_delete_erased_rows(List *notes)
{
	List	   *tables = NIL;

	foreach_ptr(CvgNote, note, notes)
		tables = list_append_unique_oid(tables, cvg_erasure_table(note));
	foreach_oid(rootid, list_delete_oid(tables, InvalidOid))
		delete_rows_of(rootid, notes);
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
	delete_row(s, leaf, rel, slot, key.bytes);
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
