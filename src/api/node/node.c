/*-------------------------------------------------------------------------
 *
 * node.c
 *	  SQL functions that describe this node, manage its peers, and control access to it.
 *
 * What peer_pause() and peer_resume() write (node/catalog/members.h) takes effect in shared memory
 * at commit.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/log/wire.h"
#include "funcapi.h"
#include "group/majority/listing.h"
#include "leader/leader.h"
#include "node/backend/result_rows.h"
#include "node/backend/varlena.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/members.h"
#include "node/catalog/refusals.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/catalog/tool_tables.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/callers.h"
#include "node/peer/peer_list.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "upgrade/stored_formats/conversions.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

CVG_FUNCTION(node_info)
{
	CvgDb	   *db = cvg_db();
	int64		seq = cvg_committed_seq(db);
	Datum		progress = cvg_varlena_copy(cvg_progress_clock(db));
	Datum		horizon = cvg_varlena_copy(cvg_horizon_clock(db, NULL));
	Datum		stable = cvg_varlena_copy(cvg_stable_clock(db));

	return cvg_return_row(fcinfo, cvg_col_text(db->node_name), cvg_col_text(db->replica_id),
						  cvg_col_int8(seq), cvg_col(progress), cvg_col(horizon), cvg_col(stable),
						  cvg_col(TimestampTzGetDatum(cvg_last_stamp(db))),
						  cvg_col_text(CVG_VERSION));
}

/* ----------------------------------------------------------------
 *		peer_pause, peer_resume, forget_peer
 * ----------------------------------------------------------------
 */

/* Changes that take effect when this transaction commits. */
static int	npending = 0;
static struct
{
	char		name[CVG_NAME_LEN];
	bool		paused;
}			pending[CVG_MAX_PEERS];
static bool wake_manager = false;

/* Pause and resume the peers that were asked for.  After PREPARE that waits for the next commit. */
void
cvg_peer_orders_at_end(CvgXactEnd end)
{
	CvgDb	   *db;

	CVG_ASSERT_ARMED(wake_manager);
	if (end == CVG_PREPARED)
		return;
	if (end == CVG_COMMITTED && wake_manager && (db = cvg_db_find(MyDatabaseId)) != NULL)
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		for (int i = 0; i < npending; i++)
		{
			CvgPeerSlot *peer = cvg_peer_slot(db, pending[i].name);

			if (peer != NULL)
				peer->paused = pending[i].paused;
		}
		cvg_orders_give_locked(db);
		LWLockRelease(&db->lock);
		ConditionVariableBroadcast(&db->changed);
		cvg_wake_manager(db);
	}
	npending = 0;
	wake_manager = false;
}

static void
set_paused(const char *name, bool paused)
{
	cvg_db();
	(void) cvg_peer_conninfo(name, false);
	if (npending >= CVG_MAX_PEERS)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too many peers paused or resumed in one transaction")));
	cvg_peer_state_write(name, paused);
	strlcpy(pending[npending].name, name, CVG_NAME_LEN);
	pending[npending++].paused = paused;
	wake_manager = true;
	cvg_arm(CVG_ON_PEERS);
}

CVG_FUNCTION(peer_pause)
{
	set_paused(text_to_cstring(PG_GETARG_TEXT_PP(0)), true);
	PG_RETURN_VOID();
}

CVG_FUNCTION(peer_resume)
{
	set_paused(text_to_cstring(PG_GETARG_TEXT_PP(0)), false);
	PG_RETURN_VOID();
}

/* Is the member connected to us, in either direction?  The caller holds CvgDb.lock. */
static bool
is_connected(CvgDb *db, const CvgMemberSlot *m)
{
	for (const CvgPeerSlot *peer = cvg_db_peers(db)->slots;
		 peer < cvg_db_peers(db)->slots + CVG_MAX_PEERS; peer++)
	{
		if (peer->in_use && peer->state == CVG_PEER_STREAMING &&
			strcmp(peer->replica_id, m->replica_id) == 0)
			return true;
	}
	return m->server_pid != 0 || cvg_peer_is_relayed(db, m);
}

