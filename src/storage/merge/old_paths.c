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
 * changes the cell.  So an update that only rearranged the array has a mark too.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "lib/qunique.h"
#include "storage/merge/contents.h"
#include "storage/merge/json_paths.h"
#include "storage/merge/old_paths.h"
#include "utils/lsyscache.h"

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
		if (name.data == NULL)
			elog(ERROR, "could not read an element of an array");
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
