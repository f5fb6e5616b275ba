/*-------------------------------------------------------------------------
 *
 * command_objects.c
 *	  Finding the objects that a DDL command changes and uses, and whether other nodes have them.
 *
 * A command can be sent to the other nodes only if each has the objects that it changes and uses;
 * send_command.c decides that with the functions here.  The objects that a command names as those
 * to change, its "targets", are looked up before it runs, since it may drop or rename them.  What
 * it uses is read from pg_depend and pg_shdepend afterwards, for the objects that the object access
 * hook has reported as its "effects".
 *
 * An object that a replicated command has created is "common", and listed in
 * converge.common_objects.  A peer that lacks it has merely not caught up yet, so peers are not
 * asked about it.  They are asked (peer_objects.c) about any other object, such as an extension, a
 * role, or what was created with converge.replicate_ddl off.  Once all peers have such an object,
 * it is common too, except that roles and extensions never are.  That table also lists what a
 * superuser without consent has created, or has found missing on a peer, for when no peer answers.
 *
 * A *doubt* is an object that is not known to be on all nodes.  Its CvgSought says whether any peer
 * has it, and names one that lacks it or cannot tell.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/transam.h"
#include "access/xact.h"
#include "catalog/catalog.h"
#include "catalog/objectaccess.h"
#include "catalog/pg_attrdef.h"
#include "catalog/pg_authid.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_constraint.h"
#include "catalog/pg_depend.h"
#include "catalog/pg_event_trigger.h"
#include "catalog/pg_extension.h"
#include "catalog/pg_largeobject.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_shdepend.h"
#include "catalog/pg_tablespace.h"
#include "catalog/pg_trigger.h"
#include "catalog/pg_type.h"
#include "commands/extension.h"
#include "commands/tablespace.h"
#include "node/backend/scope.h"
#include "node/catalog/commands.h"
#include "node/catalog/terms.h"
#include "node/sql/internal_schema.h"
#include "nodes/makefuncs.h"
#include "schema/notes/object_names.h"
#include "schema/run/rights.h"
#include "schema/send/command_objects.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/fmgroids.h"
#include "utils/syscache.h"

/* Return a palloc'ed ObjectAddress. */
static ObjectAddress *
new_address(Oid classid, Oid objid)
{
	ObjectAddress *address = palloc_object(ObjectAddress);

	ObjectAddressSet(*address, classid, objid);
	return address;
}

/* Is an object in a list of ObjectAddress *? */
static bool
has_object(List *objects, Oid classid, Oid objid)
{
	foreach_ptr(ObjectAddress, object, objects)
	{
		if (object->objectId == objid && object->classId == classid)
			return true;
	}
	return false;
}

/* Append an object, unless it does not exist or is in the list. */
static List *
add_object(List *objects, Oid classid, Oid objid)
{
	if (!OidIsValid(objid) || has_object(objects, classid, objid))
		return objects;
	return lappend(objects, new_address(classid, objid));
}

/* ----------------------------------------------------------------
 *		What a running command does
 * ----------------------------------------------------------------
 */

/* Where the effects of the running command are recorded, or NULL. */
static CvgEffects *recording = NULL;

/*
 * Has the type of one of a function's arguments been dropped?  The function cannot be named then.
 * This happens to the I/O functions of a base type, which is dropped before them.
 */
static bool
has_lost_type(Oid function)
{
	Oid		   *types;
	int			n;
	bool		lost = false;

	(void) get_func_signature(function, &types, &n);
	for (int i = 0; i < n; i++)
		lost |= !SearchSysCacheExists1(TYPEOID, ObjectIdGetDatum(types[i]));
	return lost;
}

/* Add the name of an object that is about to be dropped to recording->gone, if it has one. */
static void
record_name(const ObjectAddress *object)
{
	MemoryContext old = MemoryContextSwitchTo(recording->mcxt);
	CvgThing   *thing = palloc_object(CvgThing);

	Assert(recording != NULL);
	if ((object->classId != ProcedureRelationId || !has_lost_type(object->objectId)) &&
		cvg_thing_of(object, thing))
		recording->gone = lappend(recording->gone, thing);
	MemoryContextSwitchTo(old);
}

