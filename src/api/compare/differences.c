/*-------------------------------------------------------------------------
 *
 * differences.c
 *	  Finding the rows of a table that differ between this node and a peer.
 *
 * This is the work behind the functions of repair.c.  It has two phases.
 *
 * First, sums of row hashes lead to the *suspects*, the rows that may differ (core/copy/sums.h).
 * Each row belongs to a *leaf* by the hash of its key, and leaves form *groups*.  We ask the peer
 * for its total, then for the leaves of the groups that differ, and then for the hashes of the rows
 * in the leaves that differ.
 *
 * While the table is being written, most suspects differ only by changes in transit.  So in the
 * second phase each is looked up on both nodes.  A write was lost if a node lacks it although that
 * node's *horizon*, the clock up to which it has applied all writes, covers it
 * (core/copy/difference.h).  Rows that cannot be decided yet are looked up again for some seconds.
 * branch_compare.h has the further rules of a group with branches.
 *
 * If the key of a quarantined row is used again, the key exists both in the table and in the
 * quarantine until a background worker next looks at the quarantined rows, and merges the two.  So
 * in a table with quarantined rows, a difference counts only if it lasts for
 * LIVE_AND_QUARANTINED_MS.
 *
 * A row is *beside* its tombstone if somebody has put it back with our triggers disabled.  Such a
 * row, like one without a state, was written *by hand*.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/compare/branch_compare.h"
#include "api/compare/differences.h"
#include "core/schema/tables.h"
#include "lib/qunique.h"
#include "node/backend/errors.h"
#include "node/backend/wait_event.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "portability/instr_time.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/rows/lookup.h"
#include "storage/rows/rowhash.h"
#include "storage/rows/shape.h"
#include "storage/tombstone/tombstone.h"
#include "storage/value/typeform.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

#define SCAN_MS			3600000 /* for the peer to read its table */
#define AGAIN_MS		600000	/* for the peer to log rows again */
#define LIVE_AND_QUARANTINED_MS	3000	/* how long a key may be both live and quarantined */
#define PAUSE_MS		200		/* between two lookups of the undecided rows */
#define FENCE_ROUND		3		/* by then, a node's progress has what the first lookup has seen */

#define KEYS_AT_ONCE	1000	/* at most; fewer if their rows exceed BYTES_AT_ONCE */
#define BYTES_AT_ONCE	(1024 * 1024)
#define ROWS_AT_ONCE	2000000 /* whose hashes and keys are in memory */

/* The key of a row, and the hash of its content. */
typedef struct HashedKey
{
	uint64		hash;
	CvgSlice	key;
} HashedKey;

/* A growing array of HashedKey. */
typedef struct HashedKeys
{
	MemoryContext mcxt;			/* of the array and its keys */
	int64		n;
	int64		size;			/* allocated elements */
	HashedKey  *items;
	bool	   *wanted;			/* for add_if_wanted(): the leaves whose rows are added */
} HashedKeys;

/* The state of one call of cvg_compare(). */
typedef struct CompareState
{
	CvgComparison *out;			/* the caller's request */
	CvgDb	   *db;
	CvgConn    *conn;
	instr_time	started;		/* when the lookups began; a wall clock could be set back */
	HashedKeys	suspects;		/* undecided rows that may differ, with the hashes of their
								 * retired dots, or 0 if those have changed */
	CvgSlice	shape;			/* of the table here */
	int			round;			/* how often all suspects have been looked up */
	CvgSlice	fence;			/* what either node had applied in FENCE_ROUND, or empty */
	CvgSlice	differing;		/* the key of some row that differs, or empty */
} CompareState;

/* A batch of rows, as one of the two nodes has them. */
typedef struct Side
{
	bool		unsettled;		/* the table has quarantined rows on that node */
	bool		vouches;		/* its table has a shape, and the same as ours */
	CvgSlice	horizon;		/* its horizon, read before the rows */
	CvgSlice	progress;		/* likewise; empty without terms, or if it has set changes aside */
	CvgSlice	stable;			/* its stable clock, read after the rows */
	CvgFetchAnswer *rows;		/* one for each key of the batch */
	CvgFetchAnswer *beside;		/* only for this node: tombstones that exist beside a live row of
								 * the same key */
} Side;

