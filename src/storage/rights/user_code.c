/*-------------------------------------------------------------------------
 *
 * user_code.c
 *	  Finding out which tables, types and expressions run users' code.
 *
 * Changing settings takes about as long as applying a row, and most tables have nothing that would
 * notice.  We find that out from the catalogs, because opening the partitions would lock them, and
 * the relcache would simplify the expressions, which runs them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "catalog/pg_attrdef.h"
#include "catalog/pg_constraint.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_partitioned_table.h"
#include "catalog/pg_statistic_ext.h"
#include "catalog/pg_trigger.h"
#include "catalog/pg_type.h"
#include "commands/trigger.h"
#include "node/backend/relcache_watch.h"
#include "node/catalog/meta.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "storage/rights/user_code.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* A catalog column with expressions that belong to a table or domain. */
typedef struct CatalogColumn
{
	Oid			catalog;
	Oid			index;			/* on the column "object" */
	AttrNumber	object;			/* the column with the OID of the table or domain */
	AttrNumber	expression;		/* the column with the expression */
} CatalogColumn;

static const CatalogColumn table_sources[] = {
	{ConstraintRelationId, ConstraintRelidTypidNameIndexId, Anum_pg_constraint_conrelid,
	Anum_pg_constraint_conbin},
	{IndexRelationId, IndexIndrelidIndexId, Anum_pg_index_indrelid, Anum_pg_index_indexprs},
	{IndexRelationId, IndexIndrelidIndexId, Anum_pg_index_indrelid, Anum_pg_index_indpred},
	{AttrDefaultRelationId, AttrDefaultIndexId, Anum_pg_attrdef_adrelid, Anum_pg_attrdef_adbin},
	{TriggerRelationId, TriggerRelidNameIndexId, Anum_pg_trigger_tgrelid, Anum_pg_trigger_tgqual},
	{StatisticExtRelationId, StatisticExtRelidIndexId, Anum_pg_statistic_ext_stxrelid,
	Anum_pg_statistic_ext_stxexprs},
	{PartitionedRelationId, PartitionedRelidIndexId, Anum_pg_partitioned_table_partrelid,
	Anum_pg_partitioned_table_partexprs}
};

static const CatalogColumn domain_source = {
	ConstraintRelationId, ConstraintTypidIndexId, Anum_pg_constraint_contypid,
	Anum_pg_constraint_conbin
};

/* What an object can run, from harmless to worst. */
typedef enum Code
{
	CODE_NONE,
	CODE_BUILT_IN,				/* it depends on settings or the time */
	CODE_ANY					/* it may also read tables */
} Code;

/* The cached answer for a table and its partitions. */
typedef struct TableEntry
{
	Oid			relid;
	uint64		version;		/* valid while this is tables_version */
	Oid			parent;			/* the table whose answer includes this one, if any */
	Oid			row_type;
	Code		code;			/* apart from the types of its columns */
} TableEntry;

/* The cached answers for a type. */
typedef struct TypeEntry
{
	Oid			type;
	uint64		version;		/* valid while this is types_version */
	Code		code;
	bool		not_valid;		/* it is a domain with a NOT VALID constraint */
} TypeEntry;

static HTAB *tables = NULL;
static HTAB *types = NULL;
static uint64 tables_version = 1;
static uint64 types_version = 1;

/* ----------------------------------------------------------------
 *		Expressions
 * ----------------------------------------------------------------
 */

/*
 * Is a function neither built in nor ours?  Sets the Oid at "schema" to its schema, unless it is
 * built in.  A callback for check_functions_in_node().
 */
static bool
is_user_function(Oid function, void *schema)
{
	if (function < FirstNormalObjectId)
		return false;
	*(Oid *) schema = get_func_namespace(function);
	return !cvg_is_own_schema(*(Oid *) schema);
}

/*
 * Does an expression call a user's function, or check a domain?  A tree walker; "schema" is passed
 * to is_user_function().
 */
static bool
calls_user_function(Node *node, void *schema)
{
	if (node == NULL)
		return false;
	return IsA(node, CoerceToDomain) || check_functions_in_node(node, is_user_function, schema) ||
		expression_tree_walker(node, calls_user_function, schema);
}

/* Is a function one that the server would not run in parallel?  For check_functions_in_node(). */
static bool
is_parallel_hazard(Oid function, void *arg)
{
	return function < FirstNormalObjectId && func_parallel(function) != PROPARALLEL_SAFE;
}

/* Does an expression call a built-in function such as query_to_xml()?  A tree walker. */
static bool
calls_parallel_hazard(Node *node, void *arg)
{
	return node != NULL && (check_functions_in_node(node, is_parallel_hazard, arg) ||
							expression_tree_walker(node, calls_parallel_hazard, arg));
}

