/*-------------------------------------------------------------------------
 *
 * conflictlog.h
 *	  History of conflicts: converge.conflict_log.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_CONFLICTLOG_H
#define CVG_CATALOG_CONFLICTLOG_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "node/catalog/row_records.h"

/* Kinds of conflicts, named as in the server's logical replication where it has them. */
typedef enum CvgConflictType
{
	CVG_CT_NONE,
	CVG_CT_INSERT_EXISTS,
	CVG_CT_UPDATE_ORIGIN_DIFFERS,
	CVG_CT_UPDATE_EXISTS,
	CVG_CT_UPDATE_MISSING,
	CVG_CT_UPDATE_DELETED,
	CVG_CT_DELETE_ORIGIN_DIFFERS,
	CVG_CT_DELETE_MISSING,
	CVG_CT_MULTIPLE_UNIQUE_CONFLICTS,
	CVG_CT_COLUMN_DROPPED,
	CVG_CT_TABLE_DROPPED,
	CVG_CT_INSERTED_TWICE,
	CVG_CT_CREATED_TWICE
} CvgConflictType;

typedef enum CvgConflictDecision
{
	CVG_CD_APPLY_REMOTE,
	CVG_CD_KEEP_LOCAL,
	CVG_CD_MERGE,
	CVG_CD_SET_ASIDE
} CvgConflictDecision;

typedef struct CvgConflict
{
	Oid			relid;			/* of the root */
	CvgConflictType type;
	CvgConflictDecision decision;
	CvgSlice	origin;
	Datum		key;			/* jsonb, 0 = none; made by cvg_conflict_row() */
	Datum		local_row;
	Datum		remote_row;
	CvgSlice	local_state;	/* empty: no row was here */
	CvgSlice	remote_state;
	const CvgDescriptor *gone;	/* names the table if that has been dropped; may be NULL */
	CvgStamp	defined_at;		/* see row_records.h; 0 = now */
	bool		is_harmless;	/* it has lost nothing, and no finding needs it */
} CvgConflict;

/* The row clock of a state as a converge.vclock; NULL if there is no state. */
extern Datum cvg_state_clock(CvgSlice state, bool *isnull);

/* Insert the record, or only count a harmless update of a row that has had several.  Call as superuser. */
extern void cvg_conflict_log(const CvgConflict *conflict);

/*
 * Describe the conflicts of a row.  Returns the number of result rows (time, text).  key and equal are two spellings
 * of a whole key as JSON, which is found by index; without equal, key is what the row contains.  Call as the superuser, with SPI connected.
 */
extern uint64 cvg_conflicts_in_words(Oid relid, const char *key, const char *equal);

/*
 * Delete a batch of the conflicts from before a time, and add up those that were only counted; or a batch of those
 * beyond a limit (record_limits.h).  Both return whether there may be more, and need SPI connected.
 */
extern bool cvg_conflicts_expire(TimestampTz oldest);
extern bool cvg_conflicts_trim(int limit, bool recount);

extern const CvgRecordSource cvg_conflict_records;

#endif							/* CVG_CATALOG_CONFLICTLOG_H */
