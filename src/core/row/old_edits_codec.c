/*-------------------------------------------------------------------------
 *
 * old_edits_codec.c
 *	  Histories of edits and their briefs, as bytes.
 *
 * Both begin alike.  A dot is slice replica id | varint stamp.
 *	  u8 version * 4 + form | dot base | varint length | u32 hash | varint nheads | dot*
 * A history goes on, unless it has no heads:
 *	  varint nedits | varint nids | slice id*, ascending | per edit: varint index of its id |
 *		varint stamp - the one before | varint nparents | varint distance back* | script
 * A brief with an edit, which is then its only head, goes on:
 *	  varint nparents | dot* | script
 * A script is u32 hash | varint nparts * 2 + exclusive | per part:
 *	  varint items since the part before | varint deleted | varint inserted | [both: u32 hash]
 * and in a history each part goes on:
 *	  [inserted: varint distance back * 4 + place | varint offset] |
 *	  [deleted: varint nranges | (varint distance back | varint from | varint length)*]
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/old_edits_state.h"

#define EDITS_VERSION	1

/* The smallest sizes, by which counts are checked before anything is allocated. */
#define MIN_DOT_BYTES	3
#define MIN_EDIT_BYTES	9
#define MIN_PART_BYTES	3

/* Return an array with room for one element, so that pointers into it can be formed. */
#define NEW_ARRAY(type, max)	((type *) cvg_array_reserve(NULL, 0, &(max), 1, sizeof(type)))

void
cvg_edits_init(CvgEdits *h, CvgDot base, CvgItemSum sum)
{
	*h = (CvgEdits) {.length = sum.length};
	h->parents = NEW_ARRAY(int, h->max_parents);
	h->parts = NEW_ARRAY(CvgEditPart, h->max_parts);
	h->ranges = NEW_ARRAY(CvgEditRange, h->max_ranges);
	cvg_edits_begin(h, base, sum.hash, false);
}

void
cvg_edits_free(CvgEdits *h)
{
	pfree(h->edits);
	pfree(h->parents);
	pfree(h->parts);
	pfree(h->ranges);
}

void
cvg_edits_begin(CvgEdits *h, CvgDot dot, uint32 hash, bool exclusive)
{
	*CVG_PUSH(h->edits, h->n, h->max) =
		(CvgEdit) {dot, hash, exclusive, .parent = h->nparents, .part = h->nparts};
}

void
cvg_edits_add_parent(CvgEdits *h, int source)
{
	Assert(source >= 0 && source < h->n - 1);
	*CVG_PUSH(h->parents, h->nparents, h->max_parents) = source;
	h->edits[h->n - 1].nparents++;
	h->edits[source].is_parent = true;
}

void
cvg_edits_add_part(CvgEdits *h, CvgEditPart part)
{
	part.range = h->nranges;
	part.nranges = 0;
	*CVG_PUSH(h->parts, h->nparts, h->max_parts) = part;
	h->edits[h->n - 1].nparts++;
}

void
cvg_edits_add_range(CvgEdits *h, CvgEditRange range)
{
	CvgEditPart *part = &h->parts[h->nparts - 1];
	CvgEditRange *last = part->nranges > 0 ? &h->ranges[h->nranges - 1] : NULL;

	if (last != NULL && last->source == range.source && last->to == range.from)
		last->to = range.to;
	else
	{
		*CVG_PUSH(h->ranges, h->nranges, h->max_ranges) = range;
		part->nranges++;
	}
}

/* bsearch() comparator: compare a dot with that of an edit. */
static int
edit_cmp(const void *dot, const void *edit)
{
	return cvg_dots_cmp(*(const CvgDot *) dot, ((const CvgEdit *) edit)->dot);
}

int
cvg_edits_find(const CvgEdits *h, CvgDot dot)
{
	const CvgEdit *found = bsearch(&dot, h->edits, h->n, sizeof(CvgEdit), edit_cmp);

	return found != NULL ? (int) (found - h->edits) : -1;
}

/* --- reading --- */

CvgDot
cvg_edits_get_dot(CvgReader *r)
{
	CvgDot		dot;

	dot.replica = cvg_get_replica_id(r);
	dot.stamp = cvg_get_int64(r);
	cvg_reader_fail_if(r, dot.stamp == 0, CVG_E_MALFORMED);
	return dot;
}

/* Read a number of items. */
static int
get_items(CvgReader *r)
{
	return (int) cvg_get_varint_max(r, CVG_MAX_EDITED_ITEMS);
}

