/*-------------------------------------------------------------------------
 *
 * references.c
 *	  Making the rows that refer to one row refer to another.
 *
 * converge.unite() and converge.restore() call cvg_redirect() for this, when they merge a duplicate
 * row into another, or insert a row again with another key.  A *mend* is one call of theirs, and
 * lists its changes in *steps*, one for each statement.
 *
 * A *move* is the change of all rows that refer by one foreign key.  A referring column can be part
 * of a key that others refer to, so we follow foreign keys as far as values change.  These tables
 * are then updated by one statement, at whose end the keys hold again.
 *
 * A referring row may have a *twin*: a row that has the unique value which it is about to get.  For
 * example, if user 7 is merged into user 3 and both have the role "member", then (7, member) has
 * the twin (3, member).  The references to the row are redirected to its twin, recursively, and the
 * row is deleted, and its values are merged into the twin (duplicate_values.c).
 *
 * No reference may be left behind.  Quarantined rows are taken along (quarantined_children.c).  We
 * refuse the work if a referring row could be out of reach: hidden by row-level security or by the
 * terms of a branch, newer than the transaction's snapshot, or kept from changing by a trigger.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "api/mend/duplicate_values.h"
#include "api/mend/quarantined_children.h"
#include "api/mend/references.h"
#include "api/mend/row_sql.h"
#include "api/mend/write_times.h"
#include "core/log/incarnation.h"
#include "node/catalog/changed_parents.h"
#include "node/catalog/terms.h"
#include "node/shmem/own_commits.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/loss/foreign_keys.h"
#include "storage/quarantine/branch_repairs.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* The rows that refer to some rows by one foreign key, and their new values. */
typedef struct Move
{
	const CvgForeignKey *key;	/* NULL for the row that the redirection begins with */
	Oid			relid;			/* the referring table */
	const char *refers;			/* SQL condition: row "c" refers to one of those rows */
	const char *condition;		/* SQL condition: it does, and is to be changed */
	char	  **values;			/* expressions by attribute number; NULL where a column stays */
	bool		gets_null;		/* one of them is null, so the rows would refer to nothing */
	List	   *path;			/* ids of the foreign keys that lead here */
	const char *means_from;		/* that of the CvgRedirect, if "condition" needs it */
	const char *may_mean_from;	/* likewise */
} Move;

/* All moves of one table.  A row may refer to the same row by several columns. */
typedef struct TableMove
{
	Oid			relid;			/* the referring table */
	char	   *condition;		/* SQL condition: row "c" belongs to one of the moves */
	char	  **values;			/* an expression for each column */
	Bitmapset  *changed;		/* the columns that a move sets */
	List	   *moves;			/* of Move */
} TableMove;

/* The state of one call of cvg_redirect(). */
typedef struct RedirectState
{
	CvgMend    *mend;
	const CvgRedirect *call;	/* its argument */
	int64		references;		/* how many have been changed or removed */
	List	   *uniting;		/* CvgRowTexts that are being merged into their twins, further up in
								 * the recursion */
} RedirectState;

static void redirect_rows(RedirectState *work, const CvgRedirect *redirect);

/* ----------------------------------------------------------------
 *		Planning
 * ----------------------------------------------------------------
 */

/*
 * Return the subquery "rows", restricted to the partition that a key refers to.  If the key refers
 * to the whole table, return it unchanged.
 */
static const char *
in_referenced_partition(const CvgForeignKey *key, const char *rows)
{
	char	   *bounds = key->declared_to == key->parent ? NULL :
		cvg_trusted_text("SELECT pg_get_partition_constraintdef($1)", "o", key->declared_to);

	return bounds != NULL ? psprintf("(SELECT * FROM %s p WHERE %s)", rows, bounds) : rows;
}

/*
 * Return a condition on a row "c", restricted to the partition on which a key is declared.  If the
 * key is declared on the whole table, return it unchanged.
 */
static const char *
in_referring_partition(const CvgForeignKey *key, const char *condition)
{
	const char *members = "0";

	if (key->declared_on == key->child)
		return condition;
	foreach_oid(member, cvg_table_tree(key->declared_on, RowExclusiveLock))
		members = psprintf("%s,%u", members, member);
	return psprintf("(%s AND c.tableoid OPERATOR(pg_catalog.=) ANY ('{%s}'::pg_catalog.oid[]))",
					condition, members);
}

