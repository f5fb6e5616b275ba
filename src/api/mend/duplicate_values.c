/*-------------------------------------------------------------------------
 *
 * duplicate_values.c
 *	  Merging the values of a duplicate row into the row that stays.
 *
 * The two rows are treated much like two inserts of one key: counts add up, and sets are joined.
 * But they share no history, so an ordinary UPDATE of the kept row does it.  Where no strategy or
 * type says how to merge a column, the kept row keeps its value; or, for unite_latest(), it gets
 * the value that was written later (write_times.h).
 *
 * Several nodes may unite the same rows.  So a count is added in the name of the duplicate, and not
 * of the node: as an item of a strategy (united_counts.h), or under a replica id of its own.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/xact.h"
#include "api/mend/duplicate_cells.h"
#include "api/mend/duplicate_values.h"
#include "api/mend/write_times.h"
#include "core/crdt/crdt.h"
#include "core/row/rowstate.h"
#include "executor/executor.h"
#include "node/catalog/losses.h"
#include "node/sql/sql.h"
#include "optimizer/optimizer.h"
#include "rewrite/rewriteHandler.h"
#include "storage/log/attach.h"
#include "storage/loss/column_roles.h"
#include "storage/loss/foreign_keys.h"
#include "storage/merge/json_paths.h"
#include "storage/merge/strategy.h"
#include "storage/merge/united_counts.h"
#include "storage/table/invalid_value.h"
#include "storage/table/user_tables.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"

/* The merge of one duplicate. */
typedef struct RowMerge
{
	CvgMend    *mend;
	const CvgUnitedPair *duplicate;
	Relation	relation;
	CvgRel	   *rel;			/* NULL if the table is not replicated */
	const CvgRowTexts *kept;	/* as it is now, and locked */
	CvgRowTexts *plain;			/* values without history, by which the UPDATE can be undone */
	char	  **values;			/* the expressions of the UPDATE, by attribute number */
	Bitmapset  *changed;
	bool		is_lossy;		/* some value of the removed row is not in the result */
	CvgUniting	uniting;		/* without a table if counts are added in the name of the node */
	const CvgRowTexts *result;	/* the kept row after the UPDATE */
	CvgStamp   *kept_times;		/* from cvg_write_times(); NULL unless later values win */
	CvgStamp   *removed_times;
	CvgSlice	kept_state;		/* empty if it has none */
	bool		was_repaired;	/* the last write of the kept row was an earlier merge */
} RowMerge;

/* Have the UPDATE set a column to an expression. */
static void
assign(RowMerge *m, AttrNumber attnum, char *expression)
{
	m->values[attnum] = expression;
	m->changed = bms_add_member(m->changed, attnum);
}

/* Return the value of a column in a row as a Datum of its base type. */
static NullableDatum
datum_of(CvgRelColumn *col, const CvgRowTexts *row)
{
	const char *text = row->values[col->attnum];

	return (NullableDatum) {text != NULL ? cvg_codec_parse(&col->codec, text) : 0, text == NULL};
}

/* Have the UPDATE set a column to a value, unless the kept row has that already. */
static void
assign_datum(RowMerge *m, const CvgRelColumn *col, NullableDatum value)
{
	CvgRowTexts *row = cvg_texts_copy(m->kept);

	cvg_texts_set(row, get_attname(row->relid, col->attnum, false), col->codec.base, value.value,
				  value.isnull);
	if (!cvg_texts_agree(row, m->kept, col->attnum))
		assign(m, col->attnum, cvg_value_constant(row, col->attnum));
}

/*
 * Return an expression for what the removed row adds to a count.  "reader" is a function that turns
 * the column into a number, or empty.
 */
static char *
count_to_add(const RowMerge *m, AttrNumber attnum, const char *reader)
{
	const CvgRowTexts *earlier = m->duplicate->earlier;
	char	   *count = psprintf("%s(%s)", reader,
								 cvg_value_constant(m->duplicate->removed, attnum));

	return earlier == NULL || earlier->values[attnum] == NULL ? count :
		psprintf("(%s OPERATOR(pg_catalog.-) %s(%s))", count, reader,
				 cvg_value_constant(earlier, attnum));
}

