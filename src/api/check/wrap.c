/*-------------------------------------------------------------------------
 *
 * wrap.c
 *	  Breaking prose and SQL into lines of a given width, for converge.check_text().
 *
 * SQL is split by the server's scanner, and broken only between tokens.  A string constant that is
 * too long for a line becomes several, since SQL joins constants that are separated by a newline.
 * psql shows tabs and newlines as something else, so within quotes they are written as escapes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/check/wrap.h"
#include "common/keywords.h"
#include "mb/pg_wchar.h"
#include "parser/scanner.h"
#include "parser/scansup.h"

/* The later lines of a statement are indented by so much more than its first. */
#define CONTINUATION_INDENT	4

/* A long string constant begins on the current line only if so many columns are free there. */
#define MIN_PIECE_WIDTH		12

/* The output that is being built. */
typedef struct Layout
{
	int			width;			/* the maximum, in terminal columns */
	int			indent;			/* of the next line that is started */
	List	   *lines;			/* those that are complete */
	StringInfoData line;		/* the current one; empty until it has text */
	int			used;			/* its width in columns, with the indent */
} Layout;

/* Return an empty layout. */
static Layout
new_layout(int indent, int width)
{
	Layout		layout = {width, indent};

	Assert(width - indent >= MIN_PIECE_WIDTH);
	initStringInfo(&layout.line);
	return layout;
}

/* Return the number of bytes of the character at p. */
static int
char_length(const char *p)
{
	return pg_encoding_mblen_bounded(GetDatabaseEncoding(), p);
}

/* Is the character at p one that a terminal does not show as itself? */
static bool
is_control(const char *p)
{
	return (unsigned char) *p < ' ' || pg_dsplen(p) < 0;
}

/* Return the number of terminal columns that a text without control characters takes. */
static int
display_width(const char *text)
{
	int			width = 0;

	for (const char *p = text; *p != '\0'; p += char_length(p))
		width += Max(pg_dsplen(p), 0);
	return width;
}

/* Return the number of columns that are free in the current line. */
static int
room(const Layout *layout)
{
	return layout->width - (layout->line.len > 0 ? layout->used : layout->indent);
}

/* End the current line, unless it is empty. */
static void
end_line(Layout *layout)
{
	if (layout->line.len > 0)
		layout->lines = lappend(layout->lines, pstrdup(layout->line.data));
	resetStringInfo(&layout->line);
}

/* Append text to the current line, whether it fits or not. */
static void
put(Layout *layout, const char *text)
{
	if (layout->line.len == 0)
	{
		appendStringInfoSpaces(&layout->line, layout->indent);
		layout->used = layout->indent;
	}
	appendStringInfoString(&layout->line, text);
	layout->used += display_width(text);
}

/*
 * Make room for a word of this width: append a space if the word fits after it, or else end the
 * line.
 */
static void
separate(Layout *layout, int width)
{
	if (layout->line.len > 0 && width < room(layout))
		put(layout, " ");
	else
		end_line(layout);
}

/* ----------------------------------------------------------------
 *		Prose
 * ----------------------------------------------------------------
 */

/* Append a word.  A word that is longer than a line is broken wherever the line ends. */
static void
put_word(Layout *layout, const char *word)
{
	separate(layout, display_width(word));
	for (const char *p = word; *p != '\0'; p += char_length(p))
	{
		if (pg_dsplen(p) > room(layout))
			end_line(layout);
		put(layout, pnstrdup(p, char_length(p)));
	}
}

List *
cvg_wrap_prose(const char *text, int indent, int width)
{
	Layout		layout = new_layout(indent, width);

	for (const char *p = text; *p != '\0';)
	{
		const char *word = p;

		while (*p != ' ' && !is_control(p))
			p += char_length(p);
		if (p > word)
			put_word(&layout, pnstrdup(word, p - word));
		if (*p == '\n')
			end_line(&layout);
		if (*p != '\0')
			p += char_length(p);
	}
	end_line(&layout);
	return layout.lines;
}

/* ----------------------------------------------------------------
 *		SQL
 * ----------------------------------------------------------------
 */

/* A token of SQL text. */
typedef struct Token
{
	const char *text;			/* as it is to be printed on one line */
	const char *string;			/* the value of a string constant; otherwise NULL */
	const char *comment;		/* the comments before it, or NULL */
	bool		follows_space;	/* white space or a comment precedes it */
} Token;

/* Must this value be written as an escape string, E'...'? */
static bool
needs_escapes(const char *value)
{
	for (const char *p = value; *p != '\0'; p += char_length(p))
	{
		if (*p == '\\' || is_control(p))
			return true;
	}
	return false;
}

/*
 * Return the character at p as it is written within a string constant.  A quote is doubled and not
 * escaped, because psql does not know that the later pieces of an escape string are such strings.
 */
static char *
spell_in_string(const char *p)
{
	char	   *spelling = pnstrdup(p, char_length(p));

	if (*p == '\'' || *p == '\\')
		return psprintf("%c%c", *p, *p);
	if (*p == '\n')
		return pstrdup("\\n");
	if (is_control(p))
	{
		spelling[0] = '\0';
		for (int i = 0; i < char_length(p); i++)
			spelling = psprintf("%s\\x%02x", spelling, (unsigned char) p[i]);
	}
	return spelling;
}

