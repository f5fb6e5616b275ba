/*-------------------------------------------------------------------------
 *
 * peers.c
 *	  Parser of the list in converge.peers.
 *
 *	  list     = [ item { "," item } [ "," ] ]
 *	  item     = name "=" conninfo
 *	  conninfo = '"' anything, with "" for one quote '"'
 *			   | URI up to a comma
 *			   | keyword=value pairs up to a comma outside of a value
 *
 * White space, line breaks included, may stand around every token.  Values
 * of pairs are delimited as libpq does it: a value that begins with a single
 * quote ends at the next one, any other at white space, and a backslash takes
 * the next byte literally in both.  A single quote elsewhere is an ordinary
 * byte.  Quotes and backslashes of values stay in the result, as libpq reads
 * them; of the double quotes round a conninfo nothing stays.
 *
 * No item may be empty, so a stray comma is an error.  A trailing one is
 * allowed, since that is where lists are added to.
 *
 * Text copied from a web page or a chat may contain characters that only look
 * like spaces and quotes.  libpq would take them for part of a value and fail
 * to find the host; cvg_find_lookalike() reports them first.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/peers.h"

#include "core/base/scan.h"

#define SPACES	" \t\n\v\f\r"

/* The text ends with a NUL, so *s->p may always be read. */
static bool
at_item_end(const CvgScanner *s)
{
	return *s->p == '\0' || *s->p == ',';
}

static bool
is_space(char c)
{
	return c != '\0' && strchr(SPACES, c) != NULL;
}

static bool
has_prefix(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Step over a byte and, if it is a backslash, over what it escapes. */
static void
skip_escaped(CvgScanner *s)
{
	s->p += s->p[0] == '\\' && s->p[1] != '\0' ? 2 : 1;
}

/* The scan_* functions that return a string return a palloc'ed one, even on failure. */
static char *
scan_name(CvgScanner *s)
{
	CvgSlice	name = cvg_slice(s->p, strcspn(s->p, "=," SPACES));

	if (!cvg_replica_id_valid(name) || memchr(name.data, '~', name.len) != NULL)
		(void) cvg_scan_fail(s, name.len == 0 ? CVG_E_SYNTAX : CVG_E_BAD_ID, s->p);
	s->p += name.len;
	return cvg_slice_string(name);
}

/* A whole conninfo in double quotes; white space at its ends is dropped. */
static char *
scan_double_quoted(CvgScanner *s)
{
	const char *open = s->p++;
	char	   *copy = palloc(s->end - open);
	size_t		len = 0;

	for (; *s->p != '\0' && (*s->p != '"' || s->p[1] == '"'); s->p++)
	{
		if (*s->p == '"')
			s->p++;
		if (len > 0 || !is_space(*s->p))
			copy[len++] = *s->p;
	}
	while (len > 0 && is_space(copy[len - 1]) && !(len > 1 && copy[len - 2] == '\\'))
		len--;
	copy[len] = '\0';
	if (len == 0 || !cvg_scan_char(s, '"'))
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, open);
	return copy;
}

/* The value of a pair, after its "=" and any white space. */
static void
skip_value(CvgScanner *s)
{
	const char *start = s->p;

	if (!cvg_scan_char(s, '\''))
	{
		while (!at_item_end(s) && !is_space(*s->p))
			skip_escaped(s);
		return;
	}
	while (*s->p != '\'' && *s->p != '\0')
		skip_escaped(s);
	if (!cvg_scan_char(s, '\''))
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
}

/*
 * A URI, in which nothing is quoted, or keyword=value pairs.  Anything that is not a pair is passed
 * on as it is, since libpq has the better error message.
 */
static char *
scan_unquoted(CvgScanner *s)
{
	const char *start = s->p;
	const char *end = start;	/* past the last token, which may be an escaped space */
	bool		uri = has_prefix(start, "postgresql://") || has_prefix(start, "postgres://");
	bool		value = false;

	for (; !at_item_end(s); (void) cvg_scan_spaces(s))
	{
		if (value)
			skip_value(s);
		else
			s->p++;
		end = s->p;
		value = !value && !uri && end[-1] == '=';
	}
	if (end == start)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
	return cvg_slice_string(cvg_slice(start, end - start));
}

static CvgPeerSpec
scan_item(CvgScanner *s)
{
	CvgPeerSpec peer;

	peer.name = scan_name(s);
	(void) cvg_scan_expect(s, '=');
	peer.conninfo = *cvg_scan_spaces(s) == '"' ? scan_double_quoted(s) : scan_unquoted(s);
	if (!cvg_scan_at_end(s))
		(void) cvg_scan_expect(s, ',');
	return peer;
}

CvgStatus
cvg_peers_parse(const char *text, CvgPeerSpec **peers, int *npeers,
				CvgError *err)
{
	CvgPeerSpec *list = NULL;
	int			n = 0;
	CvgScanner	s;

	cvg_scan_init(&s, cvg_slice_cstring(text));
	for (; cvg_scan_ok(&s) && !cvg_scan_at_end(&s); n++)
	{
		const char *start = s.p;

		list = cvg_grow(list, n, sizeof(CvgPeerSpec));
		list[n] = scan_item(&s);
		for (int i = 0; i < n; i++)
		{
			if (strcmp(list[i].name, list[n].name) == 0)
				(void) cvg_scan_fail(&s, CVG_E_DUPLICATE, start);
		}
	}
	*peers = cvg_scan_ok(&s) ? list : NULL;
	*npeers = cvg_scan_ok(&s) ? n : 0;
	if (cvg_scan_ok(&s))
		return CVG_OK;
	cvg_peers_free(list, n);
	return cvg_fail(err, s.status, s.offset);
}

