/*
 * clock.c: a wall clock that is wrong.
 *
 * Preloaded into a server by Clock.pm.  The file that CLOCK names holds how far it is ahead, in
 * seconds, and may change at any time.  The monotonic clock, by which the server
 * measures its waits, stays as it is.
 */
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>

static volatile int64_t *ahead;

static __attribute__((constructor)) void
open_clock(void)
{
	const char *path = getenv("CLOCK");
	int			fd = path != NULL ? open(path, O_RDONLY) : -1;
	void	   *shared = fd >= 0 ? mmap(NULL, sizeof(*ahead), PROT_READ, MAP_SHARED, fd, 0) :
								   MAP_FAILED;

	if (shared == MAP_FAILED)
		abort();
	ahead = shared;
}

int
gettimeofday(struct timeval *restrict tv, void *restrict zone)
{
	struct timespec now;

	(void) zone;
	clock_gettime(CLOCK_REALTIME, &now);
	tv->tv_sec = now.tv_sec + *ahead;
	tv->tv_usec = now.tv_nsec / 1000;
	return 0;
}

time_t
time(time_t *t)
{
	struct timeval tv;

	gettimeofday(&tv, NULL);
	if (t != NULL)
		*t = tv.tv_sec;
	return tv.tv_sec;
}
