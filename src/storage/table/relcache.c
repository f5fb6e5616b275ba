/*-------------------------------------------------------------------------
 *
 * relcache.c
 *	  The per-backend cache of what we know about replicated tables.
 *
 * An entry is built from the catalogs on first use, and dropped by relcache
 * invalidation of the table or, for a partition, of its root.  It also contains
 * names of schemas and types, which can change without any lock on the table; so
 * it records which rows of pg_namespace and pg_type it was built from, and is
 * dropped when one of them changes.  A dropped entry's memory is kept until the
 * transaction ends: a caller may still hold it, and what it says was true when
 * it was looked up.
 *
 * Every session hears of every change, and may have thousands of entries.  So a second hash table
 * leads from each *source* (a relation, schema or type) to the entries that were built from it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/transam.h"
#include "access/xact.h"
#include "catalog/partition.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_type.h"
#include "lib/ilist.h"
#include "node/backend/relcache_watch.h"
#include "node/catalog/history.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/sql_objects.h"
#include "node/shmem/turn_state.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/merge/crdt_column.h"
#include "storage/state/states.h"
#include "storage/table/label_sources.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/value/typeform.h"
#include "types/crdt_type.h"
#include "utils/hsearch.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* A relation or a catalog row that entries were built from. */
typedef struct Source
{
	uint64		key;			/* an OID, or CATALOG_ROW() */
	dlist_head	users;			/* the Uses of this source */
} Source;

#define CATALOG_ROW(hash)	(UINT64CONST(1) << 32 | (uint32) (hash))

/*
 * The dependency of one entry on one source.  It is allocated in the memory of the entry's CvgRel.
 */
typedef struct Use
{
	dlist_node	node;
	Source	   *source;
	struct RelEntry *entry;
	struct Use *next;			/* of the same entry */
} Use;

/* The cache entry of one relation. */
typedef struct RelEntry
{
	Oid			relid;			/* hash key */
	CvgRel	   *rel;			/* NULL: not replicated */
	bool		restored;		/* not replicated either: rel is for cvg_rel_restored() */
	Use		   *uses;
} RelEntry;

static HTAB *rel_cache = NULL;
static HTAB *sources = NULL;
static RelEntry *recent[64];	/* by OID: a session asks for the same few row after row */
static MemoryContext stale_contexts = NULL; /* parent of dropped entries */
static uint64 changes_heard = 0;	/* counts invalidations */

/* Record that a CvgRel depends on the catalog row with this OID, by the row's syscache hash. */
static void
add_source(CvgRel *rel, int cacheid, Oid oid)
{
	rel->sources =
		list_append_unique_int(rel->sources,
							   (int) GetSysCacheHashValue1(cacheid, ObjectIdGetDatum(oid)));
}

/*
 * Record that a CvgRel depends on a type.  Built-in types do not change.  An array is named after
 * its element, a domain travels like its base type, and a composite is described by its attributes.
 */
static void
note_type(CvgRel *rel, Oid type)
{
	while (type >= FirstUnpinnedObjectId)
	{
		FormData_pg_type row = cvg_type_row(type);

		add_source(rel, TYPEOID, type);
		add_source(rel, NAMESPACEOID, row.typnamespace);
		if (OidIsValid(row.typrelid))
			rel->row_types = list_append_unique_oid(rel->row_types, row.typrelid);
		type = row.typtype == TYPTYPE_DOMAIN ? row.typbasetype : row.typelem;
	}
}

/* Record the schemas and types that the descriptor and the codecs depend on. */
static void
note_sources(CvgRel *rel, Relation root)
{
	TupleDesc	tupdesc = RelationGetDescr(root);

	add_source(rel, NAMESPACEOID, RelationGetNamespace(root));
	for (int i = 0; i < tupdesc->natts; i++)
		note_type(rel, TupleDescAttr(tupdesc, i)->atttypid);	/* 0 if the column is dropped */
}

