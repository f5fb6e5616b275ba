/*-------------------------------------------------------------------------
 *
 * restoring.c
 *	  Following a session that restores a dump: our steps in the hooks (src/steps.c).
 *
 * A *script* is what psql or pg_restore sends for a dump.  We know it by the settings that it
 * begins with, and it lasts until those change, or the session runs a query that no dump has.  Its
 * tool usually goes on after errors, so refusing one statement protects nothing.
 *
 * On a member of a group:
 *
 * - The extension, its tables and its settings are the node's own, so the dump's are skipped.  So
 *   are the drops of our triggers and of keys, which go with their table.  What remains of --clean
 *   is an ordinary migration, which drops all replicated tables or none (dump_drops.h).
 * - A local table is *kept* if other nodes have rows of their own in it, which the dump lacks.
 * - A script that cannot bring its rows is refused as a whole: from that statement on, all fail.
 * - If it has changed something by then, or has only some tables, it goes on, but *spares* the
 *   replicated tables that have rows, and sets no sequence back.
 *
 * A *candidate* is a database that converge.auto_join has yet to make a member.  There a script
 * keeps the worker from founding or joining (restored.c).  The script announces itself
 * and then looks for the worker's intent, and the worker does the reverse, so one sees the other.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/members/candidacy.h"
#include "group/setup/dump_drops.h"
#include "group/setup/dump_statements.h"
#include "group/setup/restored.h"
#include "group/setup/restoring.h"
#include "node/backend/wait_event.h"
#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/restore_state.h"
#include "node/sql/db_settings.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parsetree.h"
#include "schema/run/rights.h"
#include "schema/send/command_objects.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_call.h"
#include "steps.h"
#include "storage/log/identity.h"
#include "storage/state/states.h"
#include "storage/table/relrow.h"
#include "tcop/tcopprot.h"
#include "utils/fmgroids.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* How long a script waits for an attempt to found or join a group, and how often it looks. */
#define ATTEMPT_MS	5000
#define LOOK_MS		20

#define CLEAN_HINT \
	"To replace the tables on all nodes, run pg_restore --clean --if-exists --single-transaction " \
	"as their owner, or make the dump with --clean. For a copy, restore into another database."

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
	bool		is_nested;		/* one of its utility statements is running */
	bool		is_first;		/* it is no later session of pg_restore --jobs */
	bool		is_whole;		/* it has our schema */
	bool		is_awaited;		/* converge.auto_join waits for it */
	bool		has_dropped;	/* it has been allowed to drop something */
	bool		has_run_drop;	/* not all of that was deferred */
	bool		has_run_deferred;	/* deferred drops have run, maybe of tables */
	bool		drops_tables;	/* it has tried to drop our triggers */
	bool		has_spared;		/* a table keeps its rows, or may in another session */
	List	   *fillable;		/* OIDs of the tables that it has created or found empty */
	List	   *options;		/* the TableOptions of those that it drops */
}			script;

/* Forget the script, and begin one with this target. */
static void
reset_script(Target target)
{
	cvg_restore_set_running(false);
	cvg_drops_forget();
	list_free(script.fillable);
	list_free_deep(script.options);
	memset(&script, 0, sizeof(script));
	script.target = target;
}

/* Raise an error, after which the restore may do nothing, or only refill what it has dropped. */
pg_noreturn static void
refuse(const char *detail, const char *hint)
{
	/* what it has dropped, it must be able to bring back */
	script.limit = script.has_dropped ? CVG_RESTORE_SPARES : CVG_RESTORE_REFUSED;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot restore this dump here"),
			 errdetail("%s", detail),
			 errhint("%s", hint)));
}

/* Is this a replicated or kept table of the application, or a partition of one, with rows? */
static bool
is_filled(Oid relid)
{
	return OidIsValid(relid) && !cvg_is_own_schema(get_rel_namespace(relid)) &&
		(OidIsValid(cvg_registered_root(relid)) || cvg_peer_with_local_rows(relid) != NULL) &&
		cvg_has_rows(relid, "true");
}

