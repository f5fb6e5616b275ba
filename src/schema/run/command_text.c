/*-------------------------------------------------------------------------
 *
 * command_text.c
 *	  Parsing and hashing the text of a replicated DDL command, and the settings that it depends on.
 *
 * A command's row carries the settings that decide what its names and constants mean, even if they
 * are the server's defaults, and the time of its transaction, which is what 'now' and 'today' mean.
 * The issuing node fills in CvgCommand.settings (schema/send), and the other nodes adopt them
 * (run_command.c).  They are read by their places.  All other settings are left to
 * session_settings.c, so the list below does not grow.
 *
 * The functions are declared and described in run_command.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/parallel.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "common/keywords.h"
#include "node/sql/sql.h"
#include "parser/scanner.h"
#include "schema/run/run_command.h"
#include "schema/run/session_settings.h"
#include "tcop/tcopprot.h"
#include "types/crdt_type.h"
#include "utils/builtins.h"
#include "utils/formatting.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

/* How long users may have to wait behind a command that waits for a lock. */
#define LOCK_TIMEOUT	"200ms"

/* The first elements of CvgCommand.settings are "name=value" for these, in this order. */
static const char *const setting_names[] = {
	"search_path", "timezone", "datestyle", "intervalstyle", "standard_conforming_strings",
	"converge.replicate_ddl",	/* which new tables are replicated: schema/ddl/schema_tables.c */
	/* commands from before 0.4.0 lack the rest */
	"array_nulls", "backslash_quote", "bytea_output", "extra_float_digits",
	"timezone_abbreviations", "transform_null_equals", "xmlbinary", "xmloption",
	"default_table_access_method", "row_security"
};

/* The element after those says whether the issuer has replicated the command's new table. */
static const char *const new_table_settings[] = {
	[CVG_NEW_TABLE_UNSAID] = "",
	[CVG_NEW_TABLE_REPLICATED] = "new_table=replicated",
	[CVG_NEW_TABLE_LOCAL] = "new_table=local",
	[CVG_NEW_TABLE_UNSTABLE] = "new_table=replicated with an unstable key"
};

/*
 * The last two elements are the issuer's time, as a TimestampTz, and converge.legacy_literals,
 * which gives two literals of our own data types the meaning that they had before 0.6.0.  Commands
 * from before 0.6.0 have neither.
 */
#define TIME_SETTING	"now="
#define TIME_INDEX		(lengthof(setting_names) + 1)
#define LITERALS_NAME	"converge.legacy_literals"
#define LITERALS_INDEX	(TIME_INDEX + 1)

StaticAssertDecl(LITERALS_INDEX + 1 == CVG_COMMAND_SETTINGS, "a place for each setting");

/*
 * Return the effective search path as a setting, without temporary schemas.  The setting itself
 * would not do, because "$user" can mean something else on another node.
 */
static char *
present_path(void)
{
	StringInfoData path;

	initStringInfo(&path);
	foreach_oid(schema, fetch_search_path(false))
	{
		char	   *name = get_namespace_name(schema);

		if (name != NULL && !isAnyTempNamespace(schema))
			appendStringInfo(&path, "%s%s", path.len > 0 ? ", " : "", quote_identifier(name));
	}
	return path.data;
}

void
cvg_command_settings(char **settings, CvgNewTable new_table)
{
	settings[0] = psprintf("%s=%s", setting_names[0], present_path());
	for (int i = 1; i < lengthof(setting_names); i++)
		settings[i] = psprintf("%s=%s", setting_names[i],
							   GetConfigOption(setting_names[i], false, false));
	settings[lengthof(setting_names)] = pstrdup(new_table_settings[new_table]);
	settings[TIME_INDEX] = pstrdup("");
	settings[LITERALS_INDEX] = psprintf(LITERALS_NAME "=%s",
										cvg_reads_legacy_literals() ? "on" : "off");
}

void
cvg_command_set_time(CvgCommand *command, TimestampTz time)
{
	command->settings[TIME_INDEX] = psprintf(TIME_SETTING INT64_FORMAT, time);
}

/* Is the character a letter or an underscore? */
static bool
is_letter(char c)
{
	return isalpha((unsigned char) c) || c == '_';
}

