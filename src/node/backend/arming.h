/*-------------------------------------------------------------------------
 *
 * arming.h
 *	  Running only those steps of a statement or transaction that may have work.
 *
 * Some sixty steps surround each statement and commit, and for a SELECT nearly all have nothing to
 * do.  Merely calling them costs several percent, since their code and variables are in no CPU
 * cache after the wait for the client.
 *
 * So code that leaves work for a step *arms* one of the step's *concerns*.  For example, buffering
 * a row state arms CVG_ON_ROWS, and the commit then runs the steps that write and forget row
 * states.  A transaction that has armed nothing commits without any step.  An abort runs all of its
 * steps.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_ARMING_H
#define CVG_BACKEND_ARMING_H

#include "node/compat.h"

/* Why a step may have work.  src/steps.c gives each step a set of these. */
typedef enum CvgConcern
{
	/* these are armed */
	CVG_ON_ROWS = 1 << 0,		/* replicated rows or their metadata are used */
	CVG_ON_DDL = 1 << 1,		/* a command, or a wait for one */
	CVG_ON_MARKS = 1 << 2,		/* a sequence has to be moved or recorded */
	CVG_ON_SETVAL = 1 << 3,		/* the server's setval() may have run */
	CVG_ON_PEERS = 1 << 4,		/* the session serves a peer, or gives orders to workers */
	CVG_ON_SHARDS = 1 << 5,
	CVG_ON_OWN_SQL = 1 << 6,	/* we run statements of our own */
	CVG_ON_SETTINGS = 1 << 7,	/* the settings of the database may have changed */
	CVG_ON_LEVELS = 1 << 8,		/* the session has asked for consistency */
	CVG_ON_MEMBERSHIP = 1 << 9, /* the session has asked for a member */
	CVG_ON_LEADER = 1 << 10,	/* or for the leader */
	CVG_ON_TOOL_LOCK = 1 << 11, /* the session has a migration tool's advisory lock */

	/* these follow from a statement's plan */
	CVG_ON_WRITE = 1 << 12,
	CVG_ON_NO_TABLE = 1 << 13,
	CVG_ALWAYS = 1 << 14
} CvgConcern;

#define CVG_ALL_CONCERNS	(~0)

/* The concerns that are armed now, and those of them that outlast the transaction. */
extern int	cvg_armed;
extern int	cvg_armed_lastingly;

/* Have the steps with this concern run, until the end of the current or else next transaction. */
static inline void
cvg_arm(CvgConcern concern)
{
	cvg_armed |= concern;
}

/* Arm a concern for all later transactions too, until cvg_disarm(). */
static inline void
cvg_arm_lastingly(CvgConcern concern)
{
	cvg_armed |= concern;
	cvg_armed_lastingly |= concern;
}

/* Let a concern end with this transaction. */
static inline void
cvg_disarm(CvgConcern concern)
{
	cvg_armed_lastingly &= ~concern;
}

/*
 * cvg_step_runs() says whether a step with these concerns is to run now.  With assertions every
 * step runs, and one that would have been skipped proves with CVG_ASSERT_ARMED() that it has no
 * work.
 */
#ifdef USE_ASSERT_CHECKING
extern bool cvg_step_is_unarmed;

#define cvg_step_runs(concerns, armed)	(cvg_step_is_unarmed = ((concerns) & (armed)) == 0, true)
#define cvg_steps_done()				((void) (cvg_step_is_unarmed = false))
#else
#define cvg_step_runs(concerns, armed)	(((concerns) & (armed)) != 0)
#define cvg_steps_done()				((void) 0)
#endif
#define CVG_ASSERT_ARMED(has_work)		Assert(!(cvg_step_is_unarmed && (has_work)))

#endif							/* CVG_BACKEND_ARMING_H */
