/*-------------------------------------------------------------------------
 *
 * roster.h
 *	  converge.roster: the state and sequence offset of each node, and whether it is a witness.
 *
 * A node's own row says whether it accepts writes.  The other rows are what the nodes have said
 * about themselves; nodes exchange them as a JSON array (group/members/membership_calls.c), and the
 * row with the later timestamp wins.  All functions need a transaction unless they say otherwise,
 * and allocate their results in the current memory context.
 *
 * A node is *manually configured* if it was set up by settings alone, and not by
 * converge.create_group() or join_group(), which store converge.accept_peers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ROSTER_H
#define CVG_CATALOG_ROSTER_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Serialize the writers of the roster until the transaction ends, so that no sequence offset is
 * reserved twice.
 */
extern void cvg_roster_lock(void);

/* The state of a node in its group. */
typedef enum CvgNodeState
{
	CVG_NODE_UNLISTED,			/* not in the roster: manually configured, or no node at all */
	CVG_NODE_JOINING,			/* join_group() has not finished */
	CVG_NODE_ACTIVE,
	CVG_NODE_WITNESS,
	CVG_NODE_LEFT
} CvgNodeState;

/* Return the state that the roster has for a name. */
extern CvgNodeState cvg_node_state(const char *name);

/* Has a node itself reported that it is active?  One that was only listed has that state too. */
extern bool cvg_roster_has_joined(const char *name);

/* Return the state of the node with the current converge.node_name.  It is cached. */
extern CvgNodeState cvg_own_state(void);

/*
 * Has converge.create_group() committed some of its transactions, but not the last?  Takes
 * CvgDb.lock.
 */
extern bool cvg_group_is_unfinished(void);

/* Lock the roster with cvg_roster_lock(), and return the latest state of this node. */
extern CvgNodeState cvg_own_state_lock(void);

/* Record the state of this node, which has or is about to get this name. */
extern void cvg_own_state_write(const char *name, CvgNodeState state);

/*
 * Is this manually configured node to refuse writes until it has all that was written under its
 * name (group/members/old_name.h)?  It is cached.
 */
extern bool cvg_own_past_is_awaited(void);

/* Record that it is, or no longer is.  Does nothing on a node of a group. */
extern void cvg_own_past_await(bool awaited);

/* Is this node neither joining nor leaving, has not left, and is no witness? */
extern bool cvg_takes_writes(CvgDb *db);

/* Raise an ERROR if this node is joining, leaving, has left, or is a witness.  db may be NULL. */
extern void cvg_check_takes_writes(CvgDb *db);

/*
 * Would what clients write here reach the group?  Not if some members are up, but none of them
 * fetches our changes.  Takes CvgDb.lock.
 */
extern bool cvg_writes_reach_group(CvgDb *db);

/*
 * Raise an ERROR if the replicated DDL command with this id must wait until this node has joined,
 * because the dump that its schema was loaded from may include the command (dumped_schema.h).
 */
extern void cvg_check_runs_command(const char *id);

/* Return all rows as a JSON array for a peer, with this node's own row as of now. */
extern char *cvg_roster_read(CvgDb *db);

/* Store those rows of a peer's JSON array that are newer than ours, except the row of this node. */
extern void cvg_roster_merge(CvgDb *db, const char *rows);

/*
 * Reserve a sequence offset for a node.  Returns false if another node has that offset and has not
 * been removed from the group.
 */
extern bool cvg_roster_reserve(const char *name, int number, int total, CvgStamp stamp);

/* Add a row for a node that is about to join, unless it has one. */
extern void cvg_roster_expect(const char *name, bool witness);

/*
 * Do this node and the named one both have data, so that neither is a witness?  Needs no
 * transaction; takes CvgDb.lock.
 */
extern bool cvg_shares_data_with(const char *name);

/* Return the names (char *) of the witnesses. */
extern List *cvg_roster_witnesses(void);

/*
 * Has a node ever been in this node's converge.peers?  Its address is added automatically only
 * once, so that a peer which somebody has removed stays out.
 */
extern bool cvg_roster_was_listed(const char *name);

/* Record that a node has been in converge.peers; see cvg_roster_was_listed(). */
extern void cvg_roster_note_listed(const char *name);

#endif							/* CVG_CATALOG_ROSTER_H */
