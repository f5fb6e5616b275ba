/*-------------------------------------------------------------------------
 *
 * differences.c
 *	  Finding the rows of a table that differ between this node and a peer.
 *
 * Sums lead to the rows that may differ (core/copy/sums.h).  While the table is being written,
 * most of those differ only by changes in transit.  So each row is looked up on both sides, and its
 * clocks say whether a write was lost (core/copy/difference.h).  Undecided rows are retried for
 * some seconds.
 *
 * A quarantined key that was used again exists in two places until the next sweep of quarantined
 * rows.  So in a table with such rows, a difference counts only if it lasts longer than that.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/compare/differences.h"
#include "core/schema/tables.h"
#include "lib/qunique.h"
#include "node/backend/errors.h"
#include "node/backend/wait_event.h"
#include "node/catalog/node.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "portability/instr_time.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/lookup.h"
#include "storage/table/rowhash.h"
#include "storage/table/typeform.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The first release that also reports the tombstone of a row that was put back by hand. */
#define RELEASE_BESIDE	CVG_RELEASE(0, 3, 0)

#define ANSWER_MS		10000
#define SCAN_MS			3600000 /* for the peer to read its table */
#define AGAIN_MS		600000	/* for the peer to log rows again */
#define TWO_PLACES_MS	3000	/* how long a key may be in two places */
#define PAUSE_MS		200

#define KEYS_AT_ONCE	1000	/* at most; fewer if their rows exceed BYTES_AT_ONCE */
#define BYTES_AT_ONCE	(1024 * 1024)
#define ROWS_AT_ONCE	2000000 /* whose hashes and keys are in memory */

/* A row, by its key and the hash of its content. */
typedef struct Mark
{
	uint64		hash;
	CvgSlice	key;
} Mark;

typedef struct Marks
{
	MemoryContext mcxt;
	int64		n;
	int64		size;
	Mark	   *marks;
	bool	   *wanted;			/* for pick_row(): the leaves whose rows are added */
} Marks;

typedef struct Compare
{
	CvgComparison *out;
	CvgDb	   *db;
	CvgConn    *conn;
	instr_time	started;		/* when the lookups began; a wall clock could be set back */
	Marks		doubtful;		/* rows that may differ, and have no verdict yet */
	bool		vague;			/* the peer runs an older release: core/copy/difference.h */
} Compare;

/* Some rows, as one side has them. */
typedef struct Side
{
	bool		unsettled;		/* some rows may be in two places */
	CvgSlice	horizon;
	CvgSlice	stable;
	CvgFetchAnswer *rows;
	CvgFetchAnswer *beside;		/* here: tombstones over which rows were put back */
} Side;

/* ----------------------------------------------------------------
 *		Asking the peer
 * ----------------------------------------------------------------
 */

static CvgSlice
request(Compare *c, CvgSumsWhat what, int *places, CvgSlice *keys, int n)
{
	Relation	rel = c->out->rel;
	CvgSumsRequest req = {.what = what,.n = n,.places = places,.keys = keys};
	CvgBuf		buf = cvg_new_buf();

	req.schema = cvg_slice_cstring(get_namespace_name(RelationGetNamespace(rel)));
	req.table = cvg_numbered_name(cvg_slice_cstring(RelationGetRelationName(rel)),
								  cvg_rel(rel)->desc->number);
	cvg_sums_request_encode(&req, &buf);
	return cvg_buf_slice(&buf);
}

static void
ask(Compare *c, CvgSumsWhat what, int *places, CvgSlice *keys, int n)
{
	cvg_conn_send(c->conn, "converge.digests", request(c, what, places, keys, n), ANSWER_MS);
}

static void
check_reader(Compare *c, const CvgReader *r)
{
	if (!cvg_reader_ok(r))
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid digest received from peer \"%s\"", c->out->peer),
				 errdetail("Reason: %s.", cvg_status_message(r->status))));
}

