/*-------------------------------------------------------------------------
 *
 * slot_hints.h
 *	  Where a process begins to look for the slot that has a name.
 *
 * Each message names every member and origin, so searching the slots from the first would cost the
 * square of their number.  A search begins where a name with the same hash was last found, and goes
 * round.  A wrong hint only costs time, so hints are never invalidated.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_SLOT_HINTS_H
#define CVG_SHMEM_SLOT_HINTS_H

#include "node/compat.h"

#include "common/hashfn.h"
#include "core/base/base.h"

/* The hints for one kind of slots, private to a process. */
typedef struct CvgSlotHints
{
	uint16		first[2048];
} CvgSlotHints;

/* Return the hint for a name among n slots.  It is a valid index unless n is 0. */
static inline uint16 *
cvg_slot_hint(CvgSlotHints *hints, CvgSlice name, int n)
{
	uint32		hash = hash_bytes(name.data, (int) name.len);
	uint16	   *hint = &hints->first[hash % lengthof(hints->first)];

	if (*hint >= n)
		*hint = 0;
	return hint;
}

/* Loop over n slots.  *at is the index, and stays as the name's hint when the loop is left. */
#define cvg_search_slots(at, hints, name, n) \
	for (uint16 at##_n = (n), at##_left = at##_n, *at = cvg_slot_hint(hints, name, at##_n); \
		 at##_left > 0; at##_left--, *at = *at + 1 < at##_n ? *at + 1 : 0)

#endif							/* CVG_SHMEM_SLOT_HINTS_H */
