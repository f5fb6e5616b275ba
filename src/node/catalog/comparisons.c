/*-------------------------------------------------------------------------
 *
 * comparisons.c
 *	  The tables behind the automatic comparison of replicated tables with peers.
 *
 * The exported functions are described in comparisons.h.
 *
 * compare_rows(table, peer, keys, mend) returns the rows that differ, among all rows if keys is
 * NULL, and repairs them if mend is true.  Its column "mended" says whether a row can be repaired,
 * even if mend is false.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.  cvg_foreach_row() scans one of our tables without SPI: the rows about the
 * given relation, or all for InvalidOid.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/namespace.h"
#include "core/copy/difference.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/copied_tables.h"
#include "node/catalog/damage.h"
#include "node/catalog/doubts.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "utils/array.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

/* The most findings kept from one comparison. */
#define MAX_FINDINGS	10000

/* After a failure, the table is due again after this fraction of the interval. */
#define RETRY_PART		24

/* The condition that row c of converge.comparisons is due; $1 is the interval in seconds. */
#define DUE	"c.compared_at + pg_catalog.make_interval(secs => $1) <= pg_catalog.now() AND " \
	"(c.tried_at IS NULL OR c.tried_at + pg_catalog.make_interval(secs => $1 / " \
	CppAsString2(RETRY_PART) ") <= pg_catalog.now())"

/* The condition that a finding is to be looked at again, as often as a failed comparison. */
#define IS_OLD	"found_at + pg_catalog.make_interval(secs => $1 / " CppAsString2(RETRY_PART) \
	" + 1) <= pg_catalog.now()"

/* Columns of converge.local_writes. */
enum
{
	LOCAL_WRITES_RELID = 1,
	LOCAL_WRITES_AS_REPLICA
};

void
cvg_local_write_record(Oid relid, bool as_replica)
{
	bool		found = false;
	Relation	rel;

	cvg_foreach_row(rows, CVG_T_LOCAL_WRITES, InvalidOid, RowExclusiveLock)
		found |= DatumGetObjectId(cvg_rows_get(&rows, LOCAL_WRITES_RELID)) == relid &&
			DatumGetBool(cvg_rows_get(&rows, LOCAL_WRITES_AS_REPLICA)) == as_replica;
	if (found)
		return;

	/*
	 * Concurrent transactions may each add a row, so that neither waits.  SPI is not used, because
	 * it would increment the command counter, and the running statement already has its command id.
	 */
	rel = table_open(cvg_table_oid(CVG_T_LOCAL_WRITES), RowExclusiveLock);
	cvg_meta_insert(rel, CVG_ROW(ObjectIdGetDatum(relid), BoolGetDatum(as_replica),
								 TimestampTzGetDatum(GetCurrentTimestamp())));
	table_close(rel, NoLock);
}

/*
 * Note that the running statement has found a table equal with a peer's.  A local write that
 * commits meanwhile may lose its record, too; the next automatic comparison finds its rows.
 */
static void
note_equal(Oid relid, const char *peer)
{
	cvg_trusted_sql("DELETE FROM converge.local_writes "
					"WHERE relid = $1 AND since < statement_timestamp()", "o", relid);
	cvg_doubts_lessen(relid, peer);
	cvg_copied_confirm(relid, peer);
}

/*
 * Call after a table's findings have changed.  With the first of them, the present members become
 * its voters, since a later one may have copied a disputed row.  After the last, no row is missing.
 */
static void
follow_findings(Oid relid)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	bool		any = cvg_trusted_sql("SELECT FROM converge.found_differences WHERE relid = $1"
									  " LIMIT 1", "o", relid) > 0;

	cvg_trusted_sql("UPDATE converge.comparisons"
					" SET voters = CASE WHEN $2 THEN $3::text[] || $4 END"
					" WHERE relid = $1 AND (voters IS NULL) = $2", "obss", relid, any,
					cvg_members_literal(db, true), db->replica_id);
	if (!any)
		cvg_damage_forget(relid, CVG_DAMAGE_UNREADABLE);
}

bool
cvg_comparison_has_voter(Oid relid, const char *replica_id)
{
	return cvg_trusted_sql("SELECT FROM converge.comparisons "
						   "WHERE relid = $1 AND $2 <> ALL (voters)",
						   "os", relid, replica_id) == 0;
}