/* Read the next message.  After the last, returns false and an empty reader. */
static bool
get_message(Compare *c, CvgReader *r)
{
	CvgSlice	message = cvg_slice(NULL, 0);
	bool		more = cvg_conn_recv(c->conn, SCAN_MS, &message);

	*r = cvg_reader(message);
	return more;
}

static void
get_only_message(Compare *c, CvgReader *r)
{
	CvgReader	end;

	if (!get_message(c, r) || get_message(c, &end))
		cvg_reader_fail(r, CVG_E_TRUNCATED);
	check_reader(c, r);
}

/* ----------------------------------------------------------------
 *		From sums to keys that may differ
 * ----------------------------------------------------------------
 */

/* A CvgRowHashFn. */
static void
add_to_sums(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	cvg_sums_add(arg, key, hash.low64);
}

/* Our sums, and what we have learned of the peer's. */
typedef struct Sums
{
	CvgSums		here;
	uint64		missing;		/* the difference of the totals that known leaves do not explain */
	int64		rows;			/* of the larger side */
	bool		asked[CVG_SUM_GROUPS];
	bool		differs[CVG_SUM_LEAVES];
} Sums;

/* The peer reads its table while we read ours.  Groups that differ for certain become "asked". */
static void
get_totals(Compare *c, Sums *sums)
{
	CvgReader	r;
	uint64		columns;

	ask(c, CVG_SUMS_TOTAL, NULL, NULL, 0);
	cvg_rows_hash(c->out->rel, GetActiveSnapshot(), c->out->gives_way, add_to_sums, &sums->here);
	get_only_message(c, &r);
	sums->missing = cvg_get_u64(&r) - cvg_sums_total(&sums->here);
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

/* Find the leaves that differ, in the groups that are "asked" or in all others. */
static void
get_leaves(Compare *c, Sums *sums, bool asked)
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
	ask(c, CVG_SUMS_LEAVES, groups, NULL, ngroups);
	get_only_message(c, &r);
	for (int i = 0; i < ngroups * CVG_SUM_SPREAD; i++)
	{
		int			leaf = groups[i / CVG_SUM_SPREAD] * CVG_SUM_SPREAD + i % CVG_SUM_SPREAD;
		uint64		more = cvg_get_u64(&r) - sums->here.leaves[leaf];

		sums->missing -= more;
		sums->differs[leaf] = more != 0;
	}
	check_reader(c, &r);
}

static void
add_mark(Marks *marks, uint64 hash, CvgSlice key)
{
	MemoryContext old = MemoryContextSwitchTo(marks->mcxt);

	if (marks->n == marks->size)
	{
		marks->size = Max(marks->size * 2, 1024);
		marks->marks = marks->marks == NULL ?
			palloc_extended(sizeof(Mark) * marks->size, MCXT_ALLOC_HUGE) :
			repalloc_huge(marks->marks, sizeof(Mark) * marks->size);
	}
	marks->marks[marks->n++] = (Mark) {hash, cvg_slice_copy(key)};
	MemoryContextSwitchTo(old);
}

static int
compare_marks(const void *a, const void *b)
{
	const Mark *x = a;
	const Mark *y = b;

	if (x->hash != y->hash)
		return x->hash < y->hash ? -1 : 1;
	return cvg_slice_cmp(x->key, y->key);
}

/* A CvgRowHashFn. */
static void
pick_row(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	Marks	   *marks = arg;

	if (marks->wanted[cvg_sums_leaf(key)])
		add_mark(marks, hash.low64, key);
}

/* Note the keys of rows that differ.  A key that exists on both sides is noted twice. */
static void
note_differing(Compare *c, Marks *here, Marks *there)
{
	int64		i = 0;
	int64		k = 0;

	qsort(here->marks, here->n, sizeof(Mark), compare_marks);
	qsort(there->marks, there->n, sizeof(Mark), compare_marks);
	while (i < here->n || k < there->n)
	{
		int			order = i == here->n ? 1 : k == there->n ? -1 :
			compare_marks(&here->marks[i], &there->marks[k]);

		if (order != 0)
			add_mark(&c->doubtful, 0, order < 0 ? here->marks[i].key : there->marks[k].key);
		i += order <= 0;
		k += order >= 0;
	}
}

