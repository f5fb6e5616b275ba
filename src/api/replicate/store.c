/*-------------------------------------------------------------------------
 *
 * store.c
 *	  Key-value stores: store_put(), store_get(), and which nodes own a key.
 *
 * A store is a replicated table (key text PRIMARY KEY, value converge.mvreg), accessed by plain
 * statements with the caller's privileges.  The type mvreg, a multi-value *register*, merges a
 * value that is written back, so concurrent values that the writer has not seen are kept.  The
 * *context* of a put is the register as the writer has read it.  That is null for a key that it has
 * not found.  A put that is given no context replaces all that this node has.
 *
 * All nodes keep all rows.  A key's *owners* (storage/log/commit_wait.h) are the nodes that count
 * toward the consistency *level* of a put or a get, such as "quorum".  A level says how many of
 * them a commit or a read waits for.  They are chosen by a hash ring, so that all nodes compute the
 * same owners, and a new member changes those of only its part of the keys.  Their number, called
 * *copies*, is in converge.placement, an ordinary replicated table.
 *
 * A *read repair* compares the row of a key with another owner's in the background.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "common/pg_prng.h"
#include "executor/spi.h"
#include "funcapi.h"
#include "node/backend/errors.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/result_rows.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/history.h"
#include "node/catalog/versions.h"
#include "node/catalog/votes.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/read_repairs.h"
#include "replication/session/read_wait.h"
#include "schema/ddl/ddl.h"
#include "schema/replicate/replicate.h"
#include "storage/log/attach.h"
#include "storage/log/commit_wait.h"
#include "storage/log/xactlog.h"
#include "storage/value/typeform.h"
#include "types/types.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/hsearch.h"
#include "utils/inval.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/* The default of the argument "context" in store.sql, and the context that has seen nothing. */
#define CONTEXT_OMITTED	"[] seen {~stored 1}"
#define CONTEXT_EMPTY	"[] seen {}"

/*
 * The session's cache entry for a store, with its prepared statements.  After a rename we prepare
 * new statements but never free the old ones, because one of them may be running the trigger that
 * called us.
 */
typedef struct Store
{
	Oid			relid;			/* hash key */
	uint64		checked;		/* value of "invalidations" when last checked */
	char	   *name;			/* as used in the statements; NULL: none yet */
	int			copies;			/* from converge.placement; 0: all nodes own all keys */
	Oid			type;			/* of the value column */
	SPIPlanPtr	put;
	SPIPlanPtr	get;
} Store;

static HTAB *stores = NULL;
static uint64 invalidations = 1;	/* counts them, for Store.checked */

/* Make all cached stores be checked again.  This is the relcache callback. */
static void
relation_changed(Datum arg, Oid relid)
{
	invalidations++;
}

/* Make all cached stores be checked again.  This is the syscache callback for pg_namespace. */
static void
schema_changed(Datum arg, int cacheid, uint32 hashvalue)
{
	invalidations++;
}

/* Check that the table is a store, and return the type of its values. */
static Oid
check_store(Oid relid)
{
	AttrNumber	key = get_attnum(relid, "key");
	AttrNumber	value = get_attnum(relid, "value");
	Oid			type = value > 0 ? get_atttype(relid, value) : InvalidOid;

	if (get_rel_name(relid) == NULL)
		cvg_report_no_relation(relid);
	if (key <= 0 || get_atttype(relid, key) != TEXTOID || !OidIsValid(type) ||
		!cvg_slice_eq(cvg_type_name(type), cvg_slice_cstring("converge.mvreg")))
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("table \"%s\" is not a store", get_rel_name(relid)),
				 errhint("Create it with CREATE TABLE ... (key text PRIMARY KEY, "
						 "value converge.mvreg), and replicate it.")));
	return type;
}

/* Prepare a statement, and keep its plan for the rest of the session. */
static SPIPlanPtr
prepare_and_keep(const char *query, int nargs, Oid *types)
{
	SPIPlanPtr	plan = SPI_prepare(query, nargs, types);

	if (plan == NULL || SPI_keepplan(plan) != 0)
		elog(ERROR, "could not prepare \"%s\"", query);
	return plan;
}

