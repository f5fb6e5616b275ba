/*-------------------------------------------------------------------------
 *
 * ormap.c
 *	  Observed-remove map: text keys to values of any CRDT type.
 *
 * Bodies are walked entry by entry; an entry that is the same on both sides
 * is copied as it stands.  Only nested maps cause recursion, and their depth
 * is checked before anything else is done with a value.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/ormap.h"

#include "core/base/json.h"

bool
cvg_map_key_valid(CvgSlice key)
{
	return key.len <= CVG_MAP_MAX_KEY &&
		(key.len == 0 || memchr(key.data, '\0', key.len) == NULL);
}

/* Order of entries. */
static int
entry_cmp(const CvgMapEntry *a, const CvgMapEntry *b)
{
	int			c = cvg_slice_cmp(a->key, b->key);

	return c != 0 ? c : (int) a->ops->tag - (int) b->ops->tag;
}

static inline CvgPayload
payload_of(const CvgCrdtOps *ops)
{
	return ops->reset == NULL ? CVG_PAYLOAD_SNAPSHOT : CVG_PAYLOAD_NONE;
}

#define has_snapshots(e)	((e)->kind == CVG_PAYLOAD_SNAPSHOT)

/* The type of all values in a cart; NULL for a map, which holds any. */
static const CvgCrdtOps *
only_type(CvgCrdtTag tag)
{
	return tag == CVG_CRDT_CART ? &cvg_pncounter_ops : NULL;
}

CvgReader
cvg_map_begin(CvgSlice map)
{
	return cvg_causal_items(cvg_crdt_body(map));
}

bool
cvg_map_next(CvgReader *r, CvgMapEntry *e)
{
	size_t		start = r->pos;
	CvgReader	dots;
	CvgDotted	item;

	if (!cvg_reader_has_more(r))
		return false;
	e->key = cvg_get_slice(r, CVG_MAP_MAX_KEY);
	e->ops = cvg_crdt_ops(cvg_get_u8(r));
	e->ndots = (int) cvg_get_varint_max(r, r->len);
	cvg_reader_fail_if(r, e->ops == NULL, CVG_E_MALFORMED);
	if (!cvg_reader_ok(r))
		return false;
	e->kind = payload_of(e->ops);
	e->last = CVG_NO_DOT;
	dots = (CvgReader) {r->data, r->len, r->pos};
	for (int i = 0; i < e->ndots && cvg_reader_need(&dots, 1) && cvg_dots_next(&dots, e->kind, &item); i++)
	{
		if (cvg_dots_cmp(item.dot, e->last) > 0)
			e->last = item.dot;
	}
	e->dots = (CvgReader) {r->data, dots.pos, r->pos};
	r->pos = dots.pos;
	r->status = dots.status;
	e->value = has_snapshots(e) ? cvg_slice(NULL, 0) : cvg_get_slice(r, CVG_CRDT_MAX_BYTES);
	e->bytes = cvg_slice(r->data + start, r->pos - start);
	return cvg_reader_ok(r);
}

/* Compare the key of the next entry with a name; the end comes after all. */
static inline int
next_key_cmp(const CvgReader *r, CvgSlice name)
{
	CvgReader	peek = {r->data, r->len, r->pos};

	return cvg_reader_has_more(r) ? cvg_slice_cmp(cvg_get_slice(&peek, CVG_MAP_MAX_KEY), name) : 1;
}

/* Read all entries of the next key, and keep the one with the largest dot. */
static inline bool
read_key(CvgReader *r, CvgMapEntry *visible)
{
	CvgMapEntry e;

	if (!cvg_map_next(r, visible))
		return false;
	while (next_key_cmp(r, visible->key) == 0 && cvg_map_next(r, &e))
	{
		if (cvg_dots_cmp(e.last, visible->last) >= 0)
			*visible = e;
	}
	return true;
}

bool
cvg_map_next_key(CvgReader *r, CvgMapKey *key)
{
	size_t		start = r->pos;

	if (!read_key(r, &key->visible))
		return false;
	key->name = key->visible.key;
	key->entries = (CvgReader) {r->data, r->pos, start};
	return true;
}

bool
cvg_map_next_visible(CvgReader *r, CvgMapEntry *e)
{
	while (read_key(r, e))
	{
		if (e->ndots > 0)
			return true;
	}
	return false;
}

