/*-------------------------------------------------------------------------
 *
 * ddl.c
 *	  Event triggers: DDL on replicated tables.
 *
 * DDL is not replicated; each node runs its own.  What is done here: a
 * dropped table is forgotten; a new partition of a replicated table gets its
 * triggers and its rows are captured; column groups and strategies follow the
 * table's definition; and a command that would break what replicate() relied on is
 * refused with a word on what to do instead.  The checks look at the result
 * of a command, not at the command, so there is no list of commands to keep
 * complete.  Disabled triggers only draw a warning: restoring a dump needs
 * them off.
 *
 * A partition that is detached or dropped takes its rows along without a
 * trace in the log: other nodes keep theirs until they run the same command.
 *
 * Both triggers fire in every database that has the extension, whether the
 * library is preloaded or not, so nothing here touches shared memory before
 * a replicated table is involved.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "api/ddl/detached.h"
#include "api/ddl/schema_tables.h"
#include "api/replicate/groups.h"
#include "api/replicate/numbers.h"
#include "api/replicate/place.h"
#include "api/replicate/registry.h"
#include "api/replicate/table.h"
#include "api/run.h"
#include "api/table_check.h"
#include "catalog/column_history.h"
#include "catalog/labels.h"
#include "catalog/meta.h"
#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "catalog/pg_constraint.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_trigger.h"
#include "catalog/pg_type.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "commands/event_trigger.h"
#include "commands/trigger.h"
#include "executor/spi.h"
#include "merge/strategies.h"
#include "merge/strategy_check.h"
#include "miscadmin.h"
#include "nodes/parsenodes.h"
#include "parser/parse_type.h"
#include "past/first_value.h"
#include "past/history.h"
#include "past/readded.h"
#include "past/using.h"
#include "storage/lmgr.h"
#include "table/guarded.h"
#include "table/states.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/syscache.h"

/* An object that a command has created, changed or dropped. */
typedef struct TouchedObject
{
	Oid			classid;
	Oid			objid;
	int32		objsubid;
	Oid			relid;			/* of a dropped part: the table it was part of */
} TouchedObject;

static void
require_event(FunctionCallInfo fcinfo, const char *function)
{
	if (!CALLED_AS_EVENT_TRIGGER(fcinfo))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_EVENT_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("function converge.%s() can only be called as an event trigger",
						function)));
}

/* ----------------------------------------------------------------
 *		Verifying a replicated table
 * ----------------------------------------------------------------
 */

pg_noinline static void
refuse(Relation rel, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_IN_USE),
			 errmsg("table \"%s\" is replicated", RelationGetRelationName(rel)),
			 errdetail("%s", detail),
			 errhint("Use converge.unreplicate() first.")));
}

/* The relation's own trigger of that name, NULL if it has none. */
static Trigger *
find_trigger(Relation rel, const char *name)
{
	TriggerDesc *triggers = rel->trigdesc;

	for (int i = 0; triggers != NULL && i < triggers->numtriggers; i++)
	{
		if (strcmp(triggers->triggers[i].tgname, name) == 0)
			return &triggers->triggers[i];
	}
	return NULL;
}

/* False when the trigger is there but does not fire. */
static bool
verify_trigger(Relation rel, const char *name)
{
	Trigger    *trigger = find_trigger(rel, name);

	if (trigger == NULL)
		refuse(rel, psprintf("Trigger \"%s\" is needed.", name));
	return trigger->tgenabled == TRIGGER_FIRES_ON_ORIGIN ||
		trigger->tgenabled == TRIGGER_FIRES_ALWAYS;
}

static void
verify_triggers(Relation rel)
{
	bool		fire = verify_trigger(rel, CVG_TRIGGER_STAMP);

	fire &= verify_trigger(rel, CVG_TRIGGER_CAPTURE);
	fire &= verify_trigger(rel, CVG_TRIGGER_TRUNCATE);
	if (!fire)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("changes of table \"%s\" do not reach other nodes",
						RelationGetRelationName(rel)),
				 errdetail("Its converge triggers are disabled.")));
}

static void
verify_root(Relation rel, const CvgRegistration *reg)
{
	if (get_rel_relkind(reg->key_index) == '\0')
		refuse(rel, "The index that identifies its rows is needed.");
	cvg_check_root(rel);
	cvg_check_key_index(rel, reg->key_index);
	cvg_strategies_follow(rel);
	if (reg->granularity != CVG_GRANULARITY_COLUMN)
		return;
	cvg_check_column_ids(rel, reg->key_index);
	cvg_groups_replace(RelationGetRelid(rel), cvg_column_groups(rel, reg->key_index));
	cvg_invalidate_tree(RelationGetRelid(rel));
	cvg_strategies_check_units(rel);
}

