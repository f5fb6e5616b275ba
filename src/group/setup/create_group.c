/*-------------------------------------------------------------------------
 *
 * create_group.c
 *	  create_group(): make a database, with the data that it has, the first node of a group.
 *
 * The setup worker runs cvg_create_group() (runner.c).  Tables can only be replicated once the
 * manager has given the node an identity, for which the node name must be committed.  In a small
 * database all the rest is one transaction.  If that fails, the name is removed again.
 *
 * Writers wait for a transaction of ours, so its work must not grow with the tables.  Existing rows
 * share one initial row state, and are not written to the change log
 * (replication/capture/preexisting_rows.c).  Two kinds of tables take longer: one without a key is
 * rewritten, and one from the dump of a node has states to check.
 *
 * Nor must it grow with their number.  So a larger database is done in *parts*, each a transaction
 * that locks only its own tables or sequences.  No write is missed in between: there is no other
 * node yet, and those that come later get a table's rows as they are when its part commits.  Once a
 * part has committed, a failure leaves it in place, and the next call goes on from there.  Only the
 * last transaction lets other nodes join.
 *
 * "Unlogged" rows are existing rows that are left out of the change log; this is not about WAL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/members/id_shares.h"
#include "group/members/chosen_tables.h"
#include "group/members/dumped_horizons.h"
#include "group/setup/dump_tombstones.h"
#include "group/members/membership_calls.h"
#include "group/members/own_group.h"
#include "group/setup/restored_guards.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/catalog/commands.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/restored_chain.h"
#include "node/catalog/roster.h"
#include "node/catalog/schema_rules.h"
#include "node/catalog/tool_tables.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/lead.h"
#include "node/sql/db_settings.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "schema/ids/ids.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/subscribers.h"
#include "schema/send/send_call.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/state/states.h"
#include "storage/table/guarantees.h"
#include "utils/inval.h"
#include "utils/memutils.h"

/* The most tables, partitions or sequences of a part.  Each takes a few milliseconds. */
#define PART_SIZE			100

/* The server's caches would keep every table, so they are emptied after this many parts. */
#define PARTS_IN_CACHE		10

/* The tables that are to be replicated, each with whether it lacks a key. */
#define WANTED_TABLES \
	"SELECT t.oid, NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = t.oid" \
	"     AND i.indisunique AND i.indimmediate AND NOT i.indisexclusion AND i.indpred IS NULL" \
	"       AND i.indkey::int2[] <@ ARRAY(SELECT attnum FROM pg_attribute a" \
	"         WHERE attrelid = t.oid AND attgenerated = '' AND " CVG_SQL_HAS_NO_NULLS("a") "))" \
	"   AS keyless" \
	FROM_WANTED_TABLES

/* Each of those as "t", with itself and its partitions as "m". */
#define WANTED_RELATIONS \
	"(" WANTED_TABLES ") t JOIN pg_class m ON coalesce(pg_partition_root(m.oid), m.oid) = t.oid"

/* A table that is to be replicated. */
typedef struct Table
{
	Oid			relid;
	List	   *tree;			/* itself and its partitions, when the call began */
	bool		keyless;
	bool		is_prepared;	/* too many partitions for a part: see prepare_partitions() */
} Table;

/* The state of the call.  The worker serves only one. */
static struct
{
	CvgNewNode	node;
	CvgShareRange range;		/* the sequence offsets that the group may use */
	bool		in_parts;		/* the database is too large for one transaction */
	int			parts_done;
}			founding;

/* ----------------------------------------------------------------
 *		Before anything is changed
 * ----------------------------------------------------------------
 */