/*
 * Return the move of the rows that refer by a key to the rows of "parent", which the subquery
 * "rows" selects.  NULL if none of the key's columns gets a new value, or if the key is on the path
 * to "parent" already.
 */
static Move *
follow_key(const CvgForeignKey *key, const Move *parent, const char *rows)
{
	Move	   *move = palloc_object(Move);
	const char *match = "true";
	const char *indexable = "true";	/* implied by "match", but can use an index within an OR */
	bool		changes = false;

	*move = (Move) {key, key->child,
					.values = palloc0(sizeof(char *) * (MaxHeapAttributeNumber + 1)),
					.path = lappend_oid(list_copy(parent->path), key->id)};
	rows = in_referenced_partition(key, rows);
	foreach_ptr(CvgKeyPair, pair, key->pairs)
	{
		const char *referring = cvg_column_name(key->child, pair->referring);
		const char *referred = psprintf("p.%s%s", cvg_column_name(key->parent, pair->referred),
										pair->as_text ? "::pg_catalog.text" : "");
		char	   *value = parent->values[pair->referred];

		move->values[pair->referring] = value;
		changes |= value != NULL;
		match = psprintf("%s AND c.%s %s %s", match, referring, pair->equals, referred);
		if (pair == linitial(key->pairs) || value != NULL)
			indexable = psprintf("%s AND c.%s %s ANY (ARRAY(SELECT %s FROM %s p))", indexable,
								 referring, pair->equals, referred, rows);
	}
	if (!changes || list_member_oid(parent->path, key->id))
		return NULL;
	move->refers = psprintf("(%s AND EXISTS (SELECT FROM %s p WHERE %s))", indexable, rows, match);
	move->condition = in_referring_partition(key, move->refers);
	return move;
}

/* Return the condition that rows "a" and "b" of a key's parent have equal values in a column. */
static char *
equality_sql(const CvgForeignKey *key, const CvgKeyPair *pair)
{
	const char *column = cvg_column_name(key->parent, pair->referred);

	return psprintf("a.%s %s b.%s", column,
					cvg_equals_operator(get_atttype(key->parent, pair->referred)), column);
}

/*
 * Does a visible row "b" of the key's parent have the same referenced values as the subquery "row",
 * and meet the condition "match"?
 */
static bool
visible_row_has_key(const CvgForeignKey *key, const char *row, const char *match)
{
	foreach_ptr(CvgKeyPair, pair, key->pairs)
		match = psprintf("%s AND %s", match, equality_sql(key, pair));
	return cvg_sql(psprintf("SELECT FROM %s a, %s b WHERE %s LIMIT 1", row,
							cvg_own_rows(key->declared_to), match), "") > 0;
}

/* Return SQL for the shop of a split table's row, or for its label if that names none. */
static char *
shop_sql(Oid relid, const char *alias)
{
	CvgAccess	access = cvg_table_access(relid);
	const char *by = psprintf("%s.%s", alias, cvg_column_name(relid, access.split_column));

	return access.is_label ? psprintf("COALESCE((%s::pg_catalog.text[])[1], %s)", by, by) :
		psprintf("%s::pg_catalog.text", by);
}

/*
 * If the subquery "row" and the visible row with its referenced values are of two shops that do not
 * see each other's, return the condition that a referring row "c" is of the first.  Otherwise NULL.
 */
static char *
of_same_shop(const CvgForeignKey *key, const char *row)
{
	CvgAccess	parent = cvg_table_access(key->parent);
	AttrNumber	child = cvg_table_access(key->child).split_column;

	if (parent.read != CVG_REACH_OWN || child == InvalidAttrNumber ||
		visible_row_has_key(key, row,
							equality_sql(key, &(CvgKeyPair) {.referred = parent.split_column})))
		return NULL;
	return psprintf("%s OPERATOR(pg_catalog.=) (SELECT %s FROM %s a) COLLATE pg_catalog.\"C\"",
					shop_sql(key->child, "c"), shop_sql(key->parent, "a"), row);
}

/*
 * Return the move of the rows that refer by a key directly to redirect->from, or NULL if they need
 * no change.  The server compares "from" and "to", since a column may be generated, or equal in
 * another spelling.
 */
