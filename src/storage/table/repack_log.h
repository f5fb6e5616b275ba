/*-------------------------------------------------------------------------
 *
 * repack_log.h
 *	  Telling pg_repack of the rows that we write without firing triggers.
 *
 * Code that updates or deletes a row of a user's table directly calls one of these functions.  They
 * do nothing unless pg_repack is working on that table.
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

/* Tell pg_repack that a row was updated, or deleted if new_row is NULL. */
extern void cvg_repack_log(Relation rel, TupleTableSlot *old_row, TupleTableSlot *new_row);

/*
 * Tell pg_repack of the row version at "tid" just before the commit.  This is for a version that we
 * have written while the AFTER triggers for the previous one are still to fire.
 */
extern void cvg_repack_log_later(Relation rel, ItemPointer tid);

#endif							/* CVG_TABLE_REPACK_LOG_H */
