/*-------------------------------------------------------------------------
 *
 * reasons.c
 *	  What quarantined rows wait for (converge.reasons), and when they end (quarantine_rules).
 *
 * Entries are inserted and deleted, never updated.  An entry that is being
 * inserted or deleted by a transaction in progress counts as there.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/meta.h"
#include "catalog/reasons.h"
#include "catalog/rows.h"
#include "catalog/shelves.h"
#include "catalog/sql.h"
#include "utils/fmgroids.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

enum
{
	REASON_RELID = 1,
	REASON_KEYHASH,
	REASON_QUARANTINED,
	REASON_COLUMNS = REASON_QUARANTINED
};

typedef struct ReasonScan
{
	Relation	rel;
	SnapshotData dirty;
	SysScanDesc scan;
} ReasonScan;

static void
begin_reasons(ReasonScan *s, Oid relid, int64 *keyhash, LOCKMODE lockmode)
{
	ScanKeyData keys[2];

	ScanKeyInit(&keys[0], REASON_RELID, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(relid));
	if (keyhash != NULL)
		ScanKeyInit(&keys[1], REASON_KEYHASH, BTEqualStrategyNumber, F_INT8EQ,
					Int64GetDatum(*keyhash));
	s->rel = table_open(cvg_table_oid(CVG_T_REASONS), lockmode);
	InitDirtySnapshot(s->dirty);
	s->scan = systable_beginscan(s->rel, cvg_index_oid(CVG_T_REASONS), true, &s->dirty,
								 keyhash != NULL ? 2 : 1, keys);
}

static bool
next_reason(ReasonScan *s, HeapTuple *tuple, int64 *quarantined)
{
	bool		isnull;

	*tuple = systable_getnext(s->scan);
	if (!HeapTupleIsValid(*tuple))
		return false;
	*quarantined = DatumGetInt64(heap_getattr(*tuple, REASON_QUARANTINED, RelationGetDescr(s->rel), &isnull));
	return true;
}

static void
end_reasons(ReasonScan *s)
{
	systable_endscan(s->scan);
	table_close(s->rel, NoLock);
}

bool
cvg_reasons_exist(void)
{
	return cvg_table_exists(CVG_T_REASONS);
}

void
cvg_reason_each(Oid relid, int64 keyhash, CvgReasonFn fn, void *arg)
{
	ReasonScan	s;
	HeapTuple	tuple;
	int64		quarantined;

	begin_reasons(&s, relid, &keyhash, AccessShareLock);
	while (next_reason(&s, &tuple, &quarantined))
		fn(quarantined, arg);
	end_reasons(&s);
}

bool
cvg_reason_add(Oid relid, int64 keyhash, int64 quarantined)
{
	Datum		values[REASON_COLUMNS];
	bool		nulls[REASON_COLUMNS] = {0};
	bool		there = false;
	ReasonScan	s;
	HeapTuple	tuple;
	int64		other;

	begin_reasons(&s, relid, &keyhash, RowExclusiveLock);
	while (!there && next_reason(&s, &tuple, &other))
		there = other == quarantined;
	if (!there)
	{
		values[REASON_RELID - 1] = ObjectIdGetDatum(relid);
		values[REASON_KEYHASH - 1] = Int64GetDatum(keyhash);
		values[REASON_QUARANTINED - 1] = Int64GetDatum(quarantined);
		cvg_meta_insert(s.rel, values, nulls, REASON_COLUMNS);
		CommandCounterIncrement();
	}
	end_reasons(&s);
	return !there;
}

void
cvg_reasons_purge(Oid relid)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	ReasonScan	s;
	HeapTuple	tuple;
	int64		quarantined;

	snapshot->curcid = InvalidCommandId;	/* all of our own commands */
	begin_reasons(&s, relid, NULL, RowExclusiveLock);
	while (next_reason(&s, &tuple, &quarantined))
	{
		TM_FailureData failure;

		CHECK_FOR_INTERRUPTS();
		if (!cvg_shelf_has(CVG_QUARANTINE, relid, quarantined, quarantined, snapshot))
			(void) cvg_heap_delete(s.rel, &tuple->t_self, GetCurrentCommandId(true), &failure);
	}
	end_reasons(&s);
	UnregisterSnapshot(snapshot);
	CommandCounterIncrement();
}

void
cvg_reasons_forget(Oid relid)
{
	cvg_rows_delete_all(CVG_T_REASONS, relid);
}

Oid
cvg_reasons_next_table(Oid after)
{
	return cvg_rows_next_relid(CVG_T_REASONS, after);
}

void
cvg_reasons_clear(void)
{
	(void) cvg_sql("DELETE FROM converge.reasons", "");
}

/* ----------------------------------------------------------------
 *		Rules
 * ----------------------------------------------------------------
 */

/* The most rows ended in one pass. */
#define MAX_ROWS	"100"

static void
drop_empty(Oid relid)
{
	(void) cvg_sql("DELETE FROM converge.quarantine_rules WHERE relid = $1 AND unite IS NULL AND discard_after IS NULL", "o", relid);
}

void
cvg_quarantine_rule_unite(Oid relid, const char *columns)
{
	(void) cvg_sql("INSERT INTO converge.quarantine_rules (relid, unite) VALUES ($1, $2::text[])"
				   " ON CONFLICT (relid) DO UPDATE SET unite = excluded.unite", "os", relid, columns);
	drop_empty(relid);
}

void
cvg_quarantine_rule_discard(Oid relid, const char *after)
{
	(void) cvg_sql("INSERT INTO converge.quarantine_rules (relid, discard_after) VALUES ($1, $2::interval)"
				   " ON CONFLICT (relid) DO UPDATE SET discard_after = excluded.discard_after", "os", relid, after);
	drop_empty(relid);
}

void
cvg_quarantine_rules_forget(Oid relid)
{
	if (cvg_table_exists(CVG_T_QUARANTINE_RULES))
		(void) cvg_trusted_sql("DELETE FROM converge.quarantine_rules WHERE relid = $1", "o", relid);
}

bool
cvg_quarantine_rules_any(void)
{
	return cvg_rows_any(CVG_T_QUARANTINE_RULES, InvalidOid);
}

int
cvg_quarantine_rule_rows(CvgEndedRow **rows)
{
	uint64		n = cvg_sql("SELECT relid, relowner, key, columns FROM converge.ending_rows LIMIT " MAX_ROWS, "");

	*rows = palloc(sizeof(CvgEndedRow) * Max(n, 1));
	for (uint64 i = 0; i < n; i++)
		(*rows)[i] = (CvgEndedRow) {
			cvg_sql_int64(i, 1), cvg_sql_int64(i, 2), cvg_sql_text(i, 3), cvg_sql_text(i, 4)
		};
	return (int) n;
}
