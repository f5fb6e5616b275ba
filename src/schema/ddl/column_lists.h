/*-------------------------------------------------------------------------
 *
 * column_lists.h
 *	  Telling whether an INSERT names its columns.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_DDL_COLUMN_LISTS_H
#define CVG_DDL_COLUMN_LISTS_H

#include "node/compat.h"

typedef enum CvgColumnList
{
	CVG_COLUMNS_UNKNOWN,
	CVG_COLUMNS_LISTED,
	CVG_COLUMNS_BY_POSITION
} CvgColumnList;

/* Find the INSERT that has a value at this place of a text, and tell if it names its columns. */
extern CvgColumnList cvg_column_list_at(const char *source, int location);

#endif							/* CVG_DDL_COLUMN_LISTS_H */