/* Return what this database is to a script.  A manually configured node needs replicated tables. */
static Target
find_target(void)
{
	CvgWish    *wish = cvg_wish();
	CvgCandidacy state = cvg_extension_exists() ? cvg_own_candidacy(wish) : CVG_CANDIDACY_FREE;

	if (state == CVG_CANDIDACY_FREE || state == CVG_CANDIDACY_JOINING)
		return wish != NULL ? TARGET_CANDIDATE : TARGET_NONE;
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

/* Run the deferred drops of the script, or refuse it.  For "commits", see cvg_drops_run(). */
static void
finish_drops(bool commits)
{
	ErrorData  *error = cvg_drops_check();

	if (error == NULL)
	{
		script.has_run_deferred |= cvg_drops_run(commits);
		return;
	}
	script.limit = script.has_run_deferred ? CVG_RESTORE_SPARES :
		script.has_run_drop ? CVG_RESTORE_UNDOES : CVG_RESTORE_REFUSED;
	ereport(ERROR,
			(errcode(error->sqlerrcode),
			 errmsg("cannot restore this dump here: %s", error->message),
			 script.limit == CVG_RESTORE_REFUSED ? 0 :
			 errdetail("Foreign keys, triggers and policies may be dropped already. They come back "
					   "when the dump is run to its end, without ON_ERROR_STOP."),
			 errhint("%s", error->hint != NULL ? error->hint : CLEAN_HINT)));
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

	/* no other session follows one that loads the rows itself */
	if (script.is_first && script.target != TARGET_NONE)
		cvg_restore_limit_leave(script.part == CVG_DUMP_REST ? CVG_RESTORE_FREE : script.limit);
	if (part != CVG_DUMP_DROPS)
		finish_drops(stmt != NULL && !IsTransactionBlock());
	if (script.limit == CVG_RESTORE_REFUSED ||
		(script.limit == CVG_RESTORE_UNDOES &&
		 (stmt == NULL || script.part == CVG_DUMP_DEFINITIONS ||
		  !cvg_dump_defines_early_drop(stmt))))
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
		(script.is_whole || !IsTransactionBlock() || !cvg_extension_exists() ||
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

/*
 * Refuse the script if some node would not create tables for its role, unless "drop" is given, and
 * concerns this node only.
 */
static void
check_all_follow(Node *drop)
{
	const char *hint = "Restore as the owner of the tables, for example with pg_restore --role. "
		"If a superuser owns them, set converge.accept_superuser_ddl on all nodes.";
	const char *objection = superuser() && !cvg_accepts_superusers() ? CVG_NO_CONSENT :
		cvg_peers_objection(false, &hint);

	if (objection != NULL && (drop != NULL ? concerns_others(drop) : cvg_has_other_nodes()))
		refuse(objection, hint);
}

/* Refuse the dump of a whole database that has dropped nothing, unless the tables are empty. */
static void
check_all_empty(void)
{
	foreach_oid(relid, cvg_registered_tables())
	{
		if (is_filled(relid))
			refuse(psprintf("This database is a node, and its table \"%s\" has rows.",
							get_rel_name(relid)), CLEAN_HINT);
	}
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
 * it has now, so unless the script has dropped its tables, it may fill only the empty ones.
 */
static void
meet_own_rows(void)
{
	if (script.limit != CVG_RESTORE_FREE)
		return;
	script.limit = CVG_RESTORE_SPARES;
	foreach_oid(relid, cvg_registered_tables())
	{
		if (!is_filled(relid))
			note_fillable(relid);
	}
}

/* ERROR if the script must spare a table.  "copy" is the COPY that would fill it, or NULL. */
static void
check_may_fill(Oid relid, Node *copy)
{
	if (script.limit != CVG_RESTORE_SPARES || list_member_oid(script.fillable, relid) ||
		list_member_oid(script.fillable, cvg_registered_root(relid)))
		return;
	if (is_filled(relid))
	{
		script.has_spared = true;
		if (copy != NULL)
			cvg_dump_discard_rows(copy);
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot restore replicated table \"%s\" because it has rows",
						get_rel_name(relid)),
				 errhint("To replace its rows on all nodes, see \"Restoring a table\" in "
						 "docs/operations/backup.md.")));
	}
	note_fillable(relid);
}

/* ERROR if a query is the setval() of a dump, and would have the sequence repeat its values. */
static void
check_keeps_sequence(const Query *query)
{
	FuncExpr   *call = query->targetList == NIL ? NULL :
		(FuncExpr *) linitial_node(TargetEntry, query->targetList)->expr;
	Const	   *sequence;
	Const	   *value;

	if (call == NULL || !IsA(call, FuncExpr) || call->funcid != F_SETVAL_REGCLASS_INT8_BOOL)
		return;
	sequence = linitial(call->args);
	value = (Const *) eval_const_expressions(NULL, lsecond(call->args));
	if (IsA(sequence, Const) && IsA(value, Const) && !value->constisnull &&
		cvg_trusted_sql("SELECT FROM pg_sequence WHERE seqrelid = $1"
						" AND has_sequence_privilege($3, $1, 'UPDATE')"
						" AND (pg_sequence_last_value($1)::numeric - $2) * seqincrement > 0", "olo",
						DatumGetObjectId(sequence->constvalue), DatumGetInt64(value->constvalue),
						GetUserId()) > 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot set sequence \"%s\" back in a restore that keeps existing rows",
						get_rel_name(DatumGetObjectId(sequence->constvalue)))));
}