/* Return what evaluating an expression can run. */
static Code
code_of_expression(Node *expr)
{
	Oid			schema;

	if (calls_user_function(expr, &schema))
		return CODE_ANY;
	if (!contain_mutable_functions(expr))
		return CODE_NONE;
	return calls_parallel_hazard(expr, NULL) ? CODE_ANY : CODE_BUILT_IN;
}

bool
cvg_expression_runs_code(Node *expr)
{
	return code_of_expression(expr) != CODE_NONE;
}

/*
 * Switch to the user's search path if an expression calls a user's function.  Returns a GUC nest
 * level for cvg_codec_leave().
 */
static int
enter_expression(Expr *expr)
{
	Oid			schema = InvalidOid;
	int			nestlevel = 0;

	if (calls_user_function((Node *) expr, &schema))
	{
		Assert(InSecurityRestrictedOperation());	/* see cvg_as_owner() */
		cvg_pin_user_path(&nestlevel, schema);
	}
	return nestlevel;
}

Expr *
cvg_plan_expression(Expr *expr)
{
	int			nestlevel = enter_expression(expr);

	expr = expression_planner(expr);
	cvg_codec_leave(nestlevel);
	return expr;
}

Datum
cvg_run_expression(ExprState *state, ExprContext *econtext, bool *isnull)
{
	int			nestlevel = enter_expression(state->expr);
	Datum		result = ExecEvalExpr(state, econtext, isnull);

	cvg_codec_leave(nestlevel);
	return result;
}

/* ----------------------------------------------------------------
 *		Catalogs
 * ----------------------------------------------------------------
 */

/* Return the worse of two kinds of code. */
static Code
worse(Code a, Code b)
{
	return Max(a, b);
}

/* A test of one catalog row, for worst_row(). */
typedef Code (*RowTest) (const CatalogColumn *source, HeapTuple tuple, TupleDesc desc);

/* Return what the expression or trigger of a catalog row runs for a replicated change. */
static Code
code_of_row(const CatalogColumn *source, HeapTuple tuple, TupleDesc desc)
{
	bool		isnull;
	Datum		tree = heap_getattr(tuple, source->expression, desc, &isnull);

	if (source->catalog == TriggerRelationId)
	{
		Form_pg_trigger trigger = (Form_pg_trigger) GETSTRUCT(tuple);
		Oid			schema;

		if (trigger->tgenabled != TRIGGER_FIRES_ALWAYS &&
			trigger->tgenabled != TRIGGER_FIRES_ON_REPLICA)
			return CODE_NONE;
		if (is_user_function(trigger->tgfoid, &schema))
			return CODE_ANY;
	}
	else if (source->catalog == AttrDefaultRelationId)
	{
		Form_pg_attrdef def = (Form_pg_attrdef) GETSTRUCT(tuple);
		HeapTuple	column = SearchSysCacheCopyAttNum(def->adrelid, def->adnum);

		/* replicated rows arrive with their defaults, so only generated columns count */
		if (!HeapTupleIsValid(column) || !((Form_pg_attribute) GETSTRUCT(column))->attgenerated)
			return CODE_NONE;
	}
	return isnull ? CODE_NONE : code_of_expression(stringToNode(TextDatumGetCString(tree)));
}

/* Return CODE_ANY if this row of pg_constraint is a NOT VALID constraint. */
static Code
row_is_not_valid(const CatalogColumn *source, HeapTuple tuple, TupleDesc desc)
{
	return ((Form_pg_constraint) GETSTRUCT(tuple))->convalidated ? CODE_NONE : CODE_ANY;
}

/* Return the worst result of a test for the catalog's rows of a table or domain. */
static Code
worst_row(const CatalogColumn *source, Oid object, RowTest test)
{
	Relation	rel = table_open(source->catalog, AccessShareLock);
	Code		found = CODE_NONE;
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&key, source->object, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(object));
	scan = systable_beginscan(rel, source->index, true, NULL, 1, &key);
	while (found != CODE_ANY && HeapTupleIsValid(tuple = systable_getnext(scan)))
		found = worse(found, test(source, tuple, RelationGetDescr(rel)));
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return found;
}

/* ----------------------------------------------------------------
 *		The caches
 * ----------------------------------------------------------------
 */

/*
 * Invalidate the answers for a relation, for the tables above it, and for all types.  A relcache
 * callback.
 */
static void
relation_changed(Datum arg, Oid relid)
{
	TableEntry *entry;

	types_version++;			/* it may be a composite type */
	if (!OidIsValid(relid))
		tables_version++;
	while ((entry = hash_search(tables, &relid, HASH_FIND, NULL)) != NULL && entry->version != 0)
	{
		entry->version = 0;
		relid = entry->parent;
	}
}

/* Invalidate the answers for all types, since a domain may have changed.  A syscache callback. */
static void
constraint_changed(Datum arg, int cache, uint32 hash)
{
	types_version++;
}

