/*-------------------------------------------------------------------------
 *
 * error_causes.h
 *	  Telling errors apart that share a SQLSTATE.
 *
 * No code decides by the wording of a message.  Where the SQLSTATE says too little, and has to stay
 * for programs and older nodes, the error also names its *cause*.  That travels in the field for a
 * constraint's name, so it reaches peers too.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_ERROR_CAUSES_H
#define CVG_BACKEND_ERROR_CAUSES_H

#include "node/compat.h"

/* Entries that a node needs were removed from the peer's log. */
#define CVG_CAUSE_LOG_CUT		"converge_log_cut"

/* The peer's log lacks an entry, or a part of one. */
#define CVG_CAUSE_LOG_GAP		"converge_log_gap"

/* Why we could not connect to a peer. */
#define CVG_CAUSE_LOGIN_REFUSED	"converge_login_refused"
#define CVG_CAUSE_NO_DATABASE	"converge_no_database"
#define CVG_CAUSE_NO_EXTENSION	"converge_no_extension"
#define CVG_CAUSE_NO_CONNECT	"converge_no_connect"	/* the role lacks that privilege */
#define CVG_CAUSE_HANDSHAKE		"converge_handshake"	/* libpq has rejected the server */
#define CVG_CAUSE_NO_SERVER		"converge_no_server"	/* its hosts answer that none runs */

/* Why a peer does not serve us: our node was removed, or another server runs as that node. */
#define CVG_CAUSE_REMOVED		"converge_removed"
#define CVG_CAUSE_DUPLICATE		"converge_duplicate"

/* An office has refused an entry of a branch (replication/branch/gate.c). */
#define CVG_CAUSE_BRANCH_REFUSED	"converge_branch_refused"

/* Why an office does not serve a branch. */
#define CVG_CAUSE_BRANCH_AHEAD		"converge_branch_ahead"
#define CVG_CAUSE_BRANCH_UNDECLARED	"converge_branch_undeclared"

/* The peer has raised the error, and has named no cause. */
#define CVG_CAUSE_AT_PEER		"converge_at_peer"

/* Inside ereport(), name the cause. */
static inline int
cvg_errcause(const char *cause)
{
	return err_generic_string(PG_DIAG_CONSTRAINT_NAME, cause);
}

/* Return the cause of an error, or "". */
static inline const char *
cvg_error_cause(const ErrorData *error)
{
	return error->constraint_name != NULL ? error->constraint_name : "";
}

/* Has an error this cause? */
static inline bool
cvg_error_is(const ErrorData *error, const char *cause)
{
	return strcmp(cvg_error_cause(error), cause) == 0;
}

/*
 * If an error in connecting to a peer or greeting it is a *refusal*, return its reason in words
 * that anybody may see; else NULL.  A refusal comes from a server that runs, and so does not end by
 * waiting.  A server that is off, starting, stopping or full refuses nothing.
 */
static inline const char *
cvg_refusal_reason(const ErrorData *error)
{
	if (cvg_error_is(error, CVG_CAUSE_LOGIN_REFUSED))
		return "the login was refused";
	if (cvg_error_is(error, CVG_CAUSE_HANDSHAKE))
		return "the servers do not agree on TLS or authentication";
	if (cvg_error_is(error, CVG_CAUSE_NO_DATABASE))
		return "the database does not exist";
	if (cvg_error_is(error, CVG_CAUSE_NO_EXTENSION))
		return "the database does not have the extension";
	if (cvg_error_is(error, CVG_CAUSE_NO_CONNECT) ||
		error->sqlerrcode == ERRCODE_INSUFFICIENT_PRIVILEGE)
		return "the role lacks a privilege";
	if (cvg_error_is(error, CVG_CAUSE_DUPLICATE) ||
		error->sqlerrcode == ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION ||
		error->sqlerrcode == ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE ||
		error->sqlerrcode == ERRCODE_PROGRAM_LIMIT_EXCEEDED)
		return "the database does not replicate with this node";
	return NULL;
}

#endif							/* CVG_BACKEND_ERROR_CAUSES_H */
