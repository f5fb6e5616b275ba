/*-------------------------------------------------------------------------
 *
 * notes.h
 *	  Notes that nodes send each other about their tables.
 *
 * A note is a row of converge.commands that is not a command, so it arrives in order with the changes.
 * Its text is a comment for people, and its settings hold the facts.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_NOTES_H
#define CVG_PAST_NOTES_H

#include "compat.h"

#include "past/commands.h"

/*
 * Write a note, even while joining or applying another node's command.  Its text is "what" and the table's
 * name; its settings are the schema, the table, and three more facts, each "name=value" or "".
 */
extern void cvg_note_write(Oid relid, const char *what, char *fact2, char *fact3, char *fact4);

/* The i-th setting of a note, without its name. */
extern const char *cvg_note_setting(const CvgCommand *command, int i);

/*
 * Announce that an unreplicated table is replicated again, or that a partition is back after being written
 * to separately.  Other nodes' writes to it were skipped meanwhile, and its rows have new states here that
 * know nothing of theirs.  So all nodes are asked to send their rows again (table/relog.h); a node without
 * that partition sends the whole table.  Returns false, and does nothing, while there are older members.
 */
extern bool cvg_note_replicated_again(Oid relid);

/* Recognize such a note, and act on it. */
extern bool cvg_is_replicated_again(const CvgCommand *command);
extern void cvg_replicated_again_arrived(const CvgCommand *command);

#endif							/* CVG_PAST_NOTES_H */
