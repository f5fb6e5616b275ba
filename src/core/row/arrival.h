/*-------------------------------------------------------------------------
 *
 * arrival.h
 *	  Where a row goes when a change comes to it, or when its key is inserted here.
 *
 * A row is in one of four places: live in its table, among the tombstones,
 * in the quarantine, or absent.  A change is applied by merging its state
 * into the row's, wherever that is; the merge says for each unit whose value
 * is current, and the merged state says whether the row is alive.  Then the
 * row is put where it belongs.  Nothing else is decided here: a change that
 * came before, or by another way, finds its dot covered and does nothing.
 *
 * Concurrency.  Local transactions write the same rows.  Every step that
 * finds the row changed since it was looked at starts over; nothing has been
 * written then, or what has been written is taken along as a further input.  A
 * tombstone written without holding a live row is followed by another look for
 * a live row, and an insert by another look for a tombstone, if there can be one.
 *
 * Crash.  All of it is one transaction with the entry's progress.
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

/*
 * Is a change in the row already?  dot: the stamp that the entry's origin has in its state; 0 for an entry that was
 * moved to a new incarnation, and rows of a loaded dump.  These are covered when all of their dots are, and so is an
 * insert, which may be a row that is said again.
 */
static inline bool
cvg_change_is_here(CvgSlice here, CvgSlice change, bool insert, CvgSlice origin, CvgStamp dot)
{
	CvgOrder	order;

	if (dot != 0 && !insert)
		return cvg_rowstate_latest(here, origin) >= dot;
	order = cvg_rowstate_compare(change, here);
	return order == CVG_EQUAL || order == CVG_BEFORE;
}

/* What a value that merges by its type becomes when another one comes. */
typedef enum CvgFolding
{
	CVG_FOLD_KEEP,
	CVG_FOLD_MERGE,				/* of both */
	CVG_FOLD_TAKE,				/* the other one */
	CVG_FOLD_UNKNOWN			/* less than the row's clock says */
} CvgFolding;

/* known: each is all that its state's clock says.  order: of the row's clock and the other one. */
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
	return cvg_rowstate_has_base(here, change, cvg_rowstate_writer(change, origin), back) ? CVG_FOLD_MERGE : CVG_FOLD_UNKNOWN;
}

/* ---- the course of a change ---- */

/* What came of writing a row. */
typedef enum CvgWrite
{
	CVG_WRITE_OK,
	CVG_WRITE_RETRY,			/* somebody changed the row, or made one: find again */
	CVG_WRITE_SKIPPED,			/* a trigger of the user suppressed it */
	CVG_WRITE_VIOLATES			/* a constraint; nothing was written */
} CvgWrite;

/* A row where it was found; whoever writes it makes another version. */
typedef struct CvgFound
{
	CvgSlice	state;
	uint64		version;
} CvgFound;

typedef struct CvgArrival CvgArrival;

/* What the server does with its tables, and the simulator with its own.  Each may wait for other transactions. */
typedef struct CvgArrivalOps
{
	/* The row of the key in a place; waits for whoever is writing it.  The live one sets "table". */
	bool		(*find) (CvgArrival *a, CvgRowPlace place, CvgFound *out);

	/* Take a tombstone or quarantined row away; false if it has changed. */
	bool		(*take) (CvgArrival *a, CvgRowPlace place, const CvgFound *row);

	/* What was found there last is merged, too. */
	void		(*add) (CvgArrival *a, CvgRowPlace place);

	/* Nobody else quarantines rows of the table until the transaction ends. */
	void		(*lock_quarantine) (CvgArrival *a);

	/* Merge all that has come with "here"; sets alive and lacks. */
	void		(*merge) (CvgArrival *a);

	/* Ask the peer for the whole row, to be merged; false if it has none. */
	bool		(*fetch) (CvgArrival *a);

	/* Of the live row that was found; insert and update write the merged one. */
	CvgWrite	(*insert) (CvgArrival *a);
	CvgWrite	(*update) (CvgArrival *a);
	CvgWrite	(*remove) (CvgArrival *a);

	/* The merged row becomes a tombstone, or is quarantined; it is nowhere else any more. */
	void		(*bury) (CvgArrival *a);
	void		(*quarantine) (CvgArrival *a);

	/* What was found counts as the merged row, as it is. */
	void		(*keep) (CvgArrival *a);

	/* Rows that want what the live row had, or has now, are looked at before the commit. */
	void		(*wake) (CvgArrival *a, bool had, bool has);

	/* The key was nowhere; a row of it that is quarantined meanwhile is looked at before the commit. */
	void		(*note_key) (CvgArrival *a);

	/* A tombstone is about to be written: others have to look for it. */
	void		(*note_delete) (CvgArrival *a);

	/* May somebody have written one since the live row was looked for? */
	bool		(*buried_since) (CvgArrival *a);

	/* Is there one of the key by another transaction?  Waits for that. */
	bool		(*buried_twice) (CvgArrival *a);

	/* What is stable now. */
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
	CvgStamp	dot;			/* cvg_change_is_here() */
	CvgOnDelete policy;
	CvgSlice	stable;			/* a tombstone that it covers counts as absent */
	bool		apart;			/* the states of live rows are outside of the table */

	/* the row here */
	CvgRowPlace place;
	CvgFound	found;			/* if it is anywhere */
	const void *table;			/* that it is in, or would be: a partition may be attached */
	int			looks;			/* searches that have missed it */
	bool		quarantined_taken;	/* what is merged was in the quarantine */
	bool		fetched;
	bool		dug_up;			/* a tombstone met the row that we inserted */

	/* both merged */
	bool		alive;
	bool		lacks;			/* values that it needs are not known */
};

/* Apply a change; the rest of the struct is zero. */
extern void cvg_change_apply(CvgArrival *a);

/*
 * A key is in two places, because a local transaction has inserted it and perhaps deleted it again.  Merge
 * the quarantined row into the live row or tombstone, or the tombstone into the live row, like two inserts of
 * one key.  "shelved" was found in "place", and serves as the change.  False if there is no other row.
 */
extern bool cvg_shelved_settle(CvgArrival *a, CvgRowPlace place, const CvgFound *shelved);

/* Like cvg_shelved_settle(), for a row that was already taken from "place". */
extern void cvg_shelved_merge(CvgArrival *a, CvgRowPlace place);

/*
 * Move a row from the table to the quarantine, or back; false if something changed meanwhile.  This is not a
 * write: the row itself serves as the change.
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

	/* One that still counts, in "found"; *known: it is the one that the insert has found.  Take it away. */
	bool		(*find_tombstone) (CvgInserted *i, bool *known);
	bool		(*take_tombstone) (CvgInserted *i);

	/* A quarantined row of the key, in "found". */
	bool		(*find_quarantined) (CvgInserted *i);

	/* Is the row still there, as this transaction has inserted it or changed it since? */
	bool		(*is_there) (CvgInserted *i);

	/* Write it anew over another state, and what was found; sets "state". */
	void		(*write_over) (CvgInserted *i, CvgSlice old);
} CvgInsertedOps;

struct CvgInserted
{
	const CvgInsertedOps *ops;
	CvgSlice	state;			/* of the row */
	CvgSlice	found;
};

/*
 * Reconcile an inserted row with what else exists under its key.  By now we hold the key, but a delete may have
 * been in progress when the insert looked for a tombstone, and a quarantined row is in no index of the table.
 * The new row is written over both, since it is what the user has now, and to other nodes they are all one row.
 */
extern CvgStatus cvg_inserted_settle(CvgInserted *i);

#endif							/* CVG_CORE_ROW_ARRIVAL_H */
