/*-------------------------------------------------------------------------
 *
 * terms.c
 *	  The terms of branches: which values each owns, and what they may do in each table.
 *
 * A process caches the terms until any relation is invalidated, since a rule also depends on the
 * history of its table.  The server sends invalidations only after a commit's entry can be served.
 * So a commit that changes the terms also changes the members' version, before it publishes the
 * entry, and cvg_terms_refresh() looks at that.
 *
 * Branches can have many values, so these are parsed again only if the rows that hold them differ.
 * We compare the rows, and so do not rely on each way of writing them to invalidate their table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "commands/trigger.h"
#include "core/log/label.h"
#include "mb/pg_wchar.h"
#include "node/backend/errors.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/catalog/tool_tables.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"
#include "parser/scansup.h"
#include "port/pg_bswap.h"
#include "steps.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/uuid.h"

/* Columns of converge.branch_values and converge.branch_access. */
enum
{
	VALUES_NODE_NAME = 1,
	VALUES_OWNS,
	VALUES_DECLARED_AT,
	VALUES_ORDERED_AT,
	VALUES_FOLLOWED_AT,
	VALUES_IDS_BEFORE,
	VALUES_IGNORE_COMMANDS,
	VALUES_WAS_FULL,
	VALUES_IGNORE_STATES
};
enum
{
	ACCESS_READ = 2,
	ACCESS_WRITE,
	ACCESS_SPLIT_COLUMN,
	ACCESS_DELETES,
	ACCESS_SET_AT,
	ACCESS_SET_BY,
	ACCESS_FLAGS
};

/* The bits of cvg_access_flags().  The lowest two are a CvgNulls. */
enum
{
	FLAG_NULLS = 0x03,
	FLAG_LABEL = 0x04,
	FLAG_READER = 0x08,
	FLAG_BY_RULE = 0x10
};

const char *const cvg_reaches[] = {"none", "own", "all", NULL};
const char *const cvg_nulls_names[] = {"none", "read", "write", "own", NULL};

/*
 * Our replicated tables that branches get.  branch_writes.c has the few rows of them that a branch
 * may write.
 */
static const char *const shared_tables[] = {
	"branch_values", "commands", "guards", "notes", "placement", "sequence_marks"
};

/* The rule of a descriptor, without the values of a branch. */
typedef struct CachedRule
{
	uint64		hash;
	CvgRule		rule;
} CachedRule;

static struct
{
	uint64		relations;		/* cvg_relations_version() when it was read; 0: it is invalid */
	uint64		members;		/* cvg_members_version() at the last refresh */
	uint64		version;
	MemoryContext mcxt;
	List	   *tuples;			/* of converge.branch_values, from which the branches were read */
	List	   *branches;
	const CvgBranch *own;
	HTAB	   *rules;
}			cache;

/* Has this transaction changed the terms? */
static bool terms_changed = false;

/* ----------------------------------------------------------------
 *		Branches
 * ----------------------------------------------------------------
 */

/* Read a value as int8 reads it, and return its binary form; empty if it is no integer. */
static CvgSlice
read_integer(const char *value)
{
	char	   *end;
	uint64		number;

	errno = 0;
	number = pg_hton64((uint64) strtoll(value, &end, 10));
	if (errno != 0 || end == value)
		return cvg_slice(NULL, 0);
	while (scanner_isspace(*end))
		end++;
	return *end == '\0' ? cvg_slice_copy(cvg_slice(&number, sizeof(number))) : cvg_slice(NULL, 0);
}

/* Likewise for uuid, whose digits may be in braces, and have a hyphen after each four. */
static CvgSlice
read_uuid(const char *value)
{
	char	   *bytes = palloc(UUID_LEN);
	bool		has_braces = value[0] == '{';

	value += has_braces;
	for (int i = 0; i < UUID_LEN; i++)
	{
		if (!isxdigit((unsigned char) value[0]) || !isxdigit((unsigned char) value[1]))
			return cvg_slice(NULL, 0);
		(void) hex_decode(value, 2, bytes + i);
		value += 2;
		value += value[0] == '-' && i % 2 == 1 && i < UUID_LEN - 1;
	}
	return strcmp(value, has_braces ? "}" : "") == 0 ? cvg_slice(bytes, UUID_LEN) :
		cvg_slice(NULL, 0);
}

/* Return a text as it is in a change. */
static CvgSlice
read_text(const char *value)
{
	return cvg_slice_cstring(pg_server_to_any(value, (int) strlen(value), PG_UTF8));
}

