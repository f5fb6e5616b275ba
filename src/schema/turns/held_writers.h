/*-------------------------------------------------------------------------
 *
 * held_writers.h
 *	  What becomes of a statement that writes to a table which is held for another node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_TURNS_HELD_WRITERS_H
#define CVG_SCHEMA_TURNS_HELD_WRITERS_H

#include "node/compat.h"

#include "node/shmem.h"
#include "nodes/parsenodes.h"

/*
 * Before a change of a replicated table is captured: ERROR if a migration or a change of its key
 * holds the table.  Returns whether later writes need to be checked, too.
 */
extern bool cvg_holds_check(Oid rootid);

/* ERROR if a migration of another node, which we have been waiting for, may be waiting for us. */
extern void cvg_check_migration_deadlock(CvgDb *db, TimestampTz began, const char *node);

/* ERROR if a wait for another node's migration, which began then, has exceeded lock_timeout. */
extern void cvg_check_migration_timeout(TimestampTz began, const char *node);

/* The relations that a query writes to, as a list of OIDs.  A view stands for all that it reads. */
extern List *cvg_query_targets(const Query *query);

/* The entries (RangeTblEntry *) of all relations that a query names. */
extern List *cvg_query_relations(Query *query);

#endif							/* CVG_SCHEMA_TURNS_HELD_WRITERS_H */
