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

/* Why a peer does not serve us: our node was removed, or another server runs as that node. */
#define CVG_CAUSE_REMOVED		"converge_removed"
#define CVG_CAUSE_DUPLICATE		"converge_duplicate"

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

#endif							/* CVG_BACKEND_ERROR_CAUSES_H */
