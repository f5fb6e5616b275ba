/*-------------------------------------------------------------------------
 *
 * restored_access.c
 *	  Giving a table that a restore on a member creates its access for branches.
 *
 * The table gets the access of the last one that had its name, since a restore must not give back a
 * right that was ended.  Only if that had none does it get the one in the dump's security label.
 * But branches read no more than that label says: an older dump may have the rows or columns that
 * were removed in order to open the table.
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
#include "node/catalog/commands.h"
#include "node/catalog/dump.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/history/access_record.h"
#include "schema/history/history.h"
#include "schema/notes/notes.h"
#include "schema/replicate/split_tables.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* An access that names its split column, and so fits any table. */
typedef struct NamedAccess
{
	bool		is_set;
	CvgReach	read;
	CvgReach	write;
	NameData	by;				/* empty if there is none */
	bool		deletes;
} NamedAccess;

/* A table that is to get an access. */
typedef struct Pending
{
	char	   *table;			/* with its schema, and quoted */
	NamedAccess present;		/* of the table that the script has dropped */
	NamedAccess dumped;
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
add_pending(Oid relid)
{
	char	   *table = cvg_qualified_name(relid);
	MemoryContext caller;
	Pending    *p;

	if (mcxt == NULL)
		mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge restored access",
									 ALLOCSET_SMALL_SIZES);
	caller = MemoryContextSwitchTo(mcxt);
	p = palloc_object(Pending);
	*p = (Pending) {pstrdup(table)};
	pending = lcons(p, pending);
	MemoryContextSwitchTo(caller);
	return p;
}

/* Return an access with the name that its split column has in a table. */
static NamedAccess
named_access(Oid relid, CvgAccess access)
{
	NamedAccess named = {access.set.stamp != 0, access.read, access.write,
						 .deletes = access.deletes};

	if (access.split_column != 0)
		namestrcpy(&named.by, get_attname(relid, access.split_column, false));
	return named;
}

void
cvg_restored_access_keep(Oid relid)
{
	NamedAccess access = named_access(relid, cvg_table_access(relid));

	if (access.is_set)
		add_pending(relid)->present = access;
}

/* Return the last access of a table.  That of a dropped one is left only in the notes. */
static NamedAccess
last_access(Oid relid)
{
	NamedAccess access = {false};
	CvgStamp	set_at = 0;
	CvgPastName *names;

	if (get_rel_name(relid) != NULL)
		return named_access(relid, cvg_table_access(relid));
	for (int i = cvg_history_names(relid, &names) - 1; i >= 0; i--)
	{
		CvgNote		pattern = {CVG_NOTE_BRANCH_ACCESS,.schema = cvg_slice_string(names[i].schema),
			.table = cvg_slice_string(names[i].table),.number = abs(names[i].number)};

		foreach_ptr(CvgNote, note, cvg_notes_like(&pattern))
		{
			const CvgAccessNote *given = &note->branch_access;

			if (cvg_command_stamp(note->id) <= set_at)
				continue;
			set_at = cvg_command_stamp(note->id);
			access = (NamedAccess) {true, given->read, given->write,.deletes = given->deletes};
			namestrcpy(&access.by, given->by);
		}
	}
	return access;
}

/* Return the access of the last table that had one under the name of this table, if any. */
static NamedAccess
access_of_namesake(Oid relid)
{
	CvgSlice	schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)));
	CvgSlice	name = cvg_slice_cstring(get_rel_name(relid));
	NamedAccess access = {false};
	CvgPastTable former;

	for (int number = cvg_history_table_number(relid) - 1; number > 0 && !access.is_set; number--)
	{
		if (!cvg_history_table(schema, cvg_numbered_name(name, number), &former))
			break;
		access = last_access(former.relid);
	}
	return access;
}

/*
 * Restrict an access to the rows that branches could read under another, and return whether that
 * has changed it.  If none are left it becomes unset, which check() reports.
 */
static bool
restrict_access(NamedAccess *access, const NamedAccess *limit)
{
	bool		splits_alike = NameStr(access->by)[0] == '\0' ||
		strcmp(NameStr(access->by), NameStr(limit->by)) == 0;

	if (access->read == CVG_REACH_NONE || limit->read == CVG_REACH_ALL ||
		(access->read == CVG_REACH_OWN && limit->read == CVG_REACH_OWN && splits_alike))
		return false;
	if (limit->read == CVG_REACH_NONE || !splits_alike)
		*access = (NamedAccess) {false};
	else
		*access = (NamedAccess) {true, CVG_REACH_OWN, Min(access->write, CVG_REACH_OWN), limit->by,
			access->deletes};
	return true;
}

/* Return the statement that gives a table an access. */
static char *
access_call(const Pending *p, const NamedAccess *access)
{
	const char *by = NameStr(access->by);

	return psprintf("SELECT converge.set_branch_access(%s, '%s', '%s', %s, %s)",
					quote_literal_cstr(p->table), cvg_reaches[access->read],
					cvg_reaches[access->write], by[0] != '\0' ? quote_literal_cstr(by) : "NULL",
					access->deletes ? "true" : "false");
}

/* Return the record of the access in a statement's label. */
static CvgSlice
record_in_label(const SecLabelStmt *stmt)
{
	CvgSlice	bytes;

	return stmt->label != NULL && cvg_dump_parse_history(stmt->label, &bytes) ?
		cvg_history_access(bytes) : cvg_slice(NULL, 0);
}

/* Run the statement "arg". */
static void
run_call(void *arg)
{
	SPI_connect();
	(void) cvg_sql(arg, "");
	SPI_finish();
}

/* Set an access.  If it does not fit the dump's table, only warn: the rows matter more. */
static void
set_access(Pending *p, Oid relid)
{
	NamedAccess present = p->present.is_set ? p->present : access_of_namesake(relid);
	NamedAccess dumped = p->dumped.is_set ? p->dumped :
											named_access(relid, cvg_table_access(relid));
	NamedAccess access = present.is_set ? present : dumped;
	ErrorData  *error;

	if (restrict_access(&access, &dumped))
		ereport(WARNING,
				(errmsg("branches read less of table %s than before the restore", p->table),
				 errdetail("They could read less when the dump was taken, so it may have rows or "
						   "columns that are not meant for them."),
				 errhint("Remove any such data, and then run: %s;", access_call(p, &present))));
	error = access.is_set ? cvg_attempt(run_call, access_call(p, &access)) : NULL;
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
		!cvg_spares_table_from(stmt) && cvg_table_access(relid).set.stamp == 0 &&
		cvg_access_record_read(relid, record_in_label((SecLabelStmt *) stmt), &access))
	{
		if ((p = find_pending(relid)) == NULL)
			p = add_pending(relid);
		p->dumped = named_access(relid, access);
		p->is_created = true;
	}

	relid = cvg_dump_triggered_table(stmt);
	p = find_pending(relid);
	if (p != NULL && p->is_created && cvg_registration_find(relid, NULL))
		set_access(p, relid);
}

void
cvg_restored_access_forget(void)
{
	if (mcxt != NULL)
		MemoryContextReset(mcxt);
	pending = NIL;
}