/* ----------------------------------------------------------------
 *		Asking the peer
 * ----------------------------------------------------------------
 */

/*
 * Return an encoded request about the table.  It names n groups or leaves in "numbers", or n rows
 * in "keys".
 */
static CvgSlice
encode_request(CompareState *c, CvgSumsWhat what, int *numbers, CvgSlice *keys, int n)
{
	Relation	rel = c->out->rel;
	CvgSumsRequest req = {.what = what,.n = n,.numbers = numbers,.keys = keys};
	CvgBuf		buf = cvg_new_buf();

	req.schema = cvg_slice_cstring(get_namespace_name(RelationGetNamespace(rel)));
	req.table = cvg_numbered_name(cvg_slice_cstring(RelationGetRelationName(rel)),
								  cvg_rel(rel)->desc->number);
	cvg_sums_request_encode(&req, &buf);
	return cvg_buf_slice(&buf);
}

/* Send a request to converge.digests() on the peer, without waiting for the answer. */
static void
send_request(CompareState *c, CvgSumsWhat what, int *numbers, CvgSlice *keys, int n)
{
	cvg_conn_send(c->conn, "converge.digests", encode_request(c, what, numbers, keys, n),
				  CVG_ANSWER_MS);
}

/* Raise an error if a message of the peer could not be decoded. */
static void
check_reader(CompareState *c, const CvgReader *r)
{
	if (!cvg_reader_ok(r))
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid digest received from peer \"%s\"", c->out->peer),
				 errdetail("Reason: %s.", cvg_status_message(r->status))));
}

/*
 * Receive the next message of the answer into *r.  After the last, return false and an empty
 * reader.
 */
static bool
receive_message(CompareState *c, CvgReader *r)
{
	CvgSlice	message = cvg_slice(NULL, 0);
	bool		more = cvg_conn_recv(c->conn, SCAN_MS, &message);

	*r = cvg_reader(message);
	return more;
}

/* Receive an answer that must consist of exactly one message. */
static void
receive_only_message(CompareState *c, CvgReader *r)
{
	CvgReader	end;

	if (!receive_message(c, r) || receive_message(c, &end))
		cvg_reader_fail(r, CVG_E_TRUNCATED);
	check_reader(c, r);
}

/* ----------------------------------------------------------------
 *		From sums to keys that may differ
 * ----------------------------------------------------------------
 */

/* Add the hash of a row to the CvgSums in arg. */
static void
add_to_sums(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	cvg_sums_add(arg, key, hash.low64);
}

/* The sums of this node, and what we have learned of the peer's. */
typedef struct Sums
{
	CvgSums		here;
	uint64		unexplained;	/* the part of the difference between the totals that the leaves
								 * compared so far do not account for */
	int64		rows;			/* on the node that has more */
	bool		asked[CVG_SUM_GROUPS];	/* groups that are known to differ */
	bool		differs[CVG_SUM_LEAVES];
} Sums;

/*
 * Compute the sums of this node, and compare their total with the peer's.  The peer scans its table
 * while we scan ours.  Its answer includes one byte of each group's sum, and the groups in which
 * that byte differs are marked in sums->asked.  ERROR if the columns differ.
 */
