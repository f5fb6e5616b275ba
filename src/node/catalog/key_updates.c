/*-------------------------------------------------------------------------
 *
 * key_updates.c
 *	  converge.key_updates: the keys that rows had before an UPDATE.
 *
 * key_updates.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/catalog/key_updates.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "utils/lsyscache.h"

/* Casts of relid keep the planner from its index, through which it would read all of a table. */
#define OF_TABLE	"relid::int8 = $1::int8"

void
cvg_key_update_add(Oid rootid, CvgRowName former, CvgRowName present)
{
	Relation	rel = table_open(cvg_relation_named(CVG_SCHEMA, "key_updates"), RowExclusiveLock);
	Datum		now = Int64GetDatum(cvg_record_now());
	int64		tag = present.key != (Datum) 0 ? cvg_key_tag(present.key) : present.birth;

	cvg_meta_insert(rel, CVG_ROW(Int64GetDatum(present.birth), Int64GetDatum(former.birth), now,
								 Int64GetDatum(tag), ObjectIdGetDatum(rootid), present.key,
								 former.key));
	table_close(rel, NoLock);
}

/*
 * Delete up to "max" of a table's updates that are older than "stable" and than its latest "limit",
 * and return how many.  A row with the birth 0 says up to when that was done.
 */
static int
trim_table(Oid relid, CvgStamp stable, int limit, int max)
{
	static const char query[] =
		"WITH gone AS (DELETE FROM converge.key_updates WHERE ctid = ANY (ARRAY("
		"     SELECT ctid FROM converge.key_updates WHERE relid = $1 AND (birth <> 0 OR NOT $5)"
		"       AND defined_at <= $2 AND defined_at <= (SELECT defined_at FROM converge.key_updates"
		"         WHERE relid = $1 ORDER BY defined_at DESC OFFSET $3 LIMIT 1)"
		"     ORDER BY defined_at LIMIT $4 FOR UPDATE SKIP LOCKED)) RETURNING defined_at),"
		"   former AS (DELETE FROM converge.key_updates"
		"     WHERE birth = 0 AND " OF_TABLE " AND $5 AND EXISTS (TABLE gone)),"
		"   latest AS (INSERT INTO converge.key_updates"
		"     SELECT 0, 0, max(defined_at), $6, $1 FROM gone HAVING $5 AND count(*) > 0)"
		" TABLE gone";
	bool		exists = get_rel_name(relid) != NULL;

	return (int) cvg_indexed_sql(query, "oliibi", relid, stable, exists ? limit : 0, max, exists,
								 CVG_TAG_NONE);
}

bool
cvg_key_updates_trim(CvgStamp stable, int limit, int max)
{
	Oid			relid = InvalidOid;

	while (cvg_indexed_sql("SELECT k.relid::int8 FROM converge.key_updates k WHERE k.relid > $1"
						   " ORDER BY k.relid LIMIT 1", "o", relid) > 0)
	{
		relid = (Oid) cvg_sql_int64(0, 1);
		if (trim_table(relid, stable, limit, max) == max)
			return true;
	}
	return false;
}

CvgStamp
cvg_key_updates_forgotten(Oid rootid)
{
	CvgTrusted	caller = cvg_trusted_begin();
	CvgStamp	before = 0;

	if (cvg_indexed_sql("SELECT defined_at FROM converge.key_updates WHERE birth = 0 AND " OF_TABLE,
						"o", rootid) > 0)
		before = cvg_sql_int64(0, 1) + 1;
	cvg_trusted_end(&caller);
	return before;
}

const CvgRecordSource cvg_key_update_records = {
	"SELECT relid::int8::oid, birth, former_birth, now(), defined_at, former_birth, NULL,"
	" former_key, NULL::jsonb, NULL::jsonb, key, birth, NULL::int8, key_tag"
	" FROM converge.key_updates WHERE birth <> 0",
	"DELETE FROM converge.key_updates WHERE birth = $1 AND former_birth = $2",
	"UPDATE converge.key_updates SET key_tag = $4 WHERE birth = $1 AND former_birth = $2",
	"UPDATE converge.key_updates SET key_tag = 0 WHERE relid = ANY ($1) AND key IS NOT NULL"
};
