/*-------------------------------------------------------------------------
 *
 * send_call.h
 *	  Writing a DDL command, or a call such as replicate(), into converge.commands for other nodes.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_SEND_CALL_H
#define CVG_SCHEMA_SEND_SEND_CALL_H

#include "node/compat.h"

#include "schema/run/run_command.h"

/*
 * Is DDL that runs now to be replicated?  That takes converge.replicate_ddl, and a writable
 * transaction on a named node.  It is false inside another replicated command.
 */
extern bool cvg_sends_commands(void);

/* Add a command of the given role to this transaction's log entry, and return its id. */
extern const char *cvg_send_text(const char *text, Oid role, CvgNewTable new_table);

/* Send a command as cvg_send_text() does.  "time" is what literals such as 'now' meant in it. */
extern const char *cvg_send_text_at(const char *text, Oid role, CvgNewTable new_table,
									TimestampTz time);

/* Tell the other nodes if a table that is about to be replicated replaces a dropped one. */
extern void cvg_announce_new_table(Oid relid);

/*
 * ERROR if a table that is to be replicated on all nodes has no key, and has rows on a peer, which
 * could not match them with ours.
 */
extern void cvg_check_empty_on_peers(Oid relid);

/*
 * For converge.replicate(): call cvg_announce_new_table(), and send the same call to the other
 * nodes if they all have the table (converge.common_objects).  Call before the table's rows are
 * logged.  The options may be NULL.
 */
extern void cvg_announce_replicate(Oid relid, const char *key, const char *granularity,
								   const char *on_delete, const char *state);

/*
 * Have the rows that a subscription writes to these tables (OIDs), which have just been replicated,
 * passed on if no other node subscribes to them (schema/ddl/subscriptions.c).
 */
extern void cvg_pass_on_subscriptions(List *tables);

/*
 * For converge.unreplicate(): send the same call to the other nodes if this transaction has created
 * the table.  Otherwise a NOTICE says that they go on replicating it.
 */
extern void cvg_announce_unreplicate(Oid relid);

/* Send a call of converge.replicate_schema(), if this node replicates the schema's new tables. */
extern void cvg_send_schema_call(Oid schema);

#endif							/* CVG_SCHEMA_SEND_SEND_CALL_H */
