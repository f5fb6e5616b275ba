/*-------------------------------------------------------------------------
 *
 * local_migrations.c
 *	  Migrations that each node runs for itself, and that also write replicated rows.
 *
 * Where DDL is not replicated, people run each migration on every node.  But its rows are
 * replicated, so an UPDATE in it takes effect once for each node: prices are multiplied twice, or a
 * backfill overwrites what users have written since the first run.  So such a commit gets a
 * warning, and is recorded in converge.local_migrations under a digest that is the same on all
 * nodes.  Nodes tell each other their digests among their facts, and converge.check() reports one
 * that two have.  The second run is refused if a tool's version identifies it, its rows are not
 * committed yet, and the first node answers that it stands (schema/send/ask_peers.c).
 *
 * There are two ways to know a migration:
 *
 * - It writes a version into the table of a migration tool, which identifies it.  It has written
 *   all that the session has since the last such version, because not all tools use transactions.
 * - Its transaction changes the schema.  It is identified by the text of that DDL, and of the first
 *   statement after it that writes to the table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/table.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/pg_authid.h"
#include "catalog/pg_type.h"
#include "commands/extension.h"
#include "common/hashfn.h"
#include "core/members/quorum.h"
#include "node/backend/scope.h"
#include "node/catalog/local_runs.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/tool_tables.h"
#include "node/guc.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "parser/parsetree.h"
#include "parser/scansup.h"
#include "schema/replicate/replicate.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/log/identity.h"
#include "storage/log/xactlog.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

#define MAX_WRITTEN		10000	/* tables that a session remembers */

/* A table that this session has written. */
typedef struct Written
{
	Oid			relid;			/* key */
	bool		is_of_tool;
	TransactionId xid;			/* of the last write; invalid once a migration has claimed it */
	uint64		statement;		/* hash of the first write after DDL in that transaction, or 0 */
} Written;

static HTAB *written = NULL;

/* What makes the current transaction a migration. */
static uint64 ddl_hash = 0;		/* 0 if it has not changed the schema */
static Oid	tool_table = InvalidOid;
static uint64 tool_update = 0;	/* hash of the last write to it, if that was an UPDATE */

/*
 * Is a DDL statement running?  The rows that it writes by itself, as ATTACH PARTITION does, get no
 * warning: they are this node's own, and the same statement on other nodes does not repeat them.
 */
static bool inside_ddl = false;

/* Is a statement one of a user, on a node that does not replicate it if it is DDL? */
static inline bool
is_watched(void)
{
	return !cvg_replicate_ddl && cvg_node_name[0] != '\0' && MyBackendType != B_BG_WORKER &&
		!creating_extension && !inside_ddl &&
		!cvg_is_suspended(CVG_DDL_TRACKING | CVG_DDL_SENDING | CVG_CAPTURE) &&
		!(GetUserId() == BOOTSTRAP_SUPERUSERID && InLocalUserIdChange());
}

/* Return a hash of a statement within a text, whatever its case and spacing.  It is never 0. */
static uint64
hash_statement(const char *text, const PlannedStmt *stmt)
{
	const char *start = text + Max(stmt->stmt_location, 0);
	size_t		len = stmt->stmt_len > 0 ? strnlen(start, stmt->stmt_len) : strlen(start);
	char	   *words = palloc0(len + 1);
	char	   *end = words;
	uint64		hash;

	for (const char *c = start; c < start + len; c++)
	{
		if (!scanner_isspace(*c) && *c != ';')
			*end++ = pg_ascii_tolower(*c);
	}
	hash = XXH3_64bits(words, end - words);
	pfree(words);
	return hash | 1;
}

/* Remember that a statement within a text has written to a table. */
static void
note_write(Oid relid, const char *text, const PlannedStmt *stmt)
{
	Written    *table;
	bool		found;

	if (written != NULL && hash_get_num_entries(written) > MAX_WRITTEN)
	{
		hash_destroy(written);
		written = NULL;
	}
	if (written == NULL)
		written = CVG_HASH_CREATE("pg_converge written tables", Oid, Written, TopMemoryContext);
	table = hash_search(written, &relid, HASH_ENTER, &found);
	if (!found)
	{
		*table = (Written) {relid};
		table->is_of_tool = cvg_is_migration_table(relid);
	}
	if (table->xid != GetTopTransactionIdIfAny())
		*table = (Written) {relid, table->is_of_tool, GetTopTransactionIdIfAny()};
	if (ddl_hash != 0 && table->statement == 0 && text != NULL)
		table->statement = hash_statement(text, stmt);
	if (table->is_of_tool)
	{
		tool_table = relid;
		tool_update = text != NULL && stmt->commandType == CMD_UPDATE ?
			hash_statement(text, stmt) : 0;
		cvg_arm(CVG_ON_DDL);
	}
}

