/*-------------------------------------------------------------------------
 *
 * table.c
 *	  converge.replicate() and unreplicate().
 *
 * replicate() locks the table and its partitions from before the first check to the end of the
 * transaction.  The state column is added with a rewrite that stamps every row (state_location.c),
 * the rows are logged as inserts, and no write may come between that and the triggers.  DDL on the
 * table runs as the caller, who owns it; our own tables are written directly.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/pg_trigger.h"
#include "catalog/pg_type.h"
#include "commands/comment.h"
#include "commands/defrem.h"
#include "commands/trigger.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/restored_chain.h"
#include "node/catalog/terms.h"
#include "node/catalog/truncations.h"
#include "node/shmem/join_state.h"
#include "node/shmem/node_clocks.h"
#include "replication/apply/apply.h"
#include "schema/history/access_record.h"
#include "schema/history/history.h"
#include "schema/ids/ids.h"
#include "schema/notes/record.h"
#include "schema/notes/replicated_again.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/table_check.h"
#include "schema/replicate/type_strategies.h"
#include "schema/run/run_command.h"
#include "schema/send/send_call.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/log/xactlog.h"
#include "storage/loss/record_tags.h"
#include "storage/merge/strategies.h"
#include "storage/quarantine/moved_shelves.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rights/owner_calls.h"
#include "storage/state/detached.h"
#include "storage/state/states.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

Oid
cvg_ensure_birth_index(Oid relid)
{
	Oid			schema = get_rel_namespace(relid);
	Oid			index = cvg_birth_index(relid);
	char	   *name;

	if (OidIsValid(index))
		return index;
	name = ChooseRelationName(get_rel_name(relid), "_converge_birth", "idx", schema, false);
	cvg_run_command("CREATE INDEX %s ON %s (converge.birth(%s))", quote_identifier(name),
					cvg_qualified_name(relid), CVG_STATE_COLUMN);
	return get_relname_relid(name, schema);
}

/* The record is a comment on our trigger, so that it goes with the trigger. */
#define KEY_IS_NAMED	"the key of this table was chosen by name"

void
cvg_mark_key_named(Oid relid, bool named)
{
	CreateComments(get_trigger_oid(relid, CVG_TRIGGER_CAPTURE, false), TriggerRelationId, 0,
				   named ? KEY_IS_NAMED : NULL);
	CommandCounterIncrement();
}

bool
cvg_key_is_named(Oid relid)
{
	char	   *comment = GetComment(get_trigger_oid(relid, CVG_TRIGGER_CAPTURE, true),
									 TriggerRelationId, 0);

	return comment != NULL && strcmp(comment, KEY_IS_NAMED) == 0;
}

/*
 * Capture the rows that another node's command has left without a state
 * (replication/capture/preexisting_rows.c).
 */
static void
capture_left_over(Oid relid)
{
	CvgBuf		state = cvg_new_buf();

	cvg_put_first_state(&state);
	cvg_capture_left_over(relid, cvg_buf_slice(&state));
}

bool
cvg_has_rows_to_capture(void)
{
	foreach_oid(relid, cvg_command_deferred_tables(capture_left_over))
	{
		if (get_rel_name(relid) != NULL && cvg_has_rows(relid, "true"))
			return true;
	}
	return false;
}

/* Deal with the rows of an attached leaf that have waited for those of the command's issuer. */
static void
capture_again(Oid relid)
{
	cvg_foreach_leaf(leaf, get_rel_name(relid) != NULL ? list_make1_oid(relid) : NIL, NoLock)
	{
		if (cvg_rel(leaf) != NULL)
			(void) cvg_capture_table(leaf, &(CvgAttachedRows) {cvg_progress_clock(cvg_db())});
	}
}

/*
 * Had a column of a new partition another number, while that was a table of its own?  If it was
 * converted there, the nodes that got a write afterwards have not converted that.
 */
