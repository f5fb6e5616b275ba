/*-------------------------------------------------------------------------
 *
 * paths.c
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
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_type.h"
#include "core/log/entry.h"
#include "lib/qunique.h"
#include "mb/pg_wchar.h"
#include "miscadmin.h"
#include "storage/merge/json_paths.h"
#include "storage/merge/paths.h"
#include "storage/table/relrow.h"
#include "storage/value/typeform.h"
#include "utils/array.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

/*
 * A write counts as one of the whole value if it is an update of more than MAX_JSON_PATHS paths of
 * a document, or could leave more than MAX_MARKS marks in the row.
 */
#define MAX_JSON_PATHS	100
#define MAX_MARKS		1000

/* The first byte of an element's key. */
#define KEY_OF_VALUE	'v'
#define KEY_OF_NULL		'n'

/* ----------------------------------------------------------------
 *		Arrays
 * ----------------------------------------------------------------
 */

/* Return the leaf of one element.  "output" is the output function of its type. */
static CvgLeaf
element_leaf(FmgrInfo *output, NullableDatum element)
{
	const char *text = element.isnull ? "" : OutputFunctionCall(output, element.value);
	CvgBuf		path = cvg_new_buf();

	text = pg_server_to_any(text, (int) strlen(text), PG_UTF8);
	cvg_put_varint(&path, strlen(text) + 1);
	cvg_put_u8(&path, element.isnull ? KEY_OF_NULL : KEY_OF_VALUE);
	cvg_put_bytes(&path, text, strlen(text));
	return (CvgLeaf) {.path = cvg_buf_slice(&path), .value = cvg_slice_cstring("true")};
}

/* Return the sorted leaves of an array. */
static CvgLeaves
array_leaves(ArrayType *array)
{
	ArrayIterator it = array_create_iterator(array, 0, NULL);
	int			length = ArrayGetNItems(ARR_NDIM(array), ARR_DIMS(array));
	CvgLeaves	out = {0, palloc(sizeof(CvgLeaf) * (length + 1))};
	int			nest = cvg_codec_enter();
	NullableDatum element;
	FmgrInfo	output;

	fmgr_info(cvg_type_row(ARR_ELEMTYPE(array)).typoutput, &output);
	while (array_iterate(it, &element.value, &element.isnull))
	{
		CHECK_FOR_INTERRUPTS();
		out.leaves[out.n++] = element_leaf(&output, element);
	}
	cvg_codec_leave(nest);
	qsort(out.leaves, out.n, sizeof(CvgLeaf), cvg_leaf_cmp);
	out.n = (int) qunique(out.leaves, out.n, sizeof(CvgLeaf), cvg_leaf_cmp);
	return out;
}

/* An element of a merged array. */
typedef struct Element
{
	NullableDatum datum;
	CvgSlice	text;
} Element;

/*
 * Compare two Elements, with nulls last.  "arg" is the TypeCacheEntry of their type.  A user's type
 * is sorted by its text, since its own order may depend on the node's locale.
 */
static int
compare_elements(const void *a, const void *b, void *arg)
{
	const Element *x = a;
	const Element *y = b;
	TypeCacheEntry *type = arg;
	int			order = (int) x->datum.isnull - (int) y->datum.isnull;

	if (order == 0 && !x->datum.isnull && type->type_id < FirstGenbkiObjectId &&
		OidIsValid(type->cmp_proc) && type->type_id != JSONBOID)
		order = DatumGetInt32(FunctionCall2Coll(&type->cmp_proc_finfo, C_COLLATION_OID,
												x->datum.value, y->datum.value));
	return order != 0 ? order : cvg_slice_cmp(x->text, y->text);
}

/* Return the sorted array with the elements of these leaves. */
static Datum
sorted_array(const CvgRelColumn *col, const CvgLeaves *leaves)
{
	Oid			type = get_element_type(col->codec.base);
	Element    *elements = palloc0(sizeof(Element) * (leaves->n + 1));
	ArrayBuildState *array = initArrayResult(type, CurrentMemoryContext, false);
	int			nest = cvg_codec_enter();
	CvgCodec	codec;

	cvg_codec_init(&codec, getBaseType(type), -1, CurrentMemoryContext);
	codec.table = col->codec.table;
	for (int i = 0; i < leaves->n; i++)
	{
		CvgReader	path = cvg_reader(leaves->leaves[i].path);
		CvgSlice	key = cvg_get_slice(&path, path.len);
		Element    *e = &elements[i];

		e->datum.isnull = key.len == 0 || key.data[0] == KEY_OF_NULL;
		if (e->datum.isnull)
			continue;
		e->text = cvg_slice(key.data + 1, key.len - 1);
		e->datum.value = cvg_codec_get_base(&codec, (CvgValue) {CVG_VALUE_TEXT, e->text},
											&e->datum.isnull);
	}
	cvg_codec_leave(nest);
	qsort_arg(elements, leaves->n, sizeof(Element), compare_elements,
			  lookup_type_cache(getBaseType(type), TYPECACHE_CMP_PROC_FINFO));
	for (int i = 0; i < leaves->n; i++)
		accumArrayResult(array, elements[i].datum.value, elements[i].datum.isnull, type,
						 CurrentMemoryContext);
	return makeArrayResult(array, CurrentMemoryContext);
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
	*out = array_leaves(DatumGetArrayTypeP(value.value));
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
