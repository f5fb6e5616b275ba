/*-------------------------------------------------------------------------
 *
 * notes.c
 *	  Writing and reading notes.
 *
 * A "note" is a message between nodes about a table or a migration; note_kinds.h lists the kinds.
 * It is sent by inserting a row into the replicated table converge.notes, and stays there to be
 * looked up later.  This file converts between such rows and the struct CvgNote.
 *
 * A row has an id (the writing node's replica id, which is roughly its name, and a timestamp), the
 * name of the kind, and the note's fields as a JSON object, such as {"schema": "public", "table":
 * "item", "number": 2}.  Empty fields are left out, and readers ignore the fields that they do not
 * know.  Notes that were stored in the older form of upgrade/stored_formats/text_notes.c are read
 * too.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/notes.h"
#include "node/catalog/openings.h"
#include "node/catalog/recovery.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/shmem/stamps.h"
#include "schema/notes/notes.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "upgrade/stored_formats/text_notes.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/json.h"
#include "utils/lsyscache.h"

/* The most fields that a kind has, besides common_fields. */
#define MAX_FIELDS	11

/* The C type of a field: int64, bool or const char *. */
typedef enum FieldType
{
	INTEGER,
	BOOLEAN,
	STRING
} FieldType;

/* One field of a note: its key in the JSON object, and its place in a CvgNote. */
typedef struct NoteField
{
	const char *name;
	FieldType	type;
	size_t		offset;
} NoteField;

/* The stored form of one kind of note. */
typedef struct NoteFormat
{
	const char *name;			/* in converge.notes.kind */
	NoteField	fields[MAX_FIELDS];
} NoteFormat;

#define FIELD(kind, name, type)	{#name, type, offsetof(CvgNote, kind.name)}

