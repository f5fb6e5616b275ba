/*-------------------------------------------------------------------------
 *
 * dump_script.c
 *	  Running the script that pg_dump has written.
 *
 * join_group() loads a member's schema with this file (schema_dump.c).  The statements run one by
 * one, so that an error quotes its statement and not the whole script.  Unlike psql we cannot go on
 * after an error, so we skip those that are known not to fit this server.  Code in a definition
 * runs as the object's owner (storage/rights/owner_calls.c).  kept_objects.c deals with the objects
 * that this database has already.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "commands/defrem.h"
#include "commands/tablespace.h"
#include "group/setup/dump_script.h"
#include "group/setup/kept_objects.h"
#include "node/catalog/meta.h"
#include "node/sql/internal_schema.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "storage/rights/owner_calls.h"
#include "tcop/tcopprot.h"
#include "utils/builtins.h"

#define OWNER_FIELD			"; Owner: "
#define TABLESPACE_FIELD	"; Tablespace: "

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

/* Blank out the psql commands \restrict and \unrestrict, which enclose the script with one key. */
static void
remove_restrict(char *script)
{
	char	   *begin = strstr(script, "\n\\restrict ");
	char	   *first_statement = strstr(script, "\nSET ");
	char	   *end;
	size_t		len;

	if (begin == NULL || first_statement == NULL || begin > first_statement)
		return;
	len = strcspn(++begin, "\n");
	end = strstr(begin, psprintf("\n\\un%.*s\n", (int) len - 1, begin + 1));
	memset(begin, ' ', len);
	if (end != NULL)
		memset(end + 1, ' ', len + 2);
}

/*
 * Return the role at the end of a comment "-- Name: ...; Owner: ...", or NULL if there is none.
 * The line is modified.  The names before the role are chosen by users, and may contain anything
 * but a line end.
 */
static char *
owner_in_header(char *line)
{
	char	   *name = NULL;
	char	   *end;

	while ((line = strstr(line, OWNER_FIELD)) != NULL)
		name = line += strlen(OWNER_FIELD);
	if (name == NULL || name[0] == '\0' || strcmp(name, "-") == 0)
		return NULL;
	if ((end = strstr(name, TABLESPACE_FIELD)) != NULL)
		*end = '\0';
	return name;
}

/*
 * Return the text after the comments that precede a statement.  If they begin another object, set
 * *owner to its owner.
 */
static const char *
skip_header(const char *text, char **owner)
{
	for (text += strspn(text, "; \n"); strncmp(text, "--", 2) == 0; text += strspn(text, " \n"))
	{
		size_t		len = strcspn(text, "\n");

		if (strncmp(text, "-- Name: ", strlen("-- Name: ")) == 0)
			*owner = owner_in_header(pnstrdup(text, len));
		text += len;
	}
	return text;
}

/*
 * Return the value to which a statement sets this parameter: "" for RESET, NULL if it does not set
 * it.
 */
static const char *
value_set(Node *tree, const char *name)
{
	VariableSetStmt *set = (VariableSetStmt *) tree;

	if (!IsA(tree, VariableSetStmt) || set->name == NULL || strcmp(set->name, name) != 0)
		return NULL;
	return set->args != NIL ? ExtractSetVariableArgs(set) : "";
}

/*
 * Parse a script into a list of CvgDumpStatement.  SET SESSION AUTHORIZATION is left out, and sets
 * the grantor of the following statements instead, because a background worker cannot RESET it.
 */
static List *
read_statements(const char *script)
{
	List	   *statements = NIL;
	CvgDumpStatement next = {0};
	const char *end = script;

	foreach_node(RawStmt, raw, pg_parse_query(script))
	{
		const char *start = skip_header(end, &next.owner);
		const char *user = value_set(raw->stmt, "session_authorization");

		end = script + (raw->stmt_len > 0 ? raw->stmt_location + raw->stmt_len : strlen(script));
		next.tree = raw->stmt;
		next.text = pnstrdup(start, end - start);
		if (user != NULL)
			next.grantor = user[0] != '\0' ? get_role_oid(user, false) : InvalidOid;
		else
			statements = lappend(statements, memcpy(palloc(sizeof(next)), &next, sizeof(next)));
	}
	return statements;
}

/*
 * Return the statements with the privileges on schemas moved up to where all schemas exist.  A dump
 * has them last, but the owners' code needs them, and they decide which schemas it may search.
 */
static List *
grant_schemas_early(List *statements)
{
	List	   *result = NIL;
	int			position = 0;

	foreach_ptr(CvgDumpStatement, statement, statements)
	{
		Node	   *tree = statement->tree;

		if (IsA(tree, GrantStmt) && ((GrantStmt *) tree)->objtype == OBJECT_SCHEMA)
			result = list_insert_nth(result, position++, statement);
		else
			result = lappend(result, statement);
		if (IsA(tree, CreateSchemaStmt) || IsA(tree, CreateExtensionStmt) ||
			(IsA(tree, AlterOwnerStmt) && ((AlterOwnerStmt *) tree)->objectType == OBJECT_SCHEMA))
			position = list_length(result);
	}
	return result;
}

