/*-------------------------------------------------------------------------
 *
 * copy_checks.h
 *	  Having the server check a COPY FROM that we are going to run ourselves.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RIGHTS_COPY_CHECKS_H
#define CVG_RIGHTS_COPY_CHECKS_H

#include "node/compat.h"

#include "parser/parse_node.h"

/*
 * Raise any error that the server raises for a COPY FROM before it opens the input.  Returns the
 * parse state for BeginCopyFrom().  The caller has locked the table.
 */
extern ParseState *cvg_copy_check(const CopyStmt *copy, const char *text);

#endif							/* CVG_RIGHTS_COPY_CHECKS_H */
