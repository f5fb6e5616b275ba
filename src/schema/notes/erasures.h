/*-------------------------------------------------------------------------
 *
 * erasures.h
 *	  Removing the copies of a row's old values on all nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NOTES_ERASURES_H
#define CVG_NOTES_ERASURES_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/shmem.h"
#include "schema/notes/note_kinds.h"

/* What an erasure has done on this node. */
typedef struct CvgErased
{
	int64		copies;			/* that were removed */
	int64		unrecognized;	/* records and shelved rows that may be the row's, and stay */
	bool		left_merged;	/* its state has values of a strategy */
	bool		left_packed;	/* its tombstone is in a pack, and is left to the manager */
	bool		left_set_aside; /* the table has changes that were set aside */
	List	   *duplicates;		/* the keys (String) of those that stay */
} CvgErased;

/*
 * Erase the rows of a table that have the values of the jsonb object "key", here and on all nodes.
 * "row" is what a lookup of that key has found, or empty.
 */
extern CvgErased cvg_erase(Oid rootid, Datum key, const CvgFetchAnswer *row);

/*
 * Delete and erase the rows that a restored office has of these lost erasures (CvgNote *).  The
 * lost notes would not do: a command may yet hide the tombstones from them, and branches have seen
 * them.
 */
extern void cvg_erase_restored_rows(List *notes);

/* The CvgNoteHandler for a CVG_NOTE_ERASURE. */
extern const char *cvg_erasure_arrived(const CvgNote *note);

/* Repeat some unfinished erasures.  The manager calls this, outside a transaction. */
extern void cvg_erasures_finish(CvgDb *db);

#endif							/* CVG_NOTES_ERASURES_H */
