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
 * in another session, so the access stays unset, as check() reports.  If the dump has labels, we
 * wait for the trigger that names their sources, and keep them as they are.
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
#include "schema/notes/access_notes.h"
#include "schema/notes/notes.h"
#include "storage/table/label_sources.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* An access that names its columns, and so fits any table.  NULL stands for one that is unset. */
typedef const CvgAccessNote *NamedAccess;

/* A table that is to get an access. */
typedef struct Pending
{
	char	   *table;			/* with its schema, and quoted */
	NamedAccess present;		/* of the table that the script has dropped */
	CvgAccess	dumped;			/* of the table that it has created */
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

/* Return a copy of an access that lasts as long as the entries, of which there must be one. */
static NamedAccess
lasting(NamedAccess access)
{
	CvgAccessNote *copy = MemoryContextAlloc(mcxt, sizeof(CvgAccessNote));

	*copy = *access;
	copy->by = MemoryContextStrdup(mcxt, access->by);
	copy->source = MemoryContextStrdup(mcxt, access->source);
	copy->through = MemoryContextStrdup(mcxt, access->through);
	copy->reader = MemoryContextStrdup(mcxt, access->reader);
	return copy;
}

/* Return an access with the names that its columns have in a table. */
static NamedAccess
named_access(Oid relid, CvgAccess access)
{
	CvgAccessNote *named = palloc_object(CvgAccessNote);

	*named = cvg_access_with_names(relid, &access);
	return access.set.stamp != 0 ? named : NULL;
}

/* Return the flags of an access, as the fields of a CvgAccess. */
static CvgAccess
flags_of(NamedAccess access)
{
	CvgAccess	flags = {};

	(void) cvg_access_take_flags(&flags, access != NULL ? access->flags : 0);
	return flags;
}

/*
 * Return the last access of a table.  That of a dropped one is left only in the notes, and so are
 * the sources of a label whose trigger the script has dropped.
 */
static NamedAccess
last_access(Oid relid)
{
	NamedAccess access = get_rel_name(relid) != NULL ?
		named_access(relid, cvg_table_access(relid)) : NULL;
	CvgStamp	set_at = 0;
	CvgPastName *names;

	if (get_rel_name(relid) != NULL &&
		(!flags_of(access).is_label || cvg_label_sources_of(relid) != NULL))
		return access;
	for (int i = cvg_history_names(relid, &names) - 1; i >= 0; i--)
	{
		CvgNote		pattern = {CVG_NOTE_BRANCH_ACCESS,.schema = cvg_slice_string(names[i].schema),
			.table = cvg_slice_string(names[i].table),.number = abs(names[i].number)};

		foreach_ptr(CvgNote, note, cvg_notes_like(&pattern))
		{
			if (cvg_command_stamp(note->id) <= set_at)
				continue;
			set_at = cvg_command_stamp(note->id);
			access = &note->branch_access;
		}
	}
	return access;
}

void
cvg_restored_access_keep(Oid relid)
{
	NamedAccess access = last_access(relid);
	Pending    *p = access != NULL ? add_pending(relid) : NULL;

	if (p != NULL)
		p->present = lasting(access);
}

/* Return the access of the last table that had one under the name of this table, if any. */
static NamedAccess
access_of_namesake(Oid relid)
{
	CvgSlice	schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)));
	CvgSlice	name = cvg_slice_cstring(get_rel_name(relid));
	NamedAccess access = NULL;
	CvgPastTable former;

	for (int number = cvg_history_table_number(relid) - 1; number > 0 && access == NULL; number--)
	{
		if (!cvg_history_table(schema, cvg_numbered_name(name, number), &former))
			break;
		access = last_access(former.relid);
	}
	return access;
}

/* Do two accesses give each row the same owner? */
static bool
splits_alike(NamedAccess a, NamedAccess b)
{
	return strcmp(a->by, b->by) == 0 && strcmp(a->source, b->source) == 0 &&
		strcmp(a->through, b->through) == 0;
}

