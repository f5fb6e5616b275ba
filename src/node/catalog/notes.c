/*-------------------------------------------------------------------------
 *
 * notes.c
 *	  Access to converge.notes, in which nodes tell each other about their tables and migrations.
 *
 * The exported functions are described in notes.h.
 *
 * cvg_trusted_sql() runs a statement as the superuser, and returns its row count; its second
 * argument has a letter for the type of each parameter.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/heapam.h"
#include "access/xact.h"
#include "catalog/pg_type.h"
#include "core/base/vclock.h"
#include "node/catalog/meta.h"
#include "node/catalog/notes.h"
#include "node/catalog/replicated.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/*
 * The SQL expressions of the table's indexes, which queries must repeat exactly.  A timestamp is
 * padded with zeroes, so that it sorts as text.
 */
#define ORIGIN		"split_part(id, ':', 1) COLLATE \"C\""
#define PADDED(stamp)	"lpad(" stamp ", 19, '0') COLLATE \"C\""
#define STAMP		PADDED("split_part(id, ':', 2)")
#define RANK		"COALESCE(facts -> 'round', facts -> 'number', '0')"
#define IS_RECORD	"kind = 'migration'"

/* The SQL condition that a note is about the table which the jsonb expression "other" names. */
#define IS_ABOUT(other) \
	"kind <> 'migration' AND facts ->> 'table' = " other " ->> 'table'" \
	" AND facts ->> 'schema' = " other " ->> 'schema'"

void
cvg_note_row_add(const char *id, const char *kind, const char *facts)
{
	(void) cvg_trusted_indexed_sql("INSERT INTO converge.notes (id, kind, facts) "
								   "VALUES ($1, $2, $3::jsonb)", "sss", id, kind, facts);
}

/*
 * Return the notes that "SELECT id, kind, facts FROM source" finds.  "source" may refer to the two
 * texts as $1 and $2.  "keep" says that one plan suits all their values, and is worth keeping.
 */
static List *
read_rows(bool keep, const char *source, const char *first, const char *second)
{
	char	   *query = psprintf("SELECT id, kind, facts FROM %s", source);
	Oid			types[] = {TEXTOID, TEXTOID};
	Datum		values[] = {CStringGetTextDatum(first), CStringGetTextDatum(second)};
	List	   *rows = NIL;
	CvgTrusted	caller;

	caller = cvg_trusted_begin_indexed();
	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	if ((keep ? cvg_spi_execute_indexed(query, 2, types, values, NULL, true) :
		 cvg_spi_execute(query, 2, types, values, NULL, true, 0)) != SPI_OK_SELECT)
		elog(ERROR, "could not read converge.notes");
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < SPI_processed; i++)
	{
		CvgNoteRow *row = palloc_object(CvgNoteRow);
		bool		isnull;

		row->id = cvg_sql_text(i, 1);
		row->kind = cvg_sql_text(i, 2);
		row->facts = DatumGetJsonbPCopy(SPI_getbinval(SPI_tuptable->vals[i], SPI_tuptable->tupdesc,
													  3, &isnull));
		rows = lappend(rows, row);
	}
	PopActiveSnapshot();
	cvg_trusted_end(&caller);
	return rows;
}

/* Call read_rows() for a query that is planned for its values. */
static List *
find_rows(const char *source, const char *first, const char *second)
{
	return read_rows(false, source, first, second);
}

/* Call read_rows() for a query that each command runs, and whose plan is kept. */
static List *
find_often(const char *source, const char *first, const char *second)
{
	return read_rows(true, source, first, second);
}

CvgNoteRow *
cvg_note_row_find(const char *id)
{
	List	   *rows = find_often("converge.notes WHERE id = $1", id, "");

	return rows != NIL ? linitial(rows) : NULL;
}

bool
cvg_note_kind_exists(const char *kind)
{
	return find_rows("converge.notes WHERE kind = $1 LIMIT 1", kind, "") != NIL;
}

List *
cvg_note_rows(const char *kind, const char *patterns)
{
	/*
	 * [{}] matches all notes.  For other patterns, IS NOT DISTINCT FROM keeps the planner from
	 * choosing the index on the kind.
	 */
	return find_rows(strcmp(patterns, "[{}]") == 0 ? "converge.notes WHERE kind = $1" :
					 "converge.notes WHERE kind IS NOT DISTINCT FROM $1 AND "
					 "facts @> ANY (ARRAY(SELECT jsonb_array_elements($2::jsonb)))",
					 kind, patterns);
}

List *
cvg_highest_note_rows(const char *kind, const char *name)
{
	return find_rows("converge.notes WHERE kind = $1 AND " IS_ABOUT("$2::jsonb")
					 " ORDER BY " RANK " DESC LIMIT 1", kind, name);
}

