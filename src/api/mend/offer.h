/*-------------------------------------------------------------------------
 *
 * offer.h
 *	  Collecting the choices that check() offers for the conflicts of a table.
 *
 * The rule is that a name may decide what we ask, but never what we write.  Whether two rows are
 * one thing, or what a number means, is not in the catalogs.  So each way to mend a conflict is a
 * *choice*: a command, and a sentence that says when it is right.  Guesses only decide which
 * choices there are, and their order.  check() prints a command alone only if it is *proven* by
 * constraints or recorded conflicts.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_OFFER_H
#define CVG_MEND_OFFER_H

#include "node/compat.h"

#include "utils/relcache.h"

/* check() works out the choices for so many rows of a finding. */
#define CVG_BRIEF_ROWS	10

/* A row of converge.choices(). */
typedef struct CvgChoice
{
	const char *subject;		/* a row's key, a column or a foreign key; NULL for the table */
	const char *name;
	const char *meaning;
	const char *command;
	bool		is_proven;
	const char *code;			/* of the finding; set by cvg_offer() */
} CvgChoice;

/* The choices for one table. */
typedef struct CvgOffer
{
	Relation	relation;
	const char *table;			/* its qualified name, as a string constant */
	const char *code;			/* of the finding that is being worked on */
	const char *subject;		/* the only one that is wanted, or NULL */
	bool		is_brief;		/* for check(), which needs no more than CVG_BRIEF_ROWS rows */
	MemoryContext mcxt;			/* of the list */
	List	   *choices;
} CvgOffer;

/* Adds choices with cvg_offer().  It runs as the table's owner, with SPI connected. */
typedef void (*CvgOfferFn) (CvgOffer *offer, void *arg);

/* Add a copy of a choice. */
extern void cvg_offer(CvgOffer *offer, CvgChoice choice);

/*
 * Call fn in a subtransaction.  If that fails, as for lack of a privilege on another table, the
 * choices that it has not added yet are left out.
 */
extern void cvg_try_offer(CvgOffer *offer, CvgOfferFn fn, void *arg);

/* Return the choices that fn would add, without adding them. */
extern List *cvg_would_offer(const CvgOffer *offer, CvgOfferFn fn);

#endif							/* CVG_MEND_OFFER_H */
