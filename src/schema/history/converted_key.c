/*-------------------------------------------------------------------------
 *
 * converted_key.c
 *	  Converting the keys of deleted and quarantined rows along with those of their table.
 *
 * ALTER COLUMN TYPE does not see these rows.  Their other values are converted when they are read
 * (storage/history/stored_rows.c).  Their keys cannot wait, because the rows are looked up by them.
 * So a stored key always has the present types, or is an unreadable key, which has no types
 * (storage/table/relkey.c).
 *
 * A conversion such as lower(id) is often prepared by deleting the rows that it would make equal to
 * others.  Their tombstones are dropped, or they would count as deletes of those other rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "executor/executor.h"
#include "schema/history/converted_key.h"
#include "storage/history/translate.h"
#include "storage/log/attach.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/lookup.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/* The argument of convert_key(). */
typedef struct KeyConversion
{
	CvgRel	   *root;
	CvgTranslation *translation;	/* NULL if keys are only compared or rounded differently */
	List	   *tree;			/* OIDs of the table and its partitions */
	CvgShelf	shelf;
} KeyConversion;

/* Does a visible or quarantined row have this key?  Their keys must be converted already. */
static bool
is_in_use(const KeyConversion *c, const CvgKey *key)
{
	CvgShelved	row;
	bool		found = cvg_shelf_find(CVG_QUARANTINE, c->root, key, NULL, &row);

	cvg_foreach_leaf(leaf, cvg_rel_key_is_unreadable(c->root, key->bytes) ? NIL : c->tree, NoLock)
		found = found || cvg_row_is_there(leaf, cvg_rel(leaf), key, SnapshotSelf);
	return found;
}

/* Give a shelved row its present key.  A CvgShelvedFn; "arg" is the KeyConversion. */
static bool
convert_key(CvgShelved *row, int64 *keyhash, void *arg)
{
	const KeyConversion *c = arg;
	CvgKey		key;

	if (cvg_rel_key_is_unreadable(c->root, row->key))
		return false;
	if (c->translation != NULL)
	{
		ResetPerTupleExprContext(c->translation->estate);
		row->key = cvg_translate_key(c->translation, row->key);
	}
	if (cvg_rel_try_key(c->root, row->key, key.values) != NULL)
	{
		row->key = cvg_rel_unreadable_key(c->root, row->key);
		cvg_quarantine_version_bump(cvg_db());
	}
	key.bytes = row->key;
	*keyhash = cvg_key_hash(c->root, &key);
	if (c->shelf == CVG_QUARANTINE)
		return true;
	cvg_deleters_join(cvg_db(), c->root->rootid);
	if (is_in_use(c, &key))
	{
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &row->tid);
		return false;
	}
	cvg_grave_note(cvg_db(), c->root->rootid, *keyhash);
	return true;
}

void
cvg_convert_shelved_keys(Oid rootid, const CvgDescriptor *before)
{
	KeyConversion c = {cvg_rel_by_oid(rootid)};
	CvgAsOwner	outer = cvg_as_owner(c.root->rootid, CVG_SETTINGS_IF_CODE);
	EState	   *estate = CreateExecutorState();
	bool		allowed = cvg_invalid_allowed;

	Assert(before->nkeys > 0 && before->nkeys == c.root->desc->nkeys);
	c.tree = cvg_table_tree(rootid, NoLock);
	c.translation = cvg_translation(c.root, estate, before, NULL, false);

	/* a key that cannot be converted becomes an unreadable one, as it would on arrival */
	cvg_invalid_allowed = true;
	PG_TRY();
	{
		c.shelf = CVG_QUARANTINE;
		cvg_shelf_change_rows(c.shelf, rootid, convert_key, &c);
		c.shelf = CVG_TOMBSTONES;
		cvg_shelf_change_rows(c.shelf, rootid, convert_key, &c);
	}
	PG_FINALLY();
	{
		cvg_invalid_allowed = allowed;
	}
	PG_END_TRY();
	FreeExecutorState(estate);
	cvg_as_owner_end(&outer);

	/* reasons name rows by the hashes of their keys; the manager's next pass records them again */
	cvg_reasons_forget(rootid);
}
