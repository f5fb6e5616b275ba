/*-------------------------------------------------------------------------
 *
 * create_group.c
 *	  create_group(): make a database, with the data that it has, the first node of a group.
 *
 * Tables can only be replicated once the manager has given the node an identity, for which the node
 * name must be committed.  All the rest is one transaction.  If that fails, the name is removed
 * again.
 *
 * Writers wait for that transaction, so its work must not grow with the tables.  Rows share the
 * first state of their table, and are not logged (replication/capture/preexisting_rows.c).  Two
 * kinds of tables take longer: one without a key is rewritten, and one from the dump of a node has
 * states to check.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/id_shares.h"
#include "group/members/membership_calls.h"
#include "group/members/own_group.h"
#include "group/setup/setup.h"
#include "node/catalog/db_settings.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/catalog/sql.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "replication/capture/capture.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/table/states.h"
#include "storage/table/user_tables.h"

/* The schemas that the arguments in $1 name, or else all that belong to the application. */
#define SCHEMAS \
	"SELECT n.oid, n.nspname FROM pg_namespace n" \
	" WHERE n.nspname !~ '^pg_' AND n.nspname NOT IN ('information_schema', 'converge')" \
	"   AND CASE WHEN $1::jsonb ? 'schemas' THEN n.nspname IN (" NAMED_SCHEMAS ")" \
	"     ELSE NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_namespace'::regclass" \
	"       AND d.objid = n.oid AND d.deptype = 'e') END"

/* Item x of a list, without white space at its ends, and without the quotes of SQL. */
#define TRIMMED		"btrim(x, E' \\t\\r\\n')"
#define UNQUOTED \
	"CASE WHEN x ~ '^[[:space:]]*(\"([^\"]|\"\")+\"|[[:alpha:]_][[:alnum:]_]*)" \
	"([.](\"([^\"]|\"\")+\"|[[:alpha:]_][[:alnum:]_]*))?[[:space:]]*$'" \
	" THEN array_to_string(parse_ident(x), '.') END"

/* An item means the object that has exactly this name, or else the one that it would in SQL. */
#define SPELLINGS	"ARRAY[x, " TRIMMED ", lower(" TRIMMED "), " UNQUOTED "]"

#define NAMED_SCHEMAS \
	"SELECT coalesce((SELECT nspname::text FROM pg_namespace WHERE nspname = ANY (" SPELLINGS ")" \
	"     ORDER BY nspname <> " TRIMMED " LIMIT 1), x)" \
	" FROM unnest(($1::jsonb ->> 'schemas')::text[]) x"

/* The tables of those schemas, each with the items of "exclude" that name it. */
#define TABLES \
	"SELECT c.oid, s.nspname, c.relname, (SELECT array_agg(x)" \
	"     FROM unnest(($1::jsonb ->> 'exclude')::text[]) x" \
	"     WHERE " SPELLINGS " && ARRAY[c.relname::text," \
	"       s.nspname || '.' || c.relname]::text[] COLLATE \"default\") AS excluded_by" \
	" FROM pg_class c JOIN (" SCHEMAS ") s ON s.oid = c.relnamespace" \
	" WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition"

#define OF_EXTENSIONS \
	"SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e'"

/* Those of the tables that are to be replicated, each with whether it lacks a key. */
#define WANTED_TABLES \
	"SELECT t.oid, NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = t.oid" \
	"     AND (i.indisprimary OR i.indisunique AND i.indimmediate AND i.indpred IS NULL" \
	"       AND i.indkey::int2[] <@ ARRAY(SELECT attnum FROM pg_attribute" \
	"         WHERE attrelid = t.oid AND attnotnull))) AS keyless" \
	" FROM (" TABLES " AND c.relpersistence = 'p') t" \
	" WHERE excluded_by IS NULL AND t.oid NOT IN (" OF_EXTENSIONS ")"

/* Each of those as "t", with itself and its partitions as "m". */
#define WANTED_RELATIONS \
	"(" WANTED_TABLES ") t JOIN pg_class m ON coalesce(pg_partition_root(m.oid), m.oid) = t.oid"

static void
check_names(CvgNewNode *node, const char *args)
{
	foreach_ptr(CvgTextColumn, row,
				cvg_json_rows("SELECT x FROM (" NAMED_SCHEMAS ") named (x) WHERE NOT EXISTS"
							  " (SELECT FROM (" SCHEMAS ") s WHERE s.nspname = x)", args))
		cvg_obstacle(node, "Schema \"%s\" does not exist or is a system schema.",
					 row[0] != NULL ? row[0] : "");
	foreach_ptr(CvgTextColumn, row,
				cvg_json_rows("SELECT x FROM unnest(($1::jsonb ->> 'exclude')::text[]) x"
							  " EXCEPT SELECT unnest(excluded_by) FROM (" TABLES ") t", args))
		cvg_obstacle(node, "Excluded table \"%s\" does not exist.",
					 row[0] != NULL ? row[0] : "");
	foreach_ptr(CvgTextColumn, row,
				cvg_json_rows("SELECT item, string_agg(DISTINCT t.oid::regclass::text, ', ')"
							  " FROM (" TABLES ") t, unnest(excluded_by) item"
							  " GROUP BY 1 HAVING count(DISTINCT t.oid) > 1", args))
		ereport(WARNING,
				(errmsg("name \"%s\" excludes several tables", row[0]),
				 errdetail("These tables stay local: %s.", row[1]),
				 errhint("Call converge.replicate() for those that were not meant.")));
}