static void
compare_totals(CompareState *c, Sums *sums)
{
	CvgReader	r;
	uint64		columns;

	send_request(c, CVG_SUMS_TOTAL, NULL, NULL, 0);
	cvg_rows_hash(c->out->rel, GetActiveSnapshot(), CVG_ALL_ROWS, false, add_to_sums, &sums->here);
	receive_only_message(c, &r);
	sums->unexplained = cvg_get_u64(&r) - cvg_sums_total(&sums->here);
	sums->rows = cvg_get_int64(&r);
	sums->rows = Max(sums->rows, sums->here.rows);
	columns = cvg_get_u64(&r);
	for (int i = 0; i < CVG_SUM_GROUPS; i++)
		sums->asked[i] = cvg_get_u8(&r) != (uint8) cvg_sums_group(&sums->here, i);
	check_reader(c, &r);
	if (columns != cvg_columns_hash(c->out->rel))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has different columns on peer \"%s\"",
						RelationGetRelationName(c->out->rel), c->out->peer),
				 errhint("Compare the table after its definition is the same on both nodes.")));
}

/*
 * Fetch the peer's leaves of the groups whose flag in sums->asked equals "asked", and mark the
 * leaves that differ in sums->differs.
 */
static void
compare_leaves(CompareState *c, Sums *sums, bool asked)
{
	int			groups[CVG_SUM_GROUPS];
	int			ngroups = 0;
	CvgReader	r;

	for (int i = 0; i < CVG_SUM_GROUPS; i++)
	{
		if (sums->asked[i] == asked)
			groups[ngroups++] = i;
	}
	if (ngroups == 0)
		return;
	send_request(c, CVG_SUMS_LEAVES, groups, NULL, ngroups);
	receive_only_message(c, &r);
	for (int i = 0; i < ngroups * CVG_SUM_SPREAD; i++)
	{
		int			leaf = groups[i / CVG_SUM_SPREAD] * CVG_SUM_SPREAD + i % CVG_SUM_SPREAD;
		uint64		more = cvg_get_u64(&r) - sums->here.leaves[leaf];

		sums->unexplained -= more;
		sums->differs[leaf] = more != 0;
	}
	check_reader(c, &r);
}

/* Append a copy of a key, with its hash, to an array. */
static void
add_hashed_key(HashedKeys *hashed, uint64 hash, CvgSlice key)
{
	MemoryContext old = MemoryContextSwitchTo(hashed->mcxt);

	if (hashed->n == hashed->size)
	{
		hashed->size = Max(hashed->size * 2, 1024);
		hashed->items = hashed->items == NULL ?
			palloc_extended(sizeof(HashedKey) * hashed->size, MCXT_ALLOC_HUGE) :
			repalloc_huge(hashed->items, sizeof(HashedKey) * hashed->size);
	}
	hashed->items[hashed->n++] = (HashedKey) {hash, cvg_slice_copy(key)};
	MemoryContextSwitchTo(old);
}

/* Order two HashedKeys by hash and then by key, for qsort(). */
static int
compare_hashed_keys(const void *a, const void *b)
{
	const HashedKey *x = a;
	const HashedKey *y = b;

	if (x->hash != y->hash)
		return x->hash < y->hash ? -1 : 1;
	return cvg_slice_cmp(x->key, y->key);
}

/* Add a row to the HashedKeys in arg, if its leaf is wanted. */
static void
add_if_wanted(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	HashedKeys *hashed = arg;

	if (hashed->wanted[cvg_sums_leaf(key)])
		add_hashed_key(hashed, hash.low64, key);
}

/*
 * Add to the suspects each key whose hash is not the same in both arrays, which are sorted here.  A
 * differing row that exists on both nodes is added twice.
 */
static void
add_suspects(CompareState *c, HashedKeys *here, HashedKeys *there)
{
	int64		i = 0;
	int64		k = 0;

	qsort(here->items, here->n, sizeof(HashedKey), compare_hashed_keys);
	qsort(there->items, there->n, sizeof(HashedKey), compare_hashed_keys);
	while (i < here->n || k < there->n)
	{
		int			order = i == here->n ? 1 : k == there->n ? -1 :
			compare_hashed_keys(&here->items[i], &there->items[k]);

		if (order != 0)
			add_hashed_key(&c->suspects, 0, order < 0 ? here->items[i].key : there->items[k].key);
		i += order <= 0;
		k += order >= 0;
	}
}

