/*-------------------------------------------------------------------------
 *
 * guc.c
 *	  Settings.
 *
 * All but converge.exchange and those of converge.auto_join can be set for the server or for one database (ALTER DATABASE ... SET), and
 * our processes notice a change within seconds (group/worker/manager.c).  converge.exchange is for the whole
 * server, because it must isolate a copy of the server's files, which has the databases' settings.
 *
 * Everybody can read converge.peers: ALTER DATABASE stores it in the world-readable catalog
 * pg_db_role_setting, whatever its flags are.  So its check hook refuses passwords, and words every
 * error itself, because the server's own message would repeat the value.
 *
 * Anybody may set the levels of consistency, but not the topology: quorums of different nodes
 * overlap only if all have the same list.  Lists are parsed twice, by the check hook and by the assign hook,
 * so that no memory has to be passed between the two.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/fanout.h"
#include "core/members/group_id.h"
#include "core/members/id_shares.h"
#include "core/schema/id_values.h"
#include "core/stream/contention.h"
#include "node/backend/arming.h"
#include "node/backend/cache_check.h"
#include "node/backend/replica_role.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/host_list.h"
#include "utils/varlena.h"

#define PEERS_EXAMPLE \
	"Example: 'paris=host=paris.example dbname=shop, london=\"host=a.example,b.example dbname=shop\"'. " \
	"converge.add_peer() edits the list for you."

/* The answer to a pull is kept in memory. */
#define MAX_PULL_SIZE_KB	(64 * 1024)

char	   *cvg_node_name = NULL;
bool		cvg_auto_join = false;
bool		cvg_exchange = true;
bool		cvg_ready = true;
bool		cvg_mark_origins = false;
bool		cvg_legacy_literals = false;
bool		cvg_compression = true;
bool		cvg_fast_capture = true;
char	   *cvg_notify_channels = NULL;
char	   *cvg_node_database = NULL;
char	   *cvg_accept_peers = NULL;
char	   *cvg_group_id = NULL;
int			cvg_ddl_level = CVG_DDL_AUTO;
int			cvg_fanout = CVG_FANOUT_ALL;
int			cvg_heartbeat_interval_ms = 1000;
int64		cvg_max_clock_skew_ms = 60000;
int			cvg_connect_timeout_s = 5;
int			cvg_deadlock_patience_ms = CVG_CONTENTION_PATIENCE_MS;
int			cvg_max_retry_interval_ms = 30000;
int			cvg_pull_size_kb = 1024;
int			cvg_apply_batch_rows = 1000;
int			cvg_apply_helpers = 8;
int			cvg_apply_rate_limit = 0;
int			cvg_log_segment_size_mb = 64;
int			cvg_max_hint_age_s = 7 * 86400;
int			cvg_max_log_size_mb = 4096;
bool		cvg_log_conflicts = true;
int			cvg_conflict_retention_s = 30 * 86400;
int			cvg_conflict_limit = 100000;
int			cvg_tombstone_retention_s = 86400;
int			cvg_pack_states_after_s = 300;
int			cvg_compare_interval_s = 86400;
bool		cvg_auto_repair = true;
bool		cvg_auto_resync = true;
int			cvg_repair_rate = 1000;
double		cvg_read_repair_chance = 0.1;
int			cvg_accept_ddl = CVG_ACCEPT_OFF;
bool		cvg_replicate_ddl = false;
int			cvg_default_state = CVG_STATES_IN_COLUMN;
int			cvg_write_level = CVG_LEVEL_ONE;
int			cvg_read_level = CVG_LEVEL_ONE;
int			cvg_consistency_timeout_ms = 1000;
int			cvg_guarantees = 0;
int			cvg_id_margin = CVG_ID_MARGIN_DEFAULT;
int			cvg_max_lag_ms = 0;
int			cvg_max_staleness_ms = -1;
int			cvg_staleness_action = CVG_STALENESS_WAIT;
CvgTopology cvg_topology;
uint32		cvg_topology_version = 0;

