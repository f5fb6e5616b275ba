/*-------------------------------------------------------------------------
 *
 * choices.c
 *	  converge.choices(), and the lines in which check() and advise() print the choices.
 *
 * A *choice* is one way to resolve a conflict: a command, and a sentence that says when it is
 * right.  It is *proven* if constraints or recorded conflicts show that it is right (offer.h).  A
 * *finding* is one kind of problem that check() reports, and has a code.  The *subject* of a choice
 * is the row, column or foreign key that it is about.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "api/mend/choices.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "node/sql/user_settings.h"
#include "storage/lmgr.h"
#include "storage/quarantine/branch_repairs.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/*
 * The findings that have choices, in the order in which they are best decided: a number that two
 * nodes have inserted or changed concurrently; rows that are kept outside their table because they
 * violate a constraint; rows without a parent; and last the *losses*, values or rows that conflicts
 * have overwritten, whose warning the user may acknowledge.
 */
static const struct
{
	const char *code;
	CvgOfferFn	fn;
}			findings[] = {
	{"counted_twice", cvg_offer_for_seeds},
	{"number_lost", cvg_offer_for_numbers},
	{"rows_quarantined", cvg_offer_for_quarantined},
	{"rows_orphaned", cvg_offer_for_orphans},
	{"data_lost", cvg_offer_for_losses}
};

/*
 * Return the CvgChoices of a table.  If "code" is NULL, these are all choices.  Otherwise they are
 * the brief list that check() prints for that finding, and for "subject" unless that is NULL.
 *
 * The table's functions may run, so we work as its owner.  Forced policies of the owner's tables
 * are lifted only if they do not apply to the caller either.
 */
static List *
collect_choices(Relation relation, const char *code, const char *subject)
{
	CvgOffer	offer = {relation,
						 quote_literal_cstr(cvg_qualified_name(RelationGetRelid(relation))),
						 .subject = subject, .is_brief = code != NULL,
						 .mcxt = CurrentMemoryContext};
	CvgAsOwner	outer = cvg_as_owner_of(relation, CVG_ALL_SETTINGS);

	Assert(CheckRelationLockedByMe(relation, AccessShareLock, true));
	if (!has_bypassrls_privilege(outer.user))
		cvg_obey_policies(&outer);
	cvg_pin_input_formats(&outer.nest);

	/* the second argument skips the setting: only check() must not wait for locks */
	cvg_pin_setting(&outer.nest, !offer.is_brief, "lock_timeout", "10ms");
	cvg_pin_setting(&outer.nest, false, "jit", "off");
	for (int i = 0; i < lengthof(findings); i++)
	{
		offer.code = findings[i].code;
		offer.row = NULL;
		if (code == NULL || strcmp(code, offer.code) == 0)
			cvg_try_offer(&offer, findings[i].fn, NULL);
	}
	cvg_as_owner_end(&outer);
	return offer.choices;
}

/* converge.choices(table): list all choices for a table. */
CVG_FUNCTION(choices)
{
	Relation	relation = cvg_open_own_table(PG_GETARG_OID(0), AccessShareLock);
	CvgRegistration registration;

	cvg_check_owner_of_all_rows(RelationGetRelid(relation));
	cvg_check_registered(RelationGetRelid(relation), &registration);
	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgChoice, choice, collect_choices(relation, NULL, NULL))
		cvg_put_row(fcinfo, cvg_col_text(choice->code), cvg_col_text(choice->subject),
					cvg_col_text(choice->name), cvg_col_text(choice->meaning),
					cvg_col_text(choice->command), cvg_col_bool(choice->is_proven));
	relation_close(relation, NoLock);
	return (Datum) 0;
}

/*
 * Append the choices that are not proven, each as a line with its meaning and one with its command.
 * To keep a finding short, they are only those of the first subject and of the whole table.
 */
static void
append_choices(StringInfo lines, List *choices, Oid relid)
{
	const char *first = NULL;
	bool		has_more = false;

	foreach_ptr(CvgChoice, choice, choices)
	{
		if (choice->is_proven)
			continue;
		first = first != NULL ? first : choice->subject;
		if (choice->subject != NULL && strcmp(choice->subject, first) != 0)
			has_more = true;
		else
			appendStringInfo(lines, "\n%s\n%s", choice->meaning, choice->command);
	}
	if (has_more)
		appendStringInfo(lines, "\nThis query lists the choices for the other rows:\n"
						 "SELECT subject, choice, command FROM converge.choices(%s);",
						 quote_literal_cstr(cvg_qualified_name(relid)));
}

/*
 * converge_internal.printed_choices(table, code, subject): return two texts for one finding: its
 * proven commands, and the lines that describe its other choices.  They show keys and values, so
 * both are null unless the caller owns the table and sees all rows.  They are also null while the
 * table is locked, since check() waits for no migration.
 */
CVG_FUNCTION(printed_choices)
{
	Oid			relid = PG_GETARG_OID(0);
	char	   *subject = text_to_cstring(PG_GETARG_TEXT_PP(2));
	List	   *choices = NIL;
	CvgChoice	office;
	StringInfoData proven;
	StringInfoData lines;

	if (ConditionalLockRelationOid(relid, AccessShareLock) && get_rel_name(relid) != NULL &&
		cvg_class_ownercheck(relid, GetUserId()) && !cvg_rows_are_hidden(relid))
	{
		Relation	relation = relation_open(relid, NoLock);

		choices = collect_choices(relation, text_to_cstring(PG_GETARG_TEXT_PP(1)),
								  subject[0] != '\0' ? subject : NULL);
		relation_close(relation, NoLock);
	}
	else if (cvg_own_branch() != NULL && get_rel_name(relid) != NULL && !cvg_may_remove_rows(relid))
	{
		/* without lines, the finding would name the functions for all repairs */
		office = cvg_office_choice(quote_literal_cstr(cvg_qualified_name(relid)));
		choices = list_make1(&office);
	}
	initStringInfo(&proven);
	initStringInfo(&lines);
	foreach_ptr(CvgChoice, choice, choices)
	{
		if (choice->is_proven)
			appendStringInfo(&proven, "%s%s", proven.len > 0 ? " " : "", choice->command);
	}
	append_choices(&lines, choices, relid);
	return cvg_return_row(fcinfo, cvg_col_text(proven.data), cvg_col_text(lines.data));
}
