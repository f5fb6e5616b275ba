/*-------------------------------------------------------------------------
 *
 * resync_commands.c
 *	  What the commands of a gap do while the rows are not there yet.
 *
 * A resync has one rule for them: commands make the definitions, and the rows are the peer's.  The
 * rows that a command finds here are out of date, so they must neither stop it nor decide its
 * result.  Those that refuse it are quarantined (schema/run/late_rows.c), and there their later
 * versions find them.  This file sees to the rest, as a step for the utility statements of a merge:
 *
 * - A materialized view is filled after the rows.
 * - A table is copied whole if a command gives it another key or other options, brings rows into
 *   it, or fixes values that were computed from other columns (resync_whole.c).
 * - A partition that leaves its table gets its rows afterwards (resync_detached.c).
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
#include "group/copy/resync_detached.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/sql.h"
#include "node/catalog/try_catch.h"
#include "node/guc.h"
#include "node/shmem/node_clocks.h"
#include "nodes/makefuncs.h"
#include "parser/parse_type.h"
#include "replication/apply/apply.h"
#include "schema/history/former_key.h"
#include "schema/run/run_command.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/merge/unit_value.h"
#include "storage/table/detached.h"
#include "storage/table/user_tables.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/* Set while a command or a note of a merge is applied. */
static CvgReplay *current = NULL;

/* Append a copy of an item to one of the lists of the replay. */
static List *
remember(List *list, const void *item, size_t size)
{
	MemoryContext old = MemoryContextSwitchTo(current->mcxt);

	list = lappend(list, memcpy(palloc(size), item, size));
	MemoryContextSwitchTo(old);
	return list;
}

/* ----------------------------------------------------------------
 *		Rows that move
 * ----------------------------------------------------------------
 */

typedef struct Detached
{
	Oid			leaf;
	Oid			root;
	CvgStamp	stamp;			/* of the command */
} Detached;

/* A table whose key was converted. */
typedef struct Converted
{
	Oid			root;
	CvgStamp	stamp;			/* of the command */
} Converted;

/* Call with the table locked. */
static CvgSlice
seen_by_peer(void)
{
	CvgBuf		seen = cvg_new_buf();

	if (cvg_resync_seen(current->start, cvg_progress_clock(current->db), &seen) != CVG_OK)
		cvg_report_stable_too_large();
	return cvg_buf_slice(&seen);
}

/* Returns false if the peer will not send the table. */
static bool
copy_whole(Oid relid)
{
	(void) cvg_table_tree(relid, AccessExclusiveLock);
	return cvg_whole_replace(&current->whole, relid, seen_by_peer(), current->position.number,
							 current->mcxt);
}

/* The cvg_tombstones_end_hook. */
static void
end_tombstones(Oid root)
{
	(void) copy_whole(root);
}

/* The relation of that name, if the command may change it; else the server will refuse. */
static Oid
own_relation(const RangeVar *name)
{
	Oid			relid = RangeVarGetRelid(name, NoLock, true);

	return OidIsValid(relid) && cvg_class_ownercheck(relid, GetUserId()) ? relid : InvalidOid;
}

static Oid
replicated_root(Oid relid)
{
	return OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
}

/* Is it replicated, or was it?  The rows of other tables are new to the group, and get clocks. */
static bool
has_states(Oid relid)
{
	Relation	relation = relation_open(relid, AccessShareLock);
	bool		has = cvg_rel_or_detached(relation) != NULL;

	relation_close(relation, AccessShareLock);
	return has;
}

static bool
is_text(Oid type)
{
	return type == TEXTOID || type == VARCHAROID;
}

/* Tools write USING id::bigint where nothing is needed. */
static bool
is_column_or_cast(const Node *using)
{
	if (using != NULL && IsA(using, TypeCast))
		using = ((const TypeCast *) using)->arg;
	return using == NULL || IsA(using, ColumnRef);
}

/* Might a subcommand change values of the key, so that two of them become equal? */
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

