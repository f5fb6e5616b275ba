/*-------------------------------------------------------------------------
 *
 * way_back.c
 *	  Whether setval() or RESTART WITH may take a sequence back.
 *
 * From a shared sequence, each node generates only the values of its own sequence offset
 * (seq->share; 2 of 16 has 2, 18, 34, ...), and normally never goes back.  But it skips many values
 * after a restore or failover, when it begins a new "incarnation" under a new replica id (leaps.c),
 * or after a mistaken setval().  The user may want those values back.  nextval.c and commands.c ask
 * this file; leaps.h describes the functions.  Values "count up" here: those of a descending
 * sequence are negated.
 *
 * Each node decides for its own offset.  It goes back only to values that it has recorded as
 * skipped (the "stretches" of gaps.c), never before the id of an existing row, and only when no
 * member has more to tell about an earlier incarnation.  Nobody knows which values were lost with
 * that incarnation, so the sequence's owner takes that risk by asking.  Frameworks call setval()
 * with the largest id of a table as a matter of routine; that is not taken for such a request.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "executor/spi.h"
#include "node/backend/scope.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/sql.h"
#include "schema/ids/adopt.h"
#include "schema/ids/gaps.h"
#include "schema/ids/leaps.h"
#include "storage/log/attach.h"
#include "utils/lsyscache.h"

/* Has a member applied transactions that we lack, from a replica id that no member has any more? */
static bool
has_unapplied_old_entries(CvgDb *db, const CvgMemberSlot *member)
{
	Assert(LWLockHeldByMe(&db->lock));

	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];
		bool		is_current = origin->id == db->origin;

		cvg_foreach_member(m, db)
			is_current |= cvg_member_has_data(m) && strcmp(m->replica_id, origin->replica_id) == 0;
		if (origin->id != 0 && !is_current && member->progress[i] > origin->seq)
			return true;
	}
	return false;
}

/*
 * Return the name of a member that may know of values which an earlier incarnation has generated,
 * or NULL.  That is a member of which we have no recent enough report, or that has transactions of
 * such an incarnation which we lack.
 */
static char *
member_that_may_know_more(void)
{
	TimestampTz began = cvg_incarnation_began();
	CvgDb	   *db = cvg_db();
	char		name[CVG_NAME_LEN] = "";

	cvg_await_members(db);
	LWLockAcquire(&db->lock, LW_SHARED);

	/*
	 * witnesses, which store no data, do not count; nor do "expected" peers, which never answered
	 */
	cvg_foreach_member(m, db)
	{
		if (cvg_member_has_data(m) && !m->expected &&
			(m->received_at == 0 || m->generation < began || has_unapplied_old_entries(db, m)))
			strlcpy(name, m->node_name, CVG_NAME_LEN);
	}
	LWLockRelease(&db->lock);
	return name[0] != '\0' ? pstrdup(name) : NULL;
}

/* Return the ALTER SEQUENCE that restarts a sequence at a value. */
static char *
restart_command(const CvgSequence *seq, int64 value)
{
	return psprintf("ALTER SEQUENCE %s RESTART WITH " INT64_FORMAT, cvg_qualified_name(seq->relid),
					cvg_upward(seq->descends, value));
}

/*
 * Return the hint that tells how to go back to a skipped value.  If each value stands for a block
 * of ids, RESTART WITH has to name the first id of the block.
 */
static char *
restart_hint(const CvgSequence *seq, int64 value)
{
	return psprintf("To go back to the values that this node has skipped, its owner can run %s.",
					restart_command(seq, seq->share.step > 1 ? value - seq->share.step : value));
}

/* Tell the user with a NOTICE why a sequence was not moved back. */
static void
report_not_moved(const CvgSequence *seq, const char *detail, const char *hint)
{
	ereport(NOTICE,
			(errmsg("sequence \"%s\" is already past that value and was not moved back",
					get_rel_name(seq->relid)),
			 errdetail("%s", detail), errhint("%s", hint)));
}

/*
 * Were at least CVG_LEAST_GAP values skipped in a row from this value on?  For fewer, setval()
 * should not take the strong lock that going back needs.
 */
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
cvg_rewind_target(CvgSequence *seq, int64 next, int64 bound, bool by_setval)
{
	CvgIdStretches stretches;
	const char *member;
	int64		after_rows;
	int64		to;

	/* "replayed": the earlier incarnation may have applied this command, and gone on from there */
	if (cvg_id_next(&seq->share, bound) >= next || cvg_change_is_replayed())
		return next;
	stretches = cvg_gaps_read(seq);
	to = cvg_id_first_skipped(&seq->share, stretches, bound);

	/* the bound must be among the skipped values, or shortly before those of a leap */
	if (to >= next || !cvg_id_names_skipped(&seq->share, stretches, bound))
	{
		report_not_moved(seq, "That value may have been generated.",
						 to < next ? restart_hint(seq, to) :
						 "To generate its values again, use ALTER SEQUENCE ... RESTART without a "
						 "value, and then setval().");
		return next;
	}
	after_rows = cvg_ids_after_rows(seq);
	to = cvg_id_first_skipped(&seq->share, stretches, Max(bound, after_rows));
	if (to >= next)
		report_not_moved(seq, "A table has rows with later ids.",
						 "Delete those rows or change their ids first.");
	else if (by_setval && (bound <= after_rows || cvg_is_applying() ||
						   !cvg_class_ownercheck(seq->relid, GetUserId()) ||
						   !is_worth_a_lock(seq, stretches, to)))
		report_not_moved(seq,
						 "setval() goes back only for the owner, and only to a value above the "
						 "ids of all rows.",
						 restart_hint(seq, to));
	else if ((member = member_that_may_know_more()) != NULL)
		report_not_moved(seq, psprintf("Node \"%s\" may know of values that were generated before "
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