/* Object access hook: record what the running command creates, alters and drops. */
void
cvg_effects_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	MemoryContext old;
	List	  **list;

	/* CVG_DDL_TRACKING is suspended for the commands with which we maintain tables ourselves */
	if (recording == NULL || cvg_is_suspended(CVG_DDL_TRACKING))
		return;
	if (access == OAT_DROP && (classid == RelationRelationId || classid == ProcedureRelationId) &&
		!(((ObjectAccessDrop *) arg)->dropflags & PERFORM_DELETION_INTERNAL))
		record_name(&(ObjectAddress) {classid, objid, subid});
	/* the hook names a default by its table and column */
	if (classid == AttrDefaultRelationId && subid != 0)
		classid = RelationRelationId;
	if (access == OAT_POST_CREATE)
		list = subid == 0 ? &recording->created : &recording->altered;
	else if (access == OAT_POST_ALTER)
		list = &recording->altered;
	else if (access == OAT_DROP && subid == 0)
		list = &recording->dropped;
	else
		return;
	old = MemoryContextSwitchTo(recording->mcxt);
	*list = access == OAT_DROP ? lappend(*list, new_address(classid, objid)) :
		add_object(*list, classid, objid);
	MemoryContextSwitchTo(old);
}

CvgEffects *
cvg_effects_record(CvgEffects *effects)
{
	CvgEffects *outer = recording;

	recording = effects;
	return outer;
}

/* ----------------------------------------------------------------
 *		What a statement names
 * ----------------------------------------------------------------
 */

/* Append the relation with this name, if it exists.  Takes no lock. */
static List *
add_relation(List *objects, const RangeVar *name)
{
	return add_object(objects, RelationRelationId, RangeVarGetRelid(name, NoLock, true));
}

/*
 * Append an object that is named as in DROP or COMMENT.  No lock is kept: the command takes a
 * stronger one, and two sessions that both upgraded theirs would deadlock.
 */
static List *
add_named(List *objects, ObjectType type, Node *name)
{
	Relation	relation = NULL;
	ObjectAddress address;

	switch (type)
	{
		case OBJECT_FOREIGN_TABLE:
		case OBJECT_INDEX:
		case OBJECT_MATVIEW:
		case OBJECT_SEQUENCE:
		case OBJECT_TABLE:
		case OBJECT_VIEW:
			return add_relation(objects, makeRangeVarFromNameList(castNode(List, name)));
		case OBJECT_DOMAIN:
		case OBJECT_TYPE:
			if (IsA(name, List))
				name = (Node *) makeTypeNameFromNameList((List *) name);
			break;
		default:
			break;
	}
	address = get_object_address(type, name, &relation, AccessShareLock, true);
	if (relation != NULL)
		relation_close(relation, AccessShareLock);
	if (!OidIsValid(address.objectId) || address.classId == RelationRelationId)
		return add_object(objects, address.classId, address.objectId);
	if (IsSharedRelation(address.classId))
		UnlockSharedObject(address.classId, address.objectId, 0, AccessShareLock);
	else
		UnlockDatabaseObject(address.classId, address.objectId, 0, AccessShareLock);
	return add_object(objects, address.classId, address.objectId);
}

/*
 * Return a list with the relation, or if that is NULL with the named object; NIL if it is missing.
 */
static List *
one_target(const RangeVar *relation, ObjectType type, Node *name)
{
	return relation != NULL ? add_relation(NIL, relation) : add_named(NIL, type, name);
}

/* Return the target of ALTER ... RENAME as a list.  For a column or the like, that is its table. */
static List *
rename_target(const RenameStmt *stmt)
{
	if (stmt->renameType == OBJECT_SCHEMA)
		return add_object(NIL, NamespaceRelationId, get_namespace_oid(stmt->subname, true));
	return one_target(stmt->relation,
					  stmt->renameType == OBJECT_DOMCONSTRAINT ? OBJECT_DOMAIN : stmt->renameType,
					  stmt->object);
}

/* Return the objects of a GRANT or REVOKE; for ON ALL ... IN SCHEMA, the schemas. */
static List *
grant_targets(const GrantStmt *stmt)
{
	ObjectType	type = stmt->targtype == ACL_TARGET_ALL_IN_SCHEMA ? OBJECT_SCHEMA : stmt->objtype;
	List	   *targets = NIL;

	if (type == OBJECT_PARAMETER_ACL || type == OBJECT_LARGEOBJECT)
		return NIL;
	foreach_ptr(Node, name, stmt->objects)
	{
		targets = IsA(name, RangeVar) ? add_relation(targets, (RangeVar *) name) :
			add_named(targets, type, name);
	}
	return targets;
}

