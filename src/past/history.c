/*-------------------------------------------------------------------------
 *
 * history.c
 *	  The history of the definitions of replicated tables.
 *
 * An entry carries its table's definition from the time and place of writing.  Nodes are migrated one
 * after another, so it may arrive after the table has changed here.  The history tells what a name meant
 * back then.  It identifies a column by its number, which a table never reuses, and a table by its OID;
 * both are local to this node.
 *
 * Whoever changes a table's definition records the result, under that command's lock.  The first record is
 * made by replicate(), or by the update from a version without a history.  Records outlive their table,
 * because an entry for it may be in transit for as long as any node is away.
 *
 * Adding a column gives the existing rows a value, and rows from a node that lacks the column must get it
 * too.  "fill" keeps that value, because the server forgets it when it rewrites the table.  If each row
 * got its own value, "derived" keeps the default.
 *
 * A database restored from a dump gets the history of its tables with it.  Columns that were already
 * dropped by then get numbers that no real column can have.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/dump.h"
#include "catalog/history.h"
#include "catalog/pg_class.h"
#include "core/crdt/crdt.h"
#include "executor/executor.h"
#include "past/derived.h"
#include "past/history.h"
#include "past/using.h"
#include "rewrite/rewriteHandler.h"
#include "table/relcache.h"
#include "utils/datum.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* Evaluate a default that is equal for all rows; derived.h handles the others. */
static Datum
evaluate_default(Relation root, AttrNumber attnum, bool *isnull)
{
	Node	   *expr = build_column_default(root, attnum);
	EState	   *estate;
	Datum		value;

	*isnull = true;
	if (expr == NULL)
		return (Datum) 0;
	estate = CreateExecutorState();
	value = ExecEvalExprSwitchContext(ExecPrepareExpr((Expr *) expr, estate), GetPerTupleExprContext(estate), isnull);
	if (!*isnull)
	{
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(root), attnum - 1);

		value = datumCopy(value, att->attbyval, att->attlen);
	}
	FreeExecutorState(estate);
	return value;
}

/*
 * The value that existing rows got when the column was added, encoded as in a change.  The server keeps
 * it, except for partitioned tables and after a rewrite, which another column in the same command may have
 * caused.
 */
static CvgSlice
get_fill(Relation root, CvgRelColumn *column, bool added)
{
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(root), column->attnum - 1);
	Datum		value = (Datum) 0;
	CvgBuf		buf;
	bool		isnull = true;

	if (att->atthasmissing)
		value = getmissingattr(RelationGetDescr(root), column->attnum, &isnull);
	else if (added && att->atthasdef && !att->attgenerated)
		value = evaluate_default(root, column->attnum, &isnull);
	if (isnull)
		return cvg_slice(NULL, 0);
	cvg_buf_init(&buf);
	if (column->crdt != NULL)	/* with the flags that its send function leaves out */
	{
		struct varlena *v = PG_DETOAST_DATUM_PACKED(value);

		cvg_put_value(&buf, CVG_VALUE_BINARY, VARDATA_ANY(v), VARSIZE_ANY_EXHDR(v));
	}
	else
		cvg_codec_put(&column->codec, value, false, &buf);
	return cvg_buf_slice(&buf);
}

/* Record new and changed columns. */
static void
note_columns(Relation root, CvgRel *rel, CvgStamp since, const CvgPastColumn *past, int npast)
{
	int			nest = cvg_codec_enter();
	bool		counts = cvg_history_counts();

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgColumn *column = &rel->desc->columns[i];
		AttrNumber	attnum = rel->columns[i].attnum;
		const CvgPastColumn *last = cvg_past_last(past, npast, attnum);
		bool		anew;
		char	   *derived = cvg_using_text(attnum, &anew);
		CvgPastColumn now = {
			.attnum = attnum,.name = column->name,.type_name = column->type_name,.unit = column->unit,.since = since,
			.number = counts ? cvg_past_next_number(past, npast, attnum, column->name, anew) : 0
		};

		if (last != NULL && derived == NULL && last->unit == column->unit && cvg_slice_eq(last->name, column->name) &&
			cvg_slice_eq(last->type_name, column->type_name))
			continue;
		if (last != NULL)
			now.derived = derived;
		else if (npast > 0 && rel->columns[i].crdt == NULL)
			now.derived = cvg_derived_text(root, attnum);
		if (now.derived == NULL)
			now.fill = get_fill(root, &rel->columns[i], last == NULL && npast > 0);
		cvg_history_add_column(rel->rootid, &now);
	}
	cvg_codec_leave(nest);
}

