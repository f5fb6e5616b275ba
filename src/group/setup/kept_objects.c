/*-------------------------------------------------------------------------
 *
 * kept_objects.c
 *	  Loading a member's schema beside the objects that a new database has already.
 *
 * A template or a Kubernetes operator puts the same objects into each database, so the dump of a
 * member creates some that exist here.  If a superuser owns such an object here, it is *kept*: we
 * skip all statements about it and about its parts, such as the indexes of a table.  Any other
 * object is in the way, and so is a table that the group replicates, since the join would empty it.
 *
 * A kept object may differ from the group's, unless a replicated table uses it.  That is known only
 * once the schema is loaded, so we compare at the end.  To get the group's definition in the words
 * of this server, we move the object aside, run the statements that were skipped, and roll back.
 *
 * If only other objects of the application use it, such as a view or function, a difference gets a
 * warning.  An equal object that is used in either way gets the group's privileges, as the
 * application needs them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/dependency.h"
#include "catalog/namespace.h"
#include "catalog/pg_cast.h"
#include "catalog/pg_extension.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_proc.h"
#include "commands/defrem.h"
#include "commands/extension.h"
#include "group/setup/dumped_names.h"
#include "group/setup/kept_objects.h"
#include "node/sql/sql.h"
#include "schema/run/rights.h"
#include "schema/send/superuser_objects.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

#define ASIDE_SCHEMA	"converge_compared"

#define MAKE_ROOM_HINT \
	"Drop or rename it in this database, or start again with a database that is created with " \
	"TEMPLATE template0."

/* An object of this database that the dump would create. */
typedef struct Kept
{
	ObjectAddress address;
	char	   *description;
	char	   *mention;		/* what a statement that uses it has in its text */
	const char *owner;			/* in the group, or NULL */
	const char *schema;			/* in the group, or NULL */
	List	   *skipped;		/* its statements */
} Kept;

struct CvgSchemaLoad
{
	List	   *statements;		/* CvgDumpStatement * */
	const char *tables;			/* see cvg_kept_begin() */
	CvgAttemptFn run;
	List	   *kept;			/* Kept *; an extension only if the group has it in another
								 * schema */
	List	   *left_out;		/* RangeVar * of the parts that only the member's tables have */
	List	   *afterwards;		/* commands (char *) that restore the default privileges */
};

/* The argument of define_again(). */
typedef struct Comparison
{
	const CvgSchemaLoad *load;
	const Kept *kept;
	char	   *theirs;			/* the result of definition_query */
} Comparison;

/*
 * A query for a text that is equal for equal definitions of the object with the catalog $1 and the
 * OID $2.  A sequence may differ in what its offset changes, and a table in indexes that are not
 * unique, since those change no result.
 */
