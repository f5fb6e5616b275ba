/*
 * check_quorum.c: a commit that has reached a quorum, as its node has heard, is
 * on the disks of one.
 *
 * A client whose COMMIT waits goes on then.  So no minority that is lost takes along what
 * it was told.  That also holds for a node that was set back without noticing.  A member
 * whose own disk was lost keeps no promise, and neither does one that holds the lost history
 * while another member has taken the new one.
 */
#include "sim.h"
#include "core/members/quorum.h"

/* Is this very entry, and not another one of its number, on the member's disk? */
static bool
is_on_disk(Node *member, const Entry *e)
{
	const LogRow *row = log_find(&member->disk.log[e->id], e->seq);

	return member->disk.seq[e->id] >= e->seq && (row == NULL || row->entry == e);
}

/* Has any member got this very entry, or could it have lost it? */
static bool
has_left_node(Node *node, const Entry *e)
{
	for (int i = 0; i < MAX_NODES; i++)
	{
		Node	   *other = &w.nodes[i];

		if (other != node && other->exists && (other->past_lost || is_on_disk(other, e)))
			return true;
	}
	return false;
}

/* Who counts as having this own entry, or really has it. */
static int
list_voters(Node *node, const Entry *e, bool on_disk, CvgVoter *voters)
{
	const Shm  *shm = &node->shm;
	int			n = 0;

	voters[n++] = (CvgVoter) {0, log_find(&node->disk.log[e->id], e->seq) != NULL};
	for (int i = 0; i < MAX_NODES; i++)
	{
		const Member *m = &shm->members[i];
		Node	   *member = &w.nodes[i];
		bool		has = cvg_has_acknowledged(e->seq, m->progress[e->id], shm->verified_seq,
											   shm->lost_seq);

		if (!member_counts(node, i))
			continue;
		if (on_disk && !member->past_lost)
			has = is_on_disk(member, e) ||
				(has && (w.former_ids >> e->id & 1) != 0 && has_left_node(node, e));
		voters[n++] = (CvgVoter) {0, has};
	}
	return n;
}

static int
count(const CvgVoter *voters, int n)
{
	int			have = 0;

	while (n-- > 0)
		have += voters[n].has;
	return have;
}

void
check_reached(Node *node)
{
	CvgVoter	voters[MAX_NODES + 1];
	int			id = node->mem.self;

	if (node->left)
		return;
	for (int i = 0; i < MAX_NODES; i++)
	{
		int64		seq = node->shm.members[i].progress[id];
		const LogRow *row = seq == 0 ? NULL : log_find(&node->disk.log[id], seq);
		int			n;

		if (row == NULL)
			continue;
		n = list_voters(node, row->entry, false, voters);
		if (!cvg_level_reached(CVG_LEVEL_QUORUM, voters, n))
			continue;
		COUNT(quorums);
		n = list_voters(node, row->entry, true, voters);
		if (count(voters, n) * 2 <= n)
			fail(-1,
				 "%s was told that a quorum has its entry " INT64_FORMAT
				 ", and it is not on their disks",
				 node->name, seq);
		if (!w.any_lost)
			note_reached(node, seq, n);
	}
}

/* When every copy has everything, a commit at level "all" has its answer. */
void
check_reached_all(Node *node)
{
	CvgVoter	voters[MAX_NODES + 1];
	int64		seq = node->shm.last_committed_seq;
	const LogRow *row = log_find(&node->disk.log[node->mem.self], seq);

	/* a commit waits no longer than its server runs */
	if (row == NULL || seq <= node->shm.boot_seq || w.any_lost)
		return;
	COUNT(reached_all);
	if (!cvg_level_reached(CVG_LEVEL_ALL, voters, list_voters(node, row->entry, false, voters)))
		fail(-1, "all nodes have entry " INT64_FORMAT " of %s, which still waits for some", seq,
			 node->name);
}