static bool
has_other_numbers(Oid relid)
{
	const CvgRel *rel = cvg_rel_by_oid(relid);
	int			npast;
	const CvgPastColumn *past = cvg_history_columns(relid, &npast);

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgPastColumn *last = cvg_past_last(past, npast, rel->columns[i].attnum);

		if (last != NULL && last->number > Max(rel->desc->columns[i].number, 1))
			return true;
	}
	return false;
}

/* Log the rows of a table or of its leaf partitions. */
static void
capture_rows(List *tree, bool attached)
{
	const CvgRecord *record = cvg_command_is_foreign() ? cvg_command_running().record : NULL;
	CvgAttachedRows rows = {};
	int64		missed;

	/* the issuer logs all that it had; our copies might cross a later removal of the partition */
	if (attached && record != NULL && cvg_history_left(linitial_oid(tree), &missed) &&
		!OidIsValid(get_trigger_oid(linitial_oid(tree), CVG_TRIGGER_DELETED, true)))
		rows = (CvgAttachedRows) {record->seen,
								  cvg_own_branch() == NULL &&
									  has_other_numbers(linitial_oid(tree))};
	rows.stable = cvg_applied_stable();
	if (cvg_command_is_foreign())
		cvg_command_defer(capture_left_over, linitial_oid(tree));
	cvg_foreach_leaf(rel, tree, NoLock)
	{
		cvg_states_hash_again(cvg_rel(rel), true);

		/*
		 * a joining node logs nothing, but may need the table that a migration has given its peer
		 */
		if (cvg_join_state(cvg_db()) != CVG_JOIN_NONE && !cvg_command_is_foreign() &&
			cvg_table_is_new(RelationGetRelid(rel)) && RelationGetNumberOfBlocks(rel) == 0)
			continue;
		if (!cvg_capture_table(rel, attached ? &rows : NULL))
			cvg_command_defer(capture_again, RelationGetRelid(rel));
	}
}

void
cvg_adopt_partition(Oid relid)
{
	List	   *tree = cvg_table_tree(relid, AccessExclusiveLock);

	cvg_foreach_relation(member, tree, NoLock)
		cvg_check_member(member);
	cvg_create_partition_triggers(cvg_registered_root(relid), tree);
	if (cvg_states_outside(cvg_registered_root(relid), NULL))
		cvg_keep_outside(tree, false);
	cvg_invalidate_tree(relid);
	cvg_accept_states(tree);

	/* the table may have had other strategies, and not the same on all nodes */
	if (cvg_rel_by_oid(relid)->has_strategies)
		cvg_strategies_refold(relid);
	capture_rows(tree, true);
}

/* ----------------------------------------------------------------
 *		replicate()
 * ----------------------------------------------------------------
 */

const char *const cvg_granularities[] = {
	[CVG_GRANULARITY_COLUMN] = "column",
	[CVG_GRANULARITY_ROW] = "row",
	NULL
};

const char *const cvg_delete_policies[] = {
	[CVG_ON_DELETE_LWW] = "lww",
	[CVG_ON_DELETE_DELETE_WINS] = "delete_wins",
	[CVG_ON_DELETE_UPDATE_WINS] = "update_wins",
	NULL
};

/* For a table that is already replicated: a NOTICE if nothing would change, or else an ERROR. */
static void
check_same_options(Relation rel, const CvgRegistration *is, const CvgRegistration *wanted,
				   const char *state)
{
	Oid			is_key = cvg_is_birth_index(is->key_index) ? InvalidOid : is->key_index;

	/* if no key is named, any will do */
	if ((OidIsValid(wanted->key_index) && is_key != wanted->key_index) ||
		is->on_delete != wanted->on_delete || is->granularity != wanted->granularity)
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("table \"%s\" is already replicated with different options",
						RelationGetRelationName(rel)),
				 errhint("Use converge.set_table_options() or converge.change_key().")));
	if (state != NULL &&
		cvg_parse_state_location(state) != cvg_state_location_of(RelationGetRelid(rel)))
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("table \"%s\" is already replicated, with its row states in another place",
						RelationGetRelationName(rel)),
				 errhint("Use converge.move_state().")));
	ereport(NOTICE,
			(errcode(ERRCODE_DUPLICATE_OBJECT),
			 errmsg("table \"%s\" is already replicated, skipping",
					RelationGetRelationName(rel))));
}

