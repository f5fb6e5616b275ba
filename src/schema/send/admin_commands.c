/*-------------------------------------------------------------------------
 *
 * admin_commands.c
 *	  Replicating a superuser's commands as those of ordinary roles, or refusing them.
 *
 * Unless converge.accept_superuser_ddl is on ("consent"), other nodes run no DDL as a superuser.
 * But a privilege that is revoked on one node only is a security hole, and a table whose owner
 * differs between nodes cannot be migrated.  So these commands reach all nodes, or are refused:
 *
 * - GRANT and REVOKE are sent as commands of each object's owner, which is how the server records
 *   them anyway.  ALTER DEFAULT PRIVILEGES is sent as a command of each role that it is for.
 * - OWNER TO is sent as a command of the old owner or the new one, if either could run it.
 * - REFRESH MATERIALIZED VIEW is sent as a command of the view's owner.
 * - REASSIGN OWNED and DROP OWNED are refused if they would change an object of all nodes.
 *
 * Any other command of a superuser stays on this node (send_command.c, which calls this file), and
 * so is refused if it changes an object of the application that other nodes have.
 *
 * Some objects are managed on each node separately: those of the server and of extensions, and
 * those that this session has created on this node only.  They are changed here, with a NOTICE.  So
 * are the objects of the server's administration (superuser_objects.c), except for the privileges
 * of a role that runs migrations: with those, a migration could succeed here and fail elsewhere.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "catalog/pg_authid.h"
#include "catalog/pg_foreign_data_wrapper.h"
#include "catalog/pg_foreign_server.h"
#include "catalog/pg_language.h"
#include "catalog/pg_user_mapping.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "schema/run/rights.h"
#include "schema/run/run_command.h"
#include "schema/send/admin_commands.h"
#include "schema/send/command_objects.h"
#include "schema/send/send_as.h"
#include "schema/send/superuser_objects.h"
#include "schema/send/unchanged_objects.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* OIDs of what this session has created on this node only; in TopMemoryContext. */
static List *made_locally = NIL;

void
cvg_admin_made_locally(List *created)
{
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

	foreach_ptr(ObjectAddress, object, created)
		made_locally = lappend_oid(made_locally, object->objectId);
	MemoryContextSwitchTo(old);
	cvg_local_objects_add(created);
}

bool
cvg_is_admin_command(Node *stmt)
{
	bool		changes_owner = cvg_statement_new_owner(stmt) != NULL;

	if (!superuser() ||
		!(changes_owner || IsA(stmt, GrantStmt) || IsA(stmt, AlterDefaultPrivilegesStmt) ||
		  IsA(stmt, DropOwnedStmt) || IsA(stmt, ReassignOwnedStmt) ||
		  IsA(stmt, RefreshMatViewStmt)))
		return false;

	/* the owner of a replicated table can run the other subcommands, too */
	if (IsA(stmt, AlterTableStmt) && list_length(((AlterTableStmt *) stmt)->cmds) > 1 &&
		cvg_command_runs_as_owner(stmt))
		return false;
	return !cvg_accepts_superusers() && cvg_has_other_nodes();
}

/* ----------------------------------------------------------------
 *		Which objects concern other nodes
 * ----------------------------------------------------------------
 */

/*
 * Is the object built in, part of an extension, a language or foreign-data object, or one that this
 * session has created on this node only?  A replicated table never counts.
 */
static bool
is_managed_on_each_node(const ObjectAddress *object)
{
	Oid			class = object->classId;

	if (class == RelationRelationId && OidIsValid(cvg_registered_root(object->objectId)))
		return false;
	return (object->objectId < FirstNormalObjectId && object->objectId != PG_PUBLIC_NAMESPACE) ||
		class == ForeignDataWrapperRelationId || class == ForeignServerRelationId ||
		class == UserMappingRelationId || class == LanguageRelationId ||
		OidIsValid(getExtensionOfObject(class, object->objectId)) ||
		list_member_oid(made_locally, object->objectId);
}

