/*-------------------------------------------------------------------------
 *
 * erasures.c
 *	  Removing the copies of a row's old values on all nodes.
 *
 * Each node has its own tombstones, and its own records of conflicts and losses.  A note tells all
 * of them which row to look for (erased_row.h), also those that are away.
 *
 * A tombstone must stay, or the delete could be undone.  It keeps its key and state, and loses its
 * values, which a later write then has to bring along.  A quarantined row is deleted first.
 *
 * What is found tells more about the row.  Its birth leads to the records from when the table had
 * no key, and its values to those under a key that the table had before.  Such *tags* are collected
 * until no new one appears.  A record may also say that the row had another key before an UPDATE,
 * or a duplicate.  Only one node has that record, so it sends a further note for that key.
 *
 * A node that was away may have written to the row.  That write reaches the others after they have
 * obeyed the note, and its conflict is recorded with all values.  So such a node repeats the note.
 *
 * The manager repeats an erasure here if values may yet appear: from the rows of a resync, which
 * follow its notes, or from changes that were set aside.  It also rewrites packs of tombstones, and
 * clears the change log (node/catalog/pending_erasures.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "common/hashfn.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/commands.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/key_updates.h"
#include "node/catalog/losses.h"
#include "node/catalog/pending_erasures.h"
#include "node/catalog/terms.h"
#include "node/catalog/united_times.h"
#include "node/sql/sql.h"
#include "replication/apply/apply_int.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "schema/notes/erased_row.h"
#include "schema/notes/erasures.h"
#include "schema/notes/lost_erasures.h"
#include "schema/notes/notes.h"
#include "storage/history/stored_rows.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/loss/record_tags.h"
#include "storage/loss/rowjson.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* How long the manager waits for a table's writers, while others queue behind it. */
#define FINISH_LOCK_TIMEOUT		"100ms"

/* The work on one note, and on the further notes that it leads to. */
typedef struct Erasure
{
	Relation	root;
	CvgRel	   *rel;
	CvgJsonReader reader;
	MemoryContext mcxt;
	MemoryContext row_mcxt;		/* for looking at one shelved row */
	bool		is_manager;		/* it is being repeated in the background */
	bool		is_caller;		/* a user has asked for it in this session */
	List	   *further;		/* of CvgNote */
	CvgErased	result;

	/* for the current note */
	CvgErasedRow row;
	HTAB	   *tags;			/* of int64 */
	StringInfo	births;			/* those of the tags, as in a note */
	List	   *versions;		/* the CvgJsonRows that were found */
	List	   *former_keys;	/* the lists of columns that records have as their keys */
	List	   *stand_ins;		/* the keys (Jsonb *) under which an office has put the row back */
	CvgStamp	born_at;		/* 0 if the row was not found */
	int64		unrecognized;	/* in the latest pass */
	bool		wrote;			/* this node has written to the row */
	bool		unfinished;
} Erasure;

/* Is this a tag of the row? */
static bool
has_tag(const Erasure *e, int64 tag)
{
	return hash_search(e->tags, &tag, HASH_FIND, NULL) != NULL;
}

/* Add a tag, unless it is 0.  Returns whether it is new. */
static bool
add_tag(Erasure *e, int64 tag)
{
	bool		found = true;

	if (tag != 0)
		(void) hash_search(e->tags, &tag, HASH_ENTER, &found);
	return !found;
}

/* Add the tag of a birth, which holds on all nodes. */
static void
add_birth(Erasure *e, int64 birth)
{
	if (add_tag(e, birth))
		appendStringInfo(e->births, " " INT64_FORMAT, birth);
}

/* Return the tag for a row's values in the columns of a former key, or 0 if it lacks them. */
static int64
key_tag(Erasure *e, CvgJsonRow row, List *columns)
{
	List	   *values = cvg_json_values(&e->reader, row, columns);
	char	   *text;

	if (values == NIL)
		return 0;
	text = psprintf("%s %s", nodeToString(columns), cvg_values_digest(&e->reader, columns, values));
	return (int64) hash_bytes_extended((const uint8 *) text, (int) strlen(text), 0);
}

/* Keep a version of the row, for its values in former keys. */
static void
add_version(Erasure *e, CvgJsonRow row)
{
	MemoryContext old = MemoryContextSwitchTo(e->mcxt);

	if (row.json != NULL)
	{
		row.json = DatumGetJsonbPCopy(JsonbPGetDatum(row.json));
		e->versions = lappend(e->versions, memcpy(palloc_object(CvgJsonRow), &row, sizeof(row)));
	}
	MemoryContextSwitchTo(old);
}

