/*-------------------------------------------------------------------------
 *
 * send_detach.c
 *	  What the other nodes are sent for ALTER TABLE ... DETACH PARTITION ... FINALIZE.
 *
 * A DETACH CONCURRENTLY is sent by its last transaction, so the other nodes know nothing of one
 * that was interrupted.  FINALIZE therefore runs here as it is, and in all else stands for a whole
 * DETACH:
 *
 * - As a transaction by itself, it stands for a DETACH CONCURRENTLY.  The other nodes run that in
 *   the background, and what concerns the detached table follows in later transactions.
 * - In a larger transaction, which may go on to use the table, it stands for a plain DETACH.  That
 *   adds no CHECK constraint, so the one that the partition has got here is sent too.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/sql/sql.h"
#include "schema/run/rights.h"
#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"
#include "schema/send/send_as.h"
#include "schema/send/send_detach.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

char *
cvg_as_whole_detach(Node **stmt, bool concurrently)
{
	const AlterTableStmt *alter = castNode(AlterTableStmt, *stmt);
	const RangeVar *table = alter->relation;
	const RangeVar *partition =
		castNode(PartitionCmd, linitial_node(AlterTableCmd, alter->cmds)->def)->name;
	char	   *text =
		psprintf("ALTER TABLE %s%s DETACH PARTITION %s%s", alter->missing_ok ? "IF EXISTS " : "",
				 quote_qualified_identifier(table->schemaname, table->relname),
				 quote_qualified_identifier(partition->schemaname, partition->relname),
				 concurrently ? " CONCURRENTLY" : "");

	*stmt = cvg_command_parse(text)->stmt;
	return text;
}

CvgLeftCheck *
cvg_left_check(Oid partition)
{
	CvgLeftCheck *check = NULL;
	int			nest;

	if (!OidIsValid(partition))
		return NULL;

	/* the transaction that marks the partition does nothing else but add the constraint */
	nest = cvg_codec_enter();
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT quote_ident(conname), pg_get_constraintdef(k.oid)"
								 " FROM pg_inherits i JOIN pg_constraint k ON conrelid = inhrelid"
								 " WHERE inhrelid = $1 AND inhdetachpending AND contype = 'c'"
								 "   AND k.xmin = i.xmin", "o", partition))
	{
		check = palloc_object(CvgLeftCheck);
		*check = (CvgLeftCheck) {partition, row[0], row[1]};
	}
	cvg_codec_leave(nest);
	return check;
}

void
cvg_send_left_check(const CvgLeftCheck *check)
{
	Oid			owner = cvg_object_owner(&(ObjectAddress) {RelationRelationId, check->relid});
	char	   *table = cvg_qualified_name(check->relid);

	/* a node that has joined since has the constraint; the others validate it in the background */
	if (cvg_send_as(owner, psprintf("ALTER TABLE %s DROP CONSTRAINT IF EXISTS %s, "
									"ADD CONSTRAINT %s %s NOT VALID",
									table, check->name, check->name, check->definition),
					NIL) == NULL)
		(void) cvg_send_as(owner,
						   psprintf("ALTER TABLE %s VALIDATE CONSTRAINT %s", table, check->name),
						   NIL);
}
