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
 * We resolve host names ourselves, because libpq would block (resolve_host.h).  The resolver is
 * told to give up within the timeout, so abandoned lookups do not pile up.
 *
 * Timeouts use the clock since boot, and apply only when the socket has nothing for us, so a peer
 * is not blamed for a clock step or for a caller that was busy.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/hashfn.h"
#include "libpq/libpq-be-fe-helpers.h"
#include "mb/pg_wchar.h"
#include "node/backend/error_causes.h"
#include "node/guc.h"
#include "node/peer/branch_calls.h"
#include "node/peer/connect.h"
#include "node/peer/fixed_queries.h"
#include "node/peer/resolve_host.h"
#include "node/peer/same_group.h"
#include "node/shmem.h"
#include "node/shmem/peer_slots.h"
#include "utils/memutils.h"

/*
 * Settings for our session at the peer, so that nothing that is set for the database or role there
 * changes our role, cuts short a call that waits for changes, or affects what our functions see.
 * The first four have no effect inside a transaction, so a pooled session leaves them out.
 */
static const struct
{
	const char *name;
	const char *value;
	int			since;			/* first server version that has the setting */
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

/*
 * Begins a transaction in a pooled session, in place of the three default_transaction_* settings.
 */
#define BEGIN_CALL \
	"BEGIN ISOLATION LEVEL READ COMMITTED, READ WRITE, NOT DEFERRABLE; "

/* The states of a connector.  A failed attempt returns to STEP_NEXT. */
typedef enum Step
{
	STEP_NEXT,					/* choose the next address, or fail */
	STEP_LOOKUP,				/* resolve a host name */
	STEP_CONNECT,				/* TCP, TLS and authentication */
	STEP_PROBE,					/* ask about pooling, the extension, the function and the group
								 * id */
	STEP_ASK_PEERS,				/* rarely: ask whether the peer has this node in converge.peers */
	STEP_CLAIM,					/* rarely: tell the peer that our group has a node of its name */
	STEP_SET_UP,				/* send our settings, and prepare the function */
	STEP_DONE
} Step;

/* One item of libpq's lists host, hostaddr and port.  A field is "" where the default applies. */
typedef struct Host
{
	const char *host;
	const char *hostaddr;
	const char *port;
} Host;

/* The state of connecting to one peer. */
struct CvgConnector
{
	MemoryContext mcxt;			/* contains this struct and all that it points to */
	char	   *name;			/* of the peer */
	char	   *conninfo;
	char	   *application_name;
	char	   *function;		/* to be prepared, or NULL */
	int			timeout_ms;		/* for each lookup, connection and session setup */
	bool		started;		/* read_options() has set the following fields */
	CvgRoute	known;			/* the route when we started */
	List	   *hosts;			/* of Host, yet to be tried */
	bool		several;		/* there is more than one address */
	StringInfoData problems;	/* a line for each failure so far */
	const char *cause;			/* of one of them (error_causes.h), or NULL */
	int			may_run;		/* how many of them leave open whether a server runs */

	/* the current attempt */
	Step		step;
	Host	   *host;
	List	   *addresses;		/* of that host, yet to be tried */
	const char *address;		/* the one being tried; "" if libpq has to find it */
	CvgLookup  *lookup;			/* of the host's name, while that runs */
	uint32		events;			/* what the step waits for: WL_SOCKET_* */
	int64		since;			/* start of the timeout, by cvg_boot_clock() */
	bool		has_input;		/* bytes had arrived when libpq last went on connecting */
	bool		has_extension;	/* the peer's database has our schema */
	bool		stranger;		/* the peer was asked, and does not list this node; see
								 * core/members/group_id.h */
	CvgSession	session;
};

/* ----------
 * Connection strings
 * ----------
 */

/* Return the palloc'ed value of a connection option, or NULL if it is not set. */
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

/*
 * If a connection has failed for lack of a password, return a line that says what is wrong with the
 * password file, which libpq prints only to stderr, if at all.  Otherwise return "".
 */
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

/*
 * Combine libpq's comma-separated lists into a list of Host.  Lists whose lengths do not match
 * become a single Host, so that libpq reports the mismatch.
 */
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
 * Return a palloc'ed connection string for the current address alone.  The string is rebuilt
 * because only an empty value in the string itself overrides a list from a service file or the
 * environment.
 */
static char *
single_conninfo(const CvgConnector *c)
{
	PQconninfoOption *options = PQconninfoParse(c->conninfo, NULL);
	StringInfoData result;

	/* the string was validated when it was set, so only memory can be lacking */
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

/* Return the stored route to a peer, or all zeroes if none is known.  Takes CvgDb.lock. */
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

/* Return the hash that identifies a host in a CvgRoute. */
static uint32
hash_host(const Host *host)
{
	char	   *key = psprintf("%s,%s,%s", host->host, host->hostaddr, host->port);

	return string_hash(key, strlen(key) + 1);
}

/* Return the hash that identifies an address in a CvgRoute. */
static uint32
hash_address(const char *address)
{
	return string_hash(address, strlen(address) + 1);
}

/* Rotate a list so that it begins with item i, or, if "after" is true, ends with that item. */
static List *
rotate_list(List *list, int i, bool after)
{
	Assert(i >= 0 && i < list_length(list));
	for (int k = 0; k < i + after; k++)
	{
		void	   *first = linitial(list);

		list = lappend(list_delete_first(list), first);
	}
	return list;
}

/*
 * Set the connector's hosts and timeout from the connection string, service files and the
 * environment, and order the hosts by the stored route.
 *
 * libpq reveals the combined options only for a connection.  So we start one with an invalid
 * option, which makes it fail before it does anything, and with a password, so that libpq does not
 * look for one.
 */
static void
read_options(CvgConnector *c)
{
	const char *const keywords[] = {"dbname", "password", "target_session_attrs", NULL};
	const char *const values[] = {c->conninfo, "none", "none", NULL};
	PGconn	   *pg = PQconnectStartParams(keywords, values, 1);
	char	   *timeout = get_option(pg, "connect_timeout");
	long		seconds = timeout != NULL ? strtol(timeout, NULL, 10) : 0;

	Assert(!c->started);
	c->hosts = make_hosts(get_option(pg, "host"), get_option(pg, "hostaddr"),
						  get_option(pg, "port"));
	PQfinish(pg);
	c->several = list_length(c->hosts) > 1;
	c->known = get_route(c->name);
	for (int i = 0; i < list_length(c->hosts); i++)
	{
		if (hash_host(list_nth(c->hosts, i)) == c->known.host)
		{
			c->hosts = rotate_list(c->hosts, i, c->known.hung);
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

/* End the lookup or the connection of the current attempt.  Never raises an error. */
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

	/* libpq passes on the errno of connect() only as text */
	c->may_run += strstr(problem, strerror(ECONNREFUSED)) == NULL &&
		(c->host->host[0] != '/' || strstr(problem, strerror(ENOENT)) == NULL);
	close_attempt(c);
	c->step = STEP_NEXT;
}

/* Note the cause of a failed login, given the server's SQLSTATE at the start of a string. */
static void
note_cause(CvgConnector *c, const char *state)
{
	int			code = MAKE_SQLSTATE(state[0], state[1], state[2], state[3], state[4]);

	/* PgBouncer calls all its errors protocol violations */
	if (code == ERRCODE_UNDEFINED_DATABASE)
		c->cause = CVG_CAUSE_NO_DATABASE;
	else if (code == ERRCODE_INSUFFICIENT_PRIVILEGE)
		c->cause = CVG_CAUSE_NO_CONNECT;
	else if (ERRCODE_TO_CATEGORY(code) == ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION ||
			 (code == ERRCODE_PROTOCOL_VIOLATION && PQconnectionUsedPassword(c->session.pg)))
		c->cause = CVG_CAUSE_LOGIN_REFUSED;
}

/*
 * Return libpq's error message, and note its cause.
 *
 * libpq tells the SQLSTATE of a failed login only in a verbose message.  In any language, that has
 * ":  28P01: " after the severity, and a line that ends like "auth.c:323".  We take both out.  If
 * the server has sent something else than an error, libpq has rejected that, as for a certificate.
 */
static char *
read_failure(CvgConnector *c)
{
	char	   *rest = pchomp(PQerrorMessage(c->session.pg));
	StringInfoData text;

	/* after a complete login, libpq only passes over a standby */
	bool		is_own_verdict = c->step == STEP_CONNECT && c->has_input &&
		PQparameterStatus(c->session.pg, "server_version") == NULL;

	if (PQconnectionNeedsPassword(c->session.pg))
		c->cause = CVG_CAUSE_LOGIN_REFUSED;
	initStringInfo(&text);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;)
	{
		char	   *state = strstr(line, ":  ");
		const char *place = strstr(line, ".c:");

		if (state != NULL && strspn(state + 3, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") == 5 &&
			strncmp(state + 8, ": ", 2) == 0)
		{
			note_cause(c, state + 3);
			is_own_verdict = false;
			memmove(state + 3, state + 10, strlen(state + 10) + 1);
		}
		else if (place != NULL && strspn(place + 3, "0123456789") == strlen(place + 3))
			continue;
		appendStringInfo(&text, "%s%s", text.len > 0 ? "\n" : "", line);
	}
	if (is_own_verdict && c->cause == NULL)
		c->cause = CVG_CAUSE_HANDSHAKE;
	return text.data;
}

/*
 * Fail the current attempt with libpq's error message.  We add the host name, which libpq omits if
 * it was given an address.
 */
static void
fail_in_libpq(CvgConnector *c)
{
	char	   *message = read_failure(c);
	char	   *numeric = psprintf("at \"%s\"", c->address);
	char	   *at = c->host->host[0] != '\0' ? strstr(message, numeric) : NULL;

	if (at != NULL)
		message = psprintf("%.*sat \"%s\" (%s)%s", (int) (at - message), message,
						   c->host->host, c->address, at + strlen(numeric));
	fail_attempt(c, psprintf("%s%s", message, explain_no_password(c->session.pg)));
}

/* Fail the current attempt because its step has timed out. */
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

	Assert(c->session.pg == NULL);
	libpqsrv_connect_prepare();
	c->session.pg = PQconnectStartParams(keywords, values, 1);
	if (c->session.pg == NULL)
	{
		ReleaseExternalFD();
		ereport(ERROR, (errcode(ERRCODE_OUT_OF_MEMORY), errmsg("out of memory")));
	}
	PQsetNoticeProcessor(c->session.pg, ignore_notice, NULL);
	(void) PQsetErrorVerbosity(c->session.pg, PQERRORS_VERBOSE);
	if (PQstatus(c->session.pg) == CONNECTION_BAD)
		fail_in_libpq(c);
	else
		start_step(c, STEP_CONNECT, WL_SOCKET_WRITEABLE);
}

/*
 * Start an attempt with the next address, or move on to the next host.  Raises an ERROR, which
 * lists the failures of all attempts, if no host is left.
 */
static void
try_next(CvgConnector *c)
{
	Assert(c->step == STEP_NEXT);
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
				 c->cause != NULL ? cvg_errcause(c->cause) :
				 c->may_run == 0 ? cvg_errcause(CVG_CAUSE_NO_SERVER) : 0,
				 errmsg("could not connect to peer \"%s\"", c->name),
				 errdetail_internal("%s", c->problems.data)));
	c->host = linitial(c->hosts);
	c->hosts = list_delete_first(c->hosts);
	if (c->host->hostaddr[0] == '\0' && strchr(c->host->host, ',') == NULL &&
		cvg_is_host_name(c->host->host))
		c->lookup = cvg_lookup_start(c->host->host);

	/* without a lookup there is one attempt, in which libpq resolves the host if necessary */
	if (c->lookup != NULL)
		start_step(c, STEP_LOOKUP, WL_SOCKET_READABLE);
	else
		c->addresses = list_make1(pstrdup(c->host->hostaddr));
}

/*
 * Take the addresses that the lookup has found, and order them by the stored route.  If there are
 * none, fail the attempt.
 */
static void
finish_lookup(CvgConnector *c)
{
	const char *problem;

	Assert(c->lookup != NULL);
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
			c->addresses = rotate_list(c->addresses, i, c->known.hung);
			break;
		}
	}
	close_attempt(c);
	c->step = STEP_NEXT;
}