/* Count something whose values do not tell whose it is, unless its birth rules the row out. */
static void
count_unrecognized(Erasure *e, int64 birth)
{
	e->unrecognized += birth == 0 || e->births->len == 0 || has_tag(e, birth);
}

/* ----------------------------------------------------------------
 *		Deleted and quarantined rows
 * ----------------------------------------------------------------
 */

/* Return an image that has only the key columns of this one, or is empty if that is unreadable. */
static CvgSlice
key_only(const CvgRel *rel, CvgSlice bytes)
{
	const CvgDescriptor *desc = cvg_image_definition(rel, bytes);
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

/* Return the values of a shelved row. */
static CvgJsonRow
values_of(const Erasure *e, const CvgShelved *row)
{
	return CVG_PRESENT_JSON(cvg_image_json(e->root, e->rel, row->image,
										   cvg_image_definition(e->rel, row->image)));
}

/* Note the duplicates of a tombstone, for the user. */
static void
add_duplicates(Erasure *e, const CvgShelved *row)
{
	foreach_ptr(char, key, e->is_caller ? cvg_duplicates_of(e->rel->rootid, row) : NIL)
	{
		MemoryContext old = MemoryContextSwitchTo(MemoryContextGetParent(e->mcxt));

		e->result.duplicates = list_append_unique(e->result.duplicates, makeString(pstrdup(key)));
		MemoryContextSwitchTo(old);
	}
}

/* A test of a tombstone or quarantined row. */
typedef bool (*ShelvedTest) (Erasure *e, const CvgShelved *row);

/* Is this the erased row?  If so, note what it tells. */
static bool
is_erased(Erasure *e, const CvgShelved *row)
{
	int64		birth = cvg_record_birth(row->state, cvg_slice(NULL, 0));
	CvgRowMatch match = e->rel->desc->nkeys == 0 && has_tag(e, birth) ? CVG_MATCH_YES :
		cvg_is_erased_row(&e->row, &e->reader, !e->row.is_key ? values_of(e, row) :
						  CVG_PRESENT_JSON(cvg_key_json(e->root, e->rel, row->key)), birth);

	if (match != CVG_MATCH_YES)
		return false;
	add_birth(e, birth);
	e->born_at = cvg_rowstate_born_at(row->state);
	add_version(e, values_of(e, row));
	e->wrote |= cvg_rowstate_latest(row->state, cvg_slice_cstring(cvg_db()->replica_id)) != 0;
	e->result.left_merged |= cvg_rowstate_has_cells(row->state);
	if (!cvg_rowstate_alive(row->state, e->rel->desc->on_delete))
	{
		e->row.note.erasure.deleted = cvg_dot_hash(cvg_rowstate_last_write(row->state));
		add_duplicates(e, row);
	}
	return true;
}

/* Does this row have the delete that the current note names? */
static bool
has_the_delete(Erasure *e, const CvgShelved *row)
{
	return cvg_has_the_delete(row->state, &e->row.note);
}

/* Count a row whose key has no value in the table.  Returns false. */
static bool
count_unreadable(Erasure *e, const CvgShelved *row)
{
	if (cvg_rel_key_is_unreadable(e->rel, row->key) &&
		!cvg_slice_eq(key_only(e->rel, row->image), row->image))
		count_unrecognized(e, cvg_record_birth(row->state, cvg_slice(NULL, 0)));
	return false;
}

/* Return the rows (CvgShelved) in a range of hashes that pass a test; packed ones if asked for. */
static List *
find_shelved(Erasure *e, CvgShelf shelf, int64 first, int64 last, ShelvedTest test, bool packed)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	List	   *rows = NIL;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, shelf, e->rel->rootid, first, last, snapshot);
	while (cvg_shelf_next(&scan) && (packed || !scan.in_packs))
	{
		MemoryContext old = MemoryContextSwitchTo(e->row_mcxt);
		CvgShelved	row;
		bool		passes;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		passes = test(e, &row);
		MemoryContextSwitchTo(old);
		MemoryContextReset(e->row_mcxt);
		if (!passes)
			continue;
		rows = lappend(rows, palloc_object(CvgShelved));
		cvg_shelf_row(&scan, llast(rows));
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return rows;
}

/* Return the erased row's versions on a shelf, except packed ones. */
static List *
find_erased(Erasure *e, CvgShelf shelf)
{
	return find_shelved(e, shelf, e->row.first_hash, e->row.last_hash, is_erased, false);
}

