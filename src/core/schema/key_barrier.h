/*-------------------------------------------------------------------------
 *
 * key_barrier.h
 *	  The barrier that lets all nodes change the key of a table at the same point.
 *
 * A table's *key* is the columns by which all nodes identify a row, usually its primary key, and a
 * DDL command may replace it.  A replicated update or delete names its row by the key alone, so it
 * cannot be translated to another key.  Hence no write under the old key may be concurrent with the
 * change.
 *
 * 1. The migrating transaction generates a timestamp, which holds its node's horizon back until it
 *    ends.  A separate transaction logs a request with that timestamp.
 * 2. Each member waits for its writers of the table, stores a *hold* on the table, which makes
 *    further writers wait, and logs an answer.  The answer follows all of that member's writes to
 *    the table.
 * 3. Once all answers are applied here, the transaction changes the key and logs that.  Its entry
 *    depends on the answers, so every node changes the key with the same rows in the table.
 * 4. A hold ends with that entry.  If the transaction aborts or its node crashes, the hold ends
 *    when that node's horizon has passed the timestamp.
 *
 * A member that is joining may be unable to read the log for hours.  It has written nothing, so it
 * is asked directly, and instead promises not to finish its join before the hold has ended.
 *
 * A member that has been silent since before the table was created is *excused* by the node that
 * created it, since a migration often adds a key in a later transaction than the table.  When that
 * member returns, the request follows the table closely in the log.  Should it write in between,
 * its rows and deletes are sent again under the new key (schema/history/former_key.c).  Only the
 * creator excuses, so two nodes never go on without each other.
 *
 * All else travels in the change log, so members need no direct link, and a crash loses nothing.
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
	CVG_KEY_HELD = 1,			/* it has stored a hold */
	CVG_KEY_NO_TABLE = 2,		/* it did not replicate the table when the request was made */
	CVG_KEY_NO_INDEX = 3,		/* refused: it has no index that could be the key */
	CVG_KEY_QUARANTINED = 4		/* it has quarantined rows, which could not be moved */
} CvgKeyAnswer;

/*
 * Does a member's answer allow the key to change?  needs_table says that every member must have
 * the table, which is so if the table has rows or the command is replicated.  Otherwise a member
 * may still lack the table: somebody will run the same DDL there, which creates it with this key.
 */
extern bool cvg_key_answer_allows(CvgKeyAnswer answer, bool needs_table);

/*
 * May a barrier do without the answer of a member that cannot be reached?  heard_at is when we last
 * had news of that member, and created_at when this node created the table, or 0 if it did not.
 */
extern bool cvg_key_member_is_excused(CvgStamp heard_at, CvgStamp created_at);

/*
 * Has the hold with the timestamp "hold" ended, because its transaction will never change the key?
 * "horizon" and is_member are those of the node that has requested it.
 */
extern bool cvg_key_hold_is_over(CvgStamp hold, CvgStamp horizon, bool is_member);

/*
 * Does the hold with the timestamp "hold" stop a local transaction?  "own" is the timestamp of that
 * transaction's own barrier once all members have answered it, and otherwise 0.
 */
extern bool cvg_key_hold_binds(CvgStamp hold, CvgStamp own);

#endif							/* CVG_CORE_SCHEMA_KEY_BARRIER_H */
