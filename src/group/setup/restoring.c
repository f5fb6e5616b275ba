/*-------------------------------------------------------------------------
 *
 * restoring.c
 *	  Following a session that restores a dump: our steps in the hooks (src/steps.c).
 *
 * A *script* is what psql or pg_restore sends for a dump.  We know it by the settings that it
 * begins with, and it lasts until those change, or the session runs a query that no dump has.  Its
 * tool usually goes on after errors, so refusing one statement protects nothing.
 *
 * On a member of a group, each statement runs as if it were typed, with these exceptions:
 *
 * - The extension, its tables, triggers and settings are the node's own, so the dump's are skipped.
 * - A table that the script has not created keeps its strategies and losses, and a local table
 *   stays local.
 * - No role becomes a peer.
 * - A script that has rows to replace those of the tables, but has not dropped them, *spares* the
 *   filled tables that have no key, and sets no sequence back.
 * - A local table is *kept* if other nodes have rows of their own in it, which the dump lacks.
 * - A script that would drop tables is refused as a whole, if other nodes would not follow its role
 *   or a guard would be lost.  From then on it may only bring back what it has dropped.
 *   Where that may happen, the drops of pg_restore are deferred (dump_drops.h) until all are known.
 * - The drop of a key rewrites its table.  It is deferred where the table is likely to go too.
 * - A whole dump may create nothing that would stay on this node for want of consent.
 *
 * A *candidate* is a database that converge.auto_join has yet to make a member.  There a script
 * keeps the worker from founding or joining (restored.c).  The script announces itself
 * and then looks for the worker's intent, and the worker does the reverse, so one sees the other.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/index.h"
#include "group/members/candidacy.h"
#include "group/setup/dump_drops.h"
#include "group/setup/dump_read_only.h"
#include "group/setup/dump_row_types.h"
#include "group/setup/dump_statements.h"
#include "group/setup/restored.h"
#include "group/setup/restored_access.h"
#include "group/setup/restoring.h"
#include "group/setup/spared.h"
#include "node/backend/wait_event.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/votes.h"
#include "node/guc.h"
#include "node/shmem/restore_state.h"
#include "node/sql/db_settings.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "parser/parsetree.h"
#include "schema/replicate/split_tables.h"
#include "schema/run/rights.h"
#include "schema/send/command_objects.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/log/identity.h"
#include "storage/quarantine/guarded.h"
#include "storage/state/states.h"
#include "tcop/tcopprot.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* How long a script waits for an attempt to found or join a group, and how often it looks. */
#define ATTEMPT_MS	5000
#define LOOK_MS		20

/* Up to this size, rewriting a table costs little beside the rest of its restore. */
#define SMALL_TABLE_BYTES 65536

#define OWNER_HINT \
	"Restore as the owner of the tables, for example with pg_restore --role. " \
	"If a superuser owns them, set converge.accept_superuser_ddl on all nodes."

/* What a script runs in. */
typedef enum Target
{
	TARGET_NONE,				/* there is no script, or it is in an ordinary database */
	TARGET_UNKNOWN,				/* it has only made settings yet */
	TARGET_CANDIDATE,
	TARGET_MEMBER
} Target;

/* The options of a replicated table, which no dump has. */
typedef struct TableOptions
{
	char		table[4 * NAMEDATALEN + 2]; /* with its schema, and quoted */
	char		granularity[NAMEDATALEN];
	char		on_delete[NAMEDATALEN];
} TableOptions;

/* The script of this session. */
static struct
{
	Target		target;
	CvgRestoreLimit limit;
	CvgDumpPart part;			/* the latest that it has reached */
	bool		has_begun;		/* the session has a script, even if its target is none */
	bool		is_nested;		/* one of its utility statements is running */
	bool		began_in_block; /* a transaction block was open at its first statement */
	bool		is_first;		/* it is no later session of pg_restore --jobs */
	bool		is_whole;		/* it has our schema */
	bool		is_awaited;		/* converge.auto_join waits for it */
	bool		lacks_consent;	/* it is a whole dump, and other nodes do not follow its role */
	bool		defers_all;		/* all its drops are deferred */
	bool		is_past_rows;	/* it has reached its indexes, constraints and triggers */
	bool		has_run_drop;	/* it has been allowed a drop */
	bool		has_dropped;	/* of an object that existed, and may be on other nodes */
	bool		has_dropped_late;	/* and more than cvg_dump_defines_early_drop() brings back */
	bool		drops_tables;	/* it has tried to drop our triggers */
	bool		has_spared;		/* a table keeps its rows, or may in another session */
	char	   *edited_path;	/* its search_path, if that is not empty as pg_dump has it */
	List	   *fillable;		/* OIDs of the tables that it may fill */
	List	   *options;		/* the TableOptions of those that it drops */
}			script;

