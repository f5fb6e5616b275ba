/*-------------------------------------------------------------------------
 *
 * history.c
 *	  The history of the definitions of replicated tables.
 *
 * A change log entry carries a "descriptor": the definition that its table had on the writing node
 * at the time.  Nodes are migrated one after another, so an entry may arrive after the table has
 * changed here.  The history, in converge.table_history and converge.column_history, says what a
 * name meant back then.  It identifies a column by its attribute number, which a table never
 * reuses, and a table by its OID; both are local to this node.
 *
 * The "number" of a table or column counts those that have had its name: the first is 1, the next
 * 2.  It is the same on all nodes (core/schema/tables.h, columns.h).  When all nodes drop a table,
 *     its number
 * is "retired" (schema/notes/recreated.c).
 *
 * Whoever changes a table's definition calls cvg_history_note() under that command's lock.  The
 * first record is written by replicate(), or by the update from a release without a history.
 * Records outlive their table, because an entry for it may be in transit for as long as any node is
 * disconnected.  group/worker/forgetting.c removes them after that.
 *
 * Adding a column gives the existing rows a value, and rows from a node that lacks the column must
 * get that value too.  A record's "fill" stores the value, because the server forgets it when it
 * rewrites the table.  If each row got its own value, "derived" stores the default (first_value.c).
 * In the later records of a column, "derived" stores how its type was changed (alter_type_using.c).
 *
 * A dump carries the history in a security label of the table.  The label has only the order of the
 * records, and not their times, so that the dumps of equal nodes are equal.  When it is restored,
 * columns that were already dropped get attribute numbers that no real column can have.  Everybody
 * can read a label, so it only says which columns have a secret (storage/history/secret.h).  A node
 * that has loaded a dump learns the secrets from its peers.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_class.h"
#include "core/crdt/crdt.h"
#include "node/backend/varlena.h"
#include "node/catalog/dump.h"
#include "node/catalog/history.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/peer/branch_peers.h"
#include "optimizer/optimizer.h"
#include "rewrite/rewriteHandler.h"
#include "schema/history/access_record.h"
#include "schema/history/history.h"
#include "schema/history/moved_states.h"
#include "schema/notes/access_notes.h"
#include "schema/notes/notes.h"
#include "schema/notes/recreated.h"
#include "storage/history/alter_type_using.h"
#include "storage/history/first_value.h"
#include "storage/history/secret.h"
#include "storage/history/translate.h"
#include "storage/lmgr.h"
#include "storage/loss/record_tags.h"
#include "storage/table/relcache.h"
#include "storage/value/typeform.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/*
 * Return the value that existing rows got when a column was added, encoded as in a change; empty if
 * it is null or unknown.
 *
 * The server keeps that value in attmissingval, except for partitioned tables and after a rewrite,
 * which another column in the same command may have caused.  In those cases, if the column was just
 * added, we evaluate its default, which the caller has found to be the same for all rows.
 */
static CvgSlice
get_fill(Relation root, CvgRelColumn *column, bool added)
{
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(root), column->attnum - 1);
	Datum		value = (Datum) 0;
	CvgBuf		buf = cvg_new_buf();
	bool		isnull = true;

	if (att->atthasmissing)
		value = getmissingattr(RelationGetDescr(root), column->attnum, &isnull);
	else if (added && !att->attgenerated && build_column_default(root, column->attnum) != NULL)
	{
		Expr	   *expr = cvg_plan_expression((Expr *) build_column_default(root, column->attnum));
		Const	   *result =
			castNode(Const, evaluate_expr(expr, att->atttypid, att->atttypmod, att->attcollation));

		value = result->constvalue;
		isnull = result->constisnull;
	}
	if (isnull)
		return cvg_slice(NULL, 0);
	if (column->crdt != NULL)	/* with its flags, which its send function omits */
	{
		CvgSlice	bytes = cvg_datum_slice(value);

		cvg_put_value(&buf, CVG_VALUE_BINARY, bytes.data, bytes.len);
	}
	else
		cvg_codec_put(&column->codec, value, false, &buf);
	return cvg_buf_slice(&buf);
}