/* Is one path equal to another, or above it? */
static bool
is_prefix(CvgSlice prefix, CvgSlice path)
{
	return prefix.len <= path.len && memcmp(prefix.data, path.data, prefix.len) == 0;
}

/*
 * Add to the document of row "first" the values of row "second" at paths where it has nothing.
 * Below, these are called kept and removed.
 */
static void
merge_documents(RowMerge *m, CvgRelColumn *col, const CvgRowTexts *first, const CvgRowTexts *second)
{
	CvgLeaves	kept;
	CvgLeaves	removed;
	CvgLeaves	all;
	int			next = 0;		/* the first kept leaf that is not before the removed one */

	if (!cvg_json_leaves(datum_of(col, first), &kept) ||
		!cvg_json_leaves(datum_of(col, second), &removed))
	{
		assign_datum(m, col, datum_of(col, first));
		m->is_lossy = true;
		return;
	}
	all = (CvgLeaves) {0, palloc(sizeof(CvgLeaf) * (kept.n + removed.n + 1))};
	for (int i = 0; i < removed.n; i++)
	{
		const CvgLeaf *leaf = &removed.leaves[i];

		while (next < kept.n && cvg_leaf_cmp(&kept.leaves[next], leaf) < 0)
			all.leaves[all.n++] = kept.leaves[next++];
		if (next < kept.n && is_prefix(leaf->path, kept.leaves[next].path))
			m->is_lossy |= !leaf->empty && (cvg_leaf_cmp(leaf, &kept.leaves[next]) != 0 ||
											!cvg_slice_eq(leaf->value, kept.leaves[next].value));
		else if (next > 0 && is_prefix(kept.leaves[next - 1].path, leaf->path))
			m->is_lossy = true;
		else
			all.leaves[all.n++] = *leaf;
	}
	while (next < kept.n)
		all.leaves[all.n++] = kept.leaves[next++];
	assign_datum(m, col, cvg_json_document(&all));
}

/* Merge a column by its strategy.  The removed row has a value in it. */
static void
merge_by_strategy(RowMerge *m, int column)
{
	CvgRelColumn *col = &m->rel->columns[column];
	const CvgRowTexts *removed = m->duplicate->removed;
	CvgStrategyKind kind = cvg_unit_strategy(m->rel, col->unit)->kind;

	if (kind == CVG_STRATEGY_COUNTER)
		assign(m, col->attnum, psprintf("COALESCE(c.%s, '0') OPERATOR(pg_catalog.+) %s",
										cvg_column_name(removed->relid, col->attnum),
										count_to_add(m, col->attnum, "")));
	else if (kind == CVG_STRATEGY_LWW || cvg_texts_agree(removed, m->kept, col->attnum))
		return;
	else if (kind == CVG_STRATEGY_SIBLINGS || kind == CVG_STRATEGY_ROW_FUNCTION)
		m->is_lossy = true;
	else if ((kind == CVG_STRATEGY_JSONB_MERGE || kind == CVG_STRATEGY_TEXT ||
			  kind == CVG_STRATEGY_LIST) && m->kept->values[col->attnum] == NULL)
		assign(m, col->attnum, cvg_value_constant(removed, col->attnum));
	else if (kind == CVG_STRATEGY_TEXT || kind == CVG_STRATEGY_LIST)
		m->is_lossy = true;		/* two rows have no edits in common */
	else if (kind == CVG_STRATEGY_JSONB_MERGE)
		merge_documents(m, col, m->kept, removed);
	else
	{
		NullableDatum both[2] = {datum_of(col, m->kept), datum_of(col, removed)};

		assign_datum(m, col, cvg_strategy_combine(m->rel, column, both, lengthof(both)));
	}
}

/* Return the plain value of a CRDT column in a row as text; NULL for a null. */
static char *
plain_text(const CvgRowTexts *row, AttrNumber attnum)
{
	(void) cvg_sql(psprintf("SELECT converge.value(%s)", cvg_value_constant(row, attnum)), "");
	return cvg_sql_text(0, 1);
}

/*
 * Return an expression that adds the count of the removed row to a column of a counter type.  The
 * rights to it go to the node that holds most rights to the removed row, on which all nodes agree.
 */
