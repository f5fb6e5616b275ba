/*-------------------------------------------------------------------------
 *
 * run_command.c
 *	  Executing a replicated DDL command, and recording its result.
 *
 * A received command is text from another node, which may be hostile.  It runs
 * security-restricted, as the role that rights.c chooses, and under the issuing session's settings,
 * which are rolled back afterwards.  The main callers are arrival.c, run_step.c and
 * converge.run_ddl().
 *
 * This file also explains failures, and keeps the work that a command defers until the rest of its
 * source transaction has been applied.
 *
 * cvg_attempt() calls a function (a CvgAttemptFn) in a subtransaction, and returns its error or
 * NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/sysattr.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/heap.h"
#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "catalog/pg_type.h"
#include "executor/spi.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/backend/transaction_list.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "parser/analyze.h"
#include "parser/parse_node.h"
#include "parser/parse_type.h"
#include "replication/apply/apply_int.h"
#include "schema/history/sent_defaults.h"
#include "schema/notes/backlog_holds.h"
#include "schema/notes/object_names.h"
#include "schema/notes/record.h"
#include "schema/run/chosen_names.h"
#include "schema/run/detach_check.h"
#include "schema/run/missing_parents.h"
#include "schema/run/rights.h"
#include "schema/run/run_command.h"
#include "schema/run/trigger_roles.h"
#include "storage/history/alter_type_using.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/relcache.h"
#include "storage/table/relinfo.h"
#include "storage/table/user_tables.h"
#include "tcop/dest.h"
#include "tcop/utility.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/syscache.h"
#include "utils/varlena.h"

/* What the issuer did with its new table, for the received command that was started last. */
static CvgNewTable new_table = CVG_NEW_TABLE_UNSAID;

/* The result of cvg_command_had_until(), for the same command. */
static CvgStamp issuer_had_until = PG_INT64_MAX;

/* Likewise of cvg_command_running(). */
static CvgRunning running;

/* ----------------------------------------------------------------
 *		Executing a statement
 * ----------------------------------------------------------------
 */

/* Return a pointer to the statement's CONCURRENTLY flag, or NULL if it has no such flag. */
static bool *
concurrent_flag(Node *stmt)
{
	if (IsA(stmt, IndexStmt))
		return &((IndexStmt *) stmt)->concurrent;
	if (IsA(stmt, DropStmt))
		return &((DropStmt *) stmt)->concurrent;
	if (IsA(stmt, AlterTableStmt) && ((AlterTableStmt *) stmt)->cmds != NIL)
	{
		AlterTableCmd *cmd = linitial_node(AlterTableCmd, ((AlterTableStmt *) stmt)->cmds);

		if (cmd->subtype == AT_DetachPartition)
			return &castNode(PartitionCmd, cmd->def)->concurrent;
	}
	return NULL;
}

bool
cvg_command_is_concurrent(Node *stmt)
{
	const bool *concurrent = concurrent_flag(stmt);

	return concurrent != NULL && *concurrent;
}

Oid
cvg_detached_by(const Node *stmt)
{
	const AlterTableCmd *cmd = IsA(stmt, AlterTableStmt) && ((AlterTableStmt *) stmt)->cmds != NIL ?
		linitial(((AlterTableStmt *) stmt)->cmds) : NULL;

	if (cmd == NULL ||
		(cmd->subtype != AT_DetachPartition && cmd->subtype != AT_DetachPartitionFinalize))
		return InvalidOid;
	return RangeVarGetRelid(castNode(PartitionCmd, cmd->def)->name, NoLock, true);
}

bool
cvg_is_concurrent_refresh(const Node *stmt)
{
	return IsA(stmt, RefreshMatViewStmt) && ((const RefreshMatViewStmt *) stmt)->concurrent;
}

/*
 * Execute a parse tree rather than its text.  CONCURRENTLY is removed from the tree, since we are
 * inside a transaction.
 */
static void
execute_tree(const char *text, RawStmt *raw)
{
	PlannedStmt *wrapper = makeNode(PlannedStmt);

	if (concurrent_flag(raw->stmt) != NULL)
		*concurrent_flag(raw->stmt) = false;
	wrapper->commandType = CMD_UTILITY;
	wrapper->utilityStmt = !IsA(raw->stmt, CreateTableAsStmt) ? raw->stmt :
		parse_analyze_fixedparams(raw, text, NULL, 0, NULL)->utilityStmt;
	wrapper->stmt_location = raw->stmt_location;
	wrapper->stmt_len = raw->stmt_len;
	ProcessUtility(wrapper, text, false, PROCESS_UTILITY_QUERY, NULL, NULL, None_Receiver, NULL);
	CommandCounterIncrement();
}

