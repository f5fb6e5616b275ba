/*-------------------------------------------------------------------------
 *
 * dump_losses.c
 *	  Giving pg_dump the committed rows and values that are in no table.
 *
 * These are the unreviewed losses, the quarantined rows, and the changes that were set aside.  The
 * last two are stored in the terms of this node, and wait for events in this group, so they are
 * dumped as losses too.  node/catalog/dumped_losses.sql has the queries, and the way back.
 *
 * A dump gets those of a table only if it has all its rows (dump_scope.c), and its role may read
 * them all.  Values that were overwritten or deleted are not for a mere reader.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/log/entry.h"
#include "core/schema/tables.h"
#include "funcapi.h"
#include "group/setup/dump_scope.h"
#include "node/backend/result_rows.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/loss/lost_row.h"
#include "storage/table/user_tables.h"
#include "types/types.h"
#include "utils/lsyscache.h"

/* A stored row or change, and the call that is to return it as a loss. */
typedef struct StoredRow
{
	FunctionCallInfo fcinfo;
	CvgSlice	key;
	CvgSlice	state;
	CvgSlice	image;			/* empty for a delete */
	bool		is_whole;		/* it has all columns, so converge.restore() can insert it */
} StoredRow;

/* Add a StoredRow to the result of its call, whose first argument is the table. */
static void
put_loss(void *arg)
{
	StoredRow  *row = arg;
	FunctionCallInfo fcinfo = row->fcinfo;
	Relation	root = table_open(PG_GETARG_OID(0), AccessShareLock);
	CvgSlice	none = cvg_slice(NULL, 0);
	CvgLoss		loss;
	CvgDot		write;

	(void) cvg_check_replicated(root);	/* it may have been made local since the dump began */
	loss = cvg_lost_row(root, CVG_LOSS_REFUSED, row->key, row->state, row->image, none);

	/* converge.restore() looks for the references that were written since this */
	write = row->is_whole ? cvg_rowstate_birth(row->state) : loss.lost_write;
	cvg_put_row(fcinfo, cvg_col_pointer(loss.key), cvg_col_pointer(loss.lost),
				cvg_col_pointer(row->is_whole ? loss.texts : (Datum) 0),
				cvg_col_text(cvg_slice_string(write.replica)), cvg_col_int8(write.stamp),
				cvg_col_int8(cvg_record_birth(row->state, none)), cvg_col_int8(cvg_record_now()));
	table_close(root, NoLock);
}

/* Call a function that adds a StoredRow to its result.  A damaged row must not end a backup. */
static void
try_row(CvgAttemptFn put, StoredRow *row)
{
	FunctionCallInfo fcinfo = row->fcinfo;
	ErrorData  *error;

	InitMaterializedSRF(fcinfo, 0);
	error = cvg_attempt(put, row);
	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		ereport(WARNING,
				(errcode(error->sqlerrcode),
				 errmsg("could not dump a quarantined row of table \"%s\": %s",
						get_rel_name(PG_GETARG_OID(0)), error->message)));
}

/* converge_internal.quarantined_loss(table, key, state, image): return such a row as a loss. */
CVG_FUNCTION(quarantined_loss)
{
	try_row(put_loss, &(StoredRow) {fcinfo, PG_GETARG_CVG_SLICE(1), PG_GETARG_CVG_SLICE(2),
									PG_GETARG_CVG_SLICE(3), true});
	return (Datum) 0;
}

