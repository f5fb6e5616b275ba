/*-------------------------------------------------------------------------
 *
 * lookup.c
 *	  Resolving host names without blocking.
 *
 * getaddrinfo() cannot be interrupted, so a process inside it would ignore shutdown and reload requests.
 * We call it in a thread and wait for that like any other event.  libpq gets both the addresses and the
 * names, which it still needs to check certificates and find passwords.
 *
 * The thread blocks all signals, calls no server code, and allocates with malloc().  It signals completion
 * by closing its end of a pipe.  A caller that gives up leaves it running; whichever finishes last frees
 * the shared state.  If no thread can be started, libpq resolves the name.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include "core/base/backoff.h"
#include "lib/stringinfo.h"
#include "libpq/pqcomm.h"
#include "peer/lookup.h"
#include "port/atomics.h"
#include "storage/fd.h"
#include "storage/latch.h"
#include "utils/timestamp.h"
#include "wait_event.h"

typedef struct Lookup
{
	pg_atomic_uint32 users;		/* the thread and the caller */
	int			done;			/* end of a pipe that the thread closes */
	int			error;
	struct addrinfo *found;
	char		name[FLEXIBLE_ARRAY_MEMBER];
} Lookup;

static void
leave(Lookup *lookup)
{
	if (pg_atomic_sub_fetch_u32(&lookup->users, 1) > 0)
		return;
	if (lookup->found != NULL)
		freeaddrinfo(lookup->found);
	free(lookup);
}

static void *
run_lookup(void *arg)
{
	Lookup	   *lookup = arg;
	struct addrinfo hint = {.ai_family = AF_UNSPEC,.ai_socktype = SOCK_STREAM};

	lookup->error = getaddrinfo(lookup->name, NULL, &hint, &lookup->found);
	if (lookup->error != 0)
		lookup->found = NULL;
	(void) close(lookup->done);
	leave(lookup);
	return NULL;
}

/* Start a detached thread that none of our signals reaches. */
static bool
start_thread(Lookup *lookup)
{
	pthread_t	thread;
	sigset_t	all;
	sigset_t	before;
	int			rc;

	(void) sigfillset(&all);
	(void) pthread_sigmask(SIG_SETMASK, &all, &before);
	rc = pthread_create(&thread, NULL, run_lookup, lookup);
	(void) pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (rc == 0)
		(void) pthread_detach(thread);
	return rc == 0;
}

/* Returns the end of the pipe to wait for; -1 if there can be no thread. */
static int
start_lookup(const char *name, Lookup **result)
{
	Lookup	   *lookup = calloc(1, offsetof(Lookup, name) + strlen(name) + 1);
	int			ends[2];

	if (lookup == NULL || pipe(ends) != 0)
	{
		free(lookup);
		return -1;
	}
	(void) fcntl(ends[0], F_SETFD, FD_CLOEXEC);
	(void) fcntl(ends[1], F_SETFD, FD_CLOEXEC);
	pg_atomic_init_u32(&lookup->users, 2);
	lookup->done = ends[1];
	strcpy(lookup->name, name);
	if (!start_thread(lookup))
	{
		free(lookup);
		(void) close(ends[0]);
		(void) close(ends[1]);
		return -1;
	}
	*result = lookup;
	return ends[0];
}

bool
cvg_await_socket(int fd, int io, TimestampTz deadline, int timeout_ms)
{
	for (;;)
	{
		int64		left = cvg_left_ms(deadline, GetCurrentTimestamp(), timeout_ms);
		int			rc;

		if (left <= 0)
			return false;
		rc = WaitLatchOrSocket(MyLatch,
							   WL_EXIT_ON_PM_DEATH | WL_LATCH_SET | WL_TIMEOUT | io,
							   fd, left, cvg_wait_event(CVG_WAIT_CONNECT));
		if (rc & WL_LATCH_SET)
		{
			ResetLatch(MyLatch);
			CHECK_FOR_INTERRUPTS();
		}
		if (rc & io)
			return true;
	}
}

/* ----------
 * Lists of hosts
 * ----------
 */

static int
count_items(const char *list)
{
	int			n = 1;

	if (list == NULL || list[0] == '\0')
		return 0;
	for (; *list != '\0'; list++)
		n += *list == ',';
	return n;
}

/* Item i of a comma-separated list; empty if the list is shorter. */
static char *
list_item(const char *list, int i)
{
	if (count_items(list) <= i)
		return pstrdup("");
	while (i-- > 0)
		list = strchr(list, ',') + 1;
	return pnstrdup(list, strcspn(list, ","));
}

typedef struct Lists
{
	int			n;
	StringInfoData host;
	StringInfoData hostaddr;
	StringInfoData port;
} Lists;

