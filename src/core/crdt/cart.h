/*-------------------------------------------------------------------------
 *
 * cart.h
 *	  Shopping cart: a quantity for each article.
 *
 * A cart is stored as a map (ormap.h) from article to pncounter (counter.h),
 * so concurrent additions add up.  Removing an article, or at least as many as
 * there are, resets its counter, and so removes exactly what was seen.
 * Removing fewer counts down.
 *
 * Nodes that concurrently remove some of one article can together count
 * below zero.  The cart then has none of the article, and keeps no debt: the
 * next addition resets the counter first.
 *
 * Text: {"apple": 3 {london 3@7} at [london@7]} seen {london 5}
 *
 * DeCandia et al. 2007, 4.4 (Dynamo: merging carts by union brings deleted
 * items back).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_CART_H
#define CVG_CORE_CRDT_CART_H

#include "core/crdt/ormap.h"

/* 0 if the article is not in the cart, or not any more. */
extern int64 cvg_cart_quantity(CvgSlice cart, CvgSlice sku);

/* The quantity that an entry stands for. */
extern int64 cvg_cart_entry_quantity(const CvgMapEntry *e);

/* The CvgMapChange that adds n, which is not 0, to an article's counter. */
extern CvgStatus cvg_cart_count(CvgSlice counter, CvgDot dot, void *n, CvgBuf *out);

/* Articles with a positive quantity, in byte order: begin with cvg_map_begin(). */
extern bool cvg_cart_next(CvgReader *r, CvgSlice *sku, int64 *quantity);

/*
 * Add n > 0.  CVG_E_OVERFLOW, CVG_E_LIMIT for a name that is too long,
 * CVG_E_FORBIDDEN for a stamp that is not larger than all in the cart,
 * CVG_E_BAD_ID.
 */
extern CvgStatus cvg_cart_add(CvgSlice cart, CvgSlice sku, int64 n, CvgDot dot,
							  CvgBuf *out);

/* Remove n > 0, or as many as there are.  The dot is not used if none are left. */
extern CvgStatus cvg_cart_remove(CvgSlice cart, CvgSlice sku, int64 n,
								 CvgDot dot, CvgBuf *out);

#endif							/* CVG_CORE_CRDT_CART_H */
