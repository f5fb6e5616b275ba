/*-------------------------------------------------------------------------
 *
 * unchecked_tables.c
 *	  The owner of converge.unchecked_tables; see unchecked_tables.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/relcache_watch.h"
#include "node/catalog/unchecked_tables.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

/* A row of the table, in the cache. */
typedef struct Unchecked
{
	Oid			relid;
	CvgStamp	sent_at;
} Unchecked;

void
cvg_unchecked_add(Oid relid, CvgStamp sent_at)
{
	(void) cvg_trusted_sql("INSERT INTO converge.unchecked_tables (relid, sent_at)"
						   " VALUES ($1, $2) ON CONFLICT (relid)"
						   " DO UPDATE SET sent_at = $2, peer = NULL", "ol", relid, sent_at);
}

/* Return a List of all Unchecked, in TopMemoryContext. */
static List *
read_all(void)
{
	List	   *rows = cvg_trusted_rows("SELECT relid, sent_at FROM converge.unchecked_tables", "");
	MemoryContext outer = MemoryContextSwitchTo(TopMemoryContext);
	List	   *all = NIL;

	foreach_ptr(CvgColumnText, row, rows)
	{
		Unchecked  *table = palloc_object(Unchecked);

		*table = (Unchecked) {atooid(row[0]), pg_strtoint64(row[1])};
		all = lappend(all, table);
	}
	MemoryContextSwitchTo(outer);
	return all;
}

CvgStamp
cvg_unchecked_until(Oid relid)
{
	static List *cache = NIL;
	static uint64 cached_version = 0;
	uint64		version = cvg_relations_version();	/* replicating a table changes it */

	if (version != cached_version)
	{
		List	   *all = read_all();

		list_free_deep(cache);
		cache = all;
		cached_version = version;
	}
	foreach_ptr(Unchecked, table, cache)
	{
		if (table->relid == relid)
			return table->sent_at;
	}
	return 0;
}

void
cvg_unchecked_note_peer(Oid relid, const char *peer, bool merged_there)
{
	(void) cvg_trusted_sql("UPDATE converge.unchecked_tables SET peer = $2, merged_there = $3"
						   " WHERE relid = $1 AND (peer IS NULL OR $3 AND NOT merged_there)",
						   "osb", relid, peer, merged_there);
}
