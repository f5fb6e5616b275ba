/*-------------------------------------------------------------------------
 *
 * issue_command.h
 *	  Running a user's command, with what has to be done around it for the other nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_ISSUE_COMMAND_H
#define CVG_SCHEMA_SEND_ISSUE_COMMAND_H

#include "node/backend/utility.h"

/*
 * Run a utility statement under converge.replicate_ddl.  It is sent if why_local is NULL and
 * nothing speaks against that.  Otherwise why_local is the detail of a NOTICE, or empty for none.
 * ERROR if it cannot be sent and has changed a replicated table.
 */
extern void cvg_send_statement(CvgUtility *u, Node *stmt, const char *why_local);

/* Run and send a command for execute_ddl(), and return its id.  ERROR if it cannot be sent. */
extern const char *cvg_send_explicit(const char *text, RawStmt *raw);

/* A user's event trigger is about to fire for it, and may use what it has created. */
extern void cvg_command_before_trigger(void);

/* Run a statement of another node's command, and record the objects that it creates. */
extern void cvg_run_received(CvgUtility *u);

/* This statement's part of the query string. */
extern char *cvg_own_text(const CvgUtility *u);

#endif							/* CVG_SCHEMA_SEND_ISSUE_COMMAND_H */
