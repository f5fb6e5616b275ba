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
 * If the command is another node's, our late changes reach that node under the converted key
 * (replication/apply/late_keys.c).  Only we know which of two rows they meant, so we send the row
 * that has the key now.  If our delete of the other one ends it there, we write it anew.  So we do
 * if it is our late insert, which would meet the other one's tombstone there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "executor/executor.h"
#include "node/backend/scope.h"
#include "node/catalog/folded_keys.h"
#include "replication/capture/capture.h"
#include "schema/history/converted_key.h"
#include "storage/history/translate.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/loss/lost_row.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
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
	const CvgTranslation *translation;	/* NULL if late changes cannot be told from others */
} KeyConversion;

/* A row that has met another under its converted key. */
typedef struct Collision
{
	Oid			rootid;
	CvgSlice	key;
	CvgSlice	state;
	bool		was_displaced;	/* it was a tombstone, and is noted as CVG_KEY_DISPLACED */
	bool		needs_write;	/* other nodes would not get our row by merging */
	CvgStamp	inserted_at;	/* when this node has inserted the row that displaces it; or 0 */
} Collision;

/* Those of another node's command, in TopTransactionContext, and that transaction. */
static List *collisions = NIL;
static TransactionId collided_in = InvalidTransactionId;

/* Keep a collision for cvg_collisions_send(), if this node has a part in it. */
static void
remember(Collision collision)
{
	MemoryContext old;

	if (!cvg_command_is_foreign() || collision.state.len == 0 ||
		(collision.inserted_at == 0 &&
		 cvg_rowstate_latest(collision.state, cvg_slice_cstring(cvg_db()->replica_id)) == 0))
		return;
	if (!TransactionIdIsCurrentTransactionId(collided_in))
		collisions = NIL;
	collided_in = GetCurrentTransactionId();
	old = MemoryContextSwitchTo(TopTransactionContext);
	collision.key = cvg_slice_copy(collision.key);
	collision.state = cvg_slice_copy(collision.state);
	collisions = lappend(collisions,
						 memcpy(palloc_object(Collision), &collision, sizeof(collision)));
	MemoryContextSwitchTo(old);
}

void
cvg_collisions_send(CvgSlice seen)
{
	CvgSlice	self = cvg_slice_cstring(cvg_db()->replica_id);
	List	   *all = TransactionIdIsCurrentTransactionId(collided_in) ? collisions : NIL;

	collisions = NIL;
	foreach_ptr(Collision, c, seen.len > 0 ? all : NIL)
	{
		CvgAsOwner	outer;

		if (c->inserted_at <= cvg_vclock_get(seen, self) &&
			(cvg_rowstate_latest(c->state, self) <= cvg_vclock_get(seen, self) ||
			 (c->was_displaced && cvg_rowstate_deleted_by(c->state, seen))))
			continue;
		outer = cvg_as_owner(c->rootid, CVG_SETTINGS_IF_CODE);
		if (!c->needs_write || !cvg_write_anew(cvg_rel_by_oid(c->rootid), c->key, c->state))
			(void) cvg_relog_row(cvg_rel_by_oid(c->rootid), c->key);
		cvg_as_owner_end(&outer);
	}
}

/* Return when this node has inserted the visible row with a key; 0 if it has not. */
static CvgStamp
inserted_here_at(CvgRel *root, CvgSlice key)
{
	CvgFetchAnswer visible = {0};
	CvgDot		birth;

	cvg_row_lookup(root, key, &visible);
	if (visible.found != 1 || visible.state.len == 0)
		return 0;
	birth = cvg_rowstate_birth(visible.state);
	return cvg_slice_eq(birth.replica, cvg_slice_cstring(cvg_db()->replica_id)) ? birth.stamp : 0;
}

/* Drop a tombstone, which had the key "former", because another row has its converted key. */
static void
displace(const KeyConversion *c, CvgShelved *row, CvgSlice former, int64 keyhash)
{
	Oid			rootid = c->root->rootid;
	bool		is_noted = c->translation != NULL && cvg_translation_may_fold_keys(c->translation);

	(void) cvg_shelf_delete(CVG_TOMBSTONES, &row->tid);
	if (cvg_rel_key_is_unreadable(c->root, row->key))
		return;
	if (is_noted)
	{
		CvgStamp	at = cvg_xactlog_stamp(cvg_db());

		cvg_folded_key_add(cvg_displaced_key(rootid, c->translation->theirs, former), row->state,
						   at);
		cvg_folded_key_add((CvgFoldedKey) {rootid, CVG_KEY_SHARED, keyhash}, row->state, at);
	}
	remember((Collision) {rootid, row->key, cvg_rel_present_state(c->root, row->state), is_noted,
						  .needs_write = true, inserted_here_at(c->root, row->key)});
}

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
	CvgSlice	former = row->key;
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
		displace(c, row, former, *keyhash);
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

	/* of two rows with one birth, a merge keeps the values of whichever it has first */
	for (int i = 0; i < (visible.found != 0 ? 1 : 2); i++)
		remember(
			(Collision) {c->root->rootid, row->key,
						cvg_rel_present_state(c->root, i == 0 ? row->state : other.state),
						.needs_write = visible.found == 0 &&
							cvg_rowstate_born_at(row->state) == cvg_rowstate_born_at(other.state)});
	if (visible.found != 0)
		return false;

	/* a shelf has only one row for a key */
	make_unreadable(c->root, &key);
	row->key = key.bytes;
	*keyhash = cvg_key_hash(c->root, &key);
	return true;
}

/* Do the work of cvg_replace_shelved_keys().  "translation" is as in a KeyConversion. */
static void
replace_keys(Oid rootid, CvgPresentKeyFn present_key, void *arg, const CvgTranslation *translation)
{
	Relation	relation = table_open(rootid, NoLock);
	KeyConversion c = {relation, cvg_rel(relation), present_key, arg,
					   cvg_table_tree(rootid, NoLock), CVG_QUARANTINE, translation};

	cvg_shelf_change_rows(c.shelf, rootid, convert_key, &c);
	c.shelf = CVG_TOMBSTONES;
	cvg_shelf_change_rows(c.shelf, rootid, convert_key, &c);
	cvg_shelf_change_rows(CVG_QUARANTINE, rootid, settle_collision, &c);
	table_close(relation, NoLock);

	/* reasons name rows by the hashes of their keys; the manager's next pass records them again */
	cvg_reasons_forget(rootid);
}

void
cvg_replace_shelved_keys(Oid rootid, CvgPresentKeyFn present_key, void *arg)
{
	replace_keys(rootid, present_key, arg, NULL);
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
	CvgTranslation *translation = cvg_translation(root, estate, before, NULL, false);

	Assert(before->nkeys > 0 && before->nkeys == root->desc->nkeys);
	replace_keys(rootid, translated_key, translation, translation);
	FreeExecutorState(estate);
	cvg_as_owner_end(&outer);
}
