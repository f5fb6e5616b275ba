/*
 * batches.c: helpers apply a run of entries, while they fail and another receiver applies the same.
 *
 * An entry changes a few keys, and each new value depends on the old one.  A helper sees what is
 * committed and what it has written itself, and takes no row locks, so only the rules of
 * core/stream/batches.h keep it right.  What must hold: after each commit the table is what one
 * process makes of the entries up to the progress; every run ends; and undisturbed, all commit.
 */
#include "seeds.h"

#include "core/stream/batches.h"

#define KEYS		60
#define ENTRIES		24
#define CHANGES		2
#define HELPERS		4
#define STEPS		20000

typedef struct Table
{
	uint64		values[KEYS];
	bool		written[KEYS];
} Table;

typedef struct Helper
{
	int			batch;			/* -1: idle */
	int			first;			/* entry of the batch */
	int			at;
	Table		own;
} Helper;

static int	keys[ENTRIES][CHANGES];
static CvgRunEntry entries[ENTRIES];
static CvgRun run;
static Helper helpers[HELPERS];
static Table committed;
static int	progress;			/* entries that are applied */

/* Apply an entry to "own", which shows the rows of "base" that it has not written. */
static void
apply(Table *own, const Table *base, int entry)
{
	for (int i = 0; i < CHANGES; i++)
	{
		int			key = keys[entry][i];

		own->values[key] = (own->written[key] ? own : base)->values[key] * 31 + entry + 1;
		own->written[key] = true;
	}
}

static void
check_prefix(void)
{
	Table		serial = {0};

	for (int i = 0; i < progress; i++)
		apply(&serial, &serial, i);
	if (memcmp(serial.values, committed.values, sizeof(serial.values)) != 0)
		fail("the table is not that of the first %d entries", progress);
}

static void
end_batch(Helper *h, bool whole)
{
	cvg_run_end(&run, h->batch, whole);
	h->batch = -1;
}

static bool
has_more(const Helper *h)
{
	return h->at < ENTRIES && entries[h->at].batch == h->batch;
}

/* Commit the entries that the helper has applied, which may be fewer than its batch. */
static void
try_commit(Helper *h)
{
	CvgRunAnswer answer = cvg_run_may_commit(&run, h->batch);

	if (answer == CVG_RUN_WAIT)
		return;
	if (answer == CVG_RUN_STOP || !cvg_run_follows(h->first, progress))
	{
		end_batch(h, false);
		return;
	}
	for (int key = 0; key < KEYS; key++)
		committed.values[key] = (h->own.written[key] ? &h->own : &committed)->values[key];
	progress = h->at;
	check_prefix();
	end_batch(h, !has_more(h));
}

static void
step_helper(Helper *h, bool disturbed)
{
	if (h->batch < 0)
	{
		*h = (Helper) {cvg_run_take(&run)};
		while (h->batch >= 0 && entries[h->first].batch != h->batch)
			h->at = ++h->first;
	}
	else if (disturbed && below(150) == 0)
		end_batch(h, false);	/* an error, or it is killed */
	else if (!has_more(h) || (disturbed && h->at > h->first && below(60) == 0))
		try_commit(h);
	else if (cvg_run_may_apply(&run, &entries[h->at]) == CVG_RUN_GO)
		apply(&h->own, &committed, h->at++);
	else if (cvg_run_may_apply(&run, &entries[h->at]) == CVG_RUN_STOP)
		end_batch(h, false);
}

static void
plan(void)
{
	CvgKeyWriters writers = cvg_key_writers_new((int64) ENTRIES * CHANGES);
	int			nkeys = 1 + below(KEYS);
	int			batch = 0;

	for (int i = 0; i < ENTRIES; i++)
	{
		batch += i > 0 && below(3) == 0;
		entries[i] = (CvgRunEntry) {batch, -1, CHANGES};
		for (int k = 0; k < CHANGES; k++)
		{
			int			after;

			keys[i][k] = below(nkeys);
			after = cvg_key_writers_add(&writers,
										(keys[i][k] + 1) * UINT64CONST(0x9E3779B97F4A7C15), batch);
			entries[i].after = Max(entries[i].after, after);
		}
	}
	pfree(writers.slots);
	run = (CvgRun) {batch + 1};
}

void
run_history(void)
{
	bool		disturbed = below(2) == 0;

	plan();
	committed = (Table) {0};
	progress = 0;
	for (int i = 0; i < HELPERS; i++)
		helpers[i].batch = -1;
	for (int i = 0; i < STEPS && !cvg_run_is_over(&run) && !has_failed(); i++)
	{
		if (disturbed && below(100) == 0 && progress < ENTRIES)
			apply(&committed, &committed, progress++);	/* another receiver */
		else if (disturbed && below(500) == 0)
			cvg_run_stop(&run);
		else
			step_helper(&helpers[below(HELPERS)], disturbed);
	}
	if (!cvg_run_is_over(&run))
		fail("the run does not end");
	if (!disturbed && progress < ENTRIES)
		fail("only %d entries have committed, although nothing went wrong", progress);
}
