/*-------------------------------------------------------------------------
 *
 * router_tables.c
 *	  Recognizing routers, and keeping each like its sharded table.
 *
 * A transaction that may have changed a sharded table updates the routers just before it commits,
 * on the node of the migration and on those that apply it.  It waits only briefly for their locks:
 * a statement that holds one may itself be waiting for the table, in its session on the shard, and
 * no server could see that deadlock.  If the update fails, the migration commits all the same, the
 * shard worker tries again (worker.c), and until then the router refuses statements.  router_ddl.c
 * refuses the commands for which the update would fail for good.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/partition.h"
#include "catalog/pg_opclass.h"
#include "catalog/pg_partitioned_table.h"
#include "catalog/pg_trigger.h"
#include "commands/defrem.h"
#include "commands/extension.h"
#include "common/hashfn.h"
#include "core/base/backoff.h"
#include "foreign/foreign.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/scope.h"
#include "node/backend/wait_event.h"
#include "node/catalog/meta.h"
#include "node/shmem/manager_state.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "partitioning/partdesc.h"
#include "replication/capture/capture.h"
#include "shards/host.h"
#include "shards/map.h"
#include "shards/router.h"
#include "steps.h"
#include "storage/table/relinfo.h"
#include "storage/table/user_tables.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/* How the names of the operator classes of routers begin. */
#define OPCLASS_PREFIX	"shard_"

/* How long an update waits for a router, and a statement for its table. */
#define LOCK_TIMEOUT		"200ms"
#define TABLE_TIMEOUT_MS	10000

/* How long a migration waits for the shard worker to tell the other shards of its columns. */
#define SPREAD_TIMEOUT_MS	5000

#define NUM_MATCHES			509

/* The shared state of one database.  It needs no lock. */
typedef struct Routers
{
	volatile bool are_due;		/* the shard worker should update the routers */
	pg_atomic_uint32 asked;		/* numbers the migrations that have changed columns */
	volatile uint32 spread;		/* a worker that began after this one has ended */

	/*
	 * Comparing a router with its table takes many queries, which every new session would repeat.
	 * So we keep hashes of the pairs of definitions that were found to match.
	 */
	volatile uint64 matches[NUM_MATCHES];
} Routers;

CvgDbArea	cvg_routers_area = {"pg_converge routers", sizeof(Routers)};

/* Has this transaction run a command that may have changed a sharded table? */
static bool may_have_migrated = false;

/* Has it added, dropped or renamed a column of one?  This lasts until after the commit. */
static bool has_changed_columns = false;

/* Is update_routers() running? */
static bool is_updating = false;

bool
cvg_is_router(Oid relid)
{
	HeapTuple	tuple = SearchSysCache1(PARTRELID, ObjectIdGetDatum(relid));
	Form_pg_opclass opclass;
	Datum		classes;
	Oid			first_class;
	bool		isnull;
	bool		result;

	if (!HeapTupleIsValid(tuple))
		return false;
	classes = SysCacheGetAttr(PARTRELID, tuple, Anum_pg_partitioned_table_partclass, &isnull);
	first_class = ((oidvector *) DatumGetPointer(classes))->values[0];
	ReleaseSysCache(tuple);
	tuple = SearchSysCache1(CLAOID, ObjectIdGetDatum(first_class));
	if (!HeapTupleIsValid(tuple))
		return false;
	opclass = (Form_pg_opclass) GETSTRUCT(tuple);
	result = strncmp(NameStr(opclass->opcname), OPCLASS_PREFIX, strlen(OPCLASS_PREFIX)) == 0 &&
		opclass->opcnamespace == get_namespace_oid(CVG_SCHEMA, true);
	ReleaseSysCache(tuple);
	return result;
}

Oid
cvg_router_of(Oid relid, char relkind)
{
	if (relkind == RELKIND_FOREIGN_TABLE && get_rel_relispartition(relid))
		relid = get_partition_parent(relid, true);
	else if (relkind != RELKIND_PARTITIONED_TABLE)
		return InvalidOid;
	return cvg_is_router(relid) ? relid : InvalidOid;
}

/* Return the shared state of this database, or NULL if it has none. */
static Routers *
shared_routers(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return db != NULL ? cvg_db_area(&cvg_routers_area, db) : NULL;
}