/* Forget the script, and begin one with this target. */
static void
reset_script(Target target)
{
	cvg_restore_set_running(false);
	cvg_restore_limit_end();
	cvg_drops_forget();
	cvg_read_only_forget();
	cvg_spared_forget();
	cvg_restored_access_forget();
	if (script.edited_path != NULL)
		pfree(script.edited_path);
	list_free(script.fillable);
	list_free_deep(script.options);
	memset(&script, 0, sizeof(script));
	script.target = target;
	script.has_begun = target != TARGET_NONE;
	script.began_in_block = IsTransactionBlock();
}

/* Is the client pg_restore?  Unlike a file, it is never edited, and never ends at a drop. */
static bool
is_pg_restore(void)
{
	return strcmp(application_name, "pg_restore") == 0;
}

/*
 * Would an error take back all that the script has done?  pg_restore begins a single transaction
 * ahead of its settings.  With --transaction-size it begins after them, and commits now and then.
 */
static bool
is_atomic(void)
{
	return IsTransactionBlock() && (script.began_in_block || !is_pg_restore());
}

/*
 * Raise an error, after which the restore may do nothing, or only bring back what it has dropped.
 */
pg_noreturn static void
refuse(const char *detail, const char *hint)
{
	cvg_drops_forget();
	script.limit = script.has_dropped_late ? CVG_RESTORE_SPARES :
		script.has_run_drop ? CVG_RESTORE_UNDOES : CVG_RESTORE_REFUSED;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot restore this dump here"),
			 !script.has_dropped || is_atomic() ? errdetail("%s", detail) :
			 errdetail("%s What the dump has dropped so far, such as foreign keys, comes back "
					   "only if it runs to its end.", detail),
			 errhint("%s", hint)));
}

/* Return what this database is to a script.  A manually configured node needs replicated tables. */
static Target
find_target(void)
{
	CvgWish    *wish = cvg_wish();
	CvgCandidacy state = cvg_extension_exists() ? cvg_own_candidacy(wish) : CVG_CANDIDACY_FREE;

	if (state == CVG_CANDIDACY_FREE || state == CVG_CANDIDACY_JOINING)
		return wish != NULL && script.edited_path == NULL ? TARGET_CANDIDATE : TARGET_NONE;
	if (!cvg_has_own_name() || cvg_own_state() == CVG_NODE_LEFT)
		return TARGET_NONE;
	return cvg_own_state() != CVG_NODE_UNLISTED ||
		cvg_trusted_sql("SELECT FROM converge.tables LIMIT 1", "") > 0 ?
		TARGET_MEMBER : TARGET_NONE;
}

/* Make converge.auto_join wait for the script.  If it is too late, the target may change. */
static void
hold_auto_join(void)
{
	cvg_restore_set_running(true);
	for (int ms = 0; ms < ATTEMPT_MS && cvg_intent() != CVG_CANDIDACY_FREE; ms += LOOK_MS)
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	script.is_awaited = cvg_intent() == CVG_CANDIDACY_FREE;
	AcceptInvalidationMessages();
	cvg_db_settings_follow();
	script.target = find_target();
	script.is_awaited &= script.target == TARGET_CANDIDATE && cvg_own_state() != CVG_NODE_JOINING;
	cvg_restore_set_running(script.is_awaited);
	if (script.target == TARGET_CANDIDATE && !script.is_awaited)
		refuse("This database is joining its group, from which it gets all replicated tables.",
			   "Wait until converge.ready() is true, or see converge.check().");
}

/*
 * Note the next statement of the script, which is NULL for a query.  ERROR if the script is
 * refused.
 */