static char *name_text = NULL;
static char *peers_text = NULL;
static const char *peers_in_effect = "";
static char *id_share_range_text = NULL;	/* read by sql/share_range.c */
static char *guarantees_text = NULL;
static char *topology_text = NULL;

/* ----------------------------------------------------------------
 *		The node and its peers
 * ----------------------------------------------------------------
 */

/*
 * With converge.auto_join, the server's name and peers only say what one database is to become
 * (group/setup/auto_join.c), and are in effect in none.  But a database that has already run as a
 * node under that name, and so has converge.node_database, remains that node.  SHOW gives what is
 * in effect.  Assign hooks run before their variable is set, so they keep the values here.
 */
static struct
{
	const char *name;
	const char *peers;
	bool		name_is_of_server;
	bool		peers_are_of_server;
	bool		auto_join;
	bool		was_node;
}			assigned = {"", ""};

/* Decide whether the name and the peers are in effect. */
static void
put_into_effect(void)
{
	bool		withheld = assigned.auto_join && !(assigned.name_is_of_server && assigned.was_node);

	cvg_node_name = unconstify(char *, withheld && assigned.name_is_of_server ? "" : assigned.name);
	peers_in_effect = withheld && assigned.peers_are_of_server ? "" : assigned.peers;
}

/* Tell the assign hook whether a value is one of the whole server.  False if memory is short. */
static bool
note_source(void **extra, GucSource source)
{
	*extra = cvg_guc_malloc(sizeof(bool));
	if (*extra != NULL)
		*(bool *) *extra = source <= PGC_S_ARGV;
	return *extra != NULL;
}

/* The assign hook of converge.node_name. */
static void
assign_node_name(const char *newval, void *extra)
{
	assigned.name = newval;
	assigned.name_is_of_server = *(bool *) extra;
	put_into_effect();
}

/* The assign hook of converge.peers. */
static void
assign_peers(const char *newval, void *extra)
{
	assigned.peers = newval;
	assigned.peers_are_of_server = *(bool *) extra;
	put_into_effect();
}

/* The assign hook of converge.node_database. */
static void
assign_node_database(const char *newval, void *extra)
{
	assigned.was_node = newval[0] != '\0';
	put_into_effect();
}

/* The assign hook of converge.auto_join. */
static void
assign_auto_join(bool newval, void *extra)
{
	assigned.auto_join = newval;
	put_into_effect();
}

/* The show hook of converge.node_name. */
static const char *
show_node_name(void)
{
	return cvg_node_name;
}

/* The show hook of converge.peers. */
static const char *
show_peers(void)
{
	return peers_in_effect;
}

static bool
check_node_name(char **newval, void **extra, GucSource source)
{
	const char *name = *newval;

	if (name == NULL || name[0] == '\0' || cvg_node_name_problem(name) == NULL)
		return note_source(extra, source);
	GUC_check_errdetail("%s", cvg_node_name_problem(name));
	return false;
}

/* Only a warning, and only when a list is stored: older releases have taken any text. */
static bool
check_accept_peers(char **newval, void **extra, GucSource source)
{
	char	   *problem = source == PGC_S_TEST && *newval != NULL ? cvg_host_list_problem(*newval) : NULL;

	if (problem != NULL)
		ereport(WARNING,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("converge.accept_peers has an invalid item"),
				 errdetail_internal("%s", problem)));
	return true;
}

static bool
check_group_id(char **newval, void **extra, GucSource source)
{
	if (*newval == NULL || cvg_group_id_is_valid(*newval))
		return true;
	GUC_check_errdetail("A group id consists of %d lower-case hexadecimal digits.",
						CVG_GROUP_ID_DIGITS);
	return false;
}

static bool
check_id_share_range(char **newval, void **extra, GucSource source)
{
	CvgShareRange range;

	if (*newval == NULL || cvg_share_range_parse(*newval, &range))
		return true;
	GUC_check_errdetail("Give the first and the last sequence offset, from 1 to %d, as in \"9-16\".",
						CVG_MAX_ID_SHARES);
	return false;
}