/* Have the shard worker update the routers. */
static void
leave_to_worker(void)
{
	Routers    *routers = shared_routers();

	if (routers != NULL)
		routers->are_due = true;
}

bool
cvg_routers_are_due(CvgDb *db)
{
	Routers    *routers = cvg_db_area(&cvg_routers_area, db);

	if (!routers->are_due)
		return false;
	routers->are_due = false;
	return true;
}

uint32
cvg_routers_asked(CvgDb *db)
{
	return pg_atomic_read_u32(&((Routers *) cvg_db_area(&cvg_routers_area, db))->asked);
}

void
cvg_routers_answer(CvgDb *db, uint32 asked)
{
	((Routers *) cvg_db_area(&cvg_routers_area, db))->spread = asked;
}

/* Return a hash that is extended by some bytes. */
static uint64
add_bytes(uint64 hash, const void *bytes, Size size)
{
	return hash_bytes_extended(bytes, (int) size, hash);
}

/* Return a hash that is extended by the privileges in a catalog row, which is then released. */
static uint64
add_privileges(uint64 hash, int cache, HeapTuple row, AttrNumber column)
{
	bool		isnull;
	Datum		datum = SysCacheGetAttr(cache, row, column, &isnull);
	Acl		   *acl = isnull ? NULL : DatumGetAclP(datum);

	if (acl != NULL)
		hash = add_bytes(hash, acl, VARSIZE(acl));
	ReleaseSysCache(row);
	return hash;
}

/* Return a hash that is extended by all that a router copies of a table. */
static uint64
add_definition(uint64 hash, Relation rel)
{
	Datum		relid = ObjectIdGetDatum(RelationGetRelid(rel));
	TupleDesc	desc = RelationGetDescr(rel);
	const Trigger *key = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_SHARD_KEY);
	Oid			oids[] = {RelationGetRelid(rel), rel->rd_rel->relowner, key ? key->tgoid : 0};

	hash = add_bytes(hash, oids, sizeof(oids));
	hash = add_privileges(hash, RELOID, SearchSysCache1(RELOID, relid), Anum_pg_class_relacl);
	for (int i = 0; i < desc->natts; i++)
	{
		hash = add_bytes(hash, TupleDescAttr(desc, i), ATTRIBUTE_FIXED_PART_SIZE);
		hash = add_privileges(hash, ATTNUM, SearchSysCache2(ATTNUM, relid, Int16GetDatum(i + 1)),
							  Anum_pg_attribute_attacl);
	}
	for (int i = 0; desc->constr != NULL && i < desc->constr->num_defval; i++)
	{
		const AttrDefault *value = &desc->constr->defval[i];

		hash = add_bytes(hash, value->adbin, strlen(value->adbin));
	}
	return hash;
}

/* Does a router differ from its table, so that statements could give wrong results? */
static bool
is_outdated(Relation router, Relation table)
{
	Routers    *routers = shared_routers();
	uint64		hash = add_definition(add_definition(0, router), table);
	bool		result;

	if (routers != NULL && routers->matches[hash % NUM_MATCHES] == hash)
		return false;
	PushActiveSnapshot(GetLatestSnapshot());
	result = cvg_trusted_sql("SELECT FROM converge_internal.routers r,"
							 " converge_internal.router_changes(r) c"
							 " WHERE r.router = $1 AND c.is_urgent", "o",
							 RelationGetRelid(router)) > 0;
	PopActiveSnapshot();
	if (!result && routers != NULL)
		routers->matches[hash % NUM_MATCHES] = hash;
	return result;
}

/* Open this node's part of the table that a router stands for; NULL if there is none. */
static Relation
open_table_of(Relation router)
{
	PartitionDesc partitions = RelationGetPartitionDesc(router, true);
	RangeVar   *name = makeNode(RangeVar);
	Oid			relid;

	if (partitions->nparts == 0 || get_rel_relkind(partitions->oids[0]) != RELKIND_FOREIGN_TABLE)
		return NULL;
	foreach_node(DefElem, option, GetForeignTable(partitions->oids[0])->options)
	{
		if (strcmp(option->defname, "schema_name") == 0)
			name->schemaname = defGetString(option);
		else if (strcmp(option->defname, "table_name") == 0)
			name->relname = defGetString(option);
	}
	relid = name->schemaname == NULL || name->relname == NULL ? InvalidOid :
		get_relname_relid(name->relname, get_namespace_oid(name->schemaname, true));
	return OidIsValid(relid) ? try_relation_open(relid, AccessShareLock) : NULL;
}

