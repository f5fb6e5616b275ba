/*-------------------------------------------------------------------------
 *
 * label_parents.c
 *	  Computing the label of a row from its columns and parents.
 *
 * A parent is read as the server reads it for a foreign key: by a query FOR KEY SHARE.  Its split
 * column is in a unique index, so nobody else can move it until we commit, and whoever moves it
 * then sees our child.  The query runs as the child's owner, who has chosen the sources.
 *
 * Children mostly come several to a parent.  So each link remembers the last one, for as long as we
 * hold its lock and its row version is the current one.  A query would double the cost of a row, so
 * where a unique index leads to the parent we look there first, and leave all trouble to the query.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/heapam.h"
#include "access/xact.h"
#include "catalog/pg_am.h"
#include "core/row/rowstate.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/varlena.h"
#include "node/catalog/replicated.h"
#include "node/sql/own_statements.h"
#include "parser/parse_coerce.h"
#include "storage/bufmgr.h"
#include "storage/rights/as_owner.h"
#include "storage/rows/label_parents.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

/* The parent that a link has found last. */
typedef struct LastParent
{
	TransactionId locker;		/* our (sub)transaction; invalid if there is no such parent */
	uint64		version;		/* cvg_relations_version() by then */
	Oid			leaf;
	ItemPointerData tid;
	TransactionId xmin;
	Datum		key[INDEX_MAX_KEYS];	/* as the child has it */
	CvgSlice	label;
} LastParent;

/* How to find the parents of one link. */
typedef struct CvgParentLookup
{
	char	   *query;			/* NULL if the columns cannot be compared */
	SPIPlanPtr	plan;			/* NULL until it is needed */
	Oid			types[INDEX_MAX_KEYS];	/* of the child's columns */
	Oid			operators[INDEX_MAX_KEYS];
	bool		has_labels;		/* or does the parent have a plain split column? */
	Oid			index;			/* the parent's, if it can be searched with these keys */
	uint64		index_version;	/* the cvg_relations_version() for which that is known */
	ScanKeyData keys[INDEX_MAX_KEYS];
	LastParent	last;
	MemoryContext last_mcxt;
} CvgParentLookup;

typedef struct LabelerEntry
{
	Oid			relid;
	uint64		version;		/* cvg_relations_version() when the labeler was last verified */
	CvgLabeler *labeler;		/* NULL if the relation has no labels */
} LabelerEntry;

static HTAB *labelers = NULL;

/* ----------------------------------------------------------------
 *		Labelers
 * ----------------------------------------------------------------
 */

/* Return the name of a parent's column in the query of a lookup. */
static char *
parent_column(const CvgLabelLink *link, AttrNumber attnum)
{
	return psprintf("p.%s", quote_identifier(get_attname(link->parent, attnum, false)));
}

/* Fill in a lookup for a link of a relation. */
static void
describe_lookup(CvgParentLookup *lookup, Relation rel, const CvgLabelLink *link)
{
	StringInfoData query;

	initStringInfo(&query);
	appendStringInfo(&query, "SELECT %s, p.tableoid, p.ctid, p.xmin FROM %s p",
					 parent_column(link, link->parent_split), cvg_own_rows(link->parent));
	for (int i = 0; i < link->ncolumns; i++)
	{
		Oid			type = get_atttype(link->parent, link->parent_columns[i]);
		Oid			equals;

		lookup->types[i] = TupleDescAttr(RelationGetDescr(rel), link->columns[i] - 1)->atttypid;
		equals = lookup->operators[i] = cvg_link_operator(type, lookup->types[i]);
		if (!OidIsValid(equals))
			return;
		appendStringInfoString(&query, i == 0 ? " WHERE " : " AND ");
		generate_operator_clause(&query, parent_column(link, link->parent_columns[i]), type, equals,
								 psprintf("$%d", i + 1), lookup->types[i]);
	}
	lookup->query = psprintf("%s FOR KEY SHARE OF p", query.data);
	lookup->has_labels = cvg_is_label_column(
		(Form_pg_attribute) GETSTRUCT(SearchSysCacheCopyAttNum(link->parent, link->parent_split)));
}

