/*-------------------------------------------------------------------------
 *
 * statement_claims.h
 *	  Which statements make a transaction a migration, and what they claim.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_STATEMENT_CLAIMS_H
#define CVG_TURNS_STATEMENT_CLAIMS_H

#include "node/compat.h"

/*
 * Call before a command that is to be sent, and before anything is concluded from the catalogs
 * about it.  Gets the claims and holds that it needs.  nested: a function or DO block runs it.
 */
extern void cvg_migration_prepare(Node *stmt, const char *text, bool nested);

/* Call after such a command, with its touches (CvgTouch *).  Claims what was not foreseen. */
extern void cvg_migration_touched(List *touches);

#endif							/* CVG_TURNS_STATEMENT_CLAIMS_H */