static void
advance(Node *stmt, CvgDumpPart part)
{
	if (script.target == TARGET_UNKNOWN)
	{
		cvg_db_settings_follow();
		script.target = find_target();
		script.is_first = part == CVG_DUMP_DROPS || part == CVG_DUMP_DEFINITIONS;
		script.limit = script.is_first ? CVG_RESTORE_FREE : cvg_restore_limit_find();
		script.has_spared = script.limit == CVG_RESTORE_SPARES;
	}
	script.is_first |= part == CVG_DUMP_DEFINITIONS;
	script.part = Max(script.part, part);
	script.is_whole |= stmt != NULL && cvg_dump_creates_own_schema(stmt);
	script.is_past_rows |= stmt != NULL && part == CVG_DUMP_REST && !IsA(stmt, CopyStmt);
	if (part != CVG_DUMP_DROPS && cvg_drops_run(stmt != NULL && !IsTransactionBlock()))
		script.has_run_drop = script.has_dropped = true;

	/* no other session follows one that loads the rows itself */
	if (script.is_first && script.target != TARGET_NONE)
		cvg_restore_limit_leave(script.part == CVG_DUMP_REST ? CVG_RESTORE_FREE : script.limit);
	if (script.limit == CVG_RESTORE_REFUSED ||
		(script.limit == CVG_RESTORE_UNDOES &&
		 (stmt == NULL ||
		  (!cvg_dump_alters_large_object(stmt) &&
		   (script.part == CVG_DUMP_DEFINITIONS || !cvg_dump_defines_early_drop(stmt))))))
	{
		/* psql would take the rows of a COPY that has not begun for commands */
		if (stmt != NULL)
			cvg_dump_discard_rows(stmt);
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("restore was refused, commands ignored until end of dump"),
				 script.is_first ? 0 :
				 errhint("If this is another restore than the refused one, start it again.")));
	}

	/*
	 * A migration tool loads its schema in a transaction, maybe on all nodes at once, and tries
	 * again if that fails.  It has to wait for the group, like any migration.
	 */
	if (script.target == TARGET_CANDIDATE && !script.is_awaited &&
		(script.is_whole || !is_atomic() || !cvg_extension_exists() ||
		 cvg_has_user_tables()))
		hold_auto_join();
}

/* Does a statement change an object that other nodes have too? */
static bool
concerns_others(Node *stmt)
{
	bool		named;

	foreach_ptr(ObjectAddress, target, cvg_statement_targets(stmt, &named))
	{
		if (cvg_why_only_here(target, true) == NULL)
			return true;
	}
	return false;
}

/* Return why some node would not create tables for the current role, or NULL.  May set *hint. */
static const char *
find_objection(const char **hint)
{
	return superuser() && !cvg_accepts_superusers() ? CVG_NO_CONSENT :
		cvg_peers_objection(false, hint);
}

/*
 * Refuse the script if some node would not create tables for its role, unless "drop" is given, and
 * concerns this node only.
 */
static void
check_all_follow(Node *drop)
{
	const char *hint = OWNER_HINT;
	const char *objection = find_objection(&hint);

	if (objection != NULL && (drop != NULL ? concerns_others(drop) : cvg_has_other_nodes()))
		refuse(objection, hint);
}

/*
 * Return whether to defer this drop and all later ones.  That is so if the script may yet be
 * refused for one, and no rollback would undo the others.  Only pg_restore is sure to go on.
 */
static bool
defers_all(void)
{
	const char *hint;

	if (script.target != TARGET_MEMBER || script.part != CVG_DUMP_DROPS || !is_pg_restore() ||
		is_atomic() || !cvg_sends_commands())
		return false;
	if (!script.defers_all && !script.has_dropped)
		script.defers_all = cvg_guards_exist() ||
			(find_objection(&hint) != NULL && cvg_has_other_nodes());
	return script.defers_all;
}

/* Refuse the script if a table has a guard, since a dump brings back an ordinary unique index. */
static void
check_unguarded(Oid relid)
{
	Relation	table = table_open(relid, AccessShareLock);

	if (OidIsValid(cvg_registered_root(relid)) && cvg_guards_of(table) != NULL)
		refuse(psprintf("Table \"%s\" has a globally unique index.", get_rel_name(relid)),
			   "Call converge.unique_here(), repeat the restore, and then call "
			   "converge.unique_everywhere().");
	table_close(table, AccessShareLock);
}

