/*-------------------------------------------------------------------------
 *
 * dump_drops.h
 *	  Checking all drops of pg_restore --clean before the first one runs.
 *
 * A table cannot be dropped if a newer object depends on it.  The tool would go on, and set only
 * the other tables back.  So restoring.c *defers* the drops to the first statement after them.
 * They are checked against the catalogs, since one transaction would need too many locks, on all
 * nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMP_DROPS_H
#define CVG_SETUP_DUMP_DROPS_H

#include "node/compat.h"

#include "nodes/nodes.h"

/* Remember a statement, which is at this place of a query string, instead of running it. */
extern void cvg_drops_defer(const char *text, int location, int len);

/* Note a table that the dump has, but that stays.  It is no obstacle to the drops. */
extern void cvg_drops_keep(Oid relid);

/* If a table, view or type could not be dropped, forget all drops, and return the reason. */
extern ErrorData *cvg_drops_check(void);

/*
 * Run the deferred drops, and return whether there were any.  A failure is a warning.  "commits"
 * gives each its own transaction, and needs a utility statement outside a transaction block.
 */
extern bool cvg_drops_run(bool commits);

/* Forget the deferred drops. */
extern void cvg_drops_forget(void);

/* ERROR if a table has a globally unique index, since a dump would bring back an ordinary one. */
extern void cvg_drop_check_guards(Oid relid);

#endif							/* CVG_SETUP_DUMP_DROPS_H */