/* Record that a table, whose rows have states, is replicated.  had_states: it came with them. */
static void
register_table(Oid relid, const CvgRegistration *reg, bool had_states)
{
	Relation	rel;
	int64		missed;

	cvg_registration_insert(relid, reg);
	rel = table_open(relid, NoLock);
	if (reg->granularity == CVG_GRANULARITY_COLUMN)
		cvg_groups_update(rel, reg->key_index);
	cvg_invalidate_tree(relid);
	cvg_strategies_revive(rel);

	/*
	 * A table made with LIKE is new in spite of its states, and so is a detached partition.  A join
	 * gets the group's strategies.
	 */
	if ((!had_states || rel->rd_createSubid != InvalidSubTransactionId ||
		 (cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_DELETED) != NULL &&
		  cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_STAMP) == NULL)) &&
		!cvg_is_suspended(CVG_REPLICATE_FOLLOW_UP))
		cvg_give_type_strategies(relid, NULL);

	/*
	 * While the table was dropped or not replicated here, no changes were kept for it, and its rows
	 * may have got new states that know nothing of those elsewhere.  So ask the other nodes to log
	 * their rows again.
	 */
	if ((cvg_history_left(relid, &missed) || cvg_is_restored(relid)) &&
		!cvg_note_replicated_again(relid) && missed > 0)
		ereport(WARNING,
				(errmsg("changes from other nodes to table \"%s\" were skipped while it was not "
						"replicated on this node: %lld",
						get_rel_name(relid), (long long) missed),
				 errhint("Call converge.repair() for this table and a peer.")));
	/* do this first: rows are logged with a descriptor that has their columns' numbers */
	cvg_history_note(rel);
	cvg_restored_losses_take(relid, !cvg_is_suspended(CVG_REPLICATE_FOLLOW_UP));
	table_close(rel, NoLock);
}

/* Make a table replicated, after all checks. */
static void
enrol(Oid relid, List *tree, CvgRegistration *reg, CvgStateLocation location, const CvgPasts *pasts)
{
	const char *peer = !cvg_has_states(relid) && OidIsValid(reg->key_index) ?
		cvg_copied_from(relid, reg->on_delete) :
		NULL;
	bool		had_states = cvg_has_states(relid);

	cvg_give_states(relid, tree, location);
	if (!OidIsValid(reg->key_index))
		reg->key_index = cvg_ensure_birth_index(relid);
	register_table(relid, reg, had_states);
	cvg_past_take(pasts, relid);

	if (peer != NULL)
		cvg_adopt_rows(tree, peer);
	else
		capture_rows(tree, false);
	cvg_create_own_triggers(tree, InvalidOid);
}

typedef struct Enrolment
{
	List	   *tree;
	CvgRegistration *reg;
	CvgStateLocation location;
	const CvgPasts *pasts;
} Enrolment;

/* One call may enrol thousands of tables, so each gets memory of its own. */
static void
run_enrolment(void *arg)
{
	Enrolment  *e = arg;
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge enrolment",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);

	enrol(linitial_oid(e->tree), e->tree, e->reg, e->location, e->pasts);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
}

static void
check_members(List *tree)
{
	cvg_foreach_relation(member, tree, NoLock)
	{
		cvg_check_member(member);
		(void) cvg_check_state_column(member);
	}
}

static void
run_registration(void *arg)
{
	Enrolment  *e = arg;

	register_table(linitial_oid(e->tree), e->reg, false);
}

