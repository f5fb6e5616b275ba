/*-------------------------------------------------------------------------
 *
 * join_group.c
 *	  join_group(): make an empty database a node of the group that a member belongs to.
 *
 * The setup worker runs cvg_join_group() (runner.c), in these steps:
 *
 * 1. Ask the member about the group, and check all that can be checked, including that the member
 *    can log in here.  Nothing is changed but the grant that this takes.  Then copy the properties
 *    of the database, on which the schema and the code in it may rely.
 * 2. In one transaction: load the schema, name the node, take the group's settings, and record the
 *    node as joining.  From then on it takes no writes, also after a restart.
 * 3. Have the member add us to its peers, and reserve a sequence offset.
 * 4. Copy the rows, as join() does.  The join is started before we have peers, since their logs may
 *    hold commands that the schema includes already.  node/catalog/dumped_schema.c deals with
 *    migrations meanwhile.
 * 5. Move the sequences, refresh materialized views, and record the node as active.
 * 6. Tell all members, and report those that will not connect to us.
 *
 * Each step notices if it was done before, so the call can be repeated after any failure.  A copy
 * of a member's files has the schema and the rows already: see physical_copy.c.
 *
 * The *description* is the member's row of converge_internal.group_description, as JSON.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/group_id.h"
#include "group/members/branch_requests.h"
#include "group/members/membership_calls.h"
#include "group/setup/newcomer.h"
#include "group/setup/owner_code.h"
#include "group/setup/restored.h"
#include "group/setup/setup.h"
#include "group/setup/start_join.h"
#include "node/backend/json_fields.h"
#include "node/backend/scope.h"
#include "node/backend/wait_event.h"
#include "node/catalog/commands.h"
#include "node/catalog/damage.h"
#include "node/catalog/dumped_schema.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/node.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/join_state.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/db_settings.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/ids/ids.h"
#include "storage/lock.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

#define LOOK_MS			20
#define HOLD_MS			200		/* between two looks at a hold on the join */
#define LINKS_MS		30000	/* for the first answers of all peers */
#define VOTER_TRIES		3

/* While migrations change the member's schema: how often to try the dump, and the copy of rows. */
#define QUIET_DUMP_TRIES	2	/* in the hope that nothing changes meanwhile */
#define DUMP_TRIES			20
#define SCHEMA_TRIES		5

/* ----------------------------------------------------------------
 *		Becoming a node
 * ----------------------------------------------------------------
 */

/*
 * Store the group's settings that differ from ours.  Only those are taken that we would pass to a
 * new node ourselves, whatever the member sends.
 */
static void
take_settings(const CvgNewcomer *j)
{
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT s.key, s.value FROM jsonb_each_text($1::jsonb -> 'settings') "
							  "s JOIN converge_internal.group_settings() own ON own.name = s.key"
							  " WHERE own.is_copied AND s.value <> own.value", j->group))
		cvg_new_node_set(row[0], row[1]);
}

/* The settings that are stored for this database, as an array. */
static const char stored_settings_query[] =
"SELECT ARRAY(SELECT unnest(setconfig) FROM pg_db_role_setting, pg_database d"
"   WHERE setdatabase = d.oid AND datname = current_database() AND setrole = 0)";

/*
 * Load a dump of the member's schema.  group is a converge_internal.group_description that fits the
 * dump.
 */
static void
load_dump(CvgNewcomer *j, const char *script, const char *group)
{
	char	   *before = cvg_trusted_text(stored_settings_query, "");

	cvg_load_schema(j->member, script, group);
	cvg_inbound_roles_import(cvg_json_part(j->answer, "inbound_roles"));

	/* the scripts of some extensions change the search_path of the database */
	if (strcmp(before, cvg_trusted_text(stored_settings_query, "")) != 0)
		cvg_copy_properties(&j->node, j->member, j->group);
}

/*
 * Dump the member's schema and load it.  has_changed says that the schema has changed since an
 * earlier dump.
 *
 * We have to know what the dump includes.  That is certain if the schema has not changed meanwhile.
 * If it keeps changing by replicated commands, a list of those that the dump includes will do.
 */
