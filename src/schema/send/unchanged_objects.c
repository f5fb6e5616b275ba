/*-------------------------------------------------------------------------
 *
 * unchanged_objects.c
 *	  Letting a superuser's script touch objects of the application, if it leaves them as they were.
 *
 * Without consent, a superuser's command cannot reach the other nodes, and so must not change an
 * object of the application (admin_commands.c).  But operators run the same script on each node
 * again and again.  It replaces functions and views by equal ones, and revokes what it then grants.
 * So for these objects and for schemas we compare the definition and the privileges at the commit
 * with those before the first such command.  An object is found by its name, since the script may
 * drop and create it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_proc.h"
#include "node/sql/sql.h"
#include "schema/run/rights.h"
#include "schema/send/send_as.h"
#include "schema/send/unchanged_objects.h"
#include "steps.h"
#include "utils/lsyscache.h"

/* An ACL as text that does not depend on the order of the grants. */
#define SORTED(acl)		"ARRAY(SELECT a::text FROM unnest(" acl ") a ORDER BY 1)"

/* Queries for all that matters about the object with the name $1. */
static const char function_query[] =
"SELECT (CASE WHEN prokind <> 'a' THEN pg_get_functiondef(oid) END, proowner,"
SORTED("coalesce(proacl, acldefault('f', proowner))") ")"
" FROM pg_proc WHERE oid = to_regprocedure($1)";

static const char view_query[] =
"SELECT (pg_get_viewdef(oid), reloptions, relowner,"
SORTED("coalesce(relacl, acldefault('r', relowner))") ","
"   ARRAY(SELECT (attname, " SORTED("attacl") ") FROM pg_attribute WHERE attrelid = c.oid"
"     ORDER BY attnum))"
" FROM pg_class c WHERE oid = to_regclass($1)";

static const char schema_query[] =
"SELECT " SORTED("coalesce(nspacl, acldefault('n', nspowner))")
" FROM pg_namespace WHERE oid = to_regnamespace($1)";

/* An object that has to stay as it was. */
typedef struct Fixed
{
	const char *query;
	char	   *name;
	char	   *description;
	char	   *before;			/* the result of the query */
} Fixed;

/* Those of this transaction, in TopTransactionContext. */
static List *fixed = NIL;

/* Return the query that shows all which a statement can change of an object, or NULL. */
static const char *
query_for(const ObjectAddress *object, const Node *stmt)
{
	if (!IsA(stmt, GrantStmt) && !IsA(stmt, DropStmt) && !IsA(stmt, CreateFunctionStmt) &&
		!IsA(stmt, ViewStmt))
		return NULL;
	if (object->classId == ProcedureRelationId)
		return function_query;
	if (object->classId == RelationRelationId && get_rel_relkind(object->objectId) == RELKIND_VIEW)
		return view_query;
	return object->classId == NamespaceRelationId && IsA(stmt, GrantStmt) ? schema_query : NULL;
}

bool
cvg_require_unchanged(const ObjectAddress *object, const Node *stmt)
{
	const char *query = query_for(object, stmt);
	char	   *name = getObjectIdentity(object, false);
	char	   *description = getObjectDescription(object, false);
	char	   *before = query != NULL ? cvg_trusted_text(query, "s", name) : NULL;
	MemoryContext old;
	Fixed	   *item;

	if (before == NULL)
		return false;
	foreach_ptr(Fixed, other, fixed)
	{
		if (other->query == query && strcmp(other->name, name) == 0)
			return true;
	}
	old = MemoryContextSwitchTo(TopTransactionContext);
	item = palloc_object(Fixed);
	*item = (Fixed) {query, pstrdup(name), pstrdup(description), pstrdup(before)};
	fixed = lappend(fixed, item);
	MemoryContextSwitchTo(old);
	cvg_arm(CVG_ON_DDL);
	return true;
}

void
cvg_refuse_local_change(const char *object)
{
	cvg_refuse_command(psprintf("It would change %s on this node only. %s", object, CVG_NO_CONSENT),
					   cvg_superuser_hint());
}

/* ERROR if this transaction has changed an object that it had to leave as it was. */
void
cvg_unchanged_before_commit(void)
{
	CVG_ASSERT_ARMED(fixed != NIL);
	foreach_ptr(Fixed, item, fixed)
	{
		const char *now = cvg_trusted_text(item->query, "s", item->name);

		if (now == NULL || strcmp(now, item->before) != 0)
			cvg_refuse_local_change(item->description);
	}
}

/* Forget the objects, whose memory goes with the transaction. */
void
cvg_unchanged_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(fixed != NIL);
	fixed = NIL;
}
