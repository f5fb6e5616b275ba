/*-------------------------------------------------------------------------
 *
 * table_damage.c
 *	  Looking for damage in the files of a replicated table, and rebuilding its damaged indexes.
 *
 * An index holds no data of its own, so we may rebuild it unasked, with CONCURRENTLY.  To give up a
 * page of a table is for a person: converge.check() prints the statements.
 *
 * CONCURRENTLY waits for every old snapshot in the database.  If apply is stuck meanwhile, the
 * index of a small table is rebuilt without it.  Like all our work, that gives way to statements.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xlog.h"
#include "catalog/index.h"
#include "commands/defrem.h"
#include "commands/tablecmds.h"
#include "group/worker/table_damage.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/damage.h"
#include "node/catalog/replicated.h"
#include "node/guc.h"
#include "node/shmem/stuck_entry.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "node/sql/user_settings.h"
#include "nodes/makefuncs.h"
#include "storage/log/attach.h"
#include "storage/rows/index_match.h"
#include "storage/rows/unreadable.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The largest index that we rebuild.  For a while it takes its space twice. */
#define MAX_REBUILT_SIZE	"1 GB"

/* The largest table for which we may do without CONCURRENTLY. */
#define SMALL_TABLE_SIZE	"64 MB"

/* ----------------------------------------------------------------
 *		Rows that cannot be read
 * ----------------------------------------------------------------
 */

/* Record the bad pages of a table, of its TOAST table and of their indexes.  True if it has any. */
static bool
find_bad_pages(Oid rootid, Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	bool		found = cvg_has_bad_page(relid);

	if (found)
		cvg_damage_record(rootid, CVG_DAMAGE_UNREADABLE, relid, 0);
	foreach_oid(index, RelationGetIndexList(rel))
	{
		if (!cvg_has_bad_page(index))
			continue;
		cvg_damage_record(rootid, CVG_DAMAGE_INDEX, index, 0);
		found = true;
	}
	if (OidIsValid(rel->rd_rel->reltoastrelid))
		found |= find_bad_pages(rootid, rel->rd_rel->reltoastrelid);
	table_close(rel, AccessShareLock);
	return found;
}

/* Can all values of a row be read?  A CvgRowFn, which ends the scan if not. */
static bool
is_readable(CvgRel *rel, TupleTableSlot *row, void *arg)
{
	return !cvg_clear_unreadable(row);
}

bool
cvg_find_unreadable(Oid rootid)
{
	static const char *const own_tables[] = {
		"states", "state_packs", "tombstones", "tombstone_packs", "quarantine"
	};
	bool		found;

	cvg_sql_begin();
	cvg_foreach_leaf(leaf, cvg_lock_table_tree(rootid, AccessShareLock), NoLock)
	{
		if (!find_bad_pages(rootid, RelationGetRelid(leaf)) &&
			!cvg_rel_scan(NULL, leaf, GetActiveSnapshot(), is_readable, NULL))
			cvg_damage_record(rootid, CVG_DAMAGE_UNREADABLE, InvalidOid, 0);
	}
	for (int i = 0; i < lengthof(own_tables); i++)
		(void) find_bad_pages(rootid, cvg_relation_named(CVG_SCHEMA, own_tables[i]));
	found = cvg_has_damage(rootid, CVG_DAMAGE_UNREADABLE);
	cvg_sql_end();
	return found;
}

/* ----------------------------------------------------------------
 *		Checking indexes
 * ----------------------------------------------------------------
 */

/* The check of one index. */
typedef struct IndexCheck
{
	Relation	leaf;
	Relation	index;
	CvgIndexMatch match;
} IndexCheck;

/* Fill in the IndexCheck in "arg".  Called in a subtransaction. */
static void
match_index(void *arg)
{
	IndexCheck *check = arg;

	check->match = cvg_match_index(check->leaf, check->index);
}

