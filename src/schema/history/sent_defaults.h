/*-------------------------------------------------------------------------
 *
 * sent_defaults.h
 *	  Computing the default of a new column once, for the existing rows of all nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_SENT_DEFAULTS_H
#define CVG_HISTORY_SENT_DEFAULTS_H

#include "node/compat.h"

#include "schema/notes/record.h"

/*
 * Compute the defaults (CvgSentDefault *) to send with a statement that is about to run in this
 * session.  Returns NIL unless it adds columns to replicated tables whose defaults need that.  This
 * sends their secrets, so call it before the statement is sent.
 */
extern List *cvg_defaults_compute(Node *stmt);

/*
 * Edit a statement so that it adds its columns with these defaults (CvgSentDefault *).  Returns
 * what to pass to cvg_defaults_restore() when it has run; NIL if it was not edited.
 */
extern List *cvg_defaults_substitute(Node *stmt, List *defaults);

/* The secret that was sent for a column (storage/history/secret.h). */
typedef struct CvgSentSecret
{
	const char *secret;
	bool		tells_branches; /* it reaches branches that may not read all rows that it is for */
} CvgSentSecret;

/* Return the expression of a sent default.  At a branch, that may be a null in its place. */
extern const char *cvg_default_text(const CvgSentDefault *sent);

/* Return the secret of a sent default, or NULL if it has none. */
extern const char *cvg_default_secret(const CvgSentDefault *sent);

/* Return the secret for a column that the edited statement is adding right now, or NULL. */
extern const CvgSentSecret *cvg_sent_secret(const char *column);

/* Give the new columns the defaults that the user has written. */
extern void cvg_defaults_restore(List *substituted);

#endif							/* CVG_HISTORY_SENT_DEFAULTS_H */
