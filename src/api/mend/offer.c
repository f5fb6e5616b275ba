/*-------------------------------------------------------------------------
 *
 * offer.c
 *	  Collecting the choices that check() offers for the conflicts of a table.
 *
 * A *choice* is one way to resolve a conflict: a command, and a sentence that says when it is
 * right.  A *finding* is one kind of problem that check() reports.  choices.c starts the
 * collection, and the files *_choices.c add to it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/offer.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/replicate/split_tables.h"
#include "storage/quarantine/branch_repairs.h"
#include "utils/rel.h"

/* The arguments of run_call(). */
typedef struct OfferCall
{
	CvgOffer   *offer;
	CvgOfferFn	fn;
	void	   *arg;
} OfferCall;

/* May this branch write a row of a table, or each that it reads if "row" is NULL? */
static bool
may_write(Oid relid, const CvgRowTexts *row)
{
	CvgAccess	access = cvg_table_access(relid);

	if (access.write == CVG_REACH_OWN && row != NULL && row->relid == relid &&
		row->values[access.split_column] != NULL)
		return cvg_branch_owns(cvg_own_branch(), &access, cvg_split_type_of(relid),
							   row->values[access.split_column]);
	return access.write != CVG_REACH_NONE && access.write == access.read && !access.has_reader &&
		access.nulls != CVG_NULLS_READ;
}

/* May this node run the command of a choice? */
static bool
may_follow(const CvgOffer *offer, const CvgChoice *choice)
{
	if (cvg_own_branch() == NULL || strcmp(choice->name, "acknowledge") == 0 ||
		strcmp(choice->name, "office") == 0)
		return true;
	foreach_oid(relid, choice->tables != NIL ? choice->tables :
				list_make1_oid(RelationGetRelid(offer->relation)))
	{
		if (!may_write(relid, offer->row) || (choice->removes && !cvg_may_remove_rows(relid)))
			return false;
	}
	return !cvg_needs_office(choice->command);
}

CvgChoice
cvg_office_choice(const char *table)
{
	return (CvgChoice) {
		NULL, "office",
		"This branch may not make all repairs of the table. At an office, this query lists them:",
		psprintf("SELECT subject, choice, command FROM converge.choices(%s);", table)
	};
}

void
cvg_offer(CvgOffer *offer, CvgChoice choice)
{
	MemoryContext outer;
	CvgChoice  *copy;

	Assert(offer->code != NULL);
	if (!may_follow(offer, &choice))
	{
		choice = cvg_office_choice(offer->table);
		foreach_ptr(CvgChoice, other, offer->choices)
		{
			if (other->code == offer->code && strcmp(other->name, choice.name) == 0)
				return;
		}
	}
	outer = MemoryContextSwitchTo(offer->mcxt);
	copy = palloc_object(CvgChoice);
	*copy = (CvgChoice) {choice.subject != NULL ? pstrdup(choice.subject) : NULL,
						 pstrdup(choice.name), pstrdup(choice.meaning), pstrdup(choice.command),
						 choice.is_proven, offer->code};
	offer->choices = lappend(offer->choices, copy);
	MemoryContextSwitchTo(outer);
}

/* Run a CvgOfferFn with SPI connected.  arg is an OfferCall. */
static void
run_call(void *arg)
{
	OfferCall  *call = arg;

	SPI_connect();
	call->fn(call->offer, call->arg);
	SPI_finish();
}

void
cvg_try_offer(CvgOffer *offer, CvgOfferFn fn, void *arg)
{
	ErrorData  *error = cvg_attempt(run_call, &(OfferCall) {offer, fn, arg});

	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		ereport(DEBUG1,
				(errcode(error->sqlerrcode),
				 errmsg("could not work out a choice for table \"%s\": %s",
						RelationGetRelationName(offer->relation), error->message)));
}

List *
cvg_would_offer(const CvgOffer *offer, CvgOfferFn fn)
{
	CvgOffer	other = *offer;

	other.choices = NIL;
	cvg_try_offer(&other, fn, NULL);
	return other.choices;
}
