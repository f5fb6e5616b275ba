/*-------------------------------------------------------------------------
 *
 * statement_claims.h
 *	  Making a transaction a migration, and claiming on all nodes what its statements need.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_STATEMENT_CLAIMS_H
#define CVG_TURNS_STATEMENT_CLAIMS_H

#include "node/compat.h"

/*
 * Make this transaction a migration, and get the claims and holds that a command needs; this may
 * wait for other nodes.  Call before a command that is to be sent, and before anything is concluded
 * about it from the catalogs.  "nested" says that a function or DO block runs it.
 */
extern void cvg_migration_prepare(Node *stmt, const char *text, bool nested);

/*
 * Is the command one that applications run all day, and that changes no shared definition?  Such a
 * command is about temporary or other private objects, or has nothing to do.  It needs no claims.
 */
extern bool cvg_command_is_private(Node *stmt);

/* After a command that was sent, claim whatever else it has affected (CvgTouch *) or locked. */
extern void cvg_migration_touched(List *touches);

#endif							/* CVG_TURNS_STATEMENT_CLAIMS_H */
