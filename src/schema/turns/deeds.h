/*-------------------------------------------------------------------------
 *
 * deeds.h
 *	  What a migration and its session have done, as far as the rule of sides asks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_DEEDS_H
#define CVG_TURNS_DEEDS_H

#include "node/compat.h"

#include "core/schema/sides.h"
#include "nodes/nodes.h"
#include "nodes/pg_list.h"

/* The deeds of a transaction, with the table that an error names. */
typedef struct CvgDeeds
{
	CvgSideDeeds what;
	Oid			filled;			/* the table whose rows are at stake, if what.fills */
	Oid			versions;		/* the version table that it writes, or that the session has read */
} CvgDeeds;

/*
 * Return the deeds of this transaction, which is about to commit.  "missed" has the names (String)
 * of the nodes of the other side, and a table that none of them can have does not count.
 * With NIL, return all that may count, which takes no search.
 */
extern CvgDeeds cvg_deeds_of_transaction(List *missed);

/* Likewise for a command that is about to run, as far as its commit would be too late to tell. */
extern CvgDeeds cvg_deeds_of_command(Node *stmt, List *missed);

/*
 * Have the session remember the transaction, if that commits.  "has_begun" says that it records a
 * step on the side that may not deploy.
 */
extern void cvg_deeds_remember(bool has_begun);

#endif							/* CVG_TURNS_DEEDS_H */
