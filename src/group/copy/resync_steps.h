/*-------------------------------------------------------------------------
 *
 * resync_steps.h
 *	  Committing the commands of a resync in steps, if they are too many for one transaction.
 *
 * A merge (resync_merge.c) keeps the locks of all tables that its commands create and drop, and so
 * do the node's standbys.  An attempt that has got too many is *full*, and is rolled back.  The
 * next ones are *steps*, which run only commands, and commit when they are full.  The last commands
 * are again one transaction with the rows and the progress.
 *
 * Between steps, the node has new definitions and old rows, as after a migration by hand.  What the
 * commands have left for the rows is kept in the spool.  After a crash they count as seen.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_STEPS_H
#define CVG_COPY_RESYNC_STEPS_H

#include "node/compat.h"

#include "group/copy/resync.h"
#include "group/copy/resync_commands.h"
#include "replication/apply/apply.h"

/* The state of a merge, over all its attempts. */
typedef struct Merge
{
	CvgResync  *rs;
	CvgJoinStart start;			/* of the last snapshot */
	MemoryContext mcxt;			/* reset before each message */
	CvgReplay	replay;			/* of the current attempt */
	CvgSpoolCursor commands;	/* after the last command that this attempt has run */
	bool		all_run;		/* no commands are left */
	CvgSpoolCursor ahead;		/* in the rows that a join has spooled before the first snapshot */
	bool		again;			/* the attempt is to be rolled back and repeated */
	bool		has_looked;		/* an attempt has looked for bystanders */
	List	   *bystanders;		/* their rows of the first snapshot precede the commands */
	CvgRepeatedInserts repeated;	/* kept between attempts, for the rows of bystanders */
	bool		renewed;		/* a table was replicated anew, which makes a census void */
	int			timeouts;		/* lock timeouts of the current transaction */
	int64		priority_since;	/* when the transaction lost its first deadlock, or 0 */
	CvgSlice	stable;			/* our stable clock when the transaction began */
	uint64		stable_version;	/* the version of that clock */
	CvgEntryHeader entry;		/* the last entry that the merge stands for; seq 0: none */
	CvgErrorSite site;			/* of the merge's latest error */

	CvgSpoolCursor committed;	/* after the last command of the steps */
	int			ncommands;		/* of this attempt, with the notes */
	int64		late_rows;		/* cvg_late_rows_moved() when it began */
	bool		may_step;
	bool		is_step;
	bool		is_full;
} Merge;

/* Read what earlier steps have left for the rows.  Call after cvg_replay_begin(). */
extern void cvg_steps_resume(Merge *m);

/*
 * Prepare for the next command, or return false if the attempt is full.  One that cannot commit
 * without the peer's rows is never full, and releases the locks that it can spare.
 */
extern bool cvg_steps_make_room(const Merge *m);

/* Commit an attempt that has not got to the end if it is a full step, or else roll it back. */
extern void cvg_steps_end_attempt(Merge *m);

#endif							/* CVG_COPY_RESYNC_STEPS_H */
