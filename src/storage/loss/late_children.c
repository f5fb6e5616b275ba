/*-------------------------------------------------------------------------
 *
 * late_children.c
 *	  Finding the children that have missed a move of their parent, and recording them as losses.
 *
 * A label is computed only on the node that writes (storage/table/label_sources.h).  So a child
 * that one node inserts while another moves its parent is *late*: it keeps the parent's former
 * label.  We do not relabel it, or a branch could give any row to another by calling it late.
 *
 * The two writes concern different rows, and may be applied at once by two processes.  So apply
 * does nothing here, and late children are found like orphans (group/worker/orphan_worker.c): by a
 * *probe* for the children of those tombstones that are halves of moves, until no concurrent write
 * can arrive any more.  A *search* of the whole table follows if such a tombstone is removed before
 * that (deleted_parents.c), or lacks its values.  It is also made daily, for the child of a branch
 * that was away for so long that nobody has waited for it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "catalog/pg_type.h"
#include "core/log/label.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/terms.h"
#include "node/catalog/waiting_children.h"
#include "node/shmem/stamps.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/loss/deleted_parents.h"
#include "storage/loss/late_children.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/orphan_keys.h"
#include "storage/rows/lineage.h"
#include "storage/table/label_sources.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/json.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The condition that a child "c" is not one that only offices have. */
#define IS_AT_BRANCHES	"c." CVG_LABEL_COLUMN " OPERATOR(pg_catalog.<>) '{}'"

/* The probe of one link. */
typedef struct Probe
{
	Oid			child;
	const CvgLabelLink *link;
	bool		is_complete;	/* has each move had its values? */
} Probe;

/* ----------------------------------------------------------------
 *		The query
 * ----------------------------------------------------------------
 */

/*
 * converge_internal.label_of_parents(labels, reader): return the label of a child whose parents
 * have these; NULL if one of them is invalid, or all are null.
 */
CVG_FUNCTION(label_of_parents)
{
	ArrayIterator labels;
	CvgLabel	label = {CVG_LABEL_INVALID};
	CvgBuf		reader = cvg_new_buf();
	CvgBuf		out;
	Datum		value;
	bool		isnull;

	if (PG_ARGISNULL(0))
		PG_RETURN_NULL();
	labels = array_create_iterator(PG_GETARG_ARRAYTYPE_P(0), 0, NULL);
	while (array_iterate(labels, &value, &isnull))
	{
		CvgLabel	parent = isnull ? label : cvg_label_parse(cvg_datum_slice(value));

		if (!isnull && parent.kind == CVG_LABEL_INVALID)
			PG_RETURN_NULL();
		label = label.kind == CVG_LABEL_INVALID ? parent : cvg_label_combine(label, parent);
	}
	if (label.kind == CVG_LABEL_INVALID)
		PG_RETURN_NULL();
	if (!PG_ARGISNULL(1) && !cvg_label_is_empty(label))
	{
		cvg_label_put_element(&reader, cvg_datum_slice(PG_GETARG_DATUM(1)));
		label.reader = cvg_buf_slice(&reader);
	}
	cvg_varlena_begin(&out);
	cvg_label_put(&out, label);
	return cvg_varlena_finish(&out);
}

/* Return a link as a foreign key, or NULL if its columns cannot be compared at present. */
static CvgForeignKey *
key_of_link(Oid child, const CvgLabelLink *link)
{
	CvgForeignKey *key = palloc_object(CvgForeignKey);

	*key = (CvgForeignKey) {InvalidOid, child, link->parent, child, link->parent};
	for (int i = 0; i < link->ncolumns; i++)
	{
		CvgKeyPair *pair = palloc_object(CvgKeyPair);
		Oid			equals = cvg_link_operator(get_atttype(link->parent, link->parent_columns[i]),
											   get_atttype(child, link->columns[i]));

		if (!OidIsValid(equals))
			return NULL;
		*pair = (CvgKeyPair) {link->columns[i], link->parent_columns[i],
			cvg_qualified_operator(equals)};
		key->pairs = lappend(key->pairs, pair);
	}
	return key;
}

/* Return the quoted name of a column. */
static const char *
name_of(Oid relid, AttrNumber attnum)
{
	return quote_identifier(get_attname(relid, attnum, false));
}

/* Return SQL for the label of the parent of "c": NULL if it refers to none, '' if that is gone. */
static char *
parent_label_sql(Oid child, const CvgLabelLink *link)
{
	const CvgForeignKey *key = key_of_link(child, link);
	const char *split = name_of(link->parent, link->parent_split);
	const char *given = "true";
	const char *match = key != NULL ? "true" : "false";

	foreach_ptr(CvgKeyPair, pair, key != NULL ? key->pairs : NIL)
	{
		given = psprintf("%s AND pg_catalog.num_nulls(c.%s) OPERATOR(pg_catalog.=) 0", given,
						 name_of(child, pair->referring));
		match = psprintf("%s AND p.%s %s c.%s", match, name_of(link->parent, pair->referred),
						 pair->equals, name_of(child, pair->referring));
	}
	return psprintf("CASE WHEN %s THEN COALESCE((SELECT %s::pg_catalog.text FROM %s p WHERE %s"
					" LIMIT 1), '') END COLLATE pg_catalog.\"C\"", given,
					psprintf(cvg_table_access(link->parent).is_label ? "p.%s" : "ARRAY[p.%s]",
							 split), cvg_own_rows(link->parent), match);
}

