/*
 * join.c: a new node takes over a snapshot of another, with its progress, S and the tail of its
 * log, and then catches up.  core/copy/newcomer.h decides; others come between all steps.
 *
 * That snapshot is the one of the resync that ends a copy in parts; bulk_copy.c shows that the rows
 * that were sent ahead add up to it.
 */
#include "sim.h"

#include "core/copy/newcomer.h"

/* By then everybody who is connected has heard of the new node. */
#define HEARD			(400 * MS)

typedef struct Join
{
	Node	   *from;
	uint32		epoch;
	Course	   *course;
	CvgJoinStart start;
	int			from_id;
	int64		lsn;			/* of the snapshot */
	Db			rows;			/* the snapshot, and what is left of it to take over */
} Join;

/* The last entry up to the watermark, which may be a hole itself. */
static int64
last_entry(const Node *node, int64 watermark)
{
	const Log  *log = &node->mem.log[node->mem.self];
	int64		seq = node->mem.floor[node->mem.self];
	int			i;

	if (MUTANT(M_JOIN_HOLE))
		return watermark;
	for (i = 0; i < log->n; i++)
	{
		if (log->rows[i].seq <= watermark)
			seq = Max(seq, log->rows[i].seq);
	}
	return seq;
}

/* Progress of the node whose rows these are: its own entries have no line of it there. */
static void
take_own_progress(Db *db, const Node *from, int64 seq)
{
	int			id = from->mem.self;
	const Log  *log = &from->mem.log[id];
	int			i;

	db->seq[id] = seq;
	db->stamp[id] = db->horizon[id] = 0;
	for (i = 0; i < log->n; i++)
	{
		if (log->rows[i].seq == seq)
			db->stamp[id] = log->rows[i].entry->stamp;
	}
	while (db->log[id].n > 0 && db->log[id].rows[db->log[id].n - 1].seq > seq)
		db->log[id].n--;
}

/* If the source is removed later, the new node may be the only one to have what a member lacks. */
static void
check_log(const Join *j, int id, int64 after)
{
	for (int i = 0; i < MAX_NODES && w.lost_ids == 0 && after > j->rows.floor[id]; i++)
	{
		const Node *member = &w.nodes[i];

		if (j->from->shm.members[i].in_use && !is_witness(i) && id != member->mem.self &&
			member->mem.seq[id] < after)
			fail(-1, "a node that joins does not get entry %s#" INT64_FORMAT ", which %s lacks",
				 w.ids[id].name, after, member->name);
	}
}

/* The end of the log that not all members have. */
static void
take_log(Join *j)
{
	Db		   *db = &j->rows;
	int			i;
	int			k;

	for (i = 0; i < w.nids; i++)
	{
		Log		   *log = &db->log[i];
		int64		after = cvg_newcomer_log_after(members_acknowledged(j->from, i), db->floor[i],
												   db->seq[i]);
		int			kept = 0;

		check_log(j, i, after);
		for (k = 0; k < log->n; k++)
		{
			if (log->rows[k].seq > after)
				log->rows[kept++] = log->rows[k];
		}
		log->n = kept;
		db->floor[i] = after;
	}
}

/* They are sent when all rows are, which takes a while. */
static void
take_tombstones(Join *j)
{
	CvgJoinStart start = j->start;

	if (MUTANT(M_JOIN_YOUNGER))
		start.stable = clock_bytes(j->from->shm.stable);
	for (int k = 0; k < w.cfg.nkeys; k++)
	{
		Row		   *tomb = &j->rows.tomb[k];

		if (tomb->present && !cvg_newcomer_needs(&start, tomb->state, w.cfg.policy[k]))
			memset(tomb, 0, sizeof(Row));
	}
}

/* What it had is of nobody's concern here: it is a new member. */
static void
become_member(Node *to, Join *j)
{
	int			self = to->mem.self;
	Db		   *db = &j->rows;
	int			i;

	for (i = 0; i < w.nids; i++)
		db->moved[i] = db->named[i] = 0;
	db->self = self;
	db->known[self] = true;
	db->seq[self] = db->floor[self] = db->stamp[self] = db->horizon[self] = 0;
	db->confirmed = db->ceiling = db->fingerprint = 0;
	db->segment = 0;
	db->member[j->from->index] = true;
	db->member_id[j->from->index] = j->from_id;
	db->forgotten[j->from->index] = false;
	db->member[to->index] = false;
	db_copy(&to->mem, db);
	db_copy(&to->disk, db);
}

/* ---- catching up ---- */

static uint64
kick(void *arg)
{
	Node	   *node = arg;

	broadcast(node);
	return ++node->shm.kick;
}

static bool
has_source(void *arg)
{
	Node	   *node = arg;

	return node->shm.seq[node->join_id] >= node->join_seq;
}

