/*-------------------------------------------------------------------------
 *
 * fixed_text.c
 *	  Rewriting a DDL command, with constants for what each node would compute differently.
 *
 * The server computes some parts of a command once, and stores the result: the bounds of a
 * partition, the role that CURRENT_USER or SESSION_USER stands for, and a function's SET ... FROM
 * CURRENT.  Before issue_command.c sends a command to the other nodes, we "fix" these parts: we
 * write the results into the text, which nodes of any release can run.  All else stays as the user
 * has written it.  For example, FOR VALUES IN (current_date) becomes FOR VALUES IN ('2025-03-01').
 *
 * A literal such as 'now' is computed once, too, but only its type tells it from a string.  So
 * other nodes run such a command at this transaction's time instead (schema/run/command_text.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "common/keywords.h"
#include "node/sql/sql.h"
#include "optimizer/optimizer.h"
#include "parser/parse_expr.h"
#include "parser/parse_utilcmd.h"
#include "parser/scanner.h"
#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"
#include "schema/send/fixed_text.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/varlena.h"

/* ----------------------------------------------------------------
 *		Editing a text
 * ----------------------------------------------------------------
 */

/* Bytes of the text from start up to end, and what takes their place. */
typedef struct Span
{
	int			start;
	int			end;
	const char *replacement;
} Span;

/* A text, and the replacements that are to be made in it. */
typedef struct TextEdits
{
	const char *text;
	int			offset;			/* of the text, for locations in the statement */
	List	   *tokens;			/* of Span, once they are needed */
	List	   *edits;			/* of Span */
} TextEdits;

/* Return a palloc'ed Span.  replacement is NULL for a token. */
static Span *
new_span(int start, int end, const char *replacement)
{
	Span	   *span = palloc_object(Span);

	*span = (Span) {start, end, replacement};
	return span;
}

/* Note that the bytes from start up to end are to be replaced; edited_text() does it. */
static void
replace(TextEdits *e, int start, int end, const char *replacement)
{
	Assert(start <= end);
	e->edits = lappend(e->edits, new_span(start, end, replacement));
}

/*
 * Return the tokens (Span *) of the text.  We find the length of each by the NUL that the scanner
 * puts after it, in its own copy of the text.
 */
static List *
tokens_of(TextEdits *e)
{
	core_yy_extra_type extra;
	core_yyscan_t scanner;
	core_YYSTYPE value;
	YYLTYPE		location;

	if (e->tokens != NIL)
		return e->tokens;
	scanner = scanner_init(e->text, &extra, &ScanKeywords, ScanKeywordTokens);
	extra.escape_string_warning = false;
	while (core_yylex(&value, &location, scanner) != 0)
		e->tokens = lappend(e->tokens,
							new_span(location, location + strlen(extra.scanbuf + location), NULL));
	scanner_finish(scanner);
	return e->tokens;
}

/* Is the token this word, in any case? */
static bool
token_is(const TextEdits *e, const Span *token, const char *word)
{
	return token->end - token->start == strlen(word) &&
		pg_strncasecmp(e->text + token->start, word, strlen(word)) == 0;
}

/* list_sort() comparator: order spans by their start. */
static int
compare_spans(const ListCell *a, const ListCell *b)
{
	return ((const Span *) lfirst(a))->start - ((const Span *) lfirst(b))->start;
}

/* Return the text with all replacements made. */
static char *
edited_text(TextEdits *e)
{
	StringInfoData out;
	int			done = 0;

	initStringInfo(&out);
	list_sort(e->edits, compare_spans);
	foreach_ptr(Span, edit, e->edits)
	{
		Assert(edit->start >= done);
		appendBinaryStringInfo(&out, e->text + done, edit->start - done);
		appendStringInfoString(&out, edit->replacement);
		done = edit->end;
	}
	appendStringInfoString(&out, e->text + done);
	return out.data;
}

/* ----------------------------------------------------------------
 *		Roles and settings
 * ----------------------------------------------------------------
 */

/*
 * Replace CURRENT_USER, CURRENT_ROLE and SESSION_USER with the role's name.  On another node the
 * session is that of a worker, and the command may run as the table's owner.
 */
