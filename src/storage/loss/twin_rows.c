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
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "rewrite/rewriteHandler.h"
#include "storage/loss/column_roles.h"
#include "storage/loss/twin_rows.h"
#include "storage/table/relcache.h"
#include "storage/value/typeform.h"
#include "utils/fmgroids.h"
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

/* Does a text have the form of a UUID? */
static bool
is_uuid(const char *text)
{
	return strlen(text) == 36 && strspn(text, "0123456789abcdef-") == 36 && text[8] == '-';
}

/* Is a column called "id", or "order_id" in the table "order"? */
static bool
is_called_id(Relation root, AttrNumber attnum)
{
	const char *name = get_attname(RelationGetRelid(root), attnum, false);

	return pg_strcasecmp(name, "id") == 0 ||
		pg_strcasecmp(name, psprintf("%s_id", RelationGetRelationName(root))) == 0;
}

/* Is a default the next value of a sequence? */
static bool
draws_from_sequence(Node *expr)
{
	expr = strip_implicit_coercions(expr);
	return expr != NULL && (IsA(expr, NextValueExpr) ||
							(IsA(expr, FuncExpr) && ((FuncExpr *) expr)->funcid == F_NEXTVAL));
}

/*
 * Are two values of a column generated ids?  A random default does not show that, since a password
 * has one too; nor does being the key, since a seat number is one too.  So the values must also be
 * UUIDs, or the column must be called an id.  A reference is never generated.
 */
static bool
are_generated_ids(Relation leaf, const Bitmapset *unique, int column, const char *a, const char *b)
{
	const CvgRel *rel = cvg_rel(leaf);
	bool		is_key = rel->desc->columns[column].keypos > 0;
	bool		is_sole_key = is_key && count_other_keys(rel, unique) == 1;

	/* a partition need not have the defaults of its table */
	Relation	root = table_open(rel->rootid, AccessShareLock);
	AttrNumber	attnum = cvg_rel(root)->columns[column].attnum;
	Node	   *def = build_column_default(root, attnum);
	bool		varies = contain_volatile_functions(def);
	bool		is_id = is_called_id(root, attnum);

	table_close(root, NoLock);
	if (cvg_column_is_reference(leaf, rel->columns[column].attnum))
		return false;
	if (cvg_type_is_integer(rel->columns[column].codec.base))
		return draws_from_sequence(def) || (varies ? is_key || is_id : is_sole_key && is_id);
	return is_uuid(a) && is_uuid(b) ? varies || is_sole_key : varies && is_id;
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

/*
 * Do two values only tell when each was written?  A number must be that very time, and not just
 * keep pace with it.  A text may go on after a time.
 */
static bool
are_generated_times(Oid type, CvgTimedValue a, CvgTimedValue b)
{
	if (TypeCategory(type) == TYPCATEGORY_DATETIME)
		return cvg_values_follow_clock(type, a, b);
	return TypeCategory(type) == TYPCATEGORY_NUMERIC &&
		cvg_values_follow_clock(type, a, (CvgTimedValue) {NULL}) &&
		cvg_values_follow_clock(type, b, (CvgTimedValue) {NULL});
}

/* Has nobody chosen the values that two rows have in a column?  Neither is null. */
static bool
are_generated(Relation leaf, const Bitmapset *unique, int column, CvgStatedRow a, CvgStatedRow b)
{
	const CvgRel *rel = cvg_rel(leaf);
	int			nest = cvg_codec_enter();
	CvgTimedValue x = timed_value(rel, &rel->columns[column], a);
	CvgTimedValue y = timed_value(rel, &rel->columns[column], b);
	bool		are_times = are_generated_times(rel->columns[column].codec.base, x, y);

	cvg_codec_leave(nest);
	return are_times || are_generated_ids(leaf, unique, column, x.value, y.value);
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
			  are_generated(leaf, unique, i, a, b)))
			return false;
	}
	return true;
}
