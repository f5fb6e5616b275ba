/*-------------------------------------------------------------------------
 *
 * revived_choices.c
 *	  The choice to restore the rows that were deleted together with a row that has come back.
 *
 * An update can win over a concurrent delete of its row, such as an order.  The deletes of the
 * order's lines meet no conflict, so the order is back without them.  They may have gone by ON
 * DELETE CASCADE, or by statements of their own before that of the order, as an ORM runs them.  So
 * we look for tombstones that refer to the row, and that the same node has made at about that time.
 * Those that have expired are among the losses (storage/loss/deleted_parents.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/choices.h"
#include "api/mend/row_sql.h"
#include "node/backend/json_fields.h"
#include "node/catalog/losses.h"
#include "node/sql/sql.h"
#include "storage/loss/deleted_parents.h"
#include "storage/loss/foreign_keys.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* check() looks at no more tombstones of a table than this. */
#define BRIEF_TOMBSTONES	100000

/* A row that has come back, and what was deleted with it. */
typedef struct Family
{
	const char *key;			/* JSON */
	CvgDot		deleted;
	List	   *tables;			/* OIDs of those with deleted rows */
	List	   *commands;		/* String nodes that restore them, parents first */
} Family;

/* A row of a family, whose children are looked for. */
typedef struct Member
{
	Family	   *family;
	const CvgRowTexts *row;
} Member;

/* The search for the children that some Members have by one foreign key. */
typedef struct ChildSearch
{
	const CvgForeignKey *key;
	List	   *parents;
	List	   *children;		/* of Member */
} ChildSearch;

/* Return the parent that was deleted at about this time, and to which "row" refers, if given. */
static const Member *
parent_of(const ChildSearch *search, CvgDot deleted, const CvgRowTexts *row)
{
	foreach_ptr(Member, parent, search->parents)
	{
		bool		matches = cvg_deleted_together(parent->family->deleted, deleted);

		foreach_ptr(CvgKeyPair, pair, row != NULL ? search->key->pairs : NIL)
			matches = matches && row->values[pair->referring] != NULL &&
				parent->row->values[pair->referred] != NULL &&
				strcmp(row->values[pair->referring], parent->row->values[pair->referred]) == 0;
		if (matches)
			return parent;
	}
	return NULL;
}

/* CvgDeletedSearch.matches; arg is the ChildSearch. */
static bool
is_child(void *arg, CvgDot deleted, const CvgRowTexts *row)
{
	return parent_of(arg, deleted, row) != NULL;
}

/* CvgDeletedSearch.take: add a row to its family, unless it is in there or back already. */
static void
take_child(void *arg, CvgDot deleted, CvgRowTexts *row)
{
	ChildSearch *search = arg;
	Member	   *child = palloc_object(Member);
	Family	   *family = parent_of(search, deleted, row)->family;
	char	   *key = cvg_json_text(cvg_row_jsonb(row, cvg_identifying_columns(row->relid)));
	String	   *command = makeString(psprintf("SELECT converge.restore(%s, %s);",
											  quote_literal_cstr(cvg_qualified_name(row->relid)),
											  quote_literal_cstr(key)));

	if (list_member(family->commands, command) ||
		cvg_is_superseded(row, cvg_find_blockers(row, cvg_unique_indexes(row->relid))))
		return;
	family->commands = lappend(family->commands, command);
	family->tables = list_append_unique_oid(family->tables, row->relid);
	*child = (Member) {family, row};
	search->children = lappend(search->children, child);
}

/* Find the deleted descendants of some Members of one table. */
static void
find_children(const CvgOffer *offer, Oid relid, List *parents)
{
	check_stack_depth();
	foreach_ptr(CvgForeignKey, key, parents != NIL ? cvg_foreign_keys_to(relid) : NIL)
	{
		ChildSearch search = {key, parents};
		Relation	child;

		/* tombstones show all rows of their table, and restore() finds them by their key */
		if (!cvg_registration_find(key->child, NULL) || cvg_key_columns(key->child) == NIL ||
			!cvg_class_ownercheck(key->child, GetUserId()) || cvg_rows_are_hidden(key->child))
			continue;
		child = table_open(key->child, AccessShareLock);
		cvg_each_deleted_row(child, &(CvgDeletedSearch) {
			is_child, take_child, &search, offer->is_brief ? BRIEF_TOMBSTONES : PG_INT64_MAX
		});
		foreach_ptr(CvgRecordedDelete, expired, cvg_expired_children(key->child))
		{
			CvgRowTexts *row = cvg_texts_from_array(key->child, expired->texts);

			if (is_child(&search, expired->dot, row))
				take_child(&search, expired->dot, row);
		}
		table_close(child, NoLock);
		find_children(offer, key->child, search.children);
	}
}

/* Offer to restore the deleted rows of a family, if it has some. */
static void
offer_for_family(CvgOffer *offer, const Family *family)
{
	const char *tables = NULL;
	StringInfoData commands;

	if (family->commands == NIL)
		return;
	initStringInfo(&commands);
	foreach_ptr(String, command, family->commands)
		appendStringInfo(&commands, "%s%s", commands.len > 0 ? " " : "", strVal(command));
	foreach_oid(relid, family->tables)
		tables = tables == NULL ? cvg_qualified_name(relid) :
			psprintf("%s, %s", tables, cvg_qualified_name(relid));
	cvg_offer(offer, (CvgChoice) {
		family->key, "restore",
		psprintf("If row %s is to stay, bring back the rows of %s that were deleted with it:",
				 family->key, tables),
		commands.data, .tables = family->tables
	});
}

/* Offer the choices for the rows of a table that have come back after a delete. */
void
cvg_offer_for_revived(CvgOffer *offer, void *arg)
{
	Oid			relid = RelationGetRelid(offer->relation);
	List	   *members = NIL;

	if (cvg_foreign_keys_to(relid) == NIL)
		return;
	foreach_ptr(CvgRecordedDelete, undone, cvg_revived_rows(relid, false))
	{
		Family	   *family = palloc_object(Family);
		Member	   *member = palloc_object(Member);
		char	   *condition = undone->key == NULL ? NULL :
			cvg_trusted_text("SELECT converge_internal.key_condition($1::jsonb)", "s", undone->key);

		if (condition == NULL || cvg_sql(psprintf("SELECT COALESCE(c.*) FROM %s c WHERE %s",
												  cvg_own_rows(relid), condition), "") != 1)
			continue;
		*family = (Family) {undone->key, undone->dot};
		*member = (Member) {family, cvg_result_row(relid, SPI_tuptable, 0, 1)};
		members = lappend(members, member);
	}
	find_children(offer, relid, members);
	foreach_ptr(Member, member, members)
		offer_for_family(offer, member->family);
}
