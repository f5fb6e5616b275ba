/*-------------------------------------------------------------------------
 *
 * ddl.c
 *	  Event triggers for DDL on replicated tables.
 *
 * A dropped table is forgotten.  A new partition of a replicated table gets its triggers, and its
 * rows are captured.  Column groups and strategies follow the table's definition.  A command that
 * would break what replicate() relied on is refused, with a hint on what to do instead.  The checks
 * look at the result of a command, not at the command, so there is no list of commands to keep
 * complete.  Disabled triggers only draw a warning, because restoring a dump needs them off.
 *
 * A partition that is detached or dropped takes its rows along without logging them: other nodes
 * keep theirs until they run the same command.
 *
 * The triggers fire in every database that has the extension, whether the library is preloaded or
 * not.  So nothing here touches shared memory before a replicated table is involved.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "catalog/pg_constraint.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_trigger.h"
#include "catalog/pg_type.h"
#include "commands/event_trigger.h"
#include "commands/extension.h"
#include "commands/trigger.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/schema_rules.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "parser/parse_type.h"
#include "schema/ddl/copied_rows.h"
#include "schema/ddl/ddl.h"
#include "schema/ddl/label_names.h"
#include "schema/history/history.h"
#include "schema/ids/ids.h"
#include "schema/notes/removed_partitions.h"
#include "schema/replicate/dependents.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/replicate/type_strategies.h"
#include "schema/send/send_command.h"
#include "storage/history/alter_type_using.h"
#include "storage/history/first_value.h"
#include "storage/lmgr.h"
#include "storage/merge/strategies.h"
#include "storage/quarantine/guarded.h"
#include "storage/state/states.h"
#include "storage/table/label_sources.h"
#include "storage/value/typeform.h"
#include "utils/inval.h"
#include "utils/syscache.h"

/*
 * The command that an event trigger fires for; NULL if it is one of ours, or the extension is gone.
 */
static Node *
event_command(FunctionCallInfo fcinfo, const char *function)
{
	if (!CALLED_AS_EVENT_TRIGGER(fcinfo))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_EVENT_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("function converge.%s() can only be called as an event trigger",
						function)));
	return cvg_is_suspended(CVG_DDL_TRACKING) || !cvg_extension_exists() ?
		NULL :
		((EventTriggerData *) fcinfo->context)->parsetree;
}

/* ----------------------------------------------------------------
 *		Verifying a replicated table
 * ----------------------------------------------------------------
 */

static void
verify_triggers(Relation rel)
{
	bool		fire = true;

	foreach_ptr(char, name, CVG_OWN_TRIGGERS)
	{
		Trigger    *trigger = cvg_find_trigger(rel->trigdesc, name);

		if (trigger == NULL)
			cvg_refuse_change(RelationGetRelid(rel),
							  psprintf("Replication requires trigger \"%s\".", name));
		fire &= trigger->tgenabled == TRIGGER_FIRES_ON_ORIGIN ||
			trigger->tgenabled == TRIGGER_FIRES_ALWAYS;
	}
	if (!fire)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("changes to table \"%s\" are not replicated", RelationGetRelationName(rel)),
				 errdetail("Its pg_converge triggers are disabled.")));
}

/* Check that a replicated table, or a partition of one, still meets all requirements. */
static void
verify_relation(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	CvgRegistration reg;

	if (cvg_check_state_column(rel) == InvalidAttrNumber && !cvg_states_outside(relid, NULL))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("column \"%s\" of replicated table \"%s\" is required for replication",
						CVG_STATE_COLUMN, RelationGetRelationName(rel)),
				 errdetail("It stores the row state that is used to resolve conflicts."),
				 errhint("Exclude the column from the application's model; "
						 "see docs/operations/row_states.md. "
						 "To stop replicating the table, use converge.%s().",
						 cvg_command_is_sent() ? "make_local" : "unreplicate")));
	verify_triggers(rel);
	cvg_check_member(rel);
	if (cvg_registration_find(relid, &reg))
	{
		if (get_rel_relkind(reg.key_index) == '\0')
			cvg_refuse_change(relid, "Replication requires the index that identifies its rows.");
		cvg_check_root(rel);
		cvg_check_key_index(rel, reg.key_index);
		cvg_strategies_follow(rel);
		if (reg.granularity == CVG_GRANULARITY_COLUMN)
		{
			cvg_check_column_ids(rel, reg.key_index);
			cvg_groups_update(rel, reg.key_index);
			cvg_invalidate_tree(relid);
			cvg_strategies_check_units(rel);
		}
		cvg_history_note(rel);
		cvg_ids_follow_table(relid);
	}
	table_close(rel, NoLock);
}

