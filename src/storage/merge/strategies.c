/*-------------------------------------------------------------------------
 *
 * strategies.c
 *	  Which columns have which strategy, and which they can have.
 *
 * A column's strategy is a last-write-wins register: it carries who set it,
 * and when.  A table's descriptor has all of them, so they reach a node before
 * the first change that was recorded under them.  The node compares the
 * descriptors of an entry with its own, and adopts what is newer before it
 * applies the entry (replication/apply/apply_strategies.c).  set_strategy() logs an entry
 * with nothing but the descriptor.
 *
 * No node waits for another, or needs to reach one.  Merging states does not
 * depend on strategies (core/row/rowcell.h); only what a row with several
 * values shows does, and that is recomputed here.  ShareRowExclusiveLock keeps
 * writers out meanwhile, and later ones use the new strategy.
 *
 * A node that does not replicate the table keeps what it knew, and adopts
 * nothing until it does and an entry names the table again.
 *
 * Nodes know a column by its name, and so does our catalog; the local column
 * number tells a renamed column from a dropped one.  A node that renames a
 * column announces its strategy under the new name, because a setting that
 * travels under the old name finds no such column on a node that was faster.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/dump.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/changed_values.h"
#include "storage/merge/merge_function.h"
#include "storage/merge/strategies.h"
#include "storage/merge/strategy.h"
#include "storage/merge/unit_value.h"
#include "storage/rows/restamp.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"
#include "utils/typcache.h"

/* Why the rows of a table are folded again. */
typedef enum FoldCause
{
	FOLD_SET_HERE,				/* by set_strategy(), which a row may make fail */
	FOLD_ADOPTED,				/* a strategy has changed, and no row may prevent that */
	FOLD_NEW_BOUNDS				/* the strategies are the same */
} FoldCause;

static void fold_tree(List *tree, FoldCause cause);

static void
write_row(Oid relid, const char *column, CvgSlice strategy, CvgSlice set_by, CvgStamp set_at)
{
	CvgStrategyRow row = {column, get_attnum(relid, column), strategy, set_by, set_at};

	cvg_strategies_delete(relid, column);
	cvg_column_strategy_insert(relid, &row);
	cvg_dump_label(relid, row.attnum, strategy, set_by, set_at);
	CommandCounterIncrement();
}

static void
invalidate(List *tree)
{
	foreach_oid(member, tree)
		CacheInvalidateRelcacheByRelid(member);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Which strategies a column can have
 *
 * Two things can make a strategy unfit: a new type for the column, and other
 * columns that come to move together with it.  Such DDL is refused, with a hint
 * on what to do first.  A change of type does not convert the values kept in row
 * states, so it is also refused if there are any that the new type cannot read.
 * ----------------------------------------------------------------
 */

void
cvg_strategy_unknown(const char *text)
{
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("unrecognized strategy \"%s\"", text),
			 errhint("Available strategies: lww, counter, max, min, set, list, union, jsonb_merge, "
					 "text, siblings, function:schema.name.")));
}

CvgStrategy *
cvg_strategy_parse(const char *text, Oid type, const char *column)
{
	Oid			base = getBaseType(type);
	CvgStrategy *s;

	if (!cvg_strategy_is_name(text))
		cvg_strategy_unknown(text);
	s = cvg_strategy_known(cvg_slice_cstring(text), base, CurrentMemoryContext);
	if (s->kind == CVG_STRATEGY_LWW && strcmp(text, "lww") != 0)
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("strategy \"%s\" cannot be used for column \"%s\" of type %s",
						text, column, format_type_be(type)),
				 errhint("Strategy counter requires smallint, integer, bigint, numeric, or "
						 "double precision; set and union require an array; jsonb_merge "
						 "requires jsonb; list requires an array or jsonb; text requires text "
						 "or varchar; balanced and manual require converge.bcounter.")));
	if ((s->kind == CVG_STRATEGY_MAX || s->kind == CVG_STRATEGY_MIN) &&
		!OidIsValid(lookup_type_cache(base, TYPECACHE_CMP_PROC)->cmp_proc))
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("strategy \"%s\" cannot be used for column \"%s\" because type %s has no "
						"ordering",
						text, column, format_type_be(type))));
	return s;
}

