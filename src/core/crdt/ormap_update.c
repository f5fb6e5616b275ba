/*-------------------------------------------------------------------------
 *
 * ormap_update.c
 *	  Updates of the observed-remove map.
 *
 * A map is written in one pass over its entries, whatever number of them
 * change, so that its causal context is written only once.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/ormap.h"

static bool
skip_entry(CvgReader *r)
{
	CvgMapEntry e;

	return cvg_map_next(r, &e);
}

bool
cvg_map_trim(CvgSlice *a, CvgSlice *b, CvgBuf *small)
{
	return cvg_causal_trim(a, b, NULL, skip_entry, small);
}

void
cvg_map_writer_init(CvgMapWriter *w)
{
	cvg_buf_init(&w->entries);
	cvg_buf_init(&w->copied);
	cvg_buf_init(&w->dead);
}

/* Remember the dots of an entry that goes. */
static void
note_dead(CvgMapWriter *w, const CvgMapEntry *e)
{
	CvgMapDots	dots = e->dots;
	CvgDotted	item;

	while (cvg_map_next_dot(&dots, &item))
		cvg_put_bytes(&w->dead, &item.dot, sizeof(CvgDot));
}

/* Runs of kept entries are copied at the end, after the dotset that precedes them. */
void
cvg_map_writer_keep(CvgMapWriter *w, const CvgMapEntry *e)
{
	CvgMapCopied *last = (CvgMapCopied *) (w->copied.data + w->copied.len) - 1;
	CvgMapCopied next = {w->entries.len, e->bytes};

	if (w->copied.len > 0 && last->at == next.at && last->bytes.data + last->bytes.len == e->bytes.data)
		last->bytes.len += e->bytes.len;
	else
		cvg_put_bytes(&w->copied, &next, sizeof(next));
}

/* All entries, written and copied ones, in their order. */
static void
put_entries(const CvgMapWriter *w, CvgBuf *out)
{
	const CvgMapCopied *c = (const CvgMapCopied *) w->copied.data;
	const CvgMapCopied *end = (const CvgMapCopied *) (w->copied.data + w->copied.len);
	size_t		at = 0;

	for (; c < end; at = c++->at)
	{
		cvg_put_bytes(out, w->entries.data + at, c->at - at);
		cvg_print_slice(out, c->bytes);
	}
	cvg_put_bytes(out, w->entries.data + at, w->entries.len - at);
}

/* What a reset leaves of a value stays, without a dot. */
void
cvg_map_writer_remove(CvgMapWriter *w, const CvgMapEntry *e)
{
	CvgBuf		value;

	note_dead(w, e);
	if (e->ops->reset == NULL)
		return;
	cvg_buf_init(&value);
	cvg_crdt_put_header(e->ops, &value);
	e->ops->reset(cvg_crdt_body(e->value), &value);
	cvg_map_put_entry(&w->entries, e, 0, cvg_slice(NULL, 0), cvg_buf_slice(&value));
	cvg_buf_free(&value);
}

void
cvg_map_writer_put(CvgMapWriter *w, CvgSlice key, const CvgCrdtOps *ops,
				   const CvgMapEntry *old, CvgDot dot, CvgSlice value)
{
	if (old != NULL)
		note_dead(w, old);
	cvg_put_slice(&w->entries, key);
	cvg_put_u8(&w->entries, (uint8) ops->tag);
	cvg_put_varint(&w->entries, 1);
	cvg_put_slice(&w->entries, dot.replica);
	cvg_put_varint(&w->entries, (uint64) dot.stamp);
	cvg_put_slice(&w->entries, value);
}

/* Iterates over the dots of a map, and counts those that an update kills. */
typedef struct LiveDots
{
	CvgReader	r;
	CvgMapEntry e;
	CvgDead		dying;
	int			killed;
} LiveDots;

static bool
next_live(void *arg, CvgDot *dot)
{
	LiveDots   *live = arg;
	CvgDotted	item;

	while (!cvg_map_next_dot(&live->e.dots, &item))
	{
		if (!cvg_map_next(&live->r, &live->e))
			return false;
	}
	*dot = item.dot;
	live->killed += cvg_is_dead(&live->dying, item.dot);
	return true;
}

/*
 * Append the old map's dotset with n dots more.  False if they kill more than
 * n, which means that an entry that stays shares its dot with one that goes.
 */
