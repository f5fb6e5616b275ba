/*-------------------------------------------------------------------------
 *
 * row_births.h
 *	  Giving each row of a table that loses its key a distinct birth.
 *
 * In a table without a key, a row is identified by its *birth*: the replica id and timestamp of its
 * insert, which are in its row state (the row's replication metadata).
 * schema/replicate/change_key.c calls these functions before a table gives up its key.  "tree" is a
 * list of the OIDs of the table and its partitions, with the table first.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_ROW_BIRTHS_H
#define CVG_ROWS_ROW_BIRTHS_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* The plan for making the births distinct. */
typedef struct CvgBirths CvgBirths;

/*
 * Find out which births have to change, and return the plan in the current memory context.
 * "deleted" has the tombstones (CvgShelved) of rows that other nodes still had at this point.  They
 * count like rows, and get their new births at once.
 */
extern CvgBirths *cvg_births_plan(List *tree, List *deleted);

/*
 * Store the row states with the new births in the table's state column.  That column must exist,
 * even if the states have been kept outside the table so far.
 */
extern void cvg_births_write(const CvgBirths *births, List *tree);

#endif							/* CVG_ROWS_ROW_BIRTHS_H */