/* Like cvg_strategy_parse(), but raises no errors, and looks for the function. */
static bool
fits_type(CvgRel *rel, CvgSlice text, Oid type)
{
	Oid			base = getBaseType(type);
	CvgStrategy *s = cvg_strategy_known(text, base, CurrentMemoryContext);
	Oid			function;

	switch (s->kind)
	{
		case CVG_STRATEGY_LWW:
			return cvg_slice_eq(text, cvg_slice_cstring("lww"));
		case CVG_STRATEGY_MAX:
		case CVG_STRATEGY_MIN:
			return OidIsValid(lookup_type_cache(base, TYPECACHE_CMP_PROC)->cmp_proc);
		case CVG_STRATEGY_FUNCTION:
			function = cvg_find_merge_function(rel->rootid, s->function, &type);
			return OidIsValid(function) && get_func_rettype(function) == type;
		case CVG_STRATEGY_ROW_FUNCTION:
			return rel->desc->granularity == CVG_GRANULARITY_ROW;
		default:
			return true;
	}
}

bool
cvg_strategy_fits_unit(CvgRel *rel, int column, CvgStrategyKind kind)
{
	int			n = 0;

	if (kind == CVG_STRATEGY_LWW || kind == CVG_STRATEGY_SIBLINGS ||
		kind == CVG_STRATEGY_ROW_FUNCTION || cvg_strategy_is_of_rights(kind))
		return true;
	for (int i = 0; i < rel->desc->ncolumns; i++)
		n += rel->columns[i].unit == rel->columns[column].unit;
	return n == 1;
}

static bool
fits_unit(CvgRel *rel, int column, CvgSlice text)
{
	CvgStrategy *s = cvg_strategy_known(text, rel->columns[column].codec.base,
										CurrentMemoryContext);

	return cvg_strategy_is_of_rights(s->kind) ||
		(rel->columns[column].unit >= 0 && cvg_strategy_fits_unit(rel, column, s->kind));
}

/* Does a column's strategy still fit it? */
static bool
still_fits(CvgRel *rel, int column)
{
	CvgSlice	text = rel->desc->columns[column].strategy;

	return fits_unit(rel, column, text) && fits_type(rel, text, rel->columns[column].codec.type);
}

/*
 * A command of another node is not refused for a strategy.  That node had replaced it, or has not
 * heard of it and will not adopt it.  Nor is a command refused for a strategy that came with the
 * column's type, if "with_type" is set.
 */
static bool
gives_way(CvgRel *rel, int at, const char *column, bool with_type)
{
	const CvgColumn *col = &rel->desc->columns[at];
	Oid			relid = rel->relid;
	List	   *tree;

	if (!cvg_is_applying() &&
		!(with_type && cvg_slice_eq(col->set_by, cvg_slice_cstring(CVG_SET_BY_TYPE))))
		return false;
	tree = cvg_table_tree(relid, ShareRowExclusiveLock);
	cvg_strategies_delete(relid, column);
	invalidate(tree);
	fold_tree(tree, FOLD_ADOPTED);
	return true;
}

