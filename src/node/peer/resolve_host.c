/*-------------------------------------------------------------------------
 *
 * resolve_host.c
 *	  Resolving host names without blocking.
 *
 * getaddrinfo() cannot be interrupted, so a process inside it would ignore shutdown and reload
 * requests.  We call it in a thread and wait for that like any other event.  libpq gets both the
 * addresses and the names, which it still needs to check certificates and find passwords.
 *
 * The thread blocks all signals, calls no server code, and allocates with malloc().  It signals
 * completion by closing its end of a pipe.  A caller that gives up leaves it running; whichever
 * finishes last frees the shared state.  If no thread can be started, libpq resolves the name.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include "libpq/pqcomm.h"
#include "node/peer/resolve_host.h"
#include "port/atomics.h"
#include "storage/fd.h"

/* The state that the thread and its caller share.  It is malloc'ed. */
struct CvgLookup
{
	pg_atomic_uint32 users;		/* reference count: the thread and the caller */
	int			done;			/* write end of a pipe; the thread closes it when it is done */
	int			fd;				/* read end of that pipe, for the caller */
	int			error;			/* result of getaddrinfo() */
	struct addrinfo *found;
	char		name[FLEXIBLE_ARRAY_MEMBER];
};

/* Drop one reference to a lookup, and free it if that was the last one. */
static void
release_reference(CvgLookup *lookup)
{
	if (pg_atomic_sub_fetch_u32(&lookup->users, 1) > 0)
		return;
	if (lookup->found != NULL)
		freeaddrinfo(lookup->found);
	free(lookup);
}

/* Resolve the name and signal completion.  This is the main function of the thread. */
static void *
run_lookup(void *arg)
{
	CvgLookup  *lookup = arg;
	struct addrinfo hint = {.ai_family = AF_UNSPEC,.ai_socktype = SOCK_STREAM};

	lookup->error = getaddrinfo(lookup->name, NULL, &hint, &lookup->found);
	if (lookup->error != 0)
		lookup->found = NULL;
	(void) close(lookup->done);
	release_reference(lookup);
	return NULL;
}

/* Start a detached thread for a lookup, with all signals blocked.  Returns false on failure. */
static bool
start_thread(CvgLookup *lookup)
{
	pthread_t	thread;
	sigset_t	all;
	sigset_t	before;
	int			rc;

	/* a new thread inherits our signal mask */
	(void) sigfillset(&all);
	(void) pthread_sigmask(SIG_SETMASK, &all, &before);
	rc = pthread_create(&thread, NULL, run_lookup, lookup);
	(void) pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (rc == 0)
		(void) pthread_detach(thread);
	return rc == 0;
}

CvgLookup *
cvg_lookup_start(const char *name)
{
	CvgLookup  *lookup = calloc(1, offsetof(CvgLookup, name) + strlen(name) + 1);
	int			ends[2];

	if (lookup == NULL || pipe(ends) != 0)
	{
		free(lookup);
		return NULL;
	}
	(void) fcntl(ends[0], F_SETFD, FD_CLOEXEC);
	(void) fcntl(ends[1], F_SETFD, FD_CLOEXEC);
	pg_atomic_init_u32(&lookup->users, 2);
	lookup->fd = ends[0];
	lookup->done = ends[1];
	strcpy(lookup->name, name);
	if (!start_thread(lookup))
	{
		free(lookup);
		(void) close(ends[0]);
		(void) close(ends[1]);
		return NULL;
	}
	ReserveExternalFD();
	return lookup;
}

int
cvg_lookup_fd(const CvgLookup *lookup)
{
	return lookup->fd;
}

List *
cvg_lookup_addresses(const CvgLookup *lookup, const char **problem)
{
	List	   *addresses = NIL;

	for (const struct addrinfo *at = lookup->found; at != NULL; at = at->ai_next)
	{
		char		address[NI_MAXHOST];

		if (getnameinfo(at->ai_addr, at->ai_addrlen, address, sizeof(address), NULL, 0,
						NI_NUMERICHOST) == 0)
			addresses = lappend(addresses, pstrdup(address));
	}
	*problem = gai_strerror(lookup->error != 0 ? lookup->error : EAI_NONAME);
	return addresses;
}

void
cvg_lookup_end(CvgLookup *lookup)
{
	(void) close(lookup->fd);
	ReleaseExternalFD();
	release_reference(lookup);
}

bool
cvg_is_host_name(const char *host)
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