/* Make the labeler of a relation in the current context, or return NULL if it has no labels. */
static CvgLabeler *
make_labeler(Relation rel)
{
	const CvgLabelSources *sources = cvg_label_sources(rel);
	CvgLabeler *labeler;
	CvgParentLookup *lookup;
	StringInfoData definition;

	if (sources == NULL || sources->label == 0)
		return NULL;
	labeler = palloc_object(CvgLabeler);
	lookup = palloc0_array(CvgParentLookup, list_length(sources->links));
	*labeler = (CvgLabeler) {*sources, lookup,.mcxt = CurrentMemoryContext};
	initStringInfo(&definition);
	appendStringInfo(&definition, "%d %d %d %d %d %d", sources->label, sources->row_id, sources->by,
					 sources->reader, sources->owns_nulls, sources->hides_nulls);
	foreach_ptr(CvgLabelLink, link, sources->links)
	{
		describe_lookup(lookup, rel, link);
		appendStringInfo(&definition, " %u %d %s", link->parent, lookup->has_labels,
						 lookup->query != NULL ? lookup->query : "");
		for (int i = 0; i < link->ncolumns; i++)
			appendStringInfo(&definition, " %d %u", link->columns[i], lookup->types[i]);
		lookup++;
	}
	labeler->definition = definition.data;
	return labeler;
}

/* Free the plans of a labeler, and its memory when the transaction ends. */
static void
retire_labeler(CvgLabeler *labeler)
{
	for (int i = 0; i < list_length(labeler->sources.links); i++)
	{
		if (labeler->lookups[i].plan != NULL)
			SPI_freeplan(labeler->lookups[i].plan);
		labeler->lookups[i].plan = NULL;
	}
	MemoryContextSetParent(labeler->mcxt, TopTransactionContext);
}

/* Give an entry a new labeler, unless its present one is still right. */
static void
verify_labeler(LabelerEntry *entry, Relation rel)
{
	uint64		version = cvg_relations_version();
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge labeler",
											   ALLOCSET_SMALL_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	CvgLabeler *fresh = make_labeler(rel);

	MemoryContextSwitchTo(old);
	if (entry->labeler != NULL &&
		(fresh == NULL || strcmp(fresh->definition, entry->labeler->definition) != 0))
	{
		retire_labeler(entry->labeler);
		entry->labeler = NULL;
	}
	if (entry->labeler == NULL && fresh != NULL)
	{
		MemoryContextSetParent(mcxt, TopMemoryContext);
		entry->labeler = fresh;
	}
	else
		MemoryContextDelete(mcxt);
	entry->version = version;
}

CvgLabeler *
cvg_labeler(Relation rel)
{
	Oid			relid = RelationGetRelid(rel);
	LabelerEntry *entry;
	bool		found;

	if (unlikely(labelers == NULL))
		labelers = hash_create("pg_converge labelers", 64,
							   &(HASHCTL) {.keysize = sizeof(Oid),
							   .entrysize = sizeof(LabelerEntry)}, HASH_ELEM | HASH_BLOBS);
	entry = hash_search(labelers, &relid, HASH_ENTER, &found);
	if (!found)
		*entry = (LabelerEntry) {relid};
	if (entry->version != cvg_relations_version())
		verify_labeler(entry, rel);
	return entry->labeler;
}

/* ----------------------------------------------------------------
 *		Labels and values
 * ----------------------------------------------------------------
 */

CvgLabel
cvg_label_of_value(Oid type, bool is_label, Datum value, bool isnull)
{
	CvgBuf		owner;
	Oid			output;
	bool		is_varlena;

	if (isnull)
		return (CvgLabel) {is_label ? CVG_LABEL_INVALID : CVG_LABEL_NULL};
	if (is_label)
		return cvg_label_parse(cvg_datum_slice(value));
	owner = cvg_new_buf();
	getTypeOutputInfo(type, &output, &is_varlena);
	cvg_label_put_element(&owner, cvg_slice_cstring(OidOutputFunctionCall(output, value)));
	return (CvgLabel) {CVG_LABEL_OWNED, cvg_buf_slice(&owner)};
}

/* Return cvg_label_of_value() for a column of a row. */
static CvgLabel
label_in_column(TupleTableSlot *row, AttrNumber attnum, bool is_label)
{
	bool		isnull;
	Datum		value = slot_getattr(row, attnum, &isnull);

	return cvg_label_of_value(TupleDescAttr(row->tts_tupleDescriptor, attnum - 1)->atttypid,
							  is_label, value, isnull);
}

CvgLabel
cvg_stored_label(const CvgLabeler *labeler, TupleTableSlot *row)
{
	return label_in_column(row, labeler->sources.label, true);
}

