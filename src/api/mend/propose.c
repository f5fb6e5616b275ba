/*-------------------------------------------------------------------------
 *
 * propose.c
 *	  Working out the commands that check() and advise() print for the rows of a table.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "api/mend/propose.h"
#include "node/catalog/sql.h"
#include "node/catalog/try_catch.h"
#include "node/catalog/user_settings.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

typedef struct Proposal
{
	Relation	relation;
	CvgProposeFn fn;
	void	   *arg;
	StringInfo	commands;
} Proposal;

void
cvg_add_command(StringInfo commands, const char *command)
{
	appendStringInfo(commands, "%s%s;", commands->len > 0 ? " " : "", command);
}

/* A CvgAttemptFn. */
static void
propose(void *arg)
{
	Proposal   *p = arg;

	SPI_connect();
	p->fn(p->relation, p->arg, p->commands);
	SPI_finish();
}

void
cvg_try_proposal(Relation relation, CvgProposeFn fn, void *arg, StringInfo commands)
{
	int			length = commands->len;
	ErrorData  *error = cvg_attempt(propose, &(Proposal) {relation, fn, arg, commands});

	cvg_attempt_obey(error);
	if (error == NULL)
		return;
	commands->len = length;
	commands->data[length] = '\0';
	ereport(DEBUG1,
			(errcode(error->sqlerrcode),
			 errmsg("could not propose a command for table \"%s\": %s",
					RelationGetRelationName(relation), error->message)));
}

Datum
cvg_propose(FunctionCallInfo fcinfo, CvgProposeFn fn, void *arg)
{
	Oid			relid = PG_GETARG_OID(0);
	StringInfoData commands;
	Relation	relation;
	CvgAsOwner	outer;

	if (!ConditionalLockRelationOid(relid, AccessShareLock) || get_rel_name(relid) == NULL ||
		!cvg_class_ownercheck(relid, GetUserId()) || cvg_rows_are_hidden(relid))
		PG_RETURN_NULL();
	initStringInfo(&commands);
	relation = relation_open(relid, NoLock);
	outer = cvg_as_owner_of_all_rows(relation->rd_rel->relowner);
	cvg_pin_user_path(&outer.nest, RelationGetNamespace(relation));
	cvg_pin_input_formats(&outer.nest);
	cvg_pin_setting(&outer.nest, false, "lock_timeout", "10ms");
	cvg_pin_setting(&outer.nest, false, "jit", "off");
	cvg_try_proposal(relation, fn, arg, &commands);
	cvg_as_owner_end(&outer);
	relation_close(relation, NoLock);
	if (commands.len == 0)
		PG_RETURN_NULL();
	PG_RETURN_TEXT_P(cstring_to_text(commands.data));
}
