/*-------------------------------------------------------------------------
 *
 * user_tables.c
 *	  Helpers for running commands on users' tables, and for locking them.
 *
 * user_tables.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "commands/trigger.h"
#include "lib/stringinfo.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/rights/owner_calls.h"
#include "storage/table/user_tables.h"
#include "utils/inval.h"

/* Return the text for a format and its arguments, as psprintf() does. */
pg_attribute_printf(1, 0) static char *
format_command(const char *format, va_list args)
{
	StringInfoData command;
	int			needed = 0;

	initStringInfo(&command);
	do
	{
		va_list		copy;

		enlargeStringInfo(&command, needed);
		va_copy(copy, args);
		needed = appendStringInfoVA(&command, format, copy);
		va_end(copy);
	} while (needed != 0);
	return command.data;
}

void
cvg_run_command(const char *format,...)
{
	va_list		args;
	char	   *command;

	va_start(args, format);
	command = format_command(format, args);
	va_end(args);
	SPI_connect();
	CVG_SUSPEND(CVG_DDL_TRACKING);
	{
		(void) cvg_sql(command, "");
	}
	CVG_END_SCOPE();
	SPI_finish();
	pfree(command);
}

void
cvg_issue_command(const char *format,...)
{
	va_list		args;
	char	   *command;

	va_start(args, format);
	command = format_command(format, args);
	va_end(args);
	SPI_connect();
	(void) cvg_sql(command, "");
	SPI_finish();
	CommandCounterIncrement();
}

/* Run the command whose text is arg. */
static void
run_text(void *arg)
{
	cvg_run_command("%s", (const char *) arg);
}

void
cvg_run_command_on(Oid relid, const char *command)
{
	cvg_alter_for_owner(relid, run_text, unconstify(char *, command));
}

void
cvg_run_trusted(void (*work) (void *), void *arg)
{
	CVG_SUSPEND(CVG_DDL_TRACKING);
	{
		CvgTrusted	caller = cvg_trusted_begin();

		work(arg);
		cvg_trusted_end(&caller);
	}
	CVG_END_SCOPE();
}

void
cvg_lock_together(List *relids, LOCKMODE mode)
{
	int			n = list_length(relids);
	int			first = 0;

	while (relids != NIL)
	{
		int			held = 1;

		/* wait for one lock while holding none, and then try the others without waiting */
		LockRelationOid(list_nth_oid(relids, first), mode);
		while (held < n &&
			   ConditionalLockRelationOid(list_nth_oid(relids, (first + held) % n), mode))
			held++;
		if (held == n)
			return;

		/* release them all, which leaves "first" at the lock that we did not get */
		for (; held > 0; held--, first = (first + 1) % n)
			UnlockRelationOid(list_nth_oid(relids, first), mode);
	}
}

void
cvg_invalidate_tree(Oid relid)
{
	foreach_oid(member, cvg_table_tree(relid, NoLock))
		CacheInvalidateRelcacheByRelid(member);
	CommandCounterIncrement();
}

void
cvg_drop_trigger(Oid relid, const char *trigger)
{
	if (OidIsValid(get_trigger_oid(relid, trigger, true)))
		cvg_run_command("DROP TRIGGER \"%s\" ON %s", trigger, cvg_qualified_name(relid));
}

List *
cvg_live_columns(Relation rel)
{
	List	   *columns = NIL;

	for (int i = 0; i < RelationGetNumberOfAttributes(rel); i++)
	{
		if (!TupleDescAttr(RelationGetDescr(rel), i)->attisdropped)
			columns = lappend(columns, TupleDescAttr(RelationGetDescr(rel), i));
	}
	return columns;
}

/*
 * Send a relcache invalidation for the table that this trigger is on.  It is used on those of our
 * tables whose rows sessions cache.
 */
CVG_FUNCTION(invalidate)
{
	if (!CALLED_AS_TRIGGER(fcinfo))
		cvg_report_not_trigger("invalidate");
	CacheInvalidateRelcache(((TriggerData *) fcinfo->context)->tg_relation);
	return PointerGetDatum(NULL);
}

bool
cvg_table_is_new(Oid relid)
{
	Relation	rel = try_relation_open(relid, AccessShareLock);
	bool		is_new = rel != NULL && rel->rd_createSubid != InvalidSubTransactionId;

	if (rel != NULL)
		relation_close(rel, AccessShareLock);
	return is_new;
}

List *
cvg_with_ancestors(Oid relid)
{
	char		kind = get_rel_relkind(relid);

	return lcons_oid(relid, kind == RELKIND_RELATION || kind == RELKIND_PARTITIONED_TABLE ?
					 cvg_ancestors(relid) : NIL);
}
