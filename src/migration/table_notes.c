/*-------------------------------------------------------------------------
 *
 * table_notes.c
 *	  Notes that nodes send each other about their tables.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "backend/errors.h"
#include "catalog/replicated.h"
#include "catalog/versions.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "migration/table_notes.h"
#include "shmem/stamps.h"
#include "storage/lmgr.h"
#include "table/relog.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

#define REPLICATED_AGAIN	"-- replicated again: "

CvgNoteHook cvg_key_note_hook = NULL;

void
cvg_note_write(Oid relid, const char *what, char *fact2, char *fact3, char *fact4)
{
	cvg_note_write_named(get_namespace_name(get_rel_namespace(relid)), get_rel_name(relid), what,
						 fact2, fact3, fact4);
}

void
cvg_note_write_named(const char *schema, const char *table, const char *what,
					 char *fact2, char *fact3, char *fact4)
{
	CvgDb	   *db = cvg_db();
	CvgCommand	command = {.id = psprintf("%s:" INT64_FORMAT, db->replica_id, cvg_stamp_draw(db)),
						   .text = psprintf("%s%s", what,
											quote_qualified_identifier(schema, table)),
						   .role = GetUserNameFromId(GetUserId(), false),
						   .settings = {psprintf("schema=%s", schema), psprintf("table=%s", table),
										fact2, fact3, fact4, ""}};
	bool		joining = cvg_writes_while_joining;
	bool		applying = cvg_applying;
	int			nest = NewGUCNestLevel();

	/* receivers run as replicas, whose writes are not captured */
	if (SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA)
		(void) set_config_option("session_replication_role", "origin", PGC_SUSET, PGC_S_SESSION,
								 GUC_ACTION_SAVE, true, 0, false);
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
	AtEOXact_GUC(true, nest);
}

bool
cvg_note_is(const CvgCommand *command, const char *what)
{
	return strncmp(command->text, what, strlen(what)) == 0;
}

char *
cvg_note_author(const CvgCommand *note)
{
	return pnstrdup(note->id, strcspn(note->id, "~:"));
}

CvgStamp
cvg_note_stamp(const CvgCommand *note)
{
	const char *colon = strrchr(note->id, ':');

	return colon != NULL ? strtoll(colon + 1, NULL, 10) : 0;
}

static int
compare_notes(const ListCell *a, const ListCell *b)
{
	CvgStamp	x = cvg_note_stamp(lfirst(a));
	CvgStamp	y = cvg_note_stamp(lfirst(b));

	return (x > y) - (x < y);
}

List *
cvg_notes_about(Oid relid, const char *what)
{
	char	   *schema = get_namespace_name(get_rel_namespace(relid));
	char	   *text = psprintf("%s%s", what,
								quote_qualified_identifier(schema, get_rel_name(relid)));
	List	   *notes = NIL;

	foreach_ptr(CvgCommand, note, cvg_commands_like(text))
	{
		if (strcmp(note->text, text) == 0)
			notes = lappend(notes, note);
	}
	list_sort(notes, compare_notes);
	return notes;
}

const char *
cvg_note_setting(const CvgCommand *command, int i)
{
	const char *value = strchr(command->settings[i], '=');

	return value != NULL ? value + 1 : "";
}

int64
cvg_note_number(const CvgCommand *note, int i)
{
	return strtoll(cvg_note_setting(note, i), NULL, 10);
}

Oid
cvg_note_table(const CvgCommand *note)
{
	return cvg_replicated_oid(cvg_slice_cstring(cvg_note_setting(note, 0)),
							  cvg_slice_cstring(cvg_note_setting(note, 1)));
}

bool
cvg_note_replicated_again(Oid relid)
{
	Oid			root = cvg_registered_root(relid);

	if (!cvg_all_run(cvg_db(), CVG_RELEASE_NOTES, NULL) ||
		SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA)
		return false;
	cvg_note_write(relid, REPLICATED_AGAIN,
				   psprintf("root_schema=%s", get_namespace_name(get_rel_namespace(root))),
				   psprintf("root=%s", get_rel_name(root)), "");
	return true;
}

void
cvg_note_changes_skipped(Oid relid, CvgSlice writer, uint64 descriptor)
{
	char	   *cause = psprintf("skipped=%.*s " UINT64_FORMAT, CVG_SLICE_ARGS(writer), descriptor);

	foreach_ptr(CvgCommand, note, cvg_notes_about(relid, REPLICATED_AGAIN))
	{
		if (strcmp(note->settings[4], cause) == 0 &&
			strcmp(cvg_note_author(note), cvg_db()->node_name) == 0)
			return;
	}
	cvg_note_write(relid, REPLICATED_AGAIN, "", "", cause);
}

bool
cvg_is_replicated_again(const CvgCommand *command)
{
	return cvg_note_is(command, REPLICATED_AGAIN);
}

/* The table, or partition of one, that settings i and i + 1 name. */
static Oid
replicated_by_name(const CvgCommand *command, int i)
{
	Oid			relid = cvg_relation_named(cvg_note_setting(command, i),
										   cvg_note_setting(command, i + 1));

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
