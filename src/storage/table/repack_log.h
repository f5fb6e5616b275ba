/*-------------------------------------------------------------------------
 *
 * repack_log.h
 *	  Telling pg_repack of the rows that we write without firing triggers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_REPACK_LOG_H
#define CVG_TABLE_REPACK_LOG_H

#include "node/compat.h"

#include "executor/tuptable.h"
#include "utils/relcache.h"

/* The name of pg_repack's trigger, and of its function. */
#define CVG_REPACK_TRIGGER	"repack_trigger"

/* Report that a row was updated, or deleted if new_row is NULL. */
extern void cvg_repack_log(Relation rel, TupleTableSlot *old_row, TupleTableSlot *new_row);

/* Report a new version of a row whose AFTER triggers are still to fire for an earlier one. */
extern void cvg_repack_log_later(Relation rel, ItemPointer tid);

#endif							/* CVG_TABLE_REPACK_LOG_H */