CvgEditsHead
cvg_edits_head(CvgReader *r)
{
	uint8		first = cvg_get_u8(r);
	CvgEditsHead head = {.form = (CvgBriefForm) (first & 3)};

	cvg_reader_fail_if(r, first >> 2 != EDITS_VERSION, CVG_E_VERSION);
	head.base = head.latest = cvg_edits_get_dot(r);
	head.sum.length = get_items(r);
	head.sum.hash = cvg_get_u32(r);
	head.nheads = cvg_get_count(r, MIN_DOT_BYTES, CVG_MAX_CLOCK);
	head.heads = *r;
	for (int i = 0; i < head.nheads && cvg_reader_ok(r); i++)
	{
		CvgDot		dot = cvg_edits_get_dot(r);

		cvg_reader_fail_if(r, cvg_dots_cmp(dot, head.latest) <= 0, CVG_E_NOT_CANONICAL);
		head.latest = dot;
	}
	if (head.form == CVG_BRIEF_NONE && head.nheads > 0)
		head.nedits = cvg_get_count(r, MIN_EDIT_BYTES, PG_INT32_MAX / 2);
	return head;
}

bool
cvg_edits_covered(CvgSlice history, const CvgRowParts *clock)
{
	CvgReader	r = cvg_reader(history);
	CvgEditsHead head = cvg_edits_head(&r);
	bool		covered = cvg_row_covers(clock, head.base);

	for (int i = 0; i < head.nheads && covered; i++)
		covered = cvg_row_covers(clock, cvg_edits_get_dot(&head.heads));
	return covered;
}

/* Read the positions and the hash of a part.  "before" is the part before it, or NULL. */
static CvgEditPart
get_part(CvgReader *r, const CvgDiff *before)
{
	int			gap = get_items(r);
	CvgEditPart part = {{gap, 0, gap, 0}};

	part.diff.alen = get_items(r);
	part.diff.blen = get_items(r);
	if (before != NULL)
	{
		part.diff.a += before->a + before->alen;
		part.diff.b += before->b + before->blen;
	}
	if (part.diff.alen > 0 && part.diff.blen > 0)
		part.hash = cvg_get_u32(r);
	cvg_reader_fail_if(r, (before != NULL && gap == 0) || part.diff.alen + part.diff.blen == 0 ||
					   part.diff.a + part.diff.alen > CVG_MAX_EDITED_ITEMS ||
					   part.diff.b + part.diff.blen > CVG_MAX_EDITED_ITEMS, CVG_E_MALFORMED);
	return part;
}

/* Return the source that is this far before the last edit. */
static int
earlier_source(CvgReader *r, const CvgEdits *h, uint64 back)
{
	cvg_reader_fail_if(r, back < 1 || back >= (uint64) h->n, CVG_E_MALFORMED);
	return cvg_reader_ok(r) ? h->n - 1 - (int) back : 0;
}

/* Read a part of the last edit of a history. */
static void
read_part(CvgReader *r, CvgEdits *h, bool is_first)
{
	CvgEditPart part = get_part(r, is_first ? NULL : &h->parts[h->nparts - 1].diff);
	int			nranges;

	if (part.diff.blen > 0)
	{
		uint64		code = cvg_get_varint(r);

		cvg_reader_fail_if(r, (code & 3) > CVG_DOC_BEFORE, CVG_E_MALFORMED);
		part.place = (CvgDocPlace) (code & 3);
		part.source = earlier_source(r, h, code >> 2);
		part.offset = get_items(r);
	}
	cvg_edits_add_part(h, part);
	nranges = part.diff.alen > 0 ? cvg_get_count(r, MIN_PART_BYTES, part.diff.alen) : 0;
	cvg_reader_fail_if(r, part.diff.alen > 0 && nranges == 0, CVG_E_MALFORMED);
	while (nranges-- > 0 && cvg_reader_ok(r))
	{
		CvgEditRange range = {earlier_source(r, h, cvg_get_varint(r))};

		range.from = get_items(r);
		range.to = range.from + get_items(r);
		cvg_reader_fail_if(r, range.to == range.from, CVG_E_MALFORMED);
		cvg_edits_add_range(h, range);
	}
}

