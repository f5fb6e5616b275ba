/*-------------------------------------------------------------------------
 *
 * row_choices.c
 *	  The choices that check() offers for quarantined rows, lost rows and orphans.
 *
 * A *choice* is a command with a sentence that says when it is right.  It is *proven* if we know
 * that it is right (offer.h).  A *blocker* is the visible row that has the same unique value as a
 * quarantined or lost row.  A *loose reference* is a column that may refer to the table without a
 * foreign key.
 *
 * A unique constraint says that two rows cannot both stay, but not whether they describe the same
 * thing: a tag that was created twice looks like two bookings of one day.  And rows that refer to
 * one of them may have no foreign key, or may still be in transit.  So no choice for a duplicate is
 * proven.
 *
 * Two inserts of one key are proven to be different things only if the sequences of both nodes have
 * generated that key.  Otherwise both nodes may have been told to write the same row.
 *
 * A *lost* row is one that a conflict has replaced or deleted.  An *orphan* is a row whose foreign
 * key refers to a parent that does not exist.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/choices.h"
#include "api/mend/free_values.h"
#include "api/mend/loose_references.h"
#include "api/mend/moved_rows.h"
#include "api/mend/row_sql.h"
#include "catalog/pg_type.h"
#include "core/row/rowstate.h"
#include "node/backend/json_fields.h"
#include "node/catalog/terms.h"
#include "node/catalog/tool_tables.h"
#include "node/sql/sql.h"
#include "storage/loss/foreign_keys.h"
#include "storage/loss/orphan_keys.h"
#include "storage/quarantine/discard.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"

/*
 * One call lists the choices for at most this many rows of a finding.  When those are resolved, the
 * next call lists further rows.
 */
#define MAX_ROWS	100

/* A quarantined or lost row for which choices are offered. */
typedef struct Candidate
{
	const char *key;			/* JSON */
	CvgRowTexts *row;
	bool		was_deleted;	/* as opposed to replaced by another insert */
	bool		has_collided;	/* the sequences of two nodes have generated its key */
	CvgValueSearch *values;		/* shared by all candidates of the table */
	const CvgLooseReferences *loose;	/* shared by all candidates of the table */
} Candidate;

/* ----------------------------------------------------------------
 *		References without a foreign key
 * ----------------------------------------------------------------
 */

/* Return the strings of a list, joined by commas; NULL for an empty list. */
static const char *
join_with_commas(List *names)
{
	const char *text = NULL;

	foreach_ptr(char, name, names)
		text = text == NULL ? name : psprintf("%s, %s", text, name);
	return text;
}

/*
 * Return the text ", columns => ARRAY[...]" with the likely loose references, or "" if there are
 * none.
 */
static const char *
columns_argument(const CvgLooseReferences *loose)
{
	List	   *constants = NIL;

	foreach_ptr(char, name, loose->likely)
		constants = lappend(constants, quote_literal_cstr(name));
	return constants != NIL ? psprintf(", columns => ARRAY[%s]", join_with_commas(constants)) : "";
}

/*
 * Return the sentences that warn of loose references, to be appended to the meaning of a choice.
 * Each begins with the period that ends the sentence before it.
 */
static const char *
loose_reference_notes(const CvgLooseReferences *loose)
{
	const char *text = "";

	if (loose->likely != NIL)
		text = ". The columns in the argument \"columns\" have no foreign key, but their names "
			   "suggest that they refer to this table";
	if (loose->possible != NIL)
		text = psprintf("%s. The same key value also occurs in %s. If such a column refers to this "
						"table, add it to the argument \"columns\", or else it keeps the old key",
						text, join_with_commas(loose->possible));
	if (!loose->is_complete)
		text = psprintf("%s. Not all tables were searched for references without a foreign key",
						text);
	return text;
}

/* ----------------------------------------------------------------
 *		Quarantined and lost rows
 * ----------------------------------------------------------------
 */

