/*-------------------------------------------------------------------------
 *
 * replicated_again.c
 *	  Asking all nodes to send the rows of a table again.
 *
 * A node that has skipped changes to a table cannot get them from the change logs again.  Instead
 * it sends a note (note_kinds.h).  Each node that applies the note writes all its rows of the table
 * to its change log again, with their unchanged row states (storage/rows/relog.h).  Merging these
 * rows makes the nodes equal.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "node/backend/errors.h"
#include "node/backend/replica_role.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/shmem/node_clocks.h"
#include "replication/schema_calls.h"
#include "schema/notes/notes.h"
#include "schema/notes/replicated_again.h"
#include "schema/run/run_command.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"

bool
cvg_note_replicated_again(Oid relid)
{
	Oid			root = cvg_registered_root(relid);
	CvgNote		note = cvg_note_about(CVG_NOTE_REPLICATED_AGAIN, relid);

	/* with session_replication_role = replica, nothing that we write reaches other nodes */
	if (cvg_acts_as_replica())
		return false;
	note.replicated_again.root_schema = get_namespace_name(get_rel_namespace(root));
	note.replicated_again.root = get_rel_name(root);
	cvg_note_write(&note);
	return true;
}

void
cvg_note_changes_skipped(Oid relid, CvgSlice writer, uint64 descriptor)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_REPLICATED_AGAIN, relid);

	/* a branch cannot ask for rows with a note, and copies the table instead */
	if (cvg_own_branch() != NULL)
	{
		cvg_stale_table_mark(cvg_registered_root(relid));
		return;
	}

	/* a branch can forge any number of descriptors, and once for each of ours is enough */
	if (cvg_branch_find(cvg_slice_string(cvg_incarnation_node(writer))) != NULL &&
		cvg_rel_by_oid(relid) != NULL)
		descriptor = cvg_rel_by_oid(relid)->desc->hash;
	note.replicated_again.skipped = psprintf("%.*s " UINT64_FORMAT, CVG_SLICE_ARGS(writer),
											 descriptor);
	foreach_ptr(CvgNote, earlier, cvg_notes_like(&note))
	{
		if (strcmp(cvg_command_author(earlier->id), cvg_db()->node_name) == 0)
			return;
	}
	cvg_note_write(&note);
}

void
cvg_send_rows_again(Oid relid)
{
	int			nest = cvg_limit_lock_waits();

	LockRelationOid(relid, ShareRowExclusiveLock);
	AtEOXact_GUC(true, nest);
	cvg_command_defer(cvg_relog_table, relid);
}

/* Return the replicated table, or partition of one, that has this name; or InvalidOid. */
static Oid
replicated_by_name(const char *schema, const char *table)
{
	Oid			relid = cvg_relation_named(schema, table);

	return OidIsValid(relid) && OidIsValid(cvg_registered_root(relid)) ? relid : InvalidOid;
}

/* Does a note say that another node has skipped changes of ours, under any of our replica ids? */
static bool
is_about_us(const CvgNote *note)
{
	const char *skipped = note->replicated_again.skipped;

	return skipped != NULL && cvg_is_incarnation(cvg_slice(skipped, strcspn(skipped, " ")),
												 cvg_slice_cstring(cvg_db()->node_name));
}

CvgSlice
cvg_horizons_less_skipped(Oid relid, CvgSlice horizons)
{
	CvgClockEntry *others;
	bool		has_skipped = false;
	int			n = 0;

	foreach_ptr(CvgNote, note,
				cvg_own_branch() != NULL ? cvg_notes_about(relid, CVG_NOTE_REPLICATED_AGAIN) : NIL)
		has_skipped |= is_about_us(note);
	if (!has_skipped)
		return horizons;
	others = palloc_array(CvgClockEntry, horizons.len);
	cvg_vclock_foreach(entry, horizons)
	{
		if (!cvg_is_incarnation(entry.id, cvg_slice_cstring(cvg_db()->node_name)))
			others[n++] = entry;
	}
	return cvg_make_clock(others, n);
}

const char *
cvg_replicated_again_arrived(const CvgNote *note)
{
	Oid			relid = replicated_by_name(note->schema, note->table);
	const char *skipped = note->replicated_again.skipped;
	const char *own = psprintf("%s ", cvg_db()->replica_id);

	Assert(note->kind == CVG_NOTE_REPLICATED_AGAIN);

	/* if we lack the partition, send the whole table */
	if (!OidIsValid(relid))
		relid = replicated_by_name(note->replicated_again.root_schema, note->replicated_again.root);
	if (!OidIsValid(relid) ||
		(cvg_own_branch() != NULL && !cvg_branches_write(cvg_registered_root(relid))))
		return NULL;
	cvg_send_rows_again(relid);

	/*
	 * An update that was skipped may have changed a key, which leaves us without the old row.  At a
	 * branch, the new mark also holds an earlier copy back until the office has our rows.
	 */
	if (skipped != NULL && cvg_own_branch() != NULL)
	{
		if (is_about_us(note))
			cvg_stale_table_mark(cvg_registered_root(relid));
	}
	else if (skipped != NULL && strncmp(skipped, own, strlen(own)) == 0)
	{
		CvgNote		reply = cvg_note_about(CVG_NOTE_REPLICATED_AGAIN, relid);

		cvg_note_write(&reply);
	}
	return NULL;
}
