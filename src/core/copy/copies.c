/*-------------------------------------------------------------------------
 *
 * copies.c
 *	  Deciding what becomes of the rows that a table already has when replicate() is called.
 *
 * copies.h explains the protocol and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/copies.h"

CvgSlice
cvg_copy_answer(const CvgCopyAnswerOps *ops, void *table, bool replicated, CvgStamp stamp)
{
	/* advance the clock even if the table is not replicated here yet: it may be soon */
	ops->observe(table, stamp);
	if (!replicated)
		return cvg_slice(NULL, 0);
	ops->await_writers(table);
	return ops->has_had_rows(table) ? ops->digest(table) : cvg_slice(NULL, 0);
}

bool
cvg_copies_ask(CvgCopies *c)
{
	CvgSlice   *answers = palloc(sizeof(CvgSlice) * c->ntables);
	int			answered = 0;
	int			members = 0;
	bool		same = true;

	c->tables = palloc(sizeof(CvgCopy) * c->ntables);
	for (int i = 0; i < c->ntables; i++)
		c->tables[i].peer = -1;
	c->stamp = c->ops->reserve_stamps(c);
	for (int peer = 0; peer < c->npeers && same; peer++)
	{
		if (!c->ops->ask(c, peer, answers))
			continue;
		answered++;
		members += c->ops->is_member(c, peer);
		for (int i = 0; i < c->ntables && same; i++)
		{
			if (answers[i].len == 0)
				continue;
			same = cvg_slice_eq(answers[i], c->ops->digest(c, i));
			c->tables[i] = (CvgCopy) {peer, answers[i]};
			c->other_table = i;
			c->other_peer = peer;
		}
	}
	/* a peer that we have not heard from yet may know of further members */
	c->all_asked = members == c->nmembers && members == answered;
	pfree(answers);
	return same;
}

CvgCopyFate
cvg_copy_fate(CvgCopies *c, int table, CvgOnDelete policy)
{
	const CvgCopy *copy = &c->tables[table];

	Assert(table >= 0 && table < c->ntables);

	/* log the rows if no peer has them */
	if (copy->peer < 0)
		return CVG_COPY_LOG;

	/* logging the copy is harmless unless one of the three cases in copies.h applies */
	if (c->all_asked && !c->strategies && policy != CVG_ON_DELETE_UPDATE_WINS)
		return CVG_COPY_LOG;

	/* the table was not locked when we asked, so compare once more */
	return cvg_slice_eq(c->ops->digest(c, table), copy->digest) ? CVG_COPY_ADOPT : CVG_COPY_CHANGED;
}