/*
 * Compare the hashes of all rows in n leaves with the peer's, and add the rows that differ to the
 * suspects.  This scans the table once on each node.
 */
static void
compare_leaf_rows(CompareState *c, int *leaves, int n)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge rows of leaves",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	HashedKeys	here = {mcxt,.wanted = palloc0_array(bool, CVG_SUM_LEAVES)};
	HashedKeys	there = {mcxt};
	CvgReader	r;

	Assert(n > 0 && n <= CVG_SUM_LEAVES);
	for (int i = 0; i < n; i++)
		here.wanted[leaves[i]] = true;
	send_request(c, CVG_SUMS_ROWS, leaves, NULL, n);
	cvg_rows_hash(c->out->rel, GetActiveSnapshot(), CVG_ALL_ROWS, false, add_if_wanted, &here);
	while (receive_message(c, &r))
	{
		while (!cvg_reader_at_end(&r))
		{
			uint64		hash = cvg_get_u64(&r);
			CvgSlice	key = cvg_get_slice(&r, r.len);

			check_reader(c, &r);
			add_hashed_key(&there, hash, key);
		}
	}
	add_suspects(c, &here, &there);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
}

/* Fill c->suspects with the distinct keys of all rows whose hashes differ between the nodes. */
static void
find_suspects(CompareState *c)
{
	Sums	   *sums = palloc0_object(Sums);
	int		   *leaves = palloc_array(int, CVG_SUM_LEAVES);
	int			n = 0;
	int			step;

	compare_totals(c, sums);
	if (sums->unexplained == 0)
		return;
	compare_leaves(c, sums, true);

	/* a differing group may have the same byte on both nodes; then look at the other groups too */
	if (sums->unexplained != 0)
		compare_leaves(c, sums, false);
	for (int i = 0; i < CVG_SUM_LEAVES; i++)
	{
		if (sums->differs[i])
			leaves[n++] = i;
	}

	/* take as many leaves per scan as hold about ROWS_AT_ONCE rows */
	step =
		(int) Max(Min((int64) CVG_SUM_LEAVES * ROWS_AT_ONCE / Max(sums->rows, 1), CVG_SUM_LEAVES),
				  1);
	for (int i = 0; i < n; i += step)
		compare_leaf_rows(c, leaves + i, Min(step, n - i));
	qsort(c->suspects.items, c->suspects.n, sizeof(HashedKey), compare_hashed_keys);
	c->suspects.n = qunique(c->suspects.items, c->suspects.n, sizeof(HashedKey),
							compare_hashed_keys);
}

/* ----------------------------------------------------------------
 *		Looking up these keys on both sides
 * ----------------------------------------------------------------
 */

/*
 * Look up n keys on this node, and fill *side.  Stop early once the rows exceed "limit" bytes.
 * Returns the number of keys that were looked up.
 */
static int
look_up_here(CompareState *c, const HashedKey *hashed, int n, Size limit, Side *side)
{
	Size		bytes = 0;
	int			i = 0;
	int			nest = cvg_rel_codec_enter(c->out->info);

	side->unsettled = cvg_shelf_any_quarantined(c->out->info->rootid,
												&c->out->info->none_quarantined);
	side->vouches = c->shape.len > 0;
	side->horizon = cvg_visible_clock(c->db);
	side->progress = cvg_progress_to_compare(c->db);
	side->rows = palloc0(sizeof(CvgFetchAnswer) * n);
	side->beside = palloc0(sizeof(CvgFetchAnswer) * n);
	for (; i < n && bytes <= limit; i++)
	{
		cvg_row_lookup_both(c->out->info, hashed[i].key, &side->rows[i], &side->beside[i]);
		bytes += side->rows[i].image.len;
	}
	cvg_codec_leave(nest);
	side->stable = cvg_stable_clock(c->db);
	return i;
}