/* Check one peer's name and connection string, without ever repeating the latter. */
static bool
check_peer(const CvgPeerSpec *peer)
{
	if (strlen(peer->name) > CVG_MAX_NODE_NAME)
	{
		GUC_check_errmsg("peer name in converge.peers is too long");
		GUC_check_errdetail("A node name can be at most %d bytes long.", CVG_MAX_NODE_NAME);
		return false;
	}
	switch (cvg_conninfo_check(peer->conninfo))
	{
		case CVG_CONNINFO_OK:
			return true;
		case CVG_CONNINFO_PASSWORD:
			GUC_check_errmsg("converge.peers must not contain a password");
			GUC_check_errdetail("The connection string of peer \"%s\" contains a password, and every user can read this setting.",
								peer->name);
			GUC_check_errhint("Use a password file (passfile), a connection service file (service), "
							  "or a client certificate (sslcert, sslkey).");
			return false;
		case CVG_CONNINFO_BAD_INBOUND:
			GUC_check_errmsg("invalid inbound peer in converge.peers");
			GUC_check_errdetail("The entry for peer \"%s\" must specify a role and nothing else.", peer->name);
			GUC_check_errhint("Write %s=%s user=ROLE, with the role that this peer connects as.", peer->name,
							  cvg_conninfo_is_branch(peer->conninfo) ? "branch" : "inbound");
			return false;
		case CVG_CONNINFO_INVALID:
			break;
	}
	GUC_check_errmsg("invalid connection string in converge.peers");
	if (cvg_peer_mistake(peer) != NULL)
		GUC_check_errdetail("The connection string of peer \"%s\" is not valid. %s", peer->name, cvg_peer_mistake(peer));
	else
		GUC_check_errdetail("The connection string of peer \"%s\" is not valid: %s.", peer->name,
							cvg_conninfo_problem(peer->conninfo));
	GUC_check_errhint(PEERS_EXAMPLE);
	return false;
}

/* The check hook has seen it, so it parses. */
int
cvg_peers_now(CvgPeerSpec **peers)
{
	int			n = 0;
	CvgError	err;

	*peers = NULL;
	(void) cvg_peers_parse(peers_in_effect, peers, &n, &err);
	return n;
}

char *
cvg_peer_conninfo(const char *name, bool missing_ok)
{
	char	   *conninfo = NULL;
	CvgPeerSpec *peers;
	int			n = cvg_peers_now(&peers);

	for (int i = 0; i < n; i++)
	{
		if (strcmp(peers[i].name, name) == 0)
			conninfo = pstrdup(peers[i].conninfo);
	}
	cvg_peers_free(peers, n);
	if (conninfo == NULL && !missing_ok)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("peer \"%s\" is not in converge.peers", name),
				 errhint("See converge.stat_peers for the configured peers.")));
	return conninfo;
}

static bool
check_peers(char **newval, void **extra, GucSource source)
{
	CvgPeerSpec *peers;
	CvgError	err;
	const char *lookalike;
	int			npeers;
	bool		ok = true;

	if (*newval == NULL || (*newval)[0] == '\0')
		return note_source(extra, source);

	/* are spaces and quotes what they look like?  libpq would not say */
	lookalike = cvg_find_lookalike(*newval, &err.offset);
	if (lookalike != NULL)
	{
		GUC_check_errmsg("invalid list in converge.peers");
		GUC_check_errdetail("At byte %zu: %s.", err.offset + 1, lookalike);
		GUC_check_errhint("This character resembles an ordinary one and often comes from copied text. Type the value again.");
		return false;
	}
	if (cvg_peers_parse(*newval, &peers, &npeers, &err) != CVG_OK)
	{
		GUC_check_errmsg("invalid list in converge.peers");
		GUC_check_errdetail("At byte %zu: %s", err.offset + 1, cvg_peers_mistake(*newval, &err));
		GUC_check_errhint(PEERS_EXAMPLE);
		return false;
	}
	if (npeers > CVG_MAX_PEERS)
	{
		GUC_check_errmsg("too many peers in converge.peers");
		GUC_check_errdetail("The list has %d peers, but the maximum is %d.", npeers, CVG_MAX_PEERS);
		ok = false;
	}
	for (int i = 0; i < npeers && ok; i++)
		ok = check_peer(&peers[i]);
	cvg_peers_free(peers, npeers);
	return ok && note_source(extra, source);
}

