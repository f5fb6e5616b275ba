/*-------------------------------------------------------------------------
 *
 * notes.c
 *	  converge.notes: what nodes tell each other about their tables and migrations.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "core/base/vclock.h"
#include "node/catalog/meta.h"
#include "node/catalog/notes.h"
#include "node/catalog/own_statements.h"
#include "node/catalog/replicated.h"
#include "node/catalog/sql.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

static bool
table_exists(void)
{
	return OidIsValid(cvg_relation_named(CVG_SCHEMA, "notes"));
}

void
cvg_note_row_add(const char *id, const char *kind, const char *facts)
{
	(void) cvg_trusted_sql("INSERT INTO converge.notes (id, kind, facts) "
						   "VALUES ($1, $2, $3::jsonb)", "sss", id, kind, facts);
}

/* The source refers to the two texts as $1 and $2. */
static List *
find_rows(const char *source, const char *first, const char *second)
{
	List	   *rows = NIL;
	CvgTrusted	caller;

	if (!table_exists())
		return NIL;
	caller = cvg_trusted_begin();
	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	if (cvg_spi_execute(psprintf("SELECT id, kind, facts FROM %s", source),
							  2, (Oid[]) {TEXTOID, TEXTOID},
							  (Datum[]) {CStringGetTextDatum(first), CStringGetTextDatum(second)},
							  NULL, true, 0) != SPI_OK_SELECT)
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

CvgNoteRow *
cvg_note_row_find(const char *id)
{
	List	   *rows = find_rows("converge.notes WHERE id = $1", id, "");

	return rows != NIL ? linitial(rows) : NULL;
}

List *
cvg_note_rows(const char *kind, const char *patterns)
{
	return find_rows("converge.notes WHERE kind = $1 AND "
					 "facts @> ANY (ARRAY(SELECT jsonb_array_elements($2::jsonb)))",
					 kind, patterns);
}

Jsonb *
cvg_notes_latest(const char *kind)
{
	CvgNoteRow *row =
		linitial(find_rows("(SELECT $2 AS id, $1 AS kind, "
						   "jsonb_build_object('latest', jsonb_object_agg(replica, "
						   "substring(stamp, '[0-9]{1,18}$')::int8)) AS facts "
						   "FROM (SELECT split_part(id, ':', 1) AS replica, "
						   "max(lpad(split_part(id, ':', 2), 19, '0') COLLATE \"C\") AS stamp "
						   "FROM converge.notes WHERE kind = $1 GROUP BY 1) s) latest", kind, ""));

	return row->facts;
}

const char *
cvg_note_ids_query(void)
{
	return table_exists() ? "SELECT id FROM converge.notes" : "SELECT NULL WHERE false";
}

/* ----------------------------------------------------------------
 *		Facts
 * ----------------------------------------------------------------
 */

/* A field, if it has this type; otherwise NULL. */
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

/* The elements of an array (JsonbValue *) that have this type. */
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

/* One that is no valid clock counts as empty. */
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
