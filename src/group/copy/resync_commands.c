/*-------------------------------------------------------------------------
 *
 * resync_commands.c
 *	  Running the commands of a resync before its rows are merged.
 *
 * resync_merge.c *replays* the DDL commands that this node has missed, and then merges the peer's
 * rows.  There is one rule: commands make the definitions, and the rows are the peer's.  The rows
 * that a command finds here are out of date, so they must neither stop it nor decide its result.
 * Rows that would make it fail are quarantined (schema/run/late_rows.c), where their later versions
 * are merged with them.  This file handles the other cases, in the ProcessUtility hook:
 *
 * - A materialized view is filled after the rows.
 * - A table is copied whole if a command gives it another key or other options, brings rows into
 *   it, or fixes values that were computed from other columns (resync_whole.c).
 * - A partition that leaves its table leaves our late rows behind (resync_partitions.c).
 *
 * The server lets no transaction use a label that it has added to an enum, because an index could
 * keep the label after a rollback.  So such labels are committed ahead, and the merge is repeated.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/partition.h"
#include "catalog/pg_enum.h"
#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "group/copy/resync_commands.h"
#include "group/copy/resync_partitions.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/damage.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/guc.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "parser/parse_type.h"
#include "replication/apply/apply.h"
#include "schema/history/former_key.h"
#include "schema/notes/replicated_again.h"
#include "schema/run/postponed_views.h"
#include "schema/run/run_command.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/merge/unit_value.h"
#include "storage/state/detached.h"
#include "storage/table/user_tables.h"
#include "storage/value/typeform.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/* The replay whose command or note is being applied, or NULL. */
static CvgReplay *current = NULL;

/* Append a copy of an item to a list of a replay. */
static void
remember(const CvgReplay *replay, List **list, const void *item, size_t size)
{
	MemoryContext old = MemoryContextSwitchTo(replay->mcxt);

	*list = lappend(*list, memcpy(palloc(size), item, size));
	MemoryContextSwitchTo(old);
}

/* ----------------------------------------------------------------
 *		Rows that move
 * ----------------------------------------------------------------
 */

/* A table in which a command has changed the type of a key column. */
typedef struct ConvertedKey
{
	Oid			root;
	CvgStamp	stamp;			/* of the command */
} ConvertedKey;

/*
 * Return a clock such that the peer's snapshot contains every write here that the clock covers.
 * Call with the affected table locked.
 */
static CvgSlice
seen_by_peer(void)
{
	CvgBuf		seen = cvg_new_buf();

	if (cvg_resync_seen(current->start, cvg_progress_clock(current->db), &seen) != CVG_OK)
		cvg_report_stable_too_large();
	return cvg_buf_slice(&seen);
}

/*
 * Lock a table, and remove the rows that the peer has seen, so that a whole copy replaces them
 * (resync_whole.c).  Returns false, and removes nothing, if the peer will not send the table.
 */
static bool
copy_whole(Oid relid)
{
	(void) cvg_lock_table_tree(relid, AccessExclusiveLock);
	return cvg_whole_replace(&current->whole, relid,
							 cvg_horizons_less_skipped(relid, seen_by_peer()),
							 current->position.number, current->mcxt);
}

/*
 * Have a table copied whole that is attached as a partition.  The peer has skipped our writes that
 * the command's issuer lacked, so their rows stay (schema/ddl/attached_writes.c).
 */
static void
copy_attached(Oid relid)
{
	CvgSlice	self = cvg_slice_cstring(current->db->replica_id);
	CvgSlice	seen;
	CvgBuf		less = cvg_new_buf();

	(void) cvg_lock_table_tree(relid, AccessExclusiveLock);
	seen = seen_by_peer();
	if (cvg_vclock_set(seen, self, Min(cvg_vclock_get(seen, self), cvg_command_had_until()),
					   &less) != CVG_OK)
		cvg_report_stable_too_large();
	(void) cvg_whole_replace(&current->whole, relid, cvg_buf_slice(&less),
							 current->position.number, current->mcxt);
}

/*
 * Have a table copied whole, because a command discards its tombstones (cvg_tombstones_end_hook).
 */
