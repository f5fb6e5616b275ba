/*-------------------------------------------------------------------------
 *
 * version_writes.c
 *	  Carrying out and recording what core/copy/lost_moves.h decides for the versions of a row.
 *
 * The office makes each write as a change of its own, applies that, and logs the row again.  So it
 * is treated like the hand-in itself: no foreign key and no ordinary trigger acts, and a row goes
 * into the quarantine, or leaves it, as the constraints demand.  Children that have moved with the
 * row have marks of their own.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/erased_deletes.h"
#include "node/catalog/key_updates.h"
#include "replication/apply/version_writes.h"
#include "replication/capture/capture.h"
#include "storage/history/stored_rows.h"
#include "storage/log/xactlog.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/rowjson.h"
#include "storage/rows/lineage.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"

/* What else is known of a CvgRowVersion. */
typedef struct Version
{
	CvgSlice	key;
	CvgSlice	state;
	CvgSlice	image;
	CvgLineage	lineage;
	bool		is_struck;
} Version;

/* The row that is being mended. */
typedef struct Mending
{
	CvgApply   *ap;
	CvgStore   *store;
	const Version *kept;		/* NULL if no version is live */
} Mending;

/* Has an image all columns of its definition?  That of an erased row has only the key. */
static bool
is_whole(const CvgRel *rel, CvgSlice bytes)
{
	const CvgDescriptor *desc = cvg_image_definition(rel, bytes);
	CvgImage   *image = palloc_object(CvgImage);
	int			missing = 0;

	if (desc == NULL || cvg_image_decode(bytes, image, NULL) != CVG_OK)
		return false;
	for (int i = 0; i < desc->ncolumns; i++)
		missing += (desc->columns[i].flags & CVG_COL_GENERATED) == 0;
	for (int i = 0; i < image->ncolumns; i++)
		missing -= image->cols[i] < desc->ncolumns &&
			(desc->columns[image->cols[i]].flags & CVG_COL_GENERATED) == 0;
	return missing == 0;
}

/* Lock and read the version under a key.  Returns false if that has none with this tag. */
static bool
read_version(CvgRel *root, const CvgVersionKey *key, const CvgMoveTag *tag, Version *version)
{
	CvgFetchAnswer row = {0};

	(void) cvg_row_lock(root, key->key, NULL, NULL);
	cvg_row_lookup(root, key->key, &row);

	/* a tombstone whose state is alive belongs to a row that a user has discarded */
	if (row.found == 0 || row.state.len == 0 ||
		(row.found == 2 && cvg_rowstate_alive(row.state, root->desc->on_delete)))
		return false;
	*version = (Version) {key->key, row.state,
						  row.found == 1 || is_whole(root, row.image) ? row.image : key->image,
						  cvg_row_lineage(root, key->key, row.state),
						  key->struck.len > 0 && row.found == 2};
	return cvg_move_tags_equal(&version->lineage.tag, tag);
}

bool
cvg_apply_own_change(CvgApply *ap, CvgStore *store, CvgSlice bytes)
{
	CvgSlice	origin = ap->header.origin;
	CvgChange  *change = palloc0_object(CvgChange);
	const CvgDescriptor *desc = store->info->desc;
	CvgReader	reader = cvg_reader(bytes);

	if (cvg_change_decode(&reader, &desc, 1, change, NULL) != CVG_OK)
		return false;
	ap->header.origin = cvg_slice_cstring(ap->db->replica_id);
	ap->is_mending = true;
	cvg_apply_change(ap, cvg_map_loose(ap, desc, store, false), change);
	cvg_owner_leave(ap);
	cvg_apply_context(NULL, NULL);
	ap->is_mending = false;
	ap->header.origin = origin;
	CommandCounterIncrement();
	(void) cvg_relog_row(store->info, change->key);
	return true;
}

