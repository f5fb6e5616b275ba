/*-------------------------------------------------------------------------
 *
 * harm.c
 *	  Finding what a lost item would do to rows that no branch can bring back.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/schema/columns.h"
#include "group/members/give_orders.h"
#include "group/recovery/harm.h"
#include "miscadmin.h"
#include "node/catalog/replicated.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "schema/notes/access_notes.h"
#include "schema/notes/object_names.h"
#include "schema/replicate/split_tables.h"
#include "schema/run/dropped_values.h"
#include "schema/run/run_command.h"
#include "storage/log/attach.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

typedef enum Harm
{
	REJECTS,
	DROPS,
	REPLICATES,
	OPENS
} Harm;

/* What is said of each harm: the problem, with the name of the table, and what to do. */
static const struct
{
	const char *before;
	const char *after;
	const char *remedy;
}			texts[] = {
	[REJECTS] = {"a lost command would reject rows of", "that no branch can bring back",
		"This query shows them. Repeat the lost write to these rows and no others, and the "
	"recovery goes on by itself. To have them quarantined instead:"},
	[DROPS] = {"a lost command would drop values of", "that no branch can bring back",
		"This query shows their rows. If the lost migration had copied them elsewhere, repeat that "
	"for these rows and no others. To go on:"},
	[REPLICATES] = {"a lost command would replicate rows of", "as new writes",
		"They would replace the later values of the branches, or count twice. Move the rows that "
	"branches have out of the table, since those come back from there. To go on with the rest:"},
	[OPENS] = {"a lost command or call would let branches read rows of", "that are in the backup",
		"This query shows them. If you had deleted confidential rows or values before it, "
	"do so again. To go on:"}
};

/* ----------------------------------------------------------------
 *		Which rows
 * ----------------------------------------------------------------
 */

/*
 * Return an SQL condition for the rows of a split table that a branch reads for having one of these
 * values (char *), or with "is_not" for those that it does not read.
 */
static char *
value_condition(Oid root, List *values, bool is_not)
{
	CvgAccess	access = cvg_table_access(root);
	const char *name = get_attname(root, access.split_column, false);
	CvgSplitType type = cvg_split_type_of(root);
	StringInfo	list = makeStringInfo();

	if (type == CVG_SPLIT_LABEL)
		return psprintf("%sconverge_internal.reads_label(%s, %s, nulls => %s, has_reader => %s)",
						is_not ? "NOT " : "", quote_identifier(name),
						quote_literal_cstr(cvg_array_text(values)),
						is_not && cvg_nulls_are_read(access.nulls) ? "true" : "false",
						access.has_reader ? "true" : "false");
	foreach_ptr(char, value, values)
	{
		if (cvg_split_value(type, value).data != NULL)
			appendStringInfo(list, "%s%s", list->len > 0 ? ", " : "",
							 type == CVG_SPLIT_INTEGER ?
								 psprintf("%lld", strtoll(value, NULL, 10)) :
								 quote_literal_cstr(value));
	}
	return list->len == 0 ? pstrdup(is_not ? "true" : "false") :
		psprintf("%s %s (%s)", quote_identifier(name), is_not ? "NOT IN" : "IN", list->data);
}

char *
cvg_rows_unread_by(Oid relid, List *branches)
{
	Oid			root = cvg_registered_root(relid);
	CvgReach	read = OidIsValid(root) ? cvg_table_access(root).read : CVG_REACH_NONE;
	List	   *values = NIL;

	if (read != CVG_REACH_OWN)
		return read == CVG_REACH_NONE ? "true" : NULL;
	foreach_ptr(char, name, branches)
	{
		if (cvg_branch_find(name) != NULL)
			values = list_concat(values, cvg_branch_find(name)->owns);
	}
	return value_condition(root, values, true);
}

List *
cvg_restorers(Oid relid, const CvgLostItem *item)
{
	Oid			root = cvg_registered_root(relid);

	return OidIsValid(root) && cvg_branches_write(root) ? cvg_current_branches(cvg_db()) :
		item->holders;
}

/* The rules of some branches for one table. */
typedef struct Readers
{
	int			n;
	CvgRule    *rules;
} Readers;

/* Return the Readers for these branches of a replicated table. */
static Readers
readers_of(Oid root, List *branches)
{
	Readers		readers = {0, palloc_array(CvgRule, list_length(branches) + 1)};

	foreach_ptr(char, name, branches)
		readers.rules[readers.n++] = cvg_branch_rule(name, cvg_rel_by_oid(root)->desc);
	return readers;
}

