/*-------------------------------------------------------------------------
 *
 * resync_commands.h
 *	  What the commands of a gap do while the rows are not there yet.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_COMMANDS_H
#define CVG_COPY_RESYNC_COMMANDS_H

#include "node/compat.h"

#include "group/copy/resync_whole.h"
#include "node/shmem.h"

/* One attempt at a merge.  The caller sets the first three fields, and zeroes the rest. */
typedef struct CvgReplay
{
	CvgDb	   *db;
	const CvgJoinStart *start;	/* of the last snapshot */
	MemoryContext mcxt;			/* for the rest; it outlives the transaction */

	CvgWhole	whole;

	/* private */
	const char *command_id;		/* the one at hand, */
	CvgSpoolCursor position;	/* and where it is in the spool */
	List	   *old_enums;		/* OIDs of those from before the transaction */
	List	   *labels;			/* that have to be added ahead */
	List	   *views;			/* that are to be filled */
	List	   *detached;
	List	   *converted;
} CvgReplay;

/* Call at the beginning of the merge's transaction.  "stable" is our clock. */
extern void cvg_replay_begin(CvgReplay *replay, const char *peer, CvgSlice stable);

/* Call before each command or note is applied, and after it with NULL; also after an error. */
extern void cvg_replay_command(CvgReplay *replay, const char *id, const CvgSpoolCursor *position);

/* Is a row with this description and state to be left out? */
extern bool cvg_replay_skips(const CvgReplay *replay, uint64 descriptor, CvgSlice state);

/* Might the transaction have to be rolled back?  Then rows need not be merged meanwhile. */
extern bool cvg_replay_may_lack(const CvgReplay *replay);

/* After the last command: must it be rolled back? */
extern bool cvg_replay_lacks(CvgReplay *replay);

/* If so, provide what it lacks, in another transaction.  Returns true if that takes a transfer. */
extern bool cvg_replay_provide(CvgReplay *replay, CvgResyncRow *row);

/* Or else, after the rows: do what had to wait for them. */
extern void cvg_replay_finish(CvgReplay *replay);

#endif							/* CVG_COPY_RESYNC_COMMANDS_H */
