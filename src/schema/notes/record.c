/*-------------------------------------------------------------------------
 *
 * record.c
 *	  The record of a migration: a note that ends its transaction.
 *
 * This file converts between CvgRecord and the JSON in converge.notes, and searches the stored
 * records.  schema/send/own_steps.c writes a record before a migration commits; schema/run reads it
 * on the other nodes.  core/schema/migrations.h has the rules.
 *
 * The JSON object has the members "steps", each with its "touches", "names", "settings" and
 * "defaults"; "base" and "seen", two vector clocks that say which migrations and which writes its
 * node had; "applied" and "applied_at", two more for a migration that may remove values; "absent",
 * "inserted" and "supersedes".  These are the fields of CvgRecord and CvgMigration.
 *
 * It also has "keys", an array of strings by which the index on converge.notes finds the record.  A
 * key is the id of one of its commands, or "c" and a hash for something that it changes, or "u" and
 * a hash for something that it only uses.  Two records are "related" if one changes what the other
 * changes or uses.
 *
 * A step's "digest" is a hash of its text.  Its "identity" is equal for "twins": steps that two
 * nodes have each run, with the same text on the same definitions.  "supersedes" says how
 * identities were computed: it is false in records that were written for 0.5.0 to read.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "lib/qunique.h"
#include "node/catalog/commands.h"
#include "node/catalog/meta.h"
#include "schema/notes/notes.h"
#include "schema/notes/record.h"
#include "storage/log/xactlog.h"
#include "utils/json.h"

/* Return a hash as 16 hexadecimal digits, which is its form in the JSON. */
static char *
hex(uint64 hash)
{
	return psprintf("%016llx", (unsigned long long) hash);
}

/* ----------------------------------------------------------------
 *		Keys
 * ----------------------------------------------------------------
 */

/* A growing array of strings.  Duplicates are removed when it is written. */
typedef struct StringSet
{
	int			n;
	int			size;			/* allocated length of "texts" */
	char	  **texts;
} StringSet;

/* Add the key that consists of a letter, 'c' or 'u', and a hash. */
static void
add_key(StringSet *keys, char letter, uint64 key)
{
	Assert(letter == 'c' || letter == 'u');

	*CVG_PUSH(keys->texts, keys->n, keys->size) = psprintf("%c%s", letter, hex(key));
}

/* Add the key under which a step's own record is stored.  A callback for cvg_step_keys(). */
static void
add_own_key(uint64 key, bool changes, void *keys)
{
	add_key(keys, changes ? 'c' : 'u', key);
}

/*
 * Add the keys under which related records are stored: those that change what a step touches, and
 * those that use what it changes.  A callback for cvg_step_keys().
 */
static void
add_related_keys(uint64 key, bool changes, void *keys)
{
	add_key(keys, 'c', key);
	if (changes)
		add_key(keys, 'u', key);
}

/*
 * Append a JSON array of the strings in a set, sorted and without duplicates.  Each string is put
 * between the JSON texts "before" and "after".
 */
static void
put_string_array(StringInfo json, StringSet *keys, const char *before, const char *after)
{
	if (keys->n > 0)
	{
		qsort(keys->texts, keys->n, sizeof(char *), pg_qsort_strcmp);
		keys->n = (int) qunique(keys->texts, keys->n, sizeof(char *), pg_qsort_strcmp);
	}
	appendStringInfoChar(json, '[');
	for (int i = 0; i < keys->n; i++)
	{
		appendStringInfo(json, "%s%s", i > 0 ? ", " : "", before);
		escape_json(json, keys->texts[i]);
		appendStringInfoString(json, after);
	}
	appendStringInfoChar(json, ']');
}

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

/* Append a comma and a string member to a JSON object, unless the string is empty. */
static void
put_string(StringInfo json, const char *name, const char *value)
{
	if (value[0] == '\0')
		return;
	appendStringInfo(json, ", \"%s\": ", name);
	escape_json(json, value);
}

/* Append the member "names" for a list of CvgChosenName, unless that is empty. */
static void
put_names(StringInfo json, List *names)
{
	if (names == NIL)
		return;
	appendStringInfoString(json, ", \"names\": [");
	foreach_ptr(CvgChosenName, chosen, names)
	{
		appendStringInfo(json, "%s{\"definition\": \"%s\"", chosen != linitial(names) ? ", " : "",
						 hex(chosen->definition));
		put_string(json, "name", chosen->name);
		appendStringInfoChar(json, '}');
	}
	appendStringInfoChar(json, ']');
}