/* Does none of the Readers "arg" read the row with this key? */
static bool
is_unread(CvgSlice key, const void *arg)
{
	const Readers *readers = arg;

	for (int i = 0; i < readers->n; i++)
	{
		if (cvg_rule_reads(&readers->rules[i], key))
			return false;
	}
	return true;
}

/* ----------------------------------------------------------------
 *		Before an item is taken
 * ----------------------------------------------------------------
 */

/* Return the delay for a harm to the rows of a table that meet a condition. */
static CvgDelay
delay_for(Harm harm, const CvgLostItem *item, Oid relid, const char *condition)
{
	char	   *table = cvg_qualified_name(relid);

	return (CvgDelay) {
		psprintf("%s table %s %s", texts[harm].before, table, texts[harm].after),
		psprintf("%s\nSELECT converge.settle_migration(%s);", texts[harm].remedy,
				 quote_literal_cstr(item->id)),
		psprintf("SELECT * FROM %s WHERE %s;", table, condition),
		psprintf("The recovery waits at: %s", cvg_item_text(item)), item->id
	};
}

/* Set *delay if a table has rows that meet a condition, unless it is set.  That may be NULL. */
static void
look_for(CvgDelay *delay, Harm harm, const CvgLostItem *item, Oid relid, const char *condition)
{
	char		kind = get_rel_relkind(relid);

	if (delay->problem == NULL && condition != NULL &&
		(kind == RELKIND_RELATION || kind == RELKIND_PARTITIONED_TABLE) &&
		cvg_has_rows(relid, condition))
		*delay = delay_for(harm, item, relid, condition);
}

/* Likewise for stranded rows.  With a column, it has to pass a test, such as "IS NULL". */
static void
look_for_stranded(CvgDelay *delay, Harm harm, const CvgLostItem *item, Oid relid,
				  const char *column, const char *test)
{
	char	   *stranded = OidIsValid(relid) ?
		cvg_rows_unread_by(relid, cvg_restorers(relid, item)) :
		NULL;

	if (stranded != NULL && column != NULL)
		stranded = strcmp(stranded, "true") == 0 ?
			psprintf("%s %s", quote_identifier(column), test) :
			psprintf("%s %s AND %s", quote_identifier(column), test, stranded);
	look_for(delay, harm, item, relid, stranded);
}

/* Does one of these items add a column to a table, and leave it null in the existing rows? */
static bool
adds_empty_column(List *items, const RangeVar *table, const char *column)
{
	foreach_ptr(CvgLostItem, item, items)
	{
		const AlterTableStmt *alter = (AlterTableStmt *) item->stmt;

		foreach_node(AlterTableCmd, cmd, alter != NULL && IsA(alter, AlterTableStmt) &&
					 strcmp(alter->relation->relname, table->relname) == 0 ? alter->cmds : NIL)
		{
			bool		is_empty = cmd->subtype == AT_AddColumn &&
				strcmp(castNode(ColumnDef, cmd->def)->colname, column) == 0;

			foreach_node(Constraint, c, is_empty ? ((ColumnDef *) cmd->def)->constraints : NIL)
				is_empty &= c->contype != CONSTR_DEFAULT && c->contype != CONSTR_GENERATED &&
				c->contype != CONSTR_IDENTITY;
			if (is_empty)
				return true;
		}
	}
	return false;
}

/* Would branches read more of a table as a partition of "root", which may be InvalidOid? */
static bool
attaching_opens(Oid relid, Oid root)
{
	CvgAccess	before;
	CvgAccess	after;

	if (!OidIsValid(root))
		return false;
	before = cvg_table_access(cvg_registered_root(relid));
	after = cvg_table_access(root);
	return after.read > before.read || cvg_labels_open_more(&before, &after) ||
		(after.read == CVG_REACH_OWN && before.read == CVG_REACH_OWN &&
		 strcmp(get_attname(cvg_registered_root(relid), before.split_column, false),
				get_attname(root, after.split_column, false)) != 0);
}

