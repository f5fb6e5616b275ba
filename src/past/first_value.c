/*-------------------------------------------------------------------------
 *
 * first_value.c
 *	  The values that existing rows get in a column that is added, or whose type changes.
 *
 * Each node adds a column, or changes its type, separately.  If the column merges, the values that the
 * server computes from a default or a USING clause carry dots of the computing node.  The nodes would then
 * differ for good, and a merge would count all their values.  So such a value is rebuilt from its plain
 * reading, with dots that are the same on all nodes.  They belong to the replica that inserted the row,
 * and their stamps are a hash of the row's birth and the column's name, below any stamp that a clock
 * gives.  Thus no two rows or columns share a dot, every update has a larger one, and the rights of a
 * bounded counter are with one node.
 *
 * A row from a node without the column takes the default in the same way, and that node will compute the
 * same value when it adds the column.
 *
 * To every version of the extension, values with such dots are ordinary values.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <xxhash.h>

#include "access/htup_details.h"
#include "access/table.h"
#include "catalog/indexing.h"
#include "catalog/pg_class.h"
#include "catalog/pg_inherits.h"
#include "core/crdt/bcounter.h"
#include "past/derived.h"
#include "past/first_value.h"
#include "table/crdt_column.h"
#include "table/relcache.h"
#include "table/relkey.h"
#include "table/relrow.h"
#include "table/restamp.h"
#include "utils/array.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/syscache.h"
#include "varlena.h"

/* Stamps below this one are of 2004 and before. */
#define STAMP_BITS	47

static CvgDot
next_dots(CvgDotSupply *supply, int n)
{
	CvgDot		dot = {*(CvgSlice *) supply->arg, supply->after + 1};

	supply->after += n;
	return dot;
}

/* The initial value of this type.  Only the bound of a bounded counter is carried over. */
static void
put_start(const CvgCrdtOps *ops, CvgCrdtValue value, CvgBuf *out)
{
	if (ops->tag == CVG_CRDT_BCOUNTER && value.data[CVG_CRDT_HEADER] != 0)
		(void) cvg_bcounter_new(cvg_bcounter_bound(value), out);
	else
		cvg_crdt_bottom(ops, out);
}

Datum
cvg_first_value(CvgRel *rel, int i, CvgSlice state, Datum datum, bool isnull)
{
	const CvgCrdtOps *ops = rel->columns[i].crdt;
	CvgSlice	column = rel->desc->columns[i].name;
	CvgDotSupply dots = {next_dots};
	CvgCrdtValue value;
	CvgDot		birth;
	CvgBuf		start;
	CvgBuf		out;

	if (isnull || ops == NULL)
		return datum;
	value = cvg_datum_slice(datum);
	birth = cvg_rowstate_birth(state);
	/* a value with its own history is a literal, and the same everywhere */
	if (value.len == 0 || !cvg_crdt_is_made(value) || birth.replica.len == 0)
		return cvg_crdt_datum(value, &isnull);
	dots.after = (CvgStamp) (XXH64(column.data, column.len, (uint64) birth.stamp) >> (64 - STAMP_BITS));
	dots.arg = &birth.replica;
	cvg_buf_init(&start);
	cvg_buf_init(&out);
	put_start(ops, value, &start);
	if (cvg_crdt_assign(cvg_buf_slice(&start), value, true, &dots, &out) != CVG_OK)
		elog(ERROR, "value of type %s cannot be made anew", ops->name);
	return cvg_crdt_datum(cvg_buf_slice(&out), &isnull);
}

bool
cvg_fill_prepare(CvgFill *fill, CvgRel *rel, int column, const CvgPastColumn *first)
{
	const CvgColumn *present = &rel->desc->columns[column];
	CvgReader	reader;

	*fill = (CvgFill) {rel, column};
	if (first == NULL || !cvg_slice_eq(first->type_name, present->type_name))
		return false;
	if (first->derived != NULL)
		fill->derived = cvg_derived_prepare(first->derived, present->name,
											&rel->columns[column].codec, true);
	else if (first->fill.len > 0)
	{
		cvg_reader_init(&reader, first->fill);
		fill->value = cvg_get_value(&reader);
	}
	return fill->derived != NULL || first->fill.len > 0;
}

CvgValue
cvg_fill_value(const CvgFill *fill, CvgSlice state, CvgSlice key)
{
	CvgRelColumn *column = &fill->rel->columns[fill->column];
	CvgReader	reader;
	CvgBuf		buf;
	Datum		value;
	bool		isnull;

	if (fill->derived != NULL)
		value = cvg_derived_value(fill->derived, state, cvg_rel_key_text(fill->rel, key), &isnull);
	else if (column->crdt != NULL)
	{
		value = cvg_crdt_datum(fill->value.bytes, &isnull);
		value = cvg_first_value(fill->rel, fill->column, state, value, isnull);
	}
	else
		return fill->value;
	cvg_buf_init(&buf);
	cvg_codec_put(&column->codec, value, isnull, &buf);
	cvg_reader_init(&reader, cvg_buf_slice(&buf));
	return cvg_get_value(&reader);
}

/* ----------------------------------------------------------------
 *		After ALTER TABLE
 * ----------------------------------------------------------------
 */

/* Rows that get first values of a column. */
typedef struct Settling
{
	CvgRestamp *restamp;
	int			column;
	CvgDerived *derived;		/* each row derives its own; or NULL */
} Settling;

