/*-------------------------------------------------------------------------
 *
 * twin_rows.c
 *	  Deciding whether two rows with the same unique value are one thing, inserted twice.
 *
 * Two nodes that add the same membership get two rows that differ only in what nobody has chosen.
 * Two customers who share an address differ in more.  A wrong "yes" deletes a row and a wrong "no"
 * only shows one, so in doubt the answer is no.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/sysattr.h"
#include "access/table.h"
#include "catalog/pg_type.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "rewrite/rewriteHandler.h"
#include "storage/loss/column_roles.h"
#include "storage/loss/twin_rows.h"
#include "storage/table/relcache.h"
#include "storage/value/typeform.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/typcache.h"

/* Are two values of a column the same, or equal as its type compares them? */
static bool
values_are_equal(Form_pg_attribute att, Datum a, Datum b)
{
	TypeCacheEntry *type = lookup_type_cache(att->atttypid, TYPECACHE_EQ_OPR_FINFO);

	return cvg_datum_same(a, b, att->attbyval, att->attlen) ||
		(OidIsValid(type->eq_opr) &&
		 DatumGetBool(FunctionCall2Coll(&type->eq_opr_finfo, att->attcollation, a, b)));
}

/* Return the number of key columns that are not among the attributes "unique". */
static int
count_other_keys(const CvgRel *rel, const Bitmapset *unique)
{
	int			n = 0;

	for (int i = 0; i < rel->desc->nkeys; i++)
		n += !bms_is_member(rel->columns[rel->desc->keycols[i]].attnum -
							FirstLowInvalidHeapAttributeNumber, unique);
	return n;
}

/*
 * Does a column hold generated ids?  It does if its default gives each row another value.
 * Applications generate ids too, so a number or UUID also counts if it is all that tells the keys
 * apart.  A reference never does.
 */
static bool
is_generated_id(Relation leaf, const Bitmapset *unique, int column)
{
	const CvgRel *rel = cvg_rel(leaf);
	const CvgRelColumn *col = &rel->columns[column];
	Relation	root;
	bool		generates;

	if (cvg_column_is_reference(leaf, col->attnum) ||
		TypeCategory(col->codec.base) == TYPCATEGORY_DATETIME)
		return false;
	if (rel->desc->columns[column].keypos > 0 && count_other_keys(rel, unique) == 1 &&
		(cvg_type_is_integer(col->codec.base) || col->codec.base == UUIDOID))
		return true;

	/* a partition need not have the defaults of its table */
	root = table_open(rel->rootid, AccessShareLock);
	generates = contain_volatile_functions(
		build_column_default(root, cvg_rel(root)->columns[column].attnum));
	table_close(root, NoLock);
	return generates;
}

/* Return the value of a column that is not null, with the time at which it was written. */
static CvgTimedValue
timed_value(const CvgRel *rel, const CvgRelColumn *col, CvgStatedRow row)
{
	return (CvgTimedValue) {
		OidOutputFunctionCall(cvg_type_row(col->codec.base).typoutput,
							  row.slot->tts_values[col->attnum - 1]),
		col->unit >= 0 ? cvg_rowstate_unit_dot(row.state, rel->units[col->unit]).stamp :
		cvg_rowstate_born_at(row.state)
	};
}

/* Do the values of a column only tell when each row was written?  A text may go on after a time. */
static bool
is_generated_time(const CvgRel *rel, const CvgRelColumn *col, CvgStatedRow a, CvgStatedRow b)
{
	int			nest = cvg_codec_enter();
	bool		result = TypeCategory(col->codec.base) != TYPCATEGORY_STRING &&
		cvg_values_follow_clock(col->codec.base, timed_value(rel, col, a),
								timed_value(rel, col, b));

	cvg_codec_leave(nest);
	return result;
}

bool
cvg_rows_are_twins(Relation leaf, const Bitmapset *unique, CvgStatedRow a, CvgStatedRow b)
{
	const CvgRel *rel = cvg_rel(leaf);

	Assert(a.state.len > 0 && b.state.len > 0);
	slot_getallattrs(a.slot);
	slot_getallattrs(b.slot);
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];
		int			at = col->attnum - 1;
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(leaf), at);

		if (att->attgenerated || (a.slot->tts_isnull[at] && b.slot->tts_isnull[at]))
			continue;
		if (a.slot->tts_isnull[at] || b.slot->tts_isnull[at] ||
			!(values_are_equal(att, a.slot->tts_values[at], b.slot->tts_values[at]) ||
			  is_generated_id(leaf, unique, i) || is_generated_time(rel, col, a, b)))
			return false;
	}
	return true;
}