static char *
add_to_counter(const RowMerge *m, const CvgRelColumn *col)
{
	const char *name = cvg_column_name(m->kept->relid, col->attnum);
	char	   *count = plain_text(m->duplicate->removed, col->attnum);
	char	   *id = psprintf("~united.%016llx", (unsigned long long) m->uniting.duplicate);
	char	   *part = psprintf("%s {%s sum %s@" INT64_FORMAT "}", count, id, count,
								m->uniting.version);

	if (!OidIsValid(m->uniting.rootid) ||
		(m->uniting.continues && strstr(m->kept->values[col->attnum], id) == NULL) ||
		(col->crdt->tag == CVG_CRDT_BCOUNTER && strtoi64(count, NULL, 10) <= 0))
		return psprintf("c.%s OPERATOR(converge.+) %s", name,
						count_to_add(m, col->attnum, "converge.value"));
	if (col->crdt->tag == CVG_CRDT_BCOUNTER)
	{
		(void) cvg_sql(psprintf("SELECT * FROM converge.rights(%s) ORDER BY 2 DESC, 1",
								cvg_value_constant(m->duplicate->removed, col->attnum)), "");
		part = psprintf("%s {%s total +%s -0 >%s %s @" INT64_FORMAT "}", count, id, count,
						cvg_sql_text(0, 1), count, m->uniting.version);
	}
	return psprintf("converge.merge(c.%s, %s::converge.%s)", name, quote_literal_cstr(part),
					col->crdt->name);
}

/*
 * Merge a column by its CRDT type.  The removed row has a value in it.  If one node has written
 * both rows, merge() takes one write for the successor of the other.  So counts and elements are
 * added instead, and the merge of a type that has several parts is reported.
 */
static void
merge_by_type(RowMerge *m, const CvgRelColumn *col)
{
	const char *name = cvg_column_name(m->kept->relid, col->attnum);
	char	   *removed = cvg_value_constant(m->duplicate->removed, col->attnum);
	int			tag = col->crdt->tag;
	bool		is_set = tag >= CVG_CRDT_GSET && tag <= CVG_CRDT_RWSET;
	bool		has_parts = tag == CVG_CRDT_MVREG || tag == CVG_CRDT_ORMAP ||
		tag == CVG_CRDT_CART || tag == CVG_CRDT_DOCUMENT;

	if (m->kept->values[col->attnum] == NULL)
		assign(m, col->attnum, removed);
	else if (tag >= CVG_CRDT_GCOUNTER && tag <= CVG_CRDT_BCOUNTER)
		assign(m, col->attnum, add_to_counter(m, col));
	else if (is_set)
		assign(m, col->attnum, psprintf("c.%s OPERATOR(converge.+) converge.value(%s)", name,
										removed));
	else if ((tag != CVG_CRDT_ORMAP && tag != CVG_CRDT_DOCUMENT) ||
			 strcmp(plain_text(m->kept, col->attnum),
					plain_text(m->duplicate->removed, col->attnum)) != 0)
	{
		assign(m, col->attnum, psprintf("converge.merge(c.%s, %s)", name, removed));
		m->is_lossy |= has_parts;
	}
	if (tag == CVG_CRDT_PNCOUNTER || tag == CVG_CRDT_ORSET || tag == CVG_CRDT_RWSET)
		m->plain->values[col->attnum] = plain_text(m->kept, col->attnum);
}

/*
 * Is a value a timestamp that has passed in some time zone?  Two rows that were made apart differ
 * in those.
 */
static bool
is_past_time(Oid type, char *value)
{
	return (type == TIMESTAMPOID || type == TIMESTAMPTZOID) &&
		DatumGetTimestampTz(OidInputFunctionCall(F_TIMESTAMPTZ_IN, value, InvalidOid, -1)) <
		GetCurrentTimestamp() + USECS_PER_DAY;
}