/* Look at the subcommands of an ALTER TABLE. */
static void
look_at_alter(CvgDelay *delay, const CvgLostItem *item, List *earlier)
{
	const AlterTableStmt *alter = castNode(AlterTableStmt, item->stmt);
	Oid			relid = cvg_item_relation(item, alter->relation);

	foreach_node(AlterTableCmd, cmd, OidIsValid(relid) ? alter->cmds : NIL)
	{
		Oid			attached = cmd->subtype == AT_AttachPartition ?
			cvg_item_relation(item, castNode(PartitionCmd, cmd->def)->name) : InvalidOid;

		if (cmd->subtype == AT_SetNotNull && get_attnum(relid, cmd->name) > 0)
			look_for_stranded(delay, REJECTS, item, relid, cmd->name, "IS NULL");
		else if (cmd->subtype == AT_SetNotNull &&
				 adds_empty_column(earlier, alter->relation, cmd->name))
			look_for_stranded(delay, REJECTS, item, relid, NULL, NULL);
		if (OidIsValid(attached) && OidIsValid(cvg_registered_root(relid)) &&
			!OidIsValid(cvg_registered_root(attached)))
			look_for(delay, REPLICATES, item, attached, "true");
		else if (OidIsValid(attached) && attaching_opens(attached, cvg_registered_root(relid)))
			look_for(delay, OPENS, item, attached, "true");
	}
}

/* Return the text of an argument that is a literal, perhaps with a cast; or NULL. */
static char *
literal_in(Node *argument)
{
	if (IsA(argument, TypeCast))
		argument = ((TypeCast *) argument)->arg;
	return IsA(argument, A_Const) && IsA(&((A_Const *) argument)->val, String) ?
		strVal(&((A_Const *) argument)->val) : NULL;
}

/* Look at a call of replicate() or replicate_schema(), as schema/send/send_call.c writes it. */
static void
look_at_call(CvgDelay *delay, const CvgLostItem *item)
{
	List	   *targets = castNode(SelectStmt, item->stmt)->targetList;
	FuncCall   *call = targets != NIL ? (FuncCall *) linitial_node(ResTarget, targets)->val : NULL;
	List	   *excluded = NIL;
	Node	   *array;

	if (call == NULL || !IsA(call, FuncCall) || call->args == NIL)
		return;
	array = list_length(call->args) > 1 && IsA(lsecond(call->args), TypeCast) ?
		lsecond_node(TypeCast, call->args)->arg : NULL;
	foreach_ptr(Node, element,
				array != NULL && IsA(array, A_ArrayExpr) ? ((A_ArrayExpr *) array)->elements : NIL)
	{
		if (literal_in(element) != NULL)
			excluded = lappend(excluded, literal_in(element));
	}
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT c.oid FROM pg_class c JOIN pg_namespace n"
								 "   ON n.oid = relnamespace"
								 " WHERE relpersistence = 'p' AND NOT relispartition AND CASE $1"
								 "   WHEN 'replicate' THEN c.oid = to_regclass($2)"
								 "   WHEN 'replicate_schema' THEN nspname = $2"
								 "     AND relname <> ALL ($3::text[]) END", "sss",
								 strVal(llast(call->funcname)), literal_in(linitial(call->args)),
								 cvg_array_text(excluded)))
	{
		if (!OidIsValid(cvg_registered_root(atooid(row[0]))))
			look_for(delay, REPLICATES, item, atooid(row[0]), "true");
	}
}

/* Return the table of which a touch drops rows or a column, or InvalidOid. */
static Oid
table_emptied_by(const CvgTouch *touch)
{
	Oid			relid = touch->kind == CVG_DROPS && cvg_thing_has_values(touch->thing) ?
		cvg_thing_table(touch->thing) : InvalidOid;
	const char *column = cvg_thing_column(touch->thing);

	return column == NULL || get_attnum(relid, column) > 0 ? relid : InvalidOid;
}

/*
 * Look at the values that a touch drops.  Those of rows that come back are lost too, if they were
 * copied to rows that do not.  They are recorded, unless there are too many for that.
 */
static void
look_at_drop(CvgDelay *delay, const CvgLostItem *item, const CvgTouch *touch)
{
	Oid			relid = table_emptied_by(touch);
	const char *column = cvg_thing_column(touch->thing);
	char	   *condition = column == NULL ? "true" :
		psprintf("%s IS DISTINCT FROM NULL", quote_identifier(column));

	look_for_stranded(delay, DROPS, item, relid, column, "IS DISTINCT FROM NULL");
	if (delay->problem == NULL && OidIsValid(relid) && OidIsValid(cvg_registered_root(relid)) &&
		cvg_has_rows(relid, psprintf("%s OFFSET %d", condition, cvg_conflict_limit)))
		*delay = delay_for(DROPS, item, relid, condition);
}

