/*-------------------------------------------------------------------------
 *
 * ormap_update.c
 *	  Updates of the observed-remove map.
 *
 * A map is written in one pass over its entries, however many of them
 * change, so that its causal context is written only once.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/ormap.h"

/* Remember the dots of an entry that goes. */
static void
note_dead(CvgMapWriter *w, const CvgMapEntry *e)
{
	CvgDotted	item;

	for (CvgReader dots = e->dots; cvg_dots_next(&dots, e->kind, &item);)
		cvg_put_bytes(&w->dead, &item.dot, sizeof(CvgDot));
}

/* What a reset leaves of a value stays, without a dot. */
static void
remove_entry(CvgMapWriter *w, const CvgMapEntry *e)
{
	CvgBuf		value = cvg_new_buf();

	note_dead(w, e);
	cvg_crdt_put_header(e->ops, &value);
	if (e->ops->reset != NULL)
		e->ops->reset(cvg_crdt_body(e->value), &value);
	cvg_map_put_entry(&w->entries, e, 0, cvg_slice(NULL, 0), cvg_buf_slice(&value));
	cvg_buf_free(&value);
}

/* With a single dot, a value and a snapshot are the same bytes. */
static void
put_new_entry(CvgMapWriter *w, CvgSlice key, const CvgCrdtOps *ops, CvgDot dot, CvgSlice value)
{
	cvg_put_slice(&w->entries, key);
	cvg_put_u8(&w->entries, (uint8) ops->tag);
	cvg_put_varint(&w->entries, 1);
	cvg_dots_put(&w->entries, CVG_PAYLOAD_SNAPSHOT, &(CvgDotted) {dot, value});
}

void
cvg_map_write_key(CvgMapWriter *w, const CvgMapKey *key, const CvgCrdtOps *ops, CvgDot dot, CvgSlice value,
				  bool remove_others)
{
	bool		pending = ops != NULL;
	CvgMapEntry e;

	for (CvgReader r = key->entries; cvg_map_next(&r, &e);)
	{
		if (pending && e.ops->tag >= ops->tag)
		{
			put_new_entry(w, key->name, ops, dot, value);
			pending = false;
		}
		if (e.ops == ops)
			note_dead(w, &e);
		else if (remove_others && e.ndots > 0)
			remove_entry(w, &e);
		else
			cvg_print_slice(&w->entries, e.bytes);
	}
	if (pending)
		put_new_entry(w, key->name, ops, dot, value);
}

/* Iterates over the dots of a map, and counts those that an update kills. */
typedef struct LiveDots
{
	CvgReader	r;
	CvgMapEntry e;
	CvgDead		dying;
	int			killed;
	CvgStamp	latest;
} LiveDots;

static bool
next_live(void *arg, CvgDot *dot)
{
	LiveDots   *live = arg;
	CvgDotted	item;

	while (!cvg_dots_next(&live->e.dots, live->e.kind, &item))
	{
		if (!cvg_map_next(&live->r, &live->e))
			return false;
	}
	*dot = item.dot;
	live->killed += cvg_is_dead(&live->dying, item.dot);
	live->latest = Max(live->latest, item.dot.stamp);
	return true;
}

CvgStatus
cvg_map_writer_finish(CvgMapWriter *w, CvgStatus status, CvgReader old, CvgBuf *out)
{
	int			ndead = (int) (w->dead.len / sizeof(CvgDot));
	LiveDots	live = {cvg_causal_items(old), .latest = cvg_dotset_latest(old)};
	CvgBuf		dying = cvg_new_buf();
	CvgDot		dot;

	cvg_dotset_of((CvgDot *) w->dead.data, ndead, &dying);
	live.dying = cvg_dead_load(&(CvgReader) {dying.data, dying.len});
	cvg_dotset_add(old, cvg_reader_since(&dying, 0), next_live, &live, out);
	while ((ndead > 0 || w->stamp != 0) && next_live(&live, &dot))
		 /* look at the rest */ ;
	cvg_print_slice(out, w->before);
	cvg_print_slice(out, cvg_buf_slice(&w->entries));
	pfree(live.dying.ranges);
	cvg_buf_free(&dying);
	cvg_buf_free(&w->entries);
	cvg_buf_free(&w->dead);
	if (w->stamp != 0 && live.latest >= w->stamp)
		return CVG_E_FORBIDDEN;
	return status == CVG_OK && live.killed > ndead ? CVG_E_MALFORMED : status;
}

