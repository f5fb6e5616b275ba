/*-------------------------------------------------------------------------
 *
 * copy_positions.h
 *	  A copy in parts (converge.copying), and how far each table has come (copy_positions).
 *
 * Both are empty unless such a copy is under way.  All functions need a transaction, and allocate
 * in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COPY_POSITIONS_H
#define CVG_CATALOG_COPY_POSITIONS_H

#include "node/compat.h"

#include "core/copy/bulk_copy.h"
#include "nodes/pg_list.h"

typedef struct CvgCopying
{
	CvgCopyBasis basis;
	bool		first;			/* rows go into the tables; otherwise they replace ours at the
								 * end */
	bool		placed;			/* each table of the peer has been matched with one here */
} CvgCopying;

/* Their names are stored. */
typedef enum CvgTableStage
{
	CVG_TABLE_ROWS,
	CVG_TABLE_INDEXES,
	CVG_TABLE_DONE
} CvgTableStage;

/* A table or partition of the peer. */
typedef struct CvgCopiedTable
{
	CvgCopyLeaf leaf;
	CvgCopyPosition position;
	CvgTableStage stage;
	bool		complete;		/* all its settled rows have arrived */
	Oid			relid;			/* here, if rows have gone into it or are to */
	bool		spooled;		/* further rows go into the spool instead */
	int64		rows;
	int64		work;			/* in any unit, for an estimate of the time left */
	int64		work_done;
} CvgCopiedTable;

/* Do the tables exist?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_copying_exists(void);

/* False if no copy in parts is under way. */
extern bool cvg_copying_read(CvgCopying *copying);
extern void cvg_copying_write(const CvgCopying *copying);

/* Estimate the time left by what is done from now on.  Returns the rows so far. */
extern int64 cvg_copying_resumed(void);

/* Forget the copy and all positions. */
extern void cvg_copying_end(void);

extern void cvg_copied_table_add(const CvgCopyLeaf *leaf);
extern CvgCopiedTable *cvg_copied_table_read(uint64 id);
extern void cvg_copied_table_write(const CvgCopiedTable *table);

/* The tables (CvgCopiedTable *), the largest first. */
extern List *cvg_copied_tables(bool only_unfinished);

#endif							/* CVG_CATALOG_COPY_POSITIONS_H */
