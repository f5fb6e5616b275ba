/*-------------------------------------------------------------------------
 *
 * local_runs.h
 *	  converge.local_migrations: the migrations that this node has run for itself, and that have
 *	  written replicated rows.  schema/ddl/local_migrations.c explains their digests.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_LOCAL_RUNS_H
#define CVG_CATALOG_LOCAL_RUNS_H

#include "node/compat.h"

/* Record that this transaction is a migration that has written to a table. */
extern void cvg_run_record(Oid relid, const char *digest);

/*
 * Is there a record with this digest, and has a tool's table still a row of that transaction?  A
 * tool removes that when it rolls the migration back.  "tool" may be InvalidOid.
 */
extern bool cvg_run_stands(const char *digest, Oid tool);

/* Mark the records of a table as reviewed whose migrations peers have run too. */
extern void cvg_runs_acknowledge(Oid relid);

#endif							/* CVG_CATALOG_LOCAL_RUNS_H */