static void
look_at_leaves(Compare *c, int *leaves, int n)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge rows of leaves",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	Marks		here = {mcxt,.wanted = palloc0_array(bool, CVG_SUM_LEAVES)};
	Marks		there = {mcxt};
	CvgReader	r;

	for (int i = 0; i < n; i++)
		here.wanted[leaves[i]] = true;
	ask(c, CVG_SUMS_ROWS, leaves, NULL, n);
	cvg_rows_hash(c->out->rel, GetActiveSnapshot(), c->out->gives_way, pick_row, &here);
	while (get_message(c, &r))
	{
		while (!cvg_reader_at_end(&r))
		{
			uint64		hash = cvg_get_u64(&r);
			CvgSlice	key = cvg_get_slice(&r, r.len);

			check_reader(c, &r);
			add_mark(&there, hash, key);
		}
	}
	note_differing(c, &here, &there);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
}

static void
find_doubtful(Compare *c)
{
	Sums	   *sums = palloc0_object(Sums);
	int		   *leaves = palloc_array(int, CVG_SUM_LEAVES);
	int			n = 0;
	int			step;

	get_totals(c, sums);
	if (sums->missing == 0)
		return;
	get_leaves(c, sums, true);
	if (sums->missing != 0)
		get_leaves(c, sums, false);
	for (int i = 0; i < CVG_SUM_LEAVES; i++)
	{
		if (sums->differs[i])
			leaves[n++] = i;
	}
	step =
		(int) Max(Min((int64) CVG_SUM_LEAVES * ROWS_AT_ONCE / Max(sums->rows, 1), CVG_SUM_LEAVES),
				  1);
	for (int i = 0; i < n; i += step)
		look_at_leaves(c, leaves + i, Min(step, n - i));
	qsort(c->doubtful.marks, c->doubtful.n, sizeof(Mark), compare_marks);
	c->doubtful.n = qunique(c->doubtful.marks, c->doubtful.n, sizeof(Mark), compare_marks);
}

/* ----------------------------------------------------------------
 *		Looking up these keys on both sides
 * ----------------------------------------------------------------
 */

/* Stops once the rows exceed limit bytes.  Returns how many keys it has looked up. */
static int
look_here(Compare *c, const Mark *marks, int n, Size limit, Side *side)
{
	Size		bytes = 0;
	int			i = 0;
	int			nest = cvg_rel_codec_enter(c->out->info);

	side->unsettled = cvg_shelf_any_quarantined(c->out->info->rootid,
												&c->out->info->none_quarantined);
	side->horizon = cvg_visible_clock(c->db);
	side->rows = palloc0(sizeof(CvgFetchAnswer) * n);
	side->beside = palloc0(sizeof(CvgFetchAnswer) * n);
	for (; i < n && bytes <= limit; i++)
	{
		cvg_row_lookup_with(c->out->info, marks[i].key, &side->rows[i], &side->beside[i]);
		bytes += side->rows[i].image.len;
	}
	cvg_codec_leave(nest);
	side->stable = cvg_stable_clock(c->db);
	return i;
}

