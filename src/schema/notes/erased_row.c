/*-------------------------------------------------------------------------
 *
 * erased_row.c
 *	  Naming a row in the note of an erasure, and recognizing it.
 *
 * erased_row.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "common/string.h"
#include "node/backend/errors.h"
#include "node/backend/json_fields.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "schema/notes/erased_row.h"
#include "schema/notes/notes.h"
#include "storage/table/invalid_value.h"
#include "storage/table/key_names.h"
#include "storage/table/relkey.h"
#include "storage/table/user_tables.h"
#include "storage/value/typeform.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"

/* Return the literal of a text[] with these strings. */
static char *
array_literal(List *strings)
{
	ArrayBuildState *array = initArrayResult(TEXTOID, CurrentMemoryContext, false);

	foreach_ptr(char, string, strings)
		accumArrayResult(array, CStringGetTextDatum(string), false, TEXTOID, CurrentMemoryContext);
	return OidOutputFunctionCall(F_ARRAY_OUT, makeArrayResult(array, CurrentMemoryContext));
}

/* Return the strings in such a literal, which may be empty. */
static List *
array_strings(const char *literal)
{
	Datum		array = OidInputFunctionCall(F_ARRAY_IN, pstrdup(*literal != '\0' ? literal : "{}"),
											 TEXTOID, -1);
	List	   *strings = NIL;
	Datum	   *items;
	int			n;

	deconstruct_array(DatumGetArrayTypeP(array), TEXTOID, -1, false, TYPALIGN_INT, &items, NULL,
					  &n);
	for (int i = 0; i < n; i++)
		strings = lappend(strings, TextDatumGetCString(items[i]));
	return strings;
}

bool
cvg_columns_are_key(const CvgRel *rel, List *columns)
{
	foreach_int(column, columns)
	{
		if (rel->desc->columns[column].keypos == 0)
			return false;
	}
	return columns != NIL && list_length(columns) == rel->desc->nkeys;
}

/* Do equal keys of this table have the same tag and the same hash, in all sessions and nodes? */
static bool
has_plain_key(Relation root, const CvgRel *rel)
{
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		const CvgRelColumn *column = &rel->columns[rel->desc->keycols[i]];
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(root), column->attnum - 1);

		if (!cvg_type_has_tags(column->codec.base, att->attcollation))
			return false;
	}
	return true;
}

/* Return a row as a jsonb object with the present names and types, or 0. */
static Datum
present_json(CvgJsonReader *reader, CvgJsonRow row)
{
	List	   *columns = cvg_json_columns(reader, row);
	List	   *values = cvg_json_values(reader, row, columns);
	List	   *names = NIL;

	foreach_int(column, columns)
		names = lappend(names, cvg_slice_string(reader->rel->desc->columns[column].name));
	return values == NIL ? (Datum) 0 :
		DirectFunctionCall1(jsonb_in, CStringGetDatum(cvg_json_object(names, values)));
}

/* The arguments of add_hashes(). */
typedef struct KeyHashing
{
	Relation	root;
	Datum		json;
	CvgErasureNote *note;
} KeyHashing;

/* Put the hashes of a key into its note.  ERROR if the table cannot have that key any more. */
static void
add_hashes(void *arg)
{
	const KeyHashing *h = arg;
	CvgRel	   *rel = cvg_rel(h->root);
	CvgKey		key;

	cvg_key_of_bytes(rel, cvg_key_from_json(h->root, rel, h->json), &key);
	h->note->keyhash = cvg_key_hash(rel, &key);
	h->note->key_tag = cvg_key_tag(h->json);
	h->note->hashed_in = cvg_tag_locale(pg_is_ascii(cvg_json_text(h->json)));
}

CvgNote *
cvg_erasure_note(Relation root, CvgJsonReader *reader, CvgJsonRow row)
{
	CvgRel	   *rel = reader->rel;
	Datum		json = present_json(reader, row);
	List	   *columns = NIL;
	List	   *types = NIL;
	List	   *names;
	CvgNote    *note;

	if (json == (Datum) 0)
		return NULL;
	names = cvg_json_keys(cvg_json_text(json));
	foreach_ptr(char, name, names)
	{
		int			i = cvg_descriptor_column(rel->desc, cvg_slice_cstring(name));

		columns = lappend_int(columns, i);
		types = lappend(types, psprintf("%d %.*s", rel->desc->columns[i].number,
										CVG_SLICE_ARGS(rel->desc->columns[i].type_name)));
	}
	note = palloc_object(CvgNote);
	*note = cvg_note_about(CVG_NOTE_ERASURE, rel->rootid);
	note->number = cvg_history_table_number(rel->rootid);
	note->erasure = (CvgErasureNote) {
		.columns = array_literal(names),
		.types = array_literal(types),
		.digest = cvg_text_digest(cvg_json_text(json)),
		.folded = cvg_values_digest(reader, columns,
									cvg_json_values(reader, CVG_PRESENT_JSON(json), columns)),
		.births = "",
		.hashed_in = ""
	};
	if (cvg_columns_are_key(rel, columns) && has_plain_key(root, rel))
		(void) cvg_invalid_attempt(add_hashes, &(KeyHashing) {root, json, &note->erasure});
	return note;
}

/*
 * Return our column for one of a note, or -1 if we never had it or have recomputed it.  "type" is
 * its element of CvgErasureNote.types, or NULL.  Clears *is_same if it has another type here.
 */
