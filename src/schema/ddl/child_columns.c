/*-------------------------------------------------------------------------
 *
 * child_columns.c
 *	  Keeping the columns of an inheritance child in the order of its parent's.
 *
 * A replicated table without a key stores its replication metadata in our column _converge.  The
 * "birth index" on that column identifies its rows, in place of a key.  An inheritance child
 * inherits no key, so it often has that column where its parent does not.  A column that is added
 * to the parent then comes after _converge in the child, and the child no longer accepts a row of
 * the parent by position.  But that is how triggers route rows to a child:
 * INSERT INTO child VALUES (NEW.*).
 *
 * The server has no hook before it matches values to columns, so after ADD COLUMN our event trigger
 * (ddl.c) has _converge moved to the end.  That rewrites the child.  A large child is spared if no
 * trigger or rule may need the order.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_trigger.h"
#include "commands/comment.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/ddl/ddl.h"
#include "schema/replicate/replicate.h"
#include "schema/run/run_command.h"
#include "storage/table/user_tables.h"

/* The name of the new column until the old one has been dropped. */
#define MOVED_COLUMN	CVG_STATE_COLUMN "_moved"

/* A table of up to this many pages is rewritten so quickly that we always do it. */
#define SMALL_PAGES		1024

/* A table that has the column _converge, and what must be restored when that has been moved. */
typedef struct SavedTable
{
	Oid			relid;
	bool		is_keyless;		/* its index on _converge has to be built again */
	char	   *comment;		/* on the column */
	List	   *publications;	/* those that it has left meanwhile */
} SavedTable;

/* Is the table replicated without a key of its own? */
static bool
is_keyless(Oid relid)
{
	CvgRegistration reg;

	return cvg_registration_find(relid, &reg) && cvg_is_birth_index(reg.key_index);
}

/* Does this table have no key, and a column _converge that is neither inherited nor the last? */
static bool
is_out_of_order(Oid relid)
{
	Relation	rel;
	AttrNumber	last;

	if (!cvg_has_state_column(relid) || cvg_inherits_state_column(relid) || !is_keyless(relid))
		return false;
	rel = table_open(relid, AccessShareLock);
	last = ((Form_pg_attribute) llast(cvg_live_columns(rel)))->attnum;
	table_close(rel, NoLock);
	return last != get_attnum(relid, CVG_STATE_COLUMN);
}

/* Does one of these tables (OIDs) have a rule, or a user's trigger for INSERT? */
static bool
may_route_rows(List *tables)
{
	bool		found = false;

	cvg_foreach_relation(rel, tables, AccessShareLock)
	{
		found |= rel->rd_rules != NULL;
		for (int i = 0; rel->trigdesc != NULL && i < rel->trigdesc->numtriggers; i++)
		{
			const Trigger *trigger = &rel->trigdesc->triggers[i];

			found |= TRIGGER_FOR_INSERT(trigger->tgtype) && !trigger->tgisinternal &&
				get_func_namespace(trigger->tgfoid) != get_namespace_oid(CVG_SCHEMA, false);
		}
	}
	return found;
}

/* Do the table and its children have at most SMALL_PAGES together? */
static bool
is_small(Oid relid)
{
	uint64		pages = 0;

	cvg_foreach_leaf(rel, cvg_inheritance_tree(relid), AccessShareLock)
		pages += RelationGetNumberOfBlocks(rel);
	return pages <= SMALL_PAGES;
}

/* Remove what depends on a table's column _converge, and return what it takes to restore that. */
static SavedTable *
drop_dependents(Oid relid)
{
	SavedTable *member = palloc0_object(SavedTable);

	member->relid = relid;
	member->is_keyless = is_keyless(relid);
	member->comment = GetComment(relid, RelationRelationId, get_attnum(relid, CVG_STATE_COLUMN));

	/* a replicated table leaves the publications that hide the column by a column list */
	if (cvg_registration_find(relid, NULL))
		member->publications = cvg_leave_publications(relid);
	if (member->is_keyless)
		cvg_run_command("DROP INDEX %s", cvg_qualified_name(cvg_birth_index(relid)));
	return member;
}

