/*-------------------------------------------------------------------------
 *
 * apply.h
 *	  Applying other origins' entries: one or more entries in one local
 *	  transaction, each as a whole.
 *
 * Used by the receiver, in its process:
 *
 *	  cvg_apply_begin();
 *	  verdict = cvg_apply_entry(&header, body);   as often as it likes
 *	     for a spilled entry that was admitted: cvg_apply_part() for each part
 *	  cvg_apply_commit();                         or an ERROR anywhere
 *
 * An ERROR leaves nothing behind; the caller decides about retrying.  The
 * errcontext names origin, seq, table and key.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_APPLY_H
#define CVG_APPLY_APPLY_H

#include "node/compat.h"

#include "core/log/progress.h"
#include "core/log/wire.h"
#include "node/shmem.h"
#include "node/shmem/stuck_entry.h"
#include "replication/apply/repeated_inserts.h"

/*
 * How apply gets the whole state of a row when the entry does not carry all
 * it needs: the receiver asks its peer (synchronously, on a connection of
 * its own) and returns the answer's bytes (CvgFetchAnswer), palloc'ed.
 */
typedef CvgSlice (*CvgFetchFn) (const CvgFetchRequest *req, void *arg);

/*
 * For a table that is unknown here: when did the peer stop replicating it?  0 if it is still
 * replicated, there or elsewhere, or if nobody knows.
 */
typedef CvgStamp (*CvgGivenUpFn) (CvgSlice schema, CvgSlice table, void *arg);

typedef struct CvgApplyCounts
{
	int64		entries;
	int64		rows;
	int64		conflicts;
	int64		fetches;
	int64		quarantined;
} CvgApplyCounts;

/* Call after connecting to the database.  peer points to its replica id, which may be filled in later. */
extern void cvg_apply_init(CvgFetchFn fetch, CvgGivenUpFn given_up, void *arg, const char *peer);

extern void cvg_apply_begin(void);

/*
 * Decide and apply.  CVG_ADMIT: applied (or, if spilled, waiting for its
 * parts).  Anything else: nothing was done; the transaction stays usable.
 * *missing as in cvg_admission_look().  The entry is stored in the log verbatim.
 */
extern CvgVerdict cvg_apply_entry(const CvgEntryHeader *header, CvgSlice body,
								  CvgClockEntry *missing);

/*
 * How the entries that follow in this transaction are applied.  sqlerrcode is the error that the
 * link was stuck on: CVG_APPLY_QUARANTINE treats it as permanent, whatever its class.
 */
extern void cvg_apply_set_mode(CvgApplyMode mode, int sqlerrcode);

/* Which change was the current error about?  Call in PG_CATCH, before the abort. */
extern void cvg_apply_error_site(CvgErrorSite *site);

/* Decide without applying, outside a transaction.  The decision may differ later. */
extern CvgVerdict cvg_apply_look(CvgDb *db, const CvgEntryHeader *header, CvgSlice body,
								 CvgClockEntry *missing);
extern void cvg_apply_part(int part, CvgSlice bytes);

/*
 * The record of a migration has to be known before its commands (schema/run/rulings.h).  If the first
 * of these is true for a spilled entry, pass all its parts to the second before applying them.  In a
 * resync, pass all rows of converge.notes to the third before applying any command.
 */
extern bool cvg_apply_wants_foresight(void);
extern void cvg_apply_foresee_part(int part, CvgSlice bytes);
extern void cvg_apply_foresee_rows(uint64 descriptor, CvgSlice inserts);

/*
 * Return the stable clock with what the entries of this transaction have brought, which others see
 * only after its commit.  It is empty if the transaction applies nothing.
 */
extern CvgSlice cvg_applied_stable(void);

/* Does the current entry come from a branch (replication/branch/gate.h)? */
extern bool cvg_apply_is_gated(void);

/*
 * Should the open transaction commit now?  True if somebody waits for it, say for a row that it
 * has written, or if it has run a command.
 */
extern bool cvg_apply_is_awaited(void);

/*
 * What a joining node applies instead of entries: rows of a peer's snapshot, all of one descriptor
 * (returns the number of rows so far); an entry or part for the log only; how far those rows
 * include an origin; and the stable clock.
 */
extern int64 cvg_apply_rows(uint64 descriptor, CvgSlice inserts);
extern void cvg_apply_log_only(const CvgEntryHeader *header, int part, CvgSlice bytes);
extern void cvg_apply_taken_over(CvgSlice origin, const CvgReached *reached, int64 floor);
extern void cvg_apply_stable(CvgSlice stable);

/* ERROR unless cvg_apply_rows() could match a descriptor with a table here. */
extern void cvg_apply_check_table(uint64 descriptor);

/*
 * Call after cvg_apply_begin() if the rows are those of a resync, which meet rows that are here:
 * commands among them are run, and conflicts are named as if the peer had made the change.
 * "repeated" is filled as commands arrive, and must last until the commit.  It may be NULL.
 */
extern void cvg_apply_resyncing(CvgRepeatedInserts *repeated);

/*
 * Let rows of the resync in this transaction be quarantined like changes of an entry.  "entry" is the
 * last one that it stands for, and "horizons" are ours before it; both must last until the commit.
 */
extern void cvg_apply_resync_may_quarantine(const CvgEntryHeader *entry, CvgSlice horizons);

/*
 * After cvg_apply_rows(): decide about quarantined rows and close all tables, as the commit would.
 * commands: first do what these have put off.
 */
extern void cvg_apply_settle(bool commands);

/* What the open transaction has done so far. */
extern CvgApplyCounts cvg_apply_counts(void);

/* Progress, commit, publish in shared memory.  Returns what was done. */
extern CvgApplyCounts cvg_apply_commit(void);

/*
 * A helper's transaction (apply_ahead.c) begins with the first of these instead of cvg_apply_begin().
 * "stable" is what the entries before "first" have brought.  After its entries it calls the second,
 * and the third when its predecessors have committed.
 */
extern void cvg_apply_begin_ahead(const CvgEntryHeader *first, CvgSlice stable);
extern void cvg_apply_prepare_commit(void);
extern CvgApplyCounts cvg_apply_commit_ahead(void);

/* In a helper's transaction, raise an ERROR if something is unusual. */
extern void cvg_refuse_ahead(bool is_unusual, const char *what);

/* Run a command that was left to the background, after cvg_apply_begin() and with a snapshot. */
struct CvgCommand;
extern void cvg_apply_pending(const struct CvgCommand *command);

/* Retry quarantined changes when it is time.  For the manager, outside a transaction. */
extern void cvg_retry_changes(CvgDb *db);

/* Is it a descriptor of converge.commands or converge.notes, whose rows are obeyed as they come? */
extern bool cvg_descriptor_is_commands(const CvgDescriptor *desc);

extern bool cvg_apply_shared_batch_failed(void);

#endif							/* CVG_APPLY_APPLY_H */
