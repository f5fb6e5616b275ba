/*-------------------------------------------------------------------------
 *
 * dump_statements.c
 *	  Telling the statements of a dump apart.
 *
 * pg_dump names one object in each statement, always with its schema.  dump_statements.h describes
 * the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_constraint.h"
#include "commands/copy.h"
#include "commands/dbcommands.h"
#include "group/setup/dump_statements.h"
#include "node/catalog/replicated.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "schema/replicate/own_triggers.h"
#include "schema/send/command_objects.h"
#include "utils/lsyscache.h"

/* Return the subcommand of an ALTER TABLE that has only one, or else NULL. */
static AlterTableCmd *
only_subcommand(Node *stmt)
{
	List	   *cmds = IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL;

	return list_length(cmds) == 1 ? linitial(cmds) : NULL;
}

/* Return the name in a DROP of one object of this type without CONCURRENTLY, or else NULL. */
static void *
dropped_name(Node *stmt, ObjectType type)
{
	DropStmt   *drop = (DropStmt *) stmt;

	return IsA(stmt, DropStmt) && drop->removeType == type && !drop->concurrent &&
		list_length(drop->objects) == 1 ? linitial(drop->objects) : NULL;
}

CvgDumpPart
cvg_dump_part(Node *stmt)
{
	AlterTableCmd *cmd = only_subcommand(stmt);

	switch (nodeTag(stmt))
	{
		case T_DropStmt:
		case T_DropUserMappingStmt:
			return CVG_DUMP_DROPS;
		case T_AlterDomainStmt:
			return ((AlterDomainStmt *) stmt)->subtype == 'X' ? CVG_DUMP_DROPS : CVG_DUMP_ANYWHERE;
		case T_ViewStmt:
			/* a view in a cycle of dependencies is replaced with a dummy before it is dropped */
			return ((ViewStmt *) stmt)->replace ? CVG_DUMP_DROPS : CVG_DUMP_DEFINITIONS;
		case T_AlterTableStmt:
			if (cmd == NULL)
				return CVG_DUMP_ANYWHERE;
			if (cmd->subtype == AT_DropConstraint ||
				(cmd->subtype == AT_ColumnDefault && cmd->def == NULL))
				return CVG_DUMP_DROPS;
			return cmd->subtype == AT_AddConstraint ? CVG_DUMP_REST : CVG_DUMP_ANYWHERE;
		case T_CompositeTypeStmt:
		case T_CreateDomainStmt:
		case T_CreateEnumStmt:
		case T_CreateExtensionStmt:
		case T_CreateFunctionStmt:
		case T_CreateSchemaStmt:
		case T_CreateSeqStmt:
		case T_CreateStmt:
			return CVG_DUMP_DEFINITIONS;
		case T_CopyStmt:
		case T_CreateTrigStmt:
		case T_IndexStmt:
			return CVG_DUMP_REST;
		default:
			return CVG_DUMP_ANYWHERE;
	}
}

/* Is this, which may be NULL, the name of one of our schemas? */
static bool
is_own_schema(const char *name)
{
	return name != NULL &&
		(strcmp(name, CVG_SCHEMA) == 0 || strcmp(name, CVG_INTERNAL_SCHEMA) == 0);
}

/* Is this object, which may be NULL, the extension, a schema of ours, or a part of that? */
static bool
is_own_object(ObjectType type, Node *object)
{
	if (object == NULL)
		return false;
	if (IsA(object, RangeVar))
		return is_own_schema(((RangeVar *) object)->schemaname);
	if (IsA(object, ObjectWithArgs))
		return is_own_schema(strVal(linitial(((ObjectWithArgs *) object)->objname)));
	return (type == OBJECT_SCHEMA && is_own_schema(strVal(object))) ||
		(type == OBJECT_EXTENSION && strcmp(strVal(object), "pg_converge") == 0);
}

bool
cvg_dump_creates_own_schema(Node *stmt)
{
	return IsA(stmt, CreateSchemaStmt) && !((CreateSchemaStmt *) stmt)->if_not_exists &&
		is_own_schema(((CreateSchemaStmt *) stmt)->schemaname);
}

/* Does the statement store a setting of ours for this database? */
static bool
stores_own_setting(const AlterDatabaseSetStmt *stmt)
{
	return stmt->setstmt->kind == VAR_SET_VALUE &&
		pg_strncasecmp(stmt->setstmt->name, "converge.", strlen("converge.")) == 0 &&
		get_database_oid(stmt->dbname, true) == MyDatabaseId;
}