/* Is the statement a dump's COPY into one of our tables? */
static bool
copies_own_table(Node *stmt)
{
	Oid			relid = cvg_dump_copy_target(stmt);

	return OidIsValid(relid) && cvg_is_own_schema(get_rel_namespace(relid));
}

/* Note the options of a table that the script drops.  ERROR if the table is kept. */
static void
prepare_drop(ObjectAddress *table)
{
	Oid			relid = table->objectId;
	const char *peer = cvg_peer_with_local_rows(relid);
	List	   *rows = cvg_trusted_rows(
		"SELECT granularity, on_delete FROM converge.tables WHERE \"table\" = $1"
		"   AND (granularity <> 'column' OR on_delete <> 'lww')", "o", relid);

	if (peer != NULL && cvg_why_only_here(table, true) == NULL)
	{
		cvg_drops_keep(relid);
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot restore table \"%s\" because node \"%s\" has its own rows in it",
						get_rel_name(relid), peer),
				 errdetail("The table is not replicated, but would be dropped on all nodes."),
				 errhint("Without --single-transaction, the other tables are restored. "
						 "If those rows may go, drop the table first.")));
	}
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

/*
 * Are drops deferred now?  Only if definitions are sure to follow.  What psql sends may be written
 * by hand, unless it drops our triggers.
 */
static bool
defers_drops(void)
{
	return script.target == TARGET_MEMBER && script.part == CVG_DUMP_DROPS &&
		cvg_sends_commands() && !IsTransactionBlock() &&
		(script.drops_tables || strcmp(application_name, "pg_restore") == 0);
}

/* Check one of the drops that a script begins with on a member, and return whether it is to run. */
static bool
member_runs_drop(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		named;

	if (cvg_dump_defines_extension(stmt))
		return false;
	if (cvg_sends_commands())
	{
		bool		is_trigger = cvg_dump_drops_own_trigger(stmt);

		check_all_follow(is_trigger && cvg_has_other_nodes() ? NULL : stmt);
		script.drops_tables |= is_trigger;
		if (is_trigger || (script.drops_tables && cvg_dump_drops_key(stmt)))
			return false;
		foreach_ptr(ObjectAddress, table, cvg_dump_dropped_tables(stmt))
		{
			prepare_drop(table);
			if (!defers_drops())
				cvg_drop_check_guards(table->objectId);
		}
	}
	script.has_dropped |= cvg_statement_targets(stmt, &named) != NIL;
	if (script.has_dropped && script.limit == CVG_RESTORE_FREE)
		script.limit = CVG_RESTORE_REPLACES;
	if (defers_drops())
	{
		cvg_drops_defer(u->text, u->statement->stmt_location, u->statement->stmt_len);
		return false;
	}
	script.has_run_drop = true;
	return true;
}

