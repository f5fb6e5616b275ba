/*-------------------------------------------------------------------------
 *
 * won_columns.c
 *	  Sending a column's values again, after this node's migration has won a conflict about it.
 *
 * Two disconnected nodes may run DDL commands that conflict, for example by adding different
 * columns under one name.  When they reconnect, one command wins.  The nodes that had run the
 * losing command then have other values in the column, or none.
 *
 * So while a node applies the loser's transaction (a "migration"), schema/run/run_step.c collects
 * the columns that this node has kept.  The migration ends with a note, its record (record.c),
 * whose handler here writes each such column again in all rows, which replicates the values.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/capture/capture.h"
#include "schema/notes/won_columns.h"
#include "schema/run/run_step.h"

const char *
cvg_migration_arrived(const CvgNote *note)
{
	Assert(note->kind == CVG_NOTE_MIGRATION);

	foreach_ptr(CvgWonColumn, column, cvg_columns_won())
		cvg_write_column_anew(column->relid, column->attnum);
	return NULL;
}
