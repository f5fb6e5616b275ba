/*-------------------------------------------------------------------------
 *
 * lost_writes.c
 *	  Which writes a merge by a strategy or by a CRDT type has not kept.
 *
 * How a write was recorded decides, and not the strategy that the column has now.  A write from
 * before the strategy had reached its node is a plain one, and loses like any other.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/crdt/ormap.h"
#include "core/row/old_cells.h"
#include "core/row/rowstate.h"
#include "storage/loss/column_roles.h"
#include "storage/merge/bounds.h"
#include "storage/merge/lost_writes.h"
#include "storage/merge/old_paths.h"
#include "storage/merge/strategy.h"
#include "types/crdt_type.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/numeric.h"

/* Is there such a write, which a version of the row has not seen? */
static bool
is_unseen(CvgDot dot, const CvgColumnVersion *by)
{
	return dot.stamp != 0 && cvg_rowstate_latest(by->state, dot.replica) < dot.stamp;
}

/* ----------------------------------------------------------------
 *		Paths
 * ----------------------------------------------------------------
 */

/* Return the writes and the leaves of a value that is merged by paths. */
static CvgLeafSide
document_of(CvgRel *rel, int column, const CvgColumnVersion *version)
{
	CvgLeafSide side = cvg_rowstate_document(version->state, rel->units[rel->columns[column].unit]);
	CvgLeaves	leaves;

	(void) cvg_paths_split(&rel->columns[column], version->value, &leaves);
	side.n = leaves.n;
	side.leaves = leaves.leaves;
	return side;
}

/* Return a document's value with the path of a leaf, or NULL if it has none. */
static const CvgLeaf *
value_at(const CvgLeafSide *side, const CvgLeaf *leaf)
{
	const CvgLeaf *found = side->n == 0 ? NULL :
		bsearch(leaf, side->leaves, side->n, sizeof(CvgLeaf), cvg_leaf_cmp);

	return found != NULL && !found->empty ? found : NULL;
}

/* Is a leaf's value a JSON number? */
static bool
is_number(const CvgLeaf *leaf)
{
	return leaf->value.len > 0 && (leaf->value.data[0] == '-' || isdigit(leaf->value.data[0]));
}

/* Do two leaves of a JSON document merely tell the time of their writes? */
static bool
follow_clock(const CvgLeaf *a, CvgDot a_dot, const CvgLeaf *b, CvgDot b_dot)
{
	int			quote = !is_number(a);

	if (a->value.len == 0 || b->value.len == 0 || is_number(a) != is_number(b))
		return false;
	return cvg_values_follow_clock(quote ? TEXTOID : NUMERICOID,
								   (CvgTimedValue) {cvg_slice_string(a->value) + quote,
													a_dot.stamp},
								   (CvgTimedValue) {cvg_slice_string(b->value) + quote,
													b_dot.stamp});
}

CvgWriteFate
cvg_clash_fate(const CvgClash *clash)
{
	CvgLeaf		lost = {.value = clash->lost};

	if (follow_clock(&lost, clash->dot, &(CvgLeaf) {.value = clash->kept}, clash->kept_dot))
		return CVG_WRITE_KEPT;
	if (clash->kind == CVG_CLASH_REPEATED)
		return CVG_WRITE_REPEATS;
	if (clash->kind == CVG_CLASH_SAME)
		return is_number(&lost) ? CVG_WRITE_COINCIDES : CVG_WRITE_KEPT;
	return clash->kind == CVG_CLASH_OVERLAP ? CVG_WRITE_OVERLAPS : CVG_WRITE_OVERWRITTEN;
}

