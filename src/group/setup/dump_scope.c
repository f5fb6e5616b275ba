/*-------------------------------------------------------------------------
 *
 * dump_scope.c
 *	  Finding out of which tables a running pg_dump includes the rows.
 *
 * A dump that leaves out a table's rows must not have its values among the losses.  But pg_dump
 * may ask for the losses before any rows, and tells nobody its options.  So we follow what it does
 * at its start.  It runs a query for each table pattern among its options, and then locks the
 * tables that it dumps, with or without their rows.  The queries do not show whether they include
 * or exclude.  So a table is *whole* if it and its partitions are locked, and no pattern names one.
 * A dump of single tables has none of ours anyway.
 *
 * At its first query after the locks, the session *marks* the whole tables that have losses.  Marks
 * are advisory locks, so they end with the transaction, and the other sessions of pg_dump --jobs
 * can see them.  Those recognize their leader by the snapshot that they share.  If the leaders of
 * several dumps have equal snapshots, only the tables count that all of them have marked.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/pg_authid.h"
#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "group/setup/dump_scope.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "nodes/nodeFuncs.h"
#include "steps.h"
#include "storage/lock.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "tcop/tcopprot.h"
#include "utils/acl.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

#define MARK_LOCK_CLASS	0x6475

/* What the transaction of a dump has done so far. */
typedef struct DumpScope
{
	MemoryContextCallback at_end;
	List	   *named;			/* OIDs of the relations that its patterns match */
	List	   *locked;			/* likewise, those that it has locked */
	bool		imports;		/* it uses the snapshot of another transaction */
	bool		has_marked;
} DumpScope;

static DumpScope *scope = NULL;

/* Forget the scope when its memory goes. */
static void
forget_scope(void *arg)
{
	scope = NULL;
}

/* Return the scope of the current transaction, which is begun if there is none. */
static DumpScope *
own_scope(void)
{
	if (scope == NULL)
	{
		scope = MemoryContextAllocZero(TopTransactionContext, sizeof(DumpScope));
		scope->at_end.func = forget_scope;
		MemoryContextRegisterResetCallback(TopTransactionContext, &scope->at_end);
	}
	return scope;
}

/* Append a relation to a list of the scope. */
static void
add_relation(List **list, Oid relid)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	*list = lappend_oid(*list, relid);
	MemoryContextSwitchTo(old);
}

/* Return a number that the sessions of one dump have in common, and that is not 0. */
static uint32
snapshot_number(void)
{
	Snapshot	snapshot = GetTransactionSnapshot();

	return hash_combine(hash_bytes_uint32(snapshot->xmin), hash_bytes_uint32(snapshot->xmax)) | 1;
}

/* Mark a table, or with InvalidOid this session as a leader. */
static void
mark(Oid relid)
{
	LOCKTAG		tag;

	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId,
						 scope->imports || XactHasExportedSnapshots() ? snapshot_number() : 0,
						 relid, MARK_LOCK_CLASS);
	(void) LockAcquire(&tag, ShareLock, false, false);
}

bool
cvg_dumps_tombstones(Oid relid)
{
	return cvg_branches() != NIL && cvg_table_access(relid).read != CVG_REACH_NONE &&
		get_rel_namespace(relid) != get_namespace_oid(CVG_SCHEMA, false) &&
		cvg_shelf_has(CVG_TOMBSTONES, relid, PG_INT64_MIN, PG_INT64_MAX, GetTransactionSnapshot());
}

/* Mark the whole tables that have losses, or tombstones that belong in a dump. */
static void
mark_whole_tables(void)
{
	List	   *with_tombstones = NIL;

	scope->has_marked = true;
	if (!cvg_extension_exists())
		return;
	mark(InvalidOid);
	foreach_oid(relid, cvg_branches() != NIL ? cvg_registered_tables() : NIL)
	{
		if (get_rel_name(relid) != NULL && cvg_dumps_tombstones(relid))
			with_tombstones = lappend_oid(with_tombstones, relid);
	}
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("WITH RECURSIVE tree (root, member) AS ("
								 "   SELECT t, t FROM converge_internal.tables_with_losses() t"
								 "   UNION SELECT t, t FROM unnest($3) t"
								 "   UNION SELECT root, inhrelid FROM tree"
								 "     JOIN pg_inherits ON inhparent = member"
								 "     JOIN pg_class c ON c.oid = inhrelid AND relispartition)"
								 " SELECT root FROM tree LEFT JOIN (SELECT unnest($1)"
								 "   EXCEPT SELECT unnest($2)) w (whole) ON whole = member"
								 " GROUP BY root HAVING count(whole) = count(*)", "OOO",
								 scope->locked, scope->named, with_tombstones))
		mark(atooid(row[0]));
}

