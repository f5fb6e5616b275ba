/*-------------------------------------------------------------------------
 *
 * inbound.c
 *	  Shared state for inbound peers: nodes that connect to us, but accept no connections from us.
 *
 * A branch behind NAT can connect to the head office, but not the other way round.  The head office
 * lists it in converge.peers as "branch=inbound user=ROLE".  The branch's receiver learns that
 * (group/members/facts.c), and from then on the branch keeps one spare connection open
 * (group/worker/inbound_dialer.c):
 *
 *	 head office										  branch
 *	 any process <-- shm_mq --> backend <-- socket --> worker --> functions of the protocol
 *	 channel.c					serve/relay.c		   serve/sender.c
 *
 * A process of the head office that would connect to the branch takes the spare connection instead,
 * and the branch dials the next one.  So each process has a session of its own, as with any peer,
 * and no caller of node/peer/conn.h knows the difference.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "miscadmin.h"
#include "node/peer/inbound.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/peer_slots.h"

/* The state for one peer slot (node/shmem/peer_slots.h), under CvgDb.lock. */
typedef struct InboundPeer
{
	/* if the peer dials us */
	NameData	role;			/* the role that the peer connects as; empty if it is not inbound */
	pid_t		relay_pid;		/* relay of the spare connection; 0 if none is offered */
	dsm_handle	segment;		/* the queues of that relay */
	int64		gone_at;		/* when the last offer was removed, by cvg_boot_clock() */

	/* if we dial the peer */
	bool		wanted;			/* see cvg_dial_is_wanted() */
	CvgSpareState spare;
} InboundPeer;

static CvgDbArea area = {"pg_converge inbound peers", CVG_MAX_PEERS * sizeof(InboundPeer)};

void
cvg_inbound_init(void)
{
	cvg_db_area_add(&area);
}

/* Return the state for a peer slot.  The caller holds CvgDb.lock. */
static InboundPeer *
state_of(CvgDb *db, const CvgPeerSlot *peer)
{
	Assert(LWLockHeldByMe(&db->lock));
	return (InboundPeer *) cvg_db_area(&area, db) + (cvg_peer_index(db, peer));
}

/*
 * Acquire CvgDb.lock, which the caller releases, and return the state of the named peer.  If there
 * is no such peer, return a zeroed dummy in local memory, which the caller may write to.
 */
static InboundPeer *
lock_peer(CvgDb *db, const char *name, LWLockMode mode)
{
	static InboundPeer none;
	const CvgPeerSlot *peer;

	LWLockAcquire(&db->lock, mode);
	peer = db->dboid == MyDatabaseId ? cvg_peer_slot(db, name) : NULL;
	none = (InboundPeer) {0};
	return peer != NULL ? state_of(db, peer) : &none;
}

void
cvg_inbound_configure(CvgDb *db, const CvgPeerSlot *peer, const char *role)
{
	InboundPeer *p = state_of(db, peer);

	*p = (InboundPeer) {0};
	if (role != NULL)
		strlcpy(NameStr(p->role), role, NAMEDATALEN);
}

bool
cvg_inbound_role(CvgDb *db, const char *peer, char *role)
{
	strlcpy(role, NameStr(lock_peer(db, peer, LW_SHARED)->role), NAMEDATALEN);
	LWLockRelease(&db->lock);
	return role[0] != '\0';
}

void
cvg_inbound_check_role(CvgDb *db, const char *peer, const char *role)
{
	char	   *user = GetUserNameFromId(GetUserId(), false);

	if (strcmp(user, role) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("permission denied to connect as inbound peer \"%s\"", peer),
				 errdetail("The connection uses role \"%s\", "
						   "but converge.peers of node \"%s\" allows only role \"%s\".",
						   user, db->node_name, role)));
}

void
cvg_inbound_offer(CvgDb *db, const char *peer, dsm_handle segment)
{
	InboundPeer *p = lock_peer(db, peer, LW_EXCLUSIVE);
	CvgPeerSlot *slot = cvg_peer_slot(db, peer);

	p->relay_pid = MyProcPid;
	p->segment = segment;

	/*
	 * a receiver that has failed for lack of a connection can be restarted at once; "back" tells
	 * the manager so
	 */
	if (slot != NULL)
		slot->back = true;
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}

/* Record that the spare connection is no longer on offer.  The caller holds CvgDb.lock. */
static void
remove_offer(InboundPeer *p)
{
	Assert(p->relay_pid != 0);
	p->relay_pid = 0;
	p->gone_at = cvg_boot_clock();
}

bool
cvg_inbound_is_offered(CvgDb *db, const char *peer, bool withdraw)
{
	InboundPeer *p = lock_peer(db, peer, withdraw ? LW_EXCLUSIVE : LW_SHARED);
	bool		offered = p->relay_pid == MyProcPid;

	if (offered && withdraw)
		remove_offer(p);
	LWLockRelease(&db->lock);
	return offered;
}

bool
cvg_inbound_take(CvgDb *db, const char *peer, dsm_handle *segment, int64 *gone_at)
{
	InboundPeer *p = lock_peer(db, peer, LW_EXCLUSIVE);
	bool		offered = p->relay_pid != 0;

	if (offered)
		remove_offer(p);
	*segment = p->segment;
	*gone_at = p->gone_at;
	LWLockRelease(&db->lock);
	return offered;
}

bool
cvg_dial_is_wanted(CvgDb *db, const char *peer)
{
	bool		wanted = lock_peer(db, peer, LW_SHARED)->wanted;

	LWLockRelease(&db->lock);
	return wanted;
}

void
cvg_dial_set_wanted(CvgDb *db, const char *peer, bool wanted)
{
	lock_peer(db, peer, LW_EXCLUSIVE)->wanted = wanted;
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}

CvgSpareState
cvg_dial_spare(CvgDb *db, const char *peer)
{
	CvgSpareState state = lock_peer(db, peer, LW_SHARED)->spare;

	LWLockRelease(&db->lock);
	return state;
}

void
cvg_dial_set_spare(CvgDb *db, const char *peer, CvgSpareState state)
{
	lock_peer(db, peer, LW_EXCLUSIVE)->spare = state;
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}