/* Remove an entry from the cache.  Its CvgRel is freed only at the end of the transaction. */
static void
drop_entry(RelEntry *entry)
{
	for (Use *use = entry->uses; use != NULL; use = use->next)
	{
		dlist_delete(&use->node);
		if (dlist_is_empty(&use->source->users))
			(void) hash_search(sources, &use->source->key, HASH_REMOVE, NULL);
	}
	if (entry->rel != NULL)
	{
		cvg_arm(CVG_ON_ROWS);
		MemoryContextSetParent(entry->rel->mcxt, stale_contexts);
	}
	recent[entry->relid % lengthof(recent)] = NULL;
	(void) hash_search(rel_cache, &entry->relid, HASH_REMOVE, NULL);
}

/* Register that an entry depends on the source with this key. */
static void
add_use(RelEntry *entry, uint64 key)
{
	Use		   *use = MemoryContextAlloc(entry->rel->mcxt, sizeof(Use));
	bool		found;
	Source	   *source = hash_search(sources, &key, HASH_ENTER, &found);

	Assert(entry->rel != NULL);
	if (!found)
		dlist_init(&source->users);
	*use = (Use) {.source = source,.entry = entry,.next = entry->uses};
	dlist_push_head(&source->users, &use->node);
	entry->uses = use;
}

/*
 * Register all sources of a new entry.  On an error the entry is dropped, as it could miss a
 * change.
 */
static void
watch_sources(RelEntry *entry)
{
	PG_TRY();
	{
		if (entry->rel->rootid != entry->relid)
			add_use(entry, entry->rel->rootid);
		add_use(entry, entry->rel->key_index);
		foreach_oid(relid, entry->rel->row_types)
			add_use(entry, relid);
		for (int i = 0; i < list_length(entry->rel->sources); i++)
			add_use(entry, CATALOG_ROW(list_nth_int(entry->rel->sources, i)));
	}
	PG_CATCH();
	{
		drop_entry(entry);
		PG_RE_THROW();
	}
	PG_END_TRY();
}

/* Drop the entries that were built from a source.  The source goes with the last one. */
static void
drop_users(uint64 key)
{
	Source	   *source;

	while ((source = hash_search(sources, &key, HASH_FIND, NULL)) != NULL)
		drop_entry(dlist_head_element(Use, node, &source->users)->entry);
}

/* Drop all entries. */
static void
drop_all(void)
{
	HASH_SEQ_STATUS seq;
	RelEntry   *entry;

	changes_heard++;
	hash_seq_init(&seq, rel_cache);
	while ((entry = hash_seq_search(&seq)) != NULL)
		drop_entry(entry);
}

/* Drop the entries that depend on a relation, or all for InvalidOid.  A relcache callback. */
static void
rel_inval(Datum arg, Oid relid)
{
	RelEntry   *entry = hash_search(rel_cache, &relid, HASH_FIND, NULL);

	changes_heard++;
	if (entry != NULL)
		drop_entry(entry);
	if (OidIsValid(relid))
		drop_users(relid);
	else
		drop_all();
}

/* Drop the entries that depend on a schema or type, or all for hash 0.  A syscache callback. */
static void
catalog_inval(Datum arg, int cacheid, uint32 hash)
{
	changes_heard++;
	if (hash != 0)
		drop_users(CATALOG_ROW(hash));
	else
		drop_all();
}

/*
 * Free the CvgRels of dropped entries at the end of a transaction, when nobody can be using them.
 */
void
cvg_relcache_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(stale_contexts != NULL && !MemoryContextIsEmpty(stale_contexts));
	if (stale_contexts != NULL)
		MemoryContextDeleteChildren(stale_contexts);
}

/* Create the hash tables, and register the invalidation callbacks. */
static void
init_cache(void)
{
	Assert(rel_cache == NULL);
	stale_contexts = AllocSetContextCreate(CacheMemoryContext, "pg_converge dropped relation info",
										   ALLOCSET_SMALL_SIZES);
	sources = CVG_HASH_CREATE("pg_converge sources of relations", uint64, Source, TopMemoryContext);
	rel_cache = CVG_HASH_CREATE("pg_converge relations", Oid, RelEntry, TopMemoryContext);
	cvg_watch_relcache(rel_inval);
	CacheRegisterSyscacheCallback(NAMESPACEOID, catalog_inval, (Datum) 0);
	CacheRegisterSyscacheCallback(TYPEOID, catalog_inval, (Datum) 0);
}