/* As in LISTEN: folded to lower case unless quoted. */
static bool
check_channels(char **newval, void **extra, GucSource source)
{
	char	   *names = pstrdup(*newval);
	List	   *list = NIL;
	bool		ok = SplitIdentifierString(names, ',', &list);

	if (!ok)
		GUC_check_errdetail("The value must be a comma-separated list of names.");
	list_free(list);
	pfree(names);
	return ok;
}

/* ----------------------------------------------------------------
 *		Consistency
 * ----------------------------------------------------------------
 */

static const struct config_enum_entry ddl_levels[] = {
	{"auto", CVG_DDL_AUTO, false},
	{"one", CVG_LEVEL_ONE, false},
	{"quorum", CVG_LEVEL_QUORUM, false},
	{"majority", CVG_LEVEL_QUORUM, true},
	{"all", CVG_LEVEL_ALL, false},
	{NULL, 0, false}
};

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
	GUC_check_errdetail("Unrecognized guarantee \"%.*s\". Available values: read_your_writes, "
						"monotonic_reads, monotonic_writes, writes_follow_reads, causal.",
						len, unknown);
	return false;
}

static void
assign_guarantees(const char *newval, void *extra)
{
	const char *unknown;
	int			len;

	cvg_guarantees = read_guarantees(newval, &unknown, &len);
	if (cvg_guarantees != 0)
		cvg_arm_lastingly(CVG_ON_LEVELS);
}

static void
assign_read_level(int newval, void *extra)
{
	if (newval > CVG_LEVEL_ONE)
		cvg_arm_lastingly(CVG_ON_LEVELS);
}

static void
assign_max_staleness(int newval, void *extra)
{
	if (newval >= 0)
		cvg_arm_lastingly(CVG_ON_LEVELS);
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
	GUC_check_errhint("Specify a comma-separated list of node=datacenter or node=datacenter:rack.");
	return false;
}

static void
assign_topology(const char *newval, void *extra)
{
	(void) cvg_topology_parse(newval, &cvg_topology, NULL);
	cvg_topology_version++;
}

/* ----------------------------------------------------------------
 *		Definitions
 * ----------------------------------------------------------------
 */

