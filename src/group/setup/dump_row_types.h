/*-------------------------------------------------------------------------
 *
 * dump_row_types.h
 *	  Loading a dump's values of the row type of a table that has yet to get its key.
 *
 * A dump adds keys after the rows.  Until then a replicated table has the column _converge, and so
 * its row type has one field more than the dumped values, which the server would reject.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMP_ROW_TYPES_H
#define CVG_SETUP_DUMP_ROW_TYPES_H

#include "node/compat.h"

#include "node/backend/utility.h"

/*
 * If the statement is a dump's COPY into a table with such values, read its rows from the client,
 * insert them as the current user with a null in that field, and return true.
 */
extern bool cvg_dump_loads_row_types(CvgUtility *u);

#endif							/* CVG_SETUP_DUMP_ROW_TYPES_H */