static const char definition_query[] =
"WITH r AS (SELECT * FROM pg_class WHERE $1 = tableoid AND oid = $2"
"   OR $1 = 'pg_type'::regclass AND reltype = $2),"
" t AS (SELECT * FROM pg_type WHERE $1 = tableoid AND oid = $2),"
" p AS (SELECT * FROM pg_proc WHERE $1 = tableoid AND oid = $2)"
" SELECT string_agg(x, E'\\n' ORDER BY x) FROM ("
"   SELECT pg_get_functiondef(oid) FROM p WHERE prokind <> 'a'"
"   UNION ALL SELECT (to_jsonb(a) - 'aggfnoid')::text FROM p, pg_aggregate a WHERE aggfnoid = p.oid"
"   UNION ALL SELECT concat(relkind, relpersistence, relrowsecurity, relforcerowsecurity,"
"     pg_get_viewdef(oid), CASE relkind WHEN 'v' THEN reloptions END) FROM r"
"   UNION ALL SELECT concat_ws(' ', rank() OVER (ORDER BY attnum), attname, attnotnull,"
"       format_type(atttypid, atttypmod), attcollation, attidentity, pg_get_expr(adbin, adrelid))"
"     FROM r JOIN pg_attribute ON attrelid = r.oid AND attnum > 0 AND NOT attisdropped"
"     LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum"
"   UNION ALL SELECT pg_get_constraintdef(oid) FROM pg_constraint"
"     WHERE conrelid IN (SELECT oid FROM r) OR contypid IN (SELECT oid FROM t)"
"   UNION ALL SELECT concat(pg_get_triggerdef(g.oid), tgenabled) FROM r, pg_trigger g"
"     WHERE tgrelid = r.oid AND NOT tgisinternal"
"   UNION ALL SELECT substring(pg_get_indexdef(indexrelid) FROM ' USING .*') FROM r, pg_index"
"     WHERE indrelid = r.oid AND indisunique AND indisvalid"
"   UNION ALL SELECT (polcmd, polpermissive, ARRAY(SELECT unnest(polroles) ORDER BY 1),"
"       pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid))::text"
"     FROM r, pg_policy WHERE polrelid = r.oid"
"   UNION ALL SELECT concat(pg_get_ruledef(w.oid), ev_enabled) FROM r, pg_rewrite w"
"     WHERE ev_class = r.oid AND rulename <> '_RETURN'"
"   UNION ALL SELECT concat(seqtypid, seqcycle, seqincrement > 0) FROM r, pg_sequence"
"     WHERE seqrelid = r.oid"
"   UNION ALL SELECT concat_ws(' ', typtype, typbasetype, typtypmod, typnotnull, typcollation,"
"     typinput, pg_get_expr(typdefaultbin, 0),"
"     ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = t.oid ORDER BY enumsortorder),"
"     (SELECT (rngsubtype, rngcollation, rngsubopc) FROM pg_range WHERE rngtypid = t.oid)) FROM t"
"   UNION ALL SELECT (oprresult, oprcode)::text FROM pg_operator WHERE $1 = tableoid AND oid = $2"
"   UNION ALL SELECT (to_jsonb(c) - '{oid,collowner}'::text[])::text FROM pg_collation c"
"     WHERE $1 = tableoid AND oid = $2"
"   UNION ALL SELECT (dicttemplate, dictinitoption)::text FROM pg_ts_dict"
"     WHERE $1 = tableoid AND oid = $2"
"   UNION ALL SELECT (maptokentype, mapseqno, mapdict)::text FROM pg_ts_config_map"
"     WHERE $1 = 'pg_ts_config'::regclass AND mapcfg = $2) d (x)";

/*
 * A query for the command, if any, that gives PUBLIC what it has on a new object like the one with
 * the catalog $1 and the OID $2.
 */
static const char usual_privileges_query[] =
"SELECT format('GRANT EXECUTE ON ROUTINE %s TO PUBLIC', oid::regprocedure) FROM pg_proc"
"   WHERE $1 = tableoid AND oid = $2 AND proacl IS NOT NULL"
" UNION ALL SELECT format('GRANT USAGE ON TYPE %s TO PUBLIC', oid::regtype) FROM pg_type"
"   WHERE $1 = tableoid AND oid = $2 AND typacl IS NOT NULL";

/*
 * A query for the commands that take away the default privileges of role $1, or with $2 that bring
 * them back.
 */
static const char default_privileges_query[] =
"SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s %s %s ON %s %s %s %s', defaclrole::regrole,"
"   'IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace,"
"   CASE WHEN added = $2 THEN 'GRANT' ELSE 'REVOKE' END, privilege_type,"
"   CASE defaclobjtype WHEN 'r' THEN 'TABLES' WHEN 'S' THEN 'SEQUENCES' WHEN 'f' THEN 'FUNCTIONS'"
"     WHEN 'T' THEN 'TYPES' ELSE 'SCHEMAS' END, CASE WHEN added = $2 THEN 'TO' ELSE 'FROM' END,"
"   coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'),"
"   CASE WHEN added = $2 AND is_grantable THEN 'WITH GRANT OPTION' END)"
" FROM pg_default_acl, LATERAL (SELECT CASE defaclnamespace WHEN 0"
"     THEN acldefault(replace(defaclobjtype::text, 'S', 's')::\"char\", defaclrole) END) u (usual),"
"   LATERAL ((SELECT true, * FROM aclexplode(defaclacl) EXCEPT SELECT true, * "
"FROM aclexplode(usual))"
"     UNION ALL (SELECT false, * FROM aclexplode(usual)"
"       EXCEPT SELECT false, * FROM aclexplode(defaclacl))) e (added)"
" WHERE defaclrole = $1 AND defaclobjtype <> 'L' ORDER BY added = $2";

