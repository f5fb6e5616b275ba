/*-------------------------------------------------------------------------
 *
 * node.c
 *	  SQL functions that describe this node and manage its peers.
 *
 * What peer_pause() and peer_resume() write (catalog/members.h) takes effect in shared memory at commit.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "api/columns.h"
#include "catalog/members.h"
#include "catalog/sql.h"
#include "catalog/versions.h"
#include "core/gossip/wire.h"
#include "guc.h"
#include "log/attach.h"
#include "majority/vote.h"
#include "shmem.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"
#include "varlena.h"

/* ----------------------------------------------------------------
 *		node_info
 * ----------------------------------------------------------------
 */

CVG_FUNCTION(node_info)
{
	CvgDb	   *db = cvg_db();
	Datum		values[8];
	bool		nulls[8] = {false};

	values[0] = CStringGetTextDatum(db->node_name);
	values[1] = CStringGetTextDatum(db->replica_id);
	values[2] = Int64GetDatum(cvg_committed_seq(db));
	values[3] = cvg_varlena_copy(cvg_progress_clock(db));
	values[4] = cvg_varlena_copy(cvg_horizon_clock(db, NULL));
	values[5] = cvg_varlena_copy(cvg_stable_clock(db));
	values[6] = TimestampTzGetDatum((TimestampTz) pg_atomic_read_u64(&db->hlc));
	values[7] = CStringGetTextDatum(CVG_VERSION);
	return cvg_return_row(fcinfo, values, nulls);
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
static bool callback_registered = false;

static void
node_xact_callback(XactEvent event, void *arg)
{
	CvgDb	   *db;

	if (event != XACT_EVENT_COMMIT && event != XACT_EVENT_ABORT)
		return;
	if (event == XACT_EVENT_COMMIT && (npending > 0 || wake_manager) &&
		(db = cvg_db_find(MyDatabaseId)) != NULL)
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		for (int i = 0; i < npending; i++)
		{
			CvgPeerSlot *peer = cvg_peer_slot(db, pending[i].name);

			if (peer != NULL)
				peer->paused = pending[i].paused;
		}
		db->pauses++;
		LWLockRelease(&db->lock);
		ConditionVariableBroadcast(&db->changed);
		cvg_wake_manager(db);
	}
	npending = 0;
	wake_manager = false;
}

static void
register_callback(void)
{
	if (!callback_registered)
		RegisterXactCallback(node_xact_callback, NULL);
	callback_registered = true;
}

static void
set_paused(const char *name, bool paused)
{
	cvg_db();
	(void) cvg_peer_conninfo(name, false);
	register_callback();
	if (npending >= CVG_MAX_PEERS)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too many peers paused or resumed in one transaction")));
	cvg_peer_state_write(name, paused);
	strlcpy(pending[npending].name, name, CVG_NAME_LEN);
	pending[npending++].paused = paused;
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

/* Is a member with that name connected to us, in either direction? */
static bool
member_is_connected(CvgDb *db, const char *node_name)
{
	bool		connected = false;
	int			i;
	int			j;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgMemberSlot *m = &db->members[i];

		if (!m->in_use || strcmp(m->node_name, node_name) != 0)
			continue;
		connected = connected || m->server_pid != 0;
		for (j = 0; j < CVG_MAX_PEERS; j++)
			connected = connected ||
				(db->peers[j].in_use && db->peers[j].state == CVG_PEER_STREAMING &&
				 strcmp(db->peers[j].replica_id, m->replica_id) == 0);
	}
	LWLockRelease(&db->lock);
	return connected;
}

/* We only update the table.  The manager then marks the member's slot, and gossip tells the other nodes. */
CVG_FUNCTION(forget_peer)
{
	char	   *name = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgDb	   *db = cvg_db();

	if (strcmp(name, db->node_name) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("a node cannot forget itself")));
	if (cvg_is_voter(name))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("node \"%s\" is one of the voters", name),
				 errhint("Choose others before: SELECT converge.set_voters('{...}');")));
	if (member_is_connected(db, name))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("node \"%s\" is connected", name),
				 errhint("Remove it from converge.peers everywhere and stop it first.")));
	register_callback();
	if (!cvg_member_row_forget(name))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("no node \"%s\" is known", name),
				 errhint("See converge.hints for the nodes heard of.")));
	wake_manager = true;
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
				 errhint("A version of pg_converge looks like 0.2.0.")));
	PG_RETURN_BOOL(cvg_all_run(cvg_db(), release, NULL));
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
	const char *quoted;

	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to choose who may connect as a peer")));
	(void) get_role_oid(role, false);
	quoted = quote_identifier(role);
	SPI_connect();
	cvg_sql(psprintf("%s EXECUTE ON FUNCTION converge.hello(pg_catalog.bytea), "
					 "converge.pull(pg_catalog.bytea), converge.fetch(pg_catalog.bytea) %s %s",
					 grant ? "GRANT" : "REVOKE", grant ? "TO" : "FROM", quoted), "");
	cvg_sql(psprintf("%s USAGE ON SCHEMA converge %s %s",
					 grant ? "GRANT" : "REVOKE", grant ? "TO" : "FROM", quoted), "");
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