CvgMapKey
cvg_map_seek(CvgSlice map, CvgSlice name)
{
	CvgReader	r = cvg_map_begin(map);
	CvgMapEntry e;
	CvgMapKey	key = {name};
	size_t		at = r.pos;

	while (cvg_map_next(&r, &e) && cvg_slice_cmp(e.key, name) < 0)
		at = r.pos;
	r.pos = at;
	key.entries = (CvgReader) {r.data, at, at};
	if (next_key_cmp(&r, name) == 0)
		(void) cvg_map_next_key(&r, &key);
	return key;
}

bool
cvg_map_key_entry(const CvgMapKey *key, const CvgCrdtOps *ops, CvgMapEntry *e)
{
	CvgReader	r = key->entries;

	*e = key->visible;
	while (e->ops != ops && cvg_map_next(&r, e))
		 /* nothing */ ;
	return e->ops == ops;
}

CvgSlice
cvg_map_entry_value(const CvgMapEntry *e, CvgBuf *scratch)
{
	CvgReader	dots = e->dots;
	CvgSlice	value = e->value;
	CvgDotted	item;

	if (has_snapshots(e) && cvg_dots_next(&dots, e->kind, &item))
		value = item.payload;
	while (has_snapshots(e) && cvg_dots_next(&dots, e->kind, &item))
	{
		CvgBuf		merged = cvg_new_buf();

		cvg_crdt_put_merged(value, item.payload, &merged);
		cvg_buf_free(scratch);
		*scratch = merged;
		value = cvg_buf_slice(scratch);
	}
	return value;
}

bool
cvg_map_find(CvgSlice map, const CvgSlice *path, int n, const CvgCrdtOps *ops, CvgMapEntry *e)
{
	CvgMapKey	key = cvg_map_seek(map, path[0]);

	*e = key.visible;
	if ((ops != NULL && !cvg_map_key_entry(&key, n > 1 ? &cvg_ormap_ops : ops, e)) || e->ndots == 0)
		return false;
	return n == 1 || (e->ops == &cvg_ormap_ops && cvg_map_find(e->value, path + 1, n - 1, ops, e));
}

/* --- checking ------------------------------------------------------------ */

static void check_map(CvgReader *r, int depth);

/* Would an entry with these dots and this value say nothing? */
static bool
is_void(const CvgMapEntry *e, int ndots, CvgSlice value)
{
	return ndots == 0 && (has_snapshots(e) || cvg_slice_eq(value, e->ops->bottom));
}

/* A nested value. */
static CvgStatus
check_value(const CvgCrdtOps *ops, CvgSlice value, int depth)
{
	CvgReader	r;

	/* only the outermost value has flags */
	if (value.len >= CVG_CRDT_HEADER && value.data[2] != 0)
		return CVG_E_NOT_CANONICAL;
	if (ops != &cvg_ormap_ops)
		return cvg_crdt_validate(ops, value, NULL);
	r = cvg_reader(value);
	cvg_reader_fail_if(&r, cvg_get_u8(&r) != CVG_CRDT_VERSION || cvg_get_u8(&r) != ops->tag, CVG_E_MALFORMED);
	(void) cvg_get_u8(&r);
	if (cvg_reader_ok(&r))
		check_map(&r, depth);
	return cvg_reader_finish(&r, NULL);
}

/* Check what cvg_map_next() has not. */
static CvgStatus
check_entry(CvgMapEntry *e, const CvgDead *dead, int depth)
{
	CvgDotted	item;
	CvgStatus	status;

	if (!cvg_map_key_valid(e->key))
		return CVG_E_MALFORMED;
	for (CvgDot previous = CVG_NO_DOT; cvg_dots_next(&e->dots, e->kind, &item); previous = item.dot)
	{
		if (!cvg_replica_id_valid(item.dot.replica))
			return CVG_E_BAD_ID;
		if (item.dot.stamp == 0 || cvg_dot_id_cmp(previous, item.dot) >= 0 || cvg_is_dead(dead, item.dot))
			return CVG_E_NOT_CANONICAL;
		if (has_snapshots(e) && (status = check_value(e->ops, item.payload, depth)) != CVG_OK)
			return status;
	}
	if (is_void(e, e->ndots, e->value))
		return CVG_E_NOT_CANONICAL;
	return has_snapshots(e) ? CVG_OK : check_value(e->ops, e->value, depth);
}

