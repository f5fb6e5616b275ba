/*
 * census.c: a node is restored from a backup that is older than the tombstones, and resyncs.
 *
 * Three nodes write, apply and forget.  One is then set back, under a new replica id, and merges
 * the rows of a peer, as core/copy/census.h and resync.h decide.  Between its request, the peer's
 * snapshot and the merge, all nodes go on writing, another link brings entries, and transfers break
 * off.  Afterwards it must have the very rows that applying every entry would have given it.
 *
 * The restored node writes only to keys of its own until then.  An update of a row that the others
 * have forgotten would bring that back, with or without a census.
 */
#include "seeds.h"

#include "core/copy/census.h"
#include "core/copy/resync.h"

#define NNODES		3
#define PEER		0
#define RESTORED	2
#define NIDS		4			/* the last one is that of the restored node */
#define SHARED_KEYS 6
#define NKEYS		8
#define MAX_ENTRIES 1024
#define MAX_BUCKETS 4
#define MAX_REQUESTS 8

static const char *const ids[NIDS] = {"a", "b", "c", "c~1"};

typedef struct Node
{
	int			id;
	CvgSlice	rows[NKEYS];	/* states, also of tombstones */
	int64		progress[NIDS];
	CvgStamp	horizon[NIDS];
	CvgStamp	stable[NIDS];
} Node;

/* One write, and its node just after it. */
typedef struct Entry
{
	int			key;
	Node		origin;
} Entry;

/* What one request has brought. */
typedef struct Segment
{
	Node		snapshot;
	bool		sent[NKEYS];
} Segment;

static struct
{
	CvgOnDelete policy;
	CvgStamp	now;
	Node		nodes[NNODES];
	int			nentries;
	CvgStamp	restored_at;
	size_t		used;			/* of the arena */

	/* the resync */
	CvgSlice	known;
	int			nsegments;
	Segment		segments[MAX_REQUESTS];
	bool		counted;
	CvgCensusBase base;
	CvgTally	tally;
	uint64		sums[MAX_BUCKETS];
	uint8		differs[MAX_BUCKETS];
	uint64		hashes[NKEYS];
	CvgListedHashes	listed;
}			w;

static Entry entries[MAX_ENTRIES];
static CvgBuf out;

/* What a call has appended to "out", kept until the history ends. */
static CvgSlice
keep(CvgStatus status)
{
	static uint8 arena[1024 * 1024];
	CvgSlice	kept = cvg_slice(arena + w.used, out.len);

	if (status != CVG_OK || w.used + out.len > sizeof(arena))
		abort();
	memcpy(arena + w.used, out.data, out.len);
	w.used += out.len;
	cvg_buf_reset(&out);
	return kept;
}

static CvgSlice
clock_of(const int64 *values)
{
	CvgClockEntry items[NIDS];

	for (int id = 0; id < NIDS; id++)
		items[id] = (CvgClockEntry) {cvg_slice_cstring(ids[id]), values[id]};
	return keep(cvg_vclock_from_entries(items, NIDS, &out));
}

/* ---- nodes ---- */

static bool
is_alive(const Node *node, int key)
{
	return cvg_rowstate_alive(node->rows[key], w.policy);
}

/* Raise the stable clock, and drop the tombstones that it covers. */
static void
forget(Node *node, const CvgStamp *stable)
{
	CvgSlice	clock;

	for (int id = 0; id < NIDS; id++)
		node->stable[id] = Max(node->stable[id], stable[id]);
	clock = clock_of(node->stable);
	for (int key = 0; key < NKEYS; key++)
	{
		if (!is_alive(node, key) && cvg_rowstate_covered(node->rows[key], clock))
			node->rows[key] = cvg_slice(NULL, 0);
	}
}

static void
merge_row(Node *node, int key, CvgSlice state)
{
	node->rows[key] = keep(cvg_rowstate_merge(node->rows[key], state, &out));
}

static void
write_row(Node *node, int key)
{
	static const uint32 unit = 1;
	CvgLocalWrite op = {CVG_OP_INSERT};

	if (is_alive(node, key))
		op = below(2) ? (CvgLocalWrite) {CVG_OP_DELETE} :
			(CvgLocalWrite) {CVG_OP_UPDATE,.units = &unit,.nunits = 1};
	node->horizon[node->id] = ++w.now;
	node->progress[node->id]++;
	node->rows[key] = keep(cvg_rowstate_write_at(&op, node->rows[key],
												 cvg_slice_cstring(ids[node->id]), w.now, &out));
	entries[w.nentries++] = (Entry) {key, *node};
}

