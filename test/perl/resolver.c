/*
 * resolver.c: names that the system's resolver knows, does not know, or never answers for.
 *
 * Preloaded into a server.  The file that ASKED names is made when somebody asks for silent.test,
 * who then waits for ever.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

typedef int (*Resolver) (const char *, const char *, const struct addrinfo *, struct addrinfo **);

int
getaddrinfo(const char *restrict name, const char *restrict service,
			const struct addrinfo *restrict hint, struct addrinfo **restrict found)
{
	Resolver	resolver = (Resolver) dlsym(RTLD_NEXT, "getaddrinfo");
	int			numeric = hint != NULL && (hint->ai_flags & AI_NUMERICHOST) != 0;

	if (name != NULL && !numeric && strcmp(name, "nowhere.test") == 0)
		return EAI_NONAME;
	if (name != NULL && !numeric && strcmp(name, "here.test") == 0)
		name = "127.0.0.1";
	if (name != NULL && !numeric && strcmp(name, "silent.test") == 0)
	{
		const char *asked = getenv("ASKED");

		if (asked != NULL)
			(void) close(open(asked, O_CREAT | O_WRONLY, 0600));
		for (;;)
			pause();
	}
	return resolver(name, service, hint, found);
}
