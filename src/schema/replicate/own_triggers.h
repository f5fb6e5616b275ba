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

/* The names (char *) of our three triggers. */
#define CVG_OWN_TRIGGERS	list_make3(CVG_TRIGGER_STAMP, CVG_TRIGGER_CAPTURE, CVG_TRIGGER_TRUNCATE)

/*
 * Return the statement that creates our trigger of this name in the default form, for a table whose
 * key is its primary key.
 */
extern CreateTrigStmt *cvg_default_trigger(const char *name, Oid relid);

/* Run a CREATE TRIGGER command for a table, and make the trigger ENABLE ALWAYS. */
extern void cvg_create_trigger(const char *command, Oid relid);
extern void cvg_create_parsed_trigger(CreateTrigStmt *stmt, Oid relid);

/*
 * Create or replace all our triggers on a replicated table and its partitions.  They treat the rows
 * of subscriptions as those of the replicated table "model" do, or if InvalidOid, as by default.
 */
extern void cvg_create_own_triggers(List *tree, Oid model);

/*
 * Before a replicated table is attached to another: if it passes on the rows of a subscription,
 * have the root do so, unless that has a subscription or a user has chosen otherwise.
 */
extern void cvg_hand_over_subscription(Oid relid, Oid root);

/*
 * Create the TRUNCATE trigger, which the server does not clone, on the tree of a new partition.
 * root is the replicated table that the partition belongs to.
 */
extern void cvg_create_partition_triggers(Oid root, List *tree);

/*
 * Update the arguments of a table's capture trigger, after the columns of its key have been changed
 * or renamed.  The caller's lock must keep writers out.
 */
extern void cvg_key_columns_changed(Oid relid);

/*
 * Extend an ALTER TABLE that enables or disables triggers, so that ours go on firing as they did.
 */
extern void cvg_spare_own_triggers(CvgUtility *u);

/* Warn if a subcommand has made a user's trigger on a replicated table fire for replicated rows. */
extern void cvg_warn_of_replica_trigger(Oid relid, const AlterTableCmd *cmd);

#endif							/* CVG_REPLICATE_OWN_TRIGGERS_H */