/* ----------------------------------------------------------------
 *		What does not fit this server
 * ----------------------------------------------------------------
 */

/*
 * Is this a privilege on an object of pg_converge for a role that does not exist here, such as one
 * that the member's other peers log in as?
 */
static bool
is_for_missing_role(const GrantStmt *stmt)
{
	RoleSpec   *grantee = linitial(stmt->grantees);
	Node	   *object = linitial(stmt->objects);
	const char *schema = NULL;

	if (IsA(object, ObjectWithArgs))
		schema = strVal(linitial(((ObjectWithArgs *) object)->objname));
	else if (IsA(object, RangeVar))
		schema = ((RangeVar *) object)->schemaname;
	return schema != NULL && cvg_is_own_schema(get_namespace_oid(schema, true)) &&
		grantee->roletype == ROLESPEC_CSTRING && !OidIsValid(get_role_oid(grantee->rolename, true));
}

/*
 * Take "pg_attver" out of ALTER TABLE ... ALTER COLUMN ... SET (...), and return whether anything
 * is left to run.  Newer minor releases keep a version of each column in that option.  An older
 * pg_dump copies it, though its own server refuses it.
 */
static bool
omit_column_version(CvgDumpStatement *statement)
{
	AlterTableCmd *cmd = linitial(((AlterTableStmt *) statement->tree)->cmds);
	StringInfo	kept;

	if (cmd->subtype != AT_SetOptions)
		return true;
	kept = makeStringInfo();
	foreach_node(DefElem, option, (List *) cmd->def)
	{
		if (strcmp(option->defname, "pg_attver") != 0)
			appendStringInfo(kept, "%s%s = %s", kept->len > 0 ? ", " : "",
							 quote_identifier(option->defname),
							 quote_literal_cstr(defGetString(option)));
	}

	/* the values are numbers, so the last parenthesis opens the list */
	*strrchr(statement->text, '(') = '\0';
	statement->text = psprintf("%s(%s)", statement->text, kept->data);
	return kept->len > 0;
}

/*
 * Adapt a statement to this server, and return whether to run it.  The name of a tablespace that
 * does not exist here is added to *lacking.
 */
static bool
fit_statement(CvgDumpStatement *statement, List **lacking)
{
	Node	   *tree = statement->tree;
	const char *tablespace = value_set(tree, "default_tablespace");

	if (IsA(tree, CreateSchemaStmt))
		return !OidIsValid(get_namespace_oid(((CreateSchemaStmt *) tree)->schemaname, true));
	if (IsA(tree, GrantStmt))
		return !is_for_missing_role((GrantStmt *) tree);
	if (IsA(tree, AlterTableStmt))
		return omit_column_version(statement);
	if (tablespace != NULL && tablespace[0] != '\0' &&
		!OidIsValid(get_tablespace_oid(tablespace, true)))
	{
		*lacking = list_append_unique(*lacking, makeString(pstrdup(tablespace)));
		statement->text = "SET default_tablespace = ''";
	}
	return true;
}

/* ----------------------------------------------------------------
 *		Running
 * ----------------------------------------------------------------
 */

/* Run a CvgDumpStatement through SPI, as its grantor if it has one. */
static void
execute_statement(void *arg)
{
	const CvgDumpStatement *statement = arg;
	Oid			user;
	int			security;

	GetUserIdAndSecContext(&user, &security);
	if (OidIsValid(statement->grantor))
		SetUserIdAndSecContext(statement->grantor, security | SECURITY_LOCAL_USERID_CHANGE);
	if (cvg_spi_execute(statement->text, 0, NULL, NULL, NULL, false, 0) < 0)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("could not execute a statement of the schema dump"),
				 errdetail_internal("%s", statement->text),
				 errhint(CVG_LOAD_BY_HAND_HINT)));
	SetUserIdAndSecContext(user, security);
}

/* Run a CvgDumpStatement, with the code in it as the owner of its object. */
static void
run_statement(void *arg)
{
	CvgDumpStatement *statement = arg;

	if (statement->owner != NULL)
		cvg_define_for_owner(statement->owner, execute_statement, statement);
	else
		execute_statement(statement);
}

void
cvg_run_dump_script(char *script, const char *tables)
{
	int			nest = NewGUCNestLevel();
	List	   *lacking = NIL;
	List	   *statements;
	CvgSchemaLoad *load;

	Assert(IsTransactionState());
	remove_restrict(script);
	SPI_connect();
	statements = grant_schemas_early(read_statements(script));
	load = cvg_kept_begin(statements, tables, run_statement);
	foreach_ptr(CvgDumpStatement, statement, statements)
	{
		if (fit_statement(statement, &lacking))
			cvg_kept_run(load, statement);
	}
	cvg_kept_end(load);
	foreach_node(String, name, lacking)
		ereport(WARNING,
				(errmsg("tablespace \"%s\" does not exist on this server, so the default one is "
						"used", strVal(name)),
				 errhint("To move a table, run CREATE TABLESPACE %1$s LOCATION '...'; and "
						 "ALTER TABLE ... SET TABLESPACE %1$s;", quote_identifier(strVal(name)))));
	SPI_finish();
	AtEOXact_GUC(false, nest);
}
