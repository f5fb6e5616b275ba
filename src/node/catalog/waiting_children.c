/*-------------------------------------------------------------------------
 *
 * waiting_children.c
 *	  converge.waiting_children: the tables that may have rows which wait for their parents.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/catalog/versions.h"
#include "node/catalog/waiting_children.h"
#include "node/sql/sql.h"

void
cvg_waiting_children_note(Oid rootid)
{
	if (cvg_installed(CVG_CAP_WAITING_CHILDREN))
		cvg_rows_add(CVG_T_WAITING_CHILDREN, CVG_ROW(ObjectIdGetDatum(rootid)));
}

bool
cvg_may_have_waiting_children(Oid rootid)
{
	return cvg_rows_any(CVG_T_WAITING_CHILDREN, rootid);
}

void
cvg_waiting_children_forget(Oid rootid)
{
	if (cvg_installed(CVG_CAP_WAITING_CHILDREN))
		(void) cvg_trusted_sql("DELETE FROM converge.waiting_children w WHERE relid = $1"
							   " OR NOT EXISTS (SELECT FROM pg_class WHERE oid = w.relid)",
							   "o", rootid);
}
