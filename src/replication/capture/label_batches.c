/*-------------------------------------------------------------------------
 *
 * label_batches.c
 *	  Collecting the rows because of which a transaction has yet to compute labels (relabel.c).
 *
 * A batch may outlast a migration of its table.  It therefore takes rows, and is used, only while
 * its columns still have their types.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/xact.h"
#include "commands/trigger.h"
#include "executor/spi.h"
#include "node/backend/arming.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/catalog/waiting_children.h"
#include "node/sql/sql.h"
#include "replication/capture/label_batches.h"
#include "replication/capture/labels.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/memutils.h"

List	   *cvg_label_batches = NIL;

/* ----------------------------------------------------------------
 *		The children of a table
 * ----------------------------------------------------------------
 */

/* What this process knows of a parent.  Whoever gives it another child invalidates the parent. */
typedef struct Parent
{
	Oid			relid;
	bool		is_valid;
	List	   *children;		/* in TopMemoryContext, like the next */
	List	   *columns;		/* those that they refer to */
	uint64		terms_version;	/* for which the next two are right; 0 if for none */
	AttrNumber	split_column;	/* 0 if the table is not split */
	bool		is_label;
	LocalTransactionId looked_in;	/* the transaction for which the next is right */
	bool		is_awaited;		/* may children be waiting for rows of this table or partition? */
} Parent;

static HTAB *parents = NULL;

static void
invalidate(Parent *parent)
{
	parent->is_valid = false;
	parent->terms_version = 0;
}

/* Invalidate what we know of a parent, or of all for InvalidOid.  A relcache callback. */
static void
parent_changed(Datum arg, Oid relid)
{
	HASH_SEQ_STATUS status;
	Parent	   *parent;

	if (OidIsValid(relid))
	{
		if ((parent = hash_search(parents, &relid, HASH_FIND, NULL)) != NULL)
			invalidate(parent);
		return;
	}
	hash_seq_init(&status, parents);
	while ((parent = hash_seq_search(&status)) != NULL)
		invalidate(parent);
}

/* May the owner of a child read and lock a parent's rows?  Anybody can name it in a trigger. */
static bool
may_follow(Oid child, Oid parent)
{
	return pg_class_aclmask(parent, cvg_table_owner(child), ACL_SELECT | ACL_UPDATE, ACLMASK_ALL) ==
		(ACL_SELECT | ACL_UPDATE);
}

/* Look up the children of a parent, and the columns that they refer to. */
static void
find_children(Parent *parent)
{
	List	   *children = NIL;
	List	   *columns = NIL;
	MemoryContext old;

	foreach_oid(child, cvg_label_children(parent->relid))
	{
		const CvgLabelSources *sources = cvg_label_sources_of(child);

		if (sources == NULL || !OidIsValid(cvg_registered_root(child)))
			continue;
		children = lappend_oid(children, child);
		foreach_ptr(CvgLabelLink, link, sources->links)
		{
			for (int i = 0; link->parent == parent->relid && i < link->ncolumns; i++)
				columns = list_append_unique_int(columns, link->parent_columns[i]);
		}
	}
	list_free(parent->children);
	list_free(parent->columns);
	old = MemoryContextSwitchTo(TopMemoryContext);
	parent->children = list_copy(children);
	parent->columns = list_copy(columns);
	MemoryContextSwitchTo(old);
}

/* Return the entry of a parent, which may be outdated. */
static Parent *
parent_entry(Oid relid)
{
	Parent	   *parent;
	bool		found;

	if (unlikely(parents == NULL))
	{
		parents = hash_create("pg_converge parents", 64,
							  &(HASHCTL) {.keysize = sizeof(Oid),.entrysize = sizeof(Parent)},
							  HASH_ELEM | HASH_BLOBS);
		cvg_watch_relcache(parent_changed);
	}
	parent = hash_search(parents, &relid, HASH_ENTER, &found);
	if (!found)
		*parent = (Parent) {relid};
	return parent;
}

/* Return the entry of a parent, with its present children. */
static const Parent *
known_parent(Oid relid)
{
	Parent	   *parent = parent_entry(relid);

	if (!parent->is_valid)
	{
		uint64		version = cvg_relations_version();

		find_children(parent);
		parent->is_valid = version == cvg_relations_version();
	}
	return parent;
}

List *
cvg_followers(Oid parent)
{
	List	   *followers = NIL;

	foreach_oid(child, known_parent(parent)->children)
	{
		if (get_rel_name(child) != NULL && may_follow(child, parent))
			followers = lappend_oid(followers, child);
	}
	return followers;
}