/* Return the arguments, with the tables that were local in a restored dump under "exclude". */
static const char *
exclude_dumped_local_tables(const char *args)
{
	char	   *local = cvg_restored_local_tables();

	if (strcmp(local, "{}") == 0)
		return args;
	return cvg_trusted_text("SELECT $1::jsonb || jsonb_strip_nulls(jsonb_build_object('exclude',"
							"   (($1::jsonb ->> 'exclude')::text[] ||"
							"    array_agg(name COLLATE \"default\"))::text))"
							" FROM (" TABLES ") t, concat(nspname, '.', relname) name"
							" WHERE name = ANY ($2::text[]) AND excluded_by IS NULL", "ss", args,
							local);
}

/* Return the tables (Table *) that are still to be replicated.  Those without a key come first. */
static List *
find_tables(const char *args)
{
	List	   *tables = NIL;

	foreach_ptr(CvgColumnText, row, cvg_json_rows(WANTED_TABLES " ORDER BY 2 DESC, 1", args))
	{
		Table	   *table = palloc_object(Table);

		*table = (Table) {atooid(row[0]), cvg_table_tree(atooid(row[0]), NoLock), row[1][0] == 't'};
		table->is_prepared = list_length(table->tree) > PART_SIZE && cvg_can_prepare(table->tree);
		if (!cvg_registration_find(table->relid, NULL) &&
			(founding.node.ddl || !cvg_is_migration_table(table->relid)))
			tables = lappend(tables, table);
	}
	return tables;
}

/* Return the OIDs of the application's sequences in the chosen schemas. */
static List *
find_sequences(const char *args)
{
	List	   *sequences = NIL;

	foreach_ptr(CvgColumnText, row, cvg_json_rows(SEQUENCES, args))
		sequences = lappend_oid(sequences, atooid(row[0]));
	return sequences;
}

/* Return the number of tables and partitions in a list of Table. */
static int
count_relations(List *tables)
{
	int			n = 0;

	foreach_ptr(Table, table, tables)
		n += list_length(table->tree);
	return n;
}

/*
 * Add an obstacle if the table with the most partitions needs more locks than the server has room
 * for.  A table and its partitions are locked together.
 */
static void
check_lock_space(CvgNewNode *node, List *tables)
{
	int64		needed = 0;

	foreach_ptr(Table, table, tables)
		needed = Max(needed,
					 list_length(table->tree) * (table->is_prepared ? 1 : CVG_LOCKS_PER_TABLE));
	cvg_check_lock_space(node, needed);
}

/*
 * Add an obstacle for each item of "schemas" or "exclude" that names nothing, and warn of an item
 * that excludes several tables.  converge.auto_join may exclude tables that do not exist yet.
 */
static void
check_names(CvgNewNode *node, const char *args)
{
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT x FROM (" NAMED_SCHEMAS ") named (x) WHERE NOT EXISTS"
							  " (SELECT FROM (" SCHEMAS ") s WHERE s.nspname = x)", args))
		cvg_obstacle(node, "Schema \"%s\" does not exist or is a system schema.",
					 row[0] != NULL ? row[0] : "");
	foreach_ptr(CvgColumnText, row, cvg_json_rows(UNMATCHED_ITEMS, args))
	{
		if (row[0] != NULL && cvg_argument_is_true(args, "exclude_future"))
			ereport(LOG, (errmsg("pg_converge: excluded table \"%s\" does not exist yet", row[0])));
		else
			cvg_obstacle(node, "Excluded table \"%s\" does not exist.",
						 row[0] != NULL ? row[0] : "");
	}
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT item, string_agg(DISTINCT t.oid::regclass::text, ', ')"
							  " FROM (" TABLES ") t, unnest(excluded_by) item"
							  " GROUP BY 1 HAVING count(DISTINCT t.oid) > 1", args))
		ereport(WARNING,
				(errmsg("name \"%s\" excludes several tables", row[0]),
				 errdetail("These tables stay local: %s.", row[1]),
				 errhint("Call converge.replicate() for those that were not meant.")));
}

