/*-------------------------------------------------------------------------
 *
 * command_objects.h
 *	  The objects that a command concerns, and whether the other nodes have them.
 *
 * All functions need a transaction, take no lock that they keep, and allocate in the current memory
 * context.  Lists of objects hold ObjectAddress pointers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_COMMAND_OBJECTS_H
#define CVG_SCHEMA_SEND_COMMAND_OBJECTS_H

#include "node/compat.h"

#include "schema/send/peer_objects.h"

/* What a running command has done so far.  Parts of an object count as changes of the whole. */
typedef struct CvgEffects
{
	MemoryContext mcxt;			/* for the lists */
	List	   *created;
	List	   *altered;
	List	   *dropped;
	List	   *gone;			/* names (CvgThing *) of dropped things, columns included */
} CvgEffects;

/*
 * Record effects there from now on, or nowhere if NULL.  Returns where they were recorded before.
 */
extern CvgEffects *cvg_effects_record(CvgEffects *effects);

/*
 * The existing objects that a statement names as its targets, looked up before it runs.  *named is
 * set if statements of this kind have targets, even if none of them exists.
 */
extern List *cvg_statement_targets(Node *stmt, bool *named);

/* Objects that a statement names besides, where the catalogs may record no dependency. */
extern List *cvg_statement_sources(Node *stmt);

/* All roles (RoleSpec *) that a statement names. */
extern List *cvg_statement_roles(Node *stmt);

/* The role that a statement makes the owner of its target, or NULL. */
extern RoleSpec *cvg_statement_new_owner(Node *stmt);

/* The "roles" (RoleSpec *) or "schemas" (String *) of ALTER DEFAULT PRIVILEGES. */
extern List *cvg_default_privileges_option(const AlterDefaultPrivilegesStmt *stmt,
										   const char *name);

/*
 * The objects on which a command has made others depend.  Those that it has created are left out.
 */
extern List *cvg_effects_needs(const CvgEffects *effects, List *targets);

/* Is it temporary, or part of pg_converge or of the server, so that no other node can mean it? */
extern bool cvg_object_is_private(const ObjectAddress *object);
extern bool cvg_object_is_temporary(const ObjectAddress *object);

/*
 * The objects (as CvgSought *) that are not known to be on all nodes, after asking the peers.  With
 * may_write, the others are recorded as common.  DROP INDEX CONCURRENTLY must not follow a write.
 */
extern List *cvg_objects_in_doubt(List *objects, bool may_write);

/* Is it known that such an object is temporary, or that some peer lacks it?  And that in words. */
extern bool cvg_is_lacking(const CvgSought *doubt);
extern char *cvg_describe_lack(const CvgSought *doubt);

/* Why a command about this object concerns no other node, which may be empty; NULL if it does. */
extern const char *cvg_why_only_here(ObjectAddress *target, bool may_write);

/* Is it known that no other node has any of these roles (RoleSpec *)? */
extern bool cvg_roles_are_local(List *roles);

/*
 * If a statement is about to give its target another owner: why some peer would not let the current
 * role do that.  Otherwise NULL.
 */
extern char *cvg_owner_objection(Node *stmt, List *targets, const char **hint);

/* Record what a command has created and dropped, if it runs on all nodes. */
extern void cvg_effects_share(const CvgEffects *effects, Node *stmt);

/* ---- table_text.c ---- */

/*
 * The commands (char *) that create an empty copy of a table and its indexes without naming
 * another table.  NIL if the table owns a sequence, inherits or is typed.
 */
extern List *cvg_table_commands(Oid relid, bool with_tablespace);

#endif							/* CVG_SCHEMA_SEND_COMMAND_OBJECTS_H */