/* Return the entry of a relation, or NULL.  The first call in a session creates the cache. */
static RelEntry *
find_entry(Oid relid)
{
	if (unlikely(rel_cache == NULL))
		init_cache();
	return hash_search(rel_cache, &relid, HASH_FIND, NULL);
}

/* ----------------------------------------------------------------
 *		Building an entry
 * ----------------------------------------------------------------
 */

/* Return the index of the descriptor's column for an attribute, or -1. */
static int
column_of(const CvgDescriptor *desc, Form_pg_attribute att)
{
	return cvg_descriptor_column(desc, cvg_slice_cstring(NameStr(att->attname)));
}

/*
 * Return the descriptor's column of this name, or NULL if it cannot share a unit or have a
 * strategy: it is missing, part of the key, generated, or a CRDT.
 */
static CvgColumn *
plain_column(CvgDescriptor *desc, const char *name)
{
	int			i = cvg_descriptor_column(desc, cvg_slice_cstring(name));

	if (i < 0 || desc->columns[i].keypos > 0 ||
		(desc->columns[i].flags & (CVG_COL_GENERATED | CVG_COL_MERGED)))
		return NULL;
	return &desc->columns[i];
}

/*
 * Enter the table's stored options into its descriptor: which columns share a unit, and strategies.
 */
static void
read_options(Oid relid, CvgDescriptor *desc)
{
	CvgStrategyRow *rows;
	int			n = cvg_column_strategies(relid, &rows);
	CvgColumn  *col;

	foreach_ptr(CvgGroupMember, member,
				desc->granularity == CVG_GRANULARITY_COLUMN ? cvg_groups_read(relid) : NIL)
	{
		if ((col = plain_column(desc, NameStr(member->attname))) != NULL)
			col->unit = member->unit;
	}
	for (int i = 0; i < n; i++)
	{
		int			at = cvg_descriptor_column(desc, cvg_slice_cstring(rows[i].column));

		col = at >= 0 && desc->columns[at].flags == CVG_COL_MERGED &&
			cvg_is_rights_strategy(rows[i].strategy) ?
			&desc->columns[at] : plain_column(desc, rows[i].column);
		if (col == NULL)
			continue;
		col->flags |= CVG_COL_STRATEGY;
		col->strategy = rows[i].strategy;
		col->set_by = rows[i].set_by;
		col->set_at = rows[i].set_at;
	}
}

/* Mark the key columns in a descriptor, in the order of the index.  They belong to no unit. */
static void
set_key_columns(CvgDescriptor *desc, Oid key_index, Relation root)
{
	Relation	index = index_open(key_index, AccessShareLock);

	desc->nkeys = index->rd_index->indnkeyatts;
	for (int i = 0; i < desc->nkeys; i++)
	{
		AttrNumber	att = index->rd_index->indkey.values[i];
		int			j;

		if (att <= 0)
			elog(ERROR, "key index of \"%s\" is not on plain columns",
				 RelationGetRelationName(root));
		j = column_of(desc, TupleDescAttr(RelationGetDescr(root), att - 1));
		if (j < 0)
			continue;
		desc->columns[j].keypos = i + 1;
		desc->columns[j].unit = 0;
		desc->columns[j].flags &= ~CVG_COL_MERGED;
		desc->keycols[i] = j;
	}
	index_close(index, AccessShareLock);
}

/*
 * Build the descriptor of a root in the current context, except for its hash.  "past" is the
 * history of the table's columns.
 */
