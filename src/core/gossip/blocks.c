/*-------------------------------------------------------------------------
 *
 * blocks.c
 *	  Origins whose next entry has to wait.
 *
 *-------------------------------------------------------------------------
 */
#include "core/gossip/blocks.h"

CvgBlockKind
cvg_blocks_add(CvgBlocks *blocks, const CvgEntryHeader *header, CvgVerdict verdict,
			   const CvgClockEntry *missing, const CvgBlockRules *rules)
{
	CvgBlocked *b;

	if (blocks->n == CVG_MAX_BLOCKED)
		return CVG_BLOCK_QUIET;
	b = &blocks->items[blocks->n++];
	memset(b, 0, sizeof(*b));
	cvg_id_copy(b->origin, header->origin);
	b->seq = header->seq;
	b->why = verdict;
	if (verdict == CVG_WAIT_DEPS)
	{
		cvg_id_copy(b->missing, missing->id);
		b->missing_seq = missing->value;
		return CVG_BLOCK_QUIET;
	}
	if (verdict == CVG_WAIT_CLOCK)
	{
		b->until = header->stamp;
		return CVG_BLOCK_CLOCK;
	}
	if (verdict == CVG_WAIT_GAP && rules->ahead)
		return CVG_BLOCK_QUIET;
	b->until = rules->now + rules->broken_retry;
	return cvg_slice_eq(header->origin, rules->peer) ? CVG_BLOCK_END : CVG_BLOCK_BROKEN;
}

const CvgBlocked *
cvg_blocks_find(const CvgBlocks *blocks, CvgSlice origin)
{
	for (int i = 0; i < blocks->n; i++)
	{
		if (cvg_slice_eq(cvg_slice_cstring(blocks->items[i].origin), origin))
			return &blocks->items[i];
	}
	return NULL;
}

bool
cvg_blocks_await(const CvgBlocks *blocks, CvgSlice origin)
{
	for (int i = 0; i < blocks->n; i++)
	{
		if (blocks->items[i].why == CVG_WAIT_DEPS &&
			cvg_slice_eq(cvg_slice_cstring(blocks->items[i].missing), origin))
			return true;
	}
	return false;
}

int
cvg_blocks_awaiting(const CvgBlocks *blocks)
{
	int			n = 0;

	for (int i = 0; i < blocks->n; i++)
		n += blocks->items[i].why == CVG_WAIT_DEPS ? 1 : 0;
	return n;
}

static bool
is_gone(const CvgBlocked *b, CvgProgressFn progress, void *arg, int64 now, int64 max_skew)
{
	if (b->why == CVG_WAIT_DEPS)
		return progress(cvg_slice_cstring(b->missing), arg) >= b->missing_seq;
	return (b->why == CVG_WAIT_CLOCK ? now + max_skew : now) >= b->until;
}

bool
cvg_blocks_lift(CvgBlocks *blocks, CvgProgressFn progress, void *arg, int64 now, int64 max_skew)
{
	int			before = cvg_blocks_awaiting(blocks);
	int			kept = 0;

	for (int i = 0; i < blocks->n; i++)
	{
		if (!is_gone(&blocks->items[i], progress, arg, now, max_skew))
			blocks->items[kept++] = blocks->items[i];
	}
	blocks->n = kept;
	return cvg_blocks_awaiting(blocks) < before;
}
