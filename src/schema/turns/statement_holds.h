/*-------------------------------------------------------------------------
 *
 * statement_holds.h
 *	  Which statements make a transaction a migration, and which tables they need held.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_TURNS_STATEMENT_HOLDS_H
#define CVG_SCHEMA_TURNS_STATEMENT_HOLDS_H

#include "node/compat.h"

#include "tcop/utility.h"

/*
 * Call before a command that is to be sent, and before anything is concluded from the catalogs
 * about it.  Takes the turn and the holds that it needs.  nested: a function or DO block runs it.
 */
extern void cvg_migration_prepare(Node *stmt, const char *text, bool nested);

#endif							/* CVG_SCHEMA_TURNS_STATEMENT_HOLDS_H */