/* Execute the text of a command through SPI. */
static void
execute_text(const char *text)
{
	int			rc;

	SPI_connect();
	rc = SPI_execute(text, false, 0);
	if (rc < 0)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot run this command from within another replicated command"),
				 errdetail_internal("%s", SPI_result_code_string(rc))));
	SPI_finish();
}

/* Execute a received DETACH CONCURRENTLY as a plain one, and add the constraint of the former. */
static void
execute_detach(const char *text, RawStmt *raw)
{
	Oid			partition = cvg_detached_by(raw->stmt);
	List	   *conditions = cvg_detach_conditions(partition);
	char	   *command;
	int			nest;

	execute_tree(text, raw);
	nest = cvg_codec_enter();
	if ((command = cvg_detach_check_command(partition, conditions)) != NULL)
		execute_text(command);
	cvg_codec_leave(nest);
}

void
cvg_command_execute(const char *text, RawStmt *raw, bool changed)
{
	Assert(IsTransactionState());
	CVG_SUSPEND(CVG_DDL_SENDING);
	{
		if (running.is_concurrent && IsA(raw->stmt, AlterTableStmt))
			execute_detach(text, raw);
		else if (changed || cvg_command_is_concurrent(raw->stmt))
			execute_tree(text, raw);
		else
			execute_text(text);
	}
	CVG_END_SCOPE();
}

/* ----------------------------------------------------------------
 *		Comparing a command with what exists
 *
 * Two nodes may add the same column concurrently, and then each one's command fails on the other.
 * That is harmless if the columns are alike; otherwise somebody has to decide.  We compare what
 * rows depend on: type, NOT NULL and default.
 * ----------------------------------------------------------------
 */

/* Return the integer type that "serial" or one of its variants stands for; else InvalidOid. */
static Oid
serial_type(const TypeName *name)
{
	static const struct
	{
		const char *name;
		Oid			type;
	}			serials[] = {
		{"smallserial", INT2OID}, {"serial2", INT2OID}, {"serial", INT4OID},
		{"serial4", INT4OID}, {"bigserial", INT8OID}, {"serial8", INT8OID}
	};

	for (int i = 0; list_length(name->names) == 1 && i < lengthof(serials); i++)
	{
		if (strcmp(strVal(linitial(name->names)), serials[i].name) == 0)
			return serials[i].type;
	}
	return InvalidOid;
}

/* Return the first constraint of this type in a column definition, or NULL. */
static Constraint *
find_constraint(const ColumnDef *def, ConstrType type)
{
	foreach_node(Constraint, constraint, def->constraints)
	{
		if (constraint->contype == type)
			return constraint;
	}
	return NULL;
}

/* Return the default expression of an existing column, or NULL. */
static Node *
present_default(Relation rel, AttrNumber attnum)
{
	const TupleConstr *constr = RelationGetDescr(rel)->constr;

	for (int i = 0; constr != NULL && i < constr->num_defval; i++)
	{
		if (constr->defval[i].adnum == attnum)
			return stringToNode(constr->defval[i].adbin);
	}
	return NULL;
}

/* Does a column definition have the same default as the existing column, or do both lack one? */
static bool
same_default(Relation rel, Form_pg_attribute att, const ColumnDef *def)
{
	Constraint *given = find_constraint(def, CONSTR_DEFAULT);
	Node	   *here = present_default(rel, att->attnum);
	ParseState *pstate;

	if (given == NULL || here == NULL)
		return given == NULL && here == NULL;
	pstate = make_parsestate(NULL);
	return equal(here, cookDefault(pstate, copyObject(given->raw_expr), att->atttypid,
								   att->atttypmod, NameStr(att->attname), '\0'));
}

