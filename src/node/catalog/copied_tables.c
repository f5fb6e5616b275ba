/*-------------------------------------------------------------------------
 *
 * copied_tables.c
 *	  The tables that this node has copied at its join, until they are confirmed.
 *
 * copied_tables.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/copied_tables.h"
#include "node/catalog/replicated.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"

/* Return the names of the peers that have data, as the literal of an array. */
static char *
all_peers(void)
{
	return cvg_members_literal(cvg_db_find(MyDatabaseId), false);
}

List *
cvg_tables_to_confirm(void)
{
	List	   *tables = NIL;

	/* a table may have lost all its pages, but a B-tree has only one until its first row */
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT DISTINCT r.oid FROM pg_index i JOIN pg_class r"
								 "   ON r.oid = COALESCE(pg_partition_root(indrelid), indrelid)"
								 " WHERE CASE WHEN r.oid = ANY ($1)"
								 "   AND r.relnamespace <> 'converge'::regnamespace"
								 "   THEN pg_relation_size(indexrelid) > $2 END", "Oi",
								 cvg_registered_tables(), BLCKSZ))
		tables = lappend_oid(tables, atooid(row[0]));
	return tables;
}

void
cvg_copied_add(Oid rootid, const char *peer)
{
	cvg_trusted_sql("INSERT INTO converge.copied_tables VALUES ($1, ARRAY[$2], now(), now())"
					" ON CONFLICT (relid) DO UPDATE SET equal_with = ARRAY[$2]", "os", rootid,
					peer);
}

void
cvg_copied_confirm(Oid rootid, const char *peer)
{
	cvg_trusted_sql("UPDATE converge.copied_tables SET equal_with = equal_with || $2"
					" WHERE relid = $1 AND $2 <> ALL (equal_with)", "os", rootid, peer);
}

bool
cvg_is_unconfirmed(Oid rootid)
{
	return cvg_trusted_sql("SELECT FROM converge.copied_tables"
						" WHERE relid = $1 AND NOT equal_with @> $2::text[]", "os", rootid,
						all_peers()) > 0;
}

CvgConfirmation
cvg_copied_next(void)
{
	CvgConfirmation next = {.due_at = DT_NOEND};
	CvgTrusted	caller;

	caller = cvg_trusted_begin();
	cvg_sql("DELETE FROM converge.copied_tables WHERE relid IN (SELECT relid"
			" FROM converge.copied_tables WHERE equal_with @> $1::text[] OR relid <> ALL ($2)"
			" FOR UPDATE SKIP LOCKED)", "sO", all_peers(), cvg_registered_tables());
	if (cvg_sql("SELECT relid::int8, peer, due_at FROM converge.copied_tables,"
				" unnest($1::text[]) peer WHERE peer <> ALL (equal_with)"
				" ORDER BY due_at, random() LIMIT 1", "s", all_peers()) > 0)
	{
		next.rootid = (Oid) cvg_sql_int64(0, 1);
		strlcpy(next.peer, cvg_sql_text(0, 2), sizeof(next.peer));
		next.due_at = cvg_sql_int64(0, 3);
	}
	cvg_trusted_end(&caller);
	return next;
}

void
cvg_copied_put_off(Oid rootid, int max_s)
{
	cvg_trusted_sql("UPDATE converge.copied_tables SET due_at = now()"
					" + LEAST(GREATEST(now() - copied_at, '1s'), make_interval(secs => $2))"
					" WHERE relid = $1", "oi", rootid, max_s);
}
