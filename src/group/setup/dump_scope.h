/*-------------------------------------------------------------------------
 *
 * dump_scope.h
 *	  Finding out of which tables a running pg_dump includes the rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMP_SCOPE_H
#define CVG_SETUP_DUMP_SCOPE_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/*
 * Return the tables with losses (OIDs) of which this session's dump is sure to have all rows.  Sets
 * *is_known to false if it may have those of further ones.
 */
extern List *cvg_dumped_tables(bool *is_known);

#endif							/* CVG_SETUP_DUMP_SCOPE_H */
