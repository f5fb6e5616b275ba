/*-------------------------------------------------------------------------
 *
 * table.c
 *	  converge.replicate(), unreplicate().
 *
 * replicate() holds AccessExclusiveLock on the table and its partitions from
 * before the first check to the end of the transaction: the state column is
 * added with a rewrite that stamps every row, the rows are logged as
 * inserts, and no write may come between that and the triggers.  DDL on the
 * table runs as the caller, who owns it; our own tables are written directly.
 *
 * A table that already has a state column comes from a dump of a replicated
 * one.  Its states name writes of the node that was dumped and are kept, so
 * that the same rows on that node and here are the same; rows without one are
 * stamped.  The clock moves past them; but states from further in the future
 * than converge.max_clock_skew are refused, since the owner of a table could
 * otherwise use up the clock of all nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/relation.h"
#include "access/table.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "api/adopt.h"
#include "api/advice.h"
#include "api/replicate/copies.h"
#include "api/replicate/groups.h"
#include "api/replicate/numbers.h"
#include "api/replicate/other_key.h"
#include "api/replicate/place.h"
#include "api/replicate/registry.h"
#include "api/replicate/subscription.h"
#include "api/replicate/table.h"
#include "api/replicate/table_past.h"
#include "api/run.h"
#include "api/table_check.h"
#include "capture/capture.h"
#include "catalog/keyindex.h"
#include "catalog/meta.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_type.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "catalog/table_history.h"
#include "commands/defrem.h"
#include "commands/trigger.h"
#include "errors.h"
#include "funcapi.h"
#include "log/attach.h"
#include "merge/strategies.h"
#include "past/commands.h"
#include "past/history.h"
#include "past/notes.h"
#include "shmem.h"
#include "table/relcache.h"
#include "table/restamp.h"
#include "table/states.h"
#include "types/types.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* Default of the state column while replicate() adds it. */
CVG_FUNCTION(initial_state)
{
	CvgBuf		buf;

	if (!cvg_running_command)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("converge.initial_state() is for the use of converge.replicate()")));
	cvg_varlena_begin(&buf);
	cvg_put_first_state(&buf);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

/* Let the clock pass a state that a row came with. */
static void
accept_state(CvgDb *db, Relation rel, Datum value, CvgStamp limit)
{
	struct varlena *state = PG_DETOAST_DATUM_PACKED(value);
	CvgStamp	stamp = cvg_rowstate_last_dot(cvg_varlena_slice(state)).stamp;

	if (stamp > limit)
		ereport(ERROR,
				(errcode(ERRCODE_DATETIME_VALUE_OUT_OF_RANGE),
				 errmsg("table \"%s\" has row states from the future",
						RelationGetRelationName(rel)),
				 get_attnum(RelationGetRelid(rel), CVG_STATE_COLUMN) != InvalidAttrNumber ?
				 errhint("Drop its column \"%s\", or set the clock of this server right.", CVG_STATE_COLUMN) :
				 errhint("Call converge.unreplicate() to forget them, or set the clock of this server right.")));
	cvg_stamp_observe(db, stamp);
	if ((Pointer) state != DatumGetPointer(value))
		pfree(state);
}

/*
 * Take over the rows of one relation that has a state column already: the
 * clock passes the states that are there, rows without one are stamped; not yet in a
 * command of another node (capture/left_over.c).
 */
static void
accept_rows(Relation rel)
{
	CvgDb	   *db = cvg_db();
	AttrNumber	attnum = get_attnum(RelationGetRelid(rel), CVG_STATE_COLUMN);
	CvgStamp	limit = cvg_latest_stamp();
	CvgRestamp *restamp = cvg_restamp_begin(rel, attnum, false);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	TableScanDesc scan = cvg_table_beginscan(rel, snapshot);

	while (table_scan_getnextslot(scan, ForwardScanDirection, slot))
	{
		bool		isnull;
		Datum		value = slot_getattr(slot, attnum, &isnull);
		CvgBuf		fresh;

		CHECK_FOR_INTERRUPTS();
		if (!isnull)
		{
			accept_state(db, rel, value, limit);
			continue;
		}
		if (cvg_command_is_foreign())
			continue;
		cvg_buf_init(&fresh);
		cvg_put_first_state(&fresh);
		cvg_restamp_row(restamp, slot, cvg_buf_slice(&fresh), NULL);
		cvg_buf_free(&fresh);
	}
	table_endscan(scan);
	ExecDropSingleTupleTableSlot(slot);
	UnregisterSnapshot(snapshot);
	cvg_restamp_end(restamp);
}

