/*-------------------------------------------------------------------------
 *
 * record.h
 *	  The record of a migration: a note that ends its transaction (core/schema/migrations.h).
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_RECORD_H
#define CVG_SCHEMA_NOTES_RECORD_H

#include "node/compat.h"

#include "core/schema/migrations.h"
#include "node/catalog/notes.h"

/* A name that the server has given to an object of a step (schema/run/chosen_names.c). */
typedef struct CvgChosenName
{
	uint64		definition;		/* a hash of all else about the object */
	const char *name;
} CvgChosenName;

typedef struct CvgRecord
{
	CvgMigration migration;		/* first, so that a step leads to its record */
	const char *id;				/* of the note */
	CvgSlice	seen;			/* the writes that its node had when it began */
	List	   *absent;			/* names (String) of the nodes that it did not wait for */
	List	  **names;			/* for each step, of CvgChosenName */
	List	   *inserted;		/* of CvgInsertedRows: by these a resync recognizes its rows */
} CvgRecord;

extern void cvg_record_write(const CvgRecord *record);

/* NULL if it is a note of another kind.  What is damaged is left out. */
extern CvgRecord *cvg_record_decode(const CvgNoteRow *row);

/* The names (CvgChosenName *) that a record has for one of its commands. */
extern List *cvg_record_names(const CvgRecord *record, const char *command_id);

/* The stored record that lists a command, or NULL. */
extern CvgRecord *cvg_record_of_command(const char *id);

/* The other stored records (CvgRecord *) that it takes to number its steps, or to rule on them. */
extern List *cvg_records_related(const CvgRecord *record);

extern CvgKnown *cvg_records_known(List *records);

/* The records (CvgRecord *) among rows of converge.notes. */
extern List *cvg_records_of_rows(List *rows);

/*
 * Lock the records until the transaction ends.  Of two migrations that are committed or applied
 * here, one then has the other.
 */
extern void cvg_records_lock(void);

#endif							/* CVG_SCHEMA_NOTES_RECORD_H */
