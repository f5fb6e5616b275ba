/*-------------------------------------------------------------------------
 *
 * send_call.c
 *	  Writing a DDL command, or a call such as replicate(), into converge.commands for other nodes.
 *
 * converge.commands is a replicated table, so a command is sent by inserting its row.  All commands
 * go through cvg_send_text_at().
 *
 * A transaction on one node may create a table and then call converge.replicate().  The other nodes
 * have to do both, or the table's rows could not be applied there.  So such calls are sent like
 * commands.  For a table that was created on each node separately, the user calls replicate() on
 * each node, which compares the rows that the table has there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "commands/extension.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/history.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/capture/truncated_rows.h"
#include "schema/notes/object_names.h"
#include "schema/notes/recreated.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/run/rights.h"
#include "schema/send/own_steps.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_call.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/log/xactlog.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/syscache.h"

bool
cvg_sends_commands(void)
{
	/*
	 * A caller may suspend the need for the setting (OPT_IN).  We do not send our own maintenance
	 * of tables (TRACKING), or DDL nested in a replicated command (SENDING).  A database whose node
	 * name came with a dump takes no part in replication.
	 */
	return (cvg_replicate_ddl || cvg_is_suspended(CVG_DDL_OPT_IN)) && IsTransactionState() &&
		!XactReadOnly && !cvg_is_applying() && !cvg_is_suspended(CVG_DDL_TRACKING) &&
		!cvg_is_suspended(CVG_DDL_SENDING) && !creating_extension && cvg_has_own_name() &&
		cvg_extension_exists();
}

const char *
cvg_send_text(const char *text, Oid role, CvgNewTable new_table)
{
	return cvg_send_text_at(text, role, new_table, GetCurrentTransactionStartTimestamp());
}

const char *
cvg_send_text_at(const char *text, Oid role, CvgNewTable new_table, TimestampTz time)
{
	CvgDb	   *db = cvg_db();
	CvgCommand	sent = {.role = GetUserNameFromId(role, false)};

	Assert(IsTransactionState());
	cvg_check_office(CVG_TASK_COMMAND);

	/*
	 * a text that starts with a comment would be taken for a note
	 * (upgrade/stored_formats/text_notes.c)
	 */
	sent.text = text[0] == '-' ? psprintf(" %s", text) : text;

	sent.id = psprintf("%s:" INT64_FORMAT, db->replica_id, cvg_stamp_draw(db));
	cvg_command_settings(sent.settings, new_table);

	/* other nodes must run the command without the rows that this transaction has truncated */
	cvg_truncated_make_final();
	cvg_delete_truncated_duplicates();
	cvg_command_set_time(&sent, time);
	cvg_command_write(&sent);

	/* it counts as done on this node */
	cvg_command_set_result(sent.id, NULL);
	cvg_step_sent(sent.id, text);
	return sent.id;
}

/*
 * Send a function call about an object, and return whether it was sent.  It is not if DDL is not
 * being replicated, or if the object is not known to be on all nodes.
 *
 * A superuser's call is sent in the name of the object's owner.  If that is a superuser too, it
 * requires converge.accept_superuser_ddl.
 */
static bool
send_call(Oid classid, Oid objid, Oid owner, const char *text)
{
	Oid			role = superuser() ? owner : GetUserId();
	CvgTouch	touch = {CVG_USES,.detail = "",.element = CVG_WHOLE_COMMAND};
	const char *id;

	if (!cvg_sends_commands() || cvg_acts_as_replica() ||
		!cvg_common_object_exists(classid, objid) ||
		(superuser_arg(role) && !cvg_accepts_superusers()))
		return false;
	id = cvg_send_text(text, role, CVG_NEW_TABLE_UNSAID);
	if (cvg_thing_of(&(ObjectAddress) {classid, objid}, &touch.thing))
		cvg_step_touched(id, list_make1(&touch));
	return true;
}

/* Send a function call about a table with send_call(), and return whether it was sent. */
static bool
send_table_call(Oid relid, const char *text)
{
	return send_call(RelationRelationId, relid,
					 GetSysCacheOid1(RELOID, Anum_pg_class_relowner, ObjectIdGetDatum(relid)),
					 text);
}

/* Return ", name => 'value'" for a function call, or "" if value is NULL. */
static const char *
named_argument(const char *name, const char *value)
{
	return value != NULL ? psprintf(", %s => %s", name, quote_literal_cstr(value)) : "";
}

