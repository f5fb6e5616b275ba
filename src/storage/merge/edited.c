/*-------------------------------------------------------------------------
 *
 * edited.c
 *	  Values that are merged edit by edit: the strategies "text" and "list".
 *
 * NULL has no items, so two nodes can each add some.  Writing NULL is a whole write.  So is one
 * from or to a JSON value that is no array, or an array that has several dimensions or does not
 * begin at 1.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/detoast.h"
#include "catalog/pg_type.h"
#include "core/base/text_diff.h"
#include "mb/pg_wchar.h"
#include "miscadmin.h"
#include "node/backend/varlena.h"
#include "storage/merge/edited.h"
#include "storage/table/relcache.h"
#include "storage/value/typeform.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/jsonb.h"
#include "utils/lsyscache.h"

/* A value of up to this many bytes is sent whole, so that the record of a conflict can show it. */
#define SMALL_VALUE		256

/* A value as its items. */
typedef struct Sequence
{
	CvgSlice	bytes;			/* the text, or that of each element followed by a NUL; in UTF-8 */
	CvgItems	items;			/* "starts" is NULL for a text */
	Datum	   *elements;		/* of an array */
	bool	   *nulls;
} Sequence;

/* ----------------------------------------------------------------
 *		Values and their items
 * ----------------------------------------------------------------
 */

/* Append an element's text to "bytes", as the next item of a list. */
static void
add_item(Sequence *seq, CvgBuf *bytes, const char *prefix, const char *text)
{
	CHECK_FOR_INTERRUPTS();
	text = pg_server_to_any(text, (int) strlen(text), PG_UTF8);
	cvg_put_bytes(bytes, prefix, strlen(prefix));
	cvg_put_bytes(bytes, text, strlen(text) + 1);
	seq->items.starts[++seq->items.n] = (uint32) bytes->len;
}

/* Read the elements of an array, or return false if it is no list. */
static bool
read_array(ArrayType *array, Sequence *seq, CvgBuf *bytes)
{
	FormData_pg_type type = cvg_type_row(ARR_ELEMTYPE(array));
	FmgrInfo	output;
	int			nest;
	int			n;

	if (ARR_NDIM(array) > 1 || (ARR_NDIM(array) == 1 && ARR_LBOUND(array)[0] != 1))
		return false;
	deconstruct_array(array, ARR_ELEMTYPE(array), type.typlen, type.typbyval, type.typalign,
					  &seq->elements, &seq->nulls, &n);
	seq->items.starts = cvg_array_alloc(n, sizeof(uint32));
	fmgr_info(type.typoutput, &output);
	nest = cvg_codec_enter();
	for (int i = 0; i < n; i++)
		add_item(seq, bytes, seq->nulls[i] ? "" : "v",
				 seq->nulls[i] ? "" : OutputFunctionCall(&output, seq->elements[i]));
	cvg_codec_leave(nest);
	return true;
}

/* Read the elements of a JSON value, or return false if it is no array. */
static bool
read_json(Jsonb *json, Sequence *seq, CvgBuf *bytes)
{
	JsonbIterator *it = JsonbIteratorInit(&json->root);
	JsonbValue	v;

	if (!JB_ROOT_IS_ARRAY(json) || JB_ROOT_IS_SCALAR(json))
		return false;
	seq->items.starts = cvg_array_alloc(JB_ROOT_COUNT(json), sizeof(uint32));
	(void) JsonbIteratorNext(&it, &v, true);
	while (JsonbIteratorNext(&it, &v, true) == WJB_ELEM)
	{
		Jsonb	   *element = JsonbValueToJsonb(&v);
		char	   *text = JsonbToCString(NULL, &element->root, VARSIZE(element));

		add_item(seq, bytes, "", text);
		pfree(text);
		pfree(element);
	}
	return true;
}

