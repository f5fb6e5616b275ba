/*-------------------------------------------------------------------------
 *
 * detached.h
 *	  Tables that were partitions of a replicated table, and whose rows still have their states.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_DETACHED_H
#define CVG_TABLE_DETACHED_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* Each table of a detached partition has this trigger (schema/ddl/partitions.c). */
#define CVG_TRIGGER_DELETED		"~~converge_deleted"

/* Like cvg_rel(), or else the info of such a table; NULL if it is none, or has lost its key. */
extern CvgRel *cvg_rel_or_detached(Relation relation);

/* False if a clock is sure to cover all rows of a relation.  Does not read the relation itself. */
extern bool cvg_may_exceed(CvgRel *rel, CvgSlice clock);

/*
 * The OIDs of the detached tables that may have rows which the clock does not cover.  Locks them.
 */
extern List *cvg_detached_tables(CvgSlice clock);

#endif							/* CVG_TABLE_DETACHED_H */