bool
cvg_dump_stores_identity(Node *stmt)
{
	if (!IsA(stmt, AlterDatabaseSetStmt) || !stores_own_setting((AlterDatabaseSetStmt *) stmt))
		return false;
	foreach_ptr(char, name, CVG_IDENTITY_SETTINGS)
	{
		if (pg_strcasecmp(((AlterDatabaseSetStmt *) stmt)->setstmt->name, name) == 0)
			return true;
	}
	return false;
}

const char *
cvg_dump_extension_name(Node *stmt)
{
	Node	   *name = dropped_name(stmt, OBJECT_EXTENSION);

	if (IsA(stmt, CommentStmt) && ((CommentStmt *) stmt)->objtype == OBJECT_EXTENSION)
		name = ((CommentStmt *) stmt)->object;
	return name != NULL ? strVal(name) : NULL;
}

bool
cvg_dump_drops_extension(Node *stmt)
{
	return is_own_object(OBJECT_EXTENSION, dropped_name(stmt, OBJECT_EXTENSION)) ||
		is_own_object(OBJECT_SCHEMA, dropped_name(stmt, OBJECT_SCHEMA));
}

bool
cvg_dump_defines_extension(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_DropStmt:
			return ((DropStmt *) stmt)->behavior == DROP_RESTRICT && cvg_dump_drops_extension(stmt);
		case T_AlterOwnerStmt:
			return is_own_object(((AlterOwnerStmt *) stmt)->objectType,
								 ((AlterOwnerStmt *) stmt)->object);
		case T_CommentStmt:
			return is_own_object(((CommentStmt *) stmt)->objtype, ((CommentStmt *) stmt)->object);
		case T_GrantStmt:
			return is_own_object(((GrantStmt *) stmt)->objtype,
								 linitial(((GrantStmt *) stmt)->objects));
		case T_AlterDatabaseSetStmt:
			return stores_own_setting((AlterDatabaseSetStmt *) stmt);
		default:
			return cvg_dump_creates_own_schema(stmt);
	}
}

/* Return the relation whose name is the first n items of a list, or InvalidOid. */
static Oid
relation_named(List *names, int n)
{
	return RangeVarGetRelid(makeRangeVarFromNameList(list_truncate(list_copy(names), n)), NoLock,
							true);
}

/* Is a name one of these (char *)? */
static bool
is_among(const char *name, List *names)
{
	foreach_ptr(char, other, names)
	{
		if (strcmp(name, other) == 0)
			return true;
	}
	return false;
}

bool
cvg_dump_drops_own_trigger(Node *stmt, Oid *table)
{
	List	   *names = dropped_name(stmt, OBJECT_TRIGGER);
	Oid			relid;

	*table = InvalidOid;
	if (names == NIL || !is_among(strVal(llast(names)), CVG_OWN_TRIGGERS))
		return false;
	relid = relation_named(names, list_length(names) - 1);
	if (OidIsValid(relid) && OidIsValid(cvg_registered_root(relid)))
		*table = relid;
	return true;
}

Oid
cvg_dump_triggered_table(Node *stmt)
{
	CreateTrigStmt *trigger = (CreateTrigStmt *) stmt;

	return IsA(stmt, CreateTrigStmt) && is_among(trigger->trigname, CVG_OWN_TRIGGERS) ?
		RangeVarGetRelid(trigger->relation, NoLock, true) : InvalidOid;
}

AlterTableCmd *
cvg_dump_switch_of_own_trigger(Node *stmt)
{
	AlterTableCmd *cmd = only_subcommand(stmt);

	return cmd != NULL && cmd->subtype >= AT_EnableTrig && cmd->subtype <= AT_DisableTrig &&
		is_among(cmd->name, CVG_OWN_TRIGGERS) ? cmd : NULL;
}

Oid
cvg_dump_labeled_table(Node *stmt)
{
	SecLabelStmt *label = (SecLabelStmt *) stmt;
	int			n;

	if (!IsA(stmt, SecLabelStmt) || label->provider == NULL ||
		strcmp(label->provider, "pg_converge") != 0 ||
		(label->objtype != OBJECT_TABLE && label->objtype != OBJECT_COLUMN))
		return InvalidOid;
	n = list_length((List *) label->object) - (label->objtype == OBJECT_COLUMN ? 1 : 0);
	return n > 0 ? relation_named((List *) label->object, n) : InvalidOid;
}

