/*-------------------------------------------------------------------------
 *
 * key_handlers.c
 *	  Acting on other nodes' notes about the key of a table (key_notes.h).
 *
 * The receiver calls these handlers, through note_handlers.c, in the transaction that applies the
 * note.
 *
 * Changes name their rows by the key, so all nodes change it at the same point of their change
 * logs, behind a "key barrier" (core/schema/key_barrier.h).  If london changes a key, paris sees
 * these notes:
 *
 * - request: paris stores a "hold", which makes its writers of the table wait, and sends an answer.
 * - release: paris removes the hold.  This note is in london's changing transaction.
 * - change: in that same transaction, paris switches to the new key.
 *
 * The notes are obeyed whatever converge.accept_ddl says, since all nodes must identify rows alike.
 * They carry no SQL: a node only makes an existing index the key, or adds our metadata column
 * _converge, which identifies rows without a key, and does so as the table's owner.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/shmem/member_slots.h"
#include "schema/notes/backlog_holds.h"
#include "schema/notes/key_handlers.h"
#include "schema/notes/key_notes.h"
#include "schema/notes/notes.h"
#include "schema/notes/own_deletes.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/run/background.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"

/*
 * Does a note apply to our table relid, which may be InvalidOid?  It does if a replicated command
 * has created the table, or if the table was already replicated here when the note was written.  A
 * table that was set up manually after that, as on a new node that reads the change log from its
 * start, may have a much later definition.  That is not so at an office that takes lost notes back:
 * its tables are as in its backup, whenever that was restored.
 */
static bool
applies_to_our_table(const CvgNote *note, Oid relid)
{
	return OidIsValid(relid) && (cvg_takes_lost_items() ||
								 cvg_common_object_exists(RelationRelationId, relid) ||
								 cvg_registered_since(relid) <= cvg_command_stamp(note->id));
}

/*
 * Lock a replicated table and its partitions.  ERROR if that takes long, so that users do not queue
 * behind us, or if the table is no longer replicated.
 */
static void
lock_tree(Oid relid, LOCKMODE lockmode)
{
	int			nest = cvg_limit_lock_waits();

	LockRelationOid(relid, lockmode);
	cvg_check_registered(relid, NULL);
	(void) cvg_table_tree(relid, lockmode);
	AtEOXact_GUC(true, nest);
}

/*
 * Return the column lists of all indexes that could be a table's key, each followed by a newline.
 */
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

/* Is the node with this name a member of the group, as far as we know? */
static bool
is_member(const char *node)
{
	CvgMemberSlot member;

	return cvg_member_get(cvg_db(), node, &member) && cvg_member_counts(&member);
}

/*
 * Store a hold on a table for a request, unless the table is not ready for a new key, and return
 * the answer to send.  *keys is set to the result of possible_keys().
 */
static CvgKeyAnswer
hold_table(const CvgNote *request, Oid relid, char **keys)
{
	/* ERROR, to be retried, while a queued command such as CREATE INDEX concerns the table */
	cvg_background_check_table(relid, false);
	*keys = possible_keys(relid);
	if (request->key_request.if_ready && **keys == '\0')
		return CVG_KEY_NO_INDEX;

	/* wait for the current writers, so that the answer follows their changes in the log */
	lock_tree(relid, ShareLock);

	/* quarantined rows and changes are stored under the old key */
	if (cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL) ||
		cvg_change_quarantine_concerns(relid))
		return CVG_KEY_QUARANTINED;
	cvg_key_hold_add(relid, cvg_command_author(request->id), request->key_request.barrier);
	cvg_invalidate_tree(relid);
	return CVG_KEY_HELD;
}

const char *
cvg_key_request_arrived(const CvgNote *request)
{
	CvgNote		note = {CVG_NOTE_KEY_ANSWER,.schema = request->schema,.table = request->table};
	Oid			relid = cvg_key_note_table(request);
	char	   *keys = "";

	Assert(request->kind == CVG_NOTE_KEY_REQUEST);

	note.key_answer.asker = cvg_command_author(request->id);

	/* a node that is no member gets no answer, because its hold would count as ended at once */
	if (!is_member(note.key_answer.asker))
		return NULL;

	/* nobody waits for a branch that may not write the table */
	if (cvg_own_branch() != NULL && !(OidIsValid(relid) && cvg_branches_write(relid)))
		return NULL;
	note.key_answer.barrier = request->key_request.barrier;
	note.key_answer.answer = applies_to_our_table(request, relid) ?
		hold_table(request, relid, &keys) :
		CVG_KEY_NO_TABLE;
	note.key_answer.keys = psprintf("\n%s", keys);
	cvg_note_write(&note);
	return NULL;
}

const char *
cvg_key_release_arrived(const CvgNote *note)
{
	Oid			relid = cvg_key_note_table(note);

	Assert(note->kind == CVG_NOTE_KEY_RELEASE);

	if (!applies_to_our_table(note, relid))
		return NULL;

	/*
	 * A change that was in transit when we answered may have been quarantined since.  It could
	 * never be applied under another key.
	 */
	if (note->key_release.complete && cvg_change_quarantine_concerns(relid))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot change the key of table \"%s\" while it has changes set aside",
						get_rel_name(relid)),
				 errhint("Correct the errors in converge.quarantined_changes.")));
	cvg_key_hold_remove(relid, cvg_command_author(note->id), note->key_release.barrier);
	cvg_backlog_hold_pass(relid, note->key_release.barrier);

	/* "complete": all members had stopped writing, so this transaction may change the key */
	if (note->key_release.complete)
		cvg_key_barrier_completed(relid, note->key_release.barrier);

	/* a command that drops the key comes before the note of that change */
	cvg_note_excused(relid, note->key_release.excused);
	return NULL;
}

/* Give our table the key that a note names, or no key.  ERROR if it lacks such an index. */
static void
change_key(const CvgNote *note, Oid relid)
{
	const char *columns = note->key_change.columns;
	Relation	rel;
	Oid			index;
	CvgAsOwner	outer;

	lock_tree(relid, AccessExclusiveLock);
	rel = table_open(relid, NoLock);

	/* of several indexes on these columns, prefer the primary key */
	index = columns[0] != '\0' ? cvg_best_key(rel) : InvalidOid;
	if (OidIsValid(index) && strcmp(cvg_key_names(index), columns) != 0)
		index = cvg_unique_key(rel, columns);
	if (columns[0] != '\0' && !OidIsValid(index))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_OBJECT_DEFINITION),
				 errmsg("table \"%s\" does not have the index that node \"%s\" uses as its key",
						RelationGetRelationName(rel), cvg_command_author(note->id)),
				 errhint("Create a unique index on (%s), and make these columns NOT NULL.",
						 columns)));
	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);
	table_close(rel, NoLock);
	cvg_note_excused(relid, note->key_change.excused);
	cvg_switch_key(relid, index, note->key_change.named);
	cvg_as_owner_end(&outer);
}

const char *
cvg_key_change_arrived(const CvgNote *note)
{
	Oid			relid = cvg_key_note_table(note);

	Assert(note->kind == CVG_NOTE_KEY_CHANGE);

	if (applies_to_our_table(note, relid))
		change_key(note, relid);
	else if (!OidIsValid(relid) || strcmp(cvg_present_key(relid), note->key_change.columns) != 0)
		return "table was not replicated on this node yet; its key changes when it is migrated";
	return NULL;
}