/* Decide what becomes of one column in which the removed row has a value. */
static void
merge_column(RowMerge *m, Form_pg_attribute att)
{
	const CvgRowTexts *removed = m->duplicate->removed;
	int			column = m->rel == NULL ? -1 :
		cvg_descriptor_column(m->rel->desc, cvg_slice_cstring(NameStr(att->attname)));
	const CvgRelColumn *col = column >= 0 ? &m->rel->columns[column] : NULL;

	if (col != NULL && col->crdt != NULL)
		merge_by_type(m, col);
	else if (col != NULL && col->unit >= 0 && cvg_unit_strategy(m->rel, col->unit) != NULL)
		merge_by_strategy(m, column);
	else if (!cvg_texts_agree(removed, m->kept, att->attnum))
		m->is_lossy |= !is_past_time(getBaseType(att->atttypid), removed->values[att->attnum]);
}

/* ----------------------------------------------------------------
 *		Letting the later values win
 * ----------------------------------------------------------------
 */

/*
 * Return the columns that stay even if the removed row has a later value: those to which references
 * were just redirected, and those in which it refers to itself or to another removed row.
 */
static Bitmapset *
fixed_columns(const RowMerge *m)
{
	const CvgRowTexts *removed = m->duplicate->removed;
	Bitmapset  *fixed = bms_copy(m->duplicate->redirected);

	foreach_ptr(CvgForeignKey, key, cvg_keys_to(m->mend, removed->relid))
	{
		foreach_ptr(CvgKeyPair, pair, key->pairs)
		{
			const char *own = removed->values[pair->referred];

			fixed = bms_add_member(fixed, pair->referred);
			if (key->child == key->parent && own != NULL &&
				removed->values[pair->referring] != NULL &&
				strcmp(own, removed->values[pair->referring]) == 0)
				fixed = bms_add_member(fixed, pair->referring);
		}
	}
	return fixed;
}

/* Could the two rows have existed side by side, because it was not their inserts that collided? */
static bool
have_lived_apart(const RowMerge *m)
{
	CvgSlice	states[] = {m->kept_state, m->duplicate->state};
	const Bitmapset *columns = m->duplicate->index->columns;
	CvgSlice	writers[2] = {0};

	for (int i = 0; i < m->rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &m->rel->columns[i];

		for (int side = 0; side < 2 && col->unit >= 0 && bms_is_member(col->attnum, columns);
			 side++)
		{
			CvgDot		dot = cvg_rowstate_unit_dot(states[side], m->rel->units[col->unit]);

			if (dot.stamp != cvg_rowstate_born_at(states[side]))
				return true;
			writers[side] = dot.replica;
		}
	}
	return writers[0].len > 0 && cvg_slice_eq(writers[0], writers[1]);
}

/* Return a set, document, list or text of both rows. */
static CvgCellPairing
pairing_of(const RowMerge *m, CvgRelColumn *col)
{
	return (CvgCellPairing) {m->rel, col->unit,
							 cvg_strategy_shape(cvg_unit_strategy(m->rel, col->unit)),
							 .states = {m->kept_state, m->duplicate->state},
							 .values = {datum_of(col, m->kept),
										datum_of(col, m->duplicate->removed)},
							 .was_merged = {m->was_repaired, m->duplicate->earlier != NULL}};
}

/* Merge such a column by the edits of both rows.  Returns false if it cannot. */
static bool
merge_edits(RowMerge *m, CvgRelColumn *col, CvgCellPairing *pair)
{
	if (m->kept_state.len == 0)
		return false;
	pair->rows[CVG_OURS] = cvg_row_hash(m->kept, m->kept_state);
	pair->rows[CVG_THEIRS] = cvg_row_hash(m->duplicate->removed, m->duplicate->state);
	pair->lived_apart = have_lived_apart(m);
	if (!cvg_merge_duplicate_cells(pair))
		return false;
	assign_datum(m, col, pair->merged);
	m->is_lossy |= pair->has_clashed;
	return true;
}

/*
 * Merge two different values of such a column as if each had just been inserted.  That may undo an
 * edit, so it is reported.  Returns false where unite() does the same.
 */