/* That a replicated table, or a partition of one, still is what it must be. */
static void
verify_relation(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	CvgRegistration reg;

	if (cvg_check_state_column(rel) == InvalidAttrNumber && !cvg_states_outside(relid, NULL))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("column \"%s\" of replicated table \"%s\" is needed",
						CVG_STATE_COLUMN, RelationGetRelationName(rel)),
				 errdetail("It says which node wrote what of a row."),
				 errhint("Leave it out of the application's model: docs/applications.md says how for common tools. To stop replicating the table, use converge.unreplicate().")));
	verify_triggers(rel);
	cvg_check_member(rel);
	if (cvg_registration_find(relid, &reg))
	{
		verify_root(rel, &reg);
		cvg_history_note(rel);
		cvg_numbers_follow(list_make1_oid(relid));
	}
	table_close(rel, NoLock);
}

/* Nothing but a partition may inherit from a replicated table. */
static void
verify_outsider(Oid relid)
{
	uint64		n;

	if (!has_superclass(relid))
		return;
	SPI_connect();
	n = cvg_sql("SELECT inhparent FROM pg_catalog.pg_inherits WHERE inhrelid OPERATOR(pg_catalog.=) $1", "o", relid);
	for (uint64 i = 0; i < n; i++)
	{
		Oid			parent = (Oid) cvg_sql_int64(i, 1);

		if (cvg_registration_find(parent, NULL))
			refuse(table_open(parent, AccessShareLock), "Other tables cannot inherit from it.");
	}
	SPI_finish();
}

static bool
is_table(Oid relid)
{
	char		relkind = get_rel_relkind(relid);

	return relkind == RELKIND_RELATION || relkind == RELKIND_PARTITIONED_TABLE ||
		relkind == RELKIND_FOREIGN_TABLE;
}

static void
examine_relation(Oid relid)
{
	Oid			root;

	if (!is_table(relid))
		return;
	root = cvg_registered_root(relid);
	if (!OidIsValid(root))
	{
		verify_outsider(relid);
		return;
	}
	if (relid != root && !OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_TRUNCATE, true)))
		cvg_adopt_partition(relid);
	verify_relation(relid);
}

/* ----------------------------------------------------------------
 *		ddl_command_start and ddl_command_end
 * ----------------------------------------------------------------
 */

/* The parent will ask for the column; say what it is before the server does. */
static void
check_before_attach(Oid parent, Oid partition)
{
	bool		column = get_attnum(partition, CVG_STATE_COLUMN) != InvalidAttrNumber;
	bool		outside;

	if (!OidIsValid(cvg_registered_root(parent)))
		return;
	outside = cvg_states_outside(parent, NULL);
	if (column != outside)
	{
		cvg_table_becomes_partition(partition);
		return;
	}
	if (outside)
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("table \"%s\" has a column \"%s\", and replicated table \"%s\" has its row states outside",
						get_rel_name(partition), CVG_STATE_COLUMN, get_rel_name(parent)),
				 errhint("Use converge.move_state() on the table if it is replicated, or else drop the column, and attach it then.")));
	ereport(ERROR,
			(errcode(ERRCODE_DATATYPE_MISMATCH),
			 errmsg("table \"%s\" has no column \"%s\", which partitions of replicated table \"%s\" need",
					get_rel_name(partition), CVG_STATE_COLUMN, get_rel_name(parent)),
			 errhint("Use ALTER TABLE %s ADD COLUMN %s converge.row_state, and attach it then.",
					 cvg_qualified_name(partition), CVG_STATE_COLUMN)));
}

/* A column's strategy has to fit the type that it gets. */
static void
check_before_retype(Oid relid, const AlterTableCmd *cmd)
{
	const ColumnDef *def = castNode(ColumnDef, cmd->def);
	Type		type;

	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL) ||
		!cvg_class_ownercheck(relid, GetUserId()))
		return;
	type = LookupTypeName(NULL, def->typeName, NULL, true);
	if (type == NULL)
		return;					/* the server says so */
	LockRelationOid(relid, AccessExclusiveLock);
	cvg_strategies_check_type(relid, cmd->name, typeTypeId(type));
	cvg_check_key_type(relid, cmd->name, typeTypeId(type), def->raw_default != NULL);
	cvg_using_look(relid, cmd);
	ReleaseSysCache(type);
}

