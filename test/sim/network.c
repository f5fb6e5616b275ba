/*
 * network.c: a model of a group whose nodes choose their links; see network.h.
 */
#include "network.h"

/* In ticks: a connection that is not answered, a link that has gone silent, a silent member. */
#define TIMEOUT		(5 * TICKS)
#define DEAD		(4 * TICKS)
#define SILENT		(6 * TICKS)

/* In ticks: the longest pause between attempts, and for how long a failure is remembered. */
#define MAX_PAUSE	(30 * TICKS)
#define REMEMBERED	(60 * TICKS)

/* The remarks of so many ticks are kept.  A report that is older is of a silent member. */
#define HISTORY		128

Network		net;

static uint8 history[HISTORY][NET_NODES][NET_NODES];
static bool was_stuck[HISTORY][NET_NODES];

void
net_begin(int n, int fanout)
{
	memset(net.nodes, 0, n * sizeof(NetNode));
	net.n = n;
	net.tick = HISTORY;
	net.opened = 0;
	for (int i = 0; i < n; i++)
	{
		net.nodes[i].hash = (uint64) below(1 << 30) << 32 | (uint64) below(1 << 30);
		net.nodes[i].fanout = fanout;
		for (int j = 0; j < n; j++)
			net.nodes[i].links[j].is_listed = i != j;
	}
}

void
net_stop(int i)
{
	NetNode    *node = &net.nodes[i];

	node->is_up = false;
	node->visited_at = 0;
	memset(node->made, 0, sizeof(node->made));
	memset(node->arrived, 0, sizeof(node->arrived));
	for (NetLink *link = node->links; link < node->links + net.n; link++)
		*link = (NetLink) {link->is_listed, link->is_blocked, link->is_far};
}

void
net_start(int i)
{
	net_stop(i);
	net.nodes[i].is_up = true;
}

/* Do messages flow over the link of node i with node j? */
static bool
flows(int i, int j)
{
	const NetLink *link = &net.nodes[i].links[j];

	return link->works && !link->is_blocked && net.nodes[j].is_up;
}

/* Which node is number k on the map of node i?  That map begins with i. */
static int
node_at(int i, int k)
{
	return (i + k) % net.n;
}

static CvgOwnLink
state_of(const NetLink *link)
{
	if (!link->is_listed)
		return CVG_OWN_LINK_BARRED;
	if (link->works)
		return CVG_OWN_LINK_WORKS;
	return link->failures > 0 && net.tick - link->failed_at < REMEMBERED ? CVG_OWN_LINK_FAILED :
		CVG_OWN_LINK_IDLE;
}

static int
remark_about(int i, int j)
{
	const NetLink *link = &net.nodes[i].links[j];

	return (link->works ? CVG_REMARK_PULLS : 0) | link->choice.remark;
}

/* Return the map that node i has.  It is valid until the next call. */
static CvgLinkMap
map_of(int i)
{
	static CvgMapNode nodes[NET_NODES];
	static uint8 remarks[NET_NODES * NET_NODES];
	const NetNode *self = &net.nodes[i];

	for (int k = 0; k < net.n; k++)
	{
		int			j = node_at(i, k);
		const NetLink *link = &self->links[j];
		const uint8 *said = history[self->made[j] % HISTORY][j];

		nodes[k] = (CvgMapNode) {net.nodes[j].hash,
								net.nodes[j].datacenter,
								k == 0 ||
									(net.tick - self->arrived[j] < SILENT &&
									 net.tick - self->made[j] < HISTORY),
								state_of(link),
								link->is_measured && !link->is_far,
								net.tick >= link->retry_at,
								link->choice,
								was_stuck[self->made[j] % HISTORY][j]};
		memcpy(&remarks[k * net.n], said + i, net.n - i);
		memcpy(&remarks[k * net.n + net.n - i], said, i);
	}
	for (int k = 0; k < net.n; k++)
		remarks[k] = (uint8) remark_about(i, node_at(i, k));
	return (CvgLinkMap) {net.n, nodes, remarks, net.tick * HEARTBEAT_US / TICKS, HEARTBEAT_US,
						 (uint32) below(1 << 30)};
}