static void
copy_schema(CvgNewcomer *j, bool has_changed)
{
	bool		can_follow = strcmp(cvg_json_get(j->group, "ddl"), "true") == 0;
	MemoryContext caller = CurrentMemoryContext;
	MemoryContext dump_mcxt = AllocSetContextCreate(caller, "pg_converge schema dump",
													ALLOCSET_DEFAULT_SIZES);

	ereport(NOTICE, (errmsg("copying the schema from node \"%s\"", j->member)));
	for (int tries = 1; tries <= DUMP_TRIES; tries++)
	{
		char	   *version = cvg_json_get(j->group, "schema_version");
		CvgSchemaDump dump = {j->member, j->member_conninfo, j->node.name,
		can_follow && (has_changed || tries > QUIET_DUMP_TRIES)};
		ErrorData  *error;
		bool		was_quiet;

		/* free the dump of the previous try */
		MemoryContextReset(dump_mcxt);
		MemoryContextSwitchTo(dump_mcxt);
		error = cvg_attempt(j->member_is_inbound || cvg_view_has_branch(j->answer, j->node.name) ?
							cvg_ask_for_schema : cvg_dump_schema, &dump);
		MemoryContextSwitchTo(caller);
		cvg_rethrow_if_canceled(error);
		cvg_newcomer_ask_description(j, CVG_WITH_VERSION);
		was_quiet = strcmp(version, cvg_json_get(j->group, "schema_version")) == 0;

		/* pg_dump also fails if an object is dropped while it runs */
		if (error != NULL && was_quiet)
			ReThrowError(error);
		if (error != NULL || (!was_quiet && !dump.lists_commands))
			continue;

		/* an empty version records that the schema keeps changing */
		load_dump(j, dump.script, !dump.lists_commands ? j->group :
				  cvg_trusted_text("SELECT jsonb_build_object('schema_version', '',"
								   " 'commands', $1::jsonb, 'tables', $2::jsonb -> 'tables')", "ss",
								   dump.commands, j->group));
		MemoryContextDelete(dump_mcxt);
		return;
	}
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not copy the schema of node \"%s\" because it keeps changing",
					j->member),
			 errhint("Call converge.join_group() again after the migration has finished.")));
}

/* Call copy_schema() for the CvgNewcomer "arg". */
static void
copy_first_schema(void *arg)
{
	copy_schema(arg, false);
}

/*
 * Go on with the schema that this database has.  If that has none of the group's tables, and only
 * the objects of superusers, it may as well be from a template, so the group's is added if it fits.
 */
static void
use_own_schema(CvgNewcomer *j)
{
	if (cvg_newcomer_may_lack_schema(j))
	{
		ErrorData  *error = cvg_attempt(copy_first_schema, j);

		cvg_rethrow_if_canceled(error);
		if (error == NULL)
			return;
		ereport(WARNING,
				(errmsg("could not copy the schema of node \"%s\": %s", j->member, error->message),
				 errdetail("This database is assumed to have that schema already.")));
	}
	cvg_load_schema(j->member, NULL, j->group);
}

/* After a failure, let the user correct the schema that they have loaded, on this node alone. */
static void
keep_ddl_local(void)
{
	cvg_step_begin();
	if (cvg_own_state() == CVG_NODE_JOINING && cvg_schema_drop_script() == NULL)
	{
		cvg_db_setting_store("converge.replicate_ddl", "off");
		cvg_db_settings_announce();
	}
	cvg_step_commit();
}

