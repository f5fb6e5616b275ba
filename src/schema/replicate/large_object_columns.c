/*-------------------------------------------------------------------------
 *
 * large_object_columns.c
 *	  Finding the columns whose rows refer to large objects, which are not replicated.
 *
 * On other nodes, such a row would lead to no object.  So its table does not become replicated, and
 * converge.check() names one that is.  replication/capture/large_objects.c refuses later writes.
 * Only the node that has an object can tell its number from any other OID.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/replicate/large_object_columns.h"
#include "schema/replicate/table_check.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* check() reads so many rows.  The first ones are mostly those from before the replication. */
#define ROWS_FOR_CHECK	"100000"

/* Return the names of the columns that refer to large objects, in rows up to an SQL LIMIT. */
static List *
referring_columns(Relation root, const char *limit)
{
	Oid			relid = RelationGetRelid(root);
	List	   *candidates = cvg_oid_columns(root);
	List	   *names = NIL;

	if (candidates == NIL ||
		cvg_trusted_sql("SELECT FROM pg_largeobject_metadata LIMIT 1", "") == 0)
		return NIL;
	foreach_int(attnum, candidates)
	{
		char	   *name = get_attname(relid, attnum, false);
		char	   *query = psprintf("SELECT EXISTS (SELECT FROM (SELECT %s FROM %s LIMIT %s) t (v)"
									 " JOIN pg_catalog.pg_largeobject_metadata m"
									 " ON m.oid OPERATOR(pg_catalog.=) %s)",
									 quote_identifier(name), cvg_own_rows(relid), limit,
									 get_typbyval(get_atttype(relid, attnum)) ?
									 "t.v::pg_catalog.oid" : "ANY (t.v::pg_catalog.oid[])");

		if (strcmp(cvg_ask_table(query, relid), "t") == 0)
			names = lappend(names, name);
	}
	return names;
}

void
cvg_check_no_large_objects(Relation root)
{
	List	   *columns = cvg_may_refuse_columns() ? referring_columns(root, "ALL") : NIL;

	if (columns != NIL)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot replicate table \"%s\" because column \"%s\" refers to large "
						"objects", RelationGetRelationName(root), (char *) linitial(columns)),
				 errdetail("Large objects are not replicated, so other nodes would have the rows "
						   "without their contents."),
				 errhint("Keep the contents in a column of type bytea, which lo_get() returns, or "
						 "leave the table local.")));
}

/* The argument and result of examine_table(). */
typedef struct Examined
{
	Oid			relid;
	List	   *columns;
} Examined;

/* Find the columns of an Examined table, without waiting for a lock.  A CvgAttemptFn. */
static void
examine_table(void *arg)
{
	Examined   *table = arg;
	int			nest = 0;
	Relation	root;

	cvg_pin_setting(&nest, false, "lock_timeout", "1ms");
	root = relation_open(table->relid, AccessShareLock);
	table->columns = referring_columns(root, ROWS_FOR_CHECK);
	relation_close(root, NoLock);
	cvg_codec_leave(nest);
}

/*
 * converge_internal.large_object_columns(): list the columns of replicated tables that refer to
 * large objects.  This reveals no rows, so anybody may call it.  A locked table is left out.
 */
CVG_FUNCTION(large_object_columns)
{
	InitMaterializedSRF(fcinfo, 0);
	foreach_oid(relid, cvg_registered_tables())
	{
		Examined	table = {relid};

		cvg_rethrow_if_canceled(cvg_attempt_undone(examine_table, &table));
		foreach_ptr(char, name, table.columns)
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(relid)), cvg_col_text(name));
	}
	return (Datum) 0;
}
