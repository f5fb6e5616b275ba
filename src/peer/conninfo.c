/*-------------------------------------------------------------------------
 *
 * conninfo.c
 *	  Checking the connection strings in converge.peers.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "libpq-fe.h"
#include "parser/scansup.h"
#include "peer/conninfo.h"

#define INBOUND		"inbound"

/* What follows the word "inbound" at the start of a connection string; NULL if it is not there. */
static const char *
after_inbound(const char *conninfo)
{
	size_t		len = strlen(INBOUND);

	if (pg_strncasecmp(conninfo, INBOUND, len) != 0)
		return NULL;
	return conninfo[len] == '\0' || scanner_isspace(conninfo[len]) ? conninfo + len : NULL;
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
		else
			others = true;
	}
	PQconninfoFree(options);
	return role[0] != '\0' && !others;
}

CvgConninfoCheck
cvg_conninfo_check(const char *conninfo)
{
	PQconninfoOption *options;
	CvgConninfoCheck result;
	char		role[NAMEDATALEN];

	if (after_inbound(conninfo) != NULL)
		return cvg_conninfo_inbound_role(conninfo, role) ? CVG_CONNINFO_OK : CVG_CONNINFO_BAD_INBOUND;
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
