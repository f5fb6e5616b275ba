/*-------------------------------------------------------------------------
 *
 * changed_parents.h
 *	  converge.changed_parents: the referenced values that repairs on this node have changed.
 *
 * Two nodes give out the ticket number 5, and converge.restore() makes one of the tickets number 6.
 * It updates the comments that are here.  But the node that wrote that ticket may have more, which
 * still say 5, and would silently end up on the other ticket.  So the repair leaves a note, with
 * which apply recognizes such a child (replication/apply/misdirected_rows.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_CHANGED_PARENTS_H
#define CVG_CATALOG_CHANGED_PARENTS_H

#include "node/compat.h"

#include "core/base/base.h"

/* What one repair has changed for the children of one table. */
typedef struct CvgChangedParent
{
	Oid			relid;			/* the table of the children */
	CvgStamp	changed_at;
	int64		seq;			/* of our last entry before the repair */
	const char *writer;			/* the node that wrote the parent */
	Datum		former;			/* text[]: a child's referring columns; see cvg_texts_to_array() */
	Datum		present;		/* jsonb: the values that they should have now */
} CvgChangedParent;

/* Store a note.  This does nothing until the extension has the table. */
extern void cvg_changed_parent_add(const CvgChangedParent *note);

/* Return copies of all CvgChangedParents, including those of transactions in progress. */
extern List *cvg_changed_parents(void);

/*
 * Delete the notes of the repairs that all members have.  "stable" is our own entry of the stable
 * clock.  Needs SPI connected.
 */
extern void cvg_changed_parents_trim(CvgStamp stable);

#endif							/* CVG_CATALOG_CHANGED_PARENTS_H */
