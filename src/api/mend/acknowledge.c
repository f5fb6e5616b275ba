/*-------------------------------------------------------------------------
 *
 * acknowledge.c
 *	  converge.acknowledge(): end the warning about values and rows that conflicts have overwritten.
 *
 * Such a value or row is a *loss* (node/catalog/losses.h).  converge.check() reports a loss until
 * somebody acknowledges it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "funcapi.h"
#include "node/catalog/losses.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"

/*
 * converge.acknowledge(table, up_to): mark the losses of a table as acknowledged, up to an id, and
 * list them.  A null table means all tables of the caller, and a null id all losses.
 */
CVG_FUNCTION(acknowledge)
{
	ReturnSetInfo *result = (ReturnSetInfo *) fcinfo->resultinfo;
	List	   *relids = NIL;
	CvgTrusted	caller;
	uint64		n;

	InitMaterializedSRF(fcinfo, 0);

	/* the losses of a dropped table can be acknowledged too */
	if (!PG_ARGISNULL(0) && get_rel_name(PG_GETARG_OID(0)) != NULL)
		cvg_check_owner_of_all_rows(PG_GETARG_OID(0));

	/* the view has the tables whose rows the caller may see */
	SPI_connect();
	n = cvg_sql("SELECT DISTINCT \"table\"::pg_catalog.oid::pg_catalog.int8 FROM converge.losses"
				" WHERE NOT acknowledged", "");
	for (uint64 i = 0; i < n; i++)
	{
		if (PG_ARGISNULL(0) || PG_GETARG_OID(0) == (Oid) cvg_sql_int64(i, 1))
			relids = lappend_oid(relids, (Oid) cvg_sql_int64(i, 1));
	}
	foreach_oid(relid, cvg_tables_with_dropped_losses())
	{
		if ((PG_ARGISNULL(0) || PG_GETARG_OID(0) == relid) &&
			(get_rel_name(relid) == NULL ? superuser() :
			 cvg_class_ownercheck(relid, GetUserId()) && !cvg_rows_are_hidden(relid)))
			relids = lappend_oid(relids, relid);
	}
	caller = cvg_trusted_begin();
	n = cvg_losses_acknowledge(cvg_db(), relids, 0,
							   PG_ARGISNULL(1) ? PG_INT64_MAX : PG_GETARG_INT64(1));
	for (uint64 i = 0; i < n; i++)
		tuplestore_puttuple(result->setResult, SPI_tuptable->vals[i]);
	cvg_trusted_end(&caller);
	SPI_finish();
	return (Datum) 0;
}
