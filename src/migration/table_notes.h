/*-------------------------------------------------------------------------
 *
 * table_notes.h
 *	  Notes that nodes send each other about their tables.
 *
 * A note is a row of converge.commands that is not a command, so it arrives in order with the
 * changes.  Its text is a comment for people, and its settings hold the facts.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MIGRATION_TABLE_NOTES_H
#define CVG_MIGRATION_TABLE_NOTES_H

#include "compat.h"

#include "migration/run_command.h"

/*
 * Write a note, even while joining or applying another node's command.  Its text is "what" and the
 * table's name; its settings are the schema, the table, and three more facts, each "name=value" or
 * "".
 */
extern void cvg_note_write(Oid relid, const char *what, char *fact2, char *fact3, char *fact4);

/* Likewise about a table that need not exist here. */
extern void cvg_note_write_named(const char *schema, const char *table, const char *what,
								 char *fact2, char *fact3, char *fact4);

/* Is it a note whose text starts with "what"? */
extern bool cvg_note_is(const CvgCommand *command, const char *what);

/* The name of the node that wrote a note, and when it did. */
extern char *cvg_note_author(const CvgCommand *note);
extern CvgStamp cvg_note_stamp(const CvgCommand *note);

/* All nodes' notes (CvgCommand *) of one kind about tables with this one's name, oldest first. */
extern List *cvg_notes_about(Oid relid, const char *what);

/* Acts on a note about a key and records the result; false for other rows (api/replicate). */
typedef bool (*CvgNoteHook) (const CvgCommand *note);
extern CvgNoteHook cvg_key_note_hook;

/* The i-th setting of a note, without its name. */
extern const char *cvg_note_setting(const CvgCommand *command, int i);
extern int64 cvg_note_number(const CvgCommand *note, int i);

/* The replicated table that a note is about, or InvalidOid. */
extern Oid	cvg_note_table(const CvgCommand *note);

/*
 * Announce that an unreplicated table is replicated again, or that a partition is back after being
 * written to separately.  Other nodes' writes to it were skipped meanwhile, and its rows have new
 * states here that know nothing of theirs.  So all nodes are asked to send their rows again
 * (table/relog.h); a node without that partition sends the whole table.  Returns false, and does
 * nothing, while there are older members.
 */
extern bool cvg_note_replicated_again(Oid relid);

/* Ask for the same because changes used a former key; once for each writer and definition. */
extern void cvg_note_changes_skipped(Oid relid, CvgSlice writer, uint64 descriptor);

/* Recognize such a note, and act on it. */
extern bool cvg_is_replicated_again(const CvgCommand *command);
extern void cvg_replicated_again_arrived(const CvgCommand *command);

#endif							/* CVG_MIGRATION_TABLE_NOTES_H */
