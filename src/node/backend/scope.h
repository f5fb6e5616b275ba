/*-------------------------------------------------------------------------
 *
 * scope.h
 *	  Temporarily suspending a part of what pg_converge's triggers and hooks do.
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

/* The behaviors that can be suspended.  Each comment first says what happens normally. */
typedef enum CvgSuspendable
{
	/*
	 * Writes get row states and are captured for the log.  Suspended while changes of other nodes
	 * are applied, which cvg_is_applying() tests for.
	 */
	CVG_CAPTURE = 1 << 0,

	/* An uncaptured write to a replicated table causes a warning, or an error during apply. */
	CVG_UNCAPTURED_CHECK = 1 << 1,

	/* A node that is joining or leaving refuses writes. */
	CVG_WRITE_FENCE = 1 << 2,

	/*
	 * Statements wait for the holds of migrations.  Suspended for converge.check(), which has to
	 * report those holds.
	 */
	CVG_HOLDS = 1 << 3,

	/*
	 * Incoming rows are checked against constraints that are NOT VALID or run users' code.
	 * Suspended during a join for rows that are visible on the node that is being copied, and so
	 * must be visible here, and for passive updates.
	 */
	CVG_UNPROVEN_CONSTRAINTS = 1 << 4,

	/*
	 * Our event triggers and our ProcessUtility hook react to DDL commands.  Suspended for the
	 * commands with which each node maintains its own tables.
	 */
	CVG_DDL_TRACKING = 1 << 5,

	/*
	 * DDL commands are sent to other nodes.  Suspended inside a replicated command, of this node or
	 * another: every node runs the commands that are nested in it anyway.
	 */
	CVG_DDL_SENDING = 1 << 6,

	/* DDL is sent only if converge.replicate_ddl is on.  If suspended, DDL is always sent. */
	CVG_DDL_OPT_IN = 1 << 7,

	/* converge.replicate() chooses a key if none is named.  If suspended, the table gets no key. */
	CVG_KEY_CHOICE = 1 << 8,

	/*
	 * converge.replicate() also makes the table's sequences generate distinct values on each node,
	 * gives advice, and records that the user has named a key.
	 */
	CVG_REPLICATE_FOLLOW_UP = 1 << 9,

	/*
	 * [] is read as a JSON array for an mvreg, and an unquoted NULL as a null for a gset
	 * (types/crdt_io.c).  If suspended, both literals mean what they meant before 0.6.0.
	 */
	CVG_PLAIN_LITERALS = 1 << 10,

	/*
	 * The mvreg and gset values that [] and NULL stood for before 0.6.0 are printed in a new,
	 * unambiguous form.  Suspended for values that travel between nodes, whose bytes must be the
	 * same in all releases.
	 */
	CVG_UNAMBIGUOUS_OUTPUT = 1 << 11,

	/*
	 * A table's key is changed together with the other nodes.  If suspended, a node that is still
	 * copying its rows changes the key alone, because the others have made that change already.
	 */
	CVG_KEY_AGREEMENT = 1 << 12,

	/*
	 * A delete also deletes the row's quarantined duplicates.  Suspended for converge.unite() and
	 * its relatives, which see to those rows themselves.
	 */
	CVG_DUPLICATE_DELETES = 1 << 13,

	/*
	 * A deleted row leaves only a tombstone.  If suspended, for repair(), it also becomes a loss.
	 */
	CVG_PLAIN_DELETES = 1 << 14,

	/*
	 * A branch may write only what its terms allow.  Suspended at both ends while a named branch
	 * hands in (node/catalog/recovery.h), which may write and delete all that it reads.
	 */
	CVG_WRITE_TERMS = 1 << 15,

	/*
	 * Commands and notes arrive from a peer, together with their writes.  Suspended while a
	 * restored office takes lost ones back (group/recovery/take_items.h).
	 */
	CVG_ORDINARY_ARRIVAL = 1 << 16,

	/* The checks of a label cannot be dropped.  Suspended while its sources are replaced. */
	CVG_LABEL_GUARDS = 1 << 17,

	/* A column that would mislead its user is refused.  Suspended if the group has it already. */
	CVG_COLUMN_REFUSALS = 1 << 18
} CvgSuspendable;

/* What a join suspends while it prepares, migrates or empties tables. */
#define CVG_JOIN_SETUP \
	(CVG_WRITE_FENCE | CVG_UNCAPTURED_CHECK | CVG_REPLICATE_FOLLOW_UP | CVG_KEY_AGREEMENT | \
	 CVG_COLUMN_REFUSALS)

/* What the open scopes have suspended and resumed, as sets of CvgSuspendable. */
typedef struct CvgScope
{
	int			suspended;
	int			resumed;
} CvgScope;

/* The set of CvgSuspendable that is suspended now.  Only for the inline functions below. */
extern int	cvg_suspended_now;

/* Is this behavior suspended now, by an open scope or by the transaction? */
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

/* Is this process running a DDL command of another node? */
static inline bool
cvg_command_is_foreign(void)
{
	return cvg_is_applying() && cvg_is_suspended(CVG_DDL_SENDING);
}

/* Is this process taking back the commands and notes that a restored office has lost? */
static inline bool
cvg_takes_lost_items(void)
{
	return cvg_is_suspended(CVG_ORDINARY_ARRIVAL);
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
 * Open a scope that suspends one set of CvgSuspendable and resumes another, and return the outer
 * scope for cvg_scope_end().  An error does not close such a scope.  So call this directly only if
 * cvg_scope_end() is sure to be called after an error too, as in fmgr_hook.
 */
extern CvgScope cvg_scope_begin(int suspend, int resume);

/* Close a scope, by restoring the outer scope that cvg_scope_begin() returned. */
extern void cvg_scope_end(CvgScope outer);

/* Suspend a behavior until the transaction ends; or, if "suspend" is false, undo that. */
extern void cvg_suspend_in_transaction(CvgSuspendable what, bool suspend);

#endif							/* CVG_BACKEND_SCOPE_H */
