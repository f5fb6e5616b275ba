/*-------------------------------------------------------------------------
 *
 * local_dots.c
 *	  Dots for CRDT values that no node writes.
 *
 * Each update of a value needs a dot that no other update has.  A node draws them under its replica
 * id.  Two kinds of value have no node behind them, and their ids begin with "~", which no node's
 * name does.
 *
 * A database that is no node, or is on a standby, writes under a *local replica id*.  It may be
 * copied at any time, by a dump, as a template or with its files, and both copies may become nodes
 * later.  If a counter is 5, and one copy adds 1 and the other 2, they must then meet at 8.  That
 * takes different ids (core/crdt/crdt.h), so the id is never stored: it is drawn at random at each
 * start of the server, and combined with the database's OID.
 *
 * A literal in a definition, as in DEFAULT 'true', must be the same in the catalogs of all nodes.
 * It gets *fixed dots*, which are computed from its text.  Like every plain value, it gets new dots
 * from the node that stores it in a replicated table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "miscadmin.h"
#include "storage/shmem.h"
#include "utils/timestamp.h"

#include "node/shmem/stamps.h"
#include "steps.h"
#include "types/local_dots.h"

/* The width of fixed stamps.  All that fit are of 2004 or earlier, so any update is later. */
#define FIXED_STAMP_BITS	47

/* What the sessions of a server share. */
typedef struct LocalClock
{
	uint64		random;			/* drawn at first use */
	pg_atomic_uint64 last;		/* the latest stamp */
} LocalClock;

/* Set while our utility step runs a command that stores expressions. */
static bool defining = false;

/*
 * Return the server's clock.  Its few bytes fit into the shared memory that the server keeps spare,
 * so the library need not be preloaded.
 */
static LocalClock *
attach_clock(void)
{
	LocalClock *clock;
	uint64		random;
	bool		found;

	if (!pg_strong_random(&random, sizeof(random)))
		ereport(ERROR,
				(errcode(ERRCODE_INTERNAL_ERROR),
				 errmsg("could not generate a random replica id")));
	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	clock = ShmemInitStruct("pg_converge local clock", sizeof(LocalClock), &found);
	if (!found)
	{
		clock->random = random;
		pg_atomic_init_u64(&clock->last, 0);
	}
	LWLockRelease(AddinShmemInitLock);
	return clock;
}

/* A value must not drag the clock further ahead than a peer may. */
void
cvg_check_not_in_future(CvgStamp latest)
{
	if (latest > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot update a value that has a timestamp in the future"),
				 errdetail("It was last updated at %s, which is more than converge.max_clock_skew "
						   "ahead of this node's clock.", timestamptz_to_str(latest)),
				 errhint("Check the clocks of the nodes.")));
}

CvgDot
cvg_local_dots(CvgStamp after, int n)
{
	static LocalClock *clock = NULL;
	static char id[CVG_MAX_REPLICA_ID + 1];
	TimestampTz now = GetCurrentTimestamp();
	CvgStamp	first;
	uint64		last;

	Assert(n > 0);
	if (clock == NULL)
	{
		clock = attach_clock();
		snprintf(id, sizeof(id), "~local.%012llx",
				 (unsigned long long) (XXH64(&MyDatabaseId, sizeof(Oid), clock->random) >> 16));
	}
	last = pg_atomic_read_u64(&clock->last);
	if (after > (CvgStamp) last)
		cvg_check_not_in_future(after);
	do
		first = cvg_hlc_next(cvg_hlc_observe((CvgStamp) last, after), now);
	while (!pg_atomic_compare_exchange_u64(&clock->last, &last, first + n - 1));
	return (CvgDot) {cvg_slice_cstring(id), first};
}

/* Return the first of the next n fixed dots. */
static CvgDot
next_fixed(CvgDotSupply *supply, int n)
{
	CvgDot		dot = {cvg_slice_cstring("~literal"), supply->after + 1};

	supply->after += n;
	return dot;
}

CvgDotSupply
cvg_fixed_dots(CvgSlice content)
{
	uint64		hash = XXH64(content.data, content.len, 0);

	return (CvgDotSupply) {next_fixed, (CvgStamp) (hash >> (64 - FIXED_STAMP_BITS))};
}

/* Does this kind of utility statement parse expressions, and store them in the catalogs? */
static bool
is_definition(const Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_AlterDomainStmt:
		case T_AlterPolicyStmt:
		case T_AlterPublicationStmt:
		case T_AlterTableStmt:
		case T_CreateDomainStmt:
		case T_CreateForeignTableStmt:
		case T_CreateFunctionStmt:
		case T_CreatePolicyStmt:
		case T_CreatePublicationStmt:
		case T_CreateStatsStmt:
		case T_CreateStmt:
		case T_CreateTrigStmt:
		case T_IndexStmt:
		case T_RuleStmt:
		case T_ViewStmt:
			return true;
		default:
			return false;
	}
}

bool
cvg_is_defining(void)
{
	const Node *unseen = cvg_utility_unseen();

	return defining || (unseen != NULL && is_definition(unseen));
}

/* Note that a definition is running.  This is a step of our ProcessUtility hook (src/steps.c). */
void
cvg_literals_utility(CvgUtility *u)
{
	if (defining || !is_definition(u->statement->utilityStmt))
	{
		cvg_utility_go_on(u);
		return;
	}
	defining = true;
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		defining = false;
	}
	PG_END_TRY();
}