void
cvg_replicate_prepared(List *tree)
{
	Relation	rel = table_open(linitial_oid(tree), NoLock);
	CvgRegistration reg = {cvg_choose_key(rel, NULL), CVG_ON_DELETE_LWW, CVG_GRANULARITY_COLUMN};

	cvg_check_root(rel);
	cvg_check_column_ids(rel, reg.key_index);
	table_close(rel, NoLock);
	check_members(tree);
	cvg_keep_outside(tree, true);
	cvg_alter_for_owner(linitial_oid(tree), run_registration, &(Enrolment) {tree, &reg});
}

void
cvg_replicate_finish(List *tables)
{
	/* a join replicates tables one by one, sets their sequences itself, and has nobody to advise */
	if (tables == NIL || cvg_is_suspended(CVG_REPLICATE_FOLLOW_UP))
		return;
	cvg_advise_rows(tables);
	cvg_ids_follow(tables);
	cvg_ids_advise(tables);
	cvg_pass_on_subscriptions(tables);
	cvg_warn_of_subscriptions(tables);
	cvg_advise_tables(tables);
}

void
cvg_replicate_finish_new(Oid relid)
{
	if (cvg_is_suspended(CVG_REPLICATE_FOLLOW_UP))
		return;
	cvg_ids_follow_table(relid);
	if (cvg_command_is_foreign())
		return;					/* its issuer has had the advice */
	if (cvg_may_need_advice(relid))
		cvg_advise_rows(list_make1_oid(relid));
	cvg_ids_advise(list_make1_oid(relid));
}

/*
 * Another node will send rows, and without a key we could not tell which of them are here already.
 */
static void
check_empty(List *tree, const char *peer)
{
	foreach_oid(member, tree)
	{
		if (get_rel_relkind(member) == RELKIND_RELATION && cvg_has_new_rows(member))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("table \"%s\" has no key and is not empty",
							get_rel_name(linitial_oid(tree))),
					 errdetail("Without a key, incoming rows cannot be matched with existing "
							   "rows."),
					 errhint("%s", cvg_take_rows_hint(linitial_oid(tree), peer))));
	}
}

/*
 * Take a table's key and options from the dump that a group or chain is rebuilt from, or else its
 * key and on_delete from the access in its label, if those terms will hold.  Returns the name of
 * the key's index if the key is to count as named, and otherwise NULL.
 */
static const char *
take_dumped_options(Relation rel, CvgRegistration *reg)
{
	Oid			relid = RelationGetRelid(rel);
	CvgSlice	record = cvg_history_dumped_access(relid);
	CvgRegistration dumped = *reg;

	if (cvg_restored_options(relid, &dumped) && cvg_dumped_access_counts() &&
		(cvg_is_founding() || cvg_has_restored_branches()))
	{
		bool		is_named = cvg_key_is_named(relid) ||
			(OidIsValid(reg->key_index) && reg->key_index != dumped.key_index);

		*reg = dumped;
		return is_named ? get_rel_name(reg->key_index) : NULL;
	}
	if (record.len == 0 || (cvg_split_column(relid) == 0 && !cvg_dumped_access_counts()))
		return NULL;
	cvg_access_record_options(relid, record, reg);
	return reg->key_index != cvg_primary_key(rel) ? get_rel_name(reg->key_index) : NULL;
}

/*
 * key and state are NULL unless the user has named them.  For the rest see cvg_replicate_table().
 */
