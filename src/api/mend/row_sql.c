/*-------------------------------------------------------------------------
 *
 * row_sql.c
 *	  Building and running SQL about a row that is not in its table, or not yet with these values.
 *
 * row_sql.h describes the functions.  The queries write COALESCE(w.*) to get a whole row as one
 * value: a bare "w" could be the name of a column.  cvg_own_rows() returns a table's name for FROM,
 * with ONLY unless it is partitioned.  The *replication key* is the unique index by which
 * replication identifies rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "api/mend/row_sql.h"
#include "node/sql/sql.h"
#include "optimizer/optimizer.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

List *
cvg_catalog_rows(const char *query, Oid relid, const char *argument)
{
	return cvg_trusted_rows(query, "os", relid, argument);
}

char *
cvg_base_type_name(Oid relid, AttrNumber attnum)
{
	return format_type_extended(getBaseType(get_atttype(relid, attnum)), -1,
								FORMAT_TYPE_TYPEMOD_GIVEN | FORMAT_TYPE_FORCE_QUALIFY);
}

const char *
cvg_column_name(Oid relid, AttrNumber attnum)
{
	return quote_identifier(get_attname(relid, attnum, false));
}

List *
cvg_key_columns(Oid relid)
{
	List	   *attnums = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_catalog_rows("SELECT unnest(i.indkey[0:i.indnkeyatts - 1]) FROM pg_index i"
								 " WHERE i.indrelid = $1 AND COALESCE(i.indexrelid = (SELECT t.key"
								 "   FROM converge.tables t WHERE t.table = $1), i.indisprimary)",
								 relid, NULL))
		attnums = lappend_int(attnums, pg_strtoint32(row[0]));
	return attnums;
}

Bitmapset *
cvg_identifying_columns(Oid relid)
{
	List	   *attnums = cvg_key_columns(relid);
	Bitmapset  *columns = NULL;

	for (int i = 0; i < list_length(attnums); i++)
		columns = bms_add_member(columns, list_nth_int(attnums, i));
	return columns;
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

char *
cvg_value_constant(const CvgRowTexts *row, AttrNumber attnum)
{
	const char *value = row->values[attnum];

	return psprintf("%s::%s", value != NULL ? quote_literal_cstr(value) : "NULL",
					cvg_base_type_name(row->relid, attnum));
}

char *
cvg_row_source(Oid relid, char *const *expressions)
{
	Relation	rel = table_open(relid, AccessShareLock);
	char	   *generated = NULL;
	StringInfoData stored;

	initStringInfo(&stored);
	cvg_foreach_column(att, rel)
	{
		if (att->attgenerated == '\0')
			appendStringInfo(&stored, "%s%s AS %s", stored.len > 0 ? ", " : "",
							 expressions[att->attnum], quote_identifier(NameStr(att->attname)));
		else if (generated == NULL)
			generated = cvg_trusted_text("SELECT string_agg(format(', %s AS %I',"
										 "   pg_get_expr(adbin, adrelid), attname), '')"
										 " FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid"
										 " WHERE adrelid = $1 AND attnum = adnum"
										 "   AND attgenerated <> ''", "o", relid);
	}
	table_close(rel, NoLock);
	return psprintf("(SELECT x.*%s FROM (SELECT %s) x)", generated != NULL ? generated : "",
					stored.data);
}

char *
cvg_row_constant(const CvgRowTexts *row)
{
	char	  **constants = palloc0(sizeof(char *) * (row->natts + 1));

	for (int i = 1; i <= row->natts; i++)
	{
		if (OidIsValid(get_atttype(row->relid, i)))
			constants[i] = cvg_value_constant(row, i);
	}
	return cvg_row_source(row->relid, constants);
}

Datum
cvg_row_jsonb(const CvgRowTexts *row, const Bitmapset *columns)
{
	StringInfoData list;
	bool		isnull;

	initStringInfo(&list);
	for (int i = 1; i <= row->natts; i++)
	{
		if (row->known[i] && OidIsValid(get_atttype(row->relid, i)) &&
			(columns == NULL || bms_is_member(i, columns)))
			appendStringInfo(&list, "%s%s AS %s", list.len > 0 ? ", " : "",
							 cvg_value_constant(row, i), cvg_column_name(row->relid, i));
	}
	(void) cvg_sql(psprintf("SELECT pg_catalog.to_jsonb(x.*) FROM (SELECT %s) x", list.data), "");
	return SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, 1, &isnull);
}

CvgRowTexts *
cvg_result_row(Oid relid, const SPITupleTable *result, uint64 row, int column)
{
	bool		isnull;

	return cvg_texts_of_record(relid,
							   SPI_getbinval(result->vals[row], result->tupdesc, column, &isnull));
}

/* ----------------------------------------------------------------
 *		Unique indexes
 * ----------------------------------------------------------------
 */

/*
 * Selects a row for each term (key column or expression) of each unique index of table $1: the
 * index, the term's position, and the texts for CvgUniqueIndex.terms and .predicate.  The index on
 * converge.birth(), by which we find the rows of a table without a key, is left out.
 */
