/*-------------------------------------------------------------------------
 *
 * stale_reads.h
 *	  Refusing a migration that was decided on before another node's arrived.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_TURNS_STALE_READS_H
#define CVG_SCHEMA_TURNS_STALE_READS_H

#include "node/compat.h"

#include "core/schema/migrations.h"
#include "core/schema/turns.h"
#include "nodes/plannodes.h"

/* Record that a user's statement is about to run. */
extern void cvg_stale_note_statement(const PlannedStmt *stmt);

/* What a migration was decided on, besides what the session has read. */
typedef enum CvgDecided
{
	CVG_DECIDED_BEFORE,			/* the earlier statements of its transaction */
	CVG_DECIDED_NOW				/* also the running one, such as a DO block */
} CvgDecided;

/*
 * Call when a statement has got its claims (CvgTurnClaim *).  ERROR if it was decided on too early.
 * command is the digest of the statement if that is a command, or else 0.
 */
extern void cvg_stale_check(CvgDecided decided, uint64 command, List *claims);

/* ERROR if a migration that conflicts with a claim has arrived since we began to act on that. */
extern void cvg_stale_check_presumed(const CvgTurnClaim *claim, TimestampTz since);

/* Note that this transaction applies another node's migration; NULL stands for any. */
extern void cvg_stale_note_arrival(const CvgMigration *migration);

/* Note that this migration has written to a table. */
extern void cvg_stale_note_written(Oid relid);

#endif							/* CVG_SCHEMA_TURNS_STALE_READS_H */
