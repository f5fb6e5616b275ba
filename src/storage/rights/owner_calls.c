/*-------------------------------------------------------------------------
 *
 * owner_calls.c
 *	  Running DDL on users' objects as a superuser, without running their code as one.
 *
 * Our workers load a dump and alter tables as a superuser, and functions such as replicate() alter
 * them as their caller, since an owner need not have the privileges to create what it owns, nor own
 * all partitions.  But the server evaluates constants while it defines: the
 * immutable parts of generated columns, constraints and partition keys, and the checks of a domain
 * in a literal.  Whoever can create a table chooses that code.
 *
 * So we change the user for the duration of each call of a function in SQL or a procedural
 * language, through fmgr_hook, which the server has for security modules (steps.c installs it).  In
 * a dump, functions in C, which include the built-in ones, are refused unless they are of no more
 * use to a superuser than to anybody else.
 *
 * Index expressions and partition keys that are loaded meanwhile are not inlined, and so match no
 * query.  A user's session must therefore load them again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/relation.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/objectaccess.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_language.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_type.h"
#include "node/catalog/meta.h"
#include "node/sql/internal_schema.h"
#include "steps.h"
#include "storage/rights/owner_calls.h"
#include "storage/table/relinfo.h"
#include "utils/fmgroids.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

static const char *object_owner = NULL; /* the role's name; NULL while the hooks are idle */
static bool from_dump = false;	/* the statements are not our own */
static int	depth = 0;			/* of calls that have gone through the hook */
static bool switched = false;	/* the outermost one has changed the user ... */
static CvgAsOwner before_call;	/* ... from this one */

/* Return a copy of the fixed part of a function's row in pg_proc. */
static FormData_pg_proc
function_row(Oid function)
{
	HeapTuple	tuple = SearchSysCache1(PROCOID, ObjectIdGetDatum(function));
	FormData_pg_proc row;

	if (!HeapTupleIsValid(tuple))
		elog(ERROR, "cache lookup failed for function %u", function);
	row = *(Form_pg_proc) GETSTRUCT(tuple);
	ReleaseSysCache(tuple);
	return row;
}

/*
 * Do calls of this function go through fmgr_hook?  Those of functions that are not in C do.  So do
 * event triggers, which only superusers create: that is how we know to leave them alone.
 */
static bool
is_hooked(const FormData_pg_proc *row)
{
	return (row->prolang != INTERNALlanguageId && row->prolang != ClanguageId) ||
		row->prorettype == EVENT_TRIGGEROID;
}

/* Is the function to run with its owner's rights now?  This also keeps it from being inlined. */
bool
cvg_owner_watches_function(Oid function)
{
	FormData_pg_proc row;

	if (object_owner == NULL)
		return false;
	row = function_row(function);

	/* our own statements keep their plans, in which these should be inlined */
	if (!from_dump && (function < FirstNormalObjectId || cvg_is_own_schema(row.pronamespace)))
		return false;
	return is_hooked(&row);
}

/*
 * Switch to the object's owner for a call of this function, unless it is an event trigger or one of
 * ours.  If the server has already changed the user, to build an index or for SECURITY DEFINER,
 * that user stays.  If the chosen role is a superuser, the function's owner is used instead.
 */
static void
begin_call(Oid function)
{
	FormData_pg_proc row = function_row(function);
	bool		changed = row.prosecdef || (InSecurityRestrictedOperation() && !superuser());
	Oid			role = changed ? GetUserId() : get_role_oid(object_owner, false);
	bool		ours = (!from_dump || InLocalUserIdChange()) &&
		cvg_is_own_schema(row.pronamespace);

	switched = !ours && row.prorettype != EVENT_TRIGGEROID;
	if (!switched)
		return;
	GetUserIdAndSecContext(&before_call.user, &before_call.security);
	SetUserIdAndSecContext(superuser_arg(role) ? row.proowner : role,
						   before_call.security | SECURITY_LOCAL_USERID_CHANGE |
						   SECURITY_RESTRICTED_OPERATION);
	before_call.nest = NewGUCNestLevel();
	cvg_pin_user_path(&before_call.nest, row.pronamespace);
}

