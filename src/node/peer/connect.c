/*-------------------------------------------------------------------------
 *
 * connect.c
 *	  Establishing a connection to a peer without blocking.  All our processes connect this way.
 *
 * libpq's non-blocking interface ignores connect_timeout, and never moves on from a host that
 * accepts the connection and then says nothing.  So we give libpq one address at a time, each with
 * its own timeout.  An address has worked only when the session is set up, since a proxy in front
 * of a dead server may get further than authentication.
 *
 * We begin with the address that worked last, in any process (route.h), so that after a failover
 * only the first connection waits for the dead host.  That would be wrong for a standby that
 * stood in while its primary restarted, so of several addresses we accept only a primary, unless
 * the connection string has its own target_session_attrs.
 *
 * We resolve host names ourselves, because libpq would block (lookup.h).  The resolver is told to
 * give up within the timeout, so abandoned lookups do not pile up.
 *
 * Timeouts use the clock since boot, and apply only when the socket has nothing for us, so a peer
 * is not blamed for a clock step or for a caller that was busy.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/hashfn.h"
#include "libpq/libpq-be-fe-helpers.h"
#include "mb/pg_wchar.h"
#include "node/guc.h"
#include "node/peer/connect.h"
#include "node/peer/resolve_host.h"
#include "node/peer/same_group.h"
#include "node/shmem.h"
#include "node/shmem/peer_slots.h"
#include "utils/memutils.h"

/*
 * Settings for our session at the peer, so that nothing set for the database or role there changes
 * our role, cuts a long poll short, or affects what our functions see.  The first four have no
 * effect inside a transaction.
 */
static const struct
{
	const char *name;
	const char *value;
	int			since;			/* version of the server */
	bool		superuser;		/* only superusers may set it */
}			session_settings[] =
{
	{"default_transaction_isolation", "read committed"},
	{"default_transaction_read_only", "off"},
	{"default_transaction_deferrable", "off"},
	{"idle_session_timeout", "0"},
	{"role", "none"},
	{"statement_timeout", "0"},
	{"lock_timeout", "0"},
	{"idle_in_transaction_session_timeout", "0"},
	{"transaction_timeout", "0", 170000},
	{"search_path", ""},
	{"log_statement", "none", 0, true},
	{"log_min_duration_statement", "-1", 0, true}
};

#define FIRST_TRANSACTION_SETTING	4

#define BEGIN_CALL \
	"BEGIN ISOLATION LEVEL READ COMMITTED, READ WRITE, NOT DEFERRABLE; "

typedef enum Step
{
	STEP_NEXT,					/* choose the next address, or fail */
	STEP_LOOKUP,				/* resolve a host name */
	STEP_CONNECT,				/* TCP, TLS and authentication */
	STEP_PROBE,					/* ask what is at the other end */
	STEP_ASK_PEERS,				/* rarely: ask whether it lists this node */
	STEP_SET_UP,				/* send our settings, and prepare the function */
	STEP_DONE
} Step;

/* One item of libpq's parallel lists; "" where it has its default. */
typedef struct Host
{
	const char *host;
	const char *hostaddr;
	const char *port;
} Host;

struct CvgConnector
{
	MemoryContext mcxt;			/* holds all of this */
	char	   *name;			/* of the peer */
	char	   *conninfo;
	char	   *application_name;
	char	   *function;		/* or NULL */
	int			timeout_ms;		/* for each lookup, connection and session setup */
	bool		started;		/* the following are set */
	CvgRoute	known;			/* the route when we started */
	List	   *hosts;			/* of Host, yet to be tried */
	bool		several;		/* there is more than one address */
	StringInfoData problems;	/* a line for each failure so far */

	/* the current attempt */
	Step		step;
	Host	   *host;
	List	   *addresses;		/* of that host, yet to be tried */
	const char *address;
	CvgLookup  *lookup;
	uint32		events;			/* what the step waits for: WL_SOCKET_* */
	int64		since;			/* start of the timeout, by cvg_boot_clock() */
	bool		has_extension;
	bool		stranger;		/* see core/members/group_id.h */
	CvgSession	session;
};

/* ----------
 * Connection strings
 * ----------
 */