/* Create the two caches and register their callbacks, on first use. */
static void
make_caches(void)
{
	if (likely(types != NULL))
		return;
	tables = hash_create("pg_converge code of tables", 64,
						 &(HASHCTL) {.keysize = sizeof(Oid),.entrysize = sizeof(TableEntry)},
						 HASH_ELEM | HASH_BLOBS);
	types = hash_create("pg_converge code of types", 64,
						&(HASHCTL) {.keysize = sizeof(Oid),.entrysize = sizeof(TypeEntry)},
						HASH_ELEM | HASH_BLOBS);
	cvg_watch_relcache(relation_changed);
	CacheRegisterSyscacheCallback(CONSTROID, constraint_changed, (Datum) 0);
}

/* Return the OIDs of the types that a type consists of, some of which may be InvalidOid. */
static List *
inner_types(Form_pg_type type)
{
	List	   *inner = list_make4_oid(type->typbasetype, type->typelem,
									   get_range_subtype(type->oid),
									   get_multirange_range(type->oid));

	for (AttrNumber attnum = 1;
		 SearchSysCacheExists2(ATTNUM, ObjectIdGetDatum(type->typrelid), Int16GetDatum(attnum));
		 attnum++)
		inner = lappend_oid(inner, get_atttype(type->typrelid, attnum));
	return inner;
}

/* Return the answers for a type, from the cache or else from the catalogs. */
static TypeEntry
look_at_type(Oid oid)
{
	TypeEntry	result = {oid, types_version};
	TypeEntry  *entry;
	HeapTuple	tuple;
	Form_pg_type type;

	if (oid < FirstNormalObjectId)
		return result;
	make_caches();
	entry = hash_search(types, &oid, HASH_FIND, NULL);
	if (entry != NULL && entry->version == types_version)
		return *entry;
	check_stack_depth();
	tuple = SearchSysCacheCopy1(TYPEOID, ObjectIdGetDatum(oid));
	if (!HeapTupleIsValid(tuple))
		return result;
	type = (Form_pg_type) GETSTRUCT(tuple);
	if (type->typtype == TYPTYPE_DOMAIN)
	{
		result.code = worst_row(&domain_source, oid, code_of_row);
		result.not_valid = worst_row(&domain_source, oid, row_is_not_valid) != CODE_NONE ||
			look_at_type(type->typbasetype).not_valid;
	}
	foreach_oid(inner, inner_types(type))
		result.code = worse(result.code, look_at_type(inner).code);
	*(TypeEntry *) hash_search(types, &oid, HASH_ENTER, NULL) = result;
	return result;
}

/*
 * Return the valid cache entry of a table, computing it and those of its partitions if necessary.
 * "parent" is the table on whose behalf we ask, or InvalidOid.
 */
static TableEntry *
look_at_table(Oid relid, Oid parent)
{
	Code		code = CODE_NONE;
	bool		found;
	TableEntry *entry;

	make_caches();
	entry = hash_search(tables, &relid, HASH_ENTER, &found);
	if (!found || OidIsValid(parent))
		entry->parent = parent;
	if (found && entry->version == tables_version)
		return entry;

	/* valid from now on, so that no invalidation is missed; an error leaves the safe answer */
	*entry = (TableEntry) {relid, tables_version, entry->parent,.code = CODE_ANY};
	check_stack_depth();
	entry->row_type = get_rel_type_id(relid);
	for (int i = 0; i < lengthof(table_sources) && code != CODE_ANY; i++)
		code = worse(code, worst_row(&table_sources[i], relid, code_of_row));
	foreach_oid(child, find_inheritance_children(relid, NoLock))
		code = code == CODE_ANY ? code : worse(code, look_at_table(child, relid)->code);
	entry->code = code;
	return entry;
}

bool
cvg_type_runs_code(Oid type)
{
	return look_at_type(type).code != CODE_NONE;
}

bool
cvg_domain_may_be_violated(Oid type)
{
	TypeEntry	entry = look_at_type(type);

	return entry.not_valid || entry.code != CODE_NONE;
}

/* Return what writing a row of a table can run. */
static Code
code_of_table(Oid relid)
{
	TableEntry	entry = *look_at_table(relid, InvalidOid);

	return entry.code == CODE_ANY ? CODE_ANY : worse(entry.code, look_at_type(entry.row_type).code);
}

bool
cvg_table_runs_code(Oid relid)
{
	return code_of_table(relid) != CODE_NONE;
}

bool
cvg_table_may_read_rows(Oid relid)
{
	return code_of_table(relid) == CODE_ANY;
}

/*
 * SQL function: return the search path for code of a table's owner, or NULL if there is no such
 * table.
 */
CVG_FUNCTION(owner_search_path)
{
	HeapTuple	tuple = SearchSysCacheCopy1(RELOID, PG_GETARG_DATUM(0));
	Form_pg_class table;

	if (!HeapTupleIsValid(tuple))
		PG_RETURN_NULL();
	table = (Form_pg_class) GETSTRUCT(tuple);
	PG_RETURN_TEXT_P(cstring_to_text(cvg_user_path(table->relowner, table->relnamespace)));
}
