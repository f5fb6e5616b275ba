/*-------------------------------------------------------------------------
 *
 * references.c
 *	  Making the rows that refer to one row refer to another.
 *
 * A referring column can be part of a key that others refer to, so we follow foreign keys as far as
 * values change.  All tables are then updated by one statement, at whose end the keys hold again.
 *
 * A referring row may have a *twin*: one that has the unique value which it is about to get, as
 * when both users have the default role.  It is then united with its twin in the same way, and
 * deleted.  If the two differ, that is reported as a loss, from which converge.restore() can bring
 * it back.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/alike.h"
#include "api/mend/references.h"
#include "api/mend/row_sql.h"
#include "catalog/namespace.h"
#include "miscadmin.h"
#include "node/catalog/losses.h"
#include "node/catalog/sql.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/varlena.h"

/* A look ahead gives up after so many twins. */
#define MAX_TWINS_EXAMINED	200

#define SAME_ROW \
	"c.ctid OPERATOR(pg_catalog.=) w.ctid AND c.tableoid OPERATOR(pg_catalog.=) w.tableoid"

/* A foreign key, or a column that the caller has named. */
typedef struct Link
{
	Oid			oid;
	Oid			child;
	int			n;
	AttrNumber	referring[INDEX_MAX_KEYS];
	AttrNumber	referred[INDEX_MAX_KEYS];
	const char *operators[INDEX_MAX_KEYS];
} Link;

/* Some rows of a table, and their new values. */
typedef struct Move
{
	Oid			relid;
	char	   *condition;		/* on a row "c" */
	char	  **values;			/* constants by attribute number; NULL where a column stays */
	List	   *path;			/* OIDs of the foreign keys that lead here */
} Move;

/* One call of cvg_redirect() or cvg_redirect_loses_nothing(). */
typedef struct Work
{
	bool		only_look;
	bool		loses;
	int64		twins;
	int64		moved;
	List	   *uniting;		/* the rows whose references are being redirected */
} Work;

static void redirect_rows(Work *work, const CvgRedirect *redirect);

/* ----------------------------------------------------------------
 *		Planning
 * ----------------------------------------------------------------
 */

static List *
foreign_keys_to(Oid parent)
{
	List	   *links = NIL;
	Link	   *link = NULL;

	foreach_ptr(CvgTextRow, row,
				cvg_catalog_rows("SELECT k.oid, k.conrelid, k.conkey[i], k.confkey[i],"
								 "   format('OPERATOR(%s.%s)', oprnamespace::regnamespace, oprname)"
								 " FROM pg_constraint k, generate_subscripts(k.conkey, 1) i,"
								 "   pg_operator o"
								 " WHERE k.confrelid = $1 AND k.contype = 'f' AND k.conparentid = 0"
								 "   AND o.oid = k.conpfeqop[i] ORDER BY k.oid, i", parent, NULL))
	{
		if (link == NULL || link->oid != atooid(row[0]))
		{
			link = palloc_object(Link);
			*link = (Link) {atooid(row[0]), atooid(row[1])};
			links = lappend(links, link);
		}
		link->referring[link->n] = pg_strtoint16(row[2]);
		link->referred[link->n] = pg_strtoint16(row[3]);
		link->operators[link->n++] = row[4];
	}
	return links;
}

static Link *
named_link(Oid parent, text *name)
{
	List	   *parts = textToQualifiedNameList(name);
	const char *column = strVal(llast(parts));
	Link	   *link = palloc0_object(Link);
	int			key;

	if (list_length(parts) < 2)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("\"%s\" does not have the form table.column", text_to_cstring(name))));
	if (!bms_get_singleton_member(cvg_identifying_columns(parent), &key))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("column \"%s\" cannot refer to table \"%s\", whose key is not one column",
						column, get_rel_name(parent))));
	link->child = RangeVarGetRelid(makeRangeVarFromNameList(list_delete_last(parts)),
								   AccessShareLock, false);
	link->n = 1;
	link->referring[0] = get_attnum(link->child, column);
	link->referred[0] = (AttrNumber) key;
	link->operators[0] = "=";
	if (link->referring[0] <= 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%s\" of relation \"%s\" does not exist", column,
						get_rel_name(link->child))));
	return link;
}

/*
 * Add the move of the rows that refer by a link to the rows "p" of a subquery, unless none of its
 * columns has a new value.
 */
