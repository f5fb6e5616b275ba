/*-------------------------------------------------------------------------
 *
 * node_name.c
 *	  Noticing that converge.node_name came with a dump of another database.
 *
 * pg_dump --create copies the settings of the database, so the copy would act as the original
 * node, and connect to its peers as soon as the extension is there.  The node therefore records in
 * another setting which database the name belongs to.  Copies of the files include the row of
 * converge.node, and identity.c deals with those.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xlog.h"
#include "catalog/meta.h"
#include "catalog/node.h"
#include "catalog/pg_db_role_setting.h"
#include "catalog/sql.h"
#include "commands/dbcommands.h"
#include "guc.h"
#include "log/node_name.h"
#include "miscadmin.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"

/* The name, and where it is in use. */
static char *
name_here(void)
{
	return psprintf("%s " UINT64_FORMAT " %u", cvg_node_name, GetSystemIdentifier(), MyDatabaseId);
}

bool
cvg_name_is_dumped(void)
{
	size_t		len = strlen(cvg_node_name);

	return len > 0 && strncmp(cvg_node_database, cvg_node_name, len) == 0 &&
		cvg_node_database[len] == ' ' && strcmp(cvg_node_database, name_here()) != 0 &&
		cvg_extension_exists() && !cvg_node_exists();
}

const char *
cvg_name_dumped_detail(void)
{
	return psprintf("This database is a copy of node \"%s\", made with pg_dump, and takes no part.", cvg_node_name);
}

const char *
cvg_name_dumped_hint(void)
{
	return "If it goes on in place of that node, as after an upgrade by dump and restore, see \"A new major version\" in the manual. "
		"Otherwise set converge.node_name to a name of its own.";
}

/*
 * The lock keeps others from changing the settings of the database at the same time,
 * which would be an error for one of us.
 */
bool
cvg_name_note(void)
{
	bool		done = strcmp(cvg_node_database, name_here()) == 0;

	if (done)
		return true;
	cvg_sql_begin();
	if (ConditionalLockRelationOid(DbRoleSettingRelationId, ShareRowExclusiveLock))
	{
		cvg_sql(psprintf("ALTER DATABASE %s SET converge.node_database = %s",
						 quote_identifier(get_database_name(MyDatabaseId)),
						 quote_literal_cstr(name_here())), "");
		done = true;
	}
	cvg_sql_end();
	return done;
}
