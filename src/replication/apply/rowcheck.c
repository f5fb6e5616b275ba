/*-------------------------------------------------------------------------
 *
 * rowcheck.c
 *	  Constraints of a row other than its key: CHECKs, and rows that are in
 *	  its way ("rivals") in other unique indexes and exclusion constraints.
 *
 * A violation is no error here: the caller quarantines the row.
 * Rivals are looked for with a dirty snapshot, waiting for
 * writers in progress; one that appears afterwards is caught by the
 * index itself (rowwrite.c).  Constraints that are deferrable count as
 * immediate: between two applied transactions nothing may be violated.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "executor/nodeModifyTable.h"
#include "node/backend/scope.h"
#include "nodes/bitmapset.h"
#include "replication/apply/rowstore.h"
#include "rewrite/rewriteHandler.h"
#include "storage/lmgr.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/guarantees.h"
#include "utils/lsyscache.h"
#include "utils/multirangetypes.h"
#include "utils/rangetypes.h"
#include "utils/snapmgr.h"

void
cvg_rowcheck_init(CvgTarget *target)
{
	ResultRelInfo *rri = target->rri;
	TupleConstr *constr = RelationGetDescr(target->rel)->constr;

	for (int i = 0; target->has_not_null && i < RelationGetNumberOfAttributes(target->rel); i++)
	{
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(target->rel), i);

		if (!att->attnotnull || att->attgenerated != ATTRIBUTE_GENERATED_VIRTUAL)
			continue;
		if (target->virtuals == NULL)
			target->virtuals = palloc0(sizeof(ExprState *) * RelationGetNumberOfAttributes(target->rel));
		target->virtuals[i] = ExecPrepareExpr((Expr *) build_column_default(target->rel, i + 1), target->estate);
	}
	if (constr != NULL && constr->num_check > 0)
		target->checks = palloc(sizeof(ExprState *) * constr->num_check);
	for (int i = 0; target->checks != NULL && i < constr->num_check; i++)
	{
		Expr	   *expr = cvg_check_expression(target->rel, &constr->check[i]);

		target->checks[i] = expr != NULL ? ExecPrepareExpr(expr, target->estate) : NULL;
		target->has_checks |= expr != NULL;
	}
	target->rivals = palloc(sizeof(CvgRival) * Max(rri->ri_NumIndices, 1));
	for (int i = 0; i < rri->ri_NumIndices; i++)
	{
		Relation	index = rri->ri_IndexRelationDescs[i];
		IndexInfo  *info = rri->ri_IndexRelationInfo[i];

		if (RelationGetRelid(index) == target->info->key_index || !cvg_index_excludes(info))
			continue;
		target->rivals[target->nrivals++] = (CvgRival) {index, info, cvg_index_attrs(info)};
		target->has_checks |= cvg_index_without_overlaps(info);
	}
}

/* ----------------------------------------------------------------
 *		CHECK
 * ----------------------------------------------------------------
 */

/*
 * A column that is NOT NULL here may still be nullable at the origin, or missing there.  Returns
 * the name that such a constraint has in versions that name it.
 */
static const char *
failed_not_null(CvgTarget *target, TupleTableSlot *slot)
{
	TupleDesc	desc = RelationGetDescr(target->rel);

	slot_getallattrs(slot);
	for (int i = 0; i < desc->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(desc, i);
		bool		isnull = slot->tts_isnull[i];

		/* a virtual column is null in every tuple */
		if (target->virtuals != NULL && target->virtuals[i] != NULL)
		{
			GetPerTupleExprContext(target->estate)->ecxt_scantuple = slot;
			(void) ExecEvalExprSwitchContext(target->virtuals[i], GetPerTupleExprContext(target->estate), &isnull);
		}
		if (att->attnotnull && isnull &&
			(!cvg_is_suspended(CVG_UNPROVEN_CONSTRAINTS) || cvg_column_has_no_nulls(desc, i)))
			return psprintf("%s_%s_not_null", RelationGetRelationName(target->rel),
							NameStr(att->attname));
	}
	return NULL;
}