/* Append the member "settings" for a list of Strings, unless that is empty. */
static void
put_settings(StringInfo json, List *settings)
{
	foreach_node(String, setting, settings)
	{
		appendStringInfoString(json, setting == linitial(settings) ? ", \"settings\": [" : ", ");
		escape_json(json, strVal(setting));
	}
	appendStringInfoString(json, settings != NIL ? "]" : "");
}

/* Append the member "defaults" for a list of CvgSentDefault, unless that is empty. */
static void
put_defaults(StringInfo json, List *defaults)
{
	foreach_ptr(CvgSentDefault, sent, defaults)
	{
		appendStringInfo(json, "%s{\"number\": %d",
						 sent == linitial(defaults) ? ", \"defaults\": [" : ", ", sent->number);
		put_string(json, "schema", sent->schema);
		put_string(json, "table", sent->table);
		put_string(json, "column", sent->column);
		put_string(json, "text", sent->text);
		put_string(json, "secret_note", sent->secret_note);
		appendStringInfoChar(json, '}');
	}
	appendStringInfoString(json, defaults != NIL ? "]" : "");
}

/* Append the JSON object for a step, with its touches and its details. */
static void
put_step(StringInfo json, const CvgStep *step, const CvgStepDetails *details)
{
	appendStringInfo(json, "{\"digest\": \"%s\", \"identity\": \"%s\"", hex(step->digest),
					 hex(step->identity));
	put_string(json, "command", step->command);
	put_string(json, "text", step->text);
	put_names(json, details->names);
	put_settings(json, details->settings);
	put_defaults(json, details->defaults);
	appendStringInfoString(json, ", \"touches\": [");
	for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
	{
		appendStringInfo(json, "%s{\"kind\": \"%c\", \"element\": %d, \"number\": %d, "
						 "\"object_id\": \"%s\", \"part_id\": \"%s\"",
						 touch > step->touches ? ", " : "", (char) touch->kind, touch->element,
						 touch->number, hex(touch->object_id), hex(touch->part_id));
		put_string(json, "object", touch->thing.object);
		put_string(json, "part", touch->thing.part);
		put_string(json, "detail", touch->detail);
		appendStringInfoChar(json, '}');
	}
	appendStringInfoString(json, "]}");
}

/* Append a comma and a member that maps each replica id of a clock to its timestamp. */
static void
put_clock(StringInfo json, const char *name, CvgSlice clock)
{
	const char *comma = "";

	appendStringInfo(json, ", \"%s\": {", name);
	cvg_vclock_foreach(entry, clock)
	{
		appendStringInfoString(json, comma);
		escape_json(json, cvg_slice_string(entry.id));
		appendStringInfo(json, ": " INT64_FORMAT, entry.value);
		comma = ", ";
	}
	appendStringInfoChar(json, '}');
}

/* Append the member "inserted" for a list of CvgInsertedRows, unless that is empty. */
static void
put_inserted(StringInfo json, List *inserted)
{
	if (inserted == NIL)
		return;
	appendStringInfoString(json, ", \"inserted\": [");
	foreach_ptr(CvgInsertedRows, rows, inserted)
	{
		appendStringInfo(json, "%s{\"number\": %d, \"first\": " INT64_FORMAT ", \"last\": "
						 INT64_FORMAT, rows != linitial(inserted) ? ", " : "", rows->number,
						 rows->first, rows->last);
		put_string(json, "schema", rows->schema);
		put_string(json, "table", rows->table);
		appendStringInfoChar(json, '}');
	}
	appendStringInfoChar(json, ']');
}

void
cvg_record_write(const CvgRecord *record)
{
	const CvgMigration *migration = &record->migration;
	StringSet	keys = {0};
	StringSet	absent = {0};
	StringInfoData json;

	initStringInfo(&json);
	appendStringInfoString(&json, "{\"steps\": [");
	for (int i = 0; i < migration->nsteps; i++)
	{
		appendStringInfoString(&json, i > 0 ? ", " : "");
		put_step(&json, &migration->steps[i], &record->details[i]);
		cvg_step_keys(&migration->steps[i], add_own_key, &keys);
		*CVG_PUSH(keys.texts, keys.n, keys.size) = pstrdup(migration->steps[i].command);
	}
	foreach_node(String, node, record->absent)
		*CVG_PUSH(absent.texts, absent.n, absent.size) = strVal(node);
	appendStringInfoString(&json, "], \"keys\": ");
	put_string_array(&json, &keys, "", "");
	appendStringInfoString(&json, ", \"absent\": ");
	put_string_array(&json, &absent, "", "");
	put_clock(&json, "base", migration->base);
	put_clock(&json, "seen", record->seen);
	if (record->applied_at.len > 0)
	{
		put_clock(&json, "applied", record->applied);
		put_clock(&json, "applied_at", record->applied_at);
	}
	put_inserted(&json, record->inserted);
	appendStringInfoString(&json, migration->supersedes ? ", \"supersedes\": true}" : "}");
	cvg_note_write(&(CvgNote) {CVG_NOTE_MIGRATION,.facts = json.data});
}

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

