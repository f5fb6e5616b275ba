/*-------------------------------------------------------------------------
 *
 * touches.c
 *	  Listing the effects of a DDL command on objects and their parts (CvgTouch).
 *
 * send_command.c and send_as.c put these lists into the record of a migration.  Other nodes compare
 * them with those of concurrent commands (core/schema/migrations.h).  For example, ALTER TABLE item
 * DROP COLUMN price has one touch: it drops "column price" of "table public.item".
 *
 * The same command on the same definitions must have the same touches on every node, or a node that
 * has run it too would not recognize it.  So whatever may exist on one node only is left out, such
 * as the partitions and indexes that a command recurses to.  So are names that the server has
 * generated: two unnamed constraints are no conflict.  A command that we know nothing about just
 * "uses" what it has changed.
 *
 * A touch uses a thing, sets a property of it, converts its values (computes them anew), renames
 * it, makes it or drops it.  Its "detail" is the property or the new name; CVG_NOTHING marks a DROP
 * COLUMN IF EXISTS that has found no column.
 *
 * The *element* of a touch is the index of the subcommand, or of the object in a DROP, that causes
 * it; or CVG_WHOLE_COMMAND, or CVG_BY_DEPENDENCY for an implicit drop.  Both are negative.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_depend.h"
#include "catalog/pg_type.h"
#include "schema/notes/object_names.h"
#include "schema/send/touches.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"

/* Is this the touch of an ALTER COLUMN TYPE? */
static bool
changes_type(const CvgTouch *touch)
{
	return touch->kind == CVG_CONVERTS ||
		(touch->kind == CVG_SETS && strcmp(touch->detail, CVG_PROPERTY_TYPE) == 0);
}

/*
 * Append a touch.  A use by the whole command, or an implicit drop, is left out if the thing has a
 * touch already.
 */
static List *
add_touch(List *touches, CvgTouchKind kind, CvgThing thing, const char *detail, int element)
{
	CvgTouch   *touch;

	foreach_ptr(CvgTouch, other, kind == CVG_USES || element == CVG_BY_DEPENDENCY ? touches : NIL)
	{
		if (element < 0 && cvg_things_equal(other->thing, thing))
			return touches;
	}
	touch = palloc_object(CvgTouch);
	*touch = (CvgTouch) {kind, thing, detail, element};

	/* the number tells a replicated table or column from earlier ones of its name */
	if (element != CVG_BY_DEPENDENCY && (kind == CVG_DROPS || changes_type(touch)))
		touch->number = cvg_thing_number(thing);
	return lappend(touches, touch);
}

/*
 * Append a touch of an object by the whole command, unless the object is built in or is no thing.
 */
static List *
add_address(List *touches, CvgTouchKind kind, const ObjectAddress *address, const char *detail)
{
	CvgThing	thing;

	return address->objectId >= FirstNormalObjectId && cvg_thing_of(address, &thing) ?
		add_touch(touches, kind, thing, detail, CVG_WHOLE_COMMAND) : touches;
}

/* Return the address of a named relation; its objectId is invalid if it does not exist. */
static ObjectAddress
relation_address(const RangeVar *name)
{
	return (ObjectAddress) {RelationRelationId, RangeVarGetRelid(name, NoLock, true)};
}

/* ----------------------------------------------------------------
 *		Before it runs
 * ----------------------------------------------------------------
 */

/* Does ALTER COLUMN TYPE do more than cast the values? */
static bool
converts(const AlterTableCmd *cmd)
{
	Node	   *using = castNode(ColumnDef, cmd->def)->raw_default;

	while (using != NULL && IsA(using, TypeCast))
		using = ((TypeCast *) using)->arg;
	return using != NULL && !IsA(using, ColumnRef);
}

/* Return the name of the column's property that a subcommand replaces, or NULL. */
static const char *
column_property(const AlterTableCmd *cmd)
{
	switch (cmd->subtype)
	{
		case AT_AlterColumnType:
			return CVG_PROPERTY_TYPE;
		case AT_ColumnDefault:
			return "default";
		case AT_SetNotNull:
		case AT_DropNotNull:
			return "not null";
		case AT_SetStatistics:
			return "statistics";
		case AT_SetStorage:
			return "storage";
		default:
			return NULL;
	}
}

/*
 * Append the touch of one subcommand of ALTER TABLE.  "object" is the table's name as a thing, and
 * "element" the index of the subcommand.
 */
