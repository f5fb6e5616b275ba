/*-------------------------------------------------------------------------
 *
 * lost_items.c
 *	  The commands, notes and values that named branches have offered, in their old order.
 *
 * Only the notes are taken that have changed something for good.  The others were about writes or
 * holds of their time, and the branches drop them when they are reinitialized.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "catalog/namespace.h"
#include "group/members/give_orders.h"
#include "group/recovery/lost_items.h"
#include "node/backend/errors.h"
#include "node/backend/json_fields.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "replication/reports/branch_reports.h"
#include "schema/notes/access_notes.h"
#include "schema/notes/schema_notes.h"
#include "schema/replicate/replicate.h"
#include "schema/run/run_command.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/varlena.h"

/* The id, row and holders of each item in the offers $1, the oldest first. */
static const char items_query[] =
"SELECT id, min(item::text), string_agg(holder, ',') FROM ("
"   SELECT i ->> 'id', i, o.key FROM jsonb_each($1::jsonb) o,"
"     jsonb_array_elements(o.value -> 'items') i"
"   WHERE i ?& '{command,role}' AND NOT i ? 'kind' OR jsonb_typeof(i -> 'facts') = 'object'"
"     AND i ->> 'kind' IN ('branch_access', 'dropped', 'key_change', 'key_release', 'made_local',"
"       'migration', 'options', 'row_erasure', 'schema_rule', 'secret')"
"   UNION ALL SELECT concat(v.node_name, ':', v.declared_at), to_jsonb(v), o.key"
"   FROM jsonb_each($1::jsonb) o, jsonb_to_recordset(o.value -> 'values')"
"     v (node_name text, owns text[], declared_at int8)"
"   WHERE v.node_name <> $2 AND v.owns IS NOT NULL) a (id, item, holder)"
" WHERE id ~ '^[^:]+:[1-9][0-9]{0,17}$' GROUP BY id ORDER BY split_part(id, ':', 2)::int8, id";

void
cvg_ask_for_offer(CvgDb *db, const char *name, bool with_counts)
{
	int			owed = CVG_VERDICT_OWES_OFFER | (with_counts ? CVG_VERDICT_OWES_COUNTS : 0);
	int			before = cvg_peer_get(db, name).verdicts;
	CvgMemberSlot member;

	cvg_verdicts_set(db, name, owed, true);

	/* it makes its offer when it connects, and must not be interrupted then */
	if ((before & owed) != owed &&
		cvg_member_get(db, name, &member) && member.server_pid != 0 &&
		cvg_node_state(name) != CVG_NODE_JOINING)
		(void) kill(member.server_pid, SIGTERM);
}

char *
cvg_offers_add(const char *offers, const char *name, const char *offer)
{
	return cvg_trusted_text("SELECT coalesce($1::jsonb, '{}') || jsonb_build_object($2, $3::jsonb)",
							"sss", offers, name, offer);
}

/* Return the text of a field of an item; "" if it is null. */
static char *
field_of(const CvgLostItem *item, const char *key)
{
	char	   *text = cvg_json_get(item->fields, key);

	return text != NULL ? text : "";
}

/* Parse the command of a CvgLostItem, under its own settings.  A CvgAttemptFn. */
static void
parse_command(void *arg)
{
	CvgLostItem *item = arg;
	int			nest = cvg_command_enter(&item->command);

	item->stmt = cvg_command_parse(item->command.text)->stmt;
	AtEOXact_GUC(false, nest);
}

/* Fill in an item that is a command. */
static void
read_command(CvgLostItem *item)
{
	List	   *settings = cvg_json_elements(cvg_json_part(item->fields, "settings"));

	item->kind = CVG_ITEM_COMMAND;
	item->command = (CvgCommand) {item->id, field_of(item, "command"), field_of(item, "role")};
	for (int i = 0; i < CVG_COMMAND_SETTINGS; i++)
	{
		char	   *setting = i < list_length(settings) ? cvg_json_unquote(list_nth(settings, i)) :
			NULL;

		item->command.settings[i] = setting != NULL ? setting : "";
	}
	cvg_rethrow_if_canceled(cvg_attempt(parse_command, item));
}

