/*-------------------------------------------------------------------------
 *
 * auto_join_state.c
 *	  What converge.auto_join asks for on this server, and how far that is, in shared memory.
 *
 * See auto_join_state.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/dbcommands.h"
#include "core/base/backoff.h"
#include "node/guc.h"
#include "node/shmem/auto_join_state.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/shmem.h"

#define TRANCHE		"pg_converge auto_join"

/* For how long the report of an inbound node counts.  It reports every few seconds. */
#define REPORT_MS	60000

/* A member that keeps running calls again within twice its longest pause, and this. */
#define CALL_SLACK_MS	5000

/* The latest report of an inbound node. */
typedef struct InboundReport
{
	char		name[CVG_NAME_LEN];
	CvgCandidacy state;
	bool		has_tables;
	bool		all_local;
	bool		witness;
	TimestampTz at;
} InboundReport;

/* All that is shared. */
typedef struct AutoJoinState
{
	LWLock	   *lock;			/* covers the rest */
	char		database[NAMEDATALEN];
	char		name[CVG_NAME_LEN];
	int			names;			/* how many have been published in turn, including "" */
	char		accept_peers[CVG_WISH_PEERS_LEN];
	char		peers[CVG_WISH_PEERS_LEN];
	char		elsewhere[CVG_WISH_TEXT_LEN];
	CvgCandidacy intent;
	CvgJoinOutcome outcome;
	CvgJoinStatus status;
	InboundReport inbound[CVG_MAX_PEERS];
	CvgCaller	callers[CVG_MAX_PEERS];
	char		source[CVG_NAME_LEN];
	Oid			source_dboid;	/* the database that joins through it */
	pid_t		relay_pid;		/* relay of its spare connection; 0 if none is offered */
	dsm_handle	segment;		/* the queues of that relay */
	uint32		version;		/* see cvg_wish_version() */
} AutoJoinState;

static AutoJoinState *shared = NULL;

/* Request the shared memory. */
void
cvg_auto_join_request(void)
{
	RequestAddinShmemSpace(sizeof(AutoJoinState));
	RequestNamedLWLockTranche(TRANCHE, 1);
}

bool
cvg_wish_attach(void)
{
	bool		found;

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	shared = ShmemInitStruct(TRANCHE, sizeof(AutoJoinState), &found);
	if (!found)
	{
		memset(shared, 0, sizeof(AutoJoinState));
		shared->lock = &GetNamedLWLockTranche(TRANCHE)->lock;
		shared->intent = CVG_CANDIDACY_FREE;
	}
	LWLockRelease(AddinShmemInitLock);
	return !found;
}

void
cvg_wish_publish(const CvgWish *wish, const char *elsewhere)
{
	Assert(strlen(wish->peers_text) < CVG_WISH_PEERS_LEN);
	Assert(strlen(wish->accept_peers) < CVG_WISH_PEERS_LEN);
	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	strlcpy(shared->database, wish->database, sizeof(shared->database));
	shared->names += shared->names == 0 || strcmp(shared->name, wish->name) != 0;
	strlcpy(shared->name, wish->name, sizeof(shared->name));
	strlcpy(shared->accept_peers, wish->accept_peers, sizeof(shared->accept_peers));
	strlcpy(shared->peers, wish->peers_text, sizeof(shared->peers));
	strlcpy(shared->elsewhere, elsewhere, sizeof(shared->elsewhere));
	shared->version++;
	LWLockRelease(shared->lock);
}

uint32
cvg_wish_version(void)
{
	return shared->version;
}

char *
cvg_wish_elsewhere(void)
{
	char	   *sentence;

	LWLockAcquire(shared->lock, LW_SHARED);
	sentence = pstrdup(shared->elsewhere);
	LWLockRelease(shared->lock);
	return sentence;
}

CvgWish *
cvg_wish(void)
{
	CvgWish    *wish = NULL;
	char	   *database;

	/* without the lock, since most servers have no wish */
	if (shared == NULL || shared->database[0] == '\0')
		return NULL;
	database = get_database_name(MyDatabaseId);
	LWLockAcquire(shared->lock, LW_SHARED);
	if (database != NULL && strcmp(database, shared->database) == 0)
	{
		wish = palloc_object(CvgWish);
		*wish = (CvgWish) {database, pstrdup(shared->name), pstrdup(shared->accept_peers),
		pstrdup(shared->peers),.name_is_new = shared->names > 1};
	}
	LWLockRelease(shared->lock);
	if (wish != NULL)
		(void) cvg_peers_parse(wish->peers_text, &wish->peers, &wish->npeers, NULL);
	return wish;
}

char *
cvg_wished_address(const CvgWish *wish, const char *name)
{
	for (int i = 0; wish != NULL && i < wish->npeers; i++)
	{
		if (strcmp(wish->peers[i].name, name) == 0)
			return wish->peers[i].conninfo;
	}
	return NULL;
}

void
cvg_intent_set(CvgCandidacy intent)
{
	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	shared->intent = intent;
	LWLockRelease(shared->lock);
}

CvgCandidacy
cvg_intent(void)
{
	CvgCandidacy intent;

	LWLockAcquire(shared->lock, LW_SHARED);
	intent = shared->intent;
	LWLockRelease(shared->lock);
	return intent;
}

CvgJoinOutcome
cvg_join_outcome_swap(CvgJoinOutcome outcome)
{
	CvgJoinOutcome former;

	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	former = shared->outcome;
	shared->outcome = outcome;
	LWLockRelease(shared->lock);
	return former;
}

/*
 * Copy a text, which may be NULL, into a zeroed field.  One that does not fit ends with a whole
 * sentence or line, since a part of a statement in it could do harm.
 */
