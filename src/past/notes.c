/*-------------------------------------------------------------------------
 *
 * notes.c
 *	  Notes that nodes send each other about their tables.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/replicated.h"
#include "catalog/versions.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "past/notes.h"
#include "storage/lmgr.h"
#include "table/relog.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

#define REPLICATED_AGAIN	"-- replicated again: "

void
cvg_note_write(Oid relid, const char *what, char *fact2, char *fact3, char *fact4)
{
	CvgDb	   *db = cvg_db();
	char	   *schema = get_namespace_name(get_rel_namespace(relid));
	char	   *table = get_rel_name(relid);
	CvgCommand	command = {
		.id = psprintf("%s:" INT64_FORMAT, db->replica_id, cvg_stamp_draw(db)),
		.text = psprintf("%s%s", what, quote_qualified_identifier(schema, table)),
		.role = GetUserNameFromId(GetUserId(), false),
		.settings = {psprintf("schema=%s", schema), psprintf("table=%s", table), fact2, fact3, fact4, ""}
	};
	bool		joining = cvg_writes_while_joining;
	bool		applying = cvg_applying;

	cvg_writes_while_joining = true;
	cvg_applying = false;
	PG_TRY();
	{
		cvg_command_write(&command);
		cvg_command_note(command.id, NULL);
	}
	PG_FINALLY();
	{
		cvg_writes_while_joining = joining;
		cvg_applying = applying;
	}
	PG_END_TRY();
}

const char *
cvg_note_setting(const CvgCommand *command, int i)
{
	const char *value = strchr(command->settings[i], '=');

	return value != NULL ? value + 1 : "";
}

bool
cvg_note_replicated_again(Oid relid)
{
	Oid			root = cvg_registered_root(relid);

	if (!cvg_all_run(cvg_db(), CVG_RELEASE_NOTES, NULL) || SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA)
		return false;
	cvg_note_write(relid, REPLICATED_AGAIN, psprintf("root_schema=%s", get_namespace_name(get_rel_namespace(root))),
				   psprintf("root=%s", get_rel_name(root)), "");
	return true;
}

bool
cvg_is_replicated_again(const CvgCommand *command)
{
	return strncmp(command->text, REPLICATED_AGAIN, strlen(REPLICATED_AGAIN)) == 0;
}

/* The table, or partition of one, that settings i and i + 1 name. */
static Oid
replicated_by_name(const CvgCommand *command, int i)
{
	Oid			relid = cvg_relation_named(cvg_note_setting(command, i), cvg_note_setting(command, i + 1));

	return OidIsValid(relid) && OidIsValid(cvg_registered_root(relid)) ? relid : InvalidOid;
}

/* The rows are sent after the rest of the entry is applied, so that they include it. */
void
cvg_replicated_again_arrived(const CvgCommand *command)
{
	Oid			relid = replicated_by_name(command, 0);
	int			nest;

	if (!OidIsValid(relid))
		relid = replicated_by_name(command, 2);
	if (!OidIsValid(relid))
		return;
	nest = cvg_limit_lock_waits();
	LockRelationOid(relid, ShareRowExclusiveLock);
	AtEOXact_GUC(true, nest);
	cvg_command_leave(cvg_relog_table, relid);
}