static void
check_map(CvgReader *r, int depth)
{
	const CvgCrdtOps *only = only_type(cvg_crdt_tag(r));
	CvgDead		dead;
	CvgMapEntry e;
	CvgMapEntry previous = {{NULL, 0}};

	cvg_reader_fail_if(r, depth > CVG_MAP_MAX_DEPTH, CVG_E_LIMIT);
	dead = cvg_dead_load(r);
	while (cvg_map_next(r, &e))
	{
		CvgStatus	status = check_entry(&e, &dead, depth + 1);

		if (only != NULL && e.ops != only)
			status = CVG_E_MALFORMED;
		if (previous.ops != NULL && entry_cmp(&previous, &e) >= 0)
			status = CVG_E_NOT_CANONICAL;
		cvg_reader_fail_if(r, status != CVG_OK, status);
		previous = e;
	}
	pfree(dead.ranges);
}

static void
map_check(CvgReader *r)
{
	check_map(r, 1);
}

/* --- merge and delta ----------------------------------------------------- */

static void
put_entry(CvgBuf *out, CvgSlice key, const CvgCrdtOps *ops, int ndots, CvgSlice dots, CvgSlice value)
{
	cvg_put_slice(out, key);
	cvg_put_u8(out, (uint8) ops->tag);
	cvg_put_varint(out, (uint64) ndots);
	cvg_print_slice(out, dots);
	if (payload_of(ops) == CVG_PAYLOAD_NONE)
		cvg_put_slice(out, value);
}

void
cvg_map_put_entry(CvgBuf *out, const CvgMapEntry *e, int ndots, CvgSlice dots, CvgSlice value)
{
	if (!is_void(e, ndots, value))
		put_entry(out, e->key, e->ops, ndots, dots, value);
}

/* One of two maps that are merged, at its current entry. */
typedef struct Side
{
	CvgReader	r;
	CvgDead		dead;
	CvgMapEntry e;
} Side;

static bool
begin_side(Side *s, CvgReader body)
{
	s->dead = cvg_dead_load(&body);
	s->r = body;
	return cvg_map_next(&s->r, &s->e);
}

static bool
has_dead_dot(const CvgMapEntry *e, const CvgDead *dead)
{
	CvgDotted	item;

	for (CvgReader dots = e->dots; dead->n > 0 && cvg_dots_next(&dots, e->kind, &item);)
	{
		if (cvg_is_dead(dead, item.dot))
			return true;
	}
	return false;
}

/* Append the current entry of a.  both: b is at an entry with the same key and type. */
static void
merge_entry(const Side *a, const Side *b, bool both, CvgBuf *out)
{
	const CvgMapEntry *e = &a->e;
	CvgBuf		dots;
	CvgBuf		value;
	int			kept;

	if (both ? cvg_slice_eq(e->bytes, b->e.bytes) : !has_dead_dot(e, &b->dead))
	{
		cvg_print_slice(out, e->bytes);
		return;
	}
	cvg_buf_init(&dots);
	cvg_buf_init(&value);
	kept = cvg_dots_merge(e->kind, e->dots, both ? b->e.dots : (CvgReader) {NULL}, &a->dead, &b->dead, &dots);
	if (both && !has_snapshots(e))
		cvg_crdt_put_merged(e->value, b->e.value, &value);
	cvg_map_put_entry(out, e, kept, cvg_buf_slice(&dots), both ? cvg_buf_slice(&value) : e->value);
	cvg_buf_free(&value);
	cvg_buf_free(&dots);
}

static void
map_merge(CvgReader ra, CvgReader rb, CvgBuf *out)
{
	Side		a;
	Side		b;
	bool		has_a = begin_side(&a, ra);
	bool		has_b = begin_side(&b, rb);

	cvg_dotset_union(ra, rb, out);
	while (has_a || has_b)
	{
		int			c = !has_a ? 1 : !has_b ? -1 : entry_cmp(&a.e, &b.e);

		merge_entry(c <= 0 ? &a : &b, c <= 0 ? &b : &a, c == 0, out);
		if (c <= 0)
			has_a = cvg_map_next(&a.r, &a.e);
		if (c >= 0)
			has_b = cvg_map_next(&b.r, &b.e);
	}
	pfree(a.dead.ranges);
	pfree(b.dead.ranges);
}

static void
delta_entry(const CvgMapEntry *old, const CvgMapEntry *new, CvgBuf *out)
{
	CvgBuf		dots = cvg_new_buf();
	CvgBuf		value = cvg_new_buf();
	int			n = cvg_dots_delta(new->kind, old->dots, new->dots, &dots);

	cvg_crdt_put_header(new->ops, &value);
	if (!has_snapshots(new))
		new->ops->delta(cvg_crdt_body(old->value), cvg_crdt_body(new->value), &value);
	cvg_map_put_entry(out, new, n, cvg_buf_slice(&dots), cvg_buf_slice(&value));
	cvg_buf_free(&value);
	cvg_buf_free(&dots);
}

