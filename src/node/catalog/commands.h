/*-------------------------------------------------------------------------
 *
 * commands.h
 *	  Access to the tables of replicated DDL commands.
 *
 * A "command" is a DDL statement that is sent to all nodes, as a row of the replicated table
 * converge.commands.  Its id is "REPLICA_ID:TIMESTAMP", of the node that has issued it.  A replica
 * id is the name of a node, to which "~" and a suffix are added after a restore or a promotion.  A
 * "note" is a message about tables or migrations, with an id of the same form (notes.h).  Older
 * releases send notes as commands whose text begins with "-- ".
 *
 * Each node also has these tables to itself:
 *
 * - seen_commands: the ids of the commands and notes that it has processed.
 * - seen_until: for each replica id, a timestamp that replaces the older rows of seen_commands.
 * - command_results: when each command ran here, and its error if it failed.
 * - settled_commands: commands that conflict with a concurrent one of another node, and whose
 *   resolution a user has accepted.
 * - common_objects: objects that all nodes are known to have.
 *
 * The code in src/schema calls these functions.  Those that access a table need a transaction, and
 * work for any role unless they say otherwise.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COMMANDS_H
#define CVG_CATALOG_COMMANDS_H

#include "node/compat.h"

#include "core/base/base.h"

/* How many settings of the issuing session a command can carry. */
#define CVG_COMMAND_SETTINGS	19

/* A command as it was issued.  Its strings are in the memory context that it was read into. */
typedef struct CvgCommand
{
	const char *id;
	const char *text;
	const char *role;			/* that has issued it */
	char	   *settings[CVG_COMMAND_SETTINGS]; /* name=value, or empty */
	List	   *changed;		/* further settings, which are not in its row but in the record of
								 * its migration (schema/run/session_settings.h) */
	bool		without_data;	/* run this CREATE MATERIALIZED VIEW as if WITH NO DATA */
} CvgCommand;

/* Insert a command into converge.commands.  The table is replicated, so this sends the command. */
extern void cvg_command_write(const CvgCommand *command);

/* Likewise for a command that was issued earlier, given its row as a JSON object. */
extern void cvg_command_write_json(const char *fields);

/* Read the command with this id.  Returns false if there is none. */
extern bool cvg_command_find(const char *id, CvgCommand *command);

/* Return the commands (CvgCommand *) with this text that a replica id has issued after a time. */
extern List *cvg_commands_of(const char *replica_id, CvgStamp after, const char *text);

/* Return the next commands from a timestamp on, as rows of id, text, and role and path. */
extern List *cvg_commands_from(CvgStamp first, int limit);

/* Return the palloc'ed name of the node in the id of a command or note. */
extern char *cvg_command_author(const char *id);

/* Return the timestamp in the id of a command or note, or 0 if it has none. */
extern CvgStamp cvg_command_stamp(const char *id);

/* Return that timestamp with the replica id, which points into "id". */
extern CvgDot cvg_command_dot(const char *id);

/* Has a command or note been processed here, or on the node that this one was copied from? */
extern bool cvg_command_was_seen(const char *id);

/* Return the timestamp of the latest such command or note, or 0. */
extern CvgStamp cvg_latest_seen_command(void);

/* Return the timestamp of the latest one that is so old that its id is no longer kept, or 0. */
extern CvgStamp cvg_latest_deleted_command(void);

/* Record that a command or note has been processed. */
extern void cvg_command_mark_seen(const char *id);

/* Take that back. */
extern void cvg_command_unmark_seen(const char *id);

/* Return the commands (CvgCommand *) whose text starts with prefix, which must start with "-- ". */
extern List *cvg_commands_like(const char *prefix);

/*
 * Return the commands (CvgCommand *) that have succeeded here and were issued after a timestamp, in
 * no particular order.  Notes in the form of commands are left out.
 */
extern List *cvg_commands_after(CvgStamp stamp);

/*
 * Return the id of the latest command whose text suggests that it has granted a privilege or
 * changed an owner, or "" if there is none.
 */
extern const char *cvg_latest_grant(void);

/* Record a command as processed, with its result.  "error" is NULL on success. */
extern void cvg_command_set_result(const char *id, const char *error);

/* Is an error recorded as the result of this command? */
extern bool cvg_command_has_failed(const char *id);

/* Return the error messages (char *) that are recorded for replicated DDL, the oldest first. */
extern List *cvg_command_errors(void);

/* Record that a user accepts the resolution of a command's conflicts on this node. */
extern void cvg_command_settle(const char *id);

/* Has cvg_command_settle() been called for this command? */
extern bool cvg_command_is_settled(const char *id);

/*
 * Record all commands and notes as processed, and the commands that have no result as successful.
 * Call as the superuser, with SPI connected.
 */
extern void cvg_commands_note_all(void);

/* Store the commands and notes of a restored dump (dumped_commands.sql), without running them. */
extern void cvg_commands_adopt_restored(void);

/*
 * Return the timestamp of the oldest command that has failed or was skipped here, or PG_INT64_MAX.
 */
extern CvgStamp cvg_oldest_failed_command(void);

/* Delete a command.  The table is replicated, so the command is deleted on all nodes. */
extern void cvg_command_delete(const char *id);

/*
 * Replace a replica id's rows in seen_commands, up to a timestamp, by one row in seen_until.  All
 * its commands and notes up to then must have been processed.
 */
extern void cvg_commands_seen_until(const char *origin, CvgStamp stamp);

/*
 * Delete this node's results and settlements of the commands that have been deleted, up to a
 * timestamp.  Later ones stay, since a user may have settled a command that is not applied here
 * yet.
 */
extern void cvg_command_results_trim(CvgStamp until);

/* Has this backend written a command since its last commit of an entry?  That commit resets it. */
extern bool cvg_command_was_written;

/* Have commands been run here since this time, and has the node with this name issued them all? */
extern bool cvg_commands_are_all_from(const char *node, TimestampTz since);

/* Is this object known to exist on all nodes? */
extern bool cvg_common_object_exists(Oid classid, Oid objid);

/*
 * Record that objects (ObjectAddress *) exist on all nodes, and, if with_dependents is true, also
 * the objects that depend directly on them.
 */
extern void cvg_common_objects_add(List *objects, bool with_dependents);

/* Is this object known to have been made on this node only, or to be missing on another? */
extern bool cvg_local_object_exists(Oid objid);

/* Record that of objects (ObjectAddress *).  A record that they are common counts for more. */
extern void cvg_local_objects_add(List *objects);

/* Delete both kinds of records of objects (ObjectAddress *). */
extern void cvg_common_objects_remove(List *objects);

#endif							/* CVG_CATALOG_COMMANDS_H */
