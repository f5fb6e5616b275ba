/*-------------------------------------------------------------------------
 *
 * detached.h
 *	  Finding detached partitions of replicated tables, whose rows still have their row states.
 *
 * A partition that is detached is no longer replicated.  But it may hold rows that another node has
 * not received yet.  A resync (group/copy), which sends a node the rows that it has missed,
 * therefore reads such tables too.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_DETACHED_H
#define CVG_STATE_DETACHED_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* Each table of a detached partition has this trigger (schema/ddl/partitions.c). */
#define CVG_TRIGGER_DELETED		"~~converge_deleted"

/*
 * In a group with branches it has this one too, whose arguments are the schema, name and number of
 * its former table.  That table's terms say which of its rows a branch gets.
 */
#define CVG_TRIGGER_FORMER		"~~converge_former"

/* Return the arguments of CVG_TRIGGER_FORMER for a replicated table, as SQL. */
extern char *cvg_former_table_arguments(Oid rootid);

/* Return the table of which a detached partition was a part, if that is known and replicated. */
extern Oid	cvg_detached_from(Relation relation);

/*
 * Return the CvgRel of a replicated relation or of a detached partition.  Returns NULL for other
 * tables, and for a detached partition that has lost its key or its row states.
 */
extern CvgRel *cvg_rel_or_detached(Relation relation);

/*
 * May a relation have a row with a write that the clock does not cover?  This does not read the
 * relation itself, so the answer is always true if the states are in a column of it.
 */
extern bool cvg_may_exceed_clock(CvgRel *rel, CvgSlice clock);

/*
 * Return the OIDs of the detached partitions that may have rows which the clock does not cover.
 * They stay locked with AccessShareLock.
 */
extern List *cvg_detached_tables(CvgSlice clock);

#endif							/* CVG_STATE_DETACHED_H */
