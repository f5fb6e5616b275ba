/*-------------------------------------------------------------------------
 *
 * dump_drops.c
 *	  Running the drops of pg_restore --clean all or not at all.
 *
 * dump_drops.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "group/setup/dump_drops.h"
#include "group/setup/dump_statements.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/run/run_command.h"
#include "storage/quarantine/guarded.h"
#include "tcop/tcopprot.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* A deferred statement. */
typedef struct Drop
{
	Oid			user;			/* a dump may switch to the owner of each object */
	char		text[FLEXIBLE_ARRAY_MEMBER];
} Drop;

/* The Drops, and the transaction that has last run them. */
static List *drops = NIL;
static TransactionId ran_in = InvalidTransactionId;

/* Forget the drops that have run, unless the statement after them has failed, and undone them. */
static void
forget_if_committed(void)
{
	if (TransactionIdIsValid(ran_in) && TransactionIdDidCommit(ran_in))
		cvg_drops_forget();
}

void
cvg_drops_defer(const char *text, int location, int len)
{
	MemoryContext caller = MemoryContextSwitchTo(TopMemoryContext);
	const char *start = text + Max(location, 0);
	size_t		size = (len > 0 ? (size_t) len : strlen(start)) + 1;
	Drop	   *drop = palloc(offsetof(Drop, text) + size);

	forget_if_committed();
	drop->user = GetUserId();
	strlcpy(drop->text, start, size);
	drops = lappend(drops, drop);
	MemoryContextSwitchTo(caller);
}

void
cvg_drops_forget(void)
{
	list_free_deep(drops);
	drops = NIL;
	ran_in = InvalidTransactionId;
}

/* Does a statement drop a replicated table, or a partition of one? */
static bool
drops_replicated(Node *stmt)
{
	Oid			relid = cvg_dump_dropped_table(stmt);

	return OidIsValid(relid) && OidIsValid(cvg_registered_root(relid));
}

void
cvg_drop_check_guards(Node *stmt)
{
	Relation	table;

	if (!drops_replicated(stmt))
		return;
	table = table_open(cvg_dump_dropped_table(stmt), AccessShareLock);
	if (cvg_guards_of(table) != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has a globally unique index",
						RelationGetRelationName(table)),
				 errhint("Call converge.unique_here(), repeat the restore, and then call "
						 "converge.unique_everywhere().")));
	table_close(table, AccessShareLock);
}

/* Run the Drop "arg". */
static void
run_drop(void *arg)
{
	const Drop *drop = arg;
	Oid			user;
	int			context;

	GetUserIdAndSecContext(&user, &context);
	SetUserIdAndSecContext(drop->user, context | SECURITY_LOCAL_USERID_CHANGE);
	SPI_connect();
	(void) SPI_execute(drop->text, false, 0);
	SPI_finish();
	SetUserIdAndSecContext(user, context);
}

/* Run all drops.  ERROR if a replicated table stays, or if a repetition might succeed. */
static void
run_drops(void *arg)
{
	foreach_ptr(Drop, drop, drops)
	{
		Node	   *stmt = linitial_node(RawStmt, pg_parse_query(drop->text))->stmt;
		ErrorData  *error;

		cvg_drop_check_guards(stmt);
		error = cvg_attempt(run_drop, drop);
		if (error == NULL)
			continue;
		if (drops_replicated(stmt) || cvg_command_may_retry(error))
			ReThrowError(error);
		cvg_rethrow_if_canceled(error);
		error->elevel = WARNING;
		ThrowErrorData(error);
	}
}

ErrorData *
cvg_drops_run(void)
{
	ErrorData  *error;

	forget_if_committed();
	if (drops == NIL || TransactionIdIsCurrentTransactionId(ran_in))
		return NULL;
	ran_in = GetTopTransactionId();
	error = cvg_attempt(run_drops, NULL);
	if (error != NULL)
		cvg_drops_forget();
	return error;
}
