/*-------------------------------------------------------------------------
 *
 * contents.c
 *	  Between the values of columns, and their contents.
 *
 * contents.h describes the functions.  An element of an array is its text after a letter that tells
 * it from NULL.  Hashes of contents are stored, so their bytes must not change.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_type.h"
#include "mb/pg_wchar.h"
#include "miscadmin.h"
#include "node/backend/varlena.h"
#include "storage/merge/contents.h"
#include "storage/table/relcache.h"
#include "storage/value/typeform.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/json.h"
#include "utils/jsonb.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

/* The first byte of an element.  In a list, a NULL has none. */
#define OF_VALUE	'v'
#define OF_NULL		'n'

/* If no more elements of a set have changed, only they are listed. */
#define FEW_ELEMENTS	8

/* Return a text of the server in UTF-8. */
static CvgSlice
in_utf8(CvgSlice text)
{
	const char *utf8 = pg_server_to_any((const char *) text.data, (int) text.len, PG_UTF8);

	return utf8 == (const char *) text.data ? text : cvg_slice_cstring(utf8);
}

CvgSlice
cvg_content_recode(CvgSlice text)
{
	const char *own = pg_any_to_server((const char *) text.data, (int) text.len, PG_UTF8);

	return own == (const char *) text.data ? text : cvg_slice_cstring(own);
}

/* ----------------------------------------------------------------
 *		Arrays
 * ----------------------------------------------------------------
 */

/* The elements of an array. */
typedef struct Elements
{
	TypeCacheEntry *type;
	Datum	   *values;
	bool	   *nulls;
	int			n;
} Elements;

static Elements
elements_of(NullableDatum value)
{
	ArrayType  *array = value.isnull ? NULL : DatumGetArrayTypeP(value.value);
	Elements	e = {array != NULL ? lookup_type_cache(ARR_ELEMTYPE(array), 0) : NULL};

	if (array != NULL)
		deconstruct_array(array, e.type->type_id, e.type->typlen, e.type->typbyval,
						  e.type->typalign, &e.values, &e.nulls, &e.n);
	return e;
}

/* Append some elements to the content of a set or list. */
static void
put_elements(const Elements *e, int from, int to, CvgShape shape, CvgBuf *out)
{
	bool		is_text = from >= to || cvg_is_text(e->type->type_id);
	int			nest = is_text ? 0 : cvg_codec_enter();
	FmgrInfo	output;

	if (!is_text)
		fmgr_info(cvg_type_row(e->type->type_id).typoutput, &output);
	for (int i = from; i < to; i++)
	{
		CvgSlice	text = e->nulls[i] ?
			cvg_slice("", 0) :
			in_utf8(is_text ? cvg_datum_slice(e->values[i]) :
							  cvg_slice_cstring(OutputFunctionCall(&output, e->values[i])));

		CHECK_FOR_INTERRUPTS();
		if (shape == CVG_SHAPE_SET)
		{
			/* as cvg_put_member() does it */
			cvg_put_varint(out, 0);
			cvg_put_varint(out, 1 + text.len);
		}
		if (shape == CVG_SHAPE_SET || !e->nulls[i])
			cvg_put_u8(out, e->nulls[i] ? OF_NULL : OF_VALUE);
		cvg_put_bytes(out, text.data, text.len);
		if (shape == CVG_SHAPE_SET)
			cvg_put_slice(out, cvg_slice("t", 1));
		else
			cvg_put_u8(out, '\0');
	}
	cvg_codec_leave(nest);
}

/* Are a's element i and b's element j the same bytes? */
static bool
is_same_element(const Elements *a, int i, const Elements *b, int j)
{
	return a->nulls[i] == b->nulls[j] &&
		(a->nulls[i] ||
		 datumIsEqual(a->values[i], b->values[j], a->type->typbyval, a->type->typlen));
}