/*
 * The replica id of a member that has left, or by_force of any member; else ERROR.
 * Shared memory decides, because converge.members
 * lags behind it until the manager's next turn.
 *
 * An office that was restored may never have heard of a shop.  So a branch counts as a member once
 * it is declared or listed, and in a group with terms any listed node does.
 */
static char *
id_of_departed(CvgDb *db, const char *name, bool by_force)
{
	const CvgMemberSlot *m;
	char	   *replica_id;
	bool		connected;
	bool		has_terms = cvg_has_terms();

	LWLockAcquire(&db->lock, LW_SHARED);
	m = cvg_member_slot(db, cvg_slice_cstring(name));
	replica_id = m != NULL && (!m->expected || has_terms) ? pstrdup(m->replica_id) : NULL;
	connected = m != NULL && is_connected(db, m);
	LWLockRelease(&db->lock);
	if (replica_id == NULL && cvg_node_is_branch(name))
		replica_id = pstrdup(name);
	if (connected && !by_force)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("node \"%s\" is connected", name),
				 errhint("Call converge.leave_group() on that node, or stop it first. "
						 "To remove it anyway, run SELECT converge.expel_peer(%s);",
						 quote_literal_cstr(name))));
	if (replica_id == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("node \"%s\" is not a known member of the group", name),
				 errhint("See the view converge.nodes for the known nodes.")));
	return replica_id;
}

/*
 * The last entry of a member that we, or another member, have applied.  The caller holds
 * CvgDb.lock.
 */
static int64
last_surviving_entry(CvgDb *db, const CvgMemberSlot *lost)
{
	const CvgOriginSlot *origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(lost->replica_id));
	int64		seq = origin != NULL ? origin->seq : 0;

	for (const CvgMemberSlot *m = cvg_db_members(db)->slots;
		 origin != NULL && m < cvg_db_members(db)->slots + cvg_db_members(db)->n; m++)
	{
		if (m != lost && cvg_member_counts(m))
			seq = Max(seq, m->progress[cvg_origin_index(db, origin)]);
	}
	return seq;
}

/*
 * Tell what is given up with a member: the transactions that it has reported, and that nobody else
 * has.
 */
static void
warn_of_loss(CvgDb *db, const char *name)
{
	const CvgMemberSlot *m;
	const CvgPeerSlot *link;
	int64		lost = 0;
	bool		unknown = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	m = cvg_member_slot(db, cvg_slice_cstring(name));
	link = cvg_peer_slot(db, name);
	if (m != NULL && cvg_member_has_data(m))
	{
		bool		same_life = link != NULL && strcmp(link->replica_id, m->replica_id) == 0;

		lost = Max(m->last_seq, same_life ? link->head_seq : 0) - last_surviving_entry(db, m);
		unknown = m->generation == 0 && !same_life;
	}
	LWLockRelease(&db->lock);
	if (lost > 0)
		ereport(WARNING,
				(errmsg_plural("discarding %lld transaction of node \"%s\" that no other node has",
							   "discarding %lld transactions of node \"%s\" that no other node has",
							   lost, (long long) lost, name),
				 errdetail("Transactions that it has committed since its last contact are lost as "
						   "well."),
				 errhint("If that node can be started, roll back and call converge.leave_group() "
						 "on it.")));
	else if (unknown)
		ereport(WARNING,
				(errmsg("discarding any transactions of node \"%s\" that no other node has", name),
				 errdetail("Their number is unknown because the node has not been in contact since "
						   "this server started.")));
}

/*
 * We only update the table.  The manager then marks the member's slot, and gossip tells the other
 * nodes.
 */