List *
cvg_unmet_names(const char *args)
{
	List	   *phrases = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT format('option exclude has no effect: table %s is "
							  "replicated', t.oid::regclass) FROM (" TABLES ") t, converge.tables r"
							  " WHERE excluded_by IS NOT NULL AND r.\"table\" = t.oid"
							  " UNION SELECT format('option exclude has no effect yet: there is "
							  "no table \"%s\"', x) FROM (" UNMATCHED_ITEMS ") u"
							  " UNION SELECT format('option schemas has no effect: schema %s has "
							  "replicated tables', c.relnamespace::regnamespace)"
							  " FROM converge.tables r JOIN pg_class c ON c.oid = r.\"table\""
							  " WHERE $1::jsonb ? 'schemas'"
							  "   AND c.relnamespace <> 'converge'::regnamespace"
							  "   AND c.relnamespace NOT IN (SELECT oid FROM (" SCHEMAS ") s)",
							  args))
		phrases = lappend(phrases, row[0]);
	return phrases;
}

/* Add an obstacle for each table that replicate_schema() would refuse. */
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

	foreach_ptr(CvgColumnText, row, rows)
		cvg_obstacle(node, "Table %s: %s. %s%s", row[0], row[1], row[2],
					 row == llast(rows) ?
					 "\nTables can be left out with exclude => '{table,...}'." : "");
}

/* Add an obstacle for each subscription that could no longer write to these tables (Table *). */
static void
check_subscriptions(CvgNewNode *node, List *tables, bool keyless)
{
	List	   *relids = NIL;

	foreach_ptr(Table, table, tables)
	{
		if (table->keyless == keyless)
			relids = lappend_oid(relids, table->relid);
	}
	foreach_ptr(CvgUnfitSubscription, unfit,
				cvg_unfit_subscriptions(relids, keyless ? CVG_SUBSCRIBED_SOON_KEYLESS :
										CVG_SUBSCRIBED_SOON, NULL))
		cvg_obstacle(node, "Subscription \"%s\" could not write to table %s. %s %s", unfit->name,
					 cvg_qualified_name(unfit->relid), unfit->detail, unfit->hint);
}

/*
 * Add an obstacle unless the node can have a sequence offset in the range.  It keeps one that it
 * has.
 */
static void
check_range(CvgNewNode *node, int id_shares)
{
	CvgOwnNumbers own = cvg_own_numbers();
	char	   *range = cvg_share_range_to_text(founding.range);

	if (own.number == 0 && founding.range.last > id_shares)
		cvg_obstacle(node,
					 "The range %s in converge.id_share_range goes beyond the %d sequence offsets. "
					 "Pass a larger \"id_shares\", the same for all groups.", range, id_shares);
	else if (own.number != 0 &&
			 (!cvg_share_range_has(founding.range, own.number) || founding.range.last > own.total))
		cvg_obstacle(node,
					 "This database has sequence offset %d of %d, "
					 "which does not fit the range %s in converge.id_share_range. "
					 "Call converge.own_sequences() first.",
					 own.number, own.total, range);
}

/* Check the arguments and the database, and raise one error that lists all obstacles, if any. */
static void
check_all(CvgNewNode *node, const char *args, int id_shares, List *tables)
{
	/* unlisted: not in converge.roster, so manually configured or no node at all */
	if (cvg_own_state() != CVG_NODE_UNLISTED || cvg_has_members())
		cvg_obstacle(node, "This database is or was node \"%s\" of a group.%s", cvg_node_name,
					 cvg_own_state() != CVG_NODE_UNLISTED ? "" :
					 " If it was configured manually, call converge.form_group() instead.");
	else if (cvg_node_name[0] != '\0' && strcmp(cvg_node_name, node->name) != 0)
		cvg_obstacle(node,
					 "This database already has the node name \"%s\". Use that name, or reset "
					 "converge.node_name.",
					 cvg_node_name);
	if (id_shares < 1 || id_shares > CVG_MAX_ID_SHARES)
		cvg_obstacle(node, "Parameter \"id_shares\" must be between 1 and %d.", CVG_MAX_ID_SHARES);
	check_range(node, id_shares);
	check_names(node, args);
	check_lock_space(node, tables);
	check_tables(node, args);
	check_subscriptions(node, tables, true);
	check_subscriptions(node, tables, false);
	cvg_refuse_if_obstacles(node, "create a group");
}

