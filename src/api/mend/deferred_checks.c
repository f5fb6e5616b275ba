/*-------------------------------------------------------------------------
 *
 * deferred_checks.c
 *	  Making deferred constraints immediate for the time of a repair.
 *
 * The server does not tell which constraints are deferred at the moment, so we keep what SET
 * CONSTRAINTS has last said about each name.  deferred_checks.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/deferred_checks.h"
#include "commands/trigger.h"
#include "common/string.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "steps.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

/* What the last SET CONSTRAINTS of a (sub)transaction has said about one name, or about ALL. */
typedef struct ModeNote
{
	SubTransactionId subxact;
	NameData	name;			/* "" for ALL */
	List	   *schemas;		/* the OIDs of those in which the name was looked up */
	bool		is_deferred;
} ModeNote;

/* The ModeNotes that are in force, the latest last; in TopTransactionContext. */
static List *modes = NIL;
static bool is_callback_set = false;

/* Ends our own commands, which cancel out and are not noted. */
#define OWN_MARK	" -- pg_converge"

/* The columns of deferrable_query. */
enum
{
	COL_SCHEMA,
	COL_NAME,
	COL_IS_INITIALLY_DEFERRED,
	COL_CAN_DEFER,				/* all constraints of that name are deferrable */
	COL_TABLES,					/* those of its triggers */
	COL_IS_TRIGGER,				/* it is a user's constraint trigger */
	COL_CAN_NAME				/* role $1 may use the schema */
};

/* Selects a row for each name of deferrable constraints, which several may share. */
static const char deferrable_query[] =
"WITH RECURSIVE tree (root, member) AS ("
"   SELECT oid, oid FROM pg_constraint WHERE condeferrable AND conparentid = 0"
"   UNION ALL SELECT root, oid FROM tree JOIN pg_constraint ON conparentid = member)"
" SELECT nspname, conname, bool_or(condeferred), NOT EXISTS (SELECT FROM pg_constraint o"
"     WHERE (o.conname, o.connamespace) = (c.conname, n.oid) AND NOT o.condeferrable),"
"   string_agg(DISTINCT tgrelid::text, ' '), bool_or(contype = 't'),"
"   has_schema_privilege($1, n.oid, 'USAGE')"
" FROM tree JOIN pg_constraint c ON c.oid = root JOIN pg_namespace n ON n.oid = connamespace"
"   JOIN pg_trigger ON tgconstraint = member"
" WHERE NOT pg_is_other_temp_schema(n.oid)"
" GROUP BY n.oid, nspname, conname";

/* Empty the list of ModeNotes.  This is a reset callback of TopTransactionContext. */
static void
forget_modes(void *arg)
{
	modes = NIL;
	is_callback_set = false;
}

/* Remove the ModeNote at this index. */
static void
drop_mode(int at)
{
	ModeNote   *mode = list_nth(modes, at);

	list_free(mode->schemas);
	pfree(mode);
	modes = list_delete_nth_cell(modes, at);
}

/*
 * Remove the earlier ModeNotes of its subtransaction that the ModeNote at this index overrides.
 * Returns its new index.  Allocates nothing, and so cannot fail.
 */
static int
drop_overridden(int at)
{
	const ModeNote *mode = list_nth(modes, at);

	for (int i = at - 1; i >= 0; i--)
	{
		const ModeNote *old = list_nth(modes, i);

		if (old->subxact != mode->subxact)
			break;
		if (NameStr(mode->name)[0] == '\0' ||
			(strcmp(NameStr(old->name), NameStr(mode->name)) == 0 &&
			 equal(old->schemas, mode->schemas)))
		{
			drop_mode(i);
			at--;
		}
	}
	return at;
}

/* Note what a SET CONSTRAINTS says about a name, or with NULL about all constraints. */
static void
note_mode(const RangeVar *named, bool deferred)
{
	static MemoryContextCallback at_end = {.func = forget_modes};
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	ModeNote   *mode = palloc_object(ModeNote);

	if (!is_callback_set)
		MemoryContextRegisterResetCallback(TopTransactionContext, &at_end);
	is_callback_set = true;
	*mode = (ModeNote) {GetCurrentSubTransactionId(),.is_deferred = deferred};
	if (named != NULL)
	{
		namestrcpy(&mode->name, named->relname);
		mode->schemas = named->schemaname == NULL ? fetch_search_path(true) :
			list_make1_oid(get_namespace_oid(named->schemaname, true));
	}
	modes = lappend(modes, mode);
	MemoryContextSwitchTo(old);
	(void) drop_overridden(list_length(modes) - 1);
}