/*
 * Change the user at the start of the outermost hooked call, and restore it at the end.  After an
 * error, the abort restores it.
 */
void
cvg_owner_function_call(FmgrHookEventType event, FmgrInfo *flinfo, Datum *private)
{
	if (object_owner == NULL)
		return;
	if (event == FHET_START)
	{
		if (depth++ == 0)
			begin_call(flinfo->fn_oid);
	}
	else if (--depth == 0 && event == FHET_END && switched)
		cvg_as_owner_end(&before_call);
}

/*
 * Is a function in C safe to call as a superuser?  Immutable ones are.  Of the stable ones, those
 * that read tables are not parallel safe, and those that show the server's state are recognized by
 * their names.
 */
static bool
is_harmless(const FormData_pg_proc *row)
{
	if (row->provolatile != PROVOLATILE_STABLE)
		return row->provolatile == PROVOLATILE_IMMUTABLE || row->oid == F_CLOCK_TIMESTAMP;
	return row->proparallel == PROPARALLEL_SAFE && strncmp(NameStr(row->proname), "pg_", 3) != 0 &&
		strcmp(NameStr(row->proname), "current_setting") != 0;
}

/*
 * Refuse a function in C that a dump would have us run as a superuser.  The server calls this for
 * each function of an expression that it prepares to evaluate.
 */
void
cvg_owner_object_access(ObjectAccessType access, Oid classid, Oid function, int subid, void *arg)
{
	FormData_pg_proc row;

	if (object_owner == NULL || access != OAT_FUNCTION_EXECUTE || !from_dump || depth > 0 ||
		InLocalUserIdChange() || !superuser())
		return;
	row = function_row(function);
	if (!is_hooked(&row) && !is_harmless(&row))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("cannot create an object of role \"%s\" because that would call function "
						"%s as a superuser",
						object_owner, format_procedure(function)),
				 errhint("If you trust the definition, load the output of pg_dump --schema-only "
						 "yourself, and call join_group() again.")));
}

/*
 * Call fn(arg) with the hooks active for role "owner".  "dump" says that fn runs SQL from a dump.
 */
static void
run_with_hooks(const char *owner, bool dump, void (*fn) (void *), void *arg)
{
	object_owner = owner;
	from_dump = dump;
	depth = 0;
	PG_TRY();
	{
		fn(arg);
	}
	PG_FINALLY();
	{
		object_owner = NULL;
	}
	PG_END_TRY();
}

void
cvg_define_for_owner(const char *owner, void (*fn) (void *), void *arg)
{
	run_with_hooks(owner, true, fn, arg);
}

/* Have the partition keys and index expressions of a table and its children loaded anew. */
static void
forget_expressions(Oid relid)
{
	foreach_oid(member, find_all_inheritors(relid, NoLock, NULL))
	{
		Relation	rel = try_relation_open(member, AccessShareLock);

		if (rel == NULL)
			continue;
		CacheInvalidateRelcache(rel);
		foreach_oid(index, RelationGetIndexList(rel))
			CacheInvalidateRelcacheByRelid(index);
		relation_close(rel, NoLock);
	}
	CommandCounterIncrement();
}

void
cvg_alter_for_owner(Oid relid, void (*fn) (void *), void *arg)
{
	Oid			owner = cvg_table_owner(relid);
	CvgAsOwner	outer;

	/* with our own search path, even the functions in a superuser's table need their owners' */
	if (object_owner != NULL || (GetUserId() == owner && !(superuser() && cvg_path_is_pinned())) ||
		!cvg_table_runs_code(relid))
	{
		fn(arg);
		return;
	}
	if (cvg_path_is_pinned())
	{
		/* use the owner's time zone and formats for indexes that are rebuilt, but keep our path */
		outer = cvg_as_owner(relid, CVG_SETTINGS_IF_CODE);
		cvg_pin_path(&outer.nest);
		SetUserIdAndSecContext(outer.user, outer.security);
		run_with_hooks(GetUserNameFromId(owner, false), false, fn, arg);
		cvg_as_owner_end(&outer);
	}
	else
		run_with_hooks(GetUserNameFromId(owner, false), false, fn, arg);
	if (MyBackendType != B_BG_WORKER)
		forget_expressions(relid);
}