/* Read an edit of a history, whose replica is one of "ids". */
static void
read_edit(CvgReader *r, CvgEdits *h, const CvgSlice *ids, int nids)
{
	CvgDot		before = h->edits[h->n - 1].dot;
	CvgDot		dot = {ids[cvg_get_varint_max(r, nids - 1)]};
	uint64		code;
	int			nparents;

	dot.stamp = before.stamp + (CvgStamp) cvg_get_varint_max(r, PG_INT64_MAX - before.stamp);
	nparents = cvg_get_count(r, 1, CVG_MAX_CLOCK);
	cvg_reader_fail_if(r, cvg_dots_cmp(dot, before) <= 0 || nparents == 0, CVG_E_MALFORMED);
	cvg_edits_begin(h, dot, 0, false);
	while (nparents-- > 0 && cvg_reader_ok(r))
		cvg_edits_add_parent(h, earlier_source(r, h, cvg_get_varint(r)));
	h->edits[h->n - 1].hash = cvg_get_u32(r);
	code = cvg_get_varint(r);
	h->edits[h->n - 1].exclusive = code & 1;
	for (uint64 i = 0; i < code >> 1 && cvg_reader_ok(r); i++)
		read_part(r, h, i == 0);
}

bool
cvg_edits_read(CvgSlice bytes, CvgEdits *h)
{
	CvgReader	r = cvg_reader(bytes);
	CvgEditsHead head = cvg_edits_head(&r);
	int			nids = head.nedits > 0 ? cvg_get_count(&r, 2, CVG_MAX_CLOCK) : 0;
	CvgSlice   *ids = cvg_array_alloc(nids, sizeof(CvgSlice));

	cvg_edits_init(h, head.base, head.sum);
	cvg_reader_fail_if(&r, head.form != CVG_BRIEF_NONE || (head.nheads > 0 && nids == 0),
					   CVG_E_MALFORMED);
	for (int i = 0; i < nids; i++)
		ids[i] = cvg_get_replica_id(&r);
	while (h->n <= head.nedits && cvg_reader_ok(&r))
		read_edit(&r, h, ids, nids);
	pfree(ids);

	/* the row clock was checked against the heads, which must therefore be the real ones */
	for (int i = 1; i < h->n && cvg_reader_ok(&r); i++)
	{
		if (!h->edits[i].is_parent)
			cvg_reader_fail_if(&r, head.nheads-- <= 0 ||
							   cvg_dots_cmp(cvg_edits_get_dot(&head.heads), h->edits[i].dot) != 0,
							   CVG_E_MALFORMED);
	}
	return cvg_reader_finish(&r, NULL) == CVG_OK && head.nheads == 0;
}

bool
cvg_edits_read_brief(CvgSlice bytes, CvgBriefEdit *edit)
{
	CvgReader	r = cvg_reader(bytes);
	CvgEditsHead head = cvg_edits_head(&r);
	CvgEditWrite *write = &edit->write;
	CvgDiff    *script;
	uint32	   *hashes;
	uint64		code;

	*edit = (CvgBriefEdit) {head.latest};
	edit->nparents = cvg_get_count(&r, MIN_DOT_BYTES, CVG_MAX_CLOCK);
	edit->parents = cvg_array_alloc(edit->nparents, sizeof(CvgDot));
	for (int i = 0; i < edit->nparents; i++)
	{
		edit->parents[i] = cvg_edits_get_dot(&r);
		cvg_reader_fail_if(&r, edit->parents[i].stamp >= edit->dot.stamp, CVG_E_MALFORMED);
	}
	write->new.hash = cvg_get_u32(&r);
	code = cvg_get_varint_max(&r, r.len);
	write->exclusive = code & 1;
	write->script = script = cvg_array_alloc(code >> 1, sizeof(CvgDiff));
	write->hashes = hashes = cvg_array_alloc(code >> 1, sizeof(uint32));
	for (; (uint64) write->n < code >> 1 && cvg_reader_ok(&r); write->n++)
	{
		CvgEditPart part = get_part(&r, write->n > 0 ? &script[write->n - 1] : NULL);

		script[write->n] = part.diff;
		hashes[write->n] = part.hash;
	}
	return cvg_reader_finish(&r, NULL) == CVG_OK && head.nheads == 1 && edit->nparents > 0;
}

void
cvg_edits_free_brief(CvgBriefEdit *edit)
{
	pfree(edit->parents);
	pfree((void *) edit->write.script);
	pfree((void *) edit->write.hashes);
}

CvgDiff *
cvg_edits_latest_script(CvgSlice history, int *n)
{
	CvgEdits	h;
	CvgDiff    *script;

	*n = cvg_edits_read(history, &h) ? h.edits[h.n - 1].nparts : 0;
	script = cvg_array_alloc(*n, sizeof(CvgDiff));
	for (int i = 0; i < *n; i++)
		script[i] = h.parts[h.edits[h.n - 1].part + i].diff;
	cvg_edits_free(&h);
	return script;
}

/* --- writing --- */