CvgSlice
cvg_split_value(CvgSplitType type, const char *value)
{
	CvgBuf		element;

	if (type != CVG_SPLIT_LABEL)
		return type == CVG_SPLIT_INTEGER ? read_integer(value) :
			type == CVG_SPLIT_UUID ? read_uuid(value) : read_text(value);
	element = cvg_new_buf();
	cvg_label_put_element(&element, read_text(value));
	return cvg_buf_slice(&element);
}

bool
cvg_branch_owns(const CvgBranch *branch, const CvgAccess *access, CvgSplitType type,
				const char *value)
{
	CvgSlice	bytes = type == CVG_SPLIT_LABEL ? read_text(value) : cvg_split_value(type, value);

	return type != CVG_SPLIT_UNFIT && bytes.data != NULL &&
		cvg_rule_owns(&(CvgRule) {.type = type,.owned = branch->owned[type],
					  .nulls = access->nulls,.has_reader = access->has_reader},
					  (CvgValue) {CVG_VALUE_BINARY, bytes});
}

/* Return the texts (char *) of a text[], without its nulls. */
static List *
texts_in(Datum array)
{
	List	   *texts = NIL;
	Datum	   *values;
	bool	   *nulls;
	int			n;

	deconstruct_array(DatumGetArrayTypeP(array), TEXTOID, -1, false, TYPALIGN_INT, &values, &nulls,
					  &n);
	for (int i = 0; i < n; i++)
	{
		if (!nulls[i])
			texts = lappend(texts, TextDatumGetCString(values[i]));
	}
	return texts;
}

CvgOwned
cvg_owned_of(CvgSplitType type, List *values)
{
	CvgOwned	owned = {0, palloc_array(CvgSlice, list_length(values) + 1)};

	foreach_ptr(char, value, values)
	{
		owned.values[owned.n] = cvg_split_value(type, value);
		owned.n += owned.values[owned.n].data != NULL;
	}
	owned.n = cvg_slices_sort(owned.values, owned.n);
	return owned;
}

/* converge_internal.reads_label(label, owns, nulls, has_reader) */
CVG_FUNCTION(reads_label)
{
	CvgRule		rule = {.type = CVG_SPLIT_LABEL,
		.owned = cvg_owned_of(CVG_SPLIT_LABEL, texts_in(PG_GETARG_DATUM(1))),
		.nulls = PG_GETARG_BOOL(2) ? CVG_NULLS_READ : CVG_NULLS_NONE,
		.has_reader = PG_GETARG_BOOL(3)};
	CvgSlice	label = read_text(TextDatumGetCString(PG_GETARG_DATUM(0)));

	rule = cvg_rule_trusting(rule);
	PG_RETURN_BOOL(cvg_rule_owns(&rule, (CvgValue) {CVG_VALUE_BINARY, label}));
}

/* Return the branch in the current row of converge.branch_values. */
static CvgBranch *
read_branch(const CvgRows *rows)
{
	CvgBranch  *branch = palloc0_object(CvgBranch);

	branch->name = TextDatumGetCString(cvg_rows_get(rows, VALUES_NODE_NAME));
	branch->declared_at = DatumGetInt64(cvg_rows_get(rows, VALUES_DECLARED_AT));
	branch->order = (CvgBranchOrder) {
		DatumGetInt64(cvg_rows_get(rows, VALUES_ORDERED_AT)),
		DatumGetInt64(cvg_rows_get(rows, VALUES_FOLLOWED_AT)),
		DatumGetInt32(cvg_rows_get(rows, VALUES_IDS_BEFORE)),
		DatumGetBool(cvg_rows_get(rows, VALUES_IGNORE_COMMANDS)),
		DatumGetBool(cvg_rows_get(rows, VALUES_WAS_FULL)),
		DatumGetBool(cvg_rows_get(rows, VALUES_IGNORE_STATES))
	};
	branch->owns = texts_in(cvg_rows_get(rows, VALUES_OWNS));
	for (CvgSplitType type = 0; type < CVG_SPLIT_UNFIT; type++)
		branch->owned[type] = cvg_owned_of(type, branch->owns);
	return branch;
}

/* Return the stored columns of a tuple. */
static CvgSlice
columns_of(HeapTuple tuple)
{
	return cvg_slice(GETSTRUCT(tuple), tuple->t_len - tuple->t_data->t_hoff);
}

/*
 * Does converge.branch_values have just the rows from which the cached branches were read?  A value
 * that is stored out of line never changes, so its pointer stands for it.
 */
