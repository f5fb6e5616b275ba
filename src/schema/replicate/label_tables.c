/*-------------------------------------------------------------------------
 *
 * label_tables.c
 *	  Giving a table the columns, triggers and checks of a label (core/log/label.h).
 *
 * These are ordinary commands, which all nodes run, and the labels of existing rows travel as
 * ordinary updates.  Until a row has got its label, it has the empty text, which is nobody's.
 *
 * The checks keep a branch from sending a row that has its own label and another's value.  A child
 * has none, since a branch lacks the parents that would show the forgery.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_constraint.h"
#include "node/backend/scope.h"
#include "node/sql/sql.h"
#include "replication/capture/labels.h"
#include "schema/replicate/label_tables.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/table_check.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/syscache.h"

#define ADD_LABEL	"ADD " CVG_LABEL_COLUMN " pg_catalog.text COLLATE pg_catalog.\"POSIX\" " \
					"NOT NULL DEFAULT ''"

/* Issue an ALTER TABLE. */
static void
alter(Oid relid, const char *subcommands)
{
	cvg_issue_command("ALTER TABLE %s %s", cvg_qualified_name(relid), subcommands);
}

/* Return a table's column of this name, or NULL.  ERROR if it fails a test. */
static Form_pg_attribute
check_column(Oid relid, const char *name, bool (*is_ours) (const FormData_pg_attribute *))
{
	HeapTuple	tuple = SearchSysCacheCopyAttName(relid, name);

	if (tuple != NULL && !is_ours((Form_pg_attribute) GETSTRUCT(tuple)))
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_COLUMN),
				 errmsg("table \"%s\" has a column \"%s\" of its own", get_rel_name(relid), name),
				 errdetail("A label needs that name."),
				 errhint("Rename the column.")));
	return tuple != NULL ? (Form_pg_attribute) GETSTRUCT(tuple) : NULL;
}

AttrNumber
cvg_check_label_column(Oid relid)
{
	Form_pg_attribute label = check_column(relid, CVG_LABEL_COLUMN, cvg_is_label_column);

	(void) check_column(relid, CVG_ROW_ID_COLUMN, cvg_is_row_id_column);
	return label != NULL ? label->attnum : 0;
}

/* Return the command that creates or replaces the trigger of a table. */
static char *
trigger_command(Oid relid, const char *arguments)
{
	return psprintf("CREATE OR REPLACE TRIGGER \"%s\" BEFORE INSERT OR UPDATE ON %s FOR EACH ROW "
					"EXECUTE FUNCTION converge.label_row(%s)", CVG_TRIGGER_LABEL,
					cvg_qualified_name(relid), arguments);
}

void
cvg_label_tell_parents(Oid relid)
{
	const CvgLabelSources *sources = cvg_label_sources_of(relid);

	foreach_ptr(CvgLabelLink, link, sources != NULL ? sources->links : NIL)
		CacheInvalidateRelcacheByRelid(link->parent);
}

void
cvg_label_set_trigger(Oid relid, const char *arguments)
{
	CvgAsOwner	outer = cvg_as_owner(relid, CVG_NO_SETTINGS);

	cvg_create_trigger(trigger_command(relid, arguments), relid);
	cvg_as_owner_end(&outer);
	cvg_label_tell_parents(relid);
}

/* Have the children of a table follow it.  Its writers wait, as for a new foreign key. */
static void
prepare_parent(Oid parent)
{
	if (!OidIsValid(get_trigger_oid(parent, CVG_TRIGGER_CHILDREN, true)))
		cvg_issue_command("CREATE OR REPLACE TRIGGER \"%s\" AFTER UPDATE OR DELETE ON %s "
						  "FOR EACH ROW EXECUTE FUNCTION converge.label_children()",
						  CVG_TRIGGER_CHILDREN, cvg_qualified_name(parent));
	LockRelationOid(parent, ShareRowExclusiveLock);
}

/*
 * Return the condition that element i of a label is the value of a column, unless the label is in
 * the array "exempt".  With "if_any", a row without a value passes too.  The condition names
 * nothing of ours, so that a dump of the table loads without the extension.
 */
static char *
check_condition(int i, Oid relid, AttrNumber attnum, const char *exempt, bool if_any)
{
	const char *name = quote_identifier(get_attname(relid, attnum, false));
	const char *element = psprintf("(%s::pg_catalog.text[])[%d]", CVG_LABEL_COLUMN, i);

	return psprintf("CASE WHEN %s OPERATOR(pg_catalog.=) ANY ('{%s}'::pg_catalog.text[]) THEN true "
					"WHEN %s IS NULL THEN %s ELSE (%s OPERATOR(pg_catalog.=) "
					"%s::pg_catalog.text COLLATE pg_catalog.\"C\") IS TRUE END",
					CVG_LABEL_COLUMN, exempt, name,
					if_any ? "true" : psprintf("%s IS NULL", element), element, name);
}

