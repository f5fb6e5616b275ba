/*-------------------------------------------------------------------------
 *
 * firing.c
 *	  Explaining errors in users' triggers that fire for replicated changes.
 *
 * When a statement fires a trigger, the session's search_path resolves the unqualified names in its
 * function.  A receiver has no such path and must not have one: the function runs with the rights of the
 * table's owner, and anybody who can create objects in a schema could make it use theirs.  What the
 * explanation needs is read beforehand, because no catalog can be read while an error is raised.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "apply/rowstore.h"
#include "catalog/pg_proc.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/regproc.h"
#include "utils/syscache.h"

typedef struct Firing
{
	const char *trigger;
	const char *name;			/* of its function, as errors have it */
	const char *function;		/* and in full */
	const char *schema;			/* of the table */
} Firing;

static List *firing = NIL;		/* in TopTransactionContext */

static void
forget_firing(void *arg)
{
	firing = NIL;
}

static bool
has_search_path(Oid function)
{
	HeapTuple	tuple = SearchSysCache1(PROCOID, ObjectIdGetDatum(function));
	bool		isnull;
	bool		found = false;
	Datum		config;
	Datum	   *settings;
	int			n = 0;

	if (!HeapTupleIsValid(tuple))
		return false;
	config = SysCacheGetAttr(PROCOID, tuple, Anum_pg_proc_proconfig, &isnull);
	if (!isnull)
		deconstruct_array(DatumGetArrayTypeP(config), TEXTOID, -1, false, TYPALIGN_INT, &settings, NULL, &n);
	for (int i = 0; i < n; i++)
		found |= strncmp(TextDatumGetCString(settings[i]), "search_path=", strlen("search_path=")) == 0;
	ReleaseSysCache(tuple);
	return found;
}

void
cvg_firing_note(Relation rel, const Trigger *trigger)
{
	MemoryContext old;
	MemoryContextCallback *forget;
	Firing	   *one;

	if (has_search_path(trigger->tgfoid))
		return;
	old = MemoryContextSwitchTo(TopTransactionContext);
	if (firing == NIL)
	{
		forget = palloc0(sizeof(MemoryContextCallback));
		forget->func = forget_firing;
		MemoryContextRegisterResetCallback(TopTransactionContext, forget);
	}
	one = palloc(sizeof(Firing));
	one->trigger = pstrdup(trigger->tgname);
	one->name = get_func_name(trigger->tgfoid);
	one->function = format_procedure_qualified(trigger->tgfoid);
	one->schema = pstrdup(quote_identifier(get_namespace_name(RelationGetNamespace(rel))));
	firing = lappend(firing, one);
	MemoryContextSwitchTo(old);
}

static bool
is_about_names(int sqlerrcode)
{
	return sqlerrcode == ERRCODE_UNDEFINED_TABLE || sqlerrcode == ERRCODE_UNDEFINED_FUNCTION ||
		sqlerrcode == ERRCODE_UNDEFINED_OBJECT;
}

void
cvg_firing_explain(void)
{
	MemoryContext old;
	ErrorData  *error;
	ListCell   *lc;

	if (firing == NIL || !is_about_names(geterrcode()))
		return;
	old = MemoryContextSwitchTo(TopTransactionContext);
	error = CopyErrorData();
	MemoryContextSwitchTo(old);
	foreach(lc, firing)
	{
		const Firing *one = lfirst(lc);

		if (error->context == NULL || strstr(error->context, one->name) == NULL)
			continue;
		/* stat_peers shows the detail */
		errdetail("Trigger \"%s\" fires for changes of other nodes, where its function finds only what it names with a schema: use ALTER FUNCTION %s SET search_path = %s.",
				  one->trigger, one->function, one->schema);
		return;
	}
}
