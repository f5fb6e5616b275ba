/*-------------------------------------------------------------------------
 *
 * join_extras.c
 *	  What a joining node needs from its peer besides replicated rows.
 *
 * The joining node's receiver calls converge.beside() on the peer, and this file has both sides.
 * The answer contains five things:
 * - The schemas whose future tables are replicated.  Without them the node would not replicate the
 *   next such table, and would stop at its first row.
 * - The bookkeeping tables of migration tools, where these are not replicated.  A new node's
 *   definitions come from a dump, and an application that finds those tables empty takes the
 *   database for a new one.  Tables that already have rows are left alone.
 * - The tables in which a copy of the peer must not vote (node/catalog/doubts.h, copied_tables.h).
 *   A branch never votes, and is told of none.
 * - The rules for future tables of branches (node/catalog/schema_rules.h).
 * - The truncations that stand for tombstones (node/catalog/truncations.h).  A branch gets none.
 *
 * The request is the bytes 1 1.  The answer is the byte 1; the schemas, each with the names of its
 * excluded tables; the tables, each with its rows in JSON; the names of the tables in doubt; and
 * of those to confirm.  If there has ever been a rule or there is a truncation, the timestamp of
 * the latest note about a rule, the truncations and the rules follow.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "core/base/buf.h"
#include "group/copy/join.h"
#include "node/backend/varlena.h"
#include "node/catalog/copied_tables.h"
#include "node/catalog/doubts.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/catalog/tool_tables.h"
#include "node/catalog/truncations.h"
#include "node/catalog/versions.h"
#include "node/peer/branch_peers.h"
#include "node/peer/callers.h"
#include "node/sql/sql.h"
#include "schema/notes/schema_notes.h"
#include "storage/lmgr.h"
#include "storage/table/relinfo.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

#define FORMAT		1

/* A user's table, opened for queries that run as its owner. */
typedef struct UsersTable
{
	char	   *name;			/* qualified and quoted */
	Relation	rel;
	CvgAsOwner	outer;			/* the user and settings to restore */
} UsersTable;

/* Open a table, and become its owner until close_table().  Rows are read in our formats. */
static UsersTable
open_table(Oid relid)
{
	UsersTable	t = {.rel = relation_open(relid, RowExclusiveLock)};

	t.name = cvg_qualified_name(relid);
	t.outer = cvg_as_owner_of(t.rel, CVG_ALL_SETTINGS);
	cvg_pin_input_formats(&t.outer.nest);
	return t;
}

/* Restore the user, and close a table of open_table().  The lock is kept. */
static void
close_table(UsersTable *t)
{
	cvg_as_owner_end(&t->outer);
	relation_close(t->rel, NoLock);
}

/* ----------------------------------------------------------------
 *		The peer's side
 * ----------------------------------------------------------------
 */

/* Append a string with its length.  NULL is sent as an empty string. */
static void
put_text(CvgBuf *out, const char *text)
{
	cvg_put_slice(out, text != NULL ? cvg_slice_cstring(text) : cvg_slice(NULL, 0));
}

/* Append the schemas whose future tables are replicated, each with its excluded tables. */
static void
put_schemas(CvgBuf *out)
{
	List	   *schemas = cvg_schemas_noted();

	cvg_put_varint(out, list_length(schemas));
	foreach_ptr(char, schema, schemas)
	{
		CvgSchemaNote note = cvg_schema_note(get_namespace_oid(schema, false));

		put_text(out, schema);
		cvg_put_varint(out, list_length(note.exclude));
		foreach_ptr(char, name, note.exclude)
			put_text(out, name);
	}
}

/*
 * Append the tables of migration tools that are not replicated (have no "registration"), with their
 * rows.
 */
static void
put_tables(CvgBuf *out)
{
	uint64		n = cvg_sql("SELECT oid FROM pg_class WHERE relkind = 'r' AND relpersistence = 'p'"
							" AND NOT relispartition AND oid >= 16384", "");
	List	   *tables = NIL;

	for (uint64 i = 0; i < n; i++)
	{
		Oid			relid = (Oid) cvg_sql_int64(i, 1);

		/* a table that was made local keeps its last access for branches */
		if (cvg_is_migration_table(relid) && !cvg_registration_find(relid, NULL) &&
			(cvg_caller_branch() == NULL || cvg_table_access(relid).read == CVG_REACH_ALL))
			tables = lappend_oid(tables, relid);
	}
	cvg_put_varint(out, list_length(tables));
	foreach_oid(relid, tables)
	{
		LockRelationOid(relid, AccessShareLock);
		put_text(out, get_namespace_name(get_rel_namespace(relid)));
		put_text(out, get_rel_name(relid));
		put_text(out, cvg_ask_table(psprintf("SELECT pg_catalog.json_agg(r.*) FROM ONLY %s r",
											 cvg_qualified_name(relid)), relid));
	}
}

