/*-------------------------------------------------------------------------
 *
 * join_tables.c
 *	  Making the tables of a joining node ready for the rows of its peer.
 *
 * The receiver asks the peer for its list of tables, replicates the same tables here, and empties
 * them before rows arrive.  The callers are join_rows.c, join_copy.c and load_rows.c, and the
 * exported functions are described in join_steps.h.
 *
 * The *history* of a table records its earlier names and columns (schema/history/history.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "group/copy/join.h"
#include "group/copy/join_steps.h"
#include "node/backend/scope.h"
#include "node/catalog/dump.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/shmem/join_state.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "schema/history/history.h"
#include "schema/replicate/replicate.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/log/xactlog.h"
#include "storage/quarantine/quarantine.h"
#include "storage/state/states.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "upgrade/stored_formats/readded_columns.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"

bool
cvg_join_receive(CvgConn *conn, const char *peer, CvgDecompressor *decompressor, CvgSlice *message)
{
	if (!cvg_conn_recv(conn, CVG_JOIN_ANSWER_MS, message))
		return false;
	if (cvg_is_frame(*message))
		cvg_check_message(cvg_decompress(decompressor, *message, message), peer,
						  "compressed message");
	return true;
}

/* Lock the listed tables that are about to be replicated here, with their partitions. */
static void
lock_new_tables(List *tables)
{
	List	   *relids = NIL;

	foreach_ptr(CvgJoinTable, t, tables)
	{
		Oid			relid = cvg_relation_named(cvg_slice_string(t->schema),
											   cvg_slice_string(t->table));

		if (OidIsValid(relid) && !cvg_registration_find(relid, NULL))
			relids = list_concat(relids, cvg_table_tree(relid, NoLock));
	}
	cvg_lock_together(relids, AccessExclusiveLock);
}

/*
 * Replicate a table as the peer does, store its history, and return its OID.  Returns InvalidOid
 * for a table of schema converge, and for one that does not exist here, whose name is appended to
 * "missing".  Sets *any_fresh if the table was not replicated before.
 */
static Oid
prepare_table(const char *peer, const CvgJoinTable *t, StringInfo missing,
			  bool *any_fresh)
{
	static const char *const granularities[] = {"column", "row"};
	static const char *const policies[] = {"lww", "delete_wins", "update_wins"};
	char	   *schema = cvg_slice_string(t->schema);
	char	   *table = cvg_slice_string(t->table);
	char	   *key = t->key_index.len > 0 ? cvg_slice_string(t->key_index) : NULL;
	char	   *name = quote_qualified_identifier(schema, table);
	Oid			relid;
	bool		fresh;

	if (strcmp(schema, CVG_SCHEMA) == 0)
		return InvalidOid;		/* converge.commands: it is always there */
	relid = cvg_relation_named(schema, table);
	if (!OidIsValid(relid))
	{
		appendStringInfo(missing, "%s%s", missing->len > 0 ? ", " : "", name);
		return InvalidOid;
	}
	fresh = !cvg_registration_find(relid, NULL);
	*any_fresh |= fresh;
	if (fresh)
	{
		(void) cvg_sql("SELECT converge.replicate(pg_catalog.to_regclass($1), $2::pg_catalog.name, "
					   "$3, $4)", "ssss",
					   name, key, granularities[t->granularity], policies[t->on_delete]);
		/* the rollback of each subtransaction visits all results that are kept */
		SPI_freetuptable(SPI_tuptable);
	}
	relid = cvg_replicated_oid(t->schema, t->table);
	if (fresh && !cvg_history_adopt_encoded(relid, t->history))
		cvg_check_message(CVG_E_MALFORMED, peer, "history of a table");

	/* numbers tell apart the tables and columns that have had the same name */
	cvg_history_take_numbers(relid, cvg_history_began(relid), t->history);
	return relid;
}

/* Raise an error if a table that the peer does not replicate has rows.  The join would empty it. */
static void
check_unlisted(const char *peer, Oid relid)
{
	if (strcmp(get_namespace_name(get_rel_namespace(relid)), CVG_SCHEMA) != 0 &&
		cvg_has_rows(relid, "true"))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" is not empty on this node, "
						"and peer \"%s\" does not replicate it",
						get_rel_name(relid), peer),
				 errhint("Joining would empty the table. "
						 "Call converge.replicate() for it on the peer, "
						 "or converge.unreplicate() on this node.")));
}

/*
 * Replicate the peer's tables in one transaction.  Returns whether any was not replicated before.
 * The caller suspends the refusal of writes (CVG_JOIN_SETUP), and the automatic choice of a key
 * (CVG_KEY_CHOICE), so that a table without a key on the peer gets none here.
 */