static List *
add_move(List *moves, const Link *link, const Move *parent, const char *rows)
{
	Move	   *move = palloc_object(Move);
	const char *match = "true";
	const char *indexable = "true"; /* follows from that, and can use an index within an OR */
	bool		changes = false;

	*move = (Move) {link->child, NULL, palloc0(sizeof(char *) * (MaxHeapAttributeNumber + 1)),
					lappend_oid(list_copy(parent->path), link->oid)};
	for (int i = 0; i < link->n; i++)
	{
		const char *referring = cvg_column_name(link->child, link->referring[i]);
		const char *referred = cvg_column_name(parent->relid, link->referred[i]);

		move->values[link->referring[i]] = parent->values[link->referred[i]];
		changes |= parent->values[link->referred[i]] != NULL;
		match = psprintf("%s AND c.%s %s p.%s", match, referring, link->operators[i], referred);
		if (i == 0 || parent->values[link->referred[i]] != NULL)
			indexable = psprintf("%s AND c.%s %s ANY (ARRAY(SELECT p.%s FROM %s p))", indexable,
								 referring, link->operators[i], referred, rows);
	}
	if (!changes || list_member_oid(parent->path, link->oid))
		return moves;
	move->condition = psprintf("(%s AND EXISTS (SELECT FROM %s p WHERE %s))", indexable, rows,
							   match);
	return lappend(moves, move);
}

/* A list of Move, in which rows come before those that refer to them. */
static List *
plan_moves(const CvgRedirect *redirect)
{
	const CvgRowTexts *from = redirect->from;
	Move		top = {from->relid, NULL, palloc0(sizeof(char *) * (from->natts + 1))};
	List	   *links = foreign_keys_to(from->relid);
	char	   *row = cvg_row_constant(from);
	List	   *moves = NIL;

	for (int i = 1; i <= from->natts; i++)
	{
		if (redirect->to->known[i] && !cvg_texts_agree(from, redirect->to, i))
			top.values[i] = cvg_constant(redirect->to, i);
	}
	foreach_ptr(text, name, redirect->columns)
		links = lappend(links, named_link(from->relid, name));
	foreach_ptr(Link, link, links)
		moves = add_move(moves, link, &top, row);
	foreach_ptr(Move, move, redirect->condition != NULL ? moves : NIL)
		move->condition = psprintf("(%s AND %s)", move->condition, redirect->condition);
	for (int i = 0; i < list_length(moves); i++)
	{
		const Move *move = list_nth(moves, i);

		CHECK_FOR_INTERRUPTS();
		foreach_ptr(Link, link, foreign_keys_to(move->relid))
			moves = add_move(moves, link, move,
							 psprintf("(SELECT c.* FROM %s c WHERE %s)", cvg_own_rows(move->relid),
									  move->condition));
	}
	return moves;
}

/* All moves of one table.  A row may refer to the same row by several columns. */
typedef struct TableMove
{
	Oid			relid;
	char	   *condition;
	char	  **values;			/* an expression for each column */
	Bitmapset  *changed;
	List	   *moves;
} TableMove;

static TableMove *
gather_moves(Oid relid, List *moves)
{
	Relation	rel = table_open(relid, AccessShareLock);
	TableMove  *table = palloc_object(TableMove);

	*table = (TableMove) {relid, "false", palloc0(sizeof(char *) * (MaxHeapAttributeNumber + 1))};
	cvg_foreach_column(att, rel)
		table->values[att->attnum] = psprintf("c.%s", quote_identifier(NameStr(att->attname)));
	foreach_ptr(Move, move, moves)
	{
		if (move->relid != relid)
			continue;
		table->moves = lappend(table->moves, move);
		table->condition = psprintf("%s OR %s", table->condition, move->condition);
		for (int i = 1; i <= RelationGetNumberOfAttributes(rel); i++)
		{
			if (move->values[i] == NULL)
				continue;
			table->values[i] = psprintf("CASE WHEN %s THEN %s::%s ELSE %s END", move->condition,
										move->values[i],
										format_type_extended(getBaseType(get_atttype(relid, i)), -1,
															 FORMAT_TYPE_TYPEMOD_GIVEN |
																 FORMAT_TYPE_FORCE_QUALIFY),
										table->values[i]);
			table->changed = bms_add_member(table->changed, i);
		}
	}
	table_close(rel, NoLock);
	return table;
}

static List *
plan_tables(const CvgRedirect *redirect)
{
	List	   *moves = plan_moves(redirect);
	List	   *relids = NIL;
	List	   *tables = NIL;

	foreach_ptr(Move, move, moves)
		relids = list_append_unique_oid(relids, move->relid);
	foreach_oid(relid, relids)
		tables = lappend(tables, gather_moves(relid, moves));
	return tables;
}

/* ----------------------------------------------------------------
 *		Twins
 * ----------------------------------------------------------------
 */

void
cvg_record_united(const CvgRowTexts *removed, const CvgRowTexts *kept, bool acknowledged)
{
	Bitmapset  *key = cvg_identifying_columns(removed->relid);

	(void) cvg_loss_record(&(CvgLoss) {
		.relid = removed->relid,
		.kind = CVG_LOSS_UNITED,
		.key = key != NULL ? cvg_row_jsonb(removed, key) : (Datum) 0,
		.lost = cvg_row_jsonb(removed, NULL),
		.kept = cvg_row_jsonb(kept, NULL),
		.texts = cvg_texts_to_array(removed),
		.acknowledged = acknowledged
	});
}