/* Check a statement of a script on a member, and return whether it is to run. */
static bool
member_runs(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	Oid			copied = cvg_dump_copy_target(stmt);

	script.has_run_drop |= IsA(stmt, DropSubscriptionStmt);

	/* a later drop is not the dump's, but that of whoever has loaded it */
	if (cvg_dump_part(stmt) == CVG_DUMP_DROPS)
		return script.part != CVG_DUMP_DROPS || member_runs_drop(u);
	if (cvg_dump_creates_own_schema(stmt) && !script.has_dropped)
	{
		check_all_empty();
		if (cvg_sends_commands())
			check_all_follow(NULL);
	}
	if (IsA(stmt, CreateStmt) && !((CreateStmt *) stmt)->if_not_exists &&
		is_filled(RangeVarGetRelid(((CreateStmt *) stmt)->relation, NoLock, true)))
	{
		script.limit = CVG_RESTORE_SPARES;
		cvg_restore_limit_leave(script.limit);
	}
	if (copies_own_table(stmt))
	{
		meet_own_rows();

		/* tables that are restored on this node alone need their row states */
		return cvg_is_states_table(copied) && superuser() && !cvg_sends_commands();
	}
	if (OidIsValid(copied))
		check_may_fill(copied, stmt);
	if (IsA(stmt, GrantStmt) && superuser())
		return true;
	return !cvg_dump_defines_extension(stmt) ||
		(IsA(stmt, AlterDatabaseSetStmt) && script.part != CVG_DUMP_ANYWHERE);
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
		cvg_restore_set_incomplete(script.part != CVG_DUMP_REST && !IsTransactionBlock());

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
	if (!cvg_has_dump_settings())
		reset_script(TARGET_NONE);
	return script.target != TARGET_NONE;
}

/* Is this the SET that completes the settings of a script?  pg_upgrade's scripts do not count. */
static bool
begins_script(const VariableSetStmt *stmt)
{
	return stmt->name != NULL && strcmp(stmt->name, "check_function_bodies") == 0 &&
		MyBackendType == B_BACKEND && !IsBinaryUpgrade && !RecoveryInProgress();
}

/* Run, skip or refuse a statement of a script.  A utility hook step. */
void
cvg_restore_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		is_top_level = u->context == PROCESS_UTILITY_TOPLEVEL;

	if (IsA(stmt, VariableSetStmt) && is_top_level && begins_script((VariableSetStmt *) stmt))
		reset_script(TARGET_UNKNOWN);
	else if (IsA(stmt, DiscardStmt) && is_top_level)
		reset_script(TARGET_NONE);

	/* these are the session's own, and may have no snapshot */
	if (IsA(stmt, VariableSetStmt) || !ActiveSnapshotSet() || !is_of_script(is_top_level))
	{
		cvg_utility_go_on(u);
		return;
	}
	script.is_nested = true;
	PG_TRY();
	{
		advance(stmt, cvg_dump_part(stmt));
		if (script.target == TARGET_NONE ||
			(script.target == TARGET_MEMBER ? member_runs(u) : candidate_runs(stmt)))
			cvg_utility_go_on(u);
		else
			cvg_dump_discard_rows(stmt);
		if (script.target == TARGET_MEMBER && IsA(stmt, CreateStmt) &&
			!((CreateStmt *) stmt)->if_not_exists)
			note_created(RangeVarGetRelid(((CreateStmt *) stmt)->relation, NoLock, false));
	}
	PG_FINALLY();
	{
		script.is_nested = false;
	}
	PG_END_TRY();
}

/* Is this a query of a dump: an INSERT, or a call about a sequence, large object or statistics? */
static bool
is_dumped_query(const Query *query, const char *text)
{
	return query->commandType == CMD_INSERT || strstr(text, "SELECT pg_catalog.setval(") != NULL ||
		strstr(text, "SELECT pg_catalog.lo") != NULL ||
		strstr(text, "proname in ('lo_open'") != NULL ||	/* libpq looks up its functions */
		strstr(text, "FROM pg_catalog.pg_restore_") != NULL;
}

/* Make a query do nothing. */
static void
skip_query(Query *query)
{
	*query = (Query) {T_Query, CMD_SELECT, .canSetTag = true,
					 .jointree = makeFromExpr(NIL, makeBoolConst(false, false))};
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
		skip_query(query);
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
	unlinks = query->commandType == CMD_SELECT &&
		strstr(pstate->p_sourcetext, "SELECT pg_catalog.lo_unlink(") != NULL;
	advance(NULL, unlinks ? CVG_DUMP_DROPS : CVG_DUMP_ANYWHERE);
	if (query->commandType == CMD_INSERT)
		check_insert(query);
	else if (unlinks && defers_drops())
	{
		cvg_drops_defer(pstate->p_sourcetext, query->stmt_location, query->stmt_len);
		skip_query(query);
	}
	else if (script.has_spared)
		check_keeps_sequence(query);
}

bool
cvg_restores_candidate(void)
{
	return script.is_awaited;
}