static bool
is_table(Oid relid)
{
	char		relkind = get_rel_relkind(relid);

	return relkind == RELKIND_RELATION || relkind == RELKIND_PARTITIONED_TABLE ||
		relkind == RELKIND_FOREIGN_TABLE;
}

/* ----------------------------------------------------------------
 *		ddl_command_start and ddl_command_end
 * ----------------------------------------------------------------
 */

/*
 * Is an ALTER COLUMN TYPE of this table to give the column its next number, whatever its USING
 * clause?  The node that issues it decides for all, and says so in the record (send/touches.c).
 * A command that stays here gives none: it may be taken back, and never run on other nodes.
 */
static bool
numbers_anew(Oid relid, const AlterTableCmd *cmd)
{
	if (cvg_command_is_foreign())
		return cmd->num == CVG_NUMBERS_ANEW;
	return cvg_command_may_be_sent() && cvg_conversion_is_hidden(relid, cmd);
}

/* A column's strategy has to fit the type that it gets. */
static void
check_before_retype(Oid relid, const AlterTableCmd *cmd, bool anew)
{
	const ColumnDef *def = castNode(ColumnDef, cmd->def);
	Type		type;
	int32		typmod;

	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL) ||
		!cvg_class_ownercheck(relid, GetUserId()))
		return;
	type = LookupTypeName(NULL, def->typeName, &typmod, true);
	if (type == NULL)
		return;					/* the server will report that */
	LockRelationOid(relid, AccessExclusiveLock);
	cvg_strategies_check_type(relid, cmd->name, typeTypeId(type));
	cvg_check_key_type(relid, cmd);
	cvg_using_examine(relid, cmd, anew);
	ReleaseSysCache(type);
}

/* When the latest command that adds a column to a replicated table had its lock. */
static CvgStamp adding_began = 0;

/* Columns that are recorded from now on are those that the command adds. */
static void
prepare_to_add_column(Oid relid)
{
	foreach_oid(member, cvg_inheritance_tree(relid))
	{
		if (!OidIsValid(member) || !cvg_registration_find(member, NULL) ||
			!cvg_class_ownercheck(relid, GetUserId()))
			continue;
		LockRelationOid(relid, AccessExclusiveLock);
		adding_began = cvg_history_now();
		break;
	}
}

/* The server wants a child to have all columns of its parent, and users do not know of ours. */
static void
prepare_to_inherit(Oid child, Oid parent)
{
	if (is_table(child) && get_rel_relkind(parent) == RELKIND_RELATION &&
		!cvg_has_state_column(child) && cvg_has_state_column(parent) &&
		cvg_class_ownercheck(child, GetUserId()))
		cvg_add_state_column(child, false);
}

CVG_FUNCTION(ddl_start)
{
	AlterTableStmt *stmt = (AlterTableStmt *) event_command(fcinfo, "ddl_start");
	Oid			parent;

	if (stmt == NULL || !IsA(stmt, AlterTableStmt))
		PG_RETURN_NULL();

	cvg_using_forget();
	parent = RangeVarGetRelid(stmt->relation, NoLock, true);
	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		bool		retypes = cmd->subtype == AT_AlterColumnType;
		bool		anew = retypes && numbers_anew(parent, cmd);

		foreach_oid(member, retypes ? cvg_inheritance_tree(parent) : NIL)
			check_before_retype(member, cmd, anew);
		if (cmd->subtype == AT_AddColumn)
			prepare_to_add_column(parent);
		if (cmd->subtype == AT_AddInherit)
			prepare_to_inherit(parent,
							   RangeVarGetRelid(castNode(RangeVar, cmd->def), NoLock, true));
		if (cmd->subtype == AT_AttachPartition && OidIsValid(parent) &&
			is_table(cvg_partition_named(cmd)))
			cvg_check_before_attach(parent, cvg_partition_named(cmd),
									castNode(PartitionCmd, cmd->def)->bound);
	}
	PG_RETURN_NULL();
}

/*
 * When our triggers are enabled again, warn of the rows that were written without them.  Nothing
 * else would.
 */
