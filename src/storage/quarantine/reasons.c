/*-------------------------------------------------------------------------
 *
 * reasons.c
 *	  Access to converge.reasons and converge.quarantine_rules.
 *
 * converge.reasons lists the values that quarantined rows want in unique indexes and exclusion
 * constraints (wanted_values.c).  In each *reason*, relid is the root table, keyhash is the hash of
 * the value, and quarantined is the hash of the row's key, as in converge.quarantine.  The table is
 * indexed on (relid, keyhash).
 *
 * When a visible row changes, replication/quarantine looks up the rows that wanted its old values,
 * and checks whether they can become visible.  A stale reason only costs a lookup, and
 * cvg_reasons_purge() removes it.
 *
 * Reasons are inserted and deleted, never updated.  One that a transaction in progress is inserting
 * or deleting counts as present.  Writers hold the lock on the table's quarantined rows;
 * core/row/claims.h explains why no reason is missed.
 *
 * converge.quarantine_rules says for which tables the manager merges or discards quarantined rows
 * by itself (discard.c).  quarantine.h declares and describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/meta.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "storage/quarantine/quarantine.h"
#include "storage/tombstone/tombstone.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"

enum
{
	REASON_RELID = 1,
	REASON_KEYHASH,
	REASON_QUARANTINED
};

/*
 * Begin a scan of a table's reasons, or only of those for one value if keyhash is not NULL.  *dirty
 * is initialized as the scan's snapshot, and must outlive the scan.
 */
static void
begin_reasons(CvgRows *rows, Snapshot dirty, Oid relid, int64 *keyhash, LOCKMODE lockmode)
{
	ScanKeyData keys[2];

	ScanKeyInit(&keys[0], REASON_RELID, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(relid));
	if (keyhash != NULL)
		ScanKeyInit(&keys[1], REASON_KEYHASH, BTEqualStrategyNumber, F_INT8EQ,
					Int64GetDatum(*keyhash));
	InitDirtySnapshot(*dirty);
	cvg_rows_scan(rows, CVG_T_REASONS, dirty, keyhash != NULL ? 2 : 1, keys, lockmode);
}

/* Call fn with the key hash of each quarantined row that may want the value with this hash. */
void
cvg_reason_each(Oid relid, int64 keyhash, CvgReasonFn fn, void *arg)
{
	SnapshotData dirty;
	CvgRows		rows;

	begin_reasons(&rows, &dirty, relid, &keyhash, AccessShareLock);
	while (cvg_rows_next(&rows))
		fn(DatumGetInt64(cvg_rows_get(&rows, REASON_QUARANTINED)), arg);
	cvg_rows_end(&rows);
}

/* Record that a quarantined row wants a value.  Returns false if that was already recorded. */
bool
cvg_reason_add(Oid relid, int64 keyhash, int64 quarantined)
{
	bool		there = false;
	SnapshotData dirty;
	CvgRows		rows;

	begin_reasons(&rows, &dirty, relid, &keyhash, RowExclusiveLock);
	while (!there && cvg_rows_next(&rows))
		there = DatumGetInt64(cvg_rows_get(&rows, REASON_QUARANTINED)) == quarantined;
	cvg_rows_end(&rows);
	if (!there)
		cvg_rows_add(CVG_T_REASONS,
					 CVG_ROW(ObjectIdGetDatum(relid), Int64GetDatum(keyhash),
							 Int64GetDatum(quarantined)));
	return !there;
}

/* Delete a table's reasons whose rows are no longer quarantined. */
void
cvg_reasons_purge(Oid relid)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	SnapshotData dirty;
	CvgRows		rows;

	snapshot->curcid = InvalidCommandId;	/* all of our own commands */
	begin_reasons(&rows, &dirty, relid, NULL, RowExclusiveLock);
	while (cvg_rows_next(&rows))
	{
		int64		quarantined = DatumGetInt64(cvg_rows_get(&rows, REASON_QUARANTINED));

		CHECK_FOR_INTERRUPTS();
		if (!cvg_shelf_has(CVG_QUARANTINE, relid, quarantined, quarantined, snapshot))
			cvg_rows_delete(&rows);
	}
	cvg_rows_end(&rows);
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

