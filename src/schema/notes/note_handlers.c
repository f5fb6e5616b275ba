/*-------------------------------------------------------------------------
 *
 * note_handlers.c
 *	  What is done when another node's note arrives.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "init.h"
#include "schema/history/history.h"
#include "schema/notes/notes.h"
#include "schema/notes/recreated.h"
#include "schema/notes/removed_partitions.h"
#include "schema/notes/replicated_again.h"
#include "schema/notes/won_columns.h"
#include "upgrade/legacy/readded_columns.h"

#include "schema/notes/key_handlers.h"
#include "schema/replicate/table_options.h"

/* The kinds that are missing are only looked up later. */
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
};

void
cvg_note_handlers_init(void)
{
	cvg_note_handlers = handlers;
}
