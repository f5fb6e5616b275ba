/*-------------------------------------------------------------------------
 *
 * arrival.h
 *	  Where a row goes when a change is applied to it, or when its key is inserted here.
 *
 * This file decides, and tables of callbacks do the reading and writing.  The server's are in
 * replication/apply/apply_row.c and replication/capture/capture.c.
 *
 * A change may have only some columns.  If neither side has the others, the whole row is *fetched*
 * from the peer.  A row is *logged again* for nodes that have lost it: as an insert with its
 * present state, even if it is a tombstone.  A tombstone that the stable clock covers counts as
 * absent, even if it is still stored.
 *
 * A row is in one of four locations: live in its table, among the tombstones, in quarantine, or
 * absent.  A change is applied by merging its state into the row's, wherever that is.  The merge
 * says whose value of each unit is current, and the merged state says whether the row is alive.
 * Then the row is put where it belongs.  A change that has arrived before, by whatever way, finds
 * its dot covered and does nothing.
 *
 * Concurrency.  Local transactions write the same rows.  A step that finds the row changed starts
 * over; either it has written nothing yet, or what it wrote becomes a further input of the merge.
 * After writing a tombstone without holding a live row we look for a live row again, and after an
 * insert for a tombstone.
 *
 * Crashes.  All of this happens in the transaction that records the change as applied.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ARRIVAL_H
#define CVG_CORE_ROW_ARRIVAL_H

#include "core/row/rowstate.h"

/* Where a row is on a node. */
typedef enum CvgRowLocation
{
	CVG_ROW_ABSENT, CVG_ROW_LIVE, CVG_ROW_TOMBSTONE, CVG_ROW_QUARANTINED
} CvgRowLocation;

/* What to do with the value of a CRDT column when another value or a delta arrives. */
typedef enum CvgFolding
{
	CVG_FOLD_KEEP,				/* keep ours */
	CVG_FOLD_MERGE,				/* merge the two */
	CVG_FOLD_TAKE,				/* take the other one */
	CVG_FOLD_UNKNOWN			/* neither has all that the merged clock covers */
} CvgFolding;

/*
 * Decide how to combine our value of a CRDT column with another whole value.  A value is "known" if
 * it includes all writes that its row state covers.  "order" compares our row clock with the other.
 */
static inline CvgFolding
cvg_fold_whole(bool known, bool other_known, CvgOrder order)
{
	if (known && other_known)
		return CVG_FOLD_MERGE;
	if (other_known && (order == CVG_BEFORE || order == CVG_EQUAL))
		return CVG_FOLD_TAKE;
	return known && (order == CVG_AFTER || order == CVG_EQUAL) ? CVG_FOLD_KEEP : CVG_FOLD_UNKNOWN;
}

/*
 * Decide how to combine our value of a CRDT column with a delta, which has only what is new.  It
 * can be merged only into a value that has its *base*, the value that it was computed from.  "here"
 * is our row state and "change" that of the change; "order" compares their clocks.  "origin" and
 * "back" are from the change, and identify the base (cvg_rowstate_has_base()).
 */
static inline CvgFolding
cvg_fold_delta(CvgSlice here, CvgSlice change, CvgSlice origin, CvgStamp back, CvgOrder order)
{
	if (order == CVG_AFTER || order == CVG_EQUAL)
		return CVG_FOLD_KEEP;
	return cvg_rowstate_has_base(here, change, cvg_rowstate_writer(change, origin), back) ?
		CVG_FOLD_MERGE :
		CVG_FOLD_UNKNOWN;
}

/* ---- applying a change ---- */

/* The result of writing a row. */
typedef enum CvgWrite
{
	CVG_WRITE_OK,
	CVG_WRITE_RETRY,			/* somebody has changed or inserted the row: find it again */
	CVG_WRITE_SKIPPED,			/* a trigger of the user suppressed it */
	CVG_WRITE_VIOLATES			/* it violates a constraint; nothing was written */
} CvgWrite;

/* A row as it was found.  Every write to it changes the version. */
typedef struct CvgFoundRow
{
	CvgSlice	state;
	uint64		version;
} CvgFoundRow;

typedef struct CvgArrival CvgArrival;

/*
 * The storage, implemented by the server and by the simulator.  Each call may wait for other
 * transactions.
 */