static void
end_tombstones(Oid root)
{
	(void) copy_whole(root);
}

/*
 * Return the OID of a named relation if the current user owns it, or else InvalidOid.  In that case
 * the server will refuse the command, so nothing must be prepared for it.
 */
static Oid
own_relation(const RangeVar *name)
{
	Oid			relid = RangeVarGetRelid(name, NoLock, true);

	return OidIsValid(relid) && cvg_class_ownercheck(relid, GetUserId()) ? relid : InvalidOid;
}

/* Return the replicated table that a relation is or belongs to, or InvalidOid. */
static Oid
replicated_root(Oid relid)
{
	return OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
}

/*
 * Do the rows of a relation have states, because it is replicated or was detached from a replicated
 * table?  The rows of any other table are new to the group when it is attached.
 */
static bool
has_states(Oid relid)
{
	Relation	relation = relation_open(relid, AccessShareLock);
	bool		has = cvg_rel_or_detached(relation) != NULL;

	relation_close(relation, AccessShareLock);
	return has;
}

/* Is this the type text or varchar? */
static bool
is_text(Oid type)
{
	return type == TEXTOID || type == VARCHAROID;
}

/*
 * Is a USING expression absent, a column, or a cast of a column?  Migration tools write USING
 * id::bigint where nothing is needed.
 */
static bool
is_column_or_cast(const Node *using)
{
	if (using != NULL && IsA(using, TypeCast))
		using = ((const TypeCast *) using)->arg;
	return using == NULL || IsA(using, ColumnRef);
}

/* Might an ALTER TABLE subcommand change key values of a table, so that two become equal? */
static bool
converts_key(const AlterTableCmd *cmd, Oid root)
{
	const ColumnDef *def = (const ColumnDef *) cmd->def;
	const CvgRel *rel;
	int			column;
	Oid			from;
	Oid			to;

	if (cmd->subtype != AT_AlterColumnType)
		return false;
	rel = cvg_rel_by_oid(root);
	column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(cmd->name));
	if (column < 0 || rel->desc->columns[column].keypos == 0)
		return false;
	from = rel->columns[column].codec.base;
	to = getBaseType(typenameTypeId(NULL, def->typeName));
	return !is_column_or_cast(def->raw_default) ||
		!((cvg_is_integer_type(from) && cvg_is_integer_type(to)) || (is_text(from) && is_text(to)));
}

/* Have a table copied whole if a subcommand drops a generation expression or converts its key. */
static void
prepare_subcommand(const AlterTableCmd *cmd, Oid root)
{
	if (cmd->subtype == AT_DropExpression)
		(void) copy_whole(root);
	else if (converts_key(cmd, root) && copy_whole(root))
		remember(current, &current->converted, &(ConvertedKey) {root, current->position.stamp},
				 sizeof(ConvertedKey));
}

bool
cvg_replay_skips(const CvgReplay *replay, uint64 descriptor, CvgSlice state)
{
	const CvgDescriptor *desc;
	Oid			root = InvalidOid;

	if (replay->converted == NIL)
		return false;
	desc = cvg_descriptor_lookup(descriptor);

	/*
	 * The peer keeps a tombstone from before the conversion under its old key, where it concerns no
	 * row.  Converted, it might delete a row that has got the same key.
	 */
	if (!cvg_rowstate_alive(state, desc->on_delete))
		root = cvg_history_oid(desc->schema, cvg_numbered_name(desc->table, desc->number));
	foreach_ptr(ConvertedKey, converted, replay->converted)
	{
		if (converted->root == root && cvg_rowstate_last_write(state).stamp < converted->stamp)
			return true;
	}
	return false;
}

/*
 * Run a statement that may detach or drop these relations (OIDs).  For each that is a partition of
 * a replicated table, first keep the rows that the peer has not seen (resync_partitions.c).
 */