static void
triggers_enabled(Oid relid)
{
	Oid			root = OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
	Relation	rel;
	Trigger    *capture;
	bool		fires;

	if (!OidIsValid(root))
		return;
	rel = table_open(relid, AccessShareLock);
	capture = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_CAPTURE);
	fires = capture != NULL && cvg_trigger_fires(capture);

	/* the command does not reach the TRUNCATE triggers of partitions */
	cvg_foreach_leaf(leaf, fires ? list_delete_first(cvg_table_tree(relid, AccessShareLock)) : NIL,
					 NoLock)
	{
		verify_triggers(leaf);
	}
	if (fires && cvg_uncaptured_forget(root))
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" was modified while its pg_converge triggers were disabled",
						get_rel_name(root)),
				 errdetail("These changes exist only on this node and will not be replicated."),
				 errhint("Delete the restored rows, and restore them again without "
						 "--disable-triggers.")));
	table_close(rel, NoLock);
}

void
cvg_note_definitions_of(List *relids)
{
	foreach_oid(relid, relids)
	{
		Relation	rel = cvg_registration_find(relid, NULL) ?
			try_relation_open(relid, AccessShareLock) : NULL;

		if (rel == NULL)
			continue;
		/* the server does not invalidate a table when one of its types changes */
		CacheInvalidateRelcache(rel);
		CommandCounterIncrement();
		cvg_history_note(rel);
		relation_close(rel, NoLock);
	}
}

/*
 * Does CREATE TABLE spell out the state column, as a dump does?  If the column comes from LIKE or a
 * query, its type has no name.
 */
static bool
names_state(Node *parsetree)
{
	if (!IsA(parsetree, CreateStmt))
		return false;
	foreach_ptr(ColumnDef, def, ((CreateStmt *) parsetree)->tableElts)
	{
		if (IsA(def, ColumnDef) && strcmp(def->colname, CVG_STATE_COLUMN) == 0)
			return def->typeName->names != NIL;
	}
	return false;
}

/* Must the former names of a relation's columns be kept with its row type (typeform.c)? */
static bool
keeps_names_in_type(Oid relid)
{
	return get_rel_relkind(relid) == RELKIND_COMPOSITE_TYPE ||
		(OidIsValid(get_rel_type_id(relid)) && !cvg_registration_find(relid, NULL) &&
		 cvg_relations_built_on(TypeRelationId, get_rel_type_id(relid)) != NIL);
}

/* Follow the current command in a relation that it has created or changed. */
static void
examine_relation(Oid relid, const EventTriggerData *event)
{
	Oid			root = is_table(relid) ? cvg_registered_root(relid) : InvalidOid;
	const RenameStmt *rename = (const RenameStmt *) event->parsetree;

	if (IsA(rename, RenameStmt) && rename->renameType == OBJECT_COLUMN &&
		keeps_names_in_type(relid))
		cvg_attribute_renamed(get_rel_type_id(relid), rename->subname, rename->newname);
	if (get_rel_relkind(relid) == RELKIND_SEQUENCE)
		cvg_ids_follow_sequence(relid, IsA(event->parsetree, CreateSeqStmt),
								cvg_command_may_be_sent());
	else if (get_rel_relkind(relid) == RELKIND_COMPOSITE_TYPE)
		cvg_note_definitions_of(cvg_relations_built_on(TypeRelationId, get_rel_type_id(relid)));
	else if (creating_extension && get_rel_namespace(relid) == get_namespace_oid(CVG_SCHEMA, false))
		return;					/* our update script */
	else if (OidIsValid(root))
	{
		if (relid != root && !OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_TRUNCATE, true)))
			cvg_adopt_partition(relid);
		verify_relation(relid);
		if (relid == root && IsA(event->parsetree, RenameStmt) &&
			((RenameStmt *) event->parsetree)->renameType == OBJECT_COLUMN)
			cvg_key_columns_changed(relid);
	}
	else if (event->tag == CMDTAG_CREATE_TABLE || event->tag == CMDTAG_CREATE_TABLE_AS ||
			 event->tag == CMDTAG_SELECT_INTO || event->tag == CMDTAG_CREATE_SCHEMA)
		cvg_schema_table_made(relid, names_state(event->parsetree));
}

/* Also follow it in the tables that inherit from the relation.  The server does not report them. */
static void
examine_with_children(Oid relid, const EventTriggerData *event)
{
	Node	   *stmt = event->parsetree;
	bool		recurses = IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->relation->inh :
		IsA(stmt, RenameStmt) && ((RenameStmt *) stmt)->renameType == OBJECT_COLUMN;

	foreach_oid(member, recurses ? cvg_inheritance_tree(relid) : list_make1_oid(relid))
	{
		examine_relation(member, event);
		if (is_table(member))
			cvg_table_migrated(member, stmt);
	}
}

