/*-------------------------------------------------------------------------
 *
 * traffic.c
 *	  Counting the bytes that this node exchanges with each peer.
 *
 * traffic.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/peer/traffic.h"
#include "node/shmem/peer_slots.h"

/* What the protocol adds to a call besides the function's name, to its result, and to a row. */
typedef struct Framing
{
	int			call;
	int			result;
	int			row;
} Framing;

/* Bind, Describe, Execute and Sync; their replies; DataRow. */
static const Framing direct = {44, 57, 11};

/* CopyData, with the letter of a packet (core/stream/relay.h). */
static const Framing through_relay = {7, 6, 6};

/*
 * Return the counters for a peer, or NULL if it has no slot.  A slot that changes hands is
 * harmless.
 */
static CvgTraffic *
traffic_with(const char *peer)
{
	CvgDb	   *db = cvg_db_peek();

	for (int i = 0; db != NULL && i < cvg_peer_slots_used(db); i++)
	{
		CvgPeerSlot *slot = &cvg_db_peers_unlocked(db)->slots[i];

		if (strncmp(slot->name, peer, CVG_NAME_LEN) == 0)
			return &slot->traffic;
	}
	return NULL;
}

/* Count bytes of our own calls. */
static void
count(const char *peer, size_t sent, size_t received)
{
	CvgTraffic *t = traffic_with(peer);

	if (t == NULL)
		return;
	pg_atomic_fetch_add_u64(&t->sent, sent);
	pg_atomic_fetch_add_u64(&t->received, received);
	pg_atomic_fetch_add_u64(&t->untold_sent, sent);
	pg_atomic_fetch_add_u64(&t->untold_received, received);
}

void
cvg_traffic_call(const char *peer, bool relayed, const char *text, size_t arg_len)
{
	const Framing *framing = relayed ? &through_relay : &direct;

	count(peer, framing->call + strlen(text) + arg_len, framing->result);
}

void
cvg_traffic_row(const char *peer, bool relayed, size_t len)
{
	count(peer, 0, (relayed ? through_relay.row : direct.row) + len);
}

void
cvg_traffic_tell(const char *peer, CvgRequest *req)
{
	CvgTraffic *t = traffic_with(peer);

	req->sent = t != NULL ? (int64) pg_atomic_exchange_u64(&t->untold_sent, 0) : 0;
	req->received = t != NULL ? (int64) pg_atomic_exchange_u64(&t->untold_received, 0) : 0;
}

void
cvg_traffic_take(const char *peer, const CvgRequest *req)
{
	CvgTraffic *t = traffic_with(peer);

	if (t == NULL)
		return;
	pg_atomic_fetch_add_u64(&t->sent, req->received);
	pg_atomic_fetch_add_u64(&t->received, req->sent);
}
