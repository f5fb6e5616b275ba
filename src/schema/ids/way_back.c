/*-------------------------------------------------------------------------
 *
 * way_back.c
 *	  Whether setval() or RESTART WITH may take a sequence back.
 *
 * Each node decides for its own share.  It goes back only to values that it has skipped (gaps.c),
 * never before a row, and only when no member has news of a former life.  What was lost with that
 * life nobody knows, so the owner answers for it.  Frameworks call setval() with the largest id of
 * a table as a matter of routine; that is not taken for such an answer.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "executor/spi.h"
#include "node/backend/scope.h"
#include "node/catalog/sql.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "schema/ids/adopt.h"
#include "schema/ids/gaps.h"
#include "schema/ids/leaps.h"
#include "storage/log/attach.h"
#include "utils/lsyscache.h"

/* Does a member have entries that we lack, of a life that has ended?  The caller holds db->lock. */
static bool
has_news_of_the_past(CvgDb *db, const CvgMemberSlot *member)
{
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];
		bool		lives = origin->id == db->origin;

		cvg_foreach_member(m, db)
			lives |= cvg_member_counts(m) && strcmp(m->replica_id, origin->replica_id) == 0;
		if (origin->id != 0 && !lives && member->progress[i] > origin->seq)
			return true;
	}
	return false;
}

/* The name of a member that may know of values which a former life has drawn, or NULL. */
static char *
unheard_member(void)
{
	TimestampTz began = cvg_life_began();
	CvgDb	   *db = cvg_db();
	char		name[CVG_NAME_LEN] = "";

	cvg_await_members(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		if (cvg_member_counts(m) && !m->expected &&
			(m->received_at == 0 || m->generation < began || has_news_of_the_past(db, m)))
			strlcpy(name, m->node_name, CVG_NAME_LEN);
	}
	LWLockRelease(&db->lock);
	return name[0] != '\0' ? pstrdup(name) : NULL;
}

static char *
restart_command(const CvgSequence *seq, int64 value)
{
	return psprintf("ALTER SEQUENCE %s RESTART WITH " INT64_FORMAT, cvg_qualified_name(seq->relid),
					cvg_upward(seq->descends, value));
}

/* The hint for going back to a skipped value.  RESTART WITH names the first id of a block. */
static char *
restart_hint(const CvgSequence *seq, int64 value)
{
	return psprintf("To go back to the values that this node has skipped, its owner can run %s.",
					restart_command(seq, seq->share.step > 1 ? value - seq->share.step : value));
}

static void
report_staying(const CvgSequence *seq, const char *detail, const char *hint)
{
	ereport(NOTICE,
			(errmsg("sequence \"%s\" is already past that value and was not moved back",
					get_rel_name(seq->relid)),
			 errdetail("%s", detail), errhint("%s", hint)));
}

/* Is there so much skipped after a value that setval() should lock the sequence for it? */
static bool
is_worth_a_lock(const CvgSequence *seq, CvgIdStretches stretches, int64 value)
{
	for (int i = 1; i < CVG_LEAST_GAP && value != CVG_ID_EXHAUSTED; i++)
	{
		int64		following = cvg_id_next(&seq->share, value + 1);

		if (cvg_id_first_skipped(&seq->share, stretches, following) != following)
			return false;
		value = following;
	}
	return true;
}

int64
cvg_way_back(CvgSequence *seq, int64 next, int64 bound, bool by_setval)
{
	CvgIdStretches stretches;
	const char *member;
	int64		after_rows;
	int64		to;

	if (cvg_id_next(&seq->share, bound) >= next || cvg_change_is_replayed())
		return next;
	stretches = cvg_gaps_read(seq);
	to = cvg_id_first_skipped(&seq->share, stretches, bound);
	if (to >= next || !cvg_id_names_skipped(&seq->share, stretches, bound))
	{
		report_staying(seq, "That value may have been generated.",
					   to < next ? restart_hint(seq, to) :
					   "To generate its values again, use ALTER SEQUENCE ... RESTART without a "
					   "value, and then setval().");
		return next;
	}
	after_rows = cvg_ids_after_rows(seq);
	to = cvg_id_first_skipped(&seq->share, stretches, Max(bound, after_rows));
	if (to >= next)
		report_staying(seq, "A table has rows with later ids.",
					   "Delete those rows or change their ids first.");
	else if (by_setval && (bound <= after_rows || cvg_is_applying() ||
						   !cvg_class_ownercheck(seq->relid, GetUserId()) ||
						   !is_worth_a_lock(seq, stretches, to)))
		report_staying(seq, "setval() goes back only for the owner, and only to a value above the "
					   "ids of all rows.", restart_hint(seq, to));
	else if ((member = unheard_member()) != NULL)
		report_staying(seq, psprintf("Node \"%s\" may know of values that were generated before "
									 "a failover.", member),
					   "Try again when the changes of that node have arrived.");
	else
		return to;
	return next;
}

void
cvg_restart_with(const CvgSequence *seq, int64 value)
{
	char	   *command = restart_command(seq, value);

	SPI_connect();
	(void) cvg_sql(command, "");
	SPI_finish();
}