/* Does a new record of a column give keys other tags (node/catalog/key_tags.h)? */
static bool
changes_tags(const CvgColumn *column, const CvgPastColumn *last, const CvgPastColumn *now)
{
	return last != NULL && column->keypos != 0 &&
		(now->derived != NULL ||
		 (!cvg_type_same(last->type_name, now->type_name) &&
		  !cvg_cast_keeps_text(cvg_type_of_form(last->type_name),
							   cvg_type_of_form(now->type_name))));
}

/*
 * Add a record, dated "since", for each column that is new or whose name, type or unit has changed.
 * "past" is the history so far.
 */
static void
record_columns(Relation root, CvgRel *rel, CvgStamp since, const CvgPastColumn *past, int npast)
{
	/* get_fill() may run a default */
	CvgAsOwner	outer = cvg_as_owner(rel->rootid, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_codec_enter();

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgColumn *column = &rel->desc->columns[i];
		AttrNumber	attnum = rel->columns[i].attnum;
		const CvgPastColumn *last = cvg_past_last(past, npast, attnum);
		bool		anew;
		char	   *derived = cvg_using_text(rel->rootid, attnum, &anew);
		CvgPastColumn now = {.attnum = attnum,
							 .name = column->name,
							 .type_name = column->type_name,
							 .unit = column->unit,
							 .since = since,
							 .number = cvg_past_next_number(past, npast, attnum, column->name,
															anew)};
		bool		is_same = last != NULL && derived == NULL &&
			cvg_slice_eq(last->name, column->name) &&
			cvg_slice_eq(last->type_name, column->type_name);

		if (is_same && last->unit == column->unit)
			continue;

		/* a known column gets its conversion, and a column that was just added its default */
		if (last != NULL)
			now.derived = derived;
		else if (npast > 0)
			now.derived = cvg_derived_text(root, attnum);
		if (now.derived == NULL)
			now.fill = get_fill(root, &rel->columns[i], last == NULL && npast > 0);
		if (changes_tags(column, last, &now))
			cvg_record_tags_reset(rel->rootid);

		/* the record that gave a column a new number still has the unit of its former one */
		if (is_same && last->derived != NULL && last->number > 1 &&
			column->unit == cvg_unit_id(cvg_numbered_name(column->name, last->number)))
			cvg_history_complete_column(rel->rootid, &now);
		else
			cvg_history_add_column(rel->rootid, &now);
	}
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
}

/* Add a record without a name for each newly dropped column, since its name may be reused. */
static void
record_dropped_columns(Relation root, CvgStamp since, const CvgPastColumn *past, int npast)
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
 * A table whose access for branches is set begins with 5 and its record (access_record.c).
 * Next come the table's names, each preceded by 1, or by 3 if the table's number follows.  Then
 * comes 0, or 2 if the columns have numbers.  The rest are the records of the columns.  Each
 * includes the column's latest name, by which the reader finds the column in its own table.
 * ----------------------------------------------------------------
 */

/* A decoded history. */
typedef struct History
{
	bool		ok;				/* if false, this is only the part before the damage */
	int			nnames;
	CvgPastName *names;			/* the names that the table has had */
	int			ncolumns;
	CvgPastColumn *columns;		/* with the attribute numbers of the original table */
	CvgSlice   *latest;			/* for each record, the column's latest name */
	CvgSlice	access;			/* see cvg_access_record() */
} History;

#define ACCESS_MARKER	5

