/*-------------------------------------------------------------------------
 *
 * join_options.c
 *	  The setting converge.auto_join_options.
 *
 * See join_options.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/id_shares.h"
#include "core/members/peers.h"
#include "node/peer/join_options.h"
#include "utils/builtins.h"
#include "utils/guc.h"

#define SPACE	" \t\r\n"

#define OPTIONS	"The options are exclude, id_share, id_shares, join_only, schemas and witness."

static char *options_text = NULL;

/*
 * Return the length of the value at the start of a text, which ends at one of "ends" unless that is
 * in braces or quotes.  Returns -1 if those are not closed.
 */
static int
value_length(const char *text, const char *ends)
{
	char		quote = '\0';
	int			depth = 0;
	int			len = 0;

	for (; text[len] != '\0' && (quote || depth > 0 || strchr(ends, text[len]) == NULL); len++)
	{
		if (text[len] == '\\' && text[len + 1] != '\0')
			len++;
		else if (quote != '\0')
			quote = text[len] == quote ? '\0' : quote;
		else if (text[len] == '"' || text[len] == '\'')
			quote = text[len];
		else
			depth += (text[len] == '{') - (text[len] == '}');
	}
	return quote != '\0' || depth != 0 ? -1 : len;
}

/* Return a copy of a value without a comma at its end, and without single quotes around it. */
static char *
bare_value(const char *text, int len)
{
	if (len > 0 && text[len - 1] == ',')
		len--;
	if (len >= 2 && text[0] == '\'' && text[len - 1] == '\'')
		return pnstrdup(text + 1, len - 2);
	return pnstrdup(text, len);
}

/* Set one option.  value is NULL if there is none.  Returns what is wrong, or NULL. */
static char *
set_option(CvgJoinOptions *options, const char *name, char *value)
{
	int		   *number = pg_strcasecmp(name, "id_share") == 0 ? &options->id_share :
		pg_strcasecmp(name, "id_shares") == 0 ? &options->id_shares : NULL;
	char	  **list = pg_strcasecmp(name, "schemas") == 0 ? &options->schemas :
		pg_strcasecmp(name, "exclude") == 0 ? &options->exclude : NULL;
	bool	   *flag = pg_strcasecmp(name, "witness") == 0 ? &options->witness :
		pg_strcasecmp(name, "join_only") == 0 ? &options->join_only : NULL;

	if (flag != NULL)
		return parse_bool(value != NULL ? value : "on", flag) ? NULL :
			psprintf("Option \"%s\" must be on or off.", name);
	if (number == NULL && list == NULL)
		return psprintf("There is no option \"%s\".", name);
	if (value == NULL || value[0] == '\0')
		return psprintf("Option \"%s\" needs a value.", name);
	if (list != NULL)
		*list = value[0] == '{' ? value : psprintf("{%s}", value);
	else if (!parse_int(value, number, 0, NULL) || *number < 1 || *number > CVG_MAX_ID_SHARES)
		return psprintf("Option \"%s\" must be between 1 and %d.", name, CVG_MAX_ID_SHARES);
	return NULL;
}

/* Parse a value of the setting into *options.  Returns what is wrong, or NULL. */
static char *
parse_options(const char *text, CvgJoinOptions *options)
{
	char	   *problem = NULL;

	*options = (CvgJoinOptions) {0};
	while (problem == NULL && *(text += strspn(text, SPACE ",")) != '\0')
	{
		char	   *name = pnstrdup(text, strcspn(text, SPACE ",="));
		bool		is_list = pg_strcasecmp(name, "schemas") == 0 ||
			pg_strcasecmp(name, "exclude") == 0;
		char	   *value = NULL;

		text += strlen(name);
		text += strspn(text, SPACE);
		if (*text == '=')
		{
			int			len;

			text += text[1] == '>' ? 2 : 1;
			text += strspn(text, SPACE);
			len = value_length(text, is_list ? SPACE : SPACE ",");
			if (len < 0)
				return psprintf("A brace or quote in option \"%s\" is not closed.", name);
			value = bare_value(text, len);
			text += len;
		}
		problem = set_option(options, name, value);
	}
	return problem;
}

/* Check a new value of the setting. */
static bool
check_options(char **newval, void **extra, GucSource source)
{
	CvgJoinOptions options;
	size_t		offset;
	const char *lookalike = cvg_find_lookalike(*newval, &offset);
	const char *problem = parse_options(*newval, &options);

	if (lookalike != NULL)
		GUC_check_errdetail("At byte %zu: %s.", offset + 1, lookalike);
	else if (problem != NULL)
		GUC_check_errdetail("%s", problem);
	else
		return true;
	GUC_check_errhint(OPTIONS " Example: 'id_shares=64 exclude={cache, sessions}'.");
	return false;
}

void
cvg_join_options_define(void)
{
	DefineCustomStringVariable("converge.auto_join_options",
							   "Sets further arguments with which converge.auto_join creates or "
							   "joins a group.",
							   OPTIONS,
							   &options_text, "", PGC_SIGHUP, 0, check_options, NULL, NULL);
}

CvgJoinOptions
cvg_join_options(void)
{
	CvgJoinOptions options;

	(void) parse_options(options_text, &options);
	return options;
}
