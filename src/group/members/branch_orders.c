/*-------------------------------------------------------------------------
 *
 * branch_orders.c
 *	  The office's side of the membership request "branch".
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/backup_time.h"
#include "group/members/branch_orders.h"
#include "group/members/dumped_horizons.h"
#include "group/members/table_settings.h"
#include "node/backend/json_fields.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/notes.h"
#include "node/catalog/recovery.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/reports/branch_reports.h"
#include "schema/history/access_record.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* Return the key "access" of an answer. */
static char *
describe_access(void)
{
	StringInfoData out;

	initStringInfo(&out);
	foreach_oid(relid, cvg_registered_tables())
	{
		CvgSlice	record = cvg_access_record(relid);

		if (record.len > 0)
			appendStringInfo(&out, "%s%s", out.len > 0 ? "," : "",
							 cvg_trusted_text("SELECT jsonb_build_object('schema', $1, 'table', $2,"
											  " 'number', $3, 'record', encode($4, 'hex'))", "ssiy",
											  get_namespace_name(get_rel_namespace(relid)),
											  get_rel_name(relid), cvg_history_table_number(relid),
											  &record));
	}
	return psprintf("[%s]", out.data);
}

char *
cvg_own_command_ids(void)
{
	List	   *ids = NIL;

	/* branches lack some notes on purpose */
	foreach_ptr(char, id, cvg_note_ids(NULL))
	{
		if (strstr(id, CVG_WITHHELD_MARK) == NULL)
			ids = lappend(ids, id);
	}
	foreach_ptr(CvgColumnText, row, cvg_commands_from(0, PG_INT32_MAX))
		ids = lappend(ids, row[0]);
	return cvg_trusted_text("SELECT to_jsonb($1::text[])", "s", cvg_array_text(ids));
}

/* Return the ids in a JSON array that another one lacks, as rows, the oldest first. */
static List *
ids_except(const char *ids, const char *others)
{
	return cvg_trusted_rows("SELECT id FROM (SELECT jsonb_array_elements_text($1::jsonb)"
							"   EXCEPT SELECT jsonb_array_elements_text($2::jsonb)) e (id)"
							" WHERE id IS NOT NULL"
							" ORDER BY substring(id, ':([0-9]{1,18})$')::int8", "ss", ids, others);
}

/* Return the keys of an answer that compare our commands with a JSON array of ids. */
static char *
compare_commands(const char *theirs)
{
	char	   *ours = cvg_own_command_ids();
	List	   *absent = NIL;
	List	   *unseen = NIL;
	List	   *others = NIL;
	List	   *texts = NIL;

	foreach_ptr(CvgColumnText, row, ids_except(theirs, ours))
	{
		absent = lappend(absent, row[0]);
		if (!cvg_command_was_seen(row[0]))
			unseen = lappend(unseen, row[0]);
	}
	foreach_ptr(CvgColumnText, row, ids_except(ours, theirs))
	{
		CvgTableSetting *setting = cvg_setting_of_note(row[0]);
		CvgCommand	command;

		others = lappend(others, row[0]);
		texts = lappend(texts, setting != NULL ? setting->name :
						pstrdup(cvg_command_find(row[0], &command) ? command.text : ""));
	}
	return cvg_trusted_text("SELECT jsonb_build_object('absent', $1::text[], 'unseen', $2::text[],"
							" 'others', $3::text[], 'texts', $4::text[], 'settings', $5::jsonb)",
							"sssss",
							cvg_array_text(absent), cvg_array_text(unseen), cvg_array_text(others),
							cvg_array_text(texts), unseen != NIL ? cvg_table_settings() : "{}");
}

/* Have we applied the entries in which a member, under its new replica id, hands its rows in? */
static bool
has_handed_in(CvgDb *db, const CvgMemberSlot *member, const char *request)
{
	char	   *last_seq = cvg_json_get(request, "last_seq");
	const CvgOriginSlot *origin;
	int64		applied;

	LWLockAcquire(&db->lock, LW_SHARED);
	origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(member->replica_id));
	applied = origin != NULL ? origin->seq : 0;
	LWLockRelease(&db->lock);
	return applied >= member->last_seq || (last_seq != NULL && applied >= pg_strtoint64(last_seq));
}

/*
 * Take note of a branch that has followed its order.  That is recorded only once we have all that
 * it hands in, since a person may then take its rows for dispensable.
 */
static void
note_followed(CvgDb *db, const CvgBranch *branch, const char *request)
{
	CvgMemberSlot member;

	if (cvg_member_get(db, branch->name, &member) && member.generation > 0 &&
		cvg_json_is(request, "replica_id", member.replica_id) && cvg_takes_writes(db))
	{
		if (!has_handed_in(db, &member, request))
			return;
		cvg_order_note_followed(branch->name, branch->order.ordered_at);
	}

	/* what we hold against it is about its former replica id */
	cvg_verdicts_set(db, branch->name,
					 CVG_VERDICT_REFUSED | CVG_VERDICT_DISCARDED | CVG_VERDICTS_OF_SERVING, false);
}

