/*-------------------------------------------------------------------------
 *
 * causal_items.c
 *	  The entries of an orset or rwset, read and written one by one.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/causal_items.h"

#include "common/int.h"

void
cvg_items_head(CvgReader *r, CvgItemsHead *head)
{
	head->dead = cvg_dotset_skip(r);
	cvg_items_names(r, head);
}

void
cvg_items_names(CvgReader *r, CvgItemsHead *head)
{
	int			i;

	head->nnames = 0;
	head->names = *r;
	head->base = 0;
	if (!cvg_reader_ok(r) || cvg_reader_at_end(r))
		return;

	/* each takes at least two bytes */
	head->nnames = (int) cvg_get_varint_max(r, (r->len - r->pos) / 2);
	head->names = *r;
	for (i = 0; i < head->nnames; i++)
		(void) cvg_get_replica_id(r);
	head->base = cvg_get_stamp(r);
}

/* One dot; returns whether another follows. */
bool
cvg_mark_read(CvgReader *r, CvgStamp base, CvgMark *mark)
{
	uint64		code = cvg_get_varint(r);
	CvgStamp	more = cvg_get_stamp(r);

	mark->replica = (uint32) Min(code / CVG_MARK_REPLICA, PG_UINT32_MAX);
	mark->remove = (code & CVG_MARK_REMOVE) != 0;
	mark->stamp = 0;
	if (pg_add_s64_overflow(base, more, &mark->stamp))
		cvg_reader_fail(r, CVG_E_OVERFLOW);
	return cvg_reader_ok(r) && (code & CVG_MARK_MORE) != 0;
}

bool
cvg_item_read(CvgReader *r, CvgSlice *element)
{
	if (!cvg_reader_ok(r) || cvg_reader_at_end(r))
		return false;
	*element = cvg_get_slice(r, CVG_CRDT_MAX_BYTES);
	return cvg_reader_ok(r);
}

/* The next id of a head that has so many left; none at the end. */
static CvgSlice
next_name(CvgReader *names, int *left)
{
	return (*left)-- > 0 ? cvg_get_replica_id(names) : cvg_slice(NULL, 0);
}

void
cvg_names_join(CvgItemsHead *a, CvgItemsHead *b, CvgNames *names)
{
	int			na = a->nnames;
	int			nb = b != NULL ? b->nnames : 0;
	CvgReader	ra = a->names;
	CvgReader	rb = b != NULL ? b->names : a->names;
	CvgSlice	ida;
	CvgSlice	idb;

	names->ids = cvg_array_alloc((size_t) na + nb, sizeof(CvgSlice));
	names->n = 0;
	ida = next_name(&ra, &na);
	idb = next_name(&rb, &nb);
	while (ida.len > 0 || idb.len > 0)
	{
		int			c = ida.len == 0 ? 1 : idb.len == 0 ? -1 : cvg_slice_cmp(ida, idb);

		names->ids[names->n++] = c <= 0 ? ida : idb;
		if (c <= 0)
			ida = next_name(&ra, &na);
		if (c >= 0)
			idb = next_name(&rb, &nb);
	}
}

/* --- reading ------------------------------------------------------------------- */

void
cvg_items_begin(CvgItems *it, CvgReader r, CvgItemsHead *head, const CvgNames *names)
{
	CvgReader	ids = head->names;
	int			i;

	it->names = names;
	it->places = cvg_array_alloc(head->nnames, sizeof(uint32));
	for (i = 0; i < head->nnames; i++)
		it->places[i] = cvg_slices_find(names->ids, names->n, cvg_get_replica_id(&ids));
	it->base = head->base;
	it->nnames = head->nnames;
	it->r = r;
	cvg_items_next(it);
}

void
cvg_items_next_mark(CvgItems *it)
{
	it->has_mark = it->more;
	if (!it->has_mark)
		return;
	it->more = cvg_mark_read(&it->marks, it->base, &it->mark);
	it->mark.replica = it->places[it->mark.replica];
}

void
cvg_items_next(CvgItems *it)
{
	size_t		start = it->r.pos;
	CvgMark		mark;
	bool		more;

	it->has = it->more = cvg_item_read(&it->r, &it->text);
	it->marks = it->r;
	cvg_items_next_mark(it);
	if (!it->has)
		return;
	it->r = it->marks;
	for (more = it->more; more;)
		more = cvg_mark_read(&it->r, it->base, &mark);
	it->bytes = cvg_slice(it->r.data + start, it->r.pos - start);
}