Datum
cvg_label_datum(CvgLabel label)
{
	CvgBuf		text;

	cvg_varlena_begin(&text);
	cvg_label_put(&text, label);
	return cvg_varlena_finish(&text);
}

Datum
cvg_new_row_id(void)
{
	/* a birth: a random name for this process, and a timestamp that it has not used */
	static char name[2 * sizeof(uint64) + 1];
	static CvgStamp last = 0;
	uint64		random;
	CvgBuf		id;

	if (last == 0 && !pg_strong_random(&random, sizeof(random)))
		ereport(ERROR,
				(errcode(ERRCODE_INTERNAL_ERROR), errmsg("could not generate a random row id")));
	if (last == 0)
		hex_encode((const char *) &random, sizeof(random), name);
	last = Max(last + 1, GetCurrentTimestamp());
	cvg_varlena_begin(&id);
	(void) cvg_rowstate_insert(cvg_slice(NULL, 0), cvg_slice_cstring(name), last, false, &id);
	return cvg_varlena_finish(&id);
}

/* ----------------------------------------------------------------
 *		Parents
 * ----------------------------------------------------------------
 */

bool
cvg_has_link(const CvgLabelLink *link, TupleTableSlot *row)
{
	for (int i = 0; i < link->ncolumns; i++)
	{
		if (slot_attisnull(row, link->columns[i]))
			return false;
	}
	return true;
}

/* Does a row refer to the parent that was found last, and is that still as we have locked it? */
static bool
has_last_parent(const LastParent *last, const CvgLabelLink *link, TupleTableSlot *row)
{
	HeapTupleData tuple = {.t_self = last->tid};
	Relation	leaf;
	Buffer		buffer;
	bool		is_current;

	if (last->version != cvg_relations_version() ||
		!TransactionIdIsCurrentTransactionId(last->locker))
		return false;
	for (int i = 0; i < link->ncolumns; i++)
	{
		Form_pg_attribute att = TupleDescAttr(row->tts_tupleDescriptor, link->columns[i] - 1);

		if (!datum_image_eq(row->tts_values[link->columns[i] - 1], last->key[i], att->attbyval,
							att->attlen))
			return false;
	}
	leaf = table_open(last->leaf, NoLock);
	is_current = heap_fetch(leaf, SnapshotSelf, &tuple, &buffer, false);
	if (is_current)
	{
		is_current = HeapTupleHeaderGetRawXmin(tuple.t_data) == last->xmin;
		ReleaseBuffer(buffer);
	}
	table_close(leaf, NoLock);
	return is_current;
}

/* Remember the parent that we have just locked for a row, by the columns of the lookup's query. */
static void
remember_parent(CvgLabeler *labeler, int which, TupleTableSlot *row, const Datum *values,
				bool lacks_value)
{
	const CvgLabelLink *link = list_nth(labeler->sources.links, which);
	CvgParentLookup *lookup = &labeler->lookups[which];
	LastParent *last = &lookup->last;
	MemoryContext old;

	if (lookup->last_mcxt == NULL)
		lookup->last_mcxt = AllocSetContextCreate(labeler->mcxt, "pg_converge last parent",
												  ALLOCSET_SMALL_SIZES);
	last->locker = InvalidTransactionId;
	MemoryContextReset(lookup->last_mcxt);
	old = MemoryContextSwitchTo(lookup->last_mcxt);
	last->label = cvg_datum_slice(cvg_label_datum(
		cvg_label_of_value(get_atttype(link->parent, link->parent_split), lookup->has_labels,
						   values[0], lacks_value)));
	last->leaf = DatumGetObjectId(values[1]);
	last->tid = *(ItemPointer) DatumGetPointer(values[2]);
	last->xmin = DatumGetTransactionId(values[3]);
	for (int i = 0; i < link->ncolumns; i++)
	{
		Form_pg_attribute att = TupleDescAttr(row->tts_tupleDescriptor, link->columns[i] - 1);
		Datum		value = row->tts_values[link->columns[i] - 1];

		last->key[i] = att->attlen == -1 ? PointerGetDatum(PG_DETOAST_DATUM_COPY(value)) :
			datumCopy(value, att->attbyval, att->attlen);
	}
	MemoryContextSwitchTo(old);
	last->version = cvg_relations_version();
	last->locker = GetCurrentTransactionId();
}

