/*-------------------------------------------------------------------------
 *
 * late_rows.h
 *	  Retrying a received command without the rows that made it fail on this node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_LATE_ROWS_H
#define CVG_SCHEMA_RUN_LATE_ROWS_H

#include "node/compat.h"

#include "node/sql/try_catch.h"
#include "schema/notes/record.h"

/*
 * Retry a command that has failed with "error", if rows that its migration had not seen may be the
 * cause.  Those rows are quarantined, fn(arg) runs the command again, and the rows that fit are put
 * back.  Returns NULL if the command has succeeded now, and otherwise the last error.
 *
 * record is that of the command's migration, or NULL.  Call in a transaction that applies changes,
 * while its tables are closed.
 */
extern ErrorData *cvg_run_without_late_rows(Node *stmt, const CvgRecord *record, ErrorData *error,
											CvgAttemptFn fn, void *arg);

/* Return how many rows this process has quarantined in that way. */
extern int64 cvg_late_rows_moved(void);

#endif							/* CVG_SCHEMA_RUN_LATE_ROWS_H */
