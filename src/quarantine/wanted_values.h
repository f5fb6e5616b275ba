/*-------------------------------------------------------------------------
 *
 * wanted_values.h
 *	  The values of a row that no other row may have: in unique indexes and
 *	  exclusion constraints other than the key.
 *
 * Quarantined rows are found by the hashes of the values that they want (quarantine/reasons.h).
 * Rows that exclude each other in an index have equal hashes, but equal hashes prove nothing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_WANTED_VALUES_H
#define CVG_QUARANTINE_WANTED_VALUES_H

#include "compat.h"

#include "core/row/claims.h"
#include "nodes/execnodes.h"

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

#endif							/* CVG_QUARANTINE_WANTED_VALUES_H */
