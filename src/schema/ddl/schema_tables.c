/*-------------------------------------------------------------------------
 *
 * schema_tables.c
 *	  converge.replicate_schema(): replicate the tables of a schema, including future tables.
 *
 * We leave out the tables in which migration tools record their work, or a node would consider
 * itself migrated as soon as another one is.  With converge.replicate_ddl on, it really is migrated
 * then, so these tables are included.  We also leave out the tables of extensions, whose rows come
 * with the extension and differ between its releases.  But a table that a peer already replicates
 * must be replicated here too, or the peer's changes to it could not be applied.
 *
 * converge.replicated_schemas lists the schemas whose future tables are replicated, with the names
 * to exclude; a CvgSchemaNote is a row of that table.  An event trigger (ddl.c) reports each new
 * table and schema to this file.  A table that should be replicated and cannot be is refused.  A
 * new schema is added to the list if converge.new_schemas says so.
 *
 * CVG_DDL_SENDING is suspended inside a replicated command, whose nested commands run on every node
 * anyway.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/relation.h"
#include "access/twophase.h"
#include "catalog/dependency.h"
#include "catalog/namespace.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_type.h"
#include "commands/dbcommands.h"
#include "commands/extension.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "node/catalog/tool_tables.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "parser/scansup.h"
#include "schema/ddl/ddl.h"
#include "schema/replicate/dependents.h"
#include "schema/replicate/large_object_columns.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/replicate/type_strategies.h"
#include "schema/run/run_command.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "storage/lock.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "utils/acl.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/syscache.h"

/* ----------------------------------------------------------------
 *		Tables that are left out
 * ----------------------------------------------------------------
 */

/*
 * Return the table that an excluded name means: the table with exactly this name, or else with the
 * name folded to lower case as in SQL.  InvalidOid if there is neither.
 */
static Oid
excluded_table(const char *name, Oid schema)
{
	Oid			relid = get_relname_relid(name, schema);

	return OidIsValid(relid) ?
		relid :
		get_relname_relid(downcase_truncate_identifier(name, strlen(name), false), schema);
}

/* Does one of the names (char *) in "exclude" mean this table? */
static bool
is_excluded(Oid relid, List *exclude)
{
	foreach_ptr(char, name, exclude)
	{
		if (excluded_table(name, get_rel_namespace(relid)) == relid)
			return true;
	}
	return false;
}

/*
 * Does each node fill this table for itself?  That is so for the table of an extension, and for
 * that of a migration tool unless converge.replicate_ddl sends the migrations to all nodes.
 */
static bool
is_filled_on_each_node(Oid relid)
{
	return OidIsValid(getExtensionOfObject(RelationRelationId, relid)) ||
		(!cvg_replicate_ddl && cvg_is_migration_table(relid));
}

/* Return the elements of a name[] as a list of char *.  ERROR if one is null. */
static List *
names_of_array(ArrayType *array)
{
	List	   *names = NIL;
	Datum	   *elems;
	bool	   *nulls;
	int			n;

	deconstruct_array(array, NAMEOID, NAMEDATALEN, false, TYPALIGN_CHAR, &elems, &nulls, &n);
	for (int i = 0; i < n; i++)
	{
		if (nulls[i])
			ereport(ERROR,
					(errcode(ERRCODE_NULL_VALUE_NOT_ALLOWED),
					 errmsg("parameter \"%s\" must not contain nulls", "exclude")));
		names = lappend(names, pstrdup(NameStr(*DatumGetName(elems[i]))));
	}
	return names;
}

/*
 * Return whether a table is to be left out, and tell the user so unless it was excluded by name.
 * *peers caches the peers' descriptions of themselves between calls, and is NULL at first.
 */
static bool
report_if_left_out(Oid relid, List *exclude, char **peers)
{
	Oid			extension = getExtensionOfObject(RelationRelationId, relid);

	if (is_excluded(relid, exclude))
		return true;
	if (!is_filled_on_each_node(relid))
		return false;
	if (*peers == NULL)
		*peers = cvg_ask_about_peers("for its replicated tables");

	/* does a peer replicate the table already? */
	if (cvg_trusted_sql("SELECT FROM jsonb_array_elements($1::jsonb) p WHERE p->'tables' ? $2",
						"ss", *peers, cvg_qualified_name(relid)) > 0)
		return false;
	ereport(
		NOTICE,
		(OidIsValid(extension) ?
			 errmsg("table \"%s\" is not replicated because extension \"%s\" populates it on each "
					"node",
					get_rel_name(relid), get_extension_name(extension)) :
			 errmsg("table \"%s\" is not replicated because it records the migrations of each node",
					get_rel_name(relid)),
		 errhint("Call converge.replicate() to replicate it anyway.")));
	return true;
}

