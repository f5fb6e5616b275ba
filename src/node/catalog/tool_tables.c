/*-------------------------------------------------------------------------
 *
 * tool_tables.c
 *	  Recognizing the tables of migration tools; see tool_tables.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_type.h"
#include "common/string.h"
#include "node/catalog/tool_tables.h"
#include "node/sql/sql.h"
#include "parser/scansup.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/*
 * The tables of known migration tools.  A name that an application might also use matches only if
 * the table has a column that is typical of the tool.
 */
static const struct
{
	const char *table;
	const char *column;
	bool		lacks_versions; /* it has only a lock, a log or settings */
	Oid			type;			/* of the column, if its name is too common as well */
}			migration_tables[] =
{
	{"__diesel_schema_migrations", NULL},
	{"__drizzle_migrations", NULL},
	{"__efmigrationshistory", NULL},
	{"__migrationhistory", NULL},
	{"_prisma_migrations", NULL},
	{"_sqlx_migrations", NULL},
	{"_yoyo_log", NULL, true},
	{"_yoyo_migration", NULL},
	{"_yoyo_version", NULL},
	{"aerich", NULL},
	{"alembic_version", NULL},
	{"applied_schema_deltas", NULL},
	{"ar_internal_metadata", NULL, true},
	{"atlas_schema_revisions", NULL},
	{"bun_migration_locks", NULL, true},
	{"bun_migrations", NULL},
	{"databasechangelog", NULL},	/* Liquibase */
	{"databasechangeloglock", NULL, true},
	{"db_migrations", NULL},
	{"dbversion", "mandatory"},	/* Zabbix */
	{"directus_migrations", NULL},
	{"django_migrations", NULL},
	{"doctrine_migration_versions", NULL},
	{"flyway_schema_history", NULL},
	{"goose_db_version", NULL},
	{"kysely_migration", NULL},
	{"kysely_migration_lock", NULL, true},
	{"knex_migrations", NULL},
	{"knex_migrations_lock", NULL, true},
	{"migrate_version", "repository_id"},	/* SQLAlchemy Migrate */
	{"migratehistory", "migrated_at"},	/* Peewee */
	{"migration_log", "migration_id"},	/* Grafana */
	{"migration_versions", "executed_at"},	/* Doctrine */
	{"migrations", "batch"},	/* Laravel */
	{"migrations", "breaking"},	/* graphile-worker */
	{"migrations", "currentversion"},	/* Ghost */
	{"migrations", "executed_at"},
	{"migrations", "migration"},
	{"migrations", "timestamp", false, INT8OID},	/* TypeORM */
	{"migrations_lock", "locked", true},
	{"mikro_orm_migrations", NULL},
	{"payload_migrations", NULL},
	{"pgmigrations", NULL},
	{"phinxlog", NULL},
	{"play_evolutions", NULL},
	{"refinery_schema_history", NULL},
	{"schema_info", "version"},	/* Sequel */
	{"schema_migrations", NULL},	/* Rails, dbmate, golang-migrate */
	{"schema_version", "installed_rank"},	/* Flyway */
	{"schema_version", "upgraded"},	/* Matrix Synapse */
	{"schemaversions", "scriptname"},	/* DbUp */
	{"seaql_migrations", NULL},
	{"sequelizemeta", NULL},
	{"south_migrationhistory", NULL},
	{"strapi_database_schema", NULL},
	{"strapi_migrations", NULL},
	{"strapi_migrations_internal", NULL},
	{"updatelog", "ul_key"},	/* MediaWiki */
	{"version", "cron_on"},	/* pg-boss */
	{"version", "maintained_on"},
	{"versioninfo", "appliedon"}	/* FluentMigrator */
};

/* Does a table have a column of this name, ignoring case, and of this type if one is given? */
static bool
has_column(Oid relid, const char *column, Oid type)
{
	Relation	rel = table_open(relid, AccessShareLock);
	bool		found = false;

	for (int i = 0; i < RelationGetNumberOfAttributes(rel) && !found; i++)
	{
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(rel), i);

		found = !att->attisdropped && pg_strcasecmp(NameStr(att->attname), column) == 0 &&
			(!OidIsValid(type) || att->atttypid == type);
	}
	table_close(rel, AccessShareLock);
	return found;
}

/* Return the index of a table in migration_tables, or -1. */
static int
find_table(Oid relid)
{
	const char *name = get_rel_name(relid);

	for (int i = 0; name != NULL && i < lengthof(migration_tables); i++)
	{
		if (pg_strcasecmp(name, migration_tables[i].table) == 0 &&
			(migration_tables[i].column == NULL ||
			 has_column(relid, migration_tables[i].column, migration_tables[i].type)))
			return i;
	}
	return -1;
}

bool
cvg_is_migration_table(Oid relid)
{
	return find_table(relid) >= 0;
}

bool
cvg_is_version_table(Oid relid)
{
	int			i = find_table(relid);

	return i >= 0 && !migration_tables[i].lacks_versions;
}

bool
cvg_is_version_column(Oid relid, const char *column)
{
	char	   *name = downcase_identifier(column, strlen(column), false, false);
	Oid			type = get_atttype(relid, get_attnum(relid, column));

	/* some tools keep their times as numbers or text */
	return type != TIMESTAMPOID && type != TIMESTAMPTZOID && type != DATEOID &&
		strstr(name, "lock") == NULL && !pg_str_endswith(name, "_at") &&
		!pg_str_endswith(name, "_on");
}

List *
cvg_version_tables_in(Oid schema)
{
	StringInfoData names;
	List	   *tables = NIL;

	/* pg_class has no index by schema, and the names may be in any case */
	initStringInfo(&names);
	for (int i = 0; i < lengthof(migration_tables); i++)
		appendStringInfo(&names, "%s%s", i > 0 ? "," : "{", migration_tables[i].table);
	appendStringInfoChar(&names, '}');
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT c.oid FROM pg_depend d JOIN pg_class c ON c.oid = d.objid"
								 " WHERE d.refclassid = 'pg_namespace'::regclass"
								 "   AND d.refobjid = $1 AND d.classid = 'pg_class'::regclass"
								 "   AND c.relkind IN ('r', 'p')"
								 "   AND lower(c.relname) = ANY ($2::text[])",
								 "os", schema, names.data))
	{
		if (cvg_is_version_table(atooid(row[0])))
			tables = lappend_oid(tables, atooid(row[0]));
	}
	return tables;
}