/* Encode a history.  Its field "latest" is not used. */
static CvgSlice
encode_history(const History *h)
{
	const CvgPastColumn *past = h->columns;
	bool		counted = false;
	CvgBuf		out = cvg_new_buf();

	if (h->access.len > 0)
	{
		cvg_put_varint(&out, ACCESS_MARKER);
		cvg_put_slice(&out, h->access);
	}
	for (const CvgPastName *name = h->names; name < h->names + h->nnames; name++)
	{
		bool		numbered = abs(name->number) > 1;

		cvg_put_varint(&out, numbered ? 3 : 1);
		cvg_put_slice(&out, name->schema);
		cvg_put_slice(&out, name->table);
		cvg_put_u64(&out, name->since);
		if (numbered)
			cvg_put_varint(&out, (uint64) abs(name->number));
	}
	for (int i = 0; i < h->ncolumns; i++)
		counted |= past[i].number > 1;
	cvg_put_varint(&out, counted ? 2 : 0);
	for (int i = 0; i < h->ncolumns; i++)
	{
		const char *derived = past[i].derived != NULL ? past[i].derived : "";

		cvg_put_varint(&out, past[i].attnum);
		cvg_put_slice(&out, cvg_past_last(past, h->ncolumns, past[i].attnum)->name);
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

/* Make all secrets of a history unknown. */
static void
hide_secrets(History *h)
{
	for (CvgPastColumn *column = h->columns; column < h->columns + h->ncolumns; column++)
	{
		if (cvg_derived_secret(column->derived) != NULL)
			column->derived = cvg_derived_with_secret(column->derived, CVG_UNKNOWN_SECRET);
	}
}

/* Take the defaults that rows have got out of a history, unless branches read its table. */
static void
hide_defaults(History *h)
{
	if (cvg_access_record_reads(h->access))
		return;
	for (CvgPastColumn *column = h->columns; column < h->columns + h->ncolumns; column++)
	{
		column->fill.len = 0;
		if (column == cvg_past_first(h->columns, h->ncolumns, column->attnum))
			column->derived = NULL;
	}
}

CvgSlice
cvg_history_encode(Oid relid)
{
	History		h = {true};

	h.columns = cvg_history_columns(relid, &h.ncolumns);
	if (cvg_caller_branch() != NULL && cvg_table_access(relid).read != CVG_REACH_ALL)
		hide_secrets(&h);
	h.nnames = cvg_history_names(relid, &h.names);
	h.access = cvg_access_record(relid);
	if (cvg_caller_branch() != NULL)
		hide_defaults(&h);
	return encode_history(&h);
}

/* Decode the output of cvg_history_encode().  Damaged bytes raise no error, but clear "ok". */
static History
decode_history(CvgSlice bytes)
{
	History		h = {0};
	CvgReader	r = cvg_reader(bytes);
	uint64		marker;

	if (bytes.len > 0 && bytes.data[0] == ACCESS_MARKER)
	{
		(void) cvg_get_varint(&r);
		h.access = cvg_get_slice(&r, bytes.len);
	}
	while ((marker = cvg_get_varint(&r)) == 1 || marker == 3)
	{
		CvgPastName name = {0};

		name.schema = cvg_get_slice(&r, NAMEDATALEN - 1);
		name.table = cvg_get_slice(&r, NAMEDATALEN - 1);
		name.since = (CvgStamp) cvg_get_u64(&r);
		name.number = marker == 3 ? (int) cvg_get_varint_max(&r, CVG_MAX_TABLE_NUMBER) : 1;
		h.names = cvg_grow(h.names, h.nnames, sizeof(name));
		if (cvg_reader_ok(&r))
			h.names[h.nnames++] = name;
	}
	while (cvg_reader_has_more(&r))
	{
		CvgPastColumn column = {.attnum = (AttrNumber) cvg_get_varint_max(&r, PG_INT16_MAX)};
		CvgSlice	derived;

		h.columns = cvg_grow(h.columns, h.ncolumns, sizeof(column));
		h.latest = cvg_grow(h.latest, h.ncolumns, sizeof(CvgSlice));
		h.latest[h.ncolumns] = cvg_get_slice(&r, NAMEDATALEN - 1);
		column.name = cvg_get_slice(&r, NAMEDATALEN - 1);
		column.type_name = cvg_get_slice(&r, CVG_MAX_NAME);
		column.unit = cvg_get_u32(&r);
		column.since = (CvgStamp) cvg_get_u64(&r);
		column.fill = cvg_get_slice(&r, MaxAllocSize / 2);
		derived = cvg_get_slice(&r, MaxAllocSize / 2);
		column.derived = derived.len > 0 ? cvg_slice_string(derived) : NULL;
		column.number = marker == 2 ? (int) cvg_get_varint_max(&r, PG_INT16_MAX) : 0;
		if (cvg_reader_ok(&r))
			h.columns[h.ncolumns++] = column;
	}
	h.ok = cvg_reader_ok(&r);
	return h;
}

CvgSlice
cvg_history_for_branch(CvgSlice bytes)
{
	History		h = decode_history(bytes);

	hide_defaults(&h);
	return encode_history(&h);
}

/* qsort() comparator: order the records of names by time. */
static int
compare_names(const void *a, const void *b)
{
	CvgStamp	first = ((const CvgPastName *) a)->since;
	CvgStamp	second = ((const CvgPastName *) b)->since;

	return (first > second) - (first < second);
}

/* qsort() comparator: order the records of columns by time, and then by name. */
static int
compare_columns(const void *a, const void *b)
{
	const CvgPastColumn *first = a;
	const CvgPastColumn *second = b;

	if (first->since != second->since)
		return first->since > second->since ? 1 : -1;
	return !cvg_slice_eq(first->name, second->name) ? cvg_slice_cmp(first->name, second->name) :
		first->attnum - second->attnum;
}

/*
 * Return an encoded history without secrets, and without what is each node's own: its times and
 * attribute numbers are replaced with 1, 2, 3 and so on.
 */
static CvgSlice
public_form(CvgSlice bytes)
{
	History		h = decode_history(bytes);
	List	   *attnums = NIL;
	CvgStamp	last = 0;
	int			rank = 0;

	hide_secrets(&h);
	if (h.nnames > 1)
		qsort(h.names, h.nnames, sizeof(CvgPastName), compare_names);
	if (h.ncolumns > 1)
		qsort(h.columns, h.ncolumns, sizeof(CvgPastColumn), compare_columns);
	for (int i = 0; i < h.nnames; i++)
		h.names[i].since = i + 1;
	for (CvgPastColumn *column = h.columns; column < h.columns + h.ncolumns; column++)
	{
		int			position = 0;

		rank += column == h.columns || column->since != last;
		last = column->since;
		attnums = list_append_unique_int(attnums, column->attnum);
		while (list_nth_int(attnums, position) != column->attnum)
			position++;
		column->since = rank;
		column->attnum = (int16) (position + 1);
	}
	return encode_history(&h);
}

/* Return an encoded history without the table's access for branches. */
static CvgSlice
without_access(CvgSlice bytes)
{
	History		h = decode_history(bytes);

	h.access = cvg_slice(NULL, 0);
	return encode_history(&h);
}

bool
cvg_histories_agree(CvgSlice a, CvgSlice b)
{
	return cvg_slice_eq(public_form(without_access(a)), public_form(without_access(b)));
}

CvgSlice
cvg_history_access(CvgSlice bytes)
{
	return decode_history(bytes).access;
}

CvgSlice
cvg_history_dumped_access(Oid relid)
{
	CvgSlice	label;

	return cvg_dump_read_history(RelationRelationId, relid, &label) ? decode_history(label).access :
		cvg_slice(NULL, 0);
}

void
cvg_history_label(Oid relid)
{
	cvg_dump_label_history(RelationRelationId, relid, public_form(cvg_history_encode(relid)));
}

void
cvg_history_set_default(Oid relid, const CvgPastColumn *first, const char *expression,
						const char *secret)
{
	CvgPastColumn changed = *first;

	changed.derived = cvg_derived_with_secret(expression, secret);
	cvg_history_replace_default(relid, &changed);
	cvg_history_label(relid);
	CacheInvalidateRelcacheByRelid(relid);
	CommandCounterIncrement();
}

/* Does a table's history say more than its present definition?  Only then do dumps need it. */
static bool
has_past(Oid relid)
{
	CvgPastName *names;
	int			npast;
	const CvgPastColumn *past = cvg_history_columns(relid, &npast);

	for (int i = 1; i < npast; i++)
	{
		if (past[i].since != past[0].since)
			return true;
	}
	return cvg_history_names(relid, &names) > 1 || cvg_history_table_number(relid) > 1 ||
		cvg_access_record(relid).len > 0;
}

/*
 * Is the fill in a peer's history record well-formed?  A value for a CRDT column is validated like
 * any other CRDT value that a peer sends.
 */
static bool
is_valid_fill(Relation root, const CvgPastColumn *past)
{
	CvgRel	   *rel = cvg_rel(root);
	CvgReader	r;
	CvgValue	value;

	if (past->fill.len == 0)
		return true;
	r = cvg_reader(past->fill);
	value = cvg_get_value(&r);
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgCrdtOps *ops = rel->columns[i].crdt;

		if (ops != NULL && rel->columns[i].attnum == past->attnum &&
			cvg_slice_eq(rel->desc->columns[i].type_name, past->type_name))
			return value.kind == CVG_VALUE_BINARY &&
				cvg_crdt_validate(ops, value.bytes, NULL) == CVG_OK;
	}
	return cvg_reader_finish(&r, NULL) == CVG_OK;
}

/* Return the number that an encoded history has for the table's current name; 1 if it has none. */
static int
encoded_table_number(Oid relid, CvgSlice bytes)
{
	History		h = decode_history(bytes);
	int			number = 1;

	for (int i = 0; i < h.nnames; i++)
	{
		if (cvg_slice_eq(h.names[i].table, cvg_slice_cstring(get_rel_name(relid))) &&
			cvg_slice_eq(h.names[i].schema,
						 cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)))))
			number = Max(h.names[i].number, 1); /* it is 0 while tables are not numbered here */
	}
	return number;
}