/* Look at the rows that a branch would gain with the values of an item. */
static void
look_at_values(CvgDelay *delay, const CvgLostItem *item)
{
	const CvgBranch *branch = cvg_branch_find(item->branch);
	List	   *added = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT v FROM unnest($1::text[]) v WHERE v <> ALL ($2::text[])"
								 " AND v IS NOT NULL", "ss", item->owns,
								 cvg_array_text(branch != NULL ? branch->owns : NIL)))
		added = lappend(added, row[0]);
	foreach_oid(relid, added != NIL && !cvg_node_was_removed(cvg_db(), item->branch) ?
				cvg_registered_tables() : NIL)
	{
		if (cvg_table_access(relid).read == CVG_REACH_OWN)
			look_for(delay, OPENS, item, relid, value_condition(relid, added, false));
	}
}

CvgDelay
cvg_foresee_harm(const CvgLostItem *item, List *earlier)
{
	CvgDelay	delay = {0};

	if (cvg_command_is_settled(item->id))
		return delay;
	if (item->kind == CVG_ITEM_VALUES)
		look_at_values(&delay, item);
	if (item->kind == CVG_ITEM_NOTE && item->note.kind == CVG_NOTE_BRANCH_ACCESS)
		look_for(&delay, OPENS, item, cvg_table_opened_by(&item->note), "true");
	if (item->stmt != NULL && IsA(item->stmt, AlterTableStmt))
		look_at_alter(&delay, item, earlier);
	if (item->stmt != NULL && IsA(item->stmt, SelectStmt))
		look_at_call(&delay, item);
	foreach_node(RangeVar, name, item->stmt != NULL && IsA(item->stmt, TruncateStmt) ?
				 ((TruncateStmt *) item->stmt)->relations : NIL)
		look_for_stranded(&delay, DROPS, item, cvg_item_relation(item, name), NULL, NULL);
	for (int i = 0; item->step != NULL && i < item->step->ntouches; i++)
		look_at_drop(&delay, item, &item->step->touches[i]);
	return delay;
}

void
cvg_keep_values_of_drop(const CvgLostItem *item)
{
	for (int i = 0; item->step != NULL && i < item->step->ntouches; i++)
	{
		Oid			relid = table_emptied_by(&item->step->touches[i]);
		Oid			root = OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
		bool		is_settled = cvg_command_is_settled(item->id);
		Readers		holders;

		/* a person cannot have seen to the rows that other branches may write */
		if (!OidIsValid(root) || (is_settled && (!cvg_branches_write(root) ||
												 cvg_rows_unread_by(root, item->holders) == NULL)))
			continue;

		/* whole rows of a split table may have been archived, so all of them need a review */
		holders = readers_of(root, !is_settled && cvg_table_access(root).split_column != 0 &&
							 cvg_thing_column(item->step->touches[i].thing) == NULL ? NIL :
							 item->holders);
		cvg_keep_chosen_values(item->step->touches[i].thing, is_unread, &holders, !is_settled);
	}
}

/* ----------------------------------------------------------------
 *		After a command
 * ----------------------------------------------------------------
 */

/* Count the quarantined rows of a table in a snapshot that none of the readers reads. */
static int64
count_unread(Oid root, const Readers *readers, Snapshot snapshot)
{
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge stranded row",
												  ALLOCSET_DEFAULT_SIZES);
	CvgShelfScan scan;
	CvgShelved	row;
	int64		n = 0;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, root, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(scratch);

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		n += is_unread(cvg_rel_ordinary_key(cvg_rel_by_oid(root), row.key), readers);
		MemoryContextSwitchTo(old);
		MemoryContextReset(scratch);
	}
	cvg_shelf_end(&scan);
	MemoryContextDelete(scratch);
	return n;
}

CvgDelay
cvg_harm_done(const CvgLostItem *item, Snapshot before)
{
	Snapshot	now = RegisterSnapshot(GetLatestSnapshot());
	CvgDelay	delay = {0};

	foreach_oid(root, cvg_command_is_settled(item->id) ? NIL : cvg_registered_tables())
	{
		char	   *stranded = cvg_shelf_has(CVG_QUARANTINE, root, PG_INT64_MIN, PG_INT64_MAX,
											 now) ?
			cvg_rows_unread_by(root, cvg_restorers(root, item)) :
			NULL;
		Readers		readers;

		if (stranded == NULL)
			continue;
		readers = readers_of(root, cvg_restorers(root, item));
		if (count_unread(root, &readers, now) > count_unread(root, &readers, before))
			delay = delay_for(REJECTS, item, root, stranded);
	}
	UnregisterSnapshot(now);
	return delay;
}