/* ----------------------------------------------------------------
 *		What stays
 * ----------------------------------------------------------------
 */

/* Return the OIDs of the replicated tables that exist here. */
static List *
replicated_tables(const CvgSchemaLoad *load)
{
	List	   *tables = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT to_regclass(t)::oid"
								 " FROM jsonb_array_elements_text($1::jsonb) t"
								 " WHERE to_regclass(t) IS NOT NULL", "s", load->tables))
		tables = lappend_oid(tables, atooid(row[0]));
	return tables;
}

/* Return the entry for an object, or for the table of a sequence; NULL if neither is kept. */
static Kept *
find_kept(const CvgSchemaLoad *load, const ObjectAddress *object)
{
	Oid			table = InvalidOid;
	int32		column;

	if (object->classId == RelationRelationId &&
		get_rel_relkind(object->objectId) == RELKIND_SEQUENCE &&
		!sequenceIsOwned(object->objectId, DEPENDENCY_AUTO, &table, &column))
		(void) sequenceIsOwned(object->objectId, DEPENDENCY_INTERNAL, &table, &column);
	foreach_ptr(Kept, kept, load->kept)
	{
		if (kept->address.classId == object->classId &&
			(kept->address.objectId == object->objectId || kept->address.objectId == table))
			return kept;
	}
	return NULL;
}

/* Keep an object that this statement would create in a schema, which may be NULL. */
static void
keep(CvgSchemaLoad *load, const ObjectAddress *object, const CvgDumpStatement *statement,
	 const char *schema)
{
	Kept	   *kept = palloc_object(Kept);
	char	   *identity = getObjectIdentity(object, false);

	*kept = (Kept) {*object, psprintf("%s %s", getObjectTypeDescription(object, false), identity),
	pnstrdup(identity, strcspn(identity, "(")), statement->owner, schema};
	if (object->classId == ExtensionRelationId)
		kept->mention = psprintf("%s.", quote_identifier(schema));
	load->kept = lappend(load->kept, kept);
}

/* Does a superuser own this object?  A cast has no owner. */
static bool
is_superusers(const ObjectAddress *object)
{
	return object->classId == CastRelationId || superuser_arg(cvg_object_owner(object));
}

/* Is this owner from a dump, who may be NULL, a role that is no superuser here? */
static bool
is_ordinary(const char *owner)
{
	return owner != NULL && !superuser_arg(get_role_oid(owner, true));
}

/* Raise the error that an existing object keeps the group's from being created. */
pg_noreturn static void
report_in_the_way(const ObjectAddress *object, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_DUPLICATE_OBJECT),
			 errmsg("%s %s already exists", getObjectTypeDescription(object, false),
					getObjectIdentity(object, false)),
			 errdetail_internal("%s", detail),
			 errhint(MAKE_ROOM_HINT)));
}

/* Raise the error that the group has an extension in another schema.  detail may be NULL. */
pg_noreturn static void
report_extension(const char *name, const char *schema, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("extension \"%s\" is in schema \"%s\" here, but in schema \"%s\" on the member",
					name,
					cvg_trusted_text("SELECT nspname FROM pg_extension e, pg_namespace n"
									 " WHERE n.oid = extnamespace AND extname = $1",
									 "s", name),
					schema),
			 detail != NULL ? errdetail_internal("%s", detail) : 0,
			 errhint("Run DROP EXTENSION %s, and call join_group() again.",
					 quote_identifier(name))));
}