/*
 * Return the derived default of a peer's record, if it is safe to evaluate.  Otherwise return that
 * of our own column with the peer's secret, or NULL.  "exists" is false for a dropped column.
 */
static char *
trusted_default(Relation root, const CvgPastColumn *past, bool exists)
{
	char	   *own;

	if (cvg_derived_is_safe(cvg_derived_expression(past->derived)))
		return past->derived;
	own = exists ? cvg_derived_text(root, past->attnum) : NULL;
	return own != NULL ? cvg_derived_with_secret(own, cvg_derived_secret(past->derived)) : NULL;
}

/*
 * Store the encoded history of the table from which ours was copied, as the history of ours.
 * Columns are matched by their latest names.  Returns false if the bytes are damaged.
 *
 * If of_peer is set, the history is not trusted: its conversions and fills are checked, and
 * defaults that run users' code are replaced with those of our own table.
 */
static bool
store_history(Relation root, CvgSlice bytes, bool of_peer)
{
	Oid			relid = RelationGetRelid(root);
	History		h = decode_history(bytes);
	/* our attribute numbers, indexed by those of the original table */
	AttrNumber *numbers = palloc0_array(AttrNumber, PG_INT16_MAX + 1);
	AttrNumber	last_gone = MaxHeapAttributeNumber;

	for (int i = 0; i < h.nnames; i++)
		cvg_history_add_name(relid, &h.names[i]);
	for (int i = 0; i < h.ncolumns; i++)
	{
		CvgPastColumn *column = &h.columns[i];
		bool		exists = h.latest[i].len > 0;
		bool		is_first = numbers[column->attnum] == 0;

		if (is_first && last_gone == PG_INT16_MAX)
			return false;
		if (is_first)
			numbers[column->attnum] = exists ? get_attnum(relid, cvg_slice_string(h.latest[i])) :
											   ++last_gone;
		column->attnum = numbers[column->attnum];
		if (column->attnum < 0)
			return false;		/* the name of a system column */
		if (column->attnum == 0)
			continue;			/* the dump was changed: the column is still to come */
		if (of_peer && column->derived != NULL && !is_first)
			column->derived = cvg_using_of_peer(column->derived);
		else if (of_peer && column->derived != NULL)
			column->derived = trusted_default(root, column, exists);
		if (of_peer && !is_valid_fill(root, column))
			return false;
		cvg_history_add_column(relid, column);
	}
	pfree(numbers);
	return h.ok;
}

