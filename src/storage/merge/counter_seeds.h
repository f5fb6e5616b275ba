/*-------------------------------------------------------------------------
 *
 * counter_seeds.h
 *	  Noticing that two nodes have each given a new row its initial count.
 *
 * Two inserts of one key add up, because each may be a first hit.  But a hit is normally an upsert
 * whose SET reads the counter.  Any other insert of a count but 0 is a *seed*, of which one server
 * would have kept only one.  The inserter's share (counter_share.h) remembers its latest seed: a
 * number that counts its seeds under this key, and the amount.  A seed *counts* until a reset or a
 * delete takes it back, or an item (united_counts.h) with its id cancels it.
 *
 * Through up to seven changes of the key, a seed goes along in an item (counter_moves.h).  That
 * also names the former keys, since the seed's loss may be recorded under one of them:
 *
 *	 slice replica | varint start | slice amount as text | u32 key tag*
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_COUNTER_SEEDS_H
#define CVG_MERGE_COUNTER_SEEDS_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* A seed that counts. */
typedef struct CvgSeed
{
	CvgDot		start;			/* the first contribution of its share */
	uint64		id;				/* the same on all nodes */
	char	   *amount;			/* as text */
	CvgSlice	former_keys;	/* their encoded tags */
} CvgSeed;

/* Return the bytes of a share's seed after an insert of this amount, given the earlier ones. */
extern CvgSlice cvg_seed_after(Oid type, CvgSlice earlier, Datum amount);

/* Return the bytes of a seed whose row gives up the key with this tag. */
extern CvgSlice cvg_moved_seed(const CvgSeed *seed, int64 key_tag);

/* Has the row of a seed given up a key with this tag? */
extern bool cvg_seed_had_key(const CvgSeed *seed, int64 key_tag);

/* Return the CvgSeeds of a column in a row state, the first one first. */
extern List *cvg_counter_seeds(CvgRel *rel, int column, CvgSlice state);

/*
 * Return the seed that the merge of two states has made one too many, or NULL.  That is the later
 * of their first seeds; any others were too many before.
 */
extern const CvgSeed *cvg_surplus_seed(CvgRel *rel, int column, CvgSlice a, CvgSlice b,
									   CvgSlice merged);

#endif							/* CVG_MERGE_COUNTER_SEEDS_H */
