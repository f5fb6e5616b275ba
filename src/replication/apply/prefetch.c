/*-------------------------------------------------------------------------
 *
 * prefetch.c
 *	  Reading pages ahead of apply while it waits for the disk.
 *
 * The sessions of a peer read pages in parallel, but a single process here *applies* what they
 * wrote, one *change* (a write to one row) after the other.  If it reads one page at a time from a
 * disk that takes a millisecond, it falls behind for good.  So apply_entry.c has the pages for a
 * *batch* of changes requested together, before the first of them is applied (prefetch_pages.c).
 * That is only a hint to the operating system, and does not change what apply does.
 *
 * Looking up each row twice is wasted where pages come from the kernel's cache, so we prefetch only
 * while reads really wait.  To find out, we measure *samples* of the changes that read pages.  Time
 * that has passed and was not CPU time counts as waiting, if the process has given up the CPU by
 * itself.  On a busy machine it also loses the CPU to others, and that says nothing about the disk.
 * One slow sample can be due to a lock, so it takes three in close succession to reach the *score*
 * that starts prefetching.  Prefetching hides the waits, so it stops after a *stretch* of changes,
 * and the next slow sample starts it again.
 *
 * Inserts are written a thousand at a time, and can only be measured together.  So that a slow disk
 * is not noticed only after all of them, the first such sample of a process, and the first after
 * each stretch, is a short one: the *probe*.
 *
 * Like the server's prefetching in recovery, this is off if maintenance_io_concurrency is 0.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <sys/resource.h>
#include <time.h>

#include "executor/instrument.h"
#include "node/shmem.h"
#include "replication/apply/lookahead.h"
#include "replication/apply/prefetch.h"
#include "replication/apply/prefetch_pages.h"

/* The number of changes in a batch, and in a stretch. */
#define BATCH_CHANGES		128
#define STRETCH_CHANGES		(128 * BATCH_CHANGES)

/* One change in this many is measured, if pages have been read since the last one. */
#define SAMPLE_EVERY		8

/* The number of inserts in a probe.  If they all wait, they reach SCORE_TO_START. */
#define PROBE_CHANGES		(4 * SAMPLE_EVERY)

/* A read from the kernel's cache takes a few microseconds, and one from a local SSD a hundred. */
#define SLOW_READ_US		50

/* A slow sample adds to the score, and any other takes one off. */
#define SCORE_SLOW			32
#define SCORE_TO_START		(SCORE_SLOW * 5 / 2)

/* The state of prefetching in this process. */
typedef struct Prefetcher
{
	int			score;
	int			unsampled;		/* changes since the last sample */
	int64		blocks;			/* blocks that had been read at the last sample */
	bool		probed;			/* no probe is due before the next stretch has ended */
	int			stretch;		/* changes until prefetching stops; 0: it is off */
	int			covered;		/* changes that are left of the current batch */
	uint64		last_entry;		/* number of the transaction in which the batch ends */
	MemoryContext mcxt;			/* reset after each batch */
} Prefetcher;

static Prefetcher prefetcher;

/*
 * Return the microseconds that have passed without this process running, from an arbitrary start.
 */
static int64
idle_time(void)
{
	struct timespec cpu = {0};

	(void) clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &cpu);
	return cvg_boot_clock() - (cpu.tv_sec * USECS_PER_SEC + cpu.tv_nsec / 1000);
}

/* Return how often this process has gone to sleep, as opposed to being preempted. */
static int64
count_sleeps(void)
{
	struct rusage usage = {0};

	(void) getrusage(RUSAGE_SELF, &usage);
	return usage.ru_nvcsw;
}

bool
cvg_read_probe_is_due(int changes)
{
	return !prefetcher.probed && prefetcher.stretch == 0 && changes >= PROBE_CHANGES;
}

void
cvg_read_sample_begin(CvgReadSample *sample, int changes)
{
	Prefetcher *p = &prefetcher;

	sample->changes = 0;
	if (p->stretch > 0 || (p->unsampled += changes) < SAMPLE_EVERY)
		return;
	p->unsampled = 0;

	/* nothing was read since the last sample, so save the system calls */
	if (changes == 1 && p->blocks == pgBufferUsage.shared_blks_read)
	{
		p->score = Max(p->score - 1, 0);
		return;
	}
	p->blocks = pgBufferUsage.shared_blks_read;
	*sample = (CvgReadSample) {changes, p->blocks, idle_time(), count_sleeps()};
}

void
cvg_read_sample_end(const CvgReadSample *sample)
{
	Prefetcher *p = &prefetcher;
	int64		reads;
	int64		waits = 0;

	if (sample->changes == 0)
		return;

	p->probed |= sample->changes >= PROBE_CHANGES;

	/* a batch of inserts counts like the samples that it would have given one by one */
	reads = Min(pgBufferUsage.shared_blks_read - sample->blocks, sample->changes);
	if (reads > 0 && idle_time() - sample->idle_us >= SLOW_READ_US * reads)
		waits = count_sleeps() - sample->sleeps;
	if (waits > 0)
		p->score += SCORE_SLOW * (int) Max(Min(reads, waits) / SAMPLE_EVERY, 1);
	else
		p->score = Max(p->score - 1, 0);
	if (p->score < SCORE_TO_START)
		return;

	/* after the stretch, one slow sample is enough to start again */
	p->score = SCORE_TO_START - 1;
	if (maintenance_io_concurrency == 0)
		return;
	p->stretch = STRETCH_CHANGES;
	p->covered = 0;
	p->probed = false;
	elog(DEBUG1, "apply is waiting for reads, and prefetches pages for the next %d changes",
		 STRETCH_CHANGES);
}

bool
cvg_prefetch_is_due(void)
{
	Prefetcher *p = &prefetcher;

	if (likely(p->stretch == 0))
		return false;
	p->stretch--;

	/* a batch ends early if some of its transactions were skipped, so that apply is past it */
	return --p->covered <= 0 || cvg_lookahead_entry_number() > p->last_entry;
}

void
cvg_prefetch(void)
{
	Prefetcher *p = &prefetcher;
	MemoryContext old;
	CvgLookahead *ahead;

	if (p->mcxt == NULL)
		p->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge prefetch",
										ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(p->mcxt);
	ahead = cvg_lookahead_begin();
	cvg_prefetch_batch_begin();
	for (p->covered = 0; p->covered < BATCH_CHANGES && cvg_lookahead_next(ahead); p->covered++)
		cvg_prefetch_batch_add(ahead->desc, &ahead->change);
	cvg_prefetch_batch_finish();
	p->last_entry = ahead->entry_number;
	MemoryContextSwitchTo(old);
	MemoryContextReset(p->mcxt);
}
