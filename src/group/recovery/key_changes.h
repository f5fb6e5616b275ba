/*-------------------------------------------------------------------------
 *
 * key_changes.h
 *	  Taking a lost change of a table's key, although rows are quarantined.
 *
 * Rows wait in the quarantine for the writes that went with a lost command, such as the delete of
 * duplicates before ADD PRIMARY KEY.  They cannot wait there across a change of the key, and that
 * delete will never come, since the branches have dropped their tombstones with the old key.  So
 * the office records these rows and removes them, together with the rows that have their new keys.
 * After such a change a branch hands in each row that the office lacks (group/branch/fates.c), and
 * corrects those that have got the wrong key (group/branch/rekeyed_rows.h).
 *
 * Stranded rows (harm.h) stay, so the change fails until a person has seen to them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECOVERY_KEY_CHANGES_H
#define CVG_RECOVERY_KEY_CHANGES_H

#include "node/compat.h"

#include "group/recovery/lost_items.h"

/*
 * Act on the stored note of an item that changes a key, as cvg_apply_stored() would.  "later" has
 * the items that are yet to be taken.
 */
extern void cvg_take_key_change(const CvgLostItem *item, List *later);

/*
 * Delete the rows that these named branches have handed in under another value of the split column,
 * since its backfill was lost before the table was split.  They cannot do that themselves, because
 * they do not read the office's version.  Call in a transaction.  Returns false if no table can
 * have had such rows.
 */
extern bool cvg_delete_unfilled_rows(List *names);

#endif							/* CVG_RECOVERY_KEY_CHANGES_H */