static bool
put_dead(CvgReader old, CvgReader dying, int n, CvgBuf *out)
{
	LiveDots	live = {cvg_causal_items(old)};
	CvgDot		dot;

	cvg_dead_load(&live.dying, dying);
	cvg_dotset_add(old, dying, next_live, &live, out);
	while (n > 0 && next_live(&live, &dot))
		 /* count the rest */ ;
	pfree(live.dying.ranges);
	return live.killed <= n;
}

CvgStatus
cvg_map_writer_finish(CvgMapWriter *w, const CvgReader *old, CvgBuf *out)
{
	int			ndead = (int) (w->dead.len / sizeof(CvgDot));
	CvgStatus	status = CVG_OK;
	CvgReader	dead;
	CvgBuf		dots;

	cvg_buf_init(&dots);
	cvg_dotset_of((CvgDot *) w->dead.data, ndead, &dots);
	cvg_reader_init(&dead, cvg_buf_slice(&dots));
	if (old == NULL)
		cvg_print_slice(out, cvg_buf_slice(&dots));
	else if (!put_dead(*old, dead, ndead, out))
		status = CVG_E_MALFORMED;
	put_entries(w, out);
	cvg_buf_free(&dots);
	cvg_buf_free(&w->copied);
	cvg_buf_free(&w->entries);
	cvg_buf_free(&w->dead);
	return status;
}

void
cvg_map_reset_body(CvgReader r, CvgBuf *out)
{
	CvgReader	dead = r;
	CvgMapWriter w;
	CvgMapEntry e;

	cvg_map_writer_init(&w);
	(void) cvg_dotset_skip(&r);
	while (cvg_map_next(&r, &e))
		cvg_map_writer_remove(&w, &e);
	(void) cvg_map_writer_finish(&w, &dead, out);
}

int
cvg_map_depth(CvgSlice map)
{
	CvgReader	r = cvg_map_begin(map);
	CvgMapEntry e;
	int			depth = 0;

	while (cvg_map_next(&r, &e))
	{
		int			nested = e.ops == &cvg_ormap_ops ? cvg_map_depth(e.value) : 0;

		depth = Max(depth, nested);
	}
	return depth + 1;
}

/* An update by path, from one level to the next. */
typedef struct PathUpdate
{
	const CvgSlice *path;
	int			n;
	const CvgCrdtOps *ops;		/* of the value at the end */
	CvgDot		dot;			/* of an update; not used by a removal */
	CvgMapChange change;		/* NULL: remove */
	void	   *arg;
} PathUpdate;

static CvgStatus update_map(const PathUpdate *u, int level, CvgReader r,
							CvgBuf *out);

/* Append the changed value of the entry for this level; old may be NULL. */
static CvgStatus
update_value(const PathUpdate *u, int level, const CvgMapEntry *old,
			 const CvgCrdtOps *ops, CvgBuf *out)
{
	CvgBuf		scratch;
	CvgSlice	value;
	CvgStatus	status;

	cvg_buf_init(&scratch);
	value = old != NULL ? cvg_map_entry_value(old, &scratch) : ops->bottom;
	if (level < u->n - 1)
	{
		cvg_crdt_put_header(ops, out);
		status = update_map(u, level + 1, cvg_crdt_body(value), out);
	}
	else
	{
		size_t		start = out->len;

		status = u->change(value, u->dot, u->arg, out);
		value = cvg_slice(out->data + start, out->len - start);
		if (status == CVG_OK && ops == &cvg_ormap_ops &&
			u->n + cvg_map_depth(value) > CVG_MAP_MAX_DEPTH)
			status = CVG_E_LIMIT;
	}
	cvg_buf_free(&scratch);
	return status;
}

/* Write the entry for this level, changed; old may be NULL. */
static CvgStatus
put_changed(const PathUpdate *u, int level, const CvgMapEntry *old,
			const CvgCrdtOps *ops, CvgMapWriter *w)
{
	CvgBuf		value;
	CvgStatus	status;

	cvg_buf_init(&value);
	status = update_value(u, level, old, ops, &value);
	if (status == CVG_OK)
		cvg_map_writer_put(w, u->path[level], ops, old, u->dot,
						   cvg_buf_slice(&value));
	cvg_buf_free(&value);
	return status;
}