/* Remember the tables that a statement has written. */
void
cvg_local_migrations_executor_finish(CvgExecution *e)
{
	const PlannedStmt *stmt = e->query->plannedstmt;

	CVG_ASSERT_ARMED(stmt->resultRelations != NIL);
	cvg_executor_go_on(e);
	if (!is_watched() || (e->query->estate->es_processed == 0 && !stmt->hasModifyingCTE))
		return;
	for (int i = 0; i < list_length(stmt->resultRelations); i++)
		note_write(rt_fetch(list_nth_int(stmt->resultRelations, i), stmt->rtable)->relid,
				   e->query->sourceText, stmt);
}

/* Is an existing relation, which may be NULL, a permanent one? */
static bool
is_permanent(const RangeVar *name)
{
	Oid			relid = name != NULL ? RangeVarGetRelid(name, NoLock, true) : InvalidOid;

	return OidIsValid(relid) && get_rel_persistence(relid) == RELPERSISTENCE_PERMANENT;
}

/* Does an ALTER TABLE do more than a program that loads rows would? */
static bool
alters_definition(const AlterTableStmt *stmt)
{
	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		if (cmd->subtype < AT_EnableTrig || cmd->subtype > AT_DisableTrigUser)
			return is_permanent(stmt->relation);
	}
	return false;
}

/* Is a statement, which has not run yet, one that only a migration would run? */
static bool
changes_schema(const Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_AlterTableStmt:
			return alters_definition((const AlterTableStmt *) stmt);
		case T_CreateStmt:
			return ((const CreateStmt *) stmt)->partbound == NULL &&
				((const CreateStmt *) stmt)->relation->relpersistence == RELPERSISTENCE_PERMANENT;
		case T_IndexStmt:
			return is_permanent(((const IndexStmt *) stmt)->relation);
		case T_RenameStmt:
			return is_permanent(((const RenameStmt *) stmt)->relation);
		case T_AlterDomainStmt:
		case T_AlterEnumStmt:
		case T_CreateEnumStmt:
		case T_CreateTrigStmt:
			return true;
		default:
			return false;
	}
}

/* Run a statement that changes the schema, without watching the rows that it writes. */
static void
run_ddl(CvgUtility *u)
{
	inside_ddl = true;
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		inside_ddl = false;
	}
	PG_END_TRY();
}

/* Remember DDL that stays on this node, and the table of a COPY FROM. */
void
cvg_local_migrations_utility(CvgUtility *u)
{
	const PlannedStmt *statement = u->statement;
	const char *text = u->text;
	const Node *stmt = statement->utilityStmt;
	const RangeVar *loaded = NULL;
	uint64		hash = 0;

	if (u->context != PROCESS_UTILITY_SUBCOMMAND && is_watched() && !cvg_command_may_be_sent())
	{
		if (changes_schema(stmt))
			hash = hash_statement(text, statement);
		else if (IsA(stmt, CopyStmt) && ((const CopyStmt *) stmt)->is_from)
			loaded = copyObject(((const CopyStmt *) stmt)->relation);
	}
	if (hash == 0)
		cvg_utility_go_on(u);
	else
	{
		run_ddl(u);
		ddl_hash = hash_combine64(ddl_hash, hash) | 1;
		cvg_arm(CVG_ON_DDL);
	}
	if (loaded != NULL && is_permanent(loaded))
		note_write(RangeVarGetRelid(loaded, NoLock, false), NULL, NULL);
}

/* May a column of a tool's table say which migration a row is about, alike on all nodes? */
static bool
names_version(Form_pg_attribute att)
{
	static const char *const words[] = {"version", "name", "migration", "revision", "script",
	"change", "hash", "tag", "app"};
	char	   *name = downcase_identifier(NameStr(att->attname), strlen(NameStr(att->attname)),
										   false, false);
	bool		matches = strcmp(name, "id") == 0;

	if (att->atttypid == INT4OID || att->atttypid == INT8OID)
		return strstr(name, "version") != NULL;
	for (int i = 0; i < lengthof(words); i++)
		matches |= strstr(name, words[i]) != NULL;
	return matches && strstr(name, "_by") == NULL && strstr(name, "user") == NULL &&
		(att->atttypid == TEXTOID || att->atttypid == VARCHAROID || att->atttypid == BPCHAROID);
}

/*
 * Return the versions that this transaction has written into the table of a tool, or NULL if there
 * are none.  A replicated table has none, since its migrations run only once.  Ids that look random
 * are left out.
 */