static bool
replicate_table(Oid relid, const char *key, CvgGranularity granularity, CvgOnDelete on_delete,
				const char *state, const CvgPasts *pasts, bool is_sent)
{
	CvgPeerKey	peers = {0};
	LOCKMODE	lockmode;
	CvgStateLocation location;
	Relation	rel;
	CvgRegistration reg = {.granularity = granularity,.on_delete = on_delete};
	CvgRegistration old;
	List	   *tree;
	bool		forced_column = false;
	bool		has_unstable_key;

	/* a join names the member's key; its table may have none in spite of a primary key */
	bool		keyless = cvg_is_suspended(CVG_KEY_CHOICE) && key == NULL;

	if (key == NULL && !is_sent && !keyless)
		peers = cvg_ask_key(relid);
	location = state != NULL ? cvg_parse_state_location(state) : cvg_default_state;
	/* adding a column rewrites the table; otherwise only writers have to wait */
	lockmode = (cvg_has_states(relid) ? cvg_state_location_of(relid) : location) ==
			CVG_STATES_OUTSIDE ?
		ShareRowExclusiveLock :
		AccessExclusiveLock;
	rel = cvg_open_own_table(relid, lockmode);
	cvg_check_root(rel);
	reg.key_index = keyless ? InvalidOid : cvg_choose_key(rel, key);
	if (cvg_registration_find(relid, &old))
	{
		check_same_options(rel, &old, &reg, state);
		relation_close(rel, NoLock);
		return false;
	}
	has_unstable_key = cvg_has_unstable_key(rel);
	if (key == NULL && !keyless)
		key = take_dumped_options(rel, &reg);
	if (!OidIsValid(reg.key_index) && !keyless)
		reg.key_index = cvg_other_key(rel, &peers);
	if (location == CVG_STATES_OUTSIDE && !OidIsValid(reg.key_index))
	{
		if (state != NULL)
			cvg_refuse_outside(relid);
		if (pasts == NULL)		/* else cvg_report_obstacles() has said it */
			ereport(NOTICE,
					(errmsg("table \"%s\" has no key, so its row states are stored in a column",
							RelationGetRelationName(rel)),
					 has_unstable_key ? errdetail(CVG_UNSTABLE_KEY_DETAIL) : 0,
					 errhint("The column is dropped when you add a primary key.")));
		location = CVG_STATES_IN_COLUMN;
		forced_column = true;
	}
	tree = cvg_table_tree(relid, lockmode);
	check_members(tree);
	if (reg.granularity == CVG_GRANULARITY_COLUMN)
		cvg_check_column_ids(rel, reg.key_index);
	else if (!cvg_has_states(relid))
		cvg_check_merging_types(rel, reg.key_index, reg.granularity, NULL);
	relation_close(rel, NoLock);
	if (!OidIsValid(reg.key_index))
	{
		/* an unstable key puts a row that two nodes have into the quarantine */
		if (cvg_command_is_foreign() ? !has_unstable_key : peers.has_rows && pasts != NULL)
			check_empty(tree, peers.keyless);
		foreach_oid(member, tree)
			cvg_states_end(member); /* in case it had a key when it was dumped */
	}
	cvg_alter_for_owner(relid, run_enrolment, &(Enrolment) {tree, &reg, location, pasts});

	/* no row of the other node is one of ours, so ours need not wait for those */
	if (has_unstable_key && cvg_is_birth_index(reg.key_index) && cvg_command_is_foreign())
		capture_left_over(relid);
	if (forced_column)
		cvg_mark_state_column(relid, false);
	if (key != NULL && !cvg_is_suspended(CVG_REPLICATE_FOLLOW_UP))	/* join() names every key */
		cvg_mark_key_named(relid, true);
	if (state != NULL && cvg_has_states(relid) && cvg_state_location_of(relid) != location)
		ereport(NOTICE,
				(errmsg("table \"%s\" keeps its row states where they are", get_rel_name(relid)),
				 errhint("Use converge.move_state().")));
	return true;
}

bool
cvg_replicate_table(Oid relid, const CvgPasts *pasts, bool is_sent)
{
	return replicate_table(relid, NULL, CVG_GRANULARITY_COLUMN, CVG_ON_DELETE_LWW, NULL, pasts,
						   is_sent);
}