/*
 * Does the text have a word that stands for the current time in a literal?  The word may be inside
 * an array, a range or a row, so we search the whole text, except for calls such as now().
 */
bool
cvg_names_the_time(const char *text)
{
	static const char *const words[] = {"now", "today", "tomorrow", "yesterday"};

	for (const char *c = text; *c != '\0'; c++)
	{
		for (int i = 0; i < lengthof(words) && (c == text || !is_letter(c[-1])); i++)
		{
			size_t		len = strlen(words[i]);

			if (pg_strncasecmp(c, words[i], len) == 0 && !is_letter(c[len]) && c[len] != '(')
				return true;
		}
	}
	return false;
}

/*
 * Return the time that "now" is to mean while a received command runs.
 *
 * That is the issuer's time if the command may store a value of it: in a literal, in the rows of a
 * query, or in a partition bound within CREATE SCHEMA, which fixed_text.c cannot compute ahead.
 * Other commands run at this node's time, since rows that were written after the command was issued
 * must pass a new CHECK (at <= now()).
 */
TimestampTz
cvg_command_time(const CvgCommand *command, Node *stmt)
{
	const char *setting = command->settings[TIME_INDEX];
	TimestampTz time = DT_NOEND;

	if (strncmp(setting, TIME_SETTING, strlen(TIME_SETTING)) == 0 &&
		(IsA(stmt, CreateTableAsStmt) || IsA(stmt, RefreshMatViewStmt) ||
		 IsA(stmt, CreateSchemaStmt) || cvg_names_the_time(command->text)))
		time = strtoll(setting + strlen(TIME_SETTING), NULL, 10);
	return IS_VALID_TIMESTAMP(time) ? time : GetCurrentTransactionStartTimestamp();
}

/*
 * Set the start time of the current transaction, and return the former one.
 *
 * now() and the input of 'now' read a static variable of xact.c, with no hook on the way.  Its only
 * setter is the one with which a parallel worker adopts the time of its leader.  That function does
 * nothing but two assignments, and asserts that it runs in such a worker.  So we claim to be one
 * for that call, during which nothing can raise an error or handle an interrupt.
 */
TimestampTz
cvg_set_transaction_time(TimestampTz time)
{
	TimestampTz former = GetCurrentTransactionStartTimestamp();
	int			worker_number = ParallelWorkerNumber;

	if (time == former)
		return former;
	ParallelWorkerNumber = 0;
	SetParallelStartTimestamps(time, GetCurrentStatementStartTimestamp());
	ParallelWorkerNumber = worker_number;
	return former;
}

CvgNewTable
cvg_command_new_table_setting(const CvgCommand *command)
{
	for (int i = 0; i < lengthof(new_table_settings); i++)
	{
		if (strcmp(command->settings[lengthof(setting_names)], new_table_settings[i]) == 0)
			return i;
	}
	return CVG_NEW_TABLE_UNSAID;
}

/* Return why statements of this kind cannot be replicated, as an error detail; NULL if they can. */
static const char *
why_unreplicable(Node *stmt)
{
	if ((IsA(stmt, SelectStmt) && ((SelectStmt *) stmt)->intoClause != NULL) ||
		(IsA(stmt, CreateTableAsStmt) && ((CreateTableAsStmt *) stmt)->objtype == OBJECT_TABLE &&
		 !((CreateTableAsStmt *) stmt)->into->skipData))
		return "Each node would insert its own copy of the rows. Create the table first, then "
			   "insert the rows.";
	switch (nodeTag(stmt))
	{
		case T_InsertStmt:
		case T_UpdateStmt:
		case T_DeleteStmt:
		case T_MergeStmt:
		case T_TruncateStmt:
		case T_CopyStmt:
			return "Row changes are replicated automatically.";
		case T_TransactionStmt:
		case T_VariableSetStmt:
			return "It would have no effect on the other nodes.";
		default:
			return NULL;
	}
}

/*
 * Error context callback: make an error position refer to the command's text (arg), rather than to
 * the statement that contains the command.
 */
static void
parse_error_context(void *arg)
{
	int			position = geterrposition();

	if (position <= 0)
		return;
	errposition(0);
	internalerrposition(position);
	internalerrquery(arg);
}

