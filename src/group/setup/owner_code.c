/*-------------------------------------------------------------------------
 *
 * owner_code.c
 *	  Running the code of users with their own rights while a node is set up.
 *
 * The worker of join_group() is a superuser.  Planning a query on a table, or refreshing a view,
 * can run functions that the owner has written, so the worker does these as the owner.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/setup/owner_code.h"
#include "storage/table/relrow.h"

bool
cvg_owner_finds_rows(const char *name)
{
	return cvg_has_rows(atooid(cvg_trusted_text("SELECT $1::regclass::oid", "s", name)), "true");
}

void
cvg_refresh_as_owner(void *name)
{
	CvgTrusted	caller = cvg_trusted_begin();
	CvgAsOwner	outer;

	Assert(IsTransactionState());
	(void) cvg_sql("SELECT $1::regclass::oid::int8", "s", (char *) name);
	outer = cvg_as_owner((Oid) cvg_sql_int64(0, 1), CVG_ALL_SETTINGS);
	cvg_obey_policies(&outer);
	(void) cvg_sql(psprintf("REFRESH MATERIALIZED VIEW %s", (char *) name), "");
	cvg_as_owner_end(&outer);
	cvg_trusted_end(&caller);
}