static Move *
first_move(const CvgForeignKey *key, const CvgRedirect *redirect)
{
	const char *from = cvg_row_constant(redirect->from);
	const char *to = cvg_row_constant(redirect->to);
	Move		start = {.values = palloc0(sizeof(char *) * (redirect->from->natts + 1))};
	bool		gets_null = false;
	const char *same_shop;
	Move	   *move;

	foreach_ptr(CvgKeyPair, pair, key->pairs)
	{
		const char *column = cvg_column_name(key->parent, pair->referred);

		(void) cvg_sql(psprintf("SELECT (%s) IS TRUE, b.%s IS NULL FROM %s a, %s b",
								equality_sql(key, pair), column, from, to), "");
		if (!cvg_sql_bool(0, 1))
			start.values[pair->referred] = psprintf("(SELECT b.%s FROM %s b)", column, to);
		gets_null |= cvg_sql_bool(0, 2);
	}
	move = follow_key(key, &start, from);
	if (move == NULL)
		return NULL;
	move->gets_null = gets_null;
	if (redirect->means_from == NULL || !visible_row_has_key(key, from, "true"))
		return move;

	/* the rows of a local table do not record when they were written, so they keep their parent */
	if (!cvg_registration_find(key->child, NULL))
		return NULL;
	same_shop = of_same_shop(key, from);
	move->means_from = same_shop != NULL ? same_shop : redirect->means_from;
	move->may_mean_from = same_shop != NULL ? NULL : redirect->may_mean_from;
	move->condition = psprintf("(%s AND (SELECT %s FROM (SELECT converge.state(COALESCE(c.*)))"
							   " written (state)))", move->condition, move->means_from);
	return move;
}

/* Return the JSON of the values with which a child refers to "parent" by a key. */
static Datum
reference_json(const CvgForeignKey *key, const CvgRowTexts *parent)
{
	const char *members = NULL;
	bool		isnull;

	foreach_ptr(CvgKeyPair, pair, key->pairs)
		members = psprintf("%s%s, p.%s", members != NULL ? psprintf("%s, ", members) : "",
						   quote_literal_cstr(get_attname(key->child, pair->referring, false)),
						   cvg_column_name(key->parent, pair->referred));
	(void) cvg_sql(psprintf("SELECT pg_catalog.jsonb_build_object(%s) FROM %s p", members,
							cvg_row_constant(parent)), "");
	return SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, 1, &isnull);
}

/*
 * Have apply record the rows of a first move that are still on their way from the parent's writer
 * (node/catalog/changed_parents.h).  That is not needed if they will be reported as orphans.
 */
static void
note_for_late_children(const CvgMend *mend, const Move *move, const CvgRedirect *redirect)
{
	const CvgForeignKey *key = move->key;
	CvgRowTexts *former;

	if ((move->means_from == NULL && !list_member_ptr(mend->named_keys, key)) ||
		mend->writer.len == 0 || !cvg_registration_find(key->child, NULL) ||
		cvg_slice_eq(mend->writer, cvg_slice_cstring(cvg_db()->replica_id)))
		return;
	former = cvg_texts_new(key->child);
	foreach_ptr(CvgKeyPair, pair, key->pairs)
	{
		if (redirect->from->values[pair->referred] == NULL)
			return;
		former->known[pair->referring] = true;
		former->values[pair->referring] = redirect->from->values[pair->referred];
	}
	cvg_changed_parent_add(&(CvgChangedParent) {
		key->child, cvg_xactlog_stamp(cvg_db()), cvg_last_seq(cvg_db()),
		cvg_slice_string(cvg_incarnation_node(mend->writer)), cvg_texts_to_array(former),
		reference_json(key, redirect->to)
	});
	cvg_quarantine_version_bump(cvg_db());
}

/* Return the Moves of the rows that refer directly to a redirected row. */
static List *
first_moves(const CvgMend *mend, const CvgRedirect *redirect)
{
	List	   *moves = NIL;

	foreach_ptr(CvgForeignKey, key, cvg_keys_to(mend, redirect->from->relid))
	{
		Move	   *move = first_move(key, redirect);

		if (move == NULL)
			continue;
		note_for_late_children(mend, move, redirect);
		moves = lappend(moves, move);
	}
	return moves;
}

/* Append to a list of Moves those of the rows that refer to their rows, and return the list. */
static List *
add_indirect_moves(const CvgMend *mend, List *moves)
{
	/* the list grows while we walk it */
	for (int i = 0; i < list_length(moves); i++)
	{
		const Move *parent = list_nth(moves, i);
		const char *rows = psprintf("(SELECT c.* FROM %s c WHERE %s)", cvg_own_rows(parent->relid),
									parent->condition);

		CHECK_FOR_INTERRUPTS();
		foreach_ptr(CvgForeignKey, key, cvg_keys_to(mend, parent->relid))
		{
			Move	   *move = follow_key(key, parent, rows);

			moves = move != NULL ? lappend(moves, move) : moves;
		}
	}
	return moves;
}

