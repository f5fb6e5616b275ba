/*-------------------------------------------------------------------------
 *
 * stale_reads.h
 *	  Failing a migration that is based on reads from before another node's migration arrived.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_TURNS_STALE_READS_H
#define CVG_SCHEMA_TURNS_STALE_READS_H

#include "node/compat.h"

#include "core/schema/migrations.h"
#include "core/schema/turns.h"
#include "nodes/plannodes.h"

/* Record that a user's statement is about to run.  Returns whether it reads a tool's versions. */
extern bool cvg_stale_note_statement(const PlannedStmt *stmt);

/* Which statements of its transaction may have led to a command. */
typedef enum CvgDecided
{
	CVG_DECIDED_BEFORE,			/* only the earlier ones */
	CVG_DECIDED_NOW				/* also the running one, such as a DO block */
} CvgDecided;

/*
 * Raise a serialization failure if another node's migration has made this session's reads outdated.
 * Call when a statement has got its claims (CvgTurnClaim *).  "command" is the statement's
 * cvg_command_digest() if it is a DDL command, or else 0.
 */
extern void cvg_stale_check(CvgDecided decided, uint64 command, List *claims);

/*
 * Raise a serialization failure if another node has written to this table of a migration tool since
 * the session last read it.  Call when a statement that writes to the table has got its claim.
 */
extern void cvg_stale_check_table(Oid relid);

/*
 * Raise a serialization failure if a migration that conflicts with a claim has arrived since we
 * began to act on that claim without waiting for it.
 */
extern void cvg_stale_check_presumed(const CvgTurnClaim *claim, TimestampTz since);

/*
 * Note that this transaction applies another node's migration.  NULL stands for an unknown one,
 * which may have written to the table of any tool.
 */
extern void cvg_stale_note_arrival(const CvgMigration *migration);

/* Note that the migration which this transaction applies has written to a table. */
extern void cvg_stale_note_written(Oid relid);

#endif							/* CVG_SCHEMA_TURNS_STALE_READS_H */