/* Rows can refer to each other in a circle. */
static bool
is_being_united(const Work *work, const CvgRowTexts *row)
{
	foreach_ptr(CvgRowTexts, other, work->uniting)
	{
		bool		same = other->relid == row->relid;

		for (int i = 1; i <= row->natts && same; i++)
			same = cvg_texts_agree(row, other, i);
		if (same)
			return true;
	}
	return false;
}

/* The index has the row under its present values, and its twin under those that it would get. */
static void
unite_twin(Work *work, const CvgUniqueIndex *index, CvgRowTexts *row, const CvgRowTexts *twin)
{
	bool		alike = cvg_look_alike(row, twin, index->columns, 0);

	work->twins++;
	work->loses |= !alike || work->twins > MAX_TWINS_EXAMINED;
	if ((work->only_look && work->loses) || is_being_united(work, row))
		return;
	work->uniting = lappend(work->uniting, row);
	redirect_rows(work, &(CvgRedirect) {row, twin});
	work->uniting = list_delete_last(work->uniting);
	if (work->only_look)
		return;
	if (cvg_sql(psprintf("DELETE FROM %s c USING %s q, LATERAL (SELECT tableoid, ctid FROM %s"
						 " WHERE %s) w WHERE " SAME_ROW, cvg_own_rows(row->relid),
						 cvg_row_constant(row), cvg_own_rows(row->relid), cvg_same_value(index, 0)),
				"") > 0)
		cvg_record_united(row, twin, alike);
}

static void
unite_twins(Work *work, const TableMove *table)
{
	const char *rows = cvg_own_rows(table->relid);

	foreach_ptr(CvgUniqueIndex, index, cvg_unique_indexes(table->relid))
	{
		SPITupleTable *twins;

		(void) cvg_sql(psprintf("SELECT COALESCE(c.*), w.found FROM %s c, LATERAL %s q,"
								" LATERAL (SELECT tableoid, ctid, COALESCE(w.*) AS found FROM %s w"
								" WHERE %s) w WHERE (%s) AND NOT (" SAME_ROW ")", rows,
								cvg_row_source(table->relid, table->values), rows,
								cvg_same_value(index, 0), table->condition), "");
		twins = SPI_tuptable;
		for (uint64 i = 0; i < twins->numvals && !(work->only_look && work->loses); i++)
			unite_twin(work, index, cvg_result_row(table->relid, twins, i, 1),
					   cvg_result_row(table->relid, twins, i, 2));
	}
}

/* ----------------------------------------------------------------
 *		Moving
 * ----------------------------------------------------------------
 */

/* Returns the number of references, which the statement counts as they were before it. */
static int64
update_tables(List *tables)
{
	StringInfoData query;
	StringInfoData sum;

	initStringInfo(&query);
	initStringInfo(&sum);
	foreach_ptr(TableMove, table, tables)
	{
		int			n = query.len;	/* any number that differs from table to table */
		const char *comma = "";

		appendStringInfo(&query, "%s m%d AS (UPDATE %s c SET", n == 0 ? "WITH" : ",", n,
						 cvg_own_rows(table->relid));
		for (int i = -1; (i = bms_next_member(table->changed, i)) >= 0; comma = ",")
			appendStringInfo(&query, "%s %s = %s", comma, cvg_column_name(table->relid, i),
							 table->values[i]);
		appendStringInfo(&query, " WHERE %s)", table->condition);
		foreach_ptr(Move, move, table->moves)
			appendStringInfo(&sum, "%sSELECT FROM %s c WHERE %s", sum.len > 0 ? " UNION ALL " : "",
							 cvg_own_rows(table->relid), move->condition);
	}
	(void) cvg_sql(psprintf("%s SELECT pg_catalog.count(*) FROM (%s) m", query.data, sum.data), "");
	return cvg_sql_int64(0, 1);
}

static void
redirect_rows(Work *work, const CvgRedirect *redirect)
{
	List	   *tables = plan_tables(redirect);

	check_stack_depth();
	foreach_ptr(TableMove, table, tables)
		unite_twins(work, table);
	if (!work->only_look && tables != NIL)
		work->moved += update_tables(tables);
}

int64
cvg_redirect(const CvgRedirect *redirect)
{
	Work		work = {0};

	redirect_rows(&work, redirect);
	return work.moved + work.twins;
}

bool
cvg_redirect_loses_nothing(const CvgRedirect *redirect)
{
	Work		work = {.only_look = true};

	redirect_rows(&work, redirect);
	return !work.loses;
}