static void
prepare_subcommand(const AlterTableCmd *cmd, Oid root)
{
	if (cmd->subtype == AT_DropExpression)
		(void) copy_whole(root);
	else if (converts_key(cmd, root) && copy_whole(root))
		current->converted = remember(current->converted,
									  &(Converted) {root, current->position.stamp},
									  sizeof(Converted));
}

/*
 * The peer has kept such a tombstone under its old key, where it concerns no row.  Converted, it
 * might delete one that has got the same key.
 */
bool
cvg_replay_skips(const CvgReplay *replay, uint64 descriptor, CvgSlice state)
{
	const CvgDescriptor *desc;
	Oid			root = InvalidOid;

	if (replay->converted == NIL)
		return false;
	desc = cvg_descriptor_lookup(descriptor);
	if (!cvg_rowstate_alive(state, desc->on_delete))
		root = cvg_history_oid(desc->schema, cvg_numbered_name(desc->table, desc->number));
	foreach_ptr(Converted, converted, replay->converted)
	{
		if (converted->root == root && cvg_rowstate_last_dot(state).stamp < converted->stamp)
			return true;
	}
	return false;
}

/* Run a command that takes these partitions (OIDs) out of their tables. */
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
		foreach_oid(member, cvg_table_tree(partition, AccessExclusiveLock))
		{
			if (get_rel_relkind(member) == RELKIND_RELATION)
				current->detached = remember(current->detached,
											 &(Detached) {member, root, current->position.stamp},
											 sizeof(Detached));
		}
		cvg_keep_late_rows(partition, seen_by_peer());
	}
	cvg_utility_go_on(u);
	CommandCounterIncrement();

	/* a row that an earlier command has quarantined may have belonged to the partition */
	foreach_oid(root, roots)
	{
		if (get_rel_name(root) != NULL && cvg_has_displaced_seen(root, seen_by_peer()))
			(void) copy_whole(root);
	}
}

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
			(void) copy_whole(partition);
		foreach_oid(member, cvg_inheritance_tree(relid))
		{
			if (OidIsValid(replicated_root(member)))
				prepare_subcommand(cmd, replicated_root(member));
		}
	}
	remove_partitions(u, leaving);
}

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

typedef struct View
{
	Oid			relid;
	const char *command_id;		/* the last one that has filled it */
	const char *error;
} View;

static void
forget_view(Oid relid)
{
	ListCell   *lc;

	foreach(lc, current->views)
	{
		if (((View *) lfirst(lc))->relid == relid)
			current->views = foreach_delete_current(current->views, lc);
	}
}

static void
fill_later(Oid relid)
{
	forget_view(relid);
	current->views = remember(current->views, &(View) {relid, current->command_id}, sizeof(View));
}

static void
create_view(CvgUtility *u, CreateTableAsStmt *stmt)
{
	bool		existed = stmt->if_not_exists &&
		OidIsValid(RangeVarGetRelid(stmt->into->rel, NoLock, true));

	stmt->into->skipData = true;
	cvg_utility_go_on(u);
	CommandCounterIncrement();
	if (!existed)
		fill_later(RangeVarGetRelid(stmt->into->rel, NoLock, false));
}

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

/* A CvgAttemptFn: with the settings of the view's command, but under its present name and owner. */
static void
fill_view(void *arg)
{
	const View *view = arg;
	CvgCommand	command;

	if (!cvg_command_find(view->command_id, &command))
		return;
	command.text = psprintf("REFRESH MATERIALIZED VIEW %s", cvg_qualified_name(view->relid));
	command.role = cvg_trusted_text("SELECT pg_get_userbyid(relowner) FROM pg_class WHERE oid = $1",
									"o", view->relid);
	cvg_command_run(&command, cvg_accept_ddl);
}

