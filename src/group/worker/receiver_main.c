/*-------------------------------------------------------------------------
 *
 * receiver_main.c
 *	  The life of a receiver, and what it does for the group between two requests.
 *
 * A receiver has the one lasting connection to its peer.  So besides getting entries
 * (replication/receive), it copies rows for a join or a resync, and asks the peer about the
 * members.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/branch/recopy.h"
#include "group/branch/reinitialize.h"
#include "group/copy/join.h"
#include "group/copy/join_copy.h"
#include "group/copy/resync.h"
#include "group/members/facts.h"
#include "group/members/own_group.h"
#include "group/members/witness.h"
#include "node/backend/error_causes.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/refusals.h"
#include "node/peer/worker_main.h"
#include "node/shmem/join_state.h"
#include "node/sql/sql.h"
#include "replication/apply/struck_rows.h"
#include "replication/receive/receiver.h"
#include "storage/ipc.h"
#include "utils/memutils.h"

static CvgResync resync;
static CvgAsked asked;

/* Greet the peer, note that it accepts us, and adopt its group id if we have none. */
static void
greet_member(CvgReceiver *r)
{
	MemoryContext mcxt = CurrentMemoryContext;

	cvg_receiver_greet(r, cvg_group_id_learn);

	/* the greeting has only the release of the peer's library */
	cvg_ask_versions(r->conn, r->db, r->name, &asked);
	cvg_sql_begin();
	cvg_refusals_end(r->db);
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
	asked.has_roster = r->has_membership;
}

/*
 * Read new settings, ask the questions that are due, and resync if need be.  Returns false if this
 * process is to end.  It does so after a resync, since all that it waits for is then outdated.
 */
static bool
between_requests(CvgReceiver *r)
{
	CvgSlice	theirs;

	(void) cvg_worker_reload();
	if (!cvg_receiver_is_wanted(r) || cvg_standing(r->db)->witness != r->witness)
		return false;
	r->asking = true;
	if (!r->loop.pass.backlog || cvg_asking_is_urgent(r->db, r->slot, &asked))
		cvg_ask_about_peer(r->conn, r->db, r->slot, &asked, r->request_mcxt);
	r->asking = false;
	if (r->witness)
		return true;
	theirs = r->head.nreports > 0 ? r->head.progress : r->greeted_with;

	/* each attempt at a branch's copy ends the receiver, so the log has its turn first */
	return !cvg_order_has_arrived(r) &&
		!cvg_resync_tend(&resync, &r->lack, &r->loop.pass.blocks) &&
		!(cvg_standing(r->db)->branch && r->head.nreports > 0 &&
		  cvg_recopy_tend(&resync, theirs, r->loop.pass.backlog));
}

/* Copy the peer's rows if this node is joining through it, and then follow the peer. */
static void
run(CvgReceiver *r)
{
	bool		joins = cvg_join_is_due(r->db, r->name);
	bool		has_order = cvg_order_is_due(r);

	greet_member(r);
	if (joins || !r->witness)
	{
		cvg_receiver_prepare(r);
		resync = (CvgResync) {r->db, r->slot, r->conn, r->name, r->replica_id};
	}
	if (joins)
		cvg_join_copy(&resync, r->invalid);
	else if (has_order)
	{
		cvg_spare_struck_rows();
		cvg_order_follow(r, &resync);
	}
	if (cvg_worker_is_spent || has_order)
		return;
	if (r->witness)
	{
		for (; between_requests(r); cvg_worker_idle())
			cvg_witness_turn(r->db, r->slot, r->conn, r->request_mcxt);
		return;
	}
	while (cvg_receiver_exchange(r) && between_requests(r))
		continue;
}

/* Record the error that is being handled, and exit.  The manager starts another receiver. */
static void
end_with_error(CvgReceiver *r)
{
	ErrorData  *edata;

	HOLD_INTERRUPTS();
	MemoryContextSwitchTo(TopMemoryContext);
	edata = CopyErrorData();
	if (cvg_receiver_note_failure(r, edata))
		EmitErrorReport();
	cvg_join_failed(r->db, edata->sqlerrcode, r->slot->last_error);
	cvg_resync_failed(&resync, edata);
	FlushErrorState();
	cvg_worker_abort();
	RESUME_INTERRUPTS();
	if (cvg_error_is(edata, CVG_CAUSE_REMOVED) || cvg_error_is(edata, CVG_CAUSE_DUPLICATE))
	{
		cvg_sql_begin();
		cvg_refusal_note(r->db, r->name, cvg_error_is(edata, CVG_CAUSE_REMOVED));
		cvg_sql_end();
	}
	proc_exit(0);
}

void
cvg_receiver_main(Datum arg)
{
	CvgReceiver *r = cvg_receiver_start(arg);

	PG_TRY();
	{
		run(r);
	}
	PG_CATCH();
	{
		end_with_error(r);
	}
	PG_END_TRY();
	proc_exit(0);
}
