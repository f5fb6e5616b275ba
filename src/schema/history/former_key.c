/*-------------------------------------------------------------------------
 *
 * former_key.c
 *	  Recognizing changes that identify their rows by a key which the table no longer has.
 *
 * Each incoming change comes with a "descriptor": the definition that its table had on the writing
 * node.  The apply code (replication/apply/apply_map.c) asks this file about each new descriptor.
 *
 * Among the members, the key barrier (core/schema/key_barrier.h) stops all writers while a key is
 * replaced, so that no change under the old key follows a change of the key.  But such changes can
 * still come from a node that was restored from a backup or set up later, and a new node finds them
 * when it reads the change log from its start.  They cannot be translated to the new key.  They are
 * skipped, and all nodes are asked to send their rows again (schema/notes/replicated_again.h),
 * which they do under the present key.
 *
 * Changes that were written under a former granularity (whether conflicts are resolved by column or
 * by row) or on_delete option (whether a delete or a concurrent update wins) are treated in the
 * same way (schema/replicate/table_options.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/history.h"
#include "replication/schema_calls.h"
#include "schema/history/former_key.h"
#include "schema/notes/notes.h"
#include "storage/table/relcache.h"

void		(*cvg_tombstones_end_hook) (Oid rootid) = NULL;

/*
 * Are the key columns of another node's descriptor our present key columns, in the same order?
 * They may have been renamed since, so they are matched through the history of our columns, "past".
 */
static bool
is_present_key(const CvgRel *rel, const CvgDescriptor *theirs, const CvgPastColumn *past, int npast)
{
	const CvgPastColumn **then;

	if (theirs->nkeys != rel->desc->nkeys)
		return false;
	then = palloc0_array(const CvgPastColumn *, theirs->ncolumns + 1);
	cvg_past_find(past, npast, theirs, then);
	for (int i = 0; i < theirs->nkeys; i++)
	{
		const CvgPastColumn *column = then[theirs->keycols[i]];

		if (column == NULL || column->attnum != rel->columns[rel->desc->keycols[i]].attnum)
			return false;
	}
	return true;
}

/*
 * Does another node's descriptor have options that the group has replaced?  That is so if they
 * differ from ours, and ours are those of the latest converge.set_table_options().
 */
static bool
has_former_options(const CvgRel *rel, const CvgDescriptor *theirs)
{
	List	   *notes;
	const CvgNote *last;

	if (theirs->granularity == rel->desc->granularity && theirs->on_delete == rel->desc->on_delete)
		return false;

	/* each such call has left a "note": a message in a replicated table */
	notes = cvg_notes_about(rel->rootid, CVG_NOTE_OPTIONS);
	last = notes != NIL ? llast(notes) : NULL;
	return last != NULL && last->options.granularity == rel->desc->granularity &&
		last->options.on_delete == rel->desc->on_delete;
}

bool
cvg_is_former_key(Oid rootid, const CvgDescriptor *theirs)
{
	CvgRel	   *rel = cvg_rel_by_oid(rootid);
	CvgPastColumn *past;
	int			npast;

	if (rel == NULL || rel->desc->hash == theirs->hash)
		return false;
	if (has_former_options(rel, theirs))
		return true;
	past = cvg_history_columns(rootid, &npast);
	return npast > 0 && !is_present_key(rel, theirs, past, npast) &&
		cvg_past_had_key(past, npast, theirs);
}
