/*-------------------------------------------------------------------------
 *
 * column_choices.c
 *	  The choices that check() offers for a column that two nodes have changed concurrently.
 *
 * A *choice* is a command with a sentence that says when it is right (offer.h).  Here it sets the
 * column's *strategy*, the rule by which concurrent writes are merged.  A number is a count
 * (strategy "counter"), or the last number that was given out ("max"), or a value of which the
 * later one should win ("lww").  The conflicts look the same in all three cases, so only the user
 * can choose.  A column's name decides only which choice comes first.
 *
 * A choice may begin with UPDATEs that correct the column.  Running them twice, or on two nodes,
 * has no more effect than running them once: a maximum is only ever raised, and a count is only
 * changed if it still has the value that we saw.
 *
 * A conflict is *unacknowledged* until the user marks it as reviewed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/choices.h"
#include "api/mend/row_sql.h"
#include "node/sql/sql.h"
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
	COLUMN_NUMBERED_TABLE,		/* a table that got duplicate numbers from it, or NULL */
	COLUMN_SEEMS_TO_COUNT,		/* it is reported as number_lost */
	COLUMN_RISES,				/* a node was seen to count it up */
	COLUMN_IS_INTEGER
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
"     WHERE u.relid = n.relid AND u.column_name = n.column_name),"
"   COALESCE(n.seems_to_count, true), COALESCE(n.rises, false),"
"   c.base_type = ANY ('{int2,int4,int8}'::regtype[])"
" FROM converge_internal.raised_numbers n"
"   JOIN converge_internal.judged_columns c ON c.relid = n.relid AND c.name = n.column_name"
"   LEFT JOIN converge.strategies s ON s.table = n.relid AND s.column_name::text = n.column_name"
" WHERE n.relid = $1 AND n.is_open AND n.column_name = COALESCE($2, n.column_name) ORDER BY 1";

/*
 * Selects the arrays and documents of table $1 that have unacknowledged conflicts and can get a
 * strategy.  It has the first columns of columns_query.
 */
static const char collections_query[] =
"SELECT c.name, CASE c.typcategory WHEN 'A' THEN 'set' ELSE 'jsonb_merge' END, NULL, false"
" FROM converge_internal.judged_columns c"
" WHERE c.relid = $1 AND c.name = COALESCE($2, c.name) AND NOT c.is_grouped"
"   AND (c.typcategory = 'A' OR c.base_type = 'jsonb'::regtype)"
"   AND c.name IN (SELECT column_name FROM converge.losses l"
"     WHERE l.table = $1 AND NOT acknowledged)"
"   AND c.name NOT IN (SELECT column_name FROM converge.strategies s WHERE s.table = $1)"
" ORDER BY 1";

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
	foreach_ptr(CvgColumnText, row, cvg_catalog_rows(rows_query, relid, name))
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
can_get_strategy(const CvgColumnText *column)
{
	return column[COLUMN_STRATEGY] == NULL && column[COLUMN_IS_GROUPED][0] == 'f';
}

/*
 * Offer a choice that runs "updates", and then sets a strategy if the column can still get one.
 * Nothing is offered if there is nothing to run.
 */
static void
offer_named(CvgOffer *offer, const CvgColumnText *column, const char *name, const char *strategy,
			const char *updates, const char *meaning)
{
	bool		is_free = column[COLUMN_STRATEGY] == NULL && strcmp(strategy, "lww") == 0;
	const char *command = is_free || can_get_strategy(column) ?
		psprintf("%sSELECT converge.set_strategy(%s, %s, '%s');", updates, offer->table,
				 quote_literal_cstr(column[COLUMN_NAME]), strategy) :
		pnstrdup(updates, Max(strlen(updates), 1) - 1);

	if (command[0] != '\0')
		cvg_offer(offer, (CvgChoice) {column[COLUMN_NAME], name, meaning, command});
}

/* Call offer_named() for a choice that is named after its strategy. */
static void
offer_strategy(CvgOffer *offer, const CvgColumnText *column, const char *strategy,
			   const char *updates, const char *meaning)
{
	offer_named(offer, column, strategy, strategy, updates, meaning);
}