/* ----------------------------------------------------------------
 *		replicate_schema()
 * ----------------------------------------------------------------
 */

/* Is this a permanent table, ordinary or partitioned, that is not a partition? */
static bool
can_be_replicated(Form_pg_class form)
{
	return (form->relkind == RELKIND_RELATION || form->relkind == RELKIND_PARTITIONED_TABLE) &&
		!form->relispartition && form->relpersistence == RELPERSISTENCE_PERMANENT;
}

/*
 * Return the OIDs of the relations in a schema, except indexes.  This reads pg_depend, because
 * pg_class has no index by schema.
 */
static List *
schema_relations(Oid schema)
{
	List	   *relids = NIL;

	foreach_ptr(ObjectAddress, object, cvg_dependents(NamespaceRelationId, schema, 0))
	{
		if (object->classId == RelationRelationId && get_rel_namespace(object->objectId) == schema)
			relids = lappend_oid(relids, object->objectId);
	}
	return relids;
}

/*
 * In a schema whose new tables are replicated, has a table stayed local because of its unstable
 * key, as with release 1.1.0?  Each node may have rows of its own there.  Tells the user if so.
 */
static bool
has_stayed_local(Oid relid)
{
	Relation	rel = try_relation_open(relid, AccessShareLock);
	bool		is_unstable = rel != NULL && cvg_has_unstable_key(rel);

	if (rel != NULL)
		relation_close(rel, AccessShareLock);
	if (is_unstable)
		ereport(NOTICE,
				(errmsg("table \"%s\" stays local", get_rel_name(relid)),
				 errhint("Call converge.replicate() to replicate it.")));
	return is_unstable;
}

/*
 * Return the sorted OIDs of the tables in a schema that are to be replicated and are not yet.
 * was_listed says that the schema's new tables have been replicated before this call.
 */
static List *
schema_tables(Oid schema, List *exclude, bool was_listed)
{
	List	   *result = NIL;
	List	   *wanted = NIL;
	char	   *peers = NULL;

	foreach_oid(relid, schema_relations(schema))
	{
		HeapTuple	tuple = SearchSysCache1(RELOID, ObjectIdGetDatum(relid));

		if (!HeapTupleIsValid(tuple))
			continue;
		if (can_be_replicated((Form_pg_class) GETSTRUCT(tuple)) &&
			!cvg_registration_find(relid, NULL))
			result = lappend_oid(result, relid);
		ReleaseSysCache(tuple);
	}
	list_sort(result, list_oid_cmp);	/* the same order of locks everywhere */
	list_deduplicate_oid(result);
	foreach_oid(relid, result)
	{
		if (get_rel_name(relid) != NULL && !report_if_left_out(relid, exclude, &peers) &&
			!(was_listed && has_stayed_local(relid)))
			wanted = lappend_oid(wanted, relid);
	}
	return wanted;
}

/*
 * ERROR if replicating these tables is sure to overflow the lock table, so that the call fails now
 * rather than after an hour.
 */
static void
check_lock_space(Oid schema, List *tables)
{
	int64		room = (int64) max_locks_per_xact * (MaxBackends + max_prepared_xacts);
	int64		needed = 0;

	foreach_oid(relid, tables)
		needed += CVG_LOCKS_PER_TABLE * list_length(cvg_table_tree(relid, NoLock));

	/* beyond its nominal size, about half as much again may fit into spare shared memory */
	if (needed > room + room / 2 + 1000)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("schema \"%s\" has too many tables to replicate in one transaction",
						get_namespace_name(schema)),
				 errdetail("Replicating %d tables requires at least " INT64_FORMAT
						   " locks, but the lock table has room for about " INT64_FORMAT ".",
						   list_length(tables), needed, room),
				 errhint("Call converge.replicate() for each table in a separate transaction, "
						 "or set max_locks_per_transaction to " INT64_FORMAT
						 " and restart the server.",
						 max_locks_per_xact * (needed / room + 1))));
}