/*
 * Return those of the objects (ObjectAddress *) that other nodes have.  If the user should be told
 * that one of the rest is changed on this node only, set *why to the reason.
 */
static List *
shared_objects(List *objects, const char **why)
{
	List	   *asked = NIL;
	List	   *shared = NIL;

	foreach_ptr(ObjectAddress, object, objects)
	{
		/* temporary objects, roles and the like are never replicated, and need no NOTICE */
		if (cvg_object_is_private(object))
			continue;
		if (is_managed_on_each_node(object))
			*why = psprintf("The owner and the privileges of %s must be managed on each node.",
							getObjectDescription(object, false));
		else
			asked = lappend(asked, object);
	}

	/* usually the peers confirm all of them in one request, and leave none in doubt */
	if (cvg_objects_in_doubt(asked, true) == NIL)
		return asked;
	foreach_ptr(ObjectAddress, object, asked)
	{
		const char *lack = cvg_why_only_here(object, true);

		if (lack == NULL)
			shared = lappend(shared, object);
		else
			*why = lack;
	}
	return shared;
}

/*
 * Run a query that selects (catalog OID, object OID), with oid and kinds as $1 and $2.  Returns the
 * objects as a list of ObjectAddress *.
 */
static List *
select_objects(const char *query, Oid oid, const char *kinds)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql(query, "os", oid, kinds);
	List	   *objects = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		ObjectAddress *object = palloc_object(ObjectAddress);

		ObjectAddressSet(*object, (Oid) cvg_sql_int64(i, 1), (Oid) cvg_sql_int64(i, 2));
		objects = lappend(objects, object);
	}
	cvg_trusted_end(&caller);
	return objects;
}

/* Refuse a command that other nodes could only run as a superuser. */
pg_noreturn static void
refuse_without_consent(const char *why)
{
	cvg_refuse_command(psprintf("%s %s", why, CVG_NO_CONSENT), cvg_superuser_hint());
}

/* Send a text as a command of the role.  ERROR if some node would not run it. */
static void
send_or_refuse(Oid role, const char *text)
{
	CvgUnsent  *unsent = cvg_send_as(role, text, NIL);

	if (unsent != NULL)
		cvg_refuse_command(unsent->why, unsent->hint);
}

/* ----------------------------------------------------------------
 *		Privileges
 * ----------------------------------------------------------------
 */

/* Append an item to a comma-separated list. */
static void
append_item(StringInfo list, const char *item)
{
	appendStringInfo(list, "%s%s", list->len > 0 ? ", " : "", item);
}

/* Return the privileges of a GRANT or REVOKE, with their columns, as SQL. */
static char *
privileges_text(const GrantStmt *stmt)
{
	StringInfoData list;

	initStringInfo(&list);
	foreach_node(AccessPriv, privilege, stmt->privileges)
	{
		StringInfoData columns;

		initStringInfo(&columns);
		foreach_node(String, column, privilege->cols)
			append_item(&columns, quote_identifier(strVal(column)));

		/* the name is the user's text; quote it unless it is a simple word, such as "select" */
		append_item(&list, privilege->priv_name == NULL ? "ALL" :
					strspn(privilege->priv_name, "abcdefghijklmnopqrstuvwxyz") ==
					strlen(privilege->priv_name) ? privilege->priv_name :
					quote_identifier(privilege->priv_name));
		if (columns.len > 0)
			appendStringInfo(&list, " (%s)", columns.data);
	}
	return list.len > 0 ? list.data : "ALL";
}

/* Return a GRANT or REVOKE as SQL, for the given objects (as SQL) and grantees (RoleSpec *). */
static char *
grant_text(const GrantStmt *stmt, const char *objects, List *grantees)
{
	StringInfoData roles;

	initStringInfo(&roles);
	foreach_node(RoleSpec, role, grantees)
		append_item(&roles, role->roletype == ROLESPEC_PUBLIC ? "PUBLIC" :
					quote_identifier(get_rolespec_name(role)));
	if (stmt->is_grant)
		return psprintf("GRANT %s ON %s TO %s%s", privileges_text(stmt), objects, roles.data,
						stmt->grant_option ? " WITH GRANT OPTION" : "");
	return psprintf("REVOKE %s%s ON %s FROM %s%s", stmt->grant_option ? "GRANT OPTION FOR " : "",
					privileges_text(stmt), objects, roles.data,
					stmt->behavior == DROP_CASCADE ? " CASCADE" : "");
}

