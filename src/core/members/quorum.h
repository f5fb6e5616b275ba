/*-------------------------------------------------------------------------
 *
 * quorum.h
 *	  Deciding whether enough nodes have a commit, or have answered, for a consistency level.
 *
 * Commits (storage/log/commit_wait.c), reads and DDL wait until their level is reached.  This file
 * also parses the setting that says which node is in which datacenter.
 *
 * The *voters* are this node and all members that have not been removed, reachable or not: two
 * nodes that cannot reach each other must not both be a majority.  The administrator assigns voters
 * to datacenters; those that are not listed count as one datacenter.
 *
 * A read sees every confirmed commit if the nodes of their two levels overlap: quorum and quorum,
 * each_quorum and local_quorum (of any datacenter), or all and any other.
 *
 * Level "adaptive" means quorum as long as that works.  It falls back to level one when, of the
 * last 200 waits, one in ten failed or more than one in a hundred took over 100 ms.  One commit in
 * fifty then still waits, as a probe.  It returns to quorum when fewer than one in a hundred fail,
 * and as few take over 20 ms.  Changes are at least ten seconds apart, and each one restarts the
 * count.  A rate is judged only once there are enough waits to measure it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_QUORUM_H
#define CVG_CORE_MEMBERS_QUORUM_H

#include "core/base/base.h"

/* A consistency level: which nodes must have a commit, or answer a read. */
typedef enum CvgLevel
{
	CVG_LEVEL_ANY,				/* like one: the node that takes a write has it */
	CVG_LEVEL_ONE,				/* this node */
	CVG_LEVEL_TWO,
	CVG_LEVEL_THREE,
	CVG_LEVEL_QUORUM,			/* more than half of all */
	CVG_LEVEL_LOCAL_QUORUM,		/* more than half of this node's datacenter */
	CVG_LEVEL_EACH_QUORUM,		/* more than half of each datacenter */
	CVG_LEVEL_ALL,
	CVG_LEVEL_ADAPTIVE,			/* quorum or one; must be resolved before the functions below are
								 * called */
	CVG_NUM_LEVELS
} CvgLevel;

/* A node that counts for a level. */
typedef struct CvgVoter
{
	int			datacenter;		/* any number, equal within a datacenter */
	bool		has;			/* has the commit, or has answered */
} CvgVoter;

/* Do the voters whose "has" is set satisfy the level?  voters[0] must be this node. */
extern bool cvg_level_reached(CvgLevel level, const CvgVoter *voters, int nvoters);

/*
 * Does a member count as having our transaction with the number "seq"?  "reported" is the last of
 * our seqs that it has reported as applied.
 *
 * That number alone is not enough.  After this machine was restored from a snapshot, it may stand
 * for transactions that this node has lost, and whose seqs it has used again.  So some peer must
 * have acknowledged this transaction, or a later one, with the commit timestamp that it has here:
 * "verified" is the highest such seq.  And no member counts once such a loss is known, which is
 * when "lost_seq" is not 0: that is the first seq under which a peer has a transaction of ours that
 * we lack.
 *
 * A member with lost transactions can still be counted beside one that has the new ones, until it
 * requests transactions from this node.
 */
extern bool cvg_has_acknowledged(int64 seq, int64 reported, int64 verified, int64 lost_seq);

/* Can a group of nvoters nodes ever reach the level? */
extern bool cvg_level_possible(CvgLevel level, int nvoters);

/*
 * Is the level reached if only the owners of a key, the nodes that hashing assigns to it in a
 * key-value store (ring.h), are voters?  This node need not be one of them.
 *
 * "datacenter" is this node's, for local_quorum.  If no owner is in it, more than half of all
 * owners are needed.  Level "any" is always reached, because this node has the write.
 */
extern bool cvg_level_reached_by(CvgLevel level, const CvgVoter *voters, int nvoters,
								 int datacenter);

/* ---- level "adaptive" ---- */

#define CVG_ADAPTIVE_WAITS	200

/* How level "adaptive" changes after a wait, and why. */
typedef enum CvgAdaptiveChange
{
	CVG_ADAPTIVE_STAYS = 0,
	CVG_ADAPTIVE_FAILING,		/* to one: too many waits failed */
	CVG_ADAPTIVE_SLOW,			/* to one: too many took too long */
	CVG_ADAPTIVE_BACK,			/* to quorum */
	CVG_ADAPTIVE_CHANGES
} CvgAdaptiveChange;

/* The state of level "adaptive".  It starts as zeroes. */
typedef struct CvgAdaptive
{
	bool		one;			/* does it mean level one now, and not quorum? */
	int64		changed_at;		/* time of the last change, in microseconds */
	int			unmeasured;		/* commits in a row that did not wait */
	int			nwaits;			/* used elements of waits_us */
	int			next;			/* the element to overwrite next */
	int32		waits_us[CVG_ADAPTIVE_WAITS];	/* ring of the last waits; -1: failed */
	int64		changes[CVG_ADAPTIVE_CHANGES];	/* number of changes, by reason */
} CvgAdaptive;

/*
 * Should the next commit wait for a quorum?  Call once per commit: this counts toward the next
 * probe.
 */
extern bool cvg_adaptive_next_waits(CvgAdaptive *a);

/* Record a wait of "us" microseconds, change the level if that is due, and return the change. */
extern CvgAdaptiveChange cvg_adaptive_add(CvgAdaptive *a, int64 us, bool failed, int64 now);

/* ---- where nodes are ---- */

#define CVG_MAX_LOCATIONS	256

/* The location of one node. */
typedef struct CvgNodeLocation
{
	char		node[CVG_MAX_REPLICA_ID + 1];
	char		datacenter[CVG_MAX_REPLICA_ID + 1];
	char		rack[CVG_MAX_REPLICA_ID + 1];	/* "" if not given */
} CvgNodeLocation;

/* The locations of all nodes that the administrator has listed. */
typedef struct CvgTopology
{
	int			nlocations;
	CvgNodeLocation locations[CVG_MAX_LOCATIONS];
} CvgTopology;

/*
 * Parse a list such as "node=datacenter:rack, node=datacenter" into *topology.  Spaces and quotes
 * around a name are ignored.  Returns CVG_E_SYNTAX, CVG_E_BAD_ID, CVG_E_DUPLICATE (for a node) or
 * CVG_E_LIMIT on failure, with the offset in *err.
 */
extern CvgStatus cvg_topology_parse(const char *text, CvgTopology *topology, CvgError *err);

/* Return a number that identifies a node's datacenter, or 0 if the node is not listed. */
extern int	cvg_topology_datacenter(const CvgTopology *topology, const char *node);

#endif							/* CVG_CORE_MEMBERS_QUORUM_H */
