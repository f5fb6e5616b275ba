/*-------------------------------------------------------------------------
 *
 * superuser_objects.c
 *	  Telling the objects of a server's administration from those of the application.
 *
 * Installers and Kubernetes operators put a superuser's functions and views into each database, for
 * monitoring or for a pooler, and run the same script again later.  Such an object may differ
 * between nodes, as long as no replicated table uses it.  So a join leaves it alone
 * (group/setup/kept_objects.c).  If it reads no replicated table either, a command about it stays
 * local without consent (admin_commands.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_proc.h"
#include "node/catalog/replicated.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "parser/parse_func.h"
#include "schema/replicate/dependents.h"
#include "schema/run/rights.h"
#include "schema/send/superuser_objects.h"
#include "storage/table/user_tables.h"
#include "utils/acl.h"
#include "utils/lsyscache.h"

/*
 * A query for one of the relations in $3 or functions in $4 that uses one of the objects with the
 * catalog $1 and the OIDs $2.
 *
 * The server records no dependencies for a function body that is a string, so a body counts if it
 * has the object's name.  A bare name always counts, since the search path is the caller's.  After
 * a dot, it counts if the object's schema is mentioned, or is a likely one.
 */
static const char user_query[] =
"WITH RECURSIVE bodies AS MATERIALIZED (SELECT tableoid, oid, pronamespace,"
"     lower(concat(prosrc, ' ', proconfig)) AS code FROM pg_proc p WHERE oid >= 16384"
"   AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = p.tableoid AND d.objid = p.oid"
"     AND d.deptype = 'e')),"
" users (classid, objid) AS (SELECT $1, unnest($2)"
"   UNION SELECT n.* FROM users u, LATERAL ("
/* what depends on it */
"     SELECT classid, objid FROM pg_depend WHERE refclassid = u.classid AND refobjid = u.objid"
/* what it is a part of */
"     UNION ALL SELECT refclassid, refobjid FROM pg_depend"
"       WHERE classid = u.classid AND objid = u.objid AND deptype IN ('a', 'i')"
"         AND classid NOT IN ('pg_publication_rel'::regclass, 'pg_publication_namespace'::regclass)"
/* the functions that name it */
"     UNION ALL SELECT b.tableoid, b.oid"
"       FROM (SELECT tableoid, oid, proname, pronamespace, '\"?\\s*[(]' FROM pg_proc"
"         UNION ALL SELECT tableoid, oid, relname, relnamespace, '(\\W|$)' FROM pg_class"
"         UNION ALL SELECT tableoid, oid, typname, typnamespace, '(\\W|$)' FROM pg_type)"
"         o (classid, objid, name, schema, after)"
"       JOIN pg_namespace s ON s.oid = o.schema, bodies b,"
"         concat(regexp_replace(lower(o.name), '\\W', '\\\\\\&', 'g'), after) pattern"
"       WHERE o.classid = u.classid AND o.objid = u.objid AND strpos(b.code, lower(o.name)) > 0"
"         AND b.code ~ (CASE WHEN s.nspname = 'public' OR s.oid = b.pronamespace"
"           OR strpos(b.code, lower(s.nspname)) > 0 OR $1 = 'pg_extension'::regclass"
"           THEN '(^|\\W)' ELSE '(^|[^.\"\\w])\"*' END || pattern)) n)"
" SELECT classid, objid FROM users WHERE classid = 'pg_class'::regclass AND objid = ANY ($3)"
"   OR classid = 'pg_proc'::regclass AND objid = ANY ($4) LIMIT 1";

/* Do what cvg_find_user() does, for several objects (OIDs) of one catalog. */
static ObjectAddress
find_user(Oid classid, List *objects, List *relations, List *functions)
{
	int			nest = 0;
	ObjectAddress user = InvalidObjectAddress;

	/* the planner takes the recursion for expensive */
	cvg_pin_setting(&nest, false, "jit", "off");
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows(user_query, "oOOO", classid, objects, relations, functions))
		ObjectAddressSet(user, atooid(row[0]), atooid(row[1]));
	AtEOXact_GUC(true, nest);
	return user;
}

ObjectAddress
cvg_find_user(const ObjectAddress *object, List *relations, List *functions)
{
	return find_user(object->classId, list_make1_oid(object->objectId), relations, functions);
}

Oid
cvg_table_that_uses(const ObjectAddress *object, List *tables)
{
	return cvg_find_user(object, tables, NIL).objectId;
}

