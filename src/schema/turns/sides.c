/*-------------------------------------------------------------------------
 *
 * sides.c
 *	  Letting only one side of a split network commit a migration that writes rows.
 *
 * If disconnected nodes run the same migration, its commands count once, as twins.  Its rows count
 * twice, since no merge can tell a repeated backfill from new writes.  So the commit is refused
 * unless the nodes that take part are the one side that may (core/members/quorum.h).
 *
 * This concerns a migration that fills a table which it has created, or a column which it adds or
 * changes.  It also concerns one that writes other rows while a migration tool records it.
 * Applications create partitions, refresh views, disable triggers and truncate tables along with
 * their ordinary writes, and have to go on with that on a node that is cut off.
 *
 * A node that is behind NAT or read-only *stands aside*: it counts for no side.  It says so in its
 * reports.  Those are not stored, so its peers also go by their lists and by its last facts.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "core/members/gossip.h"
#include "core/members/quorum.h"
#include "node/catalog/members.h"
#include "node/catalog/refusals.h"
#include "node/catalog/replicated.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/member_slots.h"
#include "node/sql/db_settings.h"
#include "node/sql/internal_schema.h"
#include "replication/capture/written_tables.h"
#include "schema/replicate/replicate.h"
#include "schema/send/own_steps.h"
#include "schema/turns/sides.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/json.h"
#include "utils/lsyscache.h"

/* Does our list of peers have a node, which may be this one, as behind NAT? */
static bool
is_listed_inbound(const char *name)
{
	const char *item = cvg_peer_list_find(name);
	char		role[NAMEDATALEN];

	return item != NULL && cvg_conninfo_inbound_role(item, role);
}

bool
cvg_stands_aside(CvgDb *db)
{
	const char *stored = cvg_db_setting("default_transaction_read_only");
	bool		is_on;

	return (stored != NULL && parse_bool(stored, &is_on) && is_on) ||
		is_listed_inbound(db->node_name);
}

char *
cvg_inbound_names(void)
{
	StringInfoData json;
	char		role[NAMEDATALEN];

	initStringInfo(&json);
	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		if (!cvg_conninfo_inbound_role(peer->conninfo, role))
			continue;
		appendStringInfoString(&json, json.len > 0 ? ", " : "");
		escape_json(&json, peer->name);
	}
	return psprintf("[%s]", json.data);
}

/*
 * Does a node count for a side?  "status" is what it has last reported, or 0 if it has not since
 * this server started.
 */
static bool
counts(const char *name, int64 status)
{
	return (status & CVG_STATUS_ASIDE) == 0 && !is_listed_inbound(name) &&
		!cvg_peer_facts_say_aside(name, status == 0);
}

/*
 * Have statements filled a column that this migration alters?  That takes an update of it, or rows
 * that are deleted and inserted again.  Any update may move the values of a column that is dropped.
 */
static bool
fills_column(const CvgWrittenTable *table)
{
	List	   *updated = cvg_written_columns(table);

	if (table->has_deleted && table->has_inserted)
		return cvg_steps_alter_columns(table->rootid, NIL);
	return updated != NIL && cvg_steps_alter_columns(table->rootid, updated);
}

/*
 * Return a table whose rows make this migration one that only one side may commit; or InvalidOid.
 */
static Oid
filled_table(void)
{
	Oid			other = InvalidOid;
	bool		is_recorded = false;

	foreach_ptr(CvgWrittenTable, table, cvg_written_tables())
	{
		Oid			relid = table->rootid;

		if (get_rel_name(relid) == NULL || get_rel_relispartition(relid) ||
			get_rel_namespace(relid) == get_namespace_oid(CVG_SCHEMA, false))
			continue;
		if (cvg_is_migration_table(relid))
			is_recorded = true;
		else if (cvg_table_is_new(relid) || (table->by_statement && fills_column(table)))
			return relid;
		else if (table->by_statement)
			other = relid;
	}
	return is_recorded ? other : InvalidOid;
}

/* Raise the error for a migration that has filled a table on a side that may not. */
pg_noinline static void
refuse(Oid relid, const CvgSideNode *missed)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot commit a migration that writes rows of table \"%s\" without node "
					"\"%s\"",
					get_rel_name(relid), missed->name),
			 errdetail("That node may run the same migration meanwhile, and the rows would be "
					   "written twice."),
			 errhint("Run the migration when that node is back. If no other node will run it, "
					 "set converge.ddl_consistency to \"one\".")));
}

/* Before a commit: ERROR if this is a migration that writes rows, and our side may not run one. */
void
cvg_sides_before_commit(void)
{
	Oid			relid;
	CvgDb	   *db;
	CvgMemberSlot *members;
	CvgSideNode *nodes;
	int			nmembers;
	int			n = 0;
	const CvgSideNode *missed;

	CVG_ASSERT_ARMED(cvg_has_turn());
	if (!cvg_has_turn() || cvg_ddl_level == CVG_LEVEL_ONE || !OidIsValid(relid = filled_table()))
		return;

	/* the network may have split since the last command */
	(void) cvg_turn_await(0);
	if (cvg_turn_absent() == NIL)
		return;
	db = cvg_db();
	members = cvg_members_get(db, &nmembers);
	nodes = palloc_array(CvgSideNode, nmembers + 1);
	nodes[n++] = (CvgSideNode) {
		db->node_name,.is_present = true,
		.counts = !cvg_stands_aside(db) && counts(db->node_name, CVG_STATUS_KNOWN)
	};
	for (CvgMemberSlot *m = members; m < members + nmembers; m++)
	{
		if (cvg_member_counts(m))
			nodes[n++] =
				(CvgSideNode) {m->node_name,
							  .is_present = !list_member(cvg_turn_absent(),
														 makeString(m->node_name)),
							  .counts = counts(m->node_name, m->status)};
	}

	/* a removed node is on no side, and gets a better error from cvg_removal_before_commit() */
	if ((missed = cvg_side_misses(nodes, n)) != NULL && !cvg_is_removed())
		refuse(relid, missed);
}
