/*-------------------------------------------------------------------------
 *
 * branch_calls.c
 *	  Which calls of the peer protocol may pass between an office and a branch.
 *
 * The two tables classify every function of the protocol and every action of converge.membership().
 * test/t/branches/calls.pl fails if one is missing.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "miscadmin.h"
#include "node/backend/error_causes.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/branch_calls.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"

/* Who may make a call. */
#define NEITHER		0
#define BRANCH		0x01		/* a branch, at an office */
#define OFFICE		0x02		/* an office, at a branch */
#define BOTH		(BRANCH | OFFICE)
#define ON_BEHALF	0x04		/* an office at an office, in the name of a branch */

typedef struct Call
{
	const char *name;
	int			callers;
} Call;

static const Call functions[] = {
	{"again", NEITHER},
	{"beside", BRANCH},
	{"commands_from", NEITHER},
	{"copy_rest", BRANCH},
	{"copy_start", BRANCH},
	{"copy_tables", BRANCH},
	{"digests", BRANCH},
	{"facts", BOTH},
	{"fetch", BOTH},
	{"follow", NEITHER},
	{"has_objects", OFFICE},
	{"hello", BOTH},
	{"holds", NEITHER},
	{"log_bounds", BOTH},
	{"membership", BOTH},
	{"missing_rows", BRANCH},
	{"own_schema", BRANCH},
	{"pull", NEITHER},
	{"relay", BRANCH},
	{"snapshot", BRANCH},
	{"stream", BOTH},
	{"transfer", NEITHER},
	{"versions", BOTH},
	{"vote", NEITHER},
	{"wants_relay", BRANCH},
	{NULL}
};

/* group/members/membership_calls.c limits these to what concerns the branch itself. */
static const Call actions[] = {
	{"admit", BRANCH},
	{"branch", BRANCH},
	{"commands", BRANCH | ON_BEHALF},
	{"describe", BRANCH},
	{"enlist", NEITHER},
	{"forget", BRANCH},
	{"forward", BRANCH | ON_BEHALF},
	{"gossip", BOTH},
	{"hold", OFFICE},
	{"identify", BOTH},
	{"reserve", BRANCH | ON_BEHALF},
	{"undumped", BRANCH},
	{NULL}
};

/*
 * The settings that connect.c and libpq send, and those of the socket, each with its only value, or
 * NULL for any.  Others could change how our code runs, or show the client what is written to the
 * server's log.
 */
static const char *const settings[][2] = {
	{"application_name"},
	{"client_encoding"},
	{"datestyle"},
	{"default_transaction_deferrable"},
	{"default_transaction_isolation"},
	{"default_transaction_read_only"},
	{"idle_in_transaction_session_timeout"},
	{"idle_session_timeout"},
	{"lock_timeout"},
	{"role", "none"},
	{"search_path", ""},
	{"statement_timeout"},
	{"tcp_keepalives_count"},
	{"tcp_keepalives_idle"},
	{"tcp_keepalives_interval"},
	{"tcp_user_timeout"},
	{"timezone"},
	{"transaction_timeout"}
};

bool
cvg_branch_may_set(const char *name, const char *value)
{
	for (int i = 0; i < lengthof(settings); i++)
	{
		if (pg_strcasecmp(name, settings[i][0]) == 0)
			return settings[i][1] == NULL || (value != NULL && strcmp(value, settings[i][1]) == 0);
	}
	return false;
}

/* Does a table allow this caller the call whose name has this length? */
static bool
allows(const Call *table, const char *name, size_t len, int caller)
{
	for (const Call *call = table; call->name != NULL; call++)
	{
		if (strncmp(call->name, name, len) == 0 && call->name[len] == '\0')
			return (call->callers & caller) != 0;
	}
	return false;
}

/* May this caller call the function? */
static bool
allows_function(const char *function, int caller)
{
	if (strncmp(function, "converge.", strlen("converge.")) == 0)
		function += strlen("converge.");
	return allows(functions, function, strcspn(function, "("), caller);
}

bool
cvg_branch_may_call(const char *function)
{
	return allows_function(function, BRANCH);
}

bool
cvg_may_call_peer(const char *peer, const char *function)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return db == NULL || allows_function(function, OFFICE) || !cvg_member_is_branch(db, peer);
}

/* Raise the error that nobody may ask this of the named branch. */
pg_noreturn static void
report_not_asked(const char *branch, const char *call)
{
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("cannot ask node \"%s\" for \"%s\" because it is a branch", branch, call),
			 errhint("Ask an office.")));
}