/* Describe how a column definition differs from the table's column of that name; NULL if not. */
static char *
column_difference(Relation rel, const ColumnDef *def)
{
	AttrNumber	attnum = get_attnum(RelationGetRelid(rel), def->colname);
	Oid			type = serial_type(def->typeName);
	bool		serial = OidIsValid(type);
	int32		typmod = -1;
	Form_pg_attribute att;

	if (attnum <= 0)
		return psprintf("column \"%s\" does not exist on this node", def->colname);
	att = TupleDescAttr(RelationGetDescr(rel), attnum - 1);
	if (!serial)
		typenameTypeIdAndMod(NULL, def->typeName, &type, &typmod);
	if (type != att->atttypid || typmod != att->atttypmod)
		return psprintf("column \"%s\" is %s on this node, but %s in the command", def->colname,
						format_type_with_typemod(att->atttypid, att->atttypmod),
						format_type_with_typemod(type, typmod));
	if (serial)
		return NULL;
	/* primary key columns are NOT NULL, whether the command says so or not */
	if (!bms_is_member(attnum - FirstLowInvalidHeapAttributeNumber,
					   RelationGetIndexAttrBitmap(rel, INDEX_ATTR_BITMAP_PRIMARY_KEY)) &&
		att->attnotnull !=
			(def->is_not_null || find_constraint(def, CONSTR_NOTNULL) != NULL ||
			 find_constraint(def, CONSTR_IDENTITY) != NULL))
		return psprintf("column \"%s\" is NOT NULL %s", def->colname,
						att->attnotnull ? "on this node, but not in the command" :
										  "in the command, but not on this node");
	if (!att->attgenerated && !same_default(rel, att, def))
		return psprintf("column \"%s\" has a different default on this node than in the command",
						def->colname);
	return NULL;
}

/*
 * Describe whether the columns of an ALTER TABLE ADD COLUMN or CREATE TABLE agree with the existing
 * ones of the same names.  NULL for other commands; ERROR if the command makes no sense here.
 */
static char *
compare_definitions(Node *stmt)
{
	Relation	rel;
	List	   *parts;
	char	   *difference = NULL;

	if (!IsA(stmt, CreateStmt) && !IsA(stmt, AlterTableStmt))
		return NULL;
	parts = IsA(stmt, CreateStmt) ? ((CreateStmt *) stmt)->tableElts :
									((AlterTableStmt *) stmt)->cmds;
	rel = table_openrv(IsA(stmt, CreateStmt) ? ((CreateStmt *) stmt)->relation :
					   ((AlterTableStmt *) stmt)->relation, AccessShareLock);
	foreach_ptr(Node, part, parts)
	{
		if (IsA(part, AlterTableCmd))
			part = ((AlterTableCmd *) part)->subtype == AT_AddColumn ?
				((AlterTableCmd *) part)->def :
				NULL;
		/* a column of a partition or a typed table is named without its type */
		if (part != NULL && IsA(part, ColumnDef) && ((ColumnDef *) part)->typeName != NULL &&
			difference == NULL)
			difference = column_difference(rel, (ColumnDef *) part);
	}
	table_close(rel, AccessShareLock);
	return difference != NULL ? difference : pstrdup("the definitions match");
}

/* ----------------------------------------------------------------
 *		Commands that arrive
 * ----------------------------------------------------------------
 */

/*
 * Make an ALTER TABLE skip the validation of the foreign keys that it adds, and return whether it
 * adds any.  Foreign keys are not checked for replicated rows, whose parents may be yet to come.
 */
static bool
skip_foreign_key_checks(Node *stmt)
{
	bool		any = false;

	foreach_node(AlterTableCmd, cmd,
				 IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL)
	{
		List	   *constraints = cmd->subtype == AT_AddConstraint ? list_make1(cmd->def) : NIL;

		if (cmd->subtype == AT_AddColumn && cvg_own_branch() != NULL)
			constraints = castNode(ColumnDef, cmd->def)->constraints;
		foreach_node(Constraint, constraint, constraints)
		{
			if (constraint->contype == CONSTR_FOREIGN)
				any = constraint->skip_validation = true;
		}
	}
	return any;
}

/*
 * Prepare a concurrent refresh, and return whether its statement was changed.  It needs a temporary
 * table, so we end our security restriction; the server has its own for all that the view runs.  A
 * view that is not populated here, or that a concurrent migration has left without a suitable
 * index, is filled in the plain way.
 */
