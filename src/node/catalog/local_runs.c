/*-------------------------------------------------------------------------
 *
 * local_runs.c
 *	  converge.local_migrations: the migrations that this node has run for itself, and that have
 *	  written replicated rows.  schema/ddl/local_migrations.c explains their digests.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_class.h"
#include "node/catalog/local_runs.h"
#include "node/sql/sql.h"
#include "utils/lsyscache.h"

#define KEPT_RECORDS	100		/* they travel with the facts */

void
cvg_run_record(Oid relid, const char *digest)
{
	(void) cvg_trusted_sql("INSERT INTO converge.local_migrations (digest, relid) VALUES ($1, $2)"
						   " ON CONFLICT (digest) DO UPDATE SET ran_at = now()",
						   "so", digest, relid);
	(void) cvg_trusted_sql("DELETE FROM converge.local_migrations WHERE digest IN (SELECT digest"
						   " FROM converge.local_migrations ORDER BY ran_at DESC OFFSET $1)",
						   "i", KEPT_RECORDS);
}

bool
cvg_run_stands(const char *digest, Oid tool)
{
	return get_rel_relkind(tool) == RELKIND_RELATION &&
		cvg_trusted_sql(psprintf("SELECT FROM converge.local_migrations m, ONLY %s t"
								 " WHERE m.digest = $1 AND t.xmin = m.xmin",
								 cvg_qualified_name(tool)), "s", digest) > 0;
}

void
cvg_runs_acknowledge(Oid relid)
{
	(void) cvg_trusted_sql("UPDATE converge.local_migrations SET reviewed = true WHERE digest IN"
						   " (SELECT digest FROM converge_internal.repeated_migrations"
						   "   WHERE relid = $1)", "o", relid);
}
