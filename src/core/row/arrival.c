/*-------------------------------------------------------------------------
 *
 * arrival.c
 *	  Where a row goes when a change is applied to it, or when its key is inserted here.
 *
 * arrival.h defines the locations of a row and the callbacks, and describes the exported functions.
 * Begin reading at try_change().
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/arrival.h"

#include "core/row/row_facts.h"

/* How often a row is searched for again before the peer is asked. */
#define MAX_LOOKS	3

void
cvg_row_locate(CvgArrival *a)
{
	CvgFoundRow	quarantined;

	a->location = CVG_ROW_ABSENT;
	if (a->ops->find(a, CVG_ROW_LIVE, &a->found))
		a->location = CVG_ROW_LIVE;
	else if (a->ops->find(a, CVG_ROW_TOMBSTONE, &a->found))
	{
		/*
		 * A tombstone that the stable clock covers counts as absent, unless a row of its key is
		 * quarantined, or just was.  Then a local transaction has used the key again, and the two
		 * must be merged.  Nor does it if a restored node sends the very row again.
		 */
		if (cvg_rowstate_covered(a->found.state, a->stable) && !a->quarantined_taken &&
			!(a->may_be_restored && cvg_dots_cmp(cvg_rowstate_birth(a->change),
												 cvg_rowstate_birth(a->found.state)) == 0) &&
			!a->ops->find(a, CVG_ROW_QUARANTINED, &quarantined))
			(void) a->ops->take(a, CVG_ROW_TOMBSTONE, &a->found);
		else
			a->location = CVG_ROW_TOMBSTONE;
	}
	else if (a->ops->find(a, CVG_ROW_QUARANTINED, &a->found))
		a->location = CVG_ROW_QUARANTINED;
	if (a->location == CVG_ROW_ABSENT)
		a->found = (CvgFoundRow) {{NULL, 0}};
}

/* Take a row off its shelf, and return whether it is to be merged into the row that was found. */
static bool
take_to_merge(CvgArrival *a, CvgRowLocation location, const CvgFoundRow *row)
{
	return a->ops->take(a, location, row) &&
		(location != CVG_ROW_QUARANTINED || a->ops->was_replaced == NULL ||
		 !a->ops->was_replaced(a));
}

/*
 * If the key has a quarantined row beside the live row or tombstone that was found, remove that row
 * and add it to the merge.  This happens when a local transaction has inserted a key that is
 * quarantined, and perhaps deleted it again.
 */
static void
take_quarantined(CvgArrival *a)
{
	CvgFoundRow	quarantined;

	if ((a->location != CVG_ROW_LIVE && a->location != CVG_ROW_TOMBSTONE) || a->quarantined_taken ||
		!a->ops->find(a, CVG_ROW_QUARANTINED, &quarantined) ||
		!take_to_merge(a, CVG_ROW_QUARANTINED, &quarantined))
		return;
	a->ops->add(a, CVG_ROW_QUARANTINED);
	a->quarantined_taken = true;
}

/* ----------------------------------------------------------------
 *		Moving the merged row to where it belongs
 * ----------------------------------------------------------------
 */

/*
 * Take the lock for quarantining the row, and locate the row again.  Returns true if another
 * transaction has changed or moved it since we found it, so that we must start over.
 */
static bool
lock_and_recheck(CvgArrival *a)
{
	CvgRowLocation location = a->location;
	uint64		version = a->found.version;
	const void *table = a->table;
	CvgFoundRow	quarantined;

	a->ops->lock_quarantine(a);
	cvg_row_locate(a);
	return a->location != location || a->table != table || a->found.version != version ||
		(location != CVG_ROW_ABSENT && a->ops->find(a, CVG_ROW_QUARANTINED, &quarantined));
}

/* Store the merged row in quarantine, because it violates a constraint. */
static void
quarantine(CvgArrival *a)
{
	a->ops->note_delete(a);
	a->ops->quarantine(a);
	a->ops->applied(a, true);
}