/*
 * Return the cache entry of a store, which is created or brought up to date if needed.  ERROR if
 * the table is not a store.  SPI must be connected.
 */
static Store *
get_store(Oid relid)
{
	Oid			types[] = {TEXTOID, JSONBOID, InvalidOid};
	uint64		now = invalidations;
	Store	   *store;
	bool		found;
	char	   *name;

	if (stores == NULL)
	{
		stores = CVG_HASH_CREATE("pg_converge stores", Oid, Store, TopMemoryContext);
		cvg_watch_relcache(relation_changed);
		CacheRegisterSyscacheCallback(NAMESPACEOID, schema_changed, (Datum) 0);
	}
	store = hash_search(stores, &relid, HASH_ENTER, &found);
	if (!found)
		*store = (Store) {relid};
	if (store->checked == now)
		return store;
	types[2] = check_store(relid);
	name = cvg_qualified_name(relid);
	if (store->name == NULL || store->type != types[2] || strcmp(store->name, name) != 0)
	{
		store->name = NULL;		/* in case an error interrupts us */

		/* $1 is the key, $2 the value, and $3 the context, which defaults to the stored register */
		store->put = prepare_and_keep(psprintf("INSERT INTO %1$s AS s (key, value) "
											   "VALUES ($1, converge.set(COALESCE($3, "
											   "(SELECT o.value FROM %1$s o "
											   "WHERE o.key OPERATOR(pg_catalog.=) $1), "
											   "converge.mvreg()), $2)) "
											   "ON CONFLICT (key) DO UPDATE "
											   "SET value = converge.merge(s.value, "
											   "excluded.value) RETURNING value", name), 3, types);
		store->get = prepare_and_keep(psprintf("SELECT s.value FROM %s s "
											   "WHERE s.key OPERATOR(pg_catalog.=) $1",
											   name),
									  1, types);
		store->type = types[2];
		store->name = MemoryContextStrdup(TopMemoryContext, name);
	}
	store->copies = cvg_placement_copies(cvg_placement_name(relid));

	store->checked = now;
	return store;
}

/* ----------------------------------------------------------------
 *		Levels
 * ----------------------------------------------------------------
 */

/* Return the consistency level that argument number "arg" names, or session_level if it is null. */
static CvgLevel
get_level(FunctionCallInfo fcinfo, int arg, int session_level)
{
	char	   *name;

	if (PG_ARGISNULL(arg))
		return session_level;
	name = text_to_cstring(PG_GETARG_TEXT_PP(arg));
	for (int i = 0; i < CVG_NUM_LEVELS; i++)
	{
		if (pg_strcasecmp(name, cvg_level_name(i)) == 0)
			return i;
	}
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("invalid consistency level: \"%s\"", name),
			 errhint("The valid levels are those of converge.write_consistency.")));
}

/*
 * Fill *owners with the nodes that own a key; "copies" is 0 if all nodes own all keys.  ERROR if
 * they are too few for the level.
 */
static void
find_owners(CvgDb *db, CvgSlice key, int copies, CvgLevel level, CvgOwners *owners)
{
	cvg_owners(db, key, copies > 0 ? copies : CVG_MAX_MEMBERS + 1, owners);
	if (!cvg_level_possible(level, owners->n))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("not enough nodes for consistency level \"%s\"",
						cvg_level_name(level)),
				 errdetail_plural("The key is owned by %d node.", "The key is owned by %d nodes.",
								  owners->n, owners->n)));
}

/* ----------------------------------------------------------------
 *		Put and get
 * ----------------------------------------------------------------
 */

/*
 * Run a statement of a store, and return the register that it yields, allocated in the context of
 * SPI's caller; 0 if there is none.
 */
static Datum
execute(SPIPlanPtr plan, Datum *args, const char *nulls)
{
	bool		isnull = true;
	Datum		value = (Datum) 0;

	if (SPI_execute_plan(plan, args, nulls, false, 0) < 0)
		elog(ERROR, "could not execute a statement of a store");
	if (SPI_processed > 0)
		value = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, 1, &isnull);
	return isnull ? (Datum) 0 :
					SPI_datumTransfer(PointerGetDatum(PG_DETOAST_DATUM(value)), false, -1);
}