/* Look up n keys on the peer, and fill *side, which the caller has zeroed. */
static void
look_up_on_peer(CompareState *c, const HashedKey *hashed, int n, Side *side)
{
	CvgSlice   *keys = palloc(sizeof(CvgSlice) * n);
	CvgReader	r;
	int			i = 0;

	Assert(n > 0 && n <= KEYS_AT_ONCE);
	for (int k = 0; k < n; k++)
		keys[k] = hashed[k].key;
	send_request(c, CVG_SUMS_KEYS, NULL, keys, n);
	side->rows = palloc0(sizeof(CvgFetchAnswer) * n);

	/* the answer has the horizon, the rows in any number of messages, and the stable clock */
	if (!receive_message(c, &r))
		cvg_reader_fail(&r, CVG_E_TRUNCATED);
	side->unsettled = cvg_get_u8(&r) != 0;
	side->horizon = cvg_get_slice(&r, r.len);
	cvg_reader_fail_if(&r, cvg_vclock_validate(side->horizon, NULL) != CVG_OK, CVG_E_MALFORMED);
	side->vouches = cvg_reader_has_more(&r) && cvg_slice_eq(cvg_get_slice(&r, r.len), c->shape) &&
		c->shape.len > 0;
	if (cvg_reader_has_more(&r))
	{
		side->progress = cvg_get_slice(&r, r.len);
		cvg_reader_fail_if(&r, cvg_vclock_validate(side->progress, NULL) != CVG_OK,
						   CVG_E_MALFORMED);
	}
	check_reader(c, &r);
	while (receive_message(c, &r))
	{
		CvgSlice	descriptor = {NULL, 0};

		if (i == n)
		{
			side->stable = cvg_get_slice(&r, r.len);
			cvg_reader_fail_if(&r, cvg_vclock_validate(side->stable, NULL) != CVG_OK,
							   CVG_E_MALFORMED);
		}
		while (i < n && cvg_reader_has_more(&r))
			cvg_sums_get_row(&r, &descriptor, &side->rows[i++]);
		check_reader(c, &r);
	}
	cvg_reader_fail_if(&r, i < n || side->stable.len == 0, CVG_E_TRUNCATED);
	check_reader(c, &r);
}

/* ----------------------------------------------------------------
 *		Verdict
 * ----------------------------------------------------------------
 */

const CvgDescriptor *
cvg_answer_descriptor(const CvgFetchAnswer *row)
{
	CvgDescriptor *desc = palloc_object(CvgDescriptor);

	return row->image.len > 0 && cvg_descriptor_decode(row->descriptor, desc, NULL) == CVG_OK ?
		desc :
		NULL;
}

/*
 * Are two encoded values equal, also after both are put into canonical order?  Values of different
 * kinds cannot be compared, and count as equal.
 */
static bool
same_value(CvgSlice a_type, CvgValue a, CvgSlice b_type, CvgValue b)
{
	return a.kind != b.kind || cvg_slice_eq(a.bytes, b.bytes) ||
		cvg_slice_eq(cvg_form_order_value(a_type, a).bytes, cvg_form_order_value(b_type, b).bytes);
}

bool
cvg_answers_differ(const CvgFetchAnswer *a, const CvgFetchAnswer *b)
{
	const CvgDescriptor *x;
	const CvgDescriptor *y;
	CvgImage   *one;
	CvgImage   *other;

	if (cvg_slice_eq(a->image, b->image))
		return false;
	x = cvg_answer_descriptor(a);
	y = cvg_answer_descriptor(b);
	one = palloc(sizeof(CvgImage));
	other = palloc(sizeof(CvgImage));
	if (x == NULL || y == NULL ||
		cvg_image_decode(a->image, one, NULL) != CVG_OK ||
		cvg_image_decode(b->image, other, NULL) != CVG_OK)
		return false;
	for (int i = 0; i < one->ncolumns; i++)
	{
		for (int k = 0; k < other->ncolumns; k++)
		{
			if (one->cols[i] < x->ncolumns && other->cols[k] < y->ncolumns &&
				cvg_slice_eq(x->columns[one->cols[i]].name, y->columns[other->cols[k]].name) &&
				!same_value(x->columns[one->cols[i]].type_name, one->values[i],
							y->columns[other->cols[k]].type_name, other->values[k]))
				return true;
		}
	}
	return false;
}