void
cvg_strategies_check_units(Relation root)
{
	CvgRel	   *rel = cvg_rel(root);

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const char *name;

		if (rel->columns[i].strategy == NULL ||
			cvg_strategy_fits_unit(rel, i, rel->columns[i].strategy->kind))
			continue;
		name = get_attname(rel->relid, rel->columns[i].attnum, false);

		/* a clock is of use without its strategy, but the other types are chosen for theirs */
		if (gives_way(rel, i, name, rel->columns[i].strategy->kind == CVG_STRATEGY_FUNCTION ||
					  cvg_has_dump_settings()))	/* a dump adds foreign keys last */
			continue;
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("column \"%s\" of table \"%s\" has strategy \"%s\" and cannot be merged "
						"together with other columns",
						name, RelationGetRelationName(root),
						cvg_slice_string(rel->desc->columns[i].strategy)),
				 errdetail("The columns would share a check constraint, a foreign key, or the "
						   "partition key."),
				 errhint("Use converge.set_strategy('%s', '%s', 'lww') first.",
						 RelationGetRelationName(root), name)));
	}
}

bool
cvg_type_is_readable(Oid from, Oid to)
{
	from = getBaseType(from);
	to = getBaseType(to);
	return from == to || (cvg_is_integer_type(from) && cvg_is_integer_type(to)) ||
		((from == TEXTOID || from == VARCHAROID) && (to == TEXTOID || to == VARCHAROID));
}

/* False: the state of this row has something encoded in the column's type. */
static bool
keeps_nothing(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	int			column = *(int *) arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgCellView view;

	if (!cvg_rowstate_cell(state, rel->units[rel->columns[column].unit], &view))
		return true;
	for (int i = 0; i < view.npairs; i++)
	{
		if (view.values[i].len > 0)
			return false;
	}
	return !view.counted;
}

/* Does any row, in any partition, keep values of the column? */
static bool
tree_keeps_values(Oid relid, int column)
{
	bool		found = false;

	foreach_oid(member, cvg_table_tree(relid, AccessExclusiveLock))
	{
		Relation	rel = table_open(member, NoLock);

		if (!found && rel->rd_rel->relkind == RELKIND_RELATION)
			found = !cvg_rel_each_row(cvg_rel(rel), rel, keeps_nothing, &column);
		table_close(rel, NoLock);
	}
	return found;
}

void
cvg_strategies_check_type(Oid relid, const char *column, Oid type)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);
	const char *table = get_rel_name(relid);
	int			at = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;

	/* how rights move is of no concern to another type */
	if (at >= 0 && rel->columns[at].crdt != NULL && rel->columns[at].strategy != NULL &&
		!fits_type(rel, rel->desc->columns[at].strategy, type))
	{
		cvg_strategies_delete(relid, column);
		invalidate(cvg_table_tree(relid, NoLock));
		return;
	}
	if (at < 0 || rel->columns[at].unit < 0 || !rel->has_strategies)
		return;
	if (rel->columns[at].strategy != NULL &&
		!fits_type(rel, rel->desc->columns[at].strategy, type) && !gives_way(rel, at, column, true))
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("column \"%s\" of table \"%s\" has strategy \"%s\", "
						"which cannot be used for type %s",
						column, table, cvg_slice_string(rel->desc->columns[at].strategy),
						format_type_be(type)),
				 errhint("Use converge.set_strategy('%s', '%s', 'lww') first.", table, column)));
	if (!cvg_type_is_readable(rel->columns[at].codec.type, type) && tree_keeps_values(relid, at))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot change column \"%s\" of table \"%s\" to type %s", column, table,
						format_type_be(type)),
				 errdetail("Row states store concurrent values or counter contributions in the old "
						   "type."),
				 errhint("Resolve conflicts with converge.resolve(). "
						 "For a counter, call converge.unreplicate() and converge.replicate() on "
						 "all nodes.")));
}

/* ----------------------------------------------------------------
 *		What rows show
 * ----------------------------------------------------------------
 */

/* A table whose rows are folded again, and the current row. */
typedef struct FoldRows
{
	CvgRel	   *rel;
	Relation	relation;
	CvgRestamp *restamp;
	FoldCause	cause;
	int64		nchanged;		/* rows of all partitions so far that a new strategy has changed */
	TupleTableSlot *slot;		/* NULL between rows */
	CvgSlice	state;
	CvgReplaced replaced;
	int			column;			/* being folded */
} FoldRows;

