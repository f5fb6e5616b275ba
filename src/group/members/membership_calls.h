/*-------------------------------------------------------------------------
 *
 * membership_calls.h
 *	  converge.membership(): what nodes ask one another to join, to leave, and to keep the roster.
 *
 * Requests and answers are JSON objects, passed around as text.  Unless noted otherwise, the
 * functions need a transaction, and allocate their results in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_MEMBERSHIP_CALLS_H
#define CVG_GROUP_MEMBERSHIP_CALLS_H

#include "node/compat.h"

#include "node/peer/conn.h"
#include "node/shmem.h"
#include "node/sql/sql.h"

/* How often a request may be forwarded.  Each time takes a connection. */
#define CVG_MAX_HOPS	8

/*
 * Run a query that joins its one text parameter, usually JSON, with tables, and return its rows as
 * a list.  Each row is an array of CvgColumnText, with NULL for a null.  JSON alone needs no query
 * (node/backend/json_fields.h).
 */
extern List *cvg_json_rows(const char *query, const char *json);

/* Return a string that tells this database from all others, even from copies of its files. */
extern char *cvg_database_identity(void);

/* Return a request from the node "name".  fields is a JSON object with more keys, or NULL. */
extern char *cvg_membership_request(const char *action, const char *name, const char *fields);

/*
 * Send a request over an open connection, and return the answer.  This prepares the call, so use it
 * only once on a connection.  It runs in the transaction that is open there, if any.
 */
extern char *cvg_membership_call(CvgConn *conn, const char *peer, const char *request);

/*
 * Connect to a node, send it a request, and return the answer.  If that fails, returns NULL and
 * sets *error, or raises the error if error is NULL.
 */
extern char *cvg_membership_ask(const char *peer, const char *conninfo, const char *request,
								ErrorData **error);

/*
 * Return the JSON object that most answers consist of: our "name", the "roster", the "members", and
 * the locations of our "peers".  Also the "group_id", the peers to which our "links"
 * work, and whether we have "quarantined" changes.
 */
extern char *cvg_own_view(CvgDb *db);

/*
 * Add a witness to the voters.  If there are none yet, all nodes become voters, except our inbound
 * peers, which the others cannot reach.
 */
extern void cvg_add_to_voters(const char *witness);

/* Return the request "gossip", with our roster, voters and location. */
extern char *cvg_gossip_request(CvgDb *db);

/* What a connection has carried of the rosters; zero at its start. */
typedef struct CvgRosters
{
	int			exchanges;		/* how many there were */
	char		ours[32];		/* digests of the last request and the last answer */
	char		theirs[32];
} CvgRosters;

/*
 * Exchange rosters with a receiver's peer.  Call between two requests, outside a transaction.
 * Returns a number that stays the same while both servers are idle (node/shmem/activity.c).
 */
extern uint64 cvg_roster_exchange(CvgConn *conn, CvgDb *db, const char *peer, CvgRosters *rosters);

/* Return bytes from another node as a string.  ERROR if they are invalid in our encoding. */
extern char *cvg_peer_text(CvgSlice bytes);

#endif							/* CVG_GROUP_MEMBERSHIP_CALLS_H */