/* The format of each kind.  All of these names are stored and sent, so they must not change. */
static const NoteFormat formats[CVG_NUM_NOTE_KINDS] = {
	[CVG_NOTE_KEY_REQUEST] = {"key_request", {
		FIELD(key_request, barrier, INTEGER), FIELD(key_request, if_ready, BOOLEAN)}},
	[CVG_NOTE_KEY_ANSWER] = {"key_answer", {
		FIELD(key_answer, asker, STRING), FIELD(key_answer, barrier, INTEGER),
		FIELD(key_answer, answer, INTEGER), FIELD(key_answer, keys, STRING)}},
	[CVG_NOTE_KEY_RELEASE] = {"key_release", {
		FIELD(key_release, barrier, INTEGER), FIELD(key_release, complete, BOOLEAN),
		FIELD(key_release, excused, STRING)}},
	[CVG_NOTE_KEY_CHANGE] = {"key_change", {
		FIELD(key_change, columns, STRING), FIELD(key_change, named, BOOLEAN),
		FIELD(key_change, excused, STRING)}},
	[CVG_NOTE_REPLICATED_AGAIN] = {"replicated_again", {
		FIELD(replicated_again, root_schema, STRING), FIELD(replicated_again, root, STRING),
		FIELD(replicated_again, skipped, STRING)}},
	[CVG_NOTE_RECREATED] = {"recreated", {
		FIELD(recreated, round, INTEGER), FIELD(recreated, relid, INTEGER),
		FIELD(recreated, predecessor, INTEGER), FIELD(recreated, dropped, INTEGER)}},
	[CVG_NOTE_DROPPED] = {"dropped", {FIELD(dropped, repeated, BOOLEAN)}},
	[CVG_NOTE_PARTITION_REMOVED] = {"partition_removed", {
		FIELD(partition_removed, seen, INTEGER), FIELD(partition_removed, kept, STRING),
		FIELD(partition_removed, taker_schema, STRING), FIELD(partition_removed, taker, STRING),
		FIELD(partition_removed, taker_number, INTEGER), FIELD(partition_removed, had, STRING),
		FIELD(partition_removed, ran, STRING), FIELD(partition_removed, rewrites, BOOLEAN)}},
	[CVG_NOTE_OPTIONS] = {"options", {
		FIELD(options, granularity, INTEGER), FIELD(options, on_delete, INTEGER)}},
	[CVG_NOTE_MADE_LOCAL] = {"made_local", {FIELD(made_local, was_partition, BOOLEAN)}},
	[CVG_NOTE_READDED] = {"readded", {
		FIELD(readded, column, STRING), FIELD(readded, lives, INTEGER),
		FIELD(readded, had_former, BOOLEAN)}},
	[CVG_NOTE_MIGRATION] = {CVG_MIGRATION_NOTE},
	[CVG_NOTE_FORGETTING] = {"forgetting", {
		FIELD(forgetting, until, INTEGER), FIELD(forgetting, done, INTEGER)}},
	[CVG_NOTE_ERASURE] = {CVG_ERASURE_NOTE, {
		FIELD(erasure, columns, STRING), FIELD(erasure, digest, STRING),
		FIELD(erasure, keyhash, INTEGER), FIELD(erasure, repeated, BOOLEAN),
		FIELD(erasure, types, STRING), FIELD(erasure, folded, STRING),
		FIELD(erasure, key_tag, INTEGER), FIELD(erasure, only_birth, INTEGER),
		FIELD(erasure, births, STRING), FIELD(erasure, deleted, INTEGER),
		FIELD(erasure, hashed_in, STRING)}},
	[CVG_NOTE_BRANCH_ACCESS] = {"branch_access", {
		FIELD(branch_access, read, INTEGER), FIELD(branch_access, write, INTEGER),
		FIELD(branch_access, by, STRING), FIELD(branch_access, by_number, INTEGER),
		FIELD(branch_access, deletes, BOOLEAN), FIELD(branch_access, opens, BOOLEAN),
		FIELD(branch_access, flags, INTEGER), FIELD(branch_access, source, STRING),
		FIELD(branch_access, through, STRING), FIELD(branch_access, reader, STRING)}},
	[CVG_NOTE_OPENING] = {CVG_OPENING_NOTE, {
		FIELD(opening, past, STRING), FIELD(opening, had, INTEGER), FIELD(opening, branch, STRING),
		FIELD(opening, added, STRING), FIELD(opening, began, INTEGER),
		FIELD(opening, flags, INTEGER)}},
	[CVG_NOTE_SECRET] = {"secret", {
		FIELD(secret, value, STRING), FIELD(secret, tells_branches, BOOLEAN),
		FIELD(secret, text, STRING)}},
	[CVG_NOTE_NAMED_ORDER] = {CVG_NAMED_ORDER_NOTE, {
		FIELD(named_order, branch, STRING), FIELD(named_order, ordered_at, INTEGER)}},
	[CVG_NOTE_SCHEMA_RULE] = {"schema_rule", {
		FIELD(schema_rule, owner, STRING), FIELD(schema_rule, arguments, STRING)}},
	[CVG_NOTE_TRUNCATION] = {"truncation", {
		FIELD(truncation, at, INTEGER), FIELD(truncation, had, STRING),
		FIELD(truncation, leaf_schema, STRING), FIELD(truncation, leaf, STRING)}},
	[CVG_NOTE_LEADER] = {CVG_LEADER_NOTE, {
		FIELD(leader, node, STRING), FIELD(leader, term, INTEGER), FIELD(leader, at, INTEGER),
		FIELD(leader, failover, BOOLEAN), FIELD(leader, lease, INTEGER)}},
};

/* The fields that notes of all kinds have. */
static const NoteField common_fields[] = {
	{"schema", STRING, offsetof(CvgNote, schema)},
	{"table", STRING, offsetof(CvgNote, table)},
	{"number", INTEGER, offsetof(CvgNote, number)},
};

const CvgNoteHandler *cvg_note_handlers = NULL;

/* ----------------------------------------------------------------
 *		Fields
 * ----------------------------------------------------------------
 */