/* ----------------------------------------------------------------
 *		Adding rows
 * ----------------------------------------------------------------
 */

/* Begin a batch with these columns of a table. */
static CvgLabelBatch *
begin_batch(CvgBatchKind kind, Oid relid, List *columns)
{
	MemoryContext mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge label batch",
											   ALLOCSET_SMALL_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	ResourceOwner owner = CurrentResourceOwner;
	CvgLabelBatch *batch = palloc_object(CvgLabelBatch);
	AttrNumber	n = 0;

	*batch = (CvgLabelBatch) {kind, relid, GetCurrentSubTransactionId(), list_copy(columns),
		CreateTemplateTupleDesc(list_length(columns) + 1),.mcxt = mcxt};
	foreach_int(attnum, batch->columns)
		TupleDescInitEntry(batch->desc, ++n, psprintf("c%d", attnum), get_atttype(relid, attnum),
						   -1, 0);
	TupleDescInitEntry(batch->desc, ++n, "label", TEXTOID, -1, 0);

	/* its file must outlast the subtransaction */
	CurrentResourceOwner = TopTransactionResourceOwner;
	batch->rows = tuplestore_begin_heap(false, false, work_mem);
	CurrentResourceOwner = owner;
	(void) cvg_enter_transaction_list(&cvg_label_batches);
	cvg_label_batches = lappend(cvg_label_batches, batch);
	MemoryContextSwitchTo(old);
	cvg_arm(CVG_ON_ROWS);
	return batch;
}

/* Is a batch of this kind run only at the commit? */
static bool
waits_for_commit(CvgBatchKind kind)
{
	return kind != CVG_MOVED_PARENTS && kind != CVG_LATE_ROWS;
}

/*
 * Has a batch begun before this subtransaction?  It must then not run now, since an abort would
 * undo its work, but not its cause.
 */
static bool
is_outer(const CvgLabelBatch *batch)
{
	return batch->subxact < GetCurrentSubTransactionId();
}

/* Has a batch these columns of its table, with the types that they have now? */
static bool
has_columns(const CvgLabelBatch *batch, List *columns)
{
	bool		fits = equal(batch->columns, columns);

	for (int i = 0; fits && i < list_length(columns); i++)
		fits = TupleDescAttr(batch->desc, i)->atttypid ==
			get_atttype(batch->relid, list_nth_int(columns, i));
	return fits;
}

/* Return the batch that takes rows of this kind, with these columns of a table. */
static CvgLabelBatch *
open_batch(CvgBatchKind kind, Oid relid, List *columns)
{
	foreach_ptr(CvgLabelBatch, batch, cvg_label_batches)
	{
		if (batch->kind == kind && batch->relid == relid &&
			(waits_for_commit(kind) || batch->subxact == GetCurrentSubTransactionId()) &&
			has_columns(batch, columns))
			return batch;
	}
	return begin_batch(kind, relid, columns);
}

/* Return the number in a table or partition of a column of that table, or of an ancestor. */
static AttrNumber
column_in(Relation rel, Oid relid, AttrNumber attnum)
{
	return relid == RelationGetRelid(rel) ? attnum :
		get_attnum(RelationGetRelid(rel), get_attname(relid, attnum, false));
}

/* Add a row of a batch's table, or of one of its partitions. */
static void
add_to_batch(CvgLabelBatch *batch, Relation rel, TupleTableSlot *row, CvgLabel label)
{
	Datum	   *values = palloc_array(Datum, batch->desc->natts);
	bool	   *nulls = palloc0_array(bool, batch->desc->natts);
	int			i = 0;

	foreach_int(attnum, batch->columns)
	{
		values[i] = slot_getattr(row, column_in(rel, batch->relid, attnum), &nulls[i]);
		if (!nulls[i] && TupleDescAttr(batch->desc, i)->attlen == -1)
			values[i] = PointerGetDatum(PG_DETOAST_DATUM_PACKED(values[i]));
		i++;
	}
	values[i] = cvg_label_datum(label);
	tuplestore_putvalues(batch->rows, batch->desc, values, nulls);
}

/* Return the attribute numbers of a replicated relation's key, in the order of its index. */
static List *
key_columns(const CvgRel *rel)
{
	List	   *columns = NIL;

	for (int i = 0; i < rel->desc->nkeys; i++)
		columns = lappend_int(columns, rel->columns[rel->desc->keycols[i]].attnum);
	return columns;
}