/* Keep an extension that is installed in another schema.  The dump's IF NOT EXISTS hides that. */
static void
examine_extension(CvgSchemaLoad *load, const CvgDumpStatement *statement)
{
	const CreateExtensionStmt *stmt = (CreateExtensionStmt *) statement->tree;
	ObjectAddress extension = {ExtensionRelationId, get_extension_oid(stmt->extname, true)};

	foreach_node(DefElem, option, stmt->options)
	{
		if (strcmp(option->defname, "schema") != 0 ||
			cvg_trusted_sql("SELECT FROM pg_extension e, pg_namespace n WHERE e.oid = $1"
							" AND n.oid = extnamespace AND nspname <> $2", "os", extension.objectId,
							defGetString(option)) == 0)
			continue;
		if (!is_superusers(&extension))
			report_extension(stmt->extname, defGetString(option), NULL);
		keep(load, &extension, statement, defGetString(option));
	}
}

/* Keep the existing objects that the statements would create, other than schemas. */
static void
keep_objects(CvgSchemaLoad *load, List *statements)
{
	List	   *replicated = replicated_tables(load);

	foreach_ptr(CvgDumpStatement, statement, statements)
	{
		CvgSubject	subject = cvg_created_subject(statement->tree);
		ObjectAddress *object = &subject.address;

		if (IsA(statement->tree, CreateExtensionStmt))
			examine_extension(load, statement);
		if (!OidIsValid(object->objectId) || object->classId == NamespaceRelationId ||
			find_kept(load, object) != NULL)
			continue;
		if (!is_superusers(object))
			report_in_the_way(object, psprintf("The group has it too, and a join keeps only the "
											   "objects of superusers, not those of role \"%s\".",
											   GetUserNameFromId(cvg_object_owner(object), false)));
		if (object->classId == RelationRelationId && list_member_oid(replicated, object->objectId))
			report_in_the_way(object, "The group replicates a table of that name.");
		keep(load, object, statement, subject.schema);
	}
}

/*
 * Keep the owner and privileges of a schema that has kept objects, unless the application has a
 * share in it.  Other existing schemas get those of the group.
 */
static void
keep_schemas(CvgSchemaLoad *load, List *statements)
{
	List	   *unshared = NIL;

	foreach_ptr(Kept, kept, load->kept)
	{
		if (kept->schema != NULL && kept->address.classId != ExtensionRelationId)
			unshared = list_append_unique_oid(unshared, get_namespace_oid(kept->schema, true));
	}
	foreach_ptr(CvgDumpStatement, statement, statements)
	{
		const char *schema = is_ordinary(statement->owner) ?
			cvg_created_subject(statement->tree).schema : NULL;

		if (schema != NULL)
			unshared = list_delete_oid(unshared, get_namespace_oid(schema, true));
	}
	foreach_ptr(CvgDumpStatement, statement, statements)
	{
		ObjectAddress schema;

		if (!IsA(statement->tree, CreateSchemaStmt) || is_ordinary(statement->owner))
			continue;
		schema = cvg_created_subject(statement->tree).address;
		if (list_member_oid(unshared, schema.objectId) && is_superusers(&schema))
			keep(load, &schema, statement, NULL);
	}
}

/* Is a relation, which may be NULL, among those that are left out? */
static bool
is_left_out(const CvgSchemaLoad *load, const RangeVar *name)
{
	foreach_node(RangeVar, other, name != NULL ? load->left_out : NIL)
	{
		if (strcmp(other->relname, name->relname) == 0 &&
			strcmp(other->schemaname, name->schemaname) == 0)
			return true;
	}
	return false;
}

/* Return the entry for the relation of this name, or NULL. */
static Kept *
find_relation(const CvgSchemaLoad *load, const RangeVar *name)
{
	return find_kept(load,
					 &(ObjectAddress) {RelationRelationId, RangeVarGetRelid(name, NoLock, true)});
}

/*
 * Leave out the partitions and sequences that a kept table lacks.  Raises an error if a kept
 * relation would become a part of a new table.
 */
