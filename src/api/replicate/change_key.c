/*-------------------------------------------------------------------------
 *
 * change_key.c
 *	  Changing the key of a replicated table, and converge.change_key().
 *
 * There are two steps: a table gives up its key, and a table without a key takes one.  A change from
 * one key to another does both, so a migration can run any commands in between, and even commit.
 * Meanwhile the table is replicated like any other without a key: its states are in the column, and
 * its rows are identified by their births (table/births.c).
 *
 * Rows keep their states.  past/former_key.c explains how nodes stay equal while they take these
 * steps one after another; api/ddl/keys.c takes them for the commands of users.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/relation.h"
#include "api/replicate/replicate.h"
#include "catalog/history.h"
#include "catalog/pg_class.h"
#include "catalog/reasons.h"
#include "catalog/shelves.h"
#include "catalog/sql.h"
#include "catalog/versions.h"
#include "commands/comment.h"
#include "commands/tablecmds.h"
#include "log/attach.h"
#include "past/commands.h"
#include "past/former_key.h"
#include "past/history.h"
#include "table/states.h"
#include "utils/builtins.h"

/* The comment on the column of a table whose states belong outside.  Dumps keep it too. */
#define UNTIL_KEY	"row states, kept here until the table has a key"

/* Record that the table has the column only because it has no key. */
void
cvg_mark_state_column(Oid relid)
{
	CreateComments(relid, RelationRelationId, get_attnum(relid, CVG_STATE_COLUMN), UNTIL_KEY);
}

static bool
is_marked(Oid relid)
{
	char	   *comment = GetComment(relid, RelationRelationId, get_attnum(relid, CVG_STATE_COLUMN));

	return comment != NULL && strcmp(comment, UNTIL_KEY) == 0;
}

/* Lock a table and its partitions, and return them.  ERROR if its key cannot change now. */
static List *
begin_change(Oid relid)
{
	List	   *tree;

	relation_close(cvg_open_own_table(relid, AccessExclusiveLock), NoLock);
	cvg_check_registered(relid, NULL);
	tree = cvg_table_tree(relid, AccessExclusiveLock);
	cvg_foreach_relation(member, tree, NoLock)
		CheckTableNotInUse(member, "ALTER TABLE");
	if (cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot change the key of table \"%s\" while it has quarantined rows",
						get_rel_name(relid)),
				 errhint("See converge.quarantined_rows; converge.unite() and converge.discard() remove them.")));
	return tree;
}

/* Register another index as the key, with all that follows from it.  Returns the new description. */
static CvgRel *
set_key(Oid relid, Oid index)
{
	Relation	rel = table_open(relid, NoLock);
	CvgRegistration reg;

	cvg_registration_set_key(relid, index);
	cvg_check_registered(relid, &reg);
	if (reg.granularity == CVG_GRANULARITY_COLUMN)
	{
		cvg_check_column_ids(rel, index);
		cvg_groups_update(rel, index);
	}
	cvg_reasons_forget(relid);
	cvg_invalidate_tree(relid);
	cvg_history_note(rel);
	table_close(rel, NoLock);
	cvg_key_columns_changed(relid);
	cvg_invalidate_tree(relid);
	return cvg_rel_by_oid(relid);
}

/* Make a replicated table of the current user one without a key, while its key index still exists. */
void
cvg_give_up_key(Oid relid)
{
	List	   *tree = begin_change(relid);
	CvgRel	   *old = cvg_rel_by_oid(relid);
	CvgBirths  *births = cvg_births_plan(tree);
	CvgRel	   *new;

	if (old->state_attnum == 0)
	{
		cvg_add_state_column(relid, false);
		cvg_mark_state_column(relid);
	}
	cvg_births_write(births, tree);
	foreach_oid(member, tree)
		cvg_states_end(member);
	new = set_key(relid, cvg_ensure_birth_index(relid));
	cvg_mark_key_named(relid, false);
	cvg_rekey_tombstones(old, new, births);
	cvg_resend_at_commit(new);
}

/* Move the states of a table that has got a key outside, unless something depends on the column. */
static void
move_outside(Oid relid, List *tree)
{
	char	   *dependents = cvg_state_column_dependents(relid, InvalidOid);

	if (dependents != NULL)
	{
		ereport(NOTICE,
				(errmsg("table \"%s\" keeps column \"%s\" because other objects depend on it",
						get_rel_name(relid), CVG_STATE_COLUMN),
				 errdetail("These are: %s.", dependents),
				 errhint("Define them without that column, and call converge.move_state(%s, 'outside').",
						 quote_literal_cstr(cvg_qualified_name(relid)))));
		return;
	}
	cvg_move_states_out(relid, tree);
	cvg_invalidate_tree(relid);
}

/*
 * Make an index the key of a replicated table of the current user.  If the table had no key, its states
 * go outside if they were there before, or if that is the place given.
 */
void
cvg_take_key(Oid relid, Oid index, CvgStatePlace place)
{
	List	   *tree = begin_change(relid);
	CvgRegistration reg;
	CvgRel	   *old;
	CvgRel	   *new;

	cvg_check_registered(relid, &reg);
	if (cvg_is_same_key(reg.key_index, index))
	{
		(void) set_key(relid, index);
		return;
	}
	if (!cvg_is_birth_index(reg.key_index))
	{
		place = cvg_place_of(relid);
		cvg_give_up_key(relid);
		cvg_check_registered(relid, &reg);
	}
	old = cvg_rel_by_oid(relid);
	new = set_key(relid, index);
	cvg_run_command("DROP INDEX %s", cvg_qualified_name(reg.key_index));
	cvg_rekey_tombstones(old, new, NULL);
	cvg_resend_at_commit(new);
	if (place == CVG_STATES_OUTSIDE || is_marked(relid))
		move_outside(relid, tree);
}

CVG_FUNCTION(change_key)
{
	const char *name = PG_ARGISNULL(1) ? NULL : NameStr(*PG_GETARG_NAME(1));
	CvgRegistration reg;
	Relation	rel;
	Oid			relid;
	Oid			index;

	cvg_check_argument(fcinfo, 0, "table");
	relid = PG_GETARG_OID(0);
	rel = cvg_open_own_table(relid, AccessExclusiveLock);
	cvg_check_registered(relid, &reg);
	index = name != NULL ? cvg_choose_key(rel, name) : cvg_best_key(rel);
	relation_close(rel, NoLock);
	if (!OidIsValid(index))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has no index that can be its key", get_rel_name(relid)),
				 errhint("Add a primary key that is not deferrable.")));
	if (index == reg.key_index)
		ereport(NOTICE,
				(errmsg("index \"%s\" is already the key of table \"%s\", skipping",
						get_rel_name(index), get_rel_name(relid))));
	else
	{
		cvg_require_release(cvg_db(), CVG_RELEASE_KEYS, "the key of a table cannot be changed");
		cvg_take_key(relid, index, cvg_default_state);
	}
	cvg_mark_key_named(relid, name != NULL);
	PG_RETURN_VOID();
}
