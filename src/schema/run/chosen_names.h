/*-------------------------------------------------------------------------
 *
 * chosen_names.h
 *	  The names that the server chooses for a command's objects, on all nodes alike.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_CHOSEN_NAMES_H
#define CVG_SCHEMA_RUN_CHOSEN_NAMES_H

#include "node/compat.h"

#include "schema/notes/record.h"

/* Returns the names (CvgChosenName *) of those new objects (ObjectAddress *) that may vary. */
extern List *cvg_names_chosen(List *created);

/*
 * Call run(arg), which runs the statement of another node's command as the current role, and give
 * its objects the names that they have on that node.  If record is NULL, the stored one is used.
 */
extern void cvg_run_with_names(const char *command_id, const CvgRecord *record, Node *stmt,
							   void (*run) (void *arg), void *arg);

#endif							/* CVG_SCHEMA_RUN_CHOSEN_NAMES_H */