/* Do what the manager of node i does. */
static void
decide(int i)
{
	NetNode    *self = &net.nodes[i];
	CvgLinkMap	map = map_of(i);
	int			peers = 0;
	int			stalled = self->stalled_at != 0 ? net.tick - self->stalled_at : 0;
	int			fanout;

	self->is_stuck = cvg_fanout_is_stuck(&self->stuck_until, stalled * HEARTBEAT_US / TICKS,
										 map.now, HEARTBEAT_US);
	for (int j = 0; j < net.n; j++)
		peers += self->links[j].is_listed;
	fanout = cvg_fanout_of(self->fanout, peers);
	if (fanout != CVG_FANOUT_ALL)
		cvg_fanout_choose(&map, fanout, &self->visited_at);
	for (int k = 1; k < net.n; k++)
	{
		NetLink    *link = &self->links[node_at(i, k)];

		link->choice = fanout != CVG_FANOUT_ALL ? map.nodes[k].choice :
			(CvgLinkChoice) {link->is_listed, link->is_listed ? CVG_REMARK_CHOSEN : 0};
	}
}

static void
note_failure(NetLink *link)
{
	link->works = false;
	link->due = 0;
	link->failures++;
	link->failed_at = net.tick;
	link->retry_at = net.tick + 1 + below(Min(1 << Min(link->failures, 10), MAX_PAUSE));
}

/* Do what the receiver of node i for node j does. */
static void
tend_link(int i, int j)
{
	NetLink    *link = &net.nodes[i].links[j];
	bool		reaches = net.nodes[j].is_up && !link->is_blocked;

	if (!link->choice.wanted || (link->works && reaches))
	{
		link->works &= link->choice.wanted;
		link->due = 0;
	}
	else if (link->due == 0 && net.tick >= link->retry_at)
		link->due = net.tick + (!link->is_blocked ? 1 + below(2) : link->works ? DEAD : TIMEOUT);
	else if (link->due != 0 && net.tick >= link->due && !reaches)
		note_failure(link);
	else if (link->due != 0 && net.tick >= link->due)
	{
		link->works = link->is_measured = true;
		link->due = link->failures = 0;
		net.opened++;

		/* a greeting ends the peer's pause */
		net.nodes[j].links[i].retry_at = 0;
	}
}

/* Pass the reports that a node had at the start of the tick on to another. */
static void
pass_on(const int *made, NetNode *to)
{
	for (int k = 0; k < net.n; k++)
	{
		if (made[k] <= to->made[k])
			continue;
		to->made[k] = made[k];
		to->arrived[k] = net.tick;
	}
}

static void
exchange_reports(void)
{
	static int	made[NET_NODES][NET_NODES];

	for (int i = 0; i < net.n; i++)
	{
		for (int j = 0; j < net.n; j++)
			history[net.tick % HISTORY][i][j] = (uint8) remark_about(i, j);
		was_stuck[net.tick % HISTORY][i] = net.nodes[i].is_stuck;
		net.nodes[i].made[i] = net.tick;
		memcpy(made[i], net.nodes[i].made, sizeof(int) * net.n);
	}
	for (int i = 0; i < net.n; i++)
	{
		for (int j = 0; j < net.n; j++)
		{
			if ((i + j + net.tick) % TICKS != 0 || !flows(i, j))
				continue;
			pass_on(made[i], &net.nodes[j]);
			pass_on(made[j], &net.nodes[i]);
		}
	}
}

void
net_run(int heartbeats)
{
	for (int t = 0; t < heartbeats * TICKS; t++)
	{
		net.tick++;
		for (int i = 0; i < net.n; i++)
		{
			if (!net.nodes[i].is_up)
				continue;
			decide(i);
			for (int j = 0; j < net.n; j++)
				tend_link(i, j);
		}
		exchange_reports();
	}
}

void
net_hops(int i, int *hops)
{
	int			queue[NET_NODES] = {i};
	int			n = 1;

	for (int j = 0; j < net.n; j++)
		hops[j] = j == i ? 0 : -1;
	for (int next = 0; next < n; next++)
	{
		if (next > 0 && net.nodes[queue[next]].stalled_at != 0)
			continue;
		for (int j = 0; j < net.n; j++)
		{
			if (hops[j] >= 0 || !flows(queue[next], j))
				continue;
			hops[j] = hops[queue[next]] + 1;
			queue[n++] = j;
		}
	}
}

void
net_routes(int i, int *via)
{
	CvgLinkMap	map = map_of(i);
	int			found[NET_NODES];

	cvg_fanout_routes(&map, found);
	for (int k = 0; k < net.n; k++)
		via[node_at(i, k)] = found[k] < 0 ? -1 : node_at(i, found[k]);
}

int
net_links(int i)
{
	int			n = 0;

	for (int j = 0; j < net.n; j++)
		n += flows(i, j);
	return n;
}