/* Record dropped columns, whose names may be reused. */
static void
note_dropped(Relation root, CvgStamp since, const CvgPastColumn *past, int npast)
{
	TupleDesc	tupdesc = RelationGetDescr(root);

	for (int i = 0; i < tupdesc->natts; i++)
	{
		const CvgPastColumn *last = cvg_past_last(past, npast, i + 1);
		CvgPastColumn gone = {.attnum = i + 1,.since = since};

		if (TupleDescAttr(tupdesc, i)->attisdropped && last != NULL && last->name.len > 0)
			cvg_history_add_column(RelationGetRelid(root), &gone);
	}
}

/* ----------------------------------------------------------------
 *		Encoded histories
 *
 * First come the table's names, each preceded by 1, or by 3 if its number follows.  Then comes 0, or 2 if
 * columns have numbers.  Numbers are told even while a member may be too old to read them: they exist only
 * where all members have run 0.3.0, and without them entries would go to the wrong table or column.  The rest are the records of the columns, each with the column's latest name.
 * ----------------------------------------------------------------
 */

CvgSlice
cvg_history_tell(Oid relid)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);
	CvgPastName *names;
	int			nnames = cvg_history_names(relid, &names);
	bool		counted = false;
	CvgBuf		out;

	cvg_buf_init(&out);
	for (int i = 0; i < nnames; i++)
	{
		bool		numbered = abs(names[i].number) > 1;

		cvg_put_varint(&out, numbered ? 3 : 1);
		cvg_put_slice(&out, names[i].schema);
		cvg_put_slice(&out, names[i].table);
		cvg_put_u64(&out, names[i].since);
		if (numbered)
			cvg_put_varint(&out, (uint64) abs(names[i].number));
	}
	for (int i = 0; i < npast; i++)
		counted |= past[i].number > 1;
	cvg_put_varint(&out, counted ? 2 : 0);
	for (int i = 0; i < npast; i++)
	{
		const char *derived = past[i].derived != NULL ? past[i].derived : "";

		cvg_put_varint(&out, past[i].attnum);
		cvg_put_slice(&out, cvg_past_last(past, npast, past[i].attnum)->name);
		cvg_put_slice(&out, past[i].name);
		cvg_put_slice(&out, past[i].type_name);
		cvg_put_u32(&out, past[i].unit);
		cvg_put_u64(&out, past[i].since);
		cvg_put_slice(&out, past[i].fill);
		cvg_put_slice(&out, cvg_slice_cstring(derived));
		if (counted)
			cvg_put_varint(&out, (uint64) past[i].number);
	}
	return cvg_buf_slice(&out);
}

/* State for reading the history of the table that this one was made from. */
typedef struct Original
{
	Relation	root;			/* NULL: defaults are those of the original */
	AttrNumber	numbers[PG_INT16_MAX + 1];	/* its columns' numbers here; 0: not known yet */
	AttrNumber	last_gone;
	bool		counted;		/* its columns have numbers */
} Original;

/* A fill from a peer is validated like any other value that it sends. */
static bool
is_valid_fill(Relation root, const CvgPastColumn *past)
{
	CvgRel	   *rel = cvg_rel(root);
	CvgReader	r;
	CvgValue	value;

	if (past->fill.len == 0)
		return true;
	cvg_reader_init(&r, past->fill);
	value = cvg_get_value(&r);
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgCrdtOps *ops = rel->columns[i].crdt;

		if (ops != NULL && rel->columns[i].attnum == past->attnum &&
			cvg_slice_eq(rel->desc->columns[i].type_name, past->type_name))
			return value.kind == CVG_VALUE_BINARY && cvg_crdt_validate(ops, value.bytes, NULL) == CVG_OK;
	}
	return cvg_reader_finish(&r, NULL) == CVG_OK;
}

