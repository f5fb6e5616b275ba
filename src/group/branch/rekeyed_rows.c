/*-------------------------------------------------------------------------
 *
 * rekeyed_rows.c
 *	  Finding a branch's rows in the copy of an office that has given them the wrong keys.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "common/hashfn.h"
#include "group/branch/rekeyed_rows.h"
#include "group/branch/replace.h"
#include "miscadmin.h"
#include "node/catalog/commands.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/shmem/node_clocks.h"
#include "replication/apply/apply.h"
#include "replication/capture/capture.h"
#include "schema/notes/notes.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/loss/lost_row.h"
#include "storage/rights/as_owner.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

struct CvgRekeyed
{
	List	   *tables;			/* OIDs */
	CvgSlice	seen;			/* our own horizons */
	HTAB	   *births;			/* of Birth */
};

/* The birth of a row or tombstone of ours. */
typedef struct Birth
{
	uint64		hash;
	CvgStamp	written_at;		/* the latest write to it; 0 if several rows have this birth */
} Birth;

Oid
cvg_rekeyed_table(const CvgNote *note)
{
	Assert(note->kind == CVG_NOTE_KEY_CHANGE);
	return cvg_history_oid(cvg_slice_cstring(note->schema),
						   cvg_numbered_name(cvg_slice_cstring(note->table), (int) note->number));
}

/* The office has the note of such a change, but not its entry. */
List *
cvg_rekeyed_tables(CvgSlice horizons)
{
	List	   *tables = NIL;

	foreach_ptr(CvgNote, note, cvg_notes_like(&(CvgNote) {CVG_NOTE_KEY_CHANGE}))
	{
		Oid			relid = cvg_rekeyed_table(note);

		if (OidIsValid(relid) && cvg_registered_root(relid) == relid &&
			cvg_command_stamp(note->id) >
				cvg_vclock_get(horizons, cvg_command_dot(note->id).replica))
			tables = list_append_unique_oid(tables, relid);
	}
	return tables;
}

/* Return Birth.hash for a row or tombstone. */
static uint64
hash_of_birth(Oid rootid, CvgSlice state)
{
	CvgDot		birth = cvg_rowstate_birth(state);

	return hash_bytes_extended(birth.replica.data, (int) birth.replica.len,
							   hash_bytes_uint32_extended(rootid, 0) ^ (uint64) birth.stamp);
}

/* Fill in the births. */
static void
read_births(CvgRekeyed *rekeyed)
{
	int			nest = cvg_codec_enter();
	CvgRowScan *scan;
	CvgScannedRow *row;

	rekeyed->births = CVG_HASH_CREATE("pg_converge births", uint64, Birth, CurrentMemoryContext);
	cvg_row_scan_lock(rekeyed->tables);
	PushActiveSnapshot(GetLatestSnapshot());
	scan = cvg_row_scan_begin(rekeyed->tables, GetActiveSnapshot(), CVG_ALL_ROWS, NULL, NULL);
	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		uint64		hash = hash_of_birth(row->info->rootid, row->state);
		bool		is_shared;
		Birth	   *birth = hash_search(rekeyed->births, &hash, HASH_ENTER, &is_shared);

		CHECK_FOR_INTERRUPTS();
		birth->written_at = is_shared ? 0 : cvg_rowstate_last_dot(row->state).stamp;
	}
	PopActiveSnapshot();
	cvg_codec_leave(nest);
}

CvgRekeyed *
cvg_rekeyed_read(CvgSlice horizons)
{
	CvgRekeyed *rekeyed = palloc0_object(CvgRekeyed);

	rekeyed->tables = cvg_rekeyed_tables(horizons);
	if (rekeyed->tables == NIL)
		return NULL;
	rekeyed->seen = cvg_visible_clock(cvg_db());
	read_births(rekeyed);
	return rekeyed;
}

bool
cvg_is_rekeyed(const CvgRekeyed *rekeyed, Oid rootid)
{
	return rekeyed != NULL && list_member_oid(rekeyed->tables, rootid);
}

bool
cvg_is_misplaced(const CvgRekeyed *rekeyed, Oid rootid, CvgSlice state)
{
	const Birth *ours = !cvg_is_rekeyed(rekeyed, rootid) ? NULL :
		hash_search(rekeyed->births, &(uint64) {hash_of_birth(rootid, state)}, HASH_FIND, NULL);

	return ours != NULL && ours->written_at > cvg_rowstate_last_dot(state).stamp &&
		cvg_rowstate_covered(state, rekeyed->seen);
}

/* Are these the states of one row, or has ours been inserted after a delete of theirs? */
static bool
continues(CvgSlice ours, CvgSlice theirs)
{
	return cvg_have_same_birth(ours, theirs) ||
		(cvg_rowstate_ever_deleted(ours) && cvg_rowstate_knows(ours, theirs) &&
		 cvg_rowstate_born_at(ours) > cvg_rowstate_last_dot(theirs).stamp);
}

