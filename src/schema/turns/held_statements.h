/*-------------------------------------------------------------------------
 *
 * held_statements.h
 *	  Making a statement wait while a migration, of any node, holds a relation that it needs.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_HELD_STATEMENTS_H
#define CVG_TURNS_HELD_STATEMENTS_H

#include "node/compat.h"

/*
 * Check a write to a replicated table before it is captured for the change log.  ERROR if a
 * migration or a change of key holds the table.  Returns whether later writes have to be checked
 * too.
 */
extern bool cvg_holds_check(Oid rootid);

#endif							/* CVG_TURNS_HELD_STATEMENTS_H */
