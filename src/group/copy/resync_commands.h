/*-------------------------------------------------------------------------
 *
 * resync_commands.h
 *	  Running the commands of a resync before its rows are merged.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_COMMANDS_H
#define CVG_COPY_RESYNC_COMMANDS_H

#include "node/compat.h"

#include "group/copy/resync_whole.h"
#include "node/shmem.h"

/*
 * The replay of commands in one attempt at a merge.  The caller sets the first three fields, and
 * zeroes the rest.
 */
typedef struct CvgReplay
{
	CvgDb	   *db;
	const CvgJoinStart *start;	/* of the last snapshot */
	MemoryContext mcxt;			/* for the rest; it outlives the transaction */

	CvgWholeTables whole;			/* the tables that are copied whole */
	bool		has_run;		/* has a command been executed, and not only been recorded? */

	/* private */
	const char *command_id;		/* the current command */
	CvgSpoolCursor position;	/* where that command is in the spool */
	List	   *old_enums;		/* OIDs of the enums that are older than the transaction */
	List	   *labels;			/* enum labels that have to be committed ahead */
	List	   *views;			/* materialized views that are to be filled */
	List	   *converted;		/* tables whose keys were converted */
} CvgReplay;

/* Prepare a replay at the beginning of the merge's transaction.  "stable" is our stable clock. */
extern void cvg_replay_begin(CvgReplay *replay, const char *peer, CvgSlice stable);

/*
 * Make a command or note the current one, before it is applied.  Call again with a NULL id
 * afterwards, also after an error.
 */
extern void cvg_replay_command(CvgReplay *replay, const char *id, const CvgSpoolCursor *position);

/* Must a spooled row be left out, because it is a tombstone from before its key was converted? */
extern bool cvg_replay_skips(const CvgReplay *replay, uint64 descriptor, CvgSlice state);

/*
 * Have the commands so far needed an enum label or a whole table that is not there yet?  The
 * transaction will then be rolled back, so rows need not be merged.
 */
extern bool cvg_replay_may_roll_back(const CvgReplay *replay);

/*
 * After the last command, look up the tables to ask the peer for, and return whether the
 * transaction must be rolled back.
 */
extern bool cvg_replay_needs_rollback(CvgReplay *replay);

/*
 * After that rollback, in a new transaction, add the enum labels and store the request for whole
 * tables.  Returns true if rows have to be received again.
 */
extern bool cvg_replay_provide(CvgReplay *replay, CvgResyncRow *row);

/* After the rows, if there is no rollback: fill the materialized views. */
extern void cvg_replay_finish(CvgReplay *replay);

/* Append what the commands so far have left for the rows; and add that to another replay. */
extern void cvg_replay_encode(const CvgReplay *replay, CvgBuf *out);
extern void cvg_replay_decode(CvgReplay *replay, CvgReader *r);

/* Record that the materialized views will not be filled, for converge.check(). */
extern void cvg_replay_abandon(const CvgReplay *replay);

#endif							/* CVG_COPY_RESYNC_COMMANDS_H */
