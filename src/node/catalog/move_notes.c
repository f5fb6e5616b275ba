/*-------------------------------------------------------------------------
 *
 * move_notes.c
 *	  An office's notes about the moves that it had lost: the table converge.move_notes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/move_notes.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* Add a note to the hash table.  Returns false if that has nothing to learn from it. */
static bool
enter_note(HTAB *all, const CvgLineage *lineage, CvgMoveNote note)
{
	bool		found;
	CvgRowNotes *row = hash_search(all, &lineage->tag, HASH_ENTER, &found);

	if (!found)
		*row = (CvgRowNotes) {lineage->tag};
	for (int i = 0; i < row->n && (row->is_renamed || !lineage->is_renamed); i++)
	{
		if (row->notes[i].deleted_at == note.deleted_at)
			return false;
	}
	row->is_renamed |= lineage->is_renamed;
	row->notes = row->n == 0 ? MemoryContextAlloc(GetMemoryChunkContext(all), sizeof(note)) :
		repalloc(row->notes, (row->n + 1) * sizeof(note));
	row->notes[row->n++] = note;
	return true;
}

HTAB *
cvg_move_notes_read(void)
{
	HTAB	   *all = CVG_HASH_CREATE("pg_converge notes of moves", CvgMoveTag, CvgRowNotes,
									  CurrentMemoryContext);
	CvgTrusted	caller;
	uint64		n;

	caller = cvg_trusted_begin();
	n = cvg_sql("WITH expired AS (DELETE FROM converge.move_notes WHERE ctid = ANY (ARRAY("
				"   SELECT ctid FROM converge.move_notes WHERE noted_at < now() - interval '1 year'"
				"   FOR UPDATE SKIP LOCKED)))"
				" SELECT tag, is_renamed, deleted_at, leaving::int8, is_lost"
				" FROM converge.move_notes WHERE length(tag) = $1 ORDER BY noted_at", "i",
				(int) sizeof(CvgMoveTag));
	for (uint64 i = 0; i < n; i++)
	{
		CvgLineage	lineage = {.is_renamed = cvg_sql_bool(i, 2)};

		memcpy(lineage.tag.bytes, cvg_sql_bytes(i, 1).data, sizeof(lineage.tag.bytes));
		(void) enter_note(all, &lineage, (CvgMoveNote) {cvg_sql_int64(i, 3), cvg_sql_int64(i, 4),
														cvg_sql_bool(i, 5)});
	}
	cvg_trusted_end(&caller);
	return all;
}

void
cvg_move_note_add(HTAB *all, const CvgLineage *lineage, CvgMoveNote note, bool store)
{
	Relation	rel;

	if (!enter_note(all, lineage, note) || !store)
		return;
	rel = table_open(cvg_relation_named(CVG_SCHEMA, "move_notes"), RowExclusiveLock);
	cvg_meta_insert(rel,
					CVG_ROW(TimestampTzGetDatum(GetCurrentTimestamp()),
							Int64GetDatum(note.deleted_at), Int16GetDatum(note.leaving),
							BoolGetDatum(note.is_lost), BoolGetDatum(lineage->is_renamed),
							cvg_varlena_copy(cvg_slice(lineage->tag.bytes, sizeof(CvgMoveTag)))));
	table_close(rel, NoLock);
}
