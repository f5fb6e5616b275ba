/*-------------------------------------------------------------------------
 *
 * erasures.c
 *	  Removing the copies of a row's old values on all nodes.
 *
 * Each node has its own records of conflicts and losses, and its own tombstones.  A note tells all
 * of them what to remove, also those that are away.  Notes are kept for good, so it has only a
 * digest of the row's key.
 *
 * A tombstone must stay, or the delete could be undone.  It keeps its key and state, and loses its
 * values, which a later write then has to bring along.  A quarantined row is deleted first.
 *
 * A node that was away may have written to the row.  That write reaches the others after they have
 * obeyed the note, and its conflict is recorded with all values.  So such a node repeats the note.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/transam.h"
#include "access/xact.h"
#include "node/backend/json_fields.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/losses.h"
#include "node/catalog/versions.h"
#include "node/sql/sql.h"
#include "replication/capture/capture_int.h"
#include "schema/notes/erasures.h"
#include "schema/notes/notes.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/loss/rowjson.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The work on one note. */
typedef struct Erasure
{
	const CvgNote *note;
	Relation	root;
	CvgRel	   *rel;
	int64		copies;
	bool		wrote;			/* this node has written to the row */
} Erasure;

/* Is this tombstone or quarantined row one that the note means? */
static bool
is_erased(const Erasure *e, const CvgShelved *row)
{
	Datum		json = e->rel->desc->nkeys > 0 ? cvg_key_json(e->root, e->rel, row->key) :
		cvg_image_json(e->root, e->rel, row->image, cvg_descriptor_of_image(row->image));

	return json != (Datum) 0 &&
		cvg_trusted_sql("SELECT WHERE converge_internal.digest_of($1::jsonb, $2::text[]) = $3",
						"sss", cvg_json_text(json), e->note->erasure.columns,
						e->note->erasure.digest) > 0;
}

/* Return the rows (CvgShelved) on a shelf that the note means. */
static List *
find_shelved(const Erasure *e, CvgShelf shelf)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge erasure",
											   ALLOCSET_DEFAULT_SIZES);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	int64		hash = e->note->erasure.keyhash;
	List	   *rows = NIL;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, shelf, e->rel->rootid, hash != 0 ? hash : PG_INT64_MIN,
					hash != 0 ? hash : PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		CvgShelved	row;
		bool		matches;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		matches = is_erased(e, &row);
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
		if (!matches)
			continue;
		rows = lappend(rows, palloc_object(CvgShelved));
		cvg_shelf_row(&scan, llast(rows));
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	MemoryContextDelete(mcxt);
	return rows;
}

/* Return an image that has only the key columns of this one, or is empty if that is unreadable. */
static CvgSlice
key_only(CvgSlice bytes)
{
	const CvgDescriptor *desc = cvg_descriptor_of_image(bytes);
	CvgImage   *image = palloc_object(CvgImage);
	CvgBuf		values = cvg_new_buf();
	CvgBuf		out = cvg_new_buf();
	int			n = 0;

	if (desc == NULL || cvg_image_decode(bytes, image, NULL) != CVG_OK)
		return cvg_slice(NULL, 0);
	for (int i = 0; i < image->ncolumns; i++)
	{
		if (image->cols[i] >= desc->ncolumns || desc->columns[image->cols[i]].keypos == 0)
			continue;
		cvg_put_varint(&values, image->cols[i]);
		cvg_put_value(&values, image->values[i].kind, image->values[i].bytes.data,
					  image->values[i].bytes.len);
		n++;
	}
	cvg_image_start(&out, image->hash, n);
	cvg_put_bytes(&out, values.data, values.len);
	return cvg_buf_slice(&out);
}