CVG_FUNCTION(ddl_start)
{
	AlterTableStmt *stmt;
	Oid			parent;
	ListCell   *lc;

	require_event(fcinfo, "ddl_start");
	stmt = (AlterTableStmt *) ((EventTriggerData *) fcinfo->context)->parsetree;
	if (cvg_running_command || !IsA(stmt, AlterTableStmt) || !cvg_extension_exists())
		PG_RETURN_NULL();

	cvg_using_forget();
	parent = RangeVarGetRelid(stmt->relation, NoLock, true);
	foreach(lc, stmt->cmds)
	{
		AlterTableCmd *cmd = lfirst_node(AlterTableCmd, lc);
		Oid			partition;

		if (cmd->subtype == AT_AlterColumnType)
			check_before_retype(parent, cmd);
		if (cmd->subtype != AT_AttachPartition || !OidIsValid(parent))
			continue;
		partition = RangeVarGetRelid(castNode(PartitionCmd, cmd->def)->name, NoLock, true);
		if (OidIsValid(partition) && is_table(partition))
			check_before_attach(parent, partition);
	}
	PG_RETURN_NULL();
}

/* An attached partition brings rows along. */
static void
partition_attached(Oid partition)
{
	if (cvg_registration_find(partition, NULL))
	{
		Relation	rel = table_open(partition, AccessShareLock);

		refuse(rel, "It cannot become a partition.");
	}
	if (OidIsValid(cvg_registered_root(partition)))
	{
		cvg_detached_returns(partition);
		cvg_adopt_partition(partition);
	}
}

/*
 * When a partition goes, the default partition takes more rows.  The server tells that partition,
 * but not its own partitions, which keep their old constraint in the cache.  It checks that
 * constraint only in tables with a trigger before INSERT, and we have added one.
 */
static void
widen_default_partitions(void)
{
	uint64		n;

	SPI_connect();
	n = cvg_sql("SELECT d.partrelid FROM pg_catalog.pg_partitioned_table p "
				"JOIN pg_catalog.pg_partitioned_table d ON d.partrelid OPERATOR(pg_catalog.=) p.partdefid", "");
	for (uint64 i = 0; i < n; i++)
	{
		if (OidIsValid(cvg_registered_root((Oid) cvg_sql_int64(i, 1))))
			cvg_invalidate_tree((Oid) cvg_sql_int64(i, 1));
	}
	SPI_finish();
}

/* The server removes the row triggers that it had cloned; the one for TRUNCATE is ours to remove. */
static void
partition_detached(Oid partition)
{
	List	   *tree;
	ListCell   *lc;

	if (OidIsValid(cvg_registered_root(partition)))
		return;
	tree = find_all_inheritors(partition, NoLock, NULL);
	foreach(lc, tree)
	{
		if (OidIsValid(get_trigger_oid(lfirst_oid(lc), CVG_TRIGGER_TRUNCATE, true)))
			cvg_run_command("DROP TRIGGER \"%s\" ON %s", CVG_TRIGGER_TRUNCATE,
							cvg_qualified_name(lfirst_oid(lc)));
	}
	cvg_invalidate_tree(partition);
	widen_default_partitions();
}

/*
 * Triggers are enabled: the rows that were written without ours are told of now,
 * for nothing else does.
 */
static void
triggers_enabled(Oid relid)
{
	Oid			root = OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
	Relation	rel;
	Trigger    *capture;

	if (!OidIsValid(root))
		return;
	rel = table_open(relid, AccessShareLock);
	capture = find_trigger(rel, CVG_TRIGGER_CAPTURE);
	if (capture != NULL && cvg_trigger_fires(capture) && cvg_uncaptured_forget(root))
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" was written to while its converge triggers were disabled",
						get_rel_name(root)),
				 errdetail("These changes are on this node only, and stay so."),
				 errhint("Rows travel when they are written with the triggers enabled: delete those that were restored, and restore them without --disable-triggers.")));
	table_close(rel, NoLock);
}