/* The value of a connection option, palloc'ed; NULL if it is not set. */
static char *
get_option(PGconn *pg, const char *keyword)
{
	PQconninfoOption *options = PQconninfo(pg);
	char	   *value = NULL;

	for (PQconninfoOption *opt = options; opt != NULL && opt->keyword != NULL; opt++)
	{
		if (strcmp(opt->keyword, keyword) == 0 && opt->val != NULL)
			value = pstrdup(opt->val);
	}
	PQconninfoFree(options);
	return value;
}

/* A line that says why libpq found no password, which it only prints to stderr; or "". */
static const char *
explain_no_password(PGconn *pg)
{
	char	   *file = PQconnectionNeedsPassword(pg) ? get_option(pg, "passfile") : NULL;
	struct stat st;

	if (file == NULL)
		return "";
	if (stat(file, &st) != 0)
		return psprintf("\nPassword file \"%s\" cannot be read: %s.", file, strerror(errno));
	if (!S_ISREG(st.st_mode))
		return psprintf("\nPassword file \"%s\" is not a plain file.", file);
	if (st.st_mode & (S_IRWXG | S_IRWXO))
		return psprintf("\nPassword file \"%s\" is ignored because it has group or world access; "
						"permissions should be u=rw (0600) or less.", file);
	if (access(file, R_OK) != 0)
		return psprintf("\nPassword file \"%s\" cannot be read: %s.", file, strerror(errno));
	return psprintf("\nPassword file \"%s\" has no entry for this host, port, database, and user.",
					file);
}

/* Split a comma-separated option into palloc'ed strings; NIL if it is not set. */
static List *
split_list(const char *list)
{
	List	   *items = NIL;

	if (list == NULL || list[0] == '\0')
		return NIL;
	for (;;)
	{
		size_t		len = strcspn(list, ",");

		items = lappend(items, pnstrdup(list, len));
		if (list[len] == '\0')
			return items;
		list += len + 1;
	}
}

/* Combine libpq's lists.  Lists that do not match stay in one piece, so that libpq reports it. */
static List *
make_hosts(const char *host, const char *hostaddr, const char *port)
{
	List	   *names = split_list(host);
	List	   *addresses = split_list(hostaddr);
	List	   *ports = split_list(port);
	int			n = Max(Max(list_length(names), list_length(addresses)), 1);
	List	   *hosts = NIL;

	if ((names != NIL && addresses != NIL && list_length(names) != list_length(addresses)) ||
		(list_length(ports) > 1 && list_length(ports) != n))
	{
		Host	   *whole = palloc_object(Host);

		*whole = (Host) {host ? host : "", hostaddr ? hostaddr : "", port ? port : ""};
		return list_make1(whole);
	}
	for (int i = 0; i < n; i++)
	{
		Host	   *item = palloc_object(Host);

		item->host = names != NIL ? list_nth(names, i) : "";
		item->hostaddr = addresses != NIL ? list_nth(addresses, i) : "";
		item->port = ports != NIL ? list_nth(ports, list_length(ports) > 1 ? i : 0) : "";
		hosts = lappend(hosts, item);
	}
	return hosts;
}

/* Append keyword='value' to a connection string. */
static void
append_option(StringInfo conninfo, const char *keyword, const char *value)
{
	appendStringInfo(conninfo, "%s='", keyword);
	for (; *value != '\0'; value++)
	{
		if (*value == '\'' || *value == '\\')
			appendStringInfoChar(conninfo, '\\');
		appendStringInfoChar(conninfo, *value);
	}
	appendStringInfoString(conninfo, "' ");
}

/*
 * The connection string for the current address alone; palloc'ed.  It is rebuilt because only an
 * empty value in the string itself overrides a list from a service file or the environment.
 */
static char *
single_conninfo(const CvgConnector *c)
{
	PQconninfoOption *options = PQconninfoParse(c->conninfo, NULL);
	StringInfoData result;

	/* it was checked when it was set */
	if (options == NULL)
		ereport(ERROR, (errcode(ERRCODE_OUT_OF_MEMORY), errmsg("out of memory")));
	initStringInfo(&result);
	for (PQconninfoOption *opt = options; opt->keyword != NULL; opt++)
	{
		if (opt->val != NULL)
			append_option(&result, opt->keyword, opt->val);
	}
	PQconninfoFree(options);
	append_option(&result, "host", c->host->host);
	append_option(&result, "hostaddr", c->address);
	append_option(&result, "port", c->host->port);
	return result.data;
}

