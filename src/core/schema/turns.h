/*-------------------------------------------------------------------------
 *
 * turns.h
 *	  Nodes that can talk take turns to migrate, and hold their writers for each other.
 *
 * Each node's part of this is a CvgTurn in its reports.  So it reaches all members, linked or not,
 * and does not queue behind entries.  Nothing is stored: a node that is silent has no turn.
 *
 * Turns are given as in Lamport's bakery:
 *
 *  1. A node takes a ticket that is higher than any it has heard of.
 *  2. It waits until each member has heard of a ticket as high, and has no lower one of its own.
 *     Whatever ticket that member takes later is higher.
 *  3. It waits until each member's last migration is applied here, and then runs its own.
 *
 * Before the migration locks or reads a table, its node asks for a hold on it:
 *
 *  4. A member first applies what the node had written by then, so that its writers will not wait
 *     for a backlog.  It stops new writers of the table, waits for the others, and says so.
 *  5. The node goes on when it has applied all that the member had written by then.
 *  6. The hold ends when the node no longer asks for it and its last migration is applied on the
 *     member; or as soon as the node is silent, or its entries cannot be applied.
 *
 * A member that is silent or cannot keep up is passed over.  Its migrations and rows are then
 * concurrent with ours, and migrations.h says what becomes of them.  The barrier for keys
 * (key_barrier.h) cannot allow that, which is why it is stored and has no time limit.
 *
 * test/sim/turns.c has a model of this; schema/turns/turn.c and holds.c are the server's side.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_TURNS_H
#define CVG_CORE_SCHEMA_TURNS_H

#include "core/base/vclock.h"

/* A node that wants more tables held asks for all of them. */
#define CVG_TURN_TABLES		32

/* What a node says.  All zero while nobody migrates. */
typedef struct CvgTurn
{
	int64		ticket;			/* 0: it wants no turn */
	int64		running;		/* 1 once it has its turn */
	int64		heard;			/* the highest ticket that it knows of */
	int64		migrated;		/* the seq of its last migration, or a later one */

	/* its own request for holds */
	CvgStamp	asked;			/* when a table was last added; 0: there is none */
	int64		all_tables;		/* 1: not only those that are listed */
	int64		ntables;
	uint32		tables[CVG_TURN_TABLES];	/* hashes of their names */

	/* its answer to another node's, which is named by its "asked" */
	CvgStamp	answers;
	int64		answer;			/* a CvgHoldAnswer */
} CvgTurn;

/* The values are sent. */
typedef enum CvgHoldAnswer
{
	CVG_HOLD_BEHIND = 0,		/* it has yet to apply earlier entries, or to hear the request */
	CVG_HOLD_DRAINING = 1,		/* it waits for transactions that write to the tables */
	CVG_HOLD_HELD = 2,
	CVG_HOLD_UNABLE = 3			/* it cannot apply the node's entries */
} CvgHoldAnswer;

/* What a node has to wait for, as far as one member is concerned. */
typedef enum CvgTurnWait
{
	CVG_TURN_CLEAR,
	CVG_TURN_ANSWER,			/* the member has not heard the ticket */
	CVG_TURN_OTHER,				/* it goes first */
	CVG_TURN_BACKLOG,			/* it lacks entries of ours */
	CVG_TURN_WRITERS,			/* its transactions still write */
	CVG_TURN_ARRIVAL,			/* we lack entries of the member */
	CVG_TURN_HOPELESS			/* it will not hold */
} CvgTurnWait;

/* Take a ticket; now is a new stamp. */
extern void cvg_turn_want(CvgTurn *own, CvgStamp now);

/* Take note of what a member says; true if it has to be told that we have. */
extern bool cvg_turn_hear(CvgTurn *own, const CvgTurn *member);

/* Steps 2 and 3.  before: our name sorts before the member's; applied: its last entry here. */
extern CvgTurnWait cvg_turn_wait(const CvgTurn *own, const CvgTurn *member, bool before,
								 int64 applied);

/*
 * Step 5, for the request that we made at this stamp.  last_seq is that of the member's latest
 * report.  *needed starts as PG_INT64_MAX, and keeps the entry that is waited for.
 */
extern CvgTurnWait cvg_hold_wait(const CvgTurn *own, CvgStamp asked, const CvgTurn *member,
								 int64 last_seq, int64 applied, int64 *needed);

/* Does the node ask for a hold on the table with this hash? */
extern bool cvg_turn_asks_for(const CvgTurn *turn, uint32 table);

/*
 * Step 6, for a node that is heard.  asked: it still asks for the hold; applied: its last entry
 * here.  *needed starts as -1, and keeps the entry that is waited for.
 */
extern bool cvg_hold_is_over(const CvgTurn *node, bool asked, int64 applied, int64 *needed);

/*
 * A CvgTurn travels in the horizon clock of a report, under ids that begin with "~~".  No replica
 * id or echo (heard.h) does.  These return the clock with it, and read it from one.
 */
extern CvgSlice cvg_turn_encode(const CvgTurn *turn, CvgSlice horizon);
extern void cvg_turn_decode(CvgSlice horizon, CvgTurn *turn);

#endif							/* CVG_CORE_SCHEMA_TURNS_H */