/*
 * Offer to restore a row with values that avoid its blockers, if we find some.  "premise" begins
 * the sentence that says when that is right.  The choice is proven only if two sequences have
 * generated the key, a new key is the only change, and no loose reference can exist.
 */
static void
offer_other_values(CvgOffer *offer, const Candidate *c, List *blockers, const char *premise)
{
	const CvgLooseReferences *loose = c->loose;
	CvgFreeValues found;
	bool		has_loose;

	if (!cvg_find_free_values(c->values, c->row, c->key, blockers, &found))
		return;
	has_loose = found.changes_key && (loose->likely != NIL || loose->possible != NIL);
	cvg_offer(offer, (CvgChoice) {
		c->key, "restore",
		psprintf("%s, bring it back with %s%s:", premise,
				 found.only_draws_key ? "a new key" : "another value, such as this one",
				 found.changes_key ? loose_reference_notes(loose) : ""),
		psprintf("%sSELECT converge.restore%s(%s, %s, %s%s);", found.updates,
				 has_loose ? "_with_references" : "", offer->table, quote_literal_cstr(c->key),
				 quote_literal_cstr(found.changes), has_loose ? columns_argument(loose) : ""),
		c->has_collided && found.only_draws_key && !has_loose && loose->is_complete,
		.removes = true
	});
}

/*
 * Selects the changes with which to restore a row of table $1 that has the key $2, as JSON, and
 * whether they are the values that it had here before it was quarantined.  They are for the columns
 * that its error names, or else for all in which it differs from that version.
 */
static const char valid_values_query[] =
"WITH q AS (SELECT * FROM converge.quarantined_rows"
"     WHERE \"table\" = $1 AND COALESCE(key, \"row\") = $2::jsonb LIMIT 1),"
"   met AS (SELECT id, decision, local_row FROM converge.conflicts c"
"     WHERE c.table = $1::regclass::text AND key = $2::jsonb),"
"   earlier AS (SELECT local_row FROM met"
"     WHERE id > ALL (SELECT id FROM met WHERE decision <> 'set_aside') ORDER BY id LIMIT 1),"
"   columns AS (SELECT c.name, q.row -> c.name AS now, (TABLE earlier) -> c.name AS was,"
"       c.attnotnull AND q.row ->> c.name IS NULL"
"         OR starts_with(q.detail, format('column \"%s\":', c.name))"
"         OR EXISTS (SELECT FROM pg_constraint k WHERE k.conrelid = $1"
"           AND k.conname = q.detail::name AND c.attnum = ANY (k.conkey)) AS is_named"
"     FROM q, converge_internal.judged_columns c WHERE c.relid = $1)"
" SELECT COALESCE(jsonb_object_agg(name, COALESCE(was, now)), '{}'), bool_or(was <> now)"
" FROM columns WHERE CASE WHEN true IN (SELECT is_named FROM columns) THEN is_named"
"   ELSE was <> now END";

/* Offer to restore a quarantined row with other values in some columns. */
static void
offer_valid_values(CvgOffer *offer, const Candidate *c)
{
	CvgColumnText *found = linitial(cvg_catalog_rows(valid_values_query,
													 RelationGetRelid(offer->relation), c->key));

	cvg_offer(offer, (CvgChoice) {
		c->key, "restore",
		psprintf("If row %s is needed, bring it back with valid values%s:", c->key,
				 found[1] != NULL && found[1][0] == 't' ?
				 ", such as those that it had on this node before" :
				 ", which you have to put into the last argument"),
		psprintf("SELECT converge.restore(%s, %s, %s);", offer->table, quote_literal_cstr(c->key),
				 quote_literal_cstr(found[0])),
		.removes = true
	});
}

/* Do two rows differ outside their key? */
static bool
has_other_values(const CvgRowTexts *a, const CvgRowTexts *b)
{
	Bitmapset  *key = cvg_identifying_columns(a->relid);

	for (int i = 1; i <= a->natts; i++)
	{
		if (a->known[i] && !bms_is_member(i, key) && !cvg_texts_agree(a, b, i))
			return true;
	}
	return false;
}