/* The most rows that cvg_quarantine_rule_rows() returns at once, for each kind of rule. */
#define MAX_ROWS	100

/* Delete a table's row of converge.quarantine_rules if neither rule is set any more. */
static void
drop_empty(Oid relid)
{
	(void) cvg_sql("DELETE FROM converge.quarantine_rules "
				   "WHERE relid = $1 AND unite IS NULL AND discard_after IS NULL", "o", relid);
}

/* Set the rule to merge duplicate rows with converge.unite() and these columns; NULL removes it. */
void
cvg_quarantine_rule_unite(Oid relid, const char *columns)
{
	(void) cvg_sql("INSERT INTO converge.quarantine_rules (relid, unite) VALUES ($1, $2::text[])"
				   " ON CONFLICT (relid) DO UPDATE SET unite = excluded.unite",
				   "os", relid, columns);
	(void) cvg_sql("UPDATE converge.quarantine_rules SET takes_latest = false WHERE relid = $1",
				   "o", relid);
	drop_empty(relid);
}

void
cvg_quarantine_rule_unite_latest(Oid relid, const char *columns)
{
	cvg_quarantine_rule_unite(relid, columns);
	(void) cvg_sql("UPDATE converge.quarantine_rules SET takes_latest = unite IS NOT NULL"
				   " WHERE relid = $1", "o", relid);
}

/* Set the rule to discard rows that have been quarantined for this interval; NULL removes it. */
void
cvg_quarantine_rule_discard(Oid relid, const char *after)
{
	(void) cvg_sql("INSERT INTO converge.quarantine_rules (relid, discard_after) "
				   "VALUES ($1, $2::interval) ON CONFLICT (relid) DO UPDATE "
				   "SET discard_after = excluded.discard_after", "os", relid, after);
	drop_empty(relid);
}

void
cvg_quarantine_rules_forget(Oid relid)
{
	(void) cvg_trusted_sql("DELETE FROM converge.quarantine_rules WHERE relid = $1", "o",
						   relid);
}

bool
cvg_quarantine_rules_any(void)
{
	return cvg_rows_any(CVG_T_QUARANTINE_RULES, InvalidOid);
}

/*
 * Return the part of a query that adds the rows for converge.unite_latest().  In random order,
 * those that fail block no others.  "filter" is a WHERE clause, or empty.
 */
static const char *
latest_rows_query(const char *filter)
{
	return psprintf(" UNION ALL SELECT * FROM (SELECT relid,"
					" COALESCE(converge.show_key(relid, key), converge.show_row(relid, "
					"image)) AS key, unite, true FROM (SELECT * "
					"FROM converge_internal.due_duplicates WHERE id = ANY ('{%s}') "
					"ORDER BY random() LIMIT %d) due) shown %s",
					cvg_duplicates_in_turn(MAX_ROWS), MAX_ROWS, filter);
}

/* Set *rows to a batch of quarantined rows to which a rule applies, and return their number. */
int
cvg_quarantine_rule_rows(CvgRuleMatch **rows)
{
	const char *filter = cvg_branches() == NIL ? "" :
		"WHERE (relid, key) NOT IN (SELECT r.relid, k"
		" FROM converge.quarantine_rules r, converge_internal.split_pairs(r.relid) k)";
	uint64		n = cvg_sql(psprintf("(SELECT relid, key, columns, false FROM converge.ending_rows"
									 " %s LIMIT %d)%s",
									 filter, MAX_ROWS, latest_rows_query(filter)),
							"");

	*rows = palloc(sizeof(CvgRuleMatch) * Max(n, 1));
	for (uint64 i = 0; i < n; i++)
		(*rows)[i] = (CvgRuleMatch) {cvg_sql_int64(i, 1), cvg_sql_text(i, 2), cvg_sql_text(i, 3),
									 cvg_sql_bool(i, 4)};
	return (int) n;
}
