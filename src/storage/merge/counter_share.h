/*-------------------------------------------------------------------------
 *
 * counter_share.h
 *	  The bytes of one replica's share in a column with the strategy "counter".
 *
 *    share: amount [slice sum | slice ([value] [varint number | amount]) | items]
 *
 * The first amount is the replica's total.  "sum" and "value" are the note of counter.c; both are
 * there or neither.  The number and amount after them are a seed (counter_seeds.h), which releases
 * before 2.0.0 pass on unread.  united_counts.h describes the items.
 *
 * The amount of an item has the form of a share too.  If the item has come with a change of the key
 * (counter_moves.h), it has a byte 1 in place of the items, and may have a seed (counter_seeds.h).
 *
 * "type" is always the base type of the column.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_COUNTER_SHARE_H
#define CVG_MERGE_COUNTER_SHARE_H

#include "node/compat.h"

#include "core/row/rowstate.h"

/* The bytes of a replica's amount or floor, taken apart.  Any part may be empty. */
typedef struct CvgShare
{
	CvgSlice	total;
	CvgSlice	noted_sum;
	CvgSlice	noted_value;
	CvgSlice	seed;
	CvgSlice	united;
} CvgShare;

/* Take the bytes of a share apart.  ERROR if they are damaged. */
extern CvgShare cvg_split_share(Oid type, CvgSlice bytes);

/* The reverse of cvg_split_share(). */
extern CvgSlice cvg_join_share(const CvgShare *share);

/* Return the amount of an item that comes with a change of the key.  "seed" may be empty. */
extern CvgSlice cvg_moved_amount(Oid type, Datum amount, CvgSlice seed);

/* Return encoded items without those that have come with a change of the key. */
extern CvgSlice cvg_unmoved_items(Oid type, CvgSlice items);

/*
 * Return the items (CvgUnitedCount *) in the amounts or the floors of a cell.  Moved items that a
 * delete has ended are in neither.
 */
extern List *cvg_share_items(Oid type, const CvgCellView *view, const CvgSlice *shares);

/* Return the type in which a column's contributions are kept. */
extern Oid	cvg_amount_type(Oid type);

/* Return a column's value as an amount.  A null is 0. */
extern Datum cvg_to_amount(Oid type, Datum value, bool isnull);

/* Encode an amount. */
extern CvgSlice cvg_amount_bytes(Oid type, Datum amount);

/* Decode an amount, and ignore what follows it.  Empty bytes are zero. */
extern Datum cvg_bytes_amount(Oid type, CvgSlice bytes);

/* Return a + b, or a - b. */
extern Datum cvg_add_amounts(Oid type, Datum a, Datum b, bool subtract);

/* Return an amount as text. */
extern char *cvg_amount_text(Oid type, Datum amount);

#endif							/* CVG_MERGE_COUNTER_SHARE_H */
