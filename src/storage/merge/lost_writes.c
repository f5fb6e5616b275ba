/*-------------------------------------------------------------------------
 *
 * lost_writes.c
 *	  Which writes a merge by counts or by paths has not kept.
 *
 * How a write was recorded decides, and not the strategy that the column has now.  A write from
 * before the strategy had reached its node is a plain one, and loses like any other.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/row/rowstate.h"
#include "storage/loss/column_roles.h"
#include "storage/merge/lost_writes.h"
#include "storage/merge/paths.h"
#include "storage/merge/strategy.h"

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

/* Say what has become of the values that one side has written or removed. */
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
 *		Values and counts
 * ----------------------------------------------------------------
 */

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
		*dot = cvg_rowstate_last_dot(mine->state);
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
