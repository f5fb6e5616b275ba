/*-------------------------------------------------------------------------
 *
 * inbound.h
 *	  Shared state for nodes that only dial out.
 *
 * Peers are named as in converge.peers.  All functions take CvgDb.lock unless they say otherwise,
 * and none raises an error.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_INBOUND_H
#define CVG_PEER_INBOUND_H

#include "node/compat.h"

#include "node/shmem.h"
#include "node/shmem/peer_slots.h"
#include "storage/dsm.h"

/* Request the shared memory; called from _PG_init(). */
extern void cvg_inbound_init(void);

/* A peer has a new connection string.  role is NULL unless it is inbound.  Under CvgDb.lock. */
extern void cvg_inbound_configure(CvgDb *db, const CvgPeerSlot *peer, const char *role);

/* ---- on the node that is dialed ---- */

/* Copy the role of an inbound peer into NAMEDATALEN bytes; false if it is no such peer. */
extern bool cvg_inbound_role(CvgDb *db, const char *peer, char *role);

/* ERROR unless the current role is the one that converge.peers names for an inbound peer. */
extern void cvg_inbound_check_role(CvgDb *db, const char *peer, const char *role);

/*
 * The segment of a relay has two queues of this size: the first for packets from the peer, the
 * second for those to it.
 */
#define CVG_RELAY_QUEUE_BYTES	(256 * 1024)

/* Offer the segment of this process's relay, in place of any earlier offer. */
extern void cvg_inbound_offer(CvgDb *db, const char *peer, dsm_handle segment);

/* Is this process's offer still there?  If so, it is removed on request. */
extern bool cvg_inbound_is_offered(CvgDb *db, const char *peer, bool withdraw);

/*
 * Take the offer.  If there is none, return false and set *gone_at to when the last one went, by
 * cvg_boot_clock(); 0 if there never was one.
 */
extern bool cvg_inbound_take(CvgDb *db, const char *peer, dsm_handle *segment, int64 *gone_at);

/* ---- on the node that dials ---- */

/* Does the peer want us to dial it?  A change wakes the manager. */
extern bool cvg_dial_is_wanted(CvgDb *db, const char *peer);
extern void cvg_dial_set_wanted(CvgDb *db, const char *peer, bool wanted);

/* How far the sender has got that the manager started last.  A change wakes the manager. */
typedef enum CvgSpareState
{
	CVG_SPARE_DIALING,
	CVG_SPARE_WAITING,			/* connected */
	CVG_SPARE_TAKEN				/* in use, so another one is needed */
} CvgSpareState;

extern CvgSpareState cvg_dial_spare(CvgDb *db, const char *peer);
extern void cvg_dial_set_spare(CvgDb *db, const char *peer, CvgSpareState state);

#endif							/* CVG_PEER_INBOUND_H */