static CvgDescriptor *
build_descriptor(Relation root, const CvgRegistration *reg, const CvgPastColumn *past, int npast)
{
	TupleDesc	tupdesc = RelationGetDescr(root);
	CvgDescriptor *desc = palloc0(sizeof(CvgDescriptor));

	desc->on_delete = reg->on_delete;
	desc->granularity = reg->granularity;
	desc->schema = cvg_slice_cstring(get_namespace_name(RelationGetNamespace(root)));
	desc->table = cvg_slice_cstring(pstrdup(RelationGetRelationName(root)));
	desc->number = cvg_history_table_number(RelationGetRelid(root));
	desc->columns = palloc0(sizeof(CvgColumn) * Max(tupdesc->natts, 1));
	for (int i = 0; i < tupdesc->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(tupdesc, i);
		CvgColumn  *col = &desc->columns[desc->ncolumns];

		if (att->attisdropped || strcmp(NameStr(att->attname), CVG_STATE_COLUMN) == 0)
			continue;
		col->name = cvg_slice_cstring(pstrdup(NameStr(att->attname)));
		col->type_name = cvg_type_form(att->atttypid);
		col->number = cvg_past_next_number(past, npast, i + 1, col->name, false);
		if (cvg_crdt_of_type(att->atttypid) != NULL && !att->attgenerated)
			col->flags |= CVG_COL_MERGED;
		if (att->attgenerated)
			col->flags |= CVG_COL_GENERATED;
		else if (desc->granularity == CVG_GRANULARITY_ROW && !(col->flags & CVG_COL_MERGED))
			col->unit = cvg_unit_id(cvg_slice_cstring(CVG_STATE_COLUMN));
		else
			col->unit = cvg_past_unit(past, npast, i + 1, col->name);
		desc->ncolumns++;
	}

	/* a table without a key has an index of ours on the births of its rows instead */
	if (cvg_is_birth_index(reg->key_index))
		desc->flags |= CVG_DESC_KEYLESS;
	else
		set_key_columns(desc, reg->key_index, root);
	read_options(RelationGetRelid(root), desc);
	for (int i = 0; i < desc->ncolumns; i++)
		desc->merges |= (desc->columns[i].flags & CVG_COL_MERGED) != 0;
	return desc;
}

/* Compare two column indexes of the CvgRel in "arg", by unit and then by id. */
static int
compare_members(const void *a, const void *b, void *arg)
{
	const CvgRel *rel = arg;
	int			x = *(const int *) a;
	int			y = *(const int *) b;
	int			order = cvg_uint32_cmp(&rel->desc->columns[x].unit, &rel->desc->columns[y].unit);

	return order != 0 ? order : cvg_uint32_cmp(&rel->columns[x].id, &rel->columns[y].id);
}

/* Fill in a CvgRel's list of distinct units, in ascending order, and the columns of each. */
static void
set_units(CvgRel *rel)
{
	const CvgDescriptor *desc = rel->desc;
	int			n = 0;

	rel->units = palloc(sizeof(uint32) * desc->ncolumns);
	rel->members = palloc(sizeof(int) * desc->ncolumns);
	rel->first_member = palloc(sizeof(int) * (desc->ncolumns + 1));
	for (int i = 0; i < desc->ncolumns; i++)
	{
		rel->columns[i].id = cvg_unit_id(desc->columns[i].name);
		rel->columns[i].unit = -1;
		if (desc->columns[i].unit != 0 && !(desc->columns[i].flags & CVG_COL_MERGED))
			rel->members[n++] = i;
	}
	qsort_arg(rel->members, n, sizeof(int), compare_members, rel);
	for (int i = 0; i < n; i++)
	{
		uint32		unit = desc->columns[rel->members[i]].unit;

		if (i == 0 || unit != rel->units[rel->nunits - 1])
		{
			rel->first_member[rel->nunits] = i;
			rel->units[rel->nunits++] = unit;
		}
		rel->columns[rel->members[i]].unit = rel->nunits - 1;
	}
	rel->first_member[rel->nunits] = n;
}

/*
 * Fill in rel->columns with each column's attribute number, codec and strategy in this relation,
 * and find out where the relation's row states are stored.
 */