static bool
prepare_tables(const char *peer, List *tables)
{
	StringInfoData missing;
	List	   *listed = NIL;
	bool		any_fresh = false;

	cvg_sql_begin();
	lock_new_tables(tables);
	initStringInfo(&missing);
	foreach_ptr(CvgJoinTable, table, tables)
		listed = lappend_oid(listed, prepare_table(peer, table, &missing, &any_fresh));
	if (missing.len > 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_TABLE),
				 errmsg("tables of peer \"%s\" do not exist on this node: %s", peer, missing.data),
				 errhint("Load the output of pg_dump --schema-only for the peer's database, "
						 "and call converge.join() again.")));
	foreach_oid(relid, list_difference_oid(cvg_registered_tables(), listed))
		check_unlisted(peer, relid);
	cvg_sql_end();
	return any_fresh;
}

void
cvg_join_prepare_tables(const char *peer, List *tables)
{
	MemoryContext old = CurrentMemoryContext;

	Assert(!IsTransactionOrTransactionBlock());
	CVG_SUSPEND(CVG_JOIN_SETUP | CVG_KEY_CHOICE);
	{
		/* replicate() leaves the sequences to us, and tables stay replicated if the join fails */
		if (prepare_tables(peer, tables))
			cvg_join_advance_sequences();
	}
	CVG_END_SCOPE();
	MemoryContextSwitchTo(old);
}

CvgSlice
cvg_join_list_tables(CvgConn *conn, const char *peer)
{
	CvgBuf		request = cvg_new_buf();
	CvgBuf		list = cvg_new_buf();
	uint64		n = 0;
	CvgSlice	message;
	bool		ended = false;

	cvg_join_request_encode(&request);
	cvg_conn_send(conn, "converge.snapshot", cvg_buf_slice(&request), CVG_JOIN_ANSWER_MS);
	while (cvg_conn_recv(conn, CVG_JOIN_ANSWER_MS, &message))
	{
		CvgJoinTable table;

		if (message.len > 0 && message.data[0] == CVG_MESSAGE_END)
		{
			cvg_check_end(peer, message, n);
			ended = true;
			continue;
		}
		cvg_check_message(cvg_join_table_decode(message, &table, NULL), peer, "list of tables");
		cvg_put_slice(&list, message);
		n++;
	}
	if (!ended)
		cvg_check_message(CVG_E_TRUNCATED, peer, "list of tables");
	return cvg_buf_slice(&list);
}

List *
cvg_join_decode_tables(CvgSlice list, const char *peer)
{
	CvgReader	r = cvg_reader(list);
	List	   *tables = NIL;

	while (cvg_reader_has_more(&r))
	{
		CvgJoinTable *table = palloc_object(CvgJoinTable);

		cvg_check_message(cvg_join_table_decode(cvg_get_slice(&r, r.len), table, NULL),
						  peer, "list of tables");
		tables = lappend(tables, table);
	}
	return tables;
}

/* Compare two CvgJoinTables by schema and name, for list_sort() and bsearch(). */
static int
compare_names(const ListCell *a, const ListCell *b)
{
	const CvgJoinTable *x = lfirst(a);
	const CvgJoinTable *y = lfirst(b);
	int			cmp = cvg_slice_cmp(x->schema, y->schema);

	return cmp != 0 ? cmp : cvg_slice_cmp(x->table, y->table);
}

void
cvg_join_sort_tables(List *tables)
{
	list_sort(tables, compare_names);
}

const CvgJoinTable *
cvg_join_find_table(List *tables, CvgSlice schema, CvgSlice name)
{
	CvgJoinTable wanted = {.schema = schema,.table = name};
	ListCell	key = {.ptr_value = &wanted};
	const ListCell *found;

	if (tables == NIL)
		return NULL;
	found = bsearch(&key, list_head(tables), list_length(tables), sizeof(ListCell),
					(int (*) (const void *, const void *)) compare_names);
	return found != NULL ? lfirst(found) : NULL;
}

/* ----------------------------------------------------------------
 *		Tables with and without rows
 * ----------------------------------------------------------------
 */

/* Is this a plain table with at least one page? */
static bool
has_pages(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	bool		has = rel->rd_rel->relkind == RELKIND_RELATION &&
		RelationGetNumberOfBlocks(rel) > 0;

	table_close(rel, AccessShareLock);
	return has;
}

/* Does a table, or one of its partitions, have a page? */
static bool
tree_has_pages(Oid root)
{
	foreach_oid(relid, cvg_table_tree(root, NoLock))
	{
		if (has_pages(relid))
			return true;
	}
	return false;
}