/* Take note of what a request says about its branch. */
static void
note_request(CvgDb *db, const char *name, const char *request)
{
	char	   *offer = cvg_json_part(request, "offer");

	cvg_branch_note_asked(db, name);
	if (cvg_json_is(request, "other_group", "true"))
	{
		cvg_verdicts_set(db, name, CVG_VERDICT_AHEAD, true);

		/* a replica id without a suffix may have had another meaning in that group */
		if (strcmp(db->replica_id, db->node_name) == 0)
			cvg_branch_note_claim(db, name, 1);
	}
	if (cvg_json_get(request, "lost") != NULL)
		cvg_verdicts_set(db, name, CVG_VERDICT_LOST_COMMANDS, cvg_json_is(request, "lost", "true"));
	cvg_verdicts_set(db, name, CVG_VERDICT_COPIED_ROWS, cvg_json_is(request, "copied", "true"));
	if (offer != NULL && (cvg_peer_get(db, name).verdicts & CVG_VERDICT_OWES_OFFER) != 0)
	{
		cvg_offer_store(name, offer, cvg_stamp_draw(db));
		cvg_verdicts_set(db, name, CVG_VERDICT_OWES_OFFER | CVG_VERDICT_OWES_COUNTS, false);
	}
}

/* Return the key "had" of an answer. */
static char *
describe_horizons(CvgDb *db, CvgStamp backup_at)
{
	CvgBuf		had = cvg_new_buf();
	CvgBuf		text = cvg_new_buf();

	/* a restored office may still have its former replica id */
	(void) cvg_vclock_set(cvg_visible_clock(db), cvg_slice_cstring(db->replica_id),
						  backup_at != 0 ? backup_at : cvg_last_stamp(db), &had);
	cvg_vclock_print(cvg_buf_slice(&had), &text);
	return cvg_slice_string(cvg_buf_slice(&text));
}

/* Return the keys of an answer that come only with "commands", which is this JSON array. */
static char *
describe_office(CvgDb *db, const char *name, const char *ids)
{
	/* the access is read later, so it is no older than the notes that the branch is told of */
	char	   *compared = compare_commands(ids);
	bool		wants_counts = (cvg_peer_get(db, name).verdicts & CVG_VERDICT_OWES_COUNTS) != 0;
	CvgStamp	backup_at = wants_counts ? cvg_backup_time(db, name) : 0;

	cvg_terms_refresh();
	return cvg_trusted_text("SELECT $1::jsonb || jsonb_build_object('access', $2::jsonb,"
							" 'terms', $3::jsonb, 'dumped', $4, 'dumped_stable', $5,"
							" 'dumped_at', nullif($6, 0), 'has_recovered', $7, 'backup_at', $8,"
							" 'had', $9)", "ssssslbss",
							compared, describe_access(), cvg_terms_as_calls(name),
							cvg_dumped_horizons(), cvg_dumped_stable(),
							cvg_dumped_at(), cvg_note_kind_exists(CVG_NAMED_ORDER_NOTE),
							wants_counts ? psprintf(INT64_FORMAT, backup_at) : NULL,
							wants_counts ? describe_horizons(db, backup_at) : NULL);
}

char *
cvg_branch_tell_order(CvgDb *db, const char *name, const char *request)
{
	const CvgBranch *branch = cvg_branch_find(name);
	char	   *followed = cvg_json_get(request, "followed");
	char	   *ids = cvg_json_part(request, "commands");
	bool		is_named;
	bool		waits;

	if (branch == NULL || followed == NULL || !cvg_json_is(request, "recovers", "true"))
		return "{}";
	cvg_branch_publish(db, branch);
	note_request(db, name, request);
	is_named = cvg_branch_is_named(name);
	if (cvg_branch_has_order(branch) && pg_strtoint64(followed) >= branch->order.ordered_at)
		note_followed(db, branch, request);

	/* a named branch waits for the order that says so */
	waits = cvg_branch_has_order(branch) && cvg_recovery_precedes_order(name);
	return cvg_trusted_text("SELECT jsonb_build_object('ordered_at', $1, 'ignore_commands', $2,"
							" 'ignore_states', $3, 'was_full', $4, 'named', $5, 'wants_offer', $6)"
							" || $7::jsonb", "lbbbbbs",
							waits ? 0 : branch->order.ordered_at,
							branch->order.ignore_commands, branch->order.ignore_states,
							branch->order.was_full, is_named,
							(cvg_peer_get(db, name).verdicts & CVG_VERDICT_OWES_OFFER) != 0,
							ids != NULL ? describe_office(db, name, ids) : "{}");
}
