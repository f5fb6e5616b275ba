/*-------------------------------------------------------------------------
 *
 * notes.h
 *	  converge.notes, whose rows schema/notes/notes.c gives a meaning.
 *
 * All functions need a transaction and allocate in the current memory context.  They see the latest
 * rows, whatever the isolation level, and none before ALTER EXTENSION UPDATE has made the table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_NOTES_H
#define CVG_CATALOG_NOTES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "utils/jsonb.h"

typedef struct CvgNoteRow
{
	const char *id;
	const char *kind;
	Jsonb	   *facts;
} CvgNoteRow;

/* The table is replicated, so this sends the row.  facts is JSON. */
extern void cvg_note_row_add(const char *id, const char *kind, const char *facts);

/* NULL if there is none. */
extern CvgNoteRow *cvg_note_row_find(const char *id);

/* The rows (CvgNoteRow *) of a kind whose facts contain any element of this JSON array. */
extern List *cvg_note_rows(const char *kind, const char *patterns);

/* At most one row: of those of a kind about the table that these facts name, the highest. */
extern List *cvg_highest_note_rows(const char *kind, const char *name);

/* A clock with the stamp of each replica id's last record of a migration. */
extern CvgSlice cvg_latest_record_stamps(void);

/* About so many records in the order of their stamps: of one replica id, or of all. */
extern List *cvg_record_rows_of(const char *origin, CvgStamp after, int limit);
extern List *cvg_record_rows_between(CvgStamp after, CvgStamp until, int limit);

/* Is there a note with such a stamp, of a kind that can be forgotten? */
extern bool cvg_notes_any_between(CvgStamp after, CvgStamp until);

/* The notes up to a stamp that say that all nodes have dropped a table. */
extern List *cvg_dropped_note_rows(CvgStamp until);

/*
 * The notes about tables, up to a stamp, that nobody will look for again.  names_in_use is the text
 * of a query for the schemas and names that replicated tables have, or have had.
 */
extern List *cvg_outdated_note_rows(CvgStamp until, const char *names_in_use);

/* On all nodes: delete a note, or a record's steps other than those of a JSON array of commands. */
extern void cvg_note_row_delete(const char *id);
extern void cvg_record_row_keep_steps(const char *id, const char *commands);

/* The text of a query for the ids of all notes. */
extern const char *cvg_note_ids_query(void);

/* A field of a JSON object; 0, false or "" if it is missing or has another type. */
extern int64 cvg_facts_integer(JsonbContainer *facts, const char *name);
extern bool cvg_facts_boolean(JsonbContainer *facts, const char *name);
extern char *cvg_facts_string(JsonbContainer *facts, const char *name);

/* The objects (JsonbContainer *) or strings (String) in an array, and an object of stamps. */
extern List *cvg_facts_objects(JsonbContainer *facts, const char *name);
extern List *cvg_facts_strings(JsonbContainer *facts, const char *name);
extern CvgSlice cvg_facts_stamps(JsonbContainer *facts, const char *name);

#endif							/* CVG_CATALOG_NOTES_H */
