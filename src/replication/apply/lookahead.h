/*-------------------------------------------------------------------------
 *
 * lookahead.h
 *	  The changes that have been received and are to be applied next.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_LOOKAHEAD_H
#define CVG_APPLY_LOOKAHEAD_H

#include "node/compat.h"

#include "core/stream/pass.h"

/*
 * Call just before cvg_apply_entry() with the units that follow that entry.  They are not looked
 * at after it has returned.
 */
extern void cvg_lookahead_expect(const CvgUnit *units, int nunits);

/* For apply_entry.c: forget them. */
extern void cvg_lookahead_clear(void);

extern bool cvg_lookahead_has_more(void);

/* A number for the entry that is being applied.  Later entries have larger ones. */
extern uint64 cvg_lookahead_entry_number(void);

/* The count of changes that this process has applied or tried to, the current one included. */
extern uint64 cvg_lookahead_change_number(void);

/* The entry that is being applied; NULL for the rows of a join or resync. */
extern const CvgEntryHeader *cvg_lookahead_current(void);

typedef struct CvgLookahead
{
	/* the change that cvg_lookahead_next() has found */
	CvgChange	change;
	const CvgDescriptor *desc;
	const CvgEntryHeader *header;
	uint64		entry_number;

	/* private */
	CvgSlice	unread;
	const CvgDescriptor **descs;
	int			ndescs;
	int			next_unit;
} CvgLookahead;

/*
 * Iterate over the changes after the one that is being applied.  Call during apply, in a memory
 * context that is soon reset.  Takes no locks on user tables.
 */
extern CvgLookahead *cvg_lookahead_begin(void);
extern bool cvg_lookahead_next(CvgLookahead *ahead);

#endif							/* CVG_APPLY_LOOKAHEAD_H */
