/*-------------------------------------------------------------------------
 *
 * try_address.c
 *	  Trying an address before it is stored.
 *
 * add_peer(), create_group() and join_group() log in with a connection string, and ask which
 * database and node it leads to.  setup.h describes the exported functions.  An address that fails
 * may still be right: its node is not up yet, or only other hosts can use it.  So that is a
 * warning, unless the address would replace one that works.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/peer/conninfo.h"
#include "node/peer/fixed_queries.h"
#include "node/peer/peer_list.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "utils/builtins.h"

/* The arguments and the result of log_in(). */
typedef struct Trial
{
	const char *name;
	const char *conninfo;
	CvgDestination found;
} Trial;

void
cvg_ask_destination(CvgConn *conn, void *arg)
{
	CvgDestination *found = arg;
	char	   *there = cvg_conn_query(conn, CVG_QUERY_DESTINATION, CVG_ANSWER_MS);
	char	   *here = cvg_trusted_text(CVG_QUERY_DESTINATION, "");

	found->is_self = cvg_json_is(there, "database", cvg_json_get(here, "database"));
	found->node_name = cvg_trimmed(cvg_json_get(there, "name"));
	found->is_peer_role = cvg_argument_is_true(there, "peer");
}

/* Connect to the address of a Trial, and store where it leads.  Raises an error if that fails. */
static void
log_in(void *arg)
{
	Trial	   *trial = arg;

	cvg_conn_use(trial->name, trial->conninfo, "pg_converge address check", cvg_ask_destination,
				 &trial->found);
}

char *
cvg_login_problem(ErrorData *error)
{
	cvg_rethrow_if_canceled(error);
	return psprintf("The error was: %s%s%s", error->message, error->detail != NULL ? ": " : ".",
					error->detail != NULL ? error->detail : "");
}

CvgDestination
cvg_try_address(const char *name, const char *conninfo)
{
	Trial		trial = {name, conninfo, {.node_name = ""}};
	ErrorData  *error = cvg_attempt(log_in, &trial);

	Assert(IsTransactionState());
	if (error != NULL)
		trial.found.problem = cvg_login_problem(error);
	return trial.found;
}

CvgDestination
cvg_try_listed_address(const char *name)
{
	char	   *conninfo = cvg_peer_list_find(name);
	char		role[NAMEDATALEN];

	if (conninfo == NULL || cvg_conninfo_inbound_role(conninfo, role))
		return (CvgDestination) {.problem = "It has no address.",.node_name = ""};
	return cvg_try_address(name, conninfo);
}

void
cvg_try_own_address(const char *name, const char *conninfo)
{
	char		role[NAMEDATALEN];
	CvgDestination found;

	if (!cvg_exchange || cvg_conninfo_inbound_role(conninfo, role))
		return;
	found = cvg_try_address(name, conninfo);
	if (!found.is_self)
		ereport(WARNING,
				(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
				 errmsg("could not reach node \"%s\" at its own address", name),
				 found.problem != NULL ? errdetail_internal("%s", found.problem) :
				 errdetail("The address leads to a different database."),
				 errhint("Unless it works from the other servers, correct it with "
						 "converge.add_peer(%s, ...) on this node.", quote_literal_cstr(name))));
}

char *
cvg_link_problem(const char *name, const CvgDestination *found)
{
	if (found->problem != NULL)
		return found->problem;
	if (found->is_self)
		return "The address leads to this database.";
	if (found->node_name[0] == '\0')
		return "The address leads to a database that is not a node yet.";
	if (strcmp(found->node_name, name) != 0)
		return psprintf("The address leads to node \"%s\".", found->node_name);
	return found->is_peer_role ? NULL : "The role needs converge.grant_peer() on that node.";
}

/* Return why a peer could not connect to this node as a role, or NULL if it could. */
static char *
inbound_problem(const char *role)
{
	if (cvg_trusted_sql("SELECT FROM pg_roles WHERE rolname = $1 AND rolcanlogin"
						" AND has_function_privilege(oid, 'converge.hello(bytea)', 'EXECUTE')",
						"s", role) > 0)
		return NULL;
	return psprintf("Role \"%s\" must exist on this node, with LOGIN and converge.grant_peer().",
					role);
}

/* Would this address replace another one of the peer that works? */
static bool
would_cut_link(const char *name, const char *conninfo)
{
	char	   *listed = cvg_peer_list_find(name);
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	char		role[NAMEDATALEN];
	CvgDestination found;

	if (listed == NULL || strcmp(listed, conninfo) == 0)
		return false;
	if (cvg_conninfo_inbound_role(listed, role))
		return db != NULL && cvg_peer_get(db, name).state == CVG_PEER_STREAMING;
	found = cvg_try_address(name, listed);
	return cvg_link_problem(name, &found) == NULL;
}

void
cvg_try_peer_address(const char *name, const char *conninfo)
{
	char		role[NAMEDATALEN];
	char	   *problem;
	int			level = WARNING;

	if (!cvg_exchange)
		return;					/* converge.exchange is off, as on a copy of a node */
	if (cvg_conninfo_inbound_role(conninfo, role))
		problem = inbound_problem(role);
	else
	{
		CvgDestination found = cvg_try_address(name, conninfo);

		problem = cvg_link_problem(name, &found);
		if (found.problem == NULL && !found.is_self && found.node_name[0] == '\0')
			level = NOTICE;		/* it is about to join */
	}
	if (problem == NULL)
		return;
	if (would_cut_link(name, conninfo))
		ereport(ERROR,
				(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
				 errmsg("cannot replace the working address of peer \"%s\" with one that fails",
						name),
				 errdetail_internal("%s", problem),
				 errhint("To store it anyway, call converge.remove_peer() first.")));
	ereport(level,
			(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
			 errmsg("address of peer \"%s\" does not work yet", name),
			 errdetail_internal("%s", problem),
			 errhint("It was stored, and the connection is retried automatically.")));
}
