/*-------------------------------------------------------------------------
 *
 * lookahead.h
 *	  Reading the changes that have been received and are to be applied next.
 *
 * A peer's answer is a list of *units* (CvgUnit), each an entry or a *descriptor*, the definition
 * of a table that changes refer to.  A large entry comes in *parts*.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_LOOKAHEAD_H
#define CVG_APPLY_LOOKAHEAD_H

#include "node/compat.h"

#include "core/stream/pass.h"

/*
 * Register the units that follow the entry which is about to be applied.  Call just before
 * cvg_apply_entry().  They are not read after that has returned.
 */
extern void cvg_lookahead_expect(const CvgUnit *units, int nunits);

/* Forget the registered units.  apply_entry.c calls this. */
extern void cvg_lookahead_clear(void);

/* Does the peer's answer go on after the entry that is being applied? */
extern bool cvg_lookahead_has_more(void);

/* Return a number for the entry that is being applied.  Later entries have larger ones. */
extern uint64 cvg_lookahead_entry_number(void);

/* Return how many changes this process has applied or tried to, including the current one. */
extern uint64 cvg_lookahead_change_number(void);

/*
 * Return the header of the entry that is being applied, or NULL while we copy a peer's rows, as a
 * new node or to catch up.
 */
extern const CvgEntryHeader *cvg_lookahead_current(void);

/* An iterator over the coming changes. */
typedef struct CvgLookahead
{
	/* the change that cvg_lookahead_next() has found */
	CvgChange	change;
	const CvgDescriptor *desc;
	const CvgEntryHeader *header;
	uint64		entry_number;	/* as cvg_lookahead_entry_number() will have it */

	/* private */
	CvgSlice	unread;
	const CvgDescriptor **descs;
	int			ndescs;
	int			next_unit;
} CvgLookahead;

/*
 * Return a palloc'ed iterator over the changes after the one that is being applied.  Call during
 * apply, in a memory context that is soon reset.
 */
extern CvgLookahead *cvg_lookahead_begin(void);

/*
 * Decode the next change into *ahead.  Returns false if there is none.  Takes no locks on user
 * tables.
 */
extern bool cvg_lookahead_next(CvgLookahead *ahead);

#endif							/* CVG_APPLY_LOOKAHEAD_H */