CvgSlice
cvg_latest_record_stamps(void)
{
	/* a loose index scan: step from one replica id to the next, and read the last record of each */
	List	   *rows =
		find_often("(WITH RECURSIVE origins (origin) AS ("
				  "    SELECT min(" ORIGIN ") FROM converge.notes WHERE " IS_RECORD
				  "    UNION ALL SELECT (SELECT min(" ORIGIN ") FROM converge.notes"
				  "      WHERE " IS_RECORD " AND " ORIGIN " > origin)"
				  "    FROM origins WHERE origin IS NOT NULL)"
				  "  SELECT $1 AS id, $2 AS kind, jsonb_build_object('latest',"
				  "    jsonb_object_agg(origin, substring((SELECT " STAMP " FROM converge.notes"
				  "      WHERE " IS_RECORD " AND " ORIGIN " >= '' AND " ORIGIN " <= origin"
				  "      ORDER BY " ORIGIN
				  " DESC, 1 DESC LIMIT 1), '[0-9]{1,18}$')::int8)) AS facts"
				  "  FROM origins WHERE origin IS NOT NULL) latest",
				  "", "");

	return rows != NIL ? cvg_facts_stamps(&((CvgNoteRow *) linitial(rows))->facts->root, "latest") :
		cvg_slice(NULL, 0);
}

List *
cvg_record_rows_of(const char *origin, CvgStamp after, int limit)
{
	/* the row comparison keeps the planner from the index on timestamps, which mixes all origins */
	return find_often(psprintf("(SELECT * FROM converge.notes WHERE " IS_RECORD
							  "   AND (" ORIGIN ", " STAMP ") > ($1, " PADDED("$2") ")"
							  "   AND " ORIGIN " <= $1 ORDER BY " ORIGIN ", " STAMP " LIMIT %d) n",
							  limit), origin, psprintf(INT64_FORMAT, after));
}

List *
cvg_record_rows_between(CvgStamp after, CvgStamp until, int limit)
{
	return find_rows(psprintf("converge.notes WHERE " IS_RECORD " AND " STAMP " > " PADDED("$1")
							  " AND " STAMP " <= " PADDED("$2") " ORDER BY " STAMP
							  " FETCH FIRST %d ROWS WITH TIES", limit),
					 psprintf(INT64_FORMAT, after), psprintf(INT64_FORMAT, until));
}

/* ----------------------------------------------------------------
 *		Deleting old notes
 * ----------------------------------------------------------------
 */

bool
cvg_notes_any_between(CvgStamp after, CvgStamp until)
{
	return find_rows("converge.notes WHERE kind IN ('migration', 'dropped', 'recreated',"
					 "   'partition_removed') AND " STAMP " > " PADDED("$1")
					 " AND " STAMP " <= " PADDED("$2") " LIMIT 1",
					 psprintf(INT64_FORMAT, after), psprintf(INT64_FORMAT, until)) != NIL;
}

void
cvg_note_row_delete(const char *id)
{
	(void) cvg_trusted_sql("DELETE FROM converge.notes WHERE id = $1", "s", id);
}

void
cvg_note_rows_drop(const char *kind)
{
	Relation	notes = table_openrv(makeRangeVar("converge", "notes", -1), RowExclusiveLock);

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT ctid FROM converge.notes WHERE kind = $1", "s", kind))
		simple_heap_delete(notes, (ItemPointer) DatumGetPointer(
			DirectFunctionCall1(tidin, CStringGetDatum(row[0]))));
	table_close(notes, NoLock);
}

void
cvg_record_row_keep_steps(const char *id, const char *commands)
{
	(void) cvg_trusted_sql("UPDATE converge.notes SET facts = jsonb_set(facts, '{steps}',"
						   "   (SELECT coalesce(jsonb_agg(step ORDER BY place), '[]')"
						   "     FROM jsonb_array_elements(facts -> 'steps') WITH ORDINALITY"
						   "       s (step, place) WHERE $2::jsonb ? (step ->> 'command')))"
						   " WHERE id = $1", "ss", id, commands);
}

List *
cvg_dropped_note_rows(CvgStamp until)
{
	return find_rows("converge.notes WHERE kind = $1 AND " STAMP " <= " PADDED("$2"), "dropped",
					 psprintf(INT64_FORMAT, until));
}