/* Have the table's descriptor rebuilt, after numbers in its history, and so units, have changed. */
static void
invalidate_descriptor(Relation root)
{
	CacheInvalidateRelcache(root);
	CommandCounterIncrement();
}

/* For a table without a history here, store the history in its security label, if it has one. */
static void
restore_dumped_history(Relation root)
{
	Oid			relid = RelationGetRelid(root);
	CvgSlice	access = cvg_history_dumped_access(relid);
	CvgSlice	bytes;

	if ((cvg_dump_read_history(RelationRelationId, relid, &bytes) &&
		 !store_history(root, bytes, false)) ||
		(access.len > 0 && cvg_dumped_access_counts() && !cvg_access_record_adopt(relid, access)))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("security label of table \"%s\" is damaged", get_rel_name(relid)),
				 errhint("Remove it with SECURITY LABEL FOR pg_converge ON TABLE ... IS NULL.")));
	invalidate_descriptor(root);
}

void
cvg_history_inherit(Relation root, Oid from)
{
	History		h = {true};

	h.columns = cvg_history_columns(from, &h.ncolumns);
	cvg_history_forget(RelationGetRelid(root));
	cvg_dump_forget_history(RelationRelationId, RelationGetRelid(root));
	(void) store_history(root, encode_history(&h), false);
	invalidate_descriptor(root);
}