/* Note each table that replicate_schema() would refuse. */
static void
check_tables(CvgNewNode *node, const char *args)
{
	List	   *rows = cvg_json_rows("SELECT \"table\", message, concat_ws(' ', detail, hint)"
									 " FROM converge.obstacles(ARRAY(SELECT t.oid::regclass"
									 "   FROM (" TABLES " AND c.relpersistence = 'p') t"
									 "   WHERE excluded_by IS NULL AND NOT EXISTS (SELECT FROM"
									 "     pg_depend d WHERE d.classid = 'pg_class'::regclass"
									 "     AND d.objid = t.oid AND d.deptype = 'e')))"
									 " WHERE refused ORDER BY \"table\"::text", args);

	foreach_ptr(CvgTextColumn, row, rows)
		cvg_obstacle(node, "Table %s: %s. %s%s", row[0], row[1], row[2],
					 row == llast(rows) ?
					 "\nTables can be left out with exclude => '{table,...}'." : "");
}

static void
check_all(CvgNewNode *node, const char *args, int id_shares)
{
	if (cvg_own_state() != CVG_NODE_UNLISTED || cvg_has_members())
		cvg_obstacle(node, "This database is or was node \"%s\" of a group.",
					 cvg_node_name);
	else if (cvg_node_name[0] != '\0' && strcmp(cvg_node_name, node->name) != 0)
		cvg_obstacle(node,
					 "This database already has the node name \"%s\". Use that name, or reset "
					 "converge.node_name.",
					 cvg_node_name);
	if (id_shares < 1 || id_shares > CVG_MAX_ID_SHARES)
		cvg_obstacle(node, "Parameter \"id_shares\" must be between 1 and %d.", CVG_MAX_ID_SHARES);
	check_names(node, args);
	check_tables(node, args);
	cvg_refuse_if_obstacles(node, "create a group");
}

static void
remove_group_id(void)
{
	cvg_step_begin();
	cvg_db_setting_store("converge.group_id", NULL);
	cvg_step_commit();
}

/* Take the name away again, and the note that the manager has made of it. */
static void
remove_name(void)
{
	cvg_step_begin();
	cvg_db_setting_store("converge.node_name", NULL);
	cvg_db_setting_store("converge.node_database", NULL);
	cvg_step_commit();
	remove_group_id();
}

/* The name has come with a dump.  The peers that came with it belong to another group. */
static void
take_over_name(void)
{
	cvg_step_on_failure(remove_name);
	cvg_new_node_set("converge.node_database", "");
	cvg_new_node_set("converge.peers", "");
}

/* Has the table come with the dump of a node? */
static bool
has_states(Oid relid)
{
	return cvg_states_outside(relid, NULL) || cvg_has_state_column(relid);
}

/* Say what will keep writers waiting, while the call can still be canceled without harm. */
static void
announce_rewrites(const char *args)
{
	foreach_ptr(CvgTextColumn, row,
				cvg_json_rows("SELECT t.oid, pg_size_pretty(sum(pg_total_relation_size(m.oid)))"
							  " FROM " WANTED_RELATIONS " WHERE keyless GROUP BY 1"
							  " HAVING sum(pg_relation_size(m.oid)) > 0 ORDER BY 1", args))
	{
		if (!has_states(atooid(row[0])))
			ereport(NOTICE,
					(errmsg("table %s (%s) will be rewritten because it has no key",
							cvg_qualified_name(atooid(row[0])), row[1]),
					 errdetail("Its readers, and the writers of all tables, wait until then."),
					 errhint("To avoid that, cancel this call, and give the table a primary key "
							 "or name it in \"exclude\".")));
	}
}

/*
 * The tables whose rows need not be logged.  States from a dump have dots that a later node may
 * take for known, so a resync would miss their rows.  The tables are locked.
 */
static List *
tables_with_new_rows(const char *args)
{
	List	   *tables = NIL;

	foreach_ptr(CvgTextColumn, row,
				cvg_json_rows("SELECT DISTINCT t.oid FROM " WANTED_RELATIONS
							  " WHERE pg_relation_size(m.oid) > 0", args))
	{
		if (!has_states(atooid(row[0])))
			tables = lappend_oid(tables, atooid(row[0]));
	}
	return tables;
}

