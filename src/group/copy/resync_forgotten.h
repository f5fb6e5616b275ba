/*-------------------------------------------------------------------------
 *
 * resync_forgotten.h
 *	  Catching up with commands that the group has forgotten.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_COPY_RESYNC_FORGOTTEN_H
#define CVG_GROUP_COPY_RESYNC_FORGOTTEN_H

#include "node/compat.h"

#include "group/copy/resync_commands.h"

/*
 * Append the ids (char *) of the commands that a message with rows deletes, and return the list.  A
 * message about another table adds nothing.  The ids are in the transaction's memory.
 */
extern List *cvg_add_deleted_commands(List *ids, CvgSlice message);

/*
 * Drop the objects that these commands have made here, and that are still there.  Call before the
 * commands are deleted, and before any other is run.
 */
extern void cvg_drop_leftovers(CvgReplay *replay, List *ids);

#endif							/* CVG_GROUP_COPY_RESYNC_FORGOTTEN_H */
