/*-------------------------------------------------------------------------
 *
 * quarantine.h
 *	  Rows that violate a constraint on this node, and wait in converge.quarantine.
 *
 * Two nodes can write rows that are valid by themselves, but violate a constraint together, such as
 * two rows with one unique value.  The row that loses is *quarantined*: it is kept outside its
 * table until the conflict is resolved.  The files of this folder are:
 *
 * discard.c		showing and discarding quarantined rows
 * wanted_values.c	the values that a row needs in unique indexes and exclusion constraints
 * counter.c		whether there are any, in shared memory
 * reasons.c		converge.reasons and converge.quarantine_rules
 *
 * In replication/quarantine:
 *
 * rows.c			apply quarantines a row, and notes those that may come back
 * contest.c		apply decides which of them are visible, with the help of ranks.c
 * local_write.c	a local write takes a value that a quarantined row wants
 * sweep.c			the manager looks at quarantined rows again
 *
 * core/row/claims.h decides which of two rows is visible.  Quarantined rows are stored and found
 * like tombstones (storage/tombstone/tombstone.h).  rows.c, contest.c and local_write.c are steps
 * of apply and of capture, and work on their state, so replication/apply/apply_int.h and
 * replication/capture/capture_int.h declare them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_H
#define CVG_QUARANTINE_H

#include "node/compat.h"

#include "core/row/claims.h"
#include "node/shmem.h"
#include "nodes/execnodes.h"
#include "utils/timestamp.h"

/* ----------------------------------------------------------------
 *		counter.c; no lock is needed
 * ----------------------------------------------------------------
 */

extern CvgDbArea cvg_quarantine_area;

/*
 * Return a number, never 0, that changes with every row that is quarantined, before that commits.
 */
extern uint64 cvg_quarantine_version(CvgDb *db);

/* Change the version.  Call this after inserting a quarantined row, and before the commit. */
extern void cvg_quarantine_version_bump(CvgDb *db);

/* Record that the manager has found no quarantined rows after it read this version. */
extern void cvg_quarantine_found_empty(CvgDb *db, uint64 version);

/* Has the manager found no quarantined rows with this version? */
extern bool cvg_quarantine_was_empty(CvgDb *db, uint64 version);

/* ----------------------------------------------------------------
 *		sweep.c
 * ----------------------------------------------------------------
 */

/*
 * Check again the quarantined rows whose conflicts local writes may have resolved.  The manager
 * calls this now and then, in a transaction of its own.
 */
extern void cvg_quarantine_sweep(void);

/* Likewise for all of them at once.  For another worker, outside a transaction. */
extern void cvg_quarantine_sweep_now(void);

/* ----------------------------------------------------------------
 *		wanted_values.c
 *
 * Quarantined rows are found by the hashes of the values that they want.  Rows that exclude each
 * other in an index have equal hashes, but equal hashes prove nothing.
 * ----------------------------------------------------------------
 */

/* Is this a unique index or an exclusion constraint that writes must respect? */
static inline bool
cvg_index_excludes(const IndexInfo *info)
{
	return info->ii_ReadyForInserts && (info->ii_Unique || info->ii_ExclusionOps != NULL);
}

/*
 * Return the columns that decide whether, and under which value, a row is in an index.  Attribute
 * numbers are offset by FirstLowInvalidHeapAttributeNumber.
 */
extern Bitmapset *cvg_index_attrs(const IndexInfo *info);

/*
 * Compute a row's values in a unique or exclusion index, in the per-tuple context.  Returns false
 * if the row cannot conflict there, because of the index's predicate or a NULL.
 */
extern bool cvg_wanted_values(IndexInfo *info, TupleTableSlot *slot, EState *estate, Datum *values,
							  bool *nulls);

/*
 * Return the hash of values from cvg_wanted_values().  For a unique index, "info" must have been
 * completed by BuildSpeculativeIndexInfo().
 */
extern int64 cvg_wanted_hash(Relation index, const IndexInfo *info, const Datum *values,
							 const bool *nulls);

/* Do two rows exclude each other in an index, given their results of cvg_wanted_values()? */
extern bool cvg_wanted_conflict(Relation index, const IndexInfo *info, const Datum *a,
								const bool *anull, const Datum *b, const bool *bnull);

/* ----------------------------------------------------------------
 *		reasons.c
 * ----------------------------------------------------------------
 */

/*
 * Record that the row whose key has the hash "quarantined" wants the value with the hash "keyhash".
 * Returns false if that was already recorded.
 */
extern bool cvg_reason_add(Oid relid, int64 keyhash, int64 quarantined);

/* Receives the hash of the key of a quarantined row. */
typedef void (*CvgReasonFn) (int64 quarantined, void *arg);

/* Call fn for all rows that may want the value with this hash, including uncommitted ones. */
extern void cvg_reason_each(Oid relid, int64 keyhash, CvgReasonFn fn, void *arg);

/*
 * Delete a table's reasons whose rows are no longer quarantined.  The caller has called
 * cvg_shelf_lock_quarantined().
 */
extern void cvg_reasons_purge(Oid relid);

/* Delete all reasons of a table. */
extern void cvg_reasons_forget(Oid relid);

/* Return the next larger OID of a table that has reasons, or InvalidOid. */
extern Oid	cvg_reasons_next_table(Oid after);

/* Delete the reasons of all tables.  Call this as the superuser, with SPI connected. */
extern void cvg_reasons_clear(void);

/* Unless noted otherwise, call the following as the superuser, with SPI connected. */

/*
 * Set a table's rule to merge duplicate rows automatically.  "columns" is the text of an array, as
 * for converge.unite(); NULL removes the rule.
 */
extern void cvg_quarantine_rule_unite(Oid relid, const char *columns);

/* Likewise for converge.unite_latest().  Either rule replaces the other. */
extern void cvg_quarantine_rule_unite_latest(Oid relid, const char *columns);

/* Set a table's rule to discard quarantined rows "after" an interval; NULL removes the rule. */
extern void cvg_quarantine_rule_discard(Oid relid, const char *after);

/* Delete the rules of a table that is no longer replicated.  Any session may call this. */
extern void cvg_quarantine_rules_forget(Oid relid);

/* A quarantined row to which a rule applies. */
typedef struct CvgRuleMatch
{
	Oid			relid;
	char	   *key;			/* the row's key, as the text of a jsonb */
	char	   *columns;		/* the argument for converge.unite(); NULL to discard the row */
	bool		takes_latest;	/* call converge.unite_latest() instead */
} CvgRuleMatch;

/*
 * Choose up to "batch" rows of converge_internal.ruled_duplicates that it is this node's turn to
 * merge, and return their ids, separated by commas.  The caller is connected to SPI.
 */
extern char *cvg_duplicates_in_turn(int batch);

/* Does any table have a rule? */
extern bool cvg_quarantine_rules_any(void);

/* Set *rows to a palloc'ed batch of rows to which a rule applies, and return their number. */
extern int	cvg_quarantine_rule_rows(CvgRuleMatch **rows);

#endif							/* CVG_QUARANTINE_H */
