/*-------------------------------------------------------------------------
 *
 * dump_read_only.c
 *	  Passing over the settings that made a dumped database a read-only node.
 *
 * dump_read_only.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/dbcommands.h"
#include "group/setup/dump_read_only.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

#define READY		"converge.ready"
#define READ_ONLY	"default_transaction_read_only"

/* The one of the two settings that has come first. */
static struct
{
	const char *name;			/* NULL if neither has come */
	char	   *former;			/* what was stored before, or NULL */
	bool		has_run;
}			first;

/* Return the name of the setting if a statement stores it as on a read-only node, or else NULL. */
static const char *
stored_name(const AlterDatabaseSetStmt *stmt)
{
	VariableSetStmt *set = stmt->setstmt;
	const char *name;
	bool		is_on;

	if (set->kind != VAR_SET_VALUE || get_database_oid(stmt->dbname, true) != MyDatabaseId ||
		(pg_strcasecmp(set->name, READY) != 0 && pg_strcasecmp(set->name, READ_ONLY) != 0) ||
		!parse_bool(ExtractSetVariableArgs(set), &is_on))
		return NULL;
	name = is_on ? READ_ONLY : READY;
	return pg_strcasecmp(set->name, name) == 0 ? name : NULL;
}

bool
cvg_read_only_passes_over(const AlterDatabaseSetStmt *stmt)
{
	const char *name = stored_name(stmt);
	int			nest = 0;

	if (name != NULL && first.name == NULL)
	{
		first.name = name;
		foreach_node(DefElem, setting, cvg_stored_settings(MyDatabaseId, InvalidOid, name))
		{
			if (pg_strcasecmp(setting->defname, name) == 0)
				first.former = MemoryContextStrdup(TopMemoryContext, strVal(setting->arg));
		}
	}
	if (name == NULL || strcmp(name, first.name) == 0)
		return false;
	if (first.has_run)
		cvg_db_setting_store(first.name, first.former);
	cvg_read_only_forget();

	/* a dump turns notices off */
	cvg_pin_setting(&nest, false, "client_min_messages", "notice");
	ereport(NOTICE,
			(errmsg("the dump is of a read-only node, skipping its settings \"%s\" and \"%s\"",
					READY, READ_ONLY),
			 errhint("If this database is to be read-only, set both after the restore.")));
	AtEOXact_GUC(true, nest);
	return true;
}

void
cvg_read_only_note_run(const AlterDatabaseSetStmt *stmt)
{
	first.has_run |= stored_name(stmt) != NULL;
}

void
cvg_read_only_forget(void)
{
	if (first.former != NULL)
		pfree(first.former);
	memset(&first, 0, sizeof(first));
}
