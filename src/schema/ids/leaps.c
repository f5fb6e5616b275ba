/*-------------------------------------------------------------------------
 *
 * leaps.c
 *	  Skipping the values that a former life of this node's share may have drawn.
 *
 * core/schema/id_values.h says when and how far.  This file finds what that depends on: the marks,
 * how long the former life has been silent, and the narrowest column.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/catalog/sql.h"
#include "node/guc.h"
#include "node/shmem/origin_slots.h"
#include "schema/ids/gaps.h"
#include "schema/ids/ids.h"
#include "schema/ids/leaps.h"
#include "schema/ids/marks.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "utils/timestamp.h"

/* How far the stamps of another node may be ahead of our clock, as after its restart. */
#define STAMP_SLACK_US	(10 * USECS_PER_SEC)

CvgStamp	cvg_ids_entry_stamp = 0;

/* ----------------------------------------------------------------
 *		Leaps
 * ----------------------------------------------------------------
 */

static int64
leap_clock(void)
{
	return GetCurrentTimestamp() / 1000;
}

static CvgIdShare
share_up_to(const CvgSequence *seq, int64 limit)
{
	CvgIdShare	share = seq->share;

	share.high = Min(share.high, limit);
	return share;
}

static int
margin_of(const CvgSequence *seq, int64 busiest, int64 silent_us)
{
	return cvg_id_margin_of(cvg_sequence_margins(seq), busiest, silent_us / USECS_PER_DAY);
}

/* Move a sequence one to two margins past "known", and record the values between as skipped. */
static void
leap(CvgSequence *seq, int64 known, int margin)
{
	CvgIdShare	share = share_up_to(seq, cvg_narrowest_limit(seq, known));
	int64		start = cvg_id_leap_start(&share, cvg_gaps_read(seq), known, margin);
	int64		bound = cvg_id_leap(&share, cvg_sequence_next(seq, NULL), start, margin,
									leap_clock());
	int64		next = cvg_sequence_move(seq, bound);

	cvg_gaps_add(seq, (CvgIdStretch) {Max(next, start), bound, CVG_IDS_LEAPT});
}

/*
 * The ids before a bound that neither marks nor jumps account for.  They were imported, or drawn by
 * a transaction that has not committed, or while no marks could be written.
 */
static int64
unmarked_ids(const CvgSequence *seq, List *marks, int64 bound)
{
	CvgIdStretches stretches = cvg_gaps_read(seq);
	int64		explained = seq->start;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is_run(mark) || cvg_mark_is(mark, CVG_MARK_FLOOR))
			explained = Max(explained, cvg_mark_values(seq, mark).last);
	}
	for (int i = 0; i < stretches.n; i++)
		explained = Max(explained, stretches.items[i].until);
	return cvg_id_count(&seq->share, (CvgIdRun) {explained, bound});
}

/* Returns the bound after all values that a life may have drawn without replacing this mark. */
static int64
bound_after_run(CvgSequence *seq, const CvgIdMark *mark)
{
	int64		last = cvg_mark_values(seq, mark).last;
	int64		reach = cvg_mark_reach(seq, mark);

	/* a mark of 0.5.0 may cover more than a column can hold */
	if (reach > last)
	{
		CvgIdShare	share = share_up_to(seq, cvg_narrowest_limit(seq, last));

		if (reach > share.high)
			reach = cvg_id_covered(&share, last, cvg_id_margin);
	}
	return cvg_id_after_value(&seq->share, reach);
}

/*
 * Leap after a life that has got to "known", and was last heard of so long ago.  It may have gone
 * on as far as its marks cover, and no peer could tell us of that.
 */
static void
leap_after_silence(CvgSequence *seq, int64 known, int64 silent_us)
{
	List	   *marks = cvg_marks_of(seq->relid);
	int64		busiest = Max(cvg_marks_busiest(seq, marks), unmarked_ids(seq, marks, known));
	int64		covered = known;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is_run(mark) && mark->share == cvg_own_numbers().number &&
			cvg_mark_values(seq, mark).first <= known)
			covered = Max(covered, bound_after_run(seq, mark));
	}
	leap(seq, covered, margin_of(seq, busiest, silent_us));
}

void
cvg_sequence_leap(CvgSequence *seq, int64 known)
{
	leap_after_silence(seq, known, 0);
}