List *
cvg_outdated_note_rows(CvgStamp until, const char *names_in_use)
{
	/*
	 * The notes 'dropped' and 'recreated' count the tables that have had a name.  The highest old
	 * one stays while the name is in use, since a node that is restored from a backup counts on
	 * from there.  The notes about the key, options, access and secrets of a dropped table go
	 * with it.
	 */
	return find_rows(psprintf("(WITH old AS (SELECT id, kind, facts AS its, row_number() OVER"
							  "     (PARTITION BY kind, facts ->> 'schema', facts ->> 'table'"
							  "       ORDER BY " RANK " DESC, " STAMP " DESC) > 1 AS is_overtaken"
							  "   FROM converge.notes WHERE " STAMP " <= " PADDED("$1")
							  "     AND kind IN ('dropped', 'recreated', 'partition_removed'))"
							  " SELECT id, kind, its AS facts FROM old"
							  " WHERE kind = 'partition_removed' OR is_overtaken"
							  "   OR NOT EXISTS (SELECT FROM (%s) u (schema_name, table_name)"
							  "       WHERE schema_name = (its ->> 'schema')::name"
							  "         AND table_name = (its ->> 'table')::name)"
							  "     AND NOT EXISTS (SELECT FROM converge.notes"
							  "       WHERE " IS_ABOUT("its") " AND " STAMP " > " PADDED("$1") ")"
							  " UNION SELECT n.* FROM old, LATERAL (SELECT id, kind, facts"
							  "     FROM converge.notes WHERE " IS_ABOUT("its")
							  "       AND kind IN ('key_request', 'key_release', 'key_change',"
							  "         'options', 'branch_access', 'secret')"
							  "       AND " RANK " = its -> 'number'"
							  "       AND " STAMP " <= " PADDED("$1") ") n"
							  " WHERE old.kind = 'dropped') outdated", names_in_use),
					 psprintf(INT64_FORMAT, until), "");
}

/* ----------------------------------------------------------------
 *		Reading the facts of a note
 * ----------------------------------------------------------------
 */

/* Return a field of a JSON object if it exists and has this type, or else NULL. */
static JsonbValue *
find_fact(JsonbContainer *facts, const char *name, enum jbvType type)
{
	JsonbValue *value = JsonContainerIsObject(facts) ?
		getKeyJsonValueFromContainer(facts, name, (int) strlen(name), NULL) : NULL;

	return value != NULL && value->type == type ? value : NULL;
}

int64
cvg_facts_integer(JsonbContainer *facts, const char *name)
{
	JsonbValue *value = find_fact(facts, name, jbvNumeric);

	return value != NULL ? strtoll(numeric_normalize(value->val.numeric), NULL, 10) : 0;
}

bool
cvg_facts_boolean(JsonbContainer *facts, const char *name)
{
	JsonbValue *value = find_fact(facts, name, jbvBool);

	return value != NULL && value->val.boolean;
}

char *
cvg_facts_string(JsonbContainer *facts, const char *name)
{
	JsonbValue *value = find_fact(facts, name, jbvString);

	return value != NULL ? pnstrdup(value->val.string.val, value->val.string.len) : pstrdup("");
}

/* Return those elements (JsonbValue *) of an array field that have this type. */
static List *
find_elements(JsonbContainer *facts, const char *name, enum jbvType type)
{
	JsonbValue *value = find_fact(facts, name, jbvBinary);
	JsonbContainer *array = value != NULL ? value->val.binary.data : NULL;
	List	   *elements = NIL;

	for (uint32 i = 0; array != NULL && JsonContainerIsArray(array) && i < JsonContainerSize(array);
		 i++)
	{
		value = getIthJsonbValueFromContainer(array, i);
		if (value->type == type)
			elements = lappend(elements, value);
	}
	return elements;
}

List *
cvg_facts_objects(JsonbContainer *facts, const char *name)
{
	List	   *objects = NIL;

	foreach_ptr(JsonbValue, value, find_elements(facts, name, jbvBinary))
		objects = lappend(objects, value->val.binary.data);
	return objects;
}

List *
cvg_facts_strings(JsonbContainer *facts, const char *name)
{
	List	   *strings = NIL;

	foreach_ptr(JsonbValue, value, find_elements(facts, name, jbvString))
		strings = lappend(strings,
						  makeString(pnstrdup(value->val.string.val, value->val.string.len)));
	return strings;
}

CvgSlice
cvg_facts_stamps(JsonbContainer *facts, const char *name)
{
	JsonbValue *object = find_fact(facts, name, jbvBinary);
	JsonbIterator *it = object != NULL ? JsonbIteratorInit(object->val.binary.data) : NULL;
	CvgBuf		clock = cvg_new_buf();
	CvgClockEntry *entries = NULL;
	JsonbIteratorToken token;
	JsonbValue	key;
	int			n = 0;
	int			size = 0;

	while ((token = JsonbIteratorNext(&it, &key, true)) != WJB_DONE)
	{
		char	   *id = token == WJB_KEY ? pnstrdup(key.val.string.val, key.val.string.len) : NULL;
		int64		stamp = id != NULL ? cvg_facts_integer(object->val.binary.data, id) : 0;

		if (stamp > 0)
			*CVG_PUSH(entries, n, size) = (CvgClockEntry) {cvg_slice_cstring(id), stamp};
	}
	return n > 0 && cvg_vclock_from_entries(entries, n, &clock) == CVG_OK ? cvg_buf_slice(&clock) :
		cvg_slice(NULL, 0);
}

List *
cvg_note_ids(const char *kind)
{
	List	   *ids = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT id FROM converge.notes WHERE kind = coalesce($1, kind)",
								 "s", kind))
		ids = lappend(ids, row[0]);
	return ids;
}
