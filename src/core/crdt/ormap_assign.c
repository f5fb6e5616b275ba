/*-------------------------------------------------------------------------
 *
 * ormap_assign.c
 *	  Maps and plain values: assignment, and conversion to and from JSON.
 *
 * An assignment walks both maps key by key.  Keys that the new map lacks are
 * removed.  A value of the type that the old map has is assigned by that
 * type's rules; a register stands for its JSON, and keeps the old type if that
 * can read so.  Otherwise the key is removed and written anew.  What already
 * reads as it should is not touched, so the delta is small and concurrent
 * updates elsewhere in the map survive.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/ormap.h"

#include "core/base/json.h"

/* All entries of one key: one per type. */
typedef struct Group
{
	CvgMapEntry entries[CVG_CRDT_DOCUMENT];
	int			n;
	const CvgMapEntry *visible; /* NULL: removed */
} Group;

/* next is the entry after the group, ops NULL if it is not read yet. */
static bool
next_group(CvgReader *r, CvgMapEntry *next, Group *g)
{
	g->n = 0;
	g->visible = NULL;
	while (next->ops != NULL || cvg_map_next(r, next))
	{
		CvgMapEntry *e = &g->entries[g->n];

		if (g->n > 0 && !cvg_slice_eq(g->entries[0].key, next->key))
			break;
		*e = *next;
		next->ops = NULL;
		g->n++;
		if (cvg_map_hides(e, g->visible))
			g->visible = e;
	}
	return g->n > 0;
}

static const CvgMapEntry *
find_type(const Group *g, const CvgCrdtOps *ops)
{
	int			i;

	for (i = 0; g != NULL && i < g->n; i++)
	{
		if (g->entries[i].ops == ops)
			return &g->entries[i];
	}
	return NULL;
}

/* If new is a register, append its value as the key's visible type; false if that cannot be. */
static bool
convert(const Group *g, const CvgMapEntry *new, CvgSlice value, CvgBuf *out)
{
	CvgDotSupply dummies = cvg_dummy_dots();
	const CvgMapEntry *old = find_type(g, new->ops);
	CvgDotted	item;

	if (g == NULL || g->visible == NULL || (old != NULL && old->ndots > 0) ||
		new->ops != &cvg_lwwreg_ops || !cvg_register_get(value, &item))
		return false;
	return cvg_crdt_from_json(g->visible->ops, item.payload, &dummies, out) == CVG_OK;
}

/* Make a key read as "wanted", of type ops.  g is what the old map has for it, or NULL. */
static CvgStatus
put_key(const Group *g, CvgSlice key, const CvgCrdtOps *ops, CvgSlice wanted,
		CvgDotSupply *dots, CvgMapWriter *w)
{
	const CvgMapEntry *old = find_type(g, ops);
	bool		replace = old == NULL || old->ndots == 0;
	bool		done = false;
	CvgBuf		scratch;
	CvgBuf		value;
	CvgSlice	is;
	CvgStatus	status;
	int			i;

	cvg_buf_init(&scratch);
	cvg_buf_init(&value);
	is = old != NULL ? cvg_map_entry_value(old, &scratch) : ops->bottom;
	status = cvg_crdt_assign(is, wanted, true, dots, &value);
	for (i = 0; status == CVG_OK && i < (g != NULL ? g->n : 0); i++)
	{
		const CvgMapEntry *e = &g->entries[i];

		if (!done && e->ops->tag >= ops->tag)
		{
			done = true;
			if (!replace && old == g->visible &&
				cvg_slice_eq(is, cvg_buf_slice(&value)))
				cvg_map_writer_keep(w, e);
			else
				cvg_map_writer_put(w, key, ops, old, cvg_next_dot(dots),
								   cvg_buf_slice(&value));
		}
		if (e == old)
			continue;
		if (replace && e->ndots > 0)
			cvg_map_writer_remove(w, e);
		else
			cvg_map_writer_keep(w, e);
	}
	if (status == CVG_OK && !done)
		cvg_map_writer_put(w, key, ops, old, cvg_next_dot(dots),
						   cvg_buf_slice(&value));
	cvg_buf_free(&value);
	cvg_buf_free(&scratch);
	return status;
}

/* A key of the new map; g is what the old one has of it, or NULL. */
static CvgStatus
assign_key(const Group *g, const CvgMapEntry *new, CvgDotSupply *dots,
		   CvgMapWriter *w)
{
	const CvgCrdtOps *ops = new->ops;
	CvgBuf		scratch;
	CvgBuf		converted;
	CvgSlice	wanted;
	CvgStatus	status;

	cvg_buf_init(&scratch);
	cvg_buf_init(&converted);
	wanted = cvg_map_entry_value(new, &scratch);
	if (convert(g, new, wanted, &converted))
	{
		ops = g->visible->ops;
		wanted = cvg_buf_slice(&converted);
	}
	status = put_key(g, new->key, ops, wanted, dots, w);
	cvg_buf_free(&converted);
	cvg_buf_free(&scratch);
	return status;
}

/* A key that is not in the new map. */
static void
remove_key(const Group *g, CvgMapWriter *w)
{
	int			i;

	for (i = 0; i < g->n; i++)
	{
		if (g->entries[i].ndots > 0)
			cvg_map_writer_remove(w, &g->entries[i]);
		else
			cvg_map_writer_keep(w, &g->entries[i]);
	}
}

