/*-------------------------------------------------------------------------
 *
 * shortcut.h
 *	  Shortening the dependencies of the emptied entries that a branch is sent.
 *
 * In a busy chain an entry depends on most other shops, and that is nearly all of an entry that has
 * been stripped of its changes (subset.h).  The dependencies cannot just be left out, because later
 * entries of the origin do not repeat them.  But if they were all sent before on this link, the
 * entry may as well depend on its predecessor on the link, which in turn stands for all before it.
 * That is the *shortcut*.  It is taken only while nothing that was sent waits for something unsent,
 * since the entries could then wait for each other.
 *
 * This relies on the branch's getting entries over no other link, and on its dropping what is in
 * flight when the stream restarts.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_SHORTCUT_H
#define CVG_CORE_LOG_SHORTCUT_H

#include "core/log/entry.h"

/* What was sent to a branch since its stream began.  Initialize it with zeroes. */
typedef struct CvgShortcut
{
	CvgBuf		branch;			/* its replica id */

	/* vclocks of seqs */
	CvgBuf		sent;			/* what it had, and was sent */
	CvgBuf		needed;			/* what those entries depend on, if that was not sent first */
	CvgBuf		last;			/* entries that can be applied only after all that were sent */
	CvgBuf		spare;
	bool		has_failed;		/* a clock has overflowed, or an origin has a gap */
} CvgShortcut;

/*
 * Begin a stream to the branch that has this replica id and progress.  The first call allocates
 * memory, which is kept.
 */
extern void cvg_shortcut_begin(CvgShortcut *s, CvgSlice replica_id, CvgSlice progress);

/*
 * Record that an entry is sent next.  If it can take the shortcut, write its new sealed body into
 * the empty buffer "out", and return true.
 */
extern bool cvg_shortcut_take(CvgShortcut *s, const CvgEntryHeader *header, CvgBody body,
							  CvgBuf *out);

/* Does an entry change nothing but the progress of its origin? */
static inline bool
cvg_body_is_void(const CvgBody *body)
{
	return body->nchanges == 0 && body->ndescriptors == 0 && body->stable.len == 0;
}

#endif							/* CVG_CORE_LOG_SHORTCUT_H */
