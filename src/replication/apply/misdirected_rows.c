/*-------------------------------------------------------------------------
 *
 * misdirected_rows.c
 *	  Recording the children that arrive after a repair has changed the value that they refer to.
 *
 * node/catalog/changed_parents.h has an example.  A child is *misdirected* if it has the former
 * value, comes from the node that wrote the repaired parent, and that node had not heard of the
 * repair.  It may mean either parent, so we change nothing, and record a loss.
 *
 * An entry says how many of our entries its node had.  So the notes for a node end with the first
 * entry that it has written since it caught up, and a node that is in contact has none to speak of.
 * A resync does not tell, and all notes count for its rows.
 *
 * Each process keeps the notes in memory.  Whoever adds one also changes the version of the
 * quarantine, before the commit.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "node/catalog/changed_parents.h"
#include "node/guc.h"
#include "replication/apply/merge_losses.h"
#include "replication/apply/misdirected_rows.h"
#include "storage/loss/rowjson.h"
#include "storage/quarantine/quarantine.h"
#include "utils/memutils.h"

/* The notes about one table's children from one node. */
typedef struct Watch
{
	Oid			relid;
	CvgSlice	writer;
	int64		last_seq;		/* the largest of the notes */
	List	   *notes;			/* of CvgChangedParent */
} Watch;

static MemoryContext watches_mcxt = NULL;
static List *watches = NIL;
static uint64 watches_version = 0;

/* Add a note to its Watch. */
static void
add_note(CvgChangedParent *note)
{
	CvgSlice	writer = cvg_slice_cstring(note->writer);
	Watch	   *watch = NULL;

	foreach_ptr(Watch, other, watches)
	{
		if (other->relid == note->relid && cvg_slice_eq(other->writer, writer))
			watch = other;
	}
	if (watch == NULL)
	{
		watch = palloc_object(Watch);
		*watch = (Watch) {note->relid, writer};
		watches = lappend(watches, watch);
	}
	watch->last_seq = Max(watch->last_seq, note->seq);
	watch->notes = lappend(watch->notes, note);
}

/* Read the notes, which the table has at this version or a later one. */
static void
load_watches(uint64 version)
{
	MemoryContext old;

	if (watches_mcxt == NULL)
		watches_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge changed parents",
											 ALLOCSET_SMALL_SIZES);
	watches = NIL;
	watches_version = 0;
	MemoryContextReset(watches_mcxt);
	old = MemoryContextSwitchTo(watches_mcxt);
	pg_memory_barrier();
	foreach_ptr(CvgChangedParent, note, cvg_changed_parents())
		add_note(note);
	MemoryContextSwitchTo(old);
	watches_version = version;
}

/* Return the last of our entries that the writer of the current change is known to have had. */
static int64
seen_by_writer(const CvgApply *ap)
{
	return ap->resyncing ? 0 :
		Max(ap->origin->reached.own_seq,
			cvg_vclock_get(ap->body.deps, cvg_slice_cstring(ap->db->replica_id)));
}

/* Does a Watch concern the current entry's changes to a table? */
static bool
concerns(const Watch *watch, const CvgApply *ap, Oid rootid)
{
	return watch->relid == rootid &&
		(ap->resyncing ||
		 (!ap->joining && ap->origin != NULL &&
		  cvg_is_incarnation(ap->header.origin, watch->writer) &&
		  seen_by_writer(ap) <= watch->last_seq));
}

bool
cvg_may_be_misdirected(CvgApply *ap, Oid rootid)
{
	uint64		version = cvg_quarantine_version(ap->db);

	if (unlikely(version != watches_version))
		load_watches(version);
	if (likely(watches == NIL))
		return false;
	foreach_ptr(Watch, watch, watches)
	{
		if (concerns(watch, ap, rootid))
			return cvg_log_conflicts;
	}
	return false;
}

/*
 * Return the latest write to the known columns of "former", if "row" has the same values in them,
 * and that write has only now arrived.  Otherwise the stamp is 0.
 */
static CvgDot
write_of_reference(const RowWork *w, const CvgRowTexts *row, const CvgRowTexts *former)
{
	CvgDot		write = CVG_NO_DOT;

	for (int i = 0; i < w->rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &w->rel->columns[i];

		if (!former->known[col->attnum])
			continue;
		if (!cvg_texts_agree(row, former, col->attnum))
			return CVG_NO_DOT;
		write = cvg_dot_later(write, col->unit < 0 ? cvg_rowstate_birth(w->state) :
							  cvg_rowstate_unit_dot(w->state, w->rel->units[col->unit]));
	}
	return write.stamp > cvg_rowstate_latest(w->at.found.state, write.replica) ? write : CVG_NO_DOT;
}

/* Is a note still there?  Its repair may have been rolled back since we read it. */
static bool
is_still_noted(const CvgChangedParent *note)
{
	foreach_ptr(CvgChangedParent, other, cvg_changed_parents())
	{
		if (other->changed_at == note->changed_at)
			return true;
	}
	return false;
}

/* Record the row in a slot, whose referring columns have got their values by this write. */
static void
record_row(RowWork *w, TupleTableSlot *slot, const bool *include, const CvgChangedParent *note,
		   CvgDot write)
{
	cvg_refuse_ahead(w->ap->ahead, "a row may have missed its parent");
	(void) cvg_loss_record(&(CvgLoss) {
		w->rel->rootid, CVG_LOSS_MISDIRECTED,
		w->keyless ? (Datum) 0 : cvg_key_json(w->map->store->rel, w->rel, w->key.bytes),
		note->present, cvg_conflict_row(w->target->rel, slot, include),
		.lost_write = write, .local_state = w->state
	});
}

void
cvg_record_if_misdirected(RowWork *w)
{
	TupleTableSlot *slot;
	CvgRowTexts *row;
	bool	   *include;

	if (likely(!cvg_may_be_misdirected(w->ap, w->rel->rootid)) || !cvg_is_arriving(w) ||
		w->as_it_is || !w->at.alive || w->target == NULL || w->unreadable != NULL)
		return;
	slot = cvg_conflict_slot(w, true, true, &include);
	row = cvg_texts_new(w->rel->rootid);
	cvg_texts_set_slot(row, slot, include);
	foreach_ptr(Watch, watch, watches)
	{
		foreach_ptr(CvgChangedParent, note,
					concerns(watch, w->ap, w->rel->rootid) ? watch->notes : NIL)
		{
			CvgDot		write = seen_by_writer(w->ap) > note->seq ? CVG_NO_DOT :
				write_of_reference(w, row, cvg_texts_from_array(row->relid, note->former));

			if (write.stamp != 0 && cvg_is_incarnation(write.replica, watch->writer) &&
				is_still_noted(note))
				record_row(w, slot, include, note, write);
		}
	}
	ExecDropSingleTupleTableSlot(slot);
}
