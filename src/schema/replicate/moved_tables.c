/*-------------------------------------------------------------------------
 *
 * moved_tables.c
 *	  Keeping a table replicated when it leaves a partitioned table, or joins one.
 *
 * Row states are stored by leaf, and stay where they are.  All else is stored by replicated table.
 * So a partition that is detached gets a copy of what its root has: the key and options, the
 * history of the columns, their strategies, the access for branches, and the tombstones within its
 * bounds.  Each node does that when it runs the command, and no row is read or sent.  The root
 * keeps its tombstones, for the writes that cross the command.  schema/run/detached_rows.c deals
 * with those, and with quarantined rows.
 *
 * A table that is attached hands its tombstones and quarantined rows to the root, and takes all
 * else from it.
 *
 * Writes that have crossed the DETACH may still be on their way to the root.  So a former partition
 * keeps its row states when it is made local: if it is attached again, they find their rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/dump.h"
#include "node/catalog/history.h"
#include "node/catalog/terms.h"
#include "replication/capture/capture.h"
#include "schema/history/access_record.h"
#include "schema/history/history.h"
#include "schema/notes/access_notes.h"
#include "schema/replicate/label_tables.h"
#include "schema/replicate/moved_tables.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "storage/state/detached.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"

/* The tables that a transaction has detached, in its memory. */
static List *detached = NIL;

/* Forget the strategies of a table, also in the labels that a dump would have. */
static void
forget_strategies(Oid relid)
{
	CvgStrategyRow *rows;

	for (int i = cvg_column_strategies(relid, &rows) - 1; i >= 0; i--)
	{
		if (get_attname(relid, rows[i].attnum, true) != NULL)
			cvg_dump_forget_label(relid, rows[i].attnum);
	}
	cvg_strategies_delete(relid, NULL);
	CommandCounterIncrement();
}

/* Give a table the strategies of another, which has the same columns. */
static void
copy_strategies(Oid from, Oid to)
{
	CvgStrategyRow *rows;

	forget_strategies(to);
	for (int i = cvg_column_strategies(from, &rows) - 1; i >= 0; i--)
	{
		rows[i].attnum = get_attnum(to, rows[i].column);
		cvg_column_strategy_insert(to, &rows[i]);
		cvg_dump_label(to, rows[i].attnum, rows[i].strategy, rows[i].set_by, rows[i].set_at);
	}
}

/* Return the index of a former partition that was a part of its root's key. */
static Oid
key_like(Oid relid, Oid root)
{
	const CvgDescriptor *desc = cvg_rel_by_oid(root)->desc;
	char	   *names[CVG_MAX_KEY_COLUMNS];
	int			nkeys = desc->nkeys;

	for (int i = 0; i < nkeys; i++)
		names[i] = cvg_slice_string(desc->columns[desc->keycols[i]].name);
	return nkeys > 0 ? cvg_key_named(relid, names, nkeys) : cvg_ensure_birth_index(relid);
}

/*
 * Give a former partition its root's access for branches.  The issuer also sends it, since the
 * root's may be changing on another node.  If the table was replicated by itself before, the logs
 * may still have changes that branches could not read, so its access is opened as any other.
 */
static void
copy_access(Oid relid, Oid root, bool has_past)
{
	CvgSlice	record = cvg_access_record(root);
	bool		sends = !cvg_is_suspended(CVG_DDL_SENDING) &&
		(record.len > 0 || cvg_access_record(relid).len > 0);
	CvgAccess	access = {};

	if (!sends || !has_past)
		(void) cvg_access_record_adopt(relid, record);
	if (sends && (record.len == 0 || cvg_access_record_read(relid, record, &access)))
		cvg_access_set(relid, &access);
}

void
cvg_partition_becomes_table(Oid relid, Oid root, const CvgPartitionBounds *bounds)
{
	List	   *tree = cvg_table_tree(relid, AccessExclusiveLock);
	Relation	relation = table_open(relid, NoLock);
	int64		missed;
	bool		has_past = cvg_history_left(relid, &missed);
	CvgRegistration reg;
	MemoryContext old;

	cvg_check_registered(root, &reg);
	reg.key_index = key_like(relid, root);
	cvg_registration_insert(relid, &reg);
	if (reg.granularity == CVG_GRANULARITY_COLUMN)
		cvg_groups_update(relation, reg.key_index);
	copy_strategies(root, relid);
	cvg_history_inherit(relation, root);
	cvg_invalidate_tree(relid);
	cvg_history_note(relation);
	copy_access(relid, root, has_past);
	cvg_history_note(relation);
	table_close(relation, NoLock);
	cvg_create_own_triggers(tree, root);
	if (cvg_label_sources_of(root) != NULL)
		cvg_label_set_trigger(relid, cvg_label_arguments(cvg_label_sources_of(root)));
	cvg_mark_former_partition(relid, CVG_TRIGGER_TRUNCATE);
	if (cvg_key_is_named(root))
		cvg_mark_key_named(relid, true);
	cvg_invalidate_tree(relid);
	cvg_copy_tombstones(root, relid, bounds);

	old = cvg_enter_transaction_list(&detached);
	detached = lappend_oid(detached, relid);
	MemoryContextSwitchTo(old);
}