static void
map_columns(CvgRel *rel, Relation relation)
{
	TupleDesc	tupdesc = RelationGetDescr(relation);

	rel->columns = palloc0(sizeof(CvgRelColumn) * Max(rel->desc->ncolumns, 1));
	for (int i = 0; i < tupdesc->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(tupdesc, i);
		int			j = column_of(rel->desc, att);
		CvgRelColumn *col;

		if (strcmp(NameStr(att->attname), CVG_STATE_COLUMN) == 0 &&
			att->atttypid == cvg_row_state_oid())
			rel->state_attnum = i + 1;
		if (att->attisdropped || j < 0)
			continue;
		col = &rel->columns[j];
		col->attnum = i + 1;
		cvg_codec_init(&col->codec, att->atttypid, att->atttypmod, rel->mcxt);
		col->codec.table = rel->rootid;
		if (rel->desc->columns[j].flags & CVG_COL_STRATEGY)
			col->strategy = cvg_strategy_known(rel->desc->columns[j].strategy, col->codec.base,
											   rel->mcxt);
		if (rel->desc->columns[j].flags & CVG_COL_MERGED)
			col->crdt = cvg_crdt_of_type(att->atttypid);
		rel->has_strategies |= col->strategy != NULL;
		rel->has_shapes |= cvg_strategy_shape(col->strategy) != CVG_SHAPE_NONE;
		rel->has_text |= col->codec.text;
	}

	/* states may be in our own tables; first_state is that of the rows that have none there */
	if (cvg_states_outside(rel->relid, &rel->first_state))
		rel->state_attnum = 0;
	else if (rel->state_attnum == 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("replicated table \"%s\" has no column \"%s\" of type converge.row_state",
						RelationGetRelationName(relation), CVG_STATE_COLUMN),
				 errhint("Call converge.unreplicate() and converge.replicate() on the table.")));
}

/*
 * Return the index of a partition, at any depth, that is attached to an index of the root, or
 * InvalidOid.
 */
static Oid
index_of_partition(Relation partition, Oid rootid, Oid index)
{
	Oid			parentid = get_partition_parent(RelationGetRelid(partition), true);

	if (parentid != rootid)
	{
		Relation	parent = table_open(parentid, AccessShareLock);

		index = index_of_partition(parent, rootid, index);
		table_close(parent, NoLock);
	}
	return OidIsValid(index) ? index_get_partition(partition, index) : InvalidOid;
}

List *
cvg_oid_columns(Relation relation)
{
	List	   *columns = NIL;

	for (int i = 0; i < RelationGetNumberOfAttributes(relation); i++)
	{
		Form_pg_attribute att = TupleDescAttr(RelationGetDescr(relation), i);
		Oid			element;

		if (att->attisdropped || att->attgenerated)
			continue;
		element = get_base_element_type(att->atttypid);
		if (getBaseType(OidIsValid(element) ? element : att->atttypid) == OIDOID)
			columns = lappend_int(columns, att->attnum);
	}
	return columns;
}

/* Build the CvgRel of a table or partition in the current memory context, which becomes its own. */
static CvgRel *
build_rel(Relation relation, Oid rootid, const CvgRegistration *reg)
{
	CvgRel	   *rel = palloc0(sizeof(CvgRel));
	CvgDescriptor *desc;
	Relation	root = rootid == RelationGetRelid(relation) ? relation :
															  table_open(rootid, AccessShareLock);
	CvgBuf		buf = cvg_new_buf();
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rootid, &npast);

	rel->mcxt = CurrentMemoryContext;
	rel->relid = RelationGetRelid(relation);
	rel->rootid = rootid;
	rel->partitioned = relation->rd_rel->relkind == RELKIND_PARTITIONED_TABLE;
	rel->owner = root->rd_rel->relowner;
	note_sources(rel, root);
	desc = build_descriptor(root, reg, past, npast);
	if (root != relation)
		table_close(root, NoLock);
	rel->key_index = rootid == rel->relid ? reg->key_index :
											index_of_partition(relation, rootid, reg->key_index);
	if (!OidIsValid(rel->key_index))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("partition \"%s\" is missing the key index of its replicated table",
						RelationGetRelationName(relation))));
	cvg_descriptor_encode(desc, &buf);
	rel->desc_bytes = cvg_buf_slice(&buf);
	desc->hash = cvg_descriptor_hash(rel->desc_bytes);
	rel->desc = desc;
	map_columns(rel, relation);
	rel->oid_columns = cvg_oid_columns(relation);
	for (int i = 0; relation->trigdesc != NULL && i < relation->trigdesc->numtriggers; i++)
		rel->has_children |= !strcmp(relation->trigdesc->triggers[i].tgname, CVG_TRIGGER_CHILDREN);
	set_units(rel);
	cvg_rel_init_key(rel);
	rel->moves = cvg_history_moves(rel, past, npast, &rel->nmoves);

	/* may other nodes still write to a column that was dropped here? */
	rel->has_former = cvg_former_any(rootid);

	/* is another node changing the table's key, or running other DDL that writers must wait for? */
	rel->has_holds = cvg_key_holds_any(rootid) ||
		cvg_hold_of(rootid, true, RowExclusiveLock, 0, NULL) != CVG_NOT_HELD;

	/* count the moves that rows in the table need; they are sorted first */
	while (rel->nlive < rel->nmoves && rel->moves[rel->nlive].before == 0)
		rel->nlive++;
	return rel;
}

