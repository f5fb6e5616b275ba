/*-------------------------------------------------------------------------
 *
 * overtaken_commands.h
 *	  Resolving concurrent DDL commands by timestamp, in a group with members before 0.5.0.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STORED_FORMATS_OVERTAKEN_COMMANDS_H
#define CVG_STORED_FORMATS_OVERTAKEN_COMMANDS_H

#include "node/compat.h"

#include "schema/run/run_command.h"

/*
 * Remove from a received statement whatever a later command has already set here, and replace the
 * names of columns that were renamed meanwhile.  A CvgEditFn, whose argument is the CvgCommand.
 */
extern CvgEdited cvg_leave_out_overtaken(RawStmt *raw, void *command);

#endif							/* CVG_STORED_FORMATS_OVERTAKEN_COMMANDS_H */