/* Return the relation that a statement changes or adds something to; NULL for other statements. */
static const RangeVar *
target_relation(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_AlterPolicyStmt:
			return ((AlterPolicyStmt *) stmt)->table;
		case T_AlterSeqStmt:
			return ((AlterSeqStmt *) stmt)->sequence;
		case T_AlterTableStmt:
			return ((AlterTableStmt *) stmt)->relation;
		case T_CreatePolicyStmt:
			return ((CreatePolicyStmt *) stmt)->table;
		case T_CreateStmt:
			return ((CreateStmt *) stmt)->partbound != NULL ?
				linitial(((CreateStmt *) stmt)->inhRelations) : NULL;
		case T_CreateTrigStmt:
			return ((CreateTrigStmt *) stmt)->relation;
		case T_IndexStmt:
			return ((IndexStmt *) stmt)->relation;
		case T_RefreshMatViewStmt:
			return ((RefreshMatViewStmt *) stmt)->relation;
		case T_RuleStmt:
			return ((RuleStmt *) stmt)->relation;
		default:
			return NULL;
	}
}

List *
cvg_statement_targets(Node *stmt, bool *named)
{
	List	   *targets = NIL;

	*named = true;
	switch (nodeTag(stmt))
	{
		case T_AlterObjectSchemaStmt:
			return one_target(((AlterObjectSchemaStmt *) stmt)->relation,
							  ((AlterObjectSchemaStmt *) stmt)->objectType,
							  ((AlterObjectSchemaStmt *) stmt)->object);
		case T_AlterOwnerStmt:
			return add_named(NIL, ((AlterOwnerStmt *) stmt)->objectType,
							 ((AlterOwnerStmt *) stmt)->object);
		case T_CommentStmt:
			return add_named(NIL, ((CommentStmt *) stmt)->objtype, ((CommentStmt *) stmt)->object);
		case T_DropStmt:
			foreach_ptr(Node, name, ((DropStmt *) stmt)->objects)
				targets = add_named(targets, ((DropStmt *) stmt)->removeType, name);
			return targets;
		case T_GrantStmt:
			return grant_targets((GrantStmt *) stmt);
		case T_RenameStmt:
			return rename_target((RenameStmt *) stmt);
		case T_SecLabelStmt:
			return add_named(NIL, ((SecLabelStmt *) stmt)->objtype,
							 ((SecLabelStmt *) stmt)->object);
		default:
			*named = target_relation(stmt) != NULL;
			return *named ? add_relation(NIL, target_relation(stmt)) : NIL;
	}
}

/* Append the tablespace with this name, if the name is not NULL and the tablespace exists. */
static List *
add_tablespace(List *objects, const char *name)
{
	return name == NULL ? objects :
		add_object(objects, TableSpaceRelationId, get_tablespace_oid(name, true));
}

/* Append those of the roles (RoleSpec *) that exist, leaving out PUBLIC. */
static List *
add_roles(List *objects, List *roles)
{
	foreach_node(RoleSpec, role, roles)
	{
		if (role->roletype != ROLESPEC_PUBLIC)
			objects = add_object(objects, AuthIdRelationId, get_rolespec_oid(role, true));
	}
	return objects;
}

/* Return the partitions, tablespaces and clustering indexes that an ALTER TABLE names. */
static List *
alter_table_sources(const AlterTableStmt *stmt)
{
	Oid			table = RangeVarGetRelid(stmt->relation, NoLock, true);
	List	   *sources = NIL;

	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		if (cmd->def != NULL && IsA(cmd->def, PartitionCmd) && stmt->objtype != OBJECT_INDEX)
			sources = add_relation(sources, ((PartitionCmd *) cmd->def)->name);
		else if (cmd->subtype == AT_SetTableSpace)
			sources = add_tablespace(sources, cmd->name);
		else if (cmd->subtype == AT_ClusterOn)
			sources = add_object(sources, RelationRelationId,
								 get_relname_relid(cmd->name, get_rel_namespace(table)));
	}
	return sources;
}

