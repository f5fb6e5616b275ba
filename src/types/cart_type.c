/*-------------------------------------------------------------------------
 *
 * cart_type.c
 *	  Type converge.cart.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/crdt/cart.h"
#include "types/crdt_type.h"

CVG_CRDT_TYPE(cart);

/* Add or remove some of an article.  A quantity of 0 is not an update. */
static Datum
change_quantity(FunctionCallInfo fcinfo, CvgStatus (*change) (CvgSlice, CvgSlice, int64, CvgDot, CvgBuf *))
{
	CvgSlice	cart = PG_GETARG_CVG_SLICE(0);
	CvgSlice	sku = PG_GETARG_CVG_SLICE(1);
	int64		n = PG_GETARG_INT64(2);
	CvgBuf		buf = cvg_new_varlena();
	CvgDraw		draw = {cart, 1};
	CvgStatus	status;

	if (n < 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("quantity must not be negative")));
	cvg_check_map_key(sku);
	if (n == 0)
		return cvg_crdt_unchanged(cart);
	draw.dot = cvg_dots_after(0, 1);
	do
		status = change(cart, sku, n, draw.dot, &buf);
	while (cvg_draw_again(&draw, status));
	return cvg_crdt_result(status, cart, &buf);
}

CVG_EXPRESSION(cart_add, change_quantity(fcinfo, cvg_cart_add));
CVG_EXPRESSION(cart_remove, change_quantity(fcinfo, cvg_cart_remove));

CVG_FUNCTION(cart_remove_all)
{
	CvgSlice	cart = PG_GETARG_CVG_SLICE(0);
	CvgSlice	sku = PG_GETARG_CVG_SLICE(1);
	CvgBuf		buf = cvg_new_varlena();

	cvg_check_map_key(sku);
	return cvg_crdt_result(cvg_map_remove(cart, &sku, 1, NULL, &buf), cart, &buf);
}

CVG_EXPRESSION(cart_reset, cvg_crdt_reset_arg(fcinfo));
CVG_EXPRESSION(cart_from_jsonb, cvg_map_from_jsonb(&cvg_cart_ops, PG_GETARG_JSONB_P(0)));
CVG_EXPRESSION(cart_assign, cvg_map_assign_jsonb(PG_GETARG_CVG_SLICE(0), PG_GETARG_JSONB_P(1)));
CVG_EXPRESSION(cart_to_jsonb, cvg_value_jsonb(PG_GETARG_CVG_SLICE(0)));
CVG_EXPRESSION(cart_quantity, Int64GetDatum(cvg_cart_quantity(PG_GETARG_CVG_SLICE(0), PG_GETARG_CVG_SLICE(1))));

CVG_FUNCTION(cart_items)
{
	CvgReader	r = cvg_map_begin(PG_GETARG_CVG_SLICE(0));
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	CvgSlice	sku;
	int64		quantity;

	while (cvg_cart_next(&r, &sku, &quantity))
		cvg_srf_put(rsi, (Datum[]) {cvg_varlena_copy(sku), Int64GetDatum(quantity)});
	return (Datum) 0;
}