/* Return a label as the jsonb of a row that has only this column. */
static Datum
label_json(const char *label)
{
	StringInfo	json = makeStringInfo();

	appendStringInfoString(json, "{\"" CVG_LABEL_COLUMN "\": ");
	escape_json(json, label);
	appendStringInfoChar(json, '}');
	return DirectFunctionCall1(jsonb_in, CStringGetDatum(json->data));
}

/* Return the loss of a late child, from a row of the query in find_late(). */
static CvgLoss
loss_of(Relation root, HeapTuple found, TupleDesc desc)
{
	bool		isnull;
	Relation	leaf = table_open(DatumGetObjectId(SPI_getbinval(found, desc, 1, &isnull)), NoLock);
	TupleTableSlot *slot = table_slot_create(leaf, NULL);
	CvgSlice	none = {0};
	CvgBuf		key = cvg_new_buf();
	CvgBuf		now = cvg_new_buf();
	CvgSlice	state;
	CvgLineage	lineage = {0};
	CvgLoss		loss;

	if (!table_tuple_fetch_row_version(leaf, (ItemPointer) SPI_getbinval(found, desc, 2, &isnull),
									   GetActiveSnapshot(), slot))
		elog(ERROR, "could not fetch a row of table \"%s\" again", RelationGetRelationName(leaf));
	cvg_rel_put_key(cvg_rel(leaf), slot, &key);
	state = cvg_slice_copy(cvg_rel_state(cvg_rel(leaf), slot));
	loss = cvg_lost_row(root, CVG_LOSS_MOVED, cvg_buf_slice(&key), state, none, none);
	if (state.len > 0)
		lineage = cvg_row_lineage(cvg_rel(root), cvg_buf_slice(&key), state);

	/* only a review after this moment covers the loss, however old the row is */
	if (state.len > 0 &&
		cvg_rowstate_write_at(&(CvgLocalWrite) {CVG_OP_UPDATE, true}, state,
							  cvg_slice_cstring(cvg_db()->replica_id), cvg_stamp_draw(cvg_db()),
							  &now) == CVG_OK)
		loss.local_state = cvg_buf_slice(&now);
	cvg_loss_of_move(&loss, CVG_MOVE_LATE_CHILD, &lineage.tag);
	loss.lost = label_json(SPI_getvalue(found, desc, 3));
	loss.kept = label_json(SPI_getvalue(found, desc, 4));
	ExecDropSingleTupleTableSlot(slot);
	table_close(leaf, NoLock);
	return loss;
}

/*
 * Record the rows "c" of a table that meet a condition, and lack the label of their parents; unless
 * that is "excused".
 */
static void
find_late(Oid child, const char *condition, CvgColumnArrays *arrays, const char *excused)
{
	Relation	root = table_open(child, AccessShareLock);
	const CvgLabelSources *sources = cvg_label_sources(root);
	const char *parents = "NULL::pg_catalog.text";
	MemoryContext per_row;
	SPITupleTable *result;
	CvgAsOwner	outer;

	foreach_ptr(CvgLabelLink, link, sources->links)
		parents = psprintf("%s, %s", parents, parent_label_sql(child, link));
	SPI_connect();
	outer = cvg_as_owner(child, CVG_ALL_SETTINGS);
	cvg_pin_setting(&outer.nest, false, "jit", "off");
	cvg_pin_setting(&outer.nest, false, "row_security", "off");	/* cvg_owner_plan_relation() */
	if (cvg_spi_execute(psprintf("SELECT * FROM (SELECT c.tableoid, c.ctid,"
								 " converge_internal.label_of_parents(ARRAY[%s],"
								 " %s::pg_catalog.text), c." CVG_LABEL_COLUMN
								 " FROM %s c WHERE %s OFFSET 0) x (leaf, tid, due, has)"
								 " WHERE due COLLATE pg_catalog.\"C\" OPERATOR(pg_catalog.<>)"
								 " ALL (ARRAY[has, '%s'])",
								 parents, sources->reader == 0 ? "NULL" :
								 psprintf("c.%s", name_of(child, sources->reader)),
								 cvg_own_rows(child), condition, excused),
						arrays->n, arrays->types, arrays->values, NULL, true, 0) != SPI_OK_SELECT)
		elog(ERROR, "could not look for rows that have missed a move of their parents");
	cvg_as_owner_end(&outer);
	result = SPI_tuptable;
	per_row = AllocSetContextCreate(CurrentMemoryContext, "pg_converge late child",
									ALLOCSET_DEFAULT_SIZES);
	for (uint64 i = 0; i < result->numvals; i++)
	{
		CvgLoss		loss;

		CHECK_FOR_INTERRUPTS();
		MemoryContextSwitchTo(per_row);
		outer = cvg_as_owner(child, CVG_ALL_SETTINGS);
		loss = loss_of(root, result->vals[i], result->tupdesc);
		cvg_as_owner_end(&outer);
		if (!cvg_late_child_is_recorded(&loss))
			(void) cvg_loss_record(&loss);
		MemoryContextReset(per_row);
	}
	SPI_finish();
	table_close(root, NoLock);
}