/*
 * Update the live row to the merged row, or move it into quarantine if that violates a constraint.
 * Returns false if the row must be found again.
 */
static bool
live_to_live(CvgArrival *a)
{
	Assert(a->location == CVG_ROW_LIVE && a->alive);
	switch (a->ops->update(a))
	{
		case CVG_WRITE_RETRY:
			return false;
		case CVG_WRITE_SKIPPED:
			return true;
		case CVG_WRITE_VIOLATES:
			if (lock_and_recheck(a) || a->ops->remove(a) == CVG_WRITE_RETRY)
				return false;
			quarantine(a);
			a->ops->wake(a, true, false);
			return true;
		case CVG_WRITE_OK:
			break;
	}
	a->ops->wake(a, true, true);
	a->ops->applied(a, false);
	return true;
}

/*
 * Delete the live row, and store the merged row as its tombstone.  Returns false if the row must be
 * found again.
 */
static bool
live_to_dead(CvgArrival *a)
{
	CvgWrite	result;
	CvgFoundRow	old;

	Assert(a->location == CVG_ROW_LIVE && !a->alive);
	a->ops->note_delete(a);
	result = a->ops->remove(a);
	if (result != CVG_WRITE_OK)
		return result == CVG_WRITE_SKIPPED;
	a->ops->wake(a, true, false);
	/* a tombstone may be left from before the row came back */
	while (a->ops->find(a, CVG_ROW_TOMBSTONE, &old))
		(void) a->ops->take(a, CVG_ROW_TOMBSTONE, &old);
	a->ops->bury(a);
	a->ops->applied(a, false);
	return true;
}

/* Remove the key's tombstones, and add them to the merge.  Returns false if there was none. */
static bool
take_tombstones(CvgArrival *a)
{
	CvgFoundRow	grave;
	bool		found = false;

	while (a->ops->find(a, CVG_ROW_TOMBSTONE, &grave))
	{
		found = true;
		if (a->ops->take(a, CVG_ROW_TOMBSTONE, &grave))
			a->ops->add(a, CVG_ROW_TOMBSTONE);
	}
	return found;
}

/*
 * Remove the tombstone or quarantined row that was found, in order to replace it.  Returns false if
 * it has changed meanwhile.
 */
static bool
take_found(CvgArrival *a)
{
	Assert(a->location == CVG_ROW_TOMBSTONE || a->location == CVG_ROW_QUARANTINED);
	if (a->location == CVG_ROW_QUARANTINED)
		a->ops->wake_contest(a);
	return a->ops->take(a, a->location, &a->found);
}

/*
 * Store the merged row as a tombstone, when there is no live row to delete.  Returns false if the
 * row must be found again.
 */
static bool
store_tombstone(CvgArrival *a)
{
	CvgFoundRow	live;

	Assert(a->location != CVG_ROW_LIVE && !a->alive);
	a->ops->note_delete(a);
	if (a->location != CVG_ROW_ABSENT && !take_found(a))
		return false;
	a->ops->bury(a);

	/*
	 * We have no lock on the key.  If a live row or another tombstone has appeared, take our
	 * tombstone back and merge again.
	 */
	if (a->ops->find(a, CVG_ROW_LIVE, &live) || a->ops->buried_twice(a))
	{
		(void) take_tombstones(a);
		return false;
	}
	a->ops->note_key(a);
	a->ops->applied(a, false);
	return true;
}

/*
 * Insert the merged row, which was absent or deleted and is alive now, or quarantine it if it
 * violates a constraint.  Returns false if the row must be found again.
 */
