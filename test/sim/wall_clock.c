/*
 * wall_clock.c: clocks jump and return, while nodes write, report, restart and are cut off.
 *
 * Nodes draw stamps by core/base/wall_clock.h.  A history is a series of episodes, in steps of one
 * second.  What must hold, by true time:
 *	- no stamp is further ahead than peers accept, so nobody is ever held back;
 *	- a write is not backdated, unless the clock was behind or the node down for very long;
 *	- after that, stamps catch up: at once with the help of a peer, and else within a bound.
 *
 * Not among the episodes is what the rules cannot know: a write after a start with a clock that is
 * less than CVG_CLOCK_DOWNTIME_US ahead, and a jump that lasts while no peer can contradict it.
 */
#include "seeds.h"

#include "core/base/wall_clock.h"

#define MAX_NODES	4
#define NEPISODES	8

#define SECOND		INT64CONST(1000000)
#define HOUR		(3600 * SECOND)
#define DAY			(24 * HOUR)
#define SKEW		(60 * SECOND)
#define DOUBT_STEPS	((int) (CVG_CLOCK_DOUBT_US / SECOND))

typedef struct Node
{
	int64		error;			/* of its wall clock */
	int64		booted_at;
	CvgWallClock clock;
	CvgStamp	last;			/* survives a restart, as the ceiling */
	CvgStamp	peers_stamp;
	bool		writes;
	bool		may_lag;
} Node;

static CvgStamp now;
static Node nodes[MAX_NODES];
static int	nnodes;
static bool connected;

static CvgClockReading
reading(const Node *node)
{
	return (CvgClockReading) {now + node->error, now - node->booted_at, node->last, SKEW};
}

static CvgStamp
draw(Node *node, bool for_write)
{
	CvgClockReading r = reading(node);
	CvgStamp	time = cvg_wall_is_near(r.wall, r.last, SKEW) ? r.wall :
		cvg_wall_time(&node->clock, &r, for_write);

	node->last = cvg_hlc_next(node->last, time);
	if (node->last > now + SKEW)
		fail("a stamp is " INT64_FORMAT " s ahead", (node->last - now) / SECOND);
	if (for_write && !node->may_lag && node->last < now - SKEW)
		fail("a write is backdated by " INT64_FORMAT " s", (now - node->last) / SECOND);
	return node->last;
}

/* An answer of a peer, with its time and its report. */
static void
hear(Node *node, Node *peer)
{
	CvgClockReading r = reading(node);

	cvg_wall_heard(&node->clock, &r, now + peer->error);
	node->peers_stamp = Max(node->peers_stamp, draw(peer, false));
}

static void
run(int steps)
{
	for (int step = 0; step < steps && !has_failed(); step++)
	{
		now += SECOND;
		for (Node *node = nodes; node < nodes + nnodes; node++)
		{
			CvgClockReading r;

			if (node->writes && below(3) == 0)
				(void) draw(node, true);
			for (Node *peer = nodes; peer < nodes + nnodes && connected; peer++)
			{
				if (peer != node)
					hear(node, peer);
			}
			r = reading(node);
			cvg_wall_check(&node->clock, &r, node->peers_stamp, false);
			(void) draw(node, false);
		}
	}
}

static void
restart(Node *node)
{
	node->clock = (CvgWallClock) {0};
	node->peers_stamp = 0;
	node->booted_at = now - SECOND;
}

/* All clocks are right again; stamps have so long to follow. */
static void
recover(int steps)
{
	for (int i = 0; i < nnodes; i++)
		nodes[i].error = 0;
	run(steps);
	for (int i = 0; i < nnodes; i++)
	{
		if (nodes[i].last < now - SKEW)
			fail("stamps do not follow a clock that is right");
		nodes[i].may_lag = false;
		nodes[i].writes = below(4) > 0;
	}
}

static int64
some_error(void)
{
	static const int64 errors[] = {5 * SKEW, HOUR, 20 * DAY, 365 * DAY, 3650 * DAY};

	return errors[below(lengthof(errors))];
}

static void
episode(void)
{
	Node	   *node = &nodes[below(nnodes)];
	int64		error = some_error();
	int			brief = 1 + below(DOUBT_STEPS - 10);

	connected = below(3) > 0;
	switch (below(6))
	{
		case 0:					/* one clock jumps ahead, for long if others can say so */
			node->error = error;
			run(connected ? below(4 * DOUBT_STEPS) : brief);
			recover(2);
			break;
		case 1:					/* all do, as by a bad time server */
			for (int i = 0; i < nnodes; i++)
				nodes[i].error = error;
			run(brief);
			recover(2);
			break;
		case 2:					/* a node starts with a clock that is ahead */
			restart(node);
			node->error = error;
			node->writes &= error > CVG_CLOCK_DOWNTIME_US;
			run(connected ? below(4 * DOUBT_STEPS) : brief);
			recover(2);
			break;
		case 3:					/* all were down */
			now += error;
			for (int i = 0; i < nnodes; i++)
			{
				restart(&nodes[i]);
				nodes[i].may_lag = error > CVG_CLOCK_DOWNTIME_US;
			}
			recover(connected ? 2 : DOUBT_STEPS + 5);
			break;
		case 4:					/* a clock is behind, and is corrected */
			node->error = -error;
			node->may_lag = true;
			run(below(4 * DOUBT_STEPS));
			recover(connected ? 2 : DOUBT_STEPS + 5);
			break;
		case 5:					/* a correction that is not believed yet, and then a jump */
			connected = false;
			node->error = -HOUR;
			node->may_lag = true;
			run(2 * DOUBT_STEPS);
			node->error = 0;
			run(brief);
			node->error = error;
			run(DOUBT_STEPS - 10);
			recover(DOUBT_STEPS + 5);
			break;
	}
}

void
run_history(void)
{
	now = 10000 * DAY;
	nnodes = 2 + below(MAX_NODES - 1);
	for (int i = 0; i < nnodes; i++)
	{
		nodes[i] = (Node) {.last = now};
		restart(&nodes[i]);
	}
	connected = true;
	recover(2);
	for (int i = 0; i < NEPISODES; i++)
		episode();
}