RawStmt *
cvg_command_parse(const char *text)
{
	ErrorContextCallback callback = {error_context_stack, parse_error_context,
									 unconstify(char *, text)};
	List	   *stmts;
	RawStmt    *raw;
	const char *why;

	error_context_stack = &callback;
	stmts = pg_parse_query(text);
	error_context_stack = callback.previous;
	if (list_length(stmts) != 1)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("expected one command, but found %d", list_length(stmts)),
				 errhint("Call converge.execute_ddl() once for each command.")));
	raw = linitial_node(RawStmt, stmts);
	why = why_unreplicable(raw->stmt);
	if (why != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot replicate this command"),
				 errdetail("%s", why)));
	return raw;
}

/* Return the canonical spelling of a lowercase token, or "" if the token is optional. */
static const char *
canonical_word(const char *word)
{
	static const char *const synonyms[][2] = {
		{";", ""}, {"column", ""}, {"integer", "int"}, {"int4", "int"}, {"int8", "bigint"},
		{"int2", "smallint"}, {"bool", "boolean"}, {"decimal", "numeric"}
	};

	for (int i = 0; i < lengthof(synonyms); i++)
	{
		if (strcmp(word, synonyms[i][0]) == 0)
			return synonyms[i][1];
	}
	return word;
}

uint64
cvg_command_digest(const char *text)
{
	const char *path = present_path();
	uint64		digest = XXH64(path, strlen(path), 0);
	core_yy_extra_type extra;
	core_yyscan_t scanner = scanner_init(text, &extra, &ScanKeywords, ScanKeywordTokens);
	core_YYSTYPE value;
	YYLTYPE		location;
	bool		in_condition = false;	/* within IF [NOT] EXISTS, which is not hashed */

	extra.escape_string_warning = false;
	while (core_yylex(&value, &location, scanner) != 0)
	{
		/* the scanner ends the current token with a NUL, in its own copy of the text */
		const char *word = extra.scanbuf + location;

		/* fold the case of unquoted words, and drop needless quotes around identifiers */
		if (strpbrk(word, "'\"$") == NULL)
			word = canonical_word(asc_tolower(word, strlen(word)));
		else if (word[0] == '"' && strcmp(quote_identifier(value.str), value.str) == 0)
			word = value.str;
		in_condition = strcmp(word, "if") == 0 ||
			(in_condition && (strcmp(word, "not") == 0 || strcmp(word, "exists") == 0));
		if (word[0] != '\0' && !in_condition)
			digest = XXH64(word, strlen(word), digest);
	}
	scanner_finish(scanner);
	return digest;
}

/* Change a setting until the current GUC nesting level ends. */
static void
set_option(const char *name, const char *value)
{
	(void) set_config_option(name, value, PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE, true, 0,
							 false);
}

CvgCommand *
cvg_command_with(const CvgCommand *command, List *settings)
{
	CvgCommand *copy = palloc_object(CvgCommand);

	*copy = *command;
	copy->changed = settings;
	return copy;
}

int
cvg_command_enter(const CvgCommand *command)
{
	int			nest = NewGUCNestLevel();
	bool		legacy = strcmp(command->settings[LITERALS_INDEX], LITERALS_NAME "=off") != 0;

	cvg_settings_adopt(command->changed, command->role, GUC_ACTION_SAVE);

	/* each place has its own setting, whatever else a peer may put there */
	for (int i = 0; i < lengthof(setting_names); i++)
	{
		size_t		len = strlen(setting_names[i]);

		if (strncmp(command->settings[i], setting_names[i], len) == 0 &&
			command->settings[i][len] == '=')
			set_option(setting_names[i], command->settings[i] + len + 1);
	}
	/* the issuer has checked function bodies if it was to, and they may name its temp tables */
	set_option("check_function_bodies", "off");
	set_option("session_replication_role", "origin");
	set_option("lock_timeout", LOCK_TIMEOUT);

	/*
	 * A session with an empty search path and no check of function bodies is taken for pg_dump's
	 * script, which gets legacy literals.  Quoting the empty path avoids that match.
	 */
	set_option(LITERALS_NAME, legacy ? "on" : "off");
	if (!legacy && cvg_has_dump_settings())
		set_option("search_path", "\"\"");
	return nest;
}