/* Say what has become of the values that one side has written or removed in an old cell. */
static CvgWriteFate
fate_of_paths(CvgRel *rel, int column, const CvgColumnVersion *mine, const CvgColumnVersion *other,
			  const CvgColumnVersion *merged, CvgDot *dot)
{
	CvgLeafSide ours = document_of(rel, column, mine);
	CvgLeafSide theirs = document_of(rel, column, other);
	CvgLeafSide result = document_of(rel, column, merged);
	CvgWriteFate fate = CVG_WRITE_KEPT;

	for (const CvgLeaf *leaf = ours.leaves; leaf < ours.leaves + ours.n; leaf++)
	{
		CvgDot		written = cvg_leaf_written(&ours, leaf->path, true);
		CvgDot		rival = cvg_leaf_written(&theirs, leaf->path, true);
		const CvgLeaf *kept = value_at(&result, leaf);

		if (leaf->empty || !is_unseen(written, other) ||
			(kept != NULL && follow_clock(leaf, written, kept, rival)))
			continue;
		if (kept == NULL || !cvg_slice_eq(kept->value, leaf->value))
		{
			*dot = written;
			return CVG_WRITE_OVERWRITTEN;
		}

		/* an insert or a whole write sets all paths, and changes none in particular */
		if (is_number(leaf) && cvg_dots_cmp(written, ours.unit) != 0 && is_unseen(rival, mine) &&
			cvg_dots_cmp(rival, theirs.unit) != 0 && cvg_dots_cmp(written, rival) < 0)
		{
			*dot = written;
			fate = CVG_WRITE_COINCIDES;
		}
	}
	for (const CvgLeaf *leaf = result.leaves; leaf < result.leaves + result.n; leaf++)
	{
		CvgDot		removed = cvg_leaf_written(&ours, leaf->path, false);

		if (!leaf->empty && value_at(&ours, leaf) == NULL && is_unseen(removed, other))
		{
			*dot = removed;
			return CVG_WRITE_OVERWRITTEN;
		}
	}
	return fate;
}

/* ----------------------------------------------------------------
 *		Maps
 * ----------------------------------------------------------------
 */

/* The search for the writes that a merged map does not show. */
typedef struct MapSearch
{
	CvgColumnVersion other;		/* only its state */
	CvgSlice	merged;
	Datum		path[CVG_MAP_MAX_DEPTH];
	CvgWriteFate fate;
	CvgDot		dot;
	Datum		lost;
} MapSearch;

/* Return the plain value of a CRDT as the leaf of a JSON document. */
static CvgLeaf
leaf_of(CvgSlice value)
{
	CvgBuf		json = cvg_new_buf();

	cvg_crdt_print_plain(value, &json);
	return (CvgLeaf) {.value = cvg_buf_slice(&json)};
}

Datum
cvg_plain_jsonb(CvgSlice value)
{
	return cvg_text_jsonb(leaf_of(value).value);
}

/* Return the value of an entry. */
static CvgSlice
entry_value(const CvgMapEntry *entry)
{
	CvgBuf		scratch = cvg_new_buf();

	return cvg_map_entry_value(entry, &scratch);
}

/* Is a write still in a key, as one that no other has seen and replaced? */
static bool
is_in_key(const CvgMapKey *key, const CvgMapEntry *written)
{
	CvgMapEntry entry;
	CvgDotted	item;

	if (!cvg_map_key_entry(key, written->ops, &entry))
		return false;
	while (cvg_dots_next(&entry.dots, entry.kind, &item))
	{
		if (cvg_dots_cmp(item.dot, written->last) == 0)
			return true;
	}
	return false;
}

/*
 * Judge the entries of a map at this depth.  Only an lwwreg, or a value of another type, hides one.
 */
static void
judge_map(MapSearch *search, CvgSlice mine, CvgSlice merged, int depth)
{
	CvgMapEntry e;

	for (CvgReader r = cvg_map_begin(mine); cvg_map_next_visible(&r, &e);)
	{
		CvgMapKey	key = is_unseen(e.last, &search->other) ? cvg_map_seek(merged, e.key) :
			(CvgMapKey) {0};
		const CvgMapEntry *shown = &key.visible;
		CvgLeaf		written;
		CvgLeaf		kept;

		if (shown->ndots == 0 || !is_in_key(&key, &e))
			continue;
		search->path[depth] = PointerGetDatum(cstring_to_text_with_len((const char *) e.key.data,
																	   (int) e.key.len));
		if (e.ops == &cvg_ormap_ops && shown->ops == e.ops && depth + 1 < CVG_MAP_MAX_DEPTH)
			judge_map(search, e.value, shown->value, depth + 1);
		if ((shown->ops == e.ops && e.ops != &cvg_lwwreg_ops) ||
			cvg_dots_cmp(shown->last, e.last) == 0)
			continue;
		written = leaf_of(entry_value(&e));
		kept = leaf_of(entry_value(shown));
		if (follow_clock(&written, e.last, &kept, shown->last) ||
			(cvg_slice_eq(written.value, kept.value) && !is_number(&kept)))
			continue;
		search->fate = Max(search->fate, cvg_slice_eq(written.value, kept.value) ?
						   CVG_WRITE_COINCIDES : CVG_WRITE_OVERWRITTEN);
		search->dot = e.last;
		if (search->lost == (Datum) 0)
			search->lost = cvg_plain_jsonb(search->merged);
		search->lost = DirectFunctionCall4(jsonb_set, search->lost,
										   PointerGetDatum(construct_array(search->path, depth + 1,
																		   TEXTOID, -1, false,
																		   TYPALIGN_INT)),
										   cvg_text_jsonb(written.value), BoolGetDatum(true));
	}
}