static void
map_delta(CvgReader old_body, CvgReader new_body, CvgBuf *out)
{
	CvgReader	ro = cvg_causal_items(old_body);
	CvgMapEntry old;
	CvgMapEntry new;
	bool		has_old = cvg_map_next(&ro, &old);

	cvg_dotset_minus(new_body, old_body, out);
	for (CvgReader rn = cvg_causal_items(new_body); cvg_map_next(&rn, &new);)
	{
		while (has_old && entry_cmp(&old, &new) < 0)
			has_old = cvg_map_next(&ro, &old);
		if (!has_old || entry_cmp(&old, &new) != 0)
			cvg_print_slice(out, new.bytes);
		else if (!cvg_slice_eq(old.bytes, new.bytes))
			delta_entry(&old, &new, out);
	}
}

static bool
skip_entry(CvgReader *r)
{
	CvgMapEntry e;

	return cvg_map_next(r, &e);
}

static bool
map_trim(CvgSlice *a, CvgSlice *b, CvgBuf *small)
{
	return cvg_causal_trim(a, b, NULL, skip_entry, small);
}

/* Max() alone would evaluate the value twice, at every level of nesting. */
static inline void
see_latest(CvgStamp *latest, CvgSlice value)
{
	CvgStamp	stamp = cvg_crdt_latest(value);

	*latest = Max(*latest, stamp);
}

static CvgStamp
map_latest(CvgReader r)
{
	CvgStamp	latest = cvg_dotset_latest(r);
	CvgMapEntry e;
	CvgDotted	item;

	for (r = cvg_causal_items(r); cvg_map_next(&r, &e);)
	{
		latest = Max(latest, e.last.stamp);
		if (!has_snapshots(&e))
			see_latest(&latest, e.value);
		while (has_snapshots(&e) && cvg_dots_next(&e.dots, e.kind, &item))
			see_latest(&latest, item.payload);
	}
	return latest;
}

void
cvg_map_rewrite_registers(CvgSlice map, CvgMapRegister write, void *arg, CvgBuf *out)
{
	CvgReader	r = cvg_map_begin(map);
	CvgBuf		dots = cvg_new_buf();
	CvgBuf		value = cvg_new_buf();
	CvgMapEntry e;
	CvgDotted	item;

	cvg_put_bytes(out, map.data, r.pos);
	while (cvg_map_next(&r, &e))
	{
		dots.len = value.len = 0;
		if (e.ops == &cvg_mvreg_ops)
			write(e.value, arg, &value);
		else if (e.ops == &cvg_ormap_ops)
			cvg_map_rewrite_registers(e.value, write, arg, &value);
		for (; e.ops == &cvg_lwwreg_ops && cvg_dots_next(&e.dots, e.kind, &item); value.len = 0)
		{
			write(item.payload, arg, &value);
			cvg_dots_put(&dots, e.kind, &(CvgDotted) {item.dot, cvg_buf_slice(&value)});
		}
		put_entry(out, e.key, e.ops, e.ndots, dots.len > 0 ? cvg_buf_slice(&dots) : cvg_reader_rest(e.dots),
				  value.len > 0 ? cvg_buf_slice(&value) : e.value);
	}
	cvg_buf_free(&value);
	cvg_buf_free(&dots);
}

/* --- text ---------------------------------------------------------------- */

static void
print_entry(CvgMapEntry *e, bool with_type, CvgBuf *out)
{
	CvgDotted	item;

	cvg_json_print_string(out, e->key);
	cvg_print_string(out, ": ");
	if (with_type)
	{
		cvg_print_string(out, e->ops->name);
		cvg_put_u8(out, ' ');
	}
	if (!has_snapshots(e))
		cvg_crdt_print(e->value, out);
	if (e->ndots == 0)
		return;
	cvg_print_string(out, has_snapshots(e) ? "[" : " at [");
	while (cvg_dots_next(&e->dots, e->kind, &item))
	{
		cvg_print_comma(out);
		if (has_snapshots(e))
		{
			cvg_crdt_print(item.payload, out);
			cvg_print_string(out, " at ");
		}
		cvg_print_dot(out, item.dot.replica, item.dot.stamp);
	}
	cvg_put_u8(out, ']');
}

static void
map_print(CvgReader r, CvgBuf *out)
{
	CvgMapEntry e;

	cvg_put_u8(out, '{');
	for (CvgReader entries = cvg_causal_items(r); cvg_map_next(&entries, &e);)
	{
		cvg_print_comma(out);
		print_entry(&e, only_type(cvg_crdt_tag(&r)) == NULL, out);
	}
	cvg_put_u8(out, '}');
	cvg_dotset_print(r, out);
}

