/*-------------------------------------------------------------------------
 *
 * propose.h
 *	  Working out the commands that check() and advise() print for the rows of a table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_PROPOSE_H
#define CVG_MEND_PROPOSE_H

#include "node/compat.h"

#include "fmgr.h"
#include "lib/stringinfo.h"
#include "utils/relcache.h"

/* Appends commands with cvg_add_command().  It runs as the table's owner, with SPI connected. */
typedef void (*CvgProposeFn) (Relation relation, void *arg, StringInfo commands);

/*
 * Return the commands as the result of an SQL function whose first argument is the table.  They
 * show keys and values, so the result is null unless the caller owns the table and sees all rows.
 * It is also null while the table is locked, since check() waits for no migration.
 */
extern Datum cvg_propose(FunctionCallInfo fcinfo, CvgProposeFn fn, void *arg);

extern void cvg_add_command(StringInfo commands, const char *command);

/*
 * Call fn for one row or column in a subtransaction.  If that fails, as for lack of a privilege on
 * another table, it has added no command.
 */
extern void cvg_try_proposal(Relation relation, CvgProposeFn fn, void *arg, StringInfo commands);

#endif							/* CVG_MEND_PROPOSE_H */