static void
leave_out_parts(CvgSchemaLoad *load, List *statements)
{
	for (int before = -1; before != list_length(load->left_out);)
	{
		before = list_length(load->left_out);
		foreach_ptr(CvgDumpStatement, statement, statements)
		{
			RangeVar   *table;
			RangeVar   *part = cvg_attached_relation(statement->tree, &table);

			if (part != NULL && find_relation(load, part) == NULL && !is_left_out(load, part) &&
				(find_relation(load, table) != NULL || is_left_out(load, table)))
				load->left_out = lappend(load->left_out, part);
		}
	}
	foreach_ptr(CvgDumpStatement, statement, statements)
	{
		RangeVar   *table;
		RangeVar   *part = cvg_attached_relation(statement->tree, &table);

		if (part != NULL && find_relation(load, part) != NULL &&
			find_relation(load, table) == NULL && !is_left_out(load, table))
			report_in_the_way(&find_relation(load, part)->address,
							  psprintf("In the group it is a part of table %s.",
									   quote_qualified_identifier(table->schemaname,
																  table->relname)));
	}
}

/* Return the commands (char *) that take away our role's default privileges, or bring them back. */
static List *
default_privileges_commands(bool bring_back)
{
	List	   *commands = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows(default_privileges_query, "ob", GetUserId(), bring_back))
		commands = lappend(commands, row[0]);
	return commands;
}

CvgSchemaLoad *
cvg_kept_begin(List *statements, const char *tables, CvgAttemptFn run)
{
	CvgSchemaLoad *load = palloc_object(CvgSchemaLoad);

	*load = (CvgSchemaLoad) {statements, tables, run};
	keep_objects(load, statements);
	if (load->kept == NIL)
		return load;
	keep_schemas(load, statements);
	leave_out_parts(load, statements);

	/* we create the application's objects, which are not to get what is meant for a superuser's */
	load->afterwards = default_privileges_commands(true);
	foreach_ptr(char, command, default_privileges_commands(false))
		(void) cvg_trusted_sql(command, "");
	return load;
}

/* ----------------------------------------------------------------
 *		Running a statement
 * ----------------------------------------------------------------
 */

/* Return the first kept object, other than a schema, that a statement seems to use; or NULL. */
static const Kept *
find_mentioned(const CvgSchemaLoad *load, const CvgDumpStatement *statement)
{
	const Kept *extension = NULL;

	foreach_ptr(Kept, kept, load->kept)
	{
		if (kept->address.classId == NamespaceRelationId ||
			strstr(statement->text, kept->mention) == NULL)
			continue;
		if (kept->address.classId != ExtensionRelationId)
			return kept;
		extension = extension != NULL ? extension : kept;
	}
	return extension;
}

/* Does an error say that the name of a new object is taken? */
static bool
is_duplicate(const ErrorData *error)
{
	return error->sqlerrcode == ERRCODE_DUPLICATE_OBJECT ||
		error->sqlerrcode == ERRCODE_DUPLICATE_TABLE ||
		error->sqlerrcode == ERRCODE_DUPLICATE_FUNCTION;
}

/* Run a statement.  If it fails because a name is taken, say what to do. */
static void
run_with_advice(const CvgSchemaLoad *load, CvgDumpStatement *statement)
{
	MemoryContext caller = CurrentMemoryContext;

	PG_TRY();
	{
		load->run(statement);
	}
	PG_CATCH();
	{
		ErrorData  *error;

		MemoryContextSwitchTo(caller);
		error = CopyErrorData();
		FlushErrorState();
		if (is_duplicate(error))
			error->hint = MAKE_ROOM_HINT;
		ReThrowError(error);
	}
	PG_END_TRY();
}

/*
 * Run a statement that uses a kept object, and so may not fit it.  A superuser's view or function
 * is left out then, as it is probably from another version of the same script.
 */
