/*-------------------------------------------------------------------------
 *
 * links.c
 *	  The asker's connections to voters.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/attempt.h"
#include "guc.h"
#include "majority/links.h"
#include "peer/conn.h"
#include "utils/memutils.h"

#define OPEN_MS		1000
#define ANSWER_US	INT64CONST(3000000)
#define RETRY_US	INT64CONST(500000)	/* pause after a failed connection */

typedef struct Link
{
	char		node_name[CVG_NAME_LEN];
	CvgConn    *conn;
	bool		calling;
	CvgCallFor	what;
	CvgSlice	request;		/* valid while it is being sent */
	int64		sent_at;
	int64		answered_at;	/* 0: no answer on this connection yet */
	CvgSlice	answer;			/* as far as it has arrived */
	int64		failed_at;		/* 0: no recent failure */
	char		problem[CVG_ERROR_LEN];
} Link;

static Link links[CVG_MAX_ELECTORS];
static int	nlinks = 0;

/* Find or create a node's link; NULL if we have seen more nodes than there can be members. */
static Link *
find_link(const char *node_name)
{
	int			i = 0;

	while (i < nlinks && strcmp(links[i].node_name, node_name) != 0)
		i++;
	if (i == CVG_MAX_ELECTORS)
		return NULL;
	if (i == nlinks)
		strlcpy(links[nlinks++].node_name, node_name, CVG_NAME_LEN);
	return &links[i];
}

/* Did an idle connection fail at once?  Then the node may merely have restarted, and we can retry. */
static bool
was_stale(const Link *link)
{
	int64		now = cvg_boot_clock();

	return link->conn != NULL && link->answered_at != 0 && now - link->answered_at > RETRY_US &&
		(!link->calling || now - link->sent_at < RETRY_US);
}

static void
close_link(Link *link, const char *problem)
{
	link->failed_at = was_stale(link) ? 0 : cvg_boot_clock();
	link->answered_at = 0;
	cvg_conn_close(link->conn);
	link->conn = NULL;
	strlcpy(link->problem, problem, CVG_ERROR_LEN);
}

/* Call work(link); if it fails, close the connection. */
static bool
try_link(Link *link, CvgAttemptFn work)
{
	ErrorData  *error = cvg_worker_attempt(work, link);

	if (error == NULL)
		return true;
	close_link(link, error->message);
	FreeErrorData(error);
	return false;
}

/* ----------------------------------------------------------------
 *		Connecting
 * ----------------------------------------------------------------
 */

/* Judge by our receiver's connection to the peer, unless that is paused. */
static bool
seems_up(CvgDb *db, const char *node_name)
{
	const CvgPeerSlot *peer;
	bool		up;

	LWLockAcquire(&db->lock, LW_SHARED);
	peer = cvg_peer_slot(db, node_name);
	up = peer == NULL || peer->paused || peer->failures == 0 || peer->state == CVG_PEER_STREAMING;
	LWLockRelease(&db->lock);
	return up;
}

static void
open_link(void *arg)
{
	Link	   *link = arg;
	char	   *conninfo = cvg_exchange ? cvg_peer_conninfo(link->node_name, true) : NULL;

	if (conninfo == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("node \"%s\" is not in converge.peers", link->node_name)));
	link->conn = cvg_conn_open(link->node_name, conninfo, "pg_converge asker", OPEN_MS);
	pfree(conninfo);
	if (!cvg_conn_try_prepare(link->conn, "converge.vote", OPEN_MS))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("peer \"%s\" runs an older version of pg_converge", link->node_name)));
}

static bool
is_open(CvgDb *db, Link *link)
{
	if (link->conn != NULL)
		return true;
	if (link->failed_at != 0 && cvg_boot_clock() - link->failed_at < RETRY_US)
		return false;
	if (!seems_up(db, link->node_name))
	{
		strlcpy(link->problem, "it is not connected", CVG_ERROR_LEN);
		return false;
	}
	return try_link(link, open_link);
}

/* ----------------------------------------------------------------
 *		Calls
 * ----------------------------------------------------------------
 */

static void
send_request(void *arg)
{
	Link	   *link = arg;

	cvg_conn_send(link->conn, "converge.vote", link->request, OPEN_MS);
}

bool
cvg_link_is_busy(const char *node_name)
{
	const Link *link = find_link(node_name);

	return link != NULL && link->calling;
}

bool
cvg_link_call(CvgDb *db, const char *node_name, CvgSlice request, CvgCallFor what)
{
	Link	   *link = find_link(node_name);

	if (link == NULL || !is_open(db, link))
		return false;
	link->request = request;
	if (!try_link(link, send_request))
		return false;
	link->calling = true;
	link->what = what;
	link->sent_at = cvg_boot_clock();
	link->answer = cvg_slice(NULL, 0);
	link->problem[0] = '\0';
	link->failed_at = 0;
	return true;
}

static void
poll_link(void *arg)
{
	Link	   *link = arg;
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);	/* the answer may span several polls */
	bool		complete = cvg_conn_poll(link->conn, &link->answer);

	MemoryContextSwitchTo(old);
	if (complete)
	{
		link->calling = false;
		link->answered_at = cvg_boot_clock();
	}
	else if (cvg_boot_clock() - link->sent_at > ANSWER_US)
		ereport(ERROR,
				(errcode(ERRCODE_CONNECTION_FAILURE),
				 errmsg("peer \"%s\" does not answer", link->node_name)));
}

bool
cvg_link_answer(CvgCallFor *what, CvgSlice *answer)
{
	for (Link *link = links; link < links + nlinks; link++)
	{
		bool		failed;

		if (!link->calling)
			continue;
		failed = !try_link(link, poll_link);
		if (link->calling && !failed)
			continue;
		link->calling = false;
		*what = link->what;
		*answer = failed ? cvg_slice(NULL, 0) : link->answer;
		link->answer = cvg_slice(NULL, 0);
		return true;
	}
	return false;
}

void
cvg_links_wait(long timeout_ms)
{
	CvgConn    *conns[CVG_MAX_ELECTORS];
	int			n = 0;

	for (Link *link = links; link < links + nlinks; link++)
	{
		if (link->calling)
			conns[n++] = link->conn;
	}
	cvg_conns_wait(conns, n, timeout_ms, CVG_WAIT_MAJORITY);
}

const char *
cvg_link_problem(const char *node_name)
{
	const Link *link = find_link(node_name);

	return link == NULL ? "" : link->problem;
}
