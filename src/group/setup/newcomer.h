/*-------------------------------------------------------------------------
 *
 * newcomer.h
 *	  Asking a member about its group, and checking that this database can join it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_NEWCOMER_H
#define CVG_SETUP_NEWCOMER_H

#include "node/compat.h"

#include "group/setup/setup.h"
#include "node/sql/share_range.h"

/* The state of a call of join_group(). */
typedef struct CvgNewcomer
{
	CvgNewNode	node;
	bool		witness;
	bool		is_copy;		/* the database is a physical copy of a member */
	bool		resumed;		/* an earlier call has made it a witness, but not finished */
	int			id_share;		/* that the user has chosen, or 0 */
	CvgShareRange range;		/* that the user has set */
	char	   *member;			/* name of the member that we join through */
	char	   *member_conninfo;
	bool		member_is_inbound;	/* see converge.join_through() */
	char	   *answer;			/* the member's latest answer to "describe" */
	char	   *group;			/* the description in that answer */
	CvgDb	   *db;				/* NULL until the database is a node */
} CvgNewcomer;

/* Is a description to have the version of the schema?  That costs the member as much as a dump. */
typedef enum CvgDetail
{
	CVG_BRIEF,
	CVG_WITH_VERSION
} CvgDetail;

/*
 * Send "describe" to the member, and set j->answer, j->member and j->group.  Raises an error if the
 * member cannot be reached, or its answer is incomplete.
 */
extern void cvg_newcomer_ask_description(CvgNewcomer *j, CvgDetail detail);

/*
 * Ask the member to add this node to its peers, or with dry_run only whether it would.  Raises the
 * member's error if it refuses.
 */
extern void cvg_newcomer_ask_admission(const CvgNewcomer *j, bool dry_run);

/*
 * Is the schema still to be loaded?  Not if one of the group's tables exists here or, for a group
 * without tables, if this database has any object of an application.
 */
extern bool cvg_newcomer_needs_schema(const CvgNewcomer *j);

/* Is the group without tables, and has this database no objects of ordinary roles? */
extern bool cvg_newcomer_may_lack_schema(const CvgNewcomer *j);

/*
 * Has an earlier call begun to join with a schema that the user had loaded, and has the user
 * dropped that schema since?
 */
extern bool cvg_newcomer_dropped_schema(const CvgNewcomer *j);

/*
 * Add an obstacle for each of the group's tables that has rows here.  The tables stay locked, so
 * that they are still empty when writes begin to be refused.
 */
extern void cvg_newcomer_check_empty(CvgNewcomer *j);

/*
 * Check the arguments, this database and the member, and raise one error that lists all obstacles.
 * Returns false if the node has joined already.
 */
extern bool cvg_newcomer_check(CvgNewcomer *j);

#endif							/* CVG_SETUP_NEWCOMER_H */