/* Split a value of a column into its items, or return false if it is neither a text nor a list. */
static bool
read_sequence(const CvgRelColumn *col, NullableDatum value, Sequence *seq)
{
	static uint32 no_starts[1];
	Oid			type = col->codec.base;
	CvgBuf		bytes = cvg_new_buf();

	*seq = (Sequence) {cvg_buf_slice(&bytes), {bytes.data, cvg_is_text(type) ? NULL : no_starts}};
	if (!cvg_is_text(type) && !cvg_is_list(type))
		return false;
	if (value.isnull)
		return true;
	if (cvg_is_text(type))
	{
		CvgSlice	text = cvg_datum_slice(value.value);
		const char *utf8 = pg_server_to_any((const char *) text.data, (int) text.len, PG_UTF8);

		seq->bytes = utf8 == (const char *) text.data ? text : cvg_slice_cstring(utf8);
		seq->items.n = (int) seq->bytes.len;
	}
	else if (type == JSONBOID ? read_json(DatumGetJsonbP(value.value), seq, &bytes) :
			 read_array(DatumGetArrayTypeP(value.value), seq, &bytes))
		seq->bytes = cvg_buf_slice(&bytes);
	else
		return false;
	seq->items.data = seq->bytes.data;
	return seq->bytes.len <= CVG_MAX_EDITED_ITEMS;
}

/* Return the bytes of "len" items. */
static CvgSlice
bytes_of(const Sequence *seq, uint32 from, uint32 len)
{
	const uint32 *starts = seq->items.starts;

	Assert(from + len <= seq->items.n);
	return starts == NULL ? cvg_slice(seq->bytes.data + from, len) :
		cvg_slice(seq->bytes.data + starts[from], starts[from + len] - starts[from]);
}

/* Return the hash of some items' bytes. */
static uint32
hash_of(CvgSlice bytes)
{
	return (uint32) XXH3_64bits(bytes.data, bytes.len);
}

/* Return the array of the elements that a splice takes from two sides. */
static Datum
make_array(Oid type, const Sequence *sides, const CvgSplice *how)
{
	ArrayBuildState *array = initArrayResult(type, CurrentMemoryContext, false);

	for (const CvgSplicePiece *p = how->pieces; p < how->pieces + how->n; p++)
	{
		for (uint32 i = p->from; i < p->from + p->len; i++)
			accumArrayResult(array, sides[p->side].elements[i], sides[p->side].nulls[i], type,
							 CurrentMemoryContext);
	}
	return makeArrayResult(array, CurrentMemoryContext);
}

/* Make the value of the items that a splice takes from two sides; false if its hash is wrong. */
static bool
make_value(const CvgRelColumn *col, const Sequence *sides, const CvgSplice *how, Datum *result)
{
	Oid			type = col->codec.base;
	StringInfoData text;

	initStringInfo(&text);
	for (const CvgSplicePiece *p = how->pieces; p < how->pieces + how->n; p++)
	{
		CvgSlice	bytes = bytes_of(&sides[p->side], p->from, p->len);

		appendBinaryStringInfo(&text, (const char *) bytes.data, (int) bytes.len);
	}
	if (how->has_hash && hash_of(cvg_slice(text.data, text.len)) != how->hash)
		return false;
	if (type != JSONBOID && !cvg_is_text(type))
	{
		*result = make_array(get_element_type(type), sides, how);
		return true;
	}
	for (int i = 0; type == JSONBOID && i < text.len - 1; i++)
		text.data[i] = (char) (text.data[i] == '\0' ? ',' : text.data[i]);
	if (!pg_verify_mbstr(PG_UTF8, text.data, (int) strlen(text.data), true))
		return false;
	text.data = pg_any_to_server(text.data, (int) strlen(text.data), PG_UTF8);
	*result = type != JSONBOID ? CStringGetTextDatum(text.data) :
		DirectFunctionCall1(jsonb_in, CStringGetDatum(psprintf("[%s]", text.data)));
	return true;
}

/* Return a column's value in a row. */
static NullableDatum
value_in(const CvgRelColumn *col, TupleTableSlot *slot)
{
	NullableDatum value;

	value.value = slot_getattr(slot, col->attnum, &value.isnull);
	return value;
}

/* ----------------------------------------------------------------
 *		Writes
 * ----------------------------------------------------------------
 */

CvgEditsHead
cvg_edited_head(const CvgCellView *view)
{
	CvgReader	r = cvg_reader(view->edits);

	return view->edits.len > 0 ? cvg_edits_head(&r) : (CvgEditsHead) {0};
}

