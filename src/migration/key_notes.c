/*-------------------------------------------------------------------------
 *
 * key_notes.c
 *	  The notes with which nodes change the key of a table together, and acting on them.
 *
 * core/gossip/key_barrier.h has the protocol.  The notes are obeyed whatever converge.accept_ddl
 * says, since all nodes must identify rows alike.  They carry no SQL: a node only takes an index
 * that it has as the key, or adds the state column, and does so as the table's owner.
 *
 * Their settings, after the table's schema and name:
 *
 *   request  its number | the barrier's stamp | if_ready
 *   answer   a CvgKeyAnswer | the keys that the table could take
 *   release  its number | the barrier's stamp | complete
 *   change   its number | the new key | whether the user has named it
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "catalog/change_quarantine.h"
#include "catalog/history.h"
#include "catalog/key_holds.h"
#include "catalog/versions.h"
#include "init.h"
#include "log/attach.h"
#include "migration/key_notes.h"
#include "migration/table_notes.h"
#include "replicate/replicate.h"
#include "shmem/member_slots.h"
#include "storage/lmgr.h"
#include "tombstone/tombstone.h"
#include "utils/builtins.h"

#define REQUEST		"-- key barrier: "
#define ANSWER		"-- answer to key barrier %s:" INT64_FORMAT ": "
#define ANY_ANSWER	"-- answer to key barrier "
#define RELEASE		"-- end of key barrier: "
#define CHANGE		"-- key changed: "

enum
{
	NOTE_SCHEMA,
	NOTE_TABLE,
	NOTE_NUMBER,
	NOTE_VALUE,
	NOTE_FLAG,

	ANSWER_CODE = NOTE_NUMBER,
	ANSWER_KEYS = NOTE_VALUE
};

/* ----------------------------------------------------------------
 *		Writing and reading
 * ----------------------------------------------------------------
 */

static void
write_note(Oid relid, const char *what, const char *value, bool flag)
{
	cvg_note_write(relid, what, psprintf("number=%d", cvg_history_table_number(relid)),
				   psprintf("value=%s", value), psprintf("flag=%d", flag));
}

void
cvg_key_note_request(Oid relid, CvgStamp stamp, bool if_ready)
{
	write_note(relid, REQUEST, psprintf(INT64_FORMAT, stamp), if_ready);
}

void
cvg_key_note_release(Oid relid, CvgStamp stamp, bool complete)
{
	write_note(relid, RELEASE, psprintf(INT64_FORMAT, stamp), complete);
}

void
cvg_key_note_change(Oid relid, const char *columns, bool named)
{
	write_note(relid, CHANGE, columns, named);
}

List *
cvg_key_replies(CvgStamp stamp)
{
	List	   *replies = NIL;

	foreach_ptr(CvgCommand, note, cvg_commands_like(psprintf(ANSWER, cvg_db()->node_name, stamp)))
	{
		CvgKeyReply *reply = palloc_object(CvgKeyReply);

		*reply = (CvgKeyReply) {cvg_note_author(note), cvg_note_number(note, ANSWER_CODE),
		cvg_note_setting(note, ANSWER_KEYS)};
		replies = lappend(replies, reply);
	}
	return replies;
}

/* ----------------------------------------------------------------
 *		Changes that this node has missed
 * ----------------------------------------------------------------
 */

/* The latest notes about the table's key, as far back as none was followed here. */
static List *
missed_changes(Oid relid)
{
	List	   *missed = NIL;

	foreach_ptr(CvgCommand, note, cvg_notes_about(relid, CHANGE))
		missed = cvg_command_has_failed(note->id) ? lappend(missed, note) : NIL;
	return missed;
}

static bool
has_key_of(Oid relid, const CvgCommand *note)
{
	return strcmp(cvg_present_key(relid), cvg_note_setting(note, NOTE_VALUE)) == 0;
}

bool
cvg_key_changes_were_missed(Oid relid)
{
	List	   *missed = missed_changes(relid);

	return missed != NIL && !has_key_of(relid, llast(missed));
}

bool
cvg_key_change_was_missed(Oid relid, const char *columns)
{
	bool		found = false;

	foreach_ptr(CvgCommand, note, missed_changes(relid))
		found |= strcmp(cvg_note_setting(note, NOTE_VALUE), columns) == 0;
	return found && cvg_key_changes_were_missed(relid);
}

void
cvg_key_changes_caught_up(Oid relid)
{
	List	   *missed = missed_changes(relid);

	foreach_ptr(CvgCommand, note, missed != NIL && has_key_of(relid, llast(missed)) ? missed : NIL)
		cvg_command_note(note->id, NULL);
}

/* ----------------------------------------------------------------
 *		Notes that arrive
 * ----------------------------------------------------------------
 */

/* The replicated table that a note is about, or InvalidOid. */
static Oid
table_of(const CvgCommand *note)
{
	return cvg_history_oid(cvg_slice_cstring(cvg_note_setting(note, NOTE_SCHEMA)),
						   cvg_numbered_name(cvg_slice_cstring(cvg_note_setting(note, NOTE_TABLE)),
											 (int) cvg_note_number(note, NOTE_NUMBER)));
}

/*
 * Does a note concern our table?  One that was set up by hand after the note was written, as on a
 * new node that reads the log from its start, may have a much later definition.
 */
