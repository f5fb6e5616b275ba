/*-------------------------------------------------------------------------
 *
 * cart.c
 *	  Shopping cart: how many of what.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/cart.h"

#include "core/base/json.h"
#include "core/crdt/counter.h"

/* The quantity that a counter stands for. */
static int64
quantity_of(CvgSlice counter)
{
	int64		n;

	/* clamped, where merges went beyond bigint */
	(void) cvg_counter_value(counter, &n);
	return Max(n, 0);
}

/* Add n, not 0; arg points to it.  A debt is forgiven first. */
static CvgStatus
count(CvgSlice counter, CvgDot dot, void *arg, CvgBuf *out)
{
	int64		n = *(const int64 *) arg;
	int64		value;
	CvgStatus	status = cvg_counter_value(counter, &value);
	CvgBuf		forgiven;

	if (value >= 0)
		return status != CVG_OK ? status :
			cvg_counter_add(counter, dot.replica, dot.stamp, n, out);
	cvg_buf_init(&forgiven);
	status = cvg_crdt_reset(counter, &forgiven);
	if (status == CVG_OK)
		status = cvg_counter_add(cvg_buf_slice(&forgiven), dot.replica,
								 dot.stamp, n, out);
	cvg_buf_free(&forgiven);
	return status;
}

CvgStatus
cvg_cart_add(CvgSlice cart, CvgSlice sku, int64 n, CvgDot dot, CvgBuf *out)
{
	Assert(n > 0);
	return cvg_map_update(cart, &sku, 1, &cvg_pncounter_ops, dot, count, &n, out);
}

CvgStatus
cvg_cart_remove(CvgSlice cart, CvgSlice sku, int64 n, CvgDot dot, CvgBuf *out)
{
	int64		less = -n;

	Assert(n > 0);
	if (n >= cvg_cart_quantity(cart, sku))
		return cvg_cart_remove_all(cart, sku, out);
	return cvg_map_update(cart, &sku, 1, &cvg_pncounter_ops, dot, count, &less, out);
}

CvgStatus
cvg_cart_remove_all(CvgSlice cart, CvgSlice sku, CvgBuf *out)
{
	return cvg_map_remove(cart, &sku, 1, NULL, out);
}

int64
cvg_cart_quantity(CvgSlice cart, CvgSlice sku)
{
	CvgMapEntry e;

	if (!cvg_map_find(cart, &sku, 1, &cvg_pncounter_ops, &e))
		return 0;
	return quantity_of(e.value);
}

bool
cvg_cart_next(CvgReader *r, CvgSlice *sku, int64 *quantity)
{
	CvgMapEntry e;

	while (cvg_map_next(r, &e))
	{
		*sku = e.key;
		*quantity = e.ndots > 0 ? quantity_of(e.value) : 0;
		if (*quantity > 0)
			return true;
	}
	return false;
}

/* Write an article's entry with this quantity; old is its previous entry, or NULL. */
static CvgStatus
assign_article(const CvgMapEntry *old, CvgSlice sku, int64 quantity,
			   CvgDotSupply *dots, CvgMapWriter *w)
{
	int64		is = old != NULL && old->ndots > 0 ? quantity_of(old->value) : 0;
	int64		n = quantity - is;
	CvgBuf		value;
	CvgDot		dot;
	CvgStatus	status;

	if (is == quantity || (quantity == 0 && old->ndots == 0))
	{
		if (old != NULL)
			cvg_map_writer_keep(w, old);
		return CVG_OK;
	}
	if (quantity == 0)
	{
		cvg_map_writer_remove(w, old);
		return CVG_OK;
	}
	cvg_buf_init(&value);
	dot = cvg_next_dot(dots);
	status = count(old != NULL ? old->value : cvg_pncounter_ops.bottom, dot, &n, &value);
	if (status == CVG_OK)
		cvg_map_writer_put(w, sku, &cvg_pncounter_ops, old, dot,
						   cvg_buf_slice(&value));
	cvg_buf_free(&value);
	return status;
}

/* By the difference of the quantities. */
static CvgStatus
cart_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	CvgReader	body = cvg_crdt_body(old);
	CvgReader	ro = cvg_map_begin(old);
	CvgReader	rn = cvg_map_begin(new);
	CvgMapWriter w;
	CvgMapEntry e;
	CvgSlice	sku = {NULL, 0};
	int64		quantity = 0;
	bool		has_old = cvg_map_next(&ro, &e);
	bool		has_new = cvg_cart_next(&rn, &sku, &quantity);
	CvgStatus	status = CVG_OK;
	CvgStatus	finished;

	cvg_map_writer_init(&w);
	while (status == CVG_OK && (has_old || has_new))
	{
		int			c = !has_old ? 1 : (!has_new ? -1 : cvg_slice_cmp(e.key, sku));

		status = assign_article(c <= 0 ? &e : NULL, c >= 0 ? sku : e.key,
								c >= 0 ? quantity : 0, dots, &w);
		if (c <= 0)
			has_old = cvg_map_next(&ro, &e);
		if (c >= 0)
			has_new = cvg_cart_next(&rn, &sku, &quantity);
	}
	cvg_crdt_put_header_of(old, out);
	finished = cvg_map_writer_finish(&w, &body, out);
	return status == CVG_OK ? finished : status;
}

static void
cart_print_json(CvgSlice value, CvgBuf *out)
{
	CvgReader	r = cvg_map_begin(value);
	CvgSlice	sku;
	int64		quantity;

	cvg_put_u8(out, '{');
	while (cvg_cart_next(&r, &sku, &quantity))
	{
		cvg_print_comma(out);
		cvg_json_print_string(out, sku);
		cvg_print_string(out, ": ");
		cvg_print_int64(out, quantity);
	}
	cvg_put_u8(out, '}');
}

const CvgCrdtOps cvg_cart_ops = {
	CVG_CRDT_NAMED(CVG_CRDT_CART, "cart", 1),
	CVG_MAP_OPS,
	.assign = cart_assign,
	.print_json = cart_print_json,
};
