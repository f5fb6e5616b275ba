/*-------------------------------------------------------------------------
 *
 * notes.h
 *	  Access to converge.notes, in which nodes tell each other about their tables and migrations.
 *
 * A "note" is a row of that replicated table.  It has an id of the form "REPLICA_ID:TIMESTAMP", a
 * kind, and a JSON object of "facts".  This file has the queries, and schema/notes/notes.c
 * interprets the notes.  A "record" is a note of the kind 'migration': it ends a transaction that
 * has sent DDL commands to the other nodes, and lists those commands as its "steps".
 *
 * All functions that access the table need a transaction, and allocate in the current memory
 * context.  Readers see the latest committed rows, whatever the isolation level.  Lists of notes
 * contain CvgNoteRow pointers.
 *
 * schema/notes/note_kinds.h lists the kinds and their facts.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_NOTES_H
#define CVG_CATALOG_NOTES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "utils/jsonb.h"

/* A row of converge.notes. */
typedef struct CvgNoteRow
{
	const char *id;
	const char *kind;
	Jsonb	   *facts;
} CvgNoteRow;

/* Insert a note; "facts" is JSON text.  The table is replicated, so this sends the note. */
extern void cvg_note_row_add(const char *id, const char *kind, const char *facts);

/* Return the note with this id, or NULL. */
extern CvgNoteRow *cvg_note_row_find(const char *id);

/* Is there a note of this kind? */
extern bool cvg_note_kind_exists(const char *kind);

/* Return the notes of a kind whose facts contain (@>) any element of the JSON array "patterns". */
extern List *cvg_note_rows(const char *kind, const char *patterns);

/*
 * Among the notes of a kind about one table, find the one with the highest "round" or "number" in
 * its facts.  "name" is a JSON object with the keys "schema" and "table".  Returns a list of that
 * note, or NIL.
 */
extern List *cvg_highest_note_rows(const char *kind, const char *name);

/* Return a vector clock with the timestamp of each replica id's last record. */
extern CvgSlice cvg_latest_record_stamps(void);

/* Return the first "limit" records of one replica id after a timestamp, in order of time. */
extern List *cvg_record_rows_of(const char *origin, CvgStamp after, int limit);

/*
 * Return the first "limit" records, of any replica id, with timestamps in (after, until], in order
 * of time.  Further records that tie with the last one are included.
 */
extern List *cvg_record_rows_between(CvgStamp after, CvgStamp until, int limit);

/* Is there a note with a timestamp in (after, until], of a kind that is deleted when it is old? */
extern bool cvg_notes_any_between(CvgStamp after, CvgStamp until);

/* Return the notes, up to a timestamp, that say that all nodes have dropped a table. */
extern List *cvg_dropped_note_rows(CvgStamp until);

/*
 * Return the notes about tables, up to a timestamp, that nobody will look for again.  names_in_use
 * is the text of a query for the schemas and names that replicated tables have, or have had.
 */
extern List *cvg_outdated_note_rows(CvgStamp until, const char *names_in_use);

/* Delete a note.  The table is replicated, so the note is deleted on all nodes. */
extern void cvg_note_row_delete(const char *id);

/*
 * Delete the notes of a kind without firing triggers, in a database that has ceased to be a node.
 */
extern void cvg_note_rows_drop(const char *kind);

/*
 * Remove from a record, on all nodes, the steps whose command id is not in the JSON array
 * "commands".
 */
extern void cvg_record_row_keep_steps(const char *id, const char *commands);

/* Return an integer field of a JSON object, or 0 if it is missing or no number. */
extern int64 cvg_facts_integer(JsonbContainer *facts, const char *name);

/* Return a Boolean field of a JSON object, or false if it is missing or has another type. */
extern bool cvg_facts_boolean(JsonbContainer *facts, const char *name);

/* Return a copy of a string field of a JSON object, or "" if it is missing or has another type. */
extern char *cvg_facts_string(JsonbContainer *facts, const char *name);

/* Return the objects and arrays (JsonbContainer *) in an array field; NIL if there is no array. */
extern List *cvg_facts_objects(JsonbContainer *facts, const char *name);

/* Return the strings (String nodes) in an array field; NIL if there is no array. */
extern List *cvg_facts_strings(JsonbContainer *facts, const char *name);

/*
 * Return a field that maps replica ids to timestamps as an encoded vector clock.  The result is
 * empty if the field is missing, or is no valid clock.
 */
extern CvgSlice cvg_facts_stamps(JsonbContainer *facts, const char *name);

/* Return the ids (char *) of the notes of a kind, or of all for NULL. */
extern List *cvg_note_ids(const char *kind);

/* A query for the ids of all notes. */
#define CVG_NOTE_IDS	"SELECT id FROM converge.notes"

#endif							/* CVG_CATALOG_NOTES_H */
