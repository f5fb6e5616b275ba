/*-------------------------------------------------------------------------
 *
 * gossip.h
 *	  What a report says about its node's links and waits, and when reports are passed on.
 *
 * Every message begins with its sender's own report.  The reports of other members follow once in a
 * heartbeat, and not to a node that hears from the member itself, or has sent us that very report.
 * While somebody *waits* for reports, as for a consistency level or a migration, they follow more
 * often, and what the waiter needs is passed on at once.  Only what has changed in a report travels
 * (core/log/brief.h).
 *
 * A hub tells each shop about all others, so its work grows with the square of their number.  A
 * node with many links therefore passes on less often what nobody waits for.  It does so only to
 * nodes with few links, so that the delays of two hubs do not add up.  One shop's wait does
 * not hurry the others either.  Those are *onlookers*: between their turns they get only the
 * reports of members that wait, or that have *announced* something for all to know at once.
 *
 * A node that passes on a report also says when it was made.  So an idle group knows how stale each
 * member's data is without echoes (heard.h), which change every report every second.
 *
 * *Remarks* are entries in the horizon clock of a report, under "~", a node's name, and "~".  The
 * remark about another node describes the links with it, and the one about the reporter is its
 * *status*.  A status of 0 means that no report has arrived.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_GOSSIP_H
#define CVG_CORE_MEMBERS_GOSSIP_H

#include "core/log/wire.h"

/* Bits of the remark about another node. */
#define CVG_REMARK_HEARS	0x01	/* the reporter gets reports from that node itself */
#define CVG_REMARK_PULLS	0x02	/* and has a link that brings its changes */
#define CVG_REMARK_KEEPS	0x04	/* it wants that link, and one back (fanout.h) */
#define CVG_REMARK_CHOSEN	0x08	/* it wants the link whatever other links there are */
#define CVG_REMARK_REFUSED	0x10	/* that node is a branch, and it refuses an entry of it */
#define CVG_REMARK_AHEAD	0x20	/* it does not serve that branch, which is ahead */
#define CVG_REMARK_HAS_PAST 0x40	/* that node is behind, but has again all that it had
									 * written or acknowledged under its former replica ids */

/* Bits of the status.  Nodes pass on bits that they do not know, so one can be added freely. */
#define CVG_STATUS_KNOWN	0x01	/* always set */
#define CVG_STATUS_WAITS	0x02	/* a session waits for reports that others have to pass on */
#define CVG_STATUS_REFRESHES 0x04	/* it may have applied a REFRESH that it has yet to run */
#define CVG_STATUS_CHOOSES	0x08	/* it has a fan-out, so it is not linked with every peer */
#define CVG_STATUS_CALLS	0x10	/* its inbound peers are to offer connections
									 * (node/peer/inbound.c) */
#define CVG_STATUS_WATCHES	0x20	/* its commits are throttled by how far the members are */
#define CVG_STATUS_FIT		0x40	/* it is ready for clients, and not outvoted */
#define CVG_STATUS_STUCK	0x80	/* lately it could not apply what it got (fanout.h) */
#define CVG_STATUS_BRANCH	0x100	/* it is a branch; whoever passes on its report adds this */
#define CVG_STATUS_ASIDE	0x200	/* it counts for no side of a split network (sides.h) */
#define CVG_STATUS_BEHIND	0x400	/* it was restored or promoted, and its writers wait */
#define CVG_STATUS_KNOWS_LEAD 0x800 /* it is a member, and has read who is appointed */
#define CVG_STATUS_FAILOVER 0x1000	/* the appointment in its report has failover */
#define CVG_STATUS_LEADS	0x2000	/* it is the leader, and serves */

/*
 * The appointment that the reporter has applied (core/leader/appointment.h) takes two entries of
 * the horizon clock.  This id has its time; followed by the leader's name, it has its term.
 * Neither is an echo or a remark, since no node has "~" in its name.
 */
#define CVG_APPOINTMENT_ID	"~l~~"

/* Return the id of the remark about a node.  The buffer must have room for a replica id. */
static inline CvgSlice
cvg_remark_id(CvgSlice node_name, char *buffer)
{
	size_t		len = Min(node_name.len, CVG_MAX_REPLICA_ID - 2);

	buffer[0] = buffer[len + 1] = '~';
	memcpy(buffer + 1, node_name.data, len);
	return cvg_slice(buffer, len + 2);
}

/* Return the name of the node that this id of a horizon clock is a remark about; else nothing. */
static inline CvgSlice
cvg_remark_node(CvgSlice id)
{
	return id.len > 2 && id.data[0] == '~' && id.data[1] != '~' && id.data[id.len - 1] == '~' ?
		cvg_slice(id.data + 1, id.len - 2) : cvg_slice(NULL, 0);
}