/* ----------
 * The order of addresses
 * ----------
 */

/* The route to a peer; all zero if none is known.  Takes CvgDb.lock. */
static CvgRoute
get_route(const char *peer)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return db != NULL ? cvg_peer_get(db, peer).route : (CvgRoute) {0};
}

void
cvg_route_set(const char *peer, CvgRoute route)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	if (db != NULL)
		cvg_peer_set_route(db, peer, route);
}

/* Identify a host for CvgRoute. */
static uint32
hash_host(const Host *host)
{
	char	   *key = psprintf("%s,%s,%s", host->host, host->hostaddr, host->port);

	return string_hash(key, strlen(key) + 1);
}

/* Identify an address for CvgRoute. */
static uint32
hash_address(const char *address)
{
	return string_hash(address, strlen(address) + 1);
}

/* Rotate a list so that it begins with item i, or with the one after it. */
static List *
begin_with(List *list, int i, bool after)
{
	for (int k = 0; k < i + after; k++)
	{
		void	   *first = linitial(list);

		list = lappend(list_delete_first(list), first);
	}
	return list;
}

/*
 * Read the hosts and the timeout, after applying service files and the environment.  libpq only
 * reveals them for a connection, so we start one with an invalid option, which fails before doing
 * anything, and with a password, so that it does not look for one.
 */
static void
read_options(CvgConnector *c)
{
	const char *const keywords[] = {"dbname", "password", "target_session_attrs", NULL};
	const char *const values[] = {c->conninfo, "none", "none", NULL};
	PGconn	   *pg = PQconnectStartParams(keywords, values, 1);
	char	   *timeout = get_option(pg, "connect_timeout");
	long		seconds = timeout != NULL ? strtol(timeout, NULL, 10) : 0;

	c->hosts = make_hosts(get_option(pg, "host"), get_option(pg, "hostaddr"),
						  get_option(pg, "port"));
	PQfinish(pg);
	c->several = list_length(c->hosts) > 1;
	c->known = get_route(c->name);
	for (int i = 0; i < list_length(c->hosts); i++)
	{
		if (hash_host(list_nth(c->hosts, i)) == c->known.host)
		{
			c->hosts = begin_with(c->hosts, i, c->known.hung);
			c->timeout_ms = Max(c->timeout_ms, c->known.needs_ms);
			break;
		}
	}
	if (seconds > 0)
		c->timeout_ms = (int) Min(seconds, INT_MAX / 1000) * 1000;

	/* try each name server once, within about the timeout; keep an existing setting */
	(void) setenv("RES_OPTIONS",
				  psprintf("timeout:%d attempts:1", Max(c->timeout_ms / 2000, 1)), 0);
	c->started = true;
}

/* ----------
 * Steps
 * ----------
 */

/* Release the socket of the current attempt.  Never raises an error. */
static void
close_attempt(CvgConnector *c)
{
	if (c->lookup != NULL)
		cvg_lookup_end(c->lookup);
	libpqsrv_disconnect(c->session.pg);
	c->lookup = NULL;
	c->session = (CvgSession) {0};
}

/* Note why the current attempt has failed, and go on to the next address. */
static void
fail_attempt(CvgConnector *c, const char *problem)
{
	appendStringInfo(&c->problems, "%s%s", c->problems.len > 0 ? "\n" : "", problem);
	close_attempt(c);
	c->step = STEP_NEXT;
}

/* Fail with libpq's message.  That omits the host name if libpq was given an address. */
static void
fail_in_libpq(CvgConnector *c)
{
	char	   *message = pchomp(PQerrorMessage(c->session.pg));
	char	   *numeric = psprintf("at \"%s\"", c->address);
	char	   *at = c->host->host[0] != '\0' ? strstr(message, numeric) : NULL;

	if (at != NULL)
		message = psprintf("%.*sat \"%s\" (%s)%s", (int) (at - message), message,
						   c->host->host, c->address, at + strlen(numeric));
	fail_attempt(c, psprintf("%s%s", message, explain_no_password(c->session.pg)));
}

