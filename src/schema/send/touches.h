/*-------------------------------------------------------------------------
 *
 * touches.h
 *	  Listing the effects of a DDL command on objects and their parts (CvgTouch).
 *
 * Lists hold CvgTouch pointers, in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_TOUCHES_H
#define CVG_SCHEMA_SEND_TOUCHES_H

#include "node/compat.h"

#include "schema/send/command_objects.h"

/*
 * Before a command runs, return its touches of the objects that it names.  targets (ObjectAddress
 * *) are those of the named objects that other nodes have.
 */
extern List *cvg_touches_before(Node *stmt, List *targets);

/*
 * After the command has run, complete the list from cvg_touches_before() with what it has created,
 * what that depends on, and what it has dropped implicitly.  Returns the whole list.
 */
extern List *cvg_touches_after(List *touches, Node *stmt, List *targets, const CvgEffects *effects);

#endif							/* CVG_SCHEMA_SEND_TOUCHES_H */