/* Accepting row states that are kept outside the table.  Rows without an entry share one state. */
typedef struct Accepting
{
	Relation	rel;
	CvgStamp	limit;
} Accepting;

static void
accept_entry(Datum state, void *arg)
{
	const Accepting *accepting = arg;

	accept_state(cvg_db(), accepting->rel, state, accepting->limit);
}

/* Accept the row states of a table and its partitions. */
static void
accept_tree(List *tree)
{
	ListCell   *lc;

	foreach(lc, tree)
	{
		Relation	rel = table_open(lfirst_oid(lc), NoLock);

		if (cvg_states_outside(lfirst_oid(lc), NULL))
			cvg_states_each(lfirst_oid(lc), accept_entry, &(Accepting) {rel, cvg_latest_stamp()});
		else if (rel->rd_rel->relkind == RELKIND_RELATION)
			accept_rows(rel);
		table_close(rel, NoLock);
	}
	CommandCounterIncrement();
}

void
cvg_add_state_column(Oid relid, bool filled)
{
	char	   *name = cvg_qualified_name(relid);

	if (get_attnum(relid, CVG_STATE_COLUMN) == InvalidAttrNumber)
		cvg_run_command("ALTER TABLE %s ADD COLUMN %s converge.row_state%s", name, CVG_STATE_COLUMN,
						filled ? " DEFAULT converge.initial_state()" : "");

	/* values are nearly unique and never searched for */
	cvg_run_command("ALTER TABLE %s ALTER COLUMN %s DROP DEFAULT, ALTER COLUMN %s SET STORAGE MAIN, "
					"ALTER COLUMN %s SET STATISTICS 0", name, CVG_STATE_COLUMN, CVG_STATE_COLUMN,
					CVG_STATE_COLUMN);
}

/* Each row gets a state, or keeps the one that it has. */
static void
give_states(Oid relid, List *tree, CvgStatePlace place)
{
	CvgStatePlace is;

	if (cvg_has_states(relid, &is))
	{
		accept_tree(tree);
		place = is;
	}
	if (place == CVG_STATES_OUTSIDE)
		cvg_keep_outside(tree);
	else
		cvg_add_state_column(relid, !cvg_command_is_foreign());
}

/* The index by which apply finds the rows of a table without a key.  One from a dump has it. */
static Oid
ensure_birth_index(Oid relid)
{
	Datum		expression = Int16GetDatum(0);
	Oid			schema = get_rel_namespace(relid);
	Oid			index = cvg_key_index_now(relid, InvalidOid, construct_array(&expression, 1, INT2OID, sizeof(int16),
																			 true, TYPALIGN_SHORT));
	char	   *name;

	if (OidIsValid(index))
		return index;
	name = ChooseRelationName(get_rel_name(relid), "_converge_birth", "idx", schema, false);
	cvg_run_command("CREATE INDEX %s ON %s (converge.birth(%s))", quote_identifier(name),
					cvg_qualified_name(relid), CVG_STATE_COLUMN);
	return get_relname_relid(name, schema);
}

/* Row triggers of a partitioned table are cloned by the server, this is not. */
static void
create_truncate_trigger(Oid relid)
{
	cvg_run_command("CREATE OR REPLACE TRIGGER \"%s\" BEFORE TRUNCATE ON %s "
					"FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate()",
					CVG_TRIGGER_TRUNCATE, cvg_qualified_name(relid));
}

static void
create_row_triggers(Oid relid)
{
	char	   *name = cvg_qualified_name(relid);

	cvg_run_command("CREATE OR REPLACE TRIGGER \"%s\" BEFORE INSERT OR UPDATE OR DELETE ON %s "
					"FOR EACH ROW EXECUTE FUNCTION converge.stamp()",
					CVG_TRIGGER_STAMP, name);
	cvg_run_command("CREATE OR REPLACE TRIGGER \"%s\" AFTER INSERT OR UPDATE OR DELETE ON %s "
					"FOR EACH ROW EXECUTE FUNCTION converge.capture()",
					CVG_TRIGGER_CAPTURE, name);
}