/* Compare an index with its leaf, and record it if it is damaged.  ERROR if the leaf is. */
static CvgIndexMatch
check_index(Relation leaf, Oid oid)
{
	IndexCheck	check = {leaf, index_open(oid, AccessShareLock), CVG_INDEX_DIFFERS};
	ErrorData  *error = cvg_attempt(match_index, &check);

	if (error != NULL && error->sqlerrcode != ERRCODE_INDEX_CORRUPTED &&
		!(cvg_is_corruption(error) && cvg_has_bad_page(oid)))
		ReThrowError(error);
	if (check.match != CVG_INDEX_MATCHES)
		cvg_damage_record(cvg_rel(leaf)->rootid, CVG_DAMAGE_INDEX, oid, 0);
	index_close(check.index, NoLock);
	return check.match;
}

/* Do the checks of cvg_mend_indexes() for one leaf.  Returns whether the key's index is right. */
static bool
check_leaf(Relation leaf, bool all)
{
	Oid			key = cvg_check_replicated(leaf)->key_index;
	List	   *others = list_delete_oid(RelationGetIndexList(leaf), key);
	CvgIndexMatch of_key = check_index(leaf, key);
	bool		lost_writes = of_key == CVG_INDEX_IS_NEWER;

	foreach_oid(oid, all || of_key != CVG_INDEX_MATCHES ? others : NIL)
		lost_writes = lost_writes || check_index(leaf, oid) == CVG_INDEX_IS_NEWER;

	/* rows that the table has lost have entries in all indexes, also those that we cannot check */
	foreach_oid(oid, RelationGetIndexList(leaf))
	{
		if (get_index_isvalid(oid) &&
			(lost_writes || (oid != key && DataChecksumsEnabled() && cvg_has_bad_page(oid))))
			cvg_damage_record(cvg_rel(leaf)->rootid, CVG_DAMAGE_INDEX, oid, 0);
	}
	return of_key == CVG_INDEX_MATCHES;
}

/* Call check_leaf() for each leaf of a table, in a transaction. */
static bool
check_table(Oid rootid, bool all)
{
	bool		key_is_right = true;

	cvg_sql_begin();
	cvg_foreach_leaf(leaf, cvg_lock_table_tree(rootid, AccessShareLock), NoLock)
		key_is_right &= check_leaf(leaf, all);
	cvg_sql_end();
	return key_is_right;
}

/* ----------------------------------------------------------------
 *		Rebuilding them
 * ----------------------------------------------------------------
 */

/* The rebuilding of one index. */
typedef struct Rebuild
{
	Oid			index;
	bool		concurrently;
	char	   *lock_timeout;
	Oid			table;			/* set by rebuild() */
	List	   *settings;		/* ours, while the owner's are in effect */
} Rebuild;

/* Begin a transaction for a command with CONCURRENTLY, whose memory has to outlast it. */
static void
begin_command(void)
{
	cvg_worker_begin();
	PushActiveSnapshot(GetTransactionSnapshot());
	MemoryContextSwitchTo(PortalContext);
}

/* Commit the last transaction of such a command, which may have released its snapshot. */
static void
end_command(void)
{
	if (ActiveSnapshotSet())
		PopActiveSnapshot();
	cvg_worker_commit();
}

/* Drop the invalid indexes that an interrupted REINDEX has left on the table of a Rebuild. */
static void
drop_leftovers(void *arg)
{
	List	   *rows;

	begin_command();
	rows = cvg_trusted_rows("SELECT n.nspname, c.relname FROM pg_index i"
							" JOIN pg_class c ON c.oid = i.indexrelid"
							" JOIN pg_namespace n ON n.oid = c.relnamespace"
							" WHERE i.indrelid = $1 AND NOT i.indisvalid"
							"   AND c.relname ~ '_cc(new|old)[0-9]*$'",
							"o", ((Rebuild *) arg)->table);
	end_command();
	foreach_ptr(CvgColumnText, row, rows)
	{
		begin_command();
		RemoveRelations(&(DropStmt) {
			.type = T_DropStmt,
			.objects = list_make1(list_make2(makeString(row[0]), makeString(row[1]))),
			.removeType = OBJECT_INDEX,
			.missing_ok = true,
			.concurrent = true
		});
		end_command();
	}
}