/* Decode a column's record, which has the original's attribute number; *now is set to its latest name. */
static bool
get_past_column(CvgReader *r, bool counted, CvgSlice *now, CvgPastColumn *column)
{
	CvgSlice	derived;

	memset(column, 0, sizeof(CvgPastColumn));
	column->attnum = (AttrNumber) cvg_get_varint_max(r, PG_INT16_MAX);
	*now = cvg_get_slice(r, NAMEDATALEN - 1);
	column->name = cvg_get_slice(r, NAMEDATALEN - 1);
	column->type_name = cvg_get_slice(r, CVG_MAX_NAME);
	column->unit = cvg_get_u32(r);
	column->since = (CvgStamp) cvg_get_u64(r);
	column->fill = cvg_get_slice(r, MaxAllocSize / 2);
	derived = cvg_get_slice(r, MaxAllocSize / 2);
	column->derived = derived.len > 0 ? cvg_slice_string(derived) : NULL;
	column->number = counted ? (int) cvg_get_varint_max(r, PG_INT16_MAX) : 0;
	return cvg_reader_ok(r);
}

static void
read_past_column(Oid relid, CvgReader *r, Original *original)
{
	CvgSlice	now;
	CvgPastColumn column;
	AttrNumber	there;
	char	   *derived;
	bool		is_first;

	if (!get_past_column(r, original->counted, &now, &column))
		return;
	there = column.attnum;
	derived = column.derived;
	column.derived = NULL;
	is_first = original->numbers[there] == 0;
	if (is_first && original->last_gone == PG_INT16_MAX)
	{
		cvg_reader_fail(r, CVG_E_LIMIT);
		return;
	}
	if (is_first)
		original->numbers[there] = now.len > 0 ? get_attnum(relid, cvg_slice_string(now)) : ++original->last_gone;
	if (original->numbers[there] == 0)
		return;					/* the dump was changed: the column is still to come */
	column.attnum = original->numbers[there];
	if (derived != NULL && original->root == NULL)
		column.derived = derived;
	else if (derived != NULL && !is_first)
		column.derived = cvg_using_of_peer(derived);
	else if (derived != NULL && now.len > 0)
		column.derived = cvg_derived_text(original->root, column.attnum);
	if (original->root != NULL && !is_valid_fill(original->root, &column))
	{
		cvg_reader_fail(r, CVG_E_MALFORMED);
		return;
	}
	cvg_history_add_column(relid, &column);
}

/* Decode a table's name.  After the last one, returns false and sets *more to the marker that follows. */
static bool
get_past_name(CvgReader *r, CvgPastName *name, uint64 *more)
{
	*more = cvg_get_varint(r);
	if (*more != 1 && *more != 3)
		return false;
	memset(name, 0, sizeof(CvgPastName));
	name->schema = cvg_get_slice(r, NAMEDATALEN - 1);
	name->table = cvg_get_slice(r, NAMEDATALEN - 1);
	name->since = (CvgStamp) cvg_get_u64(r);
	name->number = *more == 3 ? (int) cvg_get_varint_max(r, PG_INT16_MAX) : cvg_history_counts();
	return cvg_reader_ok(r);
}

/* The number that an encoded history gives to the table's current name. */
static int
told_number(Oid relid, CvgSlice bytes)
{
	int			number = 1;
	CvgPastName name;
	CvgReader	r;
	uint64		more;

	cvg_reader_init(&r, bytes);
	while (get_past_name(&r, &name, &more))
	{
		if (cvg_slice_eq(name.table, cvg_slice_cstring(get_rel_name(relid))) &&
			cvg_slice_eq(name.schema, cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)))))
			number = Max(name.number, 1);	/* it is 0 while tables are not numbered here */
	}
	return number;
}

static bool
read_history(Oid relid, Relation root, CvgSlice bytes)
{
	Original   *original = palloc0(sizeof(Original));
	CvgPastName name;
	CvgReader	r;
	uint64		more;

	original->root = root;
	original->last_gone = MaxHeapAttributeNumber;
	cvg_reader_init(&r, bytes);
	while (get_past_name(&r, &name, &more))
		cvg_history_add_name(relid, &name);
	original->counted = more == 2;
	while (cvg_reader_ok(&r) && !cvg_reader_at_end(&r))
		read_past_column(relid, &r, original);
	return cvg_reader_ok(&r);
}

/* The history that was read may have changed the columns' numbers, and so their units. */
static void
describe_anew(Relation root)
{
	CacheInvalidateRelcache(root);
	CommandCounterIncrement();
}

/* For a table without a history here, read the one that a dump has brought. */
static void
read_label(Relation root)
{
	Oid			relid = RelationGetRelid(root);
	CvgSlice	bytes;

	if (cvg_dump_read_history(RelationRelationId, relid, &bytes) && !read_history(relid, NULL, bytes))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("security label of table \"%s\" is damaged", get_rel_name(relid)),
				 errhint("Remove it: SECURITY LABEL FOR pg_converge ON TABLE ... IS NULL.")));
	describe_anew(root);
}

