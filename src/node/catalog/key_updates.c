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
#include "node/catalog/capabilities.h"
#include "node/catalog/key_updates.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "utils/fmgrprotos.h"
#include "utils/timestamp.h"

void
cvg_key_update_add(Oid rootid, CvgRowName former, CvgRowName present)
{
	Relation	rel = table_open(cvg_relation_named(CVG_SCHEMA, "key_updates"), RowExclusiveLock);
	Datum		now = Int64GetDatum(cvg_record_now());

	/* an index on the expression would need an executor state for each row */
	Datum		hash = present.key == (Datum) 0 ? Int64GetDatum(0) :
		DirectFunctionCall2(jsonb_hash_extended, present.key, Int64GetDatum(0));

	cvg_meta_insert(rel, CVG_ROW(Int64GetDatum(present.birth), Int64GetDatum(former.birth), now,
								 now, hash, ObjectIdGetDatum(rootid), present.key, former.key));
	table_close(rel, NoLock);
}

bool
cvg_key_updates_trim(CvgStamp stable, int max)
{
	static const char query[] =
		"WITH RECURSIVE due AS (SELECT ctid AS place, * FROM converge.key_updates"
		"     WHERE review_at <= $1 ORDER BY review_at LIMIT $2 FOR UPDATE SKIP LOCKED),"
		"   needed AS (SELECT place, birth FROM due WHERE (relid, former_birth) IN"
		"       (SELECT relid, birth FROM converge_internal.recorded_rows)"
		"     UNION SELECT place, birth FROM due WHERE (relid, former_key) IN"
		"       (SELECT relid, key FROM converge_internal.recorded_rows WHERE birth = 0)"
		"     UNION SELECT place, birth FROM due WHERE EXISTS (SELECT FROM converge.key_updates k"
		"       WHERE k.birth = due.former_birth AND k.review_at > $1 OFFSET 0)"
		"     UNION SELECT d.place, d.birth FROM due d JOIN needed n ON n.birth = d.former_birth),"
		"   kept AS (UPDATE converge.key_updates SET review_at = $1 + $3"
		"     WHERE ctid = ANY (ARRAY(SELECT place FROM needed))),"
		"   gone AS (DELETE FROM converge.key_updates"
		"     WHERE ctid = ANY (ARRAY(SELECT place FROM due EXCEPT SELECT place FROM needed)))"
		" SELECT FROM due";
	int			nest = 0;
	bool		more;

	if (!cvg_installed(CVG_CAP_ROW_RECORDS) ||
		cvg_indexed_sql("SELECT FROM converge.key_updates WHERE review_at <= $1 LIMIT 1", "l",
						stable) == 0)
		return false;

	/* whatever the statistics say, read the conflicts once and not for each update */
	cvg_pin_setting(&nest, false, "enable_nestloop", "off");
	more = cvg_sql(query, "lil", stable, max, USECS_PER_DAY) == max;
	cvg_codec_leave(nest);
	return more;
}

const CvgRecordSource cvg_key_update_records = {
	"SELECT relid, birth, former_birth, now(), defined_at, former_birth, NULL, former_key,"
	" NULL::jsonb, NULL::jsonb, key, birth FROM converge.key_updates",
	"id = ANY (ARRAY(SELECT birth FROM converge.key_updates WHERE key_hash = $2))",
	"DELETE FROM converge.key_updates WHERE birth = $1 AND former_birth = $2"
};