/*
 * Build and cache the entry of a relation, and return its CvgRel.  If rootid is invalid, cache that
 * the relation is not replicated, and return NULL.
 */
static CvgRel *
add_entry(Relation relation, Oid rootid, const CvgRegistration *reg, bool restored)
{
	Oid			relid = RelationGetRelid(relation);
	uint64		changes = changes_heard;
	CvgRel	   *rel = NULL;
	RelEntry   *entry;

	cvg_arm(CVG_ON_ROWS);
	Assert(IsTransactionState());
	if (OidIsValid(rootid))
	{
		MemoryContext mcxt = AllocSetContextCreate(stale_contexts, "pg_converge relation info",
												   ALLOCSET_SMALL_SIZES);
		MemoryContext old = MemoryContextSwitchTo(mcxt);

		/* an error leaves mcxt to the end of the transaction */
		rel = build_rel(relation, rootid, reg);
		MemoryContextSwitchTo(old);

		/* if the catalogs changed meanwhile, use it but do not cache it */
		if (changes != changes_heard)
			return rel;
		MemoryContextSetParent(mcxt, CacheMemoryContext);
	}
	entry = find_entry(relid);
	if (entry != NULL)
		drop_entry(entry);
	entry = hash_search(rel_cache, &relid, HASH_ENTER, NULL);
	*entry = (RelEntry) {relid, rel, restored};
	if (rel != NULL)
		watch_sources(entry);
	return rel;
}

CvgRel *
cvg_rel(Relation relation)
{
	Oid			relid = RelationGetRelid(relation);
	RelEntry  **entry = &recent[relid % lengthof(recent)];
	CvgRegistration reg;
	Oid			rootid;

	/* all writers come here, and must not take a replicated table for a local one */
	if (unlikely(!cvg_extension_exists()))
	{
		if (cvg_objects_are_outdated() && OidIsValid(cvg_registered_root(relid)))
			cvg_check_objects();
		return NULL;
	}
	if (*entry == NULL || (*entry)->relid != relid)
		*entry = find_entry(relid);
	if (likely(*entry != NULL))
		return (*entry)->restored ? NULL : (*entry)->rel;
	rootid = cvg_registration_of(relid, &reg);
	return add_entry(relation, rootid, &reg, false);
}

CvgRel *
cvg_rel_if_cached(Oid relid)
{
	RelEntry   *entry = rel_cache != NULL ? hash_search(rel_cache, &relid, HASH_FIND, NULL) : NULL;

	return entry != NULL && !entry->restored ? entry->rel : NULL;
}

CvgRel *
cvg_rel_restored(Relation relation, const Trigger *trigger)
{
	Oid			relid = RelationGetRelid(relation);
	Oid			rootid = llast_oid(lcons_oid(relid, cvg_ancestors(relid)));
	RelEntry   *entry = find_entry(relid);
	Relation	root;
	CvgRegistration reg = {0};

	Assert(cvg_rel_if_cached(relid) == NULL);
	if (entry != NULL && entry->restored)
		return entry->rel;
	root = table_open(rootid, AccessShareLock);
	reg.key_index = trigger != NULL && trigger->tgnargs > 0 ?
		cvg_key_named(rootid, trigger->tgargs, trigger->tgnargs) :
		cvg_primary_key(root);
	table_close(root, NoLock);
	if (!OidIsValid(reg.key_index) && !cvg_states_outside(relid, NULL))
		reg.key_index = cvg_birth_index(rootid);
	return OidIsValid(reg.key_index) ? add_entry(relation, rootid, &reg, true) : NULL;
}