/* Compute the columns whose unit has several values in the current row. */
static void
fold_row(void *arg)
{
	FoldRows   *rows = arg;
	CvgRel	   *info = rows->rel;
	CvgFold		fold = {.rel = info,.state = rows->state,.slot = rows->slot};

	for (int i = 0; i < info->desc->ncolumns; i++)
	{
		CvgRelColumn *col = &info->columns[i];
		bool		was_null;
		bool		isnull;
		Datum		value;
		Datum		was;

		if (!cvg_strategy_folds(&fold, i) || cvg_strategy_keeps_former(&fold, i))
			continue;
		rows->column = i;
		value = cvg_strategy_fold(&fold, i, &isnull);
		value = cvg_invalid_fit(NULL, info, i, value, &isnull);
		was = slot_getattr(rows->slot, col->attnum, &was_null);
		if (was_null != isnull ||
			(!isnull && !cvg_datum_same(was, value, col->codec.typbyval, col->codec.typlen)))
			cvg_replaced_add(&rows->replaced, col->attnum, value, isnull);
	}
}

/*
 * The function that merges the values fails, or is not here yet: the row is quarantined
 * until they can be merged.
 */
static void
withdraw(FoldRows *rows, ErrorData *error)
{
	CvgInvalid  *invalid = NULL;
	CvgValue	none = {CVG_VALUE_NULL, {NULL, 0}};
	CvgKey		key;

	if (cvg_invalid_is_not(error->sqlerrcode))
		ReThrowError(error);
	cvg_invalid_add(&invalid, rows->rel, rows->column, none, error->message);
	cvg_key_of_row(rows->rel, rows->slot, rows->state, &key);
	cvg_quarantine_row(rows->relation, rows->rel, rows->slot, &key, rows->state, "value",
					   invalid->reason);
}

static void
row_error_context(void *arg)
{
	FoldRows   *context = arg;
	const CvgDescriptor *desc = context->rel->desc;
	StringInfoData key;

	if (context->slot == NULL)
		return;
	initStringInfo(&key);
	for (int i = 0; i < desc->nkeys; i++)
	{
		CvgRelColumn *col = &context->rel->columns[desc->keycols[i]];
		bool		isnull;
		Datum		value = slot_getattr(context->slot, col->attnum, &isnull);

		appendStringInfo(&key, "%s%s", i > 0 ? ", " : "",
						 OidOutputFunctionCall(cvg_type_row(col->codec.type).typoutput, value));
	}
	errcontext("recomputing a row of table \"%.*s.%.*s\" for its new strategy, key (%s)",
			   CVG_SLICE_ARGS(desc->schema), CVG_SLICE_ARGS(desc->table), key.data);
}

/* Only the fold, which may call users' functions, runs as the table's owner. */
static bool
fold_one(CvgRel *info, TupleTableSlot *slot, void *arg)
{
	FoldRows   *rows = arg;
	CvgSlice	state = cvg_rel_state(info, slot);
	ErrorData  *error = NULL;
	CvgAsOwner	outer;

	if (!cvg_rowstate_has_cells(state))
		return true;
	rows->slot = slot;
	rows->state = state;
	cvg_replaced_init(&rows->replaced, info);
	outer = cvg_as_owner(info->rootid, CVG_SETTINGS_IF_CODE);
	if (rows->cause != FOLD_SET_HERE)
		error = cvg_attempt(fold_row, rows);
	else
		fold_row(rows);
	if (error == NULL && rows->replaced.n > 0 && rows->cause != FOLD_NEW_BOUNDS &&
		++rows->nchanged <= CVG_LISTED_ROWS)
		cvg_record_changed_values(rows->relation, info, slot, state, &rows->replaced);
	cvg_as_owner_end(&outer);
	if (error != NULL)
		withdraw(rows, error);
	else if (rows->replaced.n > 0)
		cvg_restamp_row(rows->restamp, slot, state, &rows->replaced);
	rows->slot = NULL;
	return true;
}

