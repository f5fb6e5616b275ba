/*-------------------------------------------------------------------------
 *
 * roster.h
 *	  converge.roster: the state and id share of each node, and whether it is a witness.
 *
 * A node's own row says whether it takes writes.  The other rows are what the nodes have said of
 * themselves (group/members/membership_calls.c).  Rows are exchanged as a JSON array.  All
 * functions need a transaction, and allocate their results in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ROSTER_H
#define CVG_CATALOG_ROSTER_H

#include "node/compat.h"

#include "node/shmem.h"

/* Does the table exist?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_roster_exists(void);

/* Lock the roster until the transaction ends, so that writers do not reserve a number twice. */
extern void cvg_roster_lock(void);

typedef enum CvgNodeState
{
	CVG_NODE_UNLISTED,			/* configured by hand, or no node at all */
	CVG_NODE_JOINING,			/* join_group() has not finished */
	CVG_NODE_ACTIVE,
	CVG_NODE_WITNESS,
	CVG_NODE_LEFT
} CvgNodeState;

/* The state of the node with the current converge.node_name; cached until it changes. */
extern CvgNodeState cvg_own_state(void);

/* Has create_group() committed some of its parts, but not the last?  Takes CvgDb.lock. */
extern bool cvg_group_is_unfinished(void);

/* Read it, and keep others from changing it until the transaction ends. */
extern CvgNodeState cvg_own_state_lock(void);

/* Record the state of this node, which has or is about to get this name. */
extern void cvg_own_state_write(const char *name, CvgNodeState state);

/* ERROR unless this node takes writes.  db may be NULL. */
extern void cvg_check_takes_writes(CvgDb *db);

/*
 * Would what clients write here reach the group?  Not if this node refuses writes, nor if members
 * are up, but none fetches what it has written.  Takes db->lock.
 */
extern bool cvg_writes_reach_group(CvgDb *db);

/* ERROR if this command of another node must wait for a join: see group/setup/schema_dump.c. */
extern void cvg_check_runs_command(const char *id);

/* All rows, with this node's own as of now. */
extern char *cvg_roster_read(CvgDb *db);

/* Store those rows that are news. */
extern void cvg_roster_merge(CvgDb *db, const char *rows);

/* Give a node this id share, unless another one has it. */
extern bool cvg_roster_reserve(const char *name, int number, int total, CvgStamp stamp);

/* Record a node that is about to join. */
extern void cvg_roster_expect(const char *name, bool witness);

/* Is neither this node nor that one a witness?  Needs no transaction; takes CvgDb.lock. */
extern bool cvg_shares_data_with(const char *name);

/* The names (char *) of the witnesses. */
extern List *cvg_roster_witnesses(void);

/*
 * Has the node ever been in converge.peers?  Its address is learned only once, so that an entry
 * that somebody has removed stays out.
 */
extern bool cvg_roster_was_listed(const char *name);
extern void cvg_roster_note_listed(const char *name);

#endif							/* CVG_CATALOG_ROSTER_H */
