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
 * For a witness's receiver, outside a transaction, in place of a request for changes: check that
 * the peer still answers, and wait for a heartbeat.  Resets scratch.
 */
extern void cvg_witness_turn(CvgDb *db, CvgPeerSlot *slot, CvgConn *conn, MemoryContext scratch);

/*
 * What the other members have written, by their own reports: all writes up to *stamps are in the
 * entries up to *entries.  The clocks are palloc'ed.  Takes db->lock.
 */
extern void cvg_witness_clocks(CvgDb *db, CvgSlice *stamps, CvgSlice *entries);

#endif							/* CVG_GROUP_WITNESS_H */
