/*-------------------------------------------------------------------------
 *
 * conninfo.c
 *	  Checking the connection strings in converge.peers.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "libpq-fe.h"
#include "peer/conninfo.h"

CvgConninfoCheck
cvg_conninfo_check(const char *conninfo)
{
	PQconninfoOption *options = PQconninfoParse(conninfo, NULL);
	CvgConninfoCheck result = options != NULL ? CVG_CONNINFO_OK : CVG_CONNINFO_INVALID;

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