/* Return the hash that hex() has written as a member of a JSON object; 0 if it is missing. */
static uint64
get_hash(JsonbContainer *facts, const char *name)
{
	return strtoull(cvg_facts_string(facts, name), NULL, 16);
}

/* Fill in a zeroed step, with its touches, from its JSON object. */
static void
get_step(JsonbContainer *facts, CvgStep *step)
{
	List	   *touches = cvg_facts_objects(facts, "touches");

	step->command = cvg_facts_string(facts, "command");
	step->text = cvg_facts_string(facts, "text");
	step->digest = get_hash(facts, "digest");
	step->identity = get_hash(facts, "identity");
	step->touches = palloc_array(CvgTouch, list_length(touches));
	foreach_ptr(JsonbContainer, touch, touches)
	{
		char		kind = cvg_facts_string(touch, "kind")[0];

		/* we know sets, converts, renames, makes and drops; any other kind counts as a mere use */
		if (kind == '\0' || strchr("scrmd", kind) == NULL)
			kind = CVG_USES;
		step->touches[step->ntouches++] = (CvgTouch) {
			kind, {cvg_facts_string(touch, "object"), cvg_facts_string(touch, "part")},
			cvg_facts_string(touch, "detail"), (int) cvg_facts_integer(touch, "element"),
			(int) cvg_facts_integer(touch, "number"), get_hash(touch, "object_id"),
			get_hash(touch, "part_id")
		};
	}
}

/* Return the member "names" of a step's JSON object, as a list of CvgChosenName. */
static List *
get_names(JsonbContainer *step)
{
	List	   *names = NIL;

	foreach_ptr(JsonbContainer, facts, cvg_facts_objects(step, "names"))
	{
		CvgChosenName *chosen = palloc_object(CvgChosenName);

		*chosen = (CvgChosenName) {get_hash(facts, "definition"), cvg_facts_string(facts, "name")};
		names = lappend(names, chosen);
	}
	return names;
}

/* Return the member "defaults" of a step's JSON object, as a list of CvgSentDefault. */
static List *
get_defaults(JsonbContainer *step)
{
	List	   *defaults = NIL;

	foreach_ptr(JsonbContainer, facts, cvg_facts_objects(step, "defaults"))
	{
		CvgSentDefault *sent = palloc_object(CvgSentDefault);

		*sent = (CvgSentDefault) {
			cvg_facts_string(facts, "schema"), cvg_facts_string(facts, "table"),
			(int) cvg_facts_integer(facts, "number"), cvg_facts_string(facts, "column"),
			cvg_facts_string(facts, "text"), cvg_facts_string(facts, "secret_note")
		};
		if (sent->text[0] != '\0')
			defaults = lappend(defaults, sent);
	}
	return defaults;
}

/* Read the member "inserted" of a record, as a list of CvgInsertedRows. */
static List *
get_inserted(JsonbContainer *record)
{
	List	   *inserted = NIL;

	foreach_ptr(JsonbContainer, facts, cvg_facts_objects(record, "inserted"))
	{
		CvgInsertedRows *rows = palloc_object(CvgInsertedRows);

		*rows = (CvgInsertedRows) {
			cvg_facts_string(facts, "schema"), cvg_facts_string(facts, "table"),
			(int) cvg_facts_integer(facts, "number"), cvg_facts_integer(facts, "first"),
			cvg_facts_integer(facts, "last")
		};
		inserted = lappend(inserted, rows);
	}
	return inserted;
}

CvgRecord *
cvg_record_decode(const CvgNoteRow *row)
{
	const char *colon = strrchr(row->id, ':');
	CvgRecord  *record;
	CvgMigration *migration;
	List	   *steps;

	if (strcmp(row->kind, CVG_MIGRATION_NOTE) != 0 || colon == NULL)
		return NULL;
	steps = cvg_facts_objects(&row->facts->root, "steps");
	record = palloc0_object(CvgRecord);
	migration = &record->migration;
	record->id = pstrdup(row->id);
	record->seen = cvg_facts_stamps(&row->facts->root, "seen");
	record->applied = cvg_facts_stamps(&row->facts->root, "applied");
	record->applied_at = cvg_facts_stamps(&row->facts->root, "applied_at");
	record->absent = cvg_facts_strings(&row->facts->root, "absent");
	record->inserted = get_inserted(&row->facts->root);
	migration->origin = cvg_slice(record->id, colon - row->id);
	migration->stamp = cvg_command_stamp(row->id);
	migration->base = cvg_facts_stamps(&row->facts->root, "base");
	migration->supersedes = cvg_facts_boolean(&row->facts->root, "supersedes");
	migration->steps = palloc0_array(CvgStep, list_length(steps));
	record->details = palloc_array(CvgStepDetails, list_length(steps));
	foreach_ptr(JsonbContainer, step, steps)
	{
		record->details[migration->nsteps] = (CvgStepDetails) {
			get_names(step), cvg_facts_strings(step, "settings"), get_defaults(step)
		};
		migration->steps[migration->nsteps].migration = migration;
		get_step(step, &migration->steps[migration->nsteps++]);
	}
	return record;
}