bool
cvg_dump_grants_peer(Node *stmt)
{
	GrantStmt  *grant = (GrantStmt *) stmt;

	return IsA(stmt, GrantStmt) && grant->is_grant &&
		IsA(linitial(grant->objects), ObjectWithArgs) && cvg_dump_defines_extension(stmt) &&
		is_among(strVal(llast(linitial_node(ObjectWithArgs, grant->objects)->objname)),
				 list_make3("hello", "pull", "fetch"));
}

/* Return the existing constraint that a statement drops from a table, or InvalidOid. */
static Oid
dropped_constraint(Node *stmt)
{
	AlterTableCmd *cmd = only_subcommand(stmt);
	Oid			relid;

	if (cmd == NULL || cmd->subtype != AT_DropConstraint)
		return InvalidOid;
	relid = RangeVarGetRelid(((AlterTableStmt *) stmt)->relation, NoLock, true);
	return get_relation_constraint_oid(relid, cmd->name, true);
}

Oid
cvg_dump_dropped_index(Node *stmt)
{
	List	   *names = dropped_name(stmt, OBJECT_INDEX);

	return names != NIL ? relation_named(names, list_length(names)) :
		get_constraint_index(dropped_constraint(stmt));
}

bool
cvg_dump_drops_table_part(Node *stmt)
{
	return IsA(stmt, AlterTableStmt) || dropped_name(stmt, OBJECT_POLICY) != NULL ||
		(IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_INDEX);
}

bool
cvg_dump_is_early_drop(Node *stmt)
{
	if (IsA(stmt, AlterTableStmt))
		return cvg_trusted_sql("SELECT FROM pg_constraint WHERE oid = $1 AND contype <> 'f'", "o",
							   dropped_constraint(stmt)) == 0 &&
			only_subcommand(stmt)->subtype == AT_DropConstraint;
	return dropped_name(stmt, OBJECT_TRIGGER) || dropped_name(stmt, OBJECT_POLICY) ||
		dropped_name(stmt, OBJECT_EVENT_TRIGGER) || dropped_name(stmt, OBJECT_PUBLICATION);
}

List *
cvg_dump_dropped_tables(Node *stmt)
{
	bool		named;

	return IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_TABLE ?
		cvg_statement_targets(stmt, &named) : NIL;
}

bool
cvg_dump_defines_early_drop(Node *stmt)
{
	AlterTableCmd *cmd = only_subcommand(stmt);

	switch (nodeTag(stmt))
	{
		case T_AlterTableStmt:
			if (cmd != NULL && cmd->subtype == AT_AddConstraint)
				return castNode(Constraint, cmd->def)->contype == CONSTR_FOREIGN;
			return cmd != NULL && cmd->subtype >= AT_EnableTrig && cmd->subtype <= AT_DisableTrig;
		case T_AlterEventTrigStmt:
		case T_AlterOwnerStmt:
		case T_AlterPublicationStmt:
		case T_CommentStmt:
		case T_CreateEventTrigStmt:
		case T_CreatePolicyStmt:
		case T_CreatePublicationStmt:
		case T_CreateSubscriptionStmt:
		case T_CreateTrigStmt:
			return true;
		default:
			return false;
	}
}

bool
cvg_dump_alters_large_object(Node *stmt)
{
	return (IsA(stmt, GrantStmt) && ((GrantStmt *) stmt)->objtype == OBJECT_LARGEOBJECT) ||
		(IsA(stmt, CommentStmt) && ((CommentStmt *) stmt)->objtype == OBJECT_LARGEOBJECT) ||
		(IsA(stmt, AlterOwnerStmt) && ((AlterOwnerStmt *) stmt)->objectType == OBJECT_LARGEOBJECT);
}

Oid
cvg_dump_copy_target(Node *stmt)
{
	CopyStmt   *copy = (CopyStmt *) stmt;

	return IsA(stmt, CopyStmt) && copy->is_from && copy->filename == NULL && copy->options == NIL ?
		RangeVarGetRelid(copy->relation, NoLock, true) : InvalidOid;
}

void
cvg_dump_discard_rows(Node *stmt)
{
	Oid			relid = cvg_dump_copy_target(stmt);
	Relation	rel;
	CopyFromState copy;
	char	  **fields;
	int			nfields;

	if (!OidIsValid(relid))
		return;
	rel = table_open(relid, AccessShareLock);
	copy = BeginCopyFrom(NULL, rel, NULL, NULL, false, NULL, NIL, NIL);
	while (NextCopyFromRawFields(copy, &fields, &nfields))
		CHECK_FOR_INTERRUPTS();
	EndCopyFrom(copy);
	table_close(rel, AccessShareLock);
}
