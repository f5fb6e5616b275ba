/*-------------------------------------------------------------------------
 *
 * former_self.h
 *	  This node's former replica ids: what a new one takes over, and reusing an old one.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_FORMER_SELF_H
#define CVG_LOG_FORMER_SELF_H

#include "compat.h"

#include "catalog/node.h"
#include "core/gossip/incarnation.h"

/* What the incarnation that ends knows of itself. */
typedef struct CvgPast
{
	int32		origin;
	const char *replica_id;
	int64		floor;			/* its log was cut up to here */
	int64		boot_seq;		/* its last entry when this life of the server began */
	int64		confirmed_seq;	/* a peer has this one, and all before it */
	int64		claimed_seq;	/* 0, or a peer has an entry of this number that is not here */
	int32		later;			/* the incarnation that begins */
	const char *later_id;
} CvgPast;

/* Its entries up to this one keep their numbers. */
static inline int64
cvg_past_keeps(const CvgPast *past)
{
	return cvg_past_certain(past->floor, past->confirmed_seq, past->boot_seq, past->claimed_seq);
}

/*
 * Entries after what is certain become those of the later incarnation, in this
 * segment of the log; the former origin becomes one like any other.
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

/* Do all members say that nobody needs it any more?  In a transaction, with SPI. */
typedef bool (*CvgAskMembersFn) (const CvgFormerQuestion *question);

/*
 * Find a former replica id to reuse.  NULL if there is none, or ids are still plentiful.
 * past describes the incarnation that ends, as the row of converge.node has it.
 */
extern const CvgOriginSlot *cvg_former_self_find(const CvgOriginSlot *origins, int norigins,
												 const CvgNodeRow *node, const CvgPast *past,
												 CvgAskMembersFn ask);

#endif							/* CVG_LOG_FORMER_SELF_H */