static void
run_beside(const CvgSchemaLoad *load, CvgDumpStatement *statement, const Kept *kept)
{
	ErrorData  *error = cvg_attempt(load->run, statement);
	Node	   *tree = statement->tree;

	if (error == NULL)
		return;
	if (is_duplicate(error))
		error->hint = MAKE_ROOM_HINT;
	if (is_duplicate(error) ||
		ERRCODE_TO_CATEGORY(error->sqlerrcode) != ERRCODE_SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION)
		ReThrowError(error);
	if (!is_ordinary(statement->owner) &&
		(IsA(tree, ViewStmt) || IsA(tree, CreateTableAsStmt) || IsA(tree, CreateFunctionStmt)))
		ereport(WARNING,
				(errmsg("skipping a definition that does not fit %s of this database: %s",
						kept->description, error->message),
				 errdetail_internal("%s", statement->text)));
	else if (kept->address.classId == ExtensionRelationId)
		report_extension(get_extension_name(kept->address.objectId), kept->schema,
						 psprintf("The error was: %s.", error->message));
	else
	{
		error->hint = psprintf("This database has its own %s, which may differ from the group's. "
							   MAKE_ROOM_HINT, kept->description);
		ReThrowError(error);
	}
}

void
cvg_kept_run(CvgSchemaLoad *load, CvgDumpStatement *statement)
{
	CvgSubject	subject = load->kept == NIL ? (CvgSubject) {0} :
		cvg_dumped_subject(statement->tree);
	Kept	   *kept = OidIsValid(subject.address.objectId) ? find_kept(load, &subject.address) :
		NULL;
	const Kept *mentioned;

	if (kept != NULL)
		kept->skipped = lappend(kept->skipped, statement);
	else if (subject.is_created ? is_left_out(load, cvg_created_relation(statement->tree)) :
			 subject.is_known && !OidIsValid(subject.address.objectId))
		return;					/* it is about something that was left out */
	else if ((mentioned = find_mentioned(load, statement)) != NULL)
		run_beside(load, statement, mentioned);
	else
		run_with_advice(load, statement);
}

/* ----------------------------------------------------------------
 *		Comparing
 * ----------------------------------------------------------------
 */

/* Create the group's object of the Comparison "arg" in place of ours, and get its definition. */
static void
define_again(void *arg)
{
	Comparison *c = arg;
	CvgDumpStatement *first = linitial(c->kept->skipped);
	ObjectAddress theirs;

	/* a range type would leave its constructors and its multirange behind */
	(void) cvg_trusted_sql(psprintf(IsA(first->tree, CreateRangeStmt) ?
									"SET LOCAL client_min_messages = warning; DROP %s CASCADE" :
									"CREATE SCHEMA " ASIDE_SCHEMA "; ALTER %s SET SCHEMA "
									ASIDE_SCHEMA, c->kept->description), "");
	foreach_ptr(CvgDumpStatement, statement, c->kept->skipped)
	{
		Node	   *tree = statement->tree;

		/* the partitions are still those of our table */
		if (!IsA(tree, GrantStmt) && !IsA(tree, CommentStmt) &&
			!(IsA(tree, AlterTableStmt) &&
			  linitial_node(AlterTableCmd, ((AlterTableStmt *) tree)->cmds)->subtype ==
			  AT_AttachPartition))
			c->load->run(statement);
	}
	theirs = cvg_created_subject(first->tree).address;
	c->theirs = cvg_trusted_text(definition_query, "oo", theirs.classId, theirs.objectId);
}

/* Is a kept object defined as in the group? */
static bool
is_as_in_group(const CvgSchemaLoad *load, const Kept *kept)
{
	Comparison	c = {load, kept};
	char	   *ours;

	if (kept->address.classId == NamespaceRelationId)
		return true;
	ours = cvg_trusted_text(definition_query, "oo", kept->address.classId, kept->address.objectId);
	if (ours == NULL)
		return false;
	cvg_rethrow_if_canceled(cvg_attempt_undone(define_again, &c));
	return c.theirs != NULL && strcmp(ours, c.theirs) == 0;
}

/*
 * Give a kept object the group's privileges.  A dump has only their difference from those of a new
 * object.  Grants to roles that only this database has made stay, as its monitoring may need them.
 */
static void
adopt_privileges(const CvgSchemaLoad *load, const Kept *kept)
{
	char	   *usual = cvg_trusted_text(usual_privileges_query, "oo", kept->address.classId,
										 kept->address.objectId);

	if (usual != NULL)
		(void) cvg_trusted_sql(usual, "");
	foreach_ptr(CvgDumpStatement, statement, kept->skipped)
	{
		if (IsA(statement->tree, GrantStmt))
			load->run(statement);
	}
}

