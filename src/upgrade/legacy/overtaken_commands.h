/*-------------------------------------------------------------------------
 *
 * overtaken_commands.h
 *	  Concurrent commands that come without a record, in a group with members before 0.5.0.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEGACY_OVERTAKEN_COMMANDS_H
#define CVG_LEGACY_OVERTAKEN_COMMANDS_H

#include "node/compat.h"

#include "schema/run/run_command.h"

/*
 * A CvgEditFn, whose argument is the command.  Removes whatever a later command has already set
 * here, and gives columns that were renamed meanwhile their current names.
 */
extern CvgEdited cvg_leave_out_overtaken(RawStmt *raw, void *command);

#endif							/* CVG_LEGACY_OVERTAKEN_COMMANDS_H */