/* Removing at a deeper level: the map on the way gets no dot. */
static CvgStatus
put_removed(const PathUpdate *u, int level, const CvgMapEntry *e,
			CvgMapWriter *w)
{
	size_t		value_at = e->value.data - e->bytes.data;
	CvgBuf		value;
	CvgBuf		prefix;
	CvgStatus	status;

	cvg_buf_init(&value);
	cvg_buf_init(&prefix);
	status = update_value(u, level, e, e->ops, &value);

	/* the value's length stands before it */
	cvg_put_varint(&prefix, e->value.len);
	cvg_put_bytes(&w->entries, e->bytes.data, value_at - prefix.len);
	cvg_put_slice(&w->entries, cvg_buf_slice(&value));
	cvg_buf_free(&prefix);
	cvg_buf_free(&value);
	return status;
}

/* What happens to an entry of the key at this level. */
static CvgStatus
update_entry(const PathUpdate *u, int level, const CvgMapEntry *e,
			 CvgMapWriter *w)
{
	bool		last = level == u->n - 1;
	const CvgCrdtOps *ops = last ? u->ops : &cvg_ormap_ops;

	if (u->change != NULL && e->ops == ops)
		return put_changed(u, level, e, ops, w);
	if (u->change == NULL && e->ndots > 0 && (ops == NULL || e->ops == ops))
	{
		if (!last)
			return put_removed(u, level, e, w);
		cvg_map_writer_remove(w, e);
		return CVG_OK;
	}
	cvg_map_writer_keep(w, e);
	return CVG_OK;
}

/* One level: the map with the body r, changed. */
static CvgStatus
update_map(const PathUpdate *u, int level, CvgReader r, CvgBuf *out)
{
	const CvgCrdtOps *ops = level == u->n - 1 ? u->ops : &cvg_ormap_ops;
	CvgSlice	key = u->path[level];
	CvgReader	dead = r;
	CvgMapWriter w;
	CvgMapEntry e;
	CvgStatus	status = CVG_OK;
	CvgStatus	finished;
	bool		done = u->change == NULL;
	bool		wanted = false; /* is the type live under the key? */
	bool		other = false;	/* is another one? */

	cvg_map_writer_init(&w);
	(void) cvg_dotset_skip(&r);
	cvg_buf_grow(out, r.len - r.pos);	/* most of it stays */
	if (u->change != NULL && cvg_dotset_latest(dead) >= u->dot.stamp)
		status = CVG_E_FORBIDDEN;
	while (status == CVG_OK && cvg_map_next(&r, &e))
	{
		int			c = cvg_slice_cmp(e.key, key);

		if (u->change != NULL && e.last.stamp >= u->dot.stamp)
		{
			status = CVG_E_FORBIDDEN;
			break;
		}
		if (c == 0 && e.ndots > 0)
			*(e.ops == ops ? &wanted : &other) = true;
		if (!done && (c > 0 || (c == 0 && e.ops->tag > ops->tag)))
		{
			status = put_changed(u, level, NULL, ops, &w);
			done = true;
		}
		if (status != CVG_OK)
			break;
		if (c != 0)
		{
			cvg_map_writer_keep(&w, &e);
			continue;
		}
		done = done || e.ops == ops;
		status = update_entry(u, level, &e, &w);
	}
	if (status == CVG_OK && !done)
		status = put_changed(u, level, NULL, ops, &w);
	if (status == CVG_OK && u->change != NULL && other && !wanted)
		status = CVG_E_DUPLICATE;
	finished = cvg_map_writer_finish(&w, &dead, out);
	return status == CVG_OK ? finished : status;
}

static CvgStatus
update_path(CvgSlice map, const PathUpdate *u, CvgBuf *out)
{
	size_t		start = out->len;

	Assert(u->n >= 1);
	for (int i = 0; i < u->n; i++)
	{
		if (i == CVG_MAP_MAX_DEPTH || !cvg_map_key_valid(u->path[i]))
			return CVG_E_LIMIT;
	}
	if (u->change != NULL && !cvg_replica_id_valid(u->dot.replica))
		return CVG_E_BAD_ID;
	cvg_crdt_put_header_of(map, out);
	return cvg_crdt_finish(update_map(u, 0, cvg_crdt_body(map), out), start, out);
}

CvgStatus
cvg_map_update(CvgSlice map, const CvgSlice *path, int n, const CvgCrdtOps *ops,
			   CvgDot dot, CvgMapChange change, void *arg, CvgBuf *out)
{
	return update_path(map, &(PathUpdate) {path, n, ops, dot, change, arg}, out);
}

CvgStatus
cvg_map_remove(CvgSlice map, const CvgSlice *path, int n, const CvgCrdtOps *ops,
			   CvgBuf *out)
{
	return update_path(map, &(PathUpdate) {path, n, ops}, out);
}
