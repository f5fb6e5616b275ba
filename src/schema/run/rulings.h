/*-------------------------------------------------------------------------
 *
 * rulings.h
 *	  What is to become of the commands of other nodes' migrations (core/schema/migrations.h).
 *
 * All functions need a transaction.  What they return lasts until it ends.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_RULINGS_H
#define CVG_SCHEMA_RUN_RULINGS_H

#include "node/compat.h"

#include "schema/notes/record.h"

/* A step of a migration that has arrived. */
typedef struct CvgArrivedStep
{
	const CvgRecord *record;
	const CvgStep *step;
	CvgRuling	ruling;
	const char *conflict;		/* in words, if it waits for consent while replication goes on */
} CvgArrivedStep;

/* A note is about to arrive in this transaction, after the commands that it may list. */
extern void cvg_foresee_note(const CvgNoteRow *row);

/*
 * The ruling on a command of such a note, or NULL if it is in none.  The first call for a migration
 * rules on all of it: ERROR if it has a conflict that replication has to wait for.
 */
extern const CvgArrivedStep *cvg_ruling_on(const char *command);

/* Rule on the migration that was foreseen last, unless it has run here: is any of it a twin? */
extern bool cvg_foreseen_has_twin(void);

/*
 * The note has arrived.  Returns its record, or NULL if it was not foreseen.  *is_repeated is set
 * if any of its steps is a twin.
 */
extern const CvgRecord *cvg_note_has_arrived(const char *id, bool *is_repeated);

/* The ruling on a command that has arrived earlier, or NULL if it is in no record. */
extern const CvgArrivedStep *cvg_ruling_again(const char *command);

#endif							/* CVG_SCHEMA_RUN_RULINGS_H */
