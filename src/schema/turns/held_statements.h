/*-------------------------------------------------------------------------
 *
 * held_statements.h
 *	  What becomes of a statement that needs a relation which is held for a migration.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_HELD_STATEMENTS_H
#define CVG_TURNS_HELD_STATEMENTS_H

#include "node/compat.h"

/*
 * Before a change of a replicated table is captured: ERROR if a migration or a change of its key
 * holds the table.  Returns whether later writes need to be checked, too.
 */
extern bool cvg_holds_check(Oid rootid);

#endif							/* CVG_TURNS_HELD_STATEMENTS_H */