/* Note that the script takes a table for new.  If it has rows, the dump's are no addition. */
static void
expect_empty(Oid relid)
{
	if (!cvg_spared_is_filled(relid))
		return;
	script.has_spared = true;
	script.limit = CVG_RESTORE_SPARES;
	cvg_restore_limit_leave(script.limit);
}

/* Check the dump of a whole database that has dropped nothing. */
static void
begin_whole(void)
{
	foreach_oid(relid, cvg_registered_tables())
		expect_empty(relid);
	if (!cvg_sends_commands() || !cvg_has_other_nodes())
		return;

	/* an empty group would get nothing, and a second try would meet objects of this node only */
	if (cvg_trusted_sql("SELECT FROM converge.tables LIMIT 1", "") == 0)
		check_all_follow(NULL);
	script.lacks_consent = superuser() && !cvg_accepts_superusers();
}

/* Let the script fill a table, whatever is written to it from now on. */
static void
note_fillable(Oid relid)
{
	MemoryContext caller = MemoryContextSwitchTo(TopMemoryContext);

	script.fillable = lcons_oid(relid, script.fillable);
	MemoryContextSwitchTo(caller);
}

/*
 * Note that the script has rows for our tables.  Those of a whole database are no addition to what
 * it has now, so unless the script has dropped its tables, it spares the filled ones.
 */
static void
meet_own_rows(void)
{
	if (script.limit != CVG_RESTORE_FREE)
		return;
	script.limit = CVG_RESTORE_SPARES;
	foreach_oid(relid, cvg_registered_tables())
	{
		if (!cvg_spared_is_filled(relid))
			note_fillable(relid);
	}
}

/* ERROR if the script must spare a table.  "copy" is the COPY that would fill it, or NULL. */
static void
check_may_fill(Oid relid, Node *copy)
{
	bool		filled;

	if ((script.limit != CVG_RESTORE_SPARES && !script.drops_tables) ||
		list_member_oid(script.fillable, relid) ||
		list_member_oid(script.fillable, cvg_registered_root(relid)))
		return;

	/* rows at the end of a file are not the dump's; but a job of pg_restore has no such order */
	if (script.is_past_rows && script.is_first && !is_pg_restore())
		return;
	filled = cvg_spared_is_filled(relid);
	script.has_spared |= filled;
	if (filled && !cvg_spared_has_key(relid))
	{
		if (copy != NULL)
			cvg_dump_discard_rows(copy);
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot restore replicated table \"%s\" because it has rows",
						get_rel_name(relid)),
				 errdetail("The table has no key that would keep them from being doubled."),
				 errhint("To replace its rows on all nodes, see \"Restoring a table\" in "
						 "docs/operations/backup.md.")));
	}
	note_fillable(relid);
}

/* Make a query do nothing. */
static void
skip_query(Query *query)
{
	*query = (Query) {T_Query, CMD_SELECT, .canSetTag = true,
					 .jointree = makeFromExpr(NIL, makeBoolConst(false, false))};
}

/* Tell the client that a statement about our own objects does not run, and return false. */
static bool
skip_own(void)
{
	ereport(NOTICE, (errmsg("this node has its own objects of pg_converge, skipping")));
	return false;
}

/* Is the statement a dump's COPY into one of our tables? */
static bool
copies_own_table(Node *stmt)
{
	Oid			relid = cvg_dump_copy_target(stmt);

	return OidIsValid(relid) && cvg_is_own_schema(get_rel_namespace(relid));
}