/* Append the members of two sets to out[], without those that both have at their ends. */
static void
put_changed_elements(const NullableDatum *values, bool with_all, CvgBuf *out)
{
	Elements	e[] = {elements_of(values[0]), elements_of(values[1])};
	int			shorter = Min(e[0].n, e[1].n);
	int			start = 0;
	int			end = 0;

	while (start < shorter && is_same_element(&e[0], start, &e[1], start))
		start++;
	while (start + end < shorter &&
		   is_same_element(&e[0], e[0].n - 1 - end, &e[1], e[1].n - 1 - end))
		end++;
	with_all |= e[0].n + e[1].n - 2 * (start + end) > FEW_ELEMENTS;

	/* an element between those may be there twice */
	for (const Elements *side = e; side < e + lengthof(e); side++)
	{
		for (int i = start; !with_all && i < side->n - end; i++)
		{
			for (int k = 0; k < side->n; k++)
				with_all |= k != i && is_same_element(side, i, side, k);
		}
	}
	for (int i = 0; i < lengthof(e); i++)
		put_elements(&e[i], with_all ? 0 : start, e[i].n - (with_all ? 0 : end), CVG_SHAPE_SET,
					 &out[i]);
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

/* Return the array with the content of a set or list. */
static Datum
make_array(const CvgRelColumn *col, CvgShape shape, CvgSlice content)
{
	Oid			type = get_element_type(col->codec.base);
	ArrayBuildState *array = initArrayResult(type, CurrentMemoryContext, false);
	int			nest = cvg_is_text(type) ? 0 : cvg_codec_enter();
	Element    *elements = NULL;
	int			n = 0;
	int			max = 0;
	CvgCodec	codec;

	cvg_codec_init(&codec, getBaseType(type), -1, CurrentMemoryContext);
	codec.table = col->codec.table;
	for (CvgReader r = cvg_reader(content); cvg_reader_has_more(&r);)
	{
		Element    *e = CVG_PUSH(elements, n, max);
		CvgSlice	name;

		CHECK_FOR_INTERRUPTS();
		if (shape == CVG_SHAPE_SET)
			(void) cvg_get_member(&r, &name, &(CvgSlice) {0});
		else
		{
			name = cvg_slice_cstring((const char *) r.data + r.pos);
			r.pos += name.len + 1;
		}
		*e = (Element) {{.isnull = name.len == 0 || name.data[0] != OF_VALUE}};
		if (e->datum.isnull)
			continue;
		e->text = cvg_slice(name.data + 1, name.len - 1);
		e->datum.value = cvg_is_text(type) ? cvg_varlena_copy(cvg_content_recode(e->text)) :
			cvg_codec_get_base(&codec, (CvgValue) {CVG_VALUE_TEXT, e->text}, &e->datum.isnull);
	}
	cvg_codec_leave(nest);
	if (shape == CVG_SHAPE_SET && n > 1)
		qsort_arg(elements, n, sizeof(Element), compare_elements,
				  lookup_type_cache(getBaseType(type), TYPECACHE_CMP_PROC_FINFO));
	for (int i = 0; i < n; i++)
		accumArrayResult(array, elements[i].datum.value, elements[i].datum.isnull, type,
						 CurrentMemoryContext);
	return makeArrayResult(array, CurrentMemoryContext);
}

/* ----------------------------------------------------------------
 *		JSON
 * ----------------------------------------------------------------
 */

/* Return the text of a JSON value in UTF-8.  It lasts until "buf" is used again. */
static CvgSlice
text_of_json(JsonbValue *value, StringInfo buf)
{
	Jsonb	   *json = JsonbValueToJsonb(value);

	CHECK_FOR_INTERRUPTS();
	resetStringInfo(buf);
	(void) JsonbToCString(buf, &json->root, VARSIZE(json));
	pfree(json);
	return in_utf8(cvg_slice(buf->data, buf->len));
}

/* A walk through the members of an object, which may be absent. */
typedef struct Members
{
	JsonbIterator *it;			/* NULL after the last */
	CvgSlice	name;
	JsonbValue	value;
	JsonbContainer *object;		/* if the value is one */
} Members;

static void
next_member(Members *m)
{
	if (JsonbIteratorNext(&m->it, &m->value, true) != WJB_KEY)
		return;
	m->name = cvg_slice(m->value.val.string.val, m->value.val.string.len);
	(void) JsonbIteratorNext(&m->it, &m->value, true);
	m->object = m->value.type == jbvBinary && JsonContainerIsObject(m->value.val.binary.data) ?
		m->value.val.binary.data : NULL;
}

static Members
first_member(JsonbContainer *object)
{
	Members		m = {object != NULL ? JsonbIteratorInit(object) : NULL};

	check_stack_depth();
	CHECK_FOR_INTERRUPTS();
	(void) JsonbIteratorNext(&m.it, &m.value, true);
	next_member(&m);
	return m;
}

/* Append the members of an object. */
static void
put_members(JsonbContainer *object, int depth, StringInfo buf, CvgBuf *out)
{
	for (Members m = first_member(object); m.it != NULL; next_member(&m))
	{
		cvg_put_member(out, depth, in_utf8(m.name),
					   m.object != NULL ? cvg_slice("", 0) : text_of_json(&m.value, buf));
		if (m.object != NULL)
			put_members(m.object, depth + 1, buf, out);
	}
}

/* Return the bytes by which a JSON value differs from others of its type. */
static CvgSlice
bytes_of_json(const JsonbValue *v)
{
	return v->type == jbvBinary ? cvg_slice(v->val.binary.data, v->val.binary.len) :
		v->type == jbvString ? cvg_slice(v->val.string.val, v->val.string.len) :
		v->type == jbvNumeric ? cvg_datum_slice(NumericGetDatum(v->val.numeric)) :
		cvg_slice(&v->val.boolean, v->type == jbvBool);
}

/* Append the members of two objects to out[].  Both have them by length, and then by bytes. */
static void
put_changed_members(JsonbContainer *old, JsonbContainer *new, int depth, bool with_all, CvgBuf *out)
{
	Members		m[] = {first_member(old), first_member(new)};

	while (m[0].it != NULL || m[1].it != NULL)
	{
		int			c = m[0].it == NULL ? 1 : m[1].it == NULL ? -1 :
			m[0].name.len != m[1].name.len ? CVG_SIGN_OF(m[0].name.len, m[1].name.len) :
			cvg_slice_cmp(m[0].name, m[1].name);
		bool		is_same = c == 0 && m[0].value.type == m[1].value.type &&
			cvg_slice_eq(bytes_of_json(&m[0].value), bytes_of_json(&m[1].value));
		JsonbContainer *objects[2] = {NULL, NULL};

		for (int i = c > 0; i <= (c >= 0); i++)
		{
			if (with_all || !is_same)
			{
				objects[i] = m[i].object;
				cvg_put_member(&out[i], depth, in_utf8(m[i].name),
							   cvg_slice(i == 0 || is_same ? "o" : "n", objects[i] == NULL));
			}
			next_member(&m[i]);
		}
		if (objects[0] != NULL || objects[1] != NULL)
			put_changed_members(objects[0], objects[1], depth + 1, with_all, out);
	}
}

/* Append the elements of a JSON array. */
static void
put_json_items(Jsonb *json, CvgBuf *out)
{
	JsonbIterator *it = JsonbIteratorInit(&json->root);
	StringInfo	buf = makeStringInfo();
	JsonbValue	v;

	(void) JsonbIteratorNext(&it, &v, true);
	while (JsonbIteratorNext(&it, &v, true) == WJB_ELEM)
	{
		CvgSlice	text = text_of_json(&v, buf);

		cvg_put_bytes(out, text.data, text.len + 1);
	}
}

/* Return the jsonb with the content of a document or list. */
static Datum
make_json(CvgShape shape, CvgSlice content)
{
	StringInfo	text = makeStringInfo();
	int			open = 0;

	appendStringInfoChar(text, shape == CVG_SHAPE_LIST ? '[' : '{');
	for (size_t i = 0; shape == CVG_SHAPE_LIST && i + 1 < content.len; i++)
		appendStringInfoCharMacro(text, (char) (content.data[i] == '\0' ? ',' : content.data[i]));
	for (CvgReader r = cvg_reader(content); shape == CVG_SHAPE_JSON && cvg_reader_has_more(&r);)
	{
		CvgSlice	name;
		CvgSlice	value;

		for (int depth = cvg_get_member(&r, &name, &value); open > depth; open--)
			appendStringInfoChar(text, '}');
		appendStringInfoString(text, text->data[text->len - 1] == '{' ? "" : ",");
		escape_json(text, cvg_slice_string(name));
		appendStringInfoString(text, value.len > 0 ? ":" : ":{");
		appendBinaryStringInfo(text, (const char *) value.data, (int) value.len);
		open += value.len == 0;
	}
	for (; open >= 0; open--)
		appendStringInfoChar(text, shape == CVG_SHAPE_LIST ? ']' : '}');
	return DirectFunctionCall1(jsonb_in,
							   CStringGetDatum(pg_any_to_server(text->data, text->len, PG_UTF8)));
}

/* ----------------------------------------------------------------
 *		All shapes
 * ----------------------------------------------------------------
 */

CvgShape
cvg_column_shape(const CvgRelColumn *col, bool is_sequence)
{
	Oid			type = col->codec.base;

	if (cvg_is_text(type))
		return is_sequence ? CVG_SHAPE_TEXT : CVG_SHAPE_NONE;
	if (type != TEXTARRAYOID && !cvg_is_list(type))
		return CVG_SHAPE_NONE;
	return is_sequence ? CVG_SHAPE_LIST : type == JSONBOID ? CVG_SHAPE_JSON : CVG_SHAPE_SET;
}

bool
cvg_is_opaque(const CvgRelColumn *col, CvgShape shape, NullableDatum value)
{
	const void *whole;

	if (value.isnull || shape == CVG_SHAPE_TEXT || shape == CVG_SHAPE_SET)
		return value.isnull;
	whole = PG_DETOAST_DATUM(value.value);
	if (col->codec.base != JSONBOID)
		return ARR_NDIM((ArrayType *) whole) > 1 ||
			(ARR_NDIM((ArrayType *) whole) == 1 && ARR_LBOUND((ArrayType *) whole)[0] != 1);
	return JB_ROOT_IS_SCALAR((Jsonb *) whole) ||
		JB_ROOT_IS_OBJECT((Jsonb *) whole) != (shape == CVG_SHAPE_JSON);
}

CvgContent
cvg_content_of(const CvgRelColumn *col, CvgShape shape, NullableDatum value)
{
	CvgBuf		out = cvg_new_buf();
	Elements	elements;
	CvgSlice	text;

	Assert(shape == cvg_column_shape(col, cvg_is_sequence(shape)));
	value.value = value.isnull ? value.value : PointerGetDatum(PG_DETOAST_DATUM(value.value));
	if (cvg_is_opaque(col, shape, value))
		return (CvgContent) {cvg_slice("\n", shape == CVG_SHAPE_TEXT), true};
	cvg_buf_reserve(&out, VARSIZE(DatumGetPointer(value.value)));
	if (shape == CVG_SHAPE_TEXT)
	{
		text = in_utf8(cvg_datum_slice(value.value));
		cvg_put_bytes(&out, text.data, text.len);
		cvg_put_u8(&out, '\n');
	}
	else if (shape == CVG_SHAPE_JSON)
		put_members(&DatumGetJsonbP(value.value)->root, 0, makeStringInfo(), &out);
	else if (col->codec.base == JSONBOID)
		put_json_items(DatumGetJsonbP(value.value), &out);
	else
	{
		elements = elements_of(value);
		put_elements(&elements, 0, elements.n, shape, &out);
	}
	return (CvgContent) {cvg_buf_slice(&out)};
}

Datum
cvg_content_value(const CvgRelColumn *col, CvgShape shape, CvgSlice content)
{
	if (shape != CVG_SHAPE_TEXT)
		return col->codec.base == JSONBOID ? make_json(shape, content) :
											 make_array(col, shape, content);
	content.len -= content.len > 0 && content.data[content.len - 1] == '\n';
	return cvg_varlena_copy(cvg_content_recode(content));
}

void
cvg_contents_to_write(const CvgRelColumn *col, const NullableDatum *values, bool with_all,
					  CvgFactWrite *write)
{
	CvgBuf		out[2];

	if (cvg_is_sequence(write->shape))
	{
		write->old = cvg_content_of(col, write->shape, values[0]).bytes;
		write->new = cvg_content_of(col, write->shape, values[1]).bytes;
		return;
	}
	cvg_buf_init(&out[0]);
	cvg_buf_init(&out[1]);
	if (write->shape == CVG_SHAPE_SET)
		put_changed_elements(values, with_all, out);
	else
		put_changed_members(values[0].isnull ? NULL : &DatumGetJsonbP(values[0].value)->root,
							&DatumGetJsonbP(values[1].value)->root, 0, with_all, out);
	write->old = cvg_buf_slice(&out[0]);
	write->new = cvg_buf_slice(&out[1]);
}