/* Write a version, and log it.  Returns false if its key is not valid here. */
static bool
write_version(const Mending *m, const Version *version, CvgOp op, bool is_stand_in)
{
	CvgLineage	lineage = version->lineage;

	lineage.is_stand_in = is_stand_in;
	return cvg_apply_own_change(m->ap, m->store, cvg_marked_change(m->store->rel, op, &lineage,
																   version->state, version->image));
}

/* Return the record of a step, with the images that it shows as lost and kept. */
static CvgLoss
loss_of(const Mending *m, const Version *version, CvgMoveEvent event, CvgSlice lost, CvgSlice kept)
{
	CvgLoss		loss;

	cvg_owner_enter(m->ap, m->store);
	loss = cvg_lost_row(m->store->rel, CVG_LOSS_MOVED, version->key, version->state, lost, kept);
	cvg_owner_leave(m->ap);
	cvg_loss_of_move(&loss, event, &version->lineage.tag);
	return loss;
}

/* Has a version the values of the one that is kept, apart from the key? */
static bool
has_kept_values(const Mending *m, const Version *version)
{
	CvgRel	   *root = m->store->info;
	const CvgValue **a = cvg_image_values(root, version->image,
										  cvg_image_definition(root, version->image),
										  version->state);
	const CvgValue **b = cvg_image_values(root, m->kept->image,
										  cvg_image_definition(root, m->kept->image),
										  m->kept->state);

	for (int i = 0; i < root->desc->ncolumns; i++)
	{
		if (root->desc->columns[i].keypos == 0 && a[i] != NULL && b[i] != NULL &&
			(a[i]->kind != b[i]->kind || !cvg_slice_eq(a[i]->bytes, b[i]->bytes)))
			return false;
	}
	return true;
}

/*
 * Does the removal of a version only complete a move?  It does if that is a stand-in that nobody
 * has written, or an earlier version with the same values.
 */
static bool
completes_move(const Mending *m, const Version *version)
{
	if (m->kept == NULL)
		return false;
	if (version->lineage.is_stand_in)
		return cvg_rowstate_last_write(version->state).stamp == version->lineage.marked_at;
	return cvg_rowstate_born_at(m->kept->state) > cvg_rowstate_born_at(version->state) &&
		has_kept_values(m, version);
}

/* Return the key and the birth of a version. */
static CvgRowName
name_of(const Mending *m, const Version *version)
{
	return (CvgRowName) {cvg_key_json(m->store->rel, m->store->info, version->key),
						 cvg_record_birth(version->state, cvg_slice(NULL, 0))};
}

/* Delete a double.  Its record takes the place of that of a stand-in. */
static void
remove_version(const Mending *m, const Version *version)
{
	CvgLoss		loss = loss_of(m, version, CVG_MOVE_DOUBLE, version->image,
							   m->kept != NULL ? m->kept->image : cvg_slice(NULL, 0));

	/* otherwise it waits in the quarantine, which is reported */
	if (!write_version(m, version, CVG_OP_DELETE, false))
		return;
	loss.acknowledged = completes_move(m, version);
	if (version->lineage.is_stand_in)
		cvg_stand_in_has_gone(loss.relid, loss.key);
	(void) cvg_loss_record(&loss);

	/* so that erase() of the row reaches this record and the tombstone */
	if (m->kept != NULL)
		cvg_key_update_add(loss.relid, name_of(m, version), name_of(m, m->kept));
}