/* What a table or a schema was called before the command; NULL if it has kept its name. */
static const char *
former_name(Node *parsetree)
{
	const RenameStmt *rename = (const RenameStmt *) parsetree;

	if (IsA(parsetree, AlterObjectSchemaStmt) &&
		((AlterObjectSchemaStmt *) parsetree)->relation != NULL)
		return ((AlterObjectSchemaStmt *) parsetree)->relation->relname;
	if (!IsA(parsetree, RenameStmt))
		return NULL;
	return rename->renameType == OBJECT_SCHEMA ? rename->subname :
		rename->relation != NULL ? rename->relation->relname :
												 NULL;
}

static bool
adds_column(const AlterTableStmt *stmt)
{
	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		if (cmd->subtype == AT_AddColumn)
			return true;
	}
	return false;
}

/* Give a column that is new, or has a new type, the strategy of that type; or refuse it. */
static void
merge_by_type(const CvgNewColumn *column)
{
	CvgRegistration reg;
	Relation	rel;

	if (!cvg_registration_find(column->relid, &reg))
		return;
	rel = table_open(column->relid, NoLock);
	cvg_check_merging_types(rel, reg.key_index, reg.granularity, column->name);
	table_close(rel, NoLock);
	cvg_give_type_strategies(column->relid, column->name);
}

CVG_FUNCTION(ddl_end)
{
	Node	   *stmt = event_command(fcinfo, "ddl_end");
	AlterTableStmt *altered = stmt != NULL && IsA(stmt, AlterTableStmt) ? (AlterTableStmt *) stmt :
																		  NULL;
	List	   *wanted = NIL;
	uint64		n;

	if (stmt == NULL)
		PG_RETURN_NULL();
	foreach_node(AlterTableCmd, cmd, altered != NULL ? altered->cmds : NIL)
	{
		Oid			partition = cvg_partition_named(cmd);

		cvg_warn_of_replica_trigger(RangeVarGetRelid(altered->relation, NoLock, true), cmd);
		if (cmd->subtype == AT_EnableTrig || cmd->subtype == AT_EnableAlwaysTrig ||
			cmd->subtype == AT_EnableTrigAll || cmd->subtype == AT_EnableTrigUser)
			triggers_enabled(RangeVarGetRelid(altered->relation, NoLock, true));
		else if (cmd->subtype == AT_DropInherit)
			cvg_release_state_column(RangeVarGetRelid(altered->relation, NoLock, true));
		else if (is_table(partition) && cmd->subtype == AT_AttachPartition)
		{
			cvg_partition_attached(partition);
			cvg_record_copied_rows(cvg_registered_root(partition));
		}
		else if (is_table(partition))
		{
			cvg_partition_detached(partition, RangeVarGetRelid(altered->relation, NoLock, true));
			cvg_partition_removed(RangeVarGetRelid(altered->relation, NoLock, true));
		}
	}
	if (altered != NULL)
		wanted = cvg_first_values_wanted(altered, adding_began);
	else
		cvg_using_forget();
	cvg_labels_note(stmt);
	SPI_connect();
	/* a trigger is part of its table; a new schema has to come before its tables */
	n = cvg_indexed_sql("SELECT CASE WHEN t.oid IS NULL THEN c.classid "
						"ELSE 'pg_catalog.pg_class'::pg_catalog.regclass END, "
						"COALESCE(t.tgrelid, c.objid) "
						"FROM pg_catalog.pg_event_trigger_ddl_commands() WITH ORDINALITY c "
						"LEFT JOIN LATERAL (SELECT oid, tgrelid FROM pg_catalog.pg_trigger "
						"WHERE oid OPERATOR(pg_catalog.=) c.objid AND c.classid "
						"OPERATOR(pg_catalog.=) 'pg_catalog.pg_trigger'::pg_catalog.regclass "
						"LIMIT 1) t ON true ORDER BY c.ordinality", "");
	for (uint64 i = 0; i < n; i++)
	{
		Oid			classid = (Oid) cvg_sql_int64(i, 1);

		if (classid == RelationRelationId)
			examine_with_children((Oid) cvg_sql_int64(i, 2), (EventTriggerData *) fcinfo->context);
		else if (classid == NamespaceRelationId && IsA(stmt, CreateSchemaStmt))
			cvg_schema_made((Oid) cvg_sql_int64(i, 2));
		else if (classid == TypeRelationId ||
				 (classid == NamespaceRelationId && IsA(stmt, RenameStmt)))
			cvg_note_definitions_of(cvg_relations_built_on(classid, (Oid) cvg_sql_int64(i, 2)));
	}
	SPI_finish();
	if (IsA(stmt, RenameStmt) || IsA(stmt, AlterObjectSchemaStmt))
		cvg_stores_follow();
	cvg_guards_verify(former_name(stmt));
	cvg_using_forget();
	foreach_ptr(CvgNewColumn, column, wanted)
		merge_by_type(column);
	cvg_keep_secrets(wanted);
	cvg_first_values_give(cvg_number_new_keys(wanted));
	if (altered != NULL && adds_column(altered))
		cvg_order_children(RangeVarGetRelid(altered->relation, NoLock, true));
	PG_RETURN_NULL();
}