/*
 * Offer to merge a quarantined row into its blocker with converge.unite(), and to keep both rows
 * with converge.restore().  arg is the Candidate.
 */
static void
offer_for_duplicate(CvgOffer *offer, void *arg)
{
	const Candidate *c = arg;
	List	   *blockers = cvg_find_blockers(c->row, c->values->indexes);
	CvgRowTexts *kept = cvg_sole_blocker(blockers);
	AttrNumber	split_column = cvg_table_access(c->row->relid).split_column;

	/* a blocker with the row's own key is a newer version of it, and the two will be merged */
	if (blockers == NIL || cvg_is_superseded(c->row, blockers))
		return;

	/* the rows of two shops never describe the same thing */
	if (kept != NULL && split_column != 0 && !cvg_texts_agree(c->row, kept, split_column))
		kept = NULL;
	if (kept != NULL)
		cvg_offer(offer, (CvgChoice) {
			c->key, "unite",
			psprintf("If rows %s and %s describe the same thing, keep only the second, and make "
					 "all references point to it%s:", c->key,
					 cvg_json_text(cvg_row_jsonb(kept, cvg_identifying_columns(kept->relid))),
					 loose_reference_notes(c->loose)),
			psprintf("SELECT converge.unite(%s, %s%s);", offer->table, quote_literal_cstr(c->key),
					 columns_argument(c->loose)),
			.removes = true
		});
	if (kept != NULL && has_other_values(c->row, kept))
		cvg_offer(offer, (CvgChoice) {
			c->key, "unite_latest",
			psprintf("If row %s is such a duplicate, and the later value of each column is right, "
					 "as after an upsert:", c->key),
			psprintf("SELECT converge.unite_latest(%s, %s%s);", offer->table,
					 quote_literal_cstr(c->key), columns_argument(c->loose)),
			.removes = true
		});
	offer_other_values(offer, c, blockers,
					   psprintf("If row %s describes something else and is needed too", c->key));
}

/* Offer to restore a quarantined row, unless that was just offered.  arg is the Candidate. */
static void
offer_way_back(CvgOffer *offer, void *arg)
{
	const Candidate *c = arg;
	const CvgChoice *last = offer->choices != NIL ? llast(offer->choices) : NULL;

	if (last == NULL || last->code != offer->code || strcmp(last->name, "restore") != 0)
		offer_valid_values(offer, c);
}

/* Offer to restore a row that a conflict has replaced or deleted.  arg is the Candidate. */
static void
offer_for_lost_row(CvgOffer *offer, void *arg)
{
	const Candidate *c = arg;
	List	   *blockers = cvg_find_blockers(c->row, c->values->indexes);
	const char *premise = c->was_deleted ?
		psprintf("If row %s should not have been deleted", c->key) :
		psprintf("If the two inserts with key %s were meant as different rows, and the lost row is "
				 "needed", c->key);

	if (blockers == NIL)
		cvg_offer(offer, (CvgChoice) {
			c->key, "restore", psprintf("%s, bring it back:", premise),
			psprintf("SELECT converge.restore(%s, %s);", offer->table, quote_literal_cstr(c->key))
		});
	else if (!c->was_deleted || !cvg_is_superseded(c->row, blockers))
		offer_other_values(offer, c, blockers, premise);
}

/*
 * Set up what a list of Candidates shares: the search for unused values, and the loose references
 * to them.  No reference can be older than first_written.
 */
static void
prepare_candidates(const CvgOffer *offer, List *candidates, TimestampTz first_written)
{
	Oid			relid = RelationGetRelid(offer->relation);
	CvgValueSearch *values = palloc_object(CvgValueSearch);
	CvgLooseReferences *loose = palloc_object(CvgLooseReferences);
	List	   *rows = NIL;

	if (candidates == NIL)
		return;
	foreach_ptr(Candidate, c, candidates)
	{
		rows = lappend(rows, c->row);
		c->values = values;
		c->loose = loose;
	}
	*values = (CvgValueSearch) {offer->relation, cvg_unique_indexes(relid), CurrentMemoryContext};
	*loose = cvg_find_loose_references(relid, rows, first_written);
}