bool
cvg_release_detached(Oid relid)
{
	List	   *tree;

	if (!list_member_oid(detached, relid))
		return false;
	tree = cvg_lock_table_tree(relid, AccessExclusiveLock);
	cvg_record_moved_rows(relid);
	cvg_take_down(tree, &(CvgRegistration) {});
	foreach_oid(member, tree)
		cvg_states_end(member);
	cvg_invalidate_tree(relid);
	return true;
}

/*
 * Create a trigger that records writes to a detached partition.  "events", "level" and "arguments"
 * are fragments of CREATE TRIGGER.
 */
static void
create_detached_trigger(Oid relid, const char *name, const char *events, const char *level,
						const char *arguments)
{
	cvg_create_trigger(psprintf("CREATE OR REPLACE TRIGGER \"%s\" %s ON %s FOR EACH %s "
								"EXECUTE FUNCTION converge.written_detached(%s)",
								name, events, cvg_qualified_name(relid), level, arguments), relid);
}

void
cvg_watch_detached(Oid relid, const char *key, CvgStamp since)
{
	if (get_rel_relkind(relid) == RELKIND_RELATION)
		create_detached_trigger(relid, CVG_TRIGGER_WRITTEN,
								cvg_states_outside(relid, NULL) ?
									"AFTER INSERT OR UPDATE OR DELETE" :
									"BEFORE INSERT OR UPDATE",
								"ROW", since != 0 ? psprintf("'" INT64_FORMAT "'", since) : "");

	/* a statement trigger fires only on the table that is named, so each level needs one */
	create_detached_trigger(relid, CVG_TRIGGER_DELETED, "AFTER DELETE OR TRUNCATE", "STATEMENT",
							key);
}

CvgStamp
cvg_detached_since(Oid relid)
{
	CvgStamp	latest = 0;

	cvg_foreach_leaf(leaf, cvg_table_tree(relid, AccessShareLock), NoLock)
	{
		const Trigger *written = cvg_find_trigger(leaf->trigdesc, CVG_TRIGGER_WRITTEN);

		latest = Max(latest, written != NULL && written->tgnargs == 1 ?
					 strtoll(written->tgargs[0], NULL, 10) : PG_INT64_MAX);
	}
	return latest;
}

void
cvg_make_partition_local(Oid relid)
{
	List	   *tree = cvg_table_tree(relid, AccessExclusiveLock);
	const char *key = cvg_key_arguments(relid);

	cvg_record_quarantined(relid);
	cvg_take_down(tree, &(CvgRegistration) {});
	foreach_oid(member, tree)
	{
		cvg_watch_detached(member, key, 0);
		cvg_mark_former_partition(member, CVG_TRIGGER_DELETED);
	}
	cvg_invalidate_tree(relid);
}

void
cvg_table_becomes_partition(Oid relid, Oid root, const CvgPartitionBounds *bounds)
{
	CvgRegistration reg;
	CvgRegistration root_reg;
	List	   *tree;
	bool		outside = cvg_state_location_of(root) == CVG_STATES_OUTSIDE;
	bool		are_keyless;
	bool		has_same_key;
	bool		keeps_states;

	if (!cvg_registration_find(relid, &reg) || relid == root)
		return;
	relation_close(cvg_open_own_table(relid, AccessExclusiveLock), NoLock);
	tree = cvg_table_tree(relid, AccessExclusiveLock);
	cvg_check_registered(root, &root_reg);
	if (outside && cvg_has_state_column(relid))
		cvg_check_no_dependents(relid, reg.key_index, "attach");
	are_keyless = cvg_is_birth_index(reg.key_index) && cvg_is_birth_index(root_reg.key_index);
	has_same_key = are_keyless || cvg_is_same_key(reg.key_index, root_reg.key_index);

	/* a key outside the bounds may be that of a row which was moved to another partition */
	if (has_same_key)
		cvg_copy_tombstones(relid, root, are_keyless ? &(CvgPartitionBounds) {} : bounds);
	cvg_copy_quarantined(relid, root, has_same_key);

	/* states that are outside are found by the key, so with another key the rows count as new */
	keeps_states = has_same_key ||
		(!outside && cvg_state_location_of(relid) == CVG_STATES_IN_COLUMN);
	if (keeps_states && cvg_state_location_of(relid) != cvg_state_location_of(root))
		(outside ? cvg_move_states_out : cvg_move_states_in) (relid, tree);
	cvg_hand_over_subscription(relid, root);
	cvg_take_down(tree, &reg);
	forget_strategies(relid);
	foreach_oid(member, keeps_states ? NIL : tree)
		cvg_states_end(member);
	if (outside && cvg_has_state_column(relid))
		cvg_drop_state_column(relid);
	else if (!outside && !cvg_has_state_column(relid))
		cvg_add_state_column(relid, false);
	cvg_invalidate_tree(relid);
}
