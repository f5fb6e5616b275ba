/*-------------------------------------------------------------------------
 *
 * doubts.c
 *	  The tables whose rows may differ from those of other nodes without any damage.
 *
 * doubts.h describes the functions.  A table may have several rows, since writers only insert.  The
 * column "equal_with" lists the peers with which it has been found equal since, and is null at
 * first.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/catalog/doubts.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"

/* Columns of converge.doubts. */
enum
{
	DOUBT_RELID = 1,
	DOUBT_EQUAL_WITH
};

void
cvg_doubt(Oid rootid)
{
	bool		found = false;

	cvg_foreach_row(rows, CVG_T_DOUBTS, InvalidOid, RowExclusiveLock)
		found |= DatumGetObjectId(cvg_rows_get(&rows, DOUBT_RELID)) == rootid &&
			cvg_rows_get(&rows, DOUBT_EQUAL_WITH) == (Datum) 0;
	if (!found)
	{
		Relation	rel = table_open(cvg_table_oid(CVG_T_DOUBTS), RowExclusiveLock);

		cvg_meta_insert(rel, CVG_ROW(ObjectIdGetDatum(rootid), (Datum) 0));
		table_close(rel, NoLock);
	}
}

/* Return the replicated tables to which the relations belong that a query selects. */
static List *
roots_of(const char *query)
{
	List	   *roots = NIL;

	if (!cvg_extension_exists())
		return NIL;
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows(psprintf("SELECT DISTINCT COALESCE(pg_partition_root(oid)::oid, "
										  "oid) FROM pg_class WHERE oid IN (%s)", query), ""))
	{
		if (cvg_registration_find(atooid(row[0]), NULL))
			roots = lappend_oid(roots, atooid(row[0]));
	}
	return roots;
}

void
cvg_doubt_subscribed(void)
{
	foreach_oid(rootid, roots_of("SELECT srrelid FROM pg_subscription_rel"))
		cvg_doubt(rootid);
}

bool
cvg_is_in_doubt(Oid rootid)
{
	return cvg_trusted_sql("SELECT FROM converge.doubts WHERE relid = $1", "o", rootid) > 0;
}

void
cvg_doubts_lessen(Oid rootid, const char *peer)
{
	/* the latest doubt has the fewest peers, and stands for all */
	cvg_trusted_sql("WITH d AS (DELETE FROM converge.doubts WHERE relid = $1"
					"   RETURNING array_remove(equal_with, $2) || $2 AS peers)"
					" INSERT INTO converge.doubts SELECT $1, peers FROM d"
					" WHERE NOT peers @> $3::text[] ORDER BY cardinality(peers) LIMIT 1", "oss",
					rootid, peer, cvg_members_literal(cvg_db_find(MyDatabaseId), false));
}

List *
cvg_doubts_to_inherit(void)
{
	return roots_of("SELECT relid FROM converge_internal.doubts_to_inherit");
}

void
cvg_doubts_prune(List *tables)
{
	cvg_trusted_sql("DELETE FROM converge.doubts WHERE relid <> ALL ($1)", "O", tables);
}
