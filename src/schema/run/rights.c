/*-------------------------------------------------------------------------
 *
 * rights.c
 *	  Choosing the role that a replicated command runs as on the nodes that receive it.
 *
 * If converge.accept_ddl is "tables", a DDL command from another node may only alter a table that
 * is replicated here, or manage its indexes and policies, and it runs as the table's owner.  With
 * "all" it may be anything, and runs as the role that has the name of the issuing role.
 *
 * Any peer can name any role.  So a command runs as a superuser only if this node has consented,
 * with converge.accept_superuser_ddl, which only a superuser's own command can set.  Without
 * consent, a superuser's command still runs if "tables" would allow it, as the table's owner.
 *
 * run_command.c applies these rules on the receiving node.  The issuing node (schema/send) uses
 * them to predict whether the others will run a command.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/relation.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/index.h"
#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "commands/dbcommands.h"
#include "node/backend/errors.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/guc.h"
#include "node/sql/db_settings.h"
#include "schema/run/rights.h"
#include "storage/table/label_sources.h"
#include "storage/table/relcache.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/syscache.h"

bool
cvg_accepts_superusers(void)
{
	return cvg_latest_setting_is_on("converge.accept_superuser_ddl");
}

char *
cvg_consent_command(void)
{
	return psprintf("ALTER DATABASE %s SET converge.accept_superuser_ddl = on;",
					quote_identifier(get_database_name(MyDatabaseId)));
}

char *
cvg_superuser_hint(void)
{
	return psprintf("Migrate as an ordinary role, after SELECT converge.set_owner('role') on every "
					"node. Or, to give all nodes superuser rights on one another, "
					"run this on every node: %s", cvg_consent_command());
}

/* Return the table of the indexes in a DROP INDEX; InvalidOid unless all are on one table. */
static Oid
dropped_index_table(const DropStmt *drop)
{
	Oid			result = InvalidOid;

	foreach_ptr(List, name, drop->objects)
	{
		Oid			index = RangeVarGetRelid(makeRangeVarFromNameList(name), NoLock, true);
		Oid			table = OidIsValid(index) ? IndexGetRelation(index, true) : InvalidOid;

		if (!OidIsValid(table) || (OidIsValid(result) && table != result))
			return InvalidOid;
		result = table;
	}
	return result;
}

/*
 * Return the table that a statement alters, or whose index or policy it concerns.  Returns
 * InvalidOid for other statements, and if the table does not exist.  Takes no lock.
 */
static Oid
command_table(Node *stmt)
{
	RangeVar   *table = NULL;

	if (IsA(stmt, AlterTableStmt) && ((AlterTableStmt *) stmt)->objtype == OBJECT_TABLE)
		table = ((AlterTableStmt *) stmt)->relation;
	else if (IsA(stmt, RenameStmt))
	{
		const RenameStmt *rename = (RenameStmt *) stmt;

		if (rename->renameType == OBJECT_TABLE || rename->renameType == OBJECT_TABCONSTRAINT ||
			rename->renameType == OBJECT_POLICY ||
			(rename->renameType == OBJECT_COLUMN && rename->relationType == OBJECT_TABLE))
			table = rename->relation;
	}
	else if (IsA(stmt, AlterObjectSchemaStmt) &&
			 ((AlterObjectSchemaStmt *) stmt)->objectType == OBJECT_TABLE)
		table = ((AlterObjectSchemaStmt *) stmt)->relation;
	else if (IsA(stmt, IndexStmt))
		table = ((IndexStmt *) stmt)->relation;
	else if (cvg_creates_label_trigger(stmt))
		table = ((CreateTrigStmt *) stmt)->relation;
	else if (IsA(stmt, CreatePolicyStmt))
		table = ((CreatePolicyStmt *) stmt)->table;
	else if (IsA(stmt, AlterPolicyStmt))
		table = ((AlterPolicyStmt *) stmt)->table;
	else if (IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_INDEX)
		return dropped_index_table((DropStmt *) stmt);
	else if (IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_POLICY)
	{
		List	   *policy = linitial_node(List, ((DropStmt *) stmt)->objects);

		/* the last element is the policy's own name */
		table = makeRangeVarFromNameList(list_truncate(list_copy(policy), list_length(policy) - 1));
	}
	return table != NULL ? RangeVarGetRelid(table, NoLock, true) : InvalidOid;
}

/* Return the owner of a table, or InvalidOid if there is no such table. */
static Oid
owner_of(Oid table)
{
	HeapTuple	tuple = SearchSysCache1(RELOID, ObjectIdGetDatum(table));
	Oid			owner;

	if (!HeapTupleIsValid(tuple))
		return InvalidOid;
	owner = ((Form_pg_class) GETSTRUCT(tuple))->relowner;
	ReleaseSysCache(tuple);
	return owner;
}

Oid
cvg_object_owner(const ObjectAddress *object)
{
	Relation	catalog = table_open(object->classId, AccessShareLock);
	HeapTuple	tuple = get_catalog_object_by_oid(catalog, get_object_attnum_oid(object->classId),
												  object->objectId);
	bool		isnull;
	Datum		owner;

	if (!HeapTupleIsValid(tuple))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("object with OID %u was dropped concurrently", object->objectId)));
	owner = heap_getattr(tuple, get_object_attnum_owner(object->classId),
						 RelationGetDescr(catalog), &isnull);
	table_close(catalog, AccessShareLock);
	return DatumGetObjectId(owner);
}