static void
drop_trigger(Oid relid, const char *trigger)
{
	if (OidIsValid(get_trigger_oid(relid, trigger, true)))
		cvg_run_command("DROP TRIGGER \"%s\" ON %s", trigger, cvg_qualified_name(relid));
}

/* See capture/left_over.c. */
static void
capture_left_over(Oid relid)
{
	CvgBuf		state;

	cvg_buf_init(&state);
	cvg_put_first_state(&state);
	cvg_capture_left_over(relid, cvg_buf_slice(&state));
}

/* Log the rows of a table or of its leaf partitions. */
static void
capture_rows(List *tree, bool attached)
{
	ListCell   *lc;

	if (cvg_command_is_foreign())
		cvg_command_leave(capture_left_over, linitial_oid(tree));
	foreach(lc, tree)
	{
		Relation	rel = table_open(lfirst_oid(lc), NoLock);

		if (rel->rd_rel->relkind == RELKIND_RELATION)
		{
			cvg_states_hash_again(cvg_rel(rel), true);
			cvg_capture_table(rel, attached);
		}
		table_close(rel, NoLock);
	}
}

void
cvg_adopt_partition(Oid relid)
{
	List	   *tree = find_all_inheritors(relid, AccessExclusiveLock, NULL);
	ListCell   *lc;

	foreach(lc, tree)
	{
		Relation	rel = table_open(lfirst_oid(lc), NoLock);

		cvg_check_member(rel);
		table_close(rel, NoLock);
		create_truncate_trigger(lfirst_oid(lc));
	}
	cvg_subscriptions_adopt(cvg_registered_root(relid), tree);
	if (cvg_states_outside(cvg_registered_root(relid), NULL))
		cvg_keep_outside(tree);
	cvg_invalidate_tree(relid);
	accept_tree(tree);
	capture_rows(tree, true);
}

/* ----------------------------------------------------------------
 *		replicate()
 * ----------------------------------------------------------------
 */

static const char *const granularities[] = {
	[CVG_GRANULARITY_COLUMN] = "column",
	[CVG_GRANULARITY_ROW] = "row",
	NULL
};

static const char *const delete_policies[] = {
	[CVG_ON_DELETE_LWW] = "lww",
	[CVG_ON_DELETE_DELETE_WINS] = "delete_wins",
	[CVG_ON_DELETE_UPDATE_WINS] = "update_wins",
	NULL
};

/* Lock a table for one of the functions here; the caller owns it. */
Relation
cvg_open_own_table(Oid relid, LOCKMODE lockmode)
{
	Relation	rel;

	cvg_check_owner(relid);
	rel = try_relation_open(relid, lockmode);
	if (rel == NULL)
		cvg_report_no_relation(relid);
	cvg_check_owner(relid);		/* it may have changed while we waited */
	return rel;
}

/* Already replicated: fine when nothing would change, else an error. */
static void
check_same_options(Relation rel, const CvgRegistration *is, const CvgRegistration *wanted,
				   const char *state)
{
	Oid			is_key = cvg_is_birth_index(is->key_index) ? InvalidOid : is->key_index;
	CvgStatePlace place;

	/* without a word about the key it is the one that was taken */
	if ((OidIsValid(wanted->key_index) && is_key != wanted->key_index) || is->on_delete != wanted->on_delete ||
		is->granularity != wanted->granularity)
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("table \"%s\" is already replicated with other options",
						RelationGetRelationName(rel)),
				 errhint("Use converge.unreplicate() first, on every node.")));
	(void) cvg_has_states(RelationGetRelid(rel), &place);
	if (state != NULL && cvg_parse_place(state) != place)
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("table \"%s\" is already replicated and has its row states elsewhere",
						RelationGetRelationName(rel)),
				 errhint("Use converge.move_state().")));
	ereport(NOTICE,
			(errcode(ERRCODE_DUPLICATE_OBJECT),
			 errmsg("table \"%s\" is already replicated, skipping",
					RelationGetRelationName(rel))));
}

