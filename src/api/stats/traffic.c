/*-------------------------------------------------------------------------
 *
 * traffic.c
 *	  converge.stat_traffic: how many bytes this node has exchanged with each peer.
 *
 * node/peer/traffic.h explains how they are counted.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/result_rows.h"
#include "node/shmem.h"
#include "node/shmem/peer_slots.h"

/*
 * Return a row for each peer, with the bytes that were sent to it or else those received from it.
 */
static Datum
put_traffic(FunctionCallInfo fcinfo, bool sent)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);

	for (int i = 0; db != NULL && i < cvg_peer_slots_used(db); i++)
	{
		CvgPeerSlot peer = cvg_peer_get_at(db, i);
		int64		received = (int64) pg_atomic_read_u64(&peer.traffic.received);

		if (peer.in_use && sent)
			cvg_put_row(fcinfo, cvg_col_text(peer.name),
						cvg_col_int8((int64) pg_atomic_read_u64(&peer.traffic.sent)));
		else if (peer.in_use)
			cvg_put_row(fcinfo, cvg_col_text(peer.name), cvg_col_int8(received),
						cvg_col_int8(received + peer.unpacked_bytes - peer.bytes));
	}
	return (Datum) 0;
}

/*
 * converge.stat_get_traffic(): list the bytes received from each peer, as they were sent and with
 * the changes among them decompressed.
 */
CVG_FUNCTION(stat_get_traffic)
{
	return put_traffic(fcinfo, false);
}

/* converge_internal.stat_get_sent(): list the bytes sent to each peer. */
CVG_FUNCTION(stat_get_sent)
{
	return put_traffic(fcinfo, true);
}