/* Add the table's name (arg) to an error, with a hint if the lock table may be full. */
static void
schema_error_context(void *arg)
{
	errcontext("replicating table \"%s\"", (char *) arg);
	if (geterrcode() == ERRCODE_OUT_OF_MEMORY)
		errhint("If the lock table is full, call converge.replicate() for each table in a separate "
				"transaction, or increase max_locks_per_transaction.");
}

/*
 * Act on the arguments "exclude" and "future" of replicate_schema(): check the names, and update
 * converge.replicated_schemas.  An argument that is null leaves what is recorded as it is.  A local
 * table stays excluded, so that its rows are not given away by an omission.  Returns the names
 * (char *) to exclude.
 */
static List *
apply_schema_arguments(FunctionCallInfo fcinfo, Oid schema)
{
	bool		given = !PG_ARGISNULL(1);
	bool		decided = !PG_ARGISNULL(2);
	CvgSchemaNote note = cvg_schema_note(schema);
	bool		future = decided ? PG_GETARG_BOOL(2) : note.found;
	List	   *recorded = note.exclude;

	if (given)
		note.exclude = names_of_array(PG_GETARG_ARRAYTYPE_P(1));
	/* a mistyped name must not let the table be replicated */
	foreach_ptr(char, name, note.exclude)
	{
		if (given && !OidIsValid(excluded_table(name, schema)))
			ereport(future ? WARNING : ERROR,
					(errcode(ERRCODE_UNDEFINED_TABLE),
					 errmsg("schema \"%s\" has no table \"%s\"", get_namespace_name(schema), name),
					 future ? errdetail("A table that gets this name later will stay local.") : 0,
					 errhint("Parameter \"exclude\" takes unqualified names, "
							 "as in '{audit,\"Old Orders\"}'.")));
	}
	foreach_ptr(char, name, recorded)
	{
		Oid			relid = excluded_table(name, schema);

		if (given && OidIsValid(relid) && !cvg_registration_find(relid, NULL) &&
			!is_excluded(relid, note.exclude))
			note.exclude = lappend(note.exclude, name);
	}
	if (!given && !decided)
		return note.exclude;
	if ((future || note.found) && !cvg_namespace_ownercheck(schema, GetUserId()))
		aclcheck_error(ACLCHECK_NOT_OWNER, OBJECT_SCHEMA, get_namespace_name(schema));
	if (future)
		cvg_schema_note_write(schema, note.exclude);
	else if (note.found)
		cvg_schema_note_delete(schema);
	return note.exclude;
}

/*
 * converge.replicate_schema(schema, exclude, future): replicate the tables of a schema that are not
 * replicated yet, and return them.
 */
CVG_FUNCTION(replicate_schema)
{
	Oid			schema;
	List	   *tables;
	List	   *done = NIL;
	CvgPasts   *pasts;
	bool		was_listed;

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	if (PG_ARGISNULL(0))
		return (Datum) 0;
	schema = get_namespace_oid(NameStr(*PG_GETARG_NAME(0)), false);
	was_listed = cvg_schema_note(schema).found;
	tables = schema_tables(schema, apply_schema_arguments(fcinfo, schema), was_listed);

	/* run all checks, and ask the peers, before any table is locked for good */
	check_lock_space(schema, tables);
	cvg_report_obstacles(tables, NULL, cvg_default_state);

	/* refuse outdated copies of a peer's tables; get the tables' former names and columns */
	cvg_refuse_copies(tables);
	pasts = cvg_past_ask(tables);
	foreach_oid(relid, tables)
	{
		ErrorContextCallback callback = {
			.previous = error_context_stack,
			.callback = schema_error_context,
			.arg = get_rel_name(relid)
		};

		if (callback.arg == NULL)
			continue;			/* dropped meanwhile */
		error_context_stack = &callback;

		/* send the same call to the other nodes, if they all have the table */
		cvg_announce_replicate(relid, NULL, NULL, NULL, NULL);
		if (cvg_replicate_table(relid, pasts, false))
			done = lappend_oid(done, relid);
		error_context_stack = callback.previous;
		cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(relid)));
	}
	cvg_replicate_finish(done);

	/* have the other nodes treat future tables in the same way */
	if (!PG_ARGISNULL(1) || !PG_ARGISNULL(2))
		cvg_send_schema_call(schema);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		Tables that come later
 * ----------------------------------------------------------------
 */

