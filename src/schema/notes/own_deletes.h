/*-------------------------------------------------------------------------
 *
 * own_deletes.h
 *	  Keeping this node's deletes when another node has changed a table's key or options without it.
 *
 * The table is locked, and "relid" is its root.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NOTES_OWN_DELETES_H
#define CVG_NOTES_OWN_DELETES_H

#include "node/compat.h"

#include "storage/tombstone/tombstone.h"

/*
 * Remember, for this transaction, whether this node is among the "excused" members of a note about
 * the table.  Needs no lock.
 */
extern void cvg_note_excused(Oid relid, const char *excused);

/* Was this node excused, according to a note that this transaction has applied? */
extern bool cvg_was_excused(Oid relid);

/*
 * Before the change: if this node was excused, return copies (CvgShelved) of the tombstones that it
 * has written.  Otherwise return those that a branch has recorded as refused.
 */
extern List *cvg_own_deletes(Oid relid);

/* Likewise, excused or not, for the tombstones that it has written after a timestamp. */
extern List *cvg_own_deletes_after(Oid relid, CvgStamp after);

/*
 * After the change: delete the rows of these tombstones again on all nodes, under the new
 * key, except where a row has that key here.  Those that were refused are only stored again.
 */
extern void cvg_own_deletes_repeat(Oid relid, List *tombstones);

/* Return those of cvg_own_deletes() whose rows the other nodes have, and have not deleted too. */
extern List *cvg_own_deletes_of_others(Oid relid);

/* Store one of those tombstones again, with a value for a column that is being added. */
extern void cvg_own_delete_set(Relation relation, const CvgShelved *tombstone, AttrNumber attnum,
							   Datum value);

#endif							/* CVG_NOTES_OWN_DELETES_H */