/* Return the i-th field of a kind, counting the common fields first; NULL after the last one. */
static const NoteField *
field_of(CvgNoteKind kind, int i)
{
	Assert(kind < CVG_NUM_NOTE_KINDS && i >= 0);

	if (i < lengthof(common_fields))
		return &common_fields[i];
	i -= lengthof(common_fields);
	return i < MAX_FIELDS && formats[kind].fields[i].name != NULL ? &formats[kind].fields[i] : NULL;
}

/* Return the value of a note's field as JSON, or NULL if it is empty: 0, false, "" or NULL. */
static const char *
field_json(const CvgNote *note, const NoteField *field)
{
	const void *address = (const char *) note + field->offset;
	const char *string;
	StringInfoData json;

	if (field->type == INTEGER)
		return *(const int64 *) address != 0 ? psprintf(INT64_FORMAT, *(const int64 *) address) :
											   NULL;
	if (field->type == BOOLEAN)
		return *(const bool *) address ? "true" : NULL;
	string = *(const char *const *) address;
	if (string == NULL || string[0] == '\0')
		return NULL;
	initStringInfo(&json);
	escape_json(&json, string);
	return json.data;
}

/* Return a JSON object with those fields of a note that are not empty. */
static char *
encode_fields(const CvgNote *note)
{
	const NoteField *field;
	StringInfoData json;

	initStringInfo(&json);
	for (int i = 0; (field = field_of(note->kind, i)) != NULL; i++)
	{
		const char *value = field_json(note, field);

		if (value != NULL)
			appendStringInfo(&json, "%s\"%s\": %s", json.len > 0 ? ", " : "", field->name, value);
	}
	return psprintf("{%s}", json.data);
}

/* Set one field of a note from a JSON object.  A missing or mistyped value counts as empty. */
static void
decode_field(CvgNote *note, const NoteField *field, Jsonb *facts)
{
	void	   *address = (char *) note + field->offset;

	if (field->type == INTEGER)
		*(int64 *) address = cvg_facts_integer(&facts->root, field->name);
	else if (field->type == BOOLEAN)
		*(bool *) address = cvg_facts_boolean(&facts->root, field->name);
	else
		*(const char **) address = cvg_facts_string(&facts->root, field->name);
}

bool
cvg_note_decode(const CvgNoteRow *row, CvgNote *note)
{
	const char *kind = strcmp(row->kind, CVG_OLD_ERASURE_NOTE) == 0 ? CVG_ERASURE_NOTE : row->kind;
	const NoteField *field;

	memset(note, 0, sizeof(CvgNote));
	note->id = row->id;
	while (strcmp(formats[note->kind].name, kind) != 0)
	{
		if (++note->kind == CVG_NUM_NOTE_KINDS)
			return false;
	}
	for (int i = 0; (field = field_of(note->kind, i)) != NULL; i++)
		decode_field(note, field, row->facts);
	return true;
}

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

CvgNote
cvg_note_about(CvgNoteKind kind, Oid relid)
{
	CvgNote		note;

	memset(&note, 0, sizeof(note));
	note.kind = kind;
	note.schema = get_namespace_name(get_rel_namespace(relid));
	note.table = get_rel_name(relid);
	return note;
}

void
cvg_write_as_origin(void (*write) (void *arg), void *arg)
{
	int			nest = NewGUCNestLevel();

	/* workers that apply peers' changes run as replicas, whose writes are not replicated */
	if (SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA)
		(void) set_config_option("session_replication_role", "origin", PGC_SUSET, PGC_S_SESSION,
								 GUC_ACTION_SAVE, true, 0, false);

	/* suspend the ban on writes of a joining node; resume logging writes, which is off in apply */
	CVG_SCOPE(CVG_WRITE_FENCE, CVG_CAPTURE);
	{
		write(arg);
	}
	CVG_END_SCOPE();
	AtEOXact_GUC(true, nest);
}