/* Fail because the time for the current step is up. */
static void
fail_by_timeout(CvgConnector *c)
{
	if (c->step == STEP_LOOKUP)
		fail_attempt(c, psprintf("The lookup of host \"%s\" timed out after %d ms.",
								 c->host->host, c->timeout_ms));
	else
		fail_attempt(c, psprintf("No response was received within %d ms from \"%s\", port %s.",
								 c->timeout_ms, PQhost(c->session.pg), PQport(c->session.pg)));
}

/* Enter a step whose timeout starts now. */
static void
start_step(CvgConnector *c, Step step, uint32 events)
{
	c->step = step;
	c->events = events;
	c->since = cvg_boot_clock();
}

/* Keep libpq from printing notices to stderr. */
static void
ignore_notice(void *arg, const char *text)
{
}

/* Start to connect to the current address. */
static void
start_connection(CvgConnector *c)
{
	/* later keywords win: our defaults come before the conninfo, and our requirements after it */
	const char *const keywords[] = {
		"keepalives", "keepalives_idle", "keepalives_interval", "keepalives_count",
		"tcp_user_timeout", "fallback_application_name", "target_session_attrs",
		"dbname",
		"client_encoding", NULL
	};
	const char *const values[] = {
		"1", "2", "1", "2",
		"4000", c->application_name, c->several ? "primary" : NULL,
		single_conninfo(c),
		GetDatabaseEncodingName(), NULL
	};

	libpqsrv_connect_prepare();
	c->session.pg = PQconnectStartParams(keywords, values, 1);
	if (c->session.pg == NULL)
	{
		ReleaseExternalFD();
		ereport(ERROR, (errcode(ERRCODE_OUT_OF_MEMORY), errmsg("out of memory")));
	}
	PQsetNoticeProcessor(c->session.pg, ignore_notice, NULL);
	if (PQstatus(c->session.pg) == CONNECTION_BAD)
		fail_in_libpq(c);
	else
		start_step(c, STEP_CONNECT, WL_SOCKET_WRITEABLE);
}

/* Start with the next address, or the next host.  ERROR if none is left. */
static void
try_next(CvgConnector *c)
{
	if (c->addresses != NIL)
	{
		c->address = linitial(c->addresses);
		c->addresses = list_delete_first(c->addresses);
		start_connection(c);
		return;
	}
	if (c->hosts == NIL)
		ereport(ERROR,
				(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
				 errmsg("could not connect to peer \"%s\"", c->name),
				 errdetail_internal("%s", c->problems.data)));
	c->host = linitial(c->hosts);
	c->hosts = list_delete_first(c->hosts);
	if (c->host->hostaddr[0] == '\0' && strchr(c->host->host, ',') == NULL &&
		cvg_is_host_name(c->host->host))
		c->lookup = cvg_lookup_start(c->host->host);
	if (c->lookup != NULL)
		start_step(c, STEP_LOOKUP, WL_SOCKET_READABLE);
	else
		c->addresses = list_make1(pstrdup(c->host->hostaddr));
}

/* Take the addresses that the lookup has found. */
static void
finish_lookup(CvgConnector *c)
{
	const char *problem;

	c->addresses = cvg_lookup_addresses(c->lookup, &problem);
	if (c->addresses == NIL)
	{
		fail_attempt(c, psprintf("could not translate host name \"%s\" to address: %s",
								 c->host->host, problem));
		return;
	}
	c->several |= list_length(c->addresses) > 1;
	for (int i = 0; i < list_length(c->addresses); i++)
	{
		if (hash_address(list_nth(c->addresses, i)) == c->known.address)
		{
			c->addresses = begin_with(c->addresses, i, c->known.hung);
			break;
		}
	}
	close_attempt(c);
	c->step = STEP_NEXT;
}

/* Send the query of a step.  It is far smaller than a socket's buffer. */
static void
send_query(CvgConnector *c, Step step, const char *sql)
{
	if (!PQsendQuery(c->session.pg, sql) || PQflush(c->session.pg) < 0)
		fail_in_libpq(c);
	else
		start_step(c, step, WL_SOCKET_READABLE);
}