/*
 * Nobody draws before the new identity is committed, which follows these moves in the WAL.  After a
 * crash in between they are made once more.  A node that joins leaps when it has the positions.
 */
static void
begin_life(void)
{
	CvgNodeRow	former;

	if (cvg_own_state() == CVG_NODE_JOINING || cvg_own_numbers().total < 2 ||
		!cvg_node_read(NULL, &former))
		return;
	foreach_ptr(CvgSequence, seq, cvg_sequences())
		leap_after_silence(seq, cvg_sequence_next(seq, NULL),
						   GetCurrentTimestamp() - former.stamp_ceiling);
}

void
cvg_leaps_init(void)
{
	cvg_new_life_hook = begin_life;
}

TimestampTz
cvg_life_began(void)
{
	static int32 origin = 0;
	static TimestampTz since = 0;
	CvgDb	   *db = cvg_db();

	if (origin != db->origin)
	{
		CvgTrusted	caller = cvg_trusted_begin();

		since = cvg_node_since();
		origin = db->origin;
		cvg_trusted_end(&caller);
	}
	return since;
}

/* ----------------------------------------------------------------
 *		Following imports
 * ----------------------------------------------------------------
 */

static bool
is_replayed(int64 slack_us)
{
	CvgDb	   *db = cvg_is_applying() ? cvg_db() : NULL;

	return db != NULL && strcmp(db->replica_id, db->node_name) != 0 &&
		cvg_ids_entry_stamp < cvg_life_began() + slack_us;
}

bool
cvg_change_is_replayed(void)
{
	return is_replayed(STAMP_SLACK_US);
}

void
cvg_sequence_follow(CvgSequence *seq, int64 first, int64 bound)
{
	if (cvg_change_is_replayed())
		leap(seq, bound, margin_of(seq, cvg_marks_busiest(seq, cvg_marks_of(seq->relid)), 0));
	else if (first < bound)
	{
		int64		next = cvg_sequence_move(seq, bound);

		cvg_gaps_add(seq, (CvgIdStretch) {Max(next, first), bound, CVG_IDS_SET});
	}
	else
		(void) cvg_sequence_pass(seq, bound);
}

/* Look up the margin and the narrowest column, once for all rows of a transaction. */
static void
prepare_for_rows(CvgSequence *seq, int64 bound)
{
	if (seq->margin_xid == GetTopTransactionId() && seq->narrowest >= bound)
		return;
	seq->margin = margin_of(seq, cvg_marks_busiest(seq, cvg_marks_of(seq->relid)), 0);
	seq->narrowest = cvg_narrowest_limit(seq, bound);
	seq->margin_xid = GetTopTransactionId();
}

/*
 * The ordinary rows of the share next to ours may touch our blocks.  With any slack, two young
 * nodes would leap over each other at each of them.
 */
void
cvg_sequence_follow_row(CvgSequence *seq, int64 id)
{
	bool		replayed = is_replayed(seq->share.step == 1 ? STAMP_SLACK_US : 0);
	int64		bound = cvg_id_after_row(&seq->share, id);
	int64		next = cvg_sequence_next(seq, NULL);
	CvgIdShare	share;

	if (replayed)
		prepare_for_rows(seq, bound);
	share = share_up_to(seq, seq->narrowest);
	bound = cvg_id_after_import(&share, next, bound, replayed, seq->margin, leap_clock());
	cvg_sequence_note_row(seq, id);
	if (bound > next && replayed)
		(void) cvg_sequence_move(seq, bound);
	else if (bound > next)
		(void) cvg_sequence_pass(seq, bound);
}

/* ----------------------------------------------------------------
 *		Following marks
 * ----------------------------------------------------------------
 */

/* Two nodes that have one share by mistake would leap over each other until no id is left. */
static bool
is_of_former_life(const CvgIdMark *mark)
{
	return mark->share == cvg_own_numbers().number &&
		strcmp(mark->replica_id, cvg_db()->replica_id) != 0 &&
		cvg_trusted_sql("SELECT FROM converge.nodes WHERE NOT is_local AND state <> 'left'"
						" AND node_name = split_part($1, '~', 1) AND id_share = $2", "si",
						mark->replica_id, mark->share) == 0;
}