/* Insert the row for the CvgNote "arg". */
static void
write_row(void *arg)
{
	const CvgNote *note = arg;

	Assert(note->id != NULL);

	/* the note that ends a migration comes with its JSON ready */
	if (note->kind == CVG_NOTE_MIGRATION)
		cvg_note_row_add(note->id, CVG_MIGRATION_NOTE, note->facts);
	else
		cvg_note_row_add(note->id, formats[note->kind].name, encode_fields(note));

	/* a node does not act on its own note, should the note come back from a peer */
	cvg_command_mark_seen(note->id);
}

/* May a branch send notes of this kind? */
static bool
is_for_branches(CvgNoteKind kind)
{
	return kind == CVG_NOTE_FORGETTING || kind == CVG_NOTE_KEY_ANSWER ||
		kind == CVG_NOTE_PARTITION_REMOVED;
}

void
cvg_note_write(CvgNote *note)
{
	CvgDb	   *db = cvg_db();

	Assert(IsTransactionState());
	Assert(note->kind < CVG_NUM_NOTE_KINDS);

	note->id = psprintf("%s%s" INT64_FORMAT, db->replica_id,
						note->is_withheld ? CVG_WITHHELD_MARK : ":", cvg_stamp_draw(db));

	/* a branch leaves such automatic notes to the offices; a user's fails as a forbidden write */
	if (!cvg_is_worker() || is_for_branches(note->kind) || cvg_own_branch() == NULL)
		cvg_write_as_origin(write_row, note);
}

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

bool
cvg_note_find(const char *id, CvgNote *note)
{
	CvgNoteRow *row = cvg_note_row_find(id);

	return row != NULL && cvg_note_decode(row, note);
}

/* Does a note equal a pattern of its kind in each field that is not empty in the pattern? */
static bool
matches_pattern(const CvgNote *note, const CvgNote *pattern)
{
	const NoteField *field;

	for (int i = 0; (field = field_of(note->kind, i)) != NULL; i++)
	{
		const char *wanted = field_json(pattern, field);
		const char *found = wanted != NULL ? field_json(note, field) : NULL;

		if (wanted != NULL && (found == NULL || strcmp(found, wanted) != 0))
			return false;
	}
	return true;
}

/* Compare two notes by the timestamps in their ids, for list_sort(). */
static int
compare_notes(const ListCell *a, const ListCell *b)
{
	CvgStamp	x = cvg_command_stamp(((const CvgNote *) lfirst(a))->id);
	CvgStamp	y = cvg_command_stamp(((const CvgNote *) lfirst(b))->id);

	return (x > y) - (x < y);
}

/*
 * Return the notes (CvgNote *) in some rows (CvgNoteRow *) of converge.notes, together with the
 * notes in the older form that match a pattern.  The oldest comes first.
 */
static List *
collect_notes(const CvgNote *pattern, List *rows)
{
	List	   *notes = NIL;

	foreach_ptr(CvgNote, note, cvg_text_notes(pattern->kind))
	{
		if (matches_pattern(note, pattern))
			notes = lappend(notes, note);
	}
	foreach_ptr(CvgNoteRow, row, rows)
	{
		notes = lappend(notes, palloc_object(CvgNote));
		(void) cvg_note_decode(row, llast(notes));
	}
	list_sort(notes, compare_notes);
	return notes;
}

List *
cvg_notes_like(const CvgNote *pattern)
{
	return collect_notes(pattern, cvg_note_rows(formats[pattern->kind].name,
												psprintf("[%s]", encode_fields(pattern))));
}

List *
cvg_highest_notes_like(const CvgNote *pattern)
{
	return collect_notes(pattern,
						 cvg_highest_note_rows(formats[pattern->kind].name,
											   encode_fields(pattern)));
}

List *
cvg_notes_about(Oid relid, CvgNoteKind kind)
{
	CvgNote		pattern = cvg_note_about(kind, relid);

	return cvg_notes_like(&pattern);
}

Oid
cvg_note_table(const CvgNote *note)
{
	return cvg_replicated_oid(cvg_slice_cstring(note->schema), cvg_slice_cstring(note->table));
}