static bool
merge_parts(RowMerge *m, CvgRelColumn *col, CvgCellPairing *pair)
{
	const CvgRowTexts *removed = m->duplicate->removed;
	const CvgRowTexts *before = m->duplicate->earlier;
	AttrNumber	attnum = col->attnum;

	/* an edit leaves the time of its unit alone, so the last writes of the rows decide */
	bool		is_later = m->removed_times[m->rel->nunits] > m->kept_times[m->rel->nunits];
	const CvgRowTexts *early = is_later ? m->kept : removed;
	const CvgRowTexts *late = is_later ? removed : m->kept;

	if (before != NULL && cvg_texts_agree(before, removed, attnum))
		return true;
	m->is_lossy = true;
	if (pair->shape == CVG_SHAPE_SET || early->values[attnum] == NULL ||
		late->values[attnum] == NULL)
		return false;
	if (pair->shape == CVG_SHAPE_JSON)
		merge_documents(m, col, late, early);
	else if (cvg_join_duplicate_values(pair, is_later ? CVG_OURS : CVG_THEIRS))
		assign_datum(m, col, pair->merged);
	else
		assign_datum(m, col, datum_of(col, late->values[attnum][0] != '\0' ? late : early));
	return true;
}

/* The default of a column. */
typedef struct ColumnDefault
{
	Expr	   *expr;
	NullableDatum value;
} ColumnDefault;

/* Compute a default.  arg is the ColumnDefault, whose value stays NULL if this fails. */
static void
compute_default(void *arg)
{
	ColumnDefault *d = arg;
	ExprState  *state = ExecInitExpr(expression_planner(d->expr), NULL);
	NullableDatum value;

	value.value = ExecEvalExpr(state, CreateStandaloneExprContext(), &value.isnull);
	d->value = value;
}

/*
 * Would the removed row replace a kept value by the column's default, which its insert may just not
 * have named?  A default such as now() + '1 day' is recognized by its distance from the insert, and
 * loses nothing if the kept value has that distance from its own write.  A volatile one is not run.
 */
static bool
replaces_by_default(const RowMerge *m, CvgRelColumn *col, Form_pg_attribute att)
{
	const CvgRowTexts *removed = m->duplicate->removed;
	CvgSlice	state = m->duplicate->state;
	CvgTimedValue inserted = {removed->values[att->attnum], cvg_rowstate_born_at(state)};
	CvgTimedValue kept = {m->kept->values[att->attnum], m->kept_times[col->unit]};
	ColumnDefault d = {(Expr *) build_column_default(m->relation, att->attnum), {.isnull = true}};
	CvgRowTexts *row;

	if (d.expr == NULL || inserted.value == NULL || contain_volatile_functions((Node *) d.expr) ||
		cvg_rowstate_unit_dot(state, m->rel->units[col->unit]).stamp != inserted.at ||
		(kept.value != NULL && cvg_values_follow_clock(col->codec.base, inserted, kept)))
		return false;
	cvg_rethrow_if_canceled(cvg_attempt(compute_default, &d));
	if (d.value.isnull)
		return false;
	row = cvg_texts_copy(removed);
	cvg_texts_set(row, NameStr(att->attname), col->codec.base, d.value.value, false);
	return cvg_texts_agree(row, removed, att->attnum) ||
		cvg_values_follow_clock(col->codec.base, inserted,
								(CvgTimedValue) {row->values[att->attnum],
												 GetCurrentTransactionStartTimestamp()});
}