/* Returns the keyword for the objects of a statement. */
static const char *
kind_of_objects(const GrantStmt *stmt)
{
	switch (stmt->objtype)
	{
		case OBJECT_TABLE:
			return "TABLE";
		case OBJECT_SEQUENCE:
			return "SEQUENCE";
		case OBJECT_FUNCTION:
		case OBJECT_PROCEDURE:
		case OBJECT_ROUTINE:
			return "ROUTINE";
		case OBJECT_DOMAIN:
		case OBJECT_TYPE:
			return "TYPE";
		case OBJECT_SCHEMA:
			return "SCHEMA";
		default:
			Assert(stmt->targtype == ACL_TARGET_DEFAULTS);
			return "LARGE OBJECT";
	}
}

/* Return the grantees to name on other nodes.  A REVOKE leaves out roles that no peer has. */
static List *
shared_grantees(const GrantStmt *stmt)
{
	List	   *grantees = NIL;

	foreach_node(RoleSpec, role, stmt->grantees)
	{
		if (stmt->is_grant || !cvg_roles_are_local(list_make1(role)))
			grantees = lappend(grantees, role);
	}
	return grantees;
}

/* Return the objects (ObjectAddress *) of a GRANT or REVOKE, expanding ON ALL ... IN SCHEMA. */
static List *
granted_objects(GrantStmt *stmt)
{
	static const char relations[] = "SELECT tableoid, oid FROM pg_class"
		" WHERE relnamespace = $1 AND strpos($2, relkind::text) > 0 ORDER BY relname";
	static const char routines[] = "SELECT tableoid, oid FROM pg_proc"
		" WHERE pronamespace = $1 AND strpos($2, prokind::text) > 0 ORDER BY proname, oid";
	ObjectType	type = stmt->objtype;
	const char *kinds = type == OBJECT_TABLE ? "rpvmf" : type == OBJECT_SEQUENCE ? "S" :
		type == OBJECT_FUNCTION ? "faw" : type == OBJECT_PROCEDURE ? "p" : "fawp";
	bool		named;
	List	   *targets = cvg_statement_targets((Node *) stmt, &named);
	List	   *objects = NIL;

	if (stmt->targtype != ACL_TARGET_ALL_IN_SCHEMA)
		return targets;
	foreach_ptr(ObjectAddress, schema, targets)
		objects = list_concat(objects, select_objects(
			type == OBJECT_TABLE || type == OBJECT_SEQUENCE ? relations : routines,
			schema->objectId, kinds));
	return objects;
}

#define ONLY_LOCAL_ROLES	"The other nodes have none of these roles."

/*
 * Send a GRANT or REVOKE as one command for each owner of its objects.  Like the other send_...()
 * functions here, returns why some object is changed on this node only, or an empty string.
 */
static const char *
send_grant(GrantStmt *stmt)
{
	const char *why = "";
	List	   *objects = shared_objects(granted_objects(stmt), &why);
	List	   *grantees = objects != NIL ? shared_grantees(stmt) : NIL;
	List	   *owners = NIL;

	if (objects != NIL && grantees == NIL)
		return ONLY_LOCAL_ROLES;
	foreach_ptr(ObjectAddress, object, objects)
	{
		if (!superuser_arg(cvg_object_owner(object)))
			owners = list_append_unique_oid(owners, cvg_object_owner(object));
		else if (cvg_is_for_administration(object) && !cvg_is_of_application(object) &&
				 !cvg_concerns_migrators(stmt))
			why = cvg_describe_administration(object);
		else if (!cvg_require_unchanged(object, (Node *) stmt))
			refuse_without_consent(psprintf("A superuser owns %s.",
											getObjectDescription(object, false)));
	}
	foreach_oid(owner, owners)
	{
		StringInfoData names;

		initStringInfo(&names);
		foreach_ptr(ObjectAddress, object, objects)
		{
			if (cvg_object_owner(object) == owner)
				append_item(&names, getObjectIdentity(object, false));
		}
		send_or_refuse(owner, grant_text(stmt, psprintf("%s %s", kind_of_objects(stmt), names.data),
										 grantees));
	}
	return why;
}