static void
examine_alter_table(AlterTableStmt *stmt)
{
	ListCell   *lc;

	foreach(lc, stmt->cmds)
	{
		AlterTableCmd *cmd = lfirst_node(AlterTableCmd, lc);
		Oid			partition;

		if (cmd->subtype == AT_EnableTrig || cmd->subtype == AT_EnableAlwaysTrig ||
			cmd->subtype == AT_EnableTrigAll || cmd->subtype == AT_EnableTrigUser)
			triggers_enabled(RangeVarGetRelid(stmt->relation, NoLock, true));
		if (cmd->subtype != AT_AttachPartition && cmd->subtype != AT_DetachPartition &&
			cmd->subtype != AT_DetachPartitionFinalize)
			continue;
		partition = RangeVarGetRelid(castNode(PartitionCmd, cmd->def)->name, NoLock, true);
		if (!OidIsValid(partition) || !is_table(partition))
			continue;
		if (cmd->subtype == AT_AttachPartition)
			partition_attached(partition);
		else
			partition_detached(partition);
	}
}

/* Objects of the current command, from a query with three columns or more. */
static List *
touched_objects(const char *query)
{
	MemoryContext caller = CurrentMemoryContext;
	List	   *result = NIL;

	SPI_connect();
	if (SPI_execute(query, false, 0) != SPI_OK_SELECT)	/* false: to see what the command has made */
		elog(ERROR, "could not run \"%s\"", query);
	for (uint64 i = 0; i < SPI_processed; i++)
	{
		HeapTuple	tuple = SPI_tuptable->vals[i];
		TupleDesc	tupdesc = SPI_tuptable->tupdesc;
		TouchedObject *object;
		MemoryContext old;
		bool		isnull;

		old = MemoryContextSwitchTo(caller);
		object = palloc0(sizeof(TouchedObject));
		object->classid = DatumGetObjectId(SPI_getbinval(tuple, tupdesc, 1, &isnull));
		object->objid = DatumGetObjectId(SPI_getbinval(tuple, tupdesc, 2, &isnull));
		object->objsubid = DatumGetInt32(SPI_getbinval(tuple, tupdesc, 3, &isnull));
		if (tupdesc->natts > 4)
		{
			char	   *schema = SPI_getvalue(tuple, tupdesc, 4);
			char	   *name = SPI_getvalue(tuple, tupdesc, 5);
			Oid			nsp = schema ? get_namespace_oid(schema, true) : InvalidOid;

			if (OidIsValid(nsp) && name != NULL)
				object->relid = get_relname_relid(name, nsp);
		}
		result = lappend(result, object);
		MemoryContextSwitchTo(old);
	}
	SPI_finish();
	return result;
}

static bool
makes_tables(CommandTag tag)
{
	return tag == CMDTAG_CREATE_TABLE || tag == CMDTAG_CREATE_TABLE_AS || tag == CMDTAG_SELECT_INTO;
}

/*
 * Does a command that has made a table name the state column, as those of a dump
 * do?  Where it comes by LIKE or from a query, its type has no name.
 */
static bool
names_state(Node *parsetree)
{
	ListCell   *lc;

	if (parsetree == NULL || !IsA(parsetree, CreateStmt))
		return false;
	foreach(lc, ((CreateStmt *) parsetree)->tableElts)
	{
		ColumnDef  *def = lfirst(lc);

		if (IsA(def, ColumnDef) && strcmp(def->colname, CVG_STATE_COLUMN) == 0)
			return def->typeName->names != NIL;
	}
	return false;
}

/* What a table or a schema was called before the command; NULL: it has kept its name. */
static const char *
former_name(Node *parsetree)
{
	const RenameStmt *rename = (const RenameStmt *) parsetree;

	if (parsetree != NULL && IsA(parsetree, AlterObjectSchemaStmt) && ((AlterObjectSchemaStmt *) parsetree)->relation != NULL)
		return ((AlterObjectSchemaStmt *) parsetree)->relation->relname;
	if (parsetree == NULL || !IsA(parsetree, RenameStmt))
		return NULL;
	return rename->renameType == OBJECT_SCHEMA ? rename->subname : rename->relation != NULL ? rename->relation->relname : NULL;
}

