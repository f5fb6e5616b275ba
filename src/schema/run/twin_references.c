/*-------------------------------------------------------------------------
 *
 * twin_references.c
 *	  Keeping track of the values that a twin's default replaces (twin_defaults.c).
 *
 * The application may have used such a value meanwhile.  Rows that refer to it by a foreign key get
 * the new one, as writes of this node.  Each node that had the losing value does that for the rows
 * that it has, which include all that it has written.
 *
 * We cannot reach other uses, such as a link in a mail.  So a random value by which its row can be
 * identified is also recorded as a loss.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/sysattr.h"
#include "node/catalog/losses.h"
#include "optimizer/optimizer.h"
#include "replication/capture/capture.h"
#include "schema/run/dropped_values.h"
#include "schema/run/twin_references.h"
#include "storage/log/attach.h"
#include "storage/loss/foreign_keys.h"
#include "storage/loss/rowjson.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/partcache.h"

/* A foreign key that refers to the column. */
typedef struct Reference
{
	CvgForeignKey *key;
	const char *column;			/* the one that refers to ours */
	List	   *changes;		/* for each row, key_text() and then the new value's text */
	char	  **sorted;			/* the same strings, once they are complete */

	/* for the referring relation at hand */
	Relation	leaf;
	CvgRestamp *restamp;
} Reference;

struct CvgNewValues
{
	const char *column;
	bool		is_random;
	List	   *references;
	MemoryContext mcxt;
};

/* Return the attribute number that a column of a table has in one of its partitions. */
static AttrNumber
attnum_in(Oid leaf, Oid rootid, AttrNumber attnum)
{
	return get_attnum(leaf, get_attname(rootid, attnum, false));
}

/* Return a value of a column of this row as text. */
static char *
value_text(TupleTableSlot *slot, AttrNumber attnum, Datum value)
{
	Oid			output;
	bool		is_varlena;

	getTypeOutputInfo(TupleDescAttr(slot->tts_tupleDescriptor, attnum - 1)->atttypid, &output,
					  &is_varlena);
	return OidOutputFunctionCall(output, value);
}

/* Return what a referring or referenced row has in a foreign key as one text; NULL for a null. */
static char *
key_text(const CvgForeignKey *key, const CvgRel *rel, TupleTableSlot *slot, bool refers)
{
	char	   *text = "";

	foreach_ptr(CvgKeyPair, pair, key->pairs)
	{
		AttrNumber	attnum = attnum_in(rel->relid, rel->rootid,
									   refers ? pair->referring : pair->referred);
		bool		isnull;
		Datum		value = slot_getattr(slot, attnum, &isnull);

		if (isnull)
			return NULL;
		text = psprintf("%s%s,", text, quote_literal_cstr(value_text(slot, attnum, value)));
	}
	return text;
}

CvgNewValues *
cvg_new_values_begin(Oid rootid, const char *column, bool is_random)
{
	CvgNewValues *values = palloc_object(CvgNewValues);

	*values = (CvgNewValues) {column, is_random, NIL, CurrentMemoryContext};
	foreach_ptr(CvgForeignKey, key, cvg_foreign_keys_to(rootid))
	{
		foreach_ptr(CvgKeyPair, pair, key->pairs)
		{
			Reference  *reference;

			if (pair->referred != get_attnum(rootid, column))
				continue;
			reference = palloc_object(Reference);
			*reference = (Reference) {key, get_attname(key->child, pair->referring, false)};
			values->references = lappend(values->references, reference);
		}
	}
	return values;
}

/* Return one column of a row as jsonb, or 0. */
static Datum
column_json(Relation leaf, TupleTableSlot *slot, AttrNumber attnum, const char *name)
{
	bool	   *include = palloc0_array(bool, RelationGetNumberOfAttributes(leaf));
	JsonbValue *value;

	include[attnum - 1] = true;
	value =
		getKeyJsonValueFromContainer(&DatumGetJsonbP(cvg_conflict_row(leaf, slot, include))->root,
									 name, strlen(name), NULL);
	return value != NULL ? JsonbPGetDatum(JsonbValueToJsonb(value)) : (Datum) 0;
}