/*
 * Return the IN SCHEMA clause for ALTER DEFAULT PRIVILEGES, with the schemas that other nodes have.
 * Returns "" if the statement names no schema, and NULL if other nodes have none of them.
 */
static const char *
schemas_clause(AlterDefaultPrivilegesStmt *stmt, const char **why)
{
	List	   *schemas = NIL;
	StringInfoData names;

	foreach_ptr(ObjectAddress, source, cvg_statement_sources((Node *) stmt))
	{
		if (source->classId == NamespaceRelationId)
			schemas = lappend(schemas, source);
	}
	if (schemas == NIL)
		return "";
	initStringInfo(&names);
	foreach_ptr(ObjectAddress, schema, shared_objects(schemas, why))
		append_item(&names, getObjectIdentity(schema, false));
	return names.len > 0 ? psprintf(" IN SCHEMA %s", names.data) : NULL;
}

/* Send ALTER DEFAULT PRIVILEGES as one command for each role in its FOR ROLE. */
static const char *
send_default_privileges(AlterDefaultPrivilegesStmt *stmt)
{
	const char *why = "";
	const char *schemas = schemas_clause(stmt, &why);
	List	   *grantees = shared_grantees(stmt->action);
	List	   *creators = cvg_default_privileges_option(stmt, "roles");

	if (schemas == NULL)
		return why;
	if (grantees == NIL)
		return ONLY_LOCAL_ROLES;
	if (creators == NIL)
		refuse_without_consent("Without FOR ROLE, the command applies to the objects of a "
							   "superuser.");
	foreach_node(RoleSpec, creator, creators)
	{
		Oid			role = get_rolespec_oid(creator, false);
		const char *name = GetUserNameFromId(role, false);
		const char *kind = psprintf("%sS", kind_of_objects(stmt->action));

		if (cvg_roles_are_local(list_make1(creator)))
			why = psprintf("The other nodes do not have role \"%s\".", name);
		else if (superuser_arg(role))
			refuse_without_consent(psprintf("Role \"%s\" is a superuser.", name));
		else
			send_or_refuse(role, psprintf("ALTER DEFAULT PRIVILEGES FOR ROLE %s%s %s",
										  quote_identifier(name), schemas,
										  grant_text(stmt->action, kind, grantees)));
	}
	return why;
}

/* ----------------------------------------------------------------
 *		Owners
 * ----------------------------------------------------------------
 */

/* Send OWNER TO as a command of the old owner or of the new one.  ERROR if neither may run it. */
static const char *
send_new_owner(Node *stmt, const char *text)
{
	const char *why = "";
	bool		named;
	List	   *objects = shared_objects(cvg_statement_targets(stmt, &named), &why);
	Oid			new_owner = get_rolespec_oid(cvg_statement_new_owner(stmt), false);
	ObjectAddress *object;
	Oid			owner;

	if (objects == NIL)
		return why;
	object = linitial(objects);
	owner = cvg_object_owner(object);
	if (IsA(stmt, AlterTableStmt) && list_length(((AlterTableStmt *) stmt)->cmds) > 1)
		refuse_without_consent("The command changes more than the owner.");
	if (owner == new_owner)
		return "";
	foreach_oid(role, list_make2_oid(owner, new_owner))
	{
		if (cvg_role_can_give(role, object, new_owner))
		{
			send_or_refuse(role, text);
			return "";
		}
	}

	/* neither the old nor the new owner may give the object away */
	refuse_without_consent(psprintf("Only a superuser can make role \"%s\" the owner of %s.",
									GetUserNameFromId(new_owner, false),
									getObjectDescription(object, false)));
}