void
cvg_batch_add_row(CvgBatchKind kind, Relation rel, TupleTableSlot *row)
{
	const CvgRel *info = cvg_rel(rel);

	if (info != NULL && info->desc->nkeys > 0)
		add_to_batch(open_batch(kind, RelationGetRelid(rel), key_columns(info)), rel, row,
					 (CvgLabel) {CVG_LABEL_OFFICES});
}

void
cvg_relabel_late(Relation rel, TupleTableSlot *row)
{
	cvg_batch_add_row(CVG_LATE_ROWS, rel, row);
}

bool
cvg_has_late_rows(Relation rel)
{
	foreach_ptr(CvgLabelBatch, batch, cvg_label_batches)
	{
		if (batch->relid == RelationGetRelid(rel) && !cvg_batch_has_parents(batch))
			return cvg_rel(rel) != NULL;
	}
	return false;
}

/* Return the entry of a replicated table or partition, with its present split column. */
static const Parent *
split_parent(Relation rel, Oid rootid)
{
	Parent	   *parent = parent_entry(RelationGetRelid(rel));
	uint64		version = cvg_terms_version();

	if (parent->terms_version != version)
	{
		CvgAccess	access = cvg_table_access(rootid);

		parent->split_column = access.split_column != 0 ?
			column_in(rel, rootid, access.split_column) : 0;
		parent->is_label = access.is_label;
		parent->terms_version = version;
	}
	return parent;
}

/* Return a relation and its ancestors: it may have been attached since it got its children. */
static List *
parent_tables(const CvgRel *rel)
{
	return lcons_oid(rel->relid, rel->relid != rel->rootid ? cvg_ancestors(rel->relid) : NIL);
}

void
cvg_relabel_children(Relation rel, TupleTableSlot *before, TupleTableSlot *after)
{
	const CvgRel *info = cvg_rel(rel);
	const Parent *split = info != NULL ? split_parent(rel, info->rootid) : NULL;
	CvgBatchKind kind = after != NULL ? CVG_MOVED_PARENTS : CVG_DELETED_PARENTS;
	Form_pg_attribute att;
	Datum		value;
	bool		isnull;

	if (split == NULL || split->split_column == 0)
		return;
	att = TupleDescAttr(RelationGetDescr(rel), split->split_column - 1);
	value = slot_getattr(before, att->attnum, &isnull);
	if (isnull ||
		(after != NULL && datum_image_eq(value, slot_getattr(after, att->attnum, &isnull),
										 att->attbyval, att->attlen)))
		return;
	foreach_oid(parent, parent_tables(info))
	{
		List	   *columns = known_parent(parent)->columns;

		if (columns != NIL)
			add_to_batch(open_batch(kind, parent, columns), rel, after != NULL ? after : before,
						 cvg_label_of_value(att->atttypid, split->is_label, value, false));
	}
}

/*
 * May children be waiting for a row that this session writes to a relation?  A load past the
 * foreign keys does not rely on the record, since its children may have come through another
 * office.
 */
static bool
is_awaited(const CvgRel *rel)
{
	Parent	   *entry = parent_entry(rel->relid);

	if (entry->looked_in != CVG_MY_LXID())
	{
		entry->is_awaited = false;
		foreach_oid(parent, parent_tables(rel))
		{
			foreach_oid(child, list_copy(known_parent(parent)->children))
				entry->is_awaited |= cvg_may_have_waiting_children(cvg_registered_root(child));
		}
		entry->looked_in = CVG_MY_LXID();
	}
	return entry->is_awaited ||
		(SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA && MyBackendType == B_BACKEND);
}

/* Does an update change one of these columns of a relation, or of its ancestor "relid"? */
static bool
changes_any(Relation rel, Oid relid, List *columns, TupleTableSlot *before, TupleTableSlot *after)
{
	foreach_int(column, columns)
	{
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(rel),
											  column_in(rel, relid, column) - 1);
		bool		was_null;
		bool		is_null;
		Datum		old = slot_getattr(before, att->attnum, &was_null);
		Datum		new = slot_getattr(after, att->attnum, &is_null);

		if (!is_null && (was_null || !datum_image_eq(old, new, att->attbyval, att->attlen)))
			return true;
	}
	return false;
}

void
cvg_relabel_waiting(Relation rel, TupleTableSlot *before, TupleTableSlot *after)
{
	/* the children in a dump have their labels, and {} may mean that they were archived */
	if (cvg_own_branch() != NULL || cvg_has_dump_settings() || !is_awaited(cvg_rel(rel)))
		return;
	foreach_oid(parent, parent_tables(cvg_rel(rel)))
	{
		List	   *columns = known_parent(parent)->columns;

		if (columns != NIL && (before == NULL || changes_any(rel, parent, columns, before, after)))
			add_to_batch(open_batch(CVG_NEW_PARENTS, parent, columns), rel, after,
						 (CvgLabel) {CVG_LABEL_OFFICES});
	}
}