/* Fold the rows of a table or partition. */
static void
fold_relation(Relation rel, FoldRows *rows)
{
	ErrorContextCallback callback = {error_context_stack, row_error_context, rows};

	rows->rel = cvg_rel(rel);
	rows->relation = rel;
	rows->restamp = cvg_restamp_begin(rel, rows->rel->state_attnum, false);
	error_context_stack = &callback;
	(void) cvg_rel_each_row(rows->rel, rel, fold_one, rows);
	error_context_stack = callback.previous;
	cvg_restamp_end(rows->restamp);
}

/* A quarantined row, for fold_quarantined_row(). */
typedef struct QuarantinedFold
{
	FoldRows   *rows;
	CvgShelved	shelved;
} QuarantinedFold;

/* Store the values in rows->replaced in a quarantined row, unless some of its own are unknown. */
static void
replace_quarantined(FoldRows *rows, const CvgShelved *row)
{
	CvgRel	   *rel = rows->rel;
	const CvgValue **values = cvg_image_values(rel, row->image,
											   cvg_image_definition(rel, row->image), row->state);
	CvgBuf		columns = cvg_new_buf();
	CvgBuf		image = cvg_new_buf();
	int			n = 0;

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		int			at = rows->replaced.n - 1;

		if (rel->desc->columns[i].flags & CVG_COL_GENERATED)
			continue;
		if (values[i] == NULL)
			return;
		while (at >= 0 && rows->replaced.attnums[at] != rel->columns[i].attnum)
			at--;
		cvg_put_varint(&columns, i);
		if (at >= 0)
			cvg_codec_put(&rel->columns[i].codec, rows->replaced.values[at],
						  rows->replaced.nulls[at], &columns);
		else
			cvg_put_value(&columns, values[i]->kind, values[i]->bytes.data, values[i]->bytes.len);
		n++;
	}
	cvg_image_start(&image, rel->desc->hash, n);
	cvg_put_bytes(&image, columns.data, columns.len);
	cvg_descriptor_store(rel->desc_bytes);
	cvg_quarantine_set_image(&row->tid, cvg_buf_slice(&image));
}

/* Fold a QuarantinedFold's row, and report the values that it loses.  A CvgAttemptFn. */
static void
fold_quarantined_row(void *arg)
{
	QuarantinedFold *q = arg;
	FoldRows   *rows = q->rows;
	CvgAsOwner	outer = cvg_as_owner(rows->rel->rootid, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_rel_codec_enter(rows->rel);

	rows->state = q->shelved.state;
	cvg_replaced_init(&rows->replaced, rows->rel);
	if (cvg_image_to_slot(rows->rel, q->shelved.image, rows->state, rows->slot))
		fold_row(rows);
	if (rows->replaced.n > 0 && ++rows->nchanged <= CVG_LISTED_ROWS)
		cvg_record_changed_values(rows->relation, rows->rel, rows->slot, rows->state,
								  &rows->replaced);
	if (rows->replaced.n > 0)
		replace_quarantined(rows, &q->shelved);
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
}

/* Fold the quarantined rows of a table.  One that cannot be folded now stays as it is. */
static void
fold_quarantined(Oid rootid, FoldRows *rows)
{
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge fold",
												  ALLOCSET_DEFAULT_SIZES);
	QuarantinedFold q = {rows};
	CvgShelfScan scan;

	cvg_shelf_lock_quarantined(rootid);
	rows->relation = table_open(rootid, NoLock);
	rows->rel = cvg_rel(rows->relation);
	rows->slot = MakeSingleTupleTableSlot(RelationGetDescr(rows->relation), &TTSOpsVirtual);
	cvg_shelf_begin(&scan, CVG_QUARANTINE, rootid, PG_INT64_MIN, PG_INT64_MAX, GetActiveSnapshot());
	while (cvg_shelf_next(&scan))
	{
		MemoryContext caller = MemoryContextSwitchTo(scratch);

		cvg_shelf_row(&scan, &q.shelved);
		if (cvg_rowstate_has_cells(q.shelved.state))
			cvg_rethrow_if_canceled(cvg_attempt(fold_quarantined_row, &q));
		ExecClearTuple(rows->slot);
		MemoryContextSwitchTo(caller);
		MemoryContextReset(scratch);
	}
	cvg_shelf_end(&scan);
	ExecDropSingleTupleTableSlot(rows->slot);
	table_close(rows->relation, NoLock);
	MemoryContextDelete(scratch);
}

