/*-------------------------------------------------------------------------
 *
 * arrival.h
 *	  Where a row goes when a change comes to it, or when its key is inserted here.
 *
 * A row is in one of four places: live in its table, among the tombstones, in quarantine, or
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
 * Crashes.  All of it happens in the transaction that records the entry's progress.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ARRIVAL_H
#define CVG_CORE_ROW_ARRIVAL_H

#include "core/row/rowstate.h"

/* Where a row is on a node. */
typedef enum CvgRowPlace
{
	CVG_ROW_ABSENT, CVG_ROW_LIVE, CVG_ROW_TOMBSTONE, CVG_ROW_QUARANTINED
} CvgRowPlace;

/* What to do with a value that merges by its type when another one arrives. */
typedef enum CvgFolding
{
	CVG_FOLD_KEEP,
	CVG_FOLD_MERGE,				/* merge the two */
	CVG_FOLD_TAKE,				/* take the other one */
	CVG_FOLD_UNKNOWN			/* neither has all that the merged clock covers */
} CvgFolding;

/*
 * A value is known if it has all that its state's clock covers.  order compares our clock with the
 * other.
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

/* A delta may be merged only into a value that has its base. */
static inline CvgFolding
cvg_fold_delta(CvgSlice here, CvgSlice change, CvgSlice origin, CvgStamp back, CvgOrder order)
{
	if (order == CVG_AFTER || order == CVG_EQUAL)
		return CVG_FOLD_KEEP;
	return cvg_rowstate_has_base(here, change, cvg_rowstate_writer(change, origin), back) ?
		CVG_FOLD_MERGE :
		CVG_FOLD_UNKNOWN;
}

/* ---- the course of a change ---- */

/* The result of writing a row. */
typedef enum CvgWrite
{
	CVG_WRITE_OK,
	CVG_WRITE_RETRY,			/* somebody changed the row, or made one: find again */
	CVG_WRITE_SKIPPED,			/* a trigger of the user suppressed it */
	CVG_WRITE_VIOLATES			/* a constraint; nothing was written */
} CvgWrite;

/* A row as it was found.  Every write to it changes the version. */
typedef struct CvgFound
{
	CvgSlice	state;
	uint64		version;
} CvgFound;

typedef struct CvgArrival CvgArrival;

/*
 * The storage, implemented by the server and by the simulator.  Each call may wait for other
 * transactions.
 */
typedef struct CvgArrivalOps
{
	/*
	 * Find the key's row in a place, waiting for whoever writes it.  A search for the live row sets
	 * "table".
	 */
	bool		(*find) (CvgArrival *a, CvgRowPlace place, CvgFound *out);

	/* Take a tombstone or quarantined row away; false if it has changed. */
	bool		(*take) (CvgArrival *a, CvgRowPlace place, const CvgFound *row);

	/* Add the row last found in that place to what is merged. */
	void		(*add) (CvgArrival *a, CvgRowPlace place);

	/* Keep others from quarantining the table's rows until the transaction ends. */
	void		(*lock_quarantine) (CvgArrival *a);

	/* Merge the change and all that was added into the row found; sets alive and lacks. */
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

	/* Before the commit, look at the rows that want the live row's old or new values. */
	void		(*wake) (CvgArrival *a, bool had, bool has);

	/*
	 * The quarantined row that was found is about to change or go.  Before the commit, look at the
	 * contest that it was in: it may have closed a circle there (claims.h).
	 */
	void		(*wake_contest) (CvgArrival *a);

	/*
	 * The key was absent.  Before the commit, look whether a row with it has been quarantined
	 * meanwhile.
	 */
	void		(*note_key) (CvgArrival *a);

	/* A tombstone is about to be written: others have to look for it. */
	void		(*note_delete) (CvgArrival *a);

	/* May somebody have written one since the live row was looked for? */
	bool		(*buried_since) (CvgArrival *a);

	/* Has another transaction written a tombstone for the key?  Waits for it. */
	bool		(*buried_twice) (CvgArrival *a);

	/* The current stable clock. */
	CvgSlice	(*stable) (CvgArrival *a);

	/* Has the origin of the change had other replica ids? */
	bool		(*has_other_lives) (CvgArrival *a);

	/* The change was applied; refused: its row is not visible. */
	void		(*applied) (CvgArrival *a, bool refused);
} CvgArrivalOps;

