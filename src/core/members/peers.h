/*-------------------------------------------------------------------------
 *
 * peers.h
 *	  The list in converge.peers:  name=conninfo, name=conninfo, ...
 *
 * A conninfo is either a URI (postgresql://...) or keyword=value pairs.
 * Inside single quotes (libpq's quoting of one value) and inside double
 * quotes (around a whole conninfo) a comma does not separate; in double
 * quotes "" stands for one.  In a URI a comma separates hosts, as libpq has
 * it, so a URI with commas is double-quoted.  A comma may stand at the end.
 * Names follow the rule for replica ids without '~'.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_PEERS_H
#define CVG_CORE_MEMBERS_PEERS_H

#include "core/base/base.h"

#define CVG_MAX_PEERS		256	/* entries in converge.peers of one database */

/* An incarnation's replica id is the name, '~' and four characters. */
#define CVG_MAX_NODE_NAME	56

typedef struct CvgPeerSpec
{
	char	   *name;			/* palloc'ed */
	char	   *conninfo;		/* palloc'ed, unquoted, trimmed */
} CvgPeerSpec;

/*
 * Parse text into *peers (palloc'ed array, *npeers).  An empty or blank text
 * is an empty list.  Errors: CVG_E_SYNTAX, CVG_E_BAD_ID, CVG_E_DUPLICATE,
 * with the byte offset.  Whether libpq understands the conninfo, and whether
 * it holds a password, is for the caller to see.
 */
extern CvgStatus cvg_peers_parse(const char *text, CvgPeerSpec **peers,
								 int *npeers, CvgError *err);
/*
 * The first character outside of single quotes that only looks like a space or
 * a quote: what it is, and where.  NULL if there is none.
 */
extern const char *cvg_find_lookalike(const char *text, size_t *offset);
extern void cvg_peers_free(CvgPeerSpec *peers, int npeers);

/* What is wrong with a node name, as a sentence; NULL if nothing is. */
extern const char *cvg_node_name_problem(const char *name);

/*
 * The likely mistake, as a sentence that quotes nothing: in a list that failed to parse, and in an
 * entry that libpq rejects.  The second returns NULL if it has no guess.
 */
extern const char *cvg_peers_mistake(const char *text, const CvgError *err);
extern const char *cvg_peer_mistake(const CvgPeerSpec *peer);

#endif							/* CVG_CORE_MEMBERS_PEERS_H */