List *
cvg_compared_tables(void)
{
	Oid			own_schema = get_namespace_oid(CVG_SCHEMA, false);
	List	   *tables = NIL;

	if (cvg_own_branch() == NULL)
		return cvg_registered_tables();
	foreach_oid(relid, cvg_registered_tables())
	{
		if (get_rel_namespace(relid) != own_schema &&
			cvg_table_access(relid).read != CVG_REACH_NONE)
			tables = lappend_oid(tables, relid);
	}
	foreach_ptr(CvgStaleMark, mark, cvg_stale_marks())
		tables = list_delete_oid(tables, mark->relid);
	return tables;
}

bool
cvg_may_compare(void)
{
	return cvg_own_branch() == NULL ||
		cvg_trusted_sql("SELECT FROM converge.branches WHERE node_name = $1 AND state = 'active'",
						"s", cvg_own_branch()->name) > 0;
}

CvgSlice
cvg_progress_to_compare(CvgDb *db)
{
	return cvg_has_terms() && !cvg_change_quarantine_any(db) ? cvg_progress_clock(db) :
		cvg_slice(NULL, 0);
}

void
cvg_comparisons_forget(TimestampTz before)
{
	cvg_sql("WITH d AS (DELETE FROM converge.found_differences WHERE found_at < $1 "
			"RETURNING relid) UPDATE converge.comparisons SET differences = 0, voters = NULL "
			"WHERE relid IN (SELECT relid FROM d)", "t", before);
}

bool
cvg_comparison_is_due(int interval_s)
{
	List	   *tables = cvg_registered_tables();
	List	   *compared = cvg_compared_tables();

	cvg_sql("DELETE FROM converge.comparisons WHERE relid <> ALL ($1)", "O", compared);
	cvg_sql("DELETE FROM converge.found_differences WHERE relid <> ALL ($1)", "O", compared);
	cvg_sql("DELETE FROM converge.local_writes WHERE relid <> ALL ($1)", "O", tables);
	cvg_damage_prune(tables);
	cvg_doubts_prune(tables);
	cvg_sql("INSERT INTO converge.comparisons (relid) SELECT r FROM pg_catalog.unnest($1) r "
			"WHERE NOT EXISTS (SELECT FROM converge.comparisons c WHERE c.relid = r)",
			"O", compared);
	return cvg_sql("SELECT FROM converge.comparisons c WHERE " DUE " LIMIT 1", "i", interval_s) >
		0 &&
		cvg_may_compare();
}

bool
cvg_has_findings(void)
{
	return cvg_sql("SELECT FROM converge.found_differences LIMIT 1", "") > 0;
}

bool
cvg_has_old_findings(int interval_s)
{
	return cvg_own_branch() == NULL &&
		cvg_sql("SELECT FROM converge.found_differences WHERE " IS_OLD " LIMIT 1", "i",
				interval_s) > 0;
}

bool
cvg_take_old_findings(int interval_s, CvgDueTable *due)
{
	if (cvg_own_branch() != NULL ||
		cvg_sql("UPDATE converge.found_differences SET found_at = pg_catalog.now()"
				" WHERE (relid, peer) = (SELECT relid, peer FROM converge.found_differences"
				"   WHERE " IS_OLD " LIMIT 1) RETURNING relid::pg_catalog.int8, peer", "i",
				interval_s) == 0)
		return false;
	*due = (CvgDueTable) {(Oid) cvg_sql_int64(0, 1),.peer = cvg_sql_text(0, 2)};
	return true;
}

void
cvg_recheck_findings(Oid relid, const char *peer)
{
	uint64		gone = cvg_sql("DELETE FROM converge.found_differences"
							   " WHERE relid = $1 AND peer = $2 AND key NOT IN (SELECT key"
							   "   FROM converge_internal.compare_rows($1::pg_catalog.regclass, $2,"
							   "     ARRAY(SELECT DISTINCT key FROM converge.found_differences"
							   "       WHERE relid = $1 AND peer = $2), false))", "os", relid,
							   peer);

	/* if not all differences were kept, the others have to be found again */
	if (gone > 0 &&
		cvg_sql("UPDATE converge.comparisons SET differences = GREATEST(differences - $3, 0)"
				" WHERE relid = $1 AND peer = $2 RETURNING differences + $3", "osl", relid, peer,
				(int64) gone) > 0 && cvg_sql_int64(0, 1) > MAX_FINDINGS)
		cvg_comparison_make_due(relid);
	follow_findings(relid);
}

TimestampTz
cvg_oldest_comparison(void)
{
	cvg_sql("SELECT coalesce(pg_catalog.min(compared_at), pg_catalog.now()) "
			"FROM converge.comparisons", "");
	return cvg_sql_int64(0, 1);
}

