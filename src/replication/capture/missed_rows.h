/*-------------------------------------------------------------------------
 *
 * missed_rows.h
 *	  Stopping a subscription that cannot find the rows that it is to update or delete.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_MISSED_ROWS_H
#define CVG_CAPTURE_MISSED_ROWS_H

#include "node/compat.h"

#include "node/catalog/label_columns.h"
#include "node/catalog/meta.h"

/* SQL: the names of the columns that we may add to a table, for IN. */
#define CVG_SQL_OWN_COLUMNS		"('" CVG_STATE_COLUMN "', '" CVG_LABEL_COLUMN "')"

/* SQL: does a subscription search the pg_class row "c" by whole rows, for lack of an index? */
#define CVG_SQL_LACKS_IDENTITY(c) \
	c ".relkind = 'r' AND NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = " c ".oid" \
	"  AND i.indisvalid AND i.indimmediate" \
	"  AND (i.indisprimary OR i.indisreplident AND " c ".relreplident = 'i'))"

/* Return why a subscription cannot search a table, and what to do about it.  Both are sentences. */
extern char *cvg_missed_rows_detail(Oid relid);
extern char *cvg_missed_rows_hint(Oid relid);

/* Does one of our columns have a value in some row of this table or partition? */
extern bool cvg_has_own_values(Oid relid);

/* In a subscription's worker: a trigger function begins, or ends.  Its scans are no searches. */
extern void cvg_missed_rows_trigger(bool begins);

/* In a subscription's worker, before a transaction ends: ERROR if it may have missed a row. */
extern void cvg_missed_rows_check(void);

#endif							/* CVG_CAPTURE_MISSED_ROWS_H */