CvgStepDetails
cvg_step_details(const CvgRecord *record, const char *command_id)
{
	if (record == NULL)
		record = cvg_record_of_command(command_id);
	for (int i = 0; record != NULL && i < record->migration.nsteps; i++)
	{
		if (strcmp(record->migration.steps[i].command, command_id) == 0)
		{
			CvgStepDetails details = record->details[i];

			details.step = &record->migration.steps[i];
			return details;
		}
	}
	return (CvgStepDetails) {NIL};
}

/* Return the stored records that have any of these keys, except the record with the id "except". */
static List *
find_records(StringSet *keys, const char *except)
{
	List	   *records;
	StringInfoData patterns;

	if (keys->n == 0)
		return NIL;
	initStringInfo(&patterns);
	put_string_array(&patterns, keys, "{\"keys\": [", "]}");
	records = cvg_records_of_rows(cvg_note_rows(CVG_MIGRATION_NOTE, patterns.data));
	foreach_ptr(CvgRecord, record, records)
	{
		if (strcmp(record->id, except) == 0)
			return list_delete_ptr(records, record);
	}
	return records;
}

CvgRecord *
cvg_record_of_command(const char *id)
{
	List	   *records = find_records(&(StringSet) {1, 1, (char *[]) {pstrdup(id)}}, "");

	return records != NIL ? linitial(records) : NULL;
}

CvgStamp
cvg_made_without(CvgThing thing, const char *node)
{
	StringInfoData pattern;
	CvgStamp	latest = 0;

	initStringInfo(&pattern);
	appendStringInfoString(&pattern, "[{\"absent\": [");
	escape_json(&pattern, node);
	appendStringInfo(&pattern, "], \"steps\": [{\"touches\": [{\"kind\": \"%c\"", CVG_MAKES);
	put_string(&pattern, "object", thing.object);
	put_string(&pattern, "part", thing.part);
	appendStringInfoString(&pattern, "}]}]}]");
	foreach_ptr(CvgNoteRow, row, cvg_note_rows(CVG_MIGRATION_NOTE, pattern.data))
		latest = Max(latest, cvg_command_stamp(row->id));
	return latest;
}

List *
cvg_records_inserting(const CvgInsertedRows *rows)
{
	StringInfoData pattern;

	initStringInfo(&pattern);
	appendStringInfo(&pattern, "[{\"inserted\": [{\"number\": %d", rows->number);
	put_string(&pattern, "schema", rows->schema);
	put_string(&pattern, "table", rows->table);
	appendStringInfoString(&pattern, "}]}]");
	return cvg_records_of_rows(cvg_note_rows(CVG_MIGRATION_NOTE, pattern.data));
}

List *
cvg_records_related(const CvgRecord *record)
{
	StringSet	keys = {0};
	List	   *records;

	/* first find the records that mention the same names */
	for (int i = 0; i < record->migration.nsteps; i++)
		cvg_step_keys(&record->migration.steps[i], add_related_keys, &keys);
	records = find_records(&keys, record->id);

	/* these have the ids of the objects, which lead to what was done to them under other names */
	foreach_ptr(CvgMigration, other, records)
	{
		for (const CvgStep *step = other->steps; step < other->steps + other->nsteps; step++)
		{
			for (int i = 0; i < step->ntouches; i++)
				add_key(&keys, 'c', step->touches[i].object_id);
		}
	}
	return records != NIL ? find_records(&keys, record->id) : NIL;
}

CvgKnown *
cvg_records_known(List *records)
{
	CvgKnown   *known = cvg_known_new();

	foreach_ptr(CvgMigration, migration, records)
		(void) cvg_known_add_all(known, migration);
	return known;
}

List *
cvg_records_of_rows(List *rows)
{
	List	   *records = NIL;

	foreach_ptr(CvgNoteRow, row, rows)
	{
		CvgRecord  *record = cvg_record_decode(row);

		if (record != NULL)
			records = lappend(records, record);
	}
	return records;
}

void
cvg_records_lock(void)
{
	(void) cvg_lock(CVG_LOCK_MIGRATIONS, 0, true);
}