typedef struct CvgArrivalOps
{
	/*
	 * Find the key's row in a location, waiting for whoever writes it; false if it is not there.  A
	 * search for the live row sets a->table.
	 */
	bool		(*find) (CvgArrival *a, CvgRowLocation location, CvgFoundRow *out);

	/* Remove a tombstone or quarantined row; false if it has changed since it was found. */
	bool		(*take) (CvgArrival *a, CvgRowLocation location, const CvgFoundRow *row);

	/* Add the row that was last found in this location to the inputs of the merge. */
	void		(*add) (CvgArrival *a, CvgRowLocation location);

	/* Keep others from quarantining the table's rows until the transaction ends. */
	void		(*lock_quarantine) (CvgArrival *a);

	/* Merge the change and all added rows into the row found; set a->alive and a->lacks. */
	void		(*merge) (CvgArrival *a);

	/* Ask the peer for the whole row, to be merged; false if it has none. */
	bool		(*fetch) (CvgArrival *a);

	/* Write the merged row into the table, or remove the live row that was found. */
	CvgWrite	(*insert) (CvgArrival *a);
	CvgWrite	(*update) (CvgArrival *a);
	CvgWrite	(*remove) (CvgArrival *a);

	/* Store the merged row, which is nowhere else by now, as a tombstone or in quarantine. */
	void		(*bury) (CvgArrival *a);
	void		(*quarantine) (CvgArrival *a);

	/* Use the row that was found as the merged row, unchanged. */
	void		(*keep) (CvgArrival *a);

	/*
	 * Before the commit, reconsider the quarantined rows that want this row's unique values: its
	 * old ones if "had", and its new ones if "has".
	 */
	void		(*wake) (CvgArrival *a, bool had, bool has);

	/*
	 * The quarantined row that was found is about to change or go.  Before the commit, reconsider
	 * the rows that compete with it for unique values: it may have been part of a cycle among them
	 * (claims.h).
	 */
	void		(*wake_contest) (CvgArrival *a);

	/* Before the commit, check whether a row with this absent key was quarantined meanwhile. */
	void		(*note_key) (CvgArrival *a);

	/* Announce that a tombstone is about to be written, so that others look for it. */
	void		(*note_delete) (CvgArrival *a);

	/* May somebody have written a tombstone since the live row was looked for? */
	bool		(*buried_since) (CvgArrival *a);

	/* Has another transaction written a tombstone for the key too?  Waits for its end. */
	bool		(*buried_twice) (CvgArrival *a);

	/* Return the current stable clock. */
	CvgSlice	(*stable) (CvgArrival *a);

	/* Has the node that made the change had other replica ids? */
	bool		(*had_other_ids) (CvgArrival *a);

	/*
	 * Does this discard also remove a row that is visible here?  That is so at a branch, which may
	 * lack the row's duplicate, if an office has made it.  May be NULL.
	 */
	bool		(*discards_live) (CvgArrival *a);

	/*
	 * After a merge whose result is alive: is the change left out, since it is a tombstone without
	 * values, and the row will be copied instead?  That is so at a branch.  May be NULL.
	 */
	bool		(*copies_instead) (CvgArrival *a);

	/*
	 * After locating the row: is the change left out, since its row has gone to another table with
	 * a partition?  This may locate the row again.  May be NULL.
	 */
	bool		(*is_taken) (CvgArrival *a);

	/*
	 * Is the quarantined row that was just taken left out, since the row that was found has
	 * replaced it (replacements.h)?  May be NULL.
	 */
	bool		(*was_replaced) (CvgArrival *a);

	/*
	 * Report that the change was applied.  "refused" says that it has sent the row into quarantine.
	 */
	void		(*applied) (CvgArrival *a, bool refused);
} CvgArrivalOps;

/* A change that is being applied to one row. */
struct CvgArrival
{
	const CvgArrivalOps *ops;

	/* the change */
	bool		is_insert;
	bool		is_delete;
	CvgSlice	change;			/* its row state */
	bool		may_be_restored;	/* it may be a row whose delete its sender has lost */
	CvgSlice	origin;			/* the replica id from whose log it comes */
	CvgStamp	dot;			/* the origin's timestamp in that state; 0 if the change was written
								 * under another replica id, or comes from a dump */
	CvgOnDelete policy;
	CvgSlice	stable;			/* the stable clock; a tombstone that it covers counts as absent */
	bool		apart;			/* the states of live rows are outside of the table */

	/* the row here */
	CvgRowLocation location;
	CvgFoundRow	found;			/* unless it is absent */
	const void *table;			/* where it is or would be; a partition may be attached meanwhile */
	int			looks;			/* searches that were repeated because values were missing */
	bool		quarantined_taken;	/* a row taken from the quarantine is among the inputs */
	bool		fetched;		/* the peer has been asked for the whole row */
	bool		follows;		/* the change is a delete of this very state, so it is also the
								 * merged state; a merge that has no other input may rely on that */
	bool		dug_up;			/* a tombstone has appeared for the row that we inserted */