/* Examine one trigger of a sharded table, and note in "facts" what its router must know of it. */
static void
note_trigger(CvgRouter *facts, const Trigger *trigger)
{
	Oid			function = trigger->tgfoid;

	if (trigger->tgisinternal)
		facts->has_side_effects |= RI_FKey_trigger_type(function) == RI_TRIGGER_PK &&
			function != F_RI_FKEY_NOACTION_DEL && function != F_RI_FKEY_NOACTION_UPD &&
			function != F_RI_FKEY_RESTRICT_DEL && function != F_RI_FKEY_RESTRICT_UPD;
	else if (!cvg_is_own_schema(get_func_namespace(function)))
	{
		facts->has_side_effects = true;
		facts->has_statement_triggers |= !TRIGGER_FOR_ROW(trigger->tgtype) &&
			(trigger->tgtype & TRIGGER_TYPE_EVENT_MASK) != TRIGGER_TYPE_TRUNCATE;
	}
}

/*
 * Read the facts about a router from the catalogs.  The table is locked only meanwhile, and with a
 * timeout, since a migration of it may be waiting for our own session in the shard.
 */
static CvgRouter
read_facts(Oid relid)
{
	CvgRouter	facts = {relid, .is_outdated = true};
	Relation	router = relation_open(relid, AccessShareLock);
	Relation	table;
	int			nestlevel = 0;

	cvg_pin_setting(&nestlevel, LockTimeout > 0 && LockTimeout <= TABLE_TIMEOUT_MS, "lock_timeout",
					CppAsString2(TABLE_TIMEOUT_MS));
	table = open_table_of(router);
	if (nestlevel != 0)
		AtEOXact_GUC(true, nestlevel);
	if (table != NULL)
	{
		facts.table = RelationGetRelid(table);
		facts.is_outdated = is_outdated(router, table);
		facts.has_row_security = table->rd_rel->relrowsecurity;
		facts.is_partitioned = table->rd_rel->relkind == RELKIND_PARTITIONED_TABLE;
		facts.key_is_generated = !facts.is_outdated &&
			cvg_shard_key_column(table)->attidentity == ATTRIBUTE_IDENTITY_ALWAYS;
		for (int i = 0; table->trigdesc != NULL && i < table->trigdesc->numtriggers; i++)
			note_trigger(&facts, &table->trigdesc->triggers[i]);
		relation_close(table, AccessShareLock);
	}
	relation_close(router, NoLock);
	return facts;
}

/* The facts are cached until any relation changes.  That a router is outdated is never cached. */
CvgRouter
cvg_router_get(Oid relid)
{
	static List *known = NIL;
	static uint64 known_version = 0;
	uint64		version = cvg_relations_version();
	CvgRouter	router;
	MemoryContext old;

	if (version != known_version)
	{
		list_free_deep(known);
		known = NIL;
		known_version = version;
	}
	foreach_ptr(CvgRouter, entry, known)
	{
		if (entry->relid == relid)
			return *entry;
	}
	router = read_facts(relid);
	if (router.is_outdated)
	{
		leave_to_worker();
		return router;
	}
	old = MemoryContextSwitchTo(TopMemoryContext);
	known = lappend(known, memcpy(palloc_object(CvgRouter), &router, sizeof(router)));
	MemoryContextSwitchTo(old);
	return router;
}

/* ----------------------------------------------------------------
 *		Updates
 * ----------------------------------------------------------------
 */

/* A command from converge_internal.router_changes(). */
typedef struct Change
{
	Oid			role;			/* who runs it; invalid for the superuser */
	char	   *command;
} Change;

/*
 * Run a list of changes.  Those with types or expressions of the table run as its owner, since they
 * may call that role's functions.
 */
