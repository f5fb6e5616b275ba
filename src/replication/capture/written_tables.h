/*-------------------------------------------------------------------------
 *
 * written_tables.h
 *	  The tables whose rows this transaction has captured.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_WRITTEN_TABLES_H
#define CVG_CAPTURE_WRITTEN_TABLES_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "nodes/bitmapset.h"
#include "nodes/pg_list.h"

/* A table, and one way in which its rows were written. */
typedef struct CvgWrittenTable
{
	Oid			rootid;
	bool		by_statement;	/* false: by DDL or TRUNCATE */
	SubTransactionId subxact;	/* that of the first such write */
	bool		has_inserted;
	bool		has_deleted;
	List	   *updated;		/* names (String) of the columns that updates have written */

	/* which columns of the last descriptor are known to be in that list */
	uint64		descriptor;
	Bitmapset  *listed;
} CvgWrittenTable;

/* Note that a change of a table is being captured. */
extern void cvg_written_note(Oid rootid, bool by_statement, CvgOp op);

/* Note that the change which was noted last updates these columns of its descriptor. */
extern void cvg_written_update(const CvgDescriptor *desc, const int *columns, int n);

/* Return what was noted (CvgWrittenTable *), and has not been rolled back. */
extern List *cvg_written_tables(void);

#endif							/* CVG_CAPTURE_WRITTEN_TABLES_H */
