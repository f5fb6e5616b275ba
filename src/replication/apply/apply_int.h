/*-------------------------------------------------------------------------
 *
 * apply_int.h
 *	  What the files of this folder share.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_APPLY_INT_H
#define CVG_APPLY_APPLY_INT_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "core/log/progress.h"
#include "core/row/claims.h"
#include "node/catalog/change_quarantine.h"
#include "replication/apply/apply.h"
#include "replication/apply/rowstore.h"
#include "storage/tombstone/tombstone.h"

/* An origin of which this transaction has applied something. */
typedef struct CvgApplyOrigin
{
	int32		id;
	CvgSlice	replica_id;
	CvgReached	reached;
	int64		floor;			/* entries up to it are not in the log; 0: as before */
} CvgApplyOrigin;

/*
 * How rows described by a foreign descriptor fit the table here.  Columns are
 * numbered as in the two descriptors.
 */
typedef struct CvgMap
{
	bool		strict;			/* for changes: any difference is an ERROR */
	CvgSlice	writer;			/* valid only for this replica's writes; empty: for all */
	bool		once;			/* valid only for one row that was fetched from it */
	const CvgDescriptor *desc;	/* the foreign one; ours if there is a translation */
	struct CvgTranslation *translation; /* what comes is translated first; or NULL */
	const CvgDescriptor *theirs;	/* the foreign one */
	Oid			gone;			/* the table is not replicated any more: changes are passed over */
	int64		passed;
	Oid			partition;		/* the table has become this partition of store's: attached_tables.c */
	struct CvgTakers *takers;	/* of store's table, or NULL if not known: detached_tables.c */
	CvgStore   *store;
	int		   *local;			/* column there -> column here, or -1 */
	bool	   *has_unit;		/* by unit here: is it known there? */
	bool		complete;		/* no column here is missing there */
	CvgStamp	unchecked_until;	/* see node/catalog/unchecked_tables.h */
	bool		peer_was_first;	/* that is recorded there */
	bool		merged_there;	/* likewise */
	struct CvgMap *next;
} CvgMap;

/* One process applies one transaction at a time; this is its state. */
typedef struct CvgApply
{
	CvgDb	   *db;
	MemoryContext xact_mcxt;	/* lives as long as the transaction */
	MemoryContext row_mcxt;		/* reset after each change */
	CvgFetchFn	fetch;			/* questions to the peer ... */
	CvgGivenUpFn given_up;
	void	   *fetch_arg;		/* ... and their argument */
	const char *peer;			/* its replica id */
	uint64		changes_ever;	/* counts across transactions and retries */
	CvgApplyOrigin origins[CVG_MAX_ORIGINS];

	/* from here up to "header", all is zeroed when a transaction begins */
	CvgApplyCounts counts;
	const char *branch;			/* the peer, if its entries have to pass the gate; or NULL */
	int			norigins;
	bool		locked;			/* we hold the lock of some origin, even if none of its entries was applied */
	CvgSlice	marked;			/* the node whose replication origin the transaction has, if any */
	CvgStableView stable;		/* S, joined with what entries brought */
	uint64		stable_version; /* of the published one that is in it */
	bool		pending_set;	/* pending_seq is ahead in shared memory */
	CvgMap	   *maps;
	struct CvgTraces *traces;	/* private to apply_losses.c */
	struct CvgHanded *handed;	/* handed_rows.h; NULL if the entry has brought nothing */
	List	   *late_writes;	/* of the entry: late_writes.h */
	bool		is_mending;		/* the change is our own: version_writes.c */
	bool		ahead;			/* earlier entries may not have committed: apply_ahead.c */
	bool		bulk_off;		/* an insert met a row: no more batches */
	bool		incomplete;		/* parts of the current entry are still to come */
	bool		committing;		/* all entries are complete */
	CvgStamp	entry_stamp;	/* of the latest entry; 0 for rows that are copied */
	CvgStamp	first_stamp;	/* of the earliest one; likewise */
	const char *command_error;	/* of the latest command that has failed, or NULL */
	bool		alone;			/* a command was run: no further entries */
	bool		joining;		/* we apply the rows of a peer's snapshot, not entries */
	bool		resyncing;		/* ... and merge them into ours */
	CvgRepeatedInserts *repeated_inserts;	/* of a resync; otherwise NULL */
	const CvgEntryHeader *resync_entry; /* see cvg_apply_resync_may_quarantine() */
	CvgSlice	resync_horizons;
	CvgApplyMode mode;
	int			stuck_on;		/* see cvg_apply_set_mode() */
	bool		any_quarantined;	/* there may be quarantined changes */
	List	   *quarantined;	/* descriptors whose tables are known to have some, ... */
	List	   *not_quarantined;	/* ... and to have none */
	bool		sifting;		/* rows pass through the quarantine: schema/run/late_rows.c */
	bool		has_commands;	/* or notes */
	bool		foreseeing;		/* the current entry has notes, and was not looked through yet */
	bool		twin_entry;		/* the change is part of a migration of which something has been
								 * run here too */
	bool		twinned;		/* that is true of the last command */
	bool		isolated;		/* the change runs in a subtransaction of its own */
	bool		at_change;		/* any error now is due to "change" */
	bool		merging;		/* values are being merged */
	bool		fetching;		/* the peer is being asked for a row */
	Oid			taker;			/* the row of "change" is in this table: detached_tables.c */
	CvgSlice	unread;			/* changes of the entry or part that come next: lookahead.c */
	CvgStore   *owner_of;		/* the table as whose owner we run at the moment */
	CvgAsOwner	outer;

	/* the entry being applied */
	CvgEntryHeader header;
	CvgBody		body;
	CvgApplyOrigin *origin;
	CvgMap	  **entry_maps;		/* by descriptor index; made when first needed */
	const CvgDescriptor **descs;
	uint64		changes_done;
	bool		known;			/* the entry was applied under a former number */
	int			parts_done;
	uint32		parts_seal;		/* of the last part that was applied */
	CvgStamp	latest;			/* no stamp in it may be larger */
	CvgBuf		rest;			/* start of a change that continues in the next part */
	CvgChange	change;
	CvgChange	translated;		/* that change in our definition of the table */
} CvgApply;