/* Return the Candidates for which check() prints choices, or all for converge.choices(). */
static List *
wanted_candidates(const CvgOffer *offer, List *candidates)
{
	return offer->is_brief ? list_truncate(candidates, CVG_BRIEF_ROWS) : candidates;
}

/* Offer the choices for the finding rows_quarantined: merge, restore or discard each row. */
void
cvg_offer_for_quarantined(CvgOffer *offer, void *arg)
{
	TimestampTz first_written = DT_NOEND;
	List	   *candidates = NIL;

	foreach_ptr(CvgQuarantinedRow, row, cvg_quarantined_rows(offer->relation, (Datum) 0, MAX_ROWS))
	{
		Candidate  *c = palloc_object(Candidate);

		*c = (Candidate) {cvg_json_text(row->key), cvg_quarantined_texts(row)};
		candidates = lappend(candidates, c);
		first_written = Min(first_written, (TimestampTz) cvg_rowstate_born_at(row->shelved.state));
	}
	prepare_candidates(offer, candidates, first_written);
	foreach_ptr(Candidate, c, wanted_candidates(offer, candidates))
	{
		offer->row = c->row;
		cvg_try_offer(offer, offer_for_duplicate, c);
		cvg_try_offer(offer, offer_way_back, c);
		cvg_offer(offer, (CvgChoice) {
			c->key, "discard",
			psprintf("If nobody needs row %s, remove it permanently. No copy is kept in "
					 "converge.losses, and rows that refer to it become orphans:", c->key),
			psprintf("SELECT converge.discard(%s, %s);", offer->table, quote_literal_cstr(c->key)),
			.removes = true
		});
	}
}

/* Columns of lost_rows_query. */
enum
{
	LOST_KEY,
	LOST_TEXTS,
	LOST_WAS_DELETED,
	LOST_HAS_COLLIDED,
	LOST_WRITTEN_AT
};

/*
 * Selects the replaced and deleted rows of table $1 whose loss is not acknowledged.
 * converge.restore() takes the first such loss of a key, so later ones are left out until that is
 * resolved.
 */
static const char lost_rows_query[] =
"SELECT identity, texts, kind = 'deleted', id IN (SELECT c.id "
"FROM converge_internal.collided_rows c"
"     WHERE c.relid = $1), written_at"
" FROM (SELECT DISTINCT ON (identity) * FROM converge_internal.lost_rows WHERE relid = $1"
"   AND NOT acknowledged AND kind IN ('replaced', 'deleted') ORDER BY identity, id) l"
" ORDER BY id LIMIT " CppAsString2(MAX_ROWS);

/* Return the Candidates among the losses that nobody has acknowledged. */
static List *
lost_candidates(const CvgOffer *offer)
{
	Oid			relid = RelationGetRelid(offer->relation);
	TimestampTz first_written = DT_NOEND;
	List	   *candidates = NIL;

	foreach_ptr(CvgColumnText, row, cvg_catalog_rows(lost_rows_query, relid, NULL))
	{
		Candidate  *c = palloc_object(Candidate);
		Datum		texts = OidInputFunctionCall(F_ARRAY_IN, row[LOST_TEXTS], TEXTOID, -1);
		Datum		written = OidInputFunctionCall(F_TIMESTAMPTZ_IN, row[LOST_WRITTEN_AT],
												   TIMESTAMPTZOID, -1);

		*c = (Candidate) {row[LOST_KEY], cvg_texts_from_array(relid, texts),
						  row[LOST_WAS_DELETED][0] == 't', row[LOST_HAS_COLLIDED][0] == 't'};
		candidates = lappend(candidates, c);
		first_written = Min(first_written, DatumGetTimestampTz(written));
	}
	prepare_candidates(offer, candidates, first_written);
	return candidates;
}

