/*-------------------------------------------------------------------------
 *
 * row_births.h
 *	  Giving each row of a table that loses its key a birth of its own.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROW_BIRTHS_H
#define CVG_ROW_BIRTHS_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* How rows that share a birth are told apart. */
typedef struct CvgBirths CvgBirths;

extern CvgBirths *cvg_births_plan(List *tree);
extern void cvg_births_write(const CvgBirths *births, List *tree);

#endif							/* CVG_ROW_BIRTHS_H */
