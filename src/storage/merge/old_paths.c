/*-------------------------------------------------------------------------
 *
 * old_paths.c
 *	  Values that are merged part by part: the strategies "jsonb_merge" and "set".
 *
 * json_paths.c has the leaves of a document.  Those of an array are its distinct elements: the
 * path is the element's text in UTF-8, and the value says nothing.  So adding and removing an
 * element are writes to its path, and those of different elements do not conflict.
 *
 * Leaves have no order, duplicates or dimensions.  An array keeps these as long as the unit's cell
 * is the one that its write has left (replication/apply/apply_merge.c), and otherwise is sorted.
 * That depends only on the writes and not on their order of arrival, provided that each write
 * changes the cell.  So an update that only rearranges the array gets a mark too.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/log/entry.h"
#include "core/row/old_cells.h"
#include "lib/qunique.h"
#include "storage/merge/contents.h"
#include "storage/merge/json_paths.h"
#include "storage/merge/old_paths.h"
#include "storage/table/relrow.h"
#include "utils/lsyscache.h"

/*
 * A write counts as one of the whole value if it is an update of more than MAX_JSON_PATHS paths of
 * a document, or could leave more than MAX_MARKS marks in the row.
 */
#define MAX_JSON_PATHS	100
#define MAX_MARKS		1000

/* ----------------------------------------------------------------
 *		Arrays
 * ----------------------------------------------------------------
 */

/* Return the sorted leaves of an array. */
static CvgLeaves
array_leaves(const CvgRelColumn *col, NullableDatum array)
{
	CvgLeaves	out = {0, palloc_object(CvgLeaf)};
	int			max = 1;

	for (CvgReader r = cvg_reader(cvg_content_of(col, CVG_SHAPE_SET, array).bytes);
		 cvg_reader_has_more(&r);)
	{
		CvgLeaf		leaf = {0};
		CvgSlice	name;

		(void) cvg_get_member(&r, &name, &leaf.value);
		leaf.path = cvg_slice(name.data - cvg_varint_size(name.len),
							  name.len + cvg_varint_size(name.len));
		*CVG_PUSH(out.leaves, out.n, max) = leaf;
	}
	qsort(out.leaves, out.n, sizeof(CvgLeaf), cvg_leaf_cmp);
	out.n = (int) qunique(out.leaves, out.n, sizeof(CvgLeaf), cvg_leaf_cmp);
	return out;
}

/* Return the sorted array with the elements of these leaves. */
static Datum
sorted_array(const CvgRelColumn *col, const CvgLeaves *leaves)
{
	CvgBuf		content = cvg_new_buf();

	for (const CvgLeaf *leaf = leaves->leaves; leaf < leaves->leaves + leaves->n; leaf++)
	{
		CvgReader	path = cvg_reader(leaf->path);

		cvg_put_member(&content, 0, cvg_get_slice(&path, path.len), leaf->value);
	}
	return cvg_content_value(col, CVG_SHAPE_SET, cvg_buf_slice(&content));
}

/* ----------------------------------------------------------------
 *		Arrays and documents
 * ----------------------------------------------------------------
 */

int
cvg_paths_column(CvgRel *rel, int unit)
{
	int			first = rel->first_member[unit];
	Oid			type = rel->columns[rel->members[first]].codec.base;

	if (rel->first_member[unit + 1] != first + 1 || (type != JSONBOID && !type_is_array(type)))
		return -1;
	return rel->members[first];
}

bool
cvg_paths_split(const CvgRelColumn *col, NullableDatum value, CvgLeaves *out)
{
	if (col->codec.base == JSONBOID || value.isnull)
		return cvg_json_leaves(value, out);
	*out = array_leaves(col, value);
	return true;
}

NullableDatum
cvg_paths_join(const CvgRelColumn *col, const CvgLeaves *leaves)
{
	if (col->codec.base == JSONBOID || (leaves->n == 1 && leaves->leaves[0].path.len == 0))
		return cvg_json_document(leaves);
	return (NullableDatum) {sorted_array(col, leaves)};
}

/* The column's document in the image of a deleted row; false if it is not there. */
static bool
read_from_image(CvgRel *rel, int column, CvgSlice bytes, NullableDatum *out)
{
	const CvgValue *value;
	CvgImage	image;

	if (bytes.len == 0 || cvg_image_decode(bytes, &image, NULL) != CVG_OK)
		return false;
	value = cvg_earlier_value(rel, column, &image);
	/* one that is kept as text never was a document: see invalid_value.h */
	if (value == NULL || value->kind == CVG_VALUE_TEXT)
		return false;
	out->value = cvg_codec_get_base(&rel->columns[column].codec, *value, &out->isnull);
	return true;
}

bool
cvg_paths_record(CvgRel *rel, int column, const CvgCellView *view, CvgSlice old_state,
				 CvgSlice image, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				 CvgCellWrite *out)
{
	const CvgRelColumn *col = &rel->columns[column];
	bool		is_json = col->codec.base == JSONBOID;
	bool		insert = oldslot == NULL;
	bool		fresh = insert && old_state.len == 0;
	NullableDatum old = {0};
	NullableDatum new;
	CvgLeaves	a = {0};
	CvgLeaves	b;
	CvgMark    *marks;
	int			n;

	if (!insert)
		old.value = slot_getattr(oldslot, col->attnum, &old.isnull);
	else if (!fresh && !read_from_image(rel, column, image, &old))
		return false;
	new.value = slot_getattr(newslot, col->attnum, &new.isnull);

	/* from NULL, a value is written path by path, as from an empty one */
	if ((!fresh && !cvg_paths_split(col, old, &a) && !old.isnull) || !cvg_paths_split(col, new, &b))
		return false;
	marks = cvg_leaves_changed(a.leaves, a.n, b.leaves, b.n, insert, &out->nmarks);
	if (!is_json && !insert && out->nmarks == 0 && oldslot != newslot)
	{
		marks = palloc_object(CvgMark);
		*marks = (CvgMark) {.id = cvg_unit_id(cvg_slice("", 0)), .kind = CVG_MARK_BELOW};
		out->nmarks = 1;
	}
	if (out->nmarks > (is_json && !insert ? MAX_JSON_PATHS : MAX_MARKS))
		return false;
	out->marks = marks;
	n = view->nmarks + out->nmarks;
	if (n > MAX_MARKS || view->multi || view->counted || view->edits.len > 0)
		n = cvg_rowstate_mark_count(old_state, out->unit, out->marks, out->nmarks);
	out->paths = n >= 0 && n <= MAX_MARKS;
	return out->paths;
}