/*
 * Selects the nodes whose updates of a CRDT column of table $1 have arrived after it got another
 * type.  Such an update is recorded like a value for a dropped column.
 */
static const char unconverted_query[] =
"SELECT DISTINCT split_part(l.lost_by, '~', 1) FROM converge.losses l"
" WHERE l.table = $1 AND l.kind = 'column_dropped' AND NOT l.acknowledged"
"   AND l.lost ?| ARRAY(SELECT name FROM converge_internal.retyped_columns WHERE relid = $1)"
" ORDER BY 1";

/* Offer to take the rows of such a node, which has converted its own values with those updates. */
static void
offer_for_unconverted(CvgOffer *offer, void *arg)
{
	foreach_ptr(CvgColumnText, row,
				cvg_catalog_rows(unconverted_query, RelationGetRelid(offer->relation), NULL))
		cvg_offer(offer, (CvgChoice) {
			NULL, "repair",
			psprintf("Node \"%s\" has updated a CRDT column while its type was changed, and only "
					 "that node has the result. Correct rows that were written since with UPDATE. "
					 "For the others, take its values:", row[0]),
			psprintf("SELECT converge.repair(%s, %s, keep => 'there');", offer->table,
					 quote_literal_cstr(row[0]))
		});
}

/*
 * Selects the misdirected rows of table $1: the key, the values that refer to the repaired parent,
 * those as assignments, and the condition that the row is still as it has arrived.
 */
static const char misdirected_query[] =
"SELECT l.key, l.lost, string_agg(format('%I = %L', v.key, v.value), ', '),"
"   converge_internal.key_condition(l.key || jsonb_object_agg(v.key, l.kept -> v.key))"
" FROM converge.losses l, jsonb_each_text(l.lost) v"
" WHERE l.table = $1 AND l.kind = 'misdirected' AND NOT l.acknowledged AND l.key IS NOT NULL"
" GROUP BY l.id, l.key, l.lost ORDER BY l.id";

/* Offer to point each row that has missed a repair of its parent to that parent. */
static void
offer_for_misdirected(CvgOffer *offer, void *arg)
{
	Oid			relid = RelationGetRelid(offer->relation);
	int			left = offer->is_brief ? CVG_BRIEF_ROWS : MAX_ROWS;

	foreach_ptr(CvgColumnText, row, cvg_catalog_rows(misdirected_query, relid, NULL))
	{
		if (cvg_sql(psprintf("SELECT FROM %s WHERE %s", cvg_own_rows(relid), row[3]), "") == 0)
			continue;
		cvg_offer(offer, (CvgChoice) {
			row[0], "follow",
			psprintf("Row %s arrived after a repair had changed its parent to %s. If it belongs "
					 "to that parent, make it follow:", row[0], row[1]),
			psprintf("UPDATE %s SET %s WHERE %s;", cvg_qualified_name(relid), row[2], row[3])
		});
		if (--left == 0)
			return;
	}
}

/*
 * Offer the choices for the finding data_lost: restore each lost row, give a column a strategy, or
 * acknowledge the losses.  Acknowledging changes no data, but it ends the other choices for the
 * table's losses.  So it counts as proven only if there is no row to restore and no number to
 * correct.
 */
