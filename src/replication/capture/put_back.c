/*-------------------------------------------------------------------------
 *
 * put_back.c
 *	  Treating a row that a transaction truncates and inserts again unchanged as not written.
 *
 * This keeps a job that reloads a table from replicating all its rows.  TRUNCATE captures a delete
 * of each row as usual, for we cannot know what will come back.  If a row is then inserted with the
 * very values in the tombstone that TRUNCATE has left, it is *put back*: the tombstone goes, the
 * row gets its former state, and neither the delete nor the insert is in the transaction's entry.
 * Later writes build on that state.  Other nodes cannot tell that anything has happened.
 * truncated_rows.c remembers the former states.
 *
 * As with any insert there are two steps.  Before the row is written (stamp.c), it is only
 * *offered* the former state, and its CRDT columns are left alone; ON CONFLICT may still skip it.
 * The rest is done when the insert is captured (capture.c).  If other statements have deleted or
 * changed the row in between (late_events.c), they find the tombstone still there, and the row is
 * written like any other.
 *
 * In a keyless table, any truncated row with the same values will do, and each is offered once.
 *
 * capture_int.h has more on the exported functions.
 *
 * A truncated row is *final*, and cannot be put back, once the transaction has sent DDL, which
 * other nodes must run without the row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "replication/capture/capture_int.h"
#include "replication/capture/truncated_rows.h"

/* A truncated row that has the same values as a new row. */
typedef struct Match
{
	CvgKey		key;
	CvgShelved	grave;			/* its tombstone */
	CvgTruncatedRow row;		/* its state before the TRUNCATE */
} Match;

/* Does the table have no key? */
static bool
is_keyless(const CvgRel *rel)
{
	return (rel->desc->flags & CVG_DESC_KEYLESS) != 0;
}

/* Return the image of a row, palloc'ed. */
static CvgSlice
image_of(CvgRel *rel, TupleTableSlot *slot)
{
	CvgBuf		image = cvg_new_buf();

	cvg_rel_put_image(rel, slot, NULL, &image);
	return cvg_buf_slice(&image);
}

/* Return the hash of a row's image. */
static uint64
hash_of_values(CvgRel *rel, TupleTableSlot *slot)
{
	CvgSlice	image = image_of(rel, slot);

	return XXH3_64bits(image.data, image.len);
}

/* Capture the delete of a row that is being truncated, and remember its former state. */
bool
cvg_bury_truncated(const CvgWriter *w, TupleTableSlot *slot)
{
	CvgSlice	old = cvg_rel_state(w->rel, slot);
	CvgWriter	marking = *w;
	CvgStamp	stamp;
	uint64		hash;

	if (old.len == 0)
		return false;

	/* store the tombstone and log the delete; its timestamp identifies the row from now on */
	marking.leaving = cvg_note_delete_from(w->rel);
	stamp = cvg_rowstate_latest(cvg_bury(&marking, slot, old), cvg_writer_id(w));
	if (cvg_needs_restatement(w, old))
		return false;
	hash = is_keyless(w->rel) ? hash_of_values(w->rel, slot) : 0;
	cvg_truncated_add(w->rel->rootid, stamp, old, is_keyless(w->rel) ? &hash : NULL);
	return true;
}

/*
 * Has a TRUNCATE of this transaction left a tombstone with the key and values of this row?  If so,
 * fill *match.  In a keyless table, "state" supplies the birth to look for.
 */
static bool
find_match(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state, Match *match)
{
	cvg_key_of_row(w->rel, slot, state, &match->key);
	return cvg_shelf_find(CVG_TOMBSTONES, w->rel, &match->key, NULL, &match->grave) &&
		cvg_slice_eq(image_of(w->rel, slot), match->grave.image) &&
		cvg_truncated_find(cvg_rowstate_latest(match->grave.state, cvg_writer_id(w)), &match->row);
}

/*
 * Find a truncated row of a keyless table that has the values of this row, has not been offered
 * yet, and can still be put back.  Fills *match and returns true if there is one.
 */
static bool
find_keyless_match(const CvgWriter *w, TupleTableSlot *slot, Match *match)
{
	uint64		hash = hash_of_values(w->rel, slot);
	CvgTruncatedRow row;

	Assert(is_keyless(w->rel));
	while (cvg_truncated_reserve(hash, &row))
	{
		if (!row.is_final && find_match(w, slot, row.state, match))
			return true;
	}
	return false;
}

/*
 * Is a row that is about to be inserted equal to a truncated one?  If so, set "replaced", the
 * values that the caller stores in the row, to give it the former state.
 */
bool
cvg_put_back_offer(const CvgWriter *w, TupleTableSlot *slot, CvgReplaced *replaced)
{
	CvgRel	   *rel = w->rel;
	Match		match;
	int			nestlevel;
	bool		found;

	/* no offer is needed if nothing is done to the table's rows before they are written */
	if (!cvg_truncated_has(rel->rootid) || cvg_needs_no_stamp(w->relation, rel))
		return false;
	nestlevel = cvg_rel_codec_enter(rel);
	found = is_keyless(rel) ? find_keyless_match(w, slot, &match) :
		find_match(w, slot, cvg_slice(NULL, 0), &match);
	cvg_codec_leave(nestlevel);
	if (!found || match.row.is_final)
		return false;
	cvg_replaced_init(replaced, rel);
	if (rel->state_attnum != 0)
	{
		cvg_replaced_state(replaced, rel->state_attnum, match.row.state);
		cvg_old_states_offered = true;
	}
	return true;
}

/*
 * Find the truncated row that an inserted row puts back.  Fills *match and returns true if there is
 * one.
 */
static bool
find_inserted_match(const CvgWriter *w, TupleTableSlot *slot, Match *match)
{
	CvgSlice	state;

	/* a state outside the table must describe the row's last version (outside_states.c) */
	if (w->rel->state_attnum == 0)
		return (TTS_IS_VIRTUAL(slot) || !cvg_is_replaced_here(slot)) &&
			find_match(w, slot, cvg_slice(NULL, 0), match) && !match->row.is_final;

	/* an offer is binding, since later versions of the row build on it */
	state = cvg_rel_state(w->rel, slot);
	return cvg_old_states_offered && state.len > 0 && find_match(w, slot, state, match) &&
		cvg_rowstate_born_at(state) == cvg_rowstate_born_at(match->row.state);
}

/*
 * If an inserted row is equal to a truncated one, undo that delete and return true.  The insert
 * must then not be logged.
 */
bool
cvg_put_back(const CvgWriter *w, TupleTableSlot *slot)
{
	CvgRel	   *rel = w->rel;
	Match		match;
	int			nestlevel;
	bool		found;

	if (!cvg_truncated_has(rel->rootid))
		return false;
	nestlevel = cvg_rel_codec_enter(rel);
	found = find_inserted_match(w, slot, &match) &&
		cvg_shelf_delete(CVG_TOMBSTONES, &match.grave.tid);
	if (found)
	{
		cvg_note_inserted(slot);
		cvg_truncated_cancel(&match.row);
	}
	if (found && rel->state_attnum == 0)
	{
		CvgStateLookup lookup;

		cvg_state_find(rel, &match.key, NULL, &lookup);
		cvg_state_write(rel, &match.key, &lookup, match.row.state);
	}
	cvg_codec_leave(nestlevel);
	return found;
}