static bool
covers_members(void *arg, uint64 kick)
{
	Node	   *node = arg;
	int64		applied[MAX_IDS];

	memcpy(applied, node->shm.seq, sizeof(applied));
	applied[node->mem.self] = PG_INT64_MAX;
	for (int i = 0; i < MAX_NODES; i++)
	{
		const Member *m = &node->shm.members[i];

		if (m->in_use && !is_witness(i) &&
			!cvg_member_is_covered(&(CvgMemberReport) {&m->heard, m->flags, m->progress},
								   is_connected(node, i), kick, applied, w.nids))
			return false;
	}
	return true;
}

/* For the check: what each node really has at the moment of the question. */
static void
note_owed(Node *node)
{
	for (int i = 0; i < MAX_NODES; i++)
	{
		const Node *other = &w.nodes[i];

		node->owed[i].epoch = other->epoch;
		if (other != node && other->exists && other->shm.ready)
			progress_clock(&w.nodes[i], node->owed[i].progress);
	}
}

static void
check_caught_up(Node *node)
{
	for (int i = 0; i < MAX_NODES; i++)
	{
		if (!member_counts(node, i) || !is_connected(node, i) ||
			node->owed[i].epoch != w.nodes[i].epoch)
			continue;
		for (int id = 0; id < w.nids; id++)
		{
			if (id != node->mem.self && node->shm.seq[id] < node->owed[i].progress[id])
				fail(-1,
					 "%s has joined without entry %s#" INT64_FORMAT
					 ", which %s had when it was asked",
					 node->name, w.ids[id].name, node->owed[i].progress[id], w.nodes[i].name);
		}
	}
}

/* The manager of the new node. */
static void
catch_up(void *arg)
{
	static const CvgCatchUpOps ops = {kick, has_source, covers_members};
	Node	   *node = arg;

	if (node->shm.join_kick == 0)
		note_owed(node);
	if (!node->running || !node->shm.ready ||
		!cvg_newcomer_catch_up(&ops, node, w.now >= node->joined_at + HEARD, &node->shm.join_kick))
	{
		at(1 + below(10 * MS), catch_up, node);
		return;
	}
	COUNT(caught_up);
	TRACE("%s has caught up", node->name);
	check_caught_up(node);
	node->joined = false;
}

static void
end_join(Join *j)
{
	Node	   *to = spare_node();

	if (to == NULL)
		return;
	COUNT(joins);
	become_member(to, j);
	to->exists = to->joined = true;
	to->join_id = j->from_id;
	to->join_seq = j->start.last_seq;
	to->joined_at = w.now;
	TRACE("%s joins with the rows of %s, which show entries up to " INT64_FORMAT, to->name,
		  j->from->name, to->join_seq);
	connect_to_all(to);
	start_node(to);
	at(1, catch_up, to);
}

/* ---- the node whose rows are taken ---- */

static void
let_others_come(void)
{
	course_wait(1 + below(w.cfg.think));
}

static int64
read_watermark(void *arg)
{
	int64		lsn;

	let_others_come();
	return own_watermark(((Join *) arg)->from, &lsn);
}

static void
take_snapshot(void *arg)
{
	Join	   *j = arg;

	let_others_come();
	j->from_id = j->from->mem.self;
	j->lsn = j->from->lsn;
	db_copy(&j->rows, &j->from->mem);
}

static void
describe(void *arg, int64 watermark, CvgJoinStart *start)
{
	Join	   *j = arg;
	const Log  *log = &j->rows.log[j->from_id];

	start->last_seq = log->n > 0 ? log->rows[log->n - 1].seq : 0;
	take_own_progress(&j->rows, j->from, last_entry(j->from, watermark));
	start->horizon = clock_bytes(j->rows.horizon);
	start->stable = clock_bytes(j->rows.stable);
}

static void
flush(void *arg)
{
	Join	   *j = arg;
	int64		delay;

	while (!flush_wait(j->from, j->lsn, &delay))
		course_wait(delay);
}

static void
hand_over(void *arg)
{
	static const CvgHandoverOps ops = {read_watermark, take_snapshot, describe, flush};
	Join	   *j = arg;

	cvg_handover_begin(&ops, j, &j->start);
	if (j->from->flushed < j->lsn)
		fail(-1, "%s sends rows that a crash could take back", j->from->name);
	course_wait(1 + below(500 * MS));	/* the tables are sent ahead */
	j->start = take_exact_snapshot(j->from, &j->rows);
	j->from_id = j->rows.self;
	j->start.last_seq = j->rows.seq[j->from_id];
	let_others_come();
	take_log(j);
	course_wait(1 + below(2 * SECOND));
	take_tombstones(j);
	let_others_come();
}

static void
join_step(void *arg)
{
	Join	   *j = arg;
	Node	   *from = j->from;
	int64		delay;

	if (w.quiet || from->epoch != j->epoch || !from->shm.ready || from->shm.lost_seq != 0)
		return;
	if (course_step(j->course, &delay) == COURSE_WAITS)
		at(delay, join_step, j);
	else
		end_join(j);
}

void
join_later(void *arg)
{
	Join	   *j = sim_alloc(sizeof(Join));

	j->from = some_node();
	if (j->from == NULL || w.quiet)
		return;
	j->epoch = j->from->epoch;
	j->course = course_begin(hand_over, j);
	at(1, join_step, j);
}