static void
fix_roles(TextEdits *e, Node *stmt)
{
	foreach_node(RoleSpec, role, cvg_statement_roles(stmt))
	{
		int			start = role->location - e->offset;

		/* CURRENT_ROLE and SESSION_USER are just as long */
		if (role->roletype != ROLESPEC_CSTRING && role->roletype != ROLESPEC_PUBLIC)
			replace(e, start, start + strlen("CURRENT_USER"),
					quote_identifier(get_rolespec_name(role)));
	}
}

/* Returns the present value of a setting, as it is written after SET ... TO. */
static char *
setting_text(const char *name)
{
	char	   *value = GetConfigOptionByName(name, NULL, false);
	List	   *items = NIL;
	char	   *text = NULL;

	if ((GetConfigOptionFlags(name, false) & GUC_LIST_QUOTE) == 0 ||
		!SplitIdentifierString(pstrdup(value), ',', &items) || items == NIL)
		return quote_literal_cstr(value);
	foreach_ptr(char, item, items)
		text = text == NULL ? quote_literal_cstr(item) :
			psprintf("%s, %s", text, quote_literal_cstr(item));
	return text;
}

/*
 * Replace FROM CURRENT in the options of a function with the setting's value.  The options have no
 * location, so we rely on their being in the order of the text.
 */
static void
fix_settings(TextEdits *e, List *options)
{
	int			at = 0;

	foreach_node(DefElem, option, options)
	{
		const VariableSetStmt *set = (VariableSetStmt *) option->arg;

		if (strcmp(option->defname, "set") != 0 || set->kind != VAR_SET_CURRENT)
			continue;
		while (++at < list_length(tokens_of(e)))
		{
			const Span *from = list_nth(e->tokens, at - 1);
			const Span *current = list_nth(e->tokens, at);

			if (token_is(e, from, "from") && token_is(e, current, "current"))
			{
				replace(e, from->start, current->end, psprintf("TO %s", setting_text(set->name)));
				break;
			}
		}
	}
}

/* ----------------------------------------------------------------
 *		Bounds of partitions
 * ----------------------------------------------------------------
 */

/* Return all expressions of a range or list bound. */
static List *
datums_of(const PartitionBoundSpec *bound)
{
	return list_concat(list_concat_copy(bound->lowerdatums, bound->upperdatums), bound->listdatums);
}

/* Is the statement's bound written with a function that is not immutable? */
static bool
calls_mutable(ParseState *pstate, const PartitionBoundSpec *bound)
{
	foreach_ptr(Node, datum, datums_of(bound))
	{
		/* MINVALUE and MAXVALUE look like columns */
		if (!IsA(datum, ColumnRef) &&
			contain_mutable_functions(transformExpr(pstate, copyObject(datum),
													EXPR_KIND_PARTITION_BOUND)))
			return true;
	}
	return false;
}

/*
 * Return the offset in the text at which the partition bound that begins at "start" ends: after the
 * one list of IN, or the two of FROM ... TO.
 */
static int
end_of_bound(TextEdits *e, const PartitionBoundSpec *bound, int start)
{
	int			lists = bound->listdatums != NIL ? 1 : 2;
	int			depth = 0;

	foreach_ptr(Span, token, tokens_of(e))
	{
		if (token->start < start)
			continue;
		if (token_is(e, token, "("))
			depth++;
		else if (token_is(e, token, ")") && --depth == 0 && --lists == 0)
			return token->end;
	}
	elog(ERROR, "could not find the end of a partition bound");
}

/* Return the computed values of one list of a bound as SQL, whatever the session's settings. */
static char *
datums_text(List *datums)
{
	int			nest = cvg_codec_enter();
	StringInfoData text;

	initStringInfo(&text);
	foreach_ptr(Node, datum, datums)
	{
		PartitionRangeDatum *end = IsA(datum, Const) ? NULL : castNode(PartitionRangeDatum, datum);
		Const	   *value = (Const *) (end != NULL ? end->value : datum);
		Oid			output;
		bool		is_varlena;

		appendStringInfoString(&text, text.len > 0 ? ", " : "");
		if (value == NULL)
			appendStringInfoString(&text, end->kind == PARTITION_RANGE_DATUM_MINVALUE ?
								   "MINVALUE" : "MAXVALUE");
		else if (value->constisnull)
			appendStringInfoString(&text, "NULL");
		else
		{
			getTypeOutputInfo(value->consttype, &output, &is_varlena);
			appendStringInfoString(&text, quote_literal_cstr(
				OidOutputFunctionCall(output, value->constvalue)));
		}
	}
	cvg_codec_leave(nest);
	return text.data;
}

