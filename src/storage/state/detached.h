/*-------------------------------------------------------------------------
 *
 * detached.h
 *	  Finding detached partitions of replicated tables, whose rows still have their row states.
 *
 * A partition is local once it is detached, if not all nodes run that command.  It keeps its states
 * for the case that it is attached again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_DETACHED_H
#define CVG_STATE_DETACHED_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* Each table of a detached partition has this trigger (schema/ddl/partitions.c). */
#define CVG_TRIGGER_DELETED		"~~converge_deleted"

/* Its plain tables have this one too, which fires just before a row gets its state. */
#define CVG_TRIGGER_WRITTEN		"~~converge_detached"

/* Release 1.1.0 has given it this one too, in a group with branches. */
#define CVG_TRIGGER_FORMER		"~~converge_former"

/*
 * Return the CvgRel of a replicated relation or of a detached partition.  Returns NULL for other
 * tables, and for a detached partition that has lost its key or its row states.
 */
extern CvgRel *cvg_rel_or_detached(Relation relation);

/*
 * Record that all nodes have detached a table, in a comment on one of our triggers: on that for
 * TRUNCATE while it is replicated, and on CVG_TRIGGER_DELETED once it has been made local.
 */
extern void cvg_mark_former_partition(Oid relid, const char *trigger);

/* Has that trigger of a table this mark? */
extern bool cvg_is_former_partition(Oid relid, const char *trigger);

#endif							/* CVG_STATE_DETACHED_H */