/* Settings without a check hook.  The default is the value that the variable has at first. */
static const struct
{
	const char *name;
	int		   *var;
	int			min;
	int			max;
	int			unit;
	const char *what;
	const char *more;
}			integers[] =
{
	{"converge.apply_helpers", &cvg_apply_helpers, -CVG_MAX_HELPERS, CVG_MAX_HELPERS, 0,
		"Sets the number of workers that may apply the backlog of one peer in parallel.",
		"0 turns parallel apply off. A negative number uses so many even without a backlog, for tests."},
	{"converge.apply_batch_rows", &cvg_apply_batch_rows, 1, 1000000, 0,
		"Sets the number of rows after which a batch of remote transactions is committed."},
	{"converge.apply_rate_limit", &cvg_apply_rate_limit, 0, INT_MAX, 0,
		"Sets the maximum number of rows per second to apply from one peer.",
		"0 means no limit."},
	{"converge.compare_interval", &cvg_compare_interval_s, 0, INT_MAX, GUC_UNIT_S,
		"Sets the time between comparisons of each table with a peer.",
		"0 disables automatic comparisons."},
	{"converge.conflict_limit", &cvg_conflict_limit, 0, INT_MAX, 0,
		"Sets the maximum number of rows in the conflict log."},
	{"converge.conflict_retention", &cvg_conflict_retention_s, 0, INT_MAX, GUC_UNIT_S,
		"Sets the time for which conflicts are kept in the conflict log."},
	{"converge.connect_timeout", &cvg_connect_timeout_s, 1, 3600, GUC_UNIT_S,
		"Sets the maximum time to wait for a connection to a peer."},
	{"converge.deadlock_patience", &cvg_deadlock_patience_ms, 0, INT_MAX, GUC_UNIT_MS,
		"Sets the time for which small remote transactions lose all deadlocks with local ones."},
	{"converge.fanout", &cvg_fanout, CVG_FANOUT_AUTO, CVG_MAX_PEERS, 0,
		"Sets the number of peers with which this node keeps links.",
		"0 means all. -1 means all in a group of up to eight nodes, and three in a larger one."},
	{"converge.heartbeat_interval", &cvg_heartbeat_interval_ms, 10, 3600000, GUC_UNIT_MS,
		"Sets the time after which an idle peer sends a heartbeat.",
		"This limits how stale an idle node's view of the other nodes can be."},
	{"converge.log_segment_size", &cvg_log_segment_size_mb, 1, 1024 * 1024, GUC_UNIT_MB,
		"Sets the size at which the change log switches to its next segment."},
	{"converge.max_hint_age", &cvg_max_hint_age_s, 1, INT_MAX, GUC_UNIT_S,
		"Sets the maximum time for which changes are retained for a node that has not fetched them."},
	{"converge.max_log_size", &cvg_max_log_size_mb, 8, INT_MAX, GUC_UNIT_MB,
		"Sets the maximum size of the change log retained for nodes that have not fetched it."},
	{"converge.max_retry_interval", &cvg_max_retry_interval_ms, 10, 3600000, GUC_UNIT_MS,
		"Sets the maximum time between attempts to connect to a peer."},
	{"converge.pack_states_after", &cvg_pack_states_after_s, -1, INT_MAX, GUC_UNIT_S,
		"Sets the time without a write after which the state of a row is packed.",
		"-1 disables packing in the background."},
	{"converge.pull_size", &cvg_pull_size_kb, 16, MAX_PULL_SIZE_KB, GUC_UNIT_KB,
		"Sets the amount of data to request from a peer at a time."},
	{"converge.repair_rate", &cvg_repair_rate, 1, 1000000, 0,
		"Sets the maximum number of rows to repair per second."},
	{"converge.tombstone_retention", &cvg_tombstone_retention_s, -1, INT_MAX, GUC_UNIT_S,
		"Sets the minimum time for which the tombstone of a deleted row is kept.",
		"An older tombstone is removed when no concurrent write can still affect it. -1 keeps tombstones forever."},
};

/* These are read with cvg_latest_setting(). */
static bool accept_superuser_ddl = false;
static int	new_schemas = 0;

static const struct
{
	const char *name;
	bool	   *var;
	GucContext	context;
	const char *what;
	const char *more;
}			booleans[] =
{
	{"converge.accept_superuser_ddl", &accept_superuser_ddl, PGC_SUSET,
		"Replicates the DDL of superusers, and runs that of other nodes as a superuser.",
		"This gives the other nodes full control of this server."},
	{"converge.fast_capture", &cvg_fast_capture, PGC_SUSET,
		"Captures the rows of simple statements and of COPY without triggers.",
		"If off, writes are slower, and depend less on the internals of the server."},
	{"converge.always_capture", &cvg_always_capture, PGC_SUSET,
		"Replicates what a session writes past the triggers of a table.",
		"This concerns session_replication_role = replica and DISABLE TRIGGER ALL, but not "
		"subscriptions."},
	{"converge.auto_repair", &cvg_auto_repair, PGC_SUSET,
		"Automatically repairs rows that a comparison finds to be lost on a node.",
		"Only differences that row clocks can decide are repaired. The others are listed in "
		"converge.differences."},
	{"converge.auto_resync", &cvg_auto_resync, PGC_SUSET,
		"Automatically resyncs with a peer when no change log has the changes that this node "
		"is missing.",
		"If this is off, the node waits for converge.resync() or converge.join()."},
	{"converge.check_caches", &cvg_check_caches, PGC_SUSET,
		"Checks each answer of a filter or cache against the tables.",
		"This is for developers. It slows down writes, and a wrong answer restarts the server."},
	{"converge.compression", &cvg_compression, PGC_SUSET,
		"Asks peers to compress the changes that they send."},
	{"converge.exchange", &cvg_exchange, PGC_SIGHUP,
		"Enables the exchange of changes with other nodes.",
		"If this is off, no database of this server replicates, which is useful for a test copy."},
	{"converge.log_conflicts", &cvg_log_conflicts, PGC_SUSET,
		"Records conflicts in converge.conflicts."},
	{"converge.mark_origins", &cvg_mark_origins, PGC_SUSET,
		"Marks applied transactions with a replication origin named after their node.",
		"This is useful for logical decoding on this node."},
	{"converge.ready", &cvg_ready, PGC_SUSET,
		"Allows converge.ready() to report this node as ready to load balancers.",
		"Turn this off before maintenance. Replication is not affected."},
	{"converge.replicate_ddl", &cvg_replicate_ddl, PGC_SUSET,
		"Replicates DDL for tables, indexes, types, and sequences to the other nodes.",
		"The commands run on nodes where converge.accept_ddl is \"all\"."},
};

