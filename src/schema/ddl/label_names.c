/*-------------------------------------------------------------------------
 *
 * label_names.c
 *	  Keeping the triggers of labels right through commands, on each node that runs them.
 *
 * A trigger names its sources (storage/table/label_sources.h), so that a migration may drop a
 * foreign key or convert a column.  It is therefore written again when one of them is renamed or
 * dropped.  It must also fire in loads, and no command that is sent can say so.
 *
 * A table that is created LIKE one with labels gets their columns, but no trigger to fill them.
 * It gets defaults instead, and none of the checks.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "commands/tablecmds.h"
#include "node/backend/scope.h"
#include "node/catalog/schema_rules.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "schema/ddl/label_names.h"
#include "schema/replicate/label_links.h"
#include "schema/replicate/label_tables.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"

/* The sources of a table before a command, and the arguments that they had then. */
typedef struct NamedSources
{
	CvgLabelSources *sources;
	char	   *arguments;
} NamedSources;

void
cvg_forget_lost_sources(List *relids)
{
	foreach_oid(relid, relids)
	{
		CvgLabelSources *sources = cvg_label_sources_of(relid);

		if (sources == NULL || get_rel_relispartition(relid))
			continue;
		if (sources->label == 0)
			cvg_drop_trigger(relid, CVG_TRIGGER_LABEL);
		if (sources->label == 0 || !sources->has_lost)
			continue;

		/* the lost parent may be the one that has kept its rows from the other branches */
		if (cvg_links_show_to_all(relid, sources->links))
			sources->links = NIL;
		cvg_label_set_trigger(relid, cvg_label_arguments(sources));
		if (sources->by == 0 && sources->links == NIL)
			ereport(WARNING,
					(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
					 errmsg("table \"%s\" has lost the source of its labels", get_rel_name(relid)),
					 errdetail("Its rows stay with their branches, and a new row belongs to the "
							   "node that inserts it."),
					 errhint("Name another source with converge.set_branch_access().")));
	}
}

/* Return the tables (OIDs) whose triggers may name what a statement renames. */
static List *
tables_naming(Node *stmt)
{
	RenameStmt *rename = (RenameStmt *) stmt;
	RangeVar   *table = NULL;
	List	   *tables = NIL;
	Oid			relid;

	if (IsA(stmt, RenameStmt) && rename->renameType == OBJECT_SCHEMA)
		return cvg_label_children_named(list_make1(makeRangeVar(rename->subname, NULL, -1)));
	if (IsA(stmt, AlterObjectSchemaStmt))
		table = ((AlterObjectSchemaStmt *) stmt)->relation;
	else if (IsA(stmt, RenameStmt) && rename->renameType != OBJECT_TRIGGER)
		table = rename->relation;
	relid = table != NULL ? RangeVarGetRelid(table, NoLock, true) : InvalidOid;
	if (!OidIsValid(relid) || !cvg_class_ownercheck(relid, GetUserId()))
		return NIL;
	foreach_oid(member, cvg_inheritance_tree(relid))
		tables = list_concat(lappend_oid(tables, member), cvg_label_children(member));
	return tables;
}

/* Return the NamedSources of those of some tables that have labels. */
static List *
sources_of(List *tables)
{
	List	   *found = NIL;

	foreach_oid(relid, tables)
	{
		NamedSources *named = palloc_object(NamedSources);

		named->sources = get_rel_relispartition(relid) ? NULL : cvg_label_sources_of(relid);
		if (named->sources == NULL)
			continue;
		named->arguments = cvg_label_arguments(named->sources);
		found = lappend(found, named);
	}
	return found;
}

/* Run a statement that renames something, and write the triggers again that have named it. */
static void
run_rename(CvgUtility *u)
{
	List	   *before = sources_of(tables_naming(u->statement->utilityStmt));

	cvg_utility_go_on(u);
	if (before != NIL)
		CommandCounterIncrement();
	foreach_ptr(NamedSources, named, before)
	{
		const char *arguments = cvg_label_arguments(named->sources);

		if (strcmp(arguments, named->arguments) != 0)
			cvg_label_set_trigger(named->sources->relid, arguments);
	}
}

/* Run a statement that creates one of the triggers.  Make it fire always, and tell the parents. */
static void
run_create_trigger(CvgUtility *u)
{
	CreateTrigStmt *again = copyObject((CreateTrigStmt *) u->statement->utilityStmt);
	Oid			relid;

	cvg_utility_go_on(u);
	CommandCounterIncrement();
	relid = RangeVarGetRelid(again->relation, NoLock, false);
	again->replace = true;
	cvg_create_parsed_trigger(again, relid);
	cvg_label_tell_parents(relid);
}

/* Does a CREATE TABLE take columns from another table, without becoming its partition? */
static bool
copies_columns(const CreateStmt *stmt)
{
	foreach_ptr(Node, element, stmt->tableElts)
	{
		if (IsA(element, TableLikeClause))
			return true;
	}
	return stmt->inhRelations != NIL && stmt->partbound == NULL;
}

