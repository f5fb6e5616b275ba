/*-------------------------------------------------------------------------
 *
 * secret_values.c
 *	  Making sure that nobody can compute the random values which ADD COLUMN gives to existing rows.
 *
 * All nodes derive these values from a secret (storage/history/first_value.c).  After the command,
 * we put it into the table's history.  It is the one that was sent with the command
 * (schema/history/sent_defaults.c); a node without peers draws its own.
 *
 * The values are not safe if the nodes have no secret in common, or if a branch that lacks some of
 * the rows needs the secret for its own.  Such a column is refused, unless it gives away nothing:
 * the table has no rows, the values are UUIDs of version 7, which are made to be ids, or the column
 * is part of the key.  A later command of the transaction may make it so, and therefore the refusal
 * comes at the commit.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/arming.h"
#include "node/backend/scope.h"
#include "node/catalog/replicated.h"
#include "schema/ddl/ddl.h"
#include "schema/ddl/secret_values.h"
#include "schema/history/history.h"
#include "schema/history/sent_defaults.h"
#include "schema/replicate/table_check.h"
#include "schema/send/peer_objects.h"
#include "steps.h"
#include "storage/history/first_value.h"
#include "storage/history/secret.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/memutils.h"
#include "utils/syscache.h"

/* A column in which this transaction has given rows random values. */
typedef struct RandomColumn
{
	Oid			relid;
	AttrNumber	attnum;
	CvgStamp	since;			/* of its first record; another one if it was rolled back */
	const char *why;			/* a sentence if others can compute the values; else NULL */
} RandomColumn;

static List *random_columns = NIL;	/* in TopTransactionContext */

/* Return why the values of a column that this node's user has added have no safe secret. */
static const char *
why_exposed(const CvgSentSecret *sent)
{
	if (sent != NULL)
		return "Branches would learn the secret from which they are derived, "
			"and so the values of rows that they may not read.";
	return "They would be derived without a secret, because the command is not replicated.";
}

/* Have the commit look at a column that has got random values. */
static void
note_random(Oid relid, const CvgPastColumn *first, const char *why)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	RandomColumn *column = palloc_object(RandomColumn);

	*column = (RandomColumn) {relid, first->attnum, first->since, why};
	random_columns = lappend(random_columns, column);
	MemoryContextSwitchTo(old);
	cvg_arm(CVG_ON_DDL);
}

/* Record the secret of a column that was just added to a replicated table, if it needs one. */
static void
keep_secret(Oid relid, const char *name)
{
	AttrNumber	attnum = get_attnum(relid, name);
	const CvgPastColumn *first = cvg_history_first(relid, attnum);
	const CvgSentSecret *sent = cvg_sent_secret(name);
	bool		is_own = !cvg_command_is_foreign();
	CvgChance	chance;
	bool		is_alone;

	if (first == NULL || first->derived == NULL ||
		(chance = cvg_column_chance(relid, attnum)) == CVG_NO_CHANCE)
		return;
	is_alone = is_own && !cvg_has_other_nodes();
	if (sent != NULL || is_alone)
		cvg_history_set_default(relid, first, first->derived,
								sent != NULL ? sent->secret : cvg_secret_draw());
	if (is_own && !is_alone && cvg_has_rows(relid, "true"))
		note_random(relid, first, chance == CVG_RANDOM && (sent == NULL || sent->tells_branches) ?
					why_exposed(sent) : NULL);
}

/*
 * Record the secrets of the columns (CvgNewColumn *) that an ALTER TABLE has added, before their
 * rows get values.
 */
void
cvg_keep_secrets(List *columns)
{
	foreach_ptr(CvgNewColumn, column, columns)
	{
		if (column->added && cvg_registration_find(column->relid, NULL))
			keep_secret(column->relid, column->name);
	}
}

/* Is a column still there, in a replicated table? */
static bool
remains(const RandomColumn *column)
{
	const CvgPastColumn *first = cvg_history_first(column->relid, column->attnum);

	return first != NULL && first->since == column->since &&
		cvg_registration_find(column->relid, NULL) &&
		SearchSysCacheExistsAttName(column->relid,
									get_attname(column->relid, column->attnum, false));
}

/* Is a column that remains part of its table's key? */
static bool
is_in_key(const RandomColumn *column)
{
	Relation	root = table_open(column->relid, NoLock);
	CvgRegistration reg;
	bool		found = cvg_registration_find(column->relid, &reg) &&
		(bms_is_member(column->attnum, cvg_index_columns(reg.key_index)) ||
		 bms_is_member(column->attnum, cvg_index_columns(cvg_primary_key(root))));

	table_close(root, NoLock);
	return found;
}

List *
cvg_tables_with_random_values(void)
{
	List	   *tables = NIL;

	foreach_ptr(RandomColumn, column, random_columns)
	{
		if (remains(column))
			tables = lappend_oid(tables, column->relid);
	}
	return tables;
}

/* Refuse to commit random values that others can compute. */
void
cvg_secret_values_before_commit(void)
{
	CVG_ASSERT_ARMED(random_columns != NIL);
	if (random_columns == NIL || !cvg_extension_exists())
		return;
	foreach_ptr(RandomColumn, column, random_columns)
	{
		if (column->why != NULL && remains(column) && !is_in_key(column))
			ereport(ERROR,
					(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
					 errmsg("default of column \"%s\" would give the existing rows of table \"%s\" "
							"predictable values", get_attname(column->relid, column->attnum, false),
							get_rel_name(column->relid)),
					 errdetail_internal("%s", column->why),
					 errhint("Add the column without a default, set the default with ALTER COLUMN, "
							 "and then fill the existing rows with an UPDATE on one node.")));
	}
}

/* Forget the columns of the transaction. */
void
cvg_secret_values_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(random_columns != NIL);
	random_columns = NIL;
}
