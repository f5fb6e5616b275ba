/*-------------------------------------------------------------------------
 *
 * quorum.h
 *	  How many nodes a consistency level needs, and which.
 *
 * The voters are this node and all members that are not forgotten, whether in touch
 * or not: two nodes that cannot hear each other must not both be a majority.  The
 * administrator's list assigns them to datacenters; those that it omits share one.
 *
 * A read sees every confirmed commit if the nodes of their two levels overlap: quorum and quorum,
 * each_quorum and local_quorum (of any datacenter), or all and any other.
 *
 * Level "adaptive" means quorum as long as that works.  It falls back to one when, of the last 200
 * waits, one in ten failed or more than one in a hundred took over 100 ms.  One commit in fifty
 * then still waits, as a probe.  It returns to quorum when fewer than one in a hundred fail, and as
 * few take over 20 ms.  Changes are at least ten seconds apart, and each one restarts the count.  A
 * share is judged only once there are enough waits to measure it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_QUORUM_H
#define CVG_CORE_MEMBERS_QUORUM_H

#include "core/base/base.h"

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

/* This node comes first. */
typedef struct CvgVoter
{
	int			datacenter;		/* any number, equal within a datacenter */
	bool		has;			/* has the commit, or has answered */
} CvgVoter;

/* Do the voters that have it reach the level? */
extern bool cvg_level_reached(CvgLevel level, const CvgVoter *voters, int nvoters);

/*
 * Does a member count as having our entry "seq"?  "reported" is its progress of our replica id.
 *
 * That number alone is not enough.  After the machine was restored from a snapshot, it may stand
 * for entries that this node has lost, and whose seqs it has used again.  So some peer must have
 * acknowledged the entry, or a later one, with the commit stamp that it has here: "verified" is the
 * highest such seq.  And nobody counts once a loss is known ("claimed", see incarnation.h).
 *
 * A member with lost entries can still be counted beside one that has the new ones, until it
 * requests entries from this node.
 */
extern bool cvg_has_acknowledged(int64 seq, int64 reported, int64 verified, int64 claimed);

/* Could the level be reached by so many voters? */
extern bool cvg_level_possible(CvgLevel level, int nvoters);

/*
 * Do they suffice, if only the nodes that answer for a key count?  This node need not be among
 * them. datacenter: this node's, for local_quorum; if none of them is there, more than half of all
 * are needed.  Level "any" is always reached, because this node has the write.
 */
extern bool cvg_level_reached_by(CvgLevel level, const CvgVoter *voters, int nvoters,
								 int datacenter);

/* ---- level "adaptive" ---- */

#define CVG_ADAPTIVE_WAITS	200

typedef enum CvgAdaptiveChange
{
	CVG_ADAPTIVE_STAYS = 0,
	CVG_ADAPTIVE_FAILING,		/* to one: too many waits failed */
	CVG_ADAPTIVE_SLOW,			/* to one: too many took too long */
	CVG_ADAPTIVE_BACK,			/* to quorum */
	CVG_ADAPTIVE_CHANGES
} CvgAdaptiveChange;

typedef struct CvgAdaptive
{
	bool		one;			/* else quorum */
	int64		changed_at;		/* microseconds */
	int			unmeasured;		/* commits in a row that did not wait */
	int			nwaits;
	int			next;
	int32		waits_us[CVG_ADAPTIVE_WAITS];	/* the last ones; -1: failed */
	int64		changes[CVG_ADAPTIVE_CHANGES];	/* how often for which reason */
} CvgAdaptive;

/* Should the next commit wait for a quorum? */
extern bool cvg_adaptive_waits(CvgAdaptive *a);

/* Record a wait, and return the change of level that it causes, if any. */
extern CvgAdaptiveChange cvg_adaptive_add(CvgAdaptive *a, int64 us, bool failed, int64 now);

/* ---- where nodes are ---- */

#define CVG_MAX_PLACES	128

typedef struct CvgPlace
{
	char		node[CVG_MAX_REPLICA_ID + 1];
	char		datacenter[CVG_MAX_REPLICA_ID + 1];
	char		rack[CVG_MAX_REPLICA_ID + 1];	/* "" if not given */
} CvgPlace;

typedef struct CvgTopology
{
	int			nplaces;
	CvgPlace	places[CVG_MAX_PLACES];
} CvgTopology;

/*
 * From "node=datacenter:rack, node=datacenter, ...".  Spaces and quotes around a name
 * mean nothing.  CVG_E_SYNTAX, CVG_E_BAD_ID, CVG_E_DUPLICATE (of a node) or
 * CVG_E_LIMIT with the offset at which it was noticed.
 */
extern CvgStatus cvg_topology_parse(const char *text, CvgTopology *topology, CvgError *err);

/* A number for the datacenter of a node: 0 for all that are not named. */
extern int	cvg_topology_datacenter(const CvgTopology *topology, const char *node);

#endif							/* CVG_CORE_MEMBERS_QUORUM_H */
