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

#include "nodes/plannodes.h"

/* Record that a user's statement is about to run. */
extern void cvg_stale_note_statement(const PlannedStmt *stmt);

/* What a migration was decided on, besides what the session has read. */
typedef enum CvgDecided
{
	CVG_DECIDED_BEFORE,			/* the earlier statements of its transaction */
	CVG_DECIDED_NOW				/* also the running one, such as a DO block */
} CvgDecided;

/* Call when a transaction has got its turn.  command is the digest of its first command, or 0. */
extern void cvg_stale_check(CvgDecided decided, uint64 command);

/*
 * This transaction applies another node's migration, which has written to this table, or has a
 * command with this digest.  0 stands for any.
 */
extern void cvg_stale_note_arrival(uint64 table_or_command);

#endif							/* CVG_SCHEMA_TURNS_STALE_READS_H */
