/*
 * resync.c: a node merges the state of a peer when no log has what it lacks, and logs are cut at
 * any point.  core/copy/resync.h decides; others come between all steps.
 *
 * One process per node stands for the receivers' part in it.  A transfer breaks off when the peer
 * cannot be reached, has crashed, or by chance; the spool survives that and crashes of the node.
 */
#include "sim.h"

#include "core/copy/newcomer.h"
#include "core/copy/resync.h"

#define HEARTBEAT		(500 * MS)

/* A live row, a tombstone and a quarantined row of each key. */
#define MAX_SENT		(3 * MAX_KEYS)

/* A row, or (key -1) the start of a segment. */
typedef struct Spooled
{
	struct Spooled *next;
	int			key;
	Row			row;
	Bits		writes;			/* in it, for the checks */
	CvgStamp	position;
	CvgSlice	stable;
} Spooled;

struct Spool
{
	int			peer_id;
	int			own_id;
	bool		set_back;		/* of the node, when it began */
	CvgSlice	known;
	CvgJoinStart start;
	bool		complete;
	Spooled    *first;
	Spooled    *last;
	Bits		seen[MAX_KEYS]; /* all that the last snapshot had, for the checks */
};

typedef struct Resyncer
{
	Proc		proc;
	Course	   *course;
	CvgLogGap	gaps[MAX_NODES];
	Node	   *from;
	uint32		epoch;			/* of that one */
	Txn		   *txn;

	/* the peer's side */
	Db			rows;
	int64		lsn;
	CvgStamp	horizon[MAX_IDS];
	int64		pending[MAX_IDS];
} Resyncer;

/* ---- logs are cut ---- */

/* Some node loses the start of what it has of some origins, whoever still needs it. */
void
cut_somewhere(void *arg)
{
	Node	   *node = some_node();
	Record	   *r;
	int64		lsn;

	if (w.quiet)
		return;
	at(around(w.cfg.faults_every / 2), cut_somewhere, NULL);
	if (node == NULL || !node->shm.ready)
		return;
	COUNT(cuts_anywhere);
	r = new_record(node);
	r->cuts = true;
	for (int id = 0; id < w.nids; id++)
	{
		const Log  *log = &node->mem.log[id];
		int64		most = id == node->mem.self ? own_watermark(node, &lsn) : node->shm.seq[id];
		int			n = log->n;

		while (n > 0 && log->rows[n - 1].seq > most)
			n--;
		if (n == 0 || chance(0.2))
			continue;
		r->floor[id] = log->rows[chance(0.6) ? n - 1 : below(n)].seq;
		node->shm.floor[id] = Max(node->shm.floor[id], r->floor[id]);
	}
	TRACE("%s cuts its log at {%s}", node->name, show_clock(r->floor));
	append_record(node, r);
	make_visible(node, r);
}

/* ---- the link ---- */

static bool
is_up(const Node *node)
{
	return node->running && node->shm.ready && node->shm.lost_seq == 0;
}

static bool
is_linked(const Node *node, const Node *peer)
{
	return w.peers[node->index][peer->index] && is_up(peer) &&
		can_reach(node->index, peer->index) && can_reach(peer->index, node->index);
}

/* Let others come between, and give up if the link has broken.  A join sees to that itself. */
static void
await_peer(Resyncer *rs, int64 delay)
{
	course_wait(delay);
	if (rs->proc.node != NULL &&
		(rs->from->epoch != rs->epoch || !is_linked(rs->proc.node, rs->from)))
		course_fail();
}

/* Do both nodes accept the other's greeting? */
static bool
greet(Node *node, Node *peer)
{
	int64		ours[MAX_IDS];
	int64		theirs[MAX_IDS];

	progress_clock(node, ours);
	progress_clock(peer, theirs);
	return !is_claimed(peer, clock_bytes(ours)) && !is_claimed(node, clock_bytes(theirs)) &&
		admit_member(peer, w.ids[node->mem.self].slice, clock_bytes(ours), past_clock(node)) ==
		NULL &&
		admit_member(node, w.ids[peer->mem.self].slice, clock_bytes(theirs), past_clock(peer)) ==
		NULL;
}

/* ---- the peer: a CvgResyncSource ---- */

static void
read_horizon(void *arg)
{
	Resyncer   *rs = arg;

	await_peer(rs, 1 + below(2 * MS));
	horizon_clock(rs->from, rs->horizon);
	rs->horizon[rs->from->mem.self] = Min(rs->horizon[rs->from->mem.self],
										  visible_horizon(rs->from));
}

