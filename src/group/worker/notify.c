/*-------------------------------------------------------------------------
 *
 * notify.c
 *	  NOTIFY across nodes, through the table converge.notices.
 *
 * There is no hook for NOTIFY, and it mostly comes from pg_notify() in triggers.  So the manager
 * listens on converge.notify_channels like any client, and writes what it gets to converge.notices.
 * It is notified after the transaction commits, so its write follows that transaction on every
 * node.  Having no client, it intercepts the messages that the server would send to one.  It
 * ignores the notifications of receivers, which came from other nodes.
 *
 * converge.notices is an ordinary replicated table with one row per node and channel, so its rows
 * never conflict or pile up.  Wherever a row arrives, the trigger function notice_arrived() repeats
 * its notifications.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

/* libpq.h would need the headers of GSSAPI and OpenSSL, for a structure that we do not look at. */
#undef ENABLE_GSS
#undef USE_OPENSSL
#undef USE_SSL

#include "access/htup_details.h"
#include "commands/async.h"
#include "commands/trigger.h"
#include "group/worker/workers.h"
#include "libpq/libpq.h"
#include "mb/pg_wchar.h"
#include "node/backend/errors.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/join_state.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "port/pg_bswap.h"
#include "tcop/dest.h"
#include "tcop/tcopprot.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/varlena.h"

/* How many receivers we remember: one that has exited may still have notifications queued. */
#define RECEIVERS_KEPT	(CVG_MAX_PEERS * 4)

/* Columns of converge.notices. */
enum
{
	NOTICES_NODE_NAME = 1,
	NOTICES_CHANNEL,
	NOTICES_PAYLOADS
};

/* A channel, and the payloads that have arrived on it since we last forwarded any. */
typedef struct Channel
{
	const char *name;
	ArrayBuildState *payloads;
} Channel;

/* The process ids of recent receivers, as a ring buffer. */
static pid_t receivers[RECEIVERS_KEPT];
static int	next_receiver = 0;
static List *heard = NIL;		/* Channels with notifications to forward */
static MemoryContext heard_mcxt = NULL;	/* holds "heard"; NULL if we do not listen */

/* Is this the process id of a receiver, running or recently ended? */
static bool
is_receiver(pid_t pid)
{
	for (int i = 0; i < RECEIVERS_KEPT; i++)
	{
		if (receivers[i] == pid)
			return true;
	}
	return false;
}

/* Add a notification to those that are to be forwarded. */
static void
add_payload(const char *name, const char *payload)
{
	Channel    *channel = NULL;

	Assert(CurrentMemoryContext == heard_mcxt);
	foreach_ptr(Channel, known, heard)
	{
		if (strcmp(known->name, name) == 0)
			channel = known;
	}
	if (channel == NULL)
	{
		channel = palloc0_object(Channel);
		channel->name = pstrdup(name);
		heard = lappend(heard, channel);
	}
	channel->payloads = accumArrayResult(channel->payloads, CStringGetTextDatum(payload), false,
										 TEXTOID, heard_mcxt);
}

/*
 * Stand in for pq_putmessage(): keep a NotificationResponse, unless a receiver has caused it, and
 * discard all other messages.  Its body has the process id, the channel and the payload.  Always
 * returns 0, for success.
 */
static int
intercept_message(char type, const char *body, size_t len)
{
	MemoryContext old;
	uint32		pid;

	if (type != 'A' || len < sizeof(pid))
		return 0;
	memcpy(&pid, body, sizeof(pid));
	if (is_receiver((pid_t) pg_ntoh32(pid)))
		return 0;
	old = MemoryContextSwitchTo(heard_mcxt);
	body += sizeof(pid);
	add_payload(body, body + strlen(body) + 1);
	MemoryContextSwitchTo(old);
	return 0;
}

/*
 * Read the server's queue of notifications into "heard".  Meanwhile we pretend to have a client,
 * since the server would otherwise only log them.
 */
