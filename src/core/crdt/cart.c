/*-------------------------------------------------------------------------
 *
 * cart.c
 *	  Shopping cart: a quantity for each article.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/cart.h"

#include "core/crdt/counter.h"

int64
cvg_cart_entry_quantity(const CvgMapEntry *e)
{
	int64		n = 0;

	/* clamped, where merges went beyond bigint */
	if (e->ndots > 0)
		(void) cvg_counter_value(e->value, &n);
	return Max(n, 0);
}

/* A debt is forgiven first. */
CvgStatus
cvg_cart_count(CvgSlice counter, CvgDot dot, void *n, CvgBuf *out)
{
	CvgBuf		forgiven = cvg_new_buf();
	int64		value;
	CvgStatus	status = cvg_counter_value(counter, &value);

	if (value < 0)
	{
		status = cvg_crdt_reset(counter, &forgiven);
		counter = cvg_buf_slice(&forgiven);
	}
	if (status == CVG_OK)
		status = cvg_counter_add(counter, dot.replica, dot.stamp, *(int64 *) n, out);
	cvg_buf_free(&forgiven);
	return status;
}

CvgStatus
cvg_cart_add(CvgSlice cart, CvgSlice sku, int64 n, CvgDot dot, CvgBuf *out)
{
	Assert(n > 0);
	return cvg_map_update(cart, &sku, 1, &cvg_pncounter_ops, dot, cvg_cart_count, &n, out);
}

CvgStatus
cvg_cart_remove(CvgSlice cart, CvgSlice sku, int64 n, CvgDot dot, CvgBuf *out)
{
	int64		less = -n;

	Assert(n > 0);
	if (n >= cvg_cart_quantity(cart, sku))
		return cvg_map_remove(cart, &sku, 1, NULL, out);
	return cvg_map_update(cart, &sku, 1, &cvg_pncounter_ops, dot, cvg_cart_count, &less, out);
}

int64
cvg_cart_quantity(CvgSlice cart, CvgSlice sku)
{
	CvgMapEntry e;

	return cvg_map_find(cart, &sku, 1, &cvg_pncounter_ops, &e) ? cvg_cart_entry_quantity(&e) : 0;
}

bool
cvg_cart_next(CvgReader *r, CvgSlice *sku, int64 *quantity)
{
	CvgMapEntry e;

	while (cvg_map_next(r, &e))
	{
		*sku = e.key;
		*quantity = cvg_cart_entry_quantity(&e);
		if (*quantity > 0)
			return true;
	}
	return false;
}
