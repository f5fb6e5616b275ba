/*-------------------------------------------------------------------------
 *
 * child_columns.c
 *	  Keeping the columns of an inheritance child in the order of its parent's.
 *
 * A child inherits no key, so it often has the column _converge where its parent has not.  A column
 * that is added to the parent comes after that one in the child.  Then the child no longer takes a
 * row of the parent by position, which is how triggers route rows to it: INSERT ... VALUES (NEW.*).
 *
 * The server has no hook before it matches values to columns, so we move our column to the end.
 * That rewrites the child.  A large one is spared if no trigger or rule may need it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_trigger.h"
#include "commands/comment.h"
#include "node/catalog/sql.h"
#include "node/catalog/try_catch.h"
#include "schema/ddl/ddl.h"
#include "schema/replicate/replicate.h"
#include "schema/run/run_command.h"
#include "storage/table/user_tables.h"

#define MOVED_COLUMN	CVG_STATE_COLUMN "_moved"

/* A table of up to this many pages is rewritten so quickly that we always do it. */
#define SMALL_PAGES		1024

/* A table that has the column _converge, and what must be restored when that has been moved. */
typedef struct Member
{
	Oid			relid;
	bool		is_keyless;		/* its index on births has to be built again */
	char	   *comment;
	List	   *publications;
} Member;

/* Is the table replicated without a key of its own? */
static bool
is_keyless(Oid relid)
{
	CvgRegistration reg;

	return cvg_registration_find(relid, &reg) && cvg_is_birth_index(reg.key_index);
}

/* Does a table without a key have a column _converge that is neither inherited nor the last? */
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

/* Has one of these tables a rule, or a user's trigger for INSERT? */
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

/* Remove what depends on the column of a table, and return what it takes to restore that. */
static Member *
release_column(Oid relid)
{
	Member	   *member = palloc0_object(Member);

	member->relid = relid;
	member->is_keyless = is_keyless(relid);
	member->comment = GetComment(relid, RelationRelationId, get_attnum(relid, CVG_STATE_COLUMN));
	if (cvg_registration_find(relid, NULL))
		member->publications = cvg_leave_publications(relid);
	if (member->is_keyless)
		cvg_run_command("DROP INDEX %s", cvg_qualified_name(cvg_birth_index(relid)));
	return member;
}

/* Restore what release_column() has removed. */
static void
restore_column(const Member *member)
{
	Oid			relid = member->relid;

	CreateComments(relid, RelationRelationId, get_attnum(relid, CVG_STATE_COLUMN), member->comment);
	if (member->is_keyless)
		cvg_registration_set_key(relid, cvg_ensure_birth_index(relid));
	cvg_invalidate_tree(relid);
	cvg_return_to_publications(relid, member->publications);
}

/* A CvgAttemptFn: replace the column with a new one, in a table and its own children. */
static void
move_to_end(void *arg)
{
	Oid			relid = *(Oid *) arg;
	const char *name = cvg_qualified_name(relid);
	List	   *members = NIL;

	foreach_oid(member, cvg_inheritance_tree(relid))
		members = lappend(members, release_column(member));
	cvg_run_command("ALTER TABLE %s ADD COLUMN %s converge.row_state", name, MOVED_COLUMN);
	cvg_run_command("ALTER TABLE %s ALTER COLUMN %s TYPE converge.row_state USING %s", name,
					MOVED_COLUMN, CVG_STATE_COLUMN);
	foreach_ptr(Member, member, members)
	{
		if (cvg_has_state_column(member->relid))
			cvg_run_command("ALTER TABLE %s DROP COLUMN %s", cvg_qualified_name(member->relid),
							CVG_STATE_COLUMN);
	}
	cvg_run_command("ALTER TABLE %s RENAME COLUMN %s TO %s", name, MOVED_COLUMN, CVG_STATE_COLUMN);
	cvg_add_state_column(relid, false);
	foreach_ptr(Member, member, members)
		restore_column(member);
	CommandCounterIncrement();
}

/* Warn that the column _converge of a table was not moved to the end. */
static void
warn_of_order(Oid relid, const char *why)
{
	ereport(WARNING,
			(errmsg("an INSERT into table \"%s\" now needs a column list", get_rel_name(relid)),
			 errdetail("The new column follows column \"%s\", which was not moved: %s.",
					   CVG_STATE_COLUMN, why),
			 errhint("That column is dropped when the table gets a primary key.")));
}

/* Move a child's column _converge to the end, if it is small or is_needed; otherwise warn. */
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
	cvg_attempt_obey(error);
	if (error != NULL && cvg_command_may_retry(error))
		ReThrowError(error);
	if (error != NULL)
		warn_of_order(relid, error->message);
}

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