RoleSpec *
cvg_statement_new_owner(Node *stmt)
{
	List	   *roles = IsA(stmt, AlterOwnerStmt) || IsA(stmt, AlterTableStmt) ?
		cvg_statement_roles(stmt) : NIL;

	return roles != NIL ? llast(roles) : NULL;
}

List *
cvg_default_privileges_option(const AlterDefaultPrivilegesStmt *stmt, const char *name)
{
	foreach_node(DefElem, option, stmt->options)
	{
		if (strcmp(option->defname, name) == 0)
			return (List *) option->arg;
	}
	return NIL;
}

/* Return a copy of a list of roles, with one more role appended unless that is NULL. */
static List *
with_role(List *roles, RoleSpec *role)
{
	return role != NULL ? lappend(list_copy(roles), role) : list_copy(roles);
}

List *
cvg_statement_roles(Node *stmt)
{
	List	   *roles = NIL;

	switch (nodeTag(stmt))
	{
		case T_AlterDefaultPrivilegesStmt:
			roles = cvg_default_privileges_option((AlterDefaultPrivilegesStmt *) stmt, "roles");
			return list_concat_copy(roles, ((AlterDefaultPrivilegesStmt *) stmt)->action->grantees);
		case T_AlterOwnerStmt:
			return list_make1(((AlterOwnerStmt *) stmt)->newowner);
		case T_AlterPolicyStmt:
			return ((AlterPolicyStmt *) stmt)->roles;
		case T_AlterTableStmt:
			foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
				roles = with_role(roles, cmd->newowner);
			return roles;
		case T_CreatePolicyStmt:
			return ((CreatePolicyStmt *) stmt)->roles;
		case T_CreateSchemaStmt:
			foreach_ptr(Node, element, ((CreateSchemaStmt *) stmt)->schemaElts)
				roles = list_concat(roles, cvg_statement_roles(element));
			return with_role(roles, ((CreateSchemaStmt *) stmt)->authrole);
		case T_DropOwnedStmt:
			return ((DropOwnedStmt *) stmt)->roles;
		case T_GrantStmt:
			return with_role(((GrantStmt *) stmt)->grantees, ((GrantStmt *) stmt)->grantor);
		case T_ReassignOwnedStmt:
			return with_role(((ReassignOwnedStmt *) stmt)->roles,
							 ((ReassignOwnedStmt *) stmt)->newrole);
		default:
			return NIL;
	}
}

List *
cvg_statement_sources(Node *stmt)
{
	List	   *sources = add_roles(NIL, cvg_statement_roles(stmt));

	switch (nodeTag(stmt))
	{
		case T_AlterDefaultPrivilegesStmt:
			foreach_node(String, name, cvg_default_privileges_option((void *) stmt, "schemas"))
				sources = add_object(sources, NamespaceRelationId,
									 get_namespace_oid(strVal(name), false));
			return sources;
		case T_AlterTableStmt:
			return list_concat(sources, alter_table_sources((AlterTableStmt *) stmt));
		case T_CreateStmt:
			foreach_ptr(Node, element, ((CreateStmt *) stmt)->tableElts)
			{
				if (IsA(element, TableLikeClause))
					sources = add_relation(sources, ((TableLikeClause *) element)->relation);
			}
			return add_tablespace(sources, ((CreateStmt *) stmt)->tablespacename);
		case T_CreateTableAsStmt:
			return add_tablespace(NIL, ((CreateTableAsStmt *) stmt)->into->tableSpaceName);
		case T_IndexStmt:
			return add_tablespace(NIL, ((IndexStmt *) stmt)->tableSpace);
		default:
			return sources;
	}
}

/* ----------------------------------------------------------------
 *		What a command has used
 * ----------------------------------------------------------------
 */

/*
 * Append what an object depends on, or only what it has come to depend on in this transaction.
 * The defaults of a table's columns count as the table.
 */