/* Apply an entry if it is the next of its origin, and all that it depends on is here. */
static bool
apply_entry(Node *node, const Entry *e)
{
	const Node *origin = &e->origin;

	for (int id = 0; id < NIDS; id++)
	{
		if (id == origin->id ? node->progress[id] != origin->progress[id] - 1 :
			node->progress[id] < origin->progress[id])
			return false;
	}
	forget(node, origin->stable);
	merge_row(node, e->key, origin->rows[e->key]);
	node->progress[origin->id]++;
	node->horizon[origin->id] = origin->horizon[origin->id];
	return true;
}

static void
apply_some(Node *node, int n)
{
	for (int i = 0; i < w.nentries && n > 0; i++)
		n -= apply_entry(node, &entries[i]);
}

/* All nodes have everything, and know that.  The last one may be heard of by its entries alone. */
static void
become_stable(void)
{
	int			reporting = NNODES - below(2);

	w.now++;
	for (Node *node = w.nodes; node < w.nodes + NNODES; node++)
	{
		apply_some(node, MAX_ENTRIES);
		for (int id = 0; id < reporting; id++)
			node->horizon[id] = w.now;
		if (below(4) > 0)
			forget(node, node->horizon);
	}
}

/* After the restore, nothing becomes stable until that node has caught up. */
static void
live(int steps)
{
	while (steps-- > 0)
	{
		Node	   *node = &w.nodes[below(NNODES)];
		int			what = below(10);

		if (what < 5)
			write_row(node, node->id < NNODES ? below(SHARED_KEYS) :
					  SHARED_KEYS + below(NKEYS - SHARED_KEYS));
		else if (what < 9 || w.restored_at != 0)
			apply_some(node, 1 + below(4));
		else
			become_stable();
	}
}

/* ---- the resync ---- */

/* The hash of a row, or 0 if it does not count. */
static uint64
hash_of(const Node *node, int key, CvgStamp born_until)
{
	static CvgBuf scratch;
	uint8		byte = (uint8) key;

	if (!w.counted || !is_alive(node, key) ||
		!cvg_tally_counts(node->rows[key], cvg_slice_cstring(ids[NIDS - 1]), born_until))
		return 0;
	return cvg_tally_hash(&w.tally, cvg_slice(&byte, 1), node->rows[key], &scratch);
}

static CvgSlice
known_clock(const Node *node)
{
	CvgSlice	horizon = clock_of(node->horizon);

	return keep(cvg_vclock_join(horizon, clock_of(node->stable), &out));
}

static bool
needs_census(const Node *peer)
{
	return cvg_census_needed(&w.base, w.restored_at, clock_of(peer->progress),
							 clock_of(peer->stable));
}

static void
request(const Node *node, const Node *peer)
{
	int			nbuckets = 1 + below(MAX_BUCKETS);

	w.base = (CvgCensusBase) {known_clock(node), clock_of(node->progress)};
	w.counted = needs_census(peer);
	w.tally = (CvgTally) {cvg_slice_cstring("public"), cvg_slice_cstring("t"), 0, nbuckets, w.sums,
	cvg_slice(w.differs, nbuckets)};
	memset(w.sums, 0, sizeof(w.sums));
	for (int key = 0; key < NKEYS; key++)
	{
		uint64		hash = hash_of(node, key, PG_INT64_MAX);

		if (hash != 0)
			cvg_tally_add(&w.tally, hash, node->rows[key]);
	}
}

static void
list_keys(const Node *peer)
{
	w.listed = (CvgListedHashes) {w.hashes};
	for (int key = 0; key < NKEYS; key++)
		cvg_tally_subtract(&w.tally, hash_of(peer, key, w.tally.born_until));
	for (int key = 0; key < NKEYS; key++)
	{
		uint64		hash = hash_of(peer, key, w.tally.born_until);

		if (hash != 0 && cvg_tally_lists(&w.tally, hash))
			w.hashes[w.listed.n++] = hash;
	}
	for (int i = 0; i < w.tally.nbuckets; i++)
		w.differs[i] = w.sums[i] != 0;
}