/*
 * Raise a table's number above those of the dropped tables that had its name.  Returns whether the
 * number has changed.
 */
static bool
avoid_retired_numbers(Relation root)
{
	Oid			relid = RelationGetRelid(root);
	int			number = cvg_first_unretired_number(relid);

	if (number == 1 || number <= cvg_history_table_number(relid))
		return false;
	cvg_history_set_table_number(relid, number);
	invalidate_descriptor(root);
	return true;
}

const char *
cvg_dropped_arrived(const CvgNote *note)
{
	Oid			relid = note->dropped.repeated ? cvg_note_table(note) : InvalidOid;
	int			nest;
	Relation	root;

	Assert(note->kind == CVG_NOTE_DROPPED);

	if (!OidIsValid(relid) || cvg_history_table_number(relid) > note->number)
		return NULL;
	nest = cvg_limit_lock_waits();
	root = table_open(relid, ShareRowExclusiveLock);
	AtEOXact_GUC(true, nest);
	if (avoid_retired_numbers(root))
		cvg_history_label(relid);
	table_close(root, NoLock);
	return NULL;
}

const char *
cvg_branch_access_arrived(const CvgNote *note)
{
	Oid			relid = cvg_access_adopt(note);

	if (OidIsValid(relid))
		cvg_history_label(relid);
	return NULL;
}

void
cvg_history_note(Relation root)
{
	CvgPastName name = {0};
	CvgPastColumn *past;
	CvgRel	   *rel = cvg_rel(root);
	int			npast;
	bool		renamed;

	Assert(CheckRelationLockedByMe(root, AccessShareLock, true));

	if (rel == NULL)
		return;
	(void) cvg_history_columns(rel->rootid, &npast);
	if (npast == 0)
	{
		restore_dumped_history(root);
		rel = cvg_rel(root);
	}
	name.schema = cvg_slice_cstring(get_namespace_name(RelationGetNamespace(root)));
	name.table = cvg_slice_cstring(RelationGetRelationName(root));
	name.since = cvg_history_now();
	renamed = cvg_history_note_name(rel->rootid, &name);
	if (renamed && avoid_retired_numbers(root))
	{
		/* send the note that retired the number again, if other nodes may soon delete it */
		cvg_repeat_retirement(rel->rootid);
		rel = cvg_rel(root);
	}
	past = cvg_history_columns(rel->rootid, &npast);
	record_columns(root, rel, name.since, past, npast);
	record_dropped_columns(root, name.since, past, npast);

	if (has_past(rel->rootid) || cvg_history_dumped_access(rel->rootid).len > 0)
		cvg_history_label(rel->rootid);

	/* the rows' metadata must not confuse a column with an earlier one of the same name */
	cvg_states_follow(root, rel, name.since);
	/* our cache entry (storage/table/relcache.c) also depends on the history */
	CacheInvalidateRelcache(root);
}

