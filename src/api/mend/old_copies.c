/*-------------------------------------------------------------------------
 *
 * old_copies.c
 *	  Functions for the statements that undo an old copy of a table.
 *
 * converge.check() prints those (api/check/findings/unchecked_tables.sql).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/log/incarnation.h"
#include "core/row/rowstate.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/catalog/losses.h"
#include "node/sql/sql.h"
#include "storage/loss/rowjson.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* converge_internal.inserted_by(): has a node inserted the row between two times? */
CVG_FUNCTION(inserted_by)
{
	CvgDot		birth = cvg_rowstate_birth(cvg_datum_slice(PG_GETARG_DATUM(0)));

	PG_RETURN_BOOL(cvg_is_incarnation(birth.replica, cvg_datum_slice(PG_GETARG_DATUM(1))) &&
				   birth.stamp >= PG_GETARG_INT64(2) && birth.stamp <= PG_GETARG_INT64(3));
}

/* Return a row in JSON, as a loss would show it. */
static char *
row_json(Relation relation, TupleTableSlot *slot)
{
	int			natts = slot->tts_tupleDescriptor->natts;
	bool	   *include = palloc(sizeof(bool) * natts);
	Datum		json;

	for (int i = 0; i < natts; i++)
		include[i] = !TupleDescAttr(slot->tts_tupleDescriptor, i)->attisdropped;
	json = cvg_conflict_row(relation, slot, include);
	return json != (Datum) 0 ? cvg_json_text(json) : "{}";
}

/*
 * converge_internal.replaced_row(): return a row with the values of the row that it has replaced,
 * except in the columns that were changed since.  The third argument says that none was.
 */
CVG_FUNCTION(replaced_row)
{
	Oid			relid = get_typ_typrelid(get_fn_expr_argtype(fcinfo->flinfo, 0));
	Relation	relation;
	TupleTableSlot *slot;
	CvgAsOwner	outer;
	Datum		result;
	int			nest;

	if (!OidIsValid(relid))
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("first argument must be a row of a table")));
	cvg_check_owner_of_all_rows(relid);
	relation = table_open(relid, AccessShareLock);
	slot = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual);
	ExecStoreHeapTupleDatum(PG_GETARG_DATUM(0), slot);
	outer = cvg_as_owner(relid, CVG_SETTINGS_IF_CODE);
	nest = cvg_codec_enter();
	foreach_ptr(CvgColumnText, column,
				cvg_replaced_values(relid, PG_GETARG_INT64(1),
									PG_GETARG_BOOL(2) ? NULL : row_json(relation, slot)))
	{
		int			i = atoi(column[0]) - 1;
		Form_pg_attribute att = TupleDescAttr(slot->tts_tupleDescriptor, i);
		Oid			input;
		Oid			ioparam;

		getTypeInputInfo(att->atttypid, &input, &ioparam);
		slot->tts_values[i] = OidInputFunctionCall(input, column[1], ioparam, att->atttypmod);
		slot->tts_isnull[i] = column[1] == NULL;
	}
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	result = ExecFetchSlotHeapTupleDatum(slot);
	ExecDropSingleTupleTableSlot(slot);
	table_close(relation, NoLock);
	PG_RETURN_DATUM(result);
}
