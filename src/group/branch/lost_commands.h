/*-------------------------------------------------------------------------
 *
 * lost_commands.h
 *	  Comparing a branch's commands with those of an office that may have lost some.
 *
 * A command is *lost* if it has run here, and the office has never had it.  It is *repeated* if the
 * office has one with the same digest that has not come here, however often ours has run.  That one
 * then counts as run.  The rules for twins (core/schema/migrations.h) cannot do that, since a dump
 * may lack the records of migrations.  After converge.recover_from(), no command is lost.
 *
 * A note counts as lost if it has left a setting of a table (group/members/table_settings.h) that
 * differs at the office, and the office has no new note about that setting.  A term counts as lost
 * if it allows writes, and the office has another and earlier one: taking that might remove sales.
 *
 * All functions need a transaction.  "answer" is the office's (group/members/branch_orders.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_LOST_COMMANDS_H
#define CVG_BRANCH_LOST_COMMANDS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* The result of the comparison.  The lists have ids, but a lost note or term is its call. */
typedef struct CvgCommandMatch
{
	List	   *lost;			/* ours that the office has not repeated, the oldest first */
	List	   *repetitions;	/* the office's */
	List	   *missed;			/* the office's other commands and notes that are new here */
	List	   *absent;			/* our commands and notes of which the office has no row */
	bool		is_named;		/* the office is recovering from us */
} CvgCommandMatch;

/* Compare our commands with the office's. */
extern CvgCommandMatch cvg_match_commands(const char *answer);

/*
 * Remove the absent commands and notes, so that the office's later migrations have no rivals here,
 * and mark the repetitions as run.
 */
extern void cvg_align_commands(const CvgCommandMatch *match);

#endif							/* CVG_BRANCH_LOST_COMMANDS_H */