/* Carry out a Rebuild.  The server becomes the table's owner, but keeps the session's settings. */
static void
rebuild(void *arg)
{
	Rebuild    *r = arg;
	ReindexStmt stmt = {T_ReindexStmt, REINDEX_OBJECT_INDEX};
	DefElem    *timeout = makeDefElem("lock_timeout", (Node *) makeString(r->lock_timeout), -1);

	begin_command();
	r->table = IndexGetRelation(r->index, false);
	if (cvg_trusted_sql("SELECT WHERE pg_relation_size($1) > pg_size_bytes($2)", "os", r->index,
						MAX_REBUILT_SIZE) > 0)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("index \"%s\" is larger than %s", get_rel_name(r->index),
						MAX_REBUILT_SIZE)));
	stmt.relation = makeRangeVar(get_namespace_name(get_rel_namespace(r->index)),
								 get_rel_name(r->index), -1);
	stmt.params = r->concurrently ? list_make1(makeDefElem("concurrently", NULL, -1)) : NIL;
	r->settings = cvg_exchange_settings(lappend(cvg_owner_settings(r->table), timeout));
	end_command();

	/* a crash may have left some */
	drop_leftovers(r);
	begin_command();
	ExecReindex(NULL, &stmt, true);
	end_command();
	ereport(LOG, (errmsg("rebuilt the damaged index \"%s\"", stmt.relation->relname)));
}

/* Try to rebuild an index.  ERROR only if we have had to give way. */
static void
try_to_rebuild(Rebuild r)
{
	ErrorData  *error;

	MemoryContextSwitchTo(PortalContext);
	error = cvg_worker_attempt(rebuild, &r);
	HOLD_CANCEL_INTERRUPTS();
	begin_command();
	(void) cvg_exchange_settings(r.settings);
	end_command();
	RESUME_CANCEL_INTERRUPTS();
	if (error == NULL)
		return;
	ereport(LOG,
			(errcode(error->sqlerrcode),
			 errmsg("could not rebuild a damaged index: %s", error->message),
			 errhint("See converge.check().")));
	drop_leftovers(&r);
	cvg_rethrow_if_canceled(error);
}

/* Call try_to_rebuild() for each damaged index of a table.  Returns false if it has none. */
static bool
rebuild_damaged(Oid rootid, bool concurrently, char *lock_timeout)
{
	List	   *damaged;

	begin_command();
	damaged = cvg_damaged_indexes(rootid);
	end_command();
	foreach_oid(index, damaged)
		try_to_rebuild((Rebuild) {index, concurrently, lock_timeout});
	return damaged != NIL;
}

/* Is a link stuck on damage, while all damaged indexes of this table belong to small leaves? */
static bool
is_small_and_urgent(Oid rootid)
{
	CvgStuckEntry stuck;
	bool		result = false;

	begin_command();
	for (int i = 0; i < CVG_MAX_PEERS; i++)
		result |= cvg_stuck_get(cvg_db(), i, &stuck) &&
			cvg_is_corruption(&(ErrorData) {.sqlerrcode = stuck.sqlerrcode});
	result = result &&
		cvg_trusted_sql("SELECT FROM pg_index WHERE CASE WHEN indexrelid = ANY ($1)"
						" THEN pg_table_size(indrelid) > pg_size_bytes($2) END", "Os",
						cvg_damaged_indexes(rootid), SMALL_TABLE_SIZE) == 0;
	end_command();
	return result;
}

bool
cvg_mend_indexes(Oid rootid, bool all)
{
	bool		key_is_right = check_table(rootid, all);
	bool		tried = false;

	Assert(PortalContext != NULL);
	if (!cvg_auto_repair)
		return key_is_right;
	if (is_small_and_urgent(rootid))
	{
		tried = rebuild_damaged(rootid, true, "1s");
		(void) rebuild_damaged(rootid, false, "100ms");
	}
	tried |= rebuild_damaged(rootid, true, "0");
	return key_is_right || (tried && check_table(rootid, false));
}