/* Merge a column whose result depends on the order of the writes.  Returns false for others. */
static bool
merge_by_time(RowMerge *m, Form_pg_attribute att)
{
	const CvgRowTexts *removed = m->duplicate->removed;
	int			column = cvg_descriptor_column(m->rel->desc,
											   cvg_slice_cstring(NameStr(att->attname)));
	CvgRelColumn *col = column >= 0 ? &m->rel->columns[column] : NULL;
	bool		has_both = removed->values[att->attnum] != NULL &&
		m->kept->values[att->attnum] != NULL;
	bool		are_equal = cvg_texts_agree(removed, m->kept, att->attnum);
	const CvgStrategy *strategy;
	CvgStrategyKind kind;

	if (col == NULL || col->crdt != NULL || col->unit < 0 || !removed->known[att->attnum] ||
		att->attidentity == ATTRIBUTE_IDENTITY_ALWAYS)
		return false;
	strategy = cvg_unit_strategy(m->rel, col->unit);
	kind = strategy != NULL ? strategy->kind : CVG_STRATEGY_LWW;

	/* even equal lists may need a merge, since equal appends are two */
	if (strategy != NULL && cvg_strategy_shape(strategy) != CVG_SHAPE_NONE)
	{
		CvgCellPairing pair = pairing_of(m, col);

		return merge_edits(m, col, &pair) || (!are_equal && merge_parts(m, col, &pair));
	}
	if (are_equal)
		return false;
	if (m->removed_times[col->unit] > m->kept_times[col->unit] &&
		(kind == CVG_STRATEGY_LWW || kind == CVG_STRATEGY_SIBLINGS ||
		 kind == CVG_STRATEGY_ROW_FUNCTION))
	{
		assign(m, att->attnum, cvg_value_constant(removed, att->attnum));

		/* a later null may only mean that an insert has not named the column */
		m->is_lossy |= kind != CVG_STRATEGY_LWW || removed->values[att->attnum] == NULL;
		m->is_lossy = m->is_lossy || (strategy == NULL && replaces_by_default(m, col, att));

		/* an upsert that has repeated the kept value has left its time alone */
		m->is_lossy |= has_both && m->kept_times[m->rel->nunits] > m->removed_times[col->unit];
	}
	else if (m->removed_times[col->unit] < m->kept_times[col->unit] && has_both &&
			 kind == CVG_STRATEGY_FUNCTION)
	{
		NullableDatum both[2] = {datum_of(col, removed), datum_of(col, m->kept)};

		assign_datum(m, col, cvg_strategy_combine(m->rel, column, both, lengthof(both)));
	}
	else
		return false;
	return true;
}

/* If later values win, find out when both rows were written.  The kept row is locked. */
static void
read_times(RowMerge *m)
{
	const CvgUnitedPair *duplicate = m->duplicate;
	CvgSlice	state;

	if (duplicate->state.len == 0)
		return;
	state = cvg_visible_state(m->kept, duplicate->index);
	m->removed_times = cvg_write_times(m->rel, duplicate->removed, duplicate->state);
	m->kept_times = state.len > 0 ? cvg_write_times(m->rel, m->kept, state) :
		palloc0_array(CvgStamp, m->rel->nunits + 1);
	m->kept_state = state;
	m->was_repaired = state.len > 0 &&
		m->kept_times[m->rel->nunits] != cvg_rowstate_last_write(state).stamp;
}

/* Note that each value of the result is as old as the later of its two writes. */
static void
keep_times(RowMerge *m)
{
	CvgSlice	state = cvg_visible_state(m->result, m->duplicate->index);

	for (int i = 0; i <= m->rel->nunits; i++)
		m->kept_times[i] = Max(m->kept_times[i], m->removed_times[i]);
	if (state.len > 0)
		cvg_write_times_keep(m->rel, m->result, state, m->kept_times);
}

/* ----------------------------------------------------------------
 *		The whole row
 * ----------------------------------------------------------------
 */

/* Lock the kept row, and update it with the merged values.  arg is the RowMerge. */
static void
merge_values(void *arg)
{
	RowMerge   *m = arg;
	const CvgUnitedPair *duplicate = m->duplicate;
	Oid			relid = duplicate->kept->relid;
	Bitmapset  *ignored = bms_union(duplicate->index->columns, cvg_identifying_columns(relid));
	char	   *found = psprintf("SELECT w.* FROM %s q, LATERAL (SELECT COALESCE(w.*) AS old_row,"
								 " tableoid, ctid FROM %s w WHERE %s FOR NO KEY UPDATE) w",
								 cvg_row_constant(duplicate->kept), cvg_own_rows(relid),
								 cvg_same_value_sql(duplicate->index, 0));
	int			nchanges = list_length(m->mend->changes);
	Bitmapset  *fixed = duplicate->state.len > 0 ? fixed_columns(m) : NULL;

	m->is_lossy = cvg_sql(found, "") != 1;
	if (m->is_lossy)
		return;
	m->result = m->kept = cvg_result_row(relid, SPI_tuptable, 0, 1);
	m->plain = cvg_texts_copy(m->kept);
	read_times(m);
	cvg_foreach_column(att, m->relation)
	{
		if (m->kept_times != NULL && !bms_is_member(att->attnum, fixed) && merge_by_time(m, att))
			continue;
		if (duplicate->removed->values[att->attnum] != NULL && !bms_is_member(att->attnum, ignored))
			merge_column(m, att);
	}
	if (m->changed == NULL)
		return;
	cvg_uniting = m->uniting;
	PG_TRY();
	{
		cvg_mend_update(m->mend, list_make1(&((CvgUpdate) {relid, m->changed, m->values, found,
														   "true"})));
	}
	PG_FINALLY();
	{
		cvg_uniting.rootid = InvalidOid;
	}
	PG_END_TRY();
	if (list_length(m->mend->changes) == nchanges)
		m->is_lossy = true;		/* a trigger has prevented it */
	else
	{
		CvgMendChange *update = llast(m->mend->changes);

		update->old_row = m->plain;
		m->result = update->new_row;
	}
}