static bool
insert_merged(CvgArrival *a)
{
	CvgWrite	result = a->ops->insert(a);

	Assert(a->location == CVG_ROW_ABSENT || a->location == CVG_ROW_TOMBSTONE);
	if (result == CVG_WRITE_RETRY || (result == CVG_WRITE_VIOLATES && lock_and_recheck(a)))
		return false;
	if (result == CVG_WRITE_SKIPPED)
		return true;
	if (a->location == CVG_ROW_TOMBSTONE)
		(void) a->ops->take(a, CVG_ROW_TOMBSTONE, &a->found);
	if (result == CVG_WRITE_VIOLATES)
	{
		quarantine(a);
		return true;
	}

	/*
	 * The key is ours now.  A tombstone that was written since we looked for one must be merged
	 * into the row.  It need not be from whoever deleted the row: another delete replaces the
	 * tombstone that we have seen.
	 */
	if (a->ops->buried_since(a) && take_tombstones(a))
	{
		a->dug_up = true;
		return false;
	}
	a->ops->note_key(a);
	a->ops->wake(a, false, true);
	a->ops->applied(a, false);
	return true;
}

/* Put the merged row where it belongs.  Returns false if the row must be found and merged again. */
static bool
move_row(CvgArrival *a)
{
	if (a->location == CVG_ROW_LIVE)
		return a->alive ? live_to_live(a) : live_to_dead(a);
	if (!a->alive)
		return store_tombstone(a);
	if (a->location != CVG_ROW_QUARANTINED)
		return insert_merged(a);

	/* a quarantined row stays so until it is decided which rows get the unique values */
	if (!take_found(a))
		return false;
	a->ops->quarantine(a);
	a->ops->applied(a, false);
	return true;
}

/* ----------------------------------------------------------------
 *		Changes
 * ----------------------------------------------------------------
 */

/*
 * Does the row that was found include the change already?
 *
 * Usually the change's dot tells.  A change without one is included only if its whole clock is
 * covered.  The same holds for an insert, which may be an existing row that was logged again.
 */
static bool
is_applied_already(const CvgArrival *a)
{
	CvgOrder	order;

	if (a->dot != 0 && !a->is_insert)
		return cvg_rowstate_latest(a->found.state, a->origin) >= a->dot;
	order = cvg_rowstate_compare(a->change, a->found.state);

	/* if we had lost the row and inserted its key again, equal clocks may be those of two rows */
	if (order == CVG_EQUAL && cvg_rowstate_tenure(a->change) > cvg_rowstate_tenure(a->found.state))
		return false;
	return (order == CVG_EQUAL || order == CVG_BEFORE) &&
		(!cvg_rowstate_has_cells(a->found.state) ||
		 !cvg_row_facts_may_differ(a->found.state, a->change));
}

/*
 * Is the change a tombstone that was logged again after we had forgotten it?  Then whatever is here
 * now was written since, and the change must be ignored.  Call this after locating the row, since
 * the stable clock must be read after it.
 */
static bool
is_forgotten_delete(CvgArrival *a)
{
	return a->is_insert && cvg_rowstate_ever_deleted(a->change) &&
		!cvg_rowstate_alive(a->change, a->policy) &&
		(cvg_rowstate_covered(a->change, a->stable) ||
		 cvg_rowstate_covered(a->change, a->ops->stable(a)));
}

/* Turn the live row into a tombstone that is alive.  Returns false if it must be found again. */
static bool
discard_live(CvgArrival *a)
{
	CvgWrite	result;

	a->ops->merge(a);
	a->ops->note_delete(a);
	result = a->ops->remove(a);
	if (result != CVG_WRITE_OK)
		return result == CVG_WRITE_SKIPPED;
	a->ops->wake(a, true, false);
	a->ops->bury(a);
	return true;
}

/*
 * Apply a delete whose state is alive, which says that a quarantined row was discarded.  Discard it
 * here too, if it is quarantined here and nobody has written to it since.  Returns false if the row
 * must be found again.
 */