/* Remove converge.group_id after a failure, in a transaction of its own. */
static void
remove_group_id(void)
{
	cvg_step_begin();
	cvg_db_setting_store("converge.group_id", NULL);
	cvg_step_commit();
}

/* Remove the node name, the manager's record of its database, and the group id after a failure. */
static void
remove_name(void)
{
	cvg_step_begin();
	cvg_db_setting_store("converge.node_name", NULL);
	cvg_db_setting_store("converge.node_database", NULL);
	cvg_step_commit();
	remove_group_id();
}

/* Adopt a node name that has come with a dump, and drop the peers of the dump's group. */
static void
take_over_name(void)
{
	cvg_step_on_failure(remove_name);
	cvg_new_node_set("converge.node_database", "");
	cvg_new_node_set("converge.peers", "");
}

/* Does a table already have row states, because it has come with the dump of a node? */
static bool
has_states(Oid relid)
{
	return cvg_states_outside(relid, NULL) || cvg_has_state_column(relid);
}

/*
 * Tell the user what will keep writers waiting, while the call can still be canceled without harm.
 */
static void
announce_work(const char *args, int nrelations)
{
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT t.oid, pg_size_pretty(sum(pg_total_relation_size(m.oid)))"
							  " FROM " WANTED_RELATIONS " WHERE keyless GROUP BY 1"
							  " HAVING sum(pg_relation_size(m.oid)) > 0 ORDER BY 1", args))
	{
		if (!has_states(atooid(row[0])))
			ereport(NOTICE,
					(errmsg("table %s (%s) will be rewritten because it has no key",
							cvg_qualified_name(atooid(row[0])), row[1]),
					 founding.in_parts ? errdetail("Its readers and writers wait until then.") :
					 errdetail("Its readers, and the writers of all tables, wait until then."),
					 errhint("To avoid that, cancel this call, and give the table a primary key "
							 "or name it in \"exclude\".")));
	}
	if (founding.in_parts)
		ereport(NOTICE,
				(errmsg("replicating %d tables, partitions and sequences, %d at a time",
						nrelations, PART_SIZE),
				 errdetail("If the call fails or is canceled, those that are done stay replicated, "
						   "and no node can join."),
				 errhint("In that case, call it again.")));
}

/* ----------------------------------------------------------------
 *		Parts
 * ----------------------------------------------------------------
 */

/* Commit the current part and begin the next, if the database is done in parts. */
static void
end_part(void)
{
	Assert(IsTransactionState());
	if (!founding.in_parts)
		return;

	/* sessions that began before the call need the name as soon as they meet a replicated table */
	if (founding.parts_done == 0)
	{
		cvg_new_node_set("converge.accept_peers", founding.node.accept_peers);
		cvg_db_settings_announce();
	}
	cvg_step_commit();
	cvg_step_on_failure(NULL);
	cvg_step_begin();
	if (++founding.parts_done % PARTS_IN_CACHE == 0)
		InvalidateSystemCaches();
}

/*
 * Append the locks for replicating these tables to a list.  A table without a key gets a new
 * column, and so needs an exclusive lock.
 */
static List *
want_tables(List *locks, List *tables)
{
	foreach_ptr(Table, table, tables)
		locks = cvg_want_locks(locks, table->tree,
							   table->keyless ? AccessExclusiveLock : ShareRowExclusiveLock);
	return locks;
}

/* Is a locked table still there, and not replicated? */
static bool
is_still_wanted(Oid relid)
{
	return get_rel_name(relid) != NULL && !get_rel_relispartition(relid) &&
		!cvg_registration_find(relid, NULL);
}