	/* the result of the merge */
	bool		alive;			/* the merged row is not deleted */
	bool		lacks;			/* it needs values that neither side has */
};

/*
 * Does the merged row need the column values that are missing?  they_merge says that CRDT values
 * are among them.
 *
 * A live row does.  A dead one needs CRDT values, since a local insert continues from them.  It
 * also needs its values when it is being deleted: this peer has them, while the node whose
 * concurrent write brings the row back may never have seen them.
 */
static inline bool
cvg_needs_values(const CvgArrival *a, bool they_merge)
{
	return a->alive || they_merge || a->is_delete;
}

/* Apply a change to its row.  Set a->ops and the fields about the change; the rest must be zero. */
extern void cvg_change_apply(CvgArrival *a);

/*
 * Does the tombstone with the state "grave" add nothing to an insert that has all columns?  Then
 * the tombstone may be removed beforehand, and the key treated as absent.  Do that only where
 * removing it locks nothing, or a local insert could deadlock with us.
 */
extern bool cvg_insert_replaces(CvgSlice insert, CvgSlice grave, CvgOnDelete policy);

/*
 * Merge two rows of one key into one, as for two inserts of the key.  Returns false if "shelved"
 * turns out to be the only one.
 *
 * A key gets into two locations when a local transaction inserts it, and perhaps deletes it again.
 * "shelved" was found in "location", and serves as the change.  It is a quarantined row to be
 * merged into the live row or tombstone, or a tombstone to be merged into the live row.
 */
extern bool cvg_shelved_settle(CvgArrival *a, CvgRowLocation location, const CvgFoundRow *shelved);

/*
 * Merge a row that the caller has taken from the shelf "location" into whatever else exists under
 * its key, and put the result where it belongs.
 */
extern void cvg_shelved_merge(CvgArrival *a, CvgRowLocation location);

/*
 * Move a live row into quarantine.  Returns false if it no longer has this version, or something
 * else has changed meanwhile.  This is not a write: the row itself serves as the change.
 */
extern bool cvg_row_displace(CvgArrival *a, uint64 version);

/*
 * Move a quarantined row back into its table.  Returns false if something has changed meanwhile, or
 * the row cannot be inserted.  This is not a write: the row itself serves as the change.
 */
extern bool cvg_row_release(CvgArrival *a);

/*
 * Find the key's row, and set a->location and a->found.  A forgotten tombstone is removed on the
 * way.
 */
extern void cvg_row_locate(CvgArrival *a);

/* ---- a local insert ---- */

typedef struct CvgLocalInsert CvgLocalInsert;

/* The storage as a local insert needs it, implemented by the server and by the simulator. */
typedef struct CvgLocalInsertOps
{
	/* May a tombstone have been written since the insert looked for one? */
	bool		(*delete_possible) (CvgLocalInsert *i);

	/*
	 * Set i->found to the state of the key's tombstone; false if there is none that still counts.
	 * *known says whether it is the one that the insert saw.
	 */
	bool		(*find_tombstone) (CvgLocalInsert *i, bool *known);

	/* Remove that tombstone; false if it has changed meanwhile. */
	bool		(*take_tombstone) (CvgLocalInsert *i);

	/* Set i->found to the state of the key's quarantined row; false if there is none. */
	bool		(*find_quarantined) (CvgLocalInsert *i);

	/* Is the row still there, as this transaction has inserted it or changed it since? */
	bool		(*is_there) (CvgLocalInsert *i);

	/* Write the row again, as a successor of the state "old" and the values found; set i->state. */
	void		(*write_over) (CvgLocalInsert *i, CvgSlice old);
} CvgLocalInsertOps;

/* A row that a local transaction has just inserted. */
struct CvgLocalInsert
{
	const CvgLocalInsertOps *ops;
	CvgSlice	state;			/* its row state */
	CvgSlice	found;			/* the state of a tombstone or quarantined row of its key */
};

/*
 * Reconcile an inserted row with any tombstone or quarantined row of its key.  Fails only if their
 * states cannot be merged.
 *
 * By now we hold the key, but a delete may have been in progress when the insert looked for a
 * tombstone, and a quarantined row is in no index of the table.  The new row is written over both,
 * since it is what the user has now, and to other nodes they are all one row.
 */
extern CvgStatus cvg_inserted_settle(CvgLocalInsert *i);

#endif							/* CVG_CORE_ROW_ARRIVAL_H */
