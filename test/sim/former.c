/*
 * former.c: a node that needs another replica id takes one back that it had
 * before, if nobody needs that any more: src/storage/log/former_identity.c.
 *
 * The server does so with ids that have been away for longer than a backup may be old, or
 * a member may be away.  Here that is no time at all, and so no older copy of a disk is
 * restored after it, and it is not done while a member has left.
 */
#include "sim.h"

/* The log has nothing of it, and no entry that moves has one of its numbers. */
static bool
is_done(const Db *db, int id, int64 certain, CvgFormerSelf *former)
{
	former->replica_id = w.ids[id].slice;
	former->seq = Max(db->seq[id], db->floor[id]);
	former->moved_seq = db->moved[id];
	former->known_until = Max(db->stamp[id], Max(db->horizon[id], db->stable[id]));
	former->in_log = db->log[id].n > 0;
	return db->known[id] && cvg_former_is_done(former, PG_INT64_MAX, certain);
}

/* What a member answers to a greeting, if it does. */
static bool
is_done_at(Node *node, Node *member, const CvgFormerSelf *former)
{
	int64		theirs[MAX_IDS];
	int64		ours[MAX_IDS];
	CvgSlice	clock;

	if (!member->running || !member->shm.ready || !can_reach(node->index, member->index) ||
		!can_reach(member->index, node->index))
		return false;
	memcpy(ours, node->mem.seq, sizeof(ours));
	ours[node->mem.self] = MAX_LOG;
	clock = clock_bytes(ours);
	if (admit_member(member, former->replica_id, clock, past_clock(node)) != NULL)
		return false;
	progress_clock(member, theirs);
	return cvg_former_is_done_at(former, w.ids[node->mem.self].slice, clock_bytes(theirs), clock);
}

/* Of what it wrote only the entries are left that all have. */
static void
take_back(Node *node, const CvgFormerSelf *former)
{
	Log		   *log = &w.history[id_by_name(former->replica_id)];

	while (log->n > 0 && log->rows[log->n - 1].seq > former->seq)
		lose_entry(log->rows[log->n - 1].entry);
	node->took_back_at = w.now;
	node->backup = NULL;
	COUNT(taken_back);
}

static bool
any_left(void)
{
	int			i;

	for (i = 0; i < MAX_NODES; i++)
	{
		if (w.nodes[i].left)
			return true;
	}
	return false;
}

/* An id to take back; certain: entries after it move to it.  -1: there is none. */
int
former_id(Node *node, int64 certain)
{
	const Db   *db = &node->mem;
	int			id;
	int			i;

	for (id = 0; id < w.nids && !any_left(); id++)
	{
		CvgFormerSelf former;

		if (w.ids[id].node != node->index || id == db->self || !is_done(db, id, certain, &former))
			continue;
		for (i = 0; i < MAX_NODES; i++)
		{
			if (i != node->index && (db->member[i] || w.peers[node->index][i]) &&
				!db->forgotten[i] && !MUTANT(M_TAKEN_UNASKED) &&
				!is_done_at(node, &w.nodes[i], &former))
				break;
		}
		if (i == MAX_NODES)
		{
			take_back(node, &former);
			return id;
		}
	}
	return -1;
}
