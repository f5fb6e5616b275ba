/*-------------------------------------------------------------------------
 *
 * former_identity.h
 *	  This node's former replica ids: what a new one takes over, and reusing an old one.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_FORMER_IDENTITY_H
#define CVG_FORMER_IDENTITY_H

#include "node/compat.h"

#include "core/log/incarnation.h"
#include "node/catalog/node.h"
#include "node/shmem/origin_slots.h"

/* The incarnation that ends. */
typedef struct CvgPast
{
	int32		origin;
	const char *replica_id;
	int64		floor;			/* its log was cut up to here */
	int64		boot_seq;		/* its last entry when the server started */
	int64		confirmed_seq;	/* a peer has this one, and all before it */
	int64		claimed_seq;	/* 0, or a peer has an entry of this number that is not here */
	int32		later;			/* the incarnation that begins */
	const char *later_id;
} CvgPast;

/*
 * Move the entries that are not certain to the later incarnation, into this segment, and make the
 * former an ordinary origin.
 */
extern void cvg_past_divide(const CvgPast *past, int segment);

/* What the members are asked; clocks of seqs. */
typedef struct CvgFormerQuestion
{
	CvgFormerSelf former;
	CvgSlice	latest;			/* replica id that ends */
	CvgSlice	progress;		/* of all origins here */
	CvgSlice	past;			/* as in a greeting */
} CvgFormerQuestion;

/* Do all members agree that nobody needs the id any more?  Called with SPI connected. */
typedef bool (*CvgAskMembersFn) (const CvgFormerQuestion *question);

/* Find a former replica id to reuse; NULL if there is none, or ids are still plentiful. */
extern const CvgOriginSlot *cvg_former_self_find(const CvgOriginSlot *origins, int norigins,
												 const CvgNodeRow *node, const CvgPast *past,
												 CvgAskMembersFn ask);

#endif							/* CVG_FORMER_IDENTITY_H */