/* Decode the change in the arguments of a StoredRow's call, and add it to the result. */
static void
put_change(void *arg)
{
	FunctionCallInfo fcinfo = ((StoredRow *) arg)->fcinfo;
	const CvgDescriptor *desc = cvg_descriptor_lookup((uint64) PG_GETARG_INT64(1));
	int			n = Min(Max(PG_GETARG_INT32(2), 0), PG_UINT16_MAX) + 1;
	const CvgDescriptor **descs = palloc_array(const CvgDescriptor *, n);
	CvgReader	reader = cvg_reader(PG_GETARG_CVG_SLICE(3));
	CvgChange  *change = palloc_object(CvgChange);

	/* the change refers to its descriptor by an index into its entry's list */
	for (int i = 0; i < n; i++)
		descs[i] = desc;
	if (desc == NULL || cvg_change_decode(&reader, descs, n, change, NULL) != CVG_OK)
		ereport(ERROR, (errcode(ERRCODE_DATA_CORRUPTED), errmsg("change is damaged")));
	put_loss(&(StoredRow) {fcinfo, change->key, change->state,
						   change->op == CVG_OP_DELETE ? cvg_slice(NULL, 0) :
						   cvg_image_of_change(desc, change), change->op == CVG_OP_INSERT});
}

/* converge_internal.set_aside_loss(table, descriptor, index, change): return it as a loss. */
CVG_FUNCTION(set_aside_loss)
{
	try_row(put_change, &(StoredRow) {fcinfo});
	return (Datum) 0;
}

/* converge_internal.described_table(hash): return the table that has or had a descriptor's name. */
CVG_FUNCTION(described_table)
{
	const CvgDescriptor *desc = cvg_descriptor_lookup((uint64) PG_GETARG_INT64(0));

	PG_RETURN_OID(desc == NULL ? InvalidOid :
				  cvg_history_oid(desc->schema, cvg_numbered_name(desc->table, desc->number)));
}

/*
 * Return the tables (OIDs) whose quarantined rows and changes the dump gets, and set *with_losses
 * to those whose losses it gets too.  Warns of what it lacks without having asked for that.
 */
static List *
choose_tables(List **with_losses)
{
	bool		is_known;
	List	   *chosen = NIL;

	*with_losses = NIL;
	foreach_oid(relid, cvg_dumped_tables(&is_known))
	{
		if (!cvg_dumper_reads(relid))
			continue;
		chosen = lappend_oid(chosen, relid);
		if (cvg_dumper_sees_past(relid))
			*with_losses = lappend_oid(*with_losses, relid);
		else if (cvg_trusted_sql("SELECT FROM converge_internal.open_losses('{}', ARRAY[$1])"
								 " LIMIT 1", "o", relid) > 0)
			ereport(WARNING,
					(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
					 errmsg("dump lacks the losses of table \"%s\"", get_rel_name(relid)),
					 errhint("Dump as the table's owner, or as a member of pg_read_all_data.")));
	}
	if (!is_known && cvg_trusted_sql("SELECT FROM converge_internal.tables_with_losses()", "") > 0)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("dump may lack quarantined rows and losses"),
				 errdetail("It is not known of which tables it has the rows."),
				 errhint("Use pg_dump on a server that preloads pg_converge. With --jobs, start "
						 "no other such dump at the same time.")));
	return chosen;
}

/* converge_internal.losses_to_dump(): return the rows of converge.dumped_losses for pg_dump. */
CVG_FUNCTION(losses_to_dump)
{
	ReturnSetInfo *result = (ReturnSetInfo *) fcinfo->resultinfo;
	List	   *with_losses;
	List	   *tables = choose_tables(&with_losses);
	CvgTrusted	caller;

	InitMaterializedSRF(fcinfo, 0);
	if (tables == NIL)
		return (Datum) 0;
	caller = cvg_trusted_begin();
	(void) cvg_sql("DECLARE pg_converge_losses NO SCROLL CURSOR FOR"
				   " SELECT * FROM converge_internal.open_losses($1, $2)", "OO", tables,
				   with_losses);
	while (cvg_sql("FETCH 100 FROM pg_converge_losses", "") > 0)
	{
		for (uint64 i = 0; i < SPI_processed; i++)
			tuplestore_puttuple(result->setResult, SPI_tuptable->vals[i]);
		SPI_freetuptable(SPI_tuptable);
	}
	(void) cvg_sql("CLOSE pg_converge_losses", "");
	cvg_trusted_end(&caller);
	return (Datum) 0;
}
