/*-------------------------------------------------------------------------
 *
 * send_command.h
 *	  Running a command here, and sending it to the other nodes if they can run it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MIGRATION_SEND_COMMAND_H
#define CVG_MIGRATION_SEND_COMMAND_H

#include "backend/utility.h"

/*
 * Run a utility statement under converge.replicate_ddl.  It is sent if why_local is NULL and
 * nothing speaks against that.  Otherwise why_local is the detail of a NOTICE, or empty for none.
 * ERROR if it cannot be sent and has changed a replicated table.
 */
extern void cvg_send_statement(CvgUtility *u, Node *stmt, const char *why_local);

/* Run and send a command for execute_ddl(), and return its id.  ERROR if it cannot be sent. */
extern const char *cvg_send_explicit(const char *text, RawStmt *raw);

/* Is a command running that was issued here, under converge.replicate_ddl or by execute_ddl()? */
extern bool cvg_command_is_issued(void);

/* A user's event trigger is about to fire for it, and may use what it has created. */
extern void cvg_command_before_trigger(void);

/* Is the running command one for all nodes, as far as is known yet? */
extern bool cvg_command_may_be_sent(void);

/* Has the running command been sent, and will the other nodes run it? */
extern bool cvg_command_is_sent(void);

/* Run a statement of another node's command, and record the objects that it creates. */
extern void cvg_run_received(CvgUtility *u);

/*
 * Called when the running command has created a table, before it is replicated; "wanted" is what
 * the table's schema asks for on this node.  Returns whether to replicate the table, which for
 * another node's command is what that node did.
 */
extern bool cvg_command_made_table(Oid relid, bool wanted);

/* This statement's part of the query string. */
extern char *cvg_own_text(const CvgUtility *u);

#endif							/* CVG_MIGRATION_SEND_COMMAND_H */