static bool
prepare_concurrent_refresh(RefreshMatViewStmt *stmt)
{
	Oid			role;
	int			security;

	GetUserIdAndSecContext(&role, &security);
	SetUserIdAndSecContext(role, security & ~SECURITY_RESTRICTED_OPERATION);
	stmt->concurrent = cvg_trusted_sql("SELECT FROM pg_class c JOIN pg_index ON indrelid = c.oid"
									   " WHERE c.oid = $1 AND relispopulated AND indisunique"
									   "   AND indisvalid AND indpred IS NULL AND indexprs IS NULL",
									   "o", RangeVarGetRelid(stmt->relation, NoLock, false)) > 0;
	return !stmt->concurrent;
}

/*
 * Load the libraries that a session of this database has, and a worker lacks.  One of them may
 * provide security labels.
 */
static void
load_session_libraries(void)
{
	const char *setting = cvg_latest_setting("session_preload_libraries");
	List	   *libraries = NIL;

	if (!SplitDirectoriesString(pstrdup(setting), ',', &libraries))
		return;
	foreach_ptr(char, library, libraries)
		load_file(library, false);
}

/* A received command that is parsed and ready to be run. */
typedef struct ParsedCommand
{
	const CvgCommand *command;
	RawStmt    *raw;
	bool		changed;		/* raw was edited, and no longer matches the text */
	List	   *defaults;		/* CvgSentDefault *, for the columns that it adds */
} ParsedCommand;

/* Execute a ParsedCommand, while now() returns the time that cvg_command_time() chooses. */
static void
execute_at_its_time(void *arg)
{
	const ParsedCommand *parsed = arg;
	TimestampTz	now =
		cvg_set_transaction_time(cvg_command_time(parsed->command, parsed->raw->stmt));
	const CvgScope outer = cvg_scope_begin(CVG_COLUMN_REFUSALS, 0);

	PG_TRY();
	{
		List	   *substituted = cvg_defaults_substitute(parsed->raw->stmt, parsed->defaults);

		cvg_command_execute(parsed->command->text, parsed->raw,
							parsed->changed || substituted != NIL);
		cvg_defaults_restore(substituted);
	}
	PG_FINALLY();
	{
		cvg_scope_end(outer);
		(void) cvg_set_transaction_time(now);
	}
	PG_END_TRY();
}

/* Return the timestamp after which a migration's node had no write of this node. */
static CvgStamp
last_own_write_in(const CvgRecord *record)
{
	CvgSlice	own = cvg_slice_cstring(cvg_db()->replica_id);

	return Max(cvg_vclock_get(record->seen, own), cvg_vclock_get(record->applied_at, own));
}

void
cvg_command_begins(const CvgCommand *command, const CvgRecord *record)
{
	running = (CvgRunning) {};
	new_table = cvg_command_new_table_setting(command);
	issuer_had_until = record != NULL ? last_own_write_in(record) : PG_INT64_MAX;
}

/* If a migration that did not wait for this node creates a table but no partition, return that. */
static RangeVar *
table_made_in_absence(const Node *stmt, const CvgRecord *record)
{
	RangeVar   *table = IsA(stmt, CreateTableAsStmt) ? ((CreateTableAsStmt *) stmt)->into->rel :
		IsA(stmt, CreateStmt) && ((CreateStmt *) stmt)->partbound == NULL ?
		((CreateStmt *) stmt)->relation : NULL;

	return table != NULL && record != NULL &&
		list_member(record->absent, makeString(cvg_db()->node_name)) &&
		!OidIsValid(RangeVarGetRelid(table, NoLock, true)) ? copyObject(table) : NULL;
}

/*
 * Mark the subcommands that have given their column its next number on the issuing node, and return
 * whether there are any.  "step" may be NULL.
 */
static bool
mark_conversions(Node *stmt, const CvgStep *step)
{
	List	   *cmds = IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL;
	bool		any = false;

	for (int i = 0; step != NULL && i < step->ntouches; i++)
	{
		const CvgTouch *touch = &step->touches[i];

		foreach_node(AlterTableCmd, cmd, strcmp(touch->detail, CVG_ANEW) == 0 ? cmds : NIL)
		{
			if (cmd->subtype != AT_AlterColumnType ||
				strcmp(touch->thing.part, cvg_thing_part("column", cmd->name)) != 0)
				continue;
			cmd->num = CVG_NUMBERS_ANEW;
			any = true;
		}
	}
	return any;
}

