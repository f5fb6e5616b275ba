/*-------------------------------------------------------------------------
 *
 * notes.c
 *	  converge.notes: what nodes tell each other about their tables and migrations.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "catalog/meta.h"
#include "catalog/notes.h"
#include "catalog/pg_type.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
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

/* The condition refers to the two texts as $1 and $2. */
static List *
find_rows(const char *condition, const char *first, const char *second)
{
	List	   *rows = NIL;
	CvgTrusted	caller;

	if (!table_exists())
		return NIL;
	caller = cvg_trusted_begin();
	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	if (SPI_execute_with_args(psprintf("SELECT id, kind, facts FROM converge.notes WHERE %s",
									   condition),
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
	List	   *rows = find_rows("id = $1", id, "");

	return rows != NIL ? linitial(rows) : NULL;
}

List *
cvg_note_rows(const char *kind, const char *patterns)
{
	return find_rows("kind = $1 AND facts @> ANY (ARRAY(SELECT jsonb_array_elements($2::jsonb)))",
					 kind, patterns);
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
