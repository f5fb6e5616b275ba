/*-------------------------------------------------------------------------
 *
 * lost_items.h
 *	  The commands, notes and values that named branches have offered, in their old order.
 *
 * An *item* is one of those that this office has never had.  Its *holders* are the named branches
 * whose offers (group/branch/offer.h) have it.  Only they can bring back the rows that went with
 * it.
 *
 * All functions need a transaction, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECOVERY_LOST_ITEMS_H
#define CVG_RECOVERY_LOST_ITEMS_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "node/shmem.h"
#include "schema/notes/notes.h"
#include "schema/notes/record.h"

typedef enum CvgItemKind
{
	CVG_ITEM_COMMAND,
	CVG_ITEM_NOTE,
	CVG_ITEM_VALUES				/* a call of converge.add_branch() */
} CvgItemKind;

typedef struct CvgLostItem
{
	CvgItemKind kind;
	const char *id;				/* for values, the name of the branch, ":" and a timestamp */
	const char *fields;			/* its row, as a JSON object */
	List	   *holders;		/* their names (char *) */
	bool		follows_rows;	/* it is to be taken only once its holders have handed in */
	List	   *erasures;		/* the lost ones (CvgNote *) between the last item and this one */

	/* of a command */
	CvgCommand	command;
	Node	   *stmt;			/* NULL if it cannot be parsed */
	const struct CvgLostItem *migration;	/* the note that ends its transaction, or NULL */
	const CvgStep *step;		/* in that note, or NULL */

	/* of a note */
	CvgNoteRow	row;
	CvgNote		note;
	const CvgRecord *record;	/* if it is that of a migration */

	/* of values */
	const char *branch;
	const char *owns;			/* the literal of a text[] */
} CvgLostItem;

/*
 * Ask a branch for a new offer, which it makes when it next calls.  A branch that is linked makes
 * no such call, so its link is ended.
 */
extern void cvg_ask_for_offer(CvgDb *db, const char *name, bool with_counts);

/*
 * Return a JSON object that has an offer under the name of its branch, besides those of "offers".
 */
extern char *cvg_offers_add(const char *offers, const char *name, const char *offer);

/* Return the items (CvgLostItem *) in such an object that are yet to be taken, the oldest first. */
extern List *cvg_lost_items(const char *offers);

/* Has an item yet to be taken? */
extern bool cvg_item_is_lost(const CvgLostItem *item);

/* Return the relation that a name means in the command of an item, or InvalidOid. */
extern Oid	cvg_item_relation(const CvgLostItem *item, const RangeVar *name);

/* Return the text of a command, or the call that has led to another item; NULL if there is none. */
extern const char *cvg_item_text(const CvgLostItem *item);

/*
 * Return the members that the offers have as removed, and we have not: rows of name and replica id.
 */
extern List *cvg_lost_removals(CvgDb *db, const char *offers);

/* Return the descriptors (CvgDescriptor *) of the tables that have strategies in the offers. */
extern List *cvg_offered_strategies(const char *offers);

#endif							/* CVG_RECOVERY_LOST_ITEMS_H */
