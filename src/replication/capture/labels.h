/*-------------------------------------------------------------------------
 *
 * labels.h
 *	  Giving rows their labels, on the node that writes them.
 *
 * core/log/label.h says what a label is, and storage/table/label_sources.h where it comes from.
 * labels.c has the triggers, and relabel.c writes rows again whose label has become outdated.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_LABELS_H
#define CVG_CAPTURE_LABELS_H

#include "node/compat.h"

#include "storage/rows/label_parents.h"

/* --- labels.c --- */

/* Do what the trigger does for a row that is about to be inserted.  The slot must be virtual. */
extern void cvg_label_inserted(Relation rel, TupleTableSlot *row);

/* --- relabel.c --- */

/* Have a late row computed again after the statement, and if need be before the commit. */
extern void cvg_relabel_late(Relation rel, TupleTableSlot *row);

/* May rows of this relation be waiting for that? */
extern bool cvg_has_late_rows(Relation rel);

/* Have the children of a row follow it if its owner or reader changes.  "after" may be NULL. */
extern void cvg_relabel_children(Relation rel, TupleTableSlot *before, TupleTableSlot *after);

/*
 * Have the children that wait for a row get its label before the commit, if an office has inserted
 * the row or changed the values that they refer to.  "before" is NULL for an insert.
 */
extern void cvg_relabel_waiting(Relation rel, TupleTableSlot *before, TupleTableSlot *after);

/* Do now what these functions have left for the end of the statement. */
extern void cvg_relabel_pending(void);

/*
 * Compute the labels of all rows of a table or partition, whose lock keeps writers out, and have
 * their children follow.  With "spares", a row that was taken from the branches stays with the
 * offices.  With "keeps_owners", no child leaves its branch, which may have forged it.  No trigger
 * fires.
 */
extern void cvg_label_fill(Oid relid, bool spares, bool keeps_owners);

#endif							/* CVG_CAPTURE_LABELS_H */
