/*-------------------------------------------------------------------------
 *
 * branch_choices.c
 *	  The statements with which an office can repeat what a copy has taken from a branch.
 *
 * group/branch/fates.c records these losses.  The branch may not write most of their rows, so the
 * statements are for a person to carry over.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/choices.h"
#include "api/mend/row_sql.h"
#include "catalog/pg_type.h"
#include "node/catalog/losses.h"
#include "node/catalog/terms.h"
#include "storage/table/label_sources.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/rel.h"

/* Return the statement that gives a row these values, whether or not it exists. */
static char *
upsert_statement(Relation relation, const CvgRowTexts *row)
{
	Bitmapset  *key = cvg_identifying_columns(row->relid);
	StringInfo	names = makeStringInfo();
	StringInfo	values = makeStringInfo();
	StringInfo	keys = makeStringInfo();
	StringInfo	updates = makeStringInfo();

	for (int i = 1; i <= row->natts; i++)
	{
		const char *name = row->known[i] ? cvg_column_name(row->relid, i) : NULL;

		if (name == NULL)
			continue;
		appendStringInfo(names, "%s%s", names->len > 0 ? ", " : "", name);
		appendStringInfo(values, "%s%s", values->len > 0 ? ", " : "", cvg_value_constant(row, i));
		if (bms_is_member(i, key))
			appendStringInfo(keys, "%s%s", keys->len > 0 ? ", " : "", name);
		else if (TupleDescAttr(RelationGetDescr(relation), i - 1)->attidentity !=
				 ATTRIBUTE_IDENTITY_ALWAYS)
			appendStringInfo(updates, "%s%s = excluded.%s", updates->len > 0 ? ", " : "", name,
							 name);
	}
	return psprintf("INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)%s;",
					cvg_qualified_name(row->relid), names->data, values->data,
					keys->len == 0 ? "" : updates->len == 0 ? " ON CONFLICT DO NOTHING" :
					psprintf(" ON CONFLICT (%s) DO UPDATE SET %s", keys->data, updates->data));
}

/* Return the columns that say whose a row is: the split column, and the sources of a label. */
static Bitmapset *
owning_columns(Oid relid)
{
	CvgAccess	access = cvg_table_access(relid);
	const CvgLabelSources *sources = access.is_label ? cvg_label_sources_of(relid) : NULL;
	Bitmapset  *columns = bms_make_singleton(access.split_column);

	if (sources != NULL)
		columns = bms_add_member(bms_add_member(columns, sources->by), sources->reader);
	foreach_ptr(CvgLabelLink, link, sources != NULL ? sources->links : NIL)
	{
		for (int i = 0; i < link->ncolumns; i++)
			columns = bms_add_member(columns, link->columns[i]);
	}
	return columns;
}

/*
 * Return the statement that moves the office's version of a row to this row's key, followed by a
 * space.  That is "" unless "about" has a tag; see cvg_loss_of_copied_row().
 */
static char *
move_statement(const CvgRowTexts *row, const char *about)
{
	Bitmapset  *key = cvg_identifying_columns(row->relid);
	Bitmapset  *owning = owning_columns(row->relid);
	StringInfo	sets = makeStringInfo();
	StringInfo	terms = makeStringInfo();

	if (about == NULL || (about[0] != CVG_COPIED_MOVED && about[0] != CVG_COPIED_RENAMED))
		return "";
	for (int i = 1; i <= row->natts; i++)
	{
		char	   *pair = !(bms_is_member(i, key) || bms_is_member(i, owning)) || !row->known[i] ?
			NULL :
			psprintf("%s = %s", cvg_column_name(row->relid, i), cvg_value_constant(row, i));

		if (pair != NULL && (bms_is_member(i, owning) || about[0] == CVG_COPIED_RENAMED))
			appendStringInfo(sets, "%s%s", sets->len > 0 ? ", " : "", pair);
		else if (pair != NULL)
			appendStringInfo(terms, "%s AND ", pair);
	}
	return sets->len == 0 ? "" :
		psprintf("UPDATE %s c SET %s WHERE %s"
				 "converge_internal.move_tag(converge_internal.state(c.*)) = %s; ",
				 cvg_qualified_name(row->relid), sets->data, terms->data,
				 quote_literal_cstr(about + 1));
}

void
cvg_offer_for_office(CvgOffer *offer, void *arg)
{
	Oid			relid = RelationGetRelid(offer->relation);
	List	   *losses = cvg_own_branch() == NULL ? NIL :
		cvg_losses_to_copies(relid, offer->is_brief ? 1 : PG_INT32_MAX);

	/* whole rows are too long for a finding */
	if (offer->is_brief && losses != NIL)
		cvg_offer(offer, (CvgChoice) {
			NULL, "office",
			"If a lost write is needed, run its statement at an office. This query lists them:",
			psprintf("SELECT command FROM converge.choices(%s) WHERE choice = 'office';",
					 offer->table)
		});
	foreach_ptr(CvgColumnText, loss, offer->is_brief ? NIL : losses)
	{
		CvgRowTexts *row = loss[1] == NULL ? NULL :
			cvg_texts_from_array(relid, OidInputFunctionCall(F_ARRAY_IN, loss[1], TEXTOID, -1));

		if (row != NULL)
			cvg_offer(offer, (CvgChoice) {
				loss[0], "office",
				psprintf("If row %s is needed as this branch had it, run this at an office:",
						 loss[0]),
				psprintf("%s%s", move_statement(row, loss[3]),
						 upsert_statement(offer->relation, row))
			});
		else if (loss[2] != NULL && loss[3] != NULL && loss[3][0] == CVG_COPIED_ERASED)
			cvg_offer(offer, (CvgChoice) {
				loss[0], "office",
				psprintf("Row %s had been erased. To erase it again, run this at an office:",
						 loss[0]),
				psprintf("DELETE FROM %s WHERE %s; SELECT converge.erase(%s, %s);",
						 cvg_qualified_name(relid), loss[2],
						 quote_literal_cstr(cvg_qualified_name(relid)), quote_literal_cstr(loss[0]))
			});
		else if (loss[2] != NULL)
			cvg_offer(offer, (CvgChoice) {
				loss[0], "office",
				psprintf("If row %s should stay deleted, run this at an office:", loss[0]),
				psprintf("DELETE FROM %s WHERE %s;", cvg_qualified_name(relid), loss[2])
			});
	}
}