/* Have at least this many milliseconds passed since the lookups began? */
static bool
lookups_have_lasted(const CompareState *c, int ms)
{
	instr_time	since;

	INSTR_TIME_SET_CURRENT(since);
	INSTR_TIME_SUBTRACT(since, c->started);
	return INSTR_TIME_GET_MILLISEC(since) >= ms;
}

/*
 * Return what core/copy/difference.h needs to know of row i of a batch.  In a CvgFetchAnswer,
 * "found" is 1 for a row and 2 for a tombstone.
 */
static CvgRowView
sight_of(const Side *side, int i)
{
	const CvgFetchAnswer *row = &side->rows[i];
	bool		put_back = side->beside != NULL && side->beside[i].found != 0;
	CvgRowView	sight = {.horizon = side->horizon,.stable = side->stable};

	sight.vouches = side->vouches;
	sight.deleted = put_back || row->found == 2;
	sight.by_hand = put_back || (row->found == 1 && row->state.len == 0);
	sight.state = put_back ? side->beside[i].state : row->state;
	return sight;
}

/*
 * Raise the horizons of a row's two views to its retired dots, if those were there at the first
 * lookup, and both nodes have since applied all that either had.
 */
static void
cover_retired_dots(CompareState *c, HashedKey *hashed, const Side *here, const Side *there,
				   CvgDifferingRow *row)
{
	CvgSlice	dots = cvg_retired_dots(c->db, row->here.state, row->there.state);
	uint64		hash = XXH3_64bits(dots.data, dots.len) | 1;

	if (c->round == 0 || hashed->hash != hash)
		hashed->hash = c->round == 0 ? hash : 0;
	else if (c->fence.len > 0 && cvg_progress_includes(here->progress, c->fence) &&
			 cvg_progress_includes(there->progress, c->fence))
	{
		row->here.horizon = cvg_clocks_joined(here->horizon, dots);
		row->there.horizon = cvg_clocks_joined(there->horizon, dots);
	}
}

/*
 * Decide whether row i of a batch differs, and if so, report it to the caller's callback.  Returns
 * false if it is too early to decide.  here_first says that this node was read before the peer.
 */
static bool
decide_row(CompareState *c, HashedKey *hashed, const Side *here, const Side *there, int i,
		   bool here_first)
{
	const CvgFetchAnswer *a = &here->rows[i];
	const CvgFetchAnswer *b = &there->rows[i];
	CvgDifferingRow row =
		{hashed->key, CVG_ROWS_EQUAL, sight_of(here, i), sight_of(there, i), a, b};

	row.here.by_default = a->found == 1 && cvg_slice_eq(a->state, c->out->info->first_state);
	if (there->progress.len > 0)
		cover_retired_dots(c, hashed, here, there, &row);
	row.difference = here_first ? cvg_row_difference(&row.here, &row.there) :
								  cvg_row_difference(&row.there, &row.here);
	row.here.horizon = here->horizon;
	row.there.horizon = there->horizon;

	/* the callback expects this node to be the first */
	if (!here_first && (row.difference == CVG_LOST_FIRST || row.difference == CVG_LOST_SECOND))
		row.difference = row.difference == CVG_LOST_FIRST ? CVG_LOST_SECOND : CVG_LOST_FIRST;
	if (row.difference == CVG_ROWS_IN_FLIGHT ||
		(row.difference != CVG_ROWS_EQUAL && (here->unsettled || there->unsettled) &&
		 !lookups_have_lasted(c, LIVE_AND_QUARANTINED_MS)))
		return false;

	/* equal clocks do not rule out a change that was made with our triggers disabled */
	if (row.difference == CVG_ROWS_EQUAL && a->found == 1 && b->found == 1 &&
		cvg_answers_differ(a, b))
		row.difference = CVG_DIFFERS_CONTENT;
	if (row.difference != CVG_ROWS_EQUAL)
	{
		c->differing = hashed->key;
		c->out->found(c->out, &row);
	}
	return true;
}

