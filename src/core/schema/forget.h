/*-------------------------------------------------------------------------
 *
 * forget.h
 *	  Which steps of migrations can be forgotten.
 *
 * A record is needed for as long as any of its things exists, since their ids come from it.  And a
 * command is needed by a node that is restored from an older backup.  So only *void* steps are
 * forgotten, those of which nothing is left:
 *
 * - All steps about an object that one step has made and another has dropped.  They go together,
 *   and not at all if a step that stays has touched the object, or if its name was in conflict.
 * - Steps about what the server has made along with such an object, like the sequence of a column.
 * - A step that replaces a definition or a comment, between two steps with the same words; and a
 *   REFRESH that was repeated.
 *
 * A step must also be *old*: every member has had it, and all that was concurrent with it, for
 * longer than the log is kept, and has run it.  Each member says up to which stamp that is so.
 * Then one of them deletes the void steps, and the delete is replicated.  So whoever gets a later
 * migration has forgotten at least as much as its node had.
 *
 * A node that is restored from a backup may still have an object whose steps are forgotten, among
 * them its DROP.  When it learns that the step which made the object is void, it drops the object.
 *
 * test/sim/migrations.c checks that schemas still end equal, also those of restored nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_FORGET_H
#define CVG_CORE_SCHEMA_FORGET_H

#include "core/schema/record_index.h"

/*
 * Find the void steps among those of some old records, and among the earlier ones about the same
 * objects.  Records up to the stamp "until" are old.  Returns the length of the array *steps.
 */
extern int	cvg_find_void_steps(CvgRecordIndex *index, const CvgMigration *const *records,
								int nrecords, CvgStamp until, const CvgStep ***steps);

/*
 * Has a step that the group has forgotten made an object which this node still has?  Then set
 * *object to its name.  known has all steps of this node.
 */
extern bool cvg_find_leftover(const CvgKnown *known, const CvgStep *step, CvgThing *object);

#endif							/* CVG_CORE_SCHEMA_FORGET_H */
