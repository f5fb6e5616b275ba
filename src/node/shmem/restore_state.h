/*-------------------------------------------------------------------------
 *
 * restore_state.h
 *	  What the sessions of a restore tell each other and converge.auto_join, in shared memory.
 *
 * A restore may have several sessions, with gaps between them: pg_restore --jobs creates the tables
 * in one, disconnects, and loads the rows in others.  Only time relates those to the first.
 *
 * All functions concern the current database, and take a spinlock of their own.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_RESTORE_STATE_H
#define CVG_SHMEM_RESTORE_STATE_H

#include "node/compat.h"

/* What the remaining statements of a restore may do. */
typedef enum CvgRestoreLimit
{
	CVG_RESTORE_FREE,
	CVG_RESTORE_REPLACES,		/* as the first, and it has dropped its tables */
	CVG_RESTORE_SPARES,			/* it may not add to a filled table without a key */
	CVG_RESTORE_UNDOES,			/* it may only bring back the foreign keys, triggers and the
								 * like that it has dropped */
	CVG_RESTORE_REFUSED			/* it may do nothing */
} CvgRestoreLimit;

/* Leave a limit for the sessions that this user starts soon after now, or after this one exits. */
extern void cvg_restore_limit_leave(CvgRestoreLimit limit);

/* Say that the script of this session has ended, so that its exit leaves no limit. */
extern void cvg_restore_limit_end(void);

/* Return the limit that was left for this session.  May wait briefly for another to exit. */
extern CvgRestoreLimit cvg_restore_limit_find(void);

/* Say whether this session is restoring the database of converge.auto_join.  Its exit ends that. */
extern void cvg_restore_set_running(bool running);

/* Say whether that restore has created tables, and neither rows nor indexes have followed. */
extern void cvg_restore_set_incomplete(bool incomplete);

/* Is such a session running, or is another likely to follow? */
extern bool cvg_restore_is_running(void);

#endif							/* CVG_SHMEM_RESTORE_STATE_H */
