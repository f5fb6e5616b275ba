/*-------------------------------------------------------------------------
 *
 * calls.c
 *	  Calling converge.lead() on another node.
 *
 * answers.c is the other side, and has the format.  leader.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/membership_calls.h"
#include "leader/leader.h"
#include "node/peer/peer_list.h"
#include "node/shmem/peer_slots.h"

#define FUNCTION	"converge.lead"
#define CONNECT_MS	3000

void
cvg_lead_connect(CvgDb *db, const char *name, CvgConn **conn)
{
	const char *address = cvg_peer_list_find(name);

	if (address == NULL || cvg_peer_get(db, name).paused)
		ereport(ERROR,
				(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
				 address == NULL ?
					 errmsg("node \"%s\" is not in converge.peers of node \"%s\"", name,
							db->node_name) :
					 errmsg("peer \"%s\" is paused on node \"%s\"", name, db->node_name)));
	*conn = cvg_conn_start(name, address, "pg_converge leader", FUNCTION);
	if (!cvg_conn_await_start(*conn, CONNECT_MS))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("node \"%s\" runs a release that knows no leader", name),
				 errhint("Upgrade it, and run ALTER EXTENSION pg_converge UPDATE there.")));
}

char *
cvg_lead_call(CvgDb *db, CvgConn *conn, const char *action, const char *arguments, int timeout_ms)
{
	char	   *request = cvg_membership_request(action, db->node_name,
												 psprintf("{\"arguments\": %s}", arguments));

	return cvg_peer_text(cvg_conn_call(conn, FUNCTION, cvg_slice_cstring(request), timeout_ms));
}
