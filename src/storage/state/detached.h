/*-------------------------------------------------------------------------
 *
 * detached.h
 *	  Finding detached partitions of replicated tables, whose rows still have their row states.
 *
 * A partition is local once it is detached, if not all nodes run that command, or one of them has
 * release 1.1.0.  It keeps its states for the case that it is attached again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_DETACHED_H
#define CVG_STATE_DETACHED_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* Each table of a detached partition has this trigger (schema/ddl/partitions.c). */
#define CVG_TRIGGER_DELETED		"~~converge_deleted"

/* Release 1.1.0 has given it this one too, in a group with branches. */
#define CVG_TRIGGER_FORMER		"~~converge_former"

/*
 * Return the CvgRel of a replicated relation or of a detached partition.  Returns NULL for other
 * tables, and for a detached partition that has lost its key or its row states.
 */
extern CvgRel *cvg_rel_or_detached(Relation relation);

#endif							/* CVG_STATE_DETACHED_H */
