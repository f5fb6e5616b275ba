/*-------------------------------------------------------------------------
 *
 * offer.h
 *	  Collecting the choices that check() offers for the conflicts of a table.
 *
 * Whether two rows describe the same thing, or what a number means, is not in the catalogs.  So
 * each way to resolve a conflict is a *choice*: a command, and a sentence that says when it is
 * right.  Guesses from the names of tables and columns may decide which choices there are, and
 * their order, but never what is written.  check() prints a command as the remedy only if
 * constraints or recorded conflicts prove it right; the choice is then *proven*.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_OFFER_H
#define CVG_MEND_OFFER_H

#include "node/compat.h"

#include "storage/rows/row_texts.h"
#include "utils/relcache.h"

/* check() works out the choices for at most this many rows of a finding. */
#define CVG_BRIEF_ROWS	10

/* A row of converge.choices(). */
typedef struct CvgChoice
{
	const char *subject;		/* a row's key, a column or a foreign key; NULL for the table */
	const char *name;			/* such as "unite" or "restore" */
	const char *meaning;		/* when this choice is right */
	const char *command;		/* SQL */
	bool		is_proven;
	const char *code;			/* of the finding; set by cvg_offer() */
	bool		removes;		/* it removes a row, or changes a value that rows may refer to */
	List	   *tables;			/* the OIDs of those that it writes; NIL: the table of the offer */
} CvgChoice;

/* The choices that are being collected for one table. */
typedef struct CvgOffer
{
	Relation	relation;
	const char *table;			/* its qualified name, as a string constant */
	const char *code;			/* of the finding that is being worked on */
	const char *subject;		/* the only subject that is wanted, or NULL for all */
	const CvgRowTexts *row;		/* the row that is being worked on, if there is one */
	bool		is_brief;		/* for check(), which needs no more than CVG_BRIEF_ROWS rows */
	MemoryContext mcxt;			/* of the list */
	List	   *choices;		/* of CvgChoice */
} CvgOffer;

/* Adds choices with cvg_offer().  It runs as the table's owner, with SPI connected. */
typedef void (*CvgOfferFn) (CvgOffer *offer, void *arg);

/*
 * Append a copy of a choice to offer->choices.  If this node is a branch that may not follow it,
 * append the choice "office" instead, once for each finding.
 */
extern void cvg_offer(CvgOffer *offer, CvgChoice choice);

/* Return the choice "office", which says to choose there.  "table" is a string constant. */
extern CvgChoice cvg_office_choice(const char *table);

/*
 * Call fn in a subtransaction.  If it fails, as for lack of a privilege on another table, the error
 * is logged at DEBUG1, and the choices that fn has added until then stay.
 */
extern void cvg_try_offer(CvgOffer *offer, CvgOfferFn fn, void *arg);

/* Return the choices that fn would add, without adding them. */
extern List *cvg_would_offer(const CvgOffer *offer, CvgOfferFn fn);

#endif							/* CVG_MEND_OFFER_H */
