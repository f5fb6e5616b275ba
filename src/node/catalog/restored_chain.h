/*-------------------------------------------------------------------------
 *
 * restored_chain.h
 *	  The table options, local tables, guards, losses, branches and sequence offsets in a dump.
 *
 * A group is rebuilt from the database into which its dump was restored, and treats each table as
 * before.  Branches are not rebuilt: they keep their tables and sequences, so the group that this
 * database creates must fit them.  The tables of restored_chain.sql hold what that takes, until the
 * group is created.  In the dump of a group without terms, only converge.restored_options and
 * converge.restored_guards have rows.  The losses of a dump wait in converge.restored_losses
 * (dumped_losses.sql).  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_RESTORED_CHAIN_H
#define CVG_CATALOG_RESTORED_CHAIN_H

#include "node/compat.h"

#include "core/members/id_shares.h"
#include "node/catalog/replicated.h"
#include "node/shmem.h"

/* Has the dump of a group with terms been restored here, and no group been created since? */
extern bool cvg_has_restored_branches(void);

/* Return the number of sequence offsets in the dump, or "otherwise" if it has none. */
extern int	cvg_restored_total(int otherwise);

/* Return this node's offset in the dump if that is usable, or else the first that is free there. */
extern int	cvg_restored_offset(CvgShareRange usable);

/*
 * Set *reg to a table's key and options in the dump.  Returns false, and changes nothing, if the
 * dump has none for it.  The key of a table that had no key stays as it is.
 */
extern bool cvg_restored_options(Oid relid, CvgRegistration *reg);

/* Return the dump's local tables, each as "schema.table", as the text of an array. */
extern char *cvg_restored_local_tables(void);

/* Did a sequence give blocks of ids?  Its increment does not tell, if that is the total. */
extern bool cvg_restored_has_blocks(Oid sequence);

/* Return the dump's globally unique indexes (OIDs) on replicated tables, and forget them all. */
extern List *cvg_restored_guards_take(void);

/*
 * Record the dump's losses of a table that becomes replicated, or else forget them.  A group that
 * exists already has its own quarantined rows, and may have erased values since the dump.
 */
extern void cvg_restored_losses_take(Oid relid, bool keep);

/* Return the tables (OIDs) for which losses of a dump are waiting. */
extern List *cvg_tables_with_restored_losses(void);

/* Declare the branches of the dump, reserve their offsets, and empty those tables. */
extern void cvg_restored_chain_take_over(CvgDb *db);

#endif							/* CVG_CATALOG_RESTORED_CHAIN_H */