bool
cvg_comparison_next(int interval_s, CvgDueTable *due)
{
	if (!cvg_may_compare() ||
		cvg_sql("SELECT c.relid::pg_catalog.int8, c.relid::pg_catalog.regclass::pg_catalog.text, "
				"(SELECT d.peer FROM converge.found_differences d WHERE d.relid = c.relid LIMIT 1) "
				"FROM converge.comparisons c JOIN pg_catalog.pg_class t ON t.oid = c.relid "
				"WHERE " DUE " ORDER BY GREATEST(c.compared_at, c.tried_at) LIMIT 1", "i",
				interval_s) == 0)
		return false;
	due->relid = (Oid) cvg_sql_int64(0, 1);
	due->table = cvg_sql_text(0, 2);
	due->peer = cvg_sql_text(0, 3);
	return true;
}

CvgComparisonCounts
cvg_comparison_make(Oid relid, const char *peer, bool repair)
{
	TimestampTz started_at = GetCurrentTimestamp();
	CvgComparisonCounts found;

	/* a branch may never be linked with its earlier office again */
	cvg_sql("DELETE FROM converge.found_differences WHERE relid = $1 AND (peer = $2 OR $3)", "osb",
			relid, peer, cvg_own_branch() != NULL);

	/* a finding that cannot be repaired is stored as already tried */
	cvg_sql("WITH f AS MATERIALIZED (SELECT * FROM "
			"converge_internal.compare_rows($1::pg_catalog.regclass, $2, NULL, false)), "
			"i AS (INSERT INTO converge.found_differences (relid, peer, key, kind, here_clock, "
			"there_clock, tried) SELECT $1, $2, key, kind, here_clock, there_clock, NOT mended "
			"FROM f LIMIT " CppAsString2(MAX_FINDINGS) ") "
			"SELECT pg_catalog.count(*), pg_catalog.count(*) FILTER (WHERE mended) FROM f",
			"os", relid, peer);
	found = (CvgComparisonCounts) {cvg_sql_int64(0, 1), cvg_sql_int64(0, 2)};
	if (found.rows == 0)
		note_equal(relid, peer);
	follow_findings(relid);
	if (!repair || cvg_may_be_accident(found.rows - found.known, 0))
		cvg_damage_forget(relid, CVG_DAMAGE_OUTVOTED);
	cvg_sql("UPDATE converge.comparisons SET peer = $2, tried_at = NULL, last_error = NULL, "
			"differences = $3, seconds = $4 / 1e6, "
			"compared_at = CASE WHEN $5 THEN compared_at ELSE pg_catalog.now() END "
			"WHERE relid = $1",
			"osllb", relid, peer, found.rows, GetCurrentTimestamp() - started_at,
			repair && found.known > MAX_FINDINGS);
	return found;
}

void
cvg_comparison_failed(Oid relid, const char *peer, const ErrorData *error)
{
	cvg_sql("UPDATE converge.comparisons SET peer = $2, tried_at = pg_catalog.now(), "
			"last_error = $3 WHERE relid = $1",
			"oss", relid, peer, error->message);
	cvg_sql("UPDATE converge.comparisons SET last_sqlstate = $2 WHERE relid = $1", "os", relid,
			unpack_sql_state(error->sqlerrcode));
}

/* Add to the number of a table's rows that have been repaired. */
static void
count_repaired(Oid relid, int64 rows)
{
	cvg_sql("UPDATE converge.comparisons SET repaired = repaired + $2 WHERE relid = $1", "ol",
			relid, rows);
}

bool
cvg_comparison_repair(Oid relid, const char *peer, int max)
{
	cvg_sql("WITH b AS (DELETE FROM converge.found_differences WHERE ctid = ANY (ARRAY("
			"SELECT ctid FROM converge.found_differences "
			"WHERE relid = $1 AND peer = $2 AND NOT tried LIMIT $3)) "
			"RETURNING key), r AS MATERIALIZED (SELECT * "
			"FROM converge_internal.compare_rows($1::pg_catalog.regclass, $2, "
			"(SELECT COALESCE(pg_catalog.array_agg(DISTINCT key), '{}') "
			"FROM b), true)), i AS (INSERT INTO converge.found_differences (relid, peer, key, "
			"kind, here_clock, there_clock, tried) SELECT $1, $2, key, kind, here_clock, "
			"there_clock, true FROM r WHERE NOT mended) SELECT (SELECT pg_catalog.count(*) "
			"FROM b), (SELECT pg_catalog.count(*) FROM r WHERE mended)",
			"osi", relid, peer, max);
	if (cvg_sql_int64(0, 1) == 0)
		return false;
	count_repaired(relid, cvg_sql_int64(0, 2));
	follow_findings(relid);
	return true;
}

