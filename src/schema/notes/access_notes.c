/*-------------------------------------------------------------------------
 *
 * access_notes.c
 *	  The notes by which all nodes learn of a table's access for branches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "schema/notes/access_notes.h"
#include "schema/notes/notes.h"
#include "utils/lsyscache.h"

/* Store the access in a note for its table, unless the table has a later one. */
static void
store_access(Oid relid, const CvgNote *note)
{
	CvgAccess	access = {note->branch_access.read, note->branch_access.write,
		get_attnum(relid, note->branch_access.by), note->branch_access.deletes,
	{cvg_slice(note->id, strcspn(note->id, ":")), cvg_command_stamp(note->id)}};

	cvg_table_access_store(relid, &access);
}

const char *
cvg_branch_access_arrived(const CvgNote *note)
{
	Oid			relid = cvg_history_oid(cvg_slice_cstring(note->schema),
										cvg_numbered_name(cvg_slice_cstring(note->table),
														  (int) note->number));

	if (!OidIsValid(relid))
		return NULL;
	store_access(relid, note);
	if (cvg_own_branch() != NULL)
		cvg_stale_table_mark(relid);
	return NULL;
}

void
cvg_access_set(Oid relid, const CvgAccessNote *access)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_BRANCH_ACCESS, relid);

	note.number = cvg_history_table_number(relid);
	note.branch_access = *access;
	cvg_note_write(&note);
	store_access(relid, &note);
}
