/*-------------------------------------------------------------------------
 *
 * batches.c
 *	  Applying consecutive entries of one origin in several processes at once.
 *
 * batches.h has the rules, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/stream/batches.h"

#define BATCH_BITS		UINT64CONST(0xff)

CvgKeyWriters
cvg_key_writers_new(int64 changes)
{
	uint64		size = 16;

	while (size < (uint64) changes * 2)
		size *= 2;
	return (CvgKeyWriters) {palloc0(size * sizeof(uint64)), size - 1};
}

int
cvg_key_writers_add(CvgKeyWriters *writers, uint64 hash, int batch)
{
	uint64		at = (hash >> 8) & writers->mask;
	int			last;

	Assert(batch >= 0 && batch < CVG_MAX_BATCHES);
	hash &= ~BATCH_BITS;
	while (writers->slots[at] != 0 && (writers->slots[at] & ~BATCH_BITS) != hash)
		at = (at + 1) & writers->mask;
	last = (int) (writers->slots[at] & BATCH_BITS) - 1;
	writers->slots[at] = hash | (uint64) (batch + 1);
	return last == batch ? -1 : last;
}

bool
cvg_run_pays(const CvgRunEntry *entries, int n)
{
	int64		ends[CVG_MAX_BATCHES] = {0};	/* with a helper each, and time counted in rows */
	int64		serial = 0;
	int64		now = 0;

	for (int i = 0; i < n; i++)
	{
		const CvgRunEntry *entry = &entries[i];

		if (i > 0 && entry->batch != entries[i - 1].batch)
			now = 0;
		now = Max(now, entry->after >= 0 ? ends[entry->after] : 0) + entry->rows;
		ends[entry->batch] = Max(now, entry->batch > 0 ? ends[entry->batch - 1] : 0);
		serial += entry->rows;
	}
	return n > 0 && serial * 2 >= ends[entries[n - 1].batch] * 3;
}

int
cvg_run_take(CvgRun *run)
{
	return run->taken < run->limit ? run->taken++ : -1;
}

/* May a batch do what has to wait for the commit of the batch "after"? */
static CvgRunAnswer
may_go_on(const CvgRun *run, int batch, int after)
{
	Assert(after < batch);
	return batch >= run->limit ? CVG_RUN_STOP : after < run->committed ? CVG_RUN_GO : CVG_RUN_WAIT;
}

CvgRunAnswer
cvg_run_may_apply(const CvgRun *run, const CvgRunEntry *entry)
{
	return may_go_on(run, entry->batch, entry->after);
}

CvgRunAnswer
cvg_run_may_commit(const CvgRun *run, int batch)
{
	return may_go_on(run, batch, batch - 1);
}

bool
cvg_run_follows(int64 prev_seq, int64 progress)
{
	return progress == prev_seq;
}

void
cvg_run_end(CvgRun *run, int batch, bool whole)
{
	run->ended++;
	if (whole)
		run->committed = batch + 1;
	else
		run->limit = Min(run->limit, batch);
}

void
cvg_run_stop(CvgRun *run)
{
	run->limit = Min(run->limit, run->committed);
}

bool
cvg_run_is_over(const CvgRun *run)
{
	return run->ended == run->taken && run->taken >= run->limit;
}