static void
remove_member(const char *name, bool by_force)
{
	CvgDb	   *db = cvg_db();

	if (strcmp(name, db->node_name) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("cannot forget the local node")));
	cvg_await_members(db);
	if (cvg_is_still_voter(db, name))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("cannot forget node \"%s\" while it is a voter", name),
				 errhint("Choose other voters with converge.set_voters() first. "
						 "If a majority of the voters is permanently lost, "
						 "empty converge.votes on all remaining nodes instead.")));
	if (cvg_is_removed())
		ereport(WARNING,
				(errmsg("node \"%s\" was itself removed from its group", db->node_name),
				 errdetail("Once it has forgotten the nodes that refuse it, it counts as a member "
						   "of a group of its own, and clients that ask for a member will use it."),
				 errhint("Unless you want that, set converge.ready = off here, "
						 "and take this server out of the clients' lists.")));
	cvg_member_rows_lock();
	cvg_member_expel(name, id_of_departed(db, name, by_force));
	warn_of_loss(db, name);
	cvg_lead_inherit(db, name);
	wake_manager = true;
	cvg_arm(CVG_ON_PEERS);
}

/* converge.forget_peer(): remove a member that is not connected. */
CVG_FUNCTION(forget_peer)
{
	remove_member(text_to_cstring(PG_GETARG_TEXT_PP(0)), false);
	PG_RETURN_VOID();
}

/* converge.expel_peer(): remove any member, and end the sessions of a role that was only its. */
CVG_FUNCTION(expel_peer)
{
	char	   *name = text_to_cstring(PG_GETARG_TEXT_PP(0));
	List	   *roles;
	int			nclosed = 0;

	remove_member(name, true);
	roles = cvg_inbound_peer_roles(name);
	foreach_oid(role, roles)
	{
		if (!cvg_role_is_shut_out(role))
			continue;
		(void) cvg_trusted_sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
							   " WHERE usesysid = $1 AND datid = $2 AND pid <> pg_backend_pid()",
							   "oo", role, MyDatabaseId);
		nclosed++;
	}
	if (nclosed < Max(list_length(roles), 1))
		ereport(WARNING,
				(errmsg("the login of node \"%s\" may still be able to read rows", name),
				 errdetail("It is not an inbound peer of this node with a role of its own."),
				 errhint("Change the password of its role, and end that role's sessions.")));
	PG_RETURN_VOID();
}

CVG_FUNCTION(all_run)
{
	char	   *version = text_to_cstring(PG_GETARG_TEXT_PP(0));
	int			release = cvg_release_parse(version);

	if (release < 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid version: \"%s\"", version),
				 errhint("Specify a version in the form 1.1.0.")));
	PG_RETURN_BOOL(cvg_group_release(cvg_db(), NULL) >= release);
}

/* converge_internal.check_version(): raise an ERROR if a node's version is below the floor. */
CVG_FUNCTION(check_version)
{
	cvg_check_release(text_to_cstring(PG_GETARG_TEXT_PP(0)),
					  cvg_release_parse(text_to_cstring(PG_GETARG_TEXT_PP(1))));
	PG_RETURN_VOID();
}

/* converge_internal.outdated_nodes(): list the nodes that are known to be below the floor. */
CVG_FUNCTION(outdated_nodes)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgRuns		runs[CVG_MAX_MEMBERS];
	int			n = 0;

	InitMaterializedSRF(fcinfo, 0);
	if (db == NULL)
		return (Datum) 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		if (cvg_member_is_current(m) && m->release_at != 0 && m->release < CVG_FLOOR)
			runs[n++] = (CvgRuns) {cvg_slice_cstring(pstrdup(m->node_name)),.release = m->release};
	}
	LWLockRelease(&db->lock);
	for (int i = 0; i < n; i++)
		cvg_put_row(fcinfo, cvg_col_text(cvg_slice_string(runs[i].node_name)),
					cvg_col_text(cvg_release_name(runs[i].release)),
					cvg_col_text(cvg_release_name(CVG_FLOOR)));
	return (Datum) 0;
}

/* Do all members have the capability of this name?  For our own SQL. */
CVG_FUNCTION(all_have)
{
	CvgCapability capability = cvg_capability_named(text_to_cstring(PG_GETARG_TEXT_PP(0)));

	PG_RETURN_BOOL(cvg_all_have(cvg_db(), capability, NULL));
}