static List *
add_dependencies(List *needs, const ObjectAddress *object, bool only_new)
{
	Relation	rel = table_open(DependRelationId, AccessShareLock);
	ScanKeyData keys[3];
	SysScanDesc scan;
	HeapTuple	tuple;

	/* keys[0] is only for pg_shdepend, below */
	ScanKeyInit(&keys[0], Anum_pg_shdepend_dbid, BTEqualStrategyNumber, F_OIDEQ, MyDatabaseId);
	ScanKeyInit(&keys[1], Anum_pg_depend_classid, BTEqualStrategyNumber, F_OIDEQ, object->classId);
	ScanKeyInit(&keys[2], Anum_pg_depend_objid, BTEqualStrategyNumber, F_OIDEQ, object->objectId);
	scan = systable_beginscan(rel, DependDependerIndexId, true, NULL, 2, &keys[1]);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_depend form = (Form_pg_depend) GETSTRUCT(tuple);

		if (!only_new || TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data)))
			needs = add_object(needs, form->refclassid, form->refobjid);
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);

	rel = table_open(SharedDependRelationId, AccessShareLock);
	ScanKeyInit(&keys[1], Anum_pg_shdepend_classid, BTEqualStrategyNumber, F_OIDEQ,
				object->classId);
	ScanKeyInit(&keys[2], Anum_pg_shdepend_objid, BTEqualStrategyNumber, F_OIDEQ, object->objectId);
	scan = systable_beginscan(rel, SharedDependDependerIndexId, true, NULL, 3, keys);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_shdepend form = (Form_pg_shdepend) GETSTRUCT(tuple);

		/* grantees may come from default privileges, which the command does not name */
		if (form->deptype != SHARED_DEPENDENCY_ACL && form->refobjid != GetUserId() &&
			TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data)))
			needs = add_object(needs, form->refclassid, form->refobjid);
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return needs;
}

/* Append what the defaults of a table's columns have come to depend on in this transaction. */
static List *
add_default_dependencies(List *needs, Oid relid)
{
	Relation	rel = table_open(AttrDefaultRelationId, AccessShareLock);
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&key, Anum_pg_attrdef_adrelid, BTEqualStrategyNumber, F_OIDEQ, relid);
	scan = systable_beginscan(rel, AttrDefaultIndexId, true, NULL, 1, &key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Oid			oid = ((Form_pg_attrdef) GETSTRUCT(tuple))->oid;

		needs = add_dependencies(needs, new_address(AttrDefaultRelationId, oid), true);
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return needs;
}

/*
 * Is the object a constraint, trigger, index or TOAST table?  Those come with their tables, and may
 * have other names on other nodes, so peers are not asked about them.
 */
static bool
is_implied(const ObjectAddress *object)
{
	char		kind = object->classId == RelationRelationId ? get_rel_relkind(object->objectId) :
															   0;

	return object->classId == ConstraintRelationId || object->classId == TriggerRelationId ||
		kind == RELKIND_INDEX || kind == RELKIND_PARTITIONED_INDEX || kind == RELKIND_TOASTVALUE;
}

List *
cvg_effects_needs(const CvgEffects *effects, List *targets)
{
	List	   *all = NIL;
	List	   *reached = NIL;
	List	   *needs = NIL;

	CommandCounterIncrement();
	foreach_ptr(ObjectAddress, object, effects->created)
		all = add_dependencies(all, object, false);
	foreach_ptr(ObjectAddress, object, list_concat_copy(effects->altered, targets))
	{
		all = add_dependencies(all, object, true);
		if (object->classId == RelationRelationId)
			all = add_default_dependencies(all, object->objectId);
	}

	/* a command recurses to whichever children of its table a node has, and needs none of them */
	foreach_ptr(ObjectAddress, object, targets)
	{
		if (object->classId == RelationRelationId && get_rel_name(object->objectId) != NULL)
			reached = list_concat(reached, find_all_inheritors(object->objectId, NoLock, NULL));
	}
	foreach_ptr(ObjectAddress, object, all)
	{
		if (!has_object(effects->created, object->classId, object->objectId) &&
			!has_object(targets, object->classId, object->objectId) && !is_implied(object) &&
			!(object->classId == RelationRelationId && list_member_oid(reached, object->objectId)))
			needs = lappend(needs, object);
	}
	return needs;
}

/* ----------------------------------------------------------------
 *		Who has an object
 * ----------------------------------------------------------------
 */

