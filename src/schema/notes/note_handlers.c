/*-------------------------------------------------------------------------
 *
 * note_handlers.c
 *	  The table of functions that act on other nodes' notes.
 *
 * When the row of a note (note_kinds.h) has been applied, schema/run/apply_command.c calls the
 * handler for its kind, in the same transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "init.h"
#include "schema/history/history.h"
#include "schema/notes/erasures.h"
#include "schema/notes/notes.h"
#include "schema/notes/recreated.h"
#include "schema/notes/refused_writes.h"
#include "schema/notes/removed_partitions.h"
#include "schema/notes/replicated_again.h"
#include "schema/notes/schema_notes.h"
#include "schema/notes/truncations.h"
#include "schema/notes/won_columns.h"
#include "upgrade/stored_formats/readded_columns.h"

#include "schema/notes/key_handlers.h"
#include "schema/replicate/table_options.h"

/* Adopt a table's access for branches, and send the writes that it allows.  A CvgNoteHandler. */
static const char *
access_arrived(const CvgNote *note)
{
	const char *problem = cvg_branch_access_arrived(note);

	cvg_send_refused_writes(note);
	return problem;
}

/* A kind without a handler needs no action when it arrives: such notes are looked up later. */
static const CvgNoteHandler handlers[CVG_NUM_NOTE_KINDS] = {
	[CVG_NOTE_KEY_REQUEST] = cvg_key_request_arrived,
	[CVG_NOTE_KEY_RELEASE] = cvg_key_release_arrived,
	[CVG_NOTE_KEY_CHANGE] = cvg_key_change_arrived,
	[CVG_NOTE_REPLICATED_AGAIN] = cvg_replicated_again_arrived,
	[CVG_NOTE_RECREATED] = cvg_recreated_arrived,
	[CVG_NOTE_DROPPED] = cvg_dropped_arrived,
	[CVG_NOTE_PARTITION_REMOVED] = cvg_partition_removed_arrived,
	[CVG_NOTE_OPTIONS] = cvg_options_arrived,
	[CVG_NOTE_MADE_LOCAL] = cvg_made_local_arrived,
	[CVG_NOTE_READDED] = cvg_readded_arrived,
	[CVG_NOTE_MIGRATION] = cvg_migration_arrived,
	[CVG_NOTE_ERASURE] = cvg_erasure_arrived,
	[CVG_NOTE_BRANCH_ACCESS] = access_arrived,
	[CVG_NOTE_SCHEMA_RULE] = cvg_schema_rule_arrived,
	[CVG_NOTE_TRUNCATION] = cvg_truncation_arrived,
};

/* Publish the table of handlers.  Called once, when the library is loaded. */
void
cvg_note_handlers_init(void)
{
	cvg_note_handlers = handlers;
}