struct CvgArrival
{
	const CvgArrivalOps *ops;

	/* the change */
	bool		is_insert;
	bool		is_delete;
	CvgSlice	change;			/* its state */
	CvgSlice	origin;
	CvgStamp	dot;			/* the origin's stamp in it; 0 in a moved entry, or a loaded dump */
	CvgOnDelete policy;
	CvgSlice	stable;			/* a tombstone that it covers counts as absent */
	bool		apart;			/* the states of live rows are outside of the table */

	/* the row here */
	CvgRowPlace place;
	CvgFound	found;			/* if it is anywhere */
	const void *table;			/* where it is or would be; a partition may be attached meanwhile */
	int			looks;			/* searches that have missed it */
	bool		quarantined_taken;	/* what is merged was in the quarantine */
	bool		fetched;
	bool		dug_up;			/* a tombstone met the row that we inserted */

	/* both merged */
	bool		alive;
	bool		lacks;			/* values that it needs are not known */
};

/*
 * Does a merged row need the values that it has not got?  A dead one does if they merge, since a
 * local insert goes on from them.  It also does when it is being deleted: this peer has them, while
 * the one whose concurrent write brings the row back may never have seen them.
 */
static inline bool
cvg_needs_values(const CvgArrival *a, bool they_merge)
{
	return a->alive || they_merge || a->is_delete;
}

/* Apply a change.  All fields but those of the change must be zero. */
extern void cvg_change_apply(CvgArrival *a);

/*
 * Does a tombstone add nothing to an insert that has all columns?  Then it may be taken away
 * beforehand, and the key treated as absent.  Do that only where taking it locks nothing, or a
 * local insert could deadlock with us.
 */
extern bool cvg_insert_replaces(CvgSlice insert, CvgSlice grave, CvgOnDelete policy);

/*
 * A key is in two places, because a local transaction has inserted it and perhaps deleted it again.
 * Merge the quarantined row into the live row or tombstone, or the tombstone into the live row,
 * like two inserts of one key.  "shelved" was found in "place", and serves as the change.  False if
 * there is no other row.
 */
extern bool cvg_shelved_settle(CvgArrival *a, CvgRowPlace place, const CvgFound *shelved);

/* Like cvg_shelved_settle(), for a row that was already taken from "place". */
extern void cvg_shelved_merge(CvgArrival *a, CvgRowPlace place);

/*
 * Move a row from the table to the quarantine, or back; false if something changed meanwhile.  This
 * is not a write: the row itself serves as the change.
 */
extern bool cvg_row_displace(CvgArrival *a, uint64 version);
extern bool cvg_row_release(CvgArrival *a);

/* Find the row, and set "place" and "found". */
extern void cvg_row_locate(CvgArrival *a);

/* ---- a local insert ---- */

typedef struct CvgInserted CvgInserted;

typedef struct CvgInsertedOps
{
	/* May a tombstone have been written since the insert looked for one? */
	bool		(*delete_possible) (CvgInserted *i);

	/*
	 * Set "found" to a tombstone that still counts (*known: the one that the insert saw); and take
	 * it away.
	 */
	bool		(*find_tombstone) (CvgInserted *i, bool *known);
	bool		(*take_tombstone) (CvgInserted *i);

	/* Set "found" to the key's quarantined row. */
	bool		(*find_quarantined) (CvgInserted *i);

	/* Is the row still there, as this transaction has inserted it or changed it since? */
	bool		(*is_there) (CvgInserted *i);

	/* Write the row again, over another state and the values found; sets "state". */
	void		(*write_over) (CvgInserted *i, CvgSlice old);
} CvgInsertedOps;

struct CvgInserted
{
	const CvgInsertedOps *ops;
	CvgSlice	state;			/* of the row */
	CvgSlice	found;
};

/*
 * Reconcile an inserted row with what else exists under its key.  By now we hold the key, but a
 * delete may have been in progress when the insert looked for a tombstone, and a quarantined row is
 * in no index of the table.  The new row is written over both, since it is what the user has now,
 * and to other nodes they are all one row.
 */
extern CvgStatus cvg_inserted_settle(CvgInserted *i);

#endif							/* CVG_CORE_ROW_ARRIVAL_H */