bool
cvg_history_adopt_encoded(Oid relid, CvgSlice bytes)
{
	CvgSlice	label;
	Relation	root;
	CvgAsOwner	outer;
	bool		is_dumped = cvg_dump_read_history(RelationRelationId, relid, &label);
	bool		ok;

	if (!cvg_access_record_adopt(relid, decode_history(bytes).access))
		return false;

	/* if the peer agrees with the dump, all that it adds are the times */
	if (is_dumped && !cvg_histories_agree(label, bytes))
	{
		if (cvg_access_record(relid).len > 0 || cvg_history_dumped_access(relid).len > 0)
			cvg_history_label(relid);
		return true;
	}
	cvg_history_forget(relid);
	root = table_open(relid, NoLock);
	outer = cvg_as_owner_of(root, CVG_SETTINGS_IF_CODE); /* parsing a constant may check domains */
	ok = store_history(root, bytes, !is_dumped);
	cvg_as_owner_end(&outer);
	if (ok)
	{
		invalidate_descriptor(root);
		cvg_history_note(root);
	}
	table_close(root, NoLock);
	return ok;
}

/* If we do not know the secret of a column, take the one in a peer's first record of it. */
static void
take_secret(Oid relid, const char *column, const CvgPastColumn *theirs)
{
	const char *secret = cvg_derived_secret(theirs->derived);
	const CvgPastColumn *ours = secret != NULL && secret[0] != '\0' ?
		cvg_history_first(relid, get_attnum(relid, column)) : NULL;
	const char *known = ours != NULL ? cvg_derived_secret(ours->derived) : NULL;

	if (known != NULL && known[0] == '\0' && ours->number == theirs->number &&
		cvg_slice_eq(ours->name, theirs->name))
		cvg_history_set_default(relid, ours, ours->derived, secret);
}

void
cvg_history_take_numbers(Oid relid, CvgStamp began, CvgSlice bytes)
{
	History		h = decode_history(bytes);

	for (int i = 0; i < h.ncolumns; i++)
	{
		const CvgPastColumn *past = &h.columns[i];

		/* look only at the first record of each column that still exists */
		if (h.latest[i].len == 0 || cvg_past_first(h.columns, h.ncolumns, past->attnum) != past)
			continue;
		take_secret(relid, cvg_slice_string(h.latest[i]), past);
		if (began > past->since)
			cvg_history_raise_number(relid, cvg_slice_string(h.latest[i]),
									 cvg_past_next_number(h.columns, h.ncolumns, past->attnum,
														  h.latest[i], false));
	}
}

bool
cvg_history_adopt_longest(Oid relid, const CvgSlice *heard, int nheard)
{
	CvgStamp	began = cvg_history_began(relid);
	CvgSlice   *histories = palloc(sizeof(CvgSlice) * Max(nheard, 1));
	CvgSlice	longest = {0};
	int			number = cvg_history_table_number(relid);
	int			n = 0;

	for (int i = 0; i < nheard; i++)
		number = Max(number, encoded_table_number(relid, heard[i]));
	if (number > cvg_history_table_number(relid))
		cvg_history_set_table_number(relid, number);
	for (int i = 0; i < nheard; i++)
	{
		/* a table that has yet to be renamed there is a different one */
		if (heard[i].len == 0 || encoded_table_number(relid, heard[i]) < number)
			continue;
		histories[n++] = heard[i];
		if (heard[i].len > longest.len)
			longest = heard[i];
	}
	if (n > 0 && !cvg_history_adopt_encoded(relid, longest))
		return false;
	for (int i = 0; i < n; i++)
		cvg_history_take_numbers(relid, began, histories[i]);
	return true;
}