/*
 * May a locked table have rows, and can they stay out of the change log?  Rows from the dump of a
 * node cannot: their states name writes that a later node may take for known, so a resync would
 * miss them.
 */
static bool
has_new_rows(Oid relid)
{
	bool		has_pages = false;

	cvg_foreach_leaf(rel, cvg_table_tree(relid, ShareRowExclusiveLock), NoLock)
		has_pages |= RelationGetNumberOfBlocks(rel) > 0;
	return has_pages && !has_states(relid);
}

/* Error context callback: name the table that is being replicated. */
static void
table_error_context(void *name)
{
	errcontext("replicating table \"%s\"", (char *) name);
}

/* Replicate some tables (Table *) as one part. */
static void
replicate_part(List *tables)
{
	List	   *relids = NIL;
	List	   *unlogged = NIL;
	CvgPasts   *pasts;

	MemoryContextSwitchTo(TopTransactionContext);
	cvg_lock_politely(want_tables(NIL, tables));
	foreach_ptr(Table, table, tables)
	{
		if (!is_still_wanted(table->relid))
			continue;
		relids = lappend_oid(relids, table->relid);
		if (has_new_rows(table->relid))
			unlogged = lappend_oid(unlogged, table->relid);
	}
	cvg_report_obstacles(relids, NULL, CVG_STATES_OUTSIDE);

	/* the earlier names and columns that peers, if there are any, know of these tables */
	pasts = cvg_past_ask(relids);
	cvg_leave_rows_unlogged(unlogged);
	foreach_oid(relid, relids)
	{
		ErrorContextCallback callback = {error_context_stack, table_error_context,
		get_rel_name(relid)};

		error_context_stack = &callback;
		(void) cvg_replicate_table(relid, pasts, false);
		error_context_stack = callback.previous;
	}
	cvg_leave_rows_unlogged(NIL);
	MemoryContextSwitchTo(TopMemoryContext);
	end_part();
}

/* Give a table and its partitions their triggers, in parts. */
static void
prepare_partitions(const Table *table)
{
	Assert(table->is_prepared && founding.in_parts);
	for (int first = 0; first < list_length(table->tree); first += PART_SIZE)
	{
		List	   *members = NIL;

		MemoryContextSwitchTo(TopTransactionContext);
		for (int i = first; i < Min(first + PART_SIZE, list_length(table->tree)); i++)
			members = lappend_oid(members, list_nth_oid(table->tree, i));
		cvg_lock_politely(cvg_want_locks(NIL, members, ShareRowExclusiveLock));
		foreach_oid(member, members)
			cvg_prepare_member(table->relid, member);
		end_part();
	}
}

/*
 * Replicate a table with many partitions.  Its writers go on during the work.  They are locked out
 * only for the commit, so that none of them is in the middle of a transaction then.
 */
static void
replicate_partitioned(Table *table)
{
	List	   *tree;

	prepare_partitions(table);
	cvg_lock_politely(cvg_want_locks(NIL, table->tree, ShareUpdateExclusiveLock));
	tree = table->tree = cvg_table_tree(table->relid, ShareUpdateExclusiveLock);
	if (!is_still_wanted(table->relid) || !cvg_can_prepare(tree))
	{
		replicate_part(list_make1(table));
		return;
	}
	MemoryContextSwitchTo(TopTransactionContext);
	foreach_oid(member, tree)
		cvg_prepare_member(table->relid, member);	/* it may be new */
	cvg_leave_rows_unlogged(list_make1_oid(table->relid));
	cvg_replicate_prepared(tree);
	cvg_leave_rows_unlogged(NIL);
	cvg_lock_politely(cvg_want_locks(NIL, tree, ShareRowExclusiveLock));
	end_part();
}