static int64
read_watermark(void *arg)
{
	Resyncer   *rs = arg;
	int64		lsn;

	await_peer(rs, 1 + below(2 * MS));
	return own_watermark(rs->from, &lsn);
}

/* Is a commit in progress that may make a snapshot inexact? */
static bool
is_committing(const Node *node)
{
	for (const Txn *t = node->txns; t != NULL; t = t->next)
	{
		if (!txn_rows_visible(t) &&
			(t->pending_set || (t->seq != 0 && t->seq < node->shm.last_committed_seq)))
			return true;
	}
	return false;
}

/* Such moments are rare, so some snapshots wait a while for one. */
static void
take_snapshot(void *arg)
{
	Resyncer   *rs = arg;

	await_peer(rs, 1 + below(2 * MS));
	for (int i = !w.quiet && chance(0.3) ? 1000 : 0; i > 0 && !is_committing(rs->from); i--)
		await_peer(rs, 100);
	rs->lsn = rs->from->lsn;
	db_copy(&rs->rows, &rs->from->mem);
	memcpy(rs->pending, rs->from->shm.pending, sizeof(rs->pending));
}

static int64
count_after(void *arg, int64 watermark, int64 *last)
{
	const Db   *db = &((Resyncer *) arg)->rows;
	const Log  *log = &db->log[db->self];
	int64		n = 0;

	for (int i = 0; i < log->n; i++)
	{
		if (log->rows[i].seq > watermark)
		{
			*last = log->rows[i].seq;
			n++;
		}
	}
	return n;
}

static bool
has_dependencies(void *arg)
{
	Resyncer   *rs = arg;

	for (int id = 0; id < w.nids; id++)
	{
		if (id != rs->rows.self && rs->rows.seq[id] < rs->pending[id])
			return false;
	}
	return true;
}

/* Take a snapshot that a crash cannot take back, and describe it. */
static CvgJoinStart
begin_answer(Resyncer *rs)
{
	static const CvgResyncSource source = {
		read_horizon, read_watermark, take_snapshot, count_after, has_dependencies
	};
	Db		   *db = &rs->rows;
	const Log  *log;
	int64		until;
	int64		delay;

	while (!cvg_resync_snapshot(&source, rs, &until))
		COUNT(inexact_snapshots);
	log = &db->log[db->self];
	db->seq[db->self] = db->floor[db->self];
	db->stamp[db->self] = 0;
	for (int i = 0; i < log->n && log->rows[i].seq <= until; i++)
	{
		db->seq[db->self] = log->rows[i].seq;
		db->stamp[db->self] = log->rows[i].entry->stamp;
	}
	db->horizon[db->self] = 0;
	for (int id = 0; id < w.nids; id++)
		db->horizon[id] = Max(db->horizon[id], rs->horizon[id]);
	while (!MUTANT(M_RESYNC_UNFLUSHED) && !flush_wait(rs->from, rs->lsn, &delay))
		await_peer(rs, delay);
	if (rs->from->flushed < rs->lsn)
		fail(-1, "%s sends rows that a crash could take back", rs->from->name);
	return (CvgJoinStart) {
		.latest = rs->from->shm.hlc,
		.progress = clock_bytes(db->seq),
		.stamps = clock_bytes(db->stamp),
		.horizon = clock_bytes(db->horizon),
		.stable = clock_bytes(db->stable),
	};
}

/* Take such a snapshot for the resync that ends a join, and describe it.  In a course. */
CvgJoinStart
take_exact_snapshot(Node *from, Db *rows)
{
	Resyncer   *rs = sim_alloc(sizeof(Resyncer));
	CvgJoinStart start;

	rs->from = from;
	start = begin_answer(rs);
	db_copy(rows, &rs->rows);
	return start;
}

/* Insert a row among the n that are to be sent, by its position; returns the new number. */
static int
sort_row(Spooled *sent, int n, Spooled row, CvgSlice known)
{
	int			i = n;

	row.position = row.row.present ? cvg_resync_position(row.row.state, known) : 0;
	if (row.position == 0)
		return n;
	for (; i > 0 && sent[i - 1].position > row.position; i--)
		sent[i] = sent[i - 1];
	sent[i] = row;
	return n + 1;
}