/* The state of cvg_overrule_misplaced(). */
typedef struct Overruling
{
	const CvgRekeyed *rekeyed;
	CvgChange	change;
} Overruling;

/* Remove a row without a trace.  A CvgLockedRowFn. */
static void
remove_locked(Relation leaf, CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	cvg_remove_row(leaf, rel, slot);
	CommandCounterIncrement();
}

/*
 * Delete the copy's row under a key, and return the insert that puts ours back in its place, if we
 * have one there.  That begins the row anew, since an update would mix the counters of the two.
 */
static CvgSlice
delete_theirs(Relation root, const CvgChange *theirs, const CvgFetchAnswer *ours)
{
	CvgSlice	image = cvg_image_of_change(cvg_rel(root)->desc, theirs);
	CvgBuf		both = cvg_new_buf();
	CvgBuf		bare = cvg_new_buf();
	CvgFetchAnswer grave = {0};
	CvgLineage	lineage;

	if (ours->found != 1)
	{
		(void) cvg_delete_anew(root, theirs->key, image, theirs->state);
		return cvg_slice(NULL, 0);
	}

	/* a timestamp comes before the lock (storage/rows/relog.h); a quarantined row is left alone */
	(void) cvg_xactlog_stamp(cvg_db());
	if (cvg_rowstate_merge(ours->state, theirs->state, &both) != CVG_OK ||
		!cvg_row_lock(cvg_rel(root), theirs->key, remove_locked, NULL))
		return cvg_slice(NULL, 0);
	(void) cvg_delete_anew(root, theirs->key, image, cvg_buf_slice(&both));
	cvg_tombstones_write();
	CommandCounterIncrement();
	cvg_row_lookup(cvg_rel(root), theirs->key, &grave);
	Assert(grave.found == 2);
	cvg_rowstate_bare(grave.state, &bare);
	return cvg_marked_change(root, CVG_OP_INSERT,
							 cvg_stored_lineage(ours->state, &lineage) ? &lineage : NULL,
							 cvg_buf_slice(&bare), ours->image);
}

/* Overrule a row of the copy if it is misplaced.  A CvgCopiedRowFn for an Overruling. */
static void
overrule_row(const CvgDescriptor *desc, const CvgSpooledRow *row, void *arg)
{
	Overruling *o = arg;
	Oid			rootid = cvg_history_oid(desc->schema,
										 cvg_numbered_name(desc->table, desc->number));
	CvgRule		rule = cvg_branch_rule(cvg_db()->node_name, desc);
	CvgReader	reader = cvg_reader(row->bytes);
	CvgFetchAnswer ours = {0};
	Relation	root;
	CvgAsOwner	outer;
	CvgSlice	insert;

	/* without a key, the birth is all that identifies a row */
	if (!cvg_is_rekeyed(o->rekeyed, rootid) || desc->nkeys == 0 || row->discarded ||
		cvg_rel_by_oid(rootid)->desc->hash != desc->hash ||
		!cvg_rowstate_alive(row->state, desc->on_delete) ||
		!cvg_rowstate_covered(row->state, o->rekeyed->seen) ||
		cvg_change_decode(&reader, &desc, 1, &o->change, NULL) != CVG_OK ||
		!cvg_rule_writes(&rule, o->change.key) || !rule.deletes)
		return;
	cvg_row_lookup(cvg_rel_by_oid(rootid), o->change.key, &ours);
	if ((ours.found != 0 && (ours.state.len == 0 || continues(ours.state, row->state))) ||
		(ours.found != 1 && !cvg_is_misplaced(o->rekeyed, rootid, row->state)))
		return;
	root = table_open(rootid, NoLock);
	outer = cvg_as_owner(rootid, CVG_SETTINGS_IF_CODE);
	insert = delete_theirs(root, &o->change, &ours);
	cvg_as_owner_end(&outer);
	table_close(root, NoLock);

	/* the row now differs from the copy's, and so will be handed in */
	if (insert.len > 0)
	{
		cvg_descriptor_store(cvg_rel_by_oid(rootid)->desc_bytes);
		(void) cvg_apply_rows(desc->hash, insert);
		cvg_apply_settle(false);
	}
}

void
cvg_overrule_misplaced(const CvgRekeyed *rekeyed, const char *peer)
{
	Overruling *o = palloc0_object(Overruling);
	int			nest = cvg_codec_enter();

	o->rekeyed = rekeyed;
	PushActiveSnapshot(GetLatestSnapshot());
	cvg_spool_each_row(peer, overrule_row, o);
	PopActiveSnapshot();
	cvg_codec_leave(nest);
	cvg_tombstones_write();
	CommandCounterIncrement();
}