static void
look_there(Compare *c, const Mark *marks, int n, Side *side)
{
	CvgSlice   *keys = palloc(sizeof(CvgSlice) * n);
	CvgReader	r;
	int			i = 0;

	for (int k = 0; k < n; k++)
		keys[k] = marks[k].key;
	ask(c, CVG_SUMS_KEYS, NULL, keys, n);
	side->rows = palloc0(sizeof(CvgFetchAnswer) * n);
	if (!get_message(c, &r))
		cvg_reader_fail(&r, CVG_E_TRUNCATED);
	side->unsettled = cvg_get_u8(&r) != 0;
	side->horizon = cvg_get_slice(&r, r.len);
	cvg_reader_fail_if(&r, cvg_vclock_validate(side->horizon, NULL) != CVG_OK, CVG_E_MALFORMED);
	check_reader(c, &r);
	while (get_message(c, &r))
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

static bool
same_value(CvgSlice a_type, CvgValue a, CvgSlice b_type, CvgValue b)
{
	return a.kind != b.kind || cvg_slice_eq(a.bytes, b.bytes) ||
		cvg_slice_eq(cvg_form_order_value(a_type, a).bytes, cvg_form_order_value(b_type, b).bytes);
}

/* Do two rows differ in a column that both have? */
static bool
contents_differ(const CvgFetchAnswer *a, const CvgFetchAnswer *b)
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

static bool
looks_for_longer_than(const Compare *c, int ms)
{
	instr_time	since;

	INSTR_TIME_SET_CURRENT(since);
	INSTR_TIME_SUBTRACT(since, c->started);
	return INSTR_TIME_GET_MILLISEC(since) >= ms;
}

static CvgSight
sight_of(const Side *side, int i, bool vague)
{
	const CvgFetchAnswer *row = &side->rows[i];
	bool		put_back = side->beside != NULL && side->beside[i].found != 0;
	CvgSight	sight = {.horizon = side->horizon,.vague = vague,.stable = side->stable};

	sight.deleted = put_back || row->found == 2;
	sight.by_hand = put_back || (row->found == 1 && row->state.len == 0);
	sight.state = put_back ? side->beside[i].state : row->state;
	return sight;
}

/* Report the row if it differs.  Returns false if it is too early to say. */
static bool
judge(Compare *c, CvgSlice key, const Side *here, const Side *there, int i, bool here_first)
{
	const CvgFetchAnswer *a = &here->rows[i];
	const CvgFetchAnswer *b = &there->rows[i];
	CvgDifferingRow row =
		{key, CVG_DIFFERS_NOT, sight_of(here, i, false), sight_of(there, i, c->vague), a, b};

	row.difference = here_first ? cvg_row_difference(&row.here, &row.there) :
								  cvg_row_difference(&row.there, &row.here);
	if (!here_first && (row.difference == CVG_LOST_FIRST || row.difference == CVG_LOST_SECOND))
		row.difference = row.difference == CVG_LOST_FIRST ? CVG_LOST_SECOND : CVG_LOST_FIRST;
	if (row.difference == CVG_DIFFERS_YET ||
		(row.difference != CVG_DIFFERS_NOT && (here->unsettled || there->unsettled) &&
		 !looks_for_longer_than(c, TWO_PLACES_MS)))
		return false;
	if (row.difference == CVG_DIFFERS_NOT && a->found == 1 && b->found == 1 &&
		contents_differ(a, b))
		row.difference = CVG_DIFFERS_CONTENT;
	if (row.difference != CVG_DIFFERS_NOT)
		c->out->found(c->out, &row);
	return true;
}

/*
 * Look at *of rows, or fewer if they are large, and add their size to *bytes.  Moves the undecided
 * ones to the front, and returns their number.  Only the node that was read last can prove that the
 * other lacks a write, so we read here both before and after the peer.
 */
static int
look_at_some(Compare *c, Mark *marks, int *of, Size *bytes)
{
	Side		here = {0};
	Side		there = {0};
	int			n = look_here(c, marks, *of, BYTES_AT_ONCE, &here);
	int			kept = 0;

	*of = n;
	look_there(c, marks, n, &there);
	for (int i = 0; i < n; i++)
	{
		CHECK_FOR_INTERRUPTS();
		if (c->out->looked != NULL)
			c->out->looked(c->out, &there.rows[i]);
		*bytes += here.rows[i].image.len + there.rows[i].image.len;
		if (judge(c, marks[i].key, &here, &there, i, true))
			continue;
		marks[kept] = marks[i];
		there.rows[kept++] = there.rows[i];
	}
	n = kept;
	kept = 0;
	if (n > 0)
		(void) look_here(c, marks, n, MaxAllocHugeSize, &here);
	for (int i = 0; i < n; i++)
	{
		if (!judge(c, marks[i].key, &here, &there, i, false))
			marks[kept++] = marks[i];
	}
	return kept;
}

/* Look at the doubtful rows again and again, until all have a verdict or our patience ends. */
static void
look_until_settled(Compare *c)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge rows to compare",
											   ALLOCSET_DEFAULT_SIZES);
	Marks	   *marks = &c->doubtful;
	int			step = 1;

	INSTR_TIME_SET_CURRENT(c->started);
	for (;;)
	{
		int64		kept = 0;
		int			n;

		for (int64 from = 0; from < marks->n; from += n)
		{
			MemoryContext old = MemoryContextSwitchTo(mcxt);
			Size		bytes = 0;
			int			left;

			n = (int) Min(step, marks->n - from);
			left = look_at_some(c, marks->marks + from, &n, &bytes);
			memmove(marks->marks + kept, marks->marks + from, sizeof(Mark) * left);
			kept += left;
			/* assume that the next rows are as large as these */
			step = (int) Min(Max(BYTES_AT_ONCE / (bytes / Max(n, 1) + 1), 1),
							 Min(step * 8, KEYS_AT_ONCE));
			MemoryContextSwitchTo(old);
			MemoryContextReset(mcxt);
		}
		marks->n = kept;
		if (kept == 0 || looks_for_longer_than(c, c->out->patience_ms))
			break;
		cvg_conns_wait(NULL, 0, PAUSE_MS, CVG_WAIT_SYNC);
	}
	if (marks->n > 0)
		ereport(NOTICE,
				(errmsg_plural(INT64_FORMAT " row was not compared because changes are in transit",
							   INT64_FORMAT
							   " rows were not compared because changes are in transit",
							   (unsigned long) marks->n, marks->n),
				 errdetail("Writes to these rows of table \"%s\" have not been applied on both "
						   "nodes yet.",
						   RelationGetRelationName(c->out->rel)),
				 errhint("Compare the table again later; see converge.stat_peers.")));
}

