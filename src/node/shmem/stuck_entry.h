/*-------------------------------------------------------------------------
 *
 * stuck_entry.h
 *	  The entry that a link is stuck on, because applying it fails.
 *
 * A receiver exits at most errors, so what its successor has to know is kept in shared memory, in
 * one record for each peer slot (peer_slots.h): what failed and why, which converge.stuck_entries
 * shows, how to apply the entry next time, and whether the receiver has priority over local
 * transactions in lock conflicts.  A record is never cleared; it is obsolete once its entry is
 * applied.
 *
 * The argument "peer" is the index of a peer slot.  All functions take CvgDb.lock themselves,
 * unless they say otherwise.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_STUCK_ENTRY_H
#define CVG_SHMEM_STUCK_ENTRY_H

#include "node/compat.h"

#include "core/stream/contention.h"
#include "node/shmem.h"
#include "storage/lock.h"

/* How the changes of an entry are applied. */
typedef enum CvgApplyMode
{
	CVG_APPLY_NORMAL = 0,
	CVG_APPLY_ROW_BY_ROW,		/* no batches, triggers fire at once: an error names its row */
	CVG_APPLY_POSTPONE,			/* quarantine changes of rows that are locked */
	CVG_APPLY_QUARANTINE_LIMIT, /* quarantine changes whose merged value is too large */
	CVG_APPLY_QUARANTINE		/* quarantine all changes that fail */
} CvgApplyMode;

/* Which change of an entry an error is about, as far as that is known. */
typedef struct CvgErrorSite
{
	char		table[4 * NAMEDATALEN + 8]; /* qualified and quoted; "" if unknown */
	CvgOp		op;				/* 0 if the row is unknown */
	bool		movable;		/* quarantining changes would get past the error */
	bool		merging;		/* the error was raised while values were merged */
	int			key_len;
	uint8		key[1024];		/* the row's key; see storage/value/key_text.h */
} CvgErrorSite;

/* An entry that could not be applied, and the error of the last attempt. */
typedef struct CvgStuckEntry
{
	char		peer[CVG_NAME_LEN];
	char		origin[CVG_NAME_LEN];
	int64		seq;			/* 0 if the record is unused */
	CvgStamp	stamp;			/* the entry's commit timestamp */
	CvgErrorSite site;
	int			sqlerrcode;
	char		error[CVG_ERROR_LEN];
	char		context[CVG_ERROR_LEN];

	/* maintained by cvg_stuck_note() */
	int64		attempts;
	TimestampTz since;			/* when the first attempt failed */
	CvgApplyMode mode;			/* how to apply the entry at the next attempt */
} CvgStuckEntry;

/* A heavyweight lock that a receiver has waited for in vain; mode is NoLock if there is none. */
typedef struct CvgAwaitedLock
{
	LOCKTAG		tag;
	LOCKMODE	mode;
} CvgAwaitedLock;

/* Request the shared memory.  Called from _PG_init(). */
extern void cvg_stuck_init(void);

/* Record a failed attempt to apply an entry, and choose the mode of the next attempt. */
extern void cvg_stuck_note(CvgDb *db, int peer, const CvgStuckEntry *entry);

/* Copy the record of a peer slot to *out.  Returns false if the link is not stuck. */
extern bool cvg_stuck_get(CvgDb *db, int peer, CvgStuckEntry *out);

/*
 * Have the link retry at once, and quarantine the changes of this entry that fail.  Does nothing if
 * the link's record is now about another entry.
 */
extern void cvg_stuck_order_quarantine(CvgDb *db, int peer, const CvgStuckEntry *entry);

/* Cancel the back-off of all links that have failed, so that they retry at once. */
extern void cvg_stuck_retry_now(CvgDb *db);

/*
 * Publish since when a receiver's transaction has had priority in lock conflicts, or 0 if it gives
 * way (CvgContention.priority_since).  Takes no lock.
 */
extern void cvg_stuck_set_priority(CvgDb *db, int peer, int64 since);

/*
 * Return what the process with this pid has published with cvg_stuck_set_priority(), or 0 if it is
 * not a receiver.  Takes no lock, so a signal handler may call it.  A stale answer costs one
 * attempt.
 */
extern int64 cvg_stuck_priority_of(CvgDb *db, pid_t pid);

/* Return "INSERT", "UPDATE" or "DELETE" for an operation, or NULL for 0. */
extern const char *cvg_op_name(CvgOp op);

/* Drop the record of a peer that may have given up its entries.  The caller holds CvgDb.lock. */
extern void cvg_stuck_forget(CvgDb *db, const char *peer);

#endif							/* CVG_SHMEM_STUCK_ENTRY_H */
