/*-------------------------------------------------------------------------
 *
 * dump_drops.h
 *	  Running the drops of pg_restore --clean all or not at all.
 *
 * A table cannot be dropped if a newer object depends on it.  The tool would go on, and set only
 * the other tables back.  So restoring.c *defers* the drops to the first statement after them, and
 * they become one transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMP_DROPS_H
#define CVG_SETUP_DUMP_DROPS_H

#include "node/compat.h"

#include "nodes/nodes.h"

/* Remember a statement, which is at this place of a query string, instead of running it. */
extern void cvg_drops_defer(const char *text, int location, int len);

/*
 * Run the deferred drops, unless they have committed.  If a replicated table would stay, undo and
 * forget them, and return the reason.  Any other failure is a warning.
 */
extern ErrorData *cvg_drops_run(void);

/* Forget the deferred drops. */
extern void cvg_drops_forget(void);

/* ERROR if a statement drops a table that a dump cannot bring back with its guarantees. */
extern void cvg_drop_check_guards(Node *stmt);

#endif							/* CVG_SETUP_DUMP_DROPS_H */