/* Ask the peer to log some rows again. */
static void
ask_again(Compare *c)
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
									 request(c, CVG_SUMS_KEYS, NULL, keys, n), AGAIN_MS));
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

/* A CvgConnFn. */
static void
compare_connected(CvgConn *conn, void *arg)
{
	Compare    *c = arg;

	c->conn = conn;
	if (!cvg_conn_has_function(c->conn, "converge.digests(pg_catalog.bytea)", ANSWER_MS))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("peer \"%s\" runs an older release that does not support comparing tables",
						c->out->peer),
				 errhint("Upgrade the peer, and run ALTER EXTENSION pg_converge UPDATE on it.")));
	cvg_conn_prepare(c->conn, "converge.digests", ANSWER_MS);
	if (c->out->keys == NULL)
		find_doubtful(c);
	for (int i = 0; i < c->out->nkeys; i++)
		add_mark(&c->doubtful, 0, c->out->keys[i]);
	look_until_settled(c);
	if (c->out->again != NIL)
		ask_again(c);
}

void
cvg_compare(void *comparison)
{
	CvgComparison *out = comparison;
	Compare		c = {.out = out,.db = cvg_db(),.doubtful = {CurrentMemoryContext}};
	CvgMemberSlot member;

	cvg_joining_refuse_compare(c.db);
	out->rel = cvg_open_to_compare(out->relid);
	out->info = cvg_rel(out->rel);
	c.vague = !cvg_member_get(c.db, out->peer, &member) || member.release < RELEASE_BESIDE;
	cvg_conn_use(out->peer, cvg_peer_conninfo(out->peer, false), "pg_converge compare()",
				 compare_connected, &c);
	table_close(out->rel, NoLock);
}