/* Is this the query with which pg_dump finds the relations that match a pattern? */
static bool
is_pattern_query(const Query *query, const char *text)
{
	return query->commandType == CMD_SELECT && query->stmt_location == 0 &&
		list_length(query->targetList) == 1 &&
		exprType((Node *) linitial_node(TargetEntry, query->targetList)->expr) == OIDOID &&
		strstr(text, "FROM pg_catalog.pg_class c") != NULL;
}

/* Run such a query as the client will, and note its result. */
static void
note_pattern(const Query *query, const char *text)
{
	uint64		n;

	SPI_connect();
	n = cvg_sql(query->stmt_len > 0 ? pnstrdup(text, query->stmt_len) : pstrdup(text), "");
	for (uint64 i = 0; i < n; i++)
	{
		char	   *relid = cvg_sql_text(i, 1);

		if (relid != NULL)
			add_relation(&own_scope()->named, atooid(relid));
	}
	SPI_finish();
}

/* Note the tables that a dump locks, and a snapshot that it imports.  A utility hook step. */
void
cvg_dump_scope_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;

	/* the other sessions of pg_dump --jobs lock with NOWAIT */
	if (IsA(stmt, LockStmt) && !((LockStmt *) stmt)->nowait &&
		u->context == PROCESS_UTILITY_TOPLEVEL && cvg_may_be_dump())
	{
		foreach_node(RangeVar, name, ((LockStmt *) stmt)->relations)
			add_relation(&own_scope()->locked, RangeVarGetRelid(name, NoLock, true));
	}
	else if (IsA(stmt, VariableSetStmt) && ((VariableSetStmt *) stmt)->kind == VAR_SET_MULTI &&
			 strcmp(((VariableSetStmt *) stmt)->name, "TRANSACTION SNAPSHOT") == 0 &&
			 cvg_may_be_dump())
		own_scope()->imports = true;
	cvg_utility_go_on(u);
}

/* Note a pattern of a dump, or mark its tables after its locks.  A step after parse analysis. */
void
cvg_dump_scope_analyzed(ParseState *pstate, Query *query)
{
	if (!cvg_may_be_dump() || query->commandType == CMD_UTILITY ||
		pstate->p_sourcetext != debug_query_string || (scope != NULL && scope->has_marked))
		return;
	if (scope != NULL && scope->locked != NIL)
		mark_whole_tables();
	else if (is_pattern_query(query, pstate->p_sourcetext))
		note_pattern(query, pstate->p_sourcetext);
}

List *
cvg_dumped_tables(bool *is_known)
{
	bool		is_leader = scope != NULL && scope->has_marked;
	List	   *tables = NIL;
	int			leaders = 0;

	*is_known = false;
	if (!is_leader && (scope == NULL || !scope->imports))
		return NIL;
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT objid, count(*) FROM pg_locks"
								 " WHERE locktype = 'advisory' AND database = $1 AND objsubid = $2"
								 "   AND CASE WHEN $3 THEN pid = pg_backend_pid()"
								 "     ELSE classid = $4 END GROUP BY 1 ORDER BY 1", "oibo",
								 MyDatabaseId, MARK_LOCK_CLASS, is_leader, snapshot_number()))
	{
		if (!OidIsValid(atooid(row[0])))
		{
			leaders = atoi(row[1]);
			*is_known = true;
		}
		else if (atoi(row[1]) == leaders)
			tables = lappend_oid(tables, atooid(row[0]));
		else
			*is_known = false;
	}
	return tables;
}

bool
cvg_dumper_reads(Oid relid)
{
	return get_rel_name(relid) != NULL && !cvg_rows_are_hidden(relid) &&
		pg_class_aclcheck(relid, GetUserId(), ACL_SELECT) == ACLCHECK_OK;
}

bool
cvg_dumper_sees_past(Oid relid)
{
	return cvg_class_ownercheck(relid, GetUserId()) ||
		has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_DATA);
}
