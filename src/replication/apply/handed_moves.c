/*-------------------------------------------------------------------------
 *
 * handed_moves.c
 *	  Finding the rows of a hand-in that may be one half of a lost move.
 *
 * While a branch's entry is applied, handed_rows.c collects what its rows bring.  At its end we
 * find the other versions of those that have news, and version_writes.c mends them.  So this
 * commits with the hand-in, before the branch counts as active, and a crash repeats both.  A
 * hand-in without lost moves searches nothing.
 *
 * Several branches hand in at once, and each must see what the others have brought.  So the work at
 * the end is done under the lock on the table's quarantine, which lasts until the commit.  That is
 * also why the notes are read only then, and why each new row has to be remembered until then: it
 * may be the first version of a row whose other version is being handed in.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/erased_deletes.h"
#include "node/catalog/losses.h"
#include "node/catalog/recovery.h"
#include "node/sql/sql.h"
#include "replication/apply/handed_moves.h"
#include "replication/apply/version_writes.h"
#include "storage/rows/row_versions.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* Add the new rows of which another version has been handed in to those with news. */
static void
add_noted_rows(CvgHandedTable *table, HTAB *notes)
{
	foreach_ptr(CvgBuf, chunk, table->born)
	{
		CvgReader	reader = cvg_reader(cvg_buf_slice(chunk));

		while (!cvg_reader_at_end(&reader))
		{
			CvgLineage	lineage = {0};
			CvgSlice	key;

			for (size_t i = 0; i < sizeof(lineage.tag.bytes); i++)
				lineage.tag.bytes[i] = cvg_get_u8(&reader);
			key = cvg_get_slice(&reader, chunk->len);
			if (hash_search(notes, &lineage.tag, HASH_FIND, NULL) != NULL)
				(void) cvg_handed_version_add(table, &lineage, (CvgVersionKey) {key, true});
		}
	}
}

/* CvgVersionSearch.found: add a key to the versions of its row.  "arg" is the CvgHandedTable. */
static void
found_version(void *arg, CvgSlice key, const CvgLineage *lineage)
{
	CvgHandedTable *table = arg;
	const CvgHandedRow *row = hash_search(table->rows, &lineage->tag, HASH_FIND, NULL);
	CvgRel	   *root;
	MemoryContext old;

	if (row == NULL)
		return;
	root = cvg_rel_by_oid(table->rootid);
	key = cvg_rel_key_text(root, key);
	foreach_ptr(CvgVersionKey, known, row->keys)
	{
		if (cvg_slice_eq(cvg_rel_key_text(root, known->key), key))
			return;
	}
	table->needs_all |= lineage->is_renamed;

	/* a tombstone may have its key under former types */
	key = cvg_rel_ordinary_key(root, key);
	old = MemoryContextSwitchTo(table->mcxt);
	(void) cvg_handed_version_add(table, lineage, (CvgVersionKey) {key});
	MemoryContextSwitchTo(old);
}

/* Find the keys of the other versions of a table's rows that have news. */
static void
find_versions(CvgApply *ap, CvgHandedTable *table, HTAB *notes)
{
	CvgVersionSearch search = {table->rootid, .found = found_version, .arg = table};
	HASH_SEQ_STATUS scan;
	CvgHandedRow  *row;

	hash_seq_init(&scan, table->rows);
	while ((row = hash_seq_search(&scan)) != NULL)
	{
		const CvgRowNotes *known = hash_search(notes, &row->lineage.tag, HASH_FIND, NULL);
		CvgVersionKey *first = linitial(row->keys);

		if (row->is_alone)
			continue;
		search.keys = lappend(search.keys, &first->key);
		search.reads_all |= known->is_renamed;
	}
	if (search.keys == NIL)
		return;
	cvg_owner_enter(ap, cvg_store_open(table->rootid));
	cvg_search_versions(&search);
	if (table->needs_all && !search.reads_all)
	{
		search.reads_all = true;
		cvg_search_versions(&search);
	}
	cvg_owner_leave(ap);
}

/* Store the notes of a table's rows.  Those of a row that is alone are needed only now. */
static void
add_notes(CvgHandedTable *table, HTAB *notes)
{
	HASH_SEQ_STATUS scan;
	CvgHandedRow  *row;

	hash_seq_init(&scan, table->rows);
	while ((row = hash_seq_search(&scan)) != NULL)
	{
		row->is_alone &= hash_search(notes, &row->lineage.tag, HASH_FIND, NULL) == NULL;
		foreach_ptr(CvgMoveNote, note, row->notes)
			cvg_move_note_add(notes, &row->lineage, *note, !row->is_alone);
	}
}

/* Mend the rows of a table. */
static void
mend_table(CvgApply *ap, CvgHandedTable *table, const CvgMoveFacts *facts)
{
	MemoryContext per_row = AllocSetContextCreate(table->mcxt, "pg_converge moved row",
												  ALLOCSET_DEFAULT_SIZES);
	HASH_SEQ_STATUS scan;
	CvgHandedRow  *row;
	CvgStore   *store;
	List	   *settled = NIL;

	add_notes(table, facts->notes);
	add_noted_rows(table, facts->notes);
	find_versions(ap, table, facts->notes);
	store = cvg_store_open(table->rootid);
	hash_seq_init(&scan, table->rows);
	while ((row = hash_seq_search(&scan)) != NULL)
	{
		bool		is_settled;

		CHECK_FOR_INTERRUPTS();
		MemoryContextSwitchTo(per_row);
		is_settled = cvg_mend_row(ap, store, &row->lineage.tag, row->keys, facts);
		MemoryContextSwitchTo(table->mcxt);
		MemoryContextReset(per_row);
		if (is_settled)
			settled = lappend(settled,
							  cvg_move_tag_text(&row->lineage.tag, palloc(CVG_MOVE_TAG_TEXT)));
	}
	cvg_displaced_rows_are_back(table->rootid, settled);
}

/* Order CvgHandedTables by OID, as all processes lock them. */
static int
table_cmp(const ListCell *a, const ListCell *b)
{
	const CvgHandedTable *first = lfirst(a);
	const CvgHandedTable *second = lfirst(b);

	return (first->rootid > second->rootid) - (first->rootid < second->rootid);
}

void
cvg_mend_handed_moves(CvgApply *ap)
{
	CvgHanded  *handed = ap->handed;
	MemoryContext old = MemoryContextSwitchTo(handed->mcxt);
	int			nest = cvg_codec_enter();
	CvgMoveFacts facts;

	Assert(ap->branch != NULL && ap->owner_of == NULL);
	list_sort(handed->tables, table_cmp);
	foreach_ptr(CvgHandedTable, table, handed->tables)
		cvg_shelf_lock_quarantined(table->rootid);
	CommandCounterIncrement();
	PushActiveSnapshot(GetTransactionSnapshot());
	facts = (CvgMoveFacts) {cvg_move_notes_read(), cvg_erased_deletes_read(),
							cvg_branch_is_named(ap->branch)};
	foreach_ptr(CvgHandedTable, table, handed->tables)
		mend_table(ap, table, &facts);
	PopActiveSnapshot();
	cvg_codec_leave(nest);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(handed->mcxt);
	ap->handed = NULL;
}
