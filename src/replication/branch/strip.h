/*-------------------------------------------------------------------------
 *
 * strip.h
 *	  Removing the changes outside its subset from the entries that a branch is sent.
 *
 * This runs in the backend that serves the branch (replication/serve/answer.c).  Call
 * cvg_terms_refresh() between reading an entry and stripping it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_STRIP_H
#define CVG_BRANCH_STRIP_H

#include "node/compat.h"

#include "core/log/wire.h"

/* An entry of our log, and what is to be sent in its place. */
typedef struct CvgServedEntry
{
	CvgEntryHeader header;
	int32		origin;
	int64		spill_key;
	CvgSlice	sealed;			/* the body, encoded ... */
	CvgBody		body;			/* ... and decoded */
	bool		is_stripped;	/* its parts are not those in the log, but cvg_stripped_part() */
} CvgServedEntry;

/*
 * Replace the body of an entry by what the named branch may have of it.  That is valid until the
 * next call.  A large entry takes several calls, each of which is short; all but the last return
 * false.
 */
extern bool cvg_strip_entry(const char *branch, CvgServedEntry *entry);

/* Forget what was sent to the branch: it has only what this request acknowledges. */
extern void cvg_strip_restart(const CvgRequest *req);

/*
 * Record that the entry which was stripped last is sent now.  This may shorten the dependencies in
 * entry->sealed (core/log/shortcut.h).
 */
extern void cvg_stripped_send(CvgServedEntry *entry);

/* Return a palloc'ed part of the large entry that was stripped last. */
extern CvgSlice cvg_stripped_part(int64 part);

/* Free what is kept of that entry. */
extern void cvg_stripped_release(void);

#endif							/* CVG_BRANCH_STRIP_H */
