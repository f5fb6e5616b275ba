/*-------------------------------------------------------------------------
 *
 * scope.h
 *	  Suspending a part of what pg_converge normally does, for a while.
 *
 * Our triggers and hooks react to what users do.  When we write rows or run commands ourselves,
 * some of these reactions would be wrong.  A scope says which of them are suspended:
 *
 * 	CVG_SUSPEND(CVG_DDL_TRACKING);
 * 	{
 * 		...
 * 	}
 * 	CVG_END_SCOPE();
 *
 * Scopes nest, may span transactions, and are unwound by an error.  They are built on PG_TRY, so
 * its rules hold: do not leave the block by return, break or goto.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_SCOPE_H
#define CVG_BACKEND_SCOPE_H

#include "node/compat.h"

typedef enum CvgSuspendable
{
	/*
	 * Writes get row states and are captured for the log.  Suspended while changes of other nodes
	 * are applied, which cvg_is_applying() tests for.
	 */
	CVG_CAPTURE = 1 << 0,

	/* A write to a replicated table that is not captured gets a warning, or in apply an error. */
	CVG_UNCAPTURED_CHECK = 1 << 1,

	/* A node that is joining or leaving refuses writes. */
	CVG_WRITE_FENCE = 1 << 2,

	/* Statements wait for the holds of migrations.  Suspended for check(), which tells of them. */
	CVG_HOLDS = 1 << 3,

	/*
	 * Incoming rows are checked against constraints that are NOT VALID or run users' code.
	 * Suspended for rows that are visible on the member of a join, and so must be visible here.
	 */
	CVG_UNPROVEN_CONSTRAINTS = 1 << 4,

	/*
	 * Our event triggers and utility steps follow DDL commands.  Suspended for the commands with
	 * which each node maintains its own tables.
	 */
	CVG_DDL_TRACKING = 1 << 5,

	/*
	 * DDL commands are sent to other nodes.  Suspended inside a replicated command, ours or another
	 * node's: every node runs what is nested in it.
	 */
	CVG_DDL_SENDING = 1 << 6,

	/* DDL is sent only if converge.replicate_ddl is on.  Suspended, it is sent in any case. */
	CVG_DDL_OPT_IN = 1 << 7,

	/* replicate() chooses a key if none is named.  Suspended, the table then has no key. */
	CVG_KEY_CHOICE = 1 << 8,

	/* replicate() shares the table's sequences, gives advice, and notes that a key was named. */
	CVG_REPLICATE_FOLLOW_UP = 1 << 9,

	/*
	 * [] is read as a JSON array for an mvreg, and an unquoted NULL as a null for a gset
	 * (types/crdt_io.c).  Suspended, they mean what they meant before 0.6.0.
	 */
	CVG_PLAIN_LITERALS = 1 << 10,

	/*
	 * The states that those two texts used to stand for are printed in another way.  Suspended for
	 * values that travel between nodes, whose bytes must be the same in all releases.
	 */
	CVG_UNAMBIGUOUS_OUTPUT = 1 << 11
} CvgSuspendable;

/* What a join suspends while it prepares, migrates or empties tables. */
#define CVG_JOIN_SETUP	(CVG_WRITE_FENCE | CVG_UNCAPTURED_CHECK | CVG_REPLICATE_FOLLOW_UP)

/* What the open scopes have suspended and resumed, as sets of CvgSuspendable. */
typedef struct CvgScope
{
	int			suspended;
	int			resumed;
} CvgScope;

extern int	cvg_suspended_now;	/* only for the functions below */

static inline bool
cvg_is_suspended(CvgSuspendable what)
{
	return (cvg_suspended_now & what) != 0;
}

/* Is this process applying changes or commands of other nodes? */
static inline bool
cvg_is_applying(void)
{
	return cvg_is_suspended(CVG_CAPTURE);
}

/* Open a scope.  CVG_SCOPE() can also resume what an outer scope or the transaction suspends. */
#define CVG_SUSPEND(what)	CVG_SCOPE(what, 0)
#define CVG_SCOPE(suspend, resume) \
	do { \
		const CvgScope outer_scope = cvg_scope_begin(suspend, resume); \
		PG_TRY()

/* With PG_FINALLY, gcc would warn that the server's own variable might be clobbered. */
#define CVG_END_SCOPE() \
		PG_CATCH(); \
		{ \
			cvg_scope_end(outer_scope); \
			PG_RE_THROW(); \
		} \
		PG_END_TRY(); \
		cvg_scope_end(outer_scope); \
	} while (0)

/*
 * Open a scope, and return the outer one for cvg_scope_end().  Use these only where the server
 * calls us at both ends, also after an error.
 */
extern CvgScope cvg_scope_begin(int suspend, int resume);
extern void cvg_scope_end(CvgScope outer);

/* Suspend something until the transaction ends, or until it is resumed with false. */
extern void cvg_suspend_in_transaction(CvgSuspendable what, bool suspend);

#endif							/* CVG_BACKEND_SCOPE_H */