/* Fold the rows of a table, which is the first of the tree, and warn of those that change. */
static void
fold_tree(List *tree, FoldCause cause)
{
	FoldRows	rows = {.cause = cause};

	/* users' functions need a snapshot, and a receiver has none yet */
	PushActiveSnapshot(GetLatestSnapshot());
	foreach_oid(member, tree)
	{
		Relation	rel = table_open(member, NoLock);

		if (rel->rd_rel->relkind == RELKIND_RELATION)
			fold_relation(rel, &rows);
		table_close(rel, NoLock);
	}
	if (cause != FOLD_NEW_BOUNDS &&
		cvg_shelf_has(CVG_QUARANTINE, linitial_oid(tree), PG_INT64_MIN, PG_INT64_MAX,
					  GetActiveSnapshot()))
		fold_quarantined(linitial_oid(tree), &rows);
	PopActiveSnapshot();
	if (rows.nchanged > 0)
		cvg_warn_of_changed_values(linitial_oid(tree), rows.nchanged);
}

void
cvg_strategies_refold(Oid relid)
{
	List	   *tree = cvg_table_tree(relid, ShareRowExclusiveLock);

	invalidate(tree);
	fold_tree(tree, FOLD_NEW_BOUNDS);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Setting and adopting
 * ----------------------------------------------------------------
 */

/* Tell the others what the strategies of a table are now. */
static void
announce(Relation table)
{
	CvgRel	   *rel = cvg_rel(table);

	cvg_xactlog_announce(rel->desc->hash, rel->desc_bytes);
}

/* All get one stamp, so of two nodes that do this at once, one wins for all columns. */
void
cvg_strategy_set(Relation rel, List *columns, const char *strategy)
{
	Oid			relid = RelationGetRelid(rel);
	List	   *tree = cvg_table_tree(relid, ShareRowExclusiveLock);
	CvgDb	   *db = cvg_db();
	const CvgDescriptor *desc = cvg_rel(rel)->desc;
	CvgStamp	stamp = cvg_xactlog_stamp(db);

	/* later than anything that is set now, whoever has set it */
	for (int i = 0; i < desc->ncolumns; i++)
	{
		if ((desc->columns[i].flags & CVG_COL_STRATEGY) && desc->columns[i].set_at >= stamp)
		{
			cvg_stamp_observe(db, desc->columns[i].set_at);
			stamp = cvg_xactlog_stamp(db);
		}
	}
	foreach_ptr(char, column, columns)
		write_row(relid, column, cvg_slice_cstring(strategy),
				  cvg_slice_cstring(db->replica_id), stamp);
	invalidate(tree);
	fold_tree(tree, FOLD_SET_HERE);
	announce(rel);
}

/*
 * Bring our catalog up to date with renamed and dropped columns; returns whether
 * one with a strategy was renamed.  All rows are deleted before any is inserted
 * again, since columns may have swapped names.
 */
static bool
follow_columns(Relation root)
{
	Oid			relid = RelationGetRelid(root);
	CvgStrategyRow *rows;
	int			n = cvg_column_strategies(relid, &rows);
	int			renamed = 0;

	for (int i = 0; i < n; i++)
	{
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(root), rows[i].attnum - 1);

		if (!att->attisdropped && strcmp(rows[i].column, NameStr(att->attname)) == 0)
			continue;
		cvg_strategies_delete(relid, rows[i].column);
		if (att->attisdropped)
			continue;
		rows[renamed] = rows[i];
		rows[renamed++].column = pstrdup(NameStr(att->attname));
	}
	for (int i = 0; i < renamed; i++)
		cvg_column_strategy_insert(relid, &rows[i]);
	return renamed > 0;
}

