/*-------------------------------------------------------------------------
 *
 * older_servers.h
 *	  What a DDL command needs of PostgreSQL itself, which a peer of an older major version may
 *	  lack.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_OLDER_SERVERS_H
#define CVG_SCHEMA_SEND_OLDER_SERVERS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* Could a peer run an older major version than this server? */
extern bool cvg_server_can_be_newer(void);

/*
 * Return the needs (char *) of a command that has run here: first our major version, and then what
 * may do instead, namely its syntax and each built-in function that it calls.
 */
extern List *cvg_server_needs(const char *command);

/* Does this server meet such a need of another node's command?  Runs nothing of the command. */
extern bool cvg_server_meets(const char *need);

/* Return the end of a sentence about a server that does not meet a need other than the version. */
extern char *cvg_describe_need(const char *need);

#endif							/* CVG_SCHEMA_SEND_OLDER_SERVERS_H */
