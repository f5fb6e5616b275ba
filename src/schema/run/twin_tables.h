/*-------------------------------------------------------------------------
 *
 * twin_tables.h
 *	  Reporting the tables that two disconnected nodes have each created and filled.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RUN_TWIN_TABLES_H
#define CVG_RUN_TWIN_TABLES_H

#include "node/compat.h"

#include "schema/notes/record.h"

/* Log a conflict for each such table of a received migration that has a twin among its steps. */
extern void cvg_report_twin_tables(const CvgRecord *record);

#endif							/* CVG_RUN_TWIN_TABLES_H */
