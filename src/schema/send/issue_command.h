/*-------------------------------------------------------------------------
 *
 * issue_command.h
 *	  Running a user's DDL command on this node, with the steps that send it to the other nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_ISSUE_COMMAND_H
#define CVG_SCHEMA_SEND_ISSUE_COMMAND_H

#include "node/backend/utility.h"

/*
 * Run a utility statement under converge.replicate_ddl, and send it if it can run on the other
 * nodes.  If why_local is not NULL, the statement stays local, and why_local is the detail of a
 * NOTICE, or "" for none.  ERROR if the statement is not sent but has changed a replicated table.
 * stmt and text are what the other nodes are to run.
 */
[[gnu::nonnull(1)]]
extern void cvg_send_statement(CvgUtility *u, Node *stmt, const char *text, const char *why_local);

/* Run and send a command for execute_ddl(), and return its id.  ERROR if it cannot be sent. */
extern const char *cvg_send_explicit(const char *text, RawStmt *raw);

/*
 * Prepare for a user's event trigger that is about to fire for the running command.  The trigger
 * may write to or alter what the command has created, so new tables are replicated and the command
 * is sent now, ahead of what the trigger does.
 */
extern void cvg_command_before_trigger(void);

/* Run a statement of another node's command, and record the objects that it creates. */
extern void cvg_run_received(CvgUtility *u);

/*
 * Run a REFRESH MATERIALIZED VIEW CONCURRENTLY, and send it if that can be done (send_refresh.c).
 */
extern void cvg_send_concurrent_refresh(CvgUtility *u);

/* Return a copy of a statement's own part of the query string, which may contain several. */
extern char *cvg_own_text(const CvgUtility *u);

#endif							/* CVG_SCHEMA_SEND_ISSUE_COMMAND_H */
