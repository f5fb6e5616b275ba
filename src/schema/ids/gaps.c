/*-------------------------------------------------------------------------
 *
 * gaps.c
 *	  The values of a sequence that this node has skipped: converge.sequence_gaps.
 *
 * From a "shared" sequence, each node generates only the values of its own sequence offset, such as
 * 2 of 16: 2, 18, 34 and so on.  A node skips some of its values after a restore or failover
 * (leaps.c), and for setval().  If that has wasted too many, the user can take the sequence back
 * (way_back.c), but only to values of which the node has recorded that it skipped them.  This file
 * owns that local table.
 *
 * Each row is a "stretch", the values from "first" to "until", negated if the sequence descends.
 * It is either a "gap" of skipped values, or of the kind CVG_IDS_DRAWN: values that were generated,
 * and that the sequence must pass over when it gets there again after going back.
 *
 * Moving a sequence survives a rollback and the record of the gap does not, which errs on the safe
 * side.  Sequences with CYCLE and unlogged sequences go back by themselves, and have no records.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/meta.h"
#include "schema/ids/gaps.h"

/* How many gaps are kept for each sequence; the lowest ones are deleted. */
#define GAPS_KEPT	16

/* The columns of the table. */
enum
{
	GAP_SEQUENCE = 1,
	GAP_FIRST,
	GAP_UNTIL,
	GAP_KIND
};

/* Return the stretch in the current row of a scan. */
static CvgIdStretch
stretch_of(const CvgRows *row)
{
	return (CvgIdStretch) {DatumGetInt64(cvg_rows_get(row, GAP_FIRST)),
						   DatumGetInt64(cvg_rows_get(row, GAP_UNTIL)),
						   DatumGetInt16(cvg_rows_get(row, GAP_KIND))};
}

/* Insert a row for a stretch of a sequence. */
static void
insert_stretch(const CvgSequence *seq, CvgIdStretch stretch)
{
	cvg_rows_add(CVG_T_SEQUENCE_GAPS,
				 CVG_ROW(ObjectIdGetDatum(seq->relid), Int64GetDatum(stretch.first),
						 Int64GetDatum(stretch.until), Int16GetDatum(stretch.kind)));
}

/* Are stretches recorded for this sequence? */
static bool
keeps_gaps(const CvgSequence *seq)
{
	return !seq->cycles && !seq->unlogged;
}

CvgIdStretches
cvg_gaps_read(const CvgSequence *seq)
{
	CvgIdStretches stretches = {NULL, 0};
	int			room = 0;

	if (!keeps_gaps(seq))
		return stretches;
	cvg_foreach_row(row, CVG_T_SEQUENCE_GAPS, seq->relid, AccessShareLock)
		*CVG_PUSH(stretches.items, stretches.n, room) = stretch_of(&row);
	return stretches;
}

/*
 * Can the stretch "old" be deleted when "added" joins a sequence's stretches?  A stretch of
 * generated values replaces all that it contains.  A new gap pushes out the lowest, beyond
 * GAPS_KEPT.
 */
static bool
is_obsolete(CvgIdStretch old, CvgIdStretch added, CvgIdStretches stretches)
{
	int			later = 1;

	if (added.kind == CVG_IDS_DRAWN)
		return old.first >= added.first && old.until <= added.until;
	for (int i = 0; i < stretches.n; i++)
		later += stretches.items[i].kind != CVG_IDS_DRAWN && stretches.items[i].first > old.first;
	return old.kind != CVG_IDS_DRAWN && later >= GAPS_KEPT;
}

void
cvg_gaps_add(const CvgSequence *seq, CvgIdStretch stretch)
{
	int64		ids = cvg_id_count(&seq->share, (CvgIdRun) {stretch.first, stretch.until});
	CvgIdStretches stretches;

	if (!keeps_gaps(seq) ||
		(stretch.kind != CVG_IDS_DRAWN && ids / seq->share.step <= CVG_LEAST_GAP))
		return;
	stretches = cvg_gaps_read(seq);
	cvg_foreach_row(row, CVG_T_SEQUENCE_GAPS, seq->relid, RowExclusiveLock)
	{
		if (is_obsolete(stretch_of(&row), stretch, stretches))
			(void) cvg_rows_try_delete(&row);
	}
	insert_stretch(seq, stretch);
}

void
cvg_gaps_go_back(const CvgSequence *seq, int64 next, int64 to)
{
	CvgIdStretches before = cvg_gaps_read(seq);
	CvgIdStretches after = cvg_id_go_back(before, next, to,
										  palloc_array(CvgIdStretch, 2 * before.n + 1));

	Assert(to < next);

	cvg_gaps_forget(seq->relid);
	for (int i = 0; i < after.n; i++)
		insert_stretch(seq, after.items[i]);
}

void
cvg_gaps_forget(Oid relid)
{
	cvg_rows_delete_all(CVG_T_SEQUENCE_GAPS, relid);
}

bool
cvg_gaps_pass_drawn(CvgSequence *seq, int64 value)
{
	CvgIdStretches stretches = cvg_gaps_read(seq);
	int64		bound = cvg_id_pass_drawn(stretches, value);

	if (bound > value)
		(void) cvg_sequence_move(seq, bound);
	else
		seq->drawn_ahead = cvg_id_next_drawn(stretches, value);
	return bound > value;
}