/* Does the peer's sorted list have a table with the key and options that the table has here? */
static bool
is_listed_alike(const CvgNamedRegistration *ours, List *tables)
{
	const CvgJoinTable *theirs = cvg_join_find_table(tables, cvg_slice_cstring(ours->schema),
													 cvg_slice_cstring(ours->table));

	return theirs != NULL && theirs->on_delete == ours->on_delete &&
		theirs->granularity == ours->granularity &&
		cvg_slice_eq(theirs->key_index,
					 cvg_slice_cstring(ours->key_index != NULL ? ours->key_index : ""));
}

void
cvg_join_unreplicate_unlike(List *tables)
{
	uint64		n;
	const CvgNamedRegistration *named = cvg_registrations_named(&n);

	Assert(IsTransactionState());
	for (uint64 i = 0; i < n; i++)
	{
		if (strcmp(named[i].schema, CVG_SCHEMA) != 0 && !is_listed_alike(&named[i], tables) &&
			!cvg_has_rows(named[i].relid, "true"))
			cvg_unreplicate(named[i].relid, false);
	}
}

void
cvg_join_forget_outdated_histories(List *tables)
{
	Assert(IsTransactionState());
	foreach_ptr(CvgJoinTable, t, tables)
	{
		Oid			relid = cvg_relation_named(cvg_slice_string(t->schema),
											   cvg_slice_string(t->table));
		CvgSlice	dumped;

		if (OidIsValid(relid) && !cvg_registration_find(relid, NULL) &&
			cvg_dump_read_history(RelationRelationId, relid, &dumped) &&
			!cvg_histories_agree(dumped, t->history))
			cvg_dump_forget_history(RelationRelationId, relid);
	}
}

void
cvg_join_prepare_late_tables(CvgResync *rs)
{
	List	   *tables = cvg_join_decode_tables(cvg_join_list_tables(rs->conn, rs->peer), rs->peer);
	StringInfoData missing;
	bool		any_fresh = false;

	initStringInfo(&missing);
	CVG_SUSPEND(CVG_JOIN_SETUP | CVG_KEY_CHOICE);
	{
		cvg_sql_begin();
		foreach_ptr(CvgJoinTable, t, tables)
		{
			Oid			relid = cvg_relation_named(cvg_slice_string(t->schema),
												   cvg_slice_string(t->table));

			if (OidIsValid(relid) && !OidIsValid(cvg_registered_root(relid)) &&
				!tree_has_pages(relid))
				(void) prepare_table(rs->peer, t, &missing, &any_fresh);
		}
		cvg_sql_end();
	}
	CVG_END_SCOPE();
	MemoryContextSwitchTo(rs->mcxt);
}

List *
cvg_join_filled_tables(void)
{
	List	   *filled = NIL;

	foreach_oid(root, cvg_registered_tables())
	{
		if (strcmp(get_namespace_name(get_rel_namespace(root)), CVG_SCHEMA) != 0 &&
			tree_has_pages(root))
			filled = lappend_oid(filled, root);
	}
	return filled;
}

void
cvg_join_empty_tables(void)
{
	CvgTrusted	caller = cvg_trusted_begin();
	List	   *relids = NIL;

	Assert(IsTransactionState());
	foreach_oid(root, cvg_registered_tables())
		relids = list_concat(relids, cvg_table_tree(root, NoLock));
	list_sort(relids, list_oid_cmp);
	list_deduplicate_oid(relids);
	relids = list_delete_oid(relids, cvg_branches_clear());
	cvg_lock_together(list_concat(cvg_shelves_tables(), relids), AccessExclusiveLock);
	foreach_oid(relid, relids)
	{
		if (has_pages(relid))
			cvg_truncate(relid);
		cvg_states_clear(relid);
	}
	cvg_shelves_truncate();

	/* the records of why rows were quarantined */
	cvg_reasons_clear();
	cvg_trusted_end(&caller);
}

Oid
cvg_join_leaf_here(const CvgCopyLeaf *leaf)
{
	Oid			relid = cvg_relation_named(cvg_slice_string(leaf->schema),
										   cvg_slice_string(leaf->name));

	return get_rel_relkind(relid) == RELKIND_RELATION && OidIsValid(cvg_registered_root(relid)) ?
		relid : InvalidOid;
}

void
cvg_join_take_first_state(Oid relid, CvgSlice state)
{
	if (!OidIsValid(relid) || !cvg_states_outside(relid, NULL))
		return;

	/* ignore a state from the future; the rows that have it are refused when they arrive */
	if (state.len > 0 && cvg_rowstate_last_dot(state).stamp > cvg_latest_stamp())
		state.len = 0;
	cvg_states_begin(relid, state);
	CacheInvalidateRelcacheByRelid(relid);
	CommandCounterIncrement();
}
