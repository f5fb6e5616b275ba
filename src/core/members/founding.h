/*-------------------------------------------------------------------------
 *
 * founding.h
 *	  Deciding whether a database with converge.auto_join joins a group, founds one, or waits.
 *
 * group/setup/auto_join.c asks the other nodes and acts; test/sim/founding.c has a model.
 *
 * A database that is in no group yet is a *candidate*.  It asks the nodes that its configuration
 * lists, and the nodes that other candidates among them list, and so on.  If one of them is a
 * member of a group, it joins.  Otherwise there must be one founder at most, although lists may
 * differ, and servers start, crash and lose their disks at any time:
 *
 * - Nobody founds before all of these nodes have answered that they are candidates.  A silent node
 *   may have a group.
 * - Nobody founds unless each of them leads back to it by the lists.  One that does not would found
 *   a group without asking us.
 * - So those that could found know the same nodes, and choose alike: the one that has tables, or
 *   else the first in the list of the node with the smallest name.  If several have tables, only
 *   those count that a group would replicate.
 * - But answers grow old: a table may be created or dropped after one was given.  So the chosen
 *   node first begins to answer that it is founding, and then asks all nodes and decides once more.
 *   Of two that do this at the same time, at least one sees the other, and gives up.
 * - The nodes are not asked at one moment: a group may pass from one that we have yet to ask, and
 *   that then loses its disk, to one that we have asked.  So both answers must come from the same
 *   *life* of each database.  Then none had a group at the moment between the two rounds.
 * - The lists need not name all members.  But a member keeps calling the nodes of its group, and
 *   that counts as its answer: nobody founds while one of the nodes is *called*.  That node asks
 *   the caller too, and joins through it.  A member that is down calls nobody; against that, only
 *   the option to never found helps.
 *
 * A founder that has crashed is a candidate again, since no node can join before the last commit of
 * create_group().  A node answers that it is joining from before its first request to a member.  So
 * if that member loses its disk, it does not found a second group behind the back of the first.
 *
 * An inbound node cannot be asked, and reports to the nodes that it lists.  Neither it nor a
 * witness can be the founder, because a new node cannot copy a database from them.  A node that an
 * inbound member calls can, but only if the operator *trusts* that member: it is less well guarded
 * than a hub, and its schema is run as a superuser.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_FOUNDING_H
#define CVG_CORE_MEMBERS_FOUNDING_H

#include "core/members/peers.h"

/* The most nodes that a candidate considers, including itself. */
#define CVG_MAX_CANDIDATES	64

/* A set of nodes: bit i stands for the node with index i. */
typedef uint64 CvgNodeSet;

#define CVG_NODE_BIT(i)		(UINT64CONST(1) << (i))

/* What a node answers about its group. */
typedef enum CvgCandidacy
{
	CVG_CANDIDACY_SILENT,		/* it has not answered */
	CVG_CANDIDACY_APART,		/* it is in no group, and does not look for one */
	CVG_CANDIDACY_FREE,			/* it is a candidate */
	CVG_CANDIDACY_FOUNDING,
	CVG_CANDIDACY_JOINING,
	CVG_CANDIDACY_MEMBER
} CvgCandidacy;

/* What is known about one node. */
typedef struct CvgCandidate
{
	const char *name;
	CvgCandidacy state;
	bool		has_tables;
	bool		witness;
	bool		inbound;
	uint64		life;			/* changes if the database is replaced; 0 if it is inbound */
	int			nlisted;
	uint8		listed[CVG_MAX_PEERS];	/* indexes of the nodes in its list, in that order */
	bool		join_only;		/* it never founds */
	bool		called;			/* lately, by a member of a group that has its name */
	bool		trusted;		/* it is inbound, and the operator lets us join through it */
	bool		all_local;		/* it has tables, but would replicate none of them */
} CvgCandidate;

/* What a candidate does next, and what CvgFoundingStep.nodes then are. */
typedef enum CvgFoundingAction
{
	CVG_FOUNDING_JOIN,			/* through one of these members */
	CVG_FOUNDING_FOUND,
	CVG_FOUNDING_AWAIT_ANSWERS, /* of these nodes, which are silent or apart */
	CVG_FOUNDING_AWAIT_FOUNDER, /* this node is to found the group */
	CVG_FOUNDING_AWAIT_JOINS,	/* a witness comes after these, so that they become voters too */
	CVG_FOUNDING_NO_SOURCE,		/* these have a group, but nobody can join through them */
	CVG_FOUNDING_CALLED,		/* a group calls these */
	CVG_FOUNDING_NOT_LISTED,	/* these do not lead back to us */
	CVG_FOUNDING_MANY_FILLED,	/* all these have tables */
	CVG_FOUNDING_NO_FOUNDER		/* this node has the tables, and cannot found; or none, if no
								 * node can */
} CvgFoundingAction;

/* The result of cvg_founding_step(). */
typedef struct CvgFoundingStep
{
	CvgFoundingAction action;
	CvgNodeSet	nodes;
} CvgFoundingStep;

/* Can a candidate join through this node? */
static inline bool
cvg_candidate_admits(const CvgCandidate *node)
{
	return node->state == CVG_CANDIDACY_MEMBER && !node->witness &&
		(!node->inbound || node->trusted);
}

/*
 * Decide what nodes[0] does, given the answers of the others.  Its own state is
 * CVG_CANDIDACY_JOINING if it has begun to join a group, and otherwise that of a candidate.
 */
extern CvgFoundingStep cvg_founding_step(const CvgCandidate *nodes, int n);

/* Are the answers of two rounds from the same nodes, each in the same life? */
extern bool cvg_founding_same_lives(const CvgCandidate *first, int nfirst,
									const CvgCandidate *second, int nsecond);

#endif							/* CVG_CORE_MEMBERS_FOUNDING_H */
