/*-------------------------------------------------------------------------
 *
 * recreated.h
 *	  Tables that are dropped, and whose name is then given to another table.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_RECREATED_H
#define CVG_SCHEMA_NOTES_RECREATED_H

#include "node/compat.h"

#include "node/catalog/replicated.h"
#include "schema/notes/note_kinds.h"
#include "schema/run/run_command.h"

/*
 * Send notes that no later table may take the numbers of a dropped table, for each name that it has
 * had: changes in transit may use any of them.  Call this when a command that all nodes run has
 * dropped a relation of any kind.  Does nothing for a relation that was never replicated.
 */
extern void cvg_retire_table_numbers(Oid relid);

/* Return the lowest number that a table may get under its present name. */
extern int	cvg_first_unretired_number(Oid relid);

/*
 * Send the note that has retired the previous number of a table's name again, if the note is so old
 * that other nodes may delete it before they learn of the table.  Call this when the table has got
 * the number from cvg_first_unretired_number().
 */
extern void cvg_repeat_retirement(Oid relid);

/*
 * Send a note if a table replaces a dropped table of the same name on this node.  Call this before
 * an empty table is replicated.
 */
extern void cvg_note_if_recreated(Oid relid);

/*
 * Handle another node's note that it has re-created a table.  If we have done so in the same round,
 * lock our table against writers and send its rows again.  Always returns NULL.
 */
extern const char *cvg_recreated_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_RECREATED_H */