/* --- writing ------------------------------------------------------------------- */

void
cvg_items_write(CvgItemsWriter *w, const CvgNames *names, CvgStamp base, CvgBuf *out)
{
	int			i;

	w->names = names;
	w->base = base;
	w->out = out;
	w->start = out->len;
	cvg_put_varint(out, names->n);
	for (i = 0; i < names->n; i++)
		cvg_put_slice(out, names->ids[i]);
	cvg_put_varint(out, (uint64) base);
	w->entries = out->len;
	w->code = 0;
	w->copied = cvg_slice(NULL, 0);
	w->used = cvg_array_alloc(names->n, sizeof(bool));
	w->smallest = PG_INT64_MAX;
}

static inline void
note_mark(CvgItemsWriter *w, const CvgMark *mark)
{
	w->used[mark->replica] = true;
	w->smallest = Min(w->smallest, mark->stamp);
}

static void
write_copied(CvgItemsWriter *w)
{
	cvg_print_slice(w->out, w->copied);
	w->copied = cvg_slice(NULL, 0);
}

void
cvg_items_put(CvgItemsWriter *w, CvgSlice text, const CvgMark *mark)
{
	CvgBuf	   *out = w->out;

	note_mark(w, mark);
	write_copied(w);
	if (w->code > 0 && cvg_slice_eq(w->text, text))
		out->data[w->code] |= CVG_MARK_MORE;
	else
		cvg_put_slice(out, text);
	w->text = text;
	w->code = out->len;
	cvg_put_varint(out, (uint64) mark->replica * CVG_MARK_REPLICA +
				   (mark->remove ? CVG_MARK_REMOVE : 0));
	cvg_put_varint(out, (uint64) (mark->stamp - w->base));
}

void
cvg_items_copy(CvgItemsWriter *w, const CvgItems *it)
{
	bool		same = it->base == w->base && it->nnames == w->names->n;
	CvgItems	walk;

	note_mark(w, &it->mark);
	if (!same || it->more)
	{
		for (walk = *it; walk.has_mark; cvg_items_next_mark(&walk))
		{
			if (same)
				note_mark(w, &walk.mark);
			else
				cvg_items_put(w, it->text, &walk.mark);
		}
	}
	if (!same)
		return;
	if (w->copied.len == 0 || w->copied.data + w->copied.len != it->bytes.data)
	{
		write_copied(w);
		w->copied.data = it->bytes.data;
	}
	w->copied.len += it->bytes.len;
}

/* Write everything again, with only the names that are used and the right base. */
static void
write_again(CvgItemsWriter *w)
{
	CvgSlice	entries = {w->out->data + w->entries, w->out->len - w->entries};
	uint8	   *copy = cvg_array_alloc(entries.len, 1);
	CvgNames	names = {cvg_array_alloc(w->names->n, sizeof(CvgSlice)), 0};
	CvgItems	it = {.names = &names, .base = w->base};
	CvgItemsWriter again;
	int			i;

	memcpy(copy, entries.data, entries.len);
	cvg_reader_init(&it.r, cvg_slice(copy, entries.len));
	it.places = cvg_array_alloc(w->names->n, sizeof(uint32));
	for (i = 0; i < w->names->n; i++)
	{
		it.places[i] = names.n;
		if (w->used[i])
			names.ids[names.n++] = w->names->ids[i];
	}
	w->out->len = w->start;
	cvg_items_write(&again, &names, w->smallest, w->out);
	for (cvg_items_next(&it); it.has; cvg_items_next(&it))
	{
		for (; it.has_mark; cvg_items_next_mark(&it))
			cvg_items_put(&again, it.text, &it.mark);
	}
	cvg_items_finish(&again);
	pfree(it.places);
	pfree(names.ids);
	pfree(copy);
}

void
cvg_items_finish(CvgItemsWriter *w)
{
	write_copied(w);
	if (w->out->len == w->entries)
		w->out->len = w->start;
	else if (w->smallest > w->base || memchr(w->used, false, w->names->n) != NULL)
		write_again(w);
	pfree(w->used);
}
