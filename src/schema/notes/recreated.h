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

/* Call this when a command that all nodes run has dropped a relation of any kind. */
extern void cvg_retire_table_numbers(Oid relid);

/* The lowest number that a table may get with its present name. */
extern int	cvg_first_unretired_number(Oid relid);

/*
 * Call this when a table has got that number.  If the note that it follows is so old that other
 * nodes may forget it before they learn of the table, it is written again.
 */
extern void cvg_repeat_retirement(Oid relid);

/* Call this before an empty table is replicated.  Writes a note if it replaces a dropped table. */
extern void cvg_note_if_recreated(Oid relid);

/* A CvgNoteHandler.  It may lock the table against writers. */
extern const char *cvg_recreated_arrived(const CvgNote *note);

/* The dropped table that an origin's entry with this stamp was written to, or InvalidOid. */
extern Oid	cvg_dropped_predecessor(const CvgDescriptor *desc, Oid relid, CvgSlice origin,
									CvgStamp stamp);

#endif							/* CVG_SCHEMA_NOTES_RECREATED_H */