/* ----------------------------------------------------------------
 *		Who may connect as a peer
 * ----------------------------------------------------------------
 */

/*
 * These are plain GRANTs on the protocol's functions, so that pg_dump and \df show them.  We
 * check for a superuser because GRANT would only warn about a missing privilege.
 */
static void
change_grants(const char *role, bool grant)
{
	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to grant or revoke peer access")));
	(void) get_role_oid(role, false);
	SPI_connect();
	cvg_sql(psprintf("%s EXECUTE ON FUNCTION converge.hello(pg_catalog.bytea), "
					 "converge.pull(pg_catalog.bytea), converge.fetch(pg_catalog.bytea) %s %s",
					 grant ? "GRANT" : "REVOKE", grant ? "TO" : "FROM", quote_identifier(role)),
			"");
	cvg_sql(psprintf("%s USAGE ON SCHEMA converge %s %s", grant ? "GRANT" : "REVOKE",
					 grant ? "TO" : "FROM", quote_identifier(role)),
			"");
	SPI_finish();
}

CVG_FUNCTION(grant_peer)
{
	change_grants(NameStr(*PG_GETARG_NAME(0)), true);
	PG_RETURN_VOID();
}

CVG_FUNCTION(revoke_peer)
{
	change_grants(NameStr(*PG_GETARG_NAME(0)), false);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		Who controls schema converge
 * ----------------------------------------------------------------
 */

/* What is wrong, and what to do about it. */
static const char faults_query[] =
"SELECT format('It belongs to role \"%s\", which is not a superuser.', r.rolname), "
"'Rename or drop the schema; CREATE EXTENSION creates it again.'"
"  FROM pg_namespace n JOIN pg_roles r ON r.oid = n.nspowner "
"WHERE n.nspname = 'converge' AND NOT r.rolsuper UNION ALL"
" SELECT format('%s can create objects in it.', coalesce('Role \"' || r.rolname || '\"', "
"'Every role')), 'Use REVOKE CREATE ON SCHEMA converge.'"
"  FROM pg_namespace n CROSS JOIN LATERAL aclexplode(n.nspacl) a "
"LEFT JOIN pg_roles r ON r.oid = a.grantee"
"  WHERE n.nspname = 'converge' AND a.privilege_type = 'CREATE' AND r.rolsuper IS NOT TRUE"
" UNION ALL"
" SELECT format('It contains %s \"%s\", which is owned by role \"%s\".', o.kind, o.name, "
"r.rolname), 'Drop it, or move it to another schema.'"
"  FROM (SELECT 'function', 'pg_proc'::regclass, oid, proname, pronamespace, proowner FROM pg_proc"
"        UNION ALL SELECT 'operator', 'pg_operator'::regclass, oid, oprname, oprnamespace, "
"oprowner FROM pg_operator"
"        UNION ALL SELECT 'type', 'pg_type'::regclass, oid, typname, typnamespace, typowner "
"FROM pg_type"
"        UNION ALL SELECT 'relation', 'pg_class'::regclass, oid, relname, relnamespace, relowner "
"FROM pg_class)"
"       o (kind, catalog, oid, name, schema, owner) JOIN pg_roles r ON r.oid = o.owner"
"  WHERE o.schema = (SELECT oid FROM pg_namespace WHERE nspname = 'converge') AND NOT r.rolsuper"
"    AND NOT EXISTS (SELECT FROM pg_depend d "
"WHERE d.classid = o.catalog AND d.objid = o.oid AND d.deptype = 'e')";

/*
 * For the install and update scripts.  CREATE EXTENSION reuses an existing schema converge, such as
 * one restored from a dump.  Anyone who could create functions or operators in it could get them
 * called with superuser privileges.  So the schema and its contents must belong to superusers, and
 * nobody else may create objects there.
 */
CVG_FUNCTION(check_schema)
{
	CvgTrusted	caller;

	/* warn now, since a missing preload would otherwise go unnoticed until a function needs it */
	if (cvg_shared == NULL)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge was not loaded at server start, "
						"so tables cannot be replicated"),
				 errhint("Add \"pg_converge\" to shared_preload_libraries and restart the "
						 "server.")));
	caller = cvg_trusted_begin();
	if (cvg_sql(faults_query, "") > 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("schema \"%s\" is not safe to use for extension \"pg_converge\"",
						"converge"),
				 errdetail_internal("%s", cvg_sql_text(0, 1)),
				 errhint("%s", cvg_sql_text(0, 2))));
	cvg_trusted_end(&caller);
	cvg_conversions_begin_script();
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		Logical replication from this node
 * ----------------------------------------------------------------
 */

