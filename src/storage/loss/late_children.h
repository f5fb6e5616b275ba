/*-------------------------------------------------------------------------
 *
 * late_children.h
 *	  Finding the children that have missed a move of their parent, and recording them as losses.
 *
 * Only an office calls these functions, with a snapshot and under cvg_codec_enter().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_LATE_CHILDREN_H
#define CVG_LOSS_LATE_CHILDREN_H

#include "node/compat.h"

#include "core/base/base.h"
#include "nodes/pg_list.h"

/* Return the links (CvgLabelLink *) of a replicated table to its parents; NIL if it is no child. */
extern List *cvg_links_of(Oid relid);

/* Has a parent of this table any tombstone? */
extern bool cvg_parents_may_have_moved(Oid child);

/*
 * Record the late rows among the children of moved parents, unless "settled" covers the move.
 * Returns false if only cvg_search_late_children() can find them all.
 */
extern bool cvg_probe_late_children(Oid child, CvgSlice settled);

/* Record the late rows of a table by reading all of it, except those that only offices have. */
extern void cvg_search_late_children(Oid child);

/* Bring up to date whether a table has rows that wait (node/catalog/waiting_children.h). */
extern void cvg_search_waiting_children(Oid child);

#endif							/* CVG_LOSS_LATE_CHILDREN_H */