bool
cvg_role_can_give(Oid role, const ObjectAddress *object, Oid new_owner)
{
	Oid			schema;

	if (superuser_arg(role) || !has_privs_of_role(role, cvg_object_owner(object)) ||
		!cvg_member_can_set_role(role, new_owner))
		return false;

	/* as in the server, CREATE is required: of the giver for a schema, else of the new owner */
	if (object->classId == NamespaceRelationId)
		return cvg_create_aclcheck(DatabaseRelationId, MyDatabaseId, role) == ACLCHECK_OK;
	schema = get_object_namespace(object);
	return OidIsValid(schema) &&
		cvg_create_aclcheck(NamespaceRelationId, schema, new_owner) == ACLCHECK_OK;
}

Oid
cvg_command_new_owner(Node *stmt)
{
	/* only a replicated table, or a partition of one, has a "registered root" */
	if (!IsA(stmt, AlterTableStmt) || !OidIsValid(command_table(stmt)) ||
		!OidIsValid(cvg_registered_root(command_table(stmt))))
		return InvalidOid;
	foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
	{
		Oid			role = cmd->subtype == AT_ChangeOwner ? get_rolespec_oid(cmd->newowner, true) :
			InvalidOid;

		if (OidIsValid(role) && role != owner_of(command_table(stmt)))
			return role;
	}
	return InvalidOid;
}

bool
cvg_command_runs_as_owner(Node *stmt)
{
	Oid			table = command_table(stmt);
	Oid			owner = owner_of(table);
	Oid			new_owner = cvg_command_new_owner(stmt);

	return OidIsValid(owner) && !superuser_arg(owner) && OidIsValid(cvg_registered_root(table)) &&
		(!OidIsValid(new_owner) ||
		 cvg_role_can_give(owner, &(ObjectAddress) {RelationRelationId, table}, new_owner));
}

bool
cvg_command_is_barred(Node *stmt)
{
	return superuser() && !cvg_command_runs_as_owner(stmt) && !cvg_accepts_superusers();
}

/* Raise the ERROR for a command that would have to run as a superuser without consent. */
pg_noreturn static void
refuse_superuser(const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("replicated commands cannot run as a superuser"),
			 errdetail("%s That requires converge.accept_superuser_ddl on this node.", detail),
			 errhint("To allow this one command, call converge.run_ddl() after "
					 "SET converge.accept_superuser_ddl = on.")));
}

/* Is the relation a replicated table, other than one of ours?  Keeps no lock. */
static bool
is_replicated(Oid table)
{
	Relation	rel = OidIsValid(table) ? try_relation_open(table, AccessShareLock) : NULL;
	bool		result;

	if (rel == NULL)
		return false;

	/* cvg_rel() is NULL unless the table is replicated */
	result = cvg_rel(rel) != NULL &&
		RelationGetNamespace(rel) != get_namespace_oid(CVG_SCHEMA, true);
	relation_close(rel, AccessShareLock);
	return result;
}

/*
 * Return the owner of a table, as the role to run a command as.  ERROR if the owner is a superuser,
 * or if the issuing role exists here and lacks the owner's privileges.
 */
static Oid
checked_table_owner(const CvgCommand *command, Oid table)
{
	Oid			issuer = get_role_oid(command->role, true);
	Oid			owner = owner_of(table);

	if (!OidIsValid(owner))
		cvg_report_no_relation(table);
	if (superuser_arg(owner))
		refuse_superuser(psprintf("Role \"%s\" owns table \"%s\".", GetUserNameFromId(owner, false),
								  get_rel_name(table)));
	if (OidIsValid(issuer) && !has_privs_of_role(issuer, owner))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be owner of table %s", get_rel_name(table)),
				 errdetail("The command was issued by role \"%s\".", command->role)));
	return owner;
}

Oid
cvg_command_role(const CvgCommand *command, Node *stmt, int accept)
{
	Oid			role = get_role_oid(command->role, true);
	Oid			table;

	Assert(IsTransactionState());

	/* a concurrent refresh takes no claims, so a migration may have given its view another owner */
	if (IsA(stmt, RefreshMatViewStmt) && ((RefreshMatViewStmt *) stmt)->concurrent)
	{
		Oid			owner =
			owner_of(RangeVarGetRelid(((RefreshMatViewStmt *) stmt)->relation, NoLock, true));

		if (OidIsValid(owner) && !superuser_arg(owner))
			role = owner;
	}
	if (accept == CVG_ACCEPT_ALL && OidIsValid(role) &&
		(!superuser_arg(role) || cvg_accepts_superusers()))
		return role;
	table = command_table(stmt);
	if (is_replicated(table))
		return checked_table_owner(command, table);
	if (accept != CVG_ACCEPT_ALL)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("converge.accept_ddl does not allow this command"),
				 errdetail("Only ALTER TABLE and commands for indexes and policies are allowed, "
						   "on tables that are replicated on this node.")));
	if (!OidIsValid(role))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("role \"%s\" does not exist", command->role),
				 errdetail("The command was issued by this role.")));
	refuse_superuser(psprintf("The command was issued by role \"%s\".", command->role));
}