/* Note the options and access of a table that the script drops.  ERROR if the table is kept. */
static void
prepare_drop(ObjectAddress *table)
{
	Oid			relid = table->objectId;
	const char *peer = cvg_why_only_here(table, true) == NULL ? cvg_spared_by_peer(relid) : NULL;
	List	   *rows = cvg_trusted_rows(
		"SELECT granularity, on_delete FROM converge.tables WHERE \"table\" = $1"
		"   AND (granularity <> 'column' OR on_delete <> 'lww')", "o", relid);

	if (peer != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot restore table \"%s\" because node \"%s\" has its own rows in it",
						get_rel_name(relid), peer),
				 errdetail("The table is not replicated, but would be dropped on all nodes."),
				 errhint("Without --single-transaction, the other tables are restored. "
						 "If those rows may go, drop the table first.")));
	cvg_restored_access_keep(relid);
	foreach_ptr(CvgColumnText, row, rows)
	{
		char	   *name = cvg_qualified_name(relid);
		MemoryContext caller = MemoryContextSwitchTo(TopMemoryContext);
		TableOptions *options = palloc_object(TableOptions);

		strlcpy(options->table, name, sizeof(options->table));
		strlcpy(options->granularity, row[0], NAMEDATALEN);
		strlcpy(options->on_delete, row[1], NAMEDATALEN);
		script.options = lappend(script.options, options);
		MemoryContextSwitchTo(caller);
	}
}

/* Let the script fill a table that it has created, which gets the options of the dropped one. */
static void
note_created(Oid relid)
{
	cvg_spared_note_created(relid);
	note_fillable(relid);
	foreach_ptr(TableOptions, options, script.options)
	{
		if (strcmp(options->table, cvg_qualified_name(relid)) != 0 ||
			cvg_registered_root(relid) != relid)
			continue;
		SPI_connect();
		(void) cvg_sql("SELECT converge.set_table_options($1::pg_catalog.regclass, $2, $3)", "oss",
					   relid, options->granularity, options->on_delete);
		SPI_finish();
	}
}

/* Pass a statement on to the next utility step.  A CvgAttemptFn for a CvgUtility. */
static void
run_statement(void *arg)
{
	cvg_utility_go_on(arg);
}

/* Does this index, which may be InvalidOid, identify the rows of a replicated table? */
static bool
is_key(Oid index)
{
	CvgRegistration reg;

	return OidIsValid(index) && cvg_registration_find(IndexGetRelation(index, true), &reg) &&
		reg.key_index == index;
}

/* Is the table of this index, with its partitions, too large to rewrite in vain? */
static bool
has_large_table(Oid index)
{
	return cvg_trusted_sql("SELECT FROM pg_index LEFT JOIN pg_partition_tree(indrelid) ON true"
						   " WHERE indexrelid = $1"
						   " HAVING sum(pg_table_size(coalesce(relid::oid, indrelid))) > $2",
						   "oi", index, SMALL_TABLE_BYTES) > 0;
}

/*
 * Run or defer the drop of a key whose table the script is likely to drop too.  If the group cannot
 * drop the key now, as when a node is away, only warn: it can still drop the whole table.  That is
 * the only way to drop the key of a split table.
 */
static void
drop_key(CvgUtility *u, Oid key)
{
	bool		goes_on = script.defers_all || (is_pg_restore() && IsTransactionBlock()) ||
		cvg_split_column(IndexGetRelation(key, false)) != 0;
	ErrorData  *error;

	if (goes_on || has_large_table(key))
	{
		if (!goes_on)
			ereport(WARNING,
					(errcode(ERRCODE_WARNING),
					 errmsg("key \"%s\" is not dropped yet, since that would rewrite its table",
							get_rel_name(key)),
					 errdetail("It goes with the table, or before the dump creates anything. "
							   "If the script ends earlier, the key stays.")));
		cvg_drops_defer(u->text, u->statement->stmt_location, u->statement->stmt_len, key);
		return;
	}
	error = cvg_attempt(run_statement, u);
	if (error == NULL)
		return;
	if (error->sqlerrcode != ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE &&
		error->sqlerrcode != ERRCODE_OBJECT_IN_USE)
		ReThrowError(error);
	error->elevel = WARNING;
	error->hint = pstrdup("The key stays until its table is dropped.");
	ThrowErrorData(error);
}

/*
 * Should a drop be taken for the beginning of a restore that drops tables?  A dump drops foreign
 * keys and policies before anything shows that, and a tool that stops at a later refusal would
 * leave all nodes without them, unless it rolls back.
 */
static bool
heralds_tables(Node *stmt)
{
	if (cvg_dump_drops_table_part(stmt))
		return cvg_dump_is_early_drop(stmt) && !IsTransactionBlock() && script.edited_path == NULL;
	return script.edited_path == NULL || cvg_dump_dropped_tables(stmt) != NIL;
}

