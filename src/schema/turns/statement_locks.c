/*-------------------------------------------------------------------------
 *
 * statement_locks.c
 *	  Predicting which locks a statement is going to take on relations.
 *
 * The server takes its locks as it goes, but we need to know them beforehand, for two reasons.  A
 * statement on a table that is held for a migration has to wait before it has the lock
 * (held_statements.c).  And a migration asks all nodes for its holds before it locks anything
 * (statement_claims.c).  So this file mirrors the server's choice of locks, without keeping any.
 *
 * A lock "guards rows" if the command reads the rows or changes what they mean.  The other nodes'
 * writers then have to stay stopped until the command has been applied there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/partition.h"
#include "catalog/pg_attrdef.h"
#include "catalog/pg_constraint.h"
#include "catalog/pg_depend.h"
#include "catalog/pg_policy.h"
#include "catalog/pg_rewrite.h"
#include "catalog/pg_trigger.h"
#include "catalog/pg_type.h"
#include "commands/defrem.h"
#include "commands/tablecmds.h"
#include "node/catalog/replicated.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "parser/parse_type.h"
#include "rewrite/rowsecurity.h"
#include "schema/ids/uses.h"
#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"
#include "schema/turns/statement_locks.h"
#include "storage/table/user_tables.h"
#include "tcop/utility.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

List *
cvg_add_lock(List *locks, CvgRelationLock lock)
{
	return lappend(locks, memcpy(palloc_object(CvgRelationLock), &lock, sizeof(lock)));
}

/* ----------------------------------------------------------------
 *		Queries
 * ----------------------------------------------------------------
 */

/* Tree walker: append the range table entry of each relation to the List that arg points to. */
static bool
collect_relations(Node *node, void *arg)
{
	List	  **entries = arg;

	if (node == NULL)
		return false;
	if (IsA(node, Query) && ((Query *) node)->utilityStmt != NULL)
		return collect_relations((Node *) UtilityContainsQuery(((Query *) node)->utilityStmt), arg);
	if (IsA(node, Query))
		return query_tree_walker((Query *) node, collect_relations, arg, QTW_EXAMINE_RTES_BEFORE);
	if (!IsA(node, RangeTblEntry))
		return expression_tree_walker(node, collect_relations, arg);

	/* the row "excluded" of ON CONFLICT has the kind of a composite type, and no lock */
	if (((RangeTblEntry *) node)->rtekind == RTE_RELATION &&
		((RangeTblEntry *) node)->relkind != RELKIND_COMPOSITE_TYPE)
		*entries = lappend(*entries, node);
	return false;
}

List *
cvg_query_relations(Node *query)
{
	List	   *entries = NIL;

	(void) collect_relations(query, &entries);
	return entries;
}

static List *add_query_locks(List *locks, Node *query, LOCKMODE at_least);

/*
 * Append the lock on a user's relation, and the locks that the rewriter adds for its view
 * definition, rules and policies.  A view passes its lock mode on to its tables.
 */
static List *
add_rewritten(List *locks, Oid relid, LOCKMODE mode)
{
	List	   *view = NIL;
	List	   *others = NIL;
	Relation	rel;

	/* this also ends the recursion for rules and policies that refer to their own table */
	foreach_ptr(CvgRelationLock, lock, locks)
	{
		if (lock->relid == relid && lock->mode >= mode)
			return locks;
	}
	rel = relid >= FirstNormalObjectId ? try_relation_open(relid, AccessShareLock) : NULL;
	if (rel == NULL)
		return locks;
	for (int i = 0; rel->rd_rules != NULL && i < rel->rd_rules->numLocks; i++)
	{
		const RewriteRule *rule = rel->rd_rules->rules[i];

		if (rule->event == CMD_SELECT && rel->rd_rel->relkind == RELKIND_VIEW)
			view = copyObject(rule->actions);
		else if (rule->event != CMD_SELECT && mode >= RowExclusiveLock)
			others = lappend(others, copyObject(rule->actions));
	}
	foreach_ptr(RowSecurityPolicy, policy, rel->rd_rsdesc != NULL ? rel->rd_rsdesc->policies : NIL)
		others = lappend(lappend(others, copyObject(policy->qual)),
						 copyObject(policy->with_check_qual));
	relation_close(rel, AccessShareLock);
	locks = add_query_locks(cvg_add_lock(locks, (CvgRelationLock) {relid, mode}), (Node *) view,
							mode);
	return add_query_locks(locks, (Node *) others, NoLock);
}