/* Append a dot. */
static void
put_dot(CvgBuf *out, CvgDot dot)
{
	cvg_put_slice(out, dot.replica);
	cvg_put_varint(out, (uint64) dot.stamp);
}

/* Append what histories and briefs begin with. */
static void
put_head(const CvgEdits *h, CvgBriefForm form, CvgBuf *out)
{
	int			nheads = 0;

	cvg_put_u8(out, EDITS_VERSION << 2 | form);
	put_dot(out, h->edits[0].dot);
	cvg_put_varint(out, h->length);
	cvg_put_u32(out, h->edits[0].hash);
	for (int i = 1; i < h->n; i++)
		nheads += !h->edits[i].is_parent;
	cvg_put_varint(out, nheads);
	for (int i = 1; i < h->n; i++)
	{
		if (!h->edits[i].is_parent)
			put_dot(out, h->edits[i].dot);
	}
}

/* Append which items a part of this source hangs on and deletes. */
static void
put_items(const CvgEdits *h, int source, const CvgEditPart *part, CvgBuf *out)
{
	if (part->diff.blen > 0)
	{
		cvg_put_varint(out, (uint64) (source - part->source) << 2 | part->place);
		cvg_put_varint(out, part->offset);
	}
	if (part->diff.alen > 0)
		cvg_put_varint(out, part->nranges);
	for (int i = part->range; i < part->range + part->nranges; i++)
	{
		cvg_put_varint(out, source - h->ranges[i].source);
		cvg_put_varint(out, h->ranges[i].from);
		cvg_put_varint(out, h->ranges[i].to - h->ranges[i].from);
	}
}

/* Append the script of an edit, as a history has it or else as a brief does. */
static void
put_script(const CvgEdits *h, int source, bool in_history, CvgBuf *out)
{
	const CvgEdit *edit = &h->edits[source];
	int			end = 0;

	cvg_put_u32(out, edit->hash);
	cvg_put_varint(out, (uint64) edit->nparts << 1 | edit->exclusive);
	for (int i = edit->part; i < edit->part + edit->nparts; i++)
	{
		const CvgEditPart *part = &h->parts[i];

		cvg_put_varint(out, part->diff.a - end);
		cvg_put_varint(out, part->diff.alen);
		cvg_put_varint(out, part->diff.blen);
		end = part->diff.a + part->diff.alen;
		if (part->diff.alen > 0 && part->diff.blen > 0)
			cvg_put_u32(out, part->hash);
		if (in_history)
			put_items(h, source, part, out);
	}
}

void
cvg_edits_encode(const CvgEdits *h, CvgBuf *out)
{
	CvgSlice   *ids;
	int			nids = 0;

	put_head(h, CVG_BRIEF_NONE, out);
	if (h->n == 1)
		return;
	ids = cvg_array_alloc(h->n, sizeof(CvgSlice));
	for (int i = 1; i < h->n; i++)
	{
		if (nids == 0 || !cvg_slice_eq(ids[nids - 1], h->edits[i].dot.replica))
			ids[nids++] = h->edits[i].dot.replica;
	}
	nids = cvg_slices_sort(ids, nids);
	cvg_put_varint(out, h->n - 1);
	cvg_put_varint(out, nids);
	for (int i = 0; i < nids; i++)
		cvg_put_slice(out, ids[i]);
	for (int i = 1; i < h->n; i++)
	{
		const CvgEdit *edit = &h->edits[i];

		cvg_put_varint(out, cvg_slices_find(ids, nids, edit->dot.replica));
		cvg_put_varint(out, (uint64) (edit->dot.stamp - edit[-1].dot.stamp));
		cvg_put_varint(out, edit->nparents);
		for (int k = 0; k < edit->nparents; k++)
			cvg_put_varint(out, i - h->parents[edit->parent + k]);
		put_script(h, i, true, out);
	}
	pfree(ids);
}

void
cvg_edits_brief(CvgSlice history, CvgBriefForm form, CvgBuf *out)
{
	CvgEdits	h;
	const CvgEdit *last;

	if (!cvg_edits_read(history, &h) || h.n == 1)
		cvg_put_bytes(out, history.data, history.len);
	else if (form == CVG_BRIEF_UNCHANGED)
		put_head(&h, form, out);
	else
	{
		last = &h.edits[h.n - 1];
		put_head(&h, form, out);
		cvg_put_varint(out, last->nparents);
		for (int k = 0; k < last->nparents; k++)
			put_dot(out, h.edits[h.parents[last->parent + k]].dot);
		put_script(&h, h.n - 1, false, out);
	}
	cvg_edits_free(&h);
}