void
cvg_strategies_follow(Relation root)
{
	if (!follow_columns(root))
		return;
	invalidate(cvg_table_tree(RelationGetRelid(root), NoLock));
	(void) cvg_xactlog_stamp(cvg_db()); /* the bound that an entry of this transaction needs */
	announce(root);
}

/* Does a column of a table that is replicated again keep its strategy?  Tells the user. */
static bool
revives(CvgRel *rel, const CvgStrategyRow *row, const char *table)
{
	int			i = cvg_descriptor_column(rel->desc, cvg_slice_cstring(row->column));

	if (i >= 0 && rel->columns[i].strategy != NULL && still_fits(rel, i))
	{
		/* neither the default nor what the type brings is news */
		if (rel->columns[i].strategy->kind != CVG_STRATEGY_LWW &&
			!cvg_slice_eq(row->set_by, cvg_slice_cstring(CVG_SET_BY_TYPE)))
			ereport(NOTICE,
					(errmsg("column \"%s\" of table \"%s\" keeps its previous strategy \"%.*s\"",
							row->column, table, CVG_SLICE_ARGS(row->strategy))));
		return true;
	}
	ereport(NOTICE,
			(errmsg("dropping strategy \"%.*s\" because it can no longer be used for column \"%s\" "
					"of table \"%s\"",
					CVG_SLICE_ARGS(row->strategy), row->column, table)));
	return false;
}

/* A restored table carries its strategies, but our catalog has no rows for it. */
static void
take_from_dump(Relation root)
{
	Oid			relid = RelationGetRelid(root);
	TupleDesc	tupdesc = RelationGetDescr(root);
	CvgStrategyRow *known;

	if (cvg_column_strategies(relid, &known) > 0)
		return;
	for (int i = 0; i < tupdesc->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(tupdesc, i);
		CvgSlice	strategy;
		CvgSlice	set_by;
		CvgStamp	set_at;

		if (!att->attisdropped &&
			cvg_dump_read_label(relid, att->attnum, &strategy, &set_by, &set_at))
			write_row(relid, NameStr(att->attname), strategy, set_by, set_at);
	}
}

void
cvg_strategies_revive(Relation root)
{
	Oid			relid = RelationGetRelid(root);
	List	   *tree = cvg_table_tree(relid, NoLock);
	CvgStrategyRow *rows;
	CvgRel	   *rel;
	int			n;

	take_from_dump(root);
	(void) follow_columns(root);
	invalidate(tree);
	rel = cvg_rel(root);
	n = cvg_column_strategies(relid, &rows);
	for (int i = 0; i < n; i++)
	{
		if (!revives(rel, &rows[i], RelationGetRelationName(root)))
			cvg_strategies_delete(relid, rows[i].column);
	}
	invalidate(tree);
}

/* Has our column ever been what theirs is? */
static bool
was_like(CvgRel *rel, int column, const CvgColumn *theirs)
{
	int			n = 0;
	CvgPastColumn *past = cvg_history_columns(rel->rootid, &n);

	for (int i = 0; i < n; i++)
	{
		if (past[i].attnum == rel->columns[column].attnum &&
			Max(past[i].number, 1) == theirs->number && cvg_slice_eq(past[i].name, theirs->name) &&
			cvg_slice_eq(past[i].type_name, theirs->type_name))
			return true;
	}
	return false;
}

