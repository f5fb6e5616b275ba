/*-------------------------------------------------------------------------
 *
 * branch_names.c
 *	  Checking the names of branches that a user has given.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/group/branch_names.h"
#include "group/members/give_orders.h"
#include "node/peer/branch_peers.h"
#include "node/sql/sql.h"
#include "utils/fmgroids.h"

void
cvg_check_is_branch(CvgDb *db, const char *name)
{
	bool		was_removed = cvg_node_was_removed(db, name);

	if (cvg_branch_find(name) == NULL || was_removed)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("branch \"%s\" does not exist", name),
				 !was_removed && cvg_node_is_branch(name) ?
				 errhint("It is not declared on this node. If it is newer than the backup, recover "
						 "from an older branch too, or call converge.add_branch() for it first.") :
				 errhint("See converge.branches.")));
}

List *
cvg_names_in(Datum array)
{
	List	   *names = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT DISTINCT unnest($1::text[]) ORDER BY 1", "s",
								 OidOutputFunctionCall(F_ARRAY_OUT, array)))
	{
		if (row[0] == NULL)
			ereport(ERROR,
					(errcode(ERRCODE_NULL_VALUE_NOT_ALLOWED),
					 errmsg("parameter \"names\" must not contain nulls")));
		names = lappend(names, row[0]);
	}
	return names;
}