/* Is the last column of a constraint WITHOUT OVERLAPS an empty range or multirange? */
static bool
has_empty_range(CvgTarget *target, const IndexInfo *info, TupleTableSlot *slot)
{
	AttrNumber	attnum = info->ii_IndexAttrNumbers[info->ii_NumIndexKeyAttrs - 1];
	Oid			type = getBaseType(TupleDescAttr(RelationGetDescr(target->rel), attnum - 1)->atttypid);
	bool		isnull;
	Datum		value = slot_getattr(slot, attnum, &isnull);

	if (isnull)
		return false;
	return type_is_multirange(type) ? MultirangeIsEmpty(DatumGetMultirangeTypeP(value)) :
		RangeIsEmpty(DatumGetRangeTypeP(value));
}

const char *
cvg_row_failed_check(CvgTarget *target, TupleTableSlot *slot)
{
	TupleConstr *constr = RelationGetDescr(target->rel)->constr;
	const char *not_null = target->has_not_null ? failed_not_null(target, slot) : NULL;

	if (not_null != NULL || !target->has_checks)
		return not_null;
	if (target->no_partition != NULL)
		return target->no_partition;
	GetPerTupleExprContext(target->estate)->ecxt_scantuple = slot;
	for (int i = 0; target->checks != NULL && i < constr->num_check; i++)
	{
		if (target->checks[i] == NULL ||
			(cvg_is_suspended(CVG_UNPROVEN_CONSTRAINTS) && !constr->check[i].ccvalid) ||
			ExecCheck(target->checks[i], GetPerTupleExprContext(target->estate)))
			continue;
		if (!cvg_is_suspended(CVG_UNPROVEN_CONSTRAINTS) ||
			!cvg_expression_runs_code(stringToNode(constr->check[i].ccbin)))
			return constr->check[i].ccname;
	}
	for (int i = 0; i < target->nrivals; i++)
	{
		const CvgRival *rival = &target->rivals[i];

		if (cvg_index_without_overlaps(rival->info) && has_empty_range(target, rival->info, slot))
			return RelationGetRelationName(rival->index);
	}
	return NULL;
}

/* ----------------------------------------------------------------
 *		Rivals
 * ----------------------------------------------------------------
 */

/* After a lossy index scan: does the row in target->other really conflict? */
static bool
rival_is_real(CvgTarget *target, const CvgRival *rival, Datum *values, bool *nulls)
{
	Datum		others[INDEX_MAX_KEYS];
	bool		other_nulls[INDEX_MAX_KEYS];

	return cvg_wanted_values(rival->info, target->other, target->estate, others, other_nulls) &&
		cvg_wanted_conflict(rival->index, rival->info, others, other_nulls, values, nulls);
}

bool
cvg_rival_find(CvgTarget *target, const CvgRival *rival, ItemPointer self, void (*fn) (void *arg), void *arg)
{
	IndexInfo  *info = rival->info;
	int			nkeys = info->ii_NumIndexKeyAttrs;
	uint16	   *strategies = info->ii_ExclusionOps ? info->ii_ExclusionStrats : info->ii_UniqueStrats;
	Oid		   *procs = info->ii_ExclusionOps ? info->ii_ExclusionProcs : info->ii_UniqueProcs;
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];
	ScanKeyData keys[INDEX_MAX_KEYS];
	SnapshotData dirty;
	IndexScanDesc scan;
	bool		found = false;

	if (!cvg_wanted_values(info, target->fresh, target->estate, values, nulls))
		return false;
	for (int i = 0; i < nkeys; i++)
		ScanKeyEntryInitialize(&keys[i], nulls[i] ? SK_ISNULL | SK_SEARCHNULL : 0, i + 1, strategies[i],
							   InvalidOid, rival->index->rd_indcollation[i], procs[i], values[i]);
	InitDirtySnapshot(dirty);
	scan = cvg_index_beginscan(target->rel, rival->index, &dirty, NULL, nkeys, 0);
	index_rescan(scan, keys, nkeys, NULL, 0);
	while (index_getnext_slot(scan, ForwardScanDirection, target->other))
	{
		TransactionId wait;

		CHECK_FOR_INTERRUPTS();
		if ((self != NULL && ItemPointerEquals(self, &target->other->tts_tid)) ||
			(scan->xs_recheck && !rival_is_real(target, rival, values, nulls)))
			continue;
		wait = TransactionIdIsValid(dirty.xmin) ? dirty.xmin : dirty.xmax;
		if (TransactionIdIsValid(wait))
		{
			if (dirty.speculativeToken != 0)
				SpeculativeInsertionWait(dirty.xmin, dirty.speculativeToken);
			else
				XactLockTableWait(wait, target->rel, &target->other->tts_tid, XLTW_RecheckExclusionConstr);
			index_rescan(scan, keys, nkeys, NULL, 0);
			continue;
		}
		found = true;
		if (fn == NULL)
			break;
		fn(arg);
	}
	index_endscan(scan);
	return found;
}