void
cvg_check_may_call_peer(const char *peer, const char *function)
{
	const CvgDb *db = cvg_db_find(MyDatabaseId);

	/* the office would take the attempt for a hostile one */
	if (db != NULL && cvg_standing(db)->branch && !allows_function(function, BRANCH))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("a branch cannot ask node \"%s\" for \"%s\"", peer, function)));
	if (!cvg_may_call_peer(peer, function))
		report_not_asked(peer, function);
}

/* Only calls over a connection that the peer has opened are checked (channel.c). */
void
cvg_check_may_connect(const char *peer)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	if (db != NULL && cvg_member_is_branch(db, peer))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("cannot connect to node \"%s\" because it is a branch", peer),
				 errhint("List it as \"%s=branch user=ROLE\" in converge.peers.", peer)));
}

void
cvg_report_branch_denied(const char *branch, const char *what)
{
	cvg_branch_note_denied(branch);
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("permission denied for branch \"%s\" to %s", branch, what)));
}

/* Raise the error for a branch whose role is not only its own. */
pg_noreturn static void
report_unfit_role(const char *branch)
{
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("node \"%s\" does not accept role \"%s\" for branch \"%s\"", cvg_node_name,
					GetUserNameFromId(GetUserId(), false), branch),
			 errdetail("A branch must log in with the role of its item in converge.peers. "
					   "That role must not be a superuser, and no other node may use it.")));
}

/*
 * Raise an ERROR if the session has a setting that the branch could not SET, and has got from its
 * login, or from ALTER ROLE, which it may have run in another database.
 */
static void
check_login_settings(const char *branch)
{
	static bool passed = false;
	uint64		n;

	if (passed)
		return;

	/* not as trusted code, which would replace some of the settings */
	SPI_connect();
	n = cvg_sql("SELECT name, setting FROM pg_catalog.pg_settings"
				" WHERE source OPERATOR(pg_catalog.=) 'client'"
				"   OR source OPERATOR(pg_catalog.~~) '%user'"
				"     AND context OPERATOR(pg_catalog.=) 'user'", "");
	for (uint64 i = 0; i < n; i++)
	{
		if (!cvg_branch_may_set(cvg_sql_text(i, 1), cvg_sql_text(i, 2)))
			cvg_report_branch_denied(branch, psprintf("set parameter \"%s\"", cvg_sql_text(i, 1)));
	}
	SPI_finish();
	passed = true;
}

/* Raise an ERROR unless the calling branch is declared, and has a session that we can serve. */
static void
check_branch(const char *branch)
{
	static bool is_marked = false;
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	if (cvg_caller_role_is_shared() || GetUserId() != GetSessionUserId())
		report_unfit_role(branch);
	if (cvg_branch_find(branch) == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 cvg_errcause(CVG_CAUSE_BRANCH_UNDECLARED),
				 errmsg("branch \"%s\" is not declared on node \"%s\"", branch, cvg_node_name),
				 errhint("Call converge.add_branch() on that node.")));

	/* an old snapshot would not show that it was removed */
	if (IsolationUsesXactSnapshot())
		cvg_report_branch_denied(branch, "use this isolation level");

	/* it would keep its locks; cvg_branches_give_way() deals with the other ways to do that */
	if (IsTransactionBlock())
		cvg_report_branch_denied(branch, "make this call in a transaction block");
	check_login_settings(branch);
	if (!is_marked && db != NULL)
	{
		cvg_member_declare_branch(db, branch);
		is_marked = true;
	}
}

void
cvg_branch_check_call(const char *function)
{
	const char *branch = cvg_caller_branch();

	if (branch != NULL && !allows_function(function, BRANCH))
		cvg_report_branch_denied(branch, psprintf("call function %s", function));
	if (branch != NULL)
		check_branch(branch);
	if (cvg_own_branch() != NULL && !allows_function(function, OFFICE))
		report_not_asked(cvg_node_name, function);
}

void
cvg_branch_check_name(const char *name)
{
	const char *branch = cvg_caller_branch();

	if (branch != NULL && strcmp(branch, name) != 0)
		cvg_report_branch_denied(branch, psprintf("speak as node \"%s\"", name));
	if (branch == NULL && strcmp(name, cvg_node_name) != 0 && cvg_node_is_branch(name))
		report_unfit_role(name);
}

void
cvg_branch_check_action(const char *action, const char *name)
{
	const char *branch = cvg_caller_branch();

	if (branch != NULL && !allows(actions, action, strlen(action), BRANCH))
		cvg_report_branch_denied(branch, psprintf("request \"%s\"", action));
	if (cvg_own_branch() != NULL && !allows(actions, action, strlen(action), OFFICE))
		report_not_asked(cvg_node_name, action);
	if (branch != NULL || !allows(actions, action, strlen(action), ON_BEHALF))
		cvg_branch_check_name(name);
}