/*
 * Combine the moves of one table into a TableMove, whose expressions set each column by the move
 * that applies to the row.
 */
static TableMove *
gather_moves(Oid relid, List *moves)
{
	Relation	rel = table_open(relid, AccessShareLock);
	TableMove  *table = palloc_object(TableMove);

	*table = (TableMove) {relid, "false", palloc0(sizeof(char *) * (MaxHeapAttributeNumber + 1))};
	cvg_foreach_column(att, rel)
		table->values[att->attnum] = psprintf("c.%s", quote_identifier(NameStr(att->attname)));
	foreach_ptr(Move, move, moves)
	{
		if (move->relid != relid)
			continue;
		table->moves = lappend(table->moves, move);
		table->condition = psprintf("%s OR %s", table->condition, move->condition);
		for (int i = 1; i <= RelationGetNumberOfAttributes(rel); i++)
		{
			if (move->values[i] == NULL)
				continue;
			table->values[i] = psprintf("CASE WHEN %s THEN %s::%s ELSE %s END", move->condition,
										move->values[i], cvg_base_type_name(relid, i),
										table->values[i]);
			table->changed = bms_add_member(table->changed, i);
		}
	}
	table_close(rel, NoLock);
	return table;
}

/* Return a TableMove for each table that has moves, in their order. */
static List *
plan_tables(List *moves)
{
	List	   *relids = NIL;
	List	   *tables = NIL;

	foreach_ptr(Move, move, moves)
		relids = list_append_unique_oid(relids, move->relid);
	foreach_oid(relid, relids)
		tables = lappend(tables, gather_moves(relid, moves));
	return tables;
}

/* ----------------------------------------------------------------
 *		References that would be left behind
 * ----------------------------------------------------------------
 */

/* Return why the quarantined rows of a move could not be taken along, or NULL. */
static const char *
why_quarantined_stay(const Move *move)
{
	if (!cvg_class_ownercheck(move->relid, GetUserId()))
		return "Only the owner of its table can change a quarantined row.";
	if (move->key->declared_on != move->relid)
		return "Its foreign key is that of a partition, and it is in none.";
	return move->gets_null ? "The row that stays has a null in a referenced column." : NULL;
}

/* ERROR, for this reason, if a quarantined row is among those of a move. */
static void
check_none_quarantined(const Move *move, const char *reason)
{
	Bitmapset  *referring = NULL;
	const char *columns = "";
	CvgTrusted	caller;
	char	   *rows;

	Assert(move->key != NULL);
	if (!cvg_shelf_maybe_quarantined(move->relid, NULL))
		return;
	caller = cvg_trusted_begin();

	/* the quarantined rows of the table, as a JSON array */
	rows = MemoryContextStrdup(caller.mcxt, cvg_quarantine_shown(move->relid));
	cvg_trusted_end(&caller);
	foreach_ptr(CvgKeyPair, pair, move->key->pairs)
		referring = bms_add_member(referring, pair->referring);
	for (int i = -1; (i = bms_next_member(referring, i)) >= 0;)
		columns = psprintf("%s%s%s %s", columns, columns[0] != '\0' ? ", " : "",
						   cvg_column_name(move->relid, i), cvg_base_type_name(move->relid, i));
	if (cvg_sql(psprintf("SELECT FROM pg_catalog.jsonb_to_recordset($1::pg_catalog.jsonb) c (%s)"
						 " WHERE %s LIMIT 1", columns, move->refers), "s", rows) > 0)
		cvg_report_child_stays(move->relid, move->key->parent, reason);
}

/* Does any row match a move?  This uses the latest snapshot, whatever the isolation level. */
static bool
has_rows(const Move *move)
{
	SPIPlanPtr	plan = cvg_spi_prepare(psprintf("SELECT FROM %s c WHERE %s LIMIT 1",
												cvg_own_rows(move->relid), move->condition),
									   0, NULL, 0);

	if (plan == NULL ||
		SPI_execute_snapshot(plan, NULL, NULL, GetLatestSnapshot(), InvalidSnapshot, false, true,
							 0) != SPI_OK_SELECT)
		elog(ERROR, "could not look for referring rows");
	return SPI_processed > 0;
}