/* Return the register with this text, which *cached keeps for the rest of the session. */
static Datum
constant_register(const Store *store, const char *text, Datum *cached)
{
	if (*cached == (Datum) 0)
	{
		Oid			input;
		Oid			param;
		Datum		value;
		MemoryContext caller;

		getTypeInputInfo(store->type, &input, &param);
		value = OidInputFunctionCall(input, pstrdup(text), param, -1);
		caller = MemoryContextSwitchTo(TopMemoryContext);
		*cached = datumCopy(value, false, -1);
		MemoryContextSwitchTo(caller);
	}
	return *cached;
}

/* Return the context of a put as its statement takes it, which is null for the stored register. */
static NullableDatum
context_of_put(const Store *store, NullableDatum given)
{
	static Datum omitted;
	static Datum empty;

	/* the floor's function has null as its default */
	if (given.isnull && cvg_installed(CVG_CAP_NULL_CONTEXT))
		return (NullableDatum) {constant_register(store, CONTEXT_EMPTY, &empty)};
	given.isnull = given.isnull ||
		datum_image_eq(given.value, constant_register(store, CONTEXT_OMITTED, &omitted), false, -1);
	return given;
}

/*
 * converge.store_put(store, key, value, context, level): write a value, and return the key's new
 * register.  The commit will wait until the level is reached among the key's owners.
 */
CVG_FUNCTION(store_put)
{
	CvgLevel	level = get_level(fcinfo, 4, cvg_write_level);
	CvgDb	   *db = cvg_db();
	int64		changes = cvg_xactlog_changes();
	NullableDatum context;
	Store	   *store;
	Datum		value;
	CvgOwners	owners = {0};

	cvg_check_argument(fcinfo, 0, "store");
	cvg_check_argument(fcinfo, 1, "key");
	SPI_connect();
	store = get_store(PG_GETARG_OID(0));
	context = context_of_put(store, fcinfo->args[3]);
	value = execute(store->put, (Datum[]) {PG_GETARG_DATUM(1), PG_GETARG_DATUM(2), context.value},
					(char[]) {' ', PG_ARGISNULL(2) ? 'n' : ' ', context.isnull ? 'n' : ' '});
	SPI_finish();

	/* if all nodes are owners, this one is too */
	if (level == CVG_LEVEL_ONE && store->copies == 0)
		level = CVG_LEVEL_ANY;
	if (level != CVG_LEVEL_ANY)
		find_owners(db, PG_GETARG_CVG_SLICE(1), store->copies, level, &owners);

	/* have the commit wait for this level, for the row changes between these two counts */
	cvg_reach_put(db, level, &owners, changes, cvg_xactlog_changes());
	fcinfo->isnull = value == (Datum) 0;
	return value;
}

/*
 * Ask for the row of a key to be compared, in the background, with a randomly chosen other owner.
 * Does nothing if there is no other owner.
 */
static void
queue_read_repair(CvgDb *db, Oid relid, Datum key, const CvgOwners *owners)
{
	int			others[CVG_MAX_MEMBERS + 1];
	int			n = 0;
	CvgMemberSlot peer;
	Relation	rel;
	CvgRel	   *info;
	CvgBuf		bytes = cvg_new_buf();

	for (int i = 0; i < owners->n; i++)
	{
		if (owners->members[i] != CVG_SELF)
			others[n++] = owners->members[i];
	}
	if (n == 0)
		return;
	cvg_member_get_at(db, others[pg_prng_uint32(&pg_global_prng_state) % n], &peer);
	rel = table_open(relid, AccessShareLock);
	info = cvg_rel(rel);
	if (info != NULL && info->desc->nkeys == 1)
	{
		cvg_codec_put(&info->columns[info->desc->keycols[0]].codec, key, false, &bytes);
		cvg_read_repair_ask(db, relid, peer.node_name, cvg_buf_slice(&bytes));
	}
	table_close(rel, AccessShareLock);
}

/* Is the level "one", and this node an owner, so that it need not ask another node? */
static bool
answers_alone(CvgLevel level, const CvgOwners *owners)
{
	for (int i = 0; i < owners->n && level == CVG_LEVEL_ONE; i++)
	{
		if (owners->members[i] == CVG_SELF)
			return true;
	}
	return false;
}