/* Append the names of a list of tables. */
static void
put_names(CvgBuf *out, List *tables)
{
	cvg_put_varint(out, list_length(tables));
	foreach_oid(relid, tables)
	{
		put_text(out, get_namespace_name(get_rel_namespace(relid)));
		put_text(out, get_rel_name(relid));
	}
}

/* Append truncations (CvgTruncationRow *) to the answer.  A dropped table gets an empty name. */
static void
put_truncations(CvgBuf *out, List *truncations)
{
	cvg_put_varint(out, list_length(truncations));
	foreach_ptr(CvgTruncationRow, row, truncations)
	{
		put_text(out, get_namespace_name(get_rel_namespace(row->relid)));
		put_text(out, get_rel_name(row->relid));
		put_text(out, row->note);
		cvg_put_u64(out, row->at);
		put_text(out, row->had);
	}
}

/* Append the truncations and the rules for future tables, if there has ever been either. */
static void
put_rules(CvgBuf *out)
{
	CvgStamp	latest = cvg_latest_rule_note();
	List	   *rules = cvg_schema_rules();
	List	   *truncations = cvg_caller_branch() == NULL ? cvg_truncation_rows(InvalidOid) : NIL;

	if (latest == 0 && rules == NIL && truncations == NIL)
		return;
	cvg_put_u64(out, latest);
	put_truncations(out, truncations);
	foreach_ptr(CvgNamedRule, rule, rules)
	{
		put_text(out, rule->schema);
		put_text(out, rule->owner);
		cvg_put_u64(out, rule->set_at);
		put_text(out, rule->arguments);
	}
}

/* converge.beside(): return what a joining node needs besides replicated rows. */
CVG_FUNCTION(beside)
{
	int			nest = cvg_limit_lock_waits();
	CvgTrusted	caller;
	CvgBuf		out;
	bool		votes;

	cvg_check_peer("beside");
	cvg_varlena_begin(&out);
	cvg_put_u8(&out, FORMAT);
	caller = cvg_trusted_begin();
	put_schemas(&out);
	put_tables(&out);
	votes = cvg_caller_branch() == NULL;
	put_names(&out, votes ? cvg_doubts_to_inherit() : NIL);
	put_names(&out, votes ? cvg_tables_to_confirm() : NIL);
	put_rules(&out);
	cvg_trusted_end(&caller);
	AtEOXact_GUC(true, nest);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}

/* ----------------------------------------------------------------
 *		The joining side
 * ----------------------------------------------------------------
 */

CvgSlice
cvg_join_extras_ask(CvgConn *conn, int timeout_ms)
{
	static const char request[] = {FORMAT, 1};

	cvg_conn_prepare(conn, "converge.beside", timeout_ms);
	return cvg_conn_call(conn, "converge.beside", cvg_slice(request, sizeof(request)), timeout_ms);
}

/* Read a string that put_text() has written, and return a palloc'ed copy. */
static char *
get_text(CvgReader *r)
{
	return cvg_slice_string(cvg_get_slice(r, r->len));
}

/*
 * Read one schema of the answer, and record that its future tables are replicated.  A schema that
 * does not exist here, or has such a record already, is skipped.
 */
static void
store_schema(CvgReader *r)
{
	char	   *name = get_text(r);
	uint64		n = cvg_get_varint_max(r, r->len);
	List	   *exclude = NIL;
	Oid			schema;

	for (uint64 i = 0; i < n && cvg_reader_ok(r); i++)
		exclude = lappend(exclude, get_text(r));
	if (!cvg_reader_ok(r))
		return;
	schema = get_namespace_oid(name, true);
	if (OidIsValid(schema) && !cvg_schema_note(schema).found)
		cvg_schema_note_write(schema, exclude);
}

/*
 * Insert the rows of a JSON array into a table, and advance its sequences, if the table is empty.
 */
