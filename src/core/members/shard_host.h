/*-------------------------------------------------------------------------
 *
 * shard_host.h
 *	  Which node of a shard takes the statements of all routers.
 *
 * Row locks hold on one node only, so all routers must use the same node of a shard, its *host*.
 * The nodes choose it as in Lamport's bakery algorithm.  Each has a *ticket*, and the lowest one
 * wins.  A node that is less fit than another does not keep its place, but draws a higher ticket.
 *
 * Each node writes its ticket into a row of its own in a replicated table.  A host ends the
 * transactions of routers before it draws again, so the next host has all their commits by the time
 * it sees that ticket.  Tickets only grow, so an outdated row can only make a node wait.
 *
 * No majority is needed, since a shard of two nodes must survive the loss of one.  An absent node
 * is passed over, and its ticket becomes void.  If it was only cut off, there are two hosts until
 * it hears of that.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHARD_HOST_H
#define CVG_SHARD_HOST_H

#include "core/base/base.h"

/* The rank of a node is the sum of those that apply, less its place in the list of hosts. */
#define CVG_HOST_IN_SERVICE		1000	/* a node that is not has rank 0 */
#define CVG_HOST_READY			1000	/* converge.ready() is true */
#define CVG_HOST_LISTED			2000	/* routers have its address */

typedef enum CvgHostPresence
{
	CVG_HOST_PRESENT,
	CVG_HOST_DOUBTFUL,			/* its link has just broken */
	CVG_HOST_ABSENT
} CvgHostPresence;

/* The row of one node, as far as it has arrived here; all zero if there is none. */
typedef struct CvgHostRow
{
	int64		ticket;			/* a time in microseconds, or more */
	int64		won;			/* its last ticket that has won; all lower ones are void */
	int			rank;
	CvgHostPresence presence;	/* not stored */
} CvgHostRow;

/* What a node tells the routers. */
typedef enum CvgHostVerdict
{
	CVG_HOST_UNDECIDED,			/* wait a moment */
	CVG_HOST_HERE,
	CVG_HOST_ELSEWHERE
} CvgHostVerdict;

/* What a node knows about itself. */
typedef struct CvgHostSelf
{
	int			index;			/* of its row */
	int			rank;
	bool		is_ready;
	bool		has_restarted;	/* since it drew its ticket, so it may have been passed over */
	bool		lingers;		/* as the host, it stays although another node is fitter */
	int64		now;
	int64		ticket_age;		/* the time since it drew; a ticket may be far in the future */
} CvgHostSelf;

typedef struct CvgHostStep
{
	CvgHostRow	row;			/* the node's own row from now on */
	bool		resigns;		/* the writers of routers must end before that row is stored */
	bool		was_passed_over;
	CvgHostVerdict verdict;		/* once the row is stored */
} CvgHostStep;

/* Decide a node's next step.  All nodes must list the n rows in the same order. */
extern CvgHostStep cvg_host_step(const CvgHostRow *rows, int n, const CvgHostSelf *self);

#endif							/* CVG_SHARD_HOST_H */
