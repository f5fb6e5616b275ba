/*-------------------------------------------------------------------------
 *
 * changed_values.c
 *	  Reporting the values that rows lose when a column gets another strategy.
 *
 * A row keeps the values of concurrent writes, and shows what its strategy makes of them.  So a new
 * strategy can change a row that nobody has written for long (strategies.c).  Each node reports
 * what its own rows have shown, since it may have merged writes that the setting node has not.
 *
 * The kept values stay, and the former strategy would show the same again.  So the losses only have
 * to give examples, however large the table is.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/losses.h"
#include "storage/loss/rowjson.h"
#include "storage/merge/changed_values.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"

/* Return the value of one column of a row as jsonb, or 0 if it has no such form. */
static Datum
column_json(Relation relation, TupleTableSlot *slot, AttrNumber attnum, const char *name)
{
	bool	   *include = palloc0_array(bool, RelationGetNumberOfAttributes(relation));
	Datum		object;

	include[attnum - 1] = true;
	object = cvg_careful_row(relation, slot, include);
	return object == 0 ? 0 :
		DirectFunctionCall2(jsonb_object_field, object, CStringGetTextDatum(name));
}

void
cvg_record_changed_values(Relation relation, CvgRel *rel, TupleTableSlot *slot, CvgSlice state,
						  const CvgReplaced *replaced)
{
	bool	   *identifies = palloc0_array(bool, RelationGetNumberOfAttributes(relation));
	TupleTableSlot *after = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual);
	CvgLoss		loss = {rel->rootid, CVG_LOSS_STRATEGY_CHANGED,.local_state = state};

	/* without a key, only the whole row identifies the value */
	for (int i = 0; i < rel->desc->ncolumns; i++)
		identifies[rel->columns[i].attnum - 1] = rel->desc->nkeys == 0 ||
			rel->desc->columns[i].keypos > 0;
	*(rel->desc->nkeys > 0 ? &loss.key : &loss.belongs_to) =
		cvg_careful_row(relation, slot, identifies);
	(void) ExecCopySlot(after, slot);
	for (int i = 0; i < replaced->n; i++)
	{
		AttrNumber	attnum = replaced->attnums[i];

		after->tts_values[attnum - 1] = replaced->values[i];
		after->tts_isnull[attnum - 1] = replaced->nulls[i];
		loss.column = NameStr(TupleDescAttr(RelationGetDescr(relation), attnum - 1)->attname);
		loss.lost = column_json(relation, slot, attnum, loss.column);
		loss.kept = column_json(relation, after, attnum, loss.column);
		(void) cvg_loss_record(&loss);
	}
	ExecDropSingleTupleTableSlot(after);
}

void
cvg_warn_of_changed_values(Oid relid, int64 nrows)
{
	ereport(WARNING,
			(errcode(ERRCODE_WARNING),
			 errmsg_plural("new strategy changes %lld row of table \"%s\"",
						   "new strategy changes %lld rows of table \"%s\"", nrows,
						   (long long) nrows, get_rel_name(relid)),
			 nrows <= CVG_LISTED_ROWS ?
			 errdetail("It also applies to concurrent writes of the past. The former values are "
					   "in converge.losses.") :
			 errdetail("It also applies to concurrent writes of the past. The former values of %d "
					   "of the rows are in converge.losses.", CVG_LISTED_ROWS),
			 errhint("To keep the values, set the former strategy again, and pass the rows to "
					 "converge.resolve() before you change it. A quarantined row has to "
					 "return first.")));
}
