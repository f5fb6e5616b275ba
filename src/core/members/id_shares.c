/*-------------------------------------------------------------------------
 *
 * id_shares.c
 *	  Which share of the ids a joining node may take.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/id_shares.h"

/* Does a node have this number, or did a removed one have it? */
static bool
was_used(const CvgShareHolder *holders, int nholders, int number)
{
	for (int i = 0; i < nholders; i++)
	{
		if (holders[i].number == number)
			return true;
	}
	return false;
}

bool
cvg_share_is_safe(const CvgShareHolder *holders, int nholders, int number)
{
	bool		all = true;
	bool		informed = false;
	bool		dealer = false;

	for (const CvgShareHolder *h = holders; h < holders + nholders; h++)
	{
		if (h->removed)
			continue;
		if (h->number == number || h->number == CVG_SHARE_UNKNOWN)
			return false;
		all &= h->answered;
		informed |= h->confirmed && h->number > 0;
		dealer |= h->confirmed && number > 1 && h->number == number / 2;
	}
	return (all && informed) || (dealer && !was_used(holders, nholders, number));
}

int
cvg_share_choose(const CvgShareHolder *holders, int nholders, int total)
{
	int			reused = 0;

	for (int number = 1; number <= total; number++)
	{
		if (!cvg_share_is_safe(holders, nholders, number))
			continue;
		if (!was_used(holders, nholders, number))
			return number;
		if (reused == 0)
			reused = number;
	}
	return reused;
}
