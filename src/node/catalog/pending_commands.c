/*-------------------------------------------------------------------------
 *
 * pending_commands.c
 *	  converge.pending_commands: the replicated DDL commands that wait to be run in the background.
 *
 * The exported functions are described in pending_commands.h.  The column "place" orders the queue.
 *
 * cvg_trusted_sql() runs a statement as the superuser, and returns its row count; its second
 * argument has a letter for the type of each parameter.  cvg_trusted_text() returns the first
 * value, or NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/hashfn.h"
#include "node/backend/errors.h"
#include "node/catalog/commands.h"
#include "node/catalog/meta.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/replicated.h"
#include "node/shmem/refreshes.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "storage/lock.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* What a worker announces about a refresh, by a lock. */
typedef enum Announcement
{
	HAS_SNAPSHOT,
	IS_COMPUTING
} Announcement;

/* Return either the postponed commands or the others, in a snapshot or else the latest one. */
static List *
read_queue(bool postponed, Snapshot snapshot)
{
	List	   *all = NIL;
	CvgPendingCommand *last = NULL;
	CvgTrusted	caller;

	caller = cvg_trusted_begin();
	CommandCounterIncrement();
	PushActiveSnapshot(snapshot != NULL ? snapshot : GetLatestSnapshot());
	if (cvg_spi_execute_indexed("SELECT id, relid, seen, concurrent, new_index,"
								" p.xmin::text::int8, name, detaches FROM converge.pending_commands"
								" p LEFT JOIN unnest(names) name ON true ORDER BY place, id",
								0, NULL, NULL, NULL, true) != SPI_OK_SELECT)
		elog(ERROR, "could not read converge.pending_commands");
	PopActiveSnapshot();
	MemoryContextSwitchTo(caller.mcxt);

	/* the result has one row for each name of a command */
	for (uint64 i = 0; i < SPI_processed; i++)
	{
		if ((cvg_sql_int64(i, 3) == CVG_PENDING_POSTPONED) != postponed)
			continue;
		if (last == NULL || strcmp(last->id, cvg_sql_text(i, 1)) != 0)
		{
			last = palloc_object(CvgPendingCommand);
			*last = (CvgPendingCommand) {
				.id = cvg_sql_text(i, 1),
				.relid = (Oid) cvg_sql_int64(i, 2),
				.seen = cvg_sql_int64(i, 3),
				.concurrent = cvg_sql_bool(i, 4),
				.detaches = cvg_sql_bool(i, 8),
				.new_index = (Oid) cvg_sql_int64(i, 5),
				.is_uncommitted =
					TransactionIdIsCurrentTransactionId((TransactionId) cvg_sql_int64(i, 6))
			};
			all = lappend(all, last);
		}
		if (cvg_sql_text(i, 7) != NULL)
			last->names = lappend(last->names, cvg_sql_text(i, 7));
	}
	cvg_trusted_end(&caller);
	return all;
}

List *
cvg_pending_all(void)
{
	return read_queue(false, NULL);
}

List *
cvg_pending_postponed(void)
{
	return read_queue(true, NULL);
}

List *
cvg_pending_in_snapshot(void)
{
	Assert(IsolationUsesXactSnapshot());
	return list_concat(read_queue(true, GetTransactionSnapshot()),
					   read_queue(false, GetTransactionSnapshot()));
}

void
cvg_pending_add_sources(CvgPendingCommand *refresh)
{
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT COALESCE(s, '') FROM converge_internal.view_sources($1) s"
								 " WHERE s IS DISTINCT FROM ''", "o", refresh->relid))
		refresh->names = lappend(refresh->names, row[0]);
}

bool
cvg_pending_is_refresh(const CvgPendingCommand *pending)
{
	return !pending->concurrent && get_rel_relkind(pending->relid) == RELKIND_MATVIEW;
}

bool
cvg_pending_uses(const CvgPendingCommand *pending, CvgSlice name)
{
	foreach_ptr(char, used, pending->names)
	{
		if (used[0] == '\0' || cvg_slice_eq(name, cvg_slice_cstring(used)))
			return true;
	}
	return false;
}

bool
cvg_command_may_read_view(Node *stmt, const char *text, Oid view)
{
	/* their expressions have no subqueries, so the relations that they name do not count */
	return (IsA(stmt, AlterTableStmt) || IsA(stmt, AlterDomainStmt) || IsA(stmt, IndexStmt)) &&
		get_rel_name(view) != NULL &&
		cvg_trusted_sql("SELECT FROM (SELECT "
						"converge_internal.sources(array_agg(classid),"
						"     array_agg(objid)) FROM converge_internal.objects_named_in($1)"
						"   WHERE objid >= 16384 AND classid <> 'pg_class'::regclass"
						"     AND (classid, objid) NOT IN (SELECT tableoid, oid FROM pg_type"
						"       WHERE typtype <> 'd')) s (name)"
						" WHERE name IS NULL OR name = $2",
						"ss", text, get_rel_name(view)) > 0;
}