/*
 * Return the name under which the counts of a removed row are added.  A row that has referred to
 * the quarantined one goes by that row's timestamps.  "key" is NULL if the table has none.
 */
static CvgUniting
name_duplicate(const RowMerge *m, const Bitmapset *key)
{
	const CvgRowTexts *removed = m->duplicate->removed;
	CvgUniting	uniting = {InvalidOid, (uint64) m->mend->born_at, m->mend->written_at,
						   m->duplicate->earlier != NULL};

	if (m->rel != NULL && m->mend->born_at != 0)
		uniting.rootid = m->rel->rootid;
	key = key != NULL ? key : m->duplicate->index->columns;
	for (int i = -1; (i = bms_next_member(key, i)) >= 0;)
	{
		char	   *text = i > 0 && removed->values[i] != NULL ?
			psprintf("%s=%s", cvg_column_name(removed->relid, i), removed->values[i]) : "";

		/* a sum, since the columns may be in another order on other nodes */
		uniting.duplicate += XXH64(text, strlen(text), 0);
	}
	return uniting;
}

/* Add the removal of a duplicate to mend->changes as a new step, and return that change. */
static CvgMendChange *
add_removal(CvgMend *mend, const CvgUnitedPair *duplicate, CvgMendAction action)
{
	mend->step++;
	cvg_mend_add_change(mend, (CvgMendChange) {action, duplicate->removed, duplicate->kept});
	return llast(mend->changes);
}

int64
cvg_merge_duplicate(CvgMend *mend, const CvgUnitedPair *duplicate, CvgMendAction action)
{
	const CvgRowTexts *removed = duplicate->removed;
	Bitmapset  *key = cvg_identifying_columns(removed->relid);
	Relation	relation = table_open(removed->relid, RowExclusiveLock);
	RowMerge	m = {mend, duplicate, relation, cvg_rel(relation),
					 .values = palloc0(sizeof(char *) * (removed->natts + 1))};
	const ErrorData *error = NULL;
	CvgMendChange *removal;

	m.uniting = name_duplicate(&m, key);
	if (mend->takes_latest)
	{
		/* the update may take a unique value of the removed row, so it has to be undone first */
		removal = add_removal(mend, duplicate, action);
		merge_values(&m);
	}
	else
	{
		error = cvg_invalid_attempt(merge_values, &m);
		removal = add_removal(mend, duplicate, action);
	}
	if (error != NULL)
		ereport(WARNING,
				(errcode(error->sqlerrcode),
				 errmsg("could not merge the values of two rows of table \"%s\": %s",
						RelationGetRelationName(relation), error->message),
				 errdetail("The row that stays keeps its values."),
				 errhint("The values of the removed row are in converge.losses.")));
	removal->loss_id = cvg_loss_record(&(CvgLoss) {
		.relid = removed->relid,
		.kind = CVG_LOSS_UNITED,
		.key = key != NULL ? cvg_row_jsonb(removed, key) : (Datum) 0,
		.lost = cvg_row_jsonb(removed, NULL),
		.kept = cvg_row_jsonb(m.kept_times != NULL ? m.kept : duplicate->kept, NULL),
		.texts = cvg_texts_to_array(removed),
		.stamp_here = duplicate->born_at,
		.acknowledged = error == NULL && !m.is_lossy
	});
	if (m.kept_times != NULL)
		keep_times(&m);
	table_close(relation, NoLock);
	return removal->loss_id;
}