/* The rows of the peer arrive up to a position. */
static const Node *
transfer(const Node *peer, CvgStamp until)
{
	Segment    *segment = &w.segments[w.nsegments++];

	segment->snapshot = *peer;
	list_keys(peer);
	for (int key = 0; key < NKEYS; key++)
	{
		CvgStamp	position = cvg_resync_position(peer->rows[key], w.known);

		segment->sent[key] = position != 0 && position <= until;
	}
	w.known = keep(cvg_resync_resume(w.known, clock_of(peer->horizon), until, &out));
	return &segment->snapshot;
}

static void
remove_forgotten(Node *node, const Node *snapshot)
{
	CvgSlice	stable = clock_of(snapshot->stable);

	cvg_listed_sort(&w.listed);
	for (int key = 0; key < NKEYS; key++)
	{
		uint64		hash = hash_of(node, key, w.tally.born_until);

		if (hash != 0 && cvg_tally_removes(&w.tally, &w.listed, hash, node->rows[key], stable))
		{
			merge_row(node, key, keep(cvg_census_tombstone(node->rows[key], stable, &out)));
			forget(node, snapshot->stable);
		}
	}
}

static void
merge_spool(Node *node, const Node *snapshot)
{
	CvgSlice	stable = clock_of(node->stable);

	remove_forgotten(node, snapshot);
	for (const Segment *segment = w.segments; segment < w.segments + w.nsegments; segment++)
	{
		forget(node, segment->snapshot.stable);
		for (int key = 0; key < NKEYS; key++)
		{
			if (segment->sent[key] && cvg_resync_merges(segment->snapshot.rows[key], stable))
				merge_row(node, key, segment->snapshot.rows[key]);
		}
	}
}

/* Merge, and compare with a twin of the node that gets the same entries from a log. */
static void
merge_and_check(Node *node, const Node *snapshot)
{
	Node		twin = *node;

	for (const Entry *e = entries; e < entries + w.nentries; e++)
	{
		if (e->origin.progress[e->origin.id] <= snapshot->progress[e->origin.id])
			(void) apply_entry(&twin, e);
	}
	merge_spool(node, snapshot);
	forget(&twin, snapshot->stable);
	forget(node, snapshot->stable);
	for (int key = 0; key < NKEYS; key++)
	{
		if (is_alive(node, key) != is_alive(&twin, key))
			fail("row %d %s", key, is_alive(node, key) ? "was deleted, and stays" : "is lost");
		else if (!cvg_slice_eq(node->rows[key], twin.rows[key]))
			fail("row %d has another state than the log would give it", key);
	}
}

/* One request; false if another is needed.  calm: nothing comes between its steps. */
static bool
try_resync(Node *node, const Node *peer, bool calm)
{
	CvgStamp	until = calm || below(3) > 0 ? PG_INT64_MAX : below((int) w.now);
	const Node *snapshot;

	request(node, peer);
	live(calm ? 0 : below(8));
	if (!w.counted && needs_census(peer))
		return false;
	snapshot = transfer(peer, until);
	live(calm ? 0 : below(8));
	if (until != PG_INT64_MAX ||
		(w.counted && cvg_census_outdated(&w.base, clock_of(node->progress),
										  clock_of(snapshot->progress),
										  clock_of(snapshot->stable))))
		return false;
	merge_and_check(node, snapshot);
	return true;
}

void
run_history(void)
{
	Node	   *node = &w.nodes[RESTORED];
	Node		backup;

	memset(&w, 0, sizeof(w));
	w.policy = (CvgOnDelete) below(3);
	for (int i = 0; i < NNODES; i++)
		w.nodes[i].id = i;
	live(below(40));
	backup = *node;
	live(below(40));
	*node = backup;
	node->id = NIDS - 1;
	w.restored_at = ++w.now;
	live(below(10));
	w.known = known_clock(node);
	for (int i = 1; i <= MAX_REQUESTS; i++)
	{
		if (try_resync(node, &w.nodes[PEER], i == MAX_REQUESTS))
			return;
	}
	fail("a resync that nothing disturbs does not end");
}
