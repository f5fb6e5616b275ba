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

/* An object whose field "latest" has the stamp of each replica's last note of a kind. */
extern Jsonb *cvg_notes_latest(const char *kind);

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