/*
 * ERROR if DROP OWNED or REASSIGN OWNED for these roles would change an object that other nodes
 * have.  Otherwise return why it stays local.  "kinds" are the values of pg_shdepend.deptype that
 * the statement acts on: o for ownership, a for privileges, r for policies.
 */
static const char *
check_owned(List *roles, const char *kinds)
{
	const char *why = "The roles have no objects or privileges that other nodes have.";
	const char *ignored;

	if (cvg_roles_are_local(roles))
		return ONLY_LOCAL_ROLES;
	foreach_node(RoleSpec, role, roles)
	{
		List	   *objects = select_objects(
			"SELECT DISTINCT classid, objid FROM pg_shdepend s JOIN pg_database d ON d.oid = s.dbid"
			" WHERE datname = current_database() AND refclassid = 'pg_authid'::regclass"
			" AND refobjid = $1 AND strpos($2, deptype::text) > 0"
			" AND (classid <> 'pg_default_acl'::regclass OR $2 <> 'o') ORDER BY 1, 2",
			get_rolespec_oid(role, false), kinds);

		objects = shared_objects(objects, &ignored);
		if (objects != NIL)
			refuse_without_consent(psprintf("It would change %s on this node only.",
											getObjectDescription(linitial(objects), false)));
	}
	return why;
}

/* ----------------------------------------------------------------
 *		Other commands
 * ----------------------------------------------------------------
 */

/* Send a REFRESH as a command of the view's owner. */
static const char *
send_refresh(Node *stmt, const char *text)
{
	const char *why = "";
	bool		named;

	foreach_ptr(ObjectAddress, view, shared_objects(cvg_statement_targets(stmt, &named), &why))
	{
		if (!superuser_arg(cvg_object_owner(view)))
			send_or_refuse(cvg_object_owner(view), text);
		else if (cvg_is_of_application(view))
			cvg_refuse_local_change(getObjectDescription(view, false));
		else
			why = cvg_describe_administration(view);
	}
	return why;
}

void
cvg_check_local_refresh(Node *stmt)
{
	const char *ignored;
	bool		named;

	foreach_ptr(ObjectAddress, view, shared_objects(cvg_statement_targets(stmt, &named), &ignored))
	{
		if (cvg_is_of_application(view))
			cvg_refuse_local_change(getObjectDescription(view, false));
	}
}

const char *
cvg_changes_application(Node *stmt, List *objects)
{
	const char *ignored;
	const char *changed = NULL;

	/* comments and indexes change no results; CONCURRENTLY cannot be refused in the end */
	if (IsA(stmt, CommentStmt) || (IsA(stmt, IndexStmt) && !((IndexStmt *) stmt)->unique) ||
		cvg_command_is_concurrent(stmt) || cvg_own_branch() != NULL || !cvg_has_other_nodes())
		return NULL;
	foreach_ptr(ObjectAddress, object, shared_objects(objects, &ignored))
	{
		if (!cvg_is_of_application(object))
			continue;
		if (!cvg_require_unchanged(object, stmt))
			return getObjectDescription(object, false);
		changed = "";
	}
	return changed;
}

const char *
cvg_send_admin_command(Node *stmt, const char *text)
{
	Assert(cvg_is_admin_command(stmt));
	switch (nodeTag(stmt))
	{
		case T_GrantStmt:
			return send_grant((GrantStmt *) stmt);
		case T_AlterDefaultPrivilegesStmt:
			return send_default_privileges((AlterDefaultPrivilegesStmt *) stmt);
		case T_RefreshMatViewStmt:
			return send_refresh(stmt, text);
		case T_DropOwnedStmt:
			return check_owned(((DropOwnedStmt *) stmt)->roles, "oar");
		case T_ReassignOwnedStmt:
			return check_owned(((ReassignOwnedStmt *) stmt)->roles, "o");
		default:
			return send_new_owner(stmt, text);
	}
}
