/*-------------------------------------------------------------------------
 *
 * deeds.c
 *	  What a migration and its session have done, as far as the rule of sides asks.
 *
 * sides.c passes what we find to core/schema/sides.h.  tool_session.c keeps the session's past.
 *
 * A migration *fills* if it writes rows into a table that it has created beside a tool's table, or
 * into a column that it adds or changes, or any rows while it changes a tool's versions.  An
 * application also creates partitions, copies and the schemas of tenants, refreshes views, disables
 * triggers and truncates tables, and has to go on with that on a node that is cut off.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "node/catalog/tool_tables.h"
#include "node/shmem/absence.h"
#include "node/sql/internal_schema.h"
#include "nodes/makefuncs.h"
#include "parser/parse_type.h"
#include "replication/capture/written_tables.h"
#include "schema/ddl/secret_values.h"
#include "schema/notes/object_names.h"
#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"
#include "schema/send/own_steps.h"
#include "schema/turns/deeds.h"
#include "schema/turns/tool_session.h"
#include "schema/turns/turn.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* The rows that a transaction has written. */
typedef struct Writes
{
	Oid			recorded;		/* a version table in which it has added or changed a version */
	bool		unrecords;		/* it has deleted a version */
	Oid			filled;
	Oid			other;			/* any table of the application that it has filled or written */
	bool		any;			/* it has written such a table in any way */
} Writes;

/* ----------------------------------------------------------------
 *		Tools' tables
 * ----------------------------------------------------------------
 */

/* Has a table been created since we last heard of a member, by a migration without that member? */
static bool
is_unknown_to(Oid relid, const char *name)
{
	CvgDb	   *db = cvg_db();
	const CvgMemberSlot *member;
	TimestampTz last_seen;
	CvgThing	thing;

	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(name));
	last_seen = member != NULL ? cvg_member_last_seen(db, member) : 0;
	LWLockRelease(&db->lock);
	return cvg_thing_of(&(ObjectAddress) {RelationRelationId, relid}, &thing) &&
		cvg_made_without(thing, name) > last_seen;
}

/* Is a table older than the cut, so that one of the missed nodes may have it?  NIL is any node. */
static bool
predates_cut(Oid relid, List *missed)
{
	if (get_rel_name(relid) == NULL || cvg_table_is_new(relid))
		return false;
	foreach_node(String, name, missed)
	{
		if (!is_unknown_to(relid, strVal(name)))
			return true;
	}
	return missed == NIL;
}

/* Did the schema of a table have a version table before the cut?  With NIL, it may have. */
static bool
is_beside_tool(Oid relid, List *missed)
{
	foreach_oid(versions, missed != NIL ? cvg_version_tables_in(get_rel_namespace(relid)) : NIL)
	{
		if (predates_cut(versions, missed))
			return true;
	}
	return missed == NIL;
}

/* Have these writes to a version table added or changed a version? */
static bool
changes_version(const CvgWrittenTable *table)
{
	foreach_node(String, column, cvg_written_columns(table))
	{
		if (cvg_is_version_column(table->rootid, strVal(column)))
			return true;
	}
	return table->has_inserted;
}

/* ----------------------------------------------------------------
 *		The transaction
 * ----------------------------------------------------------------
 */

/*
 * Have statements filled a column that this migration alters?  That takes an update of it, or rows
 * that are deleted and inserted again.  Any update may move the values of a column that is dropped.
 */
static bool
fills_column(const CvgWrittenTable *table)
{
	List	   *updated = cvg_written_columns(table);

	if (table->has_deleted && table->has_inserted)
		return cvg_steps_alter_columns(table->rootid, NIL);
	return updated != NIL && cvg_steps_alter_columns(table->rootid, updated);
}

/* Add the writes to one of the application's tables. */
static void
add_rows(Writes *writes, const CvgWrittenTable *table, List *missed)
{
	Oid			relid = table->rootid;
	bool		is_new = cvg_table_is_new(relid);

	writes->any = true;
	if (is_new || table->by_statement)
		writes->other = relid;
	if (!OidIsValid(writes->filled) &&
		(is_new ? !cvg_steps_copy_into(relid) && is_beside_tool(relid, missed) :
		 table->by_statement && fills_column(table)))
		writes->filled = relid;
}

/* Return what this transaction has written.  "missed" is as for cvg_deeds_of_transaction(). */
static Writes
find_writes(List *missed)
{
	Writes		writes = {0};

	foreach_oid(relid, cvg_tables_with_random_values())
		writes.filled = predates_cut(relid, missed) ? relid : writes.filled;
	foreach_ptr(CvgWrittenTable, table, cvg_written_tables())
	{
		Oid			relid = table->rootid;

		if (get_rel_name(relid) == NULL || get_rel_relispartition(relid) ||
			get_rel_namespace(relid) == get_namespace_oid(CVG_SCHEMA, false))
			continue;
		if (!cvg_is_migration_table(relid))
			add_rows(&writes, table, missed);
		else if (cvg_is_version_table(relid) && predates_cut(relid, missed))
		{
			writes.unrecords |= table->has_deleted;

			/* DDL logs the rows of a table again, as when that gets a key */
			if (table->by_statement && changes_version(table))
				writes.recorded = relid;
		}
	}
	if (!OidIsValid(writes.filled) && (OidIsValid(writes.recorded) || writes.unrecords))
		writes.filled = writes.other;
	return writes;
}

