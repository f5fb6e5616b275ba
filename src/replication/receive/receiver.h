/*-------------------------------------------------------------------------
 *
 * receiver.h
 *	  A receiver's link to its peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_RECEIVER_H
#define CVG_RECEIVE_RECEIVER_H

#include "node/compat.h"

#include "core/stream/links.h"
#include "core/stream/receive.h"
#include "replication/receive/intake.h"
#include "replication/receive/stream.h"
#include "replication/reports/passing_on.h"
#include "replication/reports/reports.h"

typedef struct CvgReceiver
{
	CvgDb	   *db;
	Oid			dboid;
	int			index;			/* of our slot */
	CvgPeerSlot *slot;
	char		name[CVG_NAME_LEN];
	char	   *conninfo;
	char	   *application_name;
	char		replica_id[CVG_NAME_LEN];	/* the peer's */
	CvgSlice	past;			/* what it brings along, as it greeted */
	CvgConn    *conn;
	bool		has_membership; /* converge.membership() was prepared before the greeting */
	bool		asking;			/* a question waits behind what the stream has in flight */
	CvgConn    *fetch;			/* second connection, once it is needed */
	bool		witness;		/* this node was one when we began */
	bool		failed;			/* the last exchange ended with an error */
	bool		invalid;		/* and a value was to blame */
	CvgReceive	loop;			/* what is next */
	CvgIntake	intake;
	CvgPassedOn passed;
	MemoryContext request_mcxt; /* one request */
	CvgSentRequest request;		/* the last one */
	CvgStream	stream;			/* if loop.streams */
	CvgLack		lack;			/* what the peer should send and does not */
	List	   *heads;			/* of the answers at hand, in the intake's memory, */
	CvgHead		head;			/* and the last of them */
	CvgSlice	greeted_with;	/* the peer's progress in its greeting */
} CvgReceiver;

/* Set up this background worker, and take the peer's slot.  Exits if the link is not wanted. */
extern CvgReceiver *cvg_receiver_start(Datum arg);

/* Called when a peer's greeting has passed its checks, before the peer becomes a member. */
typedef void (*CvgGreetedFn) (const char *peer, const char *group_id);

/* Connect to the peer. */
extern void cvg_receiver_open(CvgReceiver *r);

/* Once connected, exchange greetings. */
extern void cvg_receiver_greet(CvgReceiver *r, CvgGreetedFn greeted);

/* Once connected, get ready to apply the peer's changes. */
extern void cvg_receiver_prepare(CvgReceiver *r);

/*
 * Request and apply entries until the next request is due and all that has arrived is applied.  The
 * caller may then use the connection.  Returns false if the link is no longer wanted.
 */
extern bool cvg_receiver_exchange(CvgReceiver *r);

/* Is the peer still configured and not paused, and is the manager running? */
extern bool cvg_receiver_is_wanted(CvgReceiver *r);

/*
 * Note an error in the slot, and say whether it should be logged too: what
 * repeats itself, as when a peer is down for days, is logged now and then.
 */
extern bool cvg_receiver_note_failure(CvgReceiver *r, ErrorData *edata);

#endif							/* CVG_RECEIVE_RECEIVER_H */
