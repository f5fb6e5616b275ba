/*-------------------------------------------------------------------------
 *
 * key_barrier.h
 *	  The barrier that lets all nodes change the key of a table at the same point.
 *
 * An update or delete names its row by the key alone, so it cannot be translated to another key.
 * Hence no write under the old key may be concurrent with the change:
 *
 *  1. The migrating transaction draws a stamp, which holds its node's horizon back until it ends.
 *     A separate transaction logs a request with that stamp.
 *  2. Each member waits for its writers of the table, stores a *hold* on it, which makes further
 *     writers wait, and logs an answer.  That follows all of that member's writes to the table.
 *  3. Once all answers are applied here, the transaction changes the key and logs that.  Its entry
 *     depends on the answers, so every node changes the key with the same rows in the table.
 *  4. A hold ends with that entry.  If the transaction aborts or its node crashes, the hold ends
 *     when the node's horizon has passed the stamp.
 *
 * A member that is joining may be unable to read the log for hours.  It has written nothing, so it
 * is asked directly to put the hold on its join instead, which cannot end before the hold does.
 *
 * All else travels in the change log, so members need not be peers, and a crash loses nothing.
 * If two nodes raise a barrier at once, the earlier one goes first.  test/sim/key_barrier.c has a
 * model of this, and schema/turns/barrier.c the server's side.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_KEY_BARRIER_H
#define CVG_CORE_SCHEMA_KEY_BARRIER_H

#include "core/base/base.h"

/* A member's answer to a request.  The values are sent. */
typedef enum CvgKeyAnswer
{
	CVG_KEY_SILENT = 0,			/* none has arrived */
	CVG_KEY_HELD = 1,
	CVG_KEY_NO_TABLE = 2,		/* it did not replicate the table when the request was made */
	CVG_KEY_NO_INDEX = 3,		/* it has no index that could be the key, and need not hold */
	CVG_KEY_QUARANTINED = 4		/* it has quarantined rows, which could not be moved */
} CvgKeyAnswer;

/*
 * May the key change, as far as this member is concerned?  One that has yet to create the table
 * can make up for the change in its own migration, if no rows are involved.
 */
extern bool cvg_key_answer_allows(CvgKeyAnswer answer, bool needs_table);

/* Has a hold ended without an entry?  horizon is that of the node that asked for it. */
extern bool cvg_key_hold_is_over(CvgStamp hold, CvgStamp horizon, bool is_member);

/* Does a hold stop a transaction?  own is the stamp of its barrier if all members hold, or 0. */
extern bool cvg_key_hold_binds(CvgStamp hold, CvgStamp own);

#endif							/* CVG_CORE_SCHEMA_KEY_BARRIER_H */