/* ----------------------------------------------------------------
 *		sql_drop
 * ----------------------------------------------------------------
 */

/* Forget a dropped table.  For a dropped column or key, return its table, to be verified again. */
static Oid
relation_dropped(Oid relid, AttrNumber attnum)
{
	cvg_former_end(relid, attnum, cvg_slice(NULL, 0));
	if (attnum != 0)
		return relid;
	cvg_strategies_delete(relid, NULL); /* they outlive unreplicate() */
	cvg_table_access_forget(relid);
	cvg_unplaced_forget(relid);
	cvg_states_end(relid);
	if (!cvg_registration_find(relid, NULL))
		return cvg_registration_by_key(relid);
	cvg_registration_delete(relid);
	return InvalidOid;
}

CVG_FUNCTION(ddl_drop)
{
	List	   *tables = NIL;
	List	   *labeled = NIL;	/* those whose labels may have lost a source */
	List	   *parents = NIL;	/* the names of those that have had children */
	bool		relations = false;
	uint64		n;

	if (event_command(fcinfo, "ddl_drop") == NULL)
		PG_RETURN_NULL();
	SPI_connect();
	n = cvg_indexed_sql("SELECT classid, objid, objsubid, address_names[1], address_names[2], "
						"address_names[3] FROM pg_catalog.pg_event_trigger_dropped_objects() "
						"WHERE NOT is_temporary", "");
	for (uint64 i = 0; i < n; i++)
	{
		Oid			classid = (Oid) cvg_sql_int64(i, 1);
		Oid			objid = (Oid) cvg_sql_int64(i, 2);
		AttrNumber	attnum = (AttrNumber) cvg_sql_int64(i, 3);

		relations |= classid == RelationRelationId && attnum == 0;
		if (classid == RelationRelationId && attnum != 0 && keeps_names_in_type(objid))
			cvg_attribute_renamed(get_rel_type_id(objid), cvg_sql_text(i, 6), "");
		if (classid == RelationRelationId && attnum != 0)
			labeled = list_concat(lappend_oid(labeled, objid), cvg_label_children(objid));
		else if (classid == TriggerRelationId &&
				 strcmp(cvg_sql_text(i, 6), CVG_TRIGGER_CHILDREN) == 0)
			parents = lappend(parents, makeRangeVar(cvg_sql_text(i, 4), cvg_sql_text(i, 5), -1));
		if (classid == RelationRelationId)
			tables = list_append_unique_oid(tables, relation_dropped(objid, attnum));
		else if (classid == NamespaceRelationId)
		{
			cvg_schema_note_delete(objid);
			cvg_schema_rules_forget(objid);
		}
		else if ((classid == TriggerRelationId || classid == ConstraintRelationId) &&
				 cvg_sql_text(i, 5) != NULL)
			tables =
				list_append_unique_oid(tables,
									   cvg_relation_named(cvg_sql_text(i, 4), cvg_sql_text(i, 5)));
	}
	cvg_forget_lost_sources(list_concat(labeled, cvg_label_children_named(parents)));
	if (relations)
		cvg_widen_default_partitions();
	foreach_oid(relid, tables)
	{
		if (is_table(relid) && OidIsValid(cvg_registered_root(relid)))
			verify_relation(relid);
	}
	SPI_finish();
	cvg_guards_verify(NULL);
	PG_RETURN_NULL();
}

/* For CREATE and ALTER SUBSCRIPTION. */
CVG_FUNCTION(ddl_subscription)
{
	Node	   *stmt = event_command(fcinfo, "ddl_subscription");

	if (stmt != NULL)
		cvg_subscription_changed(stmt);
	cvg_warn_of_subscriptions(NIL);
	PG_RETURN_NULL();
}