const char *
cvg_pending_relation(const CvgPendingCommand *pending)
{
	const char *name = get_rel_name(pending->relid);

	return name != NULL ? name : "";
}

bool
cvg_pending_share_view(const CvgPendingCommand *a, const CvgPendingCommand *b)
{
	return cvg_pending_uses(a, cvg_slice_cstring(cvg_pending_relation(b))) ||
		cvg_pending_uses(b, cvg_slice_cstring(cvg_pending_relation(a)));
}

uint32
cvg_pending_number(const CvgPendingCommand *pending)
{
	return hash_bytes((const unsigned char *) pending->id, (int) strlen(pending->id));
}

/* Return the tag of the lock for an announcement.  The server uses no view as a class. */
static LOCKTAG
tag_of(const CvgPendingCommand *pending, Announcement what)
{
	LOCKTAG		tag;

	SET_LOCKTAG_OBJECT(tag, MyDatabaseId, pending->relid, cvg_pending_number(pending), what);
	return tag;
}

/* Does another process hold that lock? */
static bool
is_announced(const CvgPendingCommand *pending, Announcement what)
{
	LOCKTAG		tag = tag_of(pending, what);

	if (LockAcquire(&tag, ShareLock, false, true) == LOCKACQUIRE_NOT_AVAIL)
		return true;
	(void) LockRelease(&tag, ShareLock, false);
	return false;
}

void
cvg_pending_announce_snapshot(const CvgPendingCommand *pending)
{
	LOCKTAG		tag = tag_of(pending, HAS_SNAPSHOT);

	Assert(IsolationUsesXactSnapshot() && ActiveSnapshotSet());
	(void) LockAcquire(&tag, ExclusiveLock, false, false);
}

bool
cvg_pending_has_snapshot(const CvgPendingCommand *pending)
{
	if (pending->seen == CVG_PENDING_BEGUN &&
		cvg_kept_find(cvg_db_find(MyDatabaseId), cvg_pending_number(pending)).state ==
		CVG_KEPT_TAKEN)
		return true;
	return is_announced(pending, HAS_SNAPSHOT);
}

bool
cvg_yield_to_refreshes(List *commands, CvgSlice table)
{
	bool		is_read = false;

	foreach_ptr(CvgPendingCommand, pending, commands)
	{
		if (!cvg_pending_is_refresh(pending) || !cvg_pending_uses(pending, table))
			continue;
		if (!cvg_pending_has_snapshot(pending))
			ereport(ERROR,
					(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
					 errmsg("changes of table \"%.*s\" wait until the refresh of materialized "
							"view \"%s\" has begun", CVG_SLICE_ARGS(table),
							cvg_pending_relation(pending)),
					 errhint("See converge.pending_commands.")));
		is_read = true;
	}
	return is_read;
}

void
cvg_pending_announce_computing(const CvgPendingCommand *pending)
{
	LOCKTAG		tag = tag_of(pending, IS_COMPUTING);

	(void) LockAcquire(&tag, ExclusiveLock, false, false);
}

bool
cvg_pending_is_computing(const CvgPendingCommand *pending)
{
	return is_announced(pending, IS_COMPUTING);
}

void
cvg_pending_add(const CvgPendingCommand *pending)
{
	(void) cvg_trusted_sql("INSERT INTO converge.pending_commands"
						   " SELECT $1, coalesce(max(place), 0) + 1, clock_timestamp(), $2,"
						   "   $3::text[], $4, $5, $6"
						   " FROM converge.pending_commands ON CONFLICT DO NOTHING", "soslbb",
						   pending->id, pending->relid, cvg_array_text(pending->names),
						   pending->seen, pending->concurrent, pending->detaches);
}

void
cvg_pending_update(const CvgPendingCommand *pending, const char *error)
{
	(void) cvg_trusted_sql("UPDATE converge.pending_commands"
						   " SET concurrent = $2, new_index = $3, error = $4, seen = $5"
						   " WHERE id = $1",
						   "sbosl", pending->id, pending->concurrent, pending->new_index, error,
						   pending->seen);
}

void
cvg_pending_move_to_end(const char *id)
{
	(void) cvg_trusted_sql("UPDATE converge.pending_commands SET place ="
						   " (SELECT max(place) + 1 FROM converge.pending_commands) WHERE id = $1",
						   "s", id);
}

bool
cvg_pending_remove(const char *id)
{
	return cvg_trusted_sql("DELETE FROM converge.pending_commands WHERE id = $1", "s", id) > 0;
}

char *
cvg_commands_not_pending(void)
{
	List	   *ids = NIL;

	/* a CREATE MATERIALIZED VIEW has been run even if its filling is postponed */
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_postponed())
	{
		if (cvg_command_was_seen(pending->id))
			ids = lappend(ids, unconstify(char *, pending->id));
	}
	return cvg_trusted_text("SELECT to_jsonb(ARRAY(SELECT id FROM converge_internal.ddl_commands"
							" EXCEPT SELECT id FROM converge.pending_commands"
							" WHERE id <> ALL ($1::text[])))", "s", cvg_array_text(ids));
}
