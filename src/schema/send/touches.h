/*-------------------------------------------------------------------------
 *
 * touches.h
 *	  What a command touches (core/schema/migrations.h), for the record of its migration.
 *
 * Lists hold CvgTouch pointers, in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_TOUCHES_H
#define CVG_SCHEMA_SEND_TOUCHES_H

#include "node/compat.h"

#include "schema/send/command_objects.h"

/* Before the command runs: what it names.  targets are those that other nodes have. */
extern List *cvg_touches_before(Node *stmt, List *targets);

/* Afterwards: complete that list by what it has made, used, and dropped by the way. */
extern List *cvg_touches_after(List *touches, Node *stmt, List *targets, const CvgEffects *effects);

#endif							/* CVG_SCHEMA_SEND_TOUCHES_H */