static int
list_rows(const Db *db, const CvgJoinStart *start, CvgSlice known, Spooled *sent)
{
	int			n = 0;

	for (int k = 0; k < w.cfg.nkeys; k++)
	{
		const Quarantined *q = &db->quarantined[k];

		n = sort_row(sent, n, (Spooled) {NULL, k, db->live[k], table_seen(db, k)}, known);
		if (db->tomb[k].present && cvg_newcomer_needs(start, db->tomb[k].state, w.cfg.policy[k]))
			n = sort_row(sent, n, (Spooled) {NULL, k, db->tomb[k], table_seen(db, k)}, known);
		if (!MUTANT(M_RESYNC_VISIBLE_ONLY))
			n = sort_row(sent, n, (Spooled) {NULL, k, q->row, q->writes}, known);
	}
	return n;
}

/* ---- receiving ---- */

/* What this node has for certain. */
static CvgSlice
known_clock(Node *node)
{
	CvgStamp	known[MAX_IDS];

	for (int id = 0; id < w.nids; id++)
		known[id] = Max(id == node->mem.self ? visible_horizon(node) : node->shm.horizon[id],
						node->shm.stable[id]);
	return clock_bytes(known);
}

static void
spool_add(Spool *spool, Spooled item)
{
	Spooled    *added = sim_alloc(sizeof(Spooled));

	*added = item;
	*(spool->last != NULL ? &spool->last->next : &spool->first) = added;
	spool->last = added;
}

static CvgSlice
resumed(CvgSlice known, CvgSlice horizon, CvgStamp position)
{
	static CvgBuf out;

	cvg_buf_reset(&out);
	if (cvg_resync_resume(known, horizon, position, &out) != CVG_OK)
		fail(-1, "a resync cannot be resumed");
	return sim_keep(cvg_buf_slice(&out));
}

/* Any request may be the last one, so it leaves out only what the node has, or its spool. */
static void
check_left_out(Resyncer *rs, const Spool *spool, const Spooled *sent, int n)
{
	Node	   *node = rs->proc.node;
	Bits		has[MAX_KEYS];

	memcpy(has, node->mem.seen, sizeof(has));
	for (const Spooled *item = spool->first; item != NULL; item = item->next)
	{
		if (item->key >= 0)
			bits_join(&has[item->key], &item->writes);
	}
	for (int i = 0; i < n; i++)
		bits_join(&has[sent[i].key], &sent[i].writes);
	for (int k = 0; k < w.cfg.nkeys && !w.any_lost; k++)
	{
		int			missing = bits_first_missing(&rs->rows.seen[k], &has[k]);

		if (missing >= 0)
			fail(k, "a resync of %s leaves out %s of row %d", node->name,
				 show_op(w.ops[k][missing]), k);
	}
}

/* Each row is followed by a checkpoint. */
static void
receive_rows(Resyncer *rs, Spool *spool)
{
	Node	   *node = rs->proc.node;
	CvgSlice	known = MUTANT(M_RESYNC_FRESH) ?
		resumed(spool->known, known_clock(node), PG_INT64_MAX) :
		spool->known;
	CvgJoinStart start = begin_answer(rs);
	Spooled    *sent = sim_alloc(sizeof(Spooled) * MAX_SENT);
	int			n = list_rows(&rs->rows, &start, known, sent);

	TRACE("%s: gets %d rows of %s, which has {%s}", node->name, n, rs->from->name,
		  show_clock(rs->rows.seq));
	check_left_out(rs, spool, sent, n);
	counters.resyncs_resumed += spool->first != NULL;
	spool_add(spool, (Spooled) {.key = -1,.stable = start.stable});
	for (int i = 0; i < n; i++)
	{
		await_peer(rs, w.quiet ? MS : around(w.cfg.think));
		spool_add(spool, sent[i]);
		spool->known = resumed(known, start.horizon, sent[i].position - 1);
		if (!w.quiet && chance(0.2))
		{
			course_wait(chance(0.5) ? around(300 * MS) : 1);	/* until the break is noticed */
			course_fail();
		}
	}
	spool->start = start;
	spool->complete = true;
	memcpy(spool->seen, rs->rows.seen, sizeof(spool->seen));
}

/* ---- merging ---- */

static void
take_progress(Txn *t, const CvgJoinStart *start)
{
	Node	   *node = t->node;

	cvg_vclock_foreach(entry, start->progress)
	{
		int			id = id_by_name(entry.id);
		LockResult	lock;

		while (!MUTANT(M_RESYNC_UNLOCKED) && (lock = lock_origin(t, id, true)) != LOCKED)
			await(lock);
		if (cvg_resync_advances(start, entry.id, w.ids[node->mem.self].slice, node->shm.seq[id],
								&t->origins[t->norigins].reached))
			t->origins[t->norigins++].id = id;
	}
	t->takes_over = !MUTANT(M_RESYNC_NO_FLOOR);
}