bool
cvg_comparison_lacks_rows(Oid relid, const char *peer)
{
	return cvg_sql("SELECT FROM converge.found_differences WHERE relid = $1 AND peer = $2 "
				   "AND kind = 'lost_here' AND here_clock IS NULL AND NOT tried LIMIT 1", "os",
				   relid, peer) > 0;
}

int64
cvg_comparison_vote(Oid relid, const char *peer, int64 undecided)
{
	cvg_sql("SELECT converge_internal.vote_on_rows($1::pg_catalog.regclass, "
			"pg_catalog.array_agg(key), CASE WHEN pg_catalog.count(*) < $4 "
			"THEN pg_catalog.count(*) ELSE $3 END) FROM (SELECT DISTINCT key "
			"FROM converge.found_differences WHERE relid = $1 AND peer = $2 LIMIT $4) d",
			"osli", relid, peer, undecided, CVG_MAX_OUTVOTED);
	return cvg_sql_int64(0, 1);
}

void
cvg_comparison_make_due(Oid relid)
{
	cvg_trusted_sql("INSERT INTO converge.comparisons (relid, compared_at) VALUES ($1, 'epoch') "
					"ON CONFLICT (relid) DO UPDATE "
					"SET compared_at = 'epoch', tried_at = NULL, peer = NULL", "o", relid);
}

void
cvg_comparison_of_row(Oid relid, const char *peer, const char *key, bool repair)
{
	cvg_sql("WITH r AS MATERIALIZED (SELECT * FROM "
			"converge_internal.compare_rows($1::pg_catalog.regclass, $2, "
			"ARRAY[pg_catalog.decode($3, 'hex')], $4)), "
			"i AS (INSERT INTO converge.found_differences (relid, peer, key, kind, here_clock, "
			"there_clock, tried) SELECT $1, $2, key, kind, here_clock, there_clock, $4 FROM r "
			"WHERE NOT mended AND NOT EXISTS (SELECT FROM converge.found_differences d "
			"WHERE d.relid = $1 AND d.peer = $2 AND d.key = r.key)) SELECT pg_catalog.count(*) "
			"FROM r WHERE mended", "ossb", relid, peer, key, repair);
	if (cvg_sql_int64(0, 1) > 0)
		count_repaired(relid, 1);
}

/* Return the literal of a bytea[] for a list of CvgSlice. */
static char *
keys_literal(List *keys)
{
	StringInfoData out;

	initStringInfo(&out);
	foreach_ptr(CvgSlice, key, keys)
	{
		appendStringInfoString(&out, out.len > 0 ? ",\\\\x" : "\\\\x");
		for (size_t i = 0; i < key->len; i++)
			appendStringInfo(&out, "%02x", key->data[i]);
	}
	return psprintf("{%s}", out.data);
}

void
cvg_comparison_settle(Oid relid, const char *peer, List *keys)
{
	int64		n = list_length(keys);

	cvg_trusted_sql("DELETE FROM converge.found_differences "
					"WHERE relid = $1 AND peer = $2 AND NOT key = ANY ($3::bytea[])",
					"oss", relid, peer, keys_literal(keys));
	cvg_trusted_sql("UPDATE converge.comparisons SET differences = $3 "
					"WHERE relid = $1 AND peer = $2", "osl", relid, peer, n);
	cvg_trusted_sql("UPDATE converge.comparisons SET last_error = NULL "
					"WHERE relid = $1 AND last_error IS NOT NULL", "o", relid);
	if (n == 0)
		note_equal(relid, peer);
	follow_findings(relid);
	if (cvg_may_be_accident(n, 0))
		cvg_damage_forget(relid, CVG_DAMAGE_OUTVOTED);
}

void
cvg_comparison_replaced(Oid relid, List *keys)
{
	if (keys == NIL)
		return;
	cvg_damage_forget(relid, CVG_DAMAGE_OUTVOTED);
	cvg_trusted_sql("DELETE FROM converge.found_differences "
					"WHERE relid = $1 AND key = ANY ($2::bytea[])", "os", relid,
					keys_literal(keys));
	cvg_trusted_sql("UPDATE converge.comparisons SET repaired = repaired + $2, "
					"differences = GREATEST(differences - $2, 0) WHERE relid = $1", "oi", relid,
					list_length(keys));
	follow_findings(relid);
}