/* A real setting, because an integer one ends at 24 days, and a clock may have been years ahead. */
#define MAX_CLOCK_SKEW_MS	(200 * 366 * 86400000.0)

static double max_clock_skew = 60000;

static void
assign_max_clock_skew(double value, void *extra)
{
	cvg_max_clock_skew_ms = (int64) value;
}

/* Define the settings that say who this node is, and who the others are. */
static void
define_node_settings(void)
{
	DefineCustomRealVariable("converge.max_clock_skew",
							 "Sets how far in the future the timestamp of a change can be before its apply is delayed.",
							 NULL, &max_clock_skew, max_clock_skew, 1, MAX_CLOCK_SKEW_MS, PGC_SUSET, GUC_UNIT_MS,
							 NULL, assign_max_clock_skew, NULL);
	DefineCustomStringVariable("converge.accept_peers",
							   "Sets the hosts that other nodes can add to converge.peers of this node.",
							   "This is a list of host names, domains such as \".example.com\", "
							   "networks, \"caller\", and \"all\". An empty string allows none.",
							   &cvg_accept_peers, "", PGC_SUSET, GUC_LIST_INPUT, check_accept_peers, NULL, NULL);
	DefineCustomBoolVariable("converge.auto_join",
							 "Makes the database that this node's item in converge.peers names a "
							 "member of a group.",
							 "It joins the group of the listed nodes, or creates one if none has any.",
							 &cvg_auto_join, false, PGC_SIGHUP, 0, NULL, assign_auto_join, NULL);
	DefineCustomStringVariable("converge.group_id",
							   "Identifies the group that this node belongs to.",
							   "This is set automatically. Nodes of different groups do not connect.",
							   &cvg_group_id, "", PGC_SUSET, GUC_NOT_IN_SAMPLE, check_group_id, NULL, NULL);
	DefineCustomStringVariable("converge.node_database",
							   "Identifies the database that owns the node name.",
							   "This is set automatically. It keeps a copy made with pg_dump "
							   "--create from replicating under the same name.",
							   &cvg_node_database, "", PGC_SUSET, GUC_NOT_IN_SAMPLE, NULL,
							   assign_node_database, NULL);
	DefineCustomStringVariable("converge.node_name",
							   "Sets the name of this database in its replication group.",
							   "An empty string disables replication for this database.",
							   &name_text, "", PGC_SUSET, 0, check_node_name, assign_node_name,
							   show_node_name);
	DefineCustomStringVariable("converge.notify_channels",
							   "Sets the channels whose notifications are delivered on all nodes.",
							   "A notification is delivered after the changes of its "
							   "transaction are applied.",
							   &cvg_notify_channels, "", PGC_SUSET, GUC_LIST_INPUT, check_channels, NULL, NULL);
	DefineCustomStringVariable("converge.peers",
							   "Sets the nodes to replicate from, as a comma-separated list of "
							   "name=conninfo.",
							   "An entry with this node's own name is ignored, so that one list can serve all nodes.",
							   &peers_text, "", PGC_SUSET,
							   GUC_SUPERUSER_ONLY | GUC_NOT_IN_SAMPLE, check_peers, assign_peers,
							   show_peers);
	DefineCustomStringVariable("converge.topology",
							   "Sets the locations of the nodes, as a list of node=datacenter "
							   "or node=datacenter:rack.",
							   "Use the same list on all nodes. Nodes that are not listed share one datacenter.",
							   &topology_text, "", PGC_SUSET, GUC_LIST_INPUT,
							   check_topology, assign_topology, NULL);
}

