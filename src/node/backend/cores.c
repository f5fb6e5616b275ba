/*-------------------------------------------------------------------------
 *
 * cores.c
 *	  How many cores the server may use.
 *
 * A container sees all cores of its host.  It is limited either to some of them, which shows in the
 * affinity of its processes, or to a quota of CPU time, which is a file of its control group or of
 * one above that.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <limits.h>
#include <sched.h>
#include <unistd.h>

#include "node/backend/cores.h"
#include "storage/fd.h"

#define CGROUP_ROOT		"/sys/fs/cgroup"

/* Return the n-th number, from 0, in the first line of a file; 0 if there is none. */
static long
number_in(const char *folder, const char *name, int n)
{
	FILE	   *file = AllocateFile(psprintf("%s/%s", folder, name), "r");
	char		line[64];
	char	   *rest = file != NULL ? fgets(line, sizeof(line), file) : NULL;
	long		number = 0;

	for (int i = 0; rest != NULL && i <= n; i++)
		number = strtol(rest, &rest, 10);
	if (file != NULL)
		FreeFile(file);
	return number;
}

/* Return the whole cores that the quota of a control group allows, in version 1 or 2 of those. */
static long
quota_of(const char *folder)
{
	long		quota = Max(number_in(folder, "cpu.max", 0),
							number_in(folder, "cpu.cfs_quota_us", 0));
	long		period = Max(number_in(folder, "cpu.max", 1),
							 number_in(folder, "cpu.cfs_period_us", 0));

	return quota > 0 && period > 0 ? quota / period : LONG_MAX;
}

/* Return the least quota of this process's control groups, and of those above them. */
static long
least_quota(void)
{
	FILE	   *groups = AllocateFile("/proc/self/cgroup", "r");
	char		line[MAXPGPATH];
	long		least = LONG_MAX;

	/* a line is "number:controllers:path"; version 2 names no controllers */
	while (groups != NULL && fgets(line, sizeof(line), groups) != NULL)
	{
		char	   *controllers = strchr(line, ':');
		char	   *path = controllers != NULL ? strchr(++controllers, ':') : NULL;

		if (path == NULL)
			continue;
		*path++ = '\0';
		for (char *end = path + strcspn(path, "\n"); end != NULL; end = strrchr(path, '/'))
		{
			long		quota;

			*end = '\0';
			quota = quota_of(psprintf(CGROUP_ROOT "/%s%s", controllers, path));
			least = Min(least, quota);
		}
	}
	if (groups != NULL)
		FreeFile(groups);
	return least;
}

int
cvg_usable_cores(void)
{
	static long cores = 0;

	if (cores == 0)
	{
		long		quota = least_quota();
		cpu_set_t	allowed;

		cores = sched_getaffinity(0, sizeof(allowed), &allowed) == 0 ? CPU_COUNT(&allowed) :
			sysconf(_SC_NPROCESSORS_ONLN);
		cores = Max(Min(cores, quota), 1);
	}
	return (int) cores;
}