/* Check one of the drops that a script begins with on a member, and return whether it is to run. */
static bool
member_runs_drop(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	Oid			triggered;
	Oid			index = cvg_dump_dropped_index(stmt);
	Oid			key = is_key(index) ? index : InvalidOid;
	bool		named;
	bool		exists;
	bool		defers;
	bool		drops_table;	/* the table of the index is likely to go too */
	bool		is_own_trigger = cvg_dump_drops_own_trigger(stmt, &triggered);

	script.drops_tables |= is_own_trigger;

	/* CASCADE is a person's, unless it was added to the dump of a node */
	if (cvg_dump_defines_extension(stmt) || (script.drops_tables && cvg_dump_drops_extension(stmt)))
		return skip_own();
	if (cvg_sends_commands())
	{
		if (OidIsValid(triggered))
		{
			check_all_follow(NULL);
			check_unguarded(triggered);
			return skip_own();
		}
		if (OidIsValid(key) && cvg_is_birth_index(key))
			return skip_own();
		if (heralds_tables(stmt))
			check_all_follow(stmt);
		foreach_ptr(ObjectAddress, table, cvg_dump_dropped_tables(stmt))
		{
			check_unguarded(table->objectId);
			prepare_drop(table);
		}
	}
	exists = cvg_statement_targets(stmt, &named) != NIL;

	/* the table may have been made local since the dump */
	if (is_own_trigger && !exists)
		return skip_own();
	defers = (exists || script.defers_all) && defers_all();
	if (exists && script.limit == CVG_RESTORE_FREE)
		script.limit = CVG_RESTORE_REPLACES;
	if (!defers)
	{
		script.has_run_drop = true;
		script.has_dropped |= exists;
		script.has_dropped_late |= exists && !cvg_dump_is_early_drop(stmt);
	}
	drops_table = cvg_sends_commands() && (script.drops_tables || is_pg_restore());

	/* the server would refuse this drop, and so end a restore in one transaction */
	if (drops_table && get_rel_relispartition(index))
		ereport(NOTICE, (errmsg("the index of a partition goes with that of its table, skipping")));
	else if (drops_table && OidIsValid(key))
		drop_key(u, key);
	else if (defers)
		cvg_drops_defer(u->text, u->statement->stmt_location, u->statement->stmt_len, InvalidOid);
	else
		return true;
	return false;
}

/*
 * Does a statement concern an extension that a superuser could restore, but for the role that we
 * ask superusers to take?  If so, warn that it is skipped.
 */
static bool
skips_extension(Node *stmt)
{
	const char *name = cvg_dump_extension_name(stmt);

	if (name == NULL || !superuser_arg(GetSessionUserId()) ||
		cvg_trusted_sql("SELECT FROM pg_extension WHERE extname = $1 AND extname <> 'pg_converge'"
						" AND NOT pg_has_role($2, extowner, 'USAGE')",
						"so", name, GetUserId()) == 0)
		return false;
	ereport(WARNING,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("extension \"%s\" belongs to another role, skipping", name)));
	return true;
}

/* Check a statement of a script on a member, and return whether it is to run. */
static bool
member_runs(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	Oid			copied = cvg_dump_copy_target(stmt);

	script.has_run_drop |= IsA(stmt, DropSubscriptionStmt);
	if (skips_extension(stmt))
		return false;

	/* a later drop is not the dump's, but that of whoever has loaded it */
	if (cvg_dump_part(stmt) == CVG_DUMP_DROPS)
		return script.part != CVG_DUMP_DROPS || member_runs_drop(u);
	if (cvg_dump_creates_own_schema(stmt) && !script.has_dropped)
		begin_whole();
	if (IsA(stmt, CreateStmt) && !((CreateStmt *) stmt)->if_not_exists)
		expect_empty(RangeVarGetRelid(((CreateStmt *) stmt)->relation, NoLock, true));
	if (copies_own_table(stmt))
	{
		meet_own_rows();

		/* tables that are restored on this node alone need their row states */
		return (cvg_is_states_table(copied) && superuser() && !cvg_sends_commands()) ||
			cvg_spared_takes_losses(stmt) || skip_own();
	}
	if (OidIsValid(copied))
		check_may_fill(copied, stmt);
	if (cvg_spares_table_from(stmt))
		return skip_own();
	if (IsA(stmt, GrantStmt) && superuser())
		return !cvg_spares_peers_from((GrantStmt *) stmt) || skip_own();
	return !cvg_dump_defines_extension(stmt) ||
		(IsA(stmt, AlterDatabaseSetStmt) && script.part != CVG_DUMP_ANYWHERE) || skip_own();
}

