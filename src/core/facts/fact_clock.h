/*-------------------------------------------------------------------------
 *
 * fact_clock.h
 *	  The writes that a fact cell has seen.
 *
 * A vector clock would not do.  A node that is restored from a backup can write before it notices
 * that, and its new stamp would cover the writes that it has lost, whose facts would then count as
 * removed.  So the clock has *spans* of stamps, and a write extends only a span that was extended
 * since its server started.
 *
 * Up to a replica's *floor*, all nodes have seen its writes, and their dots are forgotten.
 *
 * A fact that was converted from a cell of an older release has its stamp negated.  Such cells have
 * only a vector clock, which thus covers no other facts.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_FACTS_FACT_CLOCK_H
#define CVG_CORE_FACTS_FACT_CLOCK_H

#include "core/base/arena.h"
#include "core/base/vclock.h"

/* Values of CvgSpan.from that stand for "from the beginning". */
#define CVG_SPAN_FLOOR		(-1)
#define CVG_SPAN_CONVERTED	0

typedef struct CvgSpan
{
	CvgSlice	replica;
	CvgStamp	from;
	CvgStamp	to;
} CvgSpan;

typedef struct CvgFactClock
{
	CvgDot		whole;			/* the latest whole write; it covers all dots up to itself */
	CVG_VECTOR(CvgSpan) spans;	/* by replica and "from" */
} CvgFactClock;

/* Return the dot of the write that a fact's dot stands for. */
static inline CvgDot
cvg_write_of(CvgDot dot)
{
	return (CvgDot) {dot.replica, dot.stamp < 0 ? -dot.stamp : dot.stamp};
}

/* Order the dots of two facts by their writes. */
static inline int
cvg_writes_cmp(CvgDot a, CvgDot b)
{
	return cvg_dots_cmp(cvg_write_of(a), cvg_write_of(b));
}

/* Does a vector clock cover the write of a fact's dot? */
static inline bool
cvg_is_seen(CvgSlice vclock, CvgDot dot)
{
	return cvg_write_of(dot).stamp <= cvg_vclock_get(vclock, dot.replica);
}

extern bool cvg_clock_covers(const CvgFactClock *clock, CvgDot dot);

/* Is a dot under the floor?  That of the whole write is, once there is any floor. */
extern bool cvg_clock_has_forgotten(const CvgFactClock *clock, CvgDot dot);

/* Has "clock" seen all that "other" has, or all that it has forgotten? */
extern bool cvg_clock_includes(const CvgFactClock *clock, const CvgFactClock *other);
extern bool cvg_clock_includes_floor(const CvgFactClock *clock, const CvgFactClock *other);

extern CvgDot cvg_clock_latest(const CvgFactClock *clock);

/* Add a span, a local write, or another clock.  Copies of the struct stay as they were. */
extern void cvg_clock_add(CvgArena *mem, CvgFactClock *clock, CvgSpan span);
extern void cvg_clock_advance(CvgArena *mem, CvgFactClock *clock, CvgDot dot, CvgStamp started);
extern void cvg_clock_join(CvgArena *mem, CvgFactClock *clock, const CvgFactClock *other);

#endif							/* CVG_CORE_FACTS_FACT_CLOCK_H */