static bool
discard(CvgArrival *a)
{
	CvgOrder	order = cvg_rowstate_compare(a->found.state, a->change);

	Assert(a->is_delete);
	if (order != CVG_EQUAL && order != CVG_BEFORE)
		return true;
	if (a->location == CVG_ROW_LIVE && a->ops->discards_live != NULL && a->ops->discards_live(a))
		return discard_live(a);
	if (a->location != CVG_ROW_QUARANTINED)
		return true;
	a->ops->note_delete(a);
	if (!take_found(a))
		return false;
	a->ops->keep(a);
	a->ops->bury(a);
	return true;
}

/* Return the dot of the change of the CvgArrival at "arg".  A callback of CvgStamper. */
static CvgStamp
dot_of_change(void *arg)
{
	return ((CvgArrival *) arg)->dot;
}

/* Leave our clock as it is.  A callback of CvgStamper. */
static void
observe_nothing(void *arg, CvgStamp seen)
{
}

/*
 * Is the change just what its origin's delete makes of the state that the live row has here?  That
 * holds for nearly all deletes, and is found much faster than the merge of the two states.
 */
static bool
deletes_found(CvgArrival *a)
{
	CvgStamper	stamper = {a->origin, dot_of_change, observe_nothing, a};
	CvgBuf		deleted;
	bool		is_same;

	if (!a->is_delete || a->location != CVG_ROW_LIVE || a->dot == 0 ||
		cvg_rowstate_has_cells(a->found.state))
		return false;
	cvg_buf_init(&deleted);
	is_same = cvg_rowstate_write(&(CvgLocalWrite) {CVG_OP_DELETE}, a->found.state, &stamper,
								 &deleted) == CVG_OK &&
		cvg_slice_eq(cvg_buf_slice(&deleted), a->change);
	cvg_buf_free(&deleted);
	return is_same;
}

/* Make one attempt to apply the change.  Returns false if another attempt is needed. */
static bool
try_change(CvgArrival *a)
{
	cvg_row_locate(a);
	if (a->ops->is_taken != NULL && a->ops->is_taken(a))
		return true;
	a->follows = deletes_found(a);
	if (a->is_delete && !a->follows && cvg_rowstate_alive(a->change, a->policy))
		return discard(a);

	/*
	 * Skip a change that the row includes.  It is merged all the same if we have just inserted the
	 * row ourselves and then found a tombstone, or if its node has had other replica ids; merging a
	 * change twice is harmless.
	 */
	if ((!a->follows && !a->dug_up && is_applied_already(a) &&
		 (cvg_slice_eq(a->change, a->found.state) || !a->ops->had_other_ids(a))) ||
		is_forgotten_delete(a))
		return true;
	take_quarantined(a);
	a->ops->merge(a);
	if (a->alive && !a->quarantined_taken && a->ops->copies_instead != NULL &&
		a->ops->copies_instead(a))
		return true;
	if (a->lacks && !a->fetched)
	{
		/*
		 * The table and the shelves are searched separately, as are a row and a state that is kept
		 * outside.  A row that a local transaction moves in between is missed, and values only seem
		 * to be missing.  A fetched row may contain writes whose transactions we have not applied.
		 * Local writes would build on those without naming them as dependencies, so search again
		 * first.
		 */
		if ((a->location != CVG_ROW_LIVE || a->apart) && a->looks++ < MAX_LOOKS)
			return false;
		a->fetched = true;
		if (a->ops->fetch(a))
			return false;
	}
	if (!a->lacks || !a->alive || a->location == CVG_ROW_LIVE)
		return move_row(a);

	/* the peer lacks the values too, so it has deleted the row, and that delete is still to come */
	a->alive = false;
	a->ops->applied(a, false);
	return true;
}

bool
cvg_insert_replaces(CvgSlice insert, CvgSlice grave, CvgOnDelete policy)
{
	/* cvg_rowstate_knows(): does the first state contain everything that the second does? */
	return !cvg_slice_eq(insert, grave) && cvg_rowstate_knows(insert, grave) &&
		cvg_rowstate_alive(insert, policy);
}