/* Lock and check the table's partitions, itself included. */
static List *
check_tree(Oid relid, LOCKMODE lockmode)
{
	List	   *tree = find_all_inheritors(relid, lockmode, NULL);
	ListCell   *lc;

	foreach(lc, tree)
	{
		Relation	rel = table_open(lfirst_oid(lc), NoLock);

		cvg_check_member(rel);
		(void) cvg_check_state_column(rel);
		table_close(rel, NoLock);
	}
	return tree;
}

/*
 * While it was unreplicated here, or dropped, nothing waited for it, and its rows may have new
 * states, which know nothing of those elsewhere: the others say theirs again.
 */
static void
catch_up(Oid relid)
{
	int64		missed;

	if ((cvg_history_left(relid, &missed) || cvg_is_restored(relid)) && !cvg_note_replicated_again(relid) && missed > 0)
		ereport(WARNING,
				(errmsg("changes of other nodes to table \"%s\" were passed over while it was not replicated here: %lld",
						get_rel_name(relid), (long long) missed),
				 errhint("Call converge.repair() for this table and a peer.")));
}

/* From a checked table to a replicated one. */
static void
enrol(Oid relid, List *tree, CvgRegistration *reg, CvgStatePlace place, const struct CvgPasts *pasts)
{
	Relation	rel;
	ListCell   *lc;
	CvgStatePlace is;
	const char *peer = !cvg_has_states(relid, &is) && OidIsValid(reg->key_index) ? cvg_copied_from(relid, reg->on_delete) : NULL;

	give_states(relid, tree, place);
	if (!OidIsValid(reg->key_index))
		reg->key_index = ensure_birth_index(relid);

	cvg_registration_insert(relid, reg);
	rel = table_open(relid, NoLock);
	if (reg->granularity == CVG_GRANULARITY_COLUMN)
		cvg_groups_replace(relid, cvg_column_groups(rel, reg->key_index));
	cvg_invalidate_tree(relid);
	cvg_strategies_revive(rel);
	catch_up(relid);
	/* its rows are logged with a description that says which columns these are */
	cvg_history_note(rel);
	table_close(rel, NoLock);
	cvg_past_take(pasts, relid);

	if (peer != NULL)
		cvg_adopt_rows(tree, peer);
	else
		capture_rows(tree, false);
	create_row_triggers(relid);
	foreach(lc, tree)
		create_truncate_trigger(lfirst_oid(lc));
}

void
cvg_replicate_finish(List *tables)
{
	if (tables == NIL)
		return;
	cvg_advise_rows(tables);
	cvg_numbers_follow(tables);
	cvg_numbers_advise(tables);
	cvg_warn_of_subscriptions(tables);
	cvg_advise_tables(tables);
}

/* Where the states of a table are to be.  One without a key has no choice. */
static CvgStatePlace
choose_place(Relation rel, const char *state, Oid key_index)
{
	CvgStatePlace place = state != NULL ? cvg_parse_place(state) : cvg_default_state;

	if (place == CVG_STATES_IN_COLUMN || OidIsValid(key_index))
		return place;
	if (state != NULL)
		cvg_refuse_outside(rel);
	ereport(NOTICE,
			(errmsg("table \"%s\" has no key, so its row states are in a column", RelationGetRelationName(rel))));
	return CVG_STATES_IN_COLUMN;
}

/*
 * What replicate() locks a table against: a column that is added rewrites it, and else
 * only writers have to wait until its rows are logged.
 */
static LOCKMODE
needed_lock(Oid relid, const char *state)
{
	CvgStatePlace place;

	if (!cvg_has_states(relid, &place))
		place = state != NULL ? cvg_parse_place(state) : cvg_default_state;
	return place == CVG_STATES_OUTSIDE ? ShareRowExclusiveLock : AccessExclusiveLock;
}

