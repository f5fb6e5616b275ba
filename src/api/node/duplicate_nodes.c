/*-------------------------------------------------------------------------
 *
 * duplicate_nodes.c
 *	  duplicate_nodes(): servers that are refused because another one has their node name.
 *
 * A node name belongs to one running server.  A second server can appear under it if a copy of the
 * node is started, or the old primary after a failover.  replication/reports/duplicates.c detects
 * and refuses such a server, and this file lists it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "miscadmin.h"
#include "node/backend/result_rows.h"
#include "replication/reports/duplicates.h"
#include "utils/acl.h"

/*
 * converge.duplicate_nodes(): list each refused server, with its replica id (the name that marks
 * its writes) and that of the accepted server.  Its host is shown only to members of
 * pg_read_all_stats.
 */
CVG_FUNCTION(duplicate_nodes)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	bool		sees_hosts = has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_STATS);
	const CvgDuplicate *list;
	int			n;

	if (db == NULL)
		return (Datum) 0;
	list = cvg_duplicates(db, &n);
	for (int i = 0; i < n; i++)
		cvg_put_row(fcinfo,
					cvg_col_text(list[i].node_name),
					cvg_col_text(list[i].accepted),
					cvg_col_text(list[i].refused),
					cvg_col_text(sees_hosts ? list[i].client_host : NULL),
					cvg_col_time(list[i].since),
					cvg_col_time(list[i].last_refused));
	return (Datum) 0;
}