static void
fill_if_empty(Oid relid, const char *rows)
{
	UsersTable	t = open_table(relid);
	TupleDesc	desc = RelationGetDescr(t.rel);
	bool		empty = cvg_sql(psprintf("SELECT FROM %s LIMIT 1", t.name), "") == 0;
	StringInfoData columns;

	initStringInfo(&columns);
	for (int i = 0; i < desc->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(desc, i);

		if (!att->attisdropped && !att->attgenerated)
			appendStringInfo(&columns, "%s%s", columns.len > 0 ? ", " : "",
							 quote_identifier(NameStr(att->attname)));
	}
	if (empty)
		(void) cvg_sql(psprintf("INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s"
								" FROM pg_catalog.json_populate_recordset(NULL::%s, "
								"$1::pg_catalog.json)",
								t.name, columns.data, columns.data, t.name), "s", rows);

	/* the tool's next row must not reuse the id of a row that was copied */
	for (int i = 0; i < desc->natts && empty; i++)
	{
		const char *name = NameStr(TupleDescAttr(desc, i)->attname);
		const char *column = quote_identifier(name);

		if (!TupleDescAttr(desc, i)->attisdropped &&
			cvg_sql("SELECT WHERE pg_catalog.pg_get_serial_sequence($1, $2) IS NOT NULL", "ss",
					t.name, name) > 0)
			(void)
				cvg_sql(psprintf("SELECT pg_catalog.setval(pg_catalog.pg_get_serial_sequence($1, "
								 "$2), pg_catalog.max(%s))"
								 " FROM %s HAVING pg_catalog.max(%s) IS NOT NULL",
								 column, t.name, column),
						"ss", t.name, name);
	}
	close_table(&t);
}

/*
 * Read one table of the answer, and store its rows unless the table is replicated here.  A missing
 * table is only a warning.
 */
static void
store_table(CvgReader *r, const char *peer)
{
	char	   *schema = get_text(r);
	char	   *table = get_text(r);
	char	   *rows = get_text(r);
	Oid			relid;

	if (!cvg_reader_ok(r) || rows[0] == '\0')
		return;
	relid = cvg_relation_named(schema, table);
	if (!OidIsValid(relid) || get_rel_relkind(relid) != RELKIND_RELATION)
		ereport(WARNING,
				(errmsg("table \"%s\", in which peer \"%s\" records its migrations, "
						"does not exist on this node",
						table, peer),
				 errhint("Create it with the rows from that node before starting an application on "
						 "this node.")));
	else if (!cvg_registration_find(relid, NULL))
		fill_if_empty(relid, rows);
}

/* Read the tables of put_names(). */
static List *
get_names(CvgReader *r)
{
	List	   *tables = NIL;

	for (uint64 n = cvg_get_varint_max(r, r->len); n > 0 && cvg_reader_ok(r); n--)
	{
		char	   *schema = get_text(r);

		tables = lappend_oid(tables, cvg_relation_named(schema, get_text(r)));
	}
	return tables;
}

/* Store the truncations of put_truncations(), as far as their tables are here. */
static void
store_truncations(CvgReader *r)
{
	for (uint64 n = cvg_get_varint_max(r, r->len); n > 0 && cvg_reader_ok(r); n--)
	{
		char	   *schema = get_text(r);
		CvgTruncationRow row = {cvg_relation_named(schema, get_text(r))};

		row.note = get_text(r);
		row.at = (CvgStamp) cvg_get_u64(r);
		row.had = get_text(r);
		if (cvg_reader_ok(r) && OidIsValid(row.relid))
			cvg_truncation_store(&row);
	}
}

/* Store the rules of put_rules(), and those that were made between the answer and the snapshot. */
static void
store_rules(CvgReader *r)
{
	CvgStamp	latest = cvg_reader_has_more(r) ? (CvgStamp) cvg_get_u64(r) : 0;

	if (cvg_reader_has_more(r))
		store_truncations(r);
	while (cvg_reader_has_more(r))
	{
		CvgNamedRule rule;

		rule.schema = get_text(r);
		rule.owner = get_text(r);
		rule.set_at = (CvgStamp) cvg_get_u64(r);
		rule.arguments = get_text(r);
		if (cvg_reader_ok(r))
			cvg_schema_rule_store(&rule);
	}
	cvg_adopt_rule_notes(latest);
}

void
cvg_join_extras_store(const char *peer, CvgSlice answer)
{
	CvgReader	r;
	uint64		n;

	Assert(IsTransactionState());
	if (answer.len == 0)
		return;
	r = cvg_reader(answer);
	cvg_get_version(&r, FORMAT);
	n = cvg_get_varint_max(&r, answer.len);
	for (uint64 i = 0; i < n && cvg_reader_ok(&r); i++)
		store_schema(&r);
	n = cvg_get_varint_max(&r, answer.len);
	for (uint64 i = 0; i < n && cvg_reader_ok(&r); i++)
		store_table(&r, peer);
	foreach_oid(relid, get_names(&r))
		cvg_doubt(relid);
	foreach_oid(relid, get_names(&r))
		cvg_copied_add(relid, peer);
	store_rules(&r);
	if (cvg_reader_finish(&r, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer \"%s\" sent an invalid list of migration tables", peer)));
}