/* Note a user's SET CONSTRAINTS.  If it fails, its subtransaction takes the note along. */
void
cvg_deferred_checks_utility(CvgUtility *u)
{
	if (IsA(u->statement->utilityStmt, ConstraintsSetStmt) && !pg_str_endswith(u->text, OWN_MARK))
	{
		const ConstraintsSetStmt *stmt = (ConstraintsSetStmt *) u->statement->utilityStmt;

		if (stmt->constraints == NIL)
			note_mode(NULL, stmt->deferred);
		foreach_node(RangeVar, named, stmt->constraints)
			note_mode(named, stmt->deferred);
	}
	cvg_utility_go_on(u);
}

/* Give the ModeNotes of a subtransaction that commits to its parent, and drop them if it aborts. */
void
cvg_deferred_checks_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	int			at = list_length(modes);

	while (at > 0 && ((ModeNote *) list_nth(modes, at - 1))->subxact == subid)
		at--;
	while (event == SUBXACT_EVENT_ABORT_SUB && at < list_length(modes))
		drop_mode(list_length(modes) - 1);
	for (; event == SUBXACT_EVENT_COMMIT_SUB && at < list_length(modes); at++)
	{
		((ModeNote *) list_nth(modes, at))->subxact = parent;
		at = drop_overridden(at);
	}
}

/* Is a deferrable constraint deferred now? */
static bool
is_deferred(const char *schema, const char *name, bool initially)
{
	for (int i = list_length(modes) - 1; i >= 0; i--)
	{
		const ModeNote *mode = list_nth(modes, i);

		if (NameStr(mode->name)[0] == '\0' ||
			(strcmp(NameStr(mode->name), name) == 0 &&
			 list_member_oid(mode->schemas, get_namespace_oid(schema, true))))
			return mode->is_deferred;
	}
	return initially;
}

/* Are triggers pending on one of these tables?  Their OIDs are separated by spaces. */
static bool
has_pending_triggers(char *tables)
{
	while (*tables != '\0')
	{
		if (AfterTriggerPendingOnRel((Oid) strtoul(tables, &tables, 10)))
			return true;
	}
	return false;
}

/* Make the constraints in the text "names" immediate.  A CvgAttemptFn. */
static void
make_immediate(void *names)
{
	(void) cvg_sql(psprintf("SET CONSTRAINTS %s IMMEDIATE" OWN_MARK, (char *) names), "");
}

/* Add the constraint in a row of deferrable_query to a list of names. */
static void
add_name(StringInfo names, const CvgColumnText *row)
{
	appendStringInfo(names, "%s%s", names->len > 0 ? ", " : "",
					 quote_qualified_identifier(row[COL_SCHEMA], row[COL_NAME]));
}

CvgHastened
cvg_checks_hasten(bool all)
{
	StringInfo	deferred = makeStringInfo();
	StringInfo	idle = makeStringInfo();
	bool		any_deferred = false;
	bool		must_spare = false;

	foreach_ptr(CvgColumnText, row, cvg_trusted_rows(deferrable_query, "o", GetUserId()))
	{
		bool		is_pending;

		if (!is_deferred(row[COL_SCHEMA], row[COL_NAME], *row[COL_IS_INITIALLY_DEFERRED] == 't'))
			continue;
		any_deferred = true;
		is_pending = has_pending_triggers(row[COL_TABLES]);
		must_spare |= is_pending && *row[COL_IS_TRIGGER] == 't';
		if (*row[COL_CAN_DEFER] == 't')
			add_name(deferred, row);
		if (*row[COL_CAN_DEFER] == 't' && *row[COL_CAN_NAME] == 't' && !is_pending)
			add_name(idle, row);
	}
	if (all)
		make_immediate("ALL");
	else if (any_deferred && !must_spare)
	{
		/* the check of a key that passes now leaves no trace, and one that fails stays pending */
		ErrorData  *error = cvg_attempt(make_immediate, "ALL");

		cvg_rethrow_if_canceled(error);
		must_spare = error != NULL;
	}
	if (must_spare && !all && idle->len > 0)
		make_immediate(idle->data);
	return (CvgHastened) {deferred->data, must_spare && !all};
}

void
cvg_checks_defer(const CvgHastened *hastened)
{
	/* this fires nothing, and the caller may lack the right to name some */
	if (hastened->names != NULL && hastened->names[0] != '\0')
		(void) cvg_trusted_sql(psprintf("SET CONSTRAINTS %s DEFERRED" OWN_MARK, hastened->names),
							   "");
}
