/*-------------------------------------------------------------------------
 *
 * rights.h
 *	  Which rights of a bounded counter (core/crdt/bcounter.h) a node inherits, and which it hands
 *	  on.
 *
 * Inheriting.  The rights of a replica id that has ended pass to one *heir*: the node's present id,
 * or if the node was removed, the member with the first name.  The heir takes them only when it has
 * all that any member has of the ended id, since it would otherwise inherit what was already spent.
 * An id that belongs to no known node has no heir.
 *
 * Balancing.  Only the holder of rights can hand them on, so this is safe whatever the nodes know
 * of each other.  A node whose subtraction has failed makes a *wish*, and each holder serves that
 * once, with a share of its rights, or with more if the subtraction needs it.  Besides, the richest
 * node fills up those that have less than half of an equal share.  Before either, a node hands over
 * all its rights that cover a debt, since a share would only pay off a part of that.
 *
 * A move is a passive update (core/row/rowstate.h), so it loses against a delete of its row.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_RIGHTS_H
#define CVG_CORE_MEMBERS_RIGHTS_H

#include "core/crdt/bcounter.h"
#include "core/members/membership.h"

/* A node has lacked rights. */
typedef struct CvgShortage
{
	CvgDot		by;				/* the node, and when */
	CvgDot		counter;		/* see cvg_bcounter_mark() */
	int64		amount;			/* that it has tried to subtract */
} CvgShortage;

/* What a node knows of the others. */
typedef struct CvgRightsView
{
	CvgSlice	self;			/* its replica id */
	const CvgMember *members;	/* the other nodes with data, removed ones included */
	int			nmembers;
	CvgSlice	progress;
	bool		has_all;		/* each member has lately said what it has, and that is here */
	bool		balances;
	bool		all_in_touch;
	const CvgShortage *wishes;
	int			nwishes;
} CvgRightsView;

/* Who can spend the rights of a replica id. */
typedef enum CvgHolder
{
	CVG_HOLDER_LIVES,			/* this node, or a member */
	CVG_HOLDER_ENDED,			/* nobody, until they pass to the heir */
	CVG_HOLDER_UNKNOWN
} CvgHolder;

/* Say who can spend the rights of a replica id.  For one that has ended, set *heir. */
extern CvgHolder cvg_rights_holder(const CvgRightsView *view, CvgSlice replica, CvgSlice *heir);

/*
 * Has a member reported any entry?  Only then is it filled up.  A new witness, which could never
 * hand rights back, may be heard of before it is known to be one.
 */
extern bool cvg_has_reported_entry(const CvgMember *member);

/* Rights that go from one replica to another, of which one is this node. */
typedef struct CvgRightsMove
{
	CvgSlice	from;
	CvgSlice	to;
	int64		amount;
} CvgRightsMove;

/* Find the next move that this node should make in a counter; false if there is none. */
extern bool cvg_rights_next_move(const CvgRightsView *view, CvgSlice counter, CvgRightsMove *move);

#endif							/* CVG_CORE_MEMBERS_RIGHTS_H */