void
cvg_peers_free(CvgPeerSpec *peers, int npeers)
{
	if (peers == NULL)
		return;
	for (int i = 0; i < npeers; i++)
	{
		pfree(peers[i].name);
		pfree(peers[i].conninfo);
	}
	pfree(peers);
}

/* ----------
 * Characters that look like others
 * ----------
 */

static const struct
{
	const char *bytes;			/* UTF-8 */
	const char *what;
}			lookalikes[] =
{
	{"\xC2\xA0", "a no-break space"},
	{"\xE2\x80\xAF", "a no-break space"},
	{"\xE2\x81\xA0", "a word joiner"},
	{"\xE2\x80\x8B", "a zero-width space"},
	{"\xEF\xBB\xBF", "a byte order mark"},
	{"\xE3\x80\x80", "an ideographic space"},
	{"\xE2\x80\x98", "a typographic quote"},
	{"\xE2\x80\x99", "a typographic quote"},
	{"\xE2\x80\x9A", "a typographic quote"},
	{"\xE2\x80\x9C", "a typographic quote"},
	{"\xE2\x80\x9D", "a typographic quote"},
	{"\xE2\x80\x9E", "a typographic quote"},
	{"\xC2\xAB", "a typographic quote"},
	{"\xC2\xBB", "a typographic quote"}
};

const char *
cvg_find_lookalike(const char *text, size_t *offset)
{
	bool		quoted = false;

	for (size_t i = 0; text[i] != '\0'; i++)
	{
		if (text[i] == '\\' && text[i + 1] != '\0')
		{
			i++;
			continue;
		}
		if (text[i] == '\'')
			quoted = !quoted;
		for (size_t j = 0; !quoted && j < lengthof(lookalikes); j++)
		{
			if (has_prefix(text + i, lookalikes[j].bytes))
			{
				*offset = i;
				return lookalikes[j].what;
			}
		}
	}
	return NULL;
}

/* ----------
 * Explaining mistakes
 * ----------
 */

#define NO_NAME		"Each entry must begin with a node name and \"=\"."
#define KEYWORD_AS_NAME	NO_NAME " Within a connection string, separate the keywords with spaces."

/* Are the first bytes of a text a common keyword of connection strings? */
static bool
is_keyword(const char *text, size_t len)
{
	static const char *const keywords[] = {
		"host", "hostaddr", "port", "dbname", "user", "service"
	};

	for (size_t i = 0; i < lengthof(keywords); i++)
	{
		if (cvg_slice_eq(cvg_slice(text, len), cvg_slice_cstring(keywords[i])))
			return true;
	}
	return false;
}

const char *
cvg_node_name_problem(const char *name)
{
	if (strlen(name) > CVG_MAX_NODE_NAME)
		return "A node name has at most " CppAsString2(CVG_MAX_NODE_NAME) " bytes.";
	if (strchr(name, '~') != NULL || !cvg_replica_id_valid(cvg_slice_cstring(name)))
		return "A node name can contain only letters, digits, \"_\", \"-\", and \".\".";
	return NULL;
}

const char *
cvg_peers_mistake(const char *text, const CvgError *err)
{
	const char *at = text + Min(err->offset, strlen(text));
	const char *uri = strstr(text, "://");

	if (err->status == CVG_E_DUPLICATE)
		return is_keyword(at, strcspn(at, "=" SPACES)) ? KEYWORD_AS_NAME :
			"A node is listed twice.";
	if (has_prefix(at, "postgresql://") || has_prefix(at, "postgres://"))
		return NO_NAME;
	if (*at == '"' || *at == '\'')
		return "A quote is misplaced or unterminated.";
	if (uri != NULL && uri < at && strchr(uri, ',') != NULL && strchr(uri, ',') < at)
		return "A URI with several hosts must be enclosed in double quotes.";
	if (err->status == CVG_E_BAD_ID)
		return cvg_node_name_problem("~");
	return NO_NAME " Separate entries with one comma, and enclose a connection string that "
				   "contains a comma in double quotes.";
}

const char *
cvg_peer_mistake(const CvgPeerSpec *peer)
{
	if (is_keyword(peer->name, strlen(peer->name)))
		return KEYWORD_AS_NAME;
	if (peer->conninfo[0] == '\'')
		return "Enclose a whole connection string in double quotes, not in single quotes.";
	for (const char *word = peer->conninfo; *word != '\0'; word += strspn(word, SPACES))
	{
		size_t		len = strcspn(word, SPACES);
		size_t		key = strcspn(word, "=" SPACES);
		const char *value = word + Min(key + 1, len);
		bool		starts_entry = has_prefix(value, "host=") || has_prefix(value, "service=") ||
			has_prefix(value, "dbname=") || has_prefix(value, "postgresql://") ||
			has_prefix(value, "postgres://") || *value == '"';

		if (word > peer->conninfo && starts_entry)
			return "A comma is missing between two entries.";
		if (key < len && strcspn(word, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") < Min(key, strcspn(word, ":")))
			return "Keywords such as host and dbname must be in lower case.";
		word += len;
	}
	return NULL;
}