/* May replicating a table take long, because its rows are read or it has many partitions? */
static bool
may_take_long(const Table *table)
{
	return table->keyless || list_length(table->tree) > PART_SIZE || has_states(table->relid);
}

/*
 * Replicate a list of Table, in parts of up to PART_SIZE relations.  A table that may take long is
 * a part by itself, so that it keeps no other table locked.
 */
static void
replicate_tables(List *tables)
{
	List	   *part = NIL;

	foreach_ptr(Table, table, tables)
	{
		if (table->is_prepared)
			replicate_partitioned(table);
		else if (founding.in_parts && may_take_long(table))
			replicate_part(list_make1(table));
		else
		{
			if (part != NIL && count_relations(part) + list_length(table->tree) > PART_SIZE)
			{
				replicate_part(part);
				part = NIL;
			}
			part = lappend(part, table);
		}
	}
	if (part != NIL)
		replicate_part(part);
}

/* Begin a part for these sequences (OIDs), and lock them.  A callback of cvg_ids_found_group(). */
static void
begin_sequences(List *sequences)
{
	end_part();
	cvg_lock_politely(cvg_want_locks(NIL, sequences, ShareRowExclusiveLock));
}

/* ----------------------------------------------------------------
 *		The call
 * ----------------------------------------------------------------
 */

/* Follow up on these tables (Table *) with the advice and the choices of converge.replicate(). */
static void
give_advice(List *tables)
{
	List	   *relids = NIL;

	foreach_ptr(Table, table, tables)
	{
		if (cvg_registration_find(table->relid, NULL))
			relids = lappend_oid(relids, table->relid);
	}
	if (relids == NIL)
		return;
	cvg_advise_rows(relids);
	cvg_pass_on_subscriptions(relids);
	cvg_warn_of_subscriptions(relids);
	cvg_advise_tables(relids);
}

/*
 * Have future tables replicated, and those that were created during the call.  Returns the names
 * of the schemas.
 */
static char *
replicate_schemas(const char *args)
{
	List	   *rows = cvg_json_rows("SELECT nspname, coalesce(e.names, '{}') FROM (" SCHEMAS ") s"
									 " LEFT JOIN (SELECT nspname, array_agg(relname) AS names"
									 "   FROM (" EXCLUDED_NAMES ") t"
									 "   GROUP BY 1) e USING (nspname) ORDER BY 1", args);
	StringInfoData names;

	/* this decides whether the tables of migration tools are replicated */
	cvg_worker_set("converge.replicate_ddl", founding.node.ddl ? "on" : "off");
	initStringInfo(&names);
	foreach_ptr(CvgColumnText, row, rows)
	{
		(void) cvg_trusted_sql("SELECT converge.replicate_schema($1::name, $2::name[], true)",
							   "ss", row[0], row[1]);
		appendStringInfo(&names, "%s%s", names.len > 0 ? ", " : "", row[0]);
	}
	cvg_worker_set("converge.replicate_ddl", "off");
	return names.data;
}

/*
 * Store a new group id and, unless the database has one, the node name.  Both are removed on
 * failure.
 */
static void
take_name(void)
{
	/* no later than the name: the nodes of a former group may be trying to connect */
	cvg_step_on_failure(remove_group_id);
	cvg_new_node_set("converge.group_id", cvg_group_id_generate());
	if (cvg_name_is_dumped())
		take_over_name();
	else if (cvg_node_name[0] == '\0')
	{
		cvg_step_on_failure(remove_name);
		cvg_new_node_set("converge.node_name", founding.node.name);
	}
}

/* Make the node one that others can join.  Returns the names of the schemas. */
static char *
open_group(const char *args, bool all_schemas)
{
	char	   *schemas = replicate_schemas(args);

	(void) cvg_trusted_sql("SELECT converge.grant_peer($1::name)", "s", founding.node.role);
	cvg_restored_chain_take_over(cvg_db());
	cvg_commands_adopt_restored();
	cvg_dumped_horizons_adopt();
	cvg_restored_tombstones_adopt();
	cvg_restored_guards_adopt();
	cvg_restored_rules_adopt();
	cvg_lead_calls->found(cvg_db());

	/* last, because it locks the settings of all databases */
	cvg_new_node_activate(&founding.node, all_schemas);
	return schemas;
}

