/*-------------------------------------------------------------------------
 *
 * resync_steps.c
 *	  Committing the commands of a resync in steps.
 *
 * resync_steps.h describes the functions.  The pass CVG_SPOOL_STEPS has one message: what
 * cvg_replay_encode() and cvg_repeated_inserts_encode() append.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/copy/resync_locks.h"
#include "group/copy/resync_steps.h"
#include "node/peer/conn.h"
#include "node/sql/try_catch.h"
#include "schema/replicate/replicate.h"
#include "schema/run/late_rows.h"
#include "schema/run/rulings.h"
#include "utils/snapmgr.h"

/* So many commands and notes fill an attempt too, since each keeps some memory. */
#define MAX_COMMANDS	10000

/* Set up a reader for the message of a peer's spool; false if no step has committed. */
static bool
read_message(const char *peer, CvgReader *r)
{
	CvgSlice	message = {0};
	bool		found = cvg_spool_next(&(CvgSpoolCursor) {peer, CVG_SPOOL_STEPS}, &message);

	*r = cvg_reader(message);
	return found;
}

void
cvg_steps_resume(Merge *m)
{
	CvgReader	r;

	m->late_rows = cvg_late_rows_moved();
	if (!read_message(m->rs->peer, &r))
		return;
	cvg_replay_decode(&m->replay, &r);
	if (m->repeated.ranges == NIL)
		cvg_repeated_inserts_decode(&m->repeated, &r);
	cvg_check_message(r.status, m->rs->peer, "command");
}

/* Could a step commit here? */
static bool
can_commit(const Merge *m)
{
	const CvgWholeTables *whole = &m->replay.whole;

	/* a table whose rows are removed, quarantined or without states needs the peer's rows */
	return m->may_step && whole->wanted == NIL && whole->asked_at == 0 &&
		cvg_late_rows_moved() == m->late_rows && !cvg_has_rows_to_capture();
}

bool
cvg_steps_make_room(const Merge *m)
{
	/* steps are the last resort, but once they have begun they leave room for others */
	double		share = m->is_step ? 0.5 : 0.9;
	bool		is_crowded;

	if (m->ncommands == 0 || cvg_migration_is_under_way())
		return true;

	/* counting reads the whole lock table, and a join only records the commands of its dump */
	if (!m->may_step && !m->replay.has_run)
		return true;
	is_crowded = cvg_has_many_locks(share);
	if ((is_crowded || m->ncommands >= MAX_COMMANDS) && can_commit(m))
		return false;
	if (is_crowded && !IsSubTransaction())
		cvg_unlock_transient_objects();
	return true;
}

void
cvg_steps_end_attempt(Merge *m)
{
	CvgResyncRow row = m->rs->row;
	CvgBuf		left;

	if (!m->is_step || !m->is_full || cvg_replay_may_roll_back(&m->replay))
	{
		cvg_worker_recover();
		m->may_step &= m->is_full || !m->is_step;
		m->is_step = m->is_full;
		return;
	}
	left = cvg_new_buf();
	cvg_apply_settle(true);
	cvg_replay_encode(&m->replay, &left);
	cvg_repeated_inserts_encode(&m->repeated, &left);
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_spool_delete(row.peer, CVG_SPOOL_STEPS);
	cvg_spool_add(&row, CVG_SPOOL_STEPS, 0, cvg_buf_slice(&left));
	cvg_resync_write(&row);
	PopActiveSnapshot();
	(void) cvg_apply_commit();
	m->committed = m->commands;
}

void
cvg_steps_abandon(const char *peer)
{
	CvgReplay	replay = {.mcxt = CurrentMemoryContext};
	CvgReader	r;

	if (!read_message(peer, &r))
		return;
	cvg_replay_decode(&replay, &r);
	cvg_replay_abandon(&replay);
}