/* Append the locks for all relations of a query or expression, in mode at_least or stronger. */
static List *
add_query_locks(List *locks, Node *query, LOCKMODE at_least)
{
	foreach_ptr(RangeTblEntry, entry, cvg_query_relations(query))
		locks = add_rewritten(locks, entry->relid, Max(entry->rellockmode, at_least));
	return locks;
}

List *
cvg_query_locks(Node *query)
{
	return add_query_locks(NIL, query, NoLock);
}

/* ----------------------------------------------------------------
 *		What depends on an object
 * ----------------------------------------------------------------
 */

/* A search through pg_depend for the relations that a DROP locks. */
typedef struct DependencyWalk
{
	HTAB	   *seen;			/* the objects (ObjectAddress) visited so far */
	DropBehavior behavior;
	LOCKMODE	mode;			/* for all locks that are found */
	List	   *locks;			/* the result, of CvgRelationLock * */
} DependencyWalk;

/*
 * Return the relation that an object is, or is part of; for an index, its table.  Returns
 * InvalidOid if there is none.
 */
static Oid
relation_of(const ObjectAddress *object)
{
	static const struct
	{
		Oid			catalog;
		Oid			index;
		AttrNumber	column;
	}			parts[] = {
		{AttrDefaultRelationId, AttrDefaultOidIndexId, Anum_pg_attrdef_adrelid},
		{ConstraintRelationId, ConstraintOidIndexId, Anum_pg_constraint_conrelid},
		{PolicyRelationId, PolicyOidIndexId, Anum_pg_policy_polrelid},
		{RewriteRelationId, RewriteOidIndexId, Anum_pg_rewrite_ev_class},
		{TriggerRelationId, TriggerOidIndexId, Anum_pg_trigger_tgrelid},
	};
	Oid			relid = object->classId == RelationRelationId ? object->objectId : InvalidOid;

	for (int i = 0; i < lengthof(parts); i++)
	{
		Relation	rel;
		ScanKeyData key;
		SysScanDesc scan;
		HeapTuple	tuple;
		bool		isnull;

		if (parts[i].catalog != object->classId)
			continue;
		rel = table_open(parts[i].catalog, AccessShareLock);
		ScanKeyInit(&key, 1, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(object->objectId));
		scan = systable_beginscan(rel, parts[i].index, true, NULL, 1, &key);
		if (HeapTupleIsValid(tuple = systable_getnext(scan)))
			relid = heap_getattr(tuple, parts[i].column, RelationGetDescr(rel), &isnull);
		systable_endscan(scan);
		table_close(rel, AccessShareLock);
	}
	return OidIsValid(IndexGetRelation(relid, true)) ? IndexGetRelation(relid, true) : relid;
}

/* Append to walk->locks the locks for dropping an object, and all that is dropped with it. */
static void
walk_dependents(DependencyWalk *walk, ObjectAddress object)
{
	Oid			relid;
	List	   *dependents = NIL;
	Relation	rel;
	ScanKeyData keys[3];
	SysScanDesc scan;
	HeapTuple	tuple;
	bool		found;

	check_stack_depth();
	(void) hash_search(walk->seen, &object, HASH_ENTER, &found);
	if (found || !OidIsValid(object.objectId))
		return;
	relid = relation_of(&object);
	if (OidIsValid(relid))
		walk->locks = cvg_add_lock(walk->locks, (CvgRelationLock) {
			relid, walk->mode, relid == object.objectId || object.classId == ConstraintRelationId
		});

	/* dropping a partition locks its parent */
	if (relid == object.objectId && object.objectSubId == 0 && get_rel_relkind(relid) != '\0' &&
		get_rel_relispartition(relid))
		walk->locks = cvg_add_lock(walk->locks, (CvgRelationLock) {
			get_partition_parent(relid, true), walk->mode, true
		});

	/* dropping the rule of a view drops the view */
	if (object.classId == RewriteRelationId && get_rel_relkind(relid) != RELKIND_RELATION)
		walk_dependents(walk, (ObjectAddress) {RelationRelationId, relid});
	rel = table_open(DependRelationId, AccessShareLock);
	ScanKeyInit(&keys[0], Anum_pg_depend_refclassid, BTEqualStrategyNumber, F_OIDEQ,
				object.classId);
	ScanKeyInit(&keys[1], Anum_pg_depend_refobjid, BTEqualStrategyNumber, F_OIDEQ, object.objectId);
	ScanKeyInit(&keys[2], Anum_pg_depend_refobjsubid, BTEqualStrategyNumber, F_INT4EQ,
				Int32GetDatum(object.objectSubId));
	scan = systable_beginscan(rel, DependReferenceIndexId, true, NULL,
							  object.objectSubId != 0 ? 3 : 2, keys);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		if (((Form_pg_depend) GETSTRUCT(tuple))->deptype != DEPENDENCY_NORMAL ||
			walk->behavior == DROP_CASCADE)
			dependents = lappend(dependents, GETSTRUCT(heap_copytuple(tuple)));
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	foreach_ptr(FormData_pg_depend, form, dependents)
		walk_dependents(walk, (ObjectAddress) {form->classid, form->objid, form->objsubid});
}