CVG_FUNCTION(replicate)
{
	Oid			relid;
	const char *key = PG_ARGISNULL(1) ? NULL : NameStr(*PG_GETARG_NAME(1));
	CvgGranularity granularity;
	CvgOnDelete on_delete;
	const char *state = PG_ARGISNULL(4) ? NULL : text_to_cstring(PG_GETARG_TEXT_PP(4));

	cvg_check_argument(fcinfo, 0, "table");
	cvg_check_argument(fcinfo, 2, "granularity");
	cvg_check_argument(fcinfo, 3, "on_delete");
	relid = PG_GETARG_OID(0);
	granularity = cvg_parse_choice("granularity", text_to_cstring(PG_GETARG_TEXT_PP(2)),
								   cvg_granularities);
	on_delete = cvg_parse_choice("on_delete", text_to_cstring(PG_GETARG_TEXT_PP(3)),
								 cvg_delete_policies);
	cvg_report_obstacles(list_make1_oid(relid), key,
						 state == NULL ? cvg_default_state : CVG_STATES_IN_COLUMN);
	cvg_refuse_copies(list_make1_oid(relid));
	cvg_announce_replicate(relid, key, cvg_granularities[granularity],
						   cvg_delete_policies[on_delete], state);
	if (replicate_table(relid, key, granularity, on_delete, state,
						cvg_past_ask(list_make1_oid(relid)), false))
		cvg_replicate_finish(list_make1_oid(relid));
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		unreplicate()
 * ----------------------------------------------------------------
 */

void
cvg_registration_delete(Oid relid)
{
	cvg_history_end(relid);
	cvg_shelves_forget(relid);
	if (get_rel_name(relid) != NULL)
		cvg_record_tags_reset(relid);	/* it may come back with another key */
	cvg_reasons_forget(relid);
	cvg_key_holds_forget(relid);
	cvg_truncations_forget(relid);
	cvg_registration_remove(relid);
	(void) cvg_uncaptured_forget(relid);
	cvg_quarantine_rules_forget(relid);
	CommandCounterIncrement();
}

void
cvg_take_down(List *tree, const CvgRegistration *reg)
{
	Oid			relid = linitial_oid(tree);

	if (reg != NULL)
		cvg_registration_delete(relid);
	cvg_drop_trigger(relid, CVG_TRIGGER_STAMP);
	cvg_drop_trigger(relid, CVG_TRIGGER_CAPTURE);
	foreach_oid(member, tree)
		cvg_drop_trigger(member, CVG_TRIGGER_TRUNCATE);
	if (reg != NULL && OidIsValid(reg->key_index) && cvg_is_birth_index(reg->key_index))
		cvg_run_command("DROP INDEX %s", cvg_qualified_name(reg->key_index));
}

void
cvg_unreplicate(Oid relid, bool announce)
{
	Relation	rel = cvg_open_own_table(relid, AccessExclusiveLock);
	CvgRegistration reg = {0};
	bool		registered = cvg_registration_find(relid, &reg);
	List	   *tree;

	/*
	 * a table from a dump has our triggers, even if its row states were outside; a partition only
	 * inherits them
	 */
	if (!registered &&
		(rel->rd_rel->relispartition || cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_STAMP) == NULL))
		cvg_report_not_replicated(RelationGetRelationName(rel), NULL);
	tree = cvg_table_tree(relid, AccessExclusiveLock);
	cvg_check_no_dependents(relid, reg.key_index, "unreplicate");
	relation_close(rel, NoLock);

	if (registered && announce)
		cvg_announce_unreplicate(relid);
	if (registered)
		cvg_record_quarantined(relid);
	cvg_take_down(tree, registered ? &reg : NULL);
	if (cvg_has_state_column(relid))
		cvg_drop_state_column(relid);
	foreach_oid(member, tree)
		cvg_states_end(member);
	cvg_invalidate_tree(relid);
}

CVG_FUNCTION(unreplicate)
{
	cvg_unreplicate(PG_GETARG_OID(0), true);
	PG_RETURN_VOID();
}