/*
 * Send a query, and enter the step that awaits its result.  The query is far smaller than a
 * socket's buffer, so one flush sends all of it.
 */
static void
send_query(CvgConnector *c, Step step, const char *sql)
{
	if (!PQsendQuery(c->session.pg, sql) || PQflush(c->session.pg) < 0)
		fail_in_libpq(c);
	else
		start_step(c, step, WL_SOCKET_READABLE);
}

/* Mark the session as established, and tell other processes which address works. */
static void
succeed(CvgConnector *c)
{
	c->session.route.host = hash_host(c->host);
	c->session.route.address = hash_address(c->address);
	cvg_route_set(c->name, c->session.route);
	c->step = STEP_DONE;
}

/*
 * Let libpq continue to connect.  When it is done, send the probe, which asks for the pid of the
 * backend, the group id, and whether the extension and the function exist.  Asking avoids errors
 * that would fill the log of a peer that lacks them.
 */
static void
continue_connection(CvgConnector *c)
{
	PostgresPollingStatusType status;
	int			available = 0;

	Assert(c->step == STEP_CONNECT);
	c->has_input = ioctl(PQsocket(c->session.pg), FIONREAD, &available) == 0 && available > 0;
	status = PQconnectPoll(c->session.pg);
	if (status == PGRES_POLLING_READING || status == PGRES_POLLING_WRITING)
		c->events = status == PGRES_POLLING_READING ? WL_SOCKET_READABLE : WL_SOCKET_WRITEABLE;
	else if (status != PGRES_POLLING_OK || PQsetnonblocking(c->session.pg, 1) != 0)
		fail_in_libpq(c);
	else
	{
		(void) PQsetErrorVerbosity(c->session.pg, PQERRORS_DEFAULT);

		/* remember twice the time that connecting took, in ms, as the least timeout next time */
		c->session.route.needs_ms = (int) Min((cvg_boot_clock() - c->since) / 500, c->timeout_ms);
		send_query(c, STEP_PROBE,
				   c->function == NULL ? CVG_QUERY_PROBE :
				   psprintf(CVG_QUERY_PROBE_FUNCTION, c->function));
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

/*
 * Take the next step after the probe or a rare query is answered.  Refuse a peer that lacks the
 * extension or belongs to another group.  Otherwise send our settings and prepare the function,
 * unless a pooler shares the session with other clients.
 */
static void
set_up_session(CvgConnector *c)
{
	StringInfoData sql;
	char	   *claim;

	Assert(c->step == STEP_PROBE || c->step == STEP_ASK_PEERS || c->step == STEP_CLAIM);
	cvg_check_may_connect(c->name);
	if (!c->has_extension)
		cvg_report_no_extension(c->name, c->session.pg);
	if (c->step == STEP_PROBE && cvg_may_be_stranger(c->name, c->session.group_id))
	{
		/* node names need no escapes */
		send_query(c, STEP_ASK_PEERS, psprintf(CVG_QUERY_HAS_PEER, cvg_node_name));
		return;
	}
	if (c->step == STEP_PROBE && (claim = cvg_claim_query(c->name, c->session.group_id)) != NULL)
	{
		send_query(c, STEP_CLAIM, claim);
		return;
	}
	cvg_check_same_group(c->name, c->session.group_id, c->stranger);
	if (c->session.pooled)
	{
		succeed(c);
		return;
	}
	if (c->session.has_function)
		cvg_check_may_call_peer(c->name, c->function);
	initStringInfo(&sql);
	append_settings(&sql, c->session.pg, "SET", 0);
	if (c->session.has_function)
		appendStringInfo(&sql, CVG_QUERY_PREPARE, c->function, c->function);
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
			/* a pooler announces a pid of its own invention when the connection starts */
			c->session.pooled = atoi(PQgetvalue(res, 0, 0)) != PQbackendPID(pg);
			c->has_extension = !PQgetisnull(res, 0, 1);
			c->session.has_function = !PQgetisnull(res, 0, 2);
			strlcpy(c->session.group_id, PQgetvalue(res, 0, 3), sizeof(c->session.group_id));
			c->stranger = false;
		}
		else if (c->step == STEP_ASK_PEERS && PQresultStatus(res) == PGRES_TUPLES_OK)
			c->stranger = PQntuples(res) == 0;
		else if (c->step != STEP_CLAIM) /* a peer that cannot take it is none the worse */
			ok = c->step == STEP_SET_UP && PQresultStatus(res) == PGRES_COMMAND_OK;
		PQclear(res);
	}
	if (!ok)
		fail_in_libpq(c);
}

/* Is the socket of the current step ready, or has it failed?  Does not wait. */
static bool
is_ready(const CvgConnector *c)
{
	CvgSocketWait wait = cvg_connector_wait(c);
	struct pollfd fd = {wait.socket, wait.events == WL_SOCKET_READABLE ? POLLIN : POLLOUT};

	return poll(&fd, 1, 0) > 0;
}

/*
 * Take one step of the state machine, if that is possible without waiting.  Returns false if not.
 */
static bool
advance(CvgConnector *c)
{
	int64		overdue;

	Assert(c->step != STEP_DONE);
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
			 cvg_errcause(CVG_CAUSE_NO_EXTENSION),
			 errmsg("peer \"%s\" does not have extension \"pg_converge\" installed", peer),
			 errdetail("Schema \"converge\" does not exist in its database \"%s\".", PQdb(pg)),
			 errhint("Run CREATE EXTENSION pg_converge on the peer. "
					 "Replication then starts automatically.")));
}
