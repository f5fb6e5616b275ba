/*-------------------------------------------------------------------------
 *
 * nodes.c
 *	  add_peer(), remove_peer(), and the part of the view converge.nodes that is in shared memory.
 *
 * group.sql declares these functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "funcapi.h"
#include "group/majority/vote.h"
#include "group/setup/setup.h"
#include "node/backend/result_rows.h"
#include "node/catalog/capabilities.h"
#include "node/catalog/reported_voters.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/peer_list.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "replication/reports/db_state.h"
#include "replication/session/read_wait.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/*
 * Return the first argument of the SQL function as the name of a peer.  ERROR if it is not a valid
 * node name, or the user is not a superuser.
 */
static char *
peer_name_argument(FunctionCallInfo fcinfo)
{
	char	   *name;
	const char *problem;

	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to change converge.peers")));
	cvg_check_argument(fcinfo, 0, "name");
	name = cvg_trimmed(text_to_cstring(PG_GETARG_TEXT_PP(0)));
	problem = cvg_node_name_problem(name);
	if (problem != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid node name"),
				 errdetail_internal("%s", problem)));
	return name;
}

/*
 * Set the address of a peer in converge.peers of this database, or remove the peer if conninfo is
 * NULL.  Also record that it has been listed, so that an address learned from another node does not
 * bring back a removed peer.
 */
static void
edit_peers(const char *name, const char *conninfo)
{
	if (cvg_db_setting("converge.peers") == NULL && cvg_peer_list() != NIL)
		ereport(NOTICE,
				(errmsg("converge.peers is now set for this database"),
				 errdetail("It overrides the server-wide list, from which it was copied.")));
	cvg_peer_list_set(name, conninfo);
	if (strcmp(name, cvg_node_name) != 0)
		cvg_roster_note_listed(name);
}

/*
 * converge.add_peer(name, conninfo): try an address, and enter it in converge.peers.  The name may
 * be this node's own.
 */
CVG_FUNCTION(add_peer)
{
	char	   *name = peer_name_argument(fcinfo);
	char	   *conninfo = PG_ARGISNULL(1) ? "" :
											 cvg_trimmed(text_to_cstring(PG_GETARG_TEXT_PP(1)));
	char	   *problem = cvg_address_problem(conninfo);
	char	   *wished = cvg_wished_address(cvg_wish(), name);

	if (problem != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid address for peer \"%s\"", name),
				 errdetail("The connection string %s", problem)));
	if (wished != NULL && strcmp(wished, conninfo) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("address of node \"%s\" is set in the server's configuration", name),
				 errhint("Change it in converge.peers there, and reload.")));
	if (strcmp(name, cvg_node_name) != 0)
		cvg_try_peer_address(name, conninfo);
	else
	{
		cvg_try_own_address(name, conninfo);
		if (cvg_has_members())
			ereport(NOTICE,
					(errmsg("other nodes keep the address that they have for node \"%s\"", name),
					 errhint("Make the same call on each of them.")));
	}
	edit_peers(name, conninfo);
	PG_RETURN_VOID();
}

/* converge.remove_peer(name): remove a peer from converge.peers.  It stays a member. */
CVG_FUNCTION(remove_peer)
{
	char	   *name = peer_name_argument(fcinfo);

	if (cvg_peer_list_find(name) == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("peer \"%s\" is not in converge.peers", name),
				 errhint("See converge.stat_peers for the configured peers.")));
	edit_peers(name, NULL);
	if (cvg_trusted_sql("SELECT FROM converge.stat_get_members() WHERE node_name = $1"
						" AND NOT forgotten AND reported_at IS NOT NULL", "s", name) > 0)
		ereport(NOTICE,
				(errmsg("node \"%s\" is still a member of the group", name),
				 errhint("To remove it, call converge.leave_group() on that node, "
						 "or converge.forget_peer() if it is lost.")));
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		converge.nodes
 * ----------------------------------------------------------------
 */

/* What converge.nodes shows of another member, copied from shared memory. */
typedef struct NodeRow
{
	char		name[CVG_NAME_LEN];
	bool		reachable;		/* it has reported recently */
	int			release;		/* as CVG_RELEASE() encodes it; -1 if unknown */
	int64		lag_us;			/* from that node to this one; -1 if unknown */
} NodeRow;

/*
 * Fill "rows", which has room for CVG_MAX_MEMBERS, with the other members, and return their number.
 * Removed members and peers that have never answered are left out.
 */
