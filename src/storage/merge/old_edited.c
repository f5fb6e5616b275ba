/*-------------------------------------------------------------------------
 *
 * old_edited.c
 *	  Values that are merged edit by edit: the strategies "text" and "list".
 *
 * NULL has no items, so two nodes can each add some.  Writing NULL is a whole write.  So is one
 * from or to a JSON value that is no array, or an array that has several dimensions or does not
 * begin at 1.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/detoast.h"
#include "core/base/text_diff.h"
#include "core/facts/layout.h"
#include "core/row/old_cells.h"
#include "mb/pg_wchar.h"
#include "storage/merge/contents.h"
#include "storage/merge/old_edited.h"
#include "storage/table/relcache.h"
#include "storage/value/typeform.h"

/* A value of up to this many bytes is sent whole, so that the record of a conflict can show it. */
#define SMALL_VALUE		256

/* A value as its items. */
typedef struct Sequence
{
	CvgSlice	bytes;			/* the text, or that of each element followed by a NUL; in UTF-8 */
	CvgItems	items;			/* "starts" is NULL for a text */
} Sequence;

/* ----------------------------------------------------------------
 *		Values and their items
 * ----------------------------------------------------------------
 */

/* Split a value of a column into its items, or return false if it is neither a text nor a list. */
static bool
read_sequence(const CvgRelColumn *col, NullableDatum value, Sequence *seq)
{
	CvgOpenCell like = {&(CvgArena) {0}, cvg_column_shape(col, true)};
	CvgContent	content;
	CvgIndexedContent items;

	if (like.shape == CVG_SHAPE_NONE)
		return false;
	content = cvg_content_of(col, like.shape, value);
	content.bytes.len -= like.shape == CVG_SHAPE_TEXT;
	items = cvg_content_index(&like, content.bytes);
	*seq = (Sequence) {items.bytes, {items.bytes.data, items.starts, (int) items.length}};
	return content.is_opaque == value.isnull && seq->bytes.len <= CVG_MAX_EDITED_ITEMS;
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

/* Make the value of the items that a splice takes from two sides; false if its hash is wrong. */
static bool
make_value(const CvgRelColumn *col, const Sequence *sides, const CvgSplice *how, Datum *result)
{
	CvgShape	shape = cvg_column_shape(col, true);
	StringInfoData text;

	initStringInfo(&text);
	for (const CvgSplicePiece *p = how->pieces; p < how->pieces + how->n; p++)
	{
		CvgSlice	bytes = bytes_of(&sides[p->side], p->from, p->len);

		appendBinaryStringInfo(&text, (const char *) bytes.data, (int) bytes.len);
	}
	if (how->has_hash && hash_of(cvg_slice(text.data, text.len)) != how->hash)
		return false;
	if (shape == CVG_SHAPE_TEXT && !pg_verify_mbstr(PG_UTF8, text.data, text.len, true))
		return false;
	appendStringInfoString(&text, shape == CVG_SHAPE_TEXT ? "\n" : "");
	*result = cvg_content_value(col, shape, cvg_slice(text.data, text.len));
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
	bool		has_any = false;

	for (int u = 0; views != NULL && u < rel->nunits; u++)
	{
		const CvgRelColumn *col = &rel->columns[rel->members[rel->first_member[u]]];

		if (cvg_edited_head(&views[u]).nedits == 0)
			continue;
		has_any = true;
		forms[u] = !written[u] ? CVG_BRIEF_UNCHANGED :
			make_inserted(col, value_in(col, slot), views[u].edits, &inserted[u]) ?
			CVG_BRIEF_INSERTED : CVG_BRIEF_VALUE;
	}
	if (!has_any)
		return state;
	cvg_rowstate_brief(state, rel->units, forms, rel->nunits, &out);
	return cvg_buf_slice(&out);
}

/* ----------------------------------------------------------------
 *		Merges
 * ----------------------------------------------------------------
 */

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
