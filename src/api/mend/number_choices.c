/*-------------------------------------------------------------------------
 *
 * number_choices.c
 *	  The choices that check() offers for a number that two nodes have changed concurrently.
 *
 * A *choice* is a command with a sentence that says when it is right (offer.h).  Here it sets the
 * column's *strategy*, the rule by which concurrent writes are merged.  The column is a count
 * (strategy "counter"), or the last number that was given out ("max"), or a value of which the
 * later one should win ("lww").  The conflicts look the same in all three cases, so only the user
 * can choose.
 *
 * A choice may begin with UPDATEs that correct the column.  Running them twice, or on two nodes,
 * has no more effect than running them once: a maximum is only ever raised, and a count is only
 * changed if it still has the value that we saw.
 *
 * A conflict is *unacknowledged* until the user marks it as reviewed.  cvg_catalog_rows() runs a
 * query as a superuser, and returns each row as an array of strings.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/choices.h"
#include "api/mend/row_sql.h"
#include "node/catalog/sql.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* Columns of columns_query. */
enum
{
	COLUMN_NAME,
	COLUMN_LIKELY_STRATEGY,
	COLUMN_STRATEGY,			/* the one that is set, or NULL */
	COLUMN_IS_GROUPED,			/* merged with other columns, so it cannot get a strategy */
	COLUMN_CAN_COUNT,			/* its type allows the strategy "counter" */
	COLUMN_NUMBERED_TABLE		/* a table that got duplicate numbers from it, or NULL */
};

/*
 * Selects the numeric columns of table $1 that have unacknowledged conflicts and may need a
 * strategy; only column $2 unless that is null.
 */
static const char columns_query[] =
"SELECT n.column_name, n.strategy, s.strategy, c.is_grouped,"
"   c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[]),"
"   (SELECT min(t.oid::regclass::text) FROM converge_internal.number_sources u"
"     JOIN pg_class t ON t.oid = u.numbered_relid"
"     WHERE u.relid = n.relid AND u.column_name = n.column_name)"
" FROM converge_internal.raised_numbers n"
"   JOIN converge_internal.judged_columns c ON c.relid = n.relid AND c.name = n.column_name"
"   LEFT JOIN converge.strategies s ON s.table = n.relid AND s.column_name::text = n.column_name"
" WHERE n.relid = $1 AND n.is_open AND n.column_name = COALESCE($2, n.column_name) ORDER BY 1";

/*
 * Selects the rows with conflicts in column $2: a condition that identifies the row, the highest
 * value that was written, and the least amount that a count lacks.
 */
static const char rows_query[] =
"SELECT condition, highest, missing FROM converge_internal.lost_numbers"
" WHERE relid = $1 AND column_name = $2 ORDER BY condition LIMIT 1000";

/*
 * Return the UPDATEs that correct a column in the rows that had conflicts.  They raise it to the
 * highest value that was written if to_highest is set, and otherwise add what a count lacks.  Each
 * statement is followed by a space.
 */
static const char *
correcting_updates(Oid relid, const char *name, bool to_highest)
{
	const char *table = cvg_qualified_name(relid);
	const char *column = quote_identifier(name);
	StringInfoData updates;

	initStringInfo(&updates);
	foreach_ptr(CvgTextRow, row, cvg_catalog_rows(rows_query, relid, name))
	{
		const char *wanted = to_highest ? row[1] :
			psprintf("%s + %s", column, row[2] != NULL ? row[2] : "0");

		if (cvg_sql(psprintf("SELECT %s, %s FROM %s WHERE %s AND %s < %s", column, wanted, table,
							 row[0], column, wanted), "") == 1)
			appendStringInfo(&updates, "UPDATE %s SET %s = %s WHERE %s AND %s %s %s; ", table,
							 column, cvg_sql_text(0, 2), row[0], column, to_highest ? "<" : "=",
							 to_highest ? row[1] : cvg_sql_text(0, 1));
	}
	return updates.data;
}

/* Can a column, given as a row of columns_query, still get a strategy? */
static bool
can_get_strategy(const CvgTextRow *column)
{
	return column[COLUMN_STRATEGY] == NULL && column[COLUMN_IS_GROUPED][0] == 'f';
}

/*
 * Offer a choice that runs "updates", and then sets a strategy if the column can still get one.
 * Nothing is offered if there is nothing to run.
 */
static void
offer_strategy(CvgOffer *offer, const CvgTextRow *column, const char *strategy,
			   const char *updates, const char *meaning)
{
	const char *command = can_get_strategy(column) ?
		psprintf("%sSELECT converge.set_strategy(%s, %s, '%s');", updates, offer->table,
				 quote_literal_cstr(column[COLUMN_NAME]), strategy) :
		pnstrdup(updates, Max(strlen(updates), 1) - 1);

	if (command[0] != '\0')
		cvg_offer(offer, (CvgChoice) {column[COLUMN_NAME], strategy, meaning, command});
}

/*
 * Offer the strategy "counter", with the UPDATEs that correct the count.  What a count lacks must
 * be added only once, so a column that has a strategy already is taken to have been corrected.
 */
static void
offer_counter(CvgOffer *offer, const CvgTextRow *column)
{
	const char *updates;

	if (!can_get_strategy(column) || column[COLUMN_CAN_COUNT][0] == 'f')
		return;
	updates = correcting_updates(RelationGetRelid(offer->relation), column[COLUMN_NAME], false);
	offer_strategy(offer, column, "counter", updates,
				   updates[0] != '\0' ?
				   "If the column is a count or an amount, let concurrent changes add up. The "
				   "UPDATE assumes that each write added 1, so recount instead if you can:" :
				   "If the column is a count or an amount, correct its values yourself, and then "
				   "let concurrent changes add up:");
}

/*
 * Offer the strategy "max" with the UPDATEs that correct the column, or only the UPDATEs if the
 * column has that strategy already.
 */
static void
offer_max(CvgOffer *offer, const CvgTextRow *column)
{
	const char *meaning = "If the column issues numbers or is a maximum, let the highest value win";

	if (column[COLUMN_STRATEGY] != NULL && strcmp(column[COLUMN_STRATEGY], "max") != 0)
		return;
	if (column[COLUMN_NUMBERED_TABLE] != NULL)
		meaning = psprintf("%s. Quarantined rows of table %s have had the same numbers", meaning,
						   column[COLUMN_NUMBERED_TABLE]);
	offer_strategy(offer, column, "max",
				   correcting_updates(RelationGetRelid(offer->relation), column[COLUMN_NAME], true),
				   psprintf("%s:", meaning));
}

/* Offer all strategies for one column, the likely one first.  arg is its row of columns_query. */
static void
offer_for_column(CvgOffer *offer, void *arg)
{
	const CvgTextRow *column = arg;
	bool		max_first = strcmp(column[COLUMN_LIKELY_STRATEGY], "max") == 0;

	if (max_first)
		offer_max(offer, column);
	offer_counter(offer, column);
	if (!max_first)
		offer_max(offer, column);
	offer_strategy(offer, column, "lww", "",
				   "If the later write should simply win, stop reporting conflicts in this "
				   "column:");
}

/* Offer the choices for the finding number_lost: for each column, or only for offer->subject. */
void
cvg_offer_for_numbers(CvgOffer *offer, void *arg)
{
	foreach_ptr(CvgTextRow, column,
				cvg_catalog_rows(columns_query, RelationGetRelid(offer->relation), offer->subject))
		cvg_try_offer(offer, offer_for_column, column);
}
