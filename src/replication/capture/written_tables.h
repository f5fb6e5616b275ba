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

#include "access/htup_details.h"
#include "core/log/wire.h"
#include "nodes/pg_list.h"

/* A table, and one way in which its rows were written. */
typedef struct CvgWrittenTable
{
	Oid			rootid;
	bool		by_statement;	/* false: by DDL or TRUNCATE */
	SubTransactionId subxact;	/* that of the first such write */
	bool		has_inserted;
	bool		has_deleted;

	/* what updates have written; names are only looked up for a migration, which is rare */
	const CvgDescriptor *desc;	/* of the last update, or NULL */
	uint8		columns[MaxTupleAttributeNumber / BITS_PER_BYTE];	/* of desc, a bit for each */
	List	   *earlier;		/* names (String) of the columns of earlier descriptors */
} CvgWrittenTable;

/* Note that a change of a table is being captured. */
extern void cvg_written_note(Oid rootid, bool by_statement, CvgOp op);

/*
 * Note that the change which was noted last updates these columns of its descriptor.  That must be
 * a CvgRel's, which stays valid until the transaction ends.
 */
extern void cvg_written_update(const CvgDescriptor *desc, const int *columns, int n);

/* Return the names (String) of the columns that updates of a table have written. */
extern List *cvg_written_columns(const CvgWrittenTable *table);

/* Return what was noted (CvgWrittenTable *), and has not been rolled back. */
extern List *cvg_written_tables(void);

/* Return how many transactions this session has committed in which something was noted. */
extern uint64 cvg_written_commits(void);

#endif							/* CVG_CAPTURE_WRITTEN_TABLES_H */