CvgWriteFate
cvg_map_fate(CvgSlice mine, CvgSlice other, CvgSlice merged, CvgDot *dot, Datum *lost)
{
	MapSearch	search = {{other}, .merged = merged};

	judge_map(&search, mine, merged, 0);
	*dot = search.dot;
	*lost = search.lost;
	return search.fate;
}

/* ----------------------------------------------------------------
 *		Values and counts
 * ----------------------------------------------------------------
 */

bool
cvg_is_negative(Datum json)
{
	JsonbValue	value;

	return JsonbExtractScalar(&DatumGetJsonbP(json)->root, &value) && value.type == jbvNumeric &&
		DatumGetBool(DirectFunctionCall2(numeric_lt, NumericGetDatum(value.val.numeric),
										 NumericGetDatum(int64_to_numeric(0))));
}

bool
cvg_has_lower_limit(Oid relid, const char *column, bool is_crdt)
{
	CvgBounds	bounds = cvg_column_bounds(relid, get_attnum(relid, column), true);

	return bounds.all != NIL && (is_crdt || !bounds.low.isnull);
}

/* Do two versions of a column have the same value? */
static bool
is_same_value(const CvgRelColumn *col, NullableDatum a, NullableDatum b)
{
	return a.isnull == b.isnull &&
		(a.isnull || cvg_datum_same(a.value, b.value, col->codec.typbyval, col->codec.typlen));
}

/* Does the merged cell show the value of this write, or compute its result from it? */
static bool
uses_write(const CvgStrategy *strategy, const CvgCellView *view, CvgDot unit_dot, CvgDot write)
{
	if (view->npairs == 0)
		return cvg_dots_cmp(unit_dot, write) == 0;

	/* a set that is merged as a union may have got back an element that this write has removed */
	if (view->npairs > 1 && strategy->kind == CVG_STRATEGY_SET)
		return false;
	for (int i = cvg_strategy_keeps_values(strategy) ? 0 : view->npairs - 1; i < view->npairs; i++)
	{
		if (cvg_dots_cmp(view->dots[i], write) == 0)
			return true;
	}
	return false;
}

CvgWriteFate
cvg_write_fate(CvgRel *rel, int column, const CvgColumnVersion *mine, const CvgColumnVersion *other,
			   const CvgColumnVersion *merged, CvgDot *dot)
{
	const CvgRelColumn *col = &rel->columns[column];
	uint32		unit = rel->units[col->unit];
	CvgCellView own;
	CvgCellView view;

	if (cvg_rowstate_knows_unit(other->state, mine->state, unit))
		return CVG_WRITE_KEPT;
	(void) cvg_rowstate_cell(merged->state, unit, &view);
	if (view.edits.len > 0)
		return !is_same_value(col, mine->value, merged->value) &&
			cvg_rowstate_edits_clash(mine->state, other->state, merged->state, unit, dot) ?
			CVG_WRITE_OVERWRITTEN : CVG_WRITE_KEPT;
	if (!view.multi && !view.counted && cvg_paths_column(rel, col->unit) == column &&
		(view.there || cvg_strategy_marks_paths(col->strategy)))
		return fate_of_paths(rel, column, mine, other, merged, dot);
	if (is_same_value(col, mine->value, merged->value))
		return CVG_WRITE_KEPT;

	/* a count is lost only to a NULL; the whole writes of a counter are resets, which act as one */
	if (cvg_rowstate_cell(mine->state, unit, &own) && own.counted && !own.multi)
	{
		*dot = cvg_rowstate_last_write(mine->state);
		return merged->value.isnull ? CVG_WRITE_OVERWRITTEN : CVG_WRITE_KEPT;
	}
	*dot = cvg_rowstate_unit_dot(mine->state, unit);
	if (own.nmarks > 0 && is_unseen(own.latest_mark, other))
	{
		*dot = own.latest_mark;
		return CVG_WRITE_OVERWRITTEN;
	}
	return !is_unseen(*dot, other) || (view.counted && mine->value.isnull) ||
		uses_write(cvg_unit_strategy(rel, col->unit), &view,
				   cvg_rowstate_unit_dot(merged->state, unit), *dot) ?
		CVG_WRITE_KEPT : CVG_WRITE_OVERWRITTEN;
}