/*
 * Lock the table's writers out, if we are the manager.  The transactions of users and of apply may
 * go on for long.
 */
static bool
stop_writers(const Erasure *e)
{
	foreach_oid(relid, e->is_manager ? e->row.filter.relids : NIL)
		LockRelationOid(relid, ShareRowExclusiveLock);
	return e->is_manager;
}

/* Return the image that a packed tombstone is to have.  A CvgImageFn; "arg" is the Erasure. */
static CvgSlice
packed_image(const CvgKeyedRow *packed, void *arg)
{
	Erasure    *e = arg;
	CvgShelved	row = {.key = cvg_keyed_key(packed), .state = cvg_keyed_state(packed),
					   .image = cvg_keyed_image(packed)};
	CvgSlice	image = row.image;
	MemoryContext old;

	MemoryContextReset(e->row_mcxt);
	old = MemoryContextSwitchTo(e->row_mcxt);
	if (packed->keyhash >= e->row.first_hash && packed->keyhash <= e->row.last_hash &&
		is_erased(e, &row))
		image = key_only(e->rel, row.image);
	MemoryContextSwitchTo(old);
	if (image.len < row.image.len && !stop_writers(e))
	{
		e->unfinished = e->result.left_packed = true;
		return row.image;
	}
	e->result.copies += image.len < row.image.len;
	return image;
}

/* Take the values out of the row's tombstones. */
static void
erase_tombstones(Erasure *e)
{
	Snapshot	snapshot;
	CvgPackScan *packs;

	cvg_tombstones_write();
	foreach_ptr(CvgShelved, row, find_erased(e, CVG_TOMBSTONES))
	{
		CvgSlice	image = key_only(e->rel, row->image);
		CvgKey		key = {.bytes = row->key};

		if (cvg_slice_eq(image, row->image))
			continue;
		cvg_deleters_join(cvg_db(), e->rel->rootid);
		if (!cvg_rel_key_is_unreadable(e->rel, row->key))
			cvg_key_of_bytes(e->rel, row->key, &key);
		if (!cvg_shelf_delete(CVG_TOMBSTONES, &row->tid))
		{
			e->unfinished = true;
			continue;
		}
		cvg_shelf_insert(CVG_TOMBSTONES, e->rel, &key, row->state, image, NULL, NULL);
		e->result.copies++;
	}
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	packs = cvg_packs_begin(e->rel->rootid, e->row.first_hash, e->row.last_hash, snapshot);
	if (!cvg_packs_shorten(packs, packed_image, cvg_grave_written, e))
		e->unfinished = true;
	cvg_packs_end(packs);
	UnregisterSnapshot(snapshot);
	CommandCounterIncrement();
}