/* ----------------------------------------------------------------
 *		Using a batch
 * ----------------------------------------------------------------
 */

CvgLabelBatch *
cvg_batch_take(bool at_commit)
{
	foreach_ptr(CvgLabelBatch, batch, at_commit ? cvg_label_batches : NIL)
	{
		if (batch->kind == CVG_NEW_PARENTS)
		{
			cvg_label_batches = list_delete_ptr(cvg_label_batches, batch);
			return batch;
		}
	}
	for (int i = 0; i < list_length(cvg_label_batches); i++)
	{
		CvgLabelBatch *batch = list_nth(cvg_label_batches, i);

		if (at_commit || !(waits_for_commit(batch->kind) || is_outer(batch)))
		{
			cvg_label_batches = list_delete_nth_cell(cvg_label_batches, i);
			return batch;
		}
	}
	return NULL;
}

const CvgLabelBatch *
cvg_batch_of_deleted(const CvgLabelBatch *batch)
{
	Assert(batch->kind == CVG_NEW_PARENTS);
	foreach_ptr(CvgLabelBatch, other, cvg_label_batches)
	{
		if (other->kind == CVG_DELETED_PARENTS && other->relid == batch->relid &&
			has_columns(other, batch->columns))
			return other;
	}
	return NULL;
}

void
cvg_batch_free(CvgLabelBatch *batch)
{
	tuplestore_end(batch->rows);
	MemoryContextDelete(batch->mcxt);
}

void
cvg_batch_register(const CvgLabelBatch *batch, char *name)
{
	EphemeralNamedRelation relation = palloc0_object(EphemeralNamedRelationData);

	relation->md = (EphemeralNamedRelationMetadataData) {name, InvalidOid, batch->desc,
		ENR_NAMED_TUPLESTORE, tuplestore_tuple_count(batch->rows)};
	relation->reldata = batch->rows;
	SPI_register_relation(relation);
}

/* Return the type that a column has in a batch; InvalidOid unless its table has the same. */
static Oid
type_in_batch(const CvgLabelBatch *batch, AttrNumber attnum)
{
	int			i = SPI_fnumber(batch->desc, psprintf("c%d", attnum));

	return i > 0 && SPI_gettypeid(batch->desc, i) == get_atttype(batch->relid, attnum) ?
		SPI_gettypeid(batch->desc, i) : InvalidOid;
}

/* Append the comparison of a batch's column with one of the table "t". */
static void
put_equality(StringInfo out, const CvgLabelBatch *batch, AttrNumber batch_column, Oid equals,
			 Oid relid, AttrNumber attnum)
{
	appendStringInfoString(out, out->len > 0 ? " AND " : "");
	generate_operator_clause(out, psprintf("b.c%d", batch_column),
							 type_in_batch(batch, batch_column), equals,
							 psprintf("t.%s", quote_identifier(get_attname(relid, attnum, false))),
							 get_atttype(relid, attnum));
}

char *
cvg_batch_join_link(const CvgLabelBatch *batch, Oid child, const CvgLabelLink *link)
{
	StringInfo	out = makeStringInfo();

	for (int i = 0; i < link->ncolumns; i++)
	{
		Oid			type = link->parent == batch->relid ?
			type_in_batch(batch, link->parent_columns[i]) : InvalidOid;
		Oid			equals = OidIsValid(type) ?
			cvg_link_operator(type, get_atttype(child, link->columns[i])) : InvalidOid;

		if (!OidIsValid(equals))
			return NULL;
		put_equality(out, batch, link->parent_columns[i], equals, child, link->columns[i]);
	}
	return out->data;
}

char *
cvg_batch_join_key(const CvgLabelBatch *batch)
{
	const CvgRel *rel = get_rel_name(batch->relid) != NULL ? cvg_rel_by_oid(batch->relid) : NULL;
	StringInfo	out = makeStringInfo();
	Relation	index;

	if (rel == NULL || !has_columns(batch, key_columns(rel)))
		return NULL;
	index = index_open(rel->key_index, AccessShareLock);
	for (int i = 0; i < rel->desc->nkeys; i++)
		put_equality(out, batch, list_nth_int(batch->columns, i),
					 get_opfamily_member(index->rd_opfamily[i], index->rd_opcintype[i],
										 index->rd_opcintype[i], BTEqualStrategyNumber),
					 batch->relid, list_nth_int(batch->columns, i));
	index_close(index, AccessShareLock);
	return out->data;
}