/* Append the locks that a DROP of these objects takes, but with this mode. */
static List *
add_dependents(List *locks, List *objects, DropBehavior behavior, LOCKMODE mode)
{
	DependencyWalk walk = {CVG_HASH_CREATE("pg_converge dependents", ObjectAddress, ObjectAddress,
										   CurrentMemoryContext),
						behavior, mode, locks};

	foreach_ptr(ObjectAddress, object, objects)
		walk_dependents(&walk, *object);
	hash_destroy(walk.seen);
	return walk.locks;
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

/*
 * Append the lock on a named relation and, unless the name says ONLY, on its inheritance children.
 * A missing relation gets an entry without an OID.  Does nothing if name is NULL.
 */
static List *
add_named(List *locks, const RangeVar *name, LOCKMODE mode, bool guards_rows)
{
	Oid			relid = name != NULL ? RangeVarGetRelid(name, NoLock, true) : InvalidOid;

	foreach_oid(member,
				name == NULL ? NIL :
					OidIsValid(relid) && name->inh ? cvg_inheritance_tree(relid) :
													 list_make1_oid(relid))
		locks = cvg_add_lock(locks, (CvgRelationLock) {member, mode, guards_rows, name});
	return locks;
}

/* Return the locks on the named relations (RangeVar *), as add_named() finds them. */
static List *
add_all_named(List *names, LOCKMODE mode)
{
	List	   *locks = NIL;

	foreach_node(RangeVar, name, names)
		locks = add_named(locks, name, mode, false);
	return locks;
}

/* Append the locks on the tables that a column or a constraint refers to. */
static List *
add_referenced(List *locks, Node *def, bool guards_rows)
{
	if (def != NULL && IsA(def, Constraint))
		return add_named(locks, ((Constraint *) def)->pktable, ShareRowExclusiveLock, guards_rows);
	foreach_ptr(Node, constraint,
				def != NULL && IsA(def, ColumnDef) ? ((ColumnDef *) def)->constraints : NIL)
		locks = add_referenced(locks, constraint, guards_rows);
	return locks;
}

/* Could a row that another node writes without the new column violate the column's constraints? */
static bool
column_restricts(const ColumnDef *def)
{
	bool		has_default = false;
	bool		not_null = false;

	foreach_node(Constraint, constraint, def->constraints)
	{
		if (constraint->contype == CONSTR_DEFAULT)
			has_default = true;
		else if (constraint->contype == CONSTR_NOTNULL)
			not_null = true;
		else if (constraint->contype != CONSTR_NULL)
			return true;
	}
	return not_null && !has_default;
}

/* Does a subcommand read the rows of its table, or change what they mean? */
static bool
reinterprets_rows(const AlterTableCmd *cmd)
{
	switch (cmd->subtype)
	{
		case AT_AddColumn:
			return column_restricts(castNode(ColumnDef, cmd->def));
		case AT_AddConstraint:
		case AT_AlterColumnType:
		case AT_AttachPartition:
		case AT_DetachPartition:
		case AT_DropColumn:
		case AT_DropConstraint: /* it may be the key of replication */
		case AT_SetNotNull:
			return true;
		default:
			return false;
	}
}

/* Append the locks that a subcommand of ALTER TABLE takes on other relations than its table. */
static List *
add_subcommand(List *locks, Oid relid, const AlterTableCmd *cmd)
{
	ObjectAddress part = {RelationRelationId, relid};

	if (cmd->subtype == AT_AttachPartition || cmd->subtype == AT_DetachPartition)
	{
		locks = add_named(locks, castNode(PartitionCmd, cmd->def)->name, AccessExclusiveLock, true);
		relid = get_default_partition_oid(relid);
		return !OidIsValid(relid) ? locks :
			cvg_add_lock(locks, (CvgRelationLock) {relid, AccessExclusiveLock, true});
	}
	if (cmd->subtype == AT_DropConstraint)
		ObjectAddressSet(part, ConstraintRelationId,
						 get_relation_constraint_oid(relid, cmd->name, true));
	else if (cmd->subtype == AT_DropColumn || cmd->subtype == AT_AlterColumnType)
		part.objectSubId = get_attnum(relid, cmd->name);
	if (part.classId == RelationRelationId && part.objectSubId <= 0)
		return add_referenced(locks, cmd->def, true);

	/* a change of type recreates the foreign keys that refer to the column */
	return add_dependents(locks, list_make1(&part), cmd->subtype == AT_AlterColumnType ?
						  DROP_CASCADE : cmd->behavior, AccessExclusiveLock);
}

/* Return the locks of an ALTER TABLE, on its table and on other relations. */
static List *
alter_table_locks(const AlterTableStmt *stmt)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	List	   *locks = NIL;
	bool		guards_rows = false;

	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		guards_rows |= reinterprets_rows(cmd);
		if (OidIsValid(relid) && stmt->objtype != OBJECT_INDEX)
			locks = add_subcommand(locks, relid, cmd);
	}
	return add_named(locks, stmt->relation, AlterTableGetLockLevel(stmt->cmds), guards_rows);
}