/* Delete the row on all nodes if it is quarantined here. */
static void
delete_quarantined(Erasure *e)
{
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(e->root), &TTSOpsVirtual);
	CvgAsOwner	outer = cvg_as_owner(e->rel->rootid, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_codec_enter();
	List	   *rows = find_erased(e, CVG_QUARANTINE);

	/* apply may have to wait for this lock until the user commits, so look first without it */
	if (rows != NIL)
	{
		cvg_shelf_lock_quarantined(e->rel->rootid);
		rows = find_erased(e, CVG_QUARANTINE);
	}
	foreach_ptr(CvgShelved, row, rows)
	{
		CvgKey		key;

		/* only its key, and that without the checks of domains, since the row may be invalid */
		cvg_key_of_bytes(e->rel, row->key, &key);
		ExecStoreAllNullTuple(slot);
		for (int i = 0; i < e->rel->desc->nkeys; i++)
		{
			AttrNumber	attnum = e->rel->columns[e->rel->desc->keycols[i]].attnum;

			slot->tts_values[attnum - 1] = key.values[i];
			slot->tts_isnull[attnum - 1] = false;
		}
		cvg_delete_quarantined(&(CvgWriter) {cvg_db(), e->root, e->rel}, row, slot);
	}
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	ExecDropSingleTupleTableSlot(slot);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Records
 * ----------------------------------------------------------------
 */

/* Return a key or a row of a record. */
static CvgJsonRow
part_of(const CvgRowRecord *record, Jsonb *json)
{
	return (CvgJsonRow) {json, record->defined_at, record->source->by_number};
}

/* Is the key or row "json" of a record, with this birth, that of the erased row? */
static CvgRowMatch
match_part(Erasure *e, const CvgRowRecord *record, Jsonb *json, int64 birth)
{
	return cvg_is_erased_row(&e->row, &e->reader, part_of(record, json), birth);
}

/* Answer like match_part() for a key, which may be a former one or NULL, and use the tags too. */
static CvgRowMatch
match_key(Erasure *e, const CvgRowRecord *record, Jsonb *key, int64 birth)
{
	CvgRowMatch match = match_part(e, record, key, birth);
	List	   *columns;
	int64		tag;

	if (match != CVG_MATCH_UNKNOWN && e->row.is_key)
		return match;

	/* rows may share a birth until their table first gives up its key */
	columns = cvg_json_columns(&e->reader, part_of(record, key));
	if (has_tag(e, birth) && !cvg_columns_are_key(e->rel, columns))
		return CVG_MATCH_YES;
	tag = key_tag(e, part_of(record, key), columns);
	if (tag == 0)
		return match;
	if (!list_member(e->former_keys, columns))
	{
		MemoryContext old = MemoryContextSwitchTo(e->mcxt);

		e->former_keys = lappend(e->former_keys, list_copy(columns));
		MemoryContextSwitchTo(old);
	}
	if (has_tag(e, tag))
		return CVG_MATCH_YES;
	return match == CVG_MATCH_UNKNOWN && e->versions != NIL ? CVG_MATCH_NO : match;
}

/* Is this a record about the erased row? */
static CvgRowMatch
match_record(Erasure *e, const CvgRowRecord *record)
{
	CvgRowMatch match = match_part(e, record, record->key, record->birth);

	if (match != CVG_MATCH_UNKNOWN && e->row.is_key)
		return match;
	match = has_tag(e, record->conflict) ? CVG_MATCH_YES :
		match_key(e, record, record->key, record->birth);
	for (int i = 0; i < lengthof(record->rows) && match != CVG_MATCH_YES; i++)
	{
		CvgRowMatch of_row = match_part(e, record, record->rows[i], record->birth);

		match = Max(match, of_row);
	}
	return match;
}

/* Have the row of a record erased too, because the erased row is its successor. */
static void
follow(Erasure *e, const CvgRowRecord *record)
{
	MemoryContext old = MemoryContextSwitchTo(e->mcxt);
	Jsonb	   *name = record->key != NULL ? record->key : record->rows[0];
	CvgNote    *note = record->key == NULL && record->birth != 0 ? NULL :
		cvg_erasure_note(e->root, &e->reader, part_of(record, name));

	if (note != NULL)
	{
		note->erasure.only_birth = record->birth;
		e->further = lappend(e->further, note);
	}
	else if (record->key == NULL && record->birth != 0)
		add_birth(e, record->birth);
	else
		e->result.unrecognized++;
	MemoryContextSwitchTo(old);
}

/* Remember the key of a record of the erased row, if that says that it was put back. */
static void
note_stand_in(Erasure *e, const CvgRowRecord *record)
{
	MemoryContext old;

	if (record->source != &cvg_loss_records || record->key == NULL || !e->row.is_key ||
		!e->row.has_our_types || cvg_table_access(e->rel->rootid).split_column == 0 ||
		!cvg_columns_are_key(e->rel, cvg_json_columns(&e->reader, part_of(record, record->key))) ||
		!cvg_loss_is_of_stand_in(record->id))
		return;
	old = MemoryContextSwitchTo(e->mcxt);
	e->stand_ins = lappend(e->stand_ins, DatumGetJsonbPCopy(JsonbPGetDatum(record->key)));
	MemoryContextSwitchTo(old);
}

/* Erase a record if it is about the row.  A CvgRowRecordFn; "arg" is the Erasure. */
static void
erase_record(const CvgRowRecord *record, void *arg)
{
	Erasure    *e = arg;
	CvgRowMatch match = match_record(e, record);
	CvgRowMatch succeeds = record->successor == NULL && record->successor_birth == 0 ?
		CVG_MATCH_NO : match_key(e, record, record->successor, record->successor_birth);

	if (match == CVG_MATCH_YES)
	{
		add_birth(e, record->key == NULL ? record->birth : 0);
		(void) add_tag(e, record->conflict);
		note_stand_in(e, record);
		for (int i = 0; i < lengthof(record->rows) && !record->source->by_number; i++)
			add_version(e, part_of(record, record->rows[i]));
	}
	else if (succeeds == CVG_MATCH_YES)
		follow(e, record);
	else
	{
		/* an update of a key has no other values */
		if (record->source != &cvg_key_update_records &&
			(match == CVG_MATCH_UNKNOWN || succeeds == CVG_MATCH_UNKNOWN))
			count_unrecognized(e, record->birth);
		return;
	}
	e->wrote |= record->source == &cvg_conflict_records;
	e->result.copies += cvg_row_record_erase(record);
}

/* Erase the row's records.  Returns whether they had new tags, so that more may be found. */
static bool
erase_records(Erasure *e)
{
	int64		ntags = hash_get_num_entries(e->tags);

	e->row.filter.births = e->births->data;
	foreach_ptr(const CvgRecordSource, source, cvg_record_sources())
		cvg_row_records_scan(source, &e->row.filter, erase_record, e);
	foreach_ptr(List, columns, e->former_keys)
	{
		foreach_ptr(CvgJsonRow, version, e->versions)
			(void) add_tag(e, key_tag(e, *version, columns));
	}
	return hash_get_num_entries(e->tags) > ntags;
}

/* ----------------------------------------------------------------
 *		Notes
 * ----------------------------------------------------------------
 */

/* Open a table for an erasure, and switch to its memory context until end_erasure(). */
static Erasure
begin_erasure(Oid rootid)
{
	Erasure		e = {table_open(rootid, RowExclusiveLock)};

	e.rel = cvg_check_replicated(e.root);
	e.mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge erasure",
								   ALLOCSET_DEFAULT_SIZES);
	e.row_mcxt = AllocSetContextCreate(e.mcxt, "pg_converge erased row", ALLOCSET_DEFAULT_SIZES);
	MemoryContextSwitchTo(e.mcxt);
	e.reader = cvg_json_reader(e.rel);
	e.result.left_set_aside = cvg_change_quarantine_any(cvg_db()) &&
		cvg_change_quarantine_concerns(rootid);
	return e;
}

