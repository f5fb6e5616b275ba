/*
 * spills.c: the parts of large transactions, as storage/log/xactlog.c writes them and
 * storage/log/open_spills.c shows them to the processes that serve peers.
 *
 * An entry of the model has all its changes in its body.  Its parts only stand for their bulk: they
 * must arrive before it, exactly as they were at the commit.  They are sealed like real ones, and
 * mostly hold one large value that all transactions write, so that they are easily confused.
 */
#include "sim.h"

static void
add_part(Spill *spill, uint64 tag)
{
	static CvgBuf buf;
	uint32		chain = spill->nparts > 0 ? spill->seals[spill->nparts - 1] : 0;

	cvg_buf_reset(&buf);
	cvg_put_u64(&buf, tag);
	while (buf.len < PART_BYTES - sizeof(chain))
		cvg_put_u8(&buf, 'v');
	cvg_seal(&buf, 0, &chain);
	spill->parts[spill->nparts] = sim_keep(cvg_buf_slice(&buf));
	spill->seals[spill->nparts++] = chain;
}

/* A change is a part of its own, and its value may go on in a second one. */
static void
add_change(Spill *spill)
{
	add_part(spill, rnd());
	if (chance(0.5))
		add_part(spill, 0);
}

/* The node's slot that has this spill, or with NULL a free one; NULL if there is none. */
static Spill **
slot_of(Node *node, const Spill *spill)
{
	for (int i = 0; i < OPEN_SPILLS; i++)
	{
		if (node->shm.spills[i] == spill)
			return &node->shm.spills[i];
	}
	return NULL;
}

void
spill_statement(Txn *t)
{
	Spill	   *spill = t->spill;
	Spill	  **slot;

	if (spill == NULL)
		return;
	spill_end_savepoint(t);
	add_change(spill);
	spill->kept = spill->nparts;
	if (chance(0.3))
		add_change(spill);
	if (spill->serial == 0 && (slot = slot_of(t->node, NULL)) != NULL)
	{
		*slot = spill;
		spill->serial = ++t->node->shm.spill_serial;
	}
	broadcast(t->node);
}

void
spill_end_savepoint(Txn *t)
{
	Spill	   *spill = t->spill;

	if (spill == NULL || spill->kept == spill->nparts)
		return;
	COUNT(savepoints_undone);
	spill->nparts = spill->kept;
	if (spill->serial != 0 && !MUTANT(M_SPILL_SERIAL_KEPT))
		spill->serial = ++t->node->shm.spill_serial;
}

void
spill_withdraw(Txn *t)
{
	if (t->spill != NULL && t->spill->serial != 0)
		*slot_of(t->node, t->spill) = NULL;
}

const Spill *
open_spill(const Node *node, uint64 serial)
{
	for (int i = 0; i < OPEN_SPILLS; i++)
	{
		if (node->shm.spills[i] != NULL && node->shm.spills[i]->serial == serial)
			return node->shm.spills[i];
	}
	return NULL;
}
