/*-------------------------------------------------------------------------
 *
 * quarantine.h
 *	  Rows that violate a constraint on this node, and wait in converge.quarantine.
 *
 * discard.c		showing and discarding quarantined rows
 * wanted_values.c	the values that a row needs in unique indexes and exclusion constraints
 * counter.c		whether there are any, in shared memory
 * reasons.c		converge.reasons and converge.quarantine_rules
 *
 * In replication/quarantine:
 *
 * rows.c			apply quarantines a row, and notes those that may come back
 * contest.c		apply decides which of them are visible, by the ages in claim_ages.c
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

/* A number, never 0, that changes with every row that is quarantined, before that commits. */
extern uint64 cvg_quarantine_version(CvgDb *db);
extern void cvg_quarantine_version_bump(CvgDb *db);

/* The manager has found no rows with this version; and the question whether it has. */
extern void cvg_quarantine_found_empty(CvgDb *db, uint64 version);
extern bool cvg_quarantine_was_empty(CvgDb *db, uint64 version);

/* ----------------------------------------------------------------
 *		sweep.c
 * ----------------------------------------------------------------
 */

/*
 * Look again at quarantined rows of tables that local writes may have freed;
 * called now and then by the manager, in a transaction of its own.
 */
extern void cvg_quarantine_sweep(void);

/* ----------------------------------------------------------------
 *		wanted_values.c
 *
 * Quarantined rows are found by the hashes of the values that they want.  Rows that exclude each
 * other in an index have equal hashes, but equal hashes prove nothing.
 * ----------------------------------------------------------------
 */

/* The first release in which a claim is as old as its value (core/row/claims.h). */
#define CVG_RELEASE_CLAIMS		CVG_RELEASE(0, 3, 0)

/* Is this a unique index or an exclusion constraint that writes must respect? */
static inline bool
cvg_index_excludes(const IndexInfo *info)
{
	return info->ii_ReadyForInserts && (info->ii_Unique || info->ii_ExclusionOps != NULL);
}

/* Columns that decide whether, and under which value, a row is in an index; numbered as in RTEs. */
extern Bitmapset *cvg_index_attrs(const IndexInfo *info);

/*
 * A row's values in such an index, in the per-tuple context.  False if it is not in the index, or a
 * NULL exempts it.
 */
extern bool cvg_wanted_values(IndexInfo *info, TupleTableSlot *slot, EState *estate, Datum *values,
							  bool *nulls);

/*
 * Hash those values.  The operators are those of BuildSpeculativeIndexInfo(), or of the constraint.
 */
extern int64 cvg_wanted_hash(Relation index, const IndexInfo *info, const Datum *values,
							 const bool *nulls);

/* Do these values of two rows exclude each other? */
extern bool cvg_wanted_conflict(Relation index, const IndexInfo *info, const Datum *a,
								const bool *anull, const Datum *b, const bool *bnull);

/* ----------------------------------------------------------------
 *		reasons.c
 * ----------------------------------------------------------------
 */

/* Is the table there? */
extern bool cvg_reasons_exist(void);

/* Record a value that a row wants; false if it was already recorded. */
extern bool cvg_reason_add(Oid relid, int64 keyhash, int64 quarantined);

/* Call fn for all rows that may want this value, those of transactions in progress included. */
typedef void (*CvgReasonFn) (int64 quarantined, void *arg);
extern void cvg_reason_each(Oid relid, int64 keyhash, CvgReasonFn fn, void *arg);

/* Delete the entries of rows that are no longer quarantined.  The caller holds the lock. */
extern void cvg_reasons_purge(Oid relid);

/*
 * Delete a table's entries; find the next table that has any; delete all (as the superuser, with
 * SPI).
 */
extern void cvg_reasons_forget(Oid relid);
extern Oid	cvg_reasons_next_table(Oid after);
extern void cvg_reasons_clear(void);

/* Unless noted otherwise, call the following as the superuser, with SPI connected. */

/* columns is as for converge.unite(); NULL turns the rule off. */
extern void cvg_quarantine_rule_unite(Oid relid, const char *columns);

/* after is the text of an interval; NULL turns the rule off. */
extern void cvg_quarantine_rule_discard(Oid relid, const char *after);

/* Delete the rules of a table that is no longer replicated.  Any session may call this. */
extern void cvg_quarantine_rules_forget(Oid relid);

/* A quarantined row to which a rule applies. */
typedef struct CvgEndedRow
{
	Oid			relid;
	Oid			owner;
	char	   *key;			/* jsonb */
	char	   *columns;		/* set: unite it; NULL: discard it */
} CvgEndedRow;

/* Are there any rules?  Fetch a batch of such rows. */
extern bool cvg_quarantine_rules_any(void);
extern int	cvg_quarantine_rule_rows(CvgEndedRow **rows);

#endif							/* CVG_QUARANTINE_H */
