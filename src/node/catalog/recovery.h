/*-------------------------------------------------------------------------
 *
 * recovery.h
 *	  The branches from which this office is recovering, and what they have offered.
 *
 * A branch is *named* when a person gives its name to converge.recover_from().  It has a row in
 * converge.recoveries until it has handed in its rows; group/recovery/course.h has the steps.  Its
 * *offer* (group/branch/offer.h) is in converge.offers.  Only the office of the call has those.
 *
 * All offices must know that a named branch may hand in more than others, since it may connect to
 * any of them.  So its order (orders.h) comes with a note, which no branch gets.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_RECOVERY_H
#define CVG_CATALOG_RECOVERY_H

#include "node/compat.h"

#include "core/base/base.h"

/* The value of converge.notes.kind; schema/notes/note_kinds.h has the fields. */
#define CVG_NAMED_ORDER_NOTE	"named_order"

/* A row of converge.recoveries. */
typedef struct CvgNamedBranch
{
	const char *name;
	CvgStamp	named_at;
	bool		is_ordered;		/* its commands have run here, and it has its order */
	bool		has_offer;		/* it has made one since it was named */
} CvgNamedBranch;

/* Why a recovery does not go on, for the finding recovery_waiting. */
typedef struct CvgDelay
{
	const char *problem;		/* like the primary message of an error; NULL if there is none */
	const char *remedy;
	const char *query;			/* shows the rows that it is about; or NULL */
	const char *details;		/* commands and errors, which not all users may see; or NULL */
	const char *item;			/* the id that converge.settle_migration() would get, or NULL */
} CvgDelay;

/* Name a branch, or start over with one that is named already. */
extern void cvg_recovery_begin(const char *name, CvgStamp at);

/* Record that a named branch has its order, unless it has been named again since. */
extern bool cvg_recovery_note_order(const CvgNamedBranch *branch);

/* Delete the row of a named branch and its offer.  With "at", only if it was named then. */
extern void cvg_recovery_end(const char *name, CvgStamp at);

/* Return the named branches (CvgNamedBranch *), by name. */
extern List *cvg_named_branches(void);

/* Is a branch named, and yet to get its order? */
extern bool cvg_recovery_precedes_order(const char *name);

/* Record what the recovery from a named branch is waiting for. */
extern void cvg_recovery_set_delay(const char *name, CvgDelay delay);

/* Has somebody named a branch after a timestamp, or settled an item that a recovery waits at? */
extern bool cvg_recovery_has_news(CvgStamp after);

/* Does the finding of a recovery mention the id of this command? */
extern bool cvg_recovery_mentions(const char *id);

/* Store the offer of a branch, which is a JSON object. */
extern void cvg_offer_store(const char *name, const char *offer, CvgStamp at);

/* Return the offer of a branch if it was made after a timestamp, or else NULL. */
extern char *cvg_offer_read(const char *name, CvgStamp after);

/* Has a branch an order that it has not followed yet, and that was given to it as a named one? */
extern bool cvg_branch_is_named(const char *name);

#endif							/* CVG_CATALOG_RECOVERY_H */