static void
put_text(char *field, const char *text)
{
	static const char more[] = "See the server's log for the rest.";
	int			len = CVG_WISH_TEXT_LEN - (int) sizeof(more);

	if (text == NULL || strlen(text) < CVG_WISH_TEXT_LEN)
	{
		strlcpy(field, text != NULL ? text : "", CVG_WISH_TEXT_LEN);
		return;
	}
	while (len > 0 && text[len - 1] != '\n' && (len < 2 || memcmp(text + len - 2, ". ", 2) != 0))
		len--;
	snprintf(field, CVG_WISH_TEXT_LEN, "%.*s%s", len, text, more);
}

bool
cvg_join_status_set(const char *finding, const char *cause, const char *hint)
{
	CvgJoinStatus *status = palloc0_object(CvgJoinStatus);
	bool		changes;

	put_text(status->finding, finding);
	put_text(status->cause, cause);
	put_text(status->hint, hint);
	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	changes = memcmp(&shared->status, status, sizeof(*status)) != 0;
	shared->status = *status;
	LWLockRelease(shared->lock);
	pfree(status);
	return changes;
}

CvgJoinStatus *
cvg_join_status(void)
{
	CvgJoinStatus *status = palloc_object(CvgJoinStatus);

	LWLockAcquire(shared->lock, LW_SHARED);
	*status = shared->status;
	LWLockRelease(shared->lock);
	return status;
}

/* Return the report of an inbound node, or else the oldest one.  The caller holds the lock. */
static InboundReport *
find_report(const char *name)
{
	InboundReport *oldest = shared->inbound;

	Assert(LWLockHeldByMe(shared->lock));
	for (InboundReport *r = shared->inbound; r < shared->inbound + CVG_MAX_PEERS; r++)
	{
		if (strcmp(r->name, name) == 0)
			return r;
		if (r->at < oldest->at)
			oldest = r;
	}
	return oldest;
}

void
cvg_inbound_candidate_note(const CvgCandidate *node)
{
	InboundReport report = {"", node->state, node->has_tables, node->all_local, node->witness,
	GetCurrentTimestamp()};

	strlcpy(report.name, node->name, sizeof(report.name));
	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	*find_report(node->name) = report;
	LWLockRelease(shared->lock);
}

void
cvg_inbound_candidate_get(CvgCandidate *node)
{
	InboundReport report;

	LWLockAcquire(shared->lock, LW_SHARED);
	report = *find_report(node->name);
	LWLockRelease(shared->lock);
	if (strcmp(report.name, node->name) != 0 ||
		cvg_has_passed(report.at, GetCurrentTimestamp(), REPORT_MS))
		return;
	node->state = report.state;
	node->has_tables = report.has_tables;
	node->all_local = report.all_local;
	node->witness = report.witness;
}

void
cvg_inbound_candidates_forget(void)
{
	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	memset(shared->inbound, 0, sizeof(shared->inbound));
	LWLockRelease(shared->lock);
}

void
cvg_source_set(const char *peer)
{
	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	strlcpy(shared->source, peer, sizeof(shared->source));
	shared->source_dboid = MyDatabaseId;
	shared->relay_pid = 0;
	LWLockRelease(shared->lock);
}

/* Acquire the lock, which the caller releases, and return whether this peer is the source. */
static bool
lock_source(const char *peer)
{
	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	return shared->source_dboid == MyDatabaseId && strcmp(shared->source, peer) == 0;
}

bool
cvg_is_source(const char *peer)
{
	bool		is_source;

	if (shared == NULL)
		return false;
	is_source = lock_source(peer);
	LWLockRelease(shared->lock);
	return is_source;
}

void
cvg_source_offer(const char *peer, dsm_handle segment)
{
	if (lock_source(peer))
	{
		shared->relay_pid = MyProcPid;
		shared->segment = segment;
	}
	LWLockRelease(shared->lock);
}

bool
cvg_source_is_offered(void)
{
	bool		offered;

	LWLockAcquire(shared->lock, LW_SHARED);
	offered = shared->relay_pid == MyProcPid;
	LWLockRelease(shared->lock);
	return offered;
}

bool
cvg_source_take(const char *peer, dsm_handle *segment)
{
	bool		offered = lock_source(peer) && shared->relay_pid != 0;

	if (offered)
		shared->relay_pid = 0;
	*segment = shared->segment;
	LWLockRelease(shared->lock);
	return offered;
}

void
cvg_caller_note(const CvgCaller *caller)
{
	CvgCaller  *slot = shared->callers;

	LWLockAcquire(shared->lock, LW_EXCLUSIVE);
	for (CvgCaller *c = shared->callers; c < shared->callers + CVG_MAX_PEERS; c++)
	{
		bool		same = c->dboid == caller->dboid && strcmp(c->name, caller->name) == 0;

		if (same || c->at < slot->at)
			slot = c;
		if (same)
			break;
	}
	*slot = *caller;
	LWLockRelease(shared->lock);
}

List *
cvg_callers(void)
{
	int64		span_ms = INT64CONST(2) * cvg_max_retry_interval_ms + CALL_SLACK_MS;
	List	   *callers = NIL;

	if (shared == NULL)
		return NIL;
	LWLockAcquire(shared->lock, LW_SHARED);
	for (const CvgCaller *c = shared->callers; c < shared->callers + CVG_MAX_PEERS; c++)
	{
		if (c->dboid == MyDatabaseId && c->at != 0 &&
			!cvg_has_passed(c->at, GetCurrentTimestamp(), span_ms))
			callers = lappend(callers, memcpy(palloc_object(CvgCaller), c, sizeof(*c)));
	}
	LWLockRelease(shared->lock);
	return callers;
}