/* Is a touch one that an application's housekeeping or start-up is unlikely to have? */
static bool
reshapes(const CvgTouch *touch)
{
	Oid			table = cvg_thing_table(touch->thing);

	if (touch->kind == CVG_USES ||
		(touch->kind == CVG_SETS &&
		 (cvg_thing_column(touch->thing) == NULL ||
		  strcmp(touch->detail, CVG_PROPERTY_COMMENT) == 0)))
		return false;
	return !OidIsValid(table) ||
		!(get_rel_relispartition(table) || cvg_is_migration_table(table) ||
		  cvg_steps_copy_into(table) || cvg_steps_create_like(table) ||
		  get_rel_persistence(table) == RELPERSISTENCE_UNLOGGED);
}

/* Return the OIDs of the schemas whose tables or indexes this transaction reshapes. */
static List *
reshaped_schemas(void)
{
	List	   *schemas = NIL;

	foreach_ptr(CvgTouch, touch, cvg_steps_touches())
	{
		Oid			schema = cvg_thing_schema(touch->thing);

		if (OidIsValid(schema) && !list_member_oid(schemas, schema) && reshapes(touch))
			schemas = lappend_oid(schemas, schema);
	}
	return schemas;
}

/* Is recording all that this transaction does? */
static bool
only_records(const Writes *writes)
{
	return OidIsValid(writes->recorded) && !writes->any && cvg_steps_touches() == NIL;
}

/* Return the deeds of the session, as for a transaction that has done nothing. */
static CvgDeeds
deeds_of_session(List *missed)
{
	CvgToolSession session = cvg_tool_session();

	return (CvgDeeds) {
		.what.is_of_tool = session.has_just_looked && predates_cut(session.versions, missed) &&
			OidIsValid(cvg_registered_root(session.versions)),
		.what.follows_step = session.has_open_step,
		.what.has_begun = session.has_begun,
		.versions = session.versions
	};
}

CvgDeeds
cvg_deeds_of_transaction(List *missed)
{
	CvgDeeds	deeds = deeds_of_session(missed);
	Writes		writes = find_writes(missed);

	deeds.filled = writes.filled;
	deeds.what.fills = OidIsValid(writes.filled);
	deeds.what.records = OidIsValid(writes.recorded);
	deeds.what.reshapes = deeds.what.is_of_tool &&
		list_member_oid(reshaped_schemas(), get_rel_namespace(deeds.versions));
	if (deeds.what.records)
		deeds.versions = writes.recorded;
	if (only_records(&writes))
		deeds.what.follows_step |= cvg_tool_may_follow_step(writes.recorded);
	return deeds;
}

/* Does a name mean a table of this schema that is neither new, nor a partition, nor a tool's? */
static bool
is_old_table_of(Oid schema, const RangeVar *name)
{
	Oid			relid = RangeVarGetRelid(name, NoLock, true);

	return OidIsValid(relid) && get_rel_namespace(relid) == schema && !cvg_table_is_new(relid) &&
		!get_rel_relispartition(relid) && !cvg_is_migration_table(relid);
}

/* Does an ALTER TABLE add a constraint whose name the server chooses? */
static bool
adds_nameless_constraint(const AlterTableStmt *stmt)
{
	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		if (cmd->subtype == AT_AddConstraint && castNode(Constraint, cmd->def)->conname == NULL)
			return true;
	}
	return false;
}

/* Does an ALTER TYPE give an enum a label that it lacks? */
static bool
adds_label(const AlterEnumStmt *stmt)
{
	Oid			type = LookupTypeNameOid(NULL, makeTypeNameFromNameList(stmt->typeName), true);

	return !SearchSysCacheExists2(ENUMTYPOIDNAME, ObjectIdGetDatum(type),
								  CStringGetDatum(stmt->newVal));
}

/*
 * Will a command reshape a tool's schema in a way that its commit cannot be refused for?  It may
 * commit by itself, or its touches may not show it.
 */
static bool
reshapes_unseen(Node *stmt, Oid schema)
{
	const IndexStmt *index = (IndexStmt *) stmt;

	switch (nodeTag(stmt))
	{
		case T_AlterEnumStmt:
			return adds_label((AlterEnumStmt *) stmt);
		case T_AlterTableStmt:
			return adds_nameless_constraint((AlterTableStmt *) stmt) &&
				is_old_table_of(schema, ((AlterTableStmt *) stmt)->relation);
		case T_DropStmt:
			return cvg_command_is_concurrent(stmt) &&
				cvg_statement_targets(stmt, &(bool) {false}) != NIL;
		case T_IndexStmt:
			return is_old_table_of(schema, index->relation) &&
				(index->idxname == NULL || !OidIsValid(get_relname_relid(index->idxname, schema)));
		default:
			return false;
	}
}

CvgDeeds
cvg_deeds_of_command(Node *stmt, List *missed)
{
	CvgDeeds	deeds = deeds_of_session(missed);

	deeds.what.reshapes = deeds.what.is_of_tool &&
		reshapes_unseen(stmt, get_rel_namespace(deeds.versions));
	return deeds;
}

/* ----------------------------------------------------------------
 *		Remembering it
 * ----------------------------------------------------------------
 */

/* Has this transaction written tools' tables, and neither other rows nor commands? */
static bool
writes_only_tables_of_tools(void)
{
	foreach_ptr(CvgWrittenTable, table, cvg_written_tables())
	{
		if (!cvg_is_migration_table(table->rootid))
			return false;
	}
	return cvg_written_tables() != NIL;
}

void
cvg_deeds_remember(bool has_begun)
{
	Writes		writes = find_writes(NIL);

	cvg_tool_commits((CvgToolCommit) {
		writes.recorded, only_records(&writes), writes_only_tables_of_tools(), reshaped_schemas(),
		cvg_turn_absent() != NIL, has_begun
	});
}