/* Return the item for a row of items_query. */
static CvgLostItem *
read_item(const CvgColumnText *row)
{
	CvgLostItem *item = palloc0_object(CvgLostItem);
	char	   *kind = cvg_json_get(row[1], "kind");

	item->id = row[0];
	item->fields = row[1];
	(void) SplitGUCList(row[2], ',', &item->holders);
	if (kind != NULL)
	{
		item->kind = CVG_ITEM_NOTE;
		item->row = (CvgNoteRow) {item->id, kind,
			DatumGetJsonbP(DirectFunctionCall1(jsonb_in,
											   CStringGetDatum(cvg_json_part(row[1], "facts"))))};
		(void) cvg_note_decode(&item->row, &item->note);
		item->record = cvg_record_decode(&item->row);

		/* an erasure has to meet the rows and records that the hand-in brings */
		item->follows_rows = item->note.kind == CVG_NOTE_ERASURE;
	}
	else if (cvg_json_get(row[1], "node_name") != NULL)
	{
		item->kind = CVG_ITEM_VALUES;
		item->branch = field_of(item, "node_name");
		item->owns = cvg_trusted_text("SELECT owns FROM jsonb_to_record($1::jsonb) v (owns text[])",
									  "s", row[1]);
	}
	else
		read_command(item);
	return item;
}

/*
 * Tell the commands of a migration about it; they are among the items before it.  Returns false if
 * it has only refreshed views, which is then left until the rows are back.
 */
static bool
link_commands(List *items, const CvgLostItem *migration)
{
	const CvgMigration *m = &migration->record->migration;
	List	   *commands = NIL;
	bool		only_refreshes = true;
	int			at = list_length(items);

	for (const CvgStep *step = m->steps + m->nsteps - 1; step >= m->steps; step--)
	{
		CvgLostItem *item = NULL;

		while (item == NULL && at > 0 &&
			   cvg_command_stamp(((CvgLostItem *) list_nth(items, at - 1))->id) >=
			   cvg_command_stamp(step->command))
		{
			item = list_nth(items, --at);
			if (item->kind != CVG_ITEM_COMMAND || strcmp(item->id, step->command) != 0)
				item = NULL;
		}
		only_refreshes &= item != NULL && item->stmt != NULL && IsA(item->stmt, RefreshMatViewStmt);
		if (item != NULL)
		{
			item->step = step;
			commands = lappend(commands, item);
		}
	}
	foreach_ptr(CvgLostItem, item, commands)
	{
		item->migration = only_refreshes ? NULL : migration;
		item->follows_rows = only_refreshes;
	}
	return !only_refreshes;
}

/*
 * Is this the note that the last of these items, a command, has dropped a table's key?  It is taken
 * first, since a table cannot give up its key while the command has its rows quarantined.
 */
static bool
is_dropped_key(List *items, const CvgLostItem *item)
{
	return item->kind == CVG_ITEM_NOTE && item->note.kind == CVG_NOTE_KEY_CHANGE &&
		item->note.key_change.columns[0] == '\0' && items != NIL &&
		((CvgLostItem *) llast(items))->kind == CVG_ITEM_COMMAND;
}

/* Return the items (CvgLostItem *) in an object of offers, the oldest first. */
static List *
offered_items(const char *offers)
{
	List	   *all = NIL;

	foreach_ptr(CvgColumnText, row, cvg_trusted_rows(items_query, "ss", offers, cvg_node_name))
	{
		CvgLostItem *item = read_item(row);

		if (is_dropped_key(all, item))
			all = list_insert_nth(all, list_length(all) - 1, item);
		else if (item->record == NULL || link_commands(all, item))
			all = lappend(all, item);
	}
	return all;
}

List *
cvg_lost_items(const char *offers)
{
	List	   *all = offered_items(offers);
	List	   *lost = NIL;
	List	   *refreshes = NIL;
	CvgLostItem *next = NULL;

	/* of the refreshes of a view, the last one is enough */
	for (int i = list_length(all) - 1; i >= 0; i--)
	{
		CvgLostItem *item = list_nth(all, i);

		if (item->kind == CVG_ITEM_COMMAND && item->follows_rows)
		{
			String	   *text = makeString(pstrdup(item->command.text));

			if (list_member(refreshes, text))
				continue;
			refreshes = lappend(refreshes, text);
		}
		if (!cvg_item_is_lost(item))
			continue;
		lost = lcons(item, lost);
		if (!item->follows_rows)
			next = item;
		else if (item->kind == CVG_ITEM_NOTE && next != NULL)
			next->erasures = lcons(&item->note, next->erasures);
	}
	return lost;
}

