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

/* The questions about one migration and one relation. */
typedef struct CvgUnseen
{
	const CvgRecord *record;	/* of the migration; if NULL, all writes are unseen */
	bool		was_held;		/* our writers have been held since before that committed */
	bool		held_nobody;	/* it has stopped no writers, as with CONCURRENTLY */
	MemoryContext mcxt;			/* for "origins" */
	List	   *origins;		/* what we have read from the change log */
} CvgUnseen;

/* Begin the questions about a relation that the migration of a record removes. */
extern CvgUnseen cvg_unseen_of(Oid relid, const CvgRecord *record);

/*
 * Can this node have a write that the migration had not seen?  This reads no rows.  The caller's
 * lock on the relation must keep writers out.
 */
extern bool cvg_may_have_unseen(CvgUnseen *unseen);

/*
 * Was a write unknown to the migration?  Returns in_doubt if we cannot tell.  Call
 * cvg_may_have_unseen() first.
 */
extern bool cvg_is_unseen(CvgUnseen *unseen, CvgDot dot, bool in_doubt);

/* Likewise for any node's last write to a row.  If so, *dot is set to that write. */
extern bool cvg_has_unseen_write(CvgUnseen *unseen, CvgSlice state, bool in_doubt, CvgDot *dot);

#endif							/* CVG_SCHEMA_RUN_UNSEEN_WRITES_H */
