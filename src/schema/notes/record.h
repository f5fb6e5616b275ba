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
#include "storage/log/xactlog.h"

/*
 * A name that the server has chosen for an object that a command has created, such as an index.
 * The other nodes give their object the same name (schema/run/chosen_names.c).
 */
typedef struct CvgChosenName
{
	uint64		definition;		/* a hash of everything about the object except its name */
	const char *name;
} CvgChosenName;

/* What the existing rows of a table get in a new column (schema/history/sent_defaults.c). */
typedef struct CvgSentDefault
{
	const char *schema;
	const char *table;
	int			number;			/* of the table (core/schema/tables.h) */
	const char *column;
	const char *text;			/* an SQL expression; mostly a constant */
	const char *secret_note;	/* id of the note with the secret of its random values, or "" */
} CvgSentDefault;

/* What other nodes need besides a command's row, in order to get the same result. */
typedef struct CvgStepDetails
{
	List	   *names;			/* of CvgChosenName */
	List	   *settings;		/* see schema/run/session_settings.h */
	List	   *defaults;		/* of CvgSentDefault */
	const CvgStep *step;		/* set only by cvg_step_details(); may be NULL */
} CvgStepDetails;

/* The record of a migration. */
typedef struct CvgRecord
{
	CvgMigration migration;		/* first, so that a CvgStep's migration can be cast to this */
	const char *id;				/* of the note */
	CvgSlice	seen;			/* a clock of the writes that its node had when it began */
	CvgSlice	applied;		/* the seq of each origin's last entry there at its commit, and */
	CvgSlice	applied_at;		/* that entry's timestamp; both may be empty */
	List	   *absent;			/* names (String) of the nodes that it did not wait for */
	CvgStepDetails *details;	/* for each step */
	List	   *inserted;		/* CvgInsertedRows *: what it has inserted into which tables */
} CvgRecord;

/* Send a record, as a note of this transaction.  Its id, origin and timestamp are not used. */
extern void cvg_record_write(const CvgRecord *record);

/*
 * Return the record in a row of converge.notes, or NULL if the row is another kind of note.
 * Damaged fields count as empty.
 */
extern CvgRecord *cvg_record_decode(const CvgNoteRow *row);

/*
 * Return the details of a command from a record, or if that is NULL from the stored one.  They are
 * empty if it does not list the command.
 */
extern CvgStepDetails cvg_step_details(const CvgRecord *record, const char *command_id);

/* Return the stored record that lists the command with this id, or NULL. */
extern CvgRecord *cvg_record_of_command(const char *id);

/*
 * Return the timestamp of the last migration that has created an object of this thing's name while
 * it went on without a node; 0 if there is none.
 */
extern CvgStamp cvg_made_without(CvgThing thing, const char *node);

/* Return the stored records (CvgRecord *) that have inserted into the same table as these rows. */
extern List *cvg_records_inserting(const CvgInsertedRows *rows);

/*
 * Return the other stored records (CvgRecord *) that touch the same objects as this record, under
 * any of their names.  They are needed to compute the identities of its steps, and to find twins
 * and conflicts (cvg_step_number(), cvg_step_rule()).
 */
extern List *cvg_records_related(const CvgRecord *record);

/* Return a set of known steps that contains all steps of these records (CvgRecord *). */
extern CvgKnown *cvg_records_known(List *records);

/* Return the records (CvgRecord *) among some rows (CvgNoteRow *) of converge.notes. */
extern List *cvg_records_of_rows(List *rows);

/*
 * Lock the records until the transaction ends.  Of any two migrations that are committed or applied
 * on this node, the later one then sees the record of the earlier one.
 */
extern void cvg_records_lock(void);

#endif							/* CVG_SCHEMA_NOTES_RECORD_H */
