/*-------------------------------------------------------------------------
 *
 * former_identity.h
 *	  Handing over from one replica id of this node to the next.
 *
 * A node writes under a replica id.  After a restore or a promotion it may have lost some of its
 * own transactions, so it must continue under another id.  identity.c then calls this file, to see
 * whether an old id can be reused and to transfer the end of the change log.
 * core/log/incarnation.h has the rules.
 *
 * An entry is *certain* if a peer is known to have had it, and stays with the former id.  Later
 * entries *move* to the new id, because peers may have other transactions under their seqs.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_FORMER_IDENTITY_H
#define CVG_FORMER_IDENTITY_H

#include "node/compat.h"

#include "core/log/incarnation.h"
#include "node/catalog/node.h"
#include "node/shmem/origin_slots.h"

/* The incarnation that is ending, and its successor. */
typedef struct CvgPast
{
	int32		origin;			/* the number of its replica id */
	const char *replica_id;
	int64		floor;			/* its log has been truncated up to this seq */
	int64		boot_seq;		/* its last entry when the server started */
	int64		confirmed_seq;	/* a peer has this entry, and all before it */
	int64		lost_seq;		/* 0, or the seq of an entry that a peer has and we have lost */
	int32		later;			/* the origin of the new incarnation */
	const char *later_id;		/* and its replica id */
} CvgPast;

/*
 * Move the entries that are not certain to the new incarnation, into the given segment of the log,
 * and turn the former incarnation into an origin like any other node's.  Call this in the
 * transaction that creates the new incarnation.
 */
extern void cvg_past_hand_over(const CvgPast *past, int segment);

/* What the members are asked before a former replica id is reused. */
typedef struct CvgFormerQuestion
{
	CvgFormerSelf former;		/* the id that we want to reuse */
	CvgSlice	latest;			/* the replica id that is ending */
	CvgSlice	progress;		/* for each origin, the last seq that this node has */
	CvgSlice	past;			/* for each former id, the last seq that has moved to a later id */
} CvgFormerQuestion;

/* Do all members agree that nobody needs the replica id any more?  Called with SPI connected. */
typedef bool (*CvgAskMembersFn) (const CvgFormerQuestion *question);

/*
 * Return the element of origins[] that is a former replica id of this node and can be reused.
 * Returns NULL if there is none, if ask() refuses the first candidate, or if unused ids are still
 * plentiful.
 */
extern const CvgOriginSlot *cvg_former_self_find(const CvgOriginSlot *origins, int norigins,
												 const CvgNodeRow *node, const CvgPast *past,
												 CvgAskMembersFn ask);

#endif							/* CVG_FORMER_IDENTITY_H */
