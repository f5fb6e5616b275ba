/*-------------------------------------------------------------------------
 *
 * first_value.c
 *	  What a row has in a column that merges and that nobody has written yet.
 *
 * DDL is not replicated: each node adds a column, or gives it another type, for
 * itself.  What the server then computes for the rows that are there, from a
 * default or by a USING, has dots of the node that computes it, and so the nodes
 * would have different values for ever, whose merge counts them all.  Hence such
 * a value is made anew from what it reads as, with dots that are the same on all nodes:
 * they belong to the replica that inserted the row, and their stamps are a hash
 * of the row's birth and the column's name, which is below all stamps that a clock
 * gives.  So no two rows or columns share a dot, whoever updates the value has a
 * larger one, and the rights of a bounded counter are with one node.
 *
 * A row that comes from a node without the column takes the default in the same
 * way, and the other node will find the same value when it adds the column.
 *
 * Values with such dots are ordinary ones to every version of the extension.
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
#include "types/types.h"
#include "utils/array.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/syscache.h"

/* Stamps below this one are of 2004 and before. */
#define STAMP_BITS	47

static CvgDot
next_dots(CvgDotSupply *supply, int n)
{
	CvgDot		dot = {*(CvgSlice *) supply->arg, supply->after + 1};

	supply->after += n;
	return dot;
}

/* A value like this one that nothing was done to: only a bound is not a number. */
static void
put_start(const CvgCrdtOps *ops, CvgCrdtValue value, CvgBuf *out)
{
	if (ops->tag == CVG_CRDT_BCOUNTER && value.data[CVG_CRDT_HEADER] != 0)
		(void) cvg_bcounter_new(cvg_bcounter_bound(value), out);
	else
		cvg_crdt_bottom(ops, out);
}

static CvgCrdtValue
first_value(const CvgCrdtOps *ops, CvgSlice column, CvgDot birth, CvgCrdtValue value)
{
	uint64		hash = XXH64(column.data, column.len, (uint64) birth.stamp);
	CvgDotSupply dots = {next_dots, (CvgStamp) (hash >> (64 - STAMP_BITS)), &birth.replica};
	CvgBuf		start;
	CvgBuf		out;

	/* one with a history of its own is a literal, the same everywhere */
	if (value.len == 0 || !cvg_crdt_is_made(value) || birth.replica.len == 0)
		return value;
	cvg_buf_init(&start);
	cvg_buf_init(&out);
	put_start(ops, value, &start);
	if (cvg_crdt_assign(cvg_buf_slice(&start), value, true, &dots, &out) != CVG_OK)
		elog(ERROR, "value of type %s cannot be made anew", ops->name);
	return cvg_buf_slice(&out);
}

Datum
cvg_first_value(CvgRel *rel, int i, CvgSlice state, Datum value, bool isnull)
{
	const CvgCrdtOps *ops = rel->columns[i].crdt;

	if (isnull || ops == NULL)
		return value;
	return cvg_crdt_datum(first_value(ops, rel->desc->columns[i].name,
									  cvg_rowstate_birth(state), cvg_datum_slice(value)),
						  &isnull);
}

bool
cvg_fill_prepare(CvgFill *fill, CvgRel *rel, int column, const CvgPastColumn *first)
{
	const CvgColumn *present = &rel->desc->columns[column];
	CvgReader	reader;

	memset(fill, 0, sizeof(CvgFill));
	fill->rel = rel;
	fill->column = column;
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

/* Put another value in place of the one that the server has for all rows without any. */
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
 * Do rows have to be written for the values of a merging column?  Where the server did not
 * write them, it has one value for all; an empty one is the same for all rows.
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

static void
note_derived(Relation relation, const char *column, const char *text)
{
	ereport(NOTICE,
			(errmsg("existing rows of table \"%s\" get values of column \"%s\" that are derived from when and where each was inserted",
					RelationGetRelationName(relation), column),
			 errdetail("So they are equal on all nodes, and no secrets: anyone who can read the rows can compute them. The default is %s.",
					   text)));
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
		note_derived(relation, column, text);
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
	ListCell   *lc;

	if (added && i >= 0 && rel->columns[i].crdt == NULL)
		text = cvg_derived_text(root, rel->columns[i].attnum);
	table_close(root, NoLock);
	if (i < 0)
		return;
	foreach(lc, find_all_inheritors(relid, NoLock, NULL))
		settle_relation(lfirst_oid(lc), column, text);
}

/* ADD COLUMN IF NOT EXISTS does nothing to one that is there. */
static bool
was_there(Oid relid, const char *column)
{
	AttrNumber	attnum = get_attnum(relid, column);
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);

	for (int i = 0; i < npast; i++)
	{
		if (past[i].attnum == attnum)
			return true;
	}
	return false;
}

List *
cvg_first_values_wanted(const AlterTableStmt *stmt)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	List	   *result = NIL;
	ListCell   *lc;

	/* ALTER TYPE of a composite type is the same statement */
	if (stmt->objtype != OBJECT_TABLE || !OidIsValid(relid))
		return NIL;
	foreach(lc, stmt->cmds)
	{
		AlterTableCmd *cmd = lfirst_node(AlterTableCmd, lc);

		if (cmd->subtype == AT_AlterColumnType ||
			(cmd->subtype == AT_AddColumn &&
			 !(cmd->missing_ok && was_there(relid, castNode(ColumnDef, cmd->def)->colname))))
			result = lappend(result, cmd);
	}
	return result;
}

void
cvg_first_values_give(const AlterTableStmt *stmt, List *wanted)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	ListCell   *lc;

	foreach(lc, wanted)
	{
		AlterTableCmd *cmd = lfirst_node(AlterTableCmd, lc);
		bool		added = cmd->subtype == AT_AddColumn;

		settle_column(relid, added ? castNode(ColumnDef, cmd->def)->colname : cmd->name, added);
	}
}