static List *
add_subcommand(List *touches, Oid relid, const char *object, const AlterTableCmd *cmd, int element)
{
	const char *name = cmd->subtype == AT_AddColumn ? castNode(ColumnDef, cmd->def)->colname :
		cmd->subtype == AT_AddConstraint ? castNode(Constraint, cmd->def)->conname : cmd->name;
	bool		of_constraint = cmd->subtype == AT_AddConstraint ||
		cmd->subtype == AT_DropConstraint || cmd->subtype == AT_ValidateConstraint;
	CvgThing	whole = {object, ""};
	CvgThing	part = {object, name == NULL ? "" :
	cvg_thing_part(of_constraint ? "constraint" : "column", name)};
	bool		exists = name != NULL && get_attnum(relid, name) > 0;

	if (cmd->subtype == AT_ChangeOwner)
		return add_touch(touches, CVG_SETS, whole, "owner", element);
	if (name == NULL)
		return add_touch(touches, CVG_USES, whole, "", element);
	if (cmd->subtype == AT_EnableTrig || cmd->subtype == AT_DisableTrig)
		return add_touch(touches, CVG_SETS, (CvgThing) {object, cvg_thing_part("trigger", name)},
						 CVG_PROPERTY_ENABLED, element);
	if (cmd->subtype == AT_AddColumn || cmd->subtype == AT_AddConstraint)
		return add_touch(touches, cmd->missing_ok && exists ? CVG_USES : CVG_MAKES, part, "",
						 element);
	if (cmd->subtype == AT_DropColumn && cmd->missing_ok && !exists)
		return add_touch(touches, CVG_USES, whole, CVG_NOTHING, element);
	if (cmd->subtype == AT_DropColumn || cmd->subtype == AT_DropConstraint)
		return add_touch(touches, CVG_DROPS, part, "", element);
	if (cmd->subtype == AT_AlterColumnType && converts(cmd))
		return add_touch(touches, CVG_CONVERTS, part, "", element);
	if (column_property(cmd) != NULL)
		return add_touch(touches, CVG_SETS, part, column_property(cmd), element);
	return add_touch(touches, CVG_USES, exists || of_constraint ? part : whole, "", element);
}

/*
 * Return the touches of an ALTER TABLE: one for each subcommand, and one for each partition that it
 * attaches or detaches.
 */
static List *
alter_table_touches(const AlterTableStmt *stmt, const ObjectAddress *target, CvgThing table)
{
	List	   *touches = NIL;
	int			element = 0;

	foreach_node(AlterTableCmd, cmd, stmt->cmds)
		touches = add_subcommand(touches, target->objectId, table.object, cmd, element++);
	foreach_ptr(ObjectAddress, source, cvg_statement_sources((Node *) stmt))
	{
		if (source->classId == RelationRelationId &&
			get_rel_relkind(source->objectId) != RELKIND_INDEX)
			touches = add_address(touches, CVG_SETS, source, CVG_PROPERTY_PARENT);
	}
	return touches;
}

/* Return the word for a type of object that is part of another, such as "column"; or NULL. */
static const char *
part_kind(ObjectType type)
{
	switch (type)
	{
		case OBJECT_ATTRIBUTE:
		case OBJECT_COLUMN:
			return "column";
		case OBJECT_POLICY:
			return "policy";
		case OBJECT_RULE:
			return "rule";
		case OBJECT_DOMCONSTRAINT:
		case OBJECT_TABCONSTRAINT:
			return "constraint";
		case OBJECT_TRIGGER:
			return "trigger";
		default:
			return NULL;
	}
}

/*
 * Return the touch of ALTER ... RENAME, as a list.  The new name of a whole object is left empty;
 * cvg_touches_after() fills it in.
 */
static List *
rename_touches(const RenameStmt *stmt, CvgThing thing)
{
	const char *kind = part_kind(stmt->renameType);

	if (kind != NULL)
		thing.part = cvg_thing_part(kind, stmt->subname);
	return add_touch(NIL, CVG_RENAMES, thing,
					 kind != NULL ? cvg_thing_part(kind, stmt->newname) : "", CVG_WHOLE_COMMAND);
}

/* Return the touch that creates a part of an object, or with "replace" redefines it, as a list. */
static List *
new_part(CvgThing thing, const char *kind, const char *name, bool replace)
{
	thing.part = cvg_thing_part(kind, name);
	return add_touch(NIL, replace ? CVG_SETS : CVG_MAKES, thing, replace ? CVG_PROPERTY_ALL : "",
					 CVG_WHOLE_COMMAND);
}

