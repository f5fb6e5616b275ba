/*-------------------------------------------------------------------------
 *
 * regions.c
 *	  Subscribed copies: local tables that only a subscription may write to.
 *
 * A *region* is a group of nodes of its own.  A table that all regions share is written in one
 * group.  Each node of a region's group has a copy, which its own logical replication subscription
 * fills, and which pg_converge does not replicate.  A write to such a copy would stay on that node
 * unnoticed.
 *
 * So a copy has two triggers that refuse writes.  They are ordinary triggers, which means that they
 * are replicated like any DDL, come with the schema when a node joins, and do not fire for the
 * workers of a subscription.  They are also the only record that a table is a copy (regions.sql).
 *
 * The statement trigger refuses TRUNCATE, and writes that find no row.  The row trigger is passed
 * on to later partitions by the server, and also fires for writes through a parent table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "commands/trigger.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/table/relinfo.h"
#include "storage/table/user_tables.h"

#define ROW_TRIGGER			"converge_copy_row"
#define STATEMENT_TRIGGER	"converge_copy_statement"

/* converge.refuse_copy_write(): the function of both triggers, which always raises an error. */
CVG_FUNCTION(refuse_copy_write)
{
	if (!CALLED_AS_TRIGGER(fcinfo))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("function \"%s\" must be called as a trigger", "refuse_copy_write")));
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot write to table \"%s\" because it is a subscribed copy",
					RelationGetRelationName(((TriggerData *) fcinfo->context)->tg_relation)),
			 errdetail("The change would stay on this node."),
			 errhint("Write in the group that publishes the table.")));
	PG_RETURN_NULL();
}

/*
 * Create the row trigger or the statement trigger on a table if "wanted" is true, and otherwise
 * drop it if it exists.  SPI must be connected.
 */
static void
set_trigger(Oid relid, bool for_rows, bool wanted)
{
	const char *name = for_rows ? ROW_TRIGGER : STATEMENT_TRIGGER;

	if (wanted)
		(void) cvg_sql(psprintf("CREATE OR REPLACE TRIGGER %s BEFORE INSERT OR UPDATE OR DELETE%s"
								" ON %s FOR EACH %s EXECUTE FUNCTION converge.refuse_copy_write()",
								name, for_rows ? "" : " OR TRUNCATE", cvg_qualified_name(relid),
								for_rows ? "ROW" : "STATEMENT"), "");
	else if (OidIsValid(get_trigger_oid(relid, name, true)))
		(void) cvg_sql(psprintf("DROP TRIGGER %s ON %s", name, cvg_qualified_name(relid)), "");
}

/*
 * converge.make_subscribed_copy(): stop replicating a table on all nodes and refuse writes to it,
 * or allow them again.  The commands run as the table's owner, since a superuser's DDL would not be
 * sent to the other nodes.
 */
CVG_FUNCTION(make_subscribed_copy)
{
	Oid			relid = PG_GETARG_OID(0);
	bool		enable = PG_GETARG_BOOL(1);
	Relation	rel = cvg_open_own_table(relid, AccessShareLock);
	Oid			owner = rel->rd_rel->relowner;
	CvgAsOwner	outer;

	if (rel->rd_rel->relispartition)
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("table \"%s\" is a partition", RelationGetRelationName(rel)),
				 errhint("Name the partitioned table instead.")));
	relation_close(rel, AccessShareLock);

	outer = cvg_as_role(owner);
	SPI_connect();
	set_trigger(relid, true, enable);
	foreach_oid(member, cvg_table_tree(relid, AccessShareLock))
		set_trigger(member, false, enable);
	if (enable)
		(void) cvg_sql("SELECT converge.make_local($1)", "o", relid);
	SPI_finish();
	cvg_as_owner_end(&outer);
	PG_RETURN_VOID();
}