/* Do step 2: load the schema, store the name and settings, and record the node's state. */
static void
become_node(CvgNewcomer *j)
{
	char	   *group_id;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_step_begin();
	if (cvg_own_state() != CVG_NODE_JOINING && j->is_copy)
		cvg_copy_leave_original();
	else if (cvg_own_state() != CVG_NODE_JOINING ? !j->witness : cvg_newcomer_dropped_schema(j))
	{
		cvg_newcomer_ask_description(j, CVG_WITH_VERSION);
		cvg_newcomer_check_empty(j);
		cvg_refuse_if_obstacles(&j->node, "join the group");
		cvg_restored_empty();
		if (cvg_newcomer_needs_schema(j))
			copy_schema(j, false);
		else
			use_own_schema(j);
	}
	cvg_inbound_roles_import(cvg_json_part(j->answer, "inbound_roles"));
	take_settings(j);
	group_id = cvg_json_get(j->answer, "group_id");
	if (group_id != NULL && cvg_group_id_verdict(cvg_group_id, group_id, false) == CVG_GROUP_ADOPT)
		cvg_new_node_set("converge.group_id", group_id);
	cvg_new_node_set("converge.node_name", j->node.name);
	cvg_new_node_configure(&j->node);
	cvg_own_state_write(j->node.name, j->witness ? CVG_NODE_WITNESS : CVG_NODE_JOINING);
	cvg_step_commit();
	if (j->is_copy)
		cvg_copy_await_identity();
}

/*
 * Should we add a peer of the member, at this location, to our own peers?  converge.accept_peers
 * must allow it.  A node behind NAT has a login of its own, and may have no route to the others, so
 * it takes only links that work.
 */
static bool
should_link(const CvgNewcomer *j, const char *name, const char *location)
{
	char		role[NAMEDATALEN];
	CvgContact	contact = {pstrdup(name), cvg_conninfo_combine(location, j->member_conninfo)};

	return cvg_peer_list_accepts(location, true) &&
		(!cvg_conninfo_inbound_role(j->node.conninfo, role) ||
		 (strcmp(name, j->member) != 0 && cvg_contact_ask(&contact, cvg_gossip_request(j->db))));
}

/*
 * Return the contacts to link to: the member, our own peers, and some of the member's peers.  For
 * the last, an address that the server lists for converge.auto_join is preferred.
 */
static List *
known_nodes(const CvgNewcomer *j)
{
	List	   *contacts = cvg_contacts_add(NIL, j->member, j->member_conninfo);
	CvgWish    *wish = cvg_wish();
	char	   *peers = cvg_json_part(j->answer, "peers");
	/* true for those that are removed */
	char	   *members = cvg_json_part(j->answer, "members");

	foreach_ptr(CvgContact, contact, cvg_contacts())
		contacts = cvg_contacts_add(contacts, contact->name, contact->conninfo);

	/* we catch up with our other inbound peers, whose changes an inbound member cannot relay */
	for (int i = 0; j->member_is_inbound && wish != NULL && i < wish->npeers; i++)
	{
		const CvgPeerSpec *peer = &wish->peers[i];
		char		role[NAMEDATALEN];

		if (cvg_conninfo_inbound_role(peer->conninfo, role) &&
			strcmp(peer->name, j->node.name) != 0 && !cvg_json_is(members, peer->name, "true"))
			contacts = cvg_contacts_add(contacts, peer->name, peer->conninfo);
	}
	foreach_ptr(char, name, cvg_json_keys(peers))
	{
		char	   *address = cvg_json_get(peers, name);
		char	   *location = address != NULL ? cvg_conninfo_location(address) : NULL;
		char	   *wished = cvg_wished_address(wish, name);

		if (cvg_json_is(members, name, "true") || strcmp(name, j->node.name) == 0 ||
			list_length(contacts) >= CVG_MAX_PEERS - 1)
			continue;
		if (wished != NULL && location != NULL && cvg_conninfo_location(wished) != NULL)
			contacts = cvg_contacts_add(contacts, name, wished);
		else if (cvg_node_name_problem(name) == NULL && location != NULL &&
				 !j->member_is_inbound && should_link(j, name, location))
			contacts = cvg_contacts_add(contacts, name,
										cvg_conninfo_combine(location, j->member_conninfo));
	}
	return contacts;
}

/* Raise an error if a contact has answered that our member was removed, which that may not know. */
static void
check_member_stays(const CvgNewcomer *j, List *contacts)
{
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (cvg_json_is(cvg_json_part(contact->answer, "members"), j->member, "true"))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("node \"%s\" was removed from its group", j->member),
					 errhint("Join through a member, such as \"%s\".", contact->name)));
	}
}

/*
 * Store the contacts in converge.peers.  The member comes first, as the model for the logins of
 * later peers.
 */
