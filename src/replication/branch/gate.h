/*-------------------------------------------------------------------------
 *
 * gate.h
 *	  The gate: an office's test of the entries that a branch sends.
 *
 * Apply calls these functions while it works on an entry that has come from the named branch
 * itself.  Each raises an ERROR, which rolls the whole entry back, and stops the link.  Other nodes
 * trust what an office relays, so no entry can be skipped or set aside instead.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_GATE_H
#define CVG_BRANCH_GATE_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/shmem.h"

/* Return the name of the node with this replica id if it is a branch, or NULL.  It is cached. */
extern const char *cvg_gated_peer(const char *replica_id);

/* Test the author and number of an entry.  Call before its origin gets a number. */
extern void cvg_gate_origin(CvgDb *db, const char *branch, const CvgEntryHeader *header,
							const CvgBody *body);

/*
 * Test the clocks and descriptors of an entry that is admitted.  "stable" is our stable clock.  If
 * the entry has only come too early, the error is one after which it is tried again.
 */
extern void cvg_gate_entry(CvgDb *db, const char *branch, const CvgBody *body,
						   const CvgDescriptor *const *descs, CvgSlice stable);

/* Test a change, which is decoded from "bytes".  is_first: no earlier one had its descriptor. */
extern void cvg_gate_change(const char *branch, const CvgDescriptor *desc, const CvgChange *change,
							CvgSlice bytes, bool is_first);

/* Is a change a discard that passes, but must not remove its row (cvg_gate_keep())? */
extern bool cvg_gate_keeps_row(const char *branch, const CvgDescriptor *desc,
							   const CvgChange *change);

/*
 * Test a row of a user's table that was fetched for a change that has passed.  Returns false if it
 * is deleted, and the branch may not delete it; it then counts as absent.
 */
extern bool cvg_gate_fetched(const char *branch, const CvgDescriptor *desc, const CvgChange *change,
							 const CvgFetchAnswer *row);

/* Test that the branch may delete rows with this descriptor, as a merge is about to do. */
extern void cvg_gate_delete(const char *branch, const CvgDescriptor *desc);

/*
 * Raise an ERROR, to be retried, unless a branch's changes under a former key may be skipped.  Our
 * horizon would then cover writes that we lack.  A branch that got the new key only by a resync
 * would remove their rows (group/copy/resync_whole.c), so it must have all changes of keys first.
 */
extern void cvg_gate_skip(CvgDb *db, const char *branch, const char *replica_id,
						  const CvgDescriptor *desc);

#endif							/* CVG_BRANCH_GATE_H */
