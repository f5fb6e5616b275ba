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
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "utils/rel.h"

/* The arguments of run_call(). */
typedef struct OfferCall
{
	CvgOffer   *offer;
	CvgOfferFn	fn;
	void	   *arg;
} OfferCall;

void
cvg_offer(CvgOffer *offer, CvgChoice choice)
{
	MemoryContext outer = MemoryContextSwitchTo(offer->mcxt);
	CvgChoice  *copy = palloc_object(CvgChoice);

	Assert(offer->code != NULL);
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