void
cvg_map_reset(CvgReader r, CvgBuf *out)
{
	CvgMapWriter w = cvg_map_writer();
	CvgMapEntry e;

	for (CvgReader entries = cvg_causal_items(r); cvg_map_next(&entries, &e);)
		remove_entry(&w, &e);
	(void) cvg_map_writer_finish(&w, CVG_OK, r, out);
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
	CvgDot		dot;			/* null for a removal */
	CvgMapChange change;		/* NULL: remove */
	void	   *arg;
} PathUpdate;

static CvgStatus update_map(const PathUpdate *u, int level, CvgSlice map, CvgBuf *out);

/* Write the key of this level, with its value changed. */
static CvgStatus
change_key(const PathUpdate *u, int level, const CvgMapKey *key, CvgMapWriter *w)
{
	bool		last = level == u->n - 1;
	const CvgCrdtOps *ops = last ? u->ops : &cvg_ormap_ops;
	CvgBuf		scratch = cvg_new_buf();
	CvgBuf		new = cvg_new_buf();
	CvgMapEntry e;
	bool		found = cvg_map_key_entry(key, ops, &e);
	CvgSlice	old = found ? cvg_map_entry_value(&e, &scratch) : ops->bottom;
	CvgStatus	status = CVG_E_FORBIDDEN;

	if (!last)
		status = update_map(u, level + 1, old, &new);
	else if (cvg_crdt_latest(old) < u->dot.stamp)
		status = u->change(old, u->dot, u->arg, &new);
	if (status == CVG_OK && last && ops == &cvg_ormap_ops && u->n + cvg_map_depth(cvg_buf_slice(&new)) > CVG_MAP_MAX_DEPTH)
		status = CVG_E_LIMIT;
	if (status == CVG_OK && key->visible.ndots > 0 && !(found && e.ndots > 0))
		status = CVG_E_DUPLICATE;
	if (status == CVG_OK)
		cvg_map_write_key(w, key, ops, u->dot, cvg_buf_slice(&new), false);
	cvg_buf_free(&new);
	cvg_buf_free(&scratch);
	return status;
}

/* Write the key of this level after a removal.  A map on the way keeps its dots and gets no new one. */
static CvgStatus
remove_key(const PathUpdate *u, int level, const CvgMapKey *key, CvgMapWriter *w)
{
	bool		last = level == u->n - 1;
	const CvgCrdtOps *ops = last ? u->ops : &cvg_ormap_ops;
	CvgBuf		new = cvg_new_buf();
	CvgStatus	status = CVG_OK;
	CvgMapEntry e;

	for (CvgReader r = key->entries; cvg_map_next(&r, &e);)
	{
		if (e.ndots == 0 || (ops != NULL && e.ops != ops))
			cvg_print_slice(&w->entries, e.bytes);
		else if (last)
			remove_entry(w, &e);
		else if ((status = update_map(u, level + 1, e.value, &new)) == CVG_OK)
			cvg_map_put_entry(&w->entries, &e, e.ndots, cvg_reader_rest(e.dots), cvg_buf_slice(&new));
	}
	cvg_buf_free(&new);
	return status;
}

/* Append the map of this level, changed.  The entries before and after the key are copied. */
static CvgStatus
update_map(const PathUpdate *u, int level, CvgSlice map, CvgBuf *out)
{
	CvgMapKey	key = cvg_map_seek(map, u->path[level]);
	size_t		first = cvg_map_begin(map).pos;
	CvgMapWriter w = cvg_map_writer();
	CvgStatus	status;

	w.stamp = u->dot.stamp;
	w.before = cvg_slice(map.data + first, key.entries.pos - first);
	status = u->change != NULL ? change_key(u, level, &key, &w) : remove_key(u, level, &key, &w);
	cvg_buf_reserve(out, map.len);
	cvg_crdt_put_header_of(map, out);
	status = cvg_map_writer_finish(&w, status, cvg_crdt_body(map), out);
	cvg_put_bytes(out, map.data + key.entries.len, map.len - key.entries.len);
	return status;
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
	if (u->change != NULL && u->dot.stamp <= 0)
		return CVG_E_FORBIDDEN;
	return cvg_crdt_finish(update_map(u, 0, map, out), start, out);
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