bool
cvg_rival_changed(CvgTarget *target, const CvgRival *rival)
{
	TupleTableSlot *old = target->found;
	TupleTableSlot *new = target->fresh;
	int			bit = -1;

	slot_getallattrs(old);
	slot_getallattrs(new);
	while ((bit = bms_next_member(rival->attrs, bit)) >= 0)
	{
		int			i = bit + FirstLowInvalidHeapAttributeNumber - 1;
		Form_pg_attribute att;

		if (i < 0)
			return true;		/* whole-row reference */
		att = TupleDescAttr(RelationGetDescr(target->rel), i);
		if (old->tts_isnull[i] != new->tts_isnull[i] ||
			(!old->tts_isnull[i] && !cvg_datum_same(old->tts_values[i], new->tts_values[i], att->attbyval, att->attlen)))
			return true;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Rows that cannot be there at all
 * ----------------------------------------------------------------
 */

typedef struct Trial
{
	CvgTarget  *target;
	bool		write;
} Trial;

/* Even an update counts as an insert here, so that all of them are computed. */
void
cvg_row_generate(CvgTarget *target, TupleTableSlot *slot)
{
	slot->tts_tableOid = RelationGetRelid(target->rri->ri_RelationDesc);	/* expressions may read it */
	if (target->has_generated)
		ExecComputeStoredGenerated(target->rri, target->estate, slot, CMD_INSERT);
}

/* Write the row as if there were no others.  Indexes may keep state open, so we do not use the target's. */
static void
write_row(CvgTarget *target)
{
	ResultRelInfo *rri = makeNode(ResultRelInfo);
	bool		conflict;

	InitResultRelInfo(rri, target->rel, 1, NULL, 0);
	ExecOpenIndices(rri, false);
	table_tuple_insert(target->rel, target->fresh, GetCurrentCommandId(true), 0, NULL);
	(void) cvg_insert_index_tuples(rri, target->fresh, target->estate, false, true, &conflict, NIL, false);
	ExecCloseIndices(rri);
}

static void
try_row(void *arg)
{
	Trial	   *trial = arg;
	CvgTarget  *target = trial->target;
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];

	cvg_row_generate(target, target->fresh);
	if (cvg_row_failed_check(target, target->fresh) != NULL)
		return;
	for (int i = 0; i < target->nrivals; i++)
		(void) cvg_wanted_values(target->rivals[i].info, target->fresh, target->estate, values, nulls);
	if (trial->write)
		write_row(target);
}

bool
cvg_row_complete(CvgTarget *target, bool write, CvgViolation *violation)
{
	Trial		trial = {target, write};
	ErrorData  *error;

	if (cvg_invalid_allowed && target->invalid == NULL && target->no_partition == NULL &&
		(error = cvg_attempt_undone(try_row, &trial)) != NULL)
	{
		if (!cvg_error_blames_data(error->sqlerrcode))
			ReThrowError(error);
		*violation = (CvgViolation) {error->message, true, true, 0};
		return false;
	}
	cvg_row_generate(target, target->fresh);
	return true;
}

bool
cvg_row_violates(CvgTarget *target, bool update, CvgViolation *violation)
{
	*violation = (CvgViolation) {0};
	violation->constraint = target->invalid != NULL ? target->invalid->reason :
		cvg_row_failed_check(target, target->fresh);
	violation->check = violation->constraint != NULL;
	if (violation->check)
		return true;
	for (int i = 0; i < target->nrivals; i++)
	{
		const CvgRival *rival = &target->rivals[i];

		if ((update && !cvg_rival_changed(target, rival)) ||
			!cvg_rival_find(target, rival, update ? &target->found->tts_tid : NULL, NULL, NULL))
			continue;
		if (violation->constraint == NULL)
			violation->constraint = RelationGetRelationName(rival->index);
		violation->nindexes++;
	}
	return violation->nindexes > 0;
}