static const char terms_query[] =
"SELECT i.indexrelid, place, format('((%1$s)%2$s OPERATOR(%3$s.%4$s) %5$s'"
"     || CASE WHEN i.indnullsnotdistinct THEN ' OR (%1$s) IS NULL AND %5$s IS NULL)' ELSE ')' END,"
"     expression, ' COLLATE ' || NULLIF(i.indcollation[place - 1], 0)::regcollation,"
"     o.oprnamespace::regnamespace, o.oprname,"
"     format('(SELECT %s FROM (SELECT q.*) x)', expression)),"
"   format('(%1$s) AND (SELECT %1$s FROM (SELECT q.*) x)',"
"     COALESCE(pg_get_expr(i.indpred, i.indrelid), 'true'))"
" FROM pg_index i CROSS JOIN generate_series(1, i.indnkeyatts) place"
"   CROSS JOIN pg_get_indexdef(i.indexrelid, place, false) expression"
"   JOIN pg_opclass c ON c.oid = i.indclass[place - 1]"
"   JOIN pg_amop a ON a.amopfamily = c.opcfamily AND a.amopstrategy = 3"
"     AND a.amoplefttype = c.opcintype AND a.amoprighttype = c.opcintype"
"   JOIN pg_operator o ON o.oid = a.amopopr"
" WHERE i.indrelid = $1 AND i.indisunique AND NOT i.indisexclusion AND i.indisready"
"   AND NOT starts_with(expression, 'converge.birth(')"
" ORDER BY i.indexrelid::regclass::text, place";

/*
 * Add the columns that the next term of an index reads to unique->columns and unique->attnums.
 * *expression is the position of the index's next expression, and is advanced if the term is one.
 */
static void
add_columns(CvgUniqueIndex *unique, Relation index, int *expression)
{
	AttrNumber	attnum = index->rd_index->indkey.values[unique->nterms];
	Bitmapset  *read = NULL;

	Assert(unique->nterms < INDEX_MAX_KEYS);
	if (attnum != 0)
		read = bms_make_singleton(attnum - FirstLowInvalidHeapAttributeNumber);
	else
		pull_varattnos(list_nth(RelationGetIndexExpressions(index), (*expression)++), 1, &read);

	/* go backwards, so that attnum ends as the first column */
	for (int i = -1; (i = bms_prev_member(read, i)) > -FirstLowInvalidHeapAttributeNumber;)
	{
		attnum = (AttrNumber) (i + FirstLowInvalidHeapAttributeNumber);
		unique->columns = bms_add_member(unique->columns, attnum);
	}
	unique->attnums[unique->nterms] = attnum;
}

List *
cvg_unique_indexes(Oid relid)
{
	List	   *indexes = NIL;
	CvgUniqueIndex *unique = NULL;
	int			expression = 0;

	foreach_ptr(CvgColumnText, row, cvg_catalog_rows(terms_query, relid, NULL))
	{
		Relation	index = index_open(atooid(row[0]), AccessShareLock);

		if (unique == NULL || pg_strtoint32(row[1]) == 1)
		{
			unique = palloc0_object(CvgUniqueIndex);
			unique->predicate = row[3];
			indexes = lappend(indexes, unique);
			expression = 0;
		}
		add_columns(unique, index, &expression);
		unique->terms[unique->nterms++] = row[2];
		index_close(index, NoLock);
	}
	return indexes;
}

char *
cvg_same_value_sql(const CvgUniqueIndex *index, AttrNumber except)
{
	char	   *condition = index->predicate;

	for (int i = 0; i < index->nterms; i++)
	{
		if (except == 0 || index->attnums[i] != except)
			condition = psprintf("%s AND %s", condition, index->terms[i]);
	}
	return condition;
}

List *
cvg_find_blockers(const CvgRowTexts *row, List *indexes)
{
	char	   *source = cvg_row_constant(row);
	List	   *blockers = NIL;

	foreach_ptr(CvgUniqueIndex, index, indexes)
	{
		CvgBlocker *blocker;

		if (cvg_sql(psprintf("SELECT b.found FROM %s q, LATERAL (SELECT COALESCE(w.*) AS found"
							 " FROM %s w WHERE %s) b", source, cvg_own_rows(row->relid),
							 cvg_same_value_sql(index, 0)), "") == 0)
			continue;
		blocker = palloc_object(CvgBlocker);
		*blocker = (CvgBlocker) {index, cvg_result_row(row->relid, SPI_tuptable, 0, 1)};
		blockers = lappend(blockers, blocker);
	}
	return blockers;
}

CvgRowTexts *
cvg_sole_blocker(List *blockers)
{
	CvgRowTexts *first = blockers != NIL ? ((CvgBlocker *) linitial(blockers))->row : NULL;

	foreach_ptr(CvgBlocker, blocker, blockers)
	{
		for (int i = 1; i <= first->natts; i++)
		{
			if (!cvg_texts_agree(first, blocker->row, i))
				return NULL;
		}
	}
	return first;
}

bool
cvg_is_superseded(const CvgRowTexts *row, List *blockers)
{
	Bitmapset  *key = cvg_identifying_columns(row->relid);

	foreach_ptr(CvgBlocker, blocker, blockers)
	{
		if (key != NULL && bms_equal(blocker->index->columns, key))
			return true;
	}
	return false;
}
