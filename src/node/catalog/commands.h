/*-------------------------------------------------------------------------
 *
 * commands.h
 *	  Replicated DDL: converge.commands, and its local results in seen_commands and command_results.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COMMANDS_H
#define CVG_CATALOG_COMMANDS_H

#include "node/compat.h"

#include "core/base/base.h"

/* A command as its origin issued it.  Strings live in the context it was read into. */
#define CVG_COMMAND_SETTINGS	19
typedef struct CvgCommand
{
	const char *id;
	const char *text;
	const char *role;
	char	   *settings[CVG_COMMAND_SETTINGS]; /* name=value, or empty */
} CvgCommand;

/* The table is replicated, so this sends it. */
extern void cvg_command_write(const CvgCommand *command);

/* Read a command from the table; false if it is not there. */
extern bool cvg_command_find(const char *id, CvgCommand *command);

/* The name of the node that has issued a command or written a note, and when it did. */
extern char *cvg_command_author(const char *id);
extern CvgStamp cvg_command_stamp(const char *id);

/* Has the command or note been dealt with here, or on the node that this is a copy of? */
extern bool cvg_command_was_seen(const char *id);
extern void cvg_command_seen(const char *id);

/* The commands (CvgCommand *) whose text starts with prefix, which starts with "-- ". */
extern List *cvg_commands_like(const char *prefix);

/* The commands that ran here and are later than stamp, in no particular order. */
extern List *cvg_commands_after(CvgStamp stamp);

/* The id of the latest command that may have granted a privilege; empty if there is none. */
extern const char *cvg_latest_grant(void);

/* Record the result; error is NULL on success. */
extern void cvg_command_note(const char *id, const char *error);

/* Is an error recorded as its result? */
extern bool cvg_command_has_failed(const char *id);

/* The errors (char *) that are recorded for replicated DDL, the oldest first. */
extern List *cvg_command_errors(void);

/* Consent to the settling of a command's conflicts on this node, and ask whether somebody has. */
extern void cvg_command_settle(const char *id);
extern bool cvg_command_is_settled(const char *id);

/* Mark all commands and notes as done.  Call as the superuser, with SPI connected. */
extern void cvg_commands_note_all(void);

/* The stamp of the oldest command that has failed or was skipped here; PG_INT64_MAX if none. */
extern CvgStamp cvg_oldest_failed_command(void);

/* Delete a command on all nodes. */
extern void cvg_command_delete(const char *id);

/* All of a replica id's commands and notes up to a stamp have been seen: keep one row for them. */
extern void cvg_commands_seen_until(const char *origin, CvgStamp stamp);

/* Delete what this node has recorded about commands up to a stamp that have been deleted. */
extern void cvg_command_results_trim(CvgStamp until);

/*
 * converge.common_objects (schema/send/command_objects.c).  The table is missing before ALTER
 * EXTENSION UPDATE; then it counts as empty and stays so.  Lists hold ObjectAddress pointers.
 */
extern bool cvg_common_objects_known(void);
extern bool cvg_common_object_exists(Oid classid, Oid objid);
extern void cvg_common_objects_add(List *objects, bool with_dependents);
extern void cvg_common_objects_remove(List *objects);

#endif							/* CVG_CATALOG_COMMANDS_H */