/* Begin the work on a note. */
static void
begin_note(Erasure *e, const CvgNote *note)
{
	char	   *rest = pstrdup(note->erasure.births);

	e->row = cvg_erased_row(&e->reader, note);
	if (e->tags != NULL)
		hash_destroy(e->tags);
	e->tags = CVG_HASH_CREATE("pg_converge tags", int64, int64, e->mcxt);
	e->births = makeStringInfo();
	e->versions = e->former_keys = e->stand_ins = NIL;
	e->wrote = false;
	e->born_at = 0;

	/* an old snapshot does not show all records */
	e->unfinished = e->result.left_set_aside || (IsolationUsesXactSnapshot() && !e->is_manager);
	for (int64 birth; (birth = strtoi64(rest, &rest, 10)) != 0;)
		add_birth(e, birth);
}

/* Erase the row of the current note on this node. */
static void
erase_here(Erasure *e)
{
	int			nest = cvg_codec_enter();

	do
	{
		e->unrecognized = 0;
		erase_tombstones(e);
	} while (erase_records(e));
	cvg_united_cells_erase(e->rel->rootid);
	for (CvgShelf shelf = CVG_TOMBSTONES; shelf <= CVG_QUARANTINE; shelf++)
		(void) find_shelved(e, shelf, CVG_ODD_KEYHASH, CVG_ODD_KEYHASH_END, count_unreadable, true);
	cvg_codec_leave(nest);
	e->unrecognized += e->born_at < cvg_key_updates_forgotten(e->rel->rootid);
	if (e->row.note.erasure.only_birth == 0)
		e->result.unrecognized += e->unrecognized;
}

/* Send the current note, with what this node has found. */
static void
send_note(Erasure *e)
{
	e->row.note.erasure.births = e->births->data;
	cvg_note_write(&e->row.note);
	cvg_pending_erasure_set(e->row.note.id, e->unfinished);
}

/* Erase the rows of the further notes on all nodes, and end the erasure. */
static CvgErased
end_erasure(Erasure *e)
{
	/* the list grows, but each note has cost a record */
	foreach_ptr(CvgNote, note, e->further)
	{
		begin_note(e, note);
		erase_here(e);
		send_note(e);
	}
	table_close(e->root, NoLock);
	MemoryContextSwitchTo(MemoryContextGetParent(e->mcxt));
	MemoryContextDelete(e->mcxt);
	return e->result;
}