/* Return the schema of an object, or of the table that it is part of; InvalidOid if none. */
static Oid
object_schema(const ObjectAddress *object)
{
	List	   *names = NIL;
	List	   *args = NIL;
	Oid			schema = InvalidOid;

	if (object->classId == NamespaceRelationId)
		return object->objectId;
	if (!is_objectclass_supported(object->classId) || object->classId == ExtensionRelationId ||
		getObjectIdentityParts(object, &names, &args, true) == NULL)
		return InvalidOid;
	if (get_object_catcache_oid(object->classId) >= 0)
		schema = get_object_namespace(object);
	if (!OidIsValid(schema) && list_length(names) == 3)	/* a trigger, rule or policy */
		schema = LookupNamespaceNoError(linitial(names));
	return schema;
}

bool
cvg_object_is_temporary(const ObjectAddress *object)
{
	Oid			schema = object_schema(object);

	return OidIsValid(schema) && isAnyTempNamespace(schema);
}

bool
cvg_object_is_private(const ObjectAddress *object)
{
	if (object->classId == ExtensionRelationId)
		return object->objectId == get_extension_oid("pg_converge", true);
	return IsSharedRelation(object->classId) || object->classId == EventTriggerRelationId ||
		object->classId == LargeObjectRelationId || cvg_object_is_temporary(object) ||
		cvg_is_own_schema(object_schema(object));
}

/*
 * Return the object to ask the peers about in place of this one: its extension, the element type of
 * an array type, the table of a row type, or the type of a composite type's relation.  For other
 * objects that is the object itself.
 */
static ObjectAddress
deciding_object(const ObjectAddress *object)
{
	ObjectAddress result = *object;
	Oid			other;

	if (result.classId == RelationRelationId &&
		get_rel_relkind(result.objectId) == RELKIND_COMPOSITE_TYPE)
		ObjectAddressSet(result, TypeRelationId, get_rel_type_id(result.objectId));
	else if (result.classId == TypeRelationId)
	{
		if (OidIsValid(other = get_element_type(result.objectId)))
			result.objectId = other;
		other = get_typ_typrelid(result.objectId);
		if (OidIsValid(other) && get_rel_relkind(other) != RELKIND_COMPOSITE_TYPE)
			ObjectAddressSet(result, RelationRelationId, other);
	}
	if (OidIsValid(other = getExtensionOfObject(result.classId, result.objectId)))
		ObjectAddressSet(result, ExtensionRelationId, other);
	return result;
}

/*
 * Can we assume that every node has the object?  That is so for built-in objects, pg_converge and
 * replicated tables, but not for the collations that initdb takes from the operating system.
 */
static bool
is_everywhere(const ObjectAddress *object)
{
	if (object->objectId < (object->classId == CollationRelationId ? FirstUnpinnedObjectId :
							FirstNormalObjectId))
		return true;
	if (object->classId == ExtensionRelationId)
		return object->objectId == get_extension_oid("pg_converge", true);
	return object->classId == RelationRelationId && cvg_registration_find(object->objectId, NULL);
}

/*
 * Is an object a table, and this node a branch?  A branch cannot ask its office, and takes a table
 * for its own unless that is known to be everywhere.
 */
static bool
is_table_of_branch(const ObjectAddress *object)
{
	return cvg_own_branch() != NULL && object->classId == RelationRelationId &&
		(get_rel_relkind(object->objectId) == RELKIND_RELATION ||
		 get_rel_relkind(object->objectId) == RELKIND_PARTITIONED_TABLE);
}

List *
cvg_objects_in_doubt(List *objects, bool may_write)
{
	List	   *doubts = NIL;
	List	   *sought = NIL;

	Assert(IsTransactionState());
	foreach_ptr(ObjectAddress, object, objects)
	{
		CvgSought  *entry = palloc0_object(CvgSought);

		entry->address = deciding_object(object);
		if (is_everywhere(&entry->address) ||
			cvg_common_object_exists(entry->address.classId, entry->address.objectId) ||
			getObjectIdentity(&entry->address, true) == NULL)
			continue;

		if (cvg_object_is_temporary(&entry->address))
			doubts = lappend(doubts, entry);
		else if (is_table_of_branch(&entry->address))
		{
			entry->missing_on = "";
			doubts = lappend(doubts, entry);
		}
		else
			sought = lappend(sought, entry);
	}
	cvg_peers_seek(sought);
	foreach_ptr(CvgSought, entry, sought)
	{
		if (entry->missing_on != NULL || entry->unknown_on != NULL)
			doubts = lappend(doubts, entry);
		else if (may_write && entry->found && !IsSharedRelation(entry->address.classId) &&
				 entry->address.classId != ExtensionRelationId)
			cvg_common_objects_add(list_make1(&entry->address), false);
	}
	return doubts;
}

