/*-------------------------------------------------------------------------
 *
 * branch_users.c
 *	  What the users of a branch may call and use there.
 *
 * The table calls[] has each function and procedure of schema converge, except immutable ones and
 * those of data types.  Lint compares it with the install script.  A call is refused when its
 * statement starts, as for lack of the privilege EXECUTE.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "catalog/namespace.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/meta.h"
#include "node/catalog/terms.h"
#include "steps.h"
#include "utils/lsyscache.h"

/* What a function does at a branch.  From DEFINES on, it is of no use as advice there. */
typedef enum Kind
{
	LOCAL,						/* it reads, or acts on this node only */
	PROTOCOL,					/* peers call it; see node/peer/branch_calls.c */
	WRITES,						/* the terms decide; see branch_writes.c */
	REPAIRS,					/* so they do here; see storage/quarantine/branch_repairs.h */
	DEFINES,					/* it passes unless it comes to one of the tasks[] */
	GOVERNS,					/* refused: it changes the group */
	COMPARES,					/* refused: it needs all rows */
	UNSUPPORTED					/* refused: it needs voters, shards or all copies of a row */
} Kind;

/* The names of the functions of each kind, each between spaces. */
static const char *const calls[] = {
	[LOCAL] =
	" acknowledge acknowledge_migrations adaptive_level add_peer advice_details advise all_run"
	" branch_value bucket_of capture capture_subscriptions capture_truncate check check_merge"
	" check_schema check_text choices create_group ddl_drop ddl_end ddl_start ddl_subscription"
	" detach_copy digest discard_after duplicate_nodes end_quarantined explain_conflict"
	" form_group grant_peer guard_shard id_share_range invalidate is_shard_host join"
	" is_leader join_group join_through label_children label_row last_write leader leave_group"
	" load_state make_local move_state new_row_id next_id"
	" node_info node_state nodes_away nodes_with notice_arrived obstacles only_at orphans"
	" own_sequences owner_search_path owners partition_end partition_start peer_pause"
	" peer_resume quarantine_stuck ready record_shard_change refuse_copy_write relation_in"
	" relation_out remove_peer report resync retry_quarantined revoke_peer rings row_status"
	" run_ddl set_owner settle_migration shard_of show_key show_row siblings staleness"
	" staleness_probability stamp stat_apply stat_get_consistency stat_get_convergence"
	" stat_get_hints stat_get_join stat_get_links stat_get_members stat_get_peers"
	" stat_get_resync stat_get_ring stat_get_traffic stat_reset state store_get sync_status"
	" sync_verdict table_risks unite_always unite_latest_always unreplicate upgrade_triggers"
	" uuid7 voters wait_for_sync written_detached ",
	[PROTOCOL] =
	" again beside commands_from copy_rest copy_start copy_tables digests facts fetch follow"
	" has_objects hello holds lead log_bounds membership missing_rows own_schema pull relay"
	" snapshot stream transfer versions vote wants_relay ",
	[WRITES] =
	" count_once reset resolve route_insert store_put ",
	[REPAIRS] =
	" discard preview_restore preview_unite preview_unite_latest restore"
	" restore_with_references undo_unite unite unite_latest ",
	[DEFINES] =
	" change_key make_subscribed_copy publish replicate replicate_from replicate_schema"
	" set_copies set_strategy set_table_options unique_everywhere unique_here ",
	[GOVERNS] =
	" add_branch execute_ddl expel_peer forget_peer recover_from recovery_plan"
	" reinitialize_branches set_branch_access set_id_share_range set_leader"
	" set_schema_access set_voters ",
	[COMPARES] =
	" compare refill repair row_on_nodes ",
	[UNSUPPORTED] =
	" add_shard create_router end_lease erase fence finish_move lease leases lock_shard_key"
	" move_buckets rebalance_shards reconcile_shards remove_shard revoke_lease shard_table"
	" unshard_table "
};

/* What a branch is not permitted to do, or else cannot use. */
static const struct
{
	const char *forbidden;
	const char *unsupported;
}			tasks[] = {
	[CVG_TASK_COMMAND] = {"issue a replicated command"},
	[CVG_TASK_KEY_CHANGE] = {"change the key or the options of a replicated table"},
	[CVG_TASK_STRATEGY] = {"set a strategy"},
	[CVG_TASK_UNREPLICATE] = {"stop replicating a table"},
	[CVG_TASK_OUR_TABLES] = {"change the group or its schema"},
	[CVG_TASK_LEVELS] = {NULL, "consistency levels above \"one\""},
	[CVG_TASK_VOTES] = {NULL, "leases or globally unique values"},
	[CVG_TASK_RIGHTS] = {NULL, "bounded counters"},
	[CVG_TASK_SHARDS] = {NULL, "shards"}
};

