/*-------------------------------------------------------------------------
 *
 * calls.h
 *	  Intercepting the application's calls of the server's sequence functions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_CALLS_H
#define CVG_IDS_CALLS_H

#include "node/compat.h"

#include "node/backend/utility.h"
#include "schema/ids/sequence.h"

/*
 * The FuncExpr.funcformat of a call of shared_nextval() that stands for an identity column, and so
 * needs no privilege.  No user can write a call of our function that has this format.
 */
#define CVG_IDENTITY_CALL	COERCE_SQL_SYNTAX

/* ---- reroute.c ---- */

/*
 * Return a query or expression that calls our sequence functions instead of the server's, also for
 * identity columns.  The argument may be modified.
 */
extern Node *cvg_reroute(Node *node);

/* Reroute the calls in the arguments of a CALL or EXECUTE, which the planner does not see. */
extern void cvg_reroute_arguments(CvgUtility *u);

/* Return the arguments of a function call, with the defaults of those that it leaves out. */
extern List *cvg_all_arguments(const FuncExpr *call);

/* Return the expression inside any number of casts. */
extern Node *cvg_without_casts(Node *expr);

/*
 * If an expression is a call of nextval() with a constant, or the default of an identity column,
 * perhaps with casts, return its sequence; otherwise InvalidOid.  An unqualified name that is given
 * as text is looked up in "schema".
 */
extern Oid	cvg_nextval_sequence(Node *expr, Oid schema);

/* ---- nextval.c ---- */

/*
 * Forget the value that currval() would return because of our setval(), so that the server's value
 * counts again.  InvalidOid means all sequences.
 */
extern void cvg_forget_setval(Oid relid);

/* ---- unrouted.c ---- */

/* Remember that a function is about to be called, if it is the server's own setval(). */
extern void cvg_unrouted_note_call(Oid function);

/*
 * If the server's own setval() may have been called, move all shared sequences on to the next value
 * of this node's offset.
 */
extern void cvg_unrouted_realign(void);

/* ---- rows.c ---- */

/* Register the invalidation callback for the cache of id columns. */
extern void cvg_id_columns_init(void);

/* ---- applied_ids.c ---- */

/* Have a sequence move past the id of a row that is being applied, if the row calls for that. */
extern void cvg_note_applied_id(CvgSequence *seq, int64 id);

/* Make those moves now, as the commit would.  Call this before a sequence may be restarted. */
extern void cvg_pass_applied_ids(void);

/* ---- id_types.c ---- */

/* Is this one of the types in which ids are stored as plain numbers? */
extern bool cvg_is_id_type(Oid type);

/*
 * Convert a value of a type that cvg_is_id_type() accepts to *id.  Returns false if the value is
 * outside the range of bigint, and so of every sequence.
 */
extern bool cvg_read_id(Datum value, Oid type, int64 *id);

#endif							/* CVG_IDS_CALLS_H */