/* Does the setting converge.new_schemas have this value? */
static bool
new_schemas_are(const char *value)
{
	const char *setting = cvg_latest_setting("converge.new_schemas");

	return pg_strcasecmp(setting[0] != '\0' ? setting : "warn", value) == 0;
}

/*
 * Will all nodes run the current command, as far as is known?  That is so if it is replicated.  If
 * DDL replication is off in both the session and the database, the user is assumed to run the
 * command on each node, unless it is part of a dump, which is restored on one node.
 */
bool
cvg_command_is_for_all_nodes(void)
{
	const char *stored = cvg_db_setting("converge.replicate_ddl");
	bool		replicates = cvg_replicate_ddl;

	if (cvg_is_suspended(CVG_DDL_SENDING) || cvg_command_may_be_sent())
		return true;
	if (!replicates && stored != NULL)
		(void) parse_bool(stored, &replicates);
	return !replicates && !cvg_session_restores_dump();
}

/* Have the future tables of a new schema replicated, if converge.new_schemas asks for that. */
void
cvg_schema_made(Oid schema)
{
	Oid			owner = GetSysCacheOid1(NAMESPACEOID, Anum_pg_namespace_nspowner,
										ObjectIdGetDatum(schema));

	/* a database that has got its node name from the dump of another is no node */
	if (creating_extension || !new_schemas_are("replicated") || !cvg_has_own_name())
		return;

	/* a superuser may also create it on each node, for a role whose commands are sent */
	if (cvg_command_is_for_all_nodes() || (cvg_sends_commands() && !superuser_arg(owner)))
		cvg_schema_note_write(schema, NIL);
}

/*
 * Warn that a new table is not replicated, because nobody has said whether the tables of its schema
 * are to be.  There is no warning if the table is evidently meant to stay local.
 */
static void
warn_of_schema(Oid relid)
{
	char	   *schema = get_namespace_name(get_rel_namespace(relid));

	if (new_schemas_are("local") || cvg_is_suspended(CVG_DDL_SENDING) ||
		!cvg_command_is_for_all_nodes() || cvg_db_setting("converge.accept_peers") == NULL ||
		cvg_name_is_dumped())
		return;
	ereport(WARNING,
			(errmsg("rows of new table \"%s\" will not be replicated", get_rel_name(relid)),
			 errdetail("New tables are not replicated in schema \"%s\".", schema),
			 errhint("Before the table is written to, run this on every node: "
					 "SELECT converge.replicate_schema(%s, future => true); "
					 "ALTER DATABASE %s SET converge.new_schemas = replicated; "
					 "If such tables are meant to stay local, set that parameter to local.",
					 quote_literal_cstr(schema),
					 quote_identifier(get_database_name(MyDatabaseId)))));
}

/* Replicate a table that was just created.  arg points to its OID. */
static void
replicate_new_table(void *arg)
{
	Relation	rel = table_open(*(Oid *) arg, NoLock);

	cvg_check_merging_types(rel, cvg_best_key(rel), CVG_GRANULARITY_COLUMN, NULL);
	cvg_check_no_large_objects(rel);
	table_close(rel, NoLock);

	/* tell the other nodes if it replaces a dropped table of the same name */
	cvg_announce_new_table(*(Oid *) arg);
	if (cvg_replicate_table(*(Oid *) arg, NULL, cvg_command_is_sent()))
		cvg_replicate_finish_new(*(Oid *) arg);
}

/* Raise the error for which a new table cannot be replicated, and say how to keep it local. */
pg_noreturn static void
refuse_new_table(Oid relid, ErrorData *error)
{
	Oid			schema = get_rel_namespace(relid);
	List	   *names = lappend(cvg_schema_note(schema).exclude, get_rel_name(relid));

	if (!cvg_command_may_retry(error))
		error->hint = psprintf("%s%sTo keep the table local, first call "
							   "converge.replicate_schema(%s, exclude => %s).",
							   error->hint != NULL ? error->hint : "",
							   error->hint != NULL ? " " : "",
							   quote_literal_cstr(get_namespace_name(schema)),
							   quote_literal_cstr(cvg_array_text(names)));
	ReThrowError(error);
}