CvgErased
cvg_erase(Oid rootid, Datum key, const CvgFetchAnswer *row)
{
	Erasure		e = begin_erasure(rootid);
	CvgNote    *note = cvg_erasure_note(e.root, &e.reader, CVG_PRESENT_JSON(key));

	if (note == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("key has a column that is not replicated"),
				 errhint("Leave out column \"%s\".", CVG_STATE_COLUMN)));
	begin_note(&e, note);
	e.is_caller = true;
	e.born_at = row->state.len > 0 ? cvg_rowstate_born_at(row->state) : 0;
	add_birth(&e, cvg_record_birth(row->state, cvg_slice(NULL, 0)));
	add_version(&e, values_of(&e, &(CvgShelved) {.image = row->image}));
	delete_quarantined(&e);
	erase_here(&e);
	send_note(&e);
	e.is_caller = false;		/* the rows of further notes are duplicates of this one */
	return end_erasure(&e);
}

void
cvg_erase_restored_rows(List *notes)
{
	foreach_ptr(CvgNote, note, cvg_delete_erased_rows(notes))
	{
		Erasure		e = begin_erasure(cvg_erasure_table(note));

		e.further = list_make1(note);
		(void) end_erasure(&e);
	}
}

/*
 * Name the row of the current note by the key of its tombstone, if there is one.  That is needed if
 * only one of the two nodes has converted the key, since a digest cannot be converted.
 */
static void
name_by_tombstone(Erasure *e)
{
	cvg_tombstones_write();
	foreach_ptr(CvgShelved, row,
				find_shelved(e, CVG_TOMBSTONES, PG_INT64_MIN, PG_INT64_MAX, has_the_delete, true))
	{
		CvgNote    *note =
			cvg_erasure_note(e->root, &e->reader,
							 CVG_PRESENT_JSON(cvg_key_json(e->root, e->rel, row->key)));

		if (note == NULL)
			continue;
		note->erasure.only_birth = e->row.note.erasure.only_birth;
		e->row = cvg_erased_row(&e->reader, note);
	}
}

/* Act on a stored note.  Returns NULL, or a message that says what may be left. */
static const char *
obey(const CvgNote *note, bool is_manager)
{
	Oid			relid = cvg_erasure_table(note);
	bool		is_understood;
	int			known;
	Erasure		e;

	if (!OidIsValid(relid))
	{
		cvg_pending_erasure_set(note->id, false);
		return NULL;
	}
	e = begin_erasure(relid);
	e.is_manager = is_manager;
	begin_note(&e, note);
	if (!e.row.has_our_types && e.rel->desc->nkeys > 0 && note->erasure.deleted != 0)
		name_by_tombstone(&e);
	known = e.births->len;
	is_understood = e.row.has_our_types || (e.rel->desc->nkeys == 0 && known > 0);
	erase_here(&e);
	foreach_ptr(Jsonb, key, e.stand_ins)
		e.further = list_concat(e.further, cvg_delete_stand_in(e.root, note, key));
	cvg_pending_erasure_set(note->id,
							e.unfinished || (!is_manager && cvg_apply_state()->resyncing));
	if ((e.wrote && !note->erasure.repeated && (!is_manager || e.result.copies > 0)) ||
		(e.rel->desc->nkeys == 0 && e.births->len > known))
	{
		e.row.note.erasure.repeated = true;
		send_note(&e);
	}
	if (end_erasure(&e).unrecognized > 0 && is_understood)
		return "some conflicts, losses or deleted rows cannot be matched with the key";
	return is_understood ? NULL : "the columns of the key were being migrated";
}

const char *
cvg_erasure_arrived(const CvgNote *note)
{
	const char *left = obey(note, false);

	/* the first note has told what is left, and has erased what would identify it */
	return note->erasure.repeated ? NULL : left;
}

void
cvg_erasures_finish(CvgDb *db)
{
	MemoryContext mcxt = CurrentMemoryContext;
	List	   *rows;

	cvg_sql_begin();
	MemoryContextSwitchTo(mcxt);
	rows = cvg_unfinished_erasures();
	cvg_sql_end();
	foreach_ptr(CvgColumnText, row, rows)
	{
		CvgNote		note;

		cvg_sql_begin();
		(void) cvg_sql("SET LOCAL lock_timeout = '" FINISH_LOCK_TIMEOUT "'", "");
		if (!cvg_note_find(row[0], &note))
			cvg_pending_erasure_set(row[0], false);
		else if (!cvg_change_quarantine_any(db) ||
				 !cvg_change_quarantine_concerns(cvg_erasure_table(&note)))
		{
			const char *left = obey(&note, true);

			/* 0.8.0 has not obeyed it on arrival */
			if (left != NULL && !note.erasure.repeated && !cvg_command_was_seen(note.id))
				cvg_command_set_result(note.id, left);
		}
		cvg_sql_end();
	}
}
