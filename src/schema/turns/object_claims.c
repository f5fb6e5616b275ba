/*-------------------------------------------------------------------------
 *
 * object_claims.c
 *	  Finding the objects whose names a DDL command has to claim on all nodes.
 *
 * statement_claims.c claims what a command names before the command runs.  What else the command
 * uses or drops is known only afterwards, from its touches.  The rare commands whose object we do
 * not look up all claim one name, OTHER_OBJECTS, so that they wait for each other.
 *
 * A claim of kind USES conflicts only with EXCLUSIVE, CHANGES also with itself, and EXCLUSIVE with
 * every kind.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "nodes/makefuncs.h"
#include "parser/parse_func.h"
#include "parser/parse_type.h"
#include "schema/notes/object_names.h"
#include "schema/send/command_objects.h"
#include "schema/turns/claim_names.h"
#include "schema/turns/object_claims.h"
#include "schema/turns/statement_locks.h"
#include "utils/lsyscache.h"

#define OTHER_OBJECTS		cvg_claim_name("pg_catalog", "other objects")

/* Stands for all default privileges.  Each new object uses them. */
#define DEFAULT_PRIVILEGES	cvg_claim_name("pg_catalog", "default privileges")

/* Append a claim to a list. */
static List *
add_claim(List *claims, uint32 name, CvgTurnClaimKind kind)
{
	CvgTurnClaim   *claim = palloc_object(CvgTurnClaim);

	*claim = (CvgTurnClaim) {.name = name,.kind = kind};
	return lappend(claims, claim);
}

/* Append a claim on an existing object, or on OTHER_OBJECTS if we have no name for it. */
static List *
add_object(List *claims, ObjectAddress address, CvgTurnClaimKind kind)
{
	CvgThing	thing;

	return OidIsValid(address.objectId) && cvg_thing_of(&address, &thing) ?
		add_claim(claims, cvg_claim_name_of_thing(thing), kind) :
		add_claim(claims, OTHER_OBJECTS, CVG_CLAIM_CHANGES);
}

/*
 * Append the claims for creating an object: on its name, its schema and the default privileges.  If
 * schema is NULL, the first schema of the search path is meant.
 */
static List *
add_new_name(List *claims, const char *schema, const char *name)
{
	List	   *path = schema == NULL ? fetch_search_path(false) : NIL;

	schema = path != NIL ? get_namespace_name(linitial_oid(path)) : schema;
	if (schema != NULL)
		claims = add_claim(claims, cvg_claim_name(NULL, schema), CVG_CLAIM_USES);
	return add_claim(add_claim(claims, DEFAULT_PRIVILEGES, CVG_CLAIM_USES),
					 cvg_claim_name(schema, name), CVG_CLAIM_CHANGES);
}

/* Return the claims for creating a relation with this name. */
static List *
new_relation(const RangeVar *name)
{
	return add_new_name(NIL, name->schemaname, name->relname);
}

/* Return the claims for creating an object with this possibly qualified name (list of String). */
static List *
new_object(List *names)
{
	return add_new_name(NIL,
						list_length(names) > 1 ? strVal(list_nth(names, list_length(names) - 2)) :
												 NULL,
						strVal(llast(names)));
}

/* Return the claims for altering the named type.  If it is missing, claim the name as a new one. */
static List *
changed_type(List *names)
{
	Oid			type = LookupTypeNameOid(NULL, makeTypeNameFromNameList(names), true);

	return OidIsValid(type) ?
		add_object(NIL, (ObjectAddress) {TypeRelationId, type}, CVG_CLAIM_CHANGES) :
		new_object(names);
}

/*
 * Return the claims on what a statement creates, or alters without cvg_statement_targets() listing
 * it.  Returns NIL for other statements.
 */
static List *
named_objects(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_AlterDefaultPrivilegesStmt:
			return add_claim(NIL, DEFAULT_PRIVILEGES, CVG_CLAIM_EXCLUSIVE);
		case T_AlterDomainStmt:
			return changed_type(((AlterDomainStmt *) stmt)->typeName);
		case T_AlterEnumStmt:
			return changed_type(((AlterEnumStmt *) stmt)->typeName);
		case T_AlterFunctionStmt:
			return new_object(((AlterFunctionStmt *) stmt)->func->objname);
		case T_CompositeTypeStmt:
			return new_relation(((CompositeTypeStmt *) stmt)->typevar);
		case T_CreateDomainStmt:
			return new_object(((CreateDomainStmt *) stmt)->domainname);
		case T_CreateEnumStmt:
			return new_object(((CreateEnumStmt *) stmt)->typeName);
		case T_CreateExtensionStmt:
			return add_claim(NIL,
							 cvg_claim_name("pg_extension",
											((CreateExtensionStmt *) stmt)->extname),
							 CVG_CLAIM_CHANGES);
		case T_CreateFunctionStmt:
			return new_object(((CreateFunctionStmt *) stmt)->funcname);
		case T_CreateSchemaStmt:
			return ((CreateSchemaStmt *) stmt)->schemaname == NULL ? NIL :
				add_claim(NIL, cvg_claim_name(NULL, ((CreateSchemaStmt *) stmt)->schemaname),
						  CVG_CLAIM_CHANGES);
		case T_CreateSeqStmt:
			return new_relation(((CreateSeqStmt *) stmt)->sequence);
		case T_CreateStmt:
			return new_relation(((CreateStmt *) stmt)->relation);
		case T_CreateTableAsStmt:
			return new_relation(((CreateTableAsStmt *) stmt)->into->rel);
		case T_ViewStmt:
			return new_relation(((ViewStmt *) stmt)->view);
		default:
			return NIL;
	}
}

/* Does the statement conflict even with commands that merely use its targets? */
static bool
is_exclusive(Node *stmt)
{
	return IsA(stmt, DropStmt) || IsA(stmt, RenameStmt) || IsA(stmt, AlterObjectSchemaStmt) ||
		(IsA(stmt, GrantStmt) && ((GrantStmt *) stmt)->targtype == ACL_TARGET_ALL_IN_SCHEMA);
}

List *
cvg_command_claims(Node *stmt, List *locks)
{
	List	   *claims = named_objects(stmt);
	bool		named;

	foreach_ptr(ObjectAddress, target, cvg_statement_targets(stmt, &named))
		claims = add_object(claims, *target,
							is_exclusive(stmt) ? CVG_CLAIM_EXCLUSIVE : CVG_CLAIM_CHANGES);

	/* a missing relation may be created by a migration that has yet to arrive */
	foreach_ptr(CvgRelationLock, lock, locks)
	{
		if (!OidIsValid(lock->relid) && lock->name != NULL)
			claims = list_concat(claims, new_relation(lock->name));
	}
	return claims != NIL || named ? claims : add_claim(NIL, OTHER_OBJECTS, CVG_CLAIM_CHANGES);
}

CvgTurnClaim
cvg_claim_of_touch(const CvgTouch *touch)
{
	bool		removes = (touch->kind == CVG_DROPS || touch->kind == CVG_RENAMES) &&
		touch->thing.part[0] == '\0';

	return (CvgTurnClaim) {
		.name = cvg_claim_name_of_thing(touch->thing),
		.kind = removes ? CVG_CLAIM_EXCLUSIVE :
		touch->kind == CVG_USES ? CVG_CLAIM_USES : CVG_CLAIM_CHANGES
	};
}
