/*-------------------------------------------------------------------------
 *
 * chosen_names.h
 *	  Making the names that the server generates for a command's objects the same on all nodes.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_CHOSEN_NAMES_H
#define CVG_SCHEMA_RUN_CHOSEN_NAMES_H

#include "node/compat.h"

#include "schema/notes/record.h"

/*
 * On the issuing node: return the names (CvgChosenName *) of those new objects (ObjectAddress *)
 * for which the server may have generated a name.  They go into the record of the migration.
 */
extern List *cvg_names_chosen(List *created);

/*
 * Call run(arg), which runs the statement of a received command as the current role.  Then rename
 * the new objects to the names that they have on the issuing node, which the migration's record
 * lists.  If record is NULL, the stored record is used.
 */
extern void cvg_run_with_names(const char *command_id, const CvgRecord *record, Node *stmt,
							   void (*run) (void *arg), void *arg);

#endif							/* CVG_SCHEMA_RUN_CHOSEN_NAMES_H */
