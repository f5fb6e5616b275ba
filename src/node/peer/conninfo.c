/*-------------------------------------------------------------------------
 *
 * conninfo.c
 *	  Checking connection strings, taking them apart and putting them together.
 *
 * The exported functions are described in conninfo.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "lib/stringinfo.h"
#include "libpq-fe.h"
#include "node/peer/conninfo.h"
#include "parser/scansup.h"

#define INBOUND		"inbound"
#define BRANCH		"branch"
#define SPACES		" \t\n\v\f\r"

/* If a string begins with this word, return what follows the word; else NULL. */
static const char *
after_word(const char *conninfo, const char *word)
{
	size_t		len = strlen(word);

	if (pg_strncasecmp(conninfo, word, len) != 0)
		return NULL;
	return conninfo[len] == '\0' || scanner_isspace(conninfo[len]) ? conninfo + len : NULL;
}

bool
cvg_conninfo_is_branch(const char *conninfo)
{
	return after_word(conninfo, BRANCH) != NULL;
}

/* If a string is that of an inbound peer, return what follows its first word; else NULL. */
static const char *
after_inbound(const char *conninfo)
{
	return after_word(conninfo, cvg_conninfo_is_branch(conninfo) ? BRANCH : INBOUND);
}

bool
cvg_conninfo_inbound_role(const char *conninfo, char *role)
{
	const char *rest = after_inbound(conninfo);
	PQconninfoOption *options = rest != NULL ? PQconninfoParse(rest, NULL) : NULL;
	bool		others = false;

	role[0] = '\0';
	for (PQconninfoOption *opt = options; opt != NULL && opt->keyword != NULL; opt++)
	{
		if (opt->val == NULL)
			continue;
		if (strcmp(opt->keyword, "user") == 0 && strlen(opt->val) < NAMEDATALEN)
			strlcpy(role, opt->val, NAMEDATALEN);
		else if (strcmp(opt->keyword, "dbname") != 0)
			others = true;
	}
	PQconninfoFree(options);
	return role[0] != '\0' && !others;
}

/* The options that make up the location, in the order in which we write them. */
static const char *const location_keywords[] = {
	"host", "hostaddr", "port", "dbname", "target_session_attrs"
};

/* Is this option a part of the location, rather than of the login? */
static bool
is_location(const char *keyword)
{
	for (int i = 0; i < lengthof(location_keywords); i++)
	{
		if (strcmp(keyword, location_keywords[i]) == 0)
			return true;
	}
	return false;
}

/* Return a copy of one option's value, or NULL if it is unset or empty.  Frees the options. */
static char *
take_option(PQconninfoOption *options, const char *keyword)
{
	char	   *value = NULL;

	for (PQconninfoOption *opt = options; opt != NULL && opt->keyword != NULL; opt++)
	{
		if (strcmp(opt->keyword, keyword) == 0 && opt->val != NULL && opt->val[0] != '\0')
			value = pstrdup(opt->val);
	}
	PQconninfoFree(options);
	return value;
}

char *
cvg_conninfo_option(const char *conninfo, const char *keyword)
{
	return take_option(PQconninfoParse(conninfo, NULL), keyword);
}

char *
cvg_conninfo_user(const char *conninfo)
{
	const char *inbound = after_inbound(conninfo);
	char	   *user = cvg_conninfo_option(inbound != NULL ? inbound : conninfo, "user");

	if (user != NULL || cvg_conninfo_option(conninfo, "service") != NULL)
		return user;
	return take_option(PQconndefaults(), "user");
}

char *
cvg_conninfo_database(const char *conninfo)
{
	const char *inbound = after_inbound(conninfo);
	char	   *database = cvg_conninfo_option(inbound != NULL ? inbound : conninfo, "dbname");

	if (database != NULL || inbound != NULL || cvg_conninfo_option(conninfo, "service") != NULL)
		return database;
	return cvg_conninfo_option(conninfo, "user");
}

/* Append keyword=value to a connection string, with quotes if necessary. */
static void
append_option(StringInfo out, const char *keyword, const char *value)
{
	const char *quote = strpbrk(value, SPACES "'\\") != NULL ? "'" : "";

	appendStringInfo(out, "%s%s=%s", out->len > 0 ? " " : "", keyword, quote);
	for (const char *c = value; *c != '\0'; c++)
	{
		if (*c == '\'' || *c == '\\')
			appendStringInfoChar(out, '\\');
		appendStringInfoChar(out, *c);
	}
	appendStringInfoString(out, quote);
}

/* Append the location of a connection string to "out", or its login if "location" is false. */
static void
append_part(StringInfo out, const char *conninfo, bool location)
{
	PQconninfoOption *options = PQconninfoParse(conninfo, NULL);

	for (int i = 0; location && i < lengthof(location_keywords); i++)
	{
		char	   *value = cvg_conninfo_option(conninfo, location_keywords[i]);

		if (value != NULL)
			append_option(out, location_keywords[i], value);
	}
	for (PQconninfoOption *opt = options; !location && opt != NULL && opt->keyword != NULL; opt++)
	{
		if (!is_location(opt->keyword) && opt->val != NULL && opt->val[0] != '\0')
			append_option(out, opt->keyword, opt->val);
	}
	PQconninfoFree(options);
}

