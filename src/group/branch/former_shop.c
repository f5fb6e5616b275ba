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

void
cvg_forget_foreign_records(void)
{
	static const char *const records[][2] = {
		{"conflict_log", "coalesce(r.key -> t.by, r.local_row -> t.by, r.remote_row -> t.by)"},
		{"loss_log", "coalesce(r.key -> t.by, r.lost -> t.by, r.belongs_to -> t.by)"},
		{"key_updates", "NULL::jsonb"},
		{"united_changes", "NULL::jsonb"}
	};

	for (int i = 0; i < lengthof(records); i++)
		(void) cvg_trusted_sql(psprintf("DELETE FROM converge.%s r WHERE NOT EXISTS (SELECT"
										" FROM converge.branch_tables t WHERE t.\"table\" = r.relid"
										" AND (t.read = 'all' OR t.read = 'own'"
										"   AND %s #>> '{}' = ANY ($1::text[])))",
										records[i][0], records[i][1]),
							   "s", cvg_array_text(cvg_own_branch()->owns));
}
