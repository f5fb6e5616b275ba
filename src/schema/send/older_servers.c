/*-------------------------------------------------------------------------
 *
 * older_servers.c
 *	  What a DDL command needs of PostgreSQL itself, which a peer of an older major version may
 *	  lack.
 *
 * DEFAULT uuidv7() or NOT ENFORCED is fine on PostgreSQL 18, and would stop all replication to a
 * node on 15.  The server records no dependencies on its built-in objects, so we find the calls in
 * the command's text.  peer_objects.c sends these *needs*, each a letter and a text:
 *
 *	 v18			the server is of this major version, or a later one
 *	 sCREATE ...	it can parse this command
 *	 f0 uuidv7		it has this built-in function for so many arguments
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "parser/parser.h"
#include "parser/scanner.h"
#include "schema/send/older_servers.h"
#include "utils/builtins.h"
#include "utils/guc.h"

/* The scanner's code for an identifier; see parser/scanner.h. */
#define TOKEN_IDENT		258

#define OLDEST_SERVER	15

/* Return the major version of this server. */
static int
major_version(void)
{
	return pg_strtoint32(GetConfigOption("server_version_num", false, false)) / 10000;
}

bool
cvg_server_can_be_newer(void)
{
	return major_version() > OLDEST_SERVER;
}

/* Raise an ERROR unless the text in arg can be parsed. */
static void
parse_command(void *arg)
{
	(void) raw_parser(arg, RAW_PARSE_DEFAULT);
}

bool
cvg_server_meets(const char *need)
{
	char	   *rest = NULL;
	long		number = need[0] != '\0' ? strtol(need + 1, &rest, 10) : 0;
	ErrorData  *error;

	switch (need[0])
	{
		case 'v':
			return major_version() >= number;
		case 's':
			error = cvg_attempt_undone(parse_command, pstrdup(need + 1));
			cvg_rethrow_if_canceled(error);
			return error == NULL;
		case 'f':
			return cvg_trusted_sql("SELECT FROM pg_proc WHERE proname = ltrim($1)::name"
								   " AND pronamespace = 'pg_catalog'::regnamespace"
								   " AND $2 >= pronargs - pronargdefaults"
								   " AND ($2 <= pronargs OR provariadic <> 0)",
								   "sl", rest, (int64) number) > 0;
		default:
			return true;		/* of a later release */
	}
}

/* An open parenthesis or bracket. */
typedef struct Bracket
{
	const char *name;			/* the identifier before a parenthesis, or NULL */
	int			items;
} Bracket;

/* Return the needs for all that looks like a call in a command. */
static List *
find_calls(const char *command)
{
	core_yy_extra_type extra;
	core_yyscan_t scanner = scanner_init(command, &extra, &ScanKeywords, ScanKeywordTokens);
	core_YYSTYPE value;
	YYLTYPE		location;
	const char *name = NULL;
	List	   *open = NIL;
	List	   *calls = NIL;
	int			token;

	extra.escape_string_warning = false;
	while ((token = core_yylex(&value, &location, scanner)) != 0)
	{
		Bracket    *inner = open != NIL ? llast(open) : NULL;

		if (inner != NULL && (token == ')' || token == ']'))
		{
			if (inner->name != NULL)
				calls = list_append_unique(calls, makeString(psprintf("f%d %s", inner->items,
																	  inner->name)));
			open = list_delete_last(open);
		}
		else if (inner != NULL && (inner->items == 0 || token == ','))
			inner->items++;
		if (token == '(' || token == '[')
		{
			inner = palloc0_object(Bracket);
			inner->name = token == '(' ? name : NULL;
			open = lappend(open, inner);
		}
		name = token == TOKEN_IDENT ? value.str : NULL;
	}
	scanner_finish(scanner);
	return calls;
}

List *
cvg_server_needs(const char *command)
{
	List	   *needs = list_make2(psprintf("v%d", major_version()), psprintf("s%s", command));

	foreach_node(String, call, find_calls(command))
	{
		if (cvg_server_meets(strVal(call)))
			needs = lappend(needs, strVal(call));
	}
	return needs;
}

char *
cvg_describe_need(const char *need)
{
	Assert(need[0] == 's' || need[0] == 'f');
	return need[0] == 's' ? pstrdup("does not know this syntax") :
		psprintf("has no function %s() with these arguments", strchr(need, ' ') + 1);
}