static void
adopt_stable(Txn *t, CvgSlice stable)
{
	CvgStamp	values[MAX_IDS];

	get_clock(stable, values);
	for (int id = 0; id < w.nids; id++)
	{
		t->stable_grew |= values[id] > t->stable[id];
		t->stable[id] = Max(t->stable[id], values[id]);
	}
}

/* Drive a piece of apply to its end.  A row that lacks values is fetched. */
static void
merge_row(Resyncer *rs, const Spooled *item)
{
	RowWork    *work = row_begin_merge(rs->txn, item->key, &item->row, &item->writes);
	RowResult	result;
	int64		delay;

	COUNT(rows_merged);
	while ((result = row_step(work, &delay)) != ROW_DONE)
	{
		if (result == ROW_FAILED)
			course_fail();
		if (result == ROW_FETCH)
		{
			Fetched    *answer = sim_alloc(sizeof(Fetched));

			await_peer(rs, MS);
			fetch_answer(rs->from, item->key, answer);
			row_fetched(work, answer);
		}
		else
			course_wait(delay);
	}
}

/* Progress is taken over only with all the writes that it stands for. */
static void
check_merged(Txn *t, const Spool *spool)
{
	for (int k = 0; k < w.cfg.nkeys; k++)
	{
		Bits		seen = txn_seen(t, k);

		for (int i = 0; i < w.nops[k]; i++)
		{
			const Op   *op = w.ops[k][i];

			if (bit_test(&spool->seen[k], i) && !bit_test(&seen, i) &&
				!is_confused(k, &spool->seen[k]) && !is_doubtful(op) && !is_redrawn(op))
				fail(k, "%s ends a resync without %s of row %d", t->node->name, show_op(op), k);
		}
	}
}

static void
commit_merge(Resyncer *rs)
{
	Txn		   *t = rs->txn;
	Shm		   *shm = &t->node->shm;
	RowResult	result;
	int64		delay;

	while ((result = recheck_step(t, &delay)) != ROW_DONE)
	{
		if (result == ROW_FAILED)
			course_fail();
		course_wait(delay);
	}
	for (int i = 0; i < t->norigins; i++)
	{
		note_growth(shm, t->origins[i].id, t->origins[i].reached.seq);
		shm->pending[t->origins[i].id] = t->origins[i].reached.seq;
	}
	t->pending_set = true;
	shm->progress_version++;
	txn_commit_begin(t, false);
	while (!txn_commit_step(t, &delay))
		course_wait(delay);
	rs->txn = NULL;
}

/* A resync would hide that a log was cut too early, so it must have a reason. */
static bool
may_need_resync(void)
{
	const uint32 harmless = 1u << F_SLOW_DISK | 1u << F_CUT | 1u << F_RESET | 1u << F_CUT_LOG;

	return (w.cfg.faults & ~harmless) != 0 || w.cfg.cuts || w.cfg.joins || w.cfg.nspare > 0;
}

static void
merge_spool(Resyncer *rs, const Spool *spool)
{
	Node	   *node = rs->proc.node;
	CvgSlice	stable;
	uint64		version;

	if (spool->start.latest > wall_clock(node) + w.cfg.max_skew)
		course_fail();
	stamp_observe(node, spool->start.latest);
	rs->txn = txn_begin(node, true);
	take_progress(rs->txn, &spool->start);
	version = node->shm.stable_version;
	stable = clock_bytes(node->shm.stable);
	adopt_stable(rs->txn, stable);
	for (const Spooled *item = spool->first; item != NULL; item = item->next)
	{
		if (item->key < 0 && !MUTANT(M_RESYNC_NO_STABLE))
			adopt_stable(rs->txn, item->stable);
		else if (item->key >= 0 && cvg_resync_merges(item->row.state, stable))
			merge_row(rs, item);
		if (node->shm.stable_version != version)
			course_fail();
	}
	check_merged(rs->txn, spool);
	commit_merge(rs);
	COUNT(resyncs);
	if (!may_need_resync())
		fail(-1, "%s has needed a resync, though logs are cut only where all have them",
			 node->name);
	TRACE("%s has merged the rows of %s", node->name, rs->from->name);
}

