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

#include "access/tableam.h"
#include "access/xact.h"
#include "miscadmin.h"
#include "nodes/pg_list.h"

/* Is the transaction set up like that of pg_dump? */
static inline bool
cvg_may_be_dump(void)
{
	return unlikely(!synchronize_seqscans) && XactReadOnly && IsolationUsesXactSnapshot() &&
		!IsBinaryUpgrade;
}

/*
 * Return the tables with losses or tombstones (OIDs) of which this session's dump is sure to have
 * all rows.  Sets *is_known to false if it may have those of further ones.
 */
extern List *cvg_dumped_tables(bool *is_known);

/* Has a table tombstones that belong in a dump (dump_tombstones.c)? */
extern bool cvg_dumps_tombstones(Oid relid);

/* May the user read all rows of a table? */
extern bool cvg_dumper_reads(Oid relid);

/* May such a user see its former values too, in converge.losses or by reading all our tables? */
extern bool cvg_dumper_sees_past(Oid relid);

#endif							/* CVG_SETUP_DUMP_SCOPE_H */