static void
collect_notifications(void)
{
	static const PQcommMethods to_us = {.putmessage = intercept_message};
	const PQcommMethods *methods = PqCommMethods;
	CommandDest dest = whereToSendOutput;

	PqCommMethods = &to_us;
	whereToSendOutput = DestRemote;
	PG_TRY();
	{
		ProcessNotifyInterrupt(false);
	}
	PG_FINALLY();
	{
		PqCommMethods = methods;
		whereToSendOutput = dest;
	}
	PG_END_TRY();
}

void
cvg_listener_start(void)
{
	char	   *names = pstrdup(cvg_notify_channels);
	List	   *channels;

	/* the check hook has validated the list */
	if (!SplitIdentifierString(names, ',', &channels) || channels == NIL)
		return;
	heard_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge notices",
									   ALLOCSET_SMALL_SIZES);
	cvg_worker_begin();
	/* keep the server from converting payloads to another encoding */
	cvg_worker_set("client_encoding", GetDatabaseEncodingName());
	foreach_ptr(char, channel, channels)
		Async_Listen(channel);
	cvg_worker_commit();
}

/* Replace this node's row for a channel in converge.notices, which replicates the payloads. */
static void
send_notices(const char *node_name, const Channel *channel)
{
	Assert(IsTransactionState());
	(void) cvg_sql("INSERT INTO converge.notices AS n (node_name, channel, payloads, sent_at) "
				   "VALUES ($1, $2, $3::pg_catalog.text[], clock_timestamp()) "
				   "ON CONFLICT (node_name, channel) DO UPDATE "
				   "SET payloads = excluded.payloads, sent_at = excluded.sent_at",
				   "sss", node_name, channel->name,
				   OidOutputFunctionCall(F_ARRAY_OUT,
										 makeArrayResult(channel->payloads, CurrentMemoryContext)));
}

void
cvg_listener_run(CvgDb *db)
{
	if (heard_mcxt == NULL)
		return;
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		pid_t		pid = cvg_db_peers_unlocked(db)->slots[i].pid;

		if (pid != 0 && !is_receiver(pid))
			receivers[next_receiver++ % RECEIVERS_KEPT] = pid;
	}
	if (!notifyInterruptPending)
		return;
	collect_notifications();

	/* they are dropped during a join, and at a branch */
	if (heard != NIL && cvg_join_state(db) == CVG_JOIN_NONE)
	{
		cvg_sql_begin();
		if (cvg_own_branch() == NULL)
		{
			foreach_ptr(Channel, channel, heard)
				send_notices(db->node_name, channel);
		}
		cvg_sql_end();
	}
	heard = NIL;
	MemoryContextReset(heard_mcxt);
}

/*
 * Trigger function of converge.notices: send a local notification for each payload in the new row.
 */
CVG_FUNCTION(notice_arrived)
{
	TriggerData *event = (TriggerData *) fcinfo->context;
	TupleDesc	desc;
	HeapTuple	tuple;
	char	   *channel;
	Datum	   *payloads;
	int			n;
	bool		isnull;

	if (!CALLED_AS_TRIGGER(fcinfo) || !TRIGGER_FIRED_FOR_ROW(event->tg_event) ||
		TRIGGER_FIRED_BY_DELETE(event->tg_event))
		cvg_report_not_trigger("notice_arrived");
	desc = RelationGetDescr(event->tg_relation);
	tuple = TRIGGER_FIRED_BY_UPDATE(event->tg_event) ? event->tg_newtuple : event->tg_trigtuple;
	channel = TextDatumGetCString(heap_getattr(tuple, NOTICES_CHANNEL, desc, &isnull));
	deconstruct_array(DatumGetArrayTypeP(heap_getattr(tuple, NOTICES_PAYLOADS, desc, &isnull)),
					  TEXTOID, -1, false, TYPALIGN_INT, &payloads, NULL, &n);
	for (int i = 0; i < n; i++)
		Async_Notify(channel, TextDatumGetCString(payloads[i]));
	return PointerGetDatum(NULL);
}