/* Return the locks of a CREATE TABLE, on its parents and on the tables that it references. */
static List *
create_table_locks(const CreateStmt *stmt)
{
	List	   *locks = add_all_named(stmt->inhRelations, stmt->partbound != NULL ?
									  AccessExclusiveLock : ShareUpdateExclusiveLock);

	foreach_ptr(Node, element, stmt->tableElts)
		locks = add_referenced(locks, element, false);
	return locks;
}

/* Return the locks of a DROP OWNED on replicated tables; other relations are left out. */
static List *
drop_owned_locks(const DropOwnedStmt *stmt)
{
	List	   *locks = NIL;

	foreach_oid(relid, cvg_registered_tables())
	{
		Oid			owner = GetSysCacheOid1(RELOID, Anum_pg_class_relowner,
											ObjectIdGetDatum(relid));

		foreach_node(RoleSpec, role, stmt->roles)
		{
			if (role->roletype != ROLESPEC_PUBLIC && get_rolespec_oid(role, true) == owner)
				locks = cvg_add_lock(locks, (CvgRelationLock) {relid, AccessExclusiveLock, true});
		}
	}
	return locks;
}

/*
 * Return the locks of an ALTER DOMAIN.  Adding a constraint, SET NOT NULL and VALIDATE (subtypes C,
 * O and V) check all columns of the domain; other forms lock no table.
 */
static List *
alter_domain_locks(const AlterDomainStmt *stmt)
{
	ObjectAddress type = {
		TypeRelationId, LookupTypeNameOid(NULL, makeTypeNameFromNameList(stmt->typeName), true)
	};

	return strchr("COV", stmt->subtype) == NULL ? NIL :
		add_dependents(NIL, list_make1(&type), DROP_CASCADE, ShareLock);
}

/* Return the locks of a VACUUM or ANALYZE on the tables that it names; NIL with SKIP_LOCKED. */
static List *
vacuum_locks(const VacuumStmt *stmt)
{
	List	   *locks = NIL;
	LOCKMODE	mode = ShareUpdateExclusiveLock;

	foreach_node(DefElem, option, stmt->options)
	{
		if (strcmp(option->defname, "skip_locked") == 0 && defGetBoolean(option))
			return NIL;
		if (strcmp(option->defname, "full") == 0 && defGetBoolean(option))
			mode = AccessExclusiveLock;
	}
	foreach_node(VacuumRelation, relation, stmt->rels)
		locks = add_named(locks, relation->relation, mode, false);
	return locks;
}

