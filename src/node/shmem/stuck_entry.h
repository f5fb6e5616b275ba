/*-------------------------------------------------------------------------
 *
 * stuck_entry.h
 *	  The entry that a link cannot apply, in shared memory.
 *
 * A receiver ends with most errors, so what its successor has to know is kept here, one record
 * for each peer slot: what failed and why (converge.stuck_entries), how to apply it next time,
 * and what a spilled entry has lost to local transactions.  A record is never cleared; it is
 * obsolete once its entry is applied.
 *
 * All functions take CvgDb.lock themselves, unless they say otherwise.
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

/* Which change an error is about, as far as that is known. */
typedef struct CvgErrorSite
{
	char		table[4 * NAMEDATALEN + 8]; /* qualified and quoted; "" if unknown */
	CvgOp		op;				/* 0 if the row is unknown */
	bool		movable;		/* quarantining changes would get past the error */
	bool		merging;		/* the error was raised while values were merged */
	int			key_len;
	uint8		key[1024];		/* see storage/table/key_text.h */
} CvgErrorSite;

typedef struct CvgStuckEntry
{
	char		peer[CVG_NAME_LEN];
	char		origin[CVG_NAME_LEN];
	int64		seq;			/* 0: there is no record */
	CvgStamp	stamp;
	CvgErrorSite site;
	int			sqlerrcode;
	char		error[CVG_ERROR_LEN];
	char		context[CVG_ERROR_LEN];

	/* maintained by cvg_stuck_note() */
	int64		attempts;
	TimestampTz since;
	CvgApplyMode mode;			/* of the next attempt */
} CvgStuckEntry;

/* A heavyweight lock that a receiver has waited for in vain; mode is NoLock if there is none. */
typedef struct CvgAwaitedLock
{
	LOCKTAG		tag;
	LOCKMODE	mode;
} CvgAwaitedLock;

extern void cvg_stuck_init(void);

/* Record a failed attempt, and choose the mode of the next one. */
extern void cvg_stuck_note(CvgDb *db, int peer, const CvgStuckEntry *entry);

/* Copy the record of a peer slot; false if the link is not stuck. */
extern bool cvg_stuck_get(CvgDb *db, int peer, CvgStuckEntry *out);

/* Have the failing changes of this entry quarantined, if the link is still stuck on it. */
extern void cvg_stuck_order_quarantine(CvgDb *db, int peer, const CvgStuckEntry *entry);

/* Have all links that have failed try again without a pause. */
extern void cvg_stuck_retry_now(CvgDb *db);

/*
 * CvgContention.priority_since of a receiver's transaction, and that of any process.  Neither takes
 * a lock, and a signal handler may call the second.  A stale answer costs one attempt.
 */
extern void cvg_stuck_set_priority(CvgDb *db, int peer, int64 since);
extern int64 cvg_stuck_priority_of(CvgDb *db, pid_t pid);

/* "INSERT", "UPDATE" or "DELETE"; NULL for 0. */
extern const char *cvg_op_name(CvgOp op);

#endif							/* CVG_SHMEM_STUCK_ENTRY_H */
