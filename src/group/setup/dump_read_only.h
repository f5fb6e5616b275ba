/*-------------------------------------------------------------------------
 *
 * dump_read_only.h
 *	  Passing over the settings that made a dumped database a read-only node.
 *
 * Such a node stores converge.ready = off and default_transaction_read_only = on.  pg_dump --create
 * repeats both and reconnects, after which nothing could be restored.  Either setting alone is the
 * user's own business, so the first one runs, and is taken back if the other follows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMP_READ_ONLY_H
#define CVG_SETUP_DUMP_READ_ONLY_H

#include "node/compat.h"

#include "nodes/parsenodes.h"

/*
 * Note a statement at the head of a dump, and return whether it is the second of the two settings,
 * and so is not to run.  Needs a transaction.
 */
extern bool cvg_read_only_passes_over(const AlterDatabaseSetStmt *stmt);

/* Note that such a statement has run. */
extern void cvg_read_only_note_run(const AlterDatabaseSetStmt *stmt);

/* Forget what was noted, as another dump begins. */
extern void cvg_read_only_forget(void);

#endif							/* CVG_SETUP_DUMP_READ_ONLY_H */
