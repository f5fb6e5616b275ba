/*-------------------------------------------------------------------------
 *
 * fixed_queries.h
 *	  The statements that a node sends to a peer, besides SET and calls of the protocol.
 *
 * They are formats for printf().  A branch may run no others (branch_statements.c), so one that is
 * added here must show no rows, and needs a line there.  Each %s is between single quotes, except
 * in CVG_QUERY_PREPARE.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_FIXED_QUERIES_H
#define CVG_PEER_FIXED_QUERIES_H

#include "node/compat.h"

/* Is there a pooler, the extension, a function and a group id?  The first is for no function. */
#define CVG_QUERY_PROBE_FOR(function) \
	"SELECT pg_catalog.pg_backend_pid(), pg_catalog.to_regnamespace('converge'), " function \
	", pg_catalog.current_setting('converge.group_id', true)"
#define CVG_QUERY_PROBE				CVG_QUERY_PROBE_FOR("NULL")
#define CVG_QUERY_PROBE_FUNCTION \
	CVG_QUERY_PROBE_FOR("pg_catalog.to_regprocedure('%s(pg_catalog.bytea)')")

#define CVG_QUERY_HAS_FUNCTION		"SELECT pg_catalog.to_regprocedure('%s') IS NOT NULL"
#define CVG_QUERY_PREPARE			"PREPARE \"%s\" (pg_catalog.bytea) AS SELECT %s($1)"
#define CVG_QUERY_RELAY				"CALL converge.relay(pg_catalog.decode('%s', 'hex'))"
#define CVG_QUERY_HAS_PEER \
	"SELECT FROM converge.stat_get_peers() WHERE name OPERATOR(pg_catalog.=) '%s'"

/* May this role call the protocol? */
#define CVG_IS_PEER_ROLE \
	"pg_catalog.has_function_privilege('converge.hello(pg_catalog.bytea)', 'EXECUTE')"
#define CVG_QUERY_IS_PEER_ROLE		"SELECT " CVG_IS_PEER_ROLE

/* Tell the peer that our group has a node of its name. */
#define CVG_QUERY_CLAIM \
	"SELECT converge.membership(pg_catalog.decode('%s', 'hex')) WHERE " CVG_IS_PEER_ROLE

/*
 * Identify a database and its node.  Any role may run this, on any release.  All names are
 * qualified, because behind a pooler the search_path is not ours.
 */
#define CVG_QUERY_DESTINATION \
	"SELECT pg_catalog.json_build_object(" \
	"  'database', pg_catalog.concat(EXTRACT(epoch FROM pg_catalog.pg_postmaster_start_time())," \
	"    pg_catalog.current_database())," \
	"  'name', pg_catalog.current_setting('converge.node_name', true)," \
	"  'peer', " CVG_IS_PEER_ROLE ")"

#endif							/* CVG_PEER_FIXED_QUERIES_H */