/* Let the application fill a table that has the columns of a label, but not its trigger. */
static void
release_copy(Oid relid)
{
	Relation	rel = table_open(relid, NoLock);
	const char *table = cvg_own_rows(relid);
	List	   *commands = NIL;

	cvg_foreach_column(att, rel)
	{
		if (att->attnotnull && !att->atthasdef &&
			(cvg_is_label_column(att) || cvg_is_row_id_column(att)))
			commands = lappend(commands, psprintf("ALTER %s SET DEFAULT %s", NameStr(att->attname),
												  cvg_is_label_column(att) ? "''" :
												  "converge.new_row_id()"));
	}
	table_close(rel, NoLock);
	foreach_ptr(char, command, commands)
		cvg_run_command("ALTER TABLE %s %s", table, command);
	if (!has_superclass(relid))
		cvg_drop_label_checks(relid, cvg_run_command);
}

/* Does a statement create a table LIKE a partitioned one, as is done for a partition to come? */
static bool
prepares_partition(const CreateStmt *stmt)
{
	foreach_ptr(Node, element, stmt->tableElts)
	{
		if (IsA(element, TableLikeClause) &&
			get_rel_relkind(RangeVarGetRelid(((TableLikeClause *) element)->relation, NoLock,
											 true)) == RELKIND_PARTITIONED_TABLE)
			return true;
	}
	return false;
}

/* Run a CREATE TABLE that copies columns. */
static void
run_copy(CvgUtility *u)
{
	RangeVar   *name = copyObject(((CreateStmt *) u->statement->utilityStmt)->relation);
	Oid			schema = RangeVarGetCreationNamespace(name);
	bool		existed = OidIsValid(get_relname_relid(name->relname, schema));
	bool		is_for_parent = prepares_partition((CreateStmt *) u->statement->utilityStmt);
	Oid			relid;

	cvg_utility_go_on(u);
	CommandCounterIncrement();
	relid = get_relname_relid(name->relname, schema);
	if (existed || !OidIsValid(relid))
		return;
	if (get_attnum(relid, CVG_LABEL_COLUMN) != 0)
		release_copy(relid);

	/* no rule is to give it a label, which its parent might lack */
	if (is_for_parent && cvg_has_schema_rules() && cvg_unplaced_since(relid) != 0)
	{
		cvg_unplaced_forget(relid);
		cvg_unplaced_add(relid, 0);
	}
}

/* Before an ATTACH PARTITION, drop the table's own triggers for labels if it gets its parent's. */
static void
make_room_for_clones(AlterTableStmt *stmt)
{
	const AlterTableCmd *cmd = linitial(stmt->cmds);
	Oid			parent;
	Oid			relid;

	if (cmd->subtype != AT_AttachPartition)
		return;
	parent = RangeVarGetRelid(stmt->relation, NoLock, true);
	relid = RangeVarGetRelid(castNode(PartitionCmd, cmd->def)->name, NoLock, true);
	if (!OidIsValid(parent) || !OidIsValid(relid) || get_rel_relispartition(relid))
		return;
	foreach_ptr(char, name, list_make2(CVG_TRIGGER_LABEL, CVG_TRIGGER_CHILDREN))
	{
		if (OidIsValid(get_trigger_oid(parent, name, true)))
			cvg_drop_trigger(relid, name);
	}
}

/* Does a statement add the column of labels? */
static bool
adds_label(const AlterTableStmt *stmt)
{
	const AlterTableCmd *cmd = linitial(stmt->cmds);

	return cmd->subtype == AT_AddColumn &&
		strcmp(castNode(ColumnDef, cmd->def)->colname, CVG_LABEL_COLUMN) == 0;
}

/* Run such a statement, and keep the column from the table's subscribers. */
static void
run_add_label(CvgUtility *u)
{
	RangeVar   *name = copyObject(((AlterTableStmt *) u->statement->utilityStmt)->relation);
	Oid			relid;

	cvg_utility_go_on(u);
	CommandCounterIncrement();
	relid = RangeVarGetRelid(name, NoLock, true);
	if (OidIsValid(relid) && cvg_extension_exists() && cvg_registration_find(relid, NULL))
		cvg_return_to_publications(relid, cvg_leave_publications(relid));
}

/* Run a statement, and keep the triggers of labels right.  A step of the utility hook. */
void
cvg_label_names_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;

	if (cvg_creates_label_trigger(stmt))
		run_create_trigger(u);
	else if (IsA(stmt, RenameStmt) || IsA(stmt, AlterObjectSchemaStmt))
		run_rename(u);
	else if (IsA(stmt, CreateStmt) && copies_columns((CreateStmt *) stmt) && !XactReadOnly)
		run_copy(u);
	else if (IsA(stmt, AlterTableStmt) && adds_label((AlterTableStmt *) stmt))
		run_add_label(u);
	else
	{
		if (IsA(stmt, AlterTableStmt))
			make_room_for_clones((AlterTableStmt *) stmt);
		cvg_utility_go_on(u);
	}
}
