/*-------------------------------------------------------------------------
 *
 * json_paths.c
 *	  Strategy jsonb_merge: between jsonb and the leaves that core merges.
 *
 * Arrays are values, and are written as a whole.  SQL NULL, and any value that is not an object, is one leaf with
 * the empty path.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/entry.h"
#include "storage/merge/unit_value.h"
#include "storage/table/relrow.h"
#include "utils/fmgrprotos.h"
#include "utils/json.h"

/* ----------------------------------------------------------------
 *		From a document to its leaves
 * ----------------------------------------------------------------
 */

/*
 * A write counts as one of the whole document if it is an update of more than
 * MAX_PATHS paths, or could leave more than MAX_MARKS marks in the row.
 */
#define MAX_PATHS	100
#define MAX_MARKS	1000

typedef struct Leaves
{
	int			n;
	int			max;
	CvgLeaf    *leaves;
} Leaves;

static void
add_leaf(Leaves *to, const CvgBuf *path, bool empty, bool null, CvgSlice value)
{
	*CVG_PUSH(to->leaves, to->n, to->max) =
		(CvgLeaf) {.path = cvg_slice_copy(cvg_buf_slice(path)),.empty = empty,.null = null,.value = value};
}

static CvgSlice
value_text(Jsonb *value)
{
	return cvg_slice_cstring(JsonbToCString(NULL, &value->root, VARSIZE(value)));
}

/* Leaves of an object, below path. */
static void
walk_object(Leaves *to, JsonbContainer *object, CvgBuf *path)
{
	JsonbIterator *it = JsonbIteratorInit(object);
	JsonbValue	v;

	check_stack_depth();
	(void) JsonbIteratorNext(&it, &v, true);
	while (JsonbIteratorNext(&it, &v, true) == WJB_KEY)
	{
		size_t		len = path->len;

		cvg_put_slice(path, cvg_slice(v.val.string.val, v.val.string.len));
		(void) JsonbIteratorNext(&it, &v, true);
		if (v.type == jbvBinary && JsonContainerIsObject(v.val.binary.data))
			walk_object(to, v.val.binary.data, path);
		else
			add_leaf(to, path, false, v.type == jbvNull, value_text(JsonbValueToJsonb(&v)));
		path->len = len;
	}
	if (JsonContainerSize(object) == 0 && path->len > 0)
		add_leaf(to, path, true, false, cvg_slice(NULL, 0));
}

bool
cvg_json_leaves(NullableDatum doc, CvgLeaves *out)
{
	Jsonb	   *jb = doc.isnull ? NULL : DatumGetJsonbP(doc.value);
	bool		object = jb != NULL && JB_ROOT_IS_OBJECT(jb);
	Leaves		leaves = {0};
	CvgBuf		path = cvg_new_buf();

	if (object)
		walk_object(&leaves, &jb->root, &path);
	else
		add_leaf(&leaves, &path, false, false, jb == NULL ? cvg_slice(NULL, 0) : value_text(jb));
	if (leaves.n > 0)
		qsort(leaves.leaves, leaves.n, sizeof(CvgLeaf), cvg_leaf_cmp);
	*out = (CvgLeaves) {.n = leaves.n,.leaves = leaves.leaves};
	return object;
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
cvg_json_record(CvgRel *rel, int column, const CvgCellView *view, CvgSlice old_state, CvgSlice image,
				TupleTableSlot *oldslot, TupleTableSlot *newslot, CvgCellWrite *out)
{
	AttrNumber	attnum = rel->columns[column].attnum;
	bool		insert = oldslot == NULL;
	bool		fresh = insert && old_state.len == 0;
	NullableDatum old = {0};
	NullableDatum new;
	CvgLeaves	a = {0};
	CvgLeaves	b;
	CvgMark    *marks;
	int			n;

	if (!insert)
		old.value = slot_getattr(oldslot, attnum, &old.isnull);
	else if (!fresh && !read_from_image(rel, column, image, &old))
		return false;
	new.value = slot_getattr(newslot, attnum, &new.isnull);

	/* from NULL, an object is written path by path, as from an empty one */
	if ((!fresh && !cvg_json_leaves(old, &a) && !old.isnull) || !cvg_json_leaves(new, &b))
		return false;
	marks = cvg_leaves_changed(a.leaves, a.n, b.leaves, b.n, insert, &out->nmarks);
	if (marks == NULL || out->nmarks > (insert ? MAX_MARKS : MAX_PATHS))
		return false;
	out->marks = marks;
	n = view->nmarks + out->nmarks;
	if (n > MAX_MARKS || view->multi || view->counted)
		n = cvg_rowstate_mark_count(old_state, out->unit, out->marks, out->nmarks);
	out->paths = n >= 0 && n <= MAX_MARKS;
	return out->paths;
}

/* ----------------------------------------------------------------
 *		From leaves to a document
 * ----------------------------------------------------------------
 */

/* How many keys, from the first, two paths have in common. */
static int
common_keys(CvgSlice a, CvgSlice b)
{
	CvgReader	ra = cvg_reader(a);
	CvgReader	rb = cvg_reader(b);
	int			n = 0;

	while (!cvg_reader_at_end(&ra) && !cvg_reader_at_end(&rb) &&
		   cvg_slice_eq(cvg_get_slice(&ra, a.len), cvg_get_slice(&rb, b.len)))
		n++;
	return n;
}

/*
 * Print a leaf: the keys that it does not share with the one before, and the
 * value.  depth objects are open, and remain so.
 */
static int
print_leaf(StringInfo out, const CvgLeaf *leaf, int depth)
{
	CvgReader	r = cvg_reader(leaf->path);
	int			n = 0;

	while (!cvg_reader_at_end(&r))
	{
		CvgSlice	key = cvg_get_slice(&r, leaf->path.len);

		if (++n < depth)
			continue;
		appendStringInfoString(out, n == depth ? "," : "{");
		escape_json(out, cvg_slice_string(key));
		appendStringInfoChar(out, ':');
	}
	if (leaf->empty)
		appendStringInfoString(out, "{}");
	else
		appendBinaryStringInfo(out, (const char *) leaf->value.data, (int) leaf->value.len);
	return n;
}

/* Leaves below one key stand together, so objects are printed as they come. */
static char *
print_document(const CvgLeaf *leaves, int n)
{
	StringInfoData out;
	int			open = 0;

	initStringInfo(&out);
	if (n == 0)
		appendStringInfoString(&out, "{}");
	for (int i = 0; i < n; i++)
	{
		/* the last key of the one before is a member, and no object */
		int			depth = i == 0 ? 0 : common_keys(leaves[i - 1].path, leaves[i].path) + 1;

		for (; open > depth; open--)
			appendStringInfoChar(&out, '}');
		open = print_leaf(&out, &leaves[i], depth);
	}
	for (; open > 0; open--)
		appendStringInfoChar(&out, '}');
	return out.data;
}

NullableDatum
cvg_json_document(const CvgLeaves *leaves)
{
	if (leaves->n == 1 && leaves->leaves[0].path.len == 0 && leaves->leaves[0].value.len == 0)
		return (NullableDatum) {.isnull = true};
	return (NullableDatum) {DirectFunctionCall1(jsonb_in, CStringGetDatum(print_document(leaves->leaves, leaves->n)))};
}
