/*-------------------------------------------------------------------------
 *
 * late_rows.h
 *	  Rows that keep another node's command from running here.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_LATE_ROWS_H
#define CVG_SCHEMA_RUN_LATE_ROWS_H

#include "node/compat.h"

#include "node/catalog/try_catch.h"
#include "schema/notes/record.h"

/*
 * A command has failed with this error.  If rows that its migration has not seen are to blame,
 * quarantine those, and run it again by fn(arg).  Returns NULL if that has helped, and otherwise
 * the last error.  For a transaction that applies, while its tables are closed.
 */
extern ErrorData *cvg_run_without_late_rows(Node *stmt, const CvgRecord *record, ErrorData *error,
											CvgAttemptFn fn, void *arg);

#endif							/* CVG_SCHEMA_RUN_LATE_ROWS_H */
