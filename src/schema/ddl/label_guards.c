/*-------------------------------------------------------------------------
 *
 * label_guards.c
 *	  What the node that issues a command does for labels (core/log/label.h).
 *
 * Some tools drop what they do not know.  We refuse that for the triggers and checks of a label,
 * and keys.c does for its column and index.  The script of a dump may drop them, since it is about
 * to drop their table.
 *
 * An application that attaches a table to one with labels does not know of them either.  So the
 * table first gets the column and the checks, and afterwards its rows get their labels.
 *
 * DROP EXTENSION takes the triggers and checks along.  unreplicate() must not, since the table may
 * be replicated again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "node/backend/scope.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "replication/capture/labels.h"
#include "schema/ddl/ddl.h"
#include "schema/replicate/label_links.h"
#include "schema/replicate/label_tables.h"
#include "schema/run/rights.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_as.h"
#include "schema/send/send_call.h"
#include "steps.h"
#include "storage/table/user_tables.h"

/* Is this the name of a part of a label, of that kind? */
static bool
is_part_of_label(ObjectType kind, const char *name)
{
	if (kind == OBJECT_COLUMN)
		return strcmp(name, CVG_LABEL_COLUMN) == 0 || strcmp(name, CVG_ROW_ID_COLUMN) == 0;
	if (kind == OBJECT_TABCONSTRAINT)
		return strcmp(name, CVG_CHECK_OWNER) == 0 || strcmp(name, CVG_CHECK_READER) == 0;
	return kind == OBJECT_TRIGGER && cvg_is_label_trigger(name);
}

/* ERROR if a part of a table, which a command is to drop or change, is needed for a label. */
static void
check_part(const RangeVar *table, ObjectType kind, const char *name)
{
	Oid			relid;

	if (!is_part_of_label(kind, name) || cvg_session_restores_dump() ||
		cvg_command_is_foreign() || cvg_is_suspended(CVG_LABEL_GUARDS) || !cvg_extension_exists())
		return;
	relid = RangeVarGetRelid(table, NoLock, true);
	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL) ||
		!cvg_class_ownercheck(relid, GetUserId()))
		return;
	if (strcmp(name, CVG_TRIGGER_CHILDREN) == 0 ? cvg_split_children(relid) != NIL :
		cvg_table_access(relid).is_label)
		ereport(ERROR,
				(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
				 errmsg("cannot drop or change \"%s\" of table \"%s\" because branches need it",
						name, get_rel_name(relid)),
				 errdetail("It belongs to the labels that say which branch has each row."),
				 errhint("Have your migration tool ignore it; see docs/operations/row_states.md. "
						 "Or end the split with converge.set_branch_access() first.")));
}

/* ERROR if a statement would drop or change a part of a label. */
static void
check_statement(Node *stmt)
{
	RenameStmt *rename = (RenameStmt *) stmt;
	AlterTableStmt *alter = (AlterTableStmt *) stmt;

	/* without the trigger, the rows that other nodes write would reach no branch */
	if (cvg_creates_label_trigger(stmt) && cvg_sends_commands() && cvg_command_is_barred(stmt) &&
		cvg_has_other_nodes())
		cvg_refuse_command(CVG_NO_CONSENT, cvg_superuser_hint());
	if (IsA(stmt, RenameStmt) && rename->relation != NULL && rename->subname != NULL)
		check_part(rename->relation, rename->renameType, rename->subname);
	foreach_ptr(List, names,
				IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_TRIGGER ?
				((DropStmt *) stmt)->objects : NIL)
		check_part(makeRangeVarFromNameList(list_truncate(list_copy(names),
														  list_length(names) - 1)),
				   OBJECT_TRIGGER, strVal(llast(names)));
	foreach_node(AlterTableCmd, cmd, IsA(stmt, AlterTableStmt) ? alter->cmds : NIL)
	{
		if (cmd->subtype == AT_DropConstraint)
			check_part(alter->relation, OBJECT_TABCONSTRAINT, cmd->name);
		else if (cmd->subtype == AT_AlterColumnType || cmd->subtype == AT_DropColumn ||
				 cmd->subtype == AT_DropNotNull)
			check_part(alter->relation, OBJECT_COLUMN, cmd->name);
	}
}

/* If a statement attaches a table to one with labels, prepare it and return it; else InvalidOid. */
static Oid
prepare_attach(Node *stmt)
{
	AlterTableStmt *alter = (AlterTableStmt *) stmt;
	const CvgLabelSources *sources;
	const CvgLabelSources *its_own;
	Oid			relid;

	if (!IsA(stmt, AlterTableStmt) || alter->objtype != OBJECT_TABLE ||
		linitial_node(AlterTableCmd, alter->cmds)->subtype != AT_AttachPartition)
		return InvalidOid;
	sources = cvg_label_sources_of(RangeVarGetRelid(alter->relation, NoLock, true));
	relid = cvg_partition_named(linitial(alter->cmds));
	if (sources == NULL || !OidIsValid(relid) || get_rel_relispartition(relid) ||
		!cvg_class_ownercheck(relid, GetUserId()) ||
		!cvg_class_ownercheck(sources->relid, GetUserId()))
		return InvalidOid;
	cvg_label_prepare_partition(relid, sources);

	/* a former partition has kept its labels right */
	its_own = cvg_label_sources_of(relid);
	return cvg_is_applying() || (its_own != NULL && strcmp(cvg_label_arguments(its_own),
														   cvg_label_arguments(sources)) == 0) ?
		InvalidOid : relid;
}

/* Is this a superuser's DROP EXTENSION pg_converge? */
static bool
drops_extension(Node *stmt)
{
	return IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_EXTENSION &&
		list_member(((DropStmt *) stmt)->objects, makeString("pg_converge")) && superuser() &&
		cvg_extension_exists();
}

/* Take from the tables that are not replicated any more all but the texts of their labels. */
static void
remove_labels(void)
{
	foreach_ptr(CvgColumnText, row, cvg_trusted_rows(
		"SELECT DISTINCT tgrelid FROM pg_trigger WHERE tgparentid = 0"
		"   AND tgname IN ('" CVG_TRIGGER_LABEL "', '" CVG_TRIGGER_CHILDREN "')", ""))
	{
		Oid			relid = atooid(row[0]);
		const CvgLabelSources *sources = cvg_label_sources_of(relid);

		if (cvg_registration_find(relid, NULL))
			continue;
		cvg_drop_trigger(relid, CVG_TRIGGER_CHILDREN);
		cvg_drop_trigger(relid, CVG_TRIGGER_LABEL);
		cvg_drop_label_checks(relid, cvg_run_command);
		if (sources != NULL && sources->row_id != 0)
			cvg_run_command("ALTER TABLE %s DROP %s", cvg_qualified_name(relid), CVG_ROW_ID_COLUMN);
	}
}

/* Run a statement, unless it would damage a label.  A step of the utility hook. */
void
cvg_label_guards_utility(CvgUtility *u)
{
	Oid			attached = InvalidOid;

	if (u->context != PROCESS_UTILITY_SUBCOMMAND && !cvg_is_suspended(CVG_DDL_TRACKING))
	{
		check_statement(u->statement->utilityStmt);
		if (drops_extension(u->statement->utilityStmt))
			remove_labels();
		attached = prepare_attach(u->statement->utilityStmt);
	}
	cvg_utility_go_on(u);
	if (!OidIsValid(attached))
		return;
	CommandCounterIncrement();
	cvg_label_fill(attached, true, false);
}
