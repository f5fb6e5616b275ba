/*-------------------------------------------------------------------------
 *
 * converted_key.c
 *	  Converting the keys of deleted and quarantined rows along with those of their table.
 *
 * ALTER COLUMN TYPE does not see these rows.  Their other values are converted when they are read
 * (storage/history/stored_rows.c).  Their keys cannot wait, because the rows are looked up by them.
 * So a stored key always has the present types, or is an unreadable key, which has no types
 * (storage/table/relkey.c).  A key that cannot be converted becomes one, as it would on arrival.
 *
 * A conversion such as lower(id) can make keys equal.  It is often prepared by deleting rows.
 * Their tombstones are dropped, or they would count as deletes of the rows that stay.  A
 * quarantined row and the other row of its key count as two inserts: a node that gets one of them
 * after the command cannot tell the difference.  So the manager's next pass merges them, and we
 * record the loss.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "executor/executor.h"
#include "schema/history/converted_key.h"
#include "storage/history/translate.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/* The conversion of one table's shelved keys. */
typedef struct KeyConversion
{
	Relation	relation;
	CvgRel	   *root;
	CvgPresentKeyFn present_key;
	void	   *arg;
	List	   *tree;			/* OIDs of the table and its partitions */
	CvgShelf	shelf;
} KeyConversion;

/* Does a visible row have this key? */
static bool
is_visible(const KeyConversion *c, const CvgKey *key)
{
	bool		found = false;

	cvg_foreach_leaf(leaf, cvg_rel_key_is_unreadable(c->root, key->bytes) ? NIL : c->tree, NoLock)
		found = found || cvg_row_is_there(leaf, cvg_rel(leaf), key, SnapshotSelf);
	return found;
}

/* Put a key into the form of an unreadable one, for the manager to look at. */
static void
make_unreadable(CvgRel *root, CvgKey *key)
{
	key->bytes = cvg_rel_unreadable_key(root, key->bytes);
	cvg_quarantine_version_bump(cvg_db());
}

/* Give a shelved row its present key.  A CvgShelvedFn; "arg" is the KeyConversion. */
static bool
convert_key(CvgShelved *row, int64 *keyhash, void *arg)
{
	const KeyConversion *c = arg;
	CvgKey		key = {.bytes = c->present_key(c->root, row, c->arg)};
	CvgShelved	other;

	/* one that has become readable is left to the manager, who merges it with what has that key */
	if (cvg_rel_key_is_unreadable(c->root, row->key) ||
		cvg_rel_try_key(c->root, key.bytes, key.values) != NULL)
		make_unreadable(c->root, &key);
	row->key = key.bytes;
	*keyhash = cvg_key_hash(c->root, &key);
	if (c->shelf == CVG_QUARANTINE)
		return true;
	cvg_deleters_join(cvg_db(), c->root->rootid);
	if (cvg_shelf_find(CVG_QUARANTINE, c->root, &key, NULL, &other) || is_visible(c, &key))
	{
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &row->tid);
		return false;
	}
	cvg_grave_note(cvg_db(), c->root->rootid, *keyhash);
	return true;
}

/* Record a row as replaced, unless it was inserted after all writes to the other row of its key. */
static void
record_replaced(Relation relation, const CvgShelved *row, const CvgShelved *other)
{
	CvgLoss		loss;

	if (other->state.len == 0 ||
		(row->state.len > 0 &&
		 cvg_dots_cmp(cvg_rowstate_birth(row->state), cvg_rowstate_last_write(other->state)) > 0))
		return;
	loss = cvg_lost_row(relation, CVG_LOSS_REPLACED, row->key, row->state, row->image,
						other->image);
	loss.remote_state = other->state;
	(void) cvg_loss_record(&loss);
}

/*
 * Record the loss if another row has the converted key of a quarantined row.  A CvgShelvedFn; "arg"
 * is the KeyConversion.
 */
static bool
settle_collision(CvgShelved *row, int64 *keyhash, void *arg)
{
	const KeyConversion *c = arg;
	CvgFetchAnswer visible = {0};
	CvgShelved	other;
	CvgKey		key;

	if (cvg_rel_key_is_unreadable(c->root, row->key))
		return false;
	cvg_key_of_bytes(c->root, row->key, &key);
	if (is_visible(c, &key))
	{
		cvg_row_lookup(c->root, row->key, &visible);
		other = (CvgShelved) {.key = row->key, .state = visible.state, .image = visible.image};
	}
	else if (!cvg_shelf_find(CVG_QUARANTINE, c->root, &key, NULL, &other) ||
			 ItemPointerEquals(&other.tid, &row->tid))
		return false;
	record_replaced(c->relation, row, &other);
	record_replaced(c->relation, &other, row);
	if (visible.found != 0)
		return false;

	/* a shelf has only one row for a key */
	make_unreadable(c->root, &key);
	row->key = key.bytes;
	*keyhash = cvg_key_hash(c->root, &key);
	return true;
}

void
cvg_replace_shelved_keys(Oid rootid, CvgPresentKeyFn present_key, void *arg)
{
	Relation	relation = table_open(rootid, NoLock);
	KeyConversion c = {relation, cvg_rel(relation), present_key, arg,
					   cvg_table_tree(rootid, NoLock), CVG_QUARANTINE};

	cvg_shelf_change_rows(c.shelf, rootid, convert_key, &c);
	c.shelf = CVG_TOMBSTONES;
	cvg_shelf_change_rows(c.shelf, rootid, convert_key, &c);
	cvg_shelf_change_rows(CVG_QUARANTINE, rootid, settle_collision, &c);
	table_close(relation, NoLock);

	/* reasons name rows by the hashes of their keys; the manager's next pass records them again */
	cvg_reasons_forget(rootid);
}

/*
 * Return a row's key after a command.  A CvgPresentKeyFn; "arg" is the CvgTranslation, or NULL if
 * keys are only compared or rounded differently.
 */
static CvgSlice
translated_key(CvgRel *root, const CvgShelved *row, void *arg)
{
	CvgTranslation *translation = arg;
	CvgSlice	key = cvg_rel_ordinary_key(root, row->key);

	if (translation == NULL)
		return key;
	ResetPerTupleExprContext(translation->estate);
	return cvg_translate_key(translation, key);
}

void
cvg_convert_shelved_keys(Oid rootid, const CvgDescriptor *before)
{
	CvgRel	   *root = cvg_rel_by_oid(rootid);
	CvgAsOwner	outer = cvg_as_owner(rootid, CVG_SETTINGS_IF_CODE);
	EState	   *estate = CreateExecutorState();

	Assert(before->nkeys > 0 && before->nkeys == root->desc->nkeys);
	cvg_replace_shelved_keys(rootid, translated_key,
							 cvg_translation(root, estate, before, NULL, false));
	FreeExecutorState(estate);
	cvg_as_owner_end(&outer);
}