bool
cvg_is_for_administration(const ObjectAddress *object)
{
	return (object->classId == NamespaceRelationId || object->classId == ProcedureRelationId ||
			(object->classId == RelationRelationId &&
			 get_rel_relkind(object->objectId) == RELKIND_VIEW)) &&
		superuser_arg(cvg_object_owner(object)) &&
		!OidIsValid(cvg_table_that_uses(object, cvg_registered_tables()));
}

/* Return the object if it is in this catalog, or for a schema its objects that are, as OIDs. */
static List *
parts_in(const ObjectAddress *object, Oid classid)
{
	List	   *parts = object->classId == classid ? list_make1_oid(object->objectId) : NIL;

	foreach_ptr(ObjectAddress, part, object->classId != NamespaceRelationId ? NIL :
				cvg_dependents(NamespaceRelationId, object->objectId, 0))
	{
		if (part->classId == classid)
			parts = lappend_oid(parts, part->objectId);
	}
	return parts;
}

bool
cvg_is_of_application(const ObjectAddress *object)
{
	List	   *tables = cvg_registered_tables();
	List	   *members = NIL;

	if (is_objectclass_supported(object->classId) &&
		get_object_attnum_owner(object->classId) != InvalidAttrNumber &&
		!superuser_arg(cvg_object_owner(object)))
		return true;
	if (OidIsValid(cvg_table_that_uses(object, tables)))
		return true;
	foreach_oid(table, tables)
	{
		if (!cvg_is_own_schema(get_rel_namespace(table)))
			members = list_concat(members, cvg_table_tree(table, NoLock));
	}
	return OidIsValid(find_user(RelationRelationId, members, parts_in(object, RelationRelationId),
								parts_in(object, ProcedureRelationId)).objectId);
}

bool
cvg_concerns_migrators(const GrantStmt *stmt)
{
	foreach_node(RoleSpec, grantee, stmt->grantees)
	{
		if (grantee->roletype == ROLESPEC_PUBLIC ? stmt->is_grant :
			cvg_trusted_sql("SELECT FROM pg_roles r WHERE NOT rolsuper AND oid IN"
							"   (SELECT relowner FROM pg_class WHERE oid = ANY ($2)"
							"   UNION SELECT datdba FROM pg_database "
							"WHERE datname = current_database()) "
							"AND (pg_has_role(oid, $1, 'USAGE') OR pg_has_role($1, oid, 'USAGE'))",
							"oO", get_rolespec_oid(grantee, false), cvg_registered_tables()) > 0)
			return true;
	}
	return false;
}

Oid
cvg_function_with(List *name, List *parameters)
{
	ObjectWithArgs *function = makeNode(ObjectWithArgs);
	char	   *last;
	Oid			schema;

	function->objname = name;
	if (list_length(name) == 1)
	{
		schema = QualifiedNameGetCreationNamespace(name, &last);
		function->objname = list_make2(makeString(get_namespace_name(schema)), makeString(last));
	}
	foreach_node(FunctionParameter, parameter, parameters)
	{
		if (parameter->mode != FUNC_PARAM_OUT && parameter->mode != FUNC_PARAM_TABLE)
			function->objargs = lappend(function->objargs, parameter->argType);
	}
	return LookupFuncWithArgs(OBJECT_ROUTINE, function, true);
}

ObjectAddress *
cvg_replaced_function(const Node *stmt)
{
	const CreateFunctionStmt *create = (const CreateFunctionStmt *) stmt;
	ObjectAddress *function;

	if (!IsA(stmt, CreateFunctionStmt) || !create->replace)
		return NULL;
	function = palloc_object(ObjectAddress);
	ObjectAddressSet(*function, ProcedureRelationId,
					 cvg_function_with(create->funcname, create->parameters));
	return OidIsValid(function->objectId) ? function : NULL;
}

List *
cvg_replaced_objects(const Node *stmt)
{
	ObjectAddress *object = cvg_replaced_function(stmt);
	const ViewStmt *view = (const ViewStmt *) stmt;

	if (IsA(stmt, ViewStmt) && view->replace && view->view->relpersistence != RELPERSISTENCE_TEMP)
	{
		object = palloc_object(ObjectAddress);
		ObjectAddressSet(*object, RelationRelationId,
						 get_relname_relid(view->view->relname,
										   RangeVarGetCreationNamespace(view->view)));
	}
	return object != NULL && OidIsValid(object->objectId) ? list_make1(object) : NIL;
}

char *
cvg_describe_administration(const ObjectAddress *object)
{
	return psprintf("A superuser owns %s, and no replicated table uses it, so it must be managed "
					"on each node.", getObjectDescription(object, false));
}
