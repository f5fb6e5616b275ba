/*-------------------------------------------------------------------------
 *
 * label_columns.h
 *	  The columns that a table gets with a label (core/log/label.h).
 *
 * They are known by their names and types.  The label has the collation "POSIX", a rare name for
 * "C", which marks it as ours also in a view or a copy of the table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_LABEL_COLUMNS_H
#define CVG_CATALOG_LABEL_COLUMNS_H

#include "node/compat.h"

#include "catalog/pg_attribute.h"
#include "catalog/pg_type.h"
#include "node/catalog/meta.h"

#define CVG_LABEL_COLUMN	"_branch"
#define CVG_LABEL_COLLATION	951		/* "POSIX", which has no symbol in PostgreSQL 18 */

/*
 * What identifies a row if the table has no key.  It holds a row state with nothing but a birth,
 * since that type takes no part in the equality of rows (types/row_state.sql).
 */
#define CVG_ROW_ID_COLUMN	"_branch_row"

/* Is this the column of labels? */
static inline bool
cvg_is_label_column(const FormData_pg_attribute *att)
{
	return att->attcollation == CVG_LABEL_COLLATION && att->atttypid == TEXTOID &&
		!att->attgenerated && strcmp(NameStr(att->attname), CVG_LABEL_COLUMN) == 0;
}

/* Is this the column of row ids? */
static inline bool
cvg_is_row_id_column(const FormData_pg_attribute *att)
{
	return strcmp(NameStr(att->attname), CVG_ROW_ID_COLUMN) == 0 && !att->attgenerated &&
		att->atttypid == cvg_row_state_oid();
}

#endif							/* CVG_CATALOG_LABEL_COLUMNS_H */