void
cvg_announce_new_table(Oid relid)
{
	/* a table of this name was dropped here, and this one is not that table restored from a dump */
	if (cvg_gone_was_here(cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid))),
						  cvg_slice_cstring(get_rel_name(relid))) && !cvg_is_restored(relid))
		cvg_note_if_recreated(relid);
}

void
cvg_check_empty_on_peers(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	bool		has_key = OidIsValid(cvg_best_key(rel)) || cvg_has_unstable_key(rel);
	const char *node;

	table_close(rel, AccessShareLock);
	node = has_key || cvg_table_is_new(relid) ? NULL :
		cvg_peers_can(CVG_CAN_FIND_EMPTY, &(ObjectAddress) {RelationRelationId, relid})->missing_on;
	if (node != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot replicate table \"%s\"", get_rel_name(relid)),
				 errdetail("It has no key, and is not empty on node \"%s\".", node),
				 errhint("Give it a key, or truncate it on that node. To keep it local, exclude it "
						 "with converge.replicate_schema().")));
}

void
cvg_announce_replicate(Oid relid, const char *key, const char *granularity,
					   const char *on_delete, const char *state)
{
	char		kind = get_rel_relkind(relid);
	char	   *call;

	/* the caller reports what is wrong */
	if ((kind != RELKIND_RELATION && kind != RELKIND_PARTITIONED_TABLE) ||
		!cvg_class_ownercheck(relid, GetUserId()) || cvg_registration_find(relid, NULL))
		return;
	cvg_announce_new_table(relid);
	call = psprintf("SELECT converge.replicate(%s%s%s%s%s)",
					quote_literal_cstr(cvg_qualified_name(relid)), named_argument("key", key),
					named_argument("granularity", granularity),
					named_argument("on_delete", on_delete), named_argument("state", state));
	if (send_table_call(relid, call) && key == NULL)
		cvg_check_empty_on_peers(relid);
}

void
cvg_pass_on_subscriptions(List *tables)
{
	/* a manually configured node that lists no peer yet may be one of several subscribers */
	if (cvg_command_is_foreign() || cvg_own_branch() != NULL ||
		(cvg_own_state() != CVG_NODE_ACTIVE && !cvg_has_other_nodes()))
		return;
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT DISTINCT \"table\"::oid FROM converge.subscribed_tables"
								 " WHERE NOT captured AND \"table\"::oid = ANY ($1)", "O", tables))
	{
		ObjectAddress table = {RelationRelationId, atooid(row[0])};
		CvgSought  *answer = cvg_peers_can(CVG_CAN_FIND_UNSUBSCRIBED, &table);

		if (answer->missing_on == NULL && answer->unknown_on == NULL)
			(void) cvg_trusted_sql("SELECT converge.capture_subscriptions($1)", "o",
								   table.objectId);
	}
}

void
cvg_announce_unreplicate(Oid relid)
{
	char	   *name = quote_literal_cstr(cvg_qualified_name(relid));

	if (!cvg_sends_commands() || !cvg_has_other_nodes())
		return;

	/* a branch could not replicate the table again, and may have the only copy of its rows */
	if (cvg_own_branch() != NULL && cvg_takes_writes(cvg_db()) &&
		(cvg_common_object_exists(RelationRelationId, relid) ||
		 cvg_table_access(relid).read != CVG_REACH_NONE))
		cvg_check_office(CVG_TASK_UNREPLICATE);

	/* for an older table the call concerns one node, as when that node is restored or leaves */
	if (!cvg_table_is_new(relid) ||
		!send_table_call(relid, psprintf("SELECT converge.unreplicate(%s)", name)))
		ereport(NOTICE,
				(errmsg("replication of table \"%s\" stops on this node only", get_rel_name(relid)),
				 errhint("To stop it on all nodes, use converge.make_local(%s). To change options, "
						 "use converge.set_table_options().", name)));
}

void
cvg_send_schema_call(Oid schema)
{
	CvgSchemaNote note = cvg_schema_note(schema);
	const char *names = "";

	/* this "note" is just the schema's row in converge.replicated_schemas */
	if (!note.found)
		return;
	foreach_ptr(char, name, note.exclude)
		names = psprintf("%s%s%s", names, names[0] != '\0' ? ", " : "", quote_literal_cstr(name));
	send_call(NamespaceRelationId, schema,
			  GetSysCacheOid1(NAMESPACEOID, Anum_pg_namespace_nspowner, ObjectIdGetDatum(schema)),
			  psprintf("SELECT converge.replicate_schema(%s, ARRAY[%s]::pg_catalog.name[], true)",
					   quote_literal_cstr(get_namespace_name(schema)), names));
}
