/*-------------------------------------------------------------------------
 *
 * dotset.h
 *	  Causal context: the dots that a value has seen but no longer contains.
 *
 * A value with a causal context is a pair: live dots with what they stand
 * for, and a dotset of dead ones.  A dot dies when an update that has seen it
 * replaces or removes it.  A merge unites the dotsets, and keeps a live dot
 * unless the other side has it as dead.  Live dots are never in the dotset, so
 * it is empty for a value that was only added to.
 *
 * Dead dots are kept as ranges of stamps per replica.  When a replica has more
 * than CVG_CRDT_RECENT ranges, an update joins neighbours, oldest first, but
 * never across a live dot.  Everything in the gap then counts as dead.  With a
 * single line of history (crdt.h) that is true: whatever the replica wrote
 * between two known dots is known too, and is not live.  But another branch of
 * a copied value may have dots in the gap, and loses them.
 *
 * Ranges are just a compact way to write sets of dots.  So union and
 * difference are exact, merge is a lattice join for any two values, and a
 * delta names only the dots that died.  There are at most CVG_CRDT_RECENT more
 * ranges than live dots, except right after a merge of branches.
 *
 * Bytes: per replica with dead dots, ascending: varint id length, id; ranges
 * ascending: varint (first - last of the range before, or - 0) * 2 + more?,
 * if more: varint last - first; varint 0.  Then a 0 as the length of no id.
 * Ranges neither touch nor overlap.  The empty set is one byte.
 *
 * Text: {a 5 7-9, b 3}
 *
 * Almeida, Shoker, Baquero 2018, section 7 (causal context); Preguica et
 * al. 2012.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_DOTSET_H
#define CVG_CORE_CRDT_DOTSET_H

#include "core/crdt/crdt.h"

/* Dots (id, lo) .. (id, hi) */
typedef struct CvgDotRange
{
	CvgSlice	id;
	CvgStamp	lo;
	CvgStamp	hi;
} CvgDotRange;

/* From the start of a value's body to what follows its dotset. */
extern CvgReader cvg_causal_items(CvgReader body);

extern CvgStamp cvg_dotset_latest(CvgReader set);
extern void cvg_dotset_union(CvgReader a, CvgReader b, CvgBuf *out);

/* Dots of a that are not in b. */
extern void cvg_dotset_minus(CvgReader a, CvgReader b, CvgBuf *out);

/* Append the set of these dots; sorts the array. */
extern void cvg_dotset_of(CvgDot *dots, int n, CvgBuf *out);

/*
 * For updates: append the set together with the dots that are dying, joining
 * old ranges if need be.  next_live yields the dots that were live before the
 * update, in any order; it may be NULL if all of them die.
 */
typedef bool (*CvgNextDot) (void *arg, CvgDot *dot);
extern void cvg_dotset_add(CvgReader set, CvgReader dying, CvgNextDot next_live, void *arg,
						   CvgBuf *out);

/* A set that is loaded for many look-ups.  Ids are borrowed; pfree the ranges. */
typedef struct CvgDead
{
	CvgDotRange *ranges;
	int			n;
	CvgStamp	first;			/* smallest and largest stamp */
	CvgStamp	last;
} CvgDead;

/* Read a set and check all of it; the reader ends after it. */
extern CvgDead cvg_dead_load(CvgReader *r);
extern bool cvg_dead_search(const CvgDead *dead, CvgDot dot);

static inline bool
cvg_is_dead(const CvgDead *dead, CvgDot dot)
{
	return dot.stamp >= dead->first && dot.stamp <= dead->last && cvg_dead_search(dead, dot);
}

/*
 * CvgCrdtOps.akin for the types whose bodies are a dotset and what is live:
 * is a dot of one in the other, live or dead?
 */
extern bool cvg_causal_akin(CvgSlice a, CvgSlice b);

/*
 * CvgCrdtOps.trim for a body that is a dotset, a head and sorted entries.
 * skip_head (NULL if there is no head) and skip_entry (false at the end) move
 * a reader past these.  The entries before and after all that differs are
 * dropped from both values, which then point into "small", an empty buffer.
 * They compare as before and have the same delta, but need not be canonical.
 * Returns false, and does nothing, if the heads differ.
 */
extern bool cvg_causal_trim(CvgSlice *a, CvgSlice *b, void (*skip_head) (CvgReader *r),
							bool (*skip_entry) (CvgReader *r), CvgBuf *small);

/* " seen {...}", or nothing for the empty set; scan returns whether it was there. */
extern void cvg_dotset_print(CvgReader set, CvgBuf *out);
extern bool cvg_dotset_scan(CvgScanner *s, CvgBuf *out);

/* Order of dots inside values: by id, then stamp (not that of cvg_dot_cmp). */
static inline int
cvg_dot_id_cmp(CvgDot a, CvgDot b)
{
	int			c = cvg_slice_cmp(a.replica, b.replica);

	return c != 0 ? c : CVG_SIGN_OF(a.stamp, b.stamp);
}

#endif							/* CVG_CORE_CRDT_DOTSET_H */