/* The session is ready: tell other processes which address works. */
static void
succeed(CvgConnector *c)
{
	c->session.route.host = hash_host(c->host);
	c->session.route.address = hash_address(c->address);
	cvg_route_set(c->name, c->session.route);
	c->step = STEP_DONE;
}

/*
 * Let libpq go on.  When it is done, ask which process answers, and whether it has the extension
 * and the function.  Asking avoids errors that would fill the log of a peer that lacks them.
 */
static void
continue_connection(CvgConnector *c)
{
	PostgresPollingStatusType status = PQconnectPoll(c->session.pg);

	if (status == PGRES_POLLING_READING || status == PGRES_POLLING_WRITING)
		c->events = status == PGRES_POLLING_READING ? WL_SOCKET_READABLE : WL_SOCKET_WRITEABLE;
	else if (status != PGRES_POLLING_OK || PQsetnonblocking(c->session.pg, 1) != 0)
		fail_in_libpq(c);
	else
	{
		const char *function = c->function == NULL ? "NULL" :
			psprintf("pg_catalog.to_regprocedure('%s(pg_catalog.bytea)')", c->function);

		c->session.route.needs_ms = (int) Min((cvg_boot_clock() - c->since) / 500, c->timeout_ms);
		send_query(c, STEP_PROBE,
				   psprintf("SELECT pg_catalog.pg_backend_pid(),"
							" pg_catalog.to_regnamespace('converge'), %s,"
							" pg_catalog.current_setting('converge.group_id', true)", function));
	}
}

/* Append SET or SET LOCAL for each setting that we may set, starting at index "from". */
static void
append_settings(StringInfo sql, PGconn *pg, const char *set, int from)
{
	const char *is_superuser = PQparameterStatus(pg, "is_superuser");
	bool		superuser = is_superuser != NULL && strcmp(is_superuser, "on") == 0;

	for (int i = from; i < lengthof(session_settings); i++)
	{
		if (PQserverVersion(pg) >= session_settings[i].since &&
			(superuser || !session_settings[i].superuser))
			appendStringInfo(sql, "%s %s = '%s'; ", set, session_settings[i].name,
							 session_settings[i].value);
	}
}

/* The probe is answered.  Set up the session, unless a pooler shares it with others. */
static void
set_up_session(CvgConnector *c)
{
	StringInfoData sql;

	if (!c->has_extension)
		cvg_report_no_extension(c->name, c->session.pg);
	if (c->step == STEP_PROBE && cvg_may_be_stranger(c->name, c->session.group_id))
	{
		/* node names need no escapes */
		send_query(c, STEP_ASK_PEERS,
				   psprintf("SELECT FROM converge.stat_get_peers()"
							" WHERE name OPERATOR(pg_catalog.=) '%s'", cvg_node_name));
		return;
	}
	cvg_check_same_group(c->name, c->session.group_id, c->stranger);
	if (c->session.pooled)
	{
		succeed(c);
		return;
	}
	initStringInfo(&sql);
	append_settings(&sql, c->session.pg, "SET", 0);
	if (c->session.has_function)
		appendStringInfo(&sql, "PREPARE \"%s\" (pg_catalog.bytea) AS SELECT %s($1)",
						 c->function, c->function);
	send_query(c, STEP_SET_UP, sql.data);
}

/* Read what has arrived of the answer to send_query(), and go on if it is complete. */
static void
continue_query(CvgConnector *c)
{
	PGconn	   *pg = c->session.pg;
	bool		ok = PQconsumeInput(pg) != 0;

	while (ok && !PQisBusy(pg))
	{
		PGresult   *res = PQgetResult(pg);

		if (res == NULL)
		{
			if (c->step != STEP_SET_UP)
				set_up_session(c);
			else
				succeed(c);
			return;
		}
		if (c->step == STEP_PROBE && PQntuples(res) == 1 && PQnfields(res) == 4)
		{
			c->session.pooled = atoi(PQgetvalue(res, 0, 0)) != PQbackendPID(pg);
			c->has_extension = !PQgetisnull(res, 0, 1);
			c->session.has_function = !PQgetisnull(res, 0, 2);
			strlcpy(c->session.group_id, PQgetvalue(res, 0, 3), sizeof(c->session.group_id));
			c->stranger = false;
		}
		else if (c->step == STEP_ASK_PEERS && PQresultStatus(res) == PGRES_TUPLES_OK)
			c->stranger = PQntuples(res) == 0;
		else
			ok = c->step == STEP_SET_UP && PQresultStatus(res) == PGRES_COMMAND_OK;
		PQclear(res);
	}
	if (!ok)
		fail_in_libpq(c);
}

