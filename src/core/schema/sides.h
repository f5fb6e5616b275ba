/*-------------------------------------------------------------------------
 *
 * sides.h
 *	  Deciding which side of a split network may deploy, and what the other side is refused.
 *
 * If disconnected nodes run the same release, its commands count once, as twins (migrations.h).
 * Its rows count twice, since no merge can tell a repeated backfill from new writes.  So at most
 * one side *may deploy*.  schema/turns/sides.c asks this file before a migration commits.
 *
 * A release is a series of migrations, and one that stops halfway leaves a version that the other
 * side does not have.  So on the other side it must not begin: no tool may *record* a migration
 * there, that is, add or change a version in its table.
 *
 * Some tools commit a *step* first, and record it afterwards.  Refusing only the record would leave
 * a step that the tool repeats, or fails on, at its next start.  So such a tool is refused at its
 * step if that can be told from an application's work, and otherwise not at all.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_SIDES_H
#define CVG_CORE_SCHEMA_SIDES_H

#include "core/base/base.h"

/* How much a node weighs.  Only the nodes of the highest rank that the group has *count*. */
typedef enum CvgSideRank
{
	CVG_RANK_JOINING,			/* it has never been able to migrate */
	CVG_RANK_ASIDE,				/* it is behind NAT, or read-only */
	CVG_RANK_MAY_BE_AWAY,		/* by converge.max_absence */
	CVG_RANK_FULL
} CvgSideRank;

/* A node with all data, as one side sees it. */
typedef struct CvgSideNode
{
	const char *name;
	bool		is_present;		/* it is on this side */
	CvgSideRank rank;
} CvgSideNode;

/* The group's leader, as one side knows it. */
typedef struct CvgSideLeader
{
	const char *name;			/* NULL if none was appointed */
	bool		serves;			/* as far as we have last heard */
} CvgSideLeader;

/* Whether a side may deploy, and if not, why. */
typedef enum CvgSideVerdict
{
	CVG_SIDE_DEPLOYS,
	CVG_SIDE_IS_SMALLER,		/* it has less than half of the nodes that count */
	CVG_SIDE_LACKS_LEADER,		/* it has half of them, and the leader is not on this side */
	CVG_SIDE_LEADER_WAITS,		/* half of them, and a leader that does not serve */
	CVG_SIDE_LACKS_FIRST_NAME	/* half of them, and there is no leader */
} CvgSideVerdict;

/*
 * Decide whether a side may deploy.  If not, *missed is set to an absent node that counts.
 *
 * It may if it has more than half of the nodes that count, or half of them and a leader that
 * serves.  Without any leader, the half with the first name may.  So of two sides that agree on who
 * counts, at most one may, unless both have a leader that serves.  That still holds if a side
 * counts nodes of the other that the other does not.
 */
extern CvgSideVerdict cvg_side_verdict(const CvgSideNode *nodes, int nnodes, CvgSideLeader leader,
									   const CvgSideNode **missed);

/* What a transaction does, and what its session has done before. */
typedef struct CvgSideDeeds
{
	bool		fills;			/* it writes rows that a second run would double or replace */
	bool		records;		/* it adds or changes a version */
	bool		reshapes;		/* it changes the tables in the schema of a tool, as steps do */
	bool		is_of_tool;		/* the session has read versions, and done nothing else since */
	bool		follows_step;	/* a step is committed that it may be the record of */
	bool		has_begun;		/* the session has lately recorded a step on this side */
} CvgSideDeeds;

/* Why a transaction needs a side that may deploy. */
typedef enum CvgSideNeed
{
	CVG_NEEDS_NO_SIDE,
	CVG_NEEDS_SIDE_TO_FILL,
	CVG_NEEDS_SIDE_TO_RECORD,
	CVG_NEEDS_SIDE_TO_BEGIN		/* it is a step that its tool is going to record */
} CvgSideNeed;

/* Decide whether a transaction may commit only on the side that may deploy. */
extern CvgSideNeed cvg_side_need(CvgSideDeeds deeds);

#endif							/* CVG_CORE_SCHEMA_SIDES_H */