/* --- apply_state.c, apply_dispatch.c, apply_close.c --- */

/* The state of this process. */
extern CvgApply *cvg_apply_state(void);

/* Apply ap->change, which was decoded from these bytes.  Its triggers may still be queued. */
extern void cvg_apply_decoded(CvgApply *ap, CvgSlice bytes);

/* Finish what is pending and close all tables.  They are opened again when a change needs them. */
extern void cvg_apply_close_tables(CvgApply *ap);

/* --- apply_subxact.c --- */

/* Is ap->change to be applied with cvg_apply_or_quarantine()? */
extern bool cvg_change_may_be_quarantined(CvgApply *ap);
extern void cvg_apply_or_quarantine(CvgApply *ap, CvgSlice bytes);

/* Apply a quarantined change, and remove it; or else note its error, and return false. */
extern bool cvg_apply_quarantined(CvgApply *ap, const CvgQuarantinedChange *change);

/* The error of an isolated change that needs values which a quarantined change has. */
#define ERRCODE_BASE_QUARANTINED	ERRCODE_NO_DATA_FOUND

/* --- apply_context.c --- */

/* The qualified, quoted name of a descriptor's table; palloc'ed. */
extern char *cvg_descriptor_table_name(const CvgDescriptor *desc);

/* See cvg_apply_error_site(). */
extern void cvg_context_error_site(const CvgApply *ap, CvgErrorSite *site);

/* Work as the owner of a table, security-restricted, its triggers queued. */
extern void cvg_owner_enter(CvgApply *ap, CvgStore *store);

/* Fire the queued triggers and return to our own role.  Does nothing if we have it already. */
extern void cvg_owner_leave(CvgApply *ap);

/* Switch to our own role and back, leaving the queue as it is. */
extern void cvg_owner_pause(CvgApply *ap);
extern void cvg_owner_resume(CvgApply *ap);

/* Set the change that the error context names; with NULL it names only the entry. */
extern void cvg_apply_context(const CvgChange *change, CvgMap *map);
extern void cvg_apply_error_context(void *ap);

/* --- apply_progress.c --- */
extern void cvg_progress_begin(CvgApply *ap);

/* Decide about the current entry.  On CVG_ADMIT its origin is locked. */
extern CvgVerdict cvg_progress_admit(CvgApply *ap, CvgClockEntry *missing);

/* The admitted entry is applied in this transaction: set ap->origin. */
extern void cvg_progress_enter(CvgApply *ap);

/* What the core needs for that decision.  origin: the entry's, if this transaction has applied some of it. */
extern CvgAdmission cvg_progress_admission(CvgApply *ap, const CvgApplyOrigin *origin);

/* Check a peer's stable clock with cvg_check_stable(), and join it into ours. */
extern void cvg_progress_join_stable(CvgApply *ap, CvgSlice stable, CvgStamp latest);

/* The rows that were taken over include an origin's entries up to "reached"; its log begins after floor. */
extern void cvg_progress_take_over(CvgApply *ap, CvgSlice replica_id, const CvgReached *reached, int64 floor);

/* Go on as if an origin were applied up to this seq, without its lock. */
extern void cvg_progress_presume(CvgApply *ap, CvgSlice replica_id, int64 seq);

/* With converge.mark_origins, give the transaction the replication origin of this replica's node. */
extern void cvg_progress_mark(CvgApply *ap, CvgSlice replica_id);

/* ERROR if an entry of a peer's stable clock is later than "latest". */
extern void cvg_check_stable(CvgSlice stable, CvgStamp latest);

/* Before the commit: write converge.progress and converge.node, and publish pending_seq. */
extern void cvg_progress_write(CvgApply *ap);

/* --- apply_map.c --- */

/*
 * The map for a descriptor, made once per transaction.  cvg_map() is for changes, and raises an
 * ERROR about the first difference.  A loose map leaves out the columns that differ; fetched: it
 * is for a row from the peer, not for one that is stored here.
 */
