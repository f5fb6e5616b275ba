/*-------------------------------------------------------------------------
 *
 * auto_join.c
 *	  What the findings about converge.auto_join need to know.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/shmem/auto_join_state.h"
#include "utils/acl.h"

/*
 * converge_internal.auto_join_wish(): if converge.auto_join concerns this database, return the node
 * name and the names of the peers in the server's configuration, and why the latest attempt has
 * failed, if it has.
 */
CVG_FUNCTION(auto_join_wish)
{
	CvgWish    *wish = cvg_wish();
	CvgNames	listed = {0};
	CvgJoinStatus *status;

	InitMaterializedSRF(fcinfo, 0);
	if (wish == NULL)
		return (Datum) 0;
	for (int i = 0; i < wish->npeers; i++)
		cvg_names_add(&listed, wish->peers[i].name);
	status = cvg_join_status();
	cvg_put_row(fcinfo, cvg_col_text(wish->name), cvg_col_names(&listed),
				cvg_col_text(status->cause[0] == '\0' ? NULL :
							 !has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_STATS) ?
							 status->finding : psprintf("%s. %s", status->finding, status->cause)));
	return (Datum) 0;
}