static void
run_changes(void *changes)
{
	foreach_ptr(Change, change, (List *) changes)
	{
		CvgAsOwner	outer = cvg_as_role(OidIsValid(change->role) ? change->role :
											   GetUserId());

		cvg_run_command("%s", change->command);
		cvg_as_owner_end(&outer);
	}
}

/* Call fn(arg), and ignore its failure.  If it could not get a lock, the worker will try again. */
static void
try_step(CvgAttemptFn fn, void *arg)
{
	ErrorData  *error = cvg_attempt(fn, arg);

	cvg_rethrow_if_canceled(error);
	if (error != NULL && error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
		leave_to_worker();
}

/*
 * Create, update and drop routers.  Unless "must_succeed" is set, one that fails is left as it was,
 * and the others are updated all the same.
 */
static void
update_routers(bool must_succeed)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n;
	List	   *routers = NIL;	/* a list of Changes for each */

	cvg_pin_setting(&caller.nest, false, "client_min_messages", "warning");
	n = cvg_sql("SELECT true, NULL, command, NULL, NULL, n"
				" FROM converge_internal.router_server_changes() WITH ORDINALITY c (command, n)"
				" UNION ALL"
				" SELECT c.n = 1, c.role::int8, c.command, r.schema, r.relname, c.n"
				" FROM converge_internal.routers r, converge_internal.router_changes(r)"
				" WITH ORDINALITY c (role, command, is_urgent, n)"
				" ORDER BY 4 NULLS FIRST, 5, 6", "");
	for (uint64 i = 0; i < n; i++)
	{
		Change	   *change = palloc_object(Change);

		*change = (Change) {(Oid) cvg_sql_int64(i, 2), cvg_sql_text(i, 3)};
		if (routers == NIL || cvg_sql_bool(i, 1))
			routers = lappend(routers, NIL);
		llast(routers) = lappend(llast(routers), change);
	}
	for (int i = 0; i < list_length(routers); i++)
	{
		if (must_succeed)
			run_changes(list_nth(routers, i));
		else
			try_step(run_changes, list_nth(routers, i));
	}
	cvg_trusted_end(&caller);
}

/* Call update_routers() with the latest snapshot, and so that its commands stay on this node. */
static void
update_locally(bool must_succeed)
{
	CvgScope	outer = cvg_scope_begin(CVG_DDL_TRACKING | CVG_DDL_SENDING | CVG_HOLDS, 0);

	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	is_updating = true;
	PG_TRY();
	{
		update_routers(must_succeed);
	}
	PG_FINALLY();
	{
		is_updating = false;
		cvg_scope_end(outer);
	}
	PG_END_TRY();
	PopActiveSnapshot();
}

/* converge_internal.update_routers(): create, update and drop routers, or raise an error. */
CVG_FUNCTION(update_routers_now)
{
	update_locally(true);
	PG_RETURN_VOID();
}

/* converge_internal.update_routers_at_commit(): have the routers updated as after a migration. */
CVG_FUNCTION(update_routers_at_commit)
{
	cvg_arm(CVG_ON_SHARDS);
	may_have_migrated = true;
	PG_RETURN_VOID();
}

/* A schema that is still being loaded, by a join or from a dump, is not yet tended. */
bool
cvg_shards_are_tended(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return db != NULL && db->ready && cvg_extension_exists() && !cvg_has_dump_settings() &&
		cvg_shard_node_is_active(db) && cvg_shard_map_conninfo() != NULL;
}

/* May this database be a node of a shard?  The answer is quick. */
static bool
is_in_shard(void)
{
	return cvg_db_peek() != NULL && OidIsValid(get_namespace_oid(CVG_SHARD_SCHEMA, true));
}

/* Update the routers as far as possible, if this node is to do so. */
static void
update_if_tended(void *arg)
{
	int			nestlevel = 0;

	cvg_pin_setting(&nestlevel, false, "lock_timeout", LOCK_TIMEOUT);
	if (cvg_shards_are_tended())
		update_locally(false);
	AtEOXact_GUC(true, nestlevel);
}

void
cvg_routers_try_update(void)
{
	if (!creating_extension && is_in_shard())
		try_step(update_if_tended, NULL);
}

