/*-------------------------------------------------------------------------
 *
 * witness.h
 *	  A node that votes, but has no copy of the data.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_WITNESS_H
#define CVG_GROUP_WITNESS_H

#include "node/compat.h"

#include "node/peer/conn.h"
#include "node/shmem.h"
#include "node/shmem/peer_slots.h"

/*
 * Check that the peer still answers, and wait for a heartbeat.  A witness's receiver calls this in
 * place of a request for changes, outside a transaction.  Resets scratch.
 */
extern void cvg_witness_turn(CvgDb *db, CvgPeerSlot *slot, CvgConn *conn, MemoryContext scratch);

/*
 * Return what the other members have written, by their own reports: all writes up to the timestamps
 * in *stamps are in the entries up to *entries.  The clocks are palloc'ed.  Takes CvgDb.lock.
 */
extern void cvg_witness_clocks(CvgDb *db, CvgSlice *stamps, CvgSlice *entries);

#endif							/* CVG_GROUP_WITNESS_H */
