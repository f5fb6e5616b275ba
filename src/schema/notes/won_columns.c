/*-------------------------------------------------------------------------
 *
 * won_columns.c
 *	  Sending a column's values again, after this node's migration has won a conflict about it.
 *
 * The nodes that had run the loser have other values in the column, or none (run_step.c).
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
	foreach_ptr(CvgWonColumn, column, cvg_columns_won())
		cvg_write_column_anew(column->relid, column->attnum);
	return NULL;
}
