/*-------------------------------------------------------------------------
 *
 * bcounter.h
 *	  Bounded counter: stays above its bound without coordination.
 *
 * The amount above the bound is divided into rights to count down, each held
 * by one replica.  A replica that adds n gets n rights, counting down uses
 * them up, and they can be handed to another replica.  As a replica only uses
 * or hands over what it holds, no concurrent updates can go below the bound:
 *	  rights(i) = added by i + handed to i - handed on by i - taken by i >= 0
 *	  value - bound = sum of all rights
 *
 * Each replica has a part (parts.h) with what it added, took, and handed to
 * whom.  Only replica i gives away what i holds, which makes this safe as long
 * as there is a single line of history.
 *
 * There is one exception.  A row that is deleted and inserted again starts
 * over, and the inserting node may not hold the rights to the old value.  It
 * takes them anyway, and owes them.  Once the others know, they can use that
 * much less.
 *
 * Copying a value duplicates its rights.  Merging the copies counts all that
 * was taken from both (crdt.h), so the value may end up below the bound.
 * Rights are then negative, and nothing can be taken until that is made good.
 *
 * Body: 0, or 1 and the signed bound; then per replica, ascending:
 *	  varint id length, id
 *	  varint base stamp; if it is not 0: totals: varint added, varint taken,
 *	  for each replica handed to, ascending: varint id length, id, varint
 *	  total; varint 0
 *	  recent, ascending: varint (stamp - the one before) * 4 + kind (0 added,
 *	  1 taken, 2 handed on), varint amount, if handed on: varint id length, id
 *	  varint 0
 * Amounts are positive.  Without a bound it is 0, but gives way to another's.
 *
 * Text: value, bound, and what they are made of:
 *	  7 >= 0 {london total +10 -3 >paris 2 @11 -1@12 >paris 1@13, ...}
 *
 * Balegas, Serra, Duarte, Ferreira, Shapiro, Rodrigues, Preguica 2015.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_BCOUNTER_H
#define CVG_CORE_CRDT_BCOUNTER_H

#include "core/crdt/crdt.h"

/* A new one; the value is the bound. */
extern CvgStatus cvg_bcounter_new(int64 bound, CvgBuf *out);

/* What one replica holds. */
typedef struct CvgRights
{
	CvgSlice	replica;
	int128		held;
} CvgRights;

/* Who holds what, by id, with zeros; to be freed with pfree. */
extern CvgRights *cvg_bcounter_rights(CvgSlice counter, int *n);

/*
 * What one replica holds, and how much of that it may use: debts of others
 * are covered by the replicas that hold rights, in the order of their ids.

 */
extern int128 cvg_bcounter_held(CvgSlice counter, CvgSlice replica);
extern int128 cvg_bcounter_usable(CvgSlice counter, CvgSlice replica);

extern int64 cvg_bcounter_bound(CvgSlice counter);

/* CVG_E_OVERFLOW if it is beyond int64. */
extern CvgStatus cvg_bcounter_value(CvgSlice counter, int64 *value);

/*
 * Updates by the update dot; n > 0.  CVG_E_FORBIDDEN if the replica holds
 * less than n, if it is to hand to itself, or if the stamp is not larger
 * than its latest; CVG_E_OVERFLOW; CVG_E_BAD_ID.
 */
extern CvgStatus cvg_bcounter_add(CvgSlice counter, CvgDot dot, int64 n,
								  CvgBuf *out);
extern CvgStatus cvg_bcounter_take(CvgSlice counter, CvgDot dot, int64 n,
								   CvgBuf *out);
extern CvgStatus cvg_bcounter_transfer(CvgSlice counter, CvgDot dot,
									   CvgSlice to, int64 n, CvgBuf *out);

/*
 * The counter of a row that is inserted again: reads as new does, even if others
 * hold rights to what is gone.
 */
extern CvgStatus cvg_bcounter_begin_anew(CvgSlice old, CvgSlice new,
										 CvgDotSupply *dots, CvgBuf *out);

#endif							/* CVG_CORE_CRDT_BCOUNTER_H */