/* Does column i of another node's descriptor have a newer strategy than our column of that name? */
static bool
is_news(const CvgDescriptor *their_desc, int i, CvgRel *rel, CvgWhichColumns which)
{
	const CvgColumn *theirs = &their_desc->columns[i];
	int			at = cvg_descriptor_column_near(rel->desc, theirs->name, i);
	const CvgColumn *ours = at < 0 ? NULL : &rel->desc->columns[at];

	if (ours == NULL || !(theirs->flags & CVG_COL_STRATEGY) || ours->keypos > 0 ||
		(ours->flags & CVG_COL_GENERATED) ||
		((ours->flags & CVG_COL_MERGED) != 0) != cvg_is_rights_strategy(theirs->strategy))
		return false;
	if ((ours->flags & CVG_COL_STRATEGY) &&
		cvg_dot_cmp(theirs->set_at, theirs->set_by, ours->set_at, ours->set_by) <= 0)
		return false;
	if (!fits_unit(rel, at, theirs->strategy))
		return false;
	if (theirs->number == ours->number && cvg_slice_eq(theirs->type_name, ours->type_name))
		return true;

	/* it was set by a node that had yet to see our column change */
	if (was_like(rel, at, theirs))
		return fits_type(rel, theirs->strategy, rel->columns[at].codec.type);

	/* a column that had the name before ours passes nothing on */
	return which == CVG_COLUMNS_BY_NAME && theirs->number >= ours->number;
}

/* Our table that a descriptor is about, or InvalidOid. */
static Oid
described_table(const CvgDescriptor *theirs)
{
	return cvg_history_oid(theirs->schema, cvg_numbered_name(theirs->table, theirs->number));
}

bool
cvg_strategies_differ(const CvgDescriptor *theirs, CvgRel *ours, CvgWhichColumns which)
{
	if (ours == NULL || ours->desc->hash == theirs->hash)
		return false;
	for (int i = 0; i < theirs->ncolumns; i++)
	{
		if (is_news(theirs, i, ours, which))
			return true;
	}
	return false;
}

bool
cvg_strategies_newer(const CvgDescriptor *theirs, CvgWhichColumns which)
{
	Oid			relid = theirs->has_strategies ? described_table(theirs) : InvalidOid;

	return OidIsValid(relid) && cvg_strategies_differ(theirs, cvg_rel_by_oid(relid), which);
}

static void
adopt_column(Oid relid, const CvgColumn *col)
{
	char	   *name = cvg_slice_string(col->name);
	char	   *strategy = cvg_slice_string(col->strategy);

	/* a strategy that does not fit the column stops the peer's stream until it does */
	(void) cvg_strategy_parse(strategy, get_atttype(relid, get_attnum(relid, name)), name);
	if (col->set_at > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("strategy of column \"%s\" has a timestamp in the future", name),
				 errdetail("A peer reports that it was set at %s, "
						   "which is further ahead than converge.max_clock_skew allows.",
						   timestamptz_to_str(col->set_at))));
	cvg_stamp_observe(cvg_db(), col->set_at);
	write_row(relid, name, col->strategy, col->set_by, col->set_at);
}

void
cvg_strategies_adopt(const CvgDescriptor *theirs, CvgWhichColumns which)
{
	CvgRel	   *rel;
	Oid			relid;
	List	   *tree;

	if (!cvg_strategies_newer(theirs, which) || !OidIsValid(relid = described_table(theirs)))
		return;
	tree = cvg_lock_table_tree(relid, ShareRowExclusiveLock);
	rel = cvg_rel_by_oid(relid);
	if (!cvg_strategies_differ(theirs, rel, which))
		return;

	/* writing a label needs a snapshot, and callers have none between entries or messages */
	PushActiveSnapshot(GetTransactionSnapshot());
	for (int i = 0; i < theirs->ncolumns; i++)
	{
		if (is_news(theirs, i, rel, which))
			adopt_column(relid, &theirs->columns[i]);
	}
	PopActiveSnapshot();
	invalidate(tree);
	fold_tree(tree, FOLD_ADOPTED);
	CommandCounterIncrement();
}