static bool
branches_are_current(void)
{
	bool		same = true;
	int			n = 0;

	cvg_foreach_row(rows, CVG_T_BRANCH_VALUES, InvalidOid, AccessShareLock)
	{
		same = same && n < list_length(cache.tuples) &&
			cvg_slice_eq(columns_of(rows.tuple), columns_of(list_nth(cache.tuples, n)));
		n++;
	}
	return same && n == list_length(cache.tuples);
}

/* Empty the cache of branches.  They stay in memory until the transaction ends. */
static void
forget_branches(void)
{
	if (cache.mcxt != NULL)
		MemoryContextSetParent(cache.mcxt, TopTransactionContext);
	cache.mcxt = NULL;
	cache.tuples = NIL;
	cache.branches = NIL;
}

/* Replace the cached branches.  After an error there are none. */
static void
read_branches(void)
{
	List	   *tuples = NIL;
	List	   *branches = NIL;
	MemoryContext old;

	forget_branches();
	cache.mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge terms", ALLOCSET_SMALL_SIZES);
	old = MemoryContextSwitchTo(cache.mcxt);
	cvg_foreach_row(rows, CVG_T_BRANCH_VALUES, InvalidOid, AccessShareLock)
	{
		tuples = lappend(tuples, heap_copytuple(rows.tuple));
		branches = lappend(branches, read_branch(&rows));
	}
	MemoryContextSwitchTo(old);
	cache.tuples = tuples;
	cache.branches = branches;
}

/* Bring the cache up to date.  The rules are made again as they are needed. */
static void
load(void)
{
	uint64		relations = cvg_relations_version();

	Assert(IsTransactionState());
	cache.relations = 0;
	cache.own = NULL;
	hash_destroy(cache.rules);
	cache.rules = NULL;
	cache.version++;
	if (!cvg_extension_exists())
		forget_branches();
	else if (!branches_are_current())
		read_branches();
	foreach_ptr(CvgBranch, branch, cache.branches)
	{
		if (strcmp(branch->name, cvg_node_name) == 0)
			cache.own = branch;
	}
	cache.relations = relations;
}

/* Make the cache valid. */
static inline void
validate(void)
{
	if (unlikely(cache.relations != cvg_relations_version()))
		load();
}

List *
cvg_branches(void)
{
	validate();
	return cache.branches;
}

const CvgBranch *
cvg_branch_find(const char *name)
{
	foreach_ptr(CvgBranch, branch, cvg_branches())
	{
		if (strcmp(branch->name, name) == 0)
			return branch;
	}
	return NULL;
}

const CvgBranch *
cvg_own_branch(void)
{
	validate();
	return cache.own;
}

void
cvg_branch_declare(const char *name, const char *owns, CvgStamp at)
{
	(void) cvg_trusted_sql("INSERT INTO converge.branch_values AS b VALUES ($1, $2::text[], $3)"
						   " ON CONFLICT (node_name) DO UPDATE SET owns = excluded.owns,"
						   "   declared_at = greatest($3, b.declared_at + 1)"
						   " WHERE ARRAY(SELECT DISTINCT unnest(b.owns) ORDER BY 1) <>"
						   "   ARRAY(SELECT DISTINCT unnest(excluded.owns) ORDER BY 1)",
						   "ssl", name, owns, at);
	CommandCounterIncrement();
}

void
cvg_order_give(const char *name, const CvgBranchOrder *order)
{
	(void) cvg_trusted_sql("UPDATE converge.branch_values SET ordered_at = $2, ids_before = $3,"
						   " ignore_commands = $4, was_full = was_full OR $5, ignore_states = $6"
						   " WHERE node_name = $1",
						   "slibbb", name, order->ordered_at, order->ids_before,
						   order->ignore_commands, order->was_full, order->ignore_states);
	CommandCounterIncrement();
}

void
cvg_order_note_followed(const char *name, CvgStamp ordered_at)
{
	(void) cvg_trusted_sql("UPDATE converge.branch_values SET followed_at = $2"
						   " WHERE node_name = $1 AND followed_at < $2", "sl", name, ordered_at);
}

/* ----------------------------------------------------------------
 *		Changes of the terms
 * ----------------------------------------------------------------
 */

void
cvg_terms_announce(void)
{
	CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_BRANCH_VALUES));
	terms_changed = true;
	cvg_arm(CVG_ON_DDL);
}