/* Set up the keys of a lookup for an index, and return whether that finds one parent by them. */
static bool
suits_lookup(CvgLabeler *labeler, int which, Relation index)
{
	const CvgLabelLink *link = list_nth(labeler->sources.links, which);
	CvgParentLookup *lookup = &labeler->lookups[which];
	Form_pg_index form = index->rd_index;

	if (!form->indisunique || !form->indisvalid || form->indcheckxmin ||
		index->rd_rel->relam != BTREE_AM_OID || form->indnkeyatts != link->ncolumns ||
		!heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL))
		return false;
	for (int i = 0; i < link->ncolumns; i++)
	{
		Oid			equals = get_opcode(lookup->operators[i]);
		Oid			left;
		Oid			right;

		op_input_types(lookup->operators[i], &left, &right);
		if (form->indkey.values[i] != link->parent_columns[i] ||
			!op_in_opfamily(lookup->operators[i], index->rd_opfamily[i]) ||
			!IsBinaryCoercible(lookup->types[i], right) || IsPolymorphicType(right))
			return false;
		ScanKeyEntryInitialize(&lookup->keys[i], 0, i + 1, BTEqualStrategyNumber, right,
							   index->rd_indcollation[i], equals, (Datum) 0);
		fmgr_info_cxt(equals, &lookup->keys[i].sk_func, labeler->mcxt);
	}
	return true;
}

/* Return the index in which we may look for the parents of a link ourselves, or InvalidOid. */
static Oid
index_for(CvgLabeler *labeler, int which, Relation parent)
{
	CvgParentLookup *lookup = &labeler->lookups[which];
	uint64		version = cvg_relations_version();

	if (lookup->index_version == version)
		return lookup->index;
	lookup->index = InvalidOid;

	/* its owner needs no privilege, and no policy hides a row */
	foreach_oid(indexid, parent->rd_rel->relkind == RELKIND_RELATION &&
				parent->rd_rel->relowner == cvg_table_owner(labeler->sources.relid) ?
				RelationGetIndexList(parent) : NIL)
	{
		Relation	index = index_open(indexid, AccessShareLock);

		if (!OidIsValid(lookup->index) && suits_lookup(labeler, which, index))
			lookup->index = indexid;
		index_close(index, AccessShareLock);
	}
	lookup->index_version = version;
	return lookup->index;
}

/* Like query_parent(), in an index of the parent.  False leaves open whether there is one. */
static bool
search_parent(CvgLabeler *labeler, int which, TupleTableSlot *row, Relation parent, Relation index)
{
	const CvgLabelLink *link = list_nth(labeler->sources.links, which);
	ScanKey		keys = labeler->lookups[which].keys;
	TupleTableSlot *slot = table_slot_create(parent, NULL);
	TM_FailureData failure;
	IndexScanDesc scan;
	bool		found;

	for (int i = 0; i < link->ncolumns; i++)
		keys[i].sk_argument = row->tts_values[link->columns[i] - 1];
	CommandCounterIncrement();
	PushActiveSnapshot(GetTransactionSnapshot());
	scan = cvg_index_beginscan(parent, index, GetActiveSnapshot(), NULL, link->ncolumns, 0);
	index_rescan(scan, keys, link->ncolumns, NULL, 0);
	found = index_getnext_slot(scan, ForwardScanDirection, slot) &&
		table_tuple_lock(parent, &(ItemPointerData) {slot->tts_tid.ip_blkid,
						 slot->tts_tid.ip_posid}, GetActiveSnapshot(), slot,
						 GetCurrentCommandId(true), LockTupleKeyShare, LockWaitBlock,
						 TUPLE_LOCK_FLAG_LOCK_UPDATE_IN_PROGRESS, &failure) == TM_Ok;
	if (found)
	{
		bool		isnull;
		Datum		xmin = slot_getsysattr(slot, MinTransactionIdAttributeNumber, &isnull);
		Datum		value = slot_getattr(slot, link->parent_split, &isnull);

		remember_parent(labeler, which, row, (Datum[]) {value, ObjectIdGetDatum(link->parent),
						PointerGetDatum(&slot->tts_tid), xmin}, isnull);
	}
	index_endscan(scan);
	PopActiveSnapshot();
	ExecDropSingleTupleTableSlot(slot);
	return found;
}