/*
 * Tell the user what was created, after warning of an own address that fails and of superuser
 * owners.
 */
static void
report_group(const char *schemas, bool all_schemas)
{
	const CvgNewNode *node = &founding.node;
	int			ntables = (int) cvg_trusted_sql("SELECT FROM converge.tables", "");

	cvg_try_own_address(node->name, node->conninfo);
	if (node->ddl)
		cvg_warn_of_superusers(NULL);
	if (founding.range.first != 0)
		ereport(NOTICE,
				(errmsg("the group uses sequence offsets %s of %d",
						cvg_share_range_to_text(founding.range), cvg_own_numbers().total)));
	ereport(NOTICE,
			(errmsg_plural("created a group with node \"%s\" and %d replicated table",
						   "created a group with node \"%s\" and %d replicated tables", ntables,
						   node->name, ntables),
			 schemas[0] != '\0' ?
				 errdetail(all_schemas ? "New tables are replicated in all new schemas, and in "
										 "these existing ones: %s." :
										 "New tables are replicated in these schemas: %s.",
						   schemas) :
				 0,
			 errhint("Add nodes with converge.join_group(). Run SELECT * "
					 "FROM converge.advise() to see which writes can conflict.")));
}

void
cvg_create_group(const char *args)
{
	List	   *tables;
	List	   *sequences;
	char	   *value;
	int			id_shares;
	int			nrelations;
	char	   *schemas;
	bool		all_schemas;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_step_begin();
	args = exclude_dumped_local_tables(args);
	founding.node = cvg_new_node(args);
	cvg_check_exchange(&founding.node);
	value = cvg_json_get(args, "id_shares");
	id_shares = cvg_restored_total(value != NULL ? atoi(value) : 0);
	founding.range = cvg_share_range_from_text(cvg_json_get(args, "id_share_range"));
	all_schemas = cvg_json_get(args, "schemas") == NULL;
	tables = find_tables(args);
	sequences = find_sequences(args);
	nrelations = count_relations(tables) + list_length(sequences);
	founding.in_parts = nrelations > PART_SIZE;
	check_all(&founding.node, args, id_shares, tables);
	announce_work(args, nrelations);
	take_name();
	if (founding.range.first != 0 || cvg_share_range().first != 0)
		cvg_share_range_store(founding.range);
	cvg_step_commit();

	cvg_step_begin();
	cvg_await_members(cvg_db());
	cvg_worker_set("converge.default_state", "outside");
	if (!founding.in_parts)
		cvg_lock_politely(cvg_want_locks(want_tables(NIL, tables), sequences,
										 ShareRowExclusiveLock));
	value = cvg_json_get(args, "id_share"); /* only converge.auto_join can ask for one */
	if (value != NULL)
		(void) cvg_trusted_sql("SELECT converge.own_sequences($1, $2)", "ii", atoi(value),
							   id_shares);
	replicate_tables(tables);
	cvg_ids_found_group(id_shares, PART_SIZE, begin_sequences);
	end_part();
	schemas = open_group(args, all_schemas);
	cvg_step_commit();
	cvg_step_on_failure(NULL);

	cvg_step_begin();
	cvg_lead_calls->begin(cvg_db());
	give_advice(tables);
	report_group(schemas, all_schemas);
	cvg_step_commit();
}

/* converge.create_group(): have the setup worker run cvg_create_group(). */
CVG_FUNCTION(create_group)
{
	cvg_group_run(fcinfo, CVG_TASK_CREATE);
	PG_RETURN_VOID();
}