static char *
written_versions(void)
{
	StringInfoData columns;
	Relation	rel;

	if (get_rel_relkind(tool_table) != RELKIND_RELATION ||
		OidIsValid(cvg_registered_root(tool_table)))
		return NULL;
	initStringInfo(&columns);
	rel = table_open(tool_table, AccessShareLock);
	cvg_foreach_column(att, rel)
	{
		if (names_version(att))
			appendStringInfo(&columns, ", t.%s::text", quote_identifier(NameStr(att->attname)));
	}
	table_close(rel, NoLock);
	return cvg_trusted_text(psprintf("SELECT string_agg(v, ' ' ORDER BY v COLLATE \"C\")"
									 " FROM ONLY %s t, unnest(ARRAY[NULL::text%s]) v"
									 " WHERE age(t.xmin) <= 0"
									 "   AND v COLLATE \"C\" !~ '^[0-9a-f]{8}-[0-9a-f-]{27}$'",
									 cvg_qualified_name(tool_table), columns.data), "");
}

/* Return the digest of a migration's writes to a table. */
static char *
digest_of(Oid relid, const char *identity)
{
	CvgSlice	run = cvg_slice_cstring(psprintf("%s %s", cvg_qualified_name(relid), identity));

	return psprintf("%016llx", (unsigned long long) XXH3_64bits(run.data, run.len));
}

/* Warn that a migration has written to these tables. */
static void
warn_of_rows(List *relids)
{
	StringInfoData names;

	initStringInfo(&names);
	list_sort(relids, list_oid_cmp);
	foreach_oid(relid, relids)
		appendStringInfo(&names, "%s\"%s\"", names.len > 0 ? ", " : "", get_rel_name(relid));
	ereport(WARNING,
			(errmsg_plural("migration has written rows of replicated table %s",
						   "migration has written rows of replicated tables %s",
						   list_length(relids), names.data),
			 errdetail("The rows are replicated, but the migration is not. If two nodes run it, "
					   "they are written twice on all nodes."),
			 errhint("Run the steps that write rows on one node only. See \"Migrating node by "
					 "node\" in docs/operations/manual_configuration.md.")));
}

/* If this transaction ends a migration that has written replicated rows, record that, and warn. */
void
cvg_local_migrations_before_commit(void)
{
	List	   *relids = NIL;
	List	   *open_relids = NIL;	/* those whose rows a refusal would undo */
	List	   *open_digests = NIL;
	char	   *versions;
	CvgPeerSpec *peers;
	HASH_SEQ_STATUS scan;
	Written    *table;

	CVG_ASSERT_ARMED(ddl_hash != 0 || OidIsValid(tool_table));
	if (written == NULL || (!OidIsValid(tool_table) && (ddl_hash == 0 || !cvg_xactlog_pending())) ||
		!cvg_extension_exists() || !cvg_has_own_name() || cvg_peers_now(&peers) == 0)
		return;
	versions = OidIsValid(tool_table) ? written_versions() : NULL;
	hash_seq_init(&scan, written);
	while ((table = hash_seq_search(&scan)) != NULL)
	{
		bool		is_open = table->xid == GetTopTransactionIdIfAny();
		bool		is_its = versions != NULL ? TransactionIdIsValid(table->xid) :
			ddl_hash != 0 && is_open;
		Oid			root = is_its && get_rel_name(table->relid) != NULL ?
			cvg_registered_root(table->relid) : InvalidOid;
		char	   *identity = versions;
		char	   *digest;

		if (is_its)
			table->xid = InvalidTransactionId;
		if (!OidIsValid(root) || cvg_is_own_schema(get_rel_namespace(root)))
			continue;
		if (versions == NULL)
			identity = psprintf(UINT64_FORMAT, hash_combine64(ddl_hash, table->statement));
		else if (get_rel_namespace(tool_table) != get_rel_namespace(root))	/* as of a tenant */
			identity = psprintf("%s %s", cvg_qualified_name(tool_table), versions);
		digest = digest_of(root, identity);
		cvg_run_record(root, digest);
		relids = list_append_unique_oid(relids, root);

		/* a tool that updates its one row writes the same version on the way up and down */
		if (versions != NULL && tool_update != 0)
		{
			digest = digest_of(root, psprintf("%s " UINT64_FORMAT, identity, tool_update));
			cvg_run_record(root, digest);
		}
		if (versions != NULL && is_open && !list_member_oid(open_relids, root))
		{
			open_relids = lappend_oid(open_relids, root);
			open_digests = lappend(open_digests, digest);
		}
	}
	if (open_relids != NIL && cvg_ddl_level != CVG_LEVEL_ONE)
		cvg_check_first_run(tool_table, open_digests, open_relids);
	if (relids != NIL)
		warn_of_rows(relids);
}

/* Forget what made the transaction a migration. */
void
cvg_local_migrations_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(ddl_hash != 0 || OidIsValid(tool_table));
	ddl_hash = 0;
	tool_table = InvalidOid;
}

/* converge.acknowledge_migrations(table): end the finding that migrations have run twice. */
CVG_FUNCTION(acknowledge_migrations)
{
	cvg_check_owner(PG_GETARG_OID(0));
	cvg_runs_acknowledge(PG_GETARG_OID(0));
	PG_RETURN_VOID();
}