/* Carry out the fate of a version, and record it. */
static void
follow_fate(const Mending *m, const Version *version, const CvgRowVersion *decided)
{
	CvgSlice	none = {0};
	CvgLoss		loss;

	if (decided->fate == CVG_VERSION_STAYS &&
		(!version->is_struck ||
		 write_version(m, version, CVG_OP_INSERT, version->lineage.is_stand_in)))
		return;
	if (decided->fate == CVG_VERSION_REMOVED)
	{
		remove_version(m, version);
		return;
	}
	if (decided->fate == CVG_VERSION_MISSED)
		loss = loss_of(m, version, CVG_MOVE_LATE_DELETE, none, none);
	else if (decided->fate == CVG_VERSION_VOIDED)
	{
		loss = loss_of(m, version, CVG_MOVE_DOUBLE, version->image, none);
		loss.acknowledged = true;
	}
	else if (decided->fate == CVG_VERSION_STANDS_IN &&
			 write_version(m, version, CVG_OP_INSERT, true))
		loss = loss_of(m, version, decided->leaving == CVG_LEAVING_ARCHIVED ?
					   CVG_MOVE_UNARCHIVED : CVG_MOVE_STAND_IN, none, version->image);
	else
	{
		loss = loss_of(m, version, CVG_MOVE_STAND_IN, version->image, none);
		loss.kind = CVG_LOSS_UNRECOVERED;
		loss.strategy = NULL;
	}
	(void) cvg_loss_record(&loss);
}

/* Record the version under a key if it is displaced. */
static void
record_displaced(const Mending *m, const CvgMoveTag *tag, const CvgVersionKey *key)
{
	Version		version = {key->key, key->displaced, key->image, {*tag}};
	CvgLoss		loss;

	if (key->displaced.len == 0)
		return;
	loss = loss_of(m, &version, CVG_MOVE_DISPLACED, key->image, cvg_slice(NULL, 0));
	(void) cvg_loss_record(&loss);
}

/* Has a version of a row ever been displaced? */
static bool
was_displaced(const CvgMovedRow *row)
{
	for (int i = 0; i < row->nnotes; i++)
	{
		if (row->notes[i].deleted_at == CVG_DISPLACED)
			return true;
	}
	return false;
}

bool
cvg_mend_row(CvgApply *ap, CvgStore *store, const CvgMoveTag *tag, List *keys,
			 const CvgMoveFacts *facts)
{
	const CvgRowNotes *known = hash_search(facts->notes, tag, HASH_FIND, NULL);
	Version    *versions = palloc_array(Version, list_length(keys));
	CvgMovedRow row = {palloc_array(CvgRowVersion, list_length(keys)), 0, known->notes, known->n,
					   facts->is_named};
	Mending		m = {ap, store};
	const CvgRowVersion *kept;
	bool		is_erased = false;
	bool		is_settled;

	/* in the order of storage/rows/relog.h */
	(void) cvg_xactlog_stamp(ap->db);
	foreach_ptr(CvgVersionKey, key, keys)
	{
		Version    *version = &versions[row.nversions];

		record_displaced(&m, tag, key);
		if (read_version(store->info, key, tag, version))
			row.versions[row.nversions++] =
				(CvgRowVersion) {version->is_struck ? key->struck : version->state, key->is_born,
								 key->was_live, version->image.len > 0};
	}
	kept = cvg_mend_versions(&row);
	m.kept = kept != NULL ? &versions[kept - row.versions] : NULL;
	is_settled = kept != NULL;
	for (int i = 0; i < row.nversions && kept == NULL; i++)
		is_erased |= cvg_has_erased_delete(facts->erased, versions[i].state);

	/* the backup still has the values of an erased row, but neither a row nor a record gets them */
	for (int i = 0; i < row.nversions; i++)
	{
		if (!is_erased || row.versions[i].fate == CVG_VERSION_REMOVED)
			follow_fate(&m, &versions[i], &row.versions[i]);
		is_settled |= row.versions[i].fate == CVG_VERSION_STANDS_IN ||
			row.versions[i].fate == CVG_VERSION_VOIDED;
	}

	/* the writes and children of the other versions must be able to find the one that stays */
	if (m.kept != NULL && row.nversions > 1 && m.kept->lineage.marked_at == 0 && !m.kept->is_struck)
		(void) write_version(&m, m.kept, CVG_OP_UPDATE, false);
	return is_settled && was_displaced(&row);
}