const CvgEditWrite *
cvg_edited_write(const CvgRelColumn *col, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	CvgEditWrite *write = palloc0_object(CvgEditWrite);
	NullableDatum value = value_in(col, newslot);
	Sequence	old;
	Sequence	new;
	CvgDiff    *script;
	uint32	   *hashes;

	write->whole = true;
	if (!read_sequence(col, value, &new))
		return write;
	write->new = (CvgItemSum) {new.items.n, hash_of(new.bytes)};
	if (oldslot == NULL || value.isnull || !read_sequence(col, value_in(col, oldslot), &old))
		return write;
	write->whole = false;
	write->exclusive = cvg_is_text(col->codec.base);
	write->old = (CvgItemSum) {old.items.n, hash_of(old.bytes)};
	write->n = write->exclusive ? cvg_diff_text(old.bytes, new.bytes, &script) :
		cvg_diff_items(&old.items, &new.items, &script);
	write->script = script;
	write->hashes = hashes = cvg_array_alloc(write->n, sizeof(uint32));
	for (int i = 0; i < write->n; i++)
		hashes[i] = hash_of(bytes_of(&new, script[i].b, script[i].blen));
	return write;
}

/* Make a value of what the latest edit of a history has inserted; false if that is not worth it. */
static bool
make_inserted(const CvgRelColumn *col, NullableDatum value, CvgSlice history, Datum *result)
{
	CvgSplice	how = {0};
	Sequence	seq;
	CvgDiff    *script;

	if (value.isnull || toast_raw_datum_size(value.value) <= SMALL_VALUE ||
		!read_sequence(col, value, &seq))
		return false;
	script = cvg_edits_latest_script(history, &how.n);
	how.pieces = cvg_array_alloc(how.n, sizeof(CvgSplicePiece));
	for (int i = 0; i < how.n; i++)
	{
		if (script[i].b + script[i].blen > seq.items.n)
			return false;
		how.pieces[i] = (CvgSplicePiece) {CVG_SIDE_A, script[i].b, script[i].blen};
	}
	return make_value(col, &seq, &how, result);
}

CvgSlice
cvg_edited_brief(CvgRel *rel, CvgSlice state, TupleTableSlot *slot, const bool *written,
				 Datum *inserted)
{
	const CvgCellView *views = cvg_rowstate_cells(state, rel->units, rel->nunits);
	uint8	   *forms = palloc0(rel->nunits + 1);
	CvgBuf		out = cvg_new_buf();

	for (int u = 0; views != NULL && u < rel->nunits; u++)
	{
		const CvgRelColumn *col = &rel->columns[rel->members[rel->first_member[u]]];

		if (cvg_edited_head(&views[u]).nedits == 0)
			continue;
		forms[u] = !written[u] ? CVG_BRIEF_UNCHANGED :
			make_inserted(col, value_in(col, slot), views[u].edits, &inserted[u]) ?
			CVG_BRIEF_INSERTED : CVG_BRIEF_VALUE;
	}
	cvg_rowstate_brief(state, rel->units, forms, rel->nunits, &out);
	return cvg_buf_slice(&out);
}

/* ----------------------------------------------------------------
 *		Merges
 * ----------------------------------------------------------------
 */

bool
cvg_edited_is_partial(CvgRel *rel, int column, CvgSlice state)
{
	const CvgRelColumn *col = &rel->columns[column];
	CvgCellView view;

	return col->unit >= 0 && cvg_rowstate_cell(state, rel->units[col->unit], &view) &&
		cvg_edited_head(&view).form == CVG_BRIEF_INSERTED;
}

bool
cvg_edited_splice(const CvgRelColumn *col, const NullableDatum *sides, const CvgSplice *how,
				  Datum *result)
{
	Sequence	seqs[2];

	for (int i = 0; i < lengthof(seqs); i++)
	{
		if (!read_sequence(col, sides[i], &seqs[i]) || seqs[i].items.n != how->lengths[i])
			return false;
	}
	return make_value(col, seqs, how, result);
}
