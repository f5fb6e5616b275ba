/*-------------------------------------------------------------------------
 *
 * levels.c
 *	  The settings for how much consistency a session wants.
 *
 * Anybody may set them, except for the topology: quorums of different nodes overlap only if all
 * have the same list.  Lists are parsed twice, by the check hook and by the assign hook, so that no
 * memory has to be passed between the two.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "core/gossip/peers.h"
#include "levels.h"

#define MAX_TIMEOUT_MS	3600000

int			cvg_write_level = CVG_LEVEL_ONE;
int			cvg_read_level = CVG_LEVEL_ONE;
int			cvg_consistency_timeout_ms = 1000;
int			cvg_guarantees = 0;
int			cvg_max_staleness_ms = -1;
int			cvg_staleness_action = CVG_STALENESS_WAIT;
CvgTopology cvg_topology;
uint32		cvg_topology_version = 0;

static char *guarantees_text = NULL;
static char *topology_text = NULL;

static const struct config_enum_entry write_levels[] = {
	{"any", CVG_LEVEL_ANY, false},
	{"one", CVG_LEVEL_ONE, false},
	{"two", CVG_LEVEL_TWO, false},
	{"three", CVG_LEVEL_THREE, false},
	{"quorum", CVG_LEVEL_QUORUM, false},
	{"local_quorum", CVG_LEVEL_LOCAL_QUORUM, false},
	{"each_quorum", CVG_LEVEL_EACH_QUORUM, false},
	{"all", CVG_LEVEL_ALL, false},
	{"adaptive", CVG_LEVEL_ADAPTIVE, false},
	{NULL, 0, false}
};

/* A statement sees what this node has in any case. */
static const struct config_enum_entry *const read_levels = write_levels + 1;

const char *
cvg_level_name(CvgLevel level)
{
	return write_levels[level].name;
}

static const struct
{
	const char *name;
	CvgGuarantee bits;
}			guarantees[] =
{
	{"read_your_writes", CVG_READ_YOUR_WRITES},
	{"monotonic_reads", CVG_MONOTONIC_READS},
	{"monotonic_writes", CVG_MONOTONIC_WRITES},
	{"writes_follow_reads", CVG_WRITES_FOLLOW_READS},
	{"causal", CVG_CAUSAL}
};

/* The bits for a list of names.  -1 if one is unknown; *unknown and *len then say which. */
static int
read_guarantees(const char *text, const char **unknown, int *len)
{
	const char *between = ", \t\r\n\"'";
	int			bits = 0;
	int			i;

	for (text += strspn(text, between); *text != '\0'; text += *len, text += strspn(text, between))
	{
		*unknown = text;
		*len = (int) strcspn(text, between);
		for (i = 0; i < lengthof(guarantees); i++)
		{
			if (strlen(guarantees[i].name) == *len && pg_strncasecmp(guarantees[i].name, text, *len) == 0)
				break;
		}
		if (i == lengthof(guarantees))
			return -1;
		bits |= guarantees[i].bits;
	}
	return bits;
}

static bool
check_guarantees(char **newval, void **extra, GucSource source)
{
	const char *unknown;
	int			len;

	if (read_guarantees(*newval, &unknown, &len) >= 0)
		return true;
	GUC_check_errdetail("\"%.*s\" is none of read_your_writes, monotonic_reads, monotonic_writes, writes_follow_reads and causal.",
						len, unknown);
	return false;
}

static void
assign_guarantees(const char *newval, void *extra)
{
	const char *unknown;
	int			len;

	cvg_guarantees = read_guarantees(newval, &unknown, &len);
}

static bool
check_topology(char **newval, void **extra, GucSource source)
{
	static CvgTopology topology;	/* not to be kept on the stack */
	CvgError	err;
	const char *what = cvg_find_lookalike(*newval, &err.offset);

	if (what == NULL && cvg_topology_parse(*newval, &topology, &err) == CVG_OK)
		return true;
	GUC_check_errmsg("invalid list in converge.topology");
	GUC_check_errdetail("At byte %zu: %s.", err.offset + 1,
						what != NULL ? what : cvg_status_message(err.status));
	GUC_check_errhint("The form is node=datacenter, node=datacenter:rack, ...");
	return false;
}

static void
assign_topology(const char *newval, void *extra)
{
	(void) cvg_topology_parse(newval, &cvg_topology, NULL);
	cvg_topology_version++;
}

void
cvg_levels_init(void)
{
	static const struct config_enum_entry actions[] = {
		{"wait", CVG_STALENESS_WAIT, false},
		{"error", CVG_STALENESS_ERROR, false},
		{"warn", CVG_STALENESS_WARN, false},
		{NULL, 0, false}
	};

	DefineCustomEnumVariable("converge.write_consistency",
							 "How many nodes have a transaction when its COMMIT returns.",
							 "Applied and flushed. \"any\" and \"one\": this node.",
							 &cvg_write_level, CVG_LEVEL_ONE, write_levels, PGC_USERSET, 0,
							 NULL, NULL, NULL);
	DefineCustomEnumVariable("converge.read_consistency",
							 "Of how many nodes a statement sees all that they had when it began.",
							 NULL,
							 &cvg_read_level, CVG_LEVEL_ONE, read_levels, PGC_USERSET, 0,
							 NULL, NULL, NULL);
	DefineCustomIntVariable("converge.consistency_timeout",
							"How long a COMMIT or a statement waits for other nodes.",
							"Then the COMMIT gives a warning, and the statement fails.",
							&cvg_consistency_timeout_ms, 1000, 1, MAX_TIMEOUT_MS, PGC_USERSET,
							GUC_UNIT_MS, NULL, NULL, NULL);
	DefineCustomStringVariable("converge.topology",
							   "Where nodes are: node=datacenter:rack, node=datacenter, ...",
							   "One list for all nodes. Those that it does not name are in one datacenter together.",
							   &topology_text, "", PGC_SUSET, GUC_LIST_INPUT,
							   check_topology, assign_topology, NULL);
	DefineCustomStringVariable("converge.session_guarantees",
							   "What a session can rely on when it goes from node to node.",
							   "A list of read_your_writes, monotonic_reads, monotonic_writes and writes_follow_reads; \"causal\" is all of them.",
							   &guarantees_text, "", PGC_USERSET, GUC_LIST_INPUT,
							   check_guarantees, assign_guarantees, NULL);
	DefineCustomIntVariable("converge.max_staleness",
							"How old what a statement sees of any other node may be.",
							"-1 means any age.",
							&cvg_max_staleness_ms, -1, -1, INT_MAX, PGC_USERSET,
							GUC_UNIT_MS, NULL, NULL, NULL);
	DefineCustomEnumVariable("converge.staleness_action",
							 "What a statement does that would see older data than converge.max_staleness.",
							 NULL,
							 &cvg_staleness_action, CVG_STALENESS_WAIT, actions, PGC_USERSET, 0,
							 NULL, NULL, NULL);
}
