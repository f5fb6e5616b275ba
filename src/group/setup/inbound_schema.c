/*-------------------------------------------------------------------------
 *
 * inbound_schema.c
 *	  converge.own_schema(): getting the schema of a member on which we cannot run pg_dump.
 *
 * That is a member that we cannot connect to, and for a branch it is any.
 *
 * The member runs pg_dump on its own server (schema_dump.c), with the rights of the peer's role.
 * So the joining node sees no more than if it could connect.  This file has both sides.
 *
 * The request is a JSON object with the caller's "name" and "lists_commands".  The answer is one
 * with the results of a CvgSchemaDump, "script" and "commands".
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "commands/dbcommands.h"
#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/catalog/dump.h"
#include "node/catalog/meta.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/callers.h"
#include "node/peer/conn.h"
#include "node/peer/conninfo.h"
#include "node/sql/sql.h"
#include "replication/reports/reports.h"
#include "schema/history/history.h"
#include "utils/varlena.h"

#define FUNCTION	"converge.own_schema"

/* How long the dump may take.  A broken link is noticed sooner. */
#define DUMP_MS		(30 * 60 * 1000)

/* Ask for the CvgSchemaDump "arg" over a connection. */
static void
request_dump(CvgConn *conn, void *arg)
{
	CvgSchemaDump *dump = arg;
	char	   *request = cvg_trusted_text("SELECT jsonb_build_object('name', $1,"
										   " 'lists_commands', $2)", "sb", dump->own_name,
										   dump->lists_commands);
	char	   *answer;

	cvg_conn_prepare(conn, FUNCTION, CVG_SLOW_ANSWER_MS);
	answer = cvg_peer_text(cvg_conn_call(conn, FUNCTION, cvg_slice_cstring(request), DUMP_MS));
	dump->script = cvg_json_get(answer, "script");
	dump->commands = cvg_json_get(answer, "commands");
	if (dump->script == NULL || (dump->lists_commands && dump->commands == NULL))
		cvg_report_bad_answer(dump->peer, NULL);
}

void
cvg_ask_for_schema(void *arg)
{
	CvgSchemaDump *dump = arg;

	cvg_conn_use(dump->peer, dump->conninfo, CVG_DUMP_APPLICATION, request_dump, dump);
}

/* Return the hosts (char *) on which this server listens, with its sockets first. */
static List *
own_hosts(void)
{
	List	   *hosts = NIL;
	List	   *addresses = NIL;

	(void) SplitDirectoriesString(pstrdup(GetConfigOption("unix_socket_directories", false, false)),
								  ',', &hosts);
	(void) SplitGUCList(pstrdup(GetConfigOption("listen_addresses", false, false)), ',',
						&addresses);
	foreach_ptr(char, address, addresses)
		hosts = lappend(hosts, strcmp(address, "*") == 0 ? pstrdup("localhost") : address);
	return hosts;
}

/*
 * Return a connection string with which this server can log in to this database: as the given role,
 * or else as its first superuser, whom peer authentication usually admits.  A branch's role could
 * not run pg_dump.
 */
static char *
own_login(const char *role)
{
	const char *users[] = {role, GetUserNameFromId(BOOTSTRAP_SUPERUSERID, false)};
	const char *problem = NULL;
	int			first = cvg_caller_branch() != NULL ? 1 : 0;

	for (int i = first; i < lengthof(users); i++)
	{
		foreach_ptr(char, host, own_hosts())
		{
			char	   *conninfo = cvg_conninfo_make(host, GetConfigOption("port", false, false),
													 get_database_name(MyDatabaseId), users[i]);
			CvgDestination found = cvg_try_address(cvg_node_name, conninfo);

			if (found.is_self)
				return conninfo;
			if (problem == NULL)
				problem = found.problem;
		}
	}
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("node \"%s\" could not log in to itself to dump its schema", cvg_node_name),
			 problem != NULL ? errdetail_internal("%s", problem) : 0,
			 errhint("Admit role \"%s\" locally in pg_hba.conf of that node, and put its password "
					 "into the password file there.", users[first])));
	return NULL;
}

/* converge.own_schema(): dump our schema for a node that we have connected to, or a branch. */
CVG_FUNCTION(own_schema)
{
	CvgSchemaDump dump = {pstrdup(cvg_node_name)};
	char	   *request;
	char	   *answer;

	cvg_check_peer("own_schema");
	request = cvg_peer_text(cvg_datum_slice(PG_GETARG_DATUM(0)));
	if (MyBackendType != B_BG_WORKER && cvg_caller_branch() == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("converge.own_schema() is only for peers that cannot connect to this node"),
				 errhint("Use pg_dump.")));

	/* any branch can claim to be joining again, so it gets a dump, but only one at a time */
	if (cvg_caller_branch() != NULL)
		(void) cvg_lock(CVG_LOCK_BRANCH_DUMP, (uint32) cvg_hash_string(cvg_caller_branch()), true);
	dump.own_name = cvg_caller_branch() != NULL ? cvg_caller_branch() :
		cvg_json_get(request, "name");
	dump.lists_commands = cvg_json_is(request, "lists_commands", "true");
	dump.role = GetUserNameFromId(GetUserId(), false);
	dump.conninfo = own_login(dump.role);
	cvg_dump_schema(&dump);
	if (cvg_caller_branch() != NULL)
		dump.script = cvg_dump_edit_histories(dump.script, cvg_history_for_branch);
	answer = cvg_trusted_text("SELECT json_build_object('script', $1, 'commands', $2)", "ss",
							  dump.script, dump.commands);
	PG_RETURN_DATUM(cvg_varlena_copy(cvg_slice_cstring(answer)));
}