static CvgStatus
ormap_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	CvgReader	body = cvg_crdt_body(old);
	CvgReader	ro = cvg_map_begin(old);
	CvgReader	rn = cvg_map_begin(new);
	CvgMapEntry next_old = {{NULL, 0}};
	CvgMapEntry next_new = {{NULL, 0}};
	CvgMapEntry e;
	CvgMapWriter w;
	Group		g;
	bool		has_old = next_group(&ro, &next_old, &g);
	bool		has_new = cvg_map_next_visible(&rn, &next_new, &e);
	CvgStatus	status = CVG_OK;
	CvgStatus	finished;

	cvg_map_writer_init(&w);
	while (status == CVG_OK && (has_old || has_new))
	{
		int			c = !has_old ? 1 : (!has_new ? -1 :
										cvg_slice_cmp(g.entries[0].key, e.key));

		if (c < 0)
			remove_key(&g, &w);
		else
			status = assign_key(c == 0 ? &g : NULL, &e, dots, &w);
		if (c <= 0)
			has_old = next_group(&ro, &next_old, &g);
		if (c >= 0)
			has_new = cvg_map_next_visible(&rn, &next_new, &e);
	}
	cvg_crdt_put_header_of(old, out);
	finished = cvg_map_writer_finish(&w, &body, out);
	return status == CVG_OK ? finished : status;
}

/* --- JSON ---------------------------------------------------------------- */

static void
ormap_print_json(CvgSlice value, CvgBuf *out)
{
	CvgReader	r = cvg_map_begin(value);
	CvgMapEntry next = {{NULL, 0}};
	CvgMapEntry e;
	CvgBuf		scratch;

	cvg_buf_init(&scratch);
	cvg_put_u8(out, '{');
	while (cvg_map_next_visible(&r, &next, &e))
	{
		cvg_print_comma(out);
		cvg_json_print_string(out, e.key);
		cvg_print_string(out, ": ");
		cvg_crdt_print_plain(cvg_map_entry_value(&e, &scratch), out);
	}
	cvg_put_u8(out, '}');
	cvg_buf_free(&scratch);
}

const CvgCrdtOps *
cvg_json_type(CvgSlice json)
{
	return cvg_json_kind(json) == CVG_JSON_OBJECT ?
		&cvg_ormap_ops : &cvg_lwwreg_ops;
}

static CvgStatus from_object(const CvgCrdtOps *map, CvgSlice json, int depth, CvgDotSupply *dots, CvgBuf *out);

/* Append the value for a member of an object.  A cart has none for the quantity 0. */
static CvgStatus
from_member(const CvgCrdtOps *map, CvgSlice json, int depth, CvgDotSupply *dots, CvgBuf *out)
{
	int64		quantity;

	if (map == &cvg_ormap_ops && cvg_json_type(json) == map)
		return from_object(map, json, depth + 1, dots, out);
	if (map == &cvg_ormap_ops)
		return cvg_crdt_from_json(&cvg_lwwreg_ops, json, dots, out);
	if (!cvg_json_integer(json, &quantity) || quantity < 0)
		return CVG_E_MALFORMED;
	return quantity == 0 ? CVG_OK : cvg_crdt_from_json(&cvg_pncounter_ops, json, dots, out);
}

static CvgStatus
from_object(const CvgCrdtOps *map, CvgSlice json, int depth, CvgDotSupply *dots, CvgBuf *out)
{
	CvgJsonMember *members;
	CvgMapWriter w;
	CvgBuf		names;
	CvgBuf		value;
	CvgStatus	status;
	int			n;

	if (depth > CVG_MAP_MAX_DEPTH)
		return CVG_E_LIMIT;
	if (cvg_json_kind(json) != CVG_JSON_OBJECT)
		return CVG_E_MALFORMED;
	cvg_buf_init(&names);
	cvg_buf_init(&value);
	cvg_map_writer_init(&w);
	cvg_crdt_put_header(map, out);
	status = cvg_json_members(json, &names, &members, &n);
	for (int i = 0; i < n && status == CVG_OK; i++)
	{
		cvg_buf_reset(&value);
		status = cvg_map_key_valid(members[i].name) ?
			from_member(map, members[i].value, depth, dots, &value) : CVG_E_LIMIT;
		if (status == CVG_OK && value.len > 0)
			cvg_map_writer_put(&w, members[i].name, cvg_crdt_ops(value.data[1]), NULL,
							   cvg_next_dot(dots), cvg_buf_slice(&value));
	}
	(void) cvg_map_writer_finish(&w, NULL, out);
	pfree(members);
	cvg_buf_free(&value);
	cvg_buf_free(&names);
	return status;
}

CvgStatus
cvg_map_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	return from_object(ops, json, 1, dots, out);
}

/* The plain form is a JSON object. */
CvgStatus
cvg_map_parse_plain(const CvgCrdtOps *ops, CvgScanner *s, CvgDotSupply *dots, CvgBuf *out)
{
	CvgSlice	json = cvg_scan_json(s);

	return cvg_scan_ok(s) ? cvg_crdt_from_json(ops, json, dots, out) : s->status;
}

const CvgCrdtOps cvg_ormap_ops = {
	CVG_CRDT_NAMED(CVG_CRDT_ORMAP, "ormap", 1),
	CVG_MAP_OPS,
	.assign = ormap_assign,
	.print_json = ormap_print_json,
};