static void
add_host(Lists *lists, const char *host, const char *address, const char *port)
{
	const char *separator = lists->n++ > 0 ? "," : "";

	appendStringInfo(&lists->host, "%s%s", separator, host);
	appendStringInfo(&lists->hostaddr, "%s%s", separator, address);
	appendStringInfo(&lists->port, "%s%s", separator, port);
}

/* Is it a host name, rather than a socket directory or an address? */
static bool
is_name(const char *host)
{
	struct addrinfo hint = {.ai_family = AF_UNSPEC,.ai_flags = AI_NUMERICHOST};
	struct addrinfo *found = NULL;

	if (host[0] == '\0' || is_unixsock_path(host))
		return false;
	if (getaddrinfo(host, NULL, &hint, &found) != 0)
		return true;
	freeaddrinfo(found);
	return false;
}

/* Add the addresses that a lookup found.  Returns NULL, or an error message if there are none. */
static char *
add_found(Lists *lists, const Lookup *lookup, const char *port)
{
	int			before = lists->n;

	for (const struct addrinfo *at = lookup->found; at != NULL; at = at->ai_next)
	{
		char		address[NI_MAXHOST];

		if (getnameinfo(at->ai_addr, at->ai_addrlen, address, sizeof(address), NULL, 0,
						NI_NUMERICHOST) == 0)
			add_host(lists, lookup->name, address, port);
	}
	if (lists->n > before)
		return NULL;
	return psprintf("could not translate host name \"%s\" to address: %s", lookup->name,
					gai_strerror(lookup->error != 0 ? lookup->error : EAI_NONAME));
}

static char *
look_up(Lists *lists, const char *name, const char *port, int timeout_ms)
{
	Lookup	   *lookup;
	char	   *volatile problem = NULL;
	int			fd = start_lookup(name, &lookup);

	if (fd < 0)
	{
		add_host(lists, name, "", port);
		return NULL;
	}
	ReserveExternalFD();
	PG_TRY();
	{
		if (cvg_await_socket(fd, WL_SOCKET_READABLE, TimestampTzPlusMilliseconds(GetCurrentTimestamp(), timeout_ms), timeout_ms))
			problem = add_found(lists, lookup, port);
		else
			problem = psprintf("The address of host \"%s\" was not found within %d ms.", name,
							   timeout_ms);
	}
	PG_FINALLY();
	{
		(void) close(fd);
		ReleaseExternalFD();
		leave(lookup);
	}
	PG_END_TRY();
	return problem;
}

char *
cvg_lookup_hosts(CvgHosts *hosts, int timeout_ms)
{
	int			n = count_items(hosts->host);
	int			naddresses = count_items(hosts->hostaddr);
	int			nports = count_items(hosts->port);
	int			nnames = 0;
	char	   *problem = NULL;
	Lists		lists = {0};

	if ((naddresses > 0 && naddresses != n) || (nports > 1 && nports != n))
		return NULL;			/* libpq will report the mismatch */
	initStringInfo(&lists.host);
	initStringInfo(&lists.hostaddr);
	initStringInfo(&lists.port);
	for (int i = 0; i < n; i++)
	{
		char	   *host = list_item(hosts->host, i);
		char	   *address = list_item(hosts->hostaddr, i);
		char	   *port = list_item(hosts->port, nports > 1 ? i : 0);

		if (address[0] != '\0' || !is_name(host))
			add_host(&lists, host, address, port);
		else
		{
			/* an unresolvable name must leave time for the others */
			problem = look_up(&lists, host, port, timeout_ms / n);
			nnames++;
		}
	}
	if (lists.n == 0 || nnames == 0)
		return problem;
	hosts->host = lists.host.data;
	hosts->hostaddr = lists.hostaddr.data;
	hosts->port = lists.port.data;
	return NULL;
}

static char *
replace_all(const char *text, const char *from, const char *to)
{
	StringInfoData result;
	const char *at;

	initStringInfo(&result);
	for (; (at = strstr(text, from)) != NULL; text = at + strlen(from))
	{
		appendBinaryStringInfo(&result, text, at - text);
		appendStringInfoString(&result, to);
	}
	appendStringInfoString(&result, text);
	return result.data;
}

/* When given an address, libpq's messages omit the host name. */
char *
cvg_name_hosts(const CvgHosts *hosts, const char *message)
{
	char	   *result = pstrdup(message);

	for (int i = 0; i < count_items(hosts->hostaddr); i++)
	{
		char	   *host = list_item(hosts->host, i);
		char	   *address = list_item(hosts->hostaddr, i);

		if (host[0] != '\0' && address[0] != '\0')
			result = replace_all(result, psprintf("at \"%s\"", address),
								 psprintf("at \"%s\" (%s)", host, address));
	}
	return result;
}