void
cvg_offer_for_losses(CvgOffer *offer, void *arg)
{
	Oid			relid = RelationGetRelid(offer->relation);
	char	   *last = cvg_trusted_text("SELECT max(id) FROM converge.losses"
										" WHERE \"table\" = $1 AND NOT acknowledged", "o", relid);
	List	   *candidates = NIL;
	int			nchoices = list_length(offer->choices);
	bool		is_proven;

	if (last == NULL)
		return;

	/* in the table of a migration tool, two rows with one key record the same migration */
	if (cvg_registration_find(relid, NULL) && !cvg_is_migration_table(relid))
		candidates = lost_candidates(offer);
	foreach_ptr(Candidate, c, wanted_candidates(offer, candidates))
	{
		offer->row = c->row;
		cvg_try_offer(offer, offer_for_lost_row, c);
	}
	offer->row = NULL;
	cvg_try_offer(offer, cvg_offer_for_office, NULL);
	cvg_try_offer(offer, cvg_offer_for_moved, NULL);
	cvg_try_offer(offer, offer_for_misdirected, NULL);
	cvg_try_offer(offer, cvg_offer_for_revived, NULL);
	cvg_try_offer(offer, offer_for_unconverted, NULL);
	cvg_try_offer(offer, cvg_offer_for_other_numbers, NULL);
	is_proven = candidates == NIL && list_length(offer->choices) == nchoices &&
		cvg_would_offer(offer, cvg_offer_for_numbers) == NIL &&
		cvg_would_offer(offer, cvg_offer_for_seeds) == NIL;
	cvg_try_offer(offer, cvg_offer_for_collections, NULL);
	cvg_offer(offer, (CvgChoice) {
		NULL, "acknowledge",
		"If the table is right as it is now, mark its losses as reviewed, which ends this warning. "
		"The second argument is the id of the latest loss:",
		psprintf("SELECT * FROM converge.acknowledge(%s, %s);", offer->table, last), is_proven
	});
}

/* ----------------------------------------------------------------
 *		Orphans
 * ----------------------------------------------------------------
 */

/*
 * Offer the choices for the finding rows_orphaned: for each violated foreign key, restore the
 * parents or delete the orphans.  Both commands leave out the rows whose parent is only
 * quarantined, and are not offered if there are no others.  A parent that has moved is not
 * restored, but followed.
 */
void
cvg_offer_for_orphans(CvgOffer *offer, void *arg)
{
	foreach_ptr(CvgOrphanKey, key, cvg_orphan_keys(RelationGetRelid(offer->relation)))
	{
		Oid			parent = cvg_root_table(key->parent);
		ErrorData  *error;
		const char *missing = psprintf("SELECT DISTINCT parent_key FROM converge.orphans(%s) WHERE "
									   "foreign_key = %s AND finding = 'missing'",
									   quote_literal_cstr(cvg_qualified_name(key->table)),
									   quote_literal_cstr(key->name));
		const char *deleted = missing;
		List	   *moved;

		/* a subject comes from check(), which has already found that key violated */
		if (offer->subject != NULL ? strcmp(offer->subject, key->name) != 0 :
			!cvg_has_orphans(key, &error))
			continue;

		/* check() reads no large table, and the commands do nothing if no parent is missing */
		if (cvg_shelf_maybe_quarantined(parent, NULL) &&
			(offer->subject == NULL || cvg_orphan_key_is_small(key)) &&
			cvg_sql(psprintf("%s LIMIT 1", missing), "") == 0)
			continue;
		moved = cvg_offer_to_follow(offer, key);
		if (moved != NIL)
			deleted = psprintf("%s AND parent_key <> ALL (%s)", missing,
							   quote_literal_cstr(cvg_array_text(moved)));
		if (cvg_registration_find(parent, NULL) &&
			(moved == NIL || !cvg_orphan_key_is_small(key) ||
			 cvg_sql(psprintf("%s LIMIT 1", deleted), "") > 0))
			cvg_offer(offer, (CvgChoice) {
				key->name, "restore",
				"If the parents should not have been deleted, bring them back as they were:",
				psprintf("SELECT converge.restore(%s, parent_key) FROM (%s) o;",
						 quote_literal_cstr(cvg_qualified_name(parent)), deleted),
				.tables = list_make1_oid(parent)
			});
		cvg_offer(offer, (CvgChoice) {
			key->name, "delete",
			"If the orphans should have been deleted with their parents, delete them permanently:",
			psprintf("DELETE FROM %s c WHERE jsonb_build_object(%s) IN (%s);",
					 cvg_own_rows(key->table), key->parent_key, missing),
			.removes = true
		});
	}
}
