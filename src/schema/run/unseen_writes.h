/*-------------------------------------------------------------------------
 *
 * unseen_writes.h
 *	  Telling which writes a migration of another node had not seen.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_UNSEEN_WRITES_H
#define CVG_SCHEMA_RUN_UNSEEN_WRITES_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "schema/notes/record.h"

/* The questions about one migration and one relation.  The caller sets the first four fields. */
typedef struct CvgUnseen
{
	const CvgRecord *record;	/* of the migration; if NULL, all writes are unseen */
	bool		was_held;		/* our writers have been held since before that committed */
	bool		in_doubt;		/* the answer for a write of which we cannot tell */
	bool		held_nobody;	/* it has stopped no writers, as with CONCURRENTLY */
	MemoryContext mcxt;			/* for "origins" */
	List	   *origins;		/* what we have read from the change log */
} CvgUnseen;

/*
 * Can this node have a write that the migration had not seen?  This reads no rows.  The caller's
 * lock on the relation must keep writers out.
 */
extern bool cvg_may_have_unseen(CvgUnseen *unseen);

/* Was a write unknown to the migration?  Call cvg_may_have_unseen() first. */
extern bool cvg_is_unseen(CvgUnseen *unseen, CvgDot dot);

#endif							/* CVG_SCHEMA_RUN_UNSEEN_WRITES_H */