/* The course of one attempt. */
static void
resync(void *arg)
{
	Resyncer   *rs = arg;
	Node	   *node = rs->proc.node;
	Spool	   *spool = node->spools[rs->from->index];
	int64		delay;

	if (spool == NULL || spool->peer_id != rs->from->mem.self || spool->own_id != node->mem.self ||
		spool->set_back != node->set_back)
	{
		int64		lsn = node->lsn;

		spool = sim_alloc(sizeof(Spool));
		*spool = (Spool) {rs->from->mem.self, node->mem.self, node->set_back, known_clock(node)};

		/* the spool is committed after all that this clock covers */
		while (!flush_wait(node, lsn, &delay))
			course_wait(delay);
		node->spools[rs->from->index] = spool;
	}
	if (!spool->complete)
		receive_rows(rs, spool);
	if (!w.quiet && chance(0.3))
		course_wait(around(500 * MS));	/* commands, or a slow disk */
	merge_spool(rs, spool);
	node->spools[rs->from->index] = NULL;
}

/* ---- when ---- */

static int64
committed(CvgSlice origin, void *arg)
{
	return ((Node *) arg)->shm.seq[id_by_name(origin)];
}

/* Ask a peer for the bounds of its log. */
static bool
look_at_peer(Resyncer *rs, Node *peer)
{
	Node	   *node = rs->proc.node;
	int64		progress[MAX_IDS];
	CvgLogBounds bounds;

	progress_clock(peer, progress);
	bounds = (CvgLogBounds) {clock_bytes(progress), clock_bytes(peer->shm.floor)};
	return cvg_gap_update(&rs->gaps[peer->index], &bounds, w.ids[node->mem.self].slice, committed,
						node, w.now);
}

static bool
is_final(Resyncer *rs, int peer)
{
	Node	   *node = rs->proc.node;
	const CvgLogGap *gap = &rs->gaps[peer];
	int			id = id_by_name(cvg_slice_cstring(gap->origin));
	CvgOtherLink rivals[MAX_NODES];
	int			n = 0;

	for (int i = 0; i < MAX_NODES; i++)
	{
		if (i != peer && w.peers[node->index][i])
			rivals[n++] = (CvgOtherLink) {is_linked(node, &w.nodes[i]) && takes_from(node, i),
										 rs->gaps[i].origin[0] != '\0',
										node->shm.members[i].progress[id] > gap->here};
	}
	return cvg_gap_is_final(gap, rivals, n, HEARTBEAT, w.now);
}

/* The peer to resync with now, or NULL. */
static Node *
choose_peer(Resyncer *rs)
{
	Node	   *node = rs->proc.node;
	int			first = below(MAX_NODES);

	for (int i = 0; i < MAX_NODES; i++)
	{
		if (is_linked(node, &w.nodes[i]) && !look_at_peer(rs, &w.nodes[i]))
			node->spools[i] = NULL;
	}
	for (int k = 0; k < MAX_NODES; k++)
	{
		Node	   *peer = &w.nodes[(first + k) % MAX_NODES];

		if (is_linked(node, peer) && rs->gaps[peer->index].origin[0] != '\0' &&
			is_final(rs, peer->index) && greet(node, peer))
			return peer;
	}
	return NULL;
}

static void
resyncer_step(Proc *p)
{
	Resyncer   *rs = (Resyncer *) p;
	Node	   *node = p->node;
	int64		delay;

	if (rs->course == NULL && is_up(node) && (rs->from = choose_peer(rs)) != NULL)
	{
		rs->epoch = rs->from->epoch;
		rs->course = course_begin(resync, rs);
		node->resyncs_with = rs->from;
	}

	/* a new replica id ends all receivers, but not in the middle of a commit */
	if (rs->course != NULL && (node->shm.ready || (rs->txn != NULL && rs->txn->stage > 0)) &&
		course_step(rs->course, &delay) == COURSE_WAITS)
	{
		schedule(p, delay);
		return;
	}
	if (rs->txn != NULL)
		txn_abort(rs->txn);
	schedule(p,
			 rs->course != NULL ? around(50 * MS) :
				 w.cfg.cuts ? around(HEARTBEAT / 4) :
								  HEARTBEAT);
	rs->txn = NULL;
	rs->course = NULL;
	node->resyncs_with = NULL;
}

void
start_resyncer(Node *node)
{
	node->resyncs_with = NULL;

	/* elsewhere no log loses what a node still needs */
	if (w.cfg.cuts || (w.cfg.faults & (1u << F_CUT_LOG)) != 0 || w.cfg.joins)
		schedule(new_proc(node, sizeof(Resyncer), resyncer_step), HEARTBEAT);
}