/* Is a table whose CREATE TABLE comes from a dump new on all nodes? */
static bool
is_new_everywhere(void)
{
	return cvg_command_is_foreign() || cvg_command_is_sent();
}

/* Is a dump bringing back a table that was replicated, on this node alone? */
static bool
is_being_restored(Oid relid)
{
	return cvg_session_restores_dump() && !cvg_command_is_sent() &&
		cvg_gone_was_here(cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid))),
						  cvg_slice_cstring(get_rel_name(relid)));
}

/* Would the table be replicated automatically if it were created as it is now? */
bool
cvg_schema_wants_table(Oid relid)
{
	HeapTuple	tuple = SearchSysCacheCopy1(RELOID, ObjectIdGetDatum(relid));
	Form_pg_class form = HeapTupleIsValid(tuple) ? (Form_pg_class) GETSTRUCT(tuple) : NULL;
	CvgSchemaNote note;

	if (form == NULL || !can_be_replicated(form) || OidIsValid(form->reloftype))
		return false;
	note = cvg_schema_note(form->relnamespace);
	return note.found && !is_excluded(relid, note.exclude) && !is_filled_on_each_node(relid);
}

/*
 * Replicate a new table if its schema asks for that or, in another node's command, if that node
 * did.  "dumped" says that CREATE TABLE has spelled out the column _converge, as a dump does.
 *
 * A failure is an ERROR.  In a restore it is only a WARNING, and so it is in another node's command
 * unless it is transient.
 */
void
cvg_schema_table_made(Oid relid, bool dumped)
{
	HeapTuple	tuple = SearchSysCacheCopy1(RELOID, ObjectIdGetDatum(relid));
	CvgSchemaNote note;
	char	   *peers = NULL;
	ErrorData  *error;
	bool		wanted;

	if (!HeapTupleIsValid(tuple) || creating_extension ||
		(get_rel_relkind(relid) != RELKIND_RELATION &&
		 get_rel_relkind(relid) != RELKIND_PARTITIONED_TABLE))
		return;
	note = cvg_schema_note(get_rel_namespace(relid));
	if (note.found && cvg_sends_commands() && get_rel_persistence(relid) == RELPERSISTENCE_UNLOGGED)
		ereport(NOTICE,
				(errmsg("rows of unlogged table \"%s\" are not replicated", get_rel_name(relid))));
	wanted = note.found && can_be_replicated((Form_pg_class) GETSTRUCT(tuple)) &&
		!report_if_left_out(relid, note.exclude, &peers);

	/* this returns "wanted" or, in another node's command, that node's choice */
	if (!cvg_command_made_table(relid, wanted))
	{
		if (!note.found && can_be_replicated((Form_pg_class) GETSTRUCT(tuple)))
			warn_of_schema(relid);
		return;
	}
	if ((cvg_has_state_column(relid) && dumped && !is_new_everywhere()) || is_being_restored(relid))
	{
		/* its rows, key and triggers are still to come */
		ereport(NOTICE,
				(errmsg("table \"%s\" was restored from a dump and is not replicated yet",
						get_rel_name(relid)),
				 errhint("Call converge.replicate() after the restore has finished.")));
		return;
	}
	/* states that were copied from another table describe that table's rows */
	if (cvg_has_state_column(relid))
		cvg_drop_state_column(relid);
	error = cvg_attempt(replicate_new_table, &relid);
	cvg_rethrow_if_canceled(error);
	if (error != NULL && cvg_command_is_foreign() && cvg_command_may_retry(error))
		ReThrowError(error);	/* the table's rows follow, so the command is tried again */
	if (error != NULL && !cvg_command_is_foreign() && !cvg_session_restores_dump())
		refuse_new_table(relid, error);
	if (error != NULL)
		ereport(WARNING,
				(errcode(error->sqlerrcode),
				 errmsg("new table \"%s\" is not replicated: %s", get_rel_name(relid),
						error->message),
				 error->detail ? errdetail_internal("%s", error->detail) : 0,
				 errhint("Correct the problem, then call converge.replicate().")));
}