/* Return the locks of a statement that names one relation and locks nothing else; or NIL. */
static List *
simple_locks(Node *stmt)
{
	switch (nodeTag(stmt))
	{
#define LOCKS(type, field, mode) \
		case T_##type: \
			return add_named(NIL, ((type *) stmt)->field, mode, false)
			LOCKS(AlterObjectSchemaStmt, relation, AccessExclusiveLock);
			LOCKS(AlterPolicyStmt, table, AccessExclusiveLock);
			LOCKS(CopyStmt, relation,
				  ((CopyStmt *) stmt)->is_from ? RowExclusiveLock : AccessShareLock);
			LOCKS(CreatePolicyStmt, table, AccessExclusiveLock);
			LOCKS(CreateTrigStmt, relation, ShareRowExclusiveLock);
			LOCKS(RefreshMatViewStmt, relation,
				  ((RefreshMatViewStmt *) stmt)->concurrent ? ExclusiveLock : AccessExclusiveLock);
			LOCKS(ReindexStmt, relation, ShareLock);
			LOCKS(RenameStmt, relation, AccessExclusiveLock);
			LOCKS(RuleStmt, relation, AccessExclusiveLock);
#undef LOCKS
		default:
			return NIL;
	}
}

/* Return the locks of a utility statement, as if it did not say CONCURRENTLY. */
static List *
plain_locks(Node *stmt)
{
	bool		named;

	switch (nodeTag(stmt))
	{
		case T_AlterDomainStmt:
			return alter_domain_locks((AlterDomainStmt *) stmt);
		case T_AlterTableStmt:
			return alter_table_locks((AlterTableStmt *) stmt);
		case T_CreateStmt:
			return create_table_locks((CreateStmt *) stmt);
		case T_DropOwnedStmt:
			return drop_owned_locks((DropOwnedStmt *) stmt);
		case T_DropStmt:
			return add_dependents(NIL, cvg_statement_targets(stmt, &named),
								  ((DropStmt *) stmt)->behavior, AccessExclusiveLock);
		case T_IndexStmt:
			return add_named(NIL, ((IndexStmt *) stmt)->relation, ShareLock,
							 ((IndexStmt *) stmt)->unique);
		case T_LockStmt:
			return add_all_named(((LockStmt *) stmt)->relations, ((LockStmt *) stmt)->mode);
		case T_TruncateStmt:
			return add_all_named(((TruncateStmt *) stmt)->relations, AccessExclusiveLock);
		case T_VacuumStmt:
			return vacuum_locks((VacuumStmt *) stmt);
		case T_ViewStmt:
			return add_named(NIL, ((ViewStmt *) stmt)->replace ? ((ViewStmt *) stmt)->view : NULL,
							 AccessExclusiveLock, false);
		default:
			return simple_locks(stmt);
	}
}

/*
 * If a relation is a sequence, append locks that stop the writers of its tables.  The lock on the
 * sequence stops their inserts on one server.  Here it would keep the rows of other nodes from
 * being applied (ids/applied_ids.c), for which a later command of the migration may have to wait.
 */
static List *
add_sequence_users(List *locks, Oid relid)
{
	foreach_oid(table, get_rel_relkind(relid) == RELKIND_SEQUENCE && IsTransactionBlock() ?
				cvg_tables_of_sequence(relid) : NIL)
		locks = cvg_add_lock(locks, (CvgRelationLock) {table, ShareRowExclusiveLock});
	return locks;
}

List *
cvg_command_locks(Node *stmt)
{
	List	   *locks = plain_locks(stmt);

	if (IsA(stmt, AlterSeqStmt))
		locks =
			add_sequence_users(locks,
							   RangeVarGetRelid(((AlterSeqStmt *) stmt)->sequence, NoLock, true));
	else if (IsA(stmt, RenameStmt) || IsA(stmt, AlterObjectSchemaStmt) || IsA(stmt, AlterTableStmt))
		locks = locks == NIL ? NIL :
			add_sequence_users(locks, ((CvgRelationLock *) llast(locks))->relid);
	foreach_ptr(CvgRelationLock, lock, locks)
	{
		lock->has_partitions = true;
		lock->mode = cvg_command_is_concurrent(stmt) ? ShareUpdateExclusiveLock : lock->mode;
	}
	return locks;
}
