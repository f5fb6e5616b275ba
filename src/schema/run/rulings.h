/*-------------------------------------------------------------------------
 *
 * rulings.h
 *	  Deciding whether the steps of a received migration run, are skipped, or conflict.
 *
 * The rules are in core/schema/migrations.h.  All functions need a transaction, and their results
 * last until it ends, except for that of cvg_ruling_again().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_RULINGS_H
#define CVG_SCHEMA_RUN_RULINGS_H

#include "node/compat.h"

#include "schema/notes/record.h"

/* A step of a received migration, with the ruling on it. */
typedef struct CvgArrivedStep
{
	const CvgRecord *record;
	const CvgStep *step;
	CvgRuling	ruling;
	const char *conflict;		/* message for an unsettled conflict that does not stop replication;
								 * else NULL */
} CvgArrivedStep;

/*
 * Announce a row of converge.notes that this transaction will apply later.  If it is the record of
 * a migration, it is kept for ruling on the commands that precede it.
 */
extern void cvg_foresee_note(const CvgNoteRow *row);

/*
 * Return the ruling on the command with this id, or NULL if no announced record lists it.  The
 * first call for a migration rules on all its steps, and raises an ERROR if one has a conflict that
 * replication has to wait for.
 */
extern const CvgArrivedStep *cvg_ruling_on(const char *command);

/*
 * Rule on the migration that was announced last, and return whether any of its steps is a twin.
 * Returns false if the migration has been ruled on or applied before.
 */
extern bool cvg_foreseen_has_twin(void);

/*
 * Remove an announced record, now that its note is being applied, and return it; NULL if no record
 * with this id was announced.  *is_repeated is set to whether any of its steps is a twin.
 */
extern const CvgRecord *cvg_note_has_arrived(const char *id, bool *is_repeated);

/*
 * Rule anew on a command that was received earlier, for converge.settle_migration().  Returns NULL
 * if no stored record lists it.  Allocates in the current memory context.
 */
extern const CvgArrivedStep *cvg_ruling_again(const char *command);

/* Has a migration been ruled on whose record is yet to be applied? */
extern bool cvg_migration_is_under_way(void);

#endif							/* CVG_SCHEMA_RUN_RULINGS_H */