/*
 * The margin after the life that has written a mark.  It may have drawn since it was last heard of.
 */
static int
margin_after(const CvgSequence *seq, const CvgIdMark *mark, List *marks)
{
	CvgOriginSlot origin = cvg_origin_get_by_name(cvg_db(), cvg_slice_cstring(mark->replica_id));
	CvgStamp	heard = Max(Max(mark->stamp, 0), Max(origin.stamp, origin.horizon));

	return margin_of(seq, cvg_marks_busiest(seq, marks), cvg_life_began() - heard);
}

static void
leap_after_run(CvgSequence *seq, const CvgIdMark *mark, List *marks)
{
	int64		known = bound_after_run(seq, mark);

	leap(seq, known, margin_after(seq, mark, marks));
	cvg_gaps_add(seq, (CvgIdStretch) {CVG_ID_NO_BOUND, known, CVG_IDS_DRAWN});
}

/* A day may raise the margin after runs that have arrived before it. */
static void
leap_after_day(CvgSequence *seq, const CvgIdMark *day, List *marks)
{
	int64		known = cvg_id_reserve(&seq->share, cvg_mark_values(seq, day).last,
									   cvg_sequence_margins(seq), cvg_marks_busiest(seq, marks));

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is_run(mark) && mark->stamp > day->stamp &&
			strcmp(mark->replica_id, day->replica_id) == 0)
			known = Max(known, cvg_mark_reach(seq, mark));
	}
	known = cvg_id_after_value(&seq->share, known);
	leap(seq, known, margin_after(seq, day, marks));
}

static void
follow_floor(CvgSequence *seq, const CvgIdMark *mark)
{
	CvgIdRun	skipped = cvg_mark_values(seq, mark);

	cvg_sequence_follow(seq, skipped.first, skipped.last);
}

void
cvg_mark_arrived(TupleTableSlot *row)
{
	CvgSequence *seq;
	CvgIdMark  *mark = cvg_mark_in_row(row, &seq);

	if (mark == NULL)
		return;
	seq->margin_xid = InvalidTransactionId;
	if (cvg_mark_is(mark, CVG_MARK_FLOOR))
		follow_floor(seq, mark);
	else if (cvg_mark_is_run(mark) && is_of_former_life(mark))
		leap_after_run(seq, mark, lappend(cvg_marks_of(seq->relid), mark));
	else if (cvg_mark_is(mark, CVG_MARK_DAY) && is_of_former_life(mark))
		leap_after_day(seq, mark, lappend(cvg_marks_of(seq->relid), mark));
}

/* The first value of the latest run of this life.  It has leapt after all runs before that one. */
static int64
present_run(const CvgSequence *seq, List *marks)
{
	int64		first = CVG_ID_NO_BOUND;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is_run(mark) && mark->share == cvg_own_numbers().number &&
			strcmp(mark->replica_id, cvg_db()->replica_id) == 0)
			first = Max(first, cvg_mark_values(seq, mark).first);
	}
	return first;
}

void
cvg_marks_obey(CvgSequence *seq)
{
	List	   *marks = cvg_marks_of(seq->relid);
	int64		present = present_run(seq, marks);

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is(mark, CVG_MARK_FLOOR))
			follow_floor(seq, mark);
		else if (cvg_mark_is_run(mark) && cvg_mark_values(seq, mark).last >= present &&
				 is_of_former_life(mark))
			leap_after_run(seq, mark, marks);
	}
}

void
cvg_marks_recover(CvgSequence *seq)
{
	List	   *marks = cvg_marks_of(seq->relid);
	int64		next = cvg_sequence_next(seq, NULL);
	List	   *runs = NIL;
	bool		was_reset = false;

	if (cvg_marks_are_obsolete(seq->relid))
		return;
	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (mark->share != cvg_own_numbers().number)
			continue;
		if (cvg_mark_is_run(mark))
			runs = lappend(runs, mark);
		if (cvg_mark_is(mark, CVG_MARK_DAY) || cvg_mark_is(mark, CVG_MARK_DRAWN))
			was_reset |= next <= cvg_mark_values(seq, mark).last;
	}
	foreach_ptr(CvgIdMark, mark, was_reset ? runs : NIL)
		leap_after_run(seq, mark, marks);
	cvg_marks_obey(seq);
	seq->may_be_reset = false;
}
