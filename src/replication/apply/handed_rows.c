/*-------------------------------------------------------------------------
 *
 * handed_rows.c
 *	  Collecting what the rows of split tables bring that a branch hands in.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/apply/handed_rows.h"
#include "storage/loss/lost_row.h"
#include "storage/rows/lineage.h"
#include "storage/table/relrow.h"
#include "utils/memutils.h"

/* The size from which a buffer of new rows is not enlarged. */
#define CHUNK_BYTES		(1024 * 1024)

/* Return the CvgHandedTable for a table, and create it if there is none yet. */
static CvgHandedTable *
table_of(CvgApply *ap, Oid rootid)
{
	MemoryContext old;
	CvgHandedTable *table;

	if (ap->handed == NULL)
	{
		MemoryContext mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge hand-in",
												   ALLOCSET_DEFAULT_SIZES);

		ap->handed = MemoryContextAllocZero(mcxt, sizeof(CvgHanded));
		ap->handed->mcxt = mcxt;
	}
	foreach_ptr(CvgHandedTable, known, ap->handed->tables)
	{
		if (known->rootid == rootid)
			return known;
	}
	old = MemoryContextSwitchTo(ap->handed->mcxt);
	table = palloc_object(CvgHandedTable);
	*table = (CvgHandedTable) {rootid, ap->handed->mcxt,
		CVG_HASH_CREATE("pg_converge handed rows", CvgMoveTag, CvgHandedRow, ap->handed->mcxt)};
	ap->handed->tables = lappend(ap->handed->tables, table);
	MemoryContextSwitchTo(old);
	return table;
}

CvgHandedRow *
cvg_handed_version_add(CvgHandedTable *table, const CvgLineage *lineage, CvgVersionKey key)
{
	bool		found;
	CvgHandedRow  *row = hash_search(table->rows, &lineage->tag, HASH_ENTER, &found);
	CvgVersionKey *copy = palloc_object(CvgVersionKey);

	if (!found)
		*row = (CvgHandedRow) {*lineage};
	row->lineage.is_renamed |= lineage->is_renamed;
	*copy = key;
	copy->key = cvg_slice_copy(key.key);
	copy->image = key.image.len > 0 ? cvg_slice_copy(key.image) : key.image;
	copy->struck = key.struck.len > 0 ? cvg_slice_copy(key.struck) : key.struck;
	copy->displaced = key.displaced.len > 0 ? cvg_slice_copy(key.displaced) : key.displaced;
	row->keys = lappend(row->keys, copy);
	return row;
}

/* Remember a new row without news.  Call in the table's memory context. */
static void
add_born(CvgHandedTable *table, const CvgMoveTag *tag, CvgSlice key)
{
	CvgBuf	   *chunk = table->born != NIL ? llast(table->born) : NULL;

	if (chunk == NULL || chunk->len + sizeof(*tag) + CVG_MAX_VARINT_SIZE + key.len > CHUNK_BYTES)
	{
		chunk = palloc_object(CvgBuf);
		cvg_buf_init(chunk);
		table->born = lappend(table->born, chunk);
	}
	cvg_put_bytes(chunk, tag->bytes, sizeof(*tag));
	cvg_put_slice(chunk, key);
}

/* Give a row a note.  Call in the table's memory context. */
static void
add_note(CvgHandedRow *row, CvgMoveNote note)
{
	row->notes = lappend(row->notes, memcpy(palloc_object(CvgMoveNote), &note, sizeof(note)));
}

/* Return the image of the live or quarantined row that a change has met; or an empty one. */
static CvgSlice
image_before(RowWork *w)
{
	CvgBuf		image;

	if (w->at.location == CVG_ROW_QUARANTINED)
		return w->shelved[CVG_ROW_QUARANTINED].image;
	cvg_buf_init(&image);
	if (w->at.location == CVG_ROW_LIVE)
		cvg_rel_put_image(w->target->info, w->target->found, NULL, &image);
	return cvg_buf_slice(&image);
}

/* Collect what a key brings.  "w" may be NULL if the office had nothing there. */
static void
note_key(CvgApply *ap, CvgRel *rel, CvgSlice key, CvgHandedKey states, RowWork *w)
{
	CvgLineage	lineage = cvg_row_lineage(rel, key, states.handed_in);
	CvgLineage	ours = states.had.len > 0 ? cvg_row_lineage(rel, key, states.had) : lineage;
	CvgVersionKey version = {key};
	CvgVersionKey displaced = {key, .displaced = states.had};
	CvgMoveNews news;
	CvgHandedTable *table;
	CvgHandedRow *row;
	MemoryContext old;

	states.had_other_row = !cvg_move_tags_equal(&ours.tag, &lineage.tag);
	news = cvg_move_news(&states);
	if (news.nnotes == 0 && !news.is_born)
		return;
	version.is_born = news.is_born;
	version.was_live = news.was_live;
	if (w != NULL && news.is_struck)
	{
		version.struck = states.handed_in;
		version.image = cvg_image_of_change(w->map->desc, w->change);
	}
	else if (w != NULL && news.displaces)
		displaced.image = image_before(w);

	/* a branch's tombstone has no values, so the merge may drop those that a stand-in needs */
	else if (w != NULL && news.was_live &&
			 !cvg_rowstate_alive(states.handed_in, rel->desc->on_delete))
		version.image = image_before(w);
	cvg_refuse_ahead(ap->ahead, "a branch hands in rows");
	table = table_of(ap, rel->rootid);
	old = MemoryContextSwitchTo(table->mcxt);

	/* without an image, that row was discarded */
	if (displaced.image.len > 0)
	{
		row = cvg_handed_version_add(table, &ours, displaced);
		row->is_alone = false;
		add_note(row, (CvgMoveNote) {CVG_DISPLACED});
	}
	if (news.nnotes == 0)
		add_born(table, &lineage.tag, key);
	else
	{
		row = cvg_handed_version_add(table, &lineage, version);

		/* each half of a move has a tag, so this is an archival */
		row->is_alone = list_length(row->keys) == 1 && !cvg_stored_lineage(states.merged, &lineage);
		for (int i = 0; i < news.nnotes; i++)
			add_note(row, news.notes[i]);
	}
	MemoryContextSwitchTo(old);
}

void
cvg_note_handed_change(RowWork *w)
{
	CvgHandedKey states = {.handed_in = w->change->state, .merged = w->state};

	if (w->as_it_is || w->ap->is_mending || cvg_split_place(w->rel) < 0)
		return;
	if (w->at.location != CVG_ROW_ABSENT)
		states.had = w->at.found.state;
	note_key(w->ap, w->rel, w->change->key, states, w);
}

void
cvg_note_handed_row(CvgApply *ap, CvgRel *leaf, TupleTableSlot *slot, CvgSlice state)
{
	CvgBuf		key;

	if (cvg_split_place(leaf) < 0)
		return;
	cvg_buf_init(&key);
	cvg_rel_put_key(leaf, slot, &key);
	note_key(ap, leaf, cvg_buf_slice(&key), (CvgHandedKey) {.handed_in = state, .merged = state},
			 NULL);
}