/* Turn another node's FINALIZE into a whole DETACH, and return whether the statement is one. */
static bool
detach_from_start(Node *stmt)
{
	AlterTableCmd *cmd = OidIsValid(cvg_detached_by(stmt)) ?
		linitial(((AlterTableStmt *) stmt)->cmds) : NULL;

	if (cmd == NULL || cmd->subtype != AT_DetachPartitionFinalize)
		return false;
	cmd->subtype = AT_DetachPartition;
	castNode(PartitionCmd, cmd->def)->concurrent = true;
	return true;
}

void
cvg_command_run_recorded(const CvgCommand *row, const CvgRecord *record, int accept,
						 CvgEditFn edit, void *arg)
{
	CvgStepDetails details = cvg_step_details(record, row->id);
	const CvgCommand *command = cvg_command_with(row, details.settings);
	int			nest = cvg_command_enter(command);
	RawStmt    *raw = cvg_command_parse(command->text);
	Oid			role = cvg_command_role(command, raw->stmt, accept);
	CvgAsOwner	outer;
	List	   *triggers = NIL;
	CvgEdited	edited;
	bool		is_marked;

	if (IsA(raw->stmt, SecLabelStmt) && cvg_is_worker())
		load_session_libraries();
	outer = cvg_as_role(role);
	(void) cvg_command_enter(command);	/* becoming the owner has reset the search path */
	is_marked = mark_conversions(raw->stmt, details.step) || detach_from_start(raw->stmt);
	edited = edit != NULL ? edit(raw, arg) : CVG_EDITED_NOTHING;
	if (is_marked && edited == CVG_EDITED_NOTHING)
		edited = CVG_EDITED_SOME;
	if (command->without_data && edited != CVG_EDITED_AWAY)
	{
		castNode(CreateTableAsStmt, raw->stmt)->into->skipData = true;
		edited = CVG_EDITED_SOME;
	}
	if (edited != CVG_EDITED_AWAY && cvg_keeps_trigger_roles(raw->stmt, command->text))
	{
		triggers = cvg_trigger_roles_note((AlterTableStmt *) raw->stmt);
		edited = ((AlterTableStmt *) raw->stmt)->cmds != NIL ? CVG_EDITED_SOME : CVG_EDITED_AWAY;
	}
	cvg_command_begins(command, record);
	running = (CvgRunning) {row->id, record, cvg_command_is_concurrent(raw->stmt)};
	if (edited != CVG_EDITED_AWAY)
	{
		bool		changed = skip_foreign_key_checks(raw->stmt) || edited == CVG_EDITED_SOME;
		List	   *suspended = cvg_validations_suspend(raw->stmt);
		RangeVar   *table = table_made_in_absence(raw->stmt, record);
		Oid			relid;

		if (cvg_is_concurrent_refresh(raw->stmt))
			changed |= prepare_concurrent_refresh((RefreshMatViewStmt *) raw->stmt);

		/* afterwards, generated names such as those of indexes are made equal to the issuer's */
		cvg_run_with_names(command->id, record, raw->stmt, execute_at_its_time,
						   &(ParsedCommand) {command, raw, changed, details.defaults});
		cvg_trigger_roles_restore(triggers);
		cvg_validations_resume(suspended);
		if (table != NULL && OidIsValid(relid = RangeVarGetRelid(table, NoLock, true)))
			cvg_backlog_hold_begin(relid, cvg_slice_string(record->migration.origin),
								   cvg_command_stamp(command->id));
	}
	cvg_as_owner_end(&outer);
	AtEOXact_GUC(false, nest);
}

void
cvg_command_run_edited(const CvgCommand *command, int accept, CvgEditFn edit, void *arg)
{
	cvg_command_run_recorded(command, NULL, accept, edit, arg);
}

void
cvg_command_run(const CvgCommand *command, int accept)
{
	cvg_command_run_edited(command, accept, NULL, NULL);
}

/* A dry run, which prepares a command with its role and settings but does not execute it. */
typedef struct DryRun
{
	const CvgCommand *command;
	bool		compares;		/* call compare_definitions()? */
	char	   *compared;		/* result of compare_definitions() */
} DryRun;

