/*-------------------------------------------------------------------------
 *
 * former_self.c
 *	  Reusing one of this node's former replica ids.
 *
 * A database can know only so many replica ids, and each restore and promotion uses one up.  Once half
 * of them are taken, a node looks among its former ids for one that nobody needs any more
 * (core/gossip/incarnation.h has the rule).  Until then a new id costs nothing, and does not depend on
 * who can be reached.
 *
 * Two incarnations that start at the same time, as when a copy runs beside the node, must not take
 * the same id.  Each starts its search at a random place, and the members that know the first refuse
 * the second.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "common/pg_prng.h"
#include "core/base/vclock.h"
#include "core/gossip/stability.h"
#include "guc.h"
#include "log/changelog.h"
#include "log/former_self.h"
#include "utils/timestamp.h"

#define IDS_ARE_FEW(n)	((n) > CVG_MAX_ORIGINS / 2)

static CvgSlice
id_of(const CvgOriginSlot *origin)
{
	return cvg_slice_cstring(origin->replica_id);
}

static int64
last_logged(int32 origin)
{
	CvgStamp	stamp;

	return cvg_log_last_now(origin, &stamp);
}

/* Entries after this one go on under the next id; PG_INT64_MAX: there are none. */
static int64
first_that_moves(const CvgPast *past)
{
	int64		kept = cvg_past_keeps(past);

	return last_logged(past->origin) > kept ? kept : PG_INT64_MAX;
}

/*
 * A node that was heard from after this time may just be away, or be restored from a backup, and
 * still use the id in its old meaning.  0: that can happen after any time.
 */
static CvgStamp
oldest_that_counts(void)
{
	int64		seconds = Max(cvg_max_hint_age_s, cvg_tombstone_retention_s);

	return cvg_tombstone_retention_s < 0 ? 0 : GetCurrentTimestamp() - seconds * USECS_PER_SEC;
}

static CvgSlice
clock_of(const CvgOriginSlot *origins, int norigins, int32 latest, bool moved)
{
	CvgClockEntry *entries = palloc(sizeof(CvgClockEntry) * norigins);

	for (int i = 0; i < norigins; i++)
	{
		const CvgOriginSlot *o = &origins[i];

		entries[i].id = id_of(o);
		entries[i].value = moved ? o->moved_seq :
			Max(o->id == latest ? last_logged(latest) : o->seq, o->floor);
	}
	return cvg_make_clock(entries, norigins);
}

const CvgOriginSlot *
cvg_former_self_find(const CvgOriginSlot *origins, int norigins, const CvgNodeRow *node,
					 const CvgPast *past, CvgAskMembersFn ask)
{
	CvgFormerQuestion question = {.latest = cvg_slice_cstring(node->replica_id)};
	CvgStamp	oldest = oldest_that_counts();
	int64		moves_after;
	int			first;

	if (!IDS_ARE_FEW(norigins))
		return NULL;
	moves_after = first_that_moves(past);
	first = pg_prng_uint32(&pg_global_prng_state) % norigins;
	for (int i = 0; i < norigins; i++)
	{
		const CvgOriginSlot *o = &origins[(first + i) % norigins];

		if (o->id == node->origin || !cvg_is_incarnation(id_of(o), cvg_slice_cstring(cvg_node_name)))
			continue;
		question.former = (CvgFormerSelf) {
			.replica_id = id_of(o),
			.seq = Max(o->seq, o->floor),
			.moved_seq = o->moved_seq,
			.known_until = Max(Max(o->stamp, o->horizon), cvg_vclock_get(node->stable, id_of(o))),
			.in_log = last_logged(o->id) > 0
		};
		if (!cvg_former_is_done(&question.former, oldest, moves_after))
			continue;
		question.progress = clock_of(origins, norigins, node->origin, false);
		question.past = clock_of(origins, norigins, node->origin, true);
		return ask(&question) ? o : NULL;
	}
	return NULL;
}
