/*-------------------------------------------------------------------------
 *
 * old_leaves.c
 *	  Merging of nested documents path by path (strategy jsonb_merge).
 *
 * A path is a prefix of another in bytes exactly if it is one in keys, since
 * each key begins with its length.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/old_leaves.h"

int
cvg_leaf_cmp(const void *a, const void *b)
{
	return cvg_slice_cmp(((const CvgLeaf *) a)->path, ((const CvgLeaf *) b)->path);
}

int
cvg_mark_cmp(const void *a, const void *b)
{
	const CvgMark *ma = a;
	const CvgMark *mb = b;

	if (ma->id != mb->id)
		return ma->id < mb->id ? -1 : 1;
	return (int) ma->kind - (int) mb->kind;
}

/* Step to the next longer prefix of a path, beginning with the empty one if *ancestor is zeroed; false at the end. */
static bool
next_ancestor(CvgSlice path, CvgSlice *ancestor)
{
	CvgReader	r = {path.data, path.len, ancestor->len, CVG_OK};

	if (ancestor->data != NULL)
		(void) cvg_get_slice(&r, path.len);
	*ancestor = cvg_slice(path.data, r.pos);
	return ancestor->len < path.len;
}

static bool
is_below(CvgSlice path, CvgSlice top)
{
	return path.len > top.len && memcmp(path.data, top.data, top.len) == 0;
}

/* ----------------------------------------------------------------
 *		Marks
 * ----------------------------------------------------------------
 */

/* Marks are collected in a buffer, unsorted and with duplicates.  Returns the new one. */
static CvgMark *
put_mark(CvgBuf *marks, CvgSlice path, CvgMarkKind kind, bool derived)
{
	CvgMark		mark = {.id = cvg_unit_id(path),.kind = kind,.derived = derived};

	cvg_put_bytes(marks, &mark, sizeof(mark));
	return (CvgMark *) (marks->data + marks->len) - 1;
}

/* Mark a leaf that is new or changed (added), or else removed. */
static void
put_leaf_marks(CvgBuf *marks, const CvgLeaf *leaf, bool added, bool derived)
{
	CvgSlice	ancestor = {NULL, 0};

	put_mark(marks, leaf->path, leaf->empty ? CVG_MARK_BELOW : CVG_MARK_VALUE, derived);
	if (leaf->empty && added)
		put_mark(marks, leaf->path, CVG_MARK_EMPTY, derived);
	while (next_ancestor(leaf->path, &ancestor))
		put_mark(marks, ancestor, CVG_MARK_BELOW, derived);
}

/* Sort the buffer's marks in place and merge duplicates: derived if any copy is, kept only if all are. */
static CvgMark *
take_marks(CvgBuf *buf, int *n)
{
	int			all = (int) (buf->len / sizeof(CvgMark));
	CvgMark    *marks = (CvgMark *) buf->data;

	qsort(marks, all, sizeof(CvgMark), cvg_mark_cmp);
	*n = 0;
	for (int i = 0; i < all; i++)
	{
		if (*n > 0 && cvg_mark_cmp(&marks[*n - 1], &marks[i]) == 0)
		{
			marks[*n - 1].derived |= marks[i].derived;
			marks[*n - 1].kept &= marks[i].kept;
		}
		else
			marks[(*n)++] = marks[i];
	}
	return marks;
}

CvgMark *
cvg_leaves_changed(const CvgLeaf *old, int nold, const CvgLeaf *new, int nnew,
				   bool insert, int *nmarks)
{
	CvgBuf		buf = cvg_new_buf();
	int			i = 0;
	int			j = 0;

	while (i < nold || j < nnew)
	{
		int			c = i == nold ? 1 : j == nnew ? -1 : cvg_leaf_cmp(&old[i], &new[j]);
		bool		same = c == 0 && old[i].empty == new[j].empty &&
			cvg_slice_eq(old[i].value, new[j].value);

		if (c <= 0 && !same && !insert && old[i].null && j < nnew &&
			(c == 0 ? new[j].empty : is_below(new[j].path, old[i].path)))
		{
			/* an object takes the place of a null */
			put_mark(&buf, old[i].path, CVG_MARK_VALUE, false)->kept = true;
			put_leaf_marks(&buf, &(CvgLeaf) {old[i].path,.empty = true}, false, false);
		}
		else if (c <= 0 && !same)
			put_leaf_marks(&buf, &old[i], false, false);
		if (c >= 0 && (insert || !same))
			put_leaf_marks(&buf, &new[j], true, insert);
		i += c <= 0;
		j += c >= 0;
	}
	return take_marks(&buf, nmarks);
}