Oid
cvg_branches_clear(void)
{
	cvg_foreach_row(rows, CVG_T_BRANCH_VALUES, InvalidOid, RowExclusiveLock)
	{
		cvg_rows_delete(&rows);
		cvg_terms_announce();
	}
	CommandCounterIncrement();
	return cvg_relation_named(CVG_SCHEMA, "branch_values");
}

/* Tell the processes that serve branches of new terms.  A step at the end of a transaction. */
void
cvg_terms_at_end(CvgXactEnd end)
{
	CvgDb	   *db = terms_changed && end == CVG_COMMITTED ? cvg_db_find(MyDatabaseId) : NULL;

	CVG_ASSERT_ARMED(terms_changed);
	if (db != NULL)
		cvg_members_version_bump(db);
	terms_changed = false;
}

void
cvg_terms_refresh(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	uint64		members = db != NULL ? cvg_members_version(db) : 0;

	AcceptInvalidationMessages();
	if (members != cache.members)
		cache.relations = 0;
	cache.members = members;
}

uint64
cvg_terms_version(void)
{
	validate();
	return cache.version;
}

/* The trigger on converge.branch_values.  A branch whose values change marks the split tables. */
CVG_FUNCTION(branch_values_changed)
{
	TriggerData *trigger = (TriggerData *) fcinfo->context;
	TupleDesc	desc;

	if (!CALLED_AS_TRIGGER(fcinfo) ||
		RelationGetRelid(trigger->tg_relation) != cvg_table_oid(CVG_T_BRANCH_VALUES))
		cvg_report_not_trigger("branch_values_changed");
	cvg_terms_announce();
	desc = RelationGetDescr(trigger->tg_relation);
	if (!TRIGGER_FIRED_BY_UPDATE(trigger->tg_event) ||
		strcmp(SPI_getvalue(trigger->tg_trigtuple, desc, VALUES_NODE_NAME), cvg_node_name) != 0 ||
		strcmp(SPI_getvalue(trigger->tg_trigtuple, desc, VALUES_OWNS),
			   SPI_getvalue(trigger->tg_newtuple, desc, VALUES_OWNS)) == 0)
		return PointerGetDatum(NULL);
	foreach_oid(relid, cvg_registered_tables())
	{
		if (cvg_table_access(relid).read == CVG_REACH_OWN)
			cvg_stale_table_mark(relid);
	}
	return PointerGetDatum(NULL);
}

/* ----------------------------------------------------------------
 *		Tables
 * ----------------------------------------------------------------
 */

/* Return the fixed access of one of our replicated tables. */
static CvgReach
reach_of_our_table(CvgSlice name)
{
	for (int i = 0; i < lengthof(shared_tables); i++)
	{
		if (cvg_slice_eq(name, cvg_slice_cstring(shared_tables[i])))
			return CVG_REACH_ALL;
	}
	return CVG_REACH_NONE;
}

int
cvg_access_flags(const CvgAccess *access)
{
	return access->nulls | (access->is_label ? FLAG_LABEL : 0) |
		(access->has_reader ? FLAG_READER : 0) | (access->by_rule ? FLAG_BY_RULE : 0);
}

bool
cvg_access_take_flags(CvgAccess *access, int64 flags)
{
	access->is_label = (flags & FLAG_LABEL) != 0;
	access->nulls = access->is_label ? flags & FLAG_NULLS : CVG_NULLS_NONE;
	access->has_reader = access->is_label && (flags & FLAG_READER) != 0;
	access->by_rule = (flags & FLAG_BY_RULE) != 0;
	return cvg_access_flags(access) == flags;
}

bool
cvg_access_equal(const CvgAccess *a, const CvgAccess *b)
{
	return a->read == b->read && a->write == b->write && a->split_column == b->split_column &&
		a->deletes == b->deletes && cvg_access_flags(a) == cvg_access_flags(b);
}

bool
cvg_labels_open_more(const CvgAccess *before, const CvgAccess *after)
{
	return before->read == CVG_REACH_OWN && after->read == CVG_REACH_OWN &&
		(after->has_reader > before->has_reader ||
		 cvg_nulls_are_read(after->nulls) > cvg_nulls_are_read(before->nulls));
}

bool
cvg_access_reads_alike(const CvgAccess *a, const CvgAccess *b)
{
	return a->read == b->read && (a->read != CVG_REACH_OWN || a->is_label == b->is_label) &&
		!cvg_labels_open_more(a, b) && !cvg_labels_open_more(b, a);
}