static bool
concerns(const CvgCommand *note, Oid relid)
{
	return OidIsValid(relid) && (cvg_common_object_exists(RelationRelationId, relid) ||
								 cvg_registered_since(relid) <= cvg_note_stamp(note));
}

/* Lock a table and its partitions, without making users queue behind us for long. */
static void
lock_tree(Oid relid, LOCKMODE lockmode)
{
	int			nest = cvg_limit_lock_waits();

	LockRelationOid(relid, lockmode);
	cvg_check_registered(relid, NULL);
	(void) cvg_table_tree(relid, lockmode);
	AtEOXact_GUC(true, nest);
}

/* The keys that a locked table could have, each followed by a newline. */
static char *
possible_keys(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	char	   *keys = "";

	foreach_oid(index, RelationGetIndexList(rel))
	{
		if (cvg_is_fit_key(rel, index))
			keys = psprintf("%s%s\n", keys, cvg_key_names(index));
	}
	table_close(rel, AccessShareLock);
	return keys;
}

static bool
is_member(const char *node)
{
	CvgMemberSlot member;

	return cvg_member_get(cvg_db(), node, &member) && cvg_member_counts(&member);
}

/* Hold the table if that is called for, and say so. */
static CvgKeyAnswer
hold_table(const CvgCommand *request, Oid relid, char **keys)
{
	*keys = possible_keys(relid);
	if (cvg_note_number(request, NOTE_FLAG) != 0 && **keys == '\0')
		return CVG_KEY_NO_INDEX;
	lock_tree(relid, ShareLock);
	if (cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL) ||
		cvg_change_quarantine_concerns(relid))
		return CVG_KEY_QUARANTINED;
	cvg_key_hold_add(relid, cvg_note_author(request), cvg_note_number(request, NOTE_VALUE));
	cvg_invalidate_tree(relid);
	return CVG_KEY_HELD;
}

/* A node that is no member gets no answer, for a hold of it would count as over. */
static void
answer_request(const CvgCommand *request)
{
	const char *node = cvg_note_author(request);
	Oid			relid = table_of(request);
	CvgKeyAnswer answer = CVG_KEY_NO_TABLE;
	char	   *keys = "";

	if (!is_member(node))
		return;
	if (concerns(request, relid))
		answer = hold_table(request, relid, &keys);
	cvg_note_write_named(cvg_note_setting(request, NOTE_SCHEMA),
						 cvg_note_setting(request, NOTE_TABLE),
						 psprintf(ANSWER, node, cvg_note_number(request, NOTE_VALUE)),
						 psprintf("answer=%d", answer), psprintf("keys=\n%s", keys), "");
}

static void
release_table(const CvgCommand *note)
{
	Oid			relid = table_of(note);

	if (!concerns(note, relid))
		return;

	/* a write that was on its way when we answered; it could never be applied under another key */
	if (cvg_note_number(note, NOTE_FLAG) != 0 && cvg_change_quarantine_concerns(relid))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot change the key of table \"%s\" while it has quarantined changes",
						get_rel_name(relid)),
				 errhint("Correct the errors in converge.quarantined_changes.")));
	cvg_key_hold_remove(relid, cvg_note_author(note), cvg_note_number(note, NOTE_VALUE));
	if (cvg_note_number(note, NOTE_FLAG) != 0)
		cvg_key_barrier_completed(relid, cvg_note_number(note, NOTE_VALUE));
}

/* Change the key as another node has. */
static void
change_key(const CvgCommand *note, Oid relid)
{
	const char *columns = cvg_note_setting(note, NOTE_VALUE);
	Relation	rel;
	Oid			index;
	CvgAsOwner	outer;

	lock_tree(relid, AccessExclusiveLock);
	rel = table_open(relid, NoLock);
	index = columns[0] != '\0' ? cvg_best_key(rel) : InvalidOid;
	if (OidIsValid(index) && strcmp(cvg_key_names(index), columns) != 0)
		index = cvg_unique_key(rel, columns);
	if (columns[0] != '\0' && !OidIsValid(index))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_OBJECT_DEFINITION),
				 errmsg("table \"%s\" does not have the index that node \"%s\" uses as its key",
						RelationGetRelationName(rel), cvg_note_author(note)),
				 errhint("Create a unique index on (%s), and make these columns NOT NULL.",
						 columns)));
	outer = cvg_as_owner_of(rel);
	table_close(rel, NoLock);
	cvg_switch_key(relid, index, cvg_note_number(note, NOTE_FLAG) != 0);
	cvg_as_owner_end(&outer);
}

/* Returns why the change was not followed, or NULL. */
static const char *
follow_change(const CvgCommand *note)
{
	Oid			relid = table_of(note);

	if (concerns(note, relid))
		change_key(note, relid);
	else if (!OidIsValid(relid) || !has_key_of(relid, note))
		return "table was not replicated on this node yet; its key changes when it is migrated";
	return NULL;
}

/* A CvgNoteHook. */
static bool
key_note_arrived(const CvgCommand *note)
{
	const char *error = NULL;

	if (cvg_note_is(note, REQUEST))
		answer_request(note);
	else if (cvg_note_is(note, RELEASE))
		release_table(note);
	else if (cvg_note_is(note, CHANGE))
		error = follow_change(note);
	else if (!cvg_note_is(note, ANY_ANSWER))
		return false;
	cvg_command_note(note->id, error);
	return true;
}

void
cvg_key_notes_init(void)
{
	cvg_key_note_hook = key_note_arrived;
}