/* ----------------------------------------------------------------
 *		Probes and searches
 * ----------------------------------------------------------------
 */

List *
cvg_links_of(Oid relid)
{
	const CvgLabelSources *sources = cvg_table_access(relid).is_label ?
		cvg_label_sources_of(relid) : NULL;

	return sources != NULL && sources->label != 0 ? sources->links : NIL;
}

bool
cvg_parents_may_have_moved(Oid child)
{
	foreach_ptr(CvgLabelLink, link, cvg_links_of(child))
	{
		if (cvg_shelf_has(CVG_TOMBSTONES, link->parent, PG_INT64_MIN, PG_INT64_MAX, NULL))
			return true;
	}
	return false;
}

/* Is this the tombstone of a row that only offices had? */
static bool
was_withheld(CvgRel *parent, const CvgShelved *tombstone)
{
	CvgReader	r = cvg_reader(cvg_key_part(cvg_rel_ordinary_key(parent, tombstone->key),
											cvg_split_place(parent)));

	return cvg_label_parse(cvg_get_value(&r).bytes).kind == CVG_LABEL_OFFICES;
}

/* Record the late children of some tombstones for the Probe "arg".  A CvgShelvedBatchFn. */
static bool
probe_batch(List *tombstones, void *arg)
{
	Probe	   *probe = arg;
	CvgRel	   *parent = cvg_rel_by_oid(probe->link->parent);
	const CvgForeignKey *key = key_of_link(probe->child, probe->link);
	bool		has_other_links = list_length(cvg_links_of(probe->child)) > 1;
	List	   *moves[2] = {NIL, NIL};

	if (key == NULL || parent == NULL || cvg_split_place(parent) < 0)
		return false;

	/* a child with {} was taken from the branches on purpose, unless a move explains that label */
	foreach_ptr(CvgShelved, tombstone, tombstones)
	{
		bool		explains;

		if (!cvg_has_moved_away(tombstone->state, cvg_slice(NULL, 0)))
			continue;
		explains = has_other_links || was_withheld(parent, tombstone);
		moves[explains] = lappend(moves[explains], tombstone);
		probe->is_complete &= cvg_descriptor_of_image(tombstone->image) != NULL;
	}
	for (int explains = 0; explains < lengthof(moves); explains++)
	{
		CvgColumnArrays arrays = {0};

		if (moves[explains] != NIL)
			find_late(probe->child,
					  psprintf("%s AND %s", cvg_refers_to_shelved(key, moves[explains], &arrays),
							   explains ? "true" : IS_AT_BRANCHES), &arrays, "");
	}
	return true;
}

bool
cvg_probe_late_children(Oid child, CvgSlice settled)
{
	Probe		probe = {child,.is_complete = true};

	LockRelationOid(child, AccessShareLock);
	foreach_ptr(CvgLabelLink, link, cvg_links_of(child))
	{
		probe.link = link;
		LockRelationOid(link->parent, AccessShareLock);
		cvg_shelf_in_batches(CVG_TOMBSTONES, link->parent, settled, probe_batch, &probe);
	}
	return probe.is_complete;
}

void
cvg_search_late_children(Oid child)
{
	int			nlinks;

	LockRelationOid(child, AccessShareLock);
	nlinks = list_length(cvg_links_of(child));

	/* a row keeps its label if an update leaves it only a parent without a value */
	if (nlinks > 0)
		find_late(child, IS_AT_BRANCHES, &(CvgColumnArrays) {0}, nlinks > 1 ? "{NULL}" : "");
}

void
cvg_search_waiting_children(Oid child)
{
	const char *lacks_parent = "false";
	int			nest = 0;

	LockRelationOid(child, AccessShareLock);
	foreach_ptr(CvgLabelLink, link, cvg_links_of(child))
		lacks_parent = psprintf("%s OR %s OPERATOR(pg_catalog.=) ''", lacks_parent,
								parent_label_sql(child, link));
	cvg_waiting_children_forget(child);
	cvg_pin_setting(&nest, false, "jit", "off");
	if (strcmp(cvg_ask_table(psprintf("SELECT EXISTS (SELECT FROM %s c WHERE "
									  CVG_SQL_IS_AT_OFFICES("c") " AND (%s))",
									  cvg_own_rows(child), lacks_parent), child), "t") == 0)
		cvg_waiting_children_note(child);
	cvg_codec_leave(nest);
}
