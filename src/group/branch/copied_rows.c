/*-------------------------------------------------------------------------
 *
 * copied_rows.c
 *	  Finding rows that an office has got from a dump without their states.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/hashfn.h"
#include "core/log/incarnation.h"
#include "group/branch/copied_rows.h"
#include "group/branch/replace.h"
#include "node/backend/json_fields.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/orders.h"
#include "node/guc.h"
#include "storage/loss/lost_row.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* The state of cvg_table_with_copied_rows(). */
typedef struct Search
{
	CvgStamp	created_at;		/* the office's group */
	CvgStamp	dumped_at;		/* or created_at, if that is unknown */
	CvgStamp	until;			/* no later row of ours can have been in the dump */
	CvgStamp	ordered_at;
	bool		is_named;
	MemoryContext mcxt;
	List	   *keyless;		/* tables (OIDs) without a key that may have copied rows */
	HTAB	   *hashes;			/* of the images of those, and of the births of their older rows */
	CvgChange	change;
	Oid			found;
} Search;

/* May a row with this state have been loaded from the dump? */
static bool
may_be_copy(const Search *s, CvgSlice state)
{
	CvgDot		birth = cvg_rowstate_birth(state);

	return birth.stamp >= s->created_at && birth.stamp < s->ordered_at &&
		cvg_branch_find(cvg_slice_string(cvg_incarnation_node(birth.replica))) == NULL;
}

/* May a row of ours with this state have been in the dump? */
static bool
may_be_original(const Search *s, CvgSlice state)
{
	return state.len > 0 && cvg_rowstate_born_at(state) < s->until;
}

/*
 * Is the office's row in s->change the repetition of a lost insert, which a merge leaves as it is?
 * Ours is younger than the dump then, and has the same values, none of which would count twice.
 */
static bool
is_repeated(const Search *s, const CvgDescriptor *desc, const CvgFetchAnswer *ours)
{
	return ours->found == 1 && cvg_rowstate_born_at(ours->state) >= s->dumped_at &&
		!desc->merges && !desc->has_strategies &&
		cvg_slice_eq(ours->image, cvg_image_of_change(desc, &s->change));
}

/* Has the office had our row, deleted it, and inserted one of its own? */
static bool
has_replaced(CvgSlice theirs, CvgSlice ours, CvgOnDelete on_delete)
{
	return cvg_rowstate_alive(theirs, on_delete) ? cvg_rowstate_ever_deleted(theirs) :
		cvg_rowstate_knows(theirs, ours);
}

/* Look for a hash of some bytes, or enter it; returns whether it was there. */
static bool
search_hash(const Search *s, CvgSlice bytes, HASHACTION action)
{
	uint64		hash = hash_bytes_extended(bytes.data, (int) bytes.len, 0);
	bool		found;

	(void) hash_search(s->hashes, &hash, action, &found);
	return found;
}

/* Return the bytes that identify a row without a key. */
static CvgSlice
birth_of(CvgSlice state)
{
	CvgBuf		birth = cvg_new_buf();

	cvg_rowstate_birth_bytes(state, &birth);
	return cvg_buf_slice(&birth);
}

/* Compare a row of the spool with ours, or note it if it has no key.  A CvgCopiedRowFn. */
static void
compare_row(const CvgDescriptor *desc, const CvgSpooledRow *row, void *arg)
{
	Search	   *s = arg;
	CvgReader	reader = cvg_reader(row->bytes);
	CvgFetchAnswer ours = {0};
	CvgRel	   *root;
	Oid			rootid;

	if (desc->nkeys == 0 && may_be_original(s, row->state))
		(void) search_hash(s, birth_of(row->state), HASH_ENTER);
	if (OidIsValid(s->found) || !may_be_copy(s, row->state) ||
		cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA)))
		return;
	rootid = cvg_history_oid(desc->schema, cvg_numbered_name(desc->table, desc->number));
	root = OidIsValid(rootid) ? cvg_rel_by_oid(rootid) : NULL;
	if (root == NULL || root->desc->nkeys != desc->nkeys ||
		!(s->is_named || cvg_branches_write(rootid)) ||
		cvg_change_decode(&reader, &desc, 1, &s->change, NULL) != CVG_OK)
		return;
	if (desc->nkeys == 0)
	{
		MemoryContext old;

		(void) search_hash(s, cvg_image_of_change(desc, &s->change), HASH_ENTER);
		old = MemoryContextSwitchTo(s->mcxt);
		s->keyless = list_append_unique_oid(s->keyless, rootid);
		MemoryContextSwitchTo(old);
		return;
	}
	if (root->desc->hash != desc->hash &&
		cvg_rel_try_key(root, s->change.key, (Datum[INDEX_MAX_KEYS]) {0}) != NULL)
		return;
	cvg_row_lookup(root, s->change.key, &ours);
	if (may_be_original(s, ours.state) && !has_replaced(row->state, ours.state, desc->on_delete) &&
		!is_repeated(s, desc, &ours))
		s->found = rootid;
}

/* Look for a row without a key that the office has only as a later insert of its values. */
static void
compare_keyless(Search *s)
{
	CvgRowScan *scan;
	CvgScannedRow *row;

	cvg_row_scan_lock(s->keyless);
	PushActiveSnapshot(GetLatestSnapshot());
	scan = cvg_row_scan_begin(s->keyless, GetActiveSnapshot(), CVG_ALL_ROWS, NULL, NULL);
	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		if (may_be_original(s, row->state) && !search_hash(s, birth_of(row->state), HASH_FIND) &&
			search_hash(s, cvg_row_scan_image(scan), HASH_FIND))
			s->found = row->info->rootid;
	}
	PopActiveSnapshot();
}

Oid
cvg_table_with_copied_rows(const char *peer, const char *answer)
{
	Search	   *s = palloc0_object(Search);
	char	   *dumped_at = cvg_json_get(answer, "dumped_at");
	int			nest;

	/* a group id begins with the time of its creation, in 16 hexadecimal digits */
	s->created_at = (CvgStamp) strtou64(pnstrdup(cvg_group_id, 16), NULL, 16);
	if (cvg_json_is(answer, "ignore_states", "true") || cvg_own_order().followed_at > s->created_at)
		return InvalidOid;
	s->dumped_at = dumped_at != NULL ? Min(pg_strtoint64(dumped_at), s->created_at) : s->created_at;

	/* a table that was local in the dump has later births; a recovery stops at that by itself */
	s->until = cvg_json_is(answer, "has_recovered", "true") ? s->dumped_at : s->created_at;
	s->ordered_at = pg_strtoint64(cvg_json_get(answer, "ordered_at"));
	s->is_named = cvg_json_is(answer, "named", "true");
	s->mcxt = CurrentMemoryContext;
	s->hashes = CVG_HASH_CREATE("pg_converge copied rows", uint64, uint64, s->mcxt);
	nest = cvg_codec_enter();
	cvg_spool_each_row(peer, compare_row, s);
	compare_keyless(s);
	cvg_codec_leave(nest);
	return s->found;
}