CvgAccess
cvg_table_access(Oid rootid)
{
	CvgAccess	access = {CVG_REACH_NONE};
	const char *schema = get_namespace_name(get_rel_namespace(rootid));

	if (schema != NULL && strcmp(schema, CVG_SCHEMA) == 0)
		return (CvgAccess) {reach_of_our_table(cvg_slice_cstring(get_rel_name(rootid)))};
	cvg_foreach_row(rows, CVG_T_BRANCH_ACCESS, rootid, AccessShareLock)
	{
		access = (CvgAccess) {
			DatumGetInt16(cvg_rows_get(&rows, ACCESS_READ)),
			DatumGetInt16(cvg_rows_get(&rows, ACCESS_WRITE)),
			DatumGetInt16(cvg_rows_get(&rows, ACCESS_SPLIT_COLUMN)),
			DatumGetBool(cvg_rows_get(&rows, ACCESS_DELETES)),
			{cvg_rows_get_text(&rows, ACCESS_SET_BY),
			DatumGetInt64(cvg_rows_get(&rows, ACCESS_SET_AT))}
		};
		(void) cvg_access_take_flags(&access, DatumGetInt16(cvg_rows_get(&rows, ACCESS_FLAGS)));
	}
	if (access.set.stamp == 0 && cvg_is_migration_table(rootid))
		access.read = CVG_REACH_ALL;
	return access;
}

bool
cvg_branches_write(Oid relid)
{
	return cvg_table_access(relid).write != CVG_REACH_NONE;
}

void
cvg_table_access_store(Oid rootid, const CvgAccess *access)
{
	Assert(access->set.stamp > 0);
	if (cvg_dots_cmp(access->set, cvg_table_access(rootid).set) <= 0)
		return;
	cvg_rows_delete_all(CVG_T_BRANCH_ACCESS, rootid);
	cvg_terms_announce();
	cvg_rows_add(CVG_T_BRANCH_ACCESS,
				 (Datum[]) {ObjectIdGetDatum(rootid), Int16GetDatum(access->read),
				 Int16GetDatum(access->write), Int16GetDatum(access->split_column),
				 BoolGetDatum(access->deletes), Int64GetDatum(access->set.stamp),
				 CStringGetTextDatum(cvg_slice_string(access->set.replica)),
				 Int16GetDatum(cvg_access_flags(access))},
				 (bool[ACCESS_FLAGS]) {false}, ACCESS_FLAGS);
}

void
cvg_table_access_forget(Oid rootid)
{
	if (!cvg_rows_any(CVG_T_BRANCH_ACCESS, rootid))
		return;
	cvg_rows_delete_all(CVG_T_BRANCH_ACCESS, rootid);
	cvg_terms_announce();
}

bool
cvg_has_terms(void)
{
	return cvg_branches() != NIL ||
		(cvg_extension_exists() && cvg_rows_any(CVG_T_BRANCH_ACCESS, InvalidOid));
}

/*
 * Set the places and type of the split column in a rule.  They stay unset if the descriptor is from
 * before its values were converted, and keypos does if it is from before the column was in the key.
 */
static void
find_split_column(CvgRule *rule, Oid rootid, const CvgAccess *access, const CvgDescriptor *desc)
{
	AttrNumber	attnum = access->split_column;
	int			npast;
	int			nfound = 0;
	CvgPastColumn *past = cvg_history_columns(rootid, &npast);
	const CvgPastColumn *now = cvg_past_last(past, npast, attnum);
	const CvgPastColumn **then = palloc_array(const CvgPastColumn *, desc->ncolumns + npast);

	if (now == NULL)
		return;
	cvg_past_find(past, npast, desc, then);

	/* a forged descriptor could have the column again, under a former name */
	for (int i = 0; i < desc->ncolumns; i++)
		nfound += then[i] != NULL && then[i]->attnum == attnum;
	for (int i = 0; nfound == 1 && i < desc->ncolumns; i++)
	{
		const CvgPastColumn *column = then[i];
		CvgSplitType type = cvg_split_type(cvg_type_base(desc->columns[i].type_name));

		if (column != NULL && column->attnum == attnum && type != CVG_SPLIT_UNFIT &&
			(type == CVG_SPLIT_TEXT || !access->is_label) &&
			type == cvg_split_type(cvg_type_base(now->type_name)) &&
			cvg_past_steps(past, npast, column, then + desc->ncolumns) == 0)
		{
			rule->keypos = desc->columns[i].keypos;
			rule->column = i + 1;
			rule->type = access->is_label ? CVG_SPLIT_LABEL : type;
		}
	}
}

