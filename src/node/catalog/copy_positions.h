/*-------------------------------------------------------------------------
 *
 * copy_positions.h
 *	  The durable progress of a join: converge.copying and converge.copy_positions.
 *
 * A new node copies a peer's database table by table, in many transactions, and resumes after an
 * interruption (core/copy/bulk_copy.h).  This is called a copy in parts.  converge.copying has one
 * row for the whole copy, and copy_positions one for each table or partition of the peer.  Both are
 * empty unless such a copy is under way.  The code in group/copy calls these functions; all need a
 * transaction, and allocate in the current memory context.
 *
 * Only settled row versions are copied table by table; a resync brings the rest at the end.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COPY_POSITIONS_H
#define CVG_CATALOG_COPY_POSITIONS_H

#include "node/compat.h"

#include "core/copy/bulk_copy.h"
#include "nodes/pg_list.h"

/* The row of converge.copying. */
typedef struct CvgCopyingRow
{
	CvgCopyBasis basis;
	bool		first;			/* our tables were empty, so rows go straight into them; otherwise
								 * they replace ours at the end */
	bool		placed;			/* each table of the peer has been matched with one here */
} CvgCopyingRow;

/* How far the copy of one table is.  The stages are stored by name. */
typedef enum CvgTableStage
{
	CVG_TABLE_ROWS,				/* receiving rows */
	CVG_TABLE_INDEXES,			/* building indexes */
	CVG_TABLE_DONE
} CvgTableStage;

/* A row of converge.copy_positions: one table or partition of the peer. */
typedef struct CvgCopiedTable
{
	CvgCopyLeaf leaf;			/* the peer's description of it */
	CvgCopyPosition position;	/* where in the peer's file the copy resumes */
	CvgTableStage stage;
	bool		complete;		/* all its settled rows have arrived */
	Oid			relid;			/* our table, if rows have gone or will go into it */
	bool		spooled;		/* further rows go into the spool instead */
	int64		rows;			/* copied so far */
	int64		work;			/* the total, in arbitrary units, for estimating the time left */
	int64		work_done;
} CvgCopiedTable;

/* Read the row of converge.copying.  Returns false if no copy in parts is under way. */
extern bool cvg_copying_read(CvgCopyingRow *copying);

/* Replace the row of converge.copying. */
extern void cvg_copying_write(const CvgCopyingRow *copying);

/* Is a first copy under way, so that tables are partly filled?  Cached, and runs no query. */
extern bool cvg_copy_fills_tables(void);

/*
 * Record that the copy resumes now, so that the time left is estimated from the work that is done
 * from now on.  Returns the number of rows copied so far.
 */
extern int64 cvg_copying_resumed(void);

/* Delete the record of the copy, all positions, and the row states that it has spooled. */
extern void cvg_copying_end(void);

/* Add the row for one of the peer's tables, with nothing copied yet. */
extern void cvg_copied_table_add(const CvgCopyLeaf *leaf);

/* Return the row with this id of the peer's table, or NULL if there is none. */
extern CvgCopiedTable *cvg_copied_table_read(uint64 id);

/* Store the progress of a table: all its fields except "leaf". */
extern void cvg_copied_table_write(const CvgCopiedTable *table);

/* Return the tables (CvgCopiedTable *), the largest first; optionally only those not yet done. */
extern List *cvg_copied_tables(bool only_unfinished);

#endif							/* CVG_CATALOG_COPY_POSITIONS_H */