/* ERROR unless all rows of a move can be seen, and can be given their new parent. */
static void
check_move(const Move *move)
{
	cvg_mend_check_table(move->relid);
	cvg_check_reads_references(move->key);
	if (move->gets_null && has_rows(move))
		ereport(ERROR,
				(errcode(ERRCODE_FOREIGN_KEY_VIOLATION),
				 errmsg("rows of table \"%s\" cannot refer to the row that stays in table \"%s\"",
						get_rel_name(move->relid), get_rel_name(move->key->parent)),
				 errdetail("The row that stays has a null in a referenced column."),
				 errhint("Set that column to a value first.")));
	if (why_quarantined_stay(move) != NULL)
		check_none_quarantined(move, why_quarantined_stay(move));
}

/* ERROR if rows still refer to the redirected row after the UPDATE. */
static void
check_none_left(const Move *move)
{
	if (has_rows(move))
		ereport(ERROR,
				(errcode(IsolationUsesXactSnapshot() ? ERRCODE_T_R_SERIALIZATION_FAILURE :
						 ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("could not update all rows of table \"%s\" that refer to the row",
						get_rel_name(move->relid)),
				 errdetail("A trigger has prevented the update, or the rows were written "
						   "concurrently.")));
}

/* ----------------------------------------------------------------
 *		Twins
 * ----------------------------------------------------------------
 */

/*
 * Is a row already being merged into its twin, further up in the recursion?  Rows can refer to each
 * other in a cycle.
 */
static bool
is_being_united(const RedirectState *work, const CvgRowTexts *row)
{
	foreach_ptr(CvgRowTexts, other, work->uniting)
	{
		bool		same = other->relid == row->relid;

		for (int i = 1; i <= row->natts && same; i++)
			same = cvg_texts_agree(row, other, i);
		if (same)
			return true;
	}
	return false;
}

/*
 * Merge a row into its twin: redirect its references to the twin, delete it, and record the loss.
 * "index" is the unique index in which the row would collide with the twin; the row is found there
 * by its present values.
 */
static void
unite_twin(RedirectState *work, const TableMove *table, const CvgUniqueIndex *index,
		   CvgRowTexts *row, const CvgRowTexts *twin)
{
	const char *rows = cvg_own_rows(row->relid);
	CvgUnitedPair pair = {row, twin, index, .redirected = table->changed};

	work->references++;
	if (is_being_united(work, row))
		return;
	if (work->mend->takes_latest)
		pair.state = cvg_visible_state(row, index);
	work->uniting = lappend(work->uniting, row);
	redirect_rows(work, &(CvgRedirect) {row, twin});
	work->uniting = list_delete_last(work->uniting);
	if (cvg_sql(psprintf("DELETE FROM %s c USING %s q, LATERAL (SELECT tableoid, ctid FROM %s"
						 " WHERE %s) w WHERE " CVG_SAME_ROW, rows, cvg_row_constant(row), rows,
						 cvg_same_value_sql(index, 0)), "") == 0)
		return;
	(void) cvg_merge_duplicate(work->mend, &pair, CVG_MEND_DELETE);
}

/*
 * Find the rows of a table whose new values would collide in a unique index, and merge each into
 * the row that it would collide with.
 */
static void
unite_twins(RedirectState *work, const TableMove *table)
{
	const char *rows = cvg_own_rows(table->relid);

	foreach_ptr(CvgUniqueIndex, index, cvg_unique_indexes(table->relid))
	{
		SPITupleTable *twins;

		/*
		 * c is a row to be changed, q its new version, and w another row with the same value as q
		 */
		(void) cvg_sql(psprintf("SELECT COALESCE(c.*), w.found FROM %s c, LATERAL %s q,"
								" LATERAL (SELECT tableoid, ctid, COALESCE(w.*) AS found FROM %s w"
								" WHERE %s) w WHERE (%s) AND NOT (" CVG_SAME_ROW ")", rows,
								cvg_row_source(table->relid, table->values), rows,
								cvg_same_value_sql(index, 0), table->condition), "");
		twins = SPI_tuptable;
		for (uint64 i = 0; i < twins->numvals; i++)
			unite_twin(work, table, index, cvg_result_row(table->relid, twins, i, 1),
					   cvg_result_row(table->relid, twins, i, 2));
	}
}

/* ----------------------------------------------------------------
 *		Moving
 * ----------------------------------------------------------------
 */

/*
 * Lock the rows of a table that are to be changed, and return the number of their references.  A
 * row that belongs to two moves counts twice.
 */
static int64
lock_rows(const TableMove *table)
{
	int64		references = 0;

	foreach_ptr(Move, move, table->moves)
	{
		(void) cvg_sql(psprintf("SELECT pg_catalog.count(*) FROM (SELECT FROM %s c WHERE %s"
								" FOR NO KEY UPDATE OF c) locked", cvg_own_rows(table->relid),
								move->condition), "");
		references += cvg_sql_int64(0, 1);
	}
	return references;
}

/* Return the UPDATE for the moves of a table. */
static CvgUpdate *
make_update(const TableMove *table)
{
	CvgUpdate  *update = palloc_object(CvgUpdate);

	*update = (CvgUpdate) {
		table->relid, table->changed, table->values,
		psprintf("SELECT c.tableoid, c.ctid, COALESCE(c.*) AS old_row FROM %s c WHERE %s",
				 cvg_own_rows(table->relid), table->condition),
		table->condition
	};
	return update;
}

/* Return the CvgChilds of a list of Moves.  Call before the UPDATE, which changes their parents. */
static List *
quarantined_children(List *moves)
{
	List	   *children = NIL;

	foreach_ptr(Move, move, moves)
	{
		if (!cvg_shelf_maybe_quarantined(move->relid, NULL) || why_quarantined_stay(move) != NULL ||
			!cvg_registration_find(move->relid, NULL))
			continue;
		if (move->may_mean_from != NULL &&
			cvg_find_children(NIL, move->key, move->refers,
							  psprintf("%s AND NOT (%s)", move->may_mean_from, move->means_from),
							  move->values) != NIL)
			cvg_report_child_stays(move->relid, move->key->parent,
								   "It was written after the conflict, "
								   "so it could mean either row.");
		children = cvg_find_children(children, move->key, move->refers, move->means_from,
									 move->values);
	}
	return children;
}

/* Change a quarantined row, and then the references to it. */
static void
take_along(RedirectState *work, const CvgChild *child)
{
	const CvgMendChange *change = cvg_take_along(work->mend, child);

	if (change == NULL)
		return;
	work->references++;
	redirect_rows(work, &(CvgRedirect) {change->old_row, change->new_row, work->call->means_from,
										work->call->may_mean_from});
}

/* Check a list of Moves, and carry them out: with one statement, and then in the quarantine. */
static void
move_rows(RedirectState *work, List *moves)
{
	List	   *tables = plan_tables(moves);
	List	   *updates = NIL;
	List	   *children;

	foreach_ptr(Move, move, moves)
		check_move(move);
	foreach_ptr(TableMove, table, tables)
		unite_twins(work, table);
	foreach_ptr(TableMove, table, tables)
	{
		int64		references = lock_rows(table);

		work->references += references;
		if (references > 0)
			updates = lappend(updates, make_update(table));
	}
	children = quarantined_children(moves);
	cvg_mend_update(work->mend, updates);

	/*
	 * check the direct references; for indirect ones, the server's own check finds a row that was
	 * left
	 */
	foreach_ptr(Move, move, moves)
	{
		if (list_length(move->path) == 1)
			check_none_left(move);
	}
	foreach_ptr(CvgChild, child, children)
		take_along(work, child);
}

/*
 * Redirect all references to one row, which is the row of the call or, recursively, a row that has
 * a twin.  Each owner of referring tables gets a statement, which includes the tables behind them.
 */
static void
redirect_rows(RedirectState *work, const CvgRedirect *redirect)
{
	List	   *left = first_moves(work->mend, redirect);

	Assert(redirect->from->relid == redirect->to->relid);
	check_stack_depth();
	while (left != NIL)
	{
		Oid			relid = ((Move *) linitial(left))->relid;
		CvgAsOwner	outer = cvg_act_on(&work->mend->caller, relid);
		List	   *moves = NIL;

		foreach_ptr(Move, move, left)
		{
			if (cvg_table_owner(move->relid) == cvg_table_owner(relid))
				moves = lappend(moves, move);
		}
		left = list_difference_ptr(left, moves);
		move_rows(work, add_indirect_moves(work->mend, moves));
		cvg_act_end(&outer);
	}
}

int64
cvg_redirect(CvgMend *mend, const CvgRedirect *redirect)
{
	RedirectState work = {mend, redirect};

	redirect_rows(&work, redirect);
	return work.references;
}