/* The least time between two messages that pass on reports, unless those are urgent. */
#define CVG_PASS_ON_US		INT64CONST(200000)

/* The most time between them that many links can cause.  No member may seem silent for that. */
#define CVG_SLOWEST_PASS_US INT64CONST(3000000)

/* A node with at least so many links has many. */
#define CVG_MANY_LINKS		32

/* Return by what factor a node with so many links slows what nobody waits for. */
static inline int
cvg_gossip_slowdown(int links)
{
	return 1 + links / CVG_MANY_LINKS;
}

/* The occasion on which reports might be passed on.  Times are in microseconds. */
typedef struct CvgOccasion
{
	bool		urgent;			/* there is something that the recipient must be told at once */
	bool		awaited;		/* this node or a member waits for reports */
	bool		involved;		/* the recipient waits itself, or what is urgent is meant for it */
	bool		served;			/* this is a request to a node that gets our answers, too */
	int64		since;			/* the time since reports were last passed on */
	int64		heartbeat;
	int			links;			/* of this node; 0 if the recipient needs reports at each beat */
	int			their_links;	/* of the recipient */
} CvgOccasion;

/* Is it the recipient's turn to get the reports that nobody waits for? */
static inline bool
cvg_gossip_has_turn(const CvgOccasion *o)
{
	int64		beats = o->their_links >= CVG_MANY_LINKS ? 1 :
		Min(cvg_gossip_slowdown(o->links), Max(CVG_SLOWEST_PASS_US / Max(o->heartbeat, 1), 1));

	/* a heartbeat must not miss its turn by being a little early */
	return !o->served && o->since >= Max(beats * o->heartbeat - o->heartbeat / 4, CVG_PASS_ON_US);
}

/* Is it time to pass on the reports that are new to the recipient? */
static inline bool
cvg_gossip_is_due(const CvgOccasion *o)
{
	return o->urgent || (o->awaited && o->since >= CVG_PASS_ON_US) || cvg_gossip_has_turn(o);
}

/* Is the recipient an onlooker between its turns?  With a second link, it may serve a waiter. */
static inline bool
cvg_gossip_looks_on(const CvgOccasion *o)
{
	return o->links >= CVG_MANY_LINKS && o->their_links <= 1 && !o->involved &&
		!cvg_gossip_has_turn(o);
}

/* What is known of the node to which a member's report might be passed on. */
typedef struct CvgRecipient
{
	int			remark;			/* what it has said about that member */
	bool		sent_it;		/* it has sent us the same report */
	bool		is_new;			/* it has got none of that member on this connection */
} CvgRecipient;

/*
 * Does the recipient need a member's report from us?  It may not have noticed yet that a link is
 * dead, so what is urgent goes to it even if it hears the member.  What it has sent, it may have
 * lost in a restart.
 */
static inline bool
cvg_gossip_is_needed(const CvgReport *report, const CvgRecipient *to, bool urgent)
{
	bool		has_it = ((to->remark & CVG_REMARK_HEARS) != 0 && !urgent) ||
		(to->sent_it && !to->is_new);

	return !has_it || (report->flags & CVG_REPORT_FORGOTTEN) != 0;
}

/* In a group of up to this many nodes, horizons are reported exactly. */
#define CVG_EXACT_NODES		4

/* Return the size of the steps in which a group of so many nodes reports horizons. */
static inline int64
cvg_gossip_step(int nodes, int64 heartbeat)
{
	return Min(nodes * heartbeat, 60 * INT64CONST(1000000));
}

/*
 * Return the horizon to report for another origin, whose last entry here has the stamp "written".
 *
 * The horizon of a busy group's member moves all the time, also if it writes nothing, and would
 * change in the reports of all others.  A lower horizon promises less, and only keeps tombstones a
 * little longer.  So beyond the last entry it moves in steps of a heartbeat for each node.
 *
 * "sampled" is the horizon as it was up to a step ago.  All origins are sampled at once, so an idle
 * node's report changes once in a step, and not once for each origin.
 */
static inline CvgStamp
cvg_gossip_horizon(CvgStamp horizon, CvgStamp sampled, CvgStamp written, int nodes, int64 heartbeat)
{
	int64		step = cvg_gossip_step(nodes, heartbeat);

	if (nodes <= CVG_EXACT_NODES || horizon <= step)
		return horizon;
	return Min(horizon, Max(sampled - sampled % step, written));
}

#endif							/* CVG_CORE_MEMBERS_GOSSIP_H */