/* The views (OIDs) among $1, each after those that it reads, directly or through plain views. */
static const char order_query[] =
"WITH RECURSIVE reads (top, relid) AS (SELECT oid, oid FROM pg_class WHERE oid = ANY ($1)"
"   UNION SELECT top, d.refobjid FROM reads JOIN pg_rewrite r ON r.ev_class = relid"
"     JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.objid = r.oid"
"       AND d.refclassid = 'pg_class'::regclass)"
" SELECT top::int8 FROM reads GROUP BY top ORDER BY count(*), array_position($1, top)";

static List *
views_in_order(List *views)
{
	List	   *relids = NIL;
	List	   *ordered = NIL;
	CvgTrusted	caller;
	uint64		n;

	foreach_ptr(View, view, views)
		relids = lappend_oid(relids, view->relid);
	caller = cvg_trusted_begin();
	n = cvg_sql(order_query, "O", relids);
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		foreach_ptr(View, view, views)
		{
			if (view->relid == (Oid) cvg_sql_int64(i, 1))
				ordered = lappend(ordered, view);
		}
	}
	cvg_trusted_end(&caller);
	return ordered;
}

/* Functions hide what a view reads, so those that fail are tried again while any succeeds. */
static void
fill_views(List *views)
{
	for (int before = list_length(views) + 1; views != NIL && list_length(views) < before;)
	{
		List	   *failed = NIL;

		before = list_length(views);
		foreach_ptr(View, view, views)
		{
			ErrorData  *error = cvg_attempt(fill_view, view);

			cvg_attempt_obey(error);
			if (error == NULL)
				continue;
			if (cvg_command_may_retry(error))
				ReThrowError(error);
			view->error = error->message;
			failed = lappend(failed, view);
		}
		views = failed;
	}
	foreach_ptr(View, view, views)
		cvg_command_note(view->command_id, view->error);
}

/* ----------------------------------------------------------------
 *		Labels of enums
 * ----------------------------------------------------------------
 */

typedef struct Label
{
	Oid			type;
	char	   *name;
	Oid			neighbor;		/* an older label, which may have had another name; */
	char	   *neighbor_name;	/* or one that is added ahead too; NULL: none */
	bool		is_after;
} Label;

static Oid
label_oid(Oid type, const char *name)
{
	return GetSysCacheOid2(ENUMTYPOIDNAME, Anum_pg_enum_oid, ObjectIdGetDatum(type),
						   CStringGetDatum(name));
}

/* Under this name a label is added ahead if its own is taken until an earlier command frees it. */
static char *
interim_name(const char *name)
{
	return psprintf("~converge %08x", string_hash(name, NAMEDATALEN));
}

/* The name that a label has now, or else the given one. */
static char *
label_name(Oid label, char *otherwise)
{
	char	   *name = cvg_trusted_text("SELECT enumlabel FROM pg_enum WHERE oid = $1", "o", label);

	return name != NULL ? name : otherwise;
}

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
 * Using a new label is safe if the type is new too, and in a transaction that writes no rows and is
 * rolled back.  So the server is made to forget it, and later commands can use it.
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
		current->labels = remember(current->labels, &label, sizeof(Label));
	}
	AtEOXact_Enum();
}

/* The commands have shown that their roles may do this. */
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

void
cvg_resync_utility(CvgUtility *u)
{
	Node	   *stmt;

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
cvg_replay_may_lack(const CvgReplay *replay)
{
	return replay->labels != NIL || replay->whole.wanted != NIL;
}

bool
cvg_replay_lacks(CvgReplay *replay)
{
	MemoryContext old = MemoryContextSwitchTo(replay->mcxt);

	cvg_whole_name_wanted(&replay->whole);
	MemoryContextSwitchTo(old);
	return cvg_replay_may_lack(replay);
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
	if (replay->detached == NIL && replay->views == NIL)
		return;
	cvg_apply_settle(true);
	PushActiveSnapshot(GetTransactionSnapshot());
	foreach_ptr(Detached, detached, replay->detached)
		cvg_detached_follow_deletes(detached->leaf, detached->root, detached->stamp);
	fill_views(views_in_order(replay->views));
	PopActiveSnapshot();
}