int
cvg_marks_prune(CvgMark *marks, int n, CvgDot whole)
{
	int			kept = 0;

	for (int i = 0; i < n; i++)
	{
		if (cvg_dots_cmp(marks[i].dot, whole) < 0)
			continue;
		/* below(p) sorts just before empty(p) */
		if (marks[i].kind == CVG_MARK_EMPTY && kept > 0 &&
			marks[kept - 1].id == marks[i].id && marks[kept - 1].kind == CVG_MARK_BELOW &&
			cvg_dots_cmp(marks[kept - 1].dot, marks[i].dot) > 0)
			continue;
		marks[kept++] = marks[i];
	}
	return kept;
}

/* Sorted marks. */
typedef struct Marks
{
	int			n;
	CvgMark    *marks;
} Marks;

/* The union of two sets of marks.  Where both have one, take a's if a_wins, else the later one. */
static Marks
join_marks(Marks a, Marks b, bool a_wins)
{
	Marks		out = {0, palloc(sizeof(CvgMark) * (a.n + b.n + 1))};
	int			i = 0;
	int			j = 0;

	while (i < a.n || j < b.n)
	{
		int			c = i == a.n ? 1 : j == b.n ? -1 : cvg_mark_cmp(&a.marks[i], &b.marks[j]);
		bool		of_a = c == 0 ? a_wins || cvg_dots_cmp(a.marks[i].dot, b.marks[j].dot) >= 0 : c < 0;

		out.marks[out.n++] = of_a ? a.marks[i] : b.marks[j];
		i += c <= 0;
		j += c >= 0;
	}
	return out;
}

/* The marks that follow from a document, with the dot of its unit. */
static Marks
derived_marks(const CvgLeafSide *side)
{
	Marks		out;

	out.marks = cvg_leaves_changed(NULL, 0, side->leaves, side->n, true, &out.n);
	for (int i = 0; i < out.n; i++)
	{
		out.marks[i].dot = side->unit;
		out.marks[i].derived = false;
	}
	return out;
}

/* ----------------------------------------------------------------
 *		Merging
 * ----------------------------------------------------------------
 */

typedef struct Merger
{
	const CvgLeafSide *side[2];
	Marks		marks[2];
	Marks		joined;
} Merger;

/* The dot of a mark, or the null dot if there is no such mark. */
static CvgDot
mark_dot(const Marks *marks, CvgSlice path, CvgMarkKind kind)
{
	CvgMark		key = {.id = cvg_unit_id(path),.kind = kind};
	const CvgMark *found = bsearch(&key, marks->marks, marks->n, sizeof(CvgMark), cvg_mark_cmp);

	return found != NULL ? found->dot : CVG_NO_DOT;
}

CvgDot
cvg_leaf_written(const CvgLeafSide *side, CvgSlice path, bool present)
{
	CvgDot		dot = side->nmarks == 0 ? CVG_NO_DOT :
		mark_dot(&(Marks) {side->nmarks, side->marks}, path, CVG_MARK_VALUE);

	return dot.stamp == 0 && present ? side->unit : dot;
}

/* Is what was written there with this dot hidden by later writes? */
static bool
is_hidden(const Merger *m, CvgSlice path, CvgDot dot)
{
	CvgSlice	ancestor = {NULL, 0};

	if (cvg_dots_cmp(mark_dot(&m->joined, path, CVG_MARK_BELOW), dot) > 0)
		return true;
	while (next_ancestor(path, &ancestor))
	{
		if (ancestor.len > 0 &&
			cvg_dots_cmp(mark_dot(&m->joined, ancestor, CVG_MARK_VALUE), dot) > 0)
			return true;
	}
	return false;
}

/* When did a side last write or remove this leaf? */
static CvgDot
leaf_dot(const Merger *m, int side, CvgSlice path)
{
	return cvg_dot_later(m->side[side]->whole, mark_dot(&m->marks[side], path, CVG_MARK_VALUE));
}

/* Of two leaves with one path, choose the one written later.  NULL stands for an absent leaf. */
static const CvgLeaf *
choose_leaf(const Merger *m, const CvgLeaf *a, const CvgLeaf *b)
{
	CvgSlice	path = a != NULL ? a->path : b->path;
	CvgDot		da = leaf_dot(m, 0, path);
	CvgDot		db = leaf_dot(m, 1, path);
	int			c = cvg_dots_cmp(da, db);
	const CvgLeaf *chosen = c > 0 ? a : c < 0 ? b : a != NULL ? a : b;

	return chosen == NULL || is_hidden(m, path, cvg_dot_later(da, db)) ? NULL : chosen;
}

/* Does the object remain even if nothing is below it? */
static bool
is_object(const Merger *m, CvgSlice path)
{
	CvgDot		dot = mark_dot(&m->joined, path, CVG_MARK_EMPTY);

	return dot.stamp != 0 &&
		cvg_dots_cmp(dot, cvg_dot_later(m->side[0]->whole, m->side[1]->whole)) >= 0 &&
		cvg_dots_cmp(mark_dot(&m->joined, path, CVG_MARK_VALUE), dot) <= 0 &&
		!is_hidden(m, path, dot);
}

