/*-------------------------------------------------------------------------
 *
 * arrival.h
 *	  What becomes of a command that has arrived.
 *
 * These are for a transaction that applies, while its tables are closed.  They record the command's
 * result, and raise an ERROR only if the whole transaction is to be tried again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_ARRIVAL_H
#define CVG_SCHEMA_RUN_ARRIVAL_H

#include "node/compat.h"

#include "node/catalog/commands.h"

/* Run it, or leave it out, as converge.accept_ddl and the ruling on it say.  False for a twin. */
extern bool cvg_command_arrived(const CvgCommand *command);

/* Run one that was left for later. */
extern void cvg_command_is_due(const CvgCommand *command);

#endif							/* CVG_SCHEMA_RUN_ARRIVAL_H */
