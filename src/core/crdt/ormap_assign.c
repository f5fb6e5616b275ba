/*-------------------------------------------------------------------------
 *
 * ormap_assign.c
 *	  Maps, carts and plain values: assignment, and conversion to and from JSON.
 *
 * An assignment walks both maps key by key.  Keys that the new map lacks are
 * removed.  A value of the type that the old map has is assigned by that
 * type's rules; a register stands for its JSON, and keeps the old type if that
 * can hold it.  Otherwise the key is removed and written anew.  What already
 * reads as it should is not touched, so the delta is small and concurrent
 * updates elsewhere in the map survive.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/cart.h"

#include "core/base/json.h"

static void
keep_key(const CvgMapKey *key, CvgMapWriter *w)
{
	cvg_print_slice(&w->entries, cvg_reader_rest(key->entries));
}

/* Make a key of the old map read as a value. */
static CvgStatus
assign_value(const CvgMapKey *key, CvgSlice wanted, CvgDotSupply *dots, CvgMapWriter *w)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(wanted);
	CvgBuf		scratch = cvg_new_buf();
	CvgBuf		value = cvg_new_buf();
	CvgMapEntry old;
	bool		found = cvg_map_key_entry(key, ops, &old);
	bool		live = found && old.ndots > 0;
	CvgSlice	is = found ? cvg_map_entry_value(&old, &scratch) : ops->bottom;
	CvgStatus	status = cvg_crdt_assign(is, wanted, true, dots, &value);

	if (live && key->visible.ops == ops && cvg_slice_eq(is, cvg_buf_slice(&value)))
		keep_key(key, w);
	else if (status == CVG_OK)
		cvg_map_write_key(w, key, ops, cvg_next_dot(dots), cvg_buf_slice(&value), !live);
	cvg_buf_free(&value);
	cvg_buf_free(&scratch);
	return status;
}

/* Make a key of the old map read as an entry of the new one, which may have no dots. */
static CvgStatus
assign_key(const CvgMapKey *key, const CvgMapEntry *new, CvgDotSupply *dots, CvgMapWriter *w)
{
	CvgDotSupply dummies = cvg_dummy_dots();
	CvgBuf		scratch;
	CvgBuf		converted;
	CvgSlice	wanted;
	CvgMapEntry old;
	CvgDotted	item;
	CvgStatus	status;

	if (new->ndots == 0)
	{
		cvg_map_write_key(w, key, NULL, CVG_NO_DOT, cvg_slice(NULL, 0), true);
		return CVG_OK;
	}
	cvg_buf_init(&scratch);
	cvg_buf_init(&converted);
	wanted = cvg_map_entry_value(new, &scratch);

	/* a register takes the key's visible type, unless the key has a live register */
	if (new->ops == &cvg_lwwreg_ops && key->visible.ndots > 0 && !cvg_map_key_entry(key, new->ops, &old) &&
		cvg_register_get(wanted, &item) &&
		cvg_crdt_from_json(key->visible.ops, item.payload, &dummies, &converted) == CVG_OK)
		wanted = cvg_buf_slice(&converted);
	status = assign_value(key, wanted, dots, w);
	cvg_buf_free(&converted);
	cvg_buf_free(&scratch);
	return status;
}

/* An article of a cart changes by the difference of the quantities. */
static CvgStatus
assign_article(const CvgMapKey *key, const CvgMapEntry *new, CvgDotSupply *dots, CvgMapWriter *w)
{
	int64		quantity = cvg_cart_entry_quantity(new);
	int64		n = quantity - cvg_cart_entry_quantity(&key->visible);
	CvgStatus	status = CVG_OK;

	if (n == 0)
		keep_key(key, w);
	else if (quantity == 0)
		cvg_map_write_key(w, key, NULL, CVG_NO_DOT, cvg_slice(NULL, 0), true);
	else
	{
		CvgDot		dot = cvg_next_dot(dots);
		CvgBuf		value = cvg_new_buf();

		status = cvg_cart_count(key->visible.ops != NULL ? key->visible.value : cvg_pncounter_ops.bottom, dot, &n, &value);
		cvg_map_write_key(w, key, &cvg_pncounter_ops, dot, cvg_buf_slice(&value), false);
		cvg_buf_free(&value);
	}
	return status;
}

CvgStatus
cvg_map_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	static const CvgMapEntry no_entry = {.ndots = 0};
	CvgReader	ro = cvg_map_begin(old);
	CvgReader	rn = cvg_map_begin(new);
	CvgMapWriter w = cvg_map_writer();
	CvgMapKey	key;
	CvgMapEntry e;
	bool		has_old = cvg_map_next_key(&ro, &key);
	bool		has_new = cvg_map_next_visible(&rn, &e);
	CvgStatus	status = CVG_OK;

	while (status == CVG_OK && (has_old || has_new))
	{
		int			c = !has_old ? 1 : !has_new ? -1 : cvg_slice_cmp(key.name, e.key);
		const CvgMapKey *is = c <= 0 ? &key : &(CvgMapKey) {e.key, {e.key.data}};

		if (old.data[1] == CVG_CRDT_CART)
			status = assign_article(is, c >= 0 ? &e : &no_entry, dots, &w);
		else
			status = assign_key(is, c >= 0 ? &e : &no_entry, dots, &w);
		if (c <= 0)
			has_old = cvg_map_next_key(&ro, &key);
		if (c >= 0)
			has_new = cvg_map_next_visible(&rn, &e);
	}
	cvg_crdt_put_header_of(old, out);
	return cvg_map_writer_finish(&w, status, cvg_crdt_body(old), out);
}

/* --- JSON ---------------------------------------------------------------- */

void
cvg_map_print_json(CvgSlice value, CvgBuf *out)
{
	bool		cart = value.data[1] == CVG_CRDT_CART;
	CvgReader	r = cvg_map_begin(value);
	CvgBuf		scratch = cvg_new_buf();
	CvgMapEntry e;
	int64		quantity = 0;

	cvg_put_u8(out, '{');
	while (cart ? cvg_cart_next(&r, &e.key, &quantity) : cvg_map_next_visible(&r, &e))
	{
		cvg_print_comma(out);
		cvg_json_print_string(out, e.key);
		cvg_print_string(out, ": ");
		if (cart)
			cvg_print_int64(out, quantity);
		else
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
	w = cvg_map_writer();
	cvg_crdt_put_header(map, out);
	status = cvg_json_members(json, &names, &members, &n);
	for (int i = 0; i < n && status == CVG_OK; i++)
	{
		cvg_buf_reset(&value);
		status = cvg_map_key_valid(members[i].name) ?
			from_member(map, members[i].value, depth, dots, &value) : CVG_E_LIMIT;
		if (status == CVG_OK && value.len > 0)
			cvg_map_write_key(&w, &(CvgMapKey) {members[i].name}, cvg_crdt_ops_of(value), cvg_next_dot(dots),
							  cvg_buf_slice(&value), false);
	}
	status = cvg_map_writer_finish(&w, status, cvg_crdt_body(map->bottom), out);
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
