/*
 * network.h: a model of a group whose nodes choose their links (core/members/fanout.h).  fanout.c
 * injects faults into it, and scale.c measures it.
 *
 * Time passes in ticks, two to a heartbeat.  In each tick every manager decides, links come up or
 * fail, and half of the nodes pass on the reports that they have, in both directions of each link.
 */
#ifndef CVG_SIM_NETWORK_H
#define CVG_SIM_NETWORK_H

#include "seeds.h"

#include "core/members/fanout.h"

#define NET_NODES		256
#define HEARTBEAT_US	INT64CONST(1000000)
#define TICKS			2		/* in a heartbeat */

/* One node's link with another. */
typedef struct NetLink
{
	bool		is_listed;
	bool		is_blocked;		/* packets between the two are dropped */
	bool		is_far;			/* a round trip takes long */
	bool		is_measured;	/* the node knows whether it does */
	bool		works;
	int			due;			/* the tick at which an attempt ends, or silence is noticed; or 0 */
	int			failures;
	int			failed_at;
	int			retry_at;
	CvgLinkChoice choice;
} NetLink;

typedef struct NetNode
{
	bool		is_up;
	uint64		hash;
	int			datacenter;
	int			fanout;			/* converge.fanout */
	int64		visited_at;
	int			stalled_at;		/* the tick since which it applies nothing, or 0 */
	int64		stuck_until;
	bool		is_stuck;		/* it says so in its reports */
	NetLink		links[NET_NODES];
	int			made[NET_NODES];	/* the tick of its latest report of each node; 0: none */
	int			arrived[NET_NODES]; /* and when that arrived */
} NetNode;

typedef struct Network
{
	int			n;
	int			tick;
	int			opened;			/* links that have come up so far */
	NetNode		nodes[NET_NODES];
} Network;

extern Network net;

/* Begin with n nodes that are down, list each other, and have this fan-out. */
extern void net_begin(int n, int fanout);

/* Start a node, which has forgotten all, or stop it. */
extern void net_start(int i);
extern void net_stop(int i);

extern void net_run(int heartbeats);

/* Set hops[j] to the number of links over which the changes of node j reach node i; -1: never. */
extern void net_hops(int i, int *hops);

/* Set via[j] to the node whose link node i expects to bring the changes of node j; -1: none. */
extern void net_routes(int i, int *via);

/* Return how many links of a node work. */
extern int	net_links(int i);

#endif
