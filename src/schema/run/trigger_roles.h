/*-------------------------------------------------------------------------
 *
 * trigger_roles.h
 *	  Keeping this node's ALWAYS and REPLICA when another node enables or disables a trigger.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_TRIGGER_ROLES_H
#define CVG_SCHEMA_RUN_TRIGGER_ROLES_H

#include "node/compat.h"

#include "commands/trigger.h"

/* The end of a command that asks for that.  One from converge.execute_ddl() runs as it is. */
#define CVG_KEEPS_TRIGGER_ROLES "/* unless ALWAYS or REPLICA */"

/* When a trigger fires. */
typedef struct CvgTriggerState
{
	Oid			oid;
	const char *name;
	char		enabled;		/* as pg_trigger.tgenabled */
} CvgTriggerState;

/* Return the triggers (CvgTriggerState *) of a table and its partitions that users have created. */
extern List *cvg_users_triggers(Oid relid);

/* Is a received statement an ALTER TABLE whose text ends with that? */
extern bool cvg_keeps_trigger_roles(const Node *stmt, const char *text);

/* Is it one that does nothing but enable or disable a single trigger? */
extern bool cvg_is_trigger_switch(const Node *stmt, const char *text);

/*
 * Return the triggers (CvgTriggerState *) that such a statement must leave as they are.  Its
 * subcommands for triggers that this node lacks are removed.
 */
extern List *cvg_trigger_roles_note(AlterTableStmt *stmt);

/* After that command, give those triggers their states again. */
extern void cvg_trigger_roles_restore(List *triggers);

#endif							/* CVG_SCHEMA_RUN_TRIGGER_ROLES_H */