/* Check a kept object that this replicated table uses, and give it the group's privileges. */
static void
adopt_used(const CvgSchemaLoad *load, const Kept *kept, Oid table)
{
	char	   *detail = psprintf("The replicated table %s uses it.", cvg_qualified_name(table));

	if (kept->address.classId == ExtensionRelationId)
		report_extension(get_extension_name(kept->address.objectId), kept->schema, detail);
	if (!is_as_in_group(load, kept))
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("%s already exists, and differs from the group's", kept->description),
				 errdetail_internal("%s", detail),
				 errhint(MAKE_ROOM_HINT)));
	if (is_ordinary(kept->owner))
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("%s already exists, and belongs to a superuser here, but to role \"%s\" in "
						"the group", kept->description, kept->owner),
				 errdetail_internal("%s", detail),
				 errhint(MAKE_ROOM_HINT)));
	adopt_privileges(load, kept);
}

/*
 * Return the OIDs of the application's objects in a catalog.  Where superusers may migrate, that
 * includes all that the dump has created.
 */
static List *
application_objects(const CvgSchemaLoad *load, Oid catalog)
{
	bool		consent = cvg_accepts_superusers();
	List	   *objects = NIL;

	foreach_ptr(CvgDumpStatement, statement, load->statements)
	{
		ObjectAddress object = cvg_created_subject(statement->tree).address;

		if (object.classId == catalog && OidIsValid(object.objectId) &&
			(is_ordinary(statement->owner) || (consent && find_kept(load, &object) == NULL)))
			objects = lappend_oid(objects, object.objectId);
	}
	return objects;
}

/*
 * If one of these relations or functions (OIDs) uses a kept object, give it the group's privileges,
 * or warn that it differs.
 */
static void
adopt_if_needed(const CvgSchemaLoad *load, const Kept *kept, List *relations, List *functions)
{
	ObjectAddress user = cvg_find_user(&kept->address, relations, functions);

	if (!OidIsValid(user.objectId))
		return;
	if (is_as_in_group(load, kept))
		adopt_privileges(load, kept);
	else
		ereport(WARNING,
				(errmsg("%s stays as it is in this database, although it seems to differ from the "
						"group's", kept->description),
				 errdetail("The application's %s uses it.", getObjectDescription(&user, false)),
				 errhint("Give it the group's definition and privileges on this node.")));
}

void
cvg_kept_end(CvgSchemaLoad *load)
{
	List	   *replicated;
	List	   *relations;
	List	   *functions;

	if (load->kept == NIL)
		return;
	replicated = replicated_tables(load);
	relations = application_objects(load, RelationRelationId);
	functions = application_objects(load, ProcedureRelationId);
	foreach_ptr(Kept, kept, load->kept)
	{
		Oid			table = cvg_table_that_uses(&kept->address, replicated);

		if (OidIsValid(table))
			adopt_used(load, kept, table);
		else if (kept->address.classId == ExtensionRelationId)
			ereport(WARNING,
					(errmsg("%s stays in its schema, although the group has it in schema \"%s\"",
							kept->description, kept->schema),
					 errhint("Before a migration uses it, move it with ALTER EXTENSION ... SET "
							 "SCHEMA on this node.")));
		else if (is_ordinary(kept->owner))
			ereport(WARNING,
					(errmsg("%s stays as it is in this database, although role \"%s\" owns it in "
							"the group", kept->description, kept->owner),
					 errhint("If migrations change it, give it that owner and the group's "
							 "definition.")));
		else
			adopt_if_needed(load, kept, relations, functions);
	}
	foreach_ptr(char, command, load->afterwards)
		(void) cvg_trusted_sql(command, "");
	ereport(NOTICE,
			(errmsg_plural("kept %d object that this database already had",
						   "kept %d objects that this database already had",
						   list_length(load->kept), list_length(load->kept))));
}