/* Leaves are collected in a buffer.  Add the objects of one side that remain, except the document itself. */
static void
put_objects(const Merger *m, const CvgLeafSide *side, CvgBuf *leaves)
{
	for (int i = 0; i < side->n; i++)
	{
		CvgLeaf		object = {.empty = true};

		while (next_ancestor(side->leaves[i].path, &object.path))
		{
			/* skip the ancestors of the previous leaf, which are done */
			if (object.path.len > 0 && (i == 0 || !is_below(side->leaves[i - 1].path, object.path)) &&
				is_object(m, object.path))
				cvg_put_bytes(leaves, &object, sizeof(object));
		}
		object.path = side->leaves[i].path;
		if (side->leaves[i].empty && is_object(m, object.path))
			cvg_put_bytes(leaves, &object, sizeof(object));
	}
}

/* Add the values of the merged document. */
static void
put_values(const Merger *m, const CvgLeafSide *a, const CvgLeafSide *b, CvgBuf *leaves)
{
	int			i = 0;
	int			j = 0;

	while (i < a->n || j < b->n)
	{
		const CvgLeaf *la = i < a->n ? &a->leaves[i] : NULL;
		const CvgLeaf *lb = j < b->n ? &b->leaves[j] : NULL;
		int			c = la == NULL ? 1 : lb == NULL ? -1 : cvg_leaf_cmp(la, lb);
		const CvgLeaf *chosen;

		la = c <= 0 && !la->empty ? la : NULL;
		lb = c >= 0 && !lb->empty ? lb : NULL;
		if ((la != NULL || lb != NULL) && (chosen = choose_leaf(m, la, lb)) != NULL)
			cvg_put_bytes(leaves, chosen, sizeof(CvgLeaf));
		i += c <= 0;
		j += c >= 0;
	}
}

/* Sort the leaves, and drop duplicate objects and those with something below them. */
static int
drop_inner_objects(CvgLeaf *leaves, int n)
{
	int			kept = 0;

	qsort(leaves, n, sizeof(CvgLeaf), cvg_leaf_cmp);
	for (int i = 0; i < n; i++)
	{
		if (i + 1 == n || !leaves[i].empty ||
			(!is_below(leaves[i + 1].path, leaves[i].path) &&
			 !cvg_slice_eq(leaves[i + 1].path, leaves[i].path)))
			leaves[kept++] = leaves[i];
	}
	return kept;
}

/*
 * Store those joined marks that do not follow from the merged document.  A mark with the dot of the
 * whole write is needed only for what is in the document; the absence of the rest follows from that dot.
 */
static void
store_marks(const Merger *m, CvgLeafSide *out)
{
	Marks		derived = derived_marks(out);

	out->marks = palloc(sizeof(CvgMark) * (m->joined.n + 1));
	out->nmarks = 0;
	for (int i = 0; i < m->joined.n; i++)
	{
		const CvgMark *mark = &m->joined.marks[i];
		bool		follows = bsearch(mark, derived.marks, derived.n, sizeof(CvgMark), cvg_mark_cmp) != NULL;

		if (follows ? cvg_dots_cmp(mark->dot, out->unit) != 0 : cvg_dots_cmp(mark->dot, out->whole) > 0)
			out->marks[out->nmarks++] = *mark;
	}
	pfree(derived.marks);
}

void
cvg_leaves_merge(const CvgLeafSide *a, const CvgLeafSide *b, CvgLeafSide *out)
{
	Merger		m = {.side = {a, b}};
	CvgBuf		leaves = cvg_new_buf();

	/* a side has its stored marks, and the others that follow from its document */
	for (int i = 0; i < 2; i++)
	{
		Marks		derived = derived_marks(m.side[i]);

		m.marks[i] = join_marks((Marks) {m.side[i]->nmarks, m.side[i]->marks}, derived, true);
		pfree(derived.marks);
	}
	out->unit = cvg_dot_later(a->unit, b->unit);
	out->whole = cvg_dot_later(a->whole, b->whole);
	m.joined = join_marks(m.marks[0], m.marks[1], false);
	m.joined.n = cvg_marks_prune(m.joined.marks, m.joined.n, out->whole);
	put_values(&m, a, b, &leaves);
	put_objects(&m, a, &leaves);
	put_objects(&m, b, &leaves);
	out->leaves = (CvgLeaf *) leaves.data;
	out->n = drop_inner_objects(out->leaves, leaves.len / sizeof(CvgLeaf));
	store_marks(&m, out);
	pfree(m.marks[0].marks);
	pfree(m.marks[1].marks);
	pfree(m.joined.marks);
}
