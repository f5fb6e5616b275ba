/*-------------------------------------------------------------------------
 *
 * facts.c
 *	  The messages of converge.facts(), by which a node gets a peer's description and clock.
 *
 * facts.h describes their format and the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/facts.h"

#include "common/hashfn.h"

#define FACTS_VERSION	1

/* Upper limits for the clocks and the description in an answer. */
#define MAX_CLOCKS		1000
#define MIN_CLOCK_SIZE	11
#define MAX_ABOUT		(4 * 1024 * 1024)

/* No two real clocks are further apart than this: some 3000 years. */
#define MAX_APART		INT64CONST(100000000000000000)

CvgClockOf
cvg_facts_clock(const CvgFacts *facts, int64 asked_at, int64 heard_at)
{
	CvgClockOf	clock = {0};
	int64		there = facts->sent - facts->received;

	/* assume that both directions take equally long; at worst, that is off by half the trip */
	clock.ahead = ((facts->received - asked_at) + (facts->sent - heard_at)) / 2;
	clock.error = Max((heard_at - asked_at) - there, 0) / 2 + 1;
	return clock;
}

/* Return the hash of a description, which is never 0. */
static uint64
hash_of(CvgSlice about)
{
	return hash_bytes_extended(about.data, (int) about.len, 0) | 1;
}

void
cvg_facts_request_encode(CvgSlice known, CvgBuf *out)
{
	cvg_put_u8(out, FACTS_VERSION);
	if (known.len > 0)
		cvg_put_u64(out, hash_of(known));
}

CvgStatus
cvg_facts_request_decode(CvgSlice bytes, uint64 *known, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, FACTS_VERSION);
	*known = r.pos < r.len ? cvg_get_u64(&r) : 0;
	return cvg_reader_finish(&r, err);
}

CvgSlice
cvg_facts_about(CvgSlice about, uint64 known)
{
	return cvg_slice(about.data, known == hash_of(about) ? 0 : about.len);
}

void
cvg_facts_encode(const CvgFacts *facts, CvgBuf *out)
{
	cvg_put_u8(out, FACTS_VERSION);
	cvg_put_u64(out, (uint64) facts->received);
	cvg_put_u64(out, (uint64) facts->sent);
	cvg_put_varint(out, (uint64) facts->nclocks);
	for (int i = 0; i < facts->nclocks; i++)
	{
		cvg_put_slice(out, facts->clocks[i].node_name);
		cvg_put_u64(out, (uint64) facts->clocks[i].ahead);
		cvg_put_varint(out, (uint64) facts->clocks[i].error);
	}
	cvg_put_slice(out, facts->about);
}

/* Read a time or a difference of times.  Refuse one so large that a sum of a few could overflow. */
static int64
get_time(CvgReader *r)
{
	int64		value = (int64) cvg_get_u64(r);

	cvg_reader_fail_if(r, value > MAX_APART || value < -MAX_APART, CVG_E_MALFORMED);
	return value;
}

CvgStatus
cvg_facts_decode(CvgSlice bytes, CvgFacts *facts, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, FACTS_VERSION);
	facts->received = get_time(&r);
	facts->sent = get_time(&r);
	facts->nclocks = (int) cvg_get_varint_max(&r,
											  Min(MAX_CLOCKS, (r.len - r.pos) / MIN_CLOCK_SIZE));
	facts->clocks = facts->nclocks > 0 ? palloc0(sizeof(CvgClockOf) * facts->nclocks) : NULL;
	for (int i = 0; i < facts->nclocks; i++)
	{
		/* a node name has the same syntax as a replica id */
		facts->clocks[i].node_name = cvg_get_replica_id(&r);
		facts->clocks[i].ahead = get_time(&r);
		facts->clocks[i].error = (int64) cvg_get_varint_max(&r, MAX_APART);
	}
	facts->about = cvg_get_slice(&r, MAX_ABOUT);
	return cvg_reader_finish(&r, err);
}