/* Define the settings about DDL, new tables, literals and sequences. */
static void
define_schema_settings(void)
{
	static const struct config_enum_entry accept[] = {
		{"off", CVG_ACCEPT_OFF, false},
		{"tables", CVG_ACCEPT_TABLES, false},
		{"all", CVG_ACCEPT_ALL, false},
		{NULL, 0, false}
	};
	static const struct config_enum_entry schemas[] = {
		{"warn", 0, false},
		{"local", 1, false},
		{"replicated", 2, false},
		{NULL, 0, false}
	};
	static const struct config_enum_entry locations[] = {
		{"column", CVG_STATES_IN_COLUMN, false},
		{"outside", CVG_STATES_OUTSIDE, false},
		{NULL, 0, false}
	};

	DefineCustomEnumVariable("converge.accept_ddl",
							 "Sets which replicated DDL commands this node runs.",
							 "\"tables\" runs ALTER TABLE, CREATE INDEX, and DROP INDEX on replicated tables as their owner. \"all\" runs any command as the role that issued it. A superuser's commands also need converge.accept_superuser_ddl.",
							 &cvg_accept_ddl, CVG_ACCEPT_OFF, accept, PGC_SUSET, 0, NULL, NULL, NULL);
	DefineCustomEnumVariable("converge.new_schemas",
							 "Sets whether the tables of new schemas are replicated.",
							 "With \"warn\" they stay local, and each gets a warning.",
							 &new_schemas, 0, schemas, PGC_SUSET, 0, NULL, NULL, NULL);
	DefineCustomEnumVariable("converge.ddl_consistency",
							 "Sets the number of nodes that must take part in a migration.",
							 "With \"one\", a migration goes on without the nodes that do not answer. "
							 "With \"auto\" it does too, unless their rows could go wrong.",
							 &cvg_ddl_level, CVG_DDL_AUTO, ddl_levels, PGC_USERSET, 0,
							 NULL, NULL, NULL);
	DefineCustomEnumVariable("converge.default_state",
							 "Sets where converge.replicate() stores row states by default.",
							 "\"column\" adds a column to the table. \"outside\" uses converge.states and adds no column.",
							 &cvg_default_state, CVG_STATES_IN_COLUMN, locations, PGC_USERSET, 0, NULL, NULL, NULL);
	DefineCustomIntVariable("converge.id_margin",
							"Sets how many ids of each sequence a restored, promoted, or replaced node skips.",
							"At the default, the margin follows the use of each sequence, up to that number. Any other value applies to all sequences.",
							&cvg_id_margin, cvg_id_margin, 100, INT_MAX, PGC_SUSET, 0, NULL, NULL, NULL);
	DefineCustomBoolVariable("converge.legacy_literals",
							 "Reads literals of the CRDT types as releases before 0.6.0 do.",
							 "[] is then an mvreg without a value, and an unquoted NULL in a gset "
							 "is that word.",
							 &cvg_legacy_literals, false, PGC_USERSET, 0, NULL, NULL, NULL);
	DefineCustomStringVariable("converge.id_share_range",
							   "Sets the sequence offsets that the nodes of this group may use.",
							   "Groups with separate ranges generate different ids. An empty "
							   "string allows all offsets.",
							   &id_share_range_text, "", PGC_SUSET, 0, check_id_share_range,
							   NULL, NULL);
}

