/*-------------------------------------------------------------------------
 *
 * send_call.h
 *	  Writing commands for other nodes, among them calls of replicate() and replicate_schema().
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_SEND_CALL_H
#define CVG_SCHEMA_SEND_SEND_CALL_H

#include "node/compat.h"

#include "schema/run/run_command.h"

/* Is converge.replicate_ddl in effect?  Not for what is part of another command. */
extern bool cvg_sends_commands(void);

/* Add a command of the given role to this transaction's log entry, and return its id. */
extern const char *cvg_send_text(const char *text, Oid role, CvgNewTable new_table);

/* Likewise, for a command that has read literals such as 'now' at the given time. */
extern const char *cvg_send_text_at(const char *text, Oid role, CvgNewTable new_table,
									TimestampTz time);

/* Call this before a table is replicated: it tells the other nodes if it replaces a dropped one. */
extern void cvg_announce_new_table(Oid relid);

/*
 * Do that for replicate(), and have the other nodes replicate the table too if a replicated
 * migration has created it.  The table's rows must follow.  Options may be NULL.
 */
extern void cvg_announce_replicate(Oid relid, const char *key, const char *granularity,
								   const char *on_delete, const char *state);

/* Have them stop replicating a table that this transaction has created, or say that they go on. */
extern void cvg_announce_unreplicate(Oid relid);

/* Likewise have them replicate the future tables of a schema, if this node does. */
extern void cvg_send_schema_call(Oid schema);

#endif							/* CVG_SCHEMA_SEND_SEND_CALL_H */
