/*-------------------------------------------------------------------------
 *
 * conflictlog.h
 *	  History of conflicts: converge.conflict_log.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_CONFLICTLOG_H
#define CVG_CATALOG_CONFLICTLOG_H

#include "compat.h"

#include "core/base/base.h"
#include "executor/tuptable.h"
#include "utils/relcache.h"

typedef struct CvgConflict
{
	Oid			relid;			/* of the root */
	const char *type;
	const char *decision;
	CvgSlice	origin;
	Datum		key;			/* jsonb, 0 = none; made by cvg_conflict_row() */
	Datum		local_row;
	Datum		remote_row;
	CvgSlice	local_state;	/* empty: no row was here */
	CvgSlice	remote_state;
} CvgConflict;

/*
 * Some columns of a row as jsonb, in the current context; 0 if none are
 * included.  Runs the column types' casts: call as the table's owner.
 */
extern Datum cvg_conflict_row(Relation rel, TupleTableSlot *slot, const bool *include);

/* The row clock of a state as a converge.vclock; NULL if there is no state. */
extern Datum cvg_state_clock(CvgSlice state, bool *isnull);

/* Insert the record: call as superuser. */
extern void cvg_conflict_log(const CvgConflict *conflict);

/*
 * Describe the conflicts of a row.  Returns the number of result rows (time, text).  key is a JSON object,
 * and nkeys the number of key columns in the table.  Call as the superuser, with SPI connected.
 */
extern uint64 cvg_conflicts_in_words(Oid relid, const char *key, int nkeys);

/*
 * Delete up to max records that are older than oldest, and up to max beyond limit.  Returns true if more
 * may be left.  Call inside cvg_sql_begin().
 */
extern bool cvg_conflicts_trim(TimestampTz oldest, int limit, int max);

#endif							/* CVG_CATALOG_CONFLICTLOG_H */