/* Applications often alter and drop temporary tables, so those are told apart. */
static bool
may_migrate(const Node *stmt)
{
	List	   *names = NIL;

	if (IsA(stmt, AlterTableStmt))
		names = list_make1(((AlterTableStmt *) stmt)->relation);
	else if (IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_TABLE)
	{
		foreach_ptr(List, name, ((DropStmt *) stmt)->objects)
			names = lappend(names, makeRangeVarFromNameList(name));
	}
	foreach_node(RangeVar, name, names)
	{
		Oid			relid = RangeVarGetRelid(name, NoLock, true);

		if (OidIsValid(relid) && !isAnyTempNamespace(get_rel_namespace(relid)))
			return true;
	}
	return names == NIL &&
		(IsA(stmt, RenameStmt) || IsA(stmt, AlterObjectSchemaStmt) || IsA(stmt, DropStmt) ||
		 IsA(stmt, GrantStmt) || IsA(stmt, CreateTrigStmt) || IsA(stmt, ReassignOwnedStmt) ||
		 IsA(stmt, DropOwnedStmt));
}

bool
cvg_may_change_sharded_table(const Node *stmt)
{
	return !is_updating && IsTransactionState() && is_in_shard() && may_migrate(stmt);
}

/* Does a command add, drop or rename a column of a sharded table? */
static bool
changes_columns(const Node *stmt)
{
	const RangeVar *name = NULL;

	if (IsA(stmt, RenameStmt) && ((RenameStmt *) stmt)->renameType == OBJECT_COLUMN)
		name = ((RenameStmt *) stmt)->relation;
	foreach_node(AlterTableCmd, command,
				 IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL)
	{
		if (command->subtype == AT_AddColumn || command->subtype == AT_DropColumn)
			name = ((AlterTableStmt *) stmt)->relation;
	}
	return name != NULL && cvg_is_sharded(RangeVarGetRelid(name, NoLock, true));
}

/*
 * Note a command that may change a sharded table.  Before a DROP of something that the routers may
 * still depend on, such as the former type of a column, update them.
 */
void
cvg_router_tables_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;

	if (IsA(stmt, DropStmt) && may_have_migrated && !is_updating)
	{
		ObjectType	type = ((DropStmt *) stmt)->removeType;

		if (type == OBJECT_TYPE || type == OBJECT_DOMAIN || type == OBJECT_FUNCTION ||
			type == OBJECT_COLLATION || type == OBJECT_SCHEMA || type == OBJECT_EXTENSION)
			cvg_routers_try_update();
	}
	if (cvg_may_change_sharded_table(stmt))
	{
		cvg_arm(CVG_ON_SHARDS);
		may_have_migrated = true;
		has_changed_columns |= changes_columns(stmt) && cvg_shards_are_tended();
	}
	cvg_utility_go_on(u);
}

/* Update the routers if this transaction may have changed a sharded table. */
void
cvg_router_tables_before_commit(void)
{
	CVG_ASSERT_ARMED(may_have_migrated);
	if (may_have_migrated)
		cvg_routers_try_update();
}

/* Reset the state of this file at the end of a transaction. */
void
cvg_router_tables_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(may_have_migrated);
	may_have_migrated = false;
}

/* Have the shard worker tell all shards of changed columns.  A client waits for that. */
void
cvg_router_tables_after_locks(bool committed)
{
	CvgDb	   *db = has_changed_columns && committed ? cvg_db_find(MyDatabaseId) : NULL;
	Routers    *routers;
	TimestampTz start;
	uint32		question;

	CVG_ASSERT_ARMED(has_changed_columns);
	has_changed_columns = false;
	if (db == NULL)
		return;
	routers = cvg_db_area(&cvg_routers_area, db);
	start = GetCurrentTimestamp();
	question = pg_atomic_add_fetch_u32(&routers->asked, 1);
	cvg_wake_manager(db);

	/* the transaction has committed, so an interrupt only ends the wait */
	while (MyBackendType == B_BACKEND && (int32) (routers->spread - question) < 0 &&
		   !QueryCancelPending && !ProcDiePending &&
		   !cvg_has_passed(start, GetCurrentTimestamp(), SPREAD_TIMEOUT_MS))
		(void) cvg_wait_latch(10, CVG_WAIT_STATEMENT);
}