/* Return a statement's touches of one target, whose name is "thing"; NIL if it only uses it. */
static List *
target_touches(Node *stmt, const ObjectAddress *target, CvgThing thing)
{
	switch (nodeTag(stmt))
	{
		case T_AlterTableStmt:
			return alter_table_touches((AlterTableStmt *) stmt, target, thing);
		case T_RenameStmt:
			return rename_touches((RenameStmt *) stmt, thing);
		case T_AlterObjectSchemaStmt:
			return add_touch(NIL, CVG_RENAMES, thing, "", CVG_WHOLE_COMMAND);
		case T_AlterOwnerStmt:
			return add_touch(NIL, CVG_SETS, thing, "owner", CVG_WHOLE_COMMAND);
		case T_CommentStmt:
			if (((CommentStmt *) stmt)->objtype == OBJECT_COLUMN)
				thing.part = cvg_thing_part("column",
											strVal(llast((List *) ((CommentStmt *) stmt)->object)));
			return add_touch(NIL, CVG_SETS, thing, CVG_PROPERTY_COMMENT, CVG_WHOLE_COMMAND);
		case T_CreatePolicyStmt:
			return new_part(thing, "policy", ((CreatePolicyStmt *) stmt)->policy_name, false);
		case T_CreateTrigStmt:
			return new_part(thing, "trigger", ((CreateTrigStmt *) stmt)->trigname,
							((CreateTrigStmt *) stmt)->replace);
		case T_RuleStmt:
			return new_part(thing, "rule", ((RuleStmt *) stmt)->rulename,
							((RuleStmt *) stmt)->replace);
		default:
			return NIL;
	}
}

List *
cvg_touches_before(Node *stmt, List *targets)
{
	List	   *touches = NIL;
	CvgThing	thing;

	foreach_ptr(ObjectAddress, target, IsA(stmt, RefreshMatViewStmt) ? NIL : targets)
	{
		List	   *own;

		if (!cvg_thing_of(target, &thing))
			continue;
		own = IsA(stmt, DropStmt) ? add_touch(NIL, CVG_DROPS, thing, "", list_length(touches)) :
			target_touches(stmt, target, thing);
		touches = list_concat(touches, own != NIL ? own :
							  add_touch(NIL, CVG_USES, thing, "", CVG_WHOLE_COMMAND));
	}
	return touches;
}

/* ----------------------------------------------------------------
 *		Afterwards
 * ----------------------------------------------------------------
 */

/* Return the object that a CREATE statement names; its objectId is invalid if there is none. */
static ObjectAddress
created_object(Node *stmt, List *created)
{
	switch (nodeTag(stmt))
	{
		case T_CreateStmt:
			return relation_address(((CreateStmt *) stmt)->relation);
		case T_CreateTableAsStmt:
			return relation_address(((CreateTableAsStmt *) stmt)->into->rel);
		case T_ViewStmt:
			return relation_address(((ViewStmt *) stmt)->view);
		case T_IndexStmt:
			return ((IndexStmt *) stmt)->idxname != NULL && created != NIL ?
				*(ObjectAddress *) linitial(created) : InvalidObjectAddress;
		case T_CompositeTypeStmt:
		case T_CreateDomainStmt:
		case T_CreateEnumStmt:
		case T_CreateFunctionStmt:
		case T_CreateRangeStmt:
		case T_CreateSchemaStmt:
		case T_CreateSeqStmt:
		case T_CreateStatsStmt:
			return created != NIL ? *(ObjectAddress *) linitial(created) : InvalidObjectAddress;
		default:
			return InvalidObjectAddress;
	}
}

/* Is the statement a CREATE OR REPLACE of a view or a function? */
static bool
replaces(Node *stmt)
{
	return (IsA(stmt, ViewStmt) && ((ViewStmt *) stmt)->replace) ||
		(IsA(stmt, CreateFunctionStmt) && ((CreateFunctionStmt *) stmt)->replace);
}

/* Is an object in a list of ObjectAddress *?  Column numbers are ignored. */
static bool
is_among(List *objects, const ObjectAddress *address)
{
	foreach_ptr(ObjectAddress, object, objects)
	{
		if (object->objectId == address->objectId && object->classId == address->classId)
			return true;
	}
	return false;
}

