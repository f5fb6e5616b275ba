/*-------------------------------------------------------------------------
 *
 * apply_strategies.c
 *	  Adopting the strategies in the descriptors that an entry names.
 *
 * That happens with the entry, and not when a descriptor arrives.  Descriptors travel ahead of all
 * entries of an answer, and the table or column that one describes may be made by those.  An entry
 * that has commands itself is looked at again after each of them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/apply/apply_int.h"
#include "storage/merge/strategies.h"

/* Then this transaction has compared it already. */
static bool
is_mapped(CvgApply *ap, const CvgDescriptor *desc)
{
	for (CvgMap *map = ap->maps; map != NULL; map = map->next)
	{
		if (map->strict && map->theirs->hash == desc->hash)
			return true;
	}
	return false;
}

static CvgWhichColumns
which_columns(CvgApply *ap)
{
	return ap->has_commands ? CVG_COLUMNS_ALIKE : CVG_COLUMNS_BY_NAME;
}

bool
cvg_entry_has_new_strategies(CvgApply *ap)
{
	for (int i = 0; i < ap->body.ndescriptors; i++)
	{
		const CvgDescriptor *desc = ap->descs[i];

		if (desc->has_strategies && !is_mapped(ap, desc) &&
			cvg_strategies_news(desc, which_columns(ap)))
			return true;
	}
	return false;
}

void
cvg_entry_adopt_strategies(CvgApply *ap)
{
	for (int i = 0; i < ap->body.ndescriptors; i++)
		cvg_strategies_adopt(ap->descs[i], which_columns(ap));
}