void
cvg_history_note(Relation root)
{
	CvgPastName name = {0};
	CvgPastColumn *past;
	CvgRel	   *rel;
	int			npast;
	int			n;
	bool		renamed;

	if (!cvg_history_has_columns())
		return;
	rel = cvg_rel(root);
	if (rel == NULL)
		return;
	(void) cvg_history_columns(rel->rootid, &npast);
	if (npast == 0)
	{
		read_label(root);
		rel = cvg_rel(root);
	}
	name.schema = cvg_slice_cstring(get_namespace_name(RelationGetNamespace(root)));
	name.table = cvg_slice_cstring(RelationGetRelationName(root));
	name.since = cvg_history_now();
	renamed = cvg_history_note_name(rel->rootid, &name);
	past = cvg_history_columns(rel->rootid, &npast);
	note_columns(root, rel, name.since, past, npast);
	note_dropped(root, name.since, past, npast);
	(void) cvg_history_columns(rel->rootid, &n);
	if ((npast > 0 && (n > npast || renamed)) || (renamed && cvg_history_table_number(rel->rootid) > 1))
		cvg_dump_label_history(RelationRelationId, rel->rootid, cvg_history_tell(rel->rootid));
	cvg_states_follow(root, rel, name.since);
	/* the meaning of former units may have changed: relcache.c */
	CacheInvalidateRelcache(root);
}

bool
cvg_history_told(Oid relid, CvgSlice bytes)
{
	CvgSlice	label;
	Relation	root;
	bool		ok;

	if (cvg_dump_read_history(RelationRelationId, relid, &label))
		return true;
	cvg_history_forget_columns(relid);
	cvg_history_forget_names(relid);
	CommandCounterIncrement();
	root = table_open(relid, NoLock);
	ok = read_history(relid, root, bytes);
	if (ok)
	{
		describe_anew(root);
		cvg_history_note(root);
	}
	table_close(root, NoLock);
	return ok;
}

void
cvg_history_take_numbers(Oid relid, CvgStamp began, CvgSlice bytes)
{
	CvgPastColumn *past = palloc(sizeof(CvgPastColumn) * (bytes.len / 16 + 1));
	CvgSlice   *now = palloc(sizeof(CvgSlice) * (bytes.len / 16 + 1));
	int			npast = 0;
	CvgPastName name;
	CvgReader	r;
	uint64		more;

	cvg_reader_init(&r, bytes);
	while (get_past_name(&r, &name, &more))
		;
	while (cvg_reader_ok(&r) && !cvg_reader_at_end(&r) && get_past_column(&r, more == 2, &now[npast], &past[npast]))
		npast++;
	for (int i = 0; i < npast; i++)
	{
		const char *column = cvg_slice_string(now[i]);

		/* each column once */
		if (now[i].len > 0 && cvg_past_first(past, npast, past[i].attnum) == &past[i] && began > past[i].since)
			cvg_history_raise_number(relid, column, cvg_past_next_number(past, npast, past[i].attnum, now[i], false));
	}
}

bool
cvg_history_hear(Oid relid, const CvgTableStory *heard, int nheard)
{
	CvgStamp	began = cvg_history_began(relid);
	CvgTableStory *stories = palloc(sizeof(CvgTableStory) * Max(nheard, 1));
	const CvgTableStory *longest = NULL;
	int			number = cvg_history_table_number(relid);
	int			n = 0;

	for (int i = 0; i < nheard; i++)
		number = Max(number, told_number(relid, heard[i].history));
	if (number > cvg_history_table_number(relid))
		cvg_history_set_table_number(relid, number);
	for (int i = 0; i < nheard; i++)
	{
		/* a table that has yet to be renamed there is a different one */
		if (heard[i].history.len == 0 || told_number(relid, heard[i].history) < number)
			continue;
		stories[n++] = heard[i];
		if (longest == NULL || heard[i].history.len > longest->history.len)
			longest = &heard[i];
	}
	if (longest != NULL && !cvg_history_told(relid, longest->history))
		return false;
	for (int i = 0; i < n && cvg_history_counts(); i++)
		cvg_history_take_numbers(relid, began, stories[i].history);
	if (!cvg_history_counts())
		cvg_readded_hear(relid, began, stories, n);
	return true;
}
