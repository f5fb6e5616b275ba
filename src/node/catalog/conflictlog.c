/*-------------------------------------------------------------------------
 *
 * conflictlog.c
 *	  converge.conflict_log: how conflicts were resolved.
 *
 * The record is written by the transaction that resolves the conflict, so it exists exactly once even if
 * applying is retried.  We avoid SPI because, with hot rows, every other change can be a conflict.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/table.h"
#include "commands/sequence.h"
#include "core/row/rowstate.h"
#include "node/backend/varlena.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/losses.h"
#include "node/catalog/meta.h"
#include "node/catalog/record_limits.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* So many harmless conflicts of a row are recorded. */
#define FEW_CONFLICTS	10

#define EXPIRED_BATCH	5000

static const char *const type_names[] = {
	[CVG_CT_INSERT_EXISTS] = "insert_exists",
	[CVG_CT_UPDATE_ORIGIN_DIFFERS] = "update_origin_differs",
	[CVG_CT_UPDATE_EXISTS] = "update_exists",
	[CVG_CT_UPDATE_MISSING] = "update_missing",
	[CVG_CT_UPDATE_DELETED] = "update_deleted",
	[CVG_CT_DELETE_ORIGIN_DIFFERS] = "delete_origin_differs",
	[CVG_CT_DELETE_MISSING] = "delete_missing",
	[CVG_CT_MULTIPLE_UNIQUE_CONFLICTS] = "multiple_unique_conflicts",
	[CVG_CT_COLUMN_DROPPED] = "column_dropped",
	[CVG_CT_TABLE_DROPPED] = "table_dropped",
	[CVG_CT_INSERTED_TWICE] = "inserted_twice",
	[CVG_CT_CREATED_TWICE] = "created_twice"
};

static const char *const decision_names[] = {
	[CVG_CD_APPLY_REMOTE] = "apply_remote",
	[CVG_CD_KEEP_LOCAL] = "keep_local",
	[CVG_CD_MERGE] = "merge",
	[CVG_CD_SET_ASIDE] = "set_aside"
};

Datum
cvg_state_clock(CvgSlice state, bool *isnull)
{
	CvgBuf		buf;

	*isnull = state.len == 0;
	if (*isnull)
		return (Datum) 0;
	cvg_varlena_begin(&buf);
	cvg_rowstate_clock(state, &buf);
	return cvg_varlena_finish(&buf);
}

/* Next value of the column id; its sequence is looked up once. */
static Datum
next_id(Relation rel)
{
	static Oid	table = InvalidOid;
	static Oid	sequence = InvalidOid;

	if (table != RelationGetRelid(rel))
	{
		sequence = cvg_identity_sequence(rel, 1);
		table = RelationGetRelid(rel);
	}
	return Int64GetDatum(nextval_internal(sequence, false));
}

/* A value whose column or table was dropped is always a loss.  Apply judges the other conflicts. */
static void
record_dropped(const CvgConflict *conflict, const char *schema, const char *table)
{
	bool		whole = conflict->type == CVG_CT_TABLE_DROPPED;

	(void) cvg_loss_record(&(CvgLoss) {
		.relid = conflict->relid,
		.kind = whole ? CVG_LOSS_TABLE_DROPPED : CVG_LOSS_COLUMN_DROPPED,
		.dropped_table = whole ? quote_qualified_identifier(schema, table) : NULL,
		.key = conflict->key,
		.lost = conflict->local_row != (Datum) 0 ? conflict->local_row : conflict->remote_row,
		.lost_write = {conflict->origin},
		.local_state = conflict->local_state,
		.remote_state = conflict->remote_state,
		.acknowledged = conflict->is_harmless,
		.defined_at = conflict->defined_at
	});
}

/* Has the row of a conflict as many harmless ones on record as it gets?  "rel" is the log. */
static bool
has_enough_records(Relation rel, const CvgConflict *conflict)
{
	Oid			log = RelationGetRelid(rel);
	ScanKeyData keys[4];
	SysScanDesc scan;
	int			n = 0;

	ScanKeyInit(&keys[0], get_attnum(log, "key_tag"), BTEqualStrategyNumber, F_INT8EQ,
				Int64GetDatum(cvg_key_tag(conflict->key)));
	ScanKeyInit(&keys[1], get_attnum(log, "relid"), BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(conflict->relid));
	ScanKeyInit(&keys[2], get_attnum(log, "birth"), BTEqualStrategyNumber, F_INT8EQ,
				Int64GetDatum(cvg_record_birth(conflict->local_state, conflict->remote_state)));
	ScanKeyInit(&keys[3], get_attnum(log, "is_harmless"), BTEqualStrategyNumber, F_BOOLEQ,
				BoolGetDatum(true));
	scan = systable_beginscan(rel, cvg_relation_named(CVG_SCHEMA, "conflict_log_tag_idx"), true,
							  SnapshotSelf, lengthof(keys), keys);
	while (n < FEW_CONFLICTS && systable_getnext(scan) != NULL)
		n++;
	systable_endscan(scan);
	return n == FEW_CONFLICTS;
}

/* Count a conflict.  That is an insert, so that no receiver waits for another. */
static void
count_conflict(const CvgConflict *conflict)
{
	Relation	rel = table_open(cvg_relation_named(CVG_SCHEMA, "conflict_counts"), RowExclusiveLock);

	cvg_meta_insert(rel, CVG_ROW(TimestampTzGetDatum(DT_NOEND), TimestampTzGetDatum(GetCurrentTimestamp()),
								 Int64GetDatum(1), ObjectIdGetDatum(conflict->relid),
								 CStringGetTextDatum(decision_names[conflict->decision])));
	table_close(rel, NoLock);
}