/*
 * converge.store_get(store, key, level): return the register of a key, or null.  If the level needs
 * other owners, first wait until this node has their changes.  With the probability
 * converge.read_repair_chance, also queue a read repair.
 */
CVG_FUNCTION(store_get)
{
	CvgLevel	level = get_level(fcinfo, 2, cvg_read_level);
	CvgDb	   *db = cvg_db();
	CvgOwners	owners;
	CvgWants	wants = {.max_staleness_ms = -1,.owners = &owners};
	bool		compares = pg_prng_double(&pg_global_prng_state) < cvg_read_repair_chance;
	bool		alone;
	Store	   *store;
	Datum		key;
	Datum		value;

	cvg_check_argument(fcinfo, 0, "store");
	cvg_check_argument(fcinfo, 1, "key");
	key = PG_GETARG_DATUM(1);
	SPI_connect();
	store = get_store(PG_GETARG_OID(0));
	value = execute(store->get, &key, NULL);

	/* this turns the level "adaptive" into "quorum" or "one" */
	wants.level = cvg_level_now(db, level, false);

	/* if all nodes are owners, this one is too */
	alone = wants.level == CVG_LEVEL_ANY || (wants.level == CVG_LEVEL_ONE && store->copies == 0);
	if (!alone || compares)
		find_owners(db, PG_GETARG_CVG_SLICE(1), store->copies, wants.level, &owners);
	if (!alone && !answers_alone(wants.level, &owners) &&
		!(store->copies == 0 && cvg_transaction_has_waited(level)))
	{
		cvg_level_await(db, level, &wants,
						IsolationUsesXactSnapshot() ? GetActiveSnapshot() : InvalidSnapshot);
		value = execute(store->get, &key, NULL);
	}
	SPI_finish();
	if (compares)
		queue_read_repair(db, PG_GETARG_OID(0), key, &owners);
	fcinfo->isnull = value == (Datum) 0;
	return value;
}

/* ----------------------------------------------------------------
 *		Copies
 * ----------------------------------------------------------------
 */

/* Return the argument "copies", the second of the SQL function; ERROR unless it is positive. */
static int
get_copies(FunctionCallInfo fcinfo)
{
	if (PG_GETARG_INT32(1) < 1)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("parameter \"copies\" must be at least 1")));
	return PG_GETARG_INT32(1);
}

/* converge.owners(key, copies): list the nodes that own a key, in order of preference. */
CVG_FUNCTION(owners)
{
	int			copies = get_copies(fcinfo);
	const CvgRing *ring;
	int			nodes[CVG_MAX_MEMBERS + 1];
	int			n;

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	ring = cvg_ring(cvg_db());
	n = cvg_ring_owners(ring, PG_GETARG_CVG_SLICE(0), copies, nodes);
	for (int i = 0; i < n; i++)
		cvg_put_row(fcinfo, cvg_col(cvg_varlena_copy(ring->nodes[nodes[i]].name)));
	return (Datum) 0;
}

/*
 * converge.stat_get_ring(): list the nodes of the hash ring, each with the fraction of keys that it
 * owns first.
 */
CVG_FUNCTION(stat_get_ring)
{
	const CvgRing *ring;

	InitMaterializedSRF(fcinfo, 0);
	ring = cvg_ring(cvg_db());
	for (int i = 0; i < ring->nnodes; i++)
		cvg_put_row(fcinfo,
					cvg_col(cvg_varlena_copy(ring->nodes[i].name)),
					cvg_col_text(cvg_slice_string(ring->nodes[i].datacenter)),
					cvg_col_text(cvg_slice_string(ring->nodes[i].rack)),
					cvg_col(Float8GetDatum(cvg_ring_share(ring, i))),
					cvg_col(Int32GetDatum(CVG_RING_POINTS)));
	return (Datum) 0;
}

/* converge.set_copies(store, copies): set the number of owners of each key, on all nodes. */
CVG_FUNCTION(set_copies)
{
	Oid			relid = PG_GETARG_OID(0);
	int			copies;

	(void) check_store(relid);
	cvg_check_owner(relid);
	copies = get_copies(fcinfo);
	cvg_placement_set(cvg_placement_name(relid), copies);
	PG_RETURN_VOID();
}
