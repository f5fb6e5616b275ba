/*-------------------------------------------------------------------------
 *
 * detached.c
 *	  Partitions that are detached from a replicated table, and may come back.
 *
 * Their rows keep the states that they had.  So a row that is written meanwhile would look like the
 * one that all nodes have: a trigger takes its state away, as in a table from a dump (capture/restored.c),
 * and it is a new write when the partition is attached.  Of a row that is deleted nothing is left; that
 * there was one is noted, and said then.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/ddl/detached.h"
#include "api/replicate/copies.h"
#include "api/run.h"
#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "catalog/pg_inherits.h"
#include "catalog/replicated.h"
#include "commands/trigger.h"
#include "past/commands.h"
#include "past/notes.h"
#include "table/states.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

#define TRIGGER_WRITTEN	"~~converge_detached"	/* before ours, which is last */
#define TRIGGER_DELETED	"~~converge_deleted"

static void
watch(Oid relid)
{
	char	   *name = cvg_qualified_name(relid);

	if (get_rel_relkind(relid) != RELKIND_RELATION)
		return;
	cvg_run_command("CREATE OR REPLACE TRIGGER \"%s\" %s ON %s FOR EACH ROW EXECUTE FUNCTION converge.written_detached()",
					TRIGGER_WRITTEN, cvg_states_outside(relid, NULL) ? "AFTER INSERT OR UPDATE OR DELETE" : "BEFORE INSERT OR UPDATE", name);
	cvg_run_command("CREATE OR REPLACE TRIGGER \"%s\" AFTER DELETE OR TRUNCATE ON %s FOR EACH STATEMENT EXECUTE FUNCTION converge.written_detached()",
					TRIGGER_DELETED, name);
}

static void
end_watch(Oid relid, Oid parent)
{
	char	   *name = cvg_qualified_name(relid);

	if (!OidIsValid(get_trigger_oid(relid, TRIGGER_WRITTEN, true)))
		return;
	cvg_run_command("DROP TRIGGER \"%s\" ON %s", TRIGGER_WRITTEN, name);
	cvg_run_command("DROP TRIGGER IF EXISTS \"%s\" ON %s", TRIGGER_DELETED, name);
	if (cvg_uncaptured_forget(relid))
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows were deleted from table \"%s\" while it was detached", get_rel_name(relid)),
				 errdetail("The other nodes still have them."),
				 errhint("converge.repair(%s, peer) brings them back here, and a DELETE is for all nodes then.",
						 quote_literal_cstr(cvg_qualified_name(cvg_registered_root(parent))))));
}

/* Rows that were written meanwhile get new states, which know nothing of those elsewhere: the others say theirs again. */
void
cvg_detached_returns(Oid partition)
{
	List	   *tree = find_all_inheritors(partition, NoLock, NULL);
	ListCell   *lc;
	bool		was_here = false;

	foreach(lc, tree)
		was_here |= OidIsValid(get_trigger_oid(lfirst_oid(lc), TRIGGER_WRITTEN, true));
	if (was_here && !cvg_command_is_foreign() && cvg_has_new_rows(partition))
		(void) cvg_note_replicated_again(partition);
}

void
cvg_detached_follow(AlterTableStmt *stmt)
{
	Oid			parent = RangeVarGetRelid(stmt->relation, NoLock, true);
	const AlterTableCmd *cmd = linitial_node(AlterTableCmd, stmt->cmds);
	Oid			partition;
	List	   *tree;
	ListCell   *lc;

	if (cmd->subtype != AT_AttachPartition && cmd->subtype != AT_DetachPartition && cmd->subtype != AT_DetachPartitionFinalize)
		return;
	partition = RangeVarGetRelid(castNode(PartitionCmd, cmd->def)->name, NoLock, true);
	if (!OidIsValid(parent) || !OidIsValid(partition) || !OidIsValid(cvg_registered_root(parent)))
		return;
	tree = find_all_inheritors(partition, NoLock, NULL);
	foreach(lc, tree)
	{
		if (cmd->subtype == AT_AttachPartition)
			end_watch(lfirst_oid(lc), parent);
		else
			watch(lfirst_oid(lc));
	}
}
