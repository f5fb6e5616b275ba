/*-------------------------------------------------------------------------
 *
 * store_names.c
 *	  Keeping the names of key-value stores in converge.placement up to date.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "schema/ddl/ddl.h"
#include "storage/table/user_tables.h"
#include "storage/value/typeform.h"

char *
cvg_placement_name(Oid relid)
{
	return cvg_table_name(get_namespace_name(get_rel_namespace(relid)), get_rel_name(relid));
}

/*
 * Update converge.placement after a table or schema was renamed.  A row under a former name of a
 * table gets the current name, unless another table has that former name now.  Only the node that
 * issued the command does this, since the table is replicated.
 */
void
cvg_stores_follow(void)
{
	/* not in another node's command, nor if session_replication_role keeps our writes local */
	if (cvg_is_applying() || cvg_acts_as_replica() ||
		!cvg_placement_any())
		return;
	foreach_oid(relid, cvg_registered_tables())
	{
		char	   *name = cvg_placement_name(relid);
		CvgPastName *past;
		int			n = cvg_history_names(relid, &past);

		for (int i = 0; i < n; i++)
		{
			char	   *schema = cvg_slice_string(past[i].schema);
			char	   *table = cvg_slice_string(past[i].table);

			if (!OidIsValid(cvg_relation_named(schema, table)))
				cvg_placement_rename(cvg_table_name(schema, table), name);
		}
	}
}
