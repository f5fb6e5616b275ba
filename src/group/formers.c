/*-------------------------------------------------------------------------
 *
 * formers.c
 *	  What is kept for former incarnations of other nodes.
 *
 * A node that comes under a new replica id may be the same one, restored or
 * promoted, and its former self is gone for ever.  Or it is a copy that somebody
 * has started to try something while the original is down for an hour.  Nobody can
 * tell the two apart.  So the log keeps for the former self what it would have
 * kept had no copy come: as long, and as much, as converge.max_hint_age and
 * converge.max_log_size allow.  When it is back, it is the member again.
 *
 * Only the log is kept.  The stable clock goes on without the former self:
 * converge.tombstone_retention is for those who come back from the past.
 *
 * They are kept in shared memory, and in a table that survives a restart.  An installation of
 * 0.1.0 lacks that table until ALTER EXTENSION UPDATE.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/members.h"
#include "catalog/sql.h"
#include "common/hashfn.h"
#include "core/base/vclock.h"
#include "core/gossip/wire.h"
#include "group/formers.h"
#include "guc.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

static bool
is_used(const CvgFormerSlot *slot)
{
	return slot->replica_id[0] != '\0';
}

static CvgFormerSlot *
find_former(CvgDb *db, CvgSlice replica_id)
{
	int			i;

	for (i = 0; i < CVG_MAX_FORMERS; i++)
	{
		if (cvg_slice_eq(replica_id, cvg_slice_cstring(db->formers[i].replica_id)))
			return &db->formers[i];
	}
	return NULL;
}

/* A free slot, or the one that was made first. */
static CvgFormerSlot *
vacate_slot(CvgDb *db)
{
	CvgFormerSlot *oldest = &db->formers[0];
	int			i;

	for (i = 0; i < CVG_MAX_FORMERS && is_used(oldest); i++)
	{
		if (!is_used(&db->formers[i]) || db->formers[i].since < oldest->since)
			oldest = &db->formers[i];
	}
	memset(oldest, 0, sizeof(CvgFormerSlot));
	return oldest;
}

/* A slot that nobody has reported for has the name of the node for its replica id. */
static bool
has_existed(CvgDb *db, const CvgMemberSlot *member)
{
	return member->generation > 0 ||
		cvg_origin_slot_by_name(db, cvg_slice_cstring(member->replica_id)) != NULL;
}

void
cvg_former_keep(CvgDb *db, const CvgMemberSlot *member, CvgSlice later)
{
	CvgSlice	former = cvg_slice_cstring(member->replica_id);
	CvgFormerSlot *slot = find_former(db, later);

	if (slot != NULL)
		memset(slot, 0, sizeof(CvgFormerSlot));
	if (cvg_slice_eq(former, later) || !has_existed(db, member))
		return;
	slot = find_former(db, former);
	if (slot == NULL)
		slot = vacate_slot(db);
	strlcpy(slot->replica_id, member->replica_id, CVG_NAME_LEN);
	strlcpy(slot->node_name, member->node_name, CVG_NAME_LEN);
	slot->since = GetCurrentTimestamp();
	memcpy(slot->progress, member->progress, sizeof(slot->progress));
}

int64
cvg_formers_acknowledged(CvgDb *db, int origin)
{
	int64		lowest = PG_INT64_MAX;
	int			i;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (i = 0; i < CVG_MAX_FORMERS; i++)
	{
		CvgFormerSlot *slot = &db->formers[i];

		if (is_used(slot) && strcmp(slot->replica_id, db->origins[origin].replica_id) != 0)
			lowest = Min(lowest, slot->progress[origin]);
	}
	LWLockRelease(&db->lock);
	return lowest;
}

/* ----------------------------------------------------------------
 *		Over a restart
 * ----------------------------------------------------------------
 */

/* Take in a row; what has been heard of since the start is newer. */
static void
load_former(CvgDb *db, const CvgFormerRow *row)
{
	CvgFormerSlot *slot;
	int			i;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = find_former(db, cvg_slice_cstring(row->replica_id));
	if (slot == NULL)
	{
		slot = vacate_slot(db);
		strlcpy(slot->replica_id, row->replica_id, CVG_NAME_LEN);
		strlcpy(slot->node_name, row->node_name, CVG_NAME_LEN);
		slot->since = row->since;
		for (i = 0; i < db->norigins; i++)
			slot->progress[i] = cvg_vclock_get(row->progress, cvg_slice_cstring(db->origins[i].replica_id));
	}
	LWLockRelease(&db->lock);
}

void
cvg_formers_load(CvgDb *db)
{
	const CvgFormerRow *rows;
	uint64		n;

	cvg_sql_begin();
	rows = cvg_former_rows(&n);
	for (uint64 i = 0; i < n; i++)
		load_former(db, &rows[i]);
	cvg_sql_end();
}

/* Was the node removed with forget_peer()? */
static bool
is_removed(CvgDb *db, const CvgFormerSlot *slot)
{
	CvgMemberSlot *member = cvg_member_slot(db, cvg_slice_cstring(slot->node_name));

	return member != NULL && (member->flags & CVG_REPORT_FORGOTTEN) != 0;
}

/* Drop those that the log keeps nothing for any more, and copy the rest. */
static CvgFormerSlot *
copy_formers(CvgDb *db, CvgOriginSlot *origins, int *norigins)
{
	CvgFormerSlot *copy = palloc(sizeof(db->formers));
	TimestampTz oldest = GetCurrentTimestamp() - (int64) cvg_max_hint_age_s * USECS_PER_SEC;
	int			i;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (i = 0; i < CVG_MAX_FORMERS; i++)
	{
		if (db->formers[i].since < oldest || is_removed(db, &db->formers[i]))
			memset(&db->formers[i], 0, sizeof(CvgFormerSlot));
	}
	memcpy(copy, db->formers, sizeof(db->formers));
	*norigins = db->norigins;
	memcpy(origins, db->origins, db->norigins * sizeof(CvgOriginSlot));
	LWLockRelease(&db->lock);
	return copy;
}

static CvgFormerRow
make_row(const CvgFormerSlot *slot, const CvgOriginSlot *origins, int norigins)
{
	CvgClockEntry *entries = palloc(sizeof(CvgClockEntry) * Max(norigins, 1));

	for (int i = 0; i < norigins; i++)
	{
		entries[i].id = cvg_slice_cstring(origins[i].replica_id);
		entries[i].value = slot->progress[i];
	}
	return (CvgFormerRow) {slot->replica_id, slot->node_name, cvg_make_clock(entries, norigins), slot->since};
}

void
cvg_formers_save(CvgDb *db)
{
	static uint64 saved = 0;
	CvgOriginSlot *origins = palloc(sizeof(CvgOriginSlot) * CVG_MAX_ORIGINS);
	int			norigins;
	CvgFormerSlot *formers = copy_formers(db, origins, &norigins);
	CvgFormerRow rows[CVG_MAX_FORMERS];
	uint64		now = 1;
	int			n = 0;
	int			i;

	for (i = 0; i < CVG_MAX_FORMERS; i++)
	{
		if (is_used(&formers[i]))
			now = hash_combine64(now, hash_bytes_extended((unsigned char *) &formers[i],
														  offsetof(CvgFormerSlot, progress), 0));
	}
	if (now == saved)
		return;
	cvg_sql_begin();
	for (i = 0; i < CVG_MAX_FORMERS; i++)
	{
		if (is_used(&formers[i]))
			rows[n++] = make_row(&formers[i], origins, norigins);
	}
	cvg_former_rows_write(rows, n);
	cvg_sql_end();
	saved = now;
}
