/*-------------------------------------------------------------------------
 *
 * trigger_states.h
 *	  Sending to the other nodes which of the application's triggers are disabled.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_TRIGGER_STATES_H
#define CVG_SCHEMA_SEND_TRIGGER_STATES_H

#include "node/compat.h"

#include "nodes/parsenodes.h"

/* Does a subcommand of ALTER TABLE enable or disable triggers, without ALWAYS or REPLICA? */
extern bool cvg_switches_triggers(const AlterTableCmd *cmd);

/* Does it say ALWAYS or REPLICA? */
extern bool cvg_sets_trigger_role(const AlterTableCmd *cmd);

/*
 * Before a statement that is not sent itself, note the states of the triggers that it may change.
 * What has changed at the commit is sent then.
 */
extern void cvg_triggers_watch(Node *stmt);

/*
 * After a statement that was sent, note the triggers whose state it sets.  The other nodes no
 * longer have their first state, so the last one is sent even if it is the same.
 */
extern void cvg_triggers_note_sent(Node *stmt);

/*
 * Return the text to send for a statement, such that it leaves a peer's ALWAYS and REPLICA alone.
 */
extern const char *cvg_text_keeping_trigger_roles(Node *stmt, const char *text);

#endif							/* CVG_SCHEMA_SEND_TRIGGER_STATES_H */