bool
cvg_item_is_lost(const CvgLostItem *item)
{
	CvgCommand	command;

	if (item->kind == CVG_ITEM_VALUES)
		return cvg_branch_find(item->branch) == NULL ||
			(cvg_branch_find(item->branch)->declared_at < cvg_command_stamp(item->id) &&
			 cvg_trusted_sql("SELECT WHERE $1::text[] @> $2::text[] AND $1::text[] <@ $2::text[]",
							 "ss", item->owns,
							 cvg_array_text(cvg_branch_find(item->branch)->owns)) == 0);
	return !cvg_command_was_seen(item->id) && cvg_note_row_find(item->id) == NULL &&
		!cvg_command_find(item->id, &command);
}

Oid
cvg_item_relation(const CvgLostItem *item, const RangeVar *name)
{
	int			nest = cvg_command_enter(&item->command);
	Oid			relid = RangeVarGetRelid(makeRangeVar(name->schemaname, name->relname, -1), NoLock,
										 true);

	AtEOXact_GUC(false, nest);
	return relid;
}

/* Return the call that has written a note, or NULL if it was part of another. */
static const char *
call_of(const CvgNote *note)
{
	const char *table = quote_literal_cstr(quote_qualified_identifier(note->schema, note->table));
	const CvgAccessNote *access = &note->branch_access;

	if (note->kind == CVG_NOTE_BRANCH_ACCESS && (uint64) access->read <= CVG_REACH_ALL &&
		(uint64) access->write <= CVG_REACH_ALL)
		return psprintf("SELECT converge.set_branch_access(%s, %s)", table,
						cvg_access_arguments(access));
	if (note->kind == CVG_NOTE_OPTIONS &&
		(uint64) note->options.granularity <= CVG_GRANULARITY_ROW &&
		(uint64) note->options.on_delete <= CVG_ON_DELETE_UPDATE_WINS)
		return psprintf("SELECT converge.set_table_options(%s, '%s', '%s')", table,
						cvg_granularities[note->options.granularity],
						cvg_delete_policies[note->options.on_delete]);
	if (note->kind == CVG_NOTE_SCHEMA_RULE)
		return cvg_schema_rule_call(cvg_rule_in_note(note));
	if (note->kind == CVG_NOTE_MADE_LOCAL)
		return psprintf("SELECT converge.make_local(%s)", table);
	if (note->kind == CVG_NOTE_KEY_CHANGE)
		return psprintf("SELECT converge.change_key(%s, the index on (%s))", table,
						note->key_change.columns);
	return note->kind == CVG_NOTE_ERASURE && !note->erasure.repeated ?
		psprintf("SELECT converge.erase(%s, one row)", table) : NULL;
}

const char *
cvg_item_text(const CvgLostItem *item)
{
	return item->kind == CVG_ITEM_COMMAND ? item->command.text :
		item->kind == CVG_ITEM_NOTE ? call_of(&item->note) :
		psprintf("SELECT converge.add_branch(%s, %s)", quote_literal_cstr(item->branch),
				 quote_literal_cstr(item->owns));
}

List *
cvg_lost_removals(CvgDb *db, const char *offers)
{
	List	   *lost = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT node_name, max(replica_id) FROM jsonb_each($1::jsonb) o,"
								 "   jsonb_to_recordset(o.value -> 'removed')"
								 "     m (node_name text, replica_id text)"
								 " WHERE split_part(replica_id, '~', 1) = node_name"
								 "   AND node_name <> $2 GROUP BY 1 ORDER BY 1", "ss", offers,
								 db->node_name))
	{
		if (!cvg_node_was_removed(db, row[0]))
			lost = lappend(lost, row);
	}
	return lost;
}

List *
cvg_offered_strategies(const char *offers)
{
	List	   *descs = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT min(o.key), s FROM jsonb_each($1::jsonb) o,"
								 "   jsonb_array_elements_text(o.value -> 'strategies') s"
								 " WHERE s IS NOT NULL GROUP BY s", "s", offers))
	{
		CvgDescriptor *desc = palloc_object(CvgDescriptor);
		char	   *bytes = palloc(strlen(row[1]) / 2);
		size_t		len = hex_decode(row[1], strlen(row[1]), bytes);

		cvg_check_message(cvg_descriptor_decode(cvg_slice(bytes, len), desc, NULL), row[0],
						  "description of a table");
		descs = lappend(descs, desc);
	}
	return descs;
}