static int
find_column(const CvgJsonReader *reader, const char *name, const char *type, bool *is_same)
{
	const CvgDescriptor *desc = reader->rel->desc;
	CvgColumn	theirs = {.name = cvg_slice_cstring(name), .number = 1};
	int			column = cvg_descriptor_column(desc, theirs.name);
	const CvgPastColumn *then = NULL;
	char	   *rest;

	if (type == NULL && column >= 0)
		return column;
	if (type != NULL)
	{
		theirs.number = strtoint(type, &rest, 10);
		theirs.type_name = cvg_slice_cstring(rest + strspn(rest, " "));
	}
	cvg_past_find(reader->past, reader->npast, &(CvgDescriptor) {.ncolumns = 1, .columns = &theirs},
				  &then);
	if (then == NULL || cvg_past_steps(reader->past, reader->npast, then,
									   palloc_array(const CvgPastColumn *, reader->npast)) > 0)
		return -1;
	for (column = 0; column < desc->ncolumns; column++)
	{
		if (reader->rel->columns[column].attnum != then->attnum)
			continue;
		*is_same &= type == NULL ||
			cvg_type_same(theirs.type_name, desc->columns[column].type_name);
		return column;
	}
	return -1;
}

CvgErasedRow
cvg_erased_row(const CvgJsonReader *reader, const CvgNote *note)
{
	const CvgRel *rel = reader->rel;
	List	   *types = array_strings(note->erasure.types);
	const char *locale = note->erasure.hashed_in;
	CvgErasedRow erased = {*note, array_strings(note->erasure.columns), .has_our_types = true,
						   .first_hash = PG_INT64_MIN, .last_hash = PG_INT64_MAX};

	/* a partition has records of its own if it was a table before */
	erased.filter.relids = cvg_table_tree(rel->rootid, NoLock);
	for (int i = 0; i < list_length(erased.names); i++)
	{
		const char *name = list_nth(erased.names, i);
		int			column = find_column(reader, name,
										 i < list_length(types) ? list_nth(types, i) : NULL,
										 &erased.has_our_types);

		if (column < 0)
		{
			erased.columns = NIL;
			erased.has_our_types = false;
			break;
		}
		erased.columns = lappend_int(erased.columns, column);
	}
	erased.is_key = cvg_columns_are_key(rel, erased.columns);
	if (rel->desc->nkeys == 0)
		erased.filter.key_tag = CVG_TAG_UNKNOWN;
	if (!erased.is_key || !erased.has_our_types ||
		strcmp(locale, cvg_tag_locale(*locale == '\0')) != 0)
		return erased;
	if (note->erasure.keyhash != 0 || note->erasure.key_tag != 0)
		erased.first_hash = erased.last_hash = note->erasure.keyhash;
	erased.filter.key_tag = note->erasure.key_tag;
	return erased;
}

CvgRowMatch
cvg_is_erased_row(const CvgErasedRow *erased, CvgJsonReader *reader, CvgJsonRow row, int64 birth)
{
	const CvgErasureNote *note = &erased->note.erasure;
	List	   *values;

	if (note->only_birth != 0 && birth != 0 && birth != note->only_birth)
		return CVG_MATCH_NO;
	values = cvg_json_values(reader, row, erased->columns);
	if (values == NIL)
		return CVG_MATCH_UNKNOWN;

	/* the first also holds between nodes whose collations or encodings differ */
	if (strcmp(cvg_text_digest(cvg_json_object(erased->names, values)), note->digest) == 0 ||
		strcmp(cvg_values_digest(reader, erased->columns, values), note->folded) == 0)
		return CVG_MATCH_YES;
	return CVG_MATCH_NO;
}

/* An entry of the result of cvg_erased_keys(). */
typedef struct ErasedKey
{
	int64		keyhash;
	CvgStamp	at;
} ErasedKey;

HTAB *
cvg_erased_keys(Oid rootid)
{
	HTAB	   *keys = NULL;

	foreach_ptr(CvgNote, note, cvg_notes_about(rootid, CVG_NOTE_ERASURE))
	{
		if (note->erasure.deleted == 0 || note->erasure.repeated)
			continue;
		if (keys == NULL)
			keys = CVG_HASH_CREATE("pg_converge erased keys", int64, ErasedKey,
								   CurrentMemoryContext);
		((ErasedKey *) hash_search(keys, &note->erasure.keyhash, HASH_ENTER, NULL))->at =
			cvg_command_stamp(note->id);
	}
	return keys;
}

CvgStamp
cvg_erased_at(HTAB *keys, int64 keyhash)
{
	const ErasedKey *found = hash_search(keys, &keyhash, HASH_FIND, NULL);

	return found != NULL ? found->at : 0;
}

Oid
cvg_erasure_table(const CvgNote *note)
{
	Oid			relid = note->number == 0 ? cvg_note_table(note) : InvalidOid;

	return OidIsValid(relid) ? relid :
		cvg_history_oid(cvg_slice_cstring(note->schema),
						cvg_numbered_name(cvg_slice_cstring(note->table),
										  (int) Max(note->number, 1)));
}

bool
cvg_has_the_delete(CvgSlice state, const CvgNote *note)
{
	CvgBuf		clock = cvg_new_buf();

	/* a passive update may have taken its place in the clock */
	if (cvg_dot_hash(cvg_rowstate_last_write(state)) == note->erasure.deleted)
		return true;
	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(entry, cvg_buf_slice(&clock))
	{
		if (cvg_dot_hash((CvgDot) {entry.id, entry.value}) == note->erasure.deleted)
			return true;
	}
	return false;
}