static void
remove_partitions(CvgUtility *u, List *partitions)
{
	List	   *roots = NIL;

	foreach_oid(partition, partitions)
	{
		Oid			root = replicated_root(partition);

		if (!OidIsValid(root) || root == partition)
			continue;
		roots = list_append_unique_oid(roots, root);
		LockRelationOid(get_partition_parent(partition, true), AccessExclusiveLock);
		(void) cvg_lock_table_tree(partition, AccessExclusiveLock);
		cvg_keep_late_rows(partition, seen_by_peer());
	}
	cvg_utility_go_on(u);
	CommandCounterIncrement();

	/* a row that an earlier command has quarantined may have belonged to the partition */
	foreach_oid(root, roots)
	{
		if (get_rel_name(root) != NULL && cvg_has_quarantined_seen(root, seen_by_peer()))
			(void) copy_whole(root);
	}
}

/* Run ALTER TABLE, after preparing for subcommands that move rows or change their keys. */
static void
alter_table(CvgUtility *u, AlterTableStmt *stmt)
{
	Oid			relid = own_relation(stmt->relation);
	List	   *leaving = NIL;

	foreach_node(AlterTableCmd, cmd, OidIsValid(relid) ? stmt->cmds : NIL)
	{
		Oid			partition = cmd->subtype == AT_AttachPartition ||
			cmd->subtype == AT_DetachPartition ?
			own_relation(castNode(PartitionCmd, cmd->def)->name) : InvalidOid;

		if (cmd->subtype == AT_DetachPartition)
			leaving = list_make1_oid(partition);
		if (cmd->subtype == AT_AttachPartition && OidIsValid(partition) &&
			OidIsValid(replicated_root(relid)) && has_states(partition))
			copy_attached(partition);
		foreach_oid(member, cvg_inheritance_tree(relid))
		{
			if (OidIsValid(replicated_root(member)))
				prepare_subcommand(cmd, replicated_root(member));
		}
	}
	remove_partitions(u, leaving);
}

/* Run DROP TABLE, after preparing for the partitions among its tables. */
static void
drop_tables(CvgUtility *u, DropStmt *stmt)
{
	List	   *tables = NIL;

	foreach_ptr(List, name, stmt->objects)
		tables = lappend_oid(tables, own_relation(makeRangeVarFromNameList(name)));
	remove_partitions(u, tables);
}

/* ----------------------------------------------------------------
 *		Materialized views
 * ----------------------------------------------------------------
 */

/* A materialized view that is to be filled after the rows. */
typedef struct PendingView
{
	Oid			relid;
	const char *command_id;		/* the last command that would have filled it */
	ErrorData  *error;			/* why it could not be filled */
} PendingView;

/* Remove a materialized view from those that are to be filled. */
static void
forget_view(Oid relid)
{
	ListCell   *lc;

	foreach(lc, current->views)
	{
		if (((PendingView *) lfirst(lc))->relid == relid)
			current->views = foreach_delete_current(current->views, lc);
	}
}

/* Note that the current command's materialized view is to be filled after the rows. */
static void
fill_later(Oid relid)
{
	forget_view(relid);
	remember(current, &current->views, &(PendingView) {relid, current->command_id},
			 sizeof(PendingView));
}

/* Run CREATE MATERIALIZED VIEW as if WITH NO DATA, and have the view filled later. */
static void
create_view(CvgUtility *u, CreateTableAsStmt *stmt)
{
	bool		existed = stmt->if_not_exists &&
		OidIsValid(RangeVarGetRelid(stmt->into->rel, NoLock, true));

	stmt->into->skipData = true;
	cvg_utility_go_on(u);

	/* SPI, which has the original statement, expects the command tag of one that fills the view */
	if (u->completion != NULL)
		SetQueryCompletion(u->completion, CMDTAG_SELECT, 0);
	CommandCounterIncrement();
	if (!existed)
		fill_later(RangeVarGetRelid(stmt->into->rel, NoLock, false));
}

/*
 * Put off REFRESH MATERIALIZED VIEW until after the rows.  One that is WITH NO DATA, or that the
 * server will refuse, runs now.
 */
static void
refresh_view(CvgUtility *u, RefreshMatViewStmt *stmt)
{
	Oid			relid = own_relation(stmt->relation);

	if (stmt->skipData || get_rel_relkind(relid) != RELKIND_MATVIEW)
	{
		forget_view(relid);
		cvg_utility_go_on(u);
	}
	else
		fill_later(relid);
}