/* Return the rule of a descriptor, without the values of a branch. */
static CvgRule
make_rule(const CvgDescriptor *desc)
{
	CvgPastTable table;
	CvgAccess	access;
	CvgRule		rule = {CVG_REACH_NONE};

	if (cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)))
		return (CvgRule) {.read = reach_of_our_table(desc->table),
						  .withholds = cvg_slice_eq(desc->table, cvg_slice_cstring("notes"))};
	if (!cvg_history_table(desc->schema, cvg_numbered_name(desc->table, desc->number), &table))
		return rule;
	access = cvg_table_access(table.relid);
	rule = (CvgRule) {access.read, access.write, access.deletes,.since = access.set.stamp,
					  .nulls = access.nulls,.has_reader = access.has_reader};
	if (access.split_column != 0)
		find_split_column(&rule, table.relid, &access, desc);
	return rule;
}

CvgRule
cvg_branch_rule(const char *name, const CvgDescriptor *desc)
{
	const CvgBranch *branch = cvg_branch_find(name);
	uint64		version = cache.version;
	CachedRule *cached;
	CvgRule		rule = {CVG_REACH_NONE};

	if (branch == NULL)
		return rule;
	if (cache.rules == NULL)
		cache.rules = CVG_HASH_CREATE("pg_converge rules", uint64, CachedRule, cache.mcxt);
	cached = hash_search(cache.rules, &desc->hash, HASH_FIND, NULL);
	rule = cached != NULL ? cached->rule : make_rule(desc);
	if (cached == NULL && version == cache.version)
		((CachedRule *) hash_search(cache.rules, &desc->hash, HASH_ENTER, NULL))->rule = rule;
	rule.owned = branch->owned[rule.type];
	rule.since = Max(rule.since, branch->declared_at);
	return cvg_is_suspended(CVG_WRITE_TERMS) ? cvg_rule_trusting(rule) : rule;
}

/* The arguments for a label, from the row "t" of converge.branch_tables. */
#define LABEL_ARGUMENTS \
	"concat(', through => ' || quote_literal(t.through), ', nulls => ' || quote_literal(t.nulls)," \
	" ', also_read_by => ' || quote_literal(t.also_read_by))"

/* The length of the longest line of its ancestors.  Concurrent calls could make a circle. */
#define LABEL_DEPTH \
	"(WITH RECURSIVE up (relid, depth) AS (SELECT n.relid, 0 UNION" \
	"   SELECT parent::oid, depth + 1 FROM up, converge_internal.label_parents(up.relid)" \
	"   WHERE t.through IS NOT NULL AND depth < 100) SELECT max(depth) FROM up)"

char *
cvg_terms_as_calls(const char *branch)
{
	List	   *tables = NIL;
	List	   *numbers = NIL;

	foreach_oid(relid, cvg_registered_tables())
	{
		if (get_rel_name(relid) == NULL)
			continue;
		tables = lappend(tables, psprintf("%u", relid));
		numbers = lappend(numbers, psprintf("%d", cvg_history_table_number(relid)));
	}
	return cvg_trusted_text(psprintf("SELECT jsonb_object_agg(name,"
									 "   jsonb_strip_nulls(to_jsonb(c) - 'name')) FROM ("
									 " SELECT t.\"table\" || ' ' || n.number,"
									 "   coalesce(a.set_at, 0), t.write <> 'none', format("
									 "     'SELECT converge.set_branch_access(%%L, %%L, %%L, %%L,"
									 " %%s%%s)', t.\"table\", t.read, t.write, t.by,"
									 "     t.deletes::text, %s), nullif(%s, 0)"
									 " FROM unnest($1::oid[], $2::int4[]) n (relid, number)"
									 "   JOIN converge.branch_tables t ON t.\"table\" = n.relid"
									 "   LEFT JOIN converge.branch_access a USING (relid)"
									 " UNION ALL SELECT '', declared_at, true,"
									 "   format('SELECT converge.add_branch(%%L, %%L)', node_name,"
									 "     ARRAY(SELECT DISTINCT unnest(owns) COLLATE \"C\""
									 "       ORDER BY 1)), NULL"
									 " FROM converge.branch_values WHERE node_name = $3)"
									 " c (name, at, writes, call, depth)",
									 LABEL_ARGUMENTS, LABEL_DEPTH),
							"sss", cvg_array_text(tables), cvg_array_text(numbers), branch);
}