static int
read_members(CvgDb *db, NodeRow *rows)
{
	int			n = 0;

	Assert(!LWLockHeldByMe(&db->lock));
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		const CvgOriginSlot *origin;
		NodeRow    *row = &rows[n];

		/* skip unused slots and forgotten members, and "expected" peers, which never answered */
		if (!cvg_member_is_current(m) || m->expected)
			continue;
		origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(m->replica_id));
		strlcpy(row->name, m->node_name, CVG_NAME_LEN);
		row->reachable = cvg_reported_lately(m->received_at);
		row->release = m->release_at != 0 ? m->release : -1;

		/*
		 * The lag is unknown if either node is a witness, and 0 if we have applied the member's
		 * last transaction (seqs number them).  Otherwise take an upper bound, the "staleness".
		 */
		if (m->witness || cvg_standing(db)->witness)
			row->lag_us = -1;
		else if (row->reachable && (origin != NULL ? origin->seq : 0) >= m->last_seq)
			row->lag_us = 0;
		else
			row->lag_us = cvg_member_staleness(db, m);
		n++;
	}
	LWLockRelease(&db->lock);
	return n;
}

/* Return the state of this node as converge.nodes shows it. */
static const char *
own_state_name(void)
{
	CvgDbState	state = cvg_db_state();

	if (state == CVG_DB_DEPARTED)
		return "left";
	if (state == CVG_DB_LEAVING)
		return "leaving";

	/* a node that was removed while it joined has never been active */
	return state == CVG_DB_JOINING || cvg_own_state() == CVG_NODE_JOINING ? "joining" : "active";
}

/* Return a lag as a result column of type interval, which is null if lag_us is negative. */
static NullableDatum
lag_column(int64 lag_us)
{
	Interval   *lag = palloc0_object(Interval);

	lag->time = lag_us;
	return cvg_col_if(lag_us >= 0, IntervalPGetDatum(lag));
}

/*
 * converge_internal.own_voters(): return the latest set of voters that this node knows from its own
 * votes, and a number that is larger for later sets.
 */
CVG_FUNCTION(own_voters)
{
	CvgElectorate *voters = palloc_object(CvgElectorate);
	int64		recency = cvg_own_voters(voters);
	CvgNames	names = {0};

	for (int i = 0; i < voters->n; i++)
		cvg_names_add(&names, voters->electors[i].node_name);
	return cvg_return_row(fcinfo, cvg_col_int8(recency), cvg_col_names(&names));
}

/*
 * converge_internal.stat_get_nodes(): list this node and the other members, as far as shared memory
 * describes them.  "voter" goes by this node's own votes, so for other nodes it is null unless this
 * node is a voter.  "state" is null for another member that is reachable; the view takes it from
 * converge.roster.
 */
CVG_FUNCTION(stat_get_nodes)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	NodeRow		rows[CVG_MAX_MEMBERS];
	bool		voter;
	int			n;

	if (db == NULL)
		return (Datum) 0;
	voter = cvg_is_voter(db->node_name);
	cvg_put_row(fcinfo, cvg_col_text(db->node_name), cvg_col_bool(true),
				cvg_col_text(own_state_name()), cvg_col_text(CVG_VERSION),
				lag_column(cvg_standing(db)->witness ? -1 : 0), cvg_col_bool(voter));
	n = cvg_own_state() != CVG_NODE_LEFT ? read_members(db, rows) : 0;
	for (const NodeRow *row = rows; row < rows + n; row++)
		cvg_put_row(fcinfo, cvg_col_text(row->name), cvg_col_bool(false),
					cvg_col_text(row->reachable ? NULL : "unreachable"),
					cvg_col_text(row->release >= 0 ? cvg_release_name(row->release) : NULL),
					lag_column(row->lag_us),
					cvg_col_if(voter, BoolGetDatum(cvg_is_voter(row->name))));
	return (Datum) 0;
}

/*
 * converge_internal.sequence_position(oid): return last_value of a sequence, or null for another
 * relation.  Unlike pg_sequence_last_value(), this also returns the position after setval(...,
 * false).
 */
CVG_FUNCTION(sequence_position)
{
	Oid			relid = PG_GETARG_OID(0);

	if (get_rel_relkind(relid) != RELKIND_SEQUENCE)
		PG_RETURN_NULL();
	PG_RETURN_INT64(pg_strtoint64(cvg_trusted_text(psprintf("SELECT last_value FROM %s",
															cvg_qualified_name(relid)), "")));
}