/* Has what the step waits for happened, or has its socket failed? */
static bool
is_ready(const CvgConnector *c)
{
	CvgSocketWait wait = cvg_connector_wait(c);
	struct pollfd fd = {wait.socket, wait.events == WL_SOCKET_READABLE ? POLLIN : POLLOUT};

	return poll(&fd, 1, 0) > 0;
}

/* Do what can be done now; false if we have to wait. */
static bool
advance(CvgConnector *c)
{
	int64		overdue;

	if (c->step == STEP_NEXT)
	{
		try_next(c);
		return true;
	}

	/* a server that keeps sending without getting anywhere gets twice the time */
	overdue = cvg_boot_clock() - c->since - c->timeout_ms * INT64CONST(1000);
	if (!is_ready(c))
	{
		if (overdue < 0)
			return false;
		fail_by_timeout(c);
	}
	else if (overdue > c->timeout_ms * INT64CONST(1000))
		fail_by_timeout(c);
	else if (c->step == STEP_LOOKUP)
		finish_lookup(c);
	else if (c->step == STEP_CONNECT)
		continue_connection(c);
	else
		continue_query(c);
	return true;
}

/* ----------
 * Interface
 * ----------
 */

CvgConnector *
cvg_connector_create(const char *name, const char *conninfo, const char *application_name,
					 const char *function, int timeout_ms)
{
	MemoryContext mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge connector",
											   ALLOCSET_SMALL_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	CvgConnector *c = palloc0_object(CvgConnector);

	c->mcxt = mcxt;
	c->name = pstrdup(name);
	c->conninfo = pstrdup(conninfo);
	c->application_name = pstrdup(application_name);
	c->function = function != NULL ? pstrdup(function) : NULL;
	c->timeout_ms = Max(timeout_ms, cvg_connect_timeout_s * 1000);
	initStringInfo(&c->problems);
	MemoryContextSwitchTo(old);
	return c;
}

bool
cvg_connector_poll(CvgConnector *c, CvgSession *session)
{
	MemoryContext old = MemoryContextSwitchTo(c->mcxt);

	/* whoever catches the error frees our context, so it must not be the current one */
	PG_TRY();
	{
		if (!c->started)
			read_options(c);
		while (c->step != STEP_DONE && advance(c))
			CHECK_FOR_INTERRUPTS();
	}
	PG_FINALLY();
	{
		MemoryContextSwitchTo(old);
	}
	PG_END_TRY();
	if (c->step != STEP_DONE)
		return false;
	*session = c->session;
	c->session.pg = NULL;
	return true;
}

CvgSocketWait
cvg_connector_wait(const CvgConnector *c)
{
	int64		left_ms = c->timeout_ms - (cvg_boot_clock() - c->since) / 1000;

	if (c->step == STEP_NEXT)
		return (CvgSocketWait) {PGINVALID_SOCKET, 0, 0};
	return (CvgSocketWait) {c->lookup != NULL ? cvg_lookup_fd(c->lookup) : PQsocket(c->session.pg),
							c->events, (long) Max(left_ms, 0)};
}

void
cvg_connector_free(CvgConnector *c)
{
	close_attempt(c);
	MemoryContextDelete(c->mcxt);
}

char *
cvg_session_begin_sql(PGconn *pg)
{
	StringInfoData sql;

	initStringInfo(&sql);
	appendStringInfoString(&sql, BEGIN_CALL);
	append_settings(&sql, pg, "SET LOCAL", FIRST_TRANSACTION_SETTING);
	return sql.data;
}

void
cvg_report_no_extension(const char *peer, PGconn *pg)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("peer \"%s\" does not have extension \"pg_converge\" installed", peer),
			 errdetail("Schema \"converge\" does not exist in its database \"%s\".", PQdb(pg)),
			 errhint("Run CREATE EXTENSION pg_converge on the peer. "
					 "Replication then starts automatically.")));
}