/*
 * Return the OIDs of the tables that a call of converge.publish() is about.  Unless it names them,
 * that is all but those which describe this database: a subscriber has migrations and a shard map
 * of its own.
 */
static List *
tables_to_publish(FunctionCallInfo fcinfo)
{
	List	   *tables = NIL;
	uint64		n;

	if (PG_NARGS() == 1)
		n = cvg_sql("SELECT relid::int8 FROM converge_internal.publishable "
					"WHERE name <> 'converge_shards.maps'", "");
	else
		n = cvg_sql("SELECT t::int8, t IN (SELECT relid "
					"FROM converge_internal.publishable), t::regclass::text "
					"FROM unnest($1::regclass[]::oid[]) t WHERE t IS NOT NULL", "s",
					OidOutputFunctionCall(F_ARRAY_OUT, PG_GETARG_DATUM(1)));
	for (uint64 i = 0; i < n; i++)
	{
		Oid			relid = (Oid) cvg_sql_int64(i, 1);

		if (PG_NARGS() > 1 && !cvg_sql_bool(i, 2))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("cannot publish %s", cvg_sql_text(i, 3)),
					 errdetail("It is not a replicated table, or it is a partition.")));
		if (PG_NARGS() > 1 || !cvg_is_migration_table(relid))
			tables = lappend_oid(tables, relid);
	}
	return tables;
}

/*
 * Publish the replicated tables for those who follow this node.  FOR ALL TABLES would include the
 * change log, and the state of every row.
 */
CVG_FUNCTION(publish)
{
	char	   *name = NameStr(*PG_GETARG_NAME(0));
	CvgTrusted	caller = cvg_trusted_begin();
	char	   *tables;			/* as in a command */
	char	   *left_out;
	int64		n;

	(void) cvg_sql("SELECT count(*) FILTER (WHERE has_identity), "
				   "string_agg('ONLY ' || name || columns, ', ' "
				   "ORDER BY name) FILTER (WHERE has_identity), string_agg(name, ', ' "
				   "ORDER BY name) FILTER (WHERE NOT has_identity) "
				   "FROM converge_internal.publishable WHERE relid = ANY ($1)",
				   "O", tables_to_publish(fcinfo));
	MemoryContextSwitchTo(caller.mcxt);
	n = cvg_sql_int64(0, 1);
	tables = cvg_sql_text(0, 2);
	left_out = cvg_sql_text(0, 3);
	cvg_trusted_end(&caller);
	if (n == 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("there is no table to publish"),
				 errhint("A table must be replicated and have a primary key or another replica "
						 "identity.")));
	if (SearchSysCacheExists1(PUBLICATIONNAME, CStringGetDatum(name)))
		cvg_run_command("ALTER PUBLICATION %s SET TABLE %s", quote_identifier(name), tables);
	else
		cvg_run_command("CREATE PUBLICATION %s FOR TABLE %s WITH (publish_via_partition_root = "
						"true)",
						quote_identifier(name), tables);
	if (left_out != NULL)
		ereport(NOTICE,
				(errmsg("some tables were not published: %s", left_out),
				 errdetail("They have no replica identity, "
						   "so publishing them would make updates fail."),
				 errhint("Use ALTER TABLE ... REPLICA IDENTITY to set one.")));
	PG_RETURN_INT32((int32) n);
}