/* Check a statement of a script in a candidate, and return whether it is to run. */
static bool
candidate_runs(Node *stmt)
{
	if (!cvg_extension_exists())
	{
		if (cvg_dump_creates_own_schema(stmt) && !superuser())
			refuse("The dump has extension pg_converge, which only a superuser can create.",
				   "Restore as a superuser.");
		return true;
	}
	if (script.part == CVG_DUMP_REST || (script.is_whole && IsA(stmt, CreateStmt)))
		cvg_restore_set_incomplete(script.part != CVG_DUMP_REST && !is_atomic());

	/* with the extension there, the dump's name would start a node at once */
	if (superuser())
		return !cvg_dump_creates_own_schema(stmt) && !cvg_dump_stores_identity(stmt);
	return !cvg_dump_defines_extension(stmt) && !copies_own_table(stmt);
}

/* Is the session's script going on, and is this statement its own? */
static bool
is_of_script(bool is_top_level)
{
	if (likely(script.target == TARGET_NONE) || !is_top_level || script.is_nested)
		return false;
	if (script.edited_path == NULL ? !cvg_has_dump_settings() :
		check_function_bodies || strcmp(script.edited_path, namespace_search_path) != 0)
		reset_script(TARGET_NONE);
	return script.target != TARGET_NONE;
}

/*
 * Begin a script at its SET of check_function_bodies, unless it is pg_upgrade's.  With a path that
 * is not empty, it takes the next telling SET too.
 */
static void
note_setting(const VariableSetStmt *stmt)
{
	if (stmt->name == NULL || MyBackendType != B_BACKEND || IsBinaryUpgrade || RecoveryInProgress())
		return;
	if (strcmp(stmt->name, "check_function_bodies") == 0)
		reset_script(TARGET_UNKNOWN);
	else if (strcmp(stmt->name, "row_security") == 0 && script.target == TARGET_UNKNOWN &&
			 script.edited_path == NULL && !cvg_has_dump_settings())
		script.edited_path = MemoryContextStrdup(TopMemoryContext, namespace_search_path);
}

/* Does a statement store a setting at the head of a dump, for a member or a new database? */
static bool
is_leading_setting(Node *stmt, bool is_top_level)
{
	return IsA(stmt, AlterDatabaseSetStmt) && is_top_level && script.has_begun &&
		script.part == CVG_DUMP_ANYWHERE &&
		(script.target != TARGET_NONE || (cvg_has_dump_settings() && !cvg_extension_exists()));
}

/* Pass a statement on to the next utility step, and note it if it is_leading_setting(). */
static void
go_on(CvgUtility *u, bool is_leading)
{
	Node	   *stmt = u->statement->utilityStmt;

	cvg_utility_go_on(u);
	if (is_leading)
		cvg_read_only_note_run((AlterDatabaseSetStmt *) stmt);
}

