/*-------------------------------------------------------------------------
 *
 * own_triggers.h
 *	  The triggers that pg_converge puts on a replicated table, and when they fire.
 *
 * A "tree" is a list of the OIDs of a table and of its partitions, with the table first.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_OWN_TRIGGERS_H
#define CVG_REPLICATE_OWN_TRIGGERS_H

#include "node/compat.h"

#include "node/backend/utility.h"
#include "replication/capture/capture.h"

#define CVG_OWN_TRIGGERS	list_make3(CVG_TRIGGER_STAMP, CVG_TRIGGER_CAPTURE, CVG_TRIGGER_TRUNCATE)

/* Returns the pg_trigger.tgenabled that the triggers of a newly replicated table get. */
extern char cvg_default_firing(void);

/* Returns the statement that creates one of the triggers on a new table with a primary key. */
extern CreateTrigStmt *cvg_default_trigger(const char *name, Oid relid);

/* Run a CREATE TRIGGER command for a table, and have the trigger fire as ours do by default. */
extern void cvg_create_trigger(const char *command, Oid relid);

/* Create or replace all triggers of a replicated table. */
extern void cvg_create_own_triggers(List *tree);

/* Give a new partition the trigger that the server does not clone from its replicated root. */
extern void cvg_create_partition_triggers(Oid root, List *tree);

/* Update the arguments of a table's capture trigger, after its key has been changed or renamed. */
extern void cvg_key_columns_changed(Oid relid);

/* Adapt an ALTER TABLE that enables or disables triggers, so that ours go on firing as they did. */
extern void cvg_spare_own_triggers(CvgUtility *u);

#endif							/* CVG_REPLICATE_OWN_TRIGGERS_H */