/* Another node brings rows, and without a key nobody knows which of them are here. */
static void
check_empty(List *tree)
{
	ListCell   *lc;

	foreach(lc, tree)
	{
		if (get_rel_relkind(lfirst_oid(lc)) == RELKIND_RELATION && cvg_has_new_rows(lfirst_oid(lc)))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("table \"%s\" has rows here and no key", get_rel_name(linitial_oid(tree))),
					 errdetail("Nobody knows which of the rows that come are there already."),
					 errhint("Empty the table on this node: its rows come from the other one.")));
	}
}

static bool
replicate_like(const CvgPeerKey *peers, Oid relid, const char *key, CvgGranularity granularity,
			   CvgOnDelete on_delete, const char *state, const struct CvgPasts *pasts)
{
	LOCKMODE	lockmode = needed_lock(relid, state);
	CvgStatePlace wanted;
	CvgStatePlace place;
	Relation	rel;
	CvgRegistration reg = {.granularity = granularity,.on_delete = on_delete};
	CvgRegistration old;
	List	   *tree;

	rel = cvg_open_own_table(relid, lockmode);
	cvg_check_root(rel);
	reg.key_index = cvg_choose_key(rel, key);
	if (cvg_registration_find(relid, &old))
	{
		check_same_options(rel, &old, &reg, state);
		relation_close(rel, NoLock);
		return false;
	}
	if (!OidIsValid(reg.key_index))
		reg.key_index = cvg_other_key(rel, peers);
	wanted = choose_place(rel, state, reg.key_index);
	tree = check_tree(relid, lockmode);
	if (granularity == CVG_GRANULARITY_COLUMN)
		cvg_check_column_ids(rel, reg.key_index);
	relation_close(rel, NoLock);
	if (!OidIsValid(reg.key_index))
	{
		if (cvg_command_is_foreign() || peers->has_rows)
			check_empty(tree);
		cvg_end_outside(tree);	/* it had a key when it was dumped */
	}
	enrol(relid, tree, &reg, wanted, pasts);
	if (state != NULL && cvg_has_states(relid, &place) && place != wanted)
		ereport(NOTICE,
				(errmsg("table \"%s\" has its row states where they came with it", get_rel_name(relid)),
				 errhint("Use converge.move_state().")));
	return true;
}

bool
cvg_replicate_table(Oid relid, const char *key, CvgGranularity granularity, CvgOnDelete on_delete,
					const char *state, const struct CvgPasts *pasts)
{
	CvgPeerKey	peers = {0};

	(void) cvg_db();
	if (key == NULL)
		peers = cvg_ask_key(relid);
	return replicate_like(&peers, relid, key, granularity, on_delete, state, pasts);
}

void
cvg_replicate_new_table(Oid relid)
{
	CvgPeerKey	peers;

	(void) cvg_db();
	peers = cvg_ask_key(relid);
	peers.has_rows = false;
	if (replicate_like(&peers, relid, NULL, CVG_GRANULARITY_COLUMN, CVG_ON_DELETE_LWW, NULL, NULL))
		cvg_replicate_finish(list_make1_oid(relid));
}