static void
store_peers(const CvgNewcomer *j, List *contacts)
{
	contacts = lcons(linitial(cvg_contacts_add(NIL, j->member, j->member_conninfo)),
					 list_copy(contacts));
	foreach_ptr(CvgContact, contact, contacts)
	{
		char	   *stored = cvg_peer_list_find(contact->name);

		if (stored == NULL || strcmp(stored, contact->conninfo) != 0)
			cvg_peer_list_set(contact->name, contact->conninfo);
	}
}

/*
 * Start the copy, unless an earlier call has left one running, and wait until writers have ended.
 * An outdated schema is loaded again first, unless it keeps changing and no copy has failed.
 */
static void
start_copy(CvgNewcomer *j, bool has_failed)
{
	Assert(!IsTransactionOrTransactionBlock());
	if (cvg_join_state(j->db) != CVG_JOIN_NONE)
		return;
	cvg_step_begin();
	if (cvg_schema_is_outdated(j->group) && (has_failed || !cvg_schema_is_moving()))
		copy_schema(j, has_failed);
	cvg_copy_undumped(j->member, j->member_conninfo);
	cvg_step_commit();
	ereport(NOTICE, (errmsg("copying rows from node \"%s\"", j->member)));
	cvg_join_request(j->db, j->member);
	while (cvg_join_state(j->db) == CVG_JOIN_FENCING)
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
}

/*
 * Can a migration be the reason why the copy has failed?  That is so if the member's schema has
 * changed, or if its snapshot lacked a DDL command of our dump.  A member loses commands when it is
 * restored from a backup, and may have got them back from its peers by now.
 */
static bool
schema_has_changed(CvgNewcomer *j)
{
	bool		changed;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_step_begin();
	cvg_newcomer_ask_description(j, CVG_WITH_VERSION);
	changed = cvg_schema_is_outdated(j->group) || cvg_join_get(j->db).schema_ahead;
	cvg_step_commit();
	return changed;
}

/* Report the commands that were not run here.  Usually it is the receiver that has tried them. */
static void
warn_of_failed_commands(void)
{
	foreach_ptr(char, error, cvg_command_errors())
		ereport(WARNING,
				(errmsg("could not execute a command that was issued during the join: %s", error),
				 errhint("See converge.check().")));
}

/* Do step 4: copy the rows and catch up, or resume where an earlier call has stopped. */
static void
copy_rows(CvgNewcomer *j, List *contacts)
{
	bool		copied;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_step_begin();
	copied = cvg_schema_is_caught_up() ||
		cvg_trusted_sql("SELECT FROM converge.stat_join WHERE state = 'done'", "") > 0;
	cvg_step_commit();
	for (int tries = 1; !copied; tries++)
	{
		start_copy(j, tries > 1);
		cvg_step_begin();
		store_peers(j, contacts);
		cvg_step_commit();
		copied = cvg_join_await_rows(j->db);
		if (!copied && (tries == SCHEMA_TRIES || !schema_has_changed(j)))
			cvg_join_await(j->db, j->member, NULL); /* reports the error */
	}
	cvg_step_begin();
	CVG_SUSPEND(CVG_JOIN_SETUP);
	{
		cvg_schema_catch_up(j->node.ddl || cvg_accept_ddl == CVG_ACCEPT_ALL);
	}
	CVG_END_SCOPE();
	warn_of_failed_commands();
	cvg_step_commit();
	cvg_join_await(j->db, j->member, NULL);
}

/* ----------------------------------------------------------------
 *		After the rows
 * ----------------------------------------------------------------
 */

/*
 * Refresh the materialized views that are populated on the member, and warn of those that fail.  A
 * view fails until those that it reads are populated, so failed views are tried again as long as
 * any succeeds.
 */