/*
 * Look up a batch of at most *of suspects on both nodes, and decide them.  Moves the undecided keys
 * to the front of the array, and returns their number.  Sets *of to the number of keys that were
 * looked up, which is smaller if the rows are large, and adds the size of the rows to *bytes.
 *
 * Only the node that was read last can prove that the other lacks a write, so we read this node
 * both before and after the peer.
 */
static int
decide_batch(CompareState *c, HashedKey *hashed, int *of, Size *bytes)
{
	Side		here = {0};
	Side		there = {0};
	int			n = look_up_here(c, hashed, *of, BYTES_AT_ONCE, &here);
	int			kept = 0;

	*of = n;
	look_up_on_peer(c, hashed, n, &there);
	if (c->round == FENCE_ROUND && c->fence.len == 0 && here.progress.len > 0 &&
		there.progress.len > 0)
	{
		MemoryContext old = MemoryContextSwitchTo(c->suspects.mcxt);

		c->fence = cvg_clocks_joined(here.progress, there.progress);
		MemoryContextSwitchTo(old);
	}
	for (int i = 0; i < n; i++)
	{
		CHECK_FOR_INTERRUPTS();
		if (c->out->looked != NULL)
			c->out->looked(c->out, &there.rows[i]);
		*bytes += here.rows[i].image.len + there.rows[i].image.len;
		if (decide_row(c, &hashed[i], &here, &there, i, true))
			continue;
		hashed[kept] = hashed[i];
		there.rows[kept++] = there.rows[i];
	}

	/* second pass: read the undecided rows here again, now after the peer */
	n = kept;
	kept = 0;
	if (n > 0)
		(void) look_up_here(c, hashed, n, MaxAllocHugeSize, &here);
	for (int i = 0; i < n; i++)
	{
		if (!decide_row(c, &hashed[i], &here, &there, i, false))
			hashed[kept++] = hashed[i];
	}
	return kept;
}

/*
 * Look up the suspects repeatedly, until all are decided or patience_ms has passed.  A NOTICE
 * counts the rows that stay undecided.
 */
static void
decide_suspects(CompareState *c)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge rows to compare",
											   ALLOCSET_DEFAULT_SIZES);
	HashedKeys *hashed = &c->suspects;
	int			step = 1;

	if (hashed->n > 0)
		c->shape = cvg_table_shape(c->out->rel);
	INSTR_TIME_SET_CURRENT(c->started);
	for (c->round = 0;; c->round++)
	{
		int64		kept = 0;
		int			n;

		for (int64 from = 0; from < hashed->n; from += n)
		{
			MemoryContext old = MemoryContextSwitchTo(mcxt);
			Size		bytes = 0;
			int			left;

			n = (int) Min(step, hashed->n - from);
			left = decide_batch(c, hashed->items + from, &n, &bytes);
			memmove(hashed->items + kept, hashed->items + from, sizeof(HashedKey) * left);
			kept += left;
			/* assume that the next rows are as large as these */
			step = (int) Min(Max(BYTES_AT_ONCE / (bytes / Max(n, 1) + 1), 1),
							 Min(step * 8, KEYS_AT_ONCE));
			MemoryContextSwitchTo(old);
			MemoryContextReset(mcxt);
		}
		hashed->n = kept;
		if (kept == 0 || lookups_have_lasted(c, c->out->patience_ms))
			break;
		cvg_conns_wait(NULL, 0, PAUSE_MS, CVG_WAIT_SYNC);
	}
	if (hashed->n > 0)
		ereport(NOTICE,
				(errmsg_plural(INT64_FORMAT " row was not compared because changes are in transit",
							   INT64_FORMAT
							   " rows were not compared because changes are in transit",
							   (unsigned long) hashed->n, hashed->n),
				 errdetail("Writes to these rows of table \"%s\" have not been applied on both "
						   "nodes yet.",
						   RelationGetRelationName(c->out->rel)),
				 errhint("Compare the table again later; see converge.stat_peers.")));
}

