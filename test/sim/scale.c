/*
 * scale.c: links, hops and idle bytes in groups that are too large for "make bench-nodes".
 *
 * The nodes choose their links as servers do (network.h).  Then one link carries the heartbeats of
 * an idle minute: its heads have the sender's report and those that it passes on, in the brief form
 * and compressed, and each is answered by a request.  The minute has what changes in an idle group:
 * every report's generation and age, and each member's horizon once.  It also has the exchange of
 * the nodes' releases.
 */
#include "network.h"

#include "core/base/compress.h"
#include "core/log/brief.h"

#define MINUTE		60
#define SETTLING	15			/* heartbeats for the links to be chosen */
#define EPOCH		INT64CONST(850000000000000)

/*
 * What PostgreSQL's protocol adds to a call of converge.stream() and its one row
 * (node/peer/traffic.c).
 */
#define FRAMING		(44 + 15 + 57 + 11)

static char names[NET_NODES][8];

static void *
allocate(size_t size)
{
	return palloc(size);
}

/* The horizon of a node at a second.  It moves once a minute, and each node's at another time. */
static CvgStamp
horizon_at(int node, int second)
{
	int			moved = node * 37 % MINUTE;

	return EPOCH + ((second + MINUTE - moved) / MINUTE * MINUTE + moved) * HEARTBEAT_US +
		(int64) (net.nodes[node].hash % HEARTBEAT_US);
}

static CvgSlice
make_clock(CvgClockEntry *entries, int n)
{
	CvgBuf		out = cvg_new_buf();

	(void) cvg_vclock_from_entries(entries, n, &out);
	return cvg_buf_slice(&out);
}

/* Return the report that a node made at a second; hops[] are its distances from the others. */
static CvgReport
report_at(int node, int second, const int *hops)
{
	static char ids[NET_NODES][CVG_MAX_REPLICA_ID + 1];
	CvgClockEntry progress[NET_NODES];
	CvgClockEntry horizon[2 * NET_NODES];
	CvgReport	report = {cvg_slice_cstring(names[node]), cvg_slice_cstring(names[node])};
	int			n = 0;

	for (int j = 0; j < net.n; j++)
	{
		CvgSlice	name = cvg_slice_cstring(names[j]);
		CvgStamp	stamp = horizon_at(j, second - hops[j] / 2);
		CvgStamp	sampled = horizon_at(j, second - (second + node) % MINUTE - hops[j] / 2);

		progress[j] = (CvgClockEntry) {name, 1};
		horizon[n++] = (CvgClockEntry) {name, j == node ? stamp :
										cvg_gossip_horizon(stamp, sampled, 0, net.n, HEARTBEAT_US)};
		if (hops[j] <= 1)
			horizon[n++] = (CvgClockEntry) {cvg_remark_id(name, ids[j]), j == node ? 5 : 15};
	}
	report.generation = horizon_at(node, second) + second * 2 * net_links(node) + below(3);
	report.last_seq = 1;
	report.progress = make_clock(progress, net.n);
	report.horizon = make_clock(horizon, n);
	report.dated = true;
	return report;
}

/* Return the bytes of a call of converge.versions(), in which both ends list all nodes. */
static size_t
bytes_of_versions(void)
{
	CvgRuns		runs[NET_NODES];
	CvgBuf		list = cvg_new_buf();

	for (int i = 0; i < net.n; i++)
		runs[i] = (CvgRuns) {cvg_slice_cstring(names[i]), cvg_release_parse("0.8.0"), EPOCH};
	cvg_versions_encode(runs, net.n, &list);
	return FRAMING + 2 * list.len;
}

/* Return the bytes a second on the link over which node "to" pulls from node "from". */
static double
idle_bytes(int to, int from, int (*hops)[NET_NODES])
{
	CvgBriefs	requests = {allocate};
	CvgBriefs	heads = {allocate};
	CvgCompressor compressor = {0};
	CvgBuf		message = cvg_new_buf();
	CvgBuf		frame = cvg_new_buf();
	size_t		bytes = bytes_of_versions();

	for (int second = MINUTE - 1; second < 2 * MINUTE; second++)
	{
		CvgReport	reports[NET_NODES];
		CvgReport	own = report_at(to, second, hops[to]);
		CvgRequest	req = {.replica_id = own.replica_id,.progress = own.progress,.heard = second,
		.nreports = 1,.reports = &own};
		CvgHead		head = {EPOCH + second * HEARTBEAT_US + below(1000),.reports = reports};

		for (int k = 0; k < net.n; k++)
		{
			int			j = (from + k) % net.n;

			/* of two nodes that are equally far from the member, each may be the first to tell */
			CvgRecipient recipient = {hops[to][j] == 1 ? CVG_REMARK_HEARS : 0,
									  hops[to][j] < hops[from][j]};

			if (k > 0 && (j == to || !cvg_gossip_is_needed(&own, &recipient, false)))
				continue;
			reports[head.nreports] = report_at(j, second - hops[from][j] / 2, hops[j]);
			reports[head.nreports++].made = HEARTBEAT_US - hops[from][j] * HEARTBEAT_US / 2 +
				below(10000);
		}
		head.progress = reports[0].progress;
		cvg_buf_reset(&message);
		cvg_buf_reset(&frame);
		cvg_brief_head_encode(&heads, &head, &message);
		(void) cvg_compress(&compressor, cvg_buf_slice(&message), &frame);
		cvg_brief_request_encode(&requests, &req, &frame);

		/* the first message of a connection has everything */
		bytes += second >= MINUTE ? FRAMING + frame.len : 0;
	}
	cvg_briefs_reset(&requests);
	cvg_briefs_reset(&heads);
	cvg_compressor_free(&compressor);
	return (double) bytes / MINUTE;
}

static void
measure(int n)
{
	static int	hops[NET_NODES][NET_NODES];
	int			links = 0;
	int			most_links = 0;
	int			most_hops = 0;
	int			peer = 0;

	net_begin(n, CVG_FANOUT_AUTO);
	for (int i = 0; i < n; i++)
	{
		snprintf(names[i], sizeof(names[i]), "n%d", i + 1);
		net.nodes[i].is_up = true;
	}
	net_run(SETTLING);
	for (int i = 0; i < n; i++)
	{
		net_hops(i, hops[i]);
		links += net_links(i);
		most_links = Max(most_links, net_links(i));
		for (int j = 0; j < n; j++)
			most_hops = Max(most_hops, hops[i][j]);
		peer = hops[0][i] == 1 ? i : peer;
	}
	printf("| %d | %.1f (%d) | %.0f | %d |\n", n, (double) links / n, most_links,
		   2.0 * links / n * idle_bytes(0, peer, hops), most_hops);
}

/* Print the table of docs/development/scale.md. */
void
run_history(void)
{
	printf("| nodes | links | idle bytes a second | most hops |\n| ---: | ---: | ---: | ---: |\n");
	measure(128);
	measure(NET_NODES);
}