/* Refresh a PendingView.  A CvgAttemptFn. */
static void
fill_view(void *view)
{
	cvg_view_fill(((PendingView *) view)->command_id, ((PendingView *) view)->relid);
}

/* The views (OIDs) among $1, each after those that it reads, directly or through plain views. */
static const char order_query[] =
"WITH RECURSIVE reads (top, relid) AS (SELECT oid, oid FROM pg_class WHERE oid = ANY ($1)"
"   UNION SELECT top, d.refobjid FROM reads JOIN pg_rewrite r ON r.ev_class = relid"
"     JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.objid = r.oid"
"       AND d.refclassid = 'pg_class'::regclass)"
" SELECT top::int8 FROM reads GROUP BY top ORDER BY count(*), array_position($1, top)";

/* Return a list of PendingView, sorted so that each comes after those that it reads. */
static List *
views_in_order(List *views)
{
	List	   *relids = NIL;
	List	   *ordered = NIL;
	CvgTrusted	caller;
	uint64		n;

	foreach_ptr(PendingView, view, views)
		relids = lappend_oid(relids, view->relid);
	caller = cvg_trusted_begin();
	n = cvg_sql(order_query, "O", relids);
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		foreach_ptr(PendingView, view, views)
		{
			if (view->relid == (Oid) cvg_sql_int64(i, 1))
				ordered = lappend(ordered, view);
		}
	}
	cvg_trusted_end(&caller);
	return ordered;
}

/*
 * Refresh a list of PendingView, and postpone or record each that fails.
 * Functions can hide what a view reads, so failed views are tried again as long as any succeeds.
 */
static void
fill_views(List *all)
{
	List	   *views = all;

	for (int before = list_length(views) + 1; views != NIL && list_length(views) < before;)
	{
		List	   *failed = NIL;

		before = list_length(views);
		foreach_ptr(PendingView, view, views)
		{
			view->error = cvg_attempt(fill_view, view);
			if (view->error != NULL && cvg_error_is_of_lock(view->error))
				ReThrowError(view->error);
			if (view->error != NULL)
				failed = lappend(failed, view);
		}
		views = failed;
	}
	foreach_ptr(PendingView, view, all)
	{
		if (cvg_view_attempted(view->command_id, view->relid, view->error, NULL) ||
			view->error == NULL)
			continue;
		view->error = cvg_view_failed(view->command_id, view->relid, view->error);
		if (view->error != NULL)
			cvg_command_set_result(view->command_id, view->error->message);
	}
}

/* ----------------------------------------------------------------
 *		Labels of enums
 * ----------------------------------------------------------------
 */

/* An enum label that has to be committed ahead of the merge. */
typedef struct Label
{
	Oid			type;
	char	   *name;
	Oid			neighbor;		/* the label in BEFORE or AFTER, which may have been renamed */
	char	   *neighbor_name;	/* its name, used if it is new too; NULL if there is none */
	bool		is_after;
} Label;

/* Return the OID of an enum's label, or InvalidOid. */
static Oid
label_oid(Oid type, const char *name)
{
	return GetSysCacheOid2(ENUMTYPOIDNAME, Anum_pg_enum_oid, ObjectIdGetDatum(type),
						   CStringGetDatum(name));
}

/*
 * Return the name under which a label is added ahead if its own name is still taken, because the
 * command that frees that name has not run yet.
 */
static char *
interim_name(const char *name)
{
	return psprintf("~converge %08x", string_hash(name, NAMEDATALEN));
}

/* Return the present name of the label with this OID, or "otherwise" if there is no such label. */
static char *
label_name(Oid label, char *otherwise)
{
	char	   *name = cvg_trusted_text("SELECT enumlabel FROM pg_enum WHERE oid = $1", "o", label);

	return name != NULL ? name : otherwise;
}

