/*-------------------------------------------------------------------------
 *
 * witness.c
 *	  A node that votes, but has no copy of the data.
 *
 * A witness never writes an entry and never asks for one.  So the other nodes leave it out of all
 * that concerns data (cvg_member_has_data()): the log and tombstones do not wait for it, and no
 * level of consistency counts it.  They link to it as to any peer, which brings it their reports.
 * It passes none of those on, since it keeps only part of their clocks.
 *
 * Its own receivers only make the handshake with their peers, ask them to describe themselves
 * (facts.c), and keep the connection alive.
 *
 * Its use is to give a group with two sites a third vote, for the majorities that grant leases and
 * globally unique values.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/witness.h"
#include "node/backend/wait_event.h"
#include "node/catalog/origins.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "replication/reports/reports.h"
#include "utils/memutils.h"

/*
 * Register the replica id of a peer as an origin, in its own transaction, unless it is one.
 * Reports keep only the clocks of known origins, and a witness gets no entries that would make them
 * known.
 */
static void
add_origin(CvgDb *db, const CvgPeerSlot *slot)
{
	CvgSlice	replica_id = cvg_slice_cstring(slot->replica_id);	/* only this process sets it */

	if (cvg_origin_get_by_name(db, replica_id).id != 0)
		return;
	cvg_sql_begin();
	(void) cvg_origin_id(db, replica_id);
	cvg_sql_end();
}

void
cvg_witness_turn(CvgDb *db, CvgPeerSlot *slot, CvgConn *conn, MemoryContext scratch)
{
	MemoryContext mcxt = CurrentMemoryContext;

	Assert(!IsTransactionOrTransactionBlock());
	add_origin(db, slot);
	MemoryContextSwitchTo(scratch);

	/* any query would do; it only shows that the peer answers */
	(void) cvg_conn_has_function(conn, "converge.vote(pg_catalog.bytea)", CVG_ANSWER_MS);
	MemoryContextSwitchTo(mcxt);
	MemoryContextReset(scratch);
	cvg_peer_note_witness_contact(db, slot);
	ConditionVariablePrepareToSleep(&db->hurry);
	(void) ConditionVariableTimedSleep(&db->hurry, cvg_heartbeat_interval_ms,
									   cvg_wait_event(CVG_WAIT_RECEIVER_MAIN));
	ConditionVariableCancelSleep();
}

void
cvg_witness_clocks(CvgDb *db, CvgSlice *stamps, CvgSlice *entries)
{
	int			nmembers;
	CvgMember  *members = cvg_members_known(db, &nmembers);
	CvgClockEntry *horizons = palloc(sizeof(CvgClockEntry) * nmembers);
	CvgClockEntry *seqs = palloc(sizeof(CvgClockEntry) * nmembers);

	for (int i = 0; i < nmembers; i++)
	{
		const CvgReport *r = &members[i].report;

		horizons[i] = (CvgClockEntry) {r->replica_id, cvg_vclock_get(r->horizon, r->replica_id)};
		seqs[i] = (CvgClockEntry) {r->replica_id, r->last_seq};
	}
	*stamps = cvg_make_clock(horizons, nmembers);
	*entries = cvg_make_clock(seqs, nmembers);
}