/* Take the locks that replicating will need.  A table without a key gets a column. */
static void
lock_relations(const char *args)
{
	List	   *locks = NIL;

	foreach_ptr(CvgTextColumn, row,
				cvg_json_rows("SELECT m.oid, keyless FROM " WANTED_RELATIONS
							  " UNION ALL SELECT q.oid, false FROM pg_class q JOIN (" SCHEMAS ") s"
							  "   ON s.oid = q.relnamespace"
							  " WHERE q.relkind = 'S' AND q.oid NOT IN (" OF_EXTENSIONS ")", args))
	{
		CvgWantedLock *lock = palloc_object(CvgWantedLock);

		lock->relid = atooid(row[0]);
		lock->mode = row[1][0] == 't' ? AccessExclusiveLock : ShareRowExclusiveLock;
		locks = lappend(locks, lock);
	}
	cvg_lock_politely(locks);
}

/* Returns the names of the schemas. */
static char *
replicate_schemas(const char *args)
{
	List	   *rows = cvg_json_rows("SELECT s.nspname, ARRAY(SELECT t.relname FROM (" TABLES ") t"
									 "   WHERE t.nspname = s.nspname AND excluded_by IS NOT NULL)"
									 " FROM (" SCHEMAS ") s ORDER BY 1", args);
	StringInfoData names;

	initStringInfo(&names);
	foreach_ptr(CvgTextColumn, row, rows)
	{
		(void) cvg_trusted_sql("SELECT converge.replicate_schema($1::name, $2::name[], true)",
							   "ss", row[0], row[1]);
		appendStringInfo(&names, "%s%s", names.len > 0 ? ", " : "", row[0]);
	}
	return names.data;
}

void
cvg_create_group(const char *args)
{
	CvgNewNode	node;
	char	   *value;
	int			id_shares;
	char	   *schemas;
	int			ntables;
	bool		all_schemas;

	cvg_step_begin();
	node = cvg_new_node(args);
	cvg_check_exchange(&node);
	value = cvg_json_get(args, "id_shares");
	id_shares = value != NULL ? atoi(value) : 0;
	all_schemas = cvg_json_get(args, "schemas") == NULL;
	check_all(&node, args, id_shares);
	announce_rewrites(args);

	/* no later than the name: the nodes of a former group may be trying to connect */
	cvg_step_on_failure(remove_group_id);
	cvg_new_node_set("converge.group_id", cvg_group_id_draw());
	if (cvg_name_is_dumped())
		take_over_name();
	else if (cvg_node_name[0] == '\0')
	{
		cvg_step_on_failure(remove_name);
		cvg_new_node_set("converge.node_name", node.name);
	}
	cvg_step_commit();

	cvg_step_begin();
	cvg_await_members(cvg_db());
	lock_relations(args);
	(void) cvg_trusted_sql("SELECT converge.grant_peer($1::name)", "s", node.role);
	if (cvg_own_numbers().number == 0)
		(void) cvg_trusted_sql("SELECT converge.own_sequences(1, $1)", "i", id_shares);
	cvg_worker_set("converge.default_state", "outside");
	/* this decides whether the tables of migration tools are replicated */
	cvg_worker_set("converge.replicate_ddl", node.ddl ? "on" : "off");
	cvg_leave_rows_unlogged(tables_with_new_rows(args));
	schemas = replicate_schemas(args);
	cvg_leave_rows_unlogged(NIL);
	cvg_worker_set("converge.replicate_ddl", "off");
	ntables = (int) cvg_trusted_sql("SELECT FROM converge.tables", "");

	/* last, because it locks the settings of all databases */
	cvg_db_setting_store("converge.default_state", "outside");
	cvg_db_setting_store("converge.new_schemas", all_schemas ? "replicated" : "local");
	cvg_new_node_configure(&node);
	cvg_own_state_write(node.name, CVG_NODE_ACTIVE);
	cvg_step_commit();
	cvg_step_on_failure(NULL);

	cvg_step_begin();
	cvg_try_own_address(node.name, node.conninfo);
	if (node.ddl)
		cvg_warn_of_superusers(NULL);
	cvg_step_commit();

	ereport(NOTICE,
			(errmsg_plural("created a group with node \"%s\" and %d replicated table",
						   "created a group with node \"%s\" and %d replicated tables",
						   ntables, node.name, ntables),
			 schemas[0] != '\0' ?
			 errdetail(all_schemas ? "New tables are replicated in new schemas, and in these: %s." :
					   "New tables are replicated in these schemas: %s.", schemas) : 0,
			 errhint("Add nodes with converge.join_group(). Run SELECT * "
					 "FROM converge.advise() to see which writes can conflict.")));
}

CVG_FUNCTION(create_group)
{
	cvg_group_run(fcinfo, CVG_TASK_CREATE);
	PG_RETURN_VOID();
}
