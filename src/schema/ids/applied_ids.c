/*-------------------------------------------------------------------------
 *
 * applied_ids.c
 *	  Moving sequences past the ids of the rows that a transaction has applied.
 *
 * An application expects a new row to get a larger id than the rows that it can see.  So the rows
 * of other nodes move our sequences: after the ids 1, 17 and 33, the second offset goes on with 34
 * instead of 2.  rows.c reports the ids to this file, which keeps the highest of each sequence, and
 * moves the sequence once, before the commit makes the rows visible.
 *
 * Such a move writes no mark.  A node that has lost it in a restore gets the rows again, and then
 * leaps over them, since it may have generated the values after them (leaps.c).
 *
 * Sessions keep the values that they have cached, unless a row has one of them.  CACHE gives no
 * order on one server either, and dropping all caches for each batch would soon use a sequence up.
 *
 * core/schema/id_values.h has the rules, and explains shares, bounds and windows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "node/backend/arming.h"
#include "node/catalog/terms.h"
#include "replication/apply/apply_int.h"
#include "schema/ids/calls.h"
#include "schema/ids/gaps.h"
#include "schema/ids/leaps.h"
#include "steps.h"
#include "storage/proc.h"

/* The sequences (CvgSequence *) that have to be moved, in the memory of the transaction due_in. */
static List *due = NIL;
static LocalTransactionId due_in = InvalidLocalTransactionId;

/*
 * Does the row that is being written come from one full node to another?  A row that returns from
 * the quarantine, or that an office recovers from its branches, comes under our own replica id.
 */
static bool
is_between_full_nodes(const CvgApply *ap)
{
	CvgSlice	from = ap->header.origin;

	if (ap->branch != NULL || cvg_own_branch() != NULL)
		return false;
	if (from.len == 0 && ap->peer == NULL)
		return true;			/* a repair */
	if (from.len == 0)
		from = cvg_slice_cstring(ap->peer);
	return !cvg_slice_eq(from, cvg_slice_cstring(ap->db->replica_id)) &&
		(cvg_branches() == NIL ||
		 cvg_branch_find(cvg_slice_string(cvg_incarnation_node(from))) == NULL);
}

/* Return the ids that this transaction has applied of a sequence, and have the commit pass them. */
static CvgAppliedIds *
applied_ids_of(CvgSequence *seq)
{
	MemoryContext caller;

	if (likely(seq->applied_in == CVG_MY_LXID()))
		return &seq->applied;
	caller = MemoryContextSwitchTo(TopTransactionContext);
	due = lappend(due_in == CVG_MY_LXID() ? due : NIL, seq);
	MemoryContextSwitchTo(caller);
	seq->applied_in = due_in = CVG_MY_LXID();
	seq->applied = CVG_NO_APPLIED_IDS;
	cvg_arm(CVG_ON_MARKS);
	return &seq->applied;
}

/*
 * Is an id near enough for a sequence to move past it?  The sequence is read only if the id is near
 * its end.
 */
static bool
is_plausible(CvgSequence *seq, int64 id)
{
	int64		passed = seq->applied_in == CVG_MY_LXID() ? seq->applied.bound : CVG_ID_NO_BOUND;

	return id <= cvg_id_plausible(&seq->share, Max(passed, seq->share.low)) ||
		id <= cvg_id_plausible(&seq->share, cvg_sequence_next(seq, NULL));
}

void
cvg_note_applied_id(CvgSequence *seq, int64 id)
{
	bool		is_ours = cvg_id_is_in_share(&seq->share, id);

	if (!is_ours && (seq->cycles || !cvg_id_is_in_window(&seq->share, seq->window, id) ||
					 !is_between_full_nodes(cvg_apply_state())))
		return;
	if (is_plausible(seq, id))
		cvg_id_note_applied(&seq->share, applied_ids_of(seq), id,
							cvg_row_is_replayed(seq, is_ours));
}

/* Move a sequence past the ids that this transaction has applied. */
static void
pass_applied_ids(CvgSequence *seq, const CvgAppliedIds *ids)
{
	int64		next;

	/* once the sequence has moved, nobody could tell that a crash has reset it */
	if (unlikely(seq->may_be_reset))
		cvg_sequence_recover_unlogged(seq);
	if (seq->caches && ids->ours.first < (next = cvg_sequence_next(seq, NULL)))
		cvg_sequence_note_row(seq, Max(ids->ours.first,
									   Min(ids->ours.last, next - seq->share.stride)));
	if (unlikely(ids->replayed != CVG_ID_NO_BOUND))
		cvg_sequence_leap_over_rows(seq, ids->replayed);
	next = cvg_sequence_pass(seq, ids->bound);

	/* if the writer of the rows takes back its leap, we must be able to follow */
	if (unlikely(cvg_id_follows_jump(&seq->share, next, ids)))
		cvg_gaps_add(seq, (CvgIdStretch) {next, ids->bound, CVG_IDS_LEAPT});
}

void
cvg_pass_applied_ids(void)
{
	if (likely(due_in != CVG_MY_LXID()))
		return;

	/* after an error in a subtransaction, the rest is still due */
	for (; due != NIL; due = list_delete_last(due))
	{
		CvgSequence *seq = llast(due);

		if (cvg_sequence(seq->relid) != NULL)
			pass_applied_ids(seq, &seq->applied);
		seq->applied_in = InvalidLocalTransactionId;
	}
}

/* Move the sequences past the ids that this transaction has applied.  A step before each commit. */
void
cvg_applied_ids_before_commit(void)
{
	CVG_ASSERT_ARMED(due_in == CVG_MY_LXID());
	cvg_pass_applied_ids();
}