/* Is the object a partition that the command does not name, and so has only recursed to? */
static bool
is_reached_partition(const ObjectAddress *address, List *targets)
{
	return address->classId == RelationRelationId && get_rel_relispartition(address->objectId) &&
		!is_among(targets, address);
}

/*
 * Append a use of each object on which a new object or column depends, according to pg_depend.
 * Objects that the command has created, and partitions that it has only recursed to, are left out.
 */
static List *
add_dependencies(List *touches, const ObjectAddress *object, List *targets, List *created)
{
	Relation	rel = table_open(DependRelationId, AccessShareLock);
	ScanKeyData keys[2];
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&keys[0], Anum_pg_depend_classid, BTEqualStrategyNumber, F_OIDEQ, object->classId);
	ScanKeyInit(&keys[1], Anum_pg_depend_objid, BTEqualStrategyNumber, F_OIDEQ, object->objectId);
	scan = systable_beginscan(rel, DependDependerIndexId, true, NULL, 2, keys);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_depend form = (Form_pg_depend) GETSTRUCT(tuple);
		ObjectAddress used = {form->refclassid, form->refobjid, form->refobjsubid};

		if ((form->deptype == DEPENDENCY_NORMAL || form->deptype == DEPENDENCY_AUTO) &&
			(object->objectSubId == 0 || object->objectSubId == form->objsubid) &&
			!is_among(created, &used) && !is_reached_partition(&used, targets))
			touches = add_address(touches, CVG_USES, &used, "");
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return touches;
}

/*
 * Return the objects and columns whose dependencies count as uses: the new objects, and the columns
 * that an ALTER TABLE adds or retypes.  With ALTER COLUMN TYPE only the columns count, since it
 * recreates indexes and constraints that may exist on this node only.
 */
static List *
new_dependents(Node *stmt, List *targets, List *created)
{
	List	   *columns = NIL;
	bool		rebuilds = false;

	if (!IsA(stmt, AlterTableStmt) || targets == NIL)
		return created;
	foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
	{
		ObjectAddress *column = palloc_object(ObjectAddress);

		*column = *(ObjectAddress *) linitial(targets);
		rebuilds |= cmd->subtype == AT_AlterColumnType;
		if (cmd->subtype == AT_AlterColumnType || cmd->subtype == AT_AddColumn)
			column->objectSubId = get_attnum(column->objectId, cmd->subtype == AT_AddColumn ?
											 castNode(ColumnDef, cmd->def)->colname : cmd->name);
		if (column->objectSubId > 0)
			columns = lappend(columns, column);
	}
	return rebuilds ? columns : list_concat(columns, created);
}

List *
cvg_touches_after(List *touches, Node *stmt, List *targets, const CvgEffects *effects)
{
	ObjectAddress made;
	CvgThing	thing;

	if (IsA(stmt, RefreshMatViewStmt) || IsA(stmt, CreateExtensionStmt))
		return NIL;
	CommandCounterIncrement();

	/* the target of a RENAME or SET SCHEMA has its new name now */
	foreach_ptr(CvgTouch, touch, touches)
	{
		if (touch->kind == CVG_RENAMES && touch->detail[0] == '\0')
			touch->detail = cvg_thing_of(linitial(targets), &thing) ? thing.object :
				touch->thing.object;

		/* a column that has got its next number here gets it on all nodes */
		if (changes_type(touch) && touch->number > 0 &&
			cvg_thing_number(touch->thing) > touch->number)
		{
			touch->kind = CVG_CONVERTS;
			touch->detail = CVG_ANEW;
		}
		else if (touch->kind == CVG_SETS)
			touch->number = 0;
	}
	made = created_object(stmt, effects->created);
	if (effects->created != NIL || replaces(stmt))
		touches = add_address(touches, replaces(stmt) ? CVG_SETS : CVG_MAKES, &made,
							  replaces(stmt) ? CVG_PROPERTY_ALL : "");
	if (touches == NIL && effects->altered != NIL)
		touches = add_address(touches, CVG_USES, linitial(effects->altered), "");
	foreach_ptr(ObjectAddress, object, new_dependents(stmt, targets, effects->created))
		touches = add_dependencies(touches, object, targets, effects->created);
	foreach_ptr(CvgThing, gone, effects->gone)
		touches = add_touch(touches, CVG_DROPS, *gone, "", CVG_BY_DEPENDENCY);
	return touches;
}
