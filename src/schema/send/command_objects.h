/*-------------------------------------------------------------------------
 *
 * command_objects.h
 *	  Finding the objects that a DDL command changes and uses, and whether other nodes have them.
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
	List	   *created;		/* new objects, in the order of their creation */
	List	   *altered;
	List	   *dropped;
	List	   *gone;			/* names (CvgThing *) of dropped things, columns included */
} CvgEffects;

/*
 * Record the effects of commands in *effects from now on, or stop recording if it is NULL.  Returns
 * the previous destination, which the caller has to restore.
 */
extern CvgEffects *cvg_effects_record(CvgEffects *effects);

/*
 * Return the targets of a statement: the existing objects that it names as those to change.  Call
 * before it runs.  *named is set to whether statements of this kind have targets at all.
 */
extern List *cvg_statement_targets(Node *stmt, bool *named);

/*
 * Return the other objects that a statement names, for which the catalogs may record no dependency:
 * roles, tablespaces, partitions to attach, tables in LIKE, and so on.
 */
extern List *cvg_statement_sources(Node *stmt);

/* Return all roles (RoleSpec *) that a statement names. */
extern List *cvg_statement_roles(Node *stmt);

/* Return the role that a statement makes the owner of its target, or NULL. */
extern RoleSpec *cvg_statement_new_owner(Node *stmt);

/* Return the "roles" (RoleSpec *) or "schemas" (String *) of ALTER DEFAULT PRIVILEGES. */
extern List *cvg_default_privileges_option(const AlterDefaultPrivilegesStmt *stmt,
										   const char *name);

/*
 * After a command has run, return the objects that its new and altered objects have come to depend
 * on.  Its targets and the objects that it has created are left out.
 */
extern List *cvg_effects_needs(const CvgEffects *effects, List *targets);

/*
 * Is the object outside the scope of replicated DDL?  That is so for temporary objects, those of
 * pg_converge, shared ones such as roles, event triggers and large objects.
 */
extern bool cvg_object_is_private(const ObjectAddress *object);

/* Is the object in a temporary schema, or part of a table that is? */
extern bool cvg_object_is_temporary(const ObjectAddress *object);

/*
 * Return those objects (as CvgSought *) that are not known to be on all nodes, after asking the
 * peers.  With may_write, the others are added to converge.common_objects, so that we need not ask
 * again.  Pass false before DROP INDEX CONCURRENTLY, which must not follow a write.
 */
extern List *cvg_objects_in_doubt(List *objects, bool may_write);

/* Is an object from cvg_objects_in_doubt() certainly missing on some peer, or temporary? */
extern bool cvg_is_lacking(const CvgSought *doubt);

/* Return a sentence that says why cvg_is_lacking() is true for an object. */
extern char *cvg_describe_lack(const CvgSought *doubt);

/*
 * Return why a command about this object concerns no other node, as a sentence; "" if the user need
 * not be told.  Returns NULL if it may concern one.  may_write is as for cvg_objects_in_doubt().
 */
extern const char *cvg_why_only_here(ObjectAddress *target, bool may_write);

/* Is it known that no other node has any of these roles (RoleSpec *)? */
extern bool cvg_roles_are_local(List *roles);

/*
 * If a statement changes the owner of its target, and some peer would not let the current role do
 * that, return why, and set *hint.  Otherwise return NULL.
 */
extern char *cvg_owner_objection(Node *stmt, List *targets, const char **hint);

/* Update converge.common_objects for what a command that runs on all nodes has done. */
extern void cvg_effects_share(const CvgEffects *effects, Node *stmt);

/* ---- table_text.c ---- */

/*
 * Return the commands (char *) that create an empty copy of a table and its indexes, without naming
 * the table that it was copied from.  NIL if the table owns a sequence, inherits or is typed.
 */
extern List *cvg_table_commands(Oid relid, bool with_tablespace);

#endif							/* CVG_SCHEMA_SEND_COMMAND_OBJECTS_H */
