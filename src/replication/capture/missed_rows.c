/*-------------------------------------------------------------------------
 *
 * missed_rows.c
 *	  Stopping a subscription that cannot find the rows that it is to update or delete.
 *
 * In a table without a primary key or a replica identity index, the worker of a subscription looks
 * for a row that equals the publisher's in all columns.  It takes those that the publisher lacks
 * for NULL, so it finds no row in which _converge or _branch has a value.  It then skips the change
 * without an error, and calls no hook or trigger.
 *
 * Such a subscription is refused if it can be foreseen (schema/replicate/subscribers.c).  But it
 * may be older than that rule, and the publisher's replica identity can change at any time.  So
 * before each commit of a worker we ask the transaction's statistics whether it has read rows of
 * such a table, which it only does in a search.  An error leaves the transaction with the
 * publisher.  Inserts need no search, and are never stopped.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/relcache_watch.h"
#include "node/catalog/replicated.h"
#include "node/peer/worker_main.h"
#include "node/sql/sql.h"
#include "pgstat.h"
#include "replication/capture/missed_rows.h"
#include "storage/lock.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* A table or partition that is searched by whole rows, and has a column of ours. */
typedef struct Searched
{
	Oid			relid;
	List	   *indexes;		/* OIDs of those that a search may use, from PostgreSQL 16 on */
} Searched;

/* How much of a table has been read by trigger functions. */
typedef struct ByTriggers
{
	Oid			relid;
	int64		read;
} ByTriggers;

/* ByTriggers *, for the current transaction; in TopMemoryContext. */
static List *by_triggers = NIL;

/* A table has just become a Searched, so its counts may include earlier transactions. */
static bool has_old_counts = false;

char *
cvg_missed_rows_detail(Oid relid)
{
	return psprintf("Table \"%s\" has no primary key or replica identity index that is not "
					"deferrable, so the subscription compares whole rows, which include a column "
					"of pg_converge.", get_rel_name(relid));
}

char *
cvg_missed_rows_hint(Oid relid)
{
	Oid			root = cvg_registered_root(relid);

	return psprintf("Give the table a primary key here; the publisher needs none. Or call "
					"converge.make_local(%s), and replicate the table again when the subscription "
					"has been dropped.",
					quote_literal_cstr(cvg_qualified_name(OidIsValid(root) ? root : relid)));
}

bool
cvg_has_own_values(Oid relid)
{
	const char *column = get_attnum(relid, CVG_STATE_COLUMN) > 0 ? CVG_STATE_COLUMN :
		CVG_LABEL_COLUMN;

	return get_attnum(relid, column) > 0 &&
		cvg_trusted_sql(psprintf("SELECT FROM %s WHERE %s IS NOT NULL LIMIT 1",
								 cvg_qualified_name(relid), column), "") > 0;
}

/* Return how many rows or index entries of a relation pg_stat_xact_all_tables counts as read. */
static int64
tuples_read(Oid relid)
{
	return DatumGetInt64(DirectFunctionCall1(pg_stat_get_xact_tuples_returned,
											 ObjectIdGetDatum(relid)));
}

/* Return the same for a table and its indexes together. */
static int64
all_read(const Searched *table)
{
	int64		sum = tuples_read(table->relid);

	foreach_oid(index, table->indexes)
		sum += tuples_read(index);
	return sum;
}

/* Return the list of Searched, which is valid until the next call. */
static List *
searched_tables(void)
{
	static MemoryContext mcxt = NULL;
	static List *tables = NIL;
	static uint64 read_at = 0;
	uint64		version = cvg_relations_version();
	List	   *before = NIL;
	List	   *rows;
	MemoryContext old;

	if (read_at == version)
		return tables;
	rows = cvg_trusted_rows("SELECT c.oid, x.indexrelid FROM pg_trigger t"
							" JOIN pg_class c ON c.oid = t.tgrelid"
							" LEFT JOIN pg_index x ON x.indrelid = c.oid AND NOT x.indisexclusion"
							" WHERE t.tgname = '~~converge_stamp' AND " CVG_SQL_LACKS_IDENTITY("c")
							"   AND EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid"
							"     AND attname IN " CVG_SQL_OWN_COLUMNS ") ORDER BY 1", "");
	foreach_ptr(Searched, table, tables)
		before = lappend_oid(before, table->relid);
	if (mcxt == NULL)
		mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge searched tables",
									 ALLOCSET_SMALL_SIZES);
	MemoryContextReset(mcxt);
	old = MemoryContextSwitchTo(mcxt);
	tables = NIL;
	foreach_ptr(CvgColumnText, row, rows)
	{
		Searched   *table = tables != NIL ? llast(tables) : NULL;

		if (table == NULL || table->relid != atooid(row[0]))
		{
			tables = lappend(tables, table = palloc0_object(Searched));
			table->relid = atooid(row[0]);
		}
		if (row[1] != NULL)
			table->indexes = lappend_oid(table->indexes, atooid(row[1]));
		has_old_counts |= read_at != 0 && !list_member_oid(before, table->relid) &&
			all_read(table) > 0;
	}
	MemoryContextSwitchTo(old);
	read_at = version;
	return tables;
}

/* Return a table's entry in by_triggers, which is made if need be. */
static ByTriggers *
triggers_of(Oid relid)
{
	MemoryContext old;
	ByTriggers *made;

	foreach_ptr(ByTriggers, entry, by_triggers)
	{
		if (entry->relid == relid)
			return entry;
	}
	old = MemoryContextSwitchTo(TopMemoryContext);
	by_triggers = lappend(by_triggers, made = palloc0_object(ByTriggers));
	MemoryContextSwitchTo(old);
	made->relid = relid;
	return made;
}

void
cvg_missed_rows_trigger(bool begins)
{
	foreach_ptr(Searched, table, searched_tables())
	{
		int64		read = all_read(table);

		if (read > 0)
			triggers_of(table->relid)->read += begins ? -read : read;
	}
}

void
cvg_missed_rows_check(void)
{
	List	   *missed = NIL;

	if (!pgstat_track_counts)
		cvg_worker_set("track_counts", "on");
	foreach_ptr(Searched, table, searched_tables())
	{
		int64		read = all_read(table);
		LOCKTAG		tag;

		/* without our lock, the counts are those of a transaction that has failed */
		SET_LOCKTAG_RELATION(tag, MyDatabaseId, table->relid);
		if (read > 0 && read > triggers_of(table->relid)->read &&
			cvg_lock_is_mine(&tag, RowExclusiveLock))
			missed = lappend_oid(missed, table->relid);
	}
	if (has_old_counts)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("definition of a subscribed table has changed")));
	foreach_oid(relid, missed)
	{
		if (cvg_has_own_values(relid))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("subscription cannot find the row to update or delete in replicated "
							"table \"%s\"", get_rel_name(relid)),
					 errdetail("%s", cvg_missed_rows_detail(relid)),
					 errhint("%s", cvg_missed_rows_hint(relid))));
	}

	/* the counts of the next transaction must begin at zero */
	if (by_triggers != NIL)
		pgstat_force_next_flush();
	list_free_deep(by_triggers);
	by_triggers = NIL;
}
