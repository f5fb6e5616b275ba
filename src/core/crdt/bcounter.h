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
 * Each replica has a part (counter.h) with what it added, took, and handed to
 * whom.  Only replica i gives away what i holds, which makes this safe as long
 * as there is a single line of history.
 *
 * There is one exception.  A row that is deleted and inserted again starts
 * over, and the inserting node may not hold the rights to the old value.  It
 * takes them anyway, and owes them.  Once the others know, they can use that
 * much less.
 *
 * A replica whose id begins with "~" is no node (types/local_dots.c).  Nobody
 * writes beside it, so it may use all rights, and owes those that it lacks.
 * The node that first replicates the value takes what such replicas hold.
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

#include "core/crdt/counter.h"

/* A new one; the value is the bound. */
extern CvgStatus cvg_bcounter_new(int64 bound, CvgBuf *out);

extern int64 cvg_bcounter_bound(CvgSlice counter);

/* Debts are covered by the replicas that hold rights, in the order of their ids; the rest is usable. */
typedef struct CvgRights
{
	CvgSlice	replica;
	int128		held;
	int128		usable;
} CvgRights;

/* Rights of all replicas, by id, zeros included; palloc'ed.  Or those of one. */
extern CvgRights *cvg_bcounter_rights(CvgSlice counter, int *n);
extern CvgRights cvg_bcounter_rights_of(CvgSlice counter, CvgSlice replica);

/*
 * Return how much of one replica's debt the rights of another cover.  Debts too are taken in the
 * order of their ids, so replicas that pay these amounts at the same time pay nothing twice.
 */
extern int128 cvg_bcounter_covered(CvgSlice counter, CvgSlice debtor, CvgSlice holder);

/*
 * Hand n > 0 rights to another replica.  Fails as taking them with
 * cvg_counter_add() would, and with CVG_E_FORBIDDEN if "to" is the giver.
 * Rights that cover a debt can be handed only to that debtor.
 */
extern CvgStatus cvg_bcounter_transfer(CvgSlice counter, CvgDot dot, CvgSlice to, int64 n, CvgBuf *out);

/*
 * Append the counter with all rights of a replica that has ended handed to the writer.  The update
 * is made in the name of the ended one, so only one replica may ever do this.
 */
extern CvgStatus cvg_bcounter_inherit(CvgSlice counter, CvgSlice ended, CvgDot dot, CvgBuf *out);

/* Return a replica's recent updates, palloc'ed.  Those that hand on rights have a "to". */
extern CvgCount *cvg_bcounter_recent(CvgSlice counter, CvgSlice replica, int *n);

/*
 * Return a dot by which other nodes can recognize the counter for a while: the latest of the
 * replica that has been idle for the longest time.  The null dot if there are no updates.
 */
extern CvgDot cvg_bcounter_mark(CvgSlice counter);

/* Append the counter with all rights of replicas that are no nodes handed to "node". */
extern CvgStatus cvg_bcounter_adopt(CvgSlice counter, CvgSlice node, CvgBuf *out);

/*
 * The counter of a row that is inserted again: reads as new does, even if others
 * hold rights to what is gone.
 */
extern CvgStatus cvg_bcounter_begin_anew(CvgSlice old, CvgSlice new,
										 CvgDotSupply *dots, CvgBuf *out);

#endif							/* CVG_CORE_CRDT_BCOUNTER_H */