/*
 * Offer the strategy "counter", with the UPDATEs that correct the count.  What a count lacks must
 * be added only once, so a column that has a strategy already is taken to have been corrected.
 *
 * Two writes of 9 may have come from 8 or from 10.  So unless the column was seen to rise, the
 * UPDATEs are a choice of their own.
 */
static void
offer_counter(CvgOffer *offer, const CvgColumnText *column)
{
	const char *updates = "";

	if (!can_get_strategy(column) || column[COLUMN_CAN_COUNT][0] == 'f')
		return;
	if (column[COLUMN_SEEMS_TO_COUNT][0] == 't')
		updates = correcting_updates(RelationGetRelid(offer->relation), column[COLUMN_NAME], false);
	if (updates[0] != '\0' && column[COLUMN_RISES][0] == 't')
	{
		offer_strategy(offer, column, "counter", updates,
					   "If the column is a count or a balance, let concurrent changes add up. The "
					   "UPDATE assumes that each write added 1, so recount instead if you can:");
		return;
	}
	offer_strategy(offer, column, "counter", "",
				   "If the column is a count or a balance, correct its values yourself, and then "
				   "let concurrent changes add up:");
	if (updates[0] != '\0')
		offer_named(offer, column, "increment", "counter", updates,
					"If it is a count to which each write has added 1, this also corrects its "
					"values:");
}

/* Offer the strategy "lww". */
static void
offer_lww(CvgOffer *offer, const CvgColumnText *column)
{
	offer_strategy(offer, column, "lww", "",
				   "If the later write should simply win, stop reporting conflicts in this "
				   "column:");
}

/*
 * Offer the strategy "max" with the UPDATEs that correct the column, or only the UPDATEs if the
 * column has that strategy already.
 */
static void
offer_max(CvgOffer *offer, const CvgColumnText *column)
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
	const CvgColumnText *column = arg;
	bool		max_first = strcmp(column[COLUMN_LIKELY_STRATEGY], "max") == 0;

	/* a fraction that does not seem to count is more often a price or a measurement */
	bool		lww_first = column[COLUMN_SEEMS_TO_COUNT][0] == 'f' &&
		column[COLUMN_IS_INTEGER][0] == 'f';

	if (lww_first)
		offer_lww(offer, column);
	if (max_first)
		offer_max(offer, column);
	offer_counter(offer, column);
	if (!max_first)
		offer_max(offer, column);
	if (!lww_first)
		offer_lww(offer, column);
}

/*
 * Offer the choices for the numbers that seem to count, or for the others: for each column, or only
 * for offer->subject.
 */
static void
offer_for_numbers(CvgOffer *offer, bool counting)
{
	foreach_ptr(CvgColumnText, column,
				cvg_catalog_rows(columns_query, RelationGetRelid(offer->relation), offer->subject))
	{
		if ((column[COLUMN_SEEMS_TO_COUNT][0] == 't') == counting)
			cvg_try_offer(offer, offer_for_column, column);
	}
}

/* Offer the choices for the finding number_lost. */
void
cvg_offer_for_numbers(CvgOffer *offer, void *arg)
{
	offer_for_numbers(offer, true);
}

/* Offer the choices for the numbers that are reported as data_lost. */
void
cvg_offer_for_other_numbers(CvgOffer *offer, void *arg)
{
	offer_for_numbers(offer, false);
}

/* Offer the strategies that merge an array or a document part by part. */
void
cvg_offer_for_collections(CvgOffer *offer, void *arg)
{
	foreach_ptr(CvgColumnText, column, cvg_catalog_rows(collections_query,
														RelationGetRelid(offer->relation),
														offer->subject))
	{
		const char *strategy = column[COLUMN_LIKELY_STRATEGY];

		offer_strategy(offer, column, strategy, "",
					   strcmp(strategy, "set") == 0 ?
					   "If the array is a set, such as tags, write the lost changes again, and let "
					   "concurrent additions and removals both count:" :
					   "If the keys of the document are independent, write the lost changes again, "
					   "and let concurrent changes to different keys both stay:");
		offer_lww(offer, column);
	}
}
