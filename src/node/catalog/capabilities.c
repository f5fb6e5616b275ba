/*-------------------------------------------------------------------------
 *
 * capabilities.c
 *	  Looking up the name and the release of a capability.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/capabilities.h"

/* One line of capability_list.h. */
typedef struct Capability
{
	const char *name;
	int			release;
} Capability;

static const Capability capabilities[] = {
	{"CVG_CAP_NONE", CVG_FLOOR},
#define CVG_CAPABILITY(name, major, minor) {#name, CVG_RELEASE(major, minor, 0)},
#include "node/catalog/capability_list.h"
#undef CVG_CAPABILITY
};

CvgCapability
cvg_capability_named(const char *name)
{
	for (int i = 0; i < (int) lengthof(capabilities); i++)
	{
		if (pg_strcasecmp(capabilities[i].name + strlen("CVG_CAP_"), name) == 0)
			return (CvgCapability) i;
	}
	return CVG_CAP_NONE;
}

int
cvg_release_with(CvgCapability capability)
{
	return capabilities[capability].release;
}

char *
cvg_release_name(int release)
{
	/* nodes report 0.1.0 as 0 */
	release = Max(release, CVG_RELEASE(0, 1, 0));
	return psprintf("%d.%d.%d", release / 1000000, release / 1000 % 1000, release % 1000);
}