static void
refresh_views(const CvgNewcomer *j)
{
	List	   *views = cvg_json_rows("SELECT c.oid::regclass, NULL, c.oid FROM pg_class c"
									  " WHERE c.relkind = 'm' AND c.oid IN (SELECT to_regclass(v)"
									  "   FROM jsonb_array_elements_text($1::jsonb -> 'views') v)"
									  " ORDER BY c.oid", j->group);

	foreach_ptr(CvgColumnText, row, views)

		/* so that no view is computed from the stale contents of another */
		(void) cvg_trusted_sql(psprintf("REFRESH MATERIALIZED VIEW %s WITH NO DATA", row[0]), "");
	for (int before = list_length(views) + 1; views != NIL && list_length(views) < before;)
	{
		List	   *failed = NIL;

		before = list_length(views);
		foreach_ptr(CvgColumnText, row, views)
		{
			ErrorData  *error = cvg_attempt(cvg_refresh_as_owner, row[0]);

			cvg_rethrow_if_canceled(error);
			if (error == NULL)
				ereport(NOTICE, (errmsg("refreshed materialized view %s", row[0])));
			else
			{
				row[1] = error->message;
				failed = lappend(failed, row);
			}
		}
		views = failed;
	}
	foreach_ptr(CvgColumnText, row, views)
	{
		if (cvg_own_branch() == NULL)
			cvg_damage_record(atooid(row[2]), CVG_DAMAGE_EMPTY_VIEW, atooid(row[2]), 0);
		ereport(WARNING,
				(errmsg("could not refresh materialized view %s: %s", row[0], row[1]),
				 errhint("Run REFRESH MATERIALIZED VIEW %s.", row[0])));
	}
}

/*
 * Advance the sequences and record the node as active, so that it accepts writes.  First wait while
 * another node has asked us to hold back, because it is changing the key that identifies the rows
 * of a table: no node may write under the old key meanwhile.
 */
static void
become_active(const CvgNewcomer *j)
{
	Assert(!IsTransactionOrTransactionBlock());
	for (bool told = false;; told = true)
	{
		const char *holder;
		bool		any;

		cvg_step_begin();
		(void) cvg_own_state_lock();
		holder = cvg_key_holder(CVG_HOLD_ON_JOIN, &any);
		if (holder == NULL)
			break;
		cvg_step_commit();
		if (!told)
			ereport(NOTICE,
					(errmsg("waiting for node \"%s\" to finish changing a key", holder),
					 errhint("If that takes long, see converge.check().")));
		(void) cvg_wait_latch(HOLD_MS, CVG_WAIT_SYNC);
	}
	cvg_key_holds_forget(CVG_HOLD_ON_JOIN);
	cvg_ids_joined(cvg_json_get(j->group, "sequences"));
	cvg_own_state_write(j->node.name, CVG_NODE_ACTIVE);
	cvg_step_commit();
}

/*
 * Add this witness to the voters, for the CvgNewcomer "arg".  Choosing the first voters takes a
 * link to each member, so if we lack one, as to an inbound node, we leave it to the member that we
 * have joined through.
 */
static void
add_to_voters(void *arg)
{
	const CvgNewcomer *j = arg;
	ErrorData  *error = NULL;
	bool		reaches_all = true;
	char	   *members = cvg_json_part(j->answer, "members");

	foreach_ptr(char, name, cvg_json_keys(members))
		reaches_all &= !cvg_json_is(members, name, "false") || cvg_peer_list_find(name) != NULL;
	if (!reaches_all)
		(void) cvg_membership_ask(j->member, j->member_conninfo,
								  cvg_membership_request("enlist", j->node.name, NULL), &error);
	if (reaches_all || error != NULL)
		cvg_add_to_voters(j->node.name);
}

/* Make this witness a voter, with a few tries.  A failure is only a warning. */
static void
become_voter(CvgNewcomer *j)
{
	ErrorData  *error = NULL;

	for (int i = 0; i < VOTER_TRIES && (i == 0 || error != NULL); i++)
	{
		error = cvg_attempt(add_to_voters, j);
		cvg_rethrow_if_canceled(error);
	}
	if (error != NULL)
		ereport(WARNING,
				(errmsg("could not make this witness a voter: %s", error->message),
				 errhint("When all nodes are up, call converge.set_voters() with their names.")));
	else
		ereport(NOTICE,
				(errmsg("voters are now %s",
						cvg_trusted_text("SELECT string_agg(v, ', ' ORDER BY v)"
										 " FROM converge.voters() v", ""))));
}