/* Find and lock the parent of a row by a link, and remember it.  Returns whether there is one. */
static bool
query_parent(CvgLabeler *labeler, int which, TupleTableSlot *row)
{
	const CvgLabelLink *link = list_nth(labeler->sources.links, which);
	CvgParentLookup *lookup = &labeler->lookups[which];
	Datum		key[INDEX_MAX_KEYS];
	Oid			user;
	int			security;
	bool		found;

	for (int i = 0; i < link->ncolumns; i++)
		key[i] = row->tts_values[link->columns[i] - 1];

	/* all names in the query are qualified */
	GetUserIdAndSecContext(&user, &security);
	SetUserIdAndSecContext(cvg_table_owner(labeler->sources.relid),
						   security | SECURITY_LOCAL_USERID_CHANGE | SECURITY_NOFORCE_RLS);
	SPI_connect();
	if (lookup->plan == NULL)
	{
		SPIPlanPtr	plan = cvg_spi_prepare(lookup->query, link->ncolumns, lookup->types, 0);

		SPI_keepplan(plan);
		lookup->plan = plan;
	}
	found = SPI_execute_snapshot(lookup->plan, key, NULL, InvalidSnapshot, InvalidSnapshot, false,
								 false, 1) == SPI_OK_SELECT && SPI_processed > 0;
	if (found)
	{
		Datum		values[4];
		bool		nulls[4];

		heap_deform_tuple(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, values, nulls);
		remember_parent(labeler, which, row, values, nulls[0]);
	}
	SPI_finish();
	SetUserIdAndSecContext(user, security);
	return found;
}

/* Do what query_parent() does, in the fastest way. */
static bool
find_parent(CvgLabeler *labeler, int which, TupleTableSlot *row)
{
	const CvgLabelLink *link = list_nth(labeler->sources.links, which);
	uint64		version = cvg_relations_version();
	Relation	parent = NULL;
	bool		found = false;

	/* the first lookup is a query, which waits for a migration of the parent */
	if (labeler->lookups[which].last.version == version &&
		TransactionIdIsCurrentTransactionId(labeler->lookups[which].last.locker))
		parent = table_open(link->parent, RowShareLock);
	if (parent != NULL && OidIsValid(index_for(labeler, which, parent)))
	{
		Relation	index = index_open(labeler->lookups[which].index, RowShareLock);

		found = search_parent(labeler, which, row, parent, index);
		index_close(index, NoLock);
	}
	if (parent != NULL)
		table_close(parent, NoLock);
	return found || query_parent(labeler, which, row);
}

CvgLabel
cvg_parent_label(CvgLabeler *labeler, int i, TupleTableSlot *row)
{
	const CvgLabelLink *link = list_nth(labeler->sources.links, i);
	CvgParentLookup *lookup = &labeler->lookups[i];

	slot_getallattrs(row);
	Assert(cvg_has_link(link, row));
	if (lookup->query == NULL ||
		!(has_last_parent(&lookup->last, link, row) || find_parent(labeler, i, row)))
		return (CvgLabel) {CVG_LABEL_INVALID};
	return cvg_label_parse(cvg_slice_copy(lookup->last.label));
}

CvgLabel
cvg_label_of_row(CvgLabeler *labeler, TupleTableSlot *row, CvgLabel otherwise, bool *is_late)
{
	const CvgLabelSources *sources = &labeler->sources;
	CvgLabel	label = {CVG_LABEL_NULL};
	bool		has_parent = false;

	*is_late = false;
	for (int i = 0; i < list_length(sources->links) && !*is_late; i++)
	{
		CvgLabel	parent;

		if (!cvg_has_link(list_nth(sources->links, i), row))
			continue;
		parent = cvg_parent_label(labeler, i, row);
		label = cvg_label_combine(label, parent);

		/* the other parents alone might show the row to somebody who is not to have it */
		*is_late = parent.kind == CVG_LABEL_INVALID;
		has_parent = !*is_late;
	}
	if (sources->by != 0)
		label = label_in_column(row, sources->by, false);
	if (sources->by != 0 ? sources->owns_nulls && label.kind == CVG_LABEL_NULL : !has_parent)
		label = otherwise;
	if (sources->reader == 0 ||
		(has_parent && (slot_attisnull(row, sources->reader) || cvg_label_is_empty(label))))
		return label;
	if (label.kind == CVG_LABEL_NULL && sources->hides_nulls &&
		!slot_attisnull(row, sources->reader))
		label.kind = CVG_LABEL_OFFICES;
	if (label.kind == CVG_LABEL_OWNED || label.kind == CVG_LABEL_OFFICES)
		label.reader = label_in_column(row, sources->reader, false).owner;
	return label;
}
