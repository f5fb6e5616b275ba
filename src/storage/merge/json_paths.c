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

#include "storage/merge/json_paths.h"
#include "utils/fmgrprotos.h"
#include "utils/json.h"

/* ----------------------------------------------------------------
 *		From a document to its leaves
 * ----------------------------------------------------------------
 */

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