char *
cvg_conninfo_location(const char *conninfo)
{
	StringInfoData out;

	if (cvg_conninfo_option(conninfo, "service") != NULL &&
		cvg_conninfo_option(conninfo, "host") == NULL)
		return NULL;
	initStringInfo(&out);
	append_part(&out, conninfo, true);
	return out.len > 0 ? out.data : NULL;
}

char *
cvg_conninfo_make(const char *host, const char *port, const char *dbname, const char *user)
{
	StringInfoData out;

	initStringInfo(&out);
	append_option(&out, "host", host);
	append_option(&out, "port", port);
	append_option(&out, "dbname", dbname);
	append_option(&out, "user", user);
	return out.data;
}

char *
cvg_conninfo_inbound(const char *role)
{
	StringInfoData out;

	initStringInfo(&out);
	appendStringInfoString(&out, INBOUND);
	append_option(&out, "user", role);
	return out.data;
}

char *
cvg_conninfo_combine(const char *location, const char *login)
{
	StringInfoData out;

	initStringInfo(&out);
	append_part(&out, location, true);
	append_part(&out, login, false);
	return out.data;
}

/* Does libpq accept this string? */
static bool
is_valid(const char *conninfo)
{
	PQconninfoOption *options = PQconninfoParse(conninfo, NULL);
	bool		valid = options != NULL;

	PQconninfoFree(options);
	return valid;
}

/* Return what follows the value of an option, or NULL if its closing quote is missing. */
static const char *
after_value(const char *c)
{
	bool		is_quoted = *c == '\'';

	for (c += is_quoted; *c != '\0'; c++)
	{
		if (strchr(is_quoted ? "'" : SPACES, *c) != NULL)
			return c + 1;
		if (*c == '\\' && c[1] != '\0')
			c++;
	}
	return is_quoted ? NULL : c;
}

/* May this word, after the given options, be a part of a password or of a URI? */
static bool
may_be_secret(const char *word, const char *before)
{
	return strpbrk(word, ":@") != NULL || cvg_conninfo_check(before) == CVG_CONNINFO_PASSWORD;
}

/* libpq's own message is of no use here: it may quote a password, in the server's language. */
char *
cvg_conninfo_problem(const char *conninfo)
{
	if (is_valid(conninfo))
		return NULL;
	if (strstr(pnstrdup(conninfo, strcspn(conninfo, "=")), "://") != NULL)
		return pstrdup("the URI has a wrong scheme, host list or parameter, or a special character "
					   "that is not percent-encoded");
	for (const char *c = conninfo + strspn(conninfo, SPACES); *c != '\0'; c += strspn(c, SPACES))
	{
		const char *word = c;
		char	   *keyword = pnstrdup(word, strcspn(word, "=" SPACES));

		c += strlen(keyword);
		c += strspn(c, SPACES);
		if (*c++ != '=')
			return pstrdup("a word is not followed by \"=\"; a value with spaces needs single "
						   "quotes");
		if (!is_valid(psprintf("%s=", keyword)))
			return may_be_secret(keyword, pnstrdup(conninfo, word - conninfo)) ?
				pstrdup("an option is unknown; a value with spaces needs single quotes") :
				psprintf("invalid connection option \"%s\"", keyword);
		c = after_value(c + strspn(c, SPACES));
		if (c == NULL)
			return pstrdup("unterminated quoted string in connection info string");
	}
	return pstrdup("out of memory");
}

CvgConninfoCheck
cvg_conninfo_check(const char *conninfo)
{
	PQconninfoOption *options;
	CvgConninfoCheck result;
	char		role[NAMEDATALEN];

	if (after_inbound(conninfo) != NULL)
		return cvg_conninfo_inbound_role(conninfo, role) ? CVG_CONNINFO_OK :
														   CVG_CONNINFO_BAD_INBOUND;
	options = PQconninfoParse(conninfo, NULL);
	result = options != NULL ? CVG_CONNINFO_OK : CVG_CONNINFO_INVALID;
	for (PQconninfoOption *opt = options; opt != NULL && opt->keyword != NULL; opt++)
	{
		/* libpq marks password-like options, except for the SCRAM keys of newer versions */
		if (opt->val != NULL && opt->val[0] != '\0' &&
			(opt->dispchar[0] == '*' || strcmp(opt->keyword, "scram_client_key") == 0 ||
			 strcmp(opt->keyword, "scram_server_key") == 0))
			result = CVG_CONNINFO_PASSWORD;
	}
	PQconninfoFree(options);
	return result;
}