/*
 * Return a pointer to the partition bound in a CREATE TABLE ... PARTITION OF or an ATTACH
 * PARTITION, and set *parent to the partitioned table.  Returns NULL for other statements.
 */
static PartitionBoundSpec **
find_bound(Node *stmt, RangeVar **parent)
{
	AlterTableCmd *cmd;

	if (IsA(stmt, CreateStmt) && ((CreateStmt *) stmt)->partbound != NULL)
	{
		*parent = linitial(((CreateStmt *) stmt)->inhRelations);
		return &((CreateStmt *) stmt)->partbound;
	}
	if (!IsA(stmt, AlterTableStmt) || ((AlterTableStmt *) stmt)->objtype != OBJECT_TABLE ||
		((AlterTableStmt *) stmt)->cmds == NIL)
		return NULL;
	cmd = linitial(((AlterTableStmt *) stmt)->cmds);
	*parent = ((AlterTableStmt *) stmt)->relation;
	return cmd->subtype == AT_AttachPartition ? &castNode(PartitionCmd, cmd->def)->bound : NULL;
}

/*
 * Evaluate a bound for a partition of "parent", and return it as SQL with constants only.  Keeps no
 * lock, because the command takes a stronger one.
 */
static char *
compute_bound(ParseState *pstate, Oid parent, PartitionBoundSpec *bound)
{
	Relation	rel = table_open(parent, AccessShareLock);

	bound = transformPartitionBound(pstate, rel, copyObject(bound));
	table_close(rel, AccessShareLock);
	if (bound->listdatums != NIL)
		return psprintf("IN (%s)", datums_text(bound->listdatums));
	return psprintf("FROM (%s) TO (%s)", datums_text(bound->lowerdatums),
					datums_text(bound->upperdatums));
}

/* Parse the result of compute_bound().  Errors about its values will point to "location". */
static PartitionBoundSpec *
parse_bound(const char *text, int location)
{
	RawStmt    *raw = cvg_command_parse(psprintf("CREATE TABLE c PARTITION OF p FOR VALUES %s",
												 text));
	PartitionBoundSpec *bound = castNode(CreateStmt, raw->stmt)->partbound;

	bound->location = location;
	foreach_ptr(Node, datum, datums_of(bound))
	{
		if (IsA(datum, A_Const))
			((A_Const *) datum)->location = location;
		else
			castNode(ColumnRef, datum)->location = location;
	}
	return bound;
}

/*
 * If a statement has a partition bound that depends on the session or the clock, put its values
 * into both the text and the statement.  A bad parent table is left for the server to report.
 */
static void
fix_bound(TextEdits *e, Node *stmt)
{
	RangeVar   *name;
	PartitionBoundSpec **bound = find_bound(stmt, &name);
	ParseState *pstate;
	Oid			parent;
	int			start;
	int			end;
	char	   *fixed;

	if (bound == NULL || datums_of(*bound) == NIL)
		return;
	parent = RangeVarGetRelid(name, NoLock, true);
	if (get_rel_relkind(parent) != RELKIND_PARTITIONED_TABLE ||
		!cvg_class_ownercheck(parent, GetUserId()))
		return;
	pstate = make_parsestate(NULL);
	start = (*bound)->location - e->offset;
	end = end_of_bound(e, *bound, start);
	if (!calls_mutable(pstate, *bound) &&
		!cvg_names_the_time(pnstrdup(e->text + start, end - start)))
		return;
	fixed = compute_bound(pstate, parent, *bound);
	replace(e, start, end, fixed);
	*bound = parse_bound(fixed, (*bound)->location);
}

const char *
cvg_fix_values(Node *stmt, const char *text, int offset)
{
	TextEdits	e = {text, offset};

	fix_roles(&e, stmt);
	fix_bound(&e, stmt);
	if (IsA(stmt, CreateFunctionStmt))
		fix_settings(&e, ((CreateFunctionStmt *) stmt)->options);
	else if (IsA(stmt, AlterFunctionStmt))
		fix_settings(&e, ((AlterFunctionStmt *) stmt)->actions);
	return e.edits != NIL ? edited_text(&e) : text;
}