/* Return a string constant with this value. */
static char *
spell_string(const char *value)
{
	StringInfoData text;

	initStringInfo(&text);
	appendStringInfoString(&text, needs_escapes(value) ? "E'" : "'");
	for (const char *p = value; *p != '\0'; p += char_length(p))
		appendStringInfoString(&text, spell_in_string(p));
	appendStringInfoChar(&text, '\'');
	return text.data;
}

/* Return a quoted identifier as it is, or as U&"..." if it has control characters. */
static const char *
spell_identifier(const char *quoted)
{
	StringInfoData text;
	bool		has_controls = false;

	initStringInfo(&text);
	appendStringInfoString(&text, "U&");
	for (const char *p = quoted; *p != '\0'; p += char_length(p))
	{
		pg_wchar	code[2];

		has_controls |= is_control(p);
		(void) pg_mb2wchar_with_len(p, code, char_length(p));
		if (*p == '\\' || is_control(p))
			appendStringInfo(&text, "\\%04X", code[0]);
		else
			appendBinaryStringInfo(&text, p, char_length(p));
	}
	return has_controls ? text.data : quoted;
}

/* Is this token, as it is written, a string constant: '...', E'...', or in dollar quotes? */
static bool
is_string_constant(const char *word)
{
	return word[0] == '\'' || (pg_ascii_toupper(word[0]) == 'E' && word[1] == '\'') ||
		(word[0] == '$' && !isdigit((unsigned char) word[1]));
}

/* Return the comments between two tokens, or NULL if there is only white space. */
static char *
comment_between(const char *from, const char *until)
{
	while (from < until && scanner_isspace(*from))
		from++;
	return from < until ? pnstrdup(from, until - from) : NULL;
}

/* Split SQL into a list of Token.  The last one has no text, but may have a comment. */
static List *
scan_tokens(const char *sql)
{
	core_yy_extra_type extra;
	core_yyscan_t scanner = scanner_init(sql, &extra, &ScanKeywords, ScanKeywordTokens);
	const char *previous_end = sql;
	List	   *tokens = NIL;
	bool		more;

	extra.escape_string_warning = false;
	do
	{
		Token	   *token = palloc0_object(Token);
		core_YYSTYPE value;
		YYLTYPE		location;
		const char *start;
		char	   *word;

		/* the scanner ends each token with a NUL, in its own copy of the text */
		more = core_yylex(&value, &location, scanner) != 0;
		start = sql + (more ? location : strlen(sql));
		word = pstrdup(more ? extra.scanbuf + location : "");
		token->string = is_string_constant(word) ? value.str : NULL;
		token->text = token->string != NULL ? spell_string(token->string) :
			word[0] == '"' ? spell_identifier(word) : word;
		token->comment = comment_between(previous_end, start);
		token->follows_space = start > previous_end;
		previous_end = start + strlen(word);
		tokens = lappend(tokens, token);
	} while (more);
	scanner_finish(scanner);
	return tokens;
}

/* Return the width of the tokens from number "first" on, up to the next white space. */
static int
width_until_space(List *tokens, int first)
{
	int			width = 0;

	for (int i = first; i < list_length(tokens); i++)
	{
		const Token *token = list_nth(tokens, i);

		if (i > first && token->follows_space)
			break;
		width += display_width(token->text);
	}
	return width;
}

/* Append a string constant that is too long for a line, as one quoted piece on each line. */
static void
put_long_string(Layout *layout, const char *value)
{
	if (room(layout) < MIN_PIECE_WIDTH)
		end_line(layout);
	put(layout, needs_escapes(value) ? "E'" : "'");
	for (const char *p = value; *p != '\0'; p += char_length(p))
	{
		const char *spelling = spell_in_string(p);

		if (display_width(spelling) >= room(layout))
		{
			put(layout, "'");
			end_line(layout);
			put(layout, "'");
		}
		put(layout, spelling);
	}
	put(layout, "'");
}

/* Append a token, on a new line if it does not fit into the current one. */
static void
put_token(Layout *layout, const Token *token)
{
	int			width = display_width(token->text);

	if (token->string != NULL && width > layout->width - layout->indent)
	{
		put_long_string(layout, token->string);
		return;
	}
	if (width > room(layout))
		end_line(layout);
	put(layout, token->text);
}

/* Append an SQL comment on lines of its own, each of which begins with "--". */
static void
put_comment(Layout *layout, const char *comment)
{
	end_line(layout);
	foreach_ptr(char, line,
				cvg_wrap_prose(comment, 0, layout->width - layout->indent - strlen("-- ")))
	{
		put(layout, strncmp(line, "--", 2) == 0 ? line : psprintf("-- %s", line));
		end_line(layout);
	}
}

List *
cvg_wrap_sql(const char *sql, int indent, int width)
{
	Layout		layout = new_layout(indent, width);
	List	   *tokens = scan_tokens(sql);

	for (int i = 0; i < list_length(tokens); i++)
	{
		const Token *token = list_nth(tokens, i);

		if (token->comment != NULL)
			put_comment(&layout, token->comment);
		if (token->text[0] == '\0')
			break;
		if (token->follows_space)
			separate(&layout, width_until_space(tokens, i));
		put_token(&layout, token);
		layout.indent = indent + CONTINUATION_INDENT;
		if (strcmp(token->text, ";") == 0)
		{
			end_line(&layout);
			layout.indent = indent;
		}
	}
	end_line(&layout);
	return layout.lines;
}
