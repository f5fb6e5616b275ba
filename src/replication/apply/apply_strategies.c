/*-------------------------------------------------------------------------
 *
 * apply_strategies.c
 *	  Adopting the strategies in the descriptors that an entry names.
 *
 * A *strategy* is a rule for merging concurrent values of a column, such as "counter".  It reaches
 * other nodes in the *descriptor*, the table definition that an *entry* (a replicated transaction)
 * refers to, and the newest setting wins.  apply_entry.c calls this file at the start of each
 * entry.
 *
 * We adopt strategies with the entry, and not when a descriptor arrives.  Descriptors travel ahead
 * of all entries in a peer's answer, and those entries may first have to create the table or
 * column.  An entry that has DDL commands itself is checked again after each of them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/apply/apply_int.h"
#include "storage/merge/strategies.h"

/*
 * Has this transaction mapped the descriptor to a local table, and so compared its strategies
 * already?  Only *strict* maps count, which are those for applying changes.
 */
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

/*
 * Return how to match a descriptor's columns with ours.  If the entry has commands, a column of the
 * same name is not enough, and ours must have, or have had, the same definition: the commands may
 * have yet to alter or replace it.
 */
static CvgWhichColumns
which_columns(CvgApply *ap)
{
	return ap->has_commands ? CVG_COLUMNS_ALIKE : CVG_COLUMNS_BY_NAME;
}

/* Does any descriptor of the current entry have a newer strategy than our table? */
bool
cvg_entry_has_new_strategies(CvgApply *ap)
{
	for (int i = 0; i < ap->body.ndescriptors; i++)
	{
		const CvgDescriptor *desc = ap->descs[i];

		if (desc->has_strategies && !is_mapped(ap, desc) &&
			cvg_strategies_newer(desc, which_columns(ap)))
			return true;
	}
	return false;
}

/*
 * Adopt the newer strategies in the descriptors of the current entry.  Apply must have no table
 * open.
 */
void
cvg_entry_adopt_strategies(CvgApply *ap)
{
	for (int i = 0; i < ap->body.ndescriptors; i++)
		cvg_strategies_adopt(ap->descs[i], which_columns(ap));
}