/* Compare definitions if the DryRun asks for it, and cancel the execution.  A CvgEditFn. */
static CvgEdited
dry_run_statement(RawStmt *raw, void *arg)
{
	DryRun	   *dry_run = arg;

	if (dry_run->compares)
		dry_run->compared = compare_definitions(raw->stmt);
	return CVG_EDITED_AWAY;
}

/* Perform a DryRun.  ERROR if this node would not accept the command.  A CvgAttemptFn. */
static void
dry_run_command(void *arg)
{
	cvg_command_run_edited(((DryRun *) arg)->command, cvg_accept_ddl, dry_run_statement, arg);
}

bool
cvg_command_is_accepted(const CvgCommand *command)
{
	ErrorData  *error = cvg_attempt(dry_run_command, &(DryRun) {command});

	/* a cancel or a lock timeout says nothing about the command */
	cvg_rethrow_if_canceled(error);
	if (error != NULL && cvg_command_may_retry(error))
		ThrowErrorData(error);
	return error == NULL;
}

/* ----------------------------------------------------------------
 *		Deferred work and results
 * ----------------------------------------------------------------
 */

/* A call of work(relid) that a command has deferred. */
typedef struct DeferredWork
{
	void		(*work) (Oid relid);
	Oid			relid;
} DeferredWork;

/* The DeferredWork of this transaction, in TopTransactionContext. */
static List *deferred = NIL;

CvgNewTable
cvg_command_new_table(void)
{
	return new_table;
}

CvgRunning
cvg_command_running(void)
{
	return running;
}

CvgStamp
cvg_command_had_until(void)
{
	return issuer_had_until;
}

void
cvg_command_defer(void (*work) (Oid relid), Oid relid)
{
	MemoryContext old;
	DeferredWork *item;

	foreach_ptr(DeferredWork, other, deferred)
	{
		if (other->work == work && other->relid == relid)
			return;
	}
	old = cvg_enter_transaction_list(&deferred);
	item = palloc(sizeof(DeferredWork));
	*item = (DeferredWork) {work, relid};
	deferred = lappend(deferred, item);
	MemoryContextSwitchTo(old);
}

List *
cvg_command_deferred_tables(void (*work) (Oid relid))
{
	List	   *tables = NIL;

	foreach_ptr(DeferredWork, item, deferred)
	{
		if (item->work == work)
			tables = lappend_oid(tables, item->relid);
	}
	return tables;
}

int
cvg_command_deferred_count(void)
{
	return list_length(deferred);
}

void
cvg_command_discard_deferred(int count)
{
	Assert(count >= 0 && count <= list_length(deferred));
	deferred = list_truncate(deferred, count);
}

List *
cvg_command_run_deferred(void)
{
	List	   *done = deferred;
	List	   *tables = NIL;

	deferred = NIL;
	foreach_ptr(DeferredWork, item, done)
	{
		item->work(item->relid);
		tables = lappend_oid(tables, item->relid);
	}
	return tables;
}

bool
cvg_command_may_retry(const ErrorData *error)
{
	int			category = ERRCODE_TO_CATEGORY(error->sqlerrcode);

	return category == ERRCODE_TRANSACTION_ROLLBACK || category == ERRCODE_INSUFFICIENT_RESOURCES ||
		category == ERRCODE_SYSTEM_ERROR || error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE;
}

char *
cvg_command_describe_error(const CvgCommand *command, const ErrorData *error)
{
	DryRun		dry_run = {command, true};
	char	   *text = error->detail != NULL ? psprintf("%s: %s", error->message, error->detail) :
											   error->message;

	if (error->sqlerrcode != ERRCODE_DUPLICATE_COLUMN &&
		error->sqlerrcode != ERRCODE_DUPLICATE_TABLE)
		return text;
	if (cvg_attempt(dry_run_command, &dry_run) != NULL || dry_run.compared == NULL)
		return text;
	return psprintf("%s; %s", text, dry_run.compared);
}

void
cvg_command_record(const CvgCommand *command, const char *error)
{
	cvg_command_set_result(command->id, error);
	if (error == NULL)
		return;
	cvg_apply_state()->command_error = MemoryContextStrdup(TopTransactionContext, error);
	ereport(LOG,
			(errmsg("could not apply replicated command \"%s\": %s", command->id, error),
			 errhint("To run it manually, use SELECT converge.run_ddl(%s).",
					 quote_literal_cstr(command->id))));
}