/* Run, skip or refuse a statement of a script.  A utility hook step. */
void
cvg_restore_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		is_top_level = u->context == PROCESS_UTILITY_TOPLEVEL;
	bool		is_leading = is_leading_setting(stmt, is_top_level);

	if (is_leading && cvg_read_only_passes_over((AlterDatabaseSetStmt *) stmt))
		return;
	if (IsA(stmt, VariableSetStmt) && is_top_level)
		note_setting((VariableSetStmt *) stmt);
	else if (IsA(stmt, DiscardStmt) && is_top_level)
		reset_script(TARGET_NONE);

	/* these are the session's own, and may have no snapshot */
	if (IsA(stmt, VariableSetStmt) || !ActiveSnapshotSet() || !is_of_script(is_top_level))
	{
		go_on(u, is_leading);
		return;
	}
	script.is_nested = true;
	PG_TRY();
	{
		RangeVar   *table = IsA(stmt, CreateStmt) ? ((CreateStmt *) stmt)->relation : NULL;

		advance(stmt, cvg_dump_part(stmt));
		if (table != NULL && ((CreateStmt *) stmt)->if_not_exists &&
			OidIsValid(RangeVarGetRelid(table, NoLock, true)))
			table = NULL;

		/* extensions are a superuser's job on each node */
		if (script.lacks_consent && !IsA(stmt, CreateExtensionStmt) &&
			cvg_dump_extension_name(stmt) == NULL)
			cvg_barred_refusal_hint = OWNER_HINT;
		if (script.target != TARGET_NONE &&
			!(script.target == TARGET_MEMBER ? member_runs(u) : candidate_runs(stmt)))
			cvg_dump_discard_rows(stmt);
		else if (script.target == TARGET_MEMBER && cvg_spared_takes_losses(stmt))
			cvg_spared_load_losses(u);
		else if (script.target != TARGET_MEMBER || !cvg_dump_loads_row_types(u))
			go_on(u, is_leading);
		if (script.target == TARGET_MEMBER && table != NULL)
			note_created(RangeVarGetRelid(table, NoLock, false));
		if (script.target == TARGET_MEMBER && cvg_sends_commands())
			cvg_restored_access_follow(stmt);
	}
	PG_FINALLY();
	{
		script.is_nested = false;
		cvg_barred_refusal_hint = NULL;
	}
	PG_END_TRY();
}

/* Is this a dump's call about a large object, or libpq's lookup of the functions for those? */
static bool
is_about_large_objects(const char *text)
{
	return strstr(text, "SELECT pg_catalog.lo") != NULL ||
		strstr(text, "proname in ('lo_open'") != NULL;
}

/* Is this a query of a dump: an INSERT, or a call about a sequence, large object or statistics? */
static bool
is_dumped_query(const Query *query, const char *text)
{
	return query->commandType == CMD_INSERT || strstr(text, "SELECT pg_catalog.setval(") != NULL ||
		is_about_large_objects(text) || strstr(text, "FROM pg_catalog.pg_restore_") != NULL;
}

/* Check an INSERT of a script, or make it do nothing where a COPY would be skipped. */
static void
check_insert(Query *query)
{
	Oid			relid = rt_fetch(query->resultRelation, query->rtable)->relid;

	if (script.target != TARGET_MEMBER || !cvg_is_own_schema(get_rel_namespace(relid)))
	{
		check_may_fill(relid, NULL);
		return;
	}
	meet_own_rows();
	if (cvg_sends_commands())
	{
		(void) skip_own();
		skip_query(query);
	}
}

/* Check a query of a script, or notice that the script has ended.  A step after parse analysis. */
void
cvg_restore_analyzed(ParseState *pstate, Query *query)
{
	bool		unlinks;

	if (unlikely(cvg_auto_join && cvg_node_name[0] == '\0'))
		cvg_restored_check_deletes(query);
	if (!is_of_script(query->commandType != CMD_UTILITY &&
					  pstate->p_sourcetext == debug_query_string))
		return;
	if (!is_dumped_query(query, pstate->p_sourcetext))
	{
		reset_script(TARGET_NONE);
		return;
	}

	/* pg_restore exits if it cannot write a large object, before it has brought anything back */
	if (script.limit == CVG_RESTORE_UNDOES && query->commandType == CMD_SELECT &&
		is_about_large_objects(pstate->p_sourcetext))
		return;
	unlinks = query->commandType == CMD_SELECT &&
		strstr(pstate->p_sourcetext, "SELECT pg_catalog.lo_unlink(") != NULL;
	advance(NULL, unlinks ? CVG_DUMP_DROPS : CVG_DUMP_ANYWHERE);
	if (query->commandType == CMD_INSERT)
		check_insert(query);
	else if (unlinks && script.defers_all && defers_all())
	{
		cvg_drops_defer(pstate->p_sourcetext, query->stmt_location, query->stmt_len, InvalidOid);
		skip_query(query);
	}
	else if (script.has_spared && cvg_spares_sequence(query))
		skip_query(query);
}

bool
cvg_restores_candidate(void)
{
	return script.is_awaited;
}
