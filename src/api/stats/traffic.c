/*-------------------------------------------------------------------------
 *
 * traffic.c
 *	  converge.stat_traffic: how many bytes this node has received from each peer.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/result_rows.h"
#include "node/shmem.h"
#include "node/shmem/peer_slots.h"

/*
 * converge.stat_get_traffic(): list the bytes received from each peer, as they were sent and after
 * decompression.
 */
CVG_FUNCTION(stat_get_traffic)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);

	for (int i = 0; db != NULL && i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot peer = cvg_peer_get_at(db, i);

		if (peer.in_use)
			cvg_put_row(fcinfo, cvg_col_text(peer.name), cvg_col_int8(peer.bytes),
						cvg_col_int8(peer.unpacked_bytes));
	}
	return (Datum) 0;
}