Oid
cvg_rel_named(CvgSlice schema, CvgSlice table)
{
	Oid			relid = cvg_relation_named(cvg_slice_string(schema), cvg_slice_string(table));
	RelEntry   *entry = find_entry(relid);

	if (entry != NULL && entry->rel != NULL && !entry->restored && entry->rel->rootid == relid)
		return relid;
	return cvg_replicated_oid(schema, table);
}

CvgRel *
cvg_rel_by_oid(Oid relid)
{
	Relation	relation = table_open(relid, AccessShareLock);
	CvgRel	   *rel = cvg_rel(relation);

	table_close(relation, NoLock);
	return rel;
}

/* ----------------------------------------------------------------
 *		Strategies by name
 * ----------------------------------------------------------------
 */

/* The names of the strategies.  One that ends in a colon is followed by the name of a function. */
static const char *const strategy_names[] = {
	[CVG_STRATEGY_LWW] = "lww",
	[CVG_STRATEGY_COUNTER] = "counter",
	[CVG_STRATEGY_MAX] = "max",
	[CVG_STRATEGY_MIN] = "min",
	[CVG_STRATEGY_UNION] = "union",
	[CVG_STRATEGY_JSONB_MERGE] = "jsonb_merge",
	[CVG_STRATEGY_FUNCTION] = "function:",
	[CVG_STRATEGY_ROW_FUNCTION] = "row_function:",
	[CVG_STRATEGY_SIBLINGS] = "siblings",
	[CVG_STRATEGY_SET] = "set",
	[CVG_STRATEGY_TEXT] = "text",
	[CVG_STRATEGY_LIST] = "list",
	[CVG_STRATEGY_BALANCED] = "balanced",
	[CVG_STRATEGY_MANUAL] = "manual"
};

/*
 * Fill in *s with the strategy that a text names, or return false.  s->function points into the
 * text.
 */
static bool
parse_strategy(const char *text, CvgStrategy *s)
{
	for (int kind = 0; kind < lengthof(strategy_names); kind++)
	{
		size_t		len = strlen(strategy_names[kind]);
		bool		function = strategy_names[kind][len - 1] == ':';

		if (strncmp(text, strategy_names[kind], len) != 0 || (!function && text[len] != '\0'))
			continue;
		*s = (CvgStrategy) {kind, function ? text + len : NULL};
		return true;
	}
	return false;
}

bool
cvg_strategy_is_name(const char *text)
{
	return parse_strategy(text, &(CvgStrategy) {0});
}

bool
cvg_is_countable(Oid type)
{
	return type == INT2OID || type == INT4OID || type == INT8OID ||
		type == NUMERICOID || type == FLOAT8OID;
}

bool
cvg_is_text(Oid type)
{
	return type == TEXTOID || type == VARCHAROID;
}

bool
cvg_is_list(Oid type)
{
	return type == JSONBOID || (type != INT2VECTOROID && type != OIDVECTOROID &&
								OidIsValid(get_element_type(type)));
}

CvgStrategy *
cvg_strategy_known(CvgSlice text, Oid type, MemoryContext mcxt)
{
	CvgStrategy *s = MemoryContextAllocZero(mcxt, sizeof(CvgStrategy));
	char	   *name = MemoryContextAllocZero(mcxt, text.len + 1);

	(void) parse_strategy(memcpy(name, text.data, text.len), s);
	if ((s->kind == CVG_STRATEGY_COUNTER && !cvg_is_countable(type)) ||
		(s->kind == CVG_STRATEGY_JSONB_MERGE && type != JSONBOID) ||
		(cvg_strategy_is_of_rights(s->kind) && cvg_crdt_type_ops(type) != &cvg_bcounter_ops) ||
		(s->kind == CVG_STRATEGY_TEXT && !cvg_is_text(type)) ||
		(s->kind == CVG_STRATEGY_LIST && !cvg_is_list(type)) ||
		((s->kind == CVG_STRATEGY_UNION || s->kind == CVG_STRATEGY_SET) &&
		 !OidIsValid(get_element_type(type))))
		s->kind = CVG_STRATEGY_LWW;
	return s;
}