/* Restore, for the new column _converge, what drop_dependents() has removed. */
static void
restore_dependents(const SavedTable *member)
{
	Oid			relid = member->relid;

	CreateComments(relid, RelationRelationId, get_attnum(relid, CVG_STATE_COLUMN), member->comment);
	if (member->is_keyless)
		cvg_registration_set_key(relid, cvg_ensure_birth_index(relid));
	cvg_invalidate_tree(relid);
	cvg_return_to_publications(relid, member->publications);
}

/*
 * Replace the column _converge with a new last column that has the same values, in a table and its
 * own children.  arg points to the table's OID.
 */
static void
move_to_end(void *arg)
{
	Oid			relid = *(Oid *) arg;
	const char *name = cvg_qualified_name(relid);
	List	   *members = NIL;

	foreach_oid(member, cvg_inheritance_tree(relid))
		members = lappend(members, drop_dependents(member));
	cvg_run_command("ALTER TABLE %s ADD COLUMN %s converge.row_state", name, MOVED_COLUMN);

	/* this copies the values by a rewrite, so no trigger fires and nothing is replicated */
	cvg_run_command("ALTER TABLE %s ALTER COLUMN %s TYPE converge.row_state USING %s", name,
					MOVED_COLUMN, CVG_STATE_COLUMN);
	foreach_ptr(SavedTable, member, members)
	{
		if (cvg_has_state_column(member->relid))
			cvg_run_command("ALTER TABLE %s DROP COLUMN %s", cvg_qualified_name(member->relid),
							CVG_STATE_COLUMN);
	}
	cvg_run_command("ALTER TABLE %s RENAME COLUMN %s TO %s", name, MOVED_COLUMN, CVG_STATE_COLUMN);

	/* the column exists, so this only sets its storage and statistics */
	cvg_add_state_column(relid, false);
	foreach_ptr(SavedTable, member, members)
		restore_dependents(member);
	CommandCounterIncrement();
}

/* Warn that the column _converge of a table was not moved to the end, and why. */
static void
warn_of_order(Oid relid, const char *why)
{
	ereport(WARNING,
			(errmsg("an INSERT into table \"%s\" now needs a column list", get_rel_name(relid)),
			 errdetail("The new column follows column \"%s\", which was not moved: %s.",
					   CVG_STATE_COLUMN, why),
			 errhint("That column is dropped when the table gets a primary key.")));
}

/*
 * Move a child's column _converge to the end, if the child is small or is_needed is set.
 * Otherwise, or if the move fails, warn.  A transient error, such as a lock timeout, is raised
 * again.
 */
static void
put_in_order(Oid relid, bool is_needed)
{
	ErrorData  *error;

	if (!is_small(relid) && !is_needed)
	{
		warn_of_order(relid, "the table is large");
		return;
	}
	if (!is_small(relid))
		ereport(NOTICE,
				(errmsg("rewriting table \"%s\" so that it still takes the rows of its parent",
						get_rel_name(relid)),
				 errhint("A table with a primary key needs no such rewrite.")));
	error = cvg_attempt(move_to_end, &relid);
	cvg_rethrow_if_canceled(error);
	if (error != NULL && cvg_command_may_retry(error))
		ReThrowError(error);
	if (error != NULL)
		warn_of_order(relid, error->message);
}

/* After ADD COLUMN on a table, let its descendants accept its rows by position again. */
void
cvg_order_children(Oid parent)
{
	List	   *tree = cvg_inheritance_tree(parent);
	bool		is_needed = list_length(tree) > 1 && may_route_rows(tree);

	foreach_oid(relid, tree)
	{
		if (relid != parent && is_out_of_order(relid))
			put_in_order(relid, is_needed);
	}
}