/* Has our link to each of these nodes been answered, or failed?  Takes db->lock. */
static bool
links_are_tried(CvgDb *db, List *contacts)
{
	foreach_ptr(CvgContact, contact, contacts)
	{
		CvgPeerSlot link = cvg_peer_get(db, contact->name);

		if (link.last_contact == 0 && link.failures == 0 && !link.paused && !link.optional)
			return false;
	}
	return true;
}

/*
 * Wait up to LINKS_MS until our receivers have tried each contact.  A node accepts our gossip only
 * after their handshake with it.
 */
static void
await_links(const CvgNewcomer *j, List *contacts)
{
	Assert(!IsTransactionOrTransactionBlock());
	for (int waited = 0; waited < LINKS_MS && !links_are_tried(j->db, contacts); waited += LOOK_MS)
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
}

/* Send our state and address to the members, and warn of each that will not connect to us. */
static void
tell_members(CvgNewcomer *j, List *contacts)
{
	char	   *request = cvg_gossip_request(j->db);

	(void) cvg_contacts_ask(contacts, request);
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (contact->answer == NULL)
			ereport(NOTICE,
					(errmsg("could not reach node \"%s\", which will learn of this node later",
							contact->name),
					 contact->error != NULL && contact->error->detail != NULL ?
					 errdetail_internal("%s", contact->error->detail) : 0));
		else if (cvg_json_part(cvg_json_part(contact->answer, "peers"), j->node.name) == NULL)
			ereport(WARNING,
					(errmsg("node \"%s\" is not configured to connect to this node", contact->name),
					 errdetail("It receives the changes of this node only through other nodes."),
					 errhint("On node \"%s\", run SELECT converge.add_peer(%s, %s);", contact->name,
							 quote_literal_cstr(j->node.name),
							 quote_literal_cstr(j->node.conninfo))));
		if (contact->answer != NULL)
			cvg_roster_merge(j->db, cvg_json_get(contact->answer, "roster"));
	}
}

/* Warn of what will not work here: properties that were not copied, DDL, and unique ids. */
static void
warn_of_limits(const CvgNewcomer *j)
{
	if (j->witness)
		return;
	cvg_name_missing_properties(j->member, j->group);
	if (j->node.ddl)
		cvg_warn_of_superusers(j->group);
	if (!j->node.ddl && cvg_accept_ddl == CVG_ACCEPT_OFF &&
		strcmp(cvg_json_get(j->group, "ddl"), "true") == 0)
		ereport(WARNING,
				(errmsg("node \"%s\" replicates DDL, but this node does not accept it",
						j->member),
				 errdetail("Replication to this node stops at each migration until the migration "
						   "is run on this node, and migrations of this node stay here."),
				 errhint("Call converge.join_group() again, with ddl => true.")));
	if (cvg_own_numbers().number == 0 && strcmp(cvg_json_get(j->group, "sequences"), "{}") != 0)
		ereport(WARNING,
				(errmsg("group has no sequence offsets, so its nodes can generate the same ids"),
				 errhint("Call converge.own_sequences() on every node, "
						 "each with its own number.")));
}

/*
 * Do step 6: link to all members, tell them of this node, and make a witness a voter.  The member
 * is asked for its peers once more, so that of two nodes that join at once, the later finds the
 * other.
 */
static void
finish(CvgNewcomer *j)
{
	List	   *contacts;

	cvg_step_begin();
	cvg_newcomer_ask_description(j, CVG_BRIEF);
	contacts = known_nodes(j);
	store_peers(j, contacts);
	cvg_step_commit();
	await_links(j, contacts);

	cvg_step_begin();
	tell_members(j, contacts);
	warn_of_limits(j);
	cvg_step_commit();
	if (j->witness)
	{
		cvg_step_begin();
		cvg_db_settings_follow();
		become_voter(j);
		cvg_step_commit();
	}
	ereport(NOTICE,
			(j->witness ? errmsg("node \"%s\" has joined the group as a witness", j->node.name) :
			 errmsg("node \"%s\" has joined the group", j->node.name)));
}