static void scan_map(CvgScanner *s, const CvgCrdtOps *only, CvgBuf *out,
					 int depth);

/* A nested value with its header; the whole map is checked at the end. */
static void
scan_value(CvgScanner *s, const CvgCrdtOps *ops, CvgBuf *out, int depth)
{
	cvg_scan_spaces(s);
	if (ops != &cvg_ormap_ops)
	{
		cvg_crdt_scan(ops, s, out);
		return;
	}
	cvg_crdt_put_header(ops, out);
	scan_map(s, NULL, out, depth);
}

/* Presence dots in brackets, with their snapshots; returns their number. */
static int
scan_dots(CvgScanner *s, const CvgCrdtOps *ops, CvgBuf *out, int depth)
{
	CvgBuf		value = cvg_new_buf();
	int			n = 0;

	for (bool more = cvg_scan_expect(s, '['); more; more = cvg_scan_char(s, ','), n++)
	{
		cvg_buf_reset(&value);
		if (payload_of(ops) == CVG_PAYLOAD_SNAPSHOT)
		{
			scan_value(s, ops, &value, depth);
			(void) cvg_scan_expect_word(s, "at");
		}
		cvg_dots_put(out, payload_of(ops), &(CvgDotted) {cvg_scan_dot(s), cvg_buf_slice(&value)});
	}
	(void) cvg_scan_expect(s, ']');
	cvg_buf_free(&value);
	return n;
}

/* The name of a type; NULL after a failure. */
static const CvgCrdtOps *
scan_type(CvgScanner *s)
{
	const char *at = cvg_scan_spaces(s);
	const CvgCrdtOps *ops = cvg_crdt_ops_by_name(cvg_scan_id(s));

	if (ops == NULL)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, at);
	return cvg_scan_ok(s) ? ops : NULL;
}

static void
scan_entry(CvgScanner *s, const CvgCrdtOps *only, CvgBuf *out, int depth)
{
	const CvgCrdtOps *ops;
	CvgBuf		key = cvg_new_buf();
	CvgBuf		items = cvg_new_buf();
	CvgBuf		value = cvg_new_buf();
	int			n = 0;

	cvg_json_scan_string(s, &key);
	(void) cvg_scan_expect(s, ':');
	ops = only != NULL ? only : scan_type(s);
	if (ops != NULL)
	{
		if (payload_of(ops) == CVG_PAYLOAD_NONE)
			scan_value(s, ops, &value, depth);
		if (payload_of(ops) == CVG_PAYLOAD_SNAPSHOT || cvg_scan_word(s, "at"))
			n = scan_dots(s, ops, &items, depth);
		put_entry(out, cvg_buf_slice(&key), ops, n, cvg_buf_slice(&items), cvg_buf_slice(&value));
	}
	cvg_buf_free(&value);
	cvg_buf_free(&items);
	cvg_buf_free(&key);
}

static void
scan_map(CvgScanner *s, const CvgCrdtOps *only, CvgBuf *out, int depth)
{
	CvgBuf		entries = cvg_new_buf();

	if (depth > CVG_MAP_MAX_DEPTH)
		(void) cvg_scan_fail(s, CVG_E_LIMIT, s->p);
	cvg_scan_each(s, '{', '}')
		scan_entry(s, only, &entries, depth + 1);
	(void) cvg_dotset_scan(s, out);
	cvg_put_bytes(out, entries.data, entries.len);
	cvg_buf_free(&entries);
}

static void
map_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	scan_map(s, only_type(ops->tag), out, 1);
}

/* A cart is a map of pncounters that does not name that type in its text form. */
#define MAP_OPS \
	.check = map_check, \
	.merge = map_merge, \
	.delta = map_delta, \
	.latest = map_latest, \
	.reset = cvg_map_reset, \
	.print = map_print, \
	.parse = map_parse, \
	.assign = cvg_map_assign, \
	.akin = cvg_causal_akin, \
	.from_json = cvg_map_from_json, \
	.print_json = cvg_map_print_json, \
	.trim = map_trim

const CvgCrdtOps cvg_ormap_ops = {CVG_CRDT_NAMED(CVG_CRDT_ORMAP, "ormap", 1), MAP_OPS};
const CvgCrdtOps cvg_cart_ops = {CVG_CRDT_NAMED(CVG_CRDT_CART, "cart", 1), MAP_OPS};