void
cvg_conflict_log(const CvgConflict *conflict)
{
	Relation	rel = table_open(cvg_table_oid(CVG_T_CONFLICT_LOG), RowExclusiveLock);
	char	   *table = get_rel_name(conflict->relid);
	char	   *schema = table != NULL ? get_namespace_name(get_rel_namespace(conflict->relid)) :
		cvg_slice_string(conflict->gone->schema);
	bool		isnull;

	if (conflict->is_harmless && conflict->type == CVG_CT_UPDATE_ORIGIN_DIFFERS &&
		has_enough_records(rel, conflict))
	{
		count_conflict(conflict);
		table_close(rel, NoLock);
		return;
	}
	if (table == NULL)
		table = cvg_slice_string(conflict->gone->table);
	if (conflict->type == CVG_CT_COLUMN_DROPPED || conflict->type == CVG_CT_TABLE_DROPPED)
		record_dropped(conflict, schema, table);
	cvg_meta_insert(rel,
						 CVG_ROW(next_id(rel),
								 TimestampTzGetDatum(GetCurrentTimestamp()),
								 ObjectIdGetDatum(conflict->relid),
								 CStringGetTextDatum(schema),
								 CStringGetTextDatum(table),
								 CStringGetTextDatum(type_names[conflict->type]),
								 CStringGetTextDatum(decision_names[conflict->decision]),
								 conflict->key,
								 conflict->local_row,
								 conflict->remote_row,
								 cvg_state_clock(conflict->local_state, &isnull),
								 cvg_state_clock(conflict->remote_state, &isnull),
								 cvg_varlena_copy(conflict->origin),
								 Int64GetDatum(cvg_record_birth(conflict->local_state, conflict->remote_state)),
								 Int64GetDatum(conflict->defined_at != 0 ? conflict->defined_at : cvg_record_now()),
								 Int64GetDatum(conflict->defined_at != 0 ? CVG_TAG_PENDING : cvg_key_tag(conflict->key)),
								 BoolGetDatum(conflict->is_harmless)));
	table_close(rel, NoLock);
}

uint64
cvg_conflicts_in_words(Oid relid, const char *key, const char *equal)
{
	return cvg_sql(psprintf("SELECT at, pg_catalog.format(': a write from %%s (%%s) %%s conflicted with %%s on this node: %%s', origin,"
							" conflict_type, COALESCE(remote_row::text, 'nothing'), COALESCE(local_row::text, 'no row'), decision)"
							" FROM converge.conflict_log WHERE relid = $1 AND %s ORDER BY at, id",
							equal != NULL ? "jsonb_hash_extended(key, 0) IN (jsonb_hash_extended($2::jsonb, 0), jsonb_hash_extended($3::jsonb, 0))"
							" AND key IN ($2::jsonb, $3::jsonb)" :
							"(COALESCE(key, local_row) @> $2::jsonb OR COALESCE(key, remote_row) @> $2::jsonb)"),
				   "oss", relid, key, equal != NULL ? equal : key);
}

bool
cvg_conflicts_expire(TimestampTz oldest)
{
	(void) cvg_indexed_sql(
		"WITH old AS (DELETE FROM converge.conflict_counts WHERE hour < $1 AND last_at < $1),"
		" new AS (DELETE FROM converge.conflict_counts WHERE hour >= date_trunc('hour', now())"
		"   AND EXISTS (SELECT FROM converge.conflict_counts WHERE hour = 'infinity')"
		"   RETURNING *)"
		" INSERT INTO converge.conflict_counts SELECT date_trunc('hour', now()), max(last_at),"
		"   sum(count), relid, decision FROM new GROUP BY relid, decision", "t", oldest);
	return cvg_indexed_sql("DELETE FROM converge.conflict_log WHERE at < $1 AND id = ANY (ARRAY("
						   "   SELECT id FROM converge.conflict_log WHERE $1 > ANY (ARRAY("
						   "     SELECT at FROM converge.conflict_log ORDER BY id LIMIT 10))"
						   "   ORDER BY id LIMIT $2))",
						   "ti", oldest, EXPIRED_BATCH) == EXPIRED_BATCH;
}

/*
 * The conflicts, the most valuable first; %s says whether one is harmless.  Findings and repairs
 * read those of inserts, and of rows that were set aside.
 */
#define CONFLICT_ORDER \
	"is_harmless, conflict_type !~ '^(insert|created)' AND decision <> 'set_aside'," \
	" row_number() OVER (PARTITION BY relid, conflict_type, is_harmless ORDER BY id DESC)"

bool
cvg_conflicts_trim(int limit, bool recount)
{
	static CvgRecordCount count = {"converge.conflict_log", "true"};
	const char *surplus = cvg_surplus_records(&count, CONFLICT_ORDER, limit - limit / 10, limit, recount);

	return surplus != NULL && cvg_sql(psprintf("DELETE FROM converge.conflict_log WHERE %s", surplus), "") > 0;
}

const CvgRecordSource cvg_conflict_records = {
	"SELECT relid, id, 0, at, defined_at, birth, converge.merge(local_clock, remote_clock), key,"
	" local_row, remote_row, NULL::jsonb, 0, key_tag, NULL::int8 FROM converge.conflict_log",
	"DELETE FROM converge.conflict_log WHERE id = $1",
	"UPDATE converge.conflict_log SET key_tag = $3 WHERE id = $1",
	"UPDATE converge.conflict_log SET key_tag = 0 WHERE relid = ANY ($1) AND key_tag <> 0"
};
