/*-------------------------------------------------------------------------
 *
 * copied_rows.h
 *	  Finding rows that an office has got from a dump without their states.
 *
 * Such a row counts as a new insert.  Merged with a branch's version, it would replace the branch's
 * later values, and its counters would get the branch's contributions again.  So the branches of a
 * former group are turned away while a table that they may write has only rows that were inserted
 * in this group.  That leaves the branches as they are, ready for an office that is restored anew.
 * The rows may also be really new, so a person can overrule this with "ignore_states".
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_COPIED_ROWS_H
#define CVG_MEMBERS_COPIED_ROWS_H

#include "node/compat.h"

/* Return the names of those tables, or NULL.  There are none once a branch was reinitialized. */
extern char *cvg_tables_with_copied_rows(void);

#endif							/* CVG_MEMBERS_COPIED_ROWS_H */