/*
 * Have the peer write the rows of CvgComparison.again to its change log again, and count them in
 * CvgComparison.logged.
 */
static void
ask_peer_to_relog(CompareState *c)
{
	List	   *again = c->out->again;
	CvgSlice	keys[KEYS_AT_ONCE];
	CvgReader	r;
	int			n;

	cvg_conn_prepare(c->conn, "converge.again", AGAIN_MS);
	for (int i = 0; i < list_length(again); i += n)
	{
		for (n = 0; n < KEYS_AT_ONCE && i + n < list_length(again); n++)
			keys[n] = *(CvgSlice *) list_nth(again, i + n);
		r = cvg_reader(cvg_conn_call(c->conn, "converge.again",
									 encode_request(c, CVG_SUMS_KEYS, NULL, keys, n), AGAIN_MS));
		c->out->logged += (int64) cvg_get_varint_max(&r, KEYS_AT_ONCE);
	}
}

/* ----------------------------------------------------------------
 *		Entry points
 * ----------------------------------------------------------------
 */

Relation
cvg_open_to_compare(Oid relid)
{
	Relation	rel;
	CvgRel	   *info;

	cvg_check_owner_of_all_rows(relid);
	rel = table_open(relid, AccessShareLock);
	info = cvg_rel(rel);
	if (info == NULL || info->rootid != relid)
		cvg_report_not_replicated(RelationGetRelationName(rel),
								  info == NULL ?
									  "See converge.replicate()." :
									  "It is a partition. Compare the partitioned table instead.");
	if (cvg_xactlog_has(info->desc->hash))
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("cannot compare a table in a transaction that has modified it")));
	return rel;
}

/* Run the whole comparison over an open connection.  arg is the CompareState. */
static void
compare_connected(CvgConn *conn, void *arg)
{
	CompareState *c = arg;
	char	   *basis = c->out->at_branch ? cvg_branch_compare_basis(c->db, c->out->relid) : NULL;

	c->conn = conn;
	cvg_conn_prepare(c->conn, "converge.digests", CVG_ANSWER_MS);
	if (c->out->keys == NULL)
		find_suspects(c);
	for (int i = 0; i < c->out->nkeys; i++)
		add_hashed_key(&c->suspects, 0, c->out->keys[i]);
	decide_suspects(c);
	if (basis != NULL && c->differing.data != NULL)
	{
		Side		office = {0};

		/* this progress includes the terms by which the office has answered */
		look_up_on_peer(c, &(HashedKey) {0, c->differing}, 1, &office);
		cvg_branch_compare_confirm(c->db, c->out->relid, basis, office.progress,
								   c->out->patience_ms);
	}
	if (c->out->again != NIL)
		ask_peer_to_relog(c);
}

void
cvg_compare(void *comparison)
{
	CvgComparison *out = comparison;
	CompareState c = {.out = out,.db = cvg_db(),.suspects = {CurrentMemoryContext}};

	if (!out->at_branch)
		cvg_check_has_all_rows(cvg_node_name, "compare rows at");
	cvg_check_has_all_rows(out->peer, "compare rows with");

	/* while this node joins its group, old deletes may still be on their way here */
	cvg_joining_refuse_compare(c.db);
	out->rel = cvg_open_to_compare(out->relid);
	out->info = cvg_rel(out->rel);
	cvg_conn_use(out->peer, cvg_peer_conninfo(out->peer, false), "pg_converge compare()",
				 compare_connected, &c);
	table_close(out->rel, NoLock);
}
