/*-------------------------------------------------------------------------
 *
 * restored_access.c
 *	  Giving a table that a restore on a member creates its access for branches.
 *
 * The table gets the access of the one that it replaces, since a restore must not give back a right
 * that was ended.  Only if that had none does it get the one in the dump's security label.
 *
 * A split needs the table's key, and may create an index that the dump has too.  So we wait for the
 * dump's first trigger of ours on the table, which follows all its indexes.  With --jobs that comes
 * in another session, so the access stays unset, as check() reports.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "group/setup/dump_statements.h"
#include "group/setup/restored_access.h"
#include "group/setup/spared.h"
#include "node/catalog/dump.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/history/access_record.h"
#include "schema/history/history.h"
#include "schema/replicate/split_tables.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* The access that a table is to get. */
typedef struct Pending
{
	char	   *table;			/* with its schema, and quoted */
	char	   *call;			/* the statement that sets it */
	bool		is_created;		/* has the script created the table? */
} Pending;

static MemoryContext mcxt = NULL;
static List *pending = NIL;

/* Return the entry for a table's name, or NULL. */
static Pending *
find_pending(Oid relid)
{
	const char *table = pending != NIL && OidIsValid(relid) ? cvg_qualified_name(relid) : NULL;

	foreach_ptr(Pending, p, table != NULL ? pending : NIL)
	{
		if (strcmp(p->table, table) == 0)
			return p;
	}
	return NULL;
}

/* Note that the table of this name is to get an access, and return the entry. */
static Pending *
add_pending(Oid relid, const CvgAccess *access)
{
	char	   *table = cvg_qualified_name(relid);
	char	   *call = psprintf("SELECT converge.set_branch_access(%s, '%s', '%s', %s, %s)",
								quote_literal_cstr(table), cvg_reaches[access->read],
								cvg_reaches[access->write], access->split_column == 0 ? "NULL" :
								quote_literal_cstr(get_attname(relid, access->split_column, false)),
								access->deletes ? "true" : "false");
	MemoryContext caller;
	Pending    *p;

	if (mcxt == NULL)
		mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge restored access",
									 ALLOCSET_SMALL_SIZES);
	caller = MemoryContextSwitchTo(mcxt);
	p = palloc_object(Pending);
	*p = (Pending) {pstrdup(table), pstrdup(call)};
	pending = lcons(p, pending);
	MemoryContextSwitchTo(caller);
	return p;
}

void
cvg_restored_access_keep(Oid relid)
{
	CvgAccess	access = cvg_table_access(relid);

	if (access.set.stamp != 0)
		(void) add_pending(relid, &access);
}

/* Return the record of the access in a statement's label. */
static CvgSlice
record_in_label(const SecLabelStmt *stmt)
{
	CvgSlice	bytes;

	return stmt->label != NULL && cvg_dump_parse_history(stmt->label, &bytes) ?
		cvg_history_access(bytes) : cvg_slice(NULL, 0);
}

/* Run the call of the Pending "arg". */
static void
run_call(void *arg)
{
	SPI_connect();
	(void) cvg_sql(((Pending *) arg)->call, "");
	SPI_finish();
}

/* Set an access.  If it does not fit the dump's table, only warn: the rows matter more. */
static void
set_access(Pending *p)
{
	ErrorData  *error = cvg_attempt(run_call, p);

	cvg_rethrow_if_canceled(error);
	pending = list_delete_ptr(pending, p);
	if (error != NULL)
		ereport(WARNING,
				(errcode(error->sqlerrcode),
				 errmsg("could not give table %s its access for branches: %s", p->table,
						error->message),
				 error->detail != NULL ? errdetail_internal("%s", error->detail) : 0,
				 errhint("Branches have none of its rows until you call "
						 "converge.set_branch_access().")));
}

void
cvg_restored_access_follow(Node *stmt)
{
	Pending    *p;
	CvgAccess	access;
	Oid			relid;

	if (pending == NIL && !cvg_has_terms())
		return;
	CommandCounterIncrement();
	if (IsA(stmt, CreateStmt) &&
		(p = find_pending(RangeVarGetRelid(((CreateStmt *) stmt)->relation, NoLock, true))) != NULL)
		p->is_created = true;

	/* a table that the script has not created is spared its label */
	relid = cvg_dump_labeled_table(stmt);
	if (OidIsValid(relid) && ((SecLabelStmt *) stmt)->objtype == OBJECT_TABLE &&
		!cvg_spares_table_from(stmt) && find_pending(relid) == NULL &&
		cvg_table_access(relid).set.stamp == 0 &&
		cvg_access_record_read(relid, record_in_label((SecLabelStmt *) stmt), &access))
		add_pending(relid, &access)->is_created = true;

	relid = cvg_dump_triggered_table(stmt);
	p = find_pending(relid);
	if (p != NULL && p->is_created && cvg_registration_find(relid, NULL))
		set_access(p);
}

void
cvg_restored_access_forget(void)
{
	if (mcxt != NULL)
		MemoryContextReset(mcxt);
	pending = NIL;
}
