/*-------------------------------------------------------------------------
 *
 * subscription.c
 *	  Rows that a subscription writes into replicated tables: one of the server, or of pglogical.
 *
 * Its worker writes as a replica, for which ordinary triggers do not fire, and runs no hook of the executor: such rows
 * stay on this node, without a clock.  People are told when they make such a subscription, when they replicate such a
 * table, and by converge.check().
 *
 * With converge.capture_subscriptions() our triggers are set to ALWAYS, and the rows are captured.  What comes from nodes
 * of the group is not: apply fires none of our triggers, however they are set.  It is a choice, for where each node has a
 * subscription to the same publisher, every row would be written by all of them.
 *
 * pglogical notes the tables whose rows it has copied.  Which others it writes to, the provider decides.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/relation.h"
#include "api/replicate/subscription.h"
#include "api/run.h"
#include "api/table_check.h"
#include "capture/capture.h"
#include "catalog/dependency.h"
#include "catalog/meta.h"
#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "catalog/pg_inherits.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "commands/event_trigger.h"
#include "commands/extension.h"
#include "commands/trigger.h"
#include "funcapi.h"
#include "storage/lmgr.h"
#include "utils/lsyscache.h"

static const char *const own_triggers[] = {CVG_TRIGGER_STAMP, CVG_TRIGGER_CAPTURE, CVG_TRIGGER_TRUNCATE};

static void
set_triggers(List *tree, bool always)
{
	ListCell   *lc;

	foreach(lc, tree)
	{
		for (int i = 0; i < lengthof(own_triggers); i++)
			cvg_run_command("ALTER TABLE %s ENABLE %s TRIGGER \"%s\"", cvg_qualified_name(lfirst_oid(lc)),
							always ? "ALWAYS" : "", own_triggers[i]);
	}
}

CVG_FUNCTION(capture_subscriptions)
{
	Oid			relid = PG_GETARG_OID(0);

	cvg_check_owner(relid);
	LockRelationOid(relid, ShareRowExclusiveLock);
	cvg_check_owner(relid);		/* it may have changed while we waited */
	cvg_check_registered(relid, NULL);
	set_triggers(find_all_inheritors(relid, ShareRowExclusiveLock, NULL), PG_GETARG_BOOL(1));
	PG_RETURN_VOID();
}

void
cvg_subscriptions_adopt(Oid root, List *tree)
{
	Relation	rel = relation_open(root, AccessShareLock);
	const TriggerDesc *triggers = rel->trigdesc;
	bool		always = false;

	for (int i = 0; triggers != NULL && i < triggers->numtriggers; i++)
		always |= strcmp(triggers->triggers[i].tgname, CVG_TRIGGER_CAPTURE) == 0 &&
			triggers->triggers[i].tgenabled == TRIGGER_FIRES_ALWAYS;
	relation_close(rel, NoLock);
	if (always)
		set_triggers(tree, true);
}

/* ----------------------------------------------------------------
 *		Telling people
 * ----------------------------------------------------------------
 */

void
cvg_warn_of_subscriptions(List *tables)
{
	CvgTrusted	caller;
	uint64		n;

	/* not there before ALTER EXTENSION UPDATE */
	if (!OidIsValid(get_relname_relid("subscribed_tables", get_namespace_oid(CVG_SCHEMA, true))))
		return;
	caller = cvg_trusted_begin();
	n = cvg_sql("SELECT \"table\", subscription FROM converge.subscribed_tables "
				"WHERE NOT captured AND \"table\" IS NOT NULL AND ($1 = '{}' OR \"table\"::oid = ANY ($1))", "O", tables);
	for (uint64 i = 0; i < n; i++)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows that subscription \"%s\" writes to table \"%s\" do not reach other nodes",
						cvg_sql_text(i, 2), cvg_sql_text(i, 1)),
				 errdetail("The server applies them without the triggers that replicate the table."),
				 errhint("Call converge.capture_subscriptions() for the table, unless each node has such a subscription; converge.repair() sends the rows that are there.")));
	cvg_trusted_end(&caller);
}

CVG_FUNCTION(ddl_subscription)
{
	if (!CALLED_AS_EVENT_TRIGGER(fcinfo))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_EVENT_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("function converge.%s() can only be called as an event trigger", "ddl_subscription")));
	cvg_warn_of_subscriptions(NIL);
	PG_RETURN_NULL();
}

/* Is it there, and not something that somebody has put in its place? */
static bool
pglogical_exists(void)
{
	Oid			extension = get_extension_oid("pglogical", true);
	Oid			relid = get_relname_relid("subscription", get_namespace_oid("pglogical", true));

	return OidIsValid(extension) && OidIsValid(relid) &&
		getExtensionOfObject(RelationRelationId, relid) == extension;
}

CVG_FUNCTION(pglogical_tables)
{
	ReturnSetInfo *rsinfo = (ReturnSetInfo *) fcinfo->resultinfo;
	CvgTrusted	caller;
	uint64		n;

	InitMaterializedSRF(fcinfo, 0);
	if (!pglogical_exists())
		return (Datum) 0;
	caller = cvg_trusted_begin();
	n = cvg_sql("SELECT s.sub_name::text, c.oid FROM pglogical.subscription s "
				"LEFT JOIN (pglogical.local_sync_status t JOIN pg_namespace n ON n.nspname = t.sync_nspname "
				"JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = t.sync_relname) ON t.sync_subid = s.sub_id", "");
	for (uint64 i = 0; i < n; i++)
		tuplestore_puttuple(rsinfo->setResult, SPI_tuptable->vals[i]);
	cvg_trusted_end(&caller);
	return (Datum) 0;
}