CVG_FUNCTION(replicate)
{
	Oid			relid;
	const char *key = PG_ARGISNULL(1) ? NULL : NameStr(*PG_GETARG_NAME(1));
	CvgGranularity granularity;
	CvgOnDelete on_delete;
	/* the function of 0.1.0 has four arguments */
	const char *state = PG_NARGS() > 4 && !PG_ARGISNULL(4) ? text_to_cstring(PG_GETARG_TEXT_PP(4)) : NULL;

	cvg_check_argument(fcinfo, 0, "table");
	cvg_check_argument(fcinfo, 2, "granularity");
	cvg_check_argument(fcinfo, 3, "on_delete");
	relid = PG_GETARG_OID(0);
	granularity = cvg_parse_choice("granularity", text_to_cstring(PG_GETARG_TEXT_PP(2)), granularities);
	on_delete = cvg_parse_choice("on_delete", text_to_cstring(PG_GETARG_TEXT_PP(3)), delete_policies);
	cvg_refuse_copies(list_make1_oid(relid));
	if (cvg_replicate_table(relid, key, granularity, on_delete, state, cvg_past_ask(list_make1_oid(relid))))
		cvg_replicate_finish(list_make1_oid(relid));
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		unreplicate()
 * ----------------------------------------------------------------
 */

/* Views by their names, and not by their rules.  Names are as the caller has them. */
static const char dependents_query[] =
"SELECT pg_catalog.string_agg(DISTINCT CASE WHEN v.oid IS NULL THEN pg_catalog.pg_describe_object(d.classid, d.objid, d.objsubid)"
" ELSE pg_catalog.pg_describe_object(d.refclassid, v.ev_class, 0) END, ', ') FROM pg_catalog.pg_depend d"
" JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) d.refobjid AND a.attnum OPERATOR(pg_catalog.=) d.refobjsubid"
" LEFT JOIN pg_catalog.pg_rewrite v ON d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_rewrite'::pg_catalog.regclass AND v.oid OPERATOR(pg_catalog.=) d.objid"
" WHERE d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.deptype OPERATOR(pg_catalog.=) 'n'"
" AND d.refobjid OPERATOR(pg_catalog.=) ANY (SELECT $1 UNION SELECT relid FROM pg_catalog.pg_partition_tree($1))"
" AND a.attname OPERATOR(pg_catalog.=) '" CVG_STATE_COLUMN "' AND d.objid OPERATOR(pg_catalog.<>) $2";

void
cvg_check_no_dependents(Relation rel, Oid key_index, const char *what)
{
	SPI_connect();
	(void) cvg_sql(dependents_query, "oo", RelationGetRelid(rel), key_index);
	if (cvg_sql_text(0, 1) != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
				 errmsg("cannot %s table \"%s\" because other objects depend on its column \"%s\"", what,
						RelationGetRelationName(rel), CVG_STATE_COLUMN),
				 errdetail("These are: %s.", cvg_sql_text(0, 1)),
				 errhint("Drop them, or define them without that column, and try again.")));
	SPI_finish();
}

/* Does the table come from a dump?  That has our triggers, even if the row states were outside. */
static bool
is_from_dump(Oid relid)
{
	return !get_rel_relispartition(relid) &&	/* a partition has it all from its table */
		OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_STAMP, true));
}

/* All that replicate() has added, but for the column. */
static void
take_down(Oid relid, List *tree, const CvgRegistration *reg)
{
	ListCell   *lc;

	if (reg != NULL)
		cvg_registration_delete(relid);
	drop_trigger(relid, CVG_TRIGGER_STAMP);
	drop_trigger(relid, CVG_TRIGGER_CAPTURE);
	foreach(lc, tree)
		drop_trigger(lfirst_oid(lc), CVG_TRIGGER_TRUNCATE);
	if (reg != NULL && cvg_is_birth_index(reg->key_index))
		cvg_run_command("DROP INDEX %s", cvg_qualified_name(reg->key_index));
}

void
cvg_table_becomes_partition(Oid relid)
{
	CvgRegistration reg;

	if (!cvg_registration_find(relid, &reg))
		return;
	relation_close(cvg_open_own_table(relid, AccessExclusiveLock), NoLock);
	take_down(relid, find_all_inheritors(relid, AccessExclusiveLock, NULL), &reg);
	cvg_invalidate_tree(relid);
}

CVG_FUNCTION(unreplicate)
{
	Oid			relid = PG_GETARG_OID(0);
	Relation	rel = cvg_open_own_table(relid, AccessExclusiveLock);
	CvgRegistration reg = {0};
	bool		registered = cvg_registration_find(relid, &reg);
	List	   *tree;

	if (!registered && !is_from_dump(relid))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" is not replicated", RelationGetRelationName(rel))));
	tree = find_all_inheritors(relid, AccessExclusiveLock, NULL);
	cvg_check_no_dependents(rel, reg.key_index, "unreplicate");
	relation_close(rel, NoLock);

	take_down(relid, tree, registered ? &reg : NULL);
	if (get_attnum(relid, CVG_STATE_COLUMN) != InvalidAttrNumber)
		cvg_run_command("ALTER TABLE %s DROP COLUMN %s", cvg_qualified_name(relid),
						CVG_STATE_COLUMN);
	cvg_end_outside(tree);
	cvg_invalidate_tree(relid);
	PG_RETURN_VOID();
}
