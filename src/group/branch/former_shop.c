/*-------------------------------------------------------------------------
 *
 * former_shop.c
 *	  Removing what a shop that had all rows keeps of those that it may no longer read.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/branch/former_shop.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"

/* Does this branch read the rows of table "t" that have the text "v.value" in its split column? */
#define READS_VALUE	"CASE WHEN t.is_label THEN converge_internal.reads_label(v.value, $1::text[]," \
					" t.nulls IN ('read', 'write'), t.has_reader)" \
					" ELSE v.value = ANY ($1::text[]) END"

void
cvg_forget_foreign_records(void)
{
	static const char *const records[][2] = {
		{"conflict_log", "coalesce(r.key -> s.by, r.local_row -> s.by, r.remote_row -> s.by)"},
		{"loss_log", "coalesce(r.key -> s.by, r.lost -> s.by, r.belongs_to -> s.by)"},
		{"key_updates", "NULL::jsonb"},
		{"united_changes", "NULL::jsonb"}
	};

	for (int i = 0; i < lengthof(records); i++)
		(void) cvg_trusted_sql(psprintf("WITH tables AS MATERIALIZED (SELECT c.oid AS relid, a.*"
										"   FROM converge.branch_tables b"
										"   JOIN pg_class c ON c.oid = b.\"table\","
										"   converge_internal.table_access(c.oid) a)"
										" DELETE FROM converge.%s r WHERE NOT EXISTS (SELECT"
										" FROM tables t LEFT JOIN pg_attribute s (relid, by)"
										"   ON (s.relid, s.attnum) = (t.relid, t.split_column),"
										"   LATERAL (SELECT %s #>> '{}') v (value)"
										" WHERE t.relid = r.relid"
										"   AND (t.read = 'all' OR t.read = 'own' AND %s))",
										records[i][0], records[i][1],
										READS_VALUE),
							   "s", cvg_array_text(cvg_own_branch()->owns));
}