void
cvg_change_apply(CvgArrival *a)
{
	while (!try_change(a))
		;
}

void
cvg_shelved_merge(CvgArrival *a, CvgRowLocation location)
{
	a->quarantined_taken = true;
	a->ops->add(a, location);
	do
	{
		cvg_row_locate(a);
		a->ops->merge(a);
	} while (!move_row(a));
}

bool
cvg_shelved_settle(CvgArrival *a, CvgRowLocation location, const CvgFoundRow *shelved)
{
	cvg_row_locate(a);
	if (a->location != CVG_ROW_LIVE && a->location != CVG_ROW_TOMBSTONE)
		return false;
	if (take_to_merge(a, location, shelved))
		cvg_shelved_merge(a, location);
	return true;
}

bool
cvg_row_displace(CvgArrival *a, uint64 version)
{
	CvgFoundRow	twin;
	CvgWrite	result;

	/* if another row of this key is quarantined, merge the two first */
	if (a->ops->find(a, CVG_ROW_QUARANTINED, &twin) &&
		cvg_shelved_settle(a, CVG_ROW_QUARANTINED, &twin))
		return false;
	if (!a->ops->find(a, CVG_ROW_LIVE, &a->found) || a->found.version != version)
		return false;
	a->location = CVG_ROW_LIVE;
	a->ops->keep(a);
	result = a->ops->remove(a);
	if (result != CVG_WRITE_OK)
		return result == CVG_WRITE_SKIPPED;
	quarantine(a);
	a->ops->wake(a, true, false);
	return true;
}

bool
cvg_row_release(CvgArrival *a)
{
	CvgFoundRow	other;
	CvgWrite	result;

	if (!a->ops->find(a, CVG_ROW_QUARANTINED, &a->found))
		return false;
	if (a->ops->find(a, CVG_ROW_LIVE, &other))
		return true;			/* the next change merges them */
	a->location = CVG_ROW_QUARANTINED;
	a->ops->keep(a);
	result = a->ops->insert(a);
	if (result != CVG_WRITE_OK)
		return result == CVG_WRITE_SKIPPED;
	(void) a->ops->take(a, CVG_ROW_QUARANTINED, &a->found);

	/* we hold the key now, but a local transaction may have inserted and deleted it before */
	if (!a->ops->find(a, CVG_ROW_TOMBSTONE, &other))
		return true;
	(void) cvg_shelved_settle(a, CVG_ROW_TOMBSTONE, &other);
	return false;
}

/* ----------------------------------------------------------------
 *		Local inserts
 * ----------------------------------------------------------------
 */

/*
 * Remove the tombstone of an inserted row's key, if there is one.  If the row's state does not
 * include the tombstone yet, write the row again over it.
 */
static void
settle_tombstone(CvgLocalInsert *i)
{
	bool		known = false;

	if (!cvg_rowstate_ever_deleted(i->state) && !i->ops->delete_possible(i))
		return;
	do
	{
		if (!i->ops->find_tombstone(i, &known))
			return;
		known = known || cvg_rowstate_knows(i->state, i->found);
		if (!known && !i->ops->is_there(i))
			return;				/* this transaction has deleted the row again */
	} while (!i->ops->take_tombstone(i));
	if (!known)
		i->ops->write_over(i, i->found);
}

CvgStatus
cvg_inserted_settle(CvgLocalInsert *i)
{
	CvgStatus	status;
	CvgBuf		both;

	settle_tombstone(i);

	/* leave the quarantined row where it is: whoever put it there, or changes it, merges the two */
	if (!i->ops->find_quarantined(i) || !i->ops->is_there(i))
		return CVG_OK;
	cvg_buf_init(&both);
	status = cvg_rowstate_merge(i->state, i->found, &both);
	if (status == CVG_OK)
		i->ops->write_over(i, cvg_buf_slice(&both));
	cvg_buf_free(&both);
	return status;
}