CVG_FUNCTION(ddl_end)
{
	EventTriggerData *event;
	AlterTableStmt *altered = NULL;
	List	   *wanted = NIL;
	List	   *objects;
	ListCell   *lc;

	require_event(fcinfo, "ddl_end");
	if (cvg_running_command || !cvg_extension_exists())
		PG_RETURN_NULL();

	event = (EventTriggerData *) fcinfo->context;
	if (event->parsetree != NULL && IsA(event->parsetree, AlterTableStmt))
	{
		altered = (AlterTableStmt *) event->parsetree;
		examine_alter_table(altered);
		wanted = cvg_first_values_wanted(altered);
	}
	else
		cvg_using_forget();
	if (event->parsetree != NULL)
		cvg_labels_note(event->parsetree);
	/* a trigger is part of its table */
	objects = touched_objects("SELECT CASE WHEN t.oid IS NULL THEN c.classid ELSE 'pg_catalog.pg_class'::pg_catalog.regclass END, "
							  "COALESCE(t.tgrelid, c.objid), c.objsubid FROM pg_catalog.pg_event_trigger_ddl_commands() c "
							  "LEFT JOIN pg_catalog.pg_trigger t ON c.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_trigger'::pg_catalog.regclass "
							  "AND t.oid OPERATOR(pg_catalog.=) c.objid");
	foreach(lc, objects)
	{
		TouchedObject *object = lfirst(lc);

		if (object->classid == RelationRelationId && get_rel_relkind(object->objid) == RELKIND_SEQUENCE)
			cvg_numbers_follow(NIL);
		else if (object->classid == RelationRelationId && get_rel_relkind(object->objid) == RELKIND_COMPOSITE_TYPE)
			cvg_note_definitions();
		else if (object->classid == RelationRelationId)
		{
			examine_relation(object->objid);
			if (makes_tables(event->tag) && is_table(object->objid) &&
				!OidIsValid(cvg_registered_root(object->objid)))
				cvg_schema_table_made(object->objid, names_state(event->parsetree));
		}
		else if (object->classid == NamespaceRelationId || object->classid == TypeRelationId)
			cvg_note_definitions();
	}
	if (event->parsetree != NULL && (IsA(event->parsetree, RenameStmt) || IsA(event->parsetree, AlterObjectSchemaStmt)))
		cvg_stores_follow();
	cvg_guards_verify(former_name(event->parsetree));
	cvg_using_forget();
	if (wanted != NIL)
		cvg_first_values_give(altered, wanted);
	foreach(lc, cvg_history_counts() ? NIL : wanted)
	{
		AlterTableCmd *cmd = lfirst_node(AlterTableCmd, lc);

		if (cmd->subtype == AT_AddColumn)
		{
			cvg_readded_added(RangeVarGetRelid(altered->relation, NoLock, false), castNode(ColumnDef, cmd->def)->colname);
		}
	}
	PG_RETURN_NULL();
}

/* ----------------------------------------------------------------
 *		sql_drop
 * ----------------------------------------------------------------
 */

/*
 * What a dropped object was part of: the table to be looked at again, or
 * InvalidOid.  A dropped table is forgotten here.
 */
static Oid
examine_dropped(const TouchedObject *object)
{
	if (object->classid == TriggerRelationId || object->classid == ConstraintRelationId)
		return object->relid;
	if (object->classid == NamespaceRelationId)
		cvg_schema_dropped(object->objid);
	if (object->classid != RelationRelationId)
		return InvalidOid;
	cvg_former_end(object->objid, object->objsubid, cvg_slice(NULL, 0));
	if (object->objsubid != 0)
		return object->objid;	/* a column */
	cvg_strategies_delete(object->objid, NULL);	/* outlive unreplicate() */
	cvg_states_end(object->objid);
	if (cvg_registration_find(object->objid, NULL))
	{
		cvg_registration_delete(object->objid);
		return InvalidOid;
	}
	return cvg_registration_by_key(object->objid);
}

CVG_FUNCTION(ddl_drop)
{
	List	   *objects;
	List	   *tables = NIL;
	bool		relations = false;
	ListCell   *lc;

	require_event(fcinfo, "ddl_drop");
	if (cvg_running_command || !cvg_extension_exists())
		PG_RETURN_NULL();

	objects = touched_objects("SELECT classid, objid, objsubid, address_names[1], address_names[2] "
							  "FROM pg_catalog.pg_event_trigger_dropped_objects() "
							  "WHERE NOT is_temporary");
	foreach(lc, objects)
	{
		TouchedObject *object = lfirst(lc);

		relations |= object->classid == RelationRelationId && object->objsubid == 0;
		tables = list_append_unique_oid(tables, examine_dropped(object));
	}
	if (relations)
		widen_default_partitions();
	foreach(lc, tables)
	{
		if (is_table(lfirst_oid(lc)) && OidIsValid(cvg_registered_root(lfirst_oid(lc))))
			verify_relation(lfirst_oid(lc));
	}
	cvg_guards_verify(NULL);
	PG_RETURN_NULL();
}
