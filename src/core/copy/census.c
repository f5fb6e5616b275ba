/*-------------------------------------------------------------------------
 *
 * census.c
 *	  Finding rows that the other nodes have deleted and forgotten, during a resync.
 *
 * census.h explains the census and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/census.h"

#include <xxhash.h>

/*
 * For one origin, does "progress" include transactions that "base" lacks, and that the peer's
 * stable clock may cover?  "stable" is that clock's entry for the origin.
 */
static bool
lacks_stable(const CvgCensusBase *base, CvgClockEntry stable, CvgSlice progress)
{
	return stable.value > cvg_vclock_get(base->known, stable.id) &&
		cvg_vclock_get(progress, stable.id) > cvg_vclock_get(base->progress, stable.id);
}

bool
cvg_census_needed(const CvgCensusBase *base, CvgStamp since, CvgSlice progress, CvgSlice stable)
{
	/*
	 * Only a node that has had another replica id can have applied less than it once reported, and
	 * only until it has caught up with what was written before its present id began.  On any other
	 * node, the peer's stable clock may be ahead of base->known merely because a restart has set
	 * that back.
	 */
	cvg_vclock_foreach(entry, stable)
	{
		if (lacks_stable(base, entry, progress) && cvg_vclock_get(base->known, entry.id) < since)
			return true;
	}
	return false;
}

bool
cvg_census_outdated(const CvgCensusBase *base, CvgSlice here, CvgSlice progress, CvgSlice stable)
{
	/* the peer's stable clock waits for us now, so this cannot stay true for ever */
	cvg_vclock_foreach(entry, stable)
	{
		if (lacks_stable(base, entry, progress) && lacks_stable(base, entry, here))
			return true;
	}
	return false;
}

bool
cvg_tally_counts(CvgSlice state, CvgSlice restored, CvgStamp born_until)
{
	CvgDot		birth = cvg_rowstate_birth(state);

	return birth.stamp <= born_until && !cvg_slice_eq(birth.replica, restored);
}

uint64
cvg_tally_hash(const CvgTally *tally, CvgSlice key, CvgSlice state, CvgBuf *scratch)
{
	cvg_buf_reset(scratch);
	cvg_put_slice(scratch, tally->schema);
	cvg_put_slice(scratch, tally->name);
	cvg_put_slice(scratch, key);
	cvg_rowstate_birth_bytes(state, scratch);
	return XXH3_64bits(scratch->data, scratch->len);
}

void
cvg_tally_add(CvgTally *tally, uint64 hash, CvgSlice state)
{
	Assert(tally->nbuckets > 0);
	tally->sums[hash % tally->nbuckets] += hash;
	tally->born_until = Max(tally->born_until, cvg_rowstate_born_at(state));
}

void
cvg_tally_subtract(CvgTally *tally, uint64 hash)
{
	Assert(tally->nbuckets > 0);
	tally->sums[hash % tally->nbuckets] -= hash;
}

bool
cvg_tally_lists(const CvgTally *tally, uint64 hash)
{
	return tally->sums[hash % tally->nbuckets] != 0;
}

/* qsort() and bsearch() comparator for uint64. */
static int
compare_hashes(const void *a, const void *b)
{
	uint64		x = *(const uint64 *) a;
	uint64		y = *(const uint64 *) b;

	return (x > y) - (x < y);
}

void
cvg_listed_sort(CvgListedHashes *listed)
{
	qsort(listed->hashes, listed->n, sizeof(uint64), compare_hashes);
}

bool
cvg_tally_removes(const CvgTally *tally, const CvgListedHashes *listed, uint64 hash, CvgSlice state,
				  CvgSlice stable)
{
	return tally->differs.data[hash % tally->nbuckets] != 0 &&
		cvg_rowstate_covered(state, stable) &&
		bsearch(&hash, listed->hashes, listed->n, sizeof(uint64), compare_hashes) == NULL;
}

CvgStatus
cvg_census_tombstone(CvgSlice state, CvgSlice stable, CvgBuf *out)
{
	CvgDot		last = cvg_rowstate_last_dot(state);
	CvgSlice	deleter = last.replica;

	/*
	 * No node has made this delete, so the tombstone must count as forgotten at once, or it would
	 * be merged with a later row of its key.  So the delete gets the timestamp just after the row's
	 * last one, and a replica id for which the stable clock reaches that far.  The last writer may
	 * not qualify: that may have been the last write under its id.
	 */
	cvg_vclock_foreach(entry, stable)
	{
		if (entry.value > last.stamp)
			deleter = entry.id;
	}

	/* append the state after a delete by that replica id, at that timestamp */
	return cvg_rowstate_write_at(&(CvgLocalWrite) {CVG_OP_DELETE}, state, deleter, last.stamp + 1,
								 out);
}
