/*
 * witness.c: a member that has no copy of the data (group/members/witness.c).
 *
 * It neither writes nor requests entries.  The others link to it as to any peer, and pass its
 * reports on.  Its Node runs but does not "exist", so no check looks for rows there and no fault
 * strikes it: it is the member that always answers.  Nothing may wait for it or count on it.
 */
#include "sim.h"

bool
is_witness(int index)
{
	return w.cfg.witness && index == WITNESS;
}

bool
member_counts(const Node *node, int index)
{
	const Member *m = &node->shm.members[index];

	return m->in_use && (m->flags & CVG_REPORT_FORGOTTEN) == 0 &&
		(!is_witness(index) || MUTANT(M_WITNESS_IS_COPY));
}

void
start_witness(void)
{
	Node	   *node = &w.nodes[WITNESS];

	if (!w.cfg.witness)
		return;
	COUNT(witnesses);
	node->mem.self = new_id(WITNESS);
	node->mem.known[node->mem.self] = true;
	db_copy(&node->disk, &node->mem);
	connect_to_all(node);
	start_node(node);
}