/* Handle a call on a node that has joined.  It can still give the consent to DDL that it forgot. */
static void
join_again(const CvgNewcomer *j)
{
	bool		consents = j->node.ddl && !j->witness &&
		cvg_trusted_sql("SELECT FROM converge_internal.group_settings() WHERE is_default"
						" AND name IN ('converge.accept_ddl', 'converge.replicate_ddl')", "") > 0;

	if (!consents)
	{
		ereport(NOTICE, (errmsg("node \"%s\" has already joined, skipping", j->node.name)));
		return;
	}
	cvg_new_node_replicate_ddl();
	cvg_db_settings_announce();
	ereport(NOTICE,
			(errmsg("node \"%s\" has already joined, and now replicates DDL", j->node.name)));
}

/* Have the node send and accept DDL as the member does.  It accepts what the member sends. */
static void
follow_ddl_of_member(CvgNewcomer *j)
{
	j->node.ddl = cvg_argument_is_true(j->group, "ddl");
	j->node.accept_ddl = cvg_trusted_text("SELECT nullif($1::jsonb #>> "
										  "'{settings,converge.accept_ddl}', 'off')",
										  "s", j->group);
}

void
cvg_join_group(const char *args)
{
	CvgNewcomer	j = {0};
	List	   *contacts;
	char	   *id_share;
	bool		is_new;

	cvg_step_begin();
	j.node = cvg_new_node(args);
	if (!cvg_joins_as_copy(j.node.name))
		cvg_check_exchange(&j.node);
	j.member_conninfo = cvg_trimmed(cvg_json_get(args, "member_conninfo"));
	j.witness = cvg_argument_is_true(args, "witness");
	id_share = cvg_json_get(args, "id_share");
	j.id_share = id_share != NULL ? atoi(id_share) : 0;
	j.range = cvg_share_range_from_text(cvg_json_get(args, "id_share_range"));
	j.is_copy = !j.witness && cvg_joins_as_copy(j.node.name);
	if (cvg_own_state() == CVG_NODE_UNLISTED && !j.is_copy && cvg_group_id[0] != '\0')
		cvg_new_node_set("converge.group_id", "");	/* it has come with a dump */
	is_new = cvg_newcomer_check(&j);
	if (is_new)
	{
		if (cvg_json_get(args, "ddl") == NULL && !j.witness)
			follow_ddl_of_member(&j);

		/* the member calls back before our own item can show that its role is for all */
		cvg_inbound_role_release(j.node.role);
		(void) cvg_trusted_sql("SELECT converge.grant_peer($1::name)", "s", j.node.role);
	}
	else
		join_again(&j);
	cvg_step_commit();
	if (!is_new)
		return;
	cvg_step_begin();
	cvg_newcomer_ask_admission(&j, true);
	if (!j.witness && !j.is_copy && cvg_own_state() != CVG_NODE_JOINING)
		cvg_copy_properties(&j.node, j.member, j.group);
	cvg_step_commit();

	become_node(&j);

	cvg_step_begin();
	j.db = cvg_db();
	cvg_await_members(j.db);
	cvg_newcomer_ask_admission(&j, false);
	cvg_newcomer_ask_description(&j, j.witness || j.is_copy ? CVG_BRIEF : CVG_WITH_VERSION);
	contacts = known_nodes(&j);
	if (!j.witness)
		cvg_take_id_share(j.db, contacts, j.id_share);
	check_member_stays(&j, contacts);
	if (j.witness || j.is_copy)
		store_peers(&j, contacts);
	cvg_step_commit();

	if (j.is_copy)
	{
		cvg_copy_catch_up(j.db, j.member);
		become_active(&j);
	}
	else if (!j.witness)
	{
		cvg_step_on_failure(j.node.ddl ? keep_ddl_local : NULL);
		copy_rows(&j, contacts);
		cvg_step_on_failure(NULL);
		cvg_step_begin();
		refresh_views(&j);
		cvg_step_commit();
		become_active(&j);
	}
	finish(&j);
}

/* converge.join_group(): have the setup worker run cvg_join_group(). */
CVG_FUNCTION(join_group)
{
	cvg_group_run(fcinfo, CVG_TASK_JOIN);
	PG_RETURN_VOID();
}