/* Define the settings that say what reads and commits wait for. */
static void
define_consistency_settings(void)
{
	static const struct config_enum_entry actions[] = {
		{"wait", CVG_STALENESS_WAIT, false},
		{"error", CVG_STALENESS_ERROR, false},
		{"warn", CVG_STALENESS_WARN, false},
		{NULL, 0, false}
	};

	DefineCustomIntVariable("converge.consistency_timeout",
							"Sets the maximum time that a commit or a statement waits for "
							"other nodes.",
							"On timeout, a commit reports a warning and a statement fails.",
							&cvg_consistency_timeout_ms, 1000, 1, 3600000, PGC_USERSET,
							GUC_UNIT_MS, NULL, NULL, NULL);
	DefineCustomIntVariable("converge.max_lag",
							"Sets the replication lag of a reachable node above which commits are delayed.",
							"0 disables lag control.",
							&cvg_max_lag_ms, 0, 0, INT_MAX, PGC_USERSET,
							GUC_UNIT_MS, NULL, NULL, NULL);
	DefineCustomIntVariable("converge.max_staleness",
							"Sets the maximum replication lag that a statement accepts from "
							"any other node.",
							"-1 means no limit.",
							&cvg_max_staleness_ms, -1, -1, INT_MAX, PGC_USERSET,
							GUC_UNIT_MS, NULL, assign_max_staleness, NULL);
	DefineCustomEnumVariable("converge.read_consistency",
							 "Sets the number of nodes whose committed changes a statement must see.",
							 NULL,
							 &cvg_read_level, CVG_LEVEL_ONE, read_levels, PGC_USERSET, 0,
							 NULL, assign_read_level, NULL);
	DefineCustomRealVariable("converge.read_repair_chance",
							 "Sets the fraction of rows read by store_get() that are compared with another node.",
							 "Use a value between 0.0 (never) and 1.0 (always). The comparison "
							 "runs in the background.",
							 &cvg_read_repair_chance, 0.1, 0, 1, PGC_USERSET, 0, NULL, NULL, NULL);
	DefineCustomStringVariable("converge.session_guarantees",
							   "Sets the consistency guarantees of a session that moves between nodes.",
							   "This is a list of read_your_writes, monotonic_reads, monotonic_writes, and writes_follow_reads. \"causal\" selects all of them.",
							   &guarantees_text, "", PGC_USERSET, GUC_LIST_INPUT,
							   check_guarantees, assign_guarantees, NULL);
	DefineCustomEnumVariable("converge.staleness_action",
							 "Sets the action to take when replication lag exceeds converge.max_staleness.",
							 NULL,
							 &cvg_staleness_action, CVG_STALENESS_WAIT, actions, PGC_USERSET, 0,
							 NULL, NULL, NULL);
	DefineCustomEnumVariable("converge.write_consistency",
							 "Sets the number of nodes that must confirm a transaction before "
							 "its commit returns.",
							 "A node confirms a transaction when it is applied and flushed. "
							 "\"any\" and \"one\" wait only for this node.",
							 &cvg_write_level, CVG_LEVEL_ONE, write_levels, PGC_USERSET, 0,
							 NULL, NULL, NULL);
}

void
cvg_guc_init(void)
{
	for (int i = 0; i < lengthof(integers); i++)
		DefineCustomIntVariable(integers[i].name, integers[i].what, integers[i].more, integers[i].var, *integers[i].var,
								integers[i].min, integers[i].max, PGC_SUSET, integers[i].unit, NULL, NULL, NULL);
	for (int i = 0; i < lengthof(booleans); i++)
		DefineCustomBoolVariable(booleans[i].name, booleans[i].what, booleans[i].more, booleans[i].var, *booleans[i].var,
								 booleans[i].context, 0, NULL, NULL, NULL);
	define_node_settings();
	define_schema_settings();
	define_consistency_settings();
	MarkGUCPrefixReserved("converge");
}