/* Does a table have a constraint of this name? */
static bool
has_constraint(Oid relid, const char *name)
{
	return OidIsValid(get_relation_constraint_oid(relid, name, true));
}

/* Add a check to a table, unless it has one of this name. */
static void
add_check(Oid relid, const char *name, const char *condition)
{
	/* an inheritance child is a table of its own, and would not get the trigger */
	if (!has_constraint(relid, name))
		alter(relid, psprintf("ADD CONSTRAINT \"%s\" CHECK (%s)%s", name, condition,
							  list_length(cvg_inheritance_tree(relid)) > 1 ? " NO INHERIT" : ""));
}

/* Give a table the checks for the sources of this table or another. */
static void
add_checks(Oid relid, const CvgLabelSources *sources)
{
	if (sources->by != 0)
		add_check(relid, CVG_CHECK_OWNER, check_condition(1, sources->relid, sources->by,
														  "\"\",\"{}\"", sources->owns_nulls));
	if (sources->reader != 0)
		add_check(relid, CVG_CHECK_READER, check_condition(2, sources->relid, sources->reader,
														   "\"\",\"{}\",\"{NULL}\"",
														   sources->links != NIL));
}

void
cvg_drop_label_checks(Oid relid, CvgCommandFn run)
{
	CVG_SUSPEND(CVG_LABEL_GUARDS);
	{
		foreach_ptr(char, name, list_make2(CVG_CHECK_OWNER, CVG_CHECK_READER))
		{
			if (has_constraint(relid, name))
				run("ALTER TABLE %s DROP CONSTRAINT \"%s\"", cvg_qualified_name(relid), name);
		}
	}
	CVG_END_SCOPE();
}

/* Make a column of ours NOT NULL, but not in inheritance children.  It may be new, or a copy. */
static void
require_value(Oid relid, const char *name, bool (*is_ours) (const FormData_pg_attribute *))
{
	Form_pg_attribute att = check_column(relid, name, is_ours);

	if (att != NULL && !att->attnotnull)
		cvg_issue_command("ALTER TABLE %s ALTER %s SET NOT NULL", cvg_own_rows(relid), name);
}

void
cvg_label_install(CvgLabelSources *sources, bool is_in_use)
{
	Oid			relid = sources->relid;
	const CvgLabelSources *present = cvg_label_sources_of(relid);
	const char *arguments = cvg_label_arguments(sources);
	bool		is_same = present != NULL && !present->has_lost &&
		strcmp(cvg_label_arguments(present), arguments) == 0;
	bool		lacks_id = cvg_present_key(relid)[0] == '\0' &&
		get_attnum(relid, CVG_ROW_ID_COLUMN) == InvalidAttrNumber;

	if (cvg_check_label_column(relid) == 0)
		alter(relid, ADD_LABEL);
	if (lacks_id)
		alter(relid, "ADD " CVG_ROW_ID_COLUMN " converge.row_state");
	sources->label = cvg_check_label_column(relid);
	if (!is_same)
	{
		cvg_drop_label_checks(relid, cvg_issue_command);
		cvg_issue_command("%s", trigger_command(relid, arguments));
	}
	if (!is_same || !is_in_use)
	{
		bool		keeps_owners = present != NULL && cvg_label_keeps_owners(present, sources);

		foreach_ptr(CvgLabelLink, link, sources->links)
			prepare_parent(link->parent);
		(void) cvg_lock_table_tree(relid, ShareRowExclusiveLock);
		cvg_label_fill(relid, present == NULL ||
					   (keeps_owners && list_length(present->links) == list_length(sources->links)),
					   keeps_owners && is_in_use);
	}
	require_value(relid, CVG_LABEL_COLUMN, cvg_is_label_column);
	require_value(relid, CVG_ROW_ID_COLUMN, cvg_is_row_id_column);
	add_checks(relid, sources);
}

Oid
cvg_key_for_row_ids(Oid relid)
{
	AttrNumber	row_id = get_attnum(relid, CVG_ROW_ID_COLUMN);
	CvgRegistration reg;
	Relation	rel;
	Oid			key;

	if (row_id == InvalidAttrNumber || !cvg_registration_find(relid, &reg) ||
		!bms_is_member(row_id, cvg_index_columns(reg.key_index)))
		return InvalidOid;
	rel = table_open(relid, AccessShareLock);
	key = cvg_primary_key(rel);
	if (OidIsValid(key) &&
		(!cvg_is_fit_key(rel, key) || bms_is_member(row_id, cvg_index_columns(key))))
		key = InvalidOid;
	table_close(rel, NoLock);
	return key;
}

void
cvg_label_prepare_partition(Oid relid, const CvgLabelSources *parent)
{
	if (cvg_check_label_column(relid) == 0)
		alter(relid, ADD_LABEL);
	add_checks(relid, parent);
}
