/*-------------------------------------------------------------------------
 *
 * arrival.h
 *	  Running or skipping a command that was received from another node, and recording the result.
 *
 * Call these functions in a transaction that applies changes, while its tables are closed.  A
 * failure of the command is recorded as its result.  They raise an ERROR only if the whole
 * transaction has to be retried.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_ARRIVAL_H
#define CVG_SCHEMA_RUN_ARRIVAL_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "node/catalog/pending_commands.h"
#include "schema/notes/record.h"

/*
 * Run or skip a received command, as converge.accept_ddl and the ruling on it (rulings.h) say.
 * Returns false only if the command is a twin, which this node has already run itself.
 */
extern bool cvg_command_arrived(const CvgCommand *command);

/* Run a command that had been queued for the background (background.h). */
extern void cvg_command_run_pending(const CvgCommand *command);

/*
 * Record the result of a REFRESH that the caller has run in an earlier transaction, or postpone it.
 * The last two arguments are as for cvg_view_attempted().
 */
extern void cvg_command_conclude_refresh(const CvgCommand *command, ErrorData *error,
										 const CvgPendingCommand *source);

#endif							/* CVG_SCHEMA_RUN_ARRIVAL_H */