bool
cvg_is_lacking(const CvgSought *doubt)
{
	/* if no peer is named at all, the object is in doubt because it is temporary */
	return doubt->missing_on != NULL || doubt->unknown_on == NULL;
}

char *
cvg_describe_lack(const CvgSought *doubt)
{
	char	   *object = getObjectDescription(&doubt->address, false);

	if (doubt->missing_on == NULL)
		return psprintf("It uses %s, which is temporary.", object);
	if (doubt->missing_on[0] == '\0')
		return psprintf("It uses %s, which is local to this branch.", object);
	return psprintf("Node \"%s\" does not have %s.", doubt->missing_on, object);
}

const char *
cvg_why_only_here(ObjectAddress *target, bool may_write)
{
	List	   *doubts;
	CvgSought  *doubt;
	bool		is_unsent;

	if (cvg_object_is_private(target))
		return "";
	if (target->classId == ExtensionRelationId)
	{
		const char *node = cvg_peers_can(CVG_CAN_DROP_EXTENSION, target)->missing_on;

		if (node != NULL)
			return psprintf("On node \"%s\", another role owns the extension.", node);
	}
	doubts = cvg_objects_in_doubt(list_make1(target), may_write);
	doubt = doubts != NIL ? linitial(doubts) : NULL;
	if (doubt == NULL || doubt->found)
		return NULL;

	/* a superuser's command that cannot be sent would be refused while no peer can tell */
	is_unsent = superuser() && !cvg_accepts_superusers();
	if (!cvg_is_lacking(doubt))
		return is_unsent && cvg_local_object_exists(doubt->address.objectId) ?
			psprintf("No other node is known to have %s.",
					 getObjectDescription(&doubt->address, false)) : NULL;
	if (is_unsent && may_write)
		cvg_local_objects_add(list_make1(&doubt->address));
	return cvg_describe_lack(doubt);
}

bool
cvg_roles_are_local(List *roles)
{
	foreach_node(RoleSpec, role, roles)
	{
		List	   *doubts = cvg_objects_in_doubt(add_roles(NIL, list_make1(role)), false);
		const CvgSought *doubt = doubts != NIL ? linitial(doubts) : NULL;

		if (doubt == NULL || doubt->found || doubt->unknown_on != NULL)
			return false;
	}
	return true;
}

char *
cvg_owner_objection(Node *stmt, List *targets, const char **hint)
{
	RoleSpec   *new_owner = cvg_statement_new_owner(stmt);

	if (new_owner == NULL || targets == NIL || superuser())
		return NULL;

	/* role memberships belong to a server, so they may differ between nodes */
	foreach_oid(role, list_make2_oid(cvg_object_owner(linitial(targets)),
									 get_rolespec_oid(new_owner, false)))
	{
		const char *node = role == GetUserId() || !is_member_of_role(GetUserId(), role) ? NULL :
			cvg_peers_can(CVG_CAN_ACT_AS_ROLE, new_address(AuthIdRelationId, role))->missing_on;

		if (node == NULL)
			continue;
		*hint = "Grant the role on that node first.";
		return psprintf("On node \"%s\", role \"%s\" is not a member of role \"%s\".", node,
						GetUserNameFromId(GetUserId(), false), GetUserNameFromId(role, false));
	}
	return NULL;
}

void
cvg_effects_share(const CvgEffects *effects, Node *stmt)
{
	CommandCounterIncrement();
	cvg_common_objects_add(effects->created, false);

	/*
	 * A renamed object is part of the names of its dependents.  A peer that has yet to run the
	 * command would not find those, so they become common, too.
	 */
	if (IsA(stmt, RenameStmt) || IsA(stmt, AlterObjectSchemaStmt))
		cvg_common_objects_add(effects->altered, true);
	cvg_common_objects_remove(effects->dropped);
}
