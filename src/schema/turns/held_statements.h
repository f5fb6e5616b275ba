/*-------------------------------------------------------------------------
 *
 * held_statements.h
 *	  Making a statement wait while a migration, of any node, holds a relation that it needs.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_HELD_STATEMENTS_H
#define CVG_TURNS_HELD_STATEMENTS_H

#include "node/compat.h"

/* Are there holds that this process has to respect?  "writes" includes those of key barriers. */
extern bool cvg_obeys_holds(bool writes);

/* Return the OIDs of the partitions of a table, at any depth, that have holds of their own. */
extern List *cvg_held_partitions_of(Oid relid);

/* Return the table whose writes this process has last checked against holds, or InvalidOid. */
extern Oid	cvg_table_checked_last(void);

/* Options of cvg_await_holds(). */
#define CVG_HELD_NOWAIT		0x01	/* ERROR instead of waiting */
#define CVG_HELD_RUNS		0x02	/* the statement has started, and keeps its snapshot */

/*
 * Wait until no hold keeps us from any of these locks (CvgRelationLock *), which the statement has
 * not taken yet.  Returns false without waiting if we are in the way of that hold ourselves.
 */
extern bool cvg_await_holds(List *locks, int options);

#endif							/* CVG_TURNS_HELD_STATEMENTS_H */