/* Take the values out of the row's tombstones. */
static void
erase_tombstones(Erasure *e)
{
	cvg_tombstones_write();
	foreach_ptr(CvgShelved, row, find_shelved(e, CVG_TOMBSTONES))
	{
		CvgSlice	image = key_only(row->image);
		CvgKey		key;

		e->wrote |= cvg_rowstate_latest(row->state, cvg_slice_cstring(cvg_db()->replica_id)) != 0;
		if (cvg_slice_eq(image, row->image))
			continue;
		cvg_deleters_join(cvg_db(), e->rel->rootid);
		cvg_key_of_bytes(e->rel, row->key, &key);
		if (!cvg_shelf_delete(CVG_TOMBSTONES, &row->tid))
			continue;
		cvg_shelf_insert(CVG_TOMBSTONES, e->rel, &key, row->state, image, NULL, NULL);
		e->copies++;
	}
}

/* Delete the row's conflicts and losses. */
static void
erase_records(Erasure *e)
{
	const CvgErasureNote *n = &e->note->erasure;
	int64		conflicts = cvg_conflicts_erase(e->rel->rootid, n->columns, n->digest);

	e->copies += conflicts + cvg_losses_erase(e->rel->rootid, n->columns, n->digest);
	e->wrote |= conflicts > 0;
}

/* Delete the row on all nodes if it is quarantined here. */
static void
delete_quarantined(Erasure *e)
{
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(e->root), &TTSOpsVirtual);
	CvgAsOwner	outer = cvg_as_owner(e->rel->rootid, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_rel_codec_enter(e->rel);

	cvg_shelf_lock_quarantined(e->rel->rootid);
	foreach_ptr(CvgShelved, row, find_shelved(e, CVG_QUARANTINE))
	{
		/* without its other values, since those may be invalid */
		if (cvg_image_to_slot(e->rel, key_only(row->image), cvg_slice(NULL, 0), slot))
			cvg_delete_quarantined(&(CvgWriter) {cvg_db(), e->root, e->rel}, row, slot);
	}
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	ExecDropSingleTupleTableSlot(slot);
	CommandCounterIncrement();
}

/* Return the hash of a key if that is the same on all nodes, and otherwise 0. */
static int64
portable_hash(CvgRel *rel, CvgSlice bytes)
{
	CvgKey		key;

	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		Oid			type = rel->columns[rel->desc->keycols[i]].codec.base;

		if (type != INT2OID && type != INT4OID && type != INT8OID && type != UUIDOID &&
			type != TEXTOID && type != VARCHAROID)
			return 0;
	}
	if (bytes.len == 0)
		return 0;
	cvg_key_of_bytes(rel, bytes, &key);
	return cvg_key_hash(rel, &key);
}

int64
cvg_erase(Relation root, Datum key, CvgSlice bytes)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_ERASURE, RelationGetRelid(root));
	Erasure		e = {&note, root, cvg_rel(root)};
	char	  **identity;

	cvg_require_of_all(cvg_db(), CVG_CAP_ERASURES, "cannot erase rows");
	identity = linitial(cvg_trusted_rows(
		"SELECT names, converge_internal.digest_of($1::jsonb, names)"
		" FROM (SELECT array_agg(k) FROM jsonb_object_keys($1::jsonb) k) n (names)", "s",
		cvg_json_text(key)));
	note.erasure.columns = identity[0];
	note.erasure.digest = identity[1];
	note.erasure.keyhash = portable_hash(e.rel, bytes);
	delete_quarantined(&e);
	erase_tombstones(&e);
	erase_records(&e);
	cvg_note_write(&note);
	return e.copies;
}

const char *
cvg_erasure_arrived(const CvgNote *note)
{
	Oid			relid = cvg_note_table(note);
	Erasure		e = {note};

	Assert(note->kind == CVG_NOTE_ERASURE);
	if (!OidIsValid(relid))
		return NULL;
	e.root = table_open(relid, RowExclusiveLock);
	e.rel = cvg_rel(e.root);
	erase_tombstones(&e);
	erase_records(&e);
	table_close(e.root, NoLock);
	if (e.wrote && !note->erasure.repeated)
	{
		CvgNote		again = *note;

		again.erasure.repeated = true;
		cvg_note_write(&again);
	}
	return NULL;
}