/* Return the OIDs of all enum types, allocated in mcxt. */
static List *
find_enums(MemoryContext mcxt)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql("SELECT oid::int8 FROM pg_type WHERE typtype = 'e'", "");
	List	   *types = NIL;

	MemoryContextSwitchTo(mcxt);
	for (uint64 i = 0; i < n; i++)
		types = lappend_oid(types, (Oid) cvg_sql_int64(i, 1));
	cvg_trusted_end(&caller);
	return types;
}

/*
 * Run ALTER TYPE ... ADD VALUE, and note the label if it has to be committed ahead.
 *
 * Using a new label is safe if the type is new too, and in a transaction that writes no rows and is
 * rolled back.  So the server is made to forget that the label is uncommitted, and later commands
 * can use it.
 */
static void
add_label(CvgUtility *u, AlterEnumStmt *stmt)
{
	Label		label = {0};
	bool		is_new;

	stmt->skipIfNewValExists = true;
	label.type = typenameTypeId(NULL, makeTypeNameFromNameList(stmt->typeName));
	if (OidIsValid(label_oid(label.type, interim_name(stmt->newVal))))
	{
		/* this is undone if the command then fails for lack of rights */
		RenameEnumLabel(label.type, interim_name(stmt->newVal), stmt->newVal);
		CommandCounterIncrement();
	}
	is_new = !OidIsValid(label_oid(label.type, stmt->newVal));
	cvg_utility_go_on(u);
	if (is_new && list_member_oid(current->old_enums, label.type))
	{
		label.name = MemoryContextStrdup(current->mcxt, stmt->newVal);
		label.is_after = stmt->newValIsAfter;
		if (stmt->newValNeighbor != NULL)
		{
			label.neighbor = label_oid(label.type, stmt->newValNeighbor);
			label.neighbor_name = MemoryContextStrdup(current->mcxt, stmt->newValNeighbor);
		}
		remember(current, &current->labels, &label, sizeof(Label));
	}
	AtEOXact_Enum();
}

/*
 * Add a list of Label to their types.  Privileges are not checked, because the commands have passed
 * that check in the attempt that was rolled back.
 */
static void
add_labels_ahead(List *labels)
{
	foreach_ptr(Label, label, labels)
	{
		char	   *neighbor = label_name(label->neighbor, label->neighbor_name);
		bool		taken = OidIsValid(label_oid(label->type, label->name));

		AddEnumLabel(label->type, taken ? interim_name(label->name) : label->name, neighbor,
					 label->is_after, false);
		CommandCounterIncrement();
	}
}

/* ----------------------------------------------------------------
 *		The course of a merge
 * ----------------------------------------------------------------
 */

/*
 * Our step in the ProcessUtility hook: adapt the statements of a replayed command, and pass on all
 * others.
 */
void
cvg_resync_utility(CvgUtility *u)
{
	Node	   *stmt;

	if (current != NULL)
		current->has_run = true;

	/* DDL tracking is suspended for the statements with which we maintain our own tables */
	if (current == NULL || cvg_is_suspended(CVG_DDL_TRACKING) ||
		u->context == PROCESS_UTILITY_SUBCOMMAND)
	{
		cvg_utility_go_on(u);
		return;
	}
	u->statement = copyObject(u->statement);
	stmt = u->statement->utilityStmt;
	if (IsA(stmt, AlterTableStmt))
		alter_table(u, (AlterTableStmt *) stmt);
	else if (IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_TABLE)
		drop_tables(u, (DropStmt *) stmt);
	else if (IsA(stmt, RefreshMatViewStmt))
		refresh_view(u, (RefreshMatViewStmt *) stmt);
	else if (IsA(stmt, CreateTableAsStmt) &&
			 ((CreateTableAsStmt *) stmt)->objtype == OBJECT_MATVIEW &&
			 !((CreateTableAsStmt *) stmt)->into->skipData)
		create_view(u, (CreateTableAsStmt *) stmt);
	else if (IsA(stmt, AlterEnumStmt) && ((AlterEnumStmt *) stmt)->oldVal == NULL)
		add_label(u, (AlterEnumStmt *) stmt);
	else
		cvg_utility_go_on(u);
}

