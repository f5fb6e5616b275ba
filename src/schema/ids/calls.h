/*-------------------------------------------------------------------------
 *
 * calls.h
 *	  Getting between the application and the server's sequence functions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_CALLS_H
#define CVG_IDS_CALLS_H

#include "node/compat.h"

#include "node/backend/utility.h"

/* How a call that stands for an identity column is written.  No user can write ours that way. */
#define CVG_IDENTITY_CALL	COERCE_SQL_SYNTAX

/* ---- reroute.c ---- */

/* Make a query or an expression call our functions.  The argument may be changed. */
extern Node *cvg_reroute(Node *node);

/* Likewise for the arguments of CALL and EXECUTE, which are not planned. */
extern void cvg_reroute_arguments(CvgUtility *u);

/* The arguments of a call, with the defaults of those that it leaves out. */
extern List *cvg_all_arguments(const FuncExpr *call);

extern Node *cvg_without_casts(Node *expr);

/* The sequence that an expression draws from, or InvalidOid.  schema is for a bare name. */
extern Oid	cvg_drawn_sequence(Node *expr, Oid schema);

/* ---- draw.c ---- */

/* Leave currval() of a sequence to the server again; of all if it is InvalidOid. */
extern void cvg_forget_setval(Oid relid);

/* ---- unrouted.c ---- */

extern void cvg_unrouted_note_call(Oid function);
extern void cvg_unrouted_mend(void);

/* ---- rows.c ---- */

extern void cvg_id_columns_init(void);

/* ---- id_types.c ---- */

extern bool cvg_is_id_type(Oid type);

/* Convert a value of such a type.  Returns false if it is no value of any sequence. */
extern bool cvg_read_id(Datum value, Oid type, int64 *id);

#endif							/* CVG_IDS_CALLS_H */