/*
 * Return an access restricted to the rows that branches could read under another; the same pointer
 * if that changes nothing.  If no rows are left it becomes unset, which check() reports.
 */
static NamedAccess
restricted(NamedAccess access, NamedAccess limit)
{
	CvgAccessNote *less = palloc_object(CvgAccessNote);
	CvgAccess	has = flags_of(access);
	CvgAccess	may = flags_of(limit);

	if (access->read == CVG_REACH_NONE || limit->read == CVG_REACH_ALL)
		return access;
	if (limit->read == CVG_REACH_NONE || (access->by[0] != '\0' && !splits_alike(access, limit)))
		return NULL;
	may.by_rule = has.by_rule;
	if (access->by[0] != '\0')
	{
		may.has_reader &= has.has_reader && strcmp(access->reader, limit->reader) == 0;
		may.nulls = cvg_nulls_are_read(has.nulls) > cvg_nulls_are_read(may.nulls) ? may.nulls :
			has.nulls;
	}
	*less = *limit;
	less->write = Min(access->write, CVG_REACH_OWN);
	less->deletes = access->deletes;
	less->flags = cvg_access_flags(&may);
	return access->read == CVG_REACH_OWN && less->flags == access->flags ? access : less;
}

/* Return the statement that gives a table an access. */
static char *
access_call(const Pending *p, NamedAccess access)
{
	return psprintf("SELECT converge.set_branch_access(%s, %s)", quote_literal_cstr(p->table),
					cvg_access_arguments(access));
}

/* Likewise, but keep what a rule has chosen, and the labels that the table has from the dump. */
static char *
restoring_call(const Pending *p, NamedAccess access, NamedAccess dumped)
{
	if (flags_of(access).is_label && flags_of(dumped).is_label && splits_alike(access, dumped))
		return psprintf("SELECT converge_internal.restore_label(%s, '%s', '%s', %s, %d)",
						quote_literal_cstr(p->table), cvg_reaches[access->read],
						cvg_reaches[access->write], access->deletes ? "true" : "false",
						(int) access->flags);
	return !flags_of(access).by_rule ? access_call(p, access) :
		psprintf("SELECT converge_internal.set_access_by_rule(%s, %s)",
				 quote_literal_cstr(p->table), cvg_access_arguments(access));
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
	NamedAccess present = p->present != NULL ? p->present : access_of_namesake(relid);
	CvgAccess	found = p->dumped.set.stamp != 0 ? p->dumped : cvg_table_access(relid);
	CvgAccessNote dumped = cvg_access_with_names(relid, &found);
	NamedAccess access = present != NULL ? restricted(present, &dumped) :
		found.set.stamp != 0 ? &dumped : NULL;
	ErrorData  *error;

	if (present != NULL && access != present)
		ereport(WARNING,
				(errmsg("branches read less of table %s than before the restore", p->table),
				 errdetail("They could read less when the dump was taken, so it may have rows or "
						   "columns that are not meant for them."),
				 errhint("Remove any such data, and then run: %s;", access_call(p, present))));
	error = access != NULL ? cvg_attempt(run_call, restoring_call(p, access, &dumped)) : NULL;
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
	bool		names_sources;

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
		p->dumped = access;
		p->dumped.set.replica = cvg_slice(NULL, 0);
		p->is_created = true;
	}

	names_sources = IsA(stmt, CreateTrigStmt) &&
		strcmp(((CreateTrigStmt *) stmt)->trigname, CVG_TRIGGER_LABEL) == 0;
	relid = names_sources ? RangeVarGetRelid(((CreateTrigStmt *) stmt)->relation, NoLock, true) :
		cvg_dump_triggered_table(stmt);
	p = find_pending(relid);
	if (p != NULL && p->is_created && cvg_registration_find(relid, NULL) &&
		(names_sources || !p->dumped.is_label))
		set_access(p, relid);
}

void
cvg_restored_access_forget(void)
{
	if (mcxt != NULL)
		MemoryContextReset(mcxt);
	pending = NIL;
}