/* Record a row's value as overwritten, if a unique index has its column. */
static void
record_loss(Relation leaf, CvgRel *rel, TupleTableSlot *slot, const char *column, Datum value,
			bool isnull)
{
	AttrNumber	attnum = get_attnum(rel->relid, column);
	CvgLoss		loss = {rel->rootid, CVG_LOSS_OVERWRITTEN,.column = column,.was_here = true};
	CvgBuf		key = cvg_new_buf();
	int			changed = attnum;
	TupleTableSlot *kept;

	if (!bms_is_member(attnum - FirstLowInvalidHeapAttributeNumber,
					   RelationGetIndexAttrBitmap(leaf, INDEX_ATTR_BITMAP_KEY)))
		return;
	loss.local_state = loss.remote_state = cvg_rel_state(rel, slot);
	loss.lost_write = cvg_rowstate_birth(loss.local_state);
	if (rel->desc->nkeys > 0)
	{
		cvg_rel_put_key(rel, slot, &key);
		loss.key = cvg_key_json(leaf, rel, cvg_buf_slice(&key));
	}
	kept = cvg_copy_row(leaf, slot);
	ExecStoreHeapTuple(heap_modify_tuple_by_cols(ExecCopySlotHeapTuple(slot),
												 RelationGetDescr(leaf), 1, &changed, &value,
												 &isnull),
					   kept, false);
	loss.lost = column_json(leaf, slot, attnum, column);
	loss.kept = column_json(leaf, kept, attnum, column);
	(void) cvg_loss_record(&loss);
}

void
cvg_new_value(CvgNewValues *values, CvgRel *rel, TupleTableSlot *slot, Datum value, bool isnull)
{
	if (values->is_random)
	{
		Relation	leaf = table_open(rel->relid, NoLock);

		record_loss(leaf, rel, slot, values->column, value, isnull);
		table_close(leaf, NoLock);
	}
	foreach_ptr(Reference, reference, values->references)
	{
		char	   *old = key_text(reference->key, rel, slot, false);
		char	   *new;
		char	   *change;
		MemoryContext outer;

		if (old == NULL || isnull)
			continue;
		new = value_text(slot, get_attnum(rel->relid, values->column), value);
		outer = MemoryContextSwitchTo(values->mcxt);
		change = psprintf("%s %s", old, new);
		change[strlen(old)] = '\0';
		reference->changes = lappend(reference->changes, change);
		MemoryContextSwitchTo(outer);
	}
}

/* Give a referring row the new value, if it needs one.  A CvgRowFn that goes on. */
static bool
follow_in_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Reference  *reference = arg;
	char	   *old = key_text(reference->key, rel, slot, true);
	AttrNumber	attnum = get_attnum(rel->relid, reference->column);
	Form_pg_attribute att = TupleDescAttr(slot->tts_tupleDescriptor, attnum - 1);
	char	  **change = old == NULL ? NULL :
		bsearch(&old, reference->sorted, list_length(reference->changes), sizeof(char *),
				pg_qsort_strcmp);
	Oid			input;
	Oid			param;

	if (change == NULL || cvg_rel_state(rel, slot).len == 0)
		return true;
	getTypeInputInfo(att->atttypid, &input, &param);
	cvg_write_value(reference->leaf, reference->restamp, slot, attnum,
					OidInputFunctionCall(input, *change + strlen(old) + 1, param, att->atttypmod));
	return true;
}

/* Can a column get another value by a plain write that leaves the row what and where it is? */
static bool
is_rewritable(Relation leaf, const CvgRel *rel, const char *name)
{
	int			column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(name));
	Bitmapset  *placing = NULL;

	if (column < 0 || rel->columns[column].strategy != NULL || rel->columns[column].crdt != NULL ||
		get_attgenerated(rel->relid, rel->columns[column].attnum))
		return false;
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		if (rel->desc->keycols[i] == column)
			return false;
	}
	pull_varattnos((Node *) RelationGetPartitionQual(leaf), 1, &placing);
	return !bms_is_member(rel->columns[column].attnum - FirstLowInvalidHeapAttributeNumber,
						  placing);
}

/* Write the new values into the rows of one foreign key. */
static void
follow(Reference *reference)
{
	int			n = 0;

	reference->sorted = palloc_array(char *, list_length(reference->changes));
	foreach_ptr(char, change, reference->changes)
		reference->sorted[n++] = change;
	qsort(reference->sorted, n, sizeof(char *), pg_qsort_strcmp);
	cvg_foreach_leaf(leaf, cvg_lock_for_migration(reference->key->declared_on), NoLock)
	{
		CvgRel	   *rel = cvg_rel(leaf);

		if (rel == NULL || !is_rewritable(leaf, rel, reference->column))
			continue;
		reference->leaf = leaf;
		reference->restamp = cvg_restamp_begin(leaf, rel->state_attnum, false);
		(void) cvg_rel_each_row(rel, leaf, follow_in_row, reference);
		cvg_restamp_end(reference->restamp);
	}
}

void
cvg_new_values_end(CvgNewValues *values)
{
	foreach_ptr(Reference, reference, values->references)
	{
		if (reference->changes != NIL)
			follow(reference);
	}
}
