/*-------------------------------------------------------------------------
 *
 * links.c
 *	  Which peer a node asks for which origin, which origins have to wait, and what does not come.
 *
 *-------------------------------------------------------------------------
 */
#include "core/gossip/links.h"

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

int
cvg_blocks_awaiting(const CvgBlocks *blocks)
{
	int			n = 0;

	for (int i = 0; i < blocks->n; i++)
		n += blocks->items[i].why == CVG_WAIT_DEPS ? 1 : 0;
	return n;
}

bool
cvg_blocks_lift(CvgBlocks *blocks, CvgProgressFn progress, void *arg, int64 now, int64 max_skew)
{
	int			before = cvg_blocks_awaiting(blocks);
	int			kept = 0;

	for (int i = 0; i < blocks->n; i++)
	{
		const CvgBlocked *b = &blocks->items[i];

		if (b->why == CVG_WAIT_DEPS ? progress(cvg_slice_cstring(b->missing), arg) < b->missing_seq :
			(b->why == CVG_WAIT_CLOCK ? now + max_skew : now) < b->until)
			blocks->items[kept++] = *b;
	}
	blocks->n = kept;
	return cvg_blocks_awaiting(blocks) < before;
}

/* ----------------------------------------------------------------
 *		Whom to ask
 * ----------------------------------------------------------------
 */

/* Can we rely on this link for its peer's entries, and leave them out of the request? */
static bool
brings_itself(const CvgLinks *links, int i, const CvgBlocks *blocks)
{
	const CvgLink *link = &links->items[i];

	for (const CvgBlocked *b = blocks->items; b < blocks->items + blocks->n; b++)
	{
		if (b->why == CVG_WAIT_DEPS && cvg_slice_eq(cvg_slice_cstring(b->missing), link->replica_id))
			return false;
	}
	return i != links->asked && link->streaming && link->replica_id.len > 0 &&
		links->now - link->last_contact < links->healthy;
}

int
cvg_links_except(const CvgLinks *links, const CvgBlocks *blocks, CvgSlice *except)
{
	int			n = 0;

	for (int i = 0; i < links->n; i++)
	{
		if (brings_itself(links, i, blocks))
			except[n++] = links->items[i].replica_id;
	}
	for (int i = 0; i < blocks->n; i++)
		except[n++] = cvg_slice_cstring(blocks->items[i].origin);
	return n;
}

bool
cvg_links_leave_out(const CvgLinks *links, const CvgBlocks *blocks, CvgSlice origin)
{
	for (int i = 0; i < links->n; i++)
	{
		if (cvg_slice_eq(links->items[i].replica_id, origin) && brings_itself(links, i, blocks))
			return true;
	}
	return cvg_blocks_find(blocks, origin) != NULL;
}

/* ----------------------------------------------------------------
 *		What does not come
 * ----------------------------------------------------------------
 */

static void
set_lack(CvgLack *found, CvgSlice origin, CvgSlice theirs, int64 here)
{
	memset(found, 0, sizeof(*found));
	cvg_id_copy(found->origin, origin);
	found->here = here;
	found->there = cvg_vclock_get(theirs, origin);
	found->needed = here + 1;
}

/* The first origin that an entry waits for and that does not wait itself. */
static bool
find_awaited(const CvgBlocks *blocks, CvgSlice theirs, CvgProgressFn progress, void *arg,
			 CvgLack *found)
{
	for (int i = 0; i < blocks->n; i++)
	{
		const CvgBlocked *b = &blocks->items[i];
		CvgSlice	missing = cvg_slice_cstring(b->missing);
		int64		here;

		if (b->why != CVG_WAIT_DEPS || cvg_blocks_find(blocks, missing) != NULL)
			continue;
		here = progress(missing, arg);
		if (here >= b->missing_seq)
			continue;
		set_lack(found, missing, theirs, here);
		found->needed = b->missing_seq;
		memcpy(found->waiter, b->origin, sizeof(found->waiter));
		found->waiter_seq = b->seq;
		return true;
	}
	return false;
}

/* The first origin that the peer has more of, and was asked for. */
static bool
find_withheld(const CvgLinks *links, const CvgBlocks *blocks, CvgSlice theirs, CvgSlice self,
			  CvgProgressFn progress, void *arg, CvgLack *found)
{
	cvg_vclock_foreach(entry, theirs)
	{
		int64		here;

		if (cvg_slice_eq(entry.id, self))
			continue;
		here = progress(entry.id, arg);
		if (here >= entry.value || cvg_links_leave_out(links, blocks, entry.id))
			continue;
		set_lack(found, entry.id, theirs, here);
		return true;
	}
	return false;
}

bool
cvg_lack_look(CvgLack *lack, const CvgLinks *links, const CvgBlocks *blocks,
			  CvgSlice theirs, CvgSlice self,
			  CvgProgressFn progress, void *arg, int64 limit)
{
	CvgLack		found;

	if (!find_awaited(blocks, theirs, progress, arg, &found) &&
		!find_withheld(links, blocks, theirs, self, progress, arg, &found))
	{
		memset(lack, 0, sizeof(*lack));
		return false;
	}
	if (strcmp(found.origin, lack->origin) == 0 && found.here == lack->here)
	{
		found.since = lack->since;
		found.said = lack->said && strcmp(found.waiter, lack->waiter) == 0;
	}
	else
		found.since = links->now;
	*lack = found;
	return links->now - lack->since >= limit;
}
