/*-------------------------------------------------------------------------
 *
 * db_settings.c
 *	  Settings that we store with ALTER DATABASE, and how running sessions pick them up.
 *
 * The server applies such settings only when a session starts.  But create_group() runs beside an
 * application whose sessions must be able to write as soon as the tables are replicated, and peers
 * come and go during a session.  So we announce our changes with a relcache invalidation of
 * pg_db_role_setting.  It is transactional, and arrives no later than a lock on a table that the
 * same transaction has changed.
 *
 * converge.create_group() and its relatives store converge.accept_peers, so that setting tells a
 * database which they manage from one that was configured manually, which has none.  The sessions
 * of the latter follow only converge.peers, the nodes to connect to, and converge.group_id.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_db_role_setting.h"
#include "catalog/pg_type.h"
#include "commands/dbcommands.h"
#include "node/backend/arming.h"
#include "node/backend/relcache_watch.h"
#include "node/guc.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "storage/lmgr.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* Has an announcement arrived that this session has not followed yet? */
static bool announced = false;

/* Note an announcement.  This is a relcache callback; a reset of all caches may hide one. */
static void
notice_announcement(Datum arg, Oid relid)
{
	if (relid != DbRoleSettingRelationId && OidIsValid(relid))
		return;
	announced = true;
	cvg_arm_lastingly(CVG_ON_SETTINGS);
}

void
cvg_db_settings_init(void)
{
	cvg_watch_relcache(notice_announcement);
}

List *
cvg_stored_settings(Oid database, Oid role, const char *prefix)
{
	Relation	rel = table_open(DbRoleSettingRelationId, AccessShareLock);
	List	   *settings = NIL;
	ScanKeyData keys[2];
	SysScanDesc scan;
	HeapTuple	tuple;
	Datum		array = (Datum) 0;
	bool		isnull = true;
	Datum	   *items;
	int			nitems = 0;

	ScanKeyInit(&keys[0], Anum_pg_db_role_setting_setdatabase, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(database));
	ScanKeyInit(&keys[1], Anum_pg_db_role_setting_setrole, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(role));
	scan = systable_beginscan(rel, DbRoleSettingDatidRolidIndexId, true, NULL, 2, keys);
	tuple = systable_getnext(scan);
	if (HeapTupleIsValid(tuple))
		array = heap_getattr(tuple, Anum_pg_db_role_setting_setconfig, RelationGetDescr(rel),
							 &isnull);
	if (!isnull)
		deconstruct_array(DatumGetArrayTypeP(array), TEXTOID, -1, false, TYPALIGN_INT,
						  &items, NULL, &nitems);
	for (int i = 0; i < nitems; i++)
	{
		char	   *name = TextDatumGetCString(items[i]);
		char	   *value = strchr(name, '=');

		if (value == NULL || pg_strncasecmp(name, prefix, strlen(prefix)) != 0)
			continue;
		*value++ = '\0';
		settings = lappend(settings, makeDefElem(name, (Node *) makeString(value), -1));
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return settings;
}

char *
cvg_db_setting(const char *name)
{
	foreach_node(DefElem, setting, cvg_stored_settings(MyDatabaseId, InvalidOid, ""))
	{
		if (pg_strcasecmp(setting->defname, name) == 0)
			return strVal(setting->arg);
	}
	return NULL;
}

const char *
cvg_latest_setting(const char *name)
{
	GucSource	source = cvg_find_option(name)->source;
	const char *stored = source <= PGC_S_DATABASE ? cvg_db_setting(name) : NULL;

	if (stored != NULL)
		return stored;
	return source == PGC_S_DATABASE ? "" : pstrdup(GetConfigOption(name, false, false));
}

bool
cvg_latest_setting_is_on(const char *name)
{
	bool		on = false;

	return parse_bool(cvg_latest_setting(name), &on) && on;
}

/*
 * Apply a value as if the session had started with it.  Values of the role or the session still
 * win, and an invalid value only causes a warning.
 */
static void
use_setting(const char *name, const char *value)
{
	(void) set_config_option(name, value, PGC_SUSET, PGC_S_DATABASE, GUC_ACTION_SET, true,
							 WARNING, false);
}

bool
cvg_db_settings_lock(bool wait)
{
	if (!wait)
		return ConditionalLockRelationOid(DbRoleSettingRelationId, ShareRowExclusiveLock);
	LockRelationOid(DbRoleSettingRelationId, ShareRowExclusiveLock);
	return true;
}

void
cvg_db_setting_store(const char *name, const char *value)
{
	const char *database = quote_identifier(get_database_name(MyDatabaseId));

	(void) cvg_db_settings_lock(true);
	if (value == NULL)
		(void) cvg_trusted_sql(psprintf("ALTER DATABASE %s RESET %s", database, name), "");
	else
		(void) cvg_trusted_sql(psprintf("ALTER DATABASE %s SET %s = %s", database, name,
										quote_literal_cstr(value)), "");
	CommandCounterIncrement();
}

void
cvg_db_settings_announce(void)
{
	CacheInvalidateRelcacheByRelid(DbRoleSettingRelationId);
}

void
cvg_db_settings_follow(void)
{
	bool		managed;
	bool		renamed = false;

	CVG_ASSERT_ARMED(announced);
	if (likely(!announced) || !OidIsValid(MyDatabaseId) || !IsTransactionState() ||
		IsInParallelMode())
		return;
	announced = false;
	cvg_disarm(CVG_ON_SETTINGS);
	managed = cvg_db_setting("converge.accept_peers") != NULL;
	foreach_node(DefElem, setting, cvg_stored_settings(MyDatabaseId, InvalidOid, "converge."))
	{
		/* join_group() renames a copied node, and the session's caches are about the original */
		if (pg_strcasecmp(setting->defname, "converge.node_name") == 0)
			renamed = managed && cvg_node_name[0] != '\0' &&
				strcmp(cvg_node_name, strVal(setting->arg)) != 0;
		if (managed || pg_strcasecmp(setting->defname, "converge.peers") == 0 ||
			pg_strcasecmp(setting->defname, "converge.group_id") == 0)
			use_setting(setting->defname, strVal(setting->arg));
	}
	if (renamed)
		InvalidateSystemCaches();
}