/* What takes the place of the functions that compare. */
static const char instead_of_comparing[] =
"A branch compares its rows once a day, and lists the result in converge.differences. To replace "
"them by those of an office, call converge.reinitialize_branches() for it there.";

/* Return the kind of our function whose name has this length. */
static Kind
kind_of(const char *name, size_t len)
{
	char		word[NAMEDATALEN + 2];

	snprintf(word, sizeof(word), " %.*s ", (int) len, name);
	for (Kind kind = DEFINES; kind <= UNSUPPORTED; kind++)
	{
		if (strstr(calls[kind], word) != NULL)
			return kind;
	}
	return LOCAL;
}

/* Raise the error for something that needs more than a branch has. */
pg_noreturn static void
report_unsupported(const char *what, const char *hint)
{
	ereport(ERROR,
			(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
			 errmsg("cannot use %s on a branch", what),
			 errdetail("This node is the branch \"%s\".", cvg_own_branch()->name),
			 errhint("%s", hint)));
}

void
cvg_check_office(CvgOfficeTask task)
{
	if (cvg_own_branch() == NULL)
		return;
	if (tasks[task].unsupported != NULL)
		report_unsupported(tasks[task].unsupported, "Do this at an office.");
	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("permission denied to %s at a branch", tasks[task].forbidden),
			 errhint("Do this at an office.")));
}

/* Is a function in our schema?  Each statement asks this of all but the server's functions. */
static bool
is_our_function(Oid function)
{
	static uint64 known_at = 0;
	static Oid	schema;
	uint64		version = cvg_meta_version;

	if (function < FirstNormalObjectId || !cvg_extension_exists())
		return false;
	if (known_at != version)
		schema = get_namespace_oid(CVG_SCHEMA, true);
	known_at = version;
	return get_func_namespace(function) == schema;
}

/*
 * Refuse a function that a branch's users may not call.  A step before a function is executed.
 * Workers are exempt, since an office's command may name a function without ever calling it.
 */
void
cvg_branch_users_object_access(ObjectAccessType access, Oid classid, Oid function, int subid,
							   void *arg)
{
	const char *name;
	Kind		kind;

	if (!is_our_function(function) || cvg_own_branch() == NULL || cvg_is_worker())
		return;
	name = get_func_name(function);
	kind = kind_of(name, strlen(name));
	if (kind == GOVERNS)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("permission denied to call converge.%s() at a branch", name),
				 errdetail("A branch cannot change its group."),
				 errhint("Do this at an office.")));
	if (kind > GOVERNS)
		report_unsupported(psprintf("converge.%s()", name),
						   kind == COMPARES ? instead_of_comparing : "Do this at an office.");
}

/*
 * Return the name of the first function in a text, which may be NULL, that needs an office, and set
 * *kind.  Returns NULL if there is none.
 */
static char *
find_office_call(const char *text, Kind *kind)
{
	while (text != NULL && (text = strstr(text, CVG_SCHEMA ".")) != NULL)
	{
		size_t		len;

		text += strlen(CVG_SCHEMA ".");
		len = strspn(text, "abcdefghijklmnopqrstuvwxyz_");
		if (text[len] == '(' && (*kind = kind_of(text, len)) >= DEFINES)
			return pnstrdup(text, len);
	}
	return NULL;
}

bool
cvg_needs_office(const char *sql)
{
	Kind		kind;

	return cvg_own_branch() != NULL && find_office_call(sql, &kind) != NULL;
}

CvgRemedy
cvg_remedy_here(CvgRemedy remedy)
{
	Kind		kind = LOCAL;
	char	   *in_command;
	char	   *name;

	if (cvg_own_branch() == NULL)
		return remedy;
	in_command = find_office_call(remedy.command, &kind);
	name = in_command != NULL ? in_command : find_office_call(remedy.hint, &kind);
	if (name == NULL)
		return remedy;
	if (kind == COMPARES)
		return (CvgRemedy) {instead_of_comparing, in_command != NULL ? NULL : remedy.command};

	/* a line of its own, since the hint may end with a command */
	remedy.hint = psprintf("%s%sA branch cannot call converge.%s(), so ",
						   remedy.hint != NULL ? remedy.hint : "", remedy.hint != NULL ? "\n" : "",
						   name);
	if (in_command != NULL)
		return (CvgRemedy) {psprintf("%srun it at an office: %s", remedy.hint, remedy.command)};
	return (CvgRemedy) {psprintf("%sdo that at an office.", remedy.hint), remedy.command};
}
