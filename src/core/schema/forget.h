/*-------------------------------------------------------------------------
 *
 * forget.h
 *	  Deciding which steps of old migrations can be forgotten.
 *
 * group/worker/forgetting.c deletes the steps that this file finds, so that the history of DDL does
 * not grow for ever.
 *
 * A record is needed for as long as any of its things exists, since their ids come from it.  And a
 * command is needed by a node that is restored from an older backup.  So only *void* steps are
 * forgotten, those of which nothing is left:
 *
 * - All steps about an object that one step has created and another has dropped.  They are
 *   forgotten together, and not at all if a step that stays has touched the object, or if its name
 *   was in conflict.
 * - Steps about what the server has created along with such an object, like the sequence of a
 *   column.
 * - A step that replaces a definition, a comment or the state of a trigger, between two steps with
 *   the same text; and a REFRESH that was repeated.
 *
 * A step must also be *old*: every member has had it, and all that was concurrent with it, for
 * longer than the log is kept, and has run it.  Each member reports up to which timestamp that is
 * so.  Then one of them deletes the void steps, and the delete is replicated.  So a node that
 * receives a later migration has forgotten at least as much as that migration's node had.
 *
 * A node that is restored from a backup may still have an object whose steps are forgotten, among
 * them its DROP.  When it learns that the step which created the object is void, it drops the
 * object.
 *
 * test/sim/migrations.c checks that schemas still end equal, also those of restored nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_FORGET_H
#define CVG_CORE_SCHEMA_FORGET_H

#include "core/schema/record_index.h"

/*
 * Find the void steps in the given old records, and in earlier records about the same objects.
 * Records up to the timestamp "until" are old.  Sets *steps to a palloc'ed array, and returns its
 * length.
 */
extern int	cvg_find_void_steps(CvgRecordIndex *index, const CvgMigration *const *records,
								int nrecords, CvgStamp until, const CvgStep ***steps);

/*
 * Has "step", which the group has forgotten, created an object that this node still has?  If so,
 * set *object to its present name.  "known" must contain all steps of this node.
 */
extern bool cvg_find_leftover(const CvgKnown *known, const CvgStep *step, CvgThing *object);

#endif							/* CVG_CORE_SCHEMA_FORGET_H */