void
cvg_replay_begin(CvgReplay *replay, const char *peer, CvgSlice stable)
{
	MemoryContext old = MemoryContextSwitchTo(replay->mcxt);

	Assert(IsTransactionState());
	Assert(current == NULL);
	replay->whole = cvg_whole_read(peer);
	cvg_whole_check_stable(&replay->whole, stable);
	replay->old_enums = find_enums(replay->mcxt);
	MemoryContextSwitchTo(old);
}

void
cvg_replay_command(CvgReplay *replay, const char *id, const CvgSpoolCursor *position)
{
	current = id != NULL ? replay : NULL;
	cvg_tombstones_end_hook = id != NULL ? end_tombstones : NULL;
	if (id == NULL)
		return;
	replay->command_id = MemoryContextStrdup(replay->mcxt, id);
	replay->position = *position;
}

bool
cvg_replay_may_roll_back(const CvgReplay *replay)
{
	return replay->labels != NIL || replay->whole.wanted != NIL;
}

bool
cvg_replay_needs_rollback(CvgReplay *replay)
{
	MemoryContext old = MemoryContextSwitchTo(replay->mcxt);

	cvg_whole_name_wanted(&replay->whole);
	MemoryContextSwitchTo(old);
	return cvg_replay_may_roll_back(replay);
}

bool
cvg_replay_provide(CvgReplay *replay, CvgResyncRow *row)
{
	add_labels_ahead(replay->labels);
	if (replay->whole.wanted == NIL)
		return false;
	cvg_whole_ask(&replay->whole, row, cvg_stable_clock(replay->db));
	return true;
}

void
cvg_replay_finish(CvgReplay *replay)
{
	Assert(!cvg_replay_may_roll_back(replay));
	if (replay->views == NIL)
		return;

	/* do what commands have put off, decide about quarantined rows, and close the tables */
	cvg_apply_settle(true);
	PushActiveSnapshot(GetTransactionSnapshot());
	fill_views(views_in_order(replay->views));
	PopActiveSnapshot();
}

/* ----------------------------------------------------------------
 *		From one transaction to the next
 * ----------------------------------------------------------------
 */

/* Append an item about a relation, unless that is gone. */
static void
put_item(CvgBuf *out, char letter, Oid relid, CvgStamp stamp, const char *id)
{
	if (get_rel_name(relid) == NULL)
		return;
	cvg_put_u8(out, letter);
	cvg_put_u32(out, relid);
	cvg_put_u32(out, InvalidOid);	/* release 1.1.0 has used this, with the letter 'd' */
	cvg_put_varint(out, stamp);
	cvg_put_slice(out, cvg_slice_cstring(id));
}

void
cvg_replay_encode(const CvgReplay *replay, CvgBuf *out)
{
	Assert(!cvg_replay_may_roll_back(replay));
	foreach_ptr(PendingView, view, replay->views)
		put_item(out, 'v', view->relid, 0, view->command_id);
	foreach_ptr(ConvertedKey, converted, replay->converted)
		put_item(out, 'c', converted->root, converted->stamp, "");
	cvg_put_u8(out, 0);
}

void
cvg_replay_decode(CvgReplay *replay, CvgReader *r)
{
	for (uint8 letter; (letter = cvg_get_u8(r)) != 0;)
	{
		Oid			relid = cvg_get_u32(r);
		[[maybe_unused]] Oid unused = cvg_get_u32(r);
		CvgStamp	stamp = cvg_get_int64(r);
		char	   *id = MemoryContextStrdup(replay->mcxt,
											 cvg_slice_string(cvg_get_slice(r, r->len)));

		if (letter == 'v')
			remember(replay, &replay->views, &(PendingView) {relid, id}, sizeof(PendingView));
		else if (letter == 'c')
			remember(replay, &replay->converted, &(ConvertedKey) {relid, stamp},
					 sizeof(ConvertedKey));
	}
}

void
cvg_replay_abandon(const CvgReplay *replay)
{
	foreach_ptr(PendingView, view, replay->views)
	{
		if (get_rel_name(view->relid) != NULL)
			cvg_damage_record(view->relid, CVG_DAMAGE_LATE_VIEW, view->relid, 0);
	}
}