extern CvgMap *cvg_map(CvgApply *ap, const CvgDescriptor *desc);
extern CvgMap *cvg_map_loose(CvgApply *ap, const CvgDescriptor *desc, CvgStore *store, bool fetched);

/* Count the changes that were passed over, and close all tables.  cvg_quarantine_recheck() comes first. */
extern void cvg_maps_close(CvgApply *ap);

/* --- apply_row.c --- */
extern void cvg_apply_change(CvgApply *ap, CvgMap *map, const CvgChange *change);

/* Is this a row of a partitioned table that was only logged again (node/catalog/resent_tables.h)? */
static inline bool
cvg_is_resent_to_partitions(const CvgApply *ap, const CvgMap *map, const CvgChange *change)
{
	return map->store->plain == NULL && change->op == CVG_OP_INSERT && !ap->joining &&
		!ap->sifting && ap->origin != NULL &&
		cvg_rowstate_latest(change->state, ap->header.origin) <= ap->origin->reached.horizon;
}

/* A version of a row, as core/row/arrival.h wants it. */
static inline uint64
cvg_row_version(const ItemPointerData *tid)
{
	return ((uint64) ItemPointerGetBlockNumberNoCheck(tid) << 16) | ItemPointerGetOffsetNumberNoCheck(tid);
}

/* Quarantine this version of a visible row, or (NULL) make a quarantined one visible; false if it has changed. */
extern bool cvg_row_move(CvgApply *ap, CvgStore *store, CvgSlice key, CvgSlice state, const uint64 *version);

/* Merge a quarantined row with whatever else exists under its key; false if there is nothing. */
extern bool cvg_row_merge_quarantined(CvgApply *ap, CvgStore *store, CvgShelved *row);

/*
 * Call before looking at a quarantined row.  If its key has become readable or unreadable since it
 * was stored, the row is moved.  False: there is nothing to look at.
 */
extern bool cvg_row_settle_key(CvgApply *ap, CvgStore *store, CvgShelved *row);

/* If a tombstone's key has become readable, merge it into the row of that key: it was here under a former name. */
extern void cvg_row_settle_grave(CvgApply *ap, CvgStore *store, CvgShelved *grave);

/* Find the target of a stored row and fill its fresh slot, defaults included.  False if the image is empty. */
extern bool cvg_row_from_image(CvgApply *ap, CvgStore *store, CvgSlice key,
							   CvgSlice state, CvgSlice image, CvgTarget **target);

/* --- apply_strategies.c --- */

/* Do the entry's descriptors have newer strategies than ours?  To adopt them, close all tables. */
extern bool cvg_entry_has_new_strategies(CvgApply *ap);
extern void cvg_entry_adopt_strategies(CvgApply *ap);

/* --- apply_bulk.c --- */
extern void cvg_bulk_begin(void);

/*
 * Add a change to a batch of inserts.  On false, all earlier changes have been written, and the caller
 * must apply this one by itself.  "bytes" is the encoded change, and must stay until the batch is flushed.
 */
extern bool cvg_bulk_add(CvgApply *ap, CvgMap *map, const CvgChange *change, CvgSlice bytes);
extern void cvg_bulk_flush(CvgApply *ap);
extern void cvg_bulk_end_changes(CvgApply *ap);

/* Flush the batch before its tables are closed. */
extern void cvg_bulk_close(CvgApply *ap);

/* --- replication/quarantine/rows.c, ranks.c and contest.c --- */
extern bool cvg_quarantine_any(CvgStore *store);

/* Quarantine target->fresh; the caller has removed it from the table. */
extern void cvg_quarantine_put(CvgTarget *target, const CvgKey *key, CvgSlice state,
							   const CvgViolation *violation);

/*
 * Call after writing a visible row: quarantined rows that want its old or new values are looked at
 * before the commit.  before and after are its states, NULL where there is no row.
 */
extern void cvg_quarantine_wake(CvgTarget *target, const CvgKey *key, const CvgSlice *before, const CvgSlice *after);

/*
 * Call before a quarantined row is changed or removed, with the lock on quarantined rows.
 * Overwrites the slots "fresh" and "other" of the row's target.
 */
extern void cvg_quarantine_wake_contest(CvgApply *ap, CvgStore *store, const CvgShelved *row);

/*
 * A key that was absent now has a row or tombstone.  If another transaction has quarantined a row
 * with that key meanwhile, the two are merged before the commit.
 */
extern void cvg_quarantine_note_key(CvgStore *store, const CvgKey *key);

/*
 * Note up to max quarantined rows, or tombstones of unreadable keys, to be looked at before the commit.  Starts after
 * the key hash *last, and advances it.  False when there are no more.
 */
extern bool cvg_quarantine_note_rows(CvgStore *store, CvgShelf shelf, int max, int64 *last);

/* How old is a row's claim in one constraint of the target?  With rival -1: in all, which is the row's rank. */
extern CvgRank cvg_rank_in(const CvgTarget *target, int rival, CvgSlice state);

/* Before the commit: decide which of the noted rows are visible. */
extern void cvg_quarantine_recheck(CvgApply *ap);

#endif							/* CVG_APPLY_APPLY_INT_H */
