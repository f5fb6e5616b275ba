/*-------------------------------------------------------------------------
 *
 * stale_tables.c
 *	  converge.stale_tables: the tables that this branch has to copy again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/stale_tables.h"

void
cvg_stale_table_mark(Oid rootid)
{
	cvg_rows_add(CVG_T_STALE_TABLES,
				 CVG_ROW(ObjectIdGetDatum(rootid), Int64GetDatum(cvg_history_now())));
}