static bool
settle_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Settling   *settling = arg;
	const CvgRelColumn *col = &rel->columns[settling->column];
	CvgSlice	state = cvg_rel_state(rel, slot);
	bool		isnull = false;
	CvgReplaced replaced;
	CvgCrdtValue made;
	CvgKey		key;
	Datum		value;

	if (state.len == 0)
		return true;
	if (settling->derived != NULL)
	{
		cvg_key_of_row(rel, slot, state, &key);
		value = cvg_derived_value(settling->derived, state, cvg_rel_key_text(rel, key.bytes), &isnull);
	}
	else
	{
		made = cvg_crdt_slot_value(col, slot);
		if (made.len == 0 || !cvg_crdt_is_made(made))
			return true;
		value = cvg_first_value(rel, settling->column, state, slot_getattr(slot, col->attnum, &isnull), isnull);
	}
	cvg_replaced_init(&replaced, rel);
	cvg_replaced_add(&replaced, col->attnum, value, isnull);
	cvg_restamp_row(settling->restamp, slot, state, &replaced);
	return true;
}

/* Replace the value that the server keeps for all rows that were written without the column. */
static void
set_missing(Relation relation, AttrNumber attnum, Datum value)
{
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(relation), attnum - 1);
	Relation	attributes = table_open(AttributeRelationId, RowExclusiveLock);
	HeapTuple	tuple = SearchSysCacheCopy2(ATTNUM, ObjectIdGetDatum(RelationGetRelid(relation)),
											Int16GetDatum(attnum));
	int			column = Anum_pg_attribute_attmissingval;
	bool		isnull = false;
	Datum		array;

	if (!HeapTupleIsValid(tuple))
		elog(ERROR, "cache lookup failed for attribute %d of relation %u", attnum, RelationGetRelid(relation));
	array = PointerGetDatum(construct_array(&value, 1, att->atttypid, att->attlen, att->attbyval, att->attalign));
	tuple = heap_modify_tuple_by_cols(tuple, RelationGetDescr(attributes), 1, &column, &array, &isnull);
	CatalogTupleUpdate(attributes, &tuple->t_self, tuple);
	table_close(attributes, RowExclusiveLock);
	CommandCounterIncrement();
}

/*
 * Must the rows be written to give them their values of a merging column?  If the server did not rewrite
 * them, it has one value for all, which will do if it is empty.
 */
static bool
must_write(Relation relation, const CvgRelColumn *col)
{
	TupleDesc	desc = RelationGetDescr(relation);
	CvgCrdtValue value;
	CvgBuf		bottom;
	Datum		datum;
	bool		isnull;

	if (!TupleDescAttr(desc, col->attnum - 1)->atthasmissing)
		return true;
	datum = getmissingattr(desc, col->attnum, &isnull);
	value = isnull ? cvg_slice(NULL, 0) : cvg_datum_slice(datum);
	if (value.len == 0 || !cvg_crdt_is_made(value))
		return false;
	cvg_buf_init(&bottom);
	cvg_crdt_bottom(col->crdt, &bottom);
	if (!cvg_crdt_eq(value, cvg_buf_slice(&bottom)))
		return true;
	set_missing(relation, col->attnum, cvg_crdt_datum(cvg_crdt_kept(value), &isnull));
	return false;
}

static bool
is_there(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return false;
}

/* text: the default, if each row derives its value; else NULL. */
static void
settle_relation(Oid relid, const char *column, const char *text)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;
	Settling	settling = {.column = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1};

	if (settling.column >= 0 && text != NULL && !cvg_rel_each_row(rel, relation, is_there, NULL))
	{
		settling.derived = cvg_derived_prepare(text, cvg_slice_cstring(column),
											   &rel->columns[settling.column].codec, false);
		ereport(NOTICE,
				(errmsg("existing rows of table \"%s\" get values of column \"%s\" that are derived from when and where each was inserted",
						RelationGetRelationName(relation), column),
				 errdetail("So they are equal on all nodes, and no secrets: anyone who can read the rows can compute them. The default is %s.",
						   text)));
	}
	if (settling.derived != NULL ||
		(settling.column >= 0 && rel->columns[settling.column].crdt != NULL &&
		 must_write(relation, &rel->columns[settling.column])))
	{
		settling.restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
		(void) cvg_rel_each_row(rel, relation, settle_row, &settling);
		cvg_restamp_end(settling.restamp);
	}
	table_close(relation, NoLock);
}

static void
settle_column(Oid relid, const char *column, bool added)
{
	Relation	root = table_open(relid, NoLock);
	CvgRel	   *rel = cvg_rel(root);
	int			i = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;
	char	   *text = NULL;

	if (added && i >= 0 && rel->columns[i].crdt == NULL)
		text = cvg_derived_text(root, rel->columns[i].attnum);
	table_close(root, NoLock);
	if (i < 0)
		return;
	foreach_oid(child, find_all_inheritors(relid, NoLock, NULL))
		settle_relation(child, column, text);
}

List *
cvg_first_values_wanted(const AlterTableStmt *stmt)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	List	   *result = NIL;

	/* ALTER TYPE of a composite type is the same statement */
	if (stmt->objtype != OBJECT_TABLE || !OidIsValid(relid))
		return NIL;
	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		/* ADD COLUMN IF NOT EXISTS does nothing to an existing column */
		if (cmd->subtype == AT_AlterColumnType ||
			(cmd->subtype == AT_AddColumn &&
			 !(cmd->missing_ok && cvg_history_first(relid, get_attnum(relid, castNode(ColumnDef, cmd->def)->colname)) != NULL)))
			result = lappend(result, cmd);
	}
	return result;
}

void
cvg_first_values_give(const AlterTableStmt *stmt, List *wanted)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);

	foreach_node(AlterTableCmd, cmd, wanted)
	{
		bool		added = cmd->subtype == AT_AddColumn;

		settle_column(relid, added ? castNode(ColumnDef, cmd->def)->colname : cmd->name, added);
	}
}
